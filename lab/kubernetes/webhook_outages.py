"""The cases of webhook-kubelets.sh in which the webhook leaves pods to Kubernetes."""

import datetime
import os
import re
import signal
import subprocess
from collections.abc import Callable

from api import WORK, Failed, call, do, get, resource, same, until
from webhook import PATIENCE, monitor, reviews, serving
from webhook_cases import refused, set_failure_policy
from webhook_pods import PODS, await_pod, create, phase, spec

ROLE = "/apis/rbac.authorization.k8s.io/v1/clusterroles/ordinal-webhook"


def gauge(name: str) -> float:
    return float(re.findall(rf"^ordinal_webhook_{name} (\S+)", monitor(1, "/metrics"), re.MULTILINE)[0])


def trial(size: int, node: str = "node1") -> tuple[int, object]:
    return call("POST", PODS, resource("trial", spec=spec(size, nodeName=node)), dryRun="All")


def outage(reason: str, repair: Callable[[], object]) -> str:
    """The copy must say why it is not ready, leave pods to the failure policy, and catch up after the repair."""
    def complaint() -> str:
        try:
            monitor(1, "/ready")
        except Failed as answer:
            if not re.search(reason, str(answer)):
                raise
            return str(answer)
        return ""

    said = until(f"the copy is not ready, because of '{reason}'", complaint, PATIENCE)
    same(gauge("ready"), 0, "the metric of readiness")
    refused(trial(1), 500, "failed calling webhook")
    set_failure_policy("Ignore")
    create("unchecked", 60, on="node1")
    await_pod("unchecked")
    repair()
    serving("1")
    set_failure_policy("Fail")
    refused(trial(60), 403, "has insufficient cpu")
    return said


def blind_outage(reason: str, repair: Callable[[], object]) -> str:
    """A copy that could not record pods must compare everything before it is ready, however soon its caches catch up."""
    def comparisons() -> int:
        return (WORK / "webhook-1.log").read_text().count("comparing the store")

    before = comparisons()
    said = outage(reason, repair)
    same(comparisons() > before, True, "the copy has compared everything")
    return said


def expired() -> str:
    """The copy's certificate expires."""
    folder = WORK / "pools/certs"
    served, end = folder / "127.0.0.1.pem", datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(seconds=5)
    valid = served.read_text()
    (folder / "index").touch()
    (folder / "ca.conf").write_text(
        "[ca]\ndefault_ca=it\n[it]\ndatabase=index\nnew_certs_dir=.\nrand_serial=yes\ndefault_md=sha256\n"
        "policy=names\ncopy_extensions=copy\n[names]\ncommonName=supplied\n")
    for words in (
            "req -newkey rsa:2048 -nodes -subj /CN=brief -addext subjectAltName=IP:127.0.0.1 -keyout brief.key -out brief.csr",
            f"ca -batch -notext -config ca.conf -cert ca.pem -keyfile ca.key -in brief.csr -out brief.crt -enddate {end:%y%m%d%H%M%SZ}"):
        subprocess.run(["openssl", *words.split()], cwd=folder, check=True, capture_output=True)
    served.write_text((folder / "brief.crt").read_text() + (folder / "brief.key").read_text())
    until("the metric shows the expiry", lambda: gauge("certificate_remaining_seconds") < 0, PATIENCE)
    return outage("certificate expired", lambda: served.write_text(valid))


def silent() -> str:
    """The copy's connections to the API server drop all packets, while the API server still reaches the copy."""
    def rules(verb: str) -> None:
        for chain, side in ("OUTPUT", "-d"), ("PREROUTING", "-s"):
            subprocess.run(["iptables", "-t", "raw", verb, chain, side, "10.96.0.1", "-j", "DROP"], check=True)

    rules("-I")
    return blind_outage("the API server at", lambda: rules("-D"))


def stale() -> str:
    """The API server answers the copy, but does not let it watch any changes."""
    rules = get(ROLE)["rules"]
    do("PATCH", ROLE, {"rules": [rule | {"verbs": ["get", "list"]} for rule in rules]})
    return blind_outage("(?i)forbidden", lambda: do("PATCH", ROLE, {"rules": rules}))


def storeless() -> str:
    """The store hangs."""
    store = int(os.environ["POOLS_PROCESS"])
    os.kill(store, signal.SIGSTOP)
    try:
        return blind_outage("cannot read the store", lambda: os.kill(store, signal.SIGCONT))
    finally:
        os.kill(store, signal.SIGCONT)


def deny_claims() -> None:
    do("PATCH", ROLE, {"rules": [rule | {"verbs": ["get"]} if "resourceclaims" in rule["resources"] else rule for rule in get(ROLE)["rules"]]})


def allow_claims() -> None:
    do("PATCH", ROLE, {"rules": [rule | {"verbs": ["get", "list", "watch"]} for rule in get(ROLE)["rules"]]})


def fails_on(node: str) -> None:
    create("large", 101, nodeName=node)
    same(await_pod("large", lambda pod: phase(pod) == "Failed")["status"]["reason"], "OutOfcpu", "the kubelet's reason")


def report_only() -> str:
    """With --report-only."""
    fails_on("node1")
    create("small", 10)
    await_pod("small")
    same(reviews(1), {"admitted": 1, "reported": 1, "failed": 0}, "reviews")
    same("would refuse test/large: node node1 has insufficient cpu" in (WORK / "webhook-1.log").read_text(), True, "the log has the pod")
    return "a pod that does not fit is only counted and logged"


def selector() -> str:
    """With a --node-selector that matches node1."""
    same(gauge("shared_nodes"), 1, "the metric of shared nodes")
    refused(trial(101, "node1"), 403, "has insufficient cpu")
    fails_on("node2")
    return "only the selected nodes are checked"
