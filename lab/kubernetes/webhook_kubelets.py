"""The cases of webhook-kubelets.sh. Each begins on empty nodes, and returns what it has seen."""

import collections
from typing import Any

import webhook_outages
import webhook_workloads
from api import WORK, Fatal, call, do, get, make_namespace, resource, same, until
from webhook import PATIENCE, reviews
from webhook_cases import EXEMPT, admitted
from webhook_pods import (
    JOB, NODES, PODS, SPENT, History, await_pod, clear, condition, container, create, deploy, is_deferred, is_resized, phase, priority,
    resize, schedulers_paused, spec)

DRA = "/apis/resource.k8s.io/v1"


def prepare() -> None:
    make_namespace()
    do("POST", "/api/v1/namespaces", resource(SPENT))
    do("POST", f"/api/v1/namespaces/{SPENT}/resourcequotas", resource("none", spec={"hard": {"pods": "0"}}))
    # A pod that fits nowhere shows that its scheduler has started.
    for i in range(3):
        create(f"probe-{i}", 200, schedulerName=f"scheduler-{i}")
    for i in range(3):
        await_pod(f"probe-{i}", lambda pod: bool(condition(pod, "PodScheduled")))


def await_outcome(running: int) -> None:
    """Waits until the schedulers have given up on all other pods."""
    def is_decided() -> bool:
        pods = get(PODS)["items"]
        waiting = [pod for pod in pods if phase(pod) == "Pending" and condition(pod, "PodScheduled").get("reason") != "Unschedulable"]
        return not waiting and sum("nodeName" in pod["spec"] for pod in pods) >= running

    until(f"{running} pods run", is_decided, PATIENCE)


def race() -> str:
    """Two schedulers each get ten pods at the same moment, and the node has the capacity for ten."""
    history = History()
    with schedulers_paused():
        for i in range(20):
            create(f"racer-{i}", 10, on="node1", schedulerName=f"scheduler-{i % 2}")
    await_outcome(10)
    same(history.so_far().rejected, {}, "pods that the kubelet failed")
    same(len(history.bound), 10, "bound pods")
    return f"of 20 racing pods 10 run and none failed; {len(history.refused)} were refused"


def devices() -> str:
    """Two schedulers each get four pods at the same moment, and each pod claims one of four devices."""
    driver, claims = "card.example.com", DRA + "/namespaces/test/resourceclaims"
    do("POST", DRA + "/deviceclasses", resource("card", spec={}))
    do("POST", DRA + "/resourceslices", resource("cards", spec={
        "driver": driver, "allNodes": True, "pool": {"name": "rack/1", "generation": 1, "resourceSliceCount": 1},
        "devices": [{"name": f"card-{i}"} for i in range(4)]}))
    do("POST", DRA + "/namespaces/test/resourceclaimtemplates",
       resource("card", spec={"spec": {"devices": {"requests": [{"name": "card", "exactly": {"deviceClassName": "card"}}]}}}))
    history = History()
    with schedulers_paused():
        for i in range(8):
            create(f"user-{i}", 1, schedulerName=f"scheduler-{i % 2}",
                   resourceClaims=[{"name": "card", "resourceClaimTemplateName": "card"}])
        until("each pod has its claim", lambda: sum("resourceClaimStatuses" in pod["status"] for pod in get(PODS)["items"]) == 8, PATIENCE)

    def owners() -> list[str]:
        """No driver runs, so the bound pods never start."""
        pods = get(PODS)["items"]
        same([pod for pod in pods if "nodeName" not in pod["spec"] and condition(pod, "PodScheduled").get("reason") != "Unschedulable"],
             [], "undecided pods")
        bound = [pod["metadata"]["name"] for pod in pods if "nodeName" in pod["spec"]]
        return bound if len(bound) >= 4 else []

    for _ in "the first four", "the others, once the devices are free":
        bound = until("four pods are bound", owners, PATIENCE)
        allocations = [claim["status"]["allocation"] for claim in get(claims)["items"] if "allocation" in claim["status"]]
        results = [each for allocation in allocations for each in allocation["devices"]["results"]]
        same(collections.Counter(each["device"] for each in results), {f"card-{i}": 1 for i in range(4)}, "allocations of each device")
        with schedulers_paused():
            for name in bound:
                do("DELETE", f"{PODS}/{name}", gracePeriodSeconds=0)
            until("the devices are free", lambda: not any("allocation" in claim["status"] for claim in get(claims)["items"]), PATIENCE)
    return f"8 racing pods took turns with 4 devices; {len(history.so_far().refused)} were refused"


def claims() -> str:
    """The copy has started without the right to list claims, and gets it now."""
    same("devices are not checked" in (WORK / "webhook-1.log").read_text(), True, "the log says what is missing")
    webhook_outages.allow_claims()
    return devices()


def jobs() -> str:
    """One scheduler has 16 short pods for a node that holds one. Each is bound as soon as the one before has ended."""
    history = History()
    for i in range(16):
        create(f"job-{i}", 60, on="node1", **JOB)
    until("all jobs succeed", lambda: all(phase(pod) == "Succeeded" for pod in get(PODS)["items"]), 2 * PATIENCE)
    same(history.so_far().refused, {}, "refused pods")
    return "no job was refused the capacity of one that had ended"


def preempt(scheduler: str) -> History:
    """A Deployment's pod fills each node, and an urgent pod preempts it; four times over."""
    history = History()
    for node in NODES:
        deploy("filler-" + node, 1, spec(60, on=node, schedulerName=scheduler))
    for turn in range(1, 5):
        until("the fillers run", lambda: [phase(pod) for pod in get(PODS)["items"]] == ["Running"] * 3, PATIENCE)
        for node in NODES:
            create(f"urgent-{turn}-{node}", 60, on=node, priorityClassName=priority(1000))
        for node in NODES:
            await_pod(f"urgent-{turn}-{node}")
        same(len(history.so_far().preempted), 3 * turn, "victims")
        for node in NODES:
            do("DELETE", f"{PODS}/urgent-{turn}-{node}")
    same(history.rejected, {}, "pods that the kubelet failed")
    return history


def preemption() -> str:
    same(preempt("default-scheduler").refused, {}, "refused pods")
    return "12 urgent pods had one victim each, and no pod was refused"


def rivals() -> str:
    """The victims' replacements have another scheduler, which ignores nominations."""
    refused = preempt("scheduler-0").refused
    same([name for name in refused if name.startswith("urgent")], [], "refused preemptors")
    return f"12 urgent pods kept their nodes against another scheduler; {len(refused)} of its pods were refused"


def unlisted() -> str:
    """A pod requests a resource that no node lists, and that its scheduler ignores."""
    create("model", 10, limits={"unlisted.example.com/memory": "3000"}, schedulerName="scheduler-0")
    await_pod("model")
    return "a pod runs with a resource that its node does not list"


def quota() -> str:
    """Deployments that name their nodes are over their quota. Another team's pods must get those nodes."""
    history, before = History(), reviews(1)["refused"]
    for i, (node, size) in enumerate([("node1", 10), ("node2", 100), *[("node3", 25)] * 4]):
        deploy(f"pinned-{i}", 1, spec(size, nodeName=node), SPENT)
    until("pods that never exist ask for the nodes", lambda: reviews(1)["refused"] >= before + 12, PATIENCE)
    for node in NODES:
        create("web-" + node, 90, on=node)
    for node in NODES:
        await_pod("web-" + node)
    same(history.so_far().refused, {}, "refused pods")
    return "pods that never exist keep nobody out"


def move() -> str:
    """A pod has 80 % of a node, and moves half of the node from one container to the other."""
    create("pair", 0, containers=[container("a", 65), container("b", 15)])
    await_pod("pair")
    admitted(resize("pair", 15, 65))
    await_pod("pair", is_resized)
    return "the kubelet has moved CPUs between two containers"


def kubelet() -> str:
    """Asks the webhook about a pod, and then gives the same pod to the kubelet through a namespace that is exempt."""
    verdicts: list[bool] = []

    def compare(name: str, size: int, **more: Any) -> None:
        pod = resource(name, spec=spec(size, nodeName="node1", **more))
        status, answer = call("POST", PODS, pod, dryRun="All")
        do("POST", EXEMPT, pod)
        outcome = await_pod(name, lambda each: phase(each) != "Pending", EXEMPT)
        same(status, 201 if phase(outcome) == "Running" else 403,
             f"{name} is {outcome['status'].get('reason')}, but the answer {answer!s:.200} has")
        do("DELETE", f"{EXEMPT}/{name}")
        until(f"{name} is gone", lambda: call("GET", f"{EXEMPT}/{name}")[0] == 404, PATIENCE)
        verdicts.append(status == 201)

    do("PATCH", "/api/v1/nodes/node1/status", {"status": {"capacity": {"example.com/card": "1", "example.com/broken": "0"}}})
    until("the node lists a card", lambda: "example.com/card" in get("/api/v1/nodes/node1")["status"]["allocatable"], PATIENCE)
    create("finished", 90, nodeName="node1", **JOB)
    await_pod("finished", lambda pod: phase(pod) == "Succeeded")
    for name in "first", "second":
        create(name, 30, nodeName="node1")
        await_pod(name)
    compare("exact", 40)
    compare("larger", 41)
    compare("large-start", 10, initContainers=[container("start", 41) | {"command": JOB["command"]}])
    compare("sidecar", 21, initContainers=[container("side", 20) | {"restartPolicy": "Always"}])
    for name, amount in ("card", "1"), ("card", "2"), ("broken", "1"), ("unlisted", "1"):
        compare(f"{name}-{amount}", 1, limits={"example.com/" + name: amount})
    admitted(resize("first", 80))
    await_pod("first", is_deferred)
    compare("beside-deferred", 40)
    compare("larger-beside-deferred", 41)
    admitted(resize("first", 101))
    await_pod("first", lambda pod: condition(pod, "PodResizePending").get("reason") == "Infeasible")
    compare("beside-infeasible", 40)
    compare("critical", 60, priorityClassName="system-node-critical")
    return f"the kubelet agrees on {len(verdicts)} pods, of which it ran {sum(verdicts)}"


CASES = {
    "race": race, "devices": devices, "jobs": jobs, "preemption": preemption, "rivals": rivals, "unlisted": unlisted, "quota": quota,
    "resize": move, "kubelet": kubelet,
    "expired": webhook_outages.expired, "silent": webhook_outages.silent, "stale": webhook_outages.stale,
    "storeless": webhook_outages.storeless, "claims": claims, "report-only": webhook_outages.report_only, "selector": webhook_outages.selector,
    "differential": webhook_workloads.differential, "crowd": webhook_workloads.crowd,
}


def run(name: str) -> None:
    if name == "prepare":
        prepare()
    elif name == "no-claims":
        webhook_outages.deny_claims()
    elif name in CASES:
        print("holds:", CASES[name](), flush=True)
    else:
        raise Fatal(f"there is no case '{name}'; choose from {', '.join(CASES)}")
    clear()
