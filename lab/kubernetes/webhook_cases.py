"""Sends each kind of request through the webhook, for webhook.sh requests. No scheduler runs yet."""

from typing import Any

from api import CORE, Failed, call, do, get, make_node, metric, pod_spec, resource, same, until
from webhook import PATIENCE, Json, monitor, pools, reviews

PODS = CORE + "/pods"
EXEMPT = "/api/v1/namespaces/ordinal/pods"
REGISTRATION = "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations/ordinal-webhook"
Answer = tuple[int, Any]


def pod(name: str, cpu: int, **more: Any) -> Json:
    return resource(name, spec=pod_spec({"requests": {"cpu": str(cpu)}}, **more))


def binding(name: str, node: str, **metadata: str) -> Json:
    return {"metadata": {"name": name, **metadata}, "target": {"kind": "Node", "name": node}}


def bind(name: str, node: str, **query: str) -> Answer:
    uid = get(f"{PODS}/{name}")["metadata"]["uid"]
    return call("POST", f"{PODS}/{name}/binding", binding(name, node, uid=uid), **query)


def resize(name: str, cpu: int, **query: str) -> Answer:
    resized = get(f"{PODS}/{name}")
    resized["spec"]["containers"][0]["resources"]["requests"]["cpu"] = str(cpu)
    return call("PUT", f"{PODS}/{name}/resize", resized, **query)


def admitted(answer: Answer) -> None:
    if answer[0] >= 300:
        raise Failed(f"refused: {answer}")


def refused(answer: Answer, status: int, words: str) -> None:
    if answer[0] != status or words not in answer[1]["message"]:
        raise Failed(f"instead of {status} '{words}': {answer!s:.500}")


def expect(what: str, **wanted: tuple[int, int] | None) -> None:
    """Waits until each of these nodes has the given use and capacity of CPUs, or has no pool."""
    def matches() -> bool:
        found = {node: (pool["used"].get("cpu", 0) / 1000, pool["capacity"].get("cpu", 0) / 1000) for node, pool in pools().items()}
        same({node: found.get(node) for node in wanted}, wanted, "used and capacity")
        return True

    until(what, matches, PATIENCE, pause=2)
    print("holds:", what, flush=True)


def pod_lists() -> float:
    return float(metric("apiserver_request_total", 'verb="LIST"', 'resource="pods"', 'scope="cluster"'))


def bindings() -> None:
    for name, cpu in ("a", 3), ("b", 2), ("c", 1):
        do("POST", PODS, pod(name, cpu))
    admitted(bind("b", "n1", dryRun="All"))
    admitted(bind("a", "n1"))
    lacks = "node n1 has insufficient cpu: the pod requests 2, and other pods leave 1"
    lists = pod_lists()
    refused(bind("b", "n1"), 403, lacks)
    same(pod_lists(), lists, "the number of lists of pods, for which the API server may read all pods")
    refused(bind("b", "n1", dryRun="All"), 403, lacks)
    refused(call("POST", CORE + "/bindings", binding("b", "n1")), 403, lacks)
    refused(call("POST", PODS, pod("d", 2, nodeName="n1")), 403, lacks)
    refused(bind("b", "n9"), 403, "node n9 does not exist")
    refused(bind("a", "n1"), 409, "already assigned")
    refused(call("POST", PODS + "/a/binding", binding("a", "n2")), 409, "already assigned")
    refused(call("POST", PODS + "/b/binding", binding("b", "n2", uid="earlier")), 409, "Precondition failed")
    expect("only bindings that fit are admitted, and a dry run holds nothing", n1=(3, 4), n2=(0, 4))

    # The API server checks this precondition after the admission.
    for node in "n1", "n1", "n2":
        refused(call("POST", PODS + "/c/binding", binding("c", node, resourceVersion="1")), 409, "Precondition failed")
    expect("admitted bindings that fail are freed", n1=(3, 4), n2=(0, 4))


def resizes() -> None:
    admitted(resize("a", 5, dryRun="All"))
    admitted(call("POST", PODS, pod("d", 1, nodeName="n1"), dryRun="All"))
    admitted(resize("a", 4))
    admitted(resize("c", 2))
    admitted(bind("c", "n2"))
    expect("a pod is charged when it grows, and is bound with its new size", n1=(4, 4), n2=(2, 4))
    admitted(resize("a", 1))
    do("PATCH", PODS + "/c/status", {"status": {"phase": "Succeeded"}})
    expect("pods that shrink or finish free their capacity", n1=(1, 4), n2=(0, 4))
    do("DELETE", PODS + "/a")
    admitted(call("POST", PODS, pod("a", 4, nodeName="n1")))
    do("DELETE", PODS + "/a")
    admitted(call("POST", PODS, pod("a", 2, nodeName="n2")))
    refused(call("POST", PODS, pod("a", 2, nodeName="n2")), 409, "already exists")
    expect("a pod is created again under its name", n1=(0, 4), n2=(2, 4))


def nodes() -> None:
    static = pod("static", 6, nodeName="n1")
    static["metadata"]["annotations"] = {"kubernetes.io/config.mirror": "1"}
    do("POST", PODS, static)
    do("POST", EXEMPT, pod("early", 1, nodeName="n3"))
    do("PATCH", "/api/v1/nodes/n2/status", {"status": {"allocatable": {"cpu": "1"}}})
    expect("static and exempt pods are recorded, and a node shrinks", n1=(6, 4), n2=(2, 1), n3=(1, 0))
    make_node("n3", {"cpu": "4", "pods": "9"})
    do("DELETE", "/api/v1/nodes/n1")
    do("DELETE", "/api/v1/nodes/n2")
    do("DELETE", PODS + "/static")
    expect("nodes join and leave", n1=None, n2=(2, 0), n3=(1, 4))


def cases() -> None:
    for name in "n1", "n2":
        make_node(name, {"cpu": "4", "pods": "9"})
    bindings()
    resizes()
    nodes()
    same({result: count > 0 for result, count in reviews(1).items() if result != "failed"},
         {"admitted": True, "refused": True}, "metrics")


def outage() -> None:
    """While no copy runs."""
    refused(bind("b", "n3"), 500, "failed calling webhook")
    do("POST", PODS, pod("waiting", 1))
    do("POST", EXEMPT, pod("own", 2))
    do("POST", EXEMPT + "/own/binding", binding("own", "n3"))
    do("DELETE", PODS + "/a")
    print("holds: without a copy, only exempt pods are bound", flush=True)
    set_failure_policy("Ignore")
    until("a binding passes unchecked", lambda: bind("b", "n3")[0] == 201, PATIENCE)
    set_failure_policy("Fail")
    until("bindings fail again", lambda: bind("waiting", "n3", dryRun="All")[0] == 500, PATIENCE)
    print("holds: with the policy Ignore, a pod is bound unchecked", flush=True)


def set_failure_policy(policy: str) -> None:
    registration = get(REGISTRATION)
    registration["webhooks"][0]["failurePolicy"] = policy
    do("PUT", REGISTRATION, registration)


def recovered() -> None:
    expect("a new copy catches up", n2=None, n3=(5, 4))


def without_store() -> None:
    def is_unready() -> bool:
        try:
            return not monitor(1, "/ready")
        except Failed as answer:
            return "cannot read the store" in str(answer)

    until("a copy without its store is not ready", is_unready, PATIENCE)
    print("holds: a copy without its store is not ready", flush=True)
