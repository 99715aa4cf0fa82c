"""The steps of bulk.sh: bulk.py many|large ENDPOINT COUNT ... It speaks JSON itself, and gRPC through etcdctl."""

import base64
import contextlib
import json
import os
import subprocess
import sys
import time
import urllib.error
import urllib.request

ENDPOINT, COUNT = sys.argv[2], int(sys.argv[3])
OPENER = urllib.request.build_opener(urllib.request.ProxyHandler({}))
SECONDS_MAX = 300
ETCDCTL = [os.environ["ETCD_BIN"] + "/etcdctl", "--endpoints", ENDPOINT, f"--command-timeout={SECONDS_MAX}s"]


def encoded(text):
    return base64.b64encode(text.encode()).decode()


def under(name):
    return {"key": encoded(name + "/"), "range_end": encoded(name + "0")}


def post(path, **body):
    return OPENER.open(f"{ENDPOINT}/v3/{path}", json.dumps(body).encode(), SECONDS_MAX)


def call(path, **body):
    with post(path, **body) as answer:
        return json.load(answer)


def revision():
    return int(call("kv/range", key=encoded("none"))["header"]["revision"])


def fill(name, value, lease=0):
    """The keys have 120 bytes, so 100,000 of them are close to the limit in bytes."""
    step, value = min(2000, 1_000_000 // len(value)), encoded(value)
    for first in range(0, COUNT, step):
        keys = (f"{name}/{i:07}".ljust(120, "-") for i in range(first, min(COUNT, first + step)))
        call("kv/txn", success=[{"request_put": {"key": encoded(key), "value": value, "lease": lease}} for key in keys])


def count_of(name):
    return int(call("kv/range", **under(name), count_only=True).get("count", 0))


def deleted(name):
    """On a busy machine, the deletion outlasts etcd's timeout of 7 seconds. It must take effect all the same."""
    before = count_of(name)
    try:
        return call("kv/deleterange", **under(name))["deleted"]
    except urllib.error.HTTPError as error:
        if b"request timed out" not in error.read():
            raise
    deadline = time.monotonic() + SECONDS_MAX
    while time.monotonic() < deadline:
        with contextlib.suppress(urllib.error.HTTPError):
            if count_of(name) == 0:
                return before
        time.sleep(1)
    return before - count_of(name)


def check(what, count):
    began = time.monotonic()
    if (found := int(count())) != COUNT:
        sys.exit(f"FAILED {what}: {found} instead of {COUNT}")
    print(f"ok     {what}: {found} ({time.monotonic() - began:.1f} s)", flush=True)


@contextlib.contextmanager
def output(*words):
    with subprocess.Popen(["timeout", str(SECONDS_MAX), *words], stdout=subprocess.PIPE) as program:
        try:
            yield program.stdout
        finally:
            program.terminate()


def printed(value, *words):
    """How often etcdctl prints the value, up to COUNT."""
    wanted = (value + "\n").encode()
    with output(*ETCDCTL, *words) as lines:
        return len(list(zip(range(COUNT), (1 for line in lines if line == wanted))))


def watched(name, start):
    """The previous values in the first message with events.

    On a busy machine, a replica stalls while it applies the deletion, and ends its watches. A client then watches again.
    """
    deadline = time.monotonic() + SECONDS_MAX
    while True:
        try:
            with post("watch", create_request=dict(under(name), start_revision=start, prev_kv=True)) as lines:
                answer = lines.readline() + lines.readline()
        except urllib.error.HTTPError as error:
            answer = error.read()
        if b"is stalled" not in answer or time.monotonic() > deadline:
            return answer.count(b'"prev_kv"')
        time.sleep(1)


def many(ordinal, backup):
    def subscribed(order):
        with output(ordinal, "watch", "--after", str(order - 1), "--count", "1", "--json", "--timeout", "60") as record:
            return len(json.load(record)["changes"])

    fill("plain", "v")
    check("keys that one request deletes", lambda: deleted("plain"))
    check("their events over gRPC", lambda: printed("v", "watch", "--prefix", "plain/", "--prev-kv", f"--rev={revision()}"))
    check("their changes for a subscriber", lambda: subscribed(revision()))

    lease = call("lease/grant", TTL=20)["ID"]
    with output(*ETCDCTL, "lease", "keep-alive", f"{int(lease):x}"):
        fill("leased", "v", lease)
        check("keys of one lease", lambda: len(call("lease/timetolive", ID=lease, keys=True)["keys"]))
        subprocess.run([ordinal, "backup", "save", backup + "-with-lease", "--timeout", "60"], check=True)
        subprocess.run([ordinal, "backup", "verify", backup + "-with-lease"], check=True)
        expiry = revision() + 1
    check("events of its expiry in JSON", lambda: watched("leased", expiry))

    restore = [ordinal, "backup", "restore", backup, "--to", str(expiry), "--data", backup + "-restored"]
    for _ in range(10):
        time.sleep(3)
        if subprocess.run(restore).returncode == 0:
            return
    sys.exit(f"FAILED the backup cannot be restored to order ID {expiry}")


def large():
    value = base64.b64encode(os.urandom(750_000)).decode()
    fill("large", value)
    check("megabytes in one answer over gRPC", lambda: printed(value, "get", "--prefix", "large/"))
    check("in JSON", lambda: post("kv/range", **under("large")).read().count(b'"value"'))
    check("in a deletion", lambda: printed(value, "del", "--prefix", "large/", "--prev-kv"))
    check("in its events", lambda: printed(value, "watch", "--prefix", "large/", "--prev-kv", f"--rev={revision()}"))


if __name__ == "__main__":
    {"many": many, "large": large}[sys.argv[1]](*sys.argv[4:])
