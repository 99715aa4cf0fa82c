"""leader.py ENDPOINTS: prints the number of the leader's endpoint, from 1, once all members answer and agree on a leader."""

import json
import os
import ssl
import sys
import time
import urllib.request

SECONDS_MAX = 90
TLS = ssl.create_default_context(cafile=os.environ.get("ETCD_CACERT"))
if os.environ.get("ETCD_CERT"):
    TLS.load_cert_chain(os.environ["ETCD_CERT"], os.environ.get("ETCD_KEY"))
OPENER = urllib.request.build_opener(urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=TLS))


def status(endpoint):
    with OPENER.open(endpoint + "/v3/maintenance/status", b"{}", timeout=10) as answer:
        return json.load(answer)


def leader(endpoints):
    deadline, problem = time.monotonic() + SECONDS_MAX, None
    while time.monotonic() < deadline:
        try:
            answers = [status(each) for each in endpoints]
            members = [each["header"]["member_id"] for each in answers]
            leaders = {each.get("leader") for each in answers}
            if len(leaders) == 1 and leaders <= set(members):
                return members.index(leaders.pop()) + 1
            problem = f"the members name {leaders}"
        except OSError as e:
            problem = e
        time.sleep(0.1)
    sys.exit(f"the store has no leader after {SECONDS_MAX} s: {problem}")


if __name__ == "__main__":
    print(leader(sys.argv[1].split(",")))
