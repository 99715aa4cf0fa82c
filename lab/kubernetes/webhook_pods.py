"""Pods that real kubelets run, for webhook-kubelets.sh. Their sizes are percentages of a node's CPUs."""

import contextlib
import functools
import json
import os
import signal
import threading
from collections.abc import Callable, Iterator
from typing import Any

from api import CORE, Failed, call, connect, do, get, resource, send, until, version
from webhook import PATIENCE, Json

PODS = CORE + "/pods"
DEPLOYMENTS = "/apis/apps/v1/namespaces/{}/deployments"
NODES = ["node1", "node2", "node3"]
# No pod can be created in this namespace.
SPENT = "spent"
JOB = {"command": ["/bin/sleep", "1"], "restartPolicy": "Never"}


@functools.cache
def node_size() -> int:
    return thousandths(get("/api/v1/nodes/node1")["status"]["allocatable"]["cpu"])


def thousandths(quantity: str) -> int:
    return int(quantity[:-1]) if quantity.endswith("m") else 1000 * int(quantity)


def percent(resources: Json) -> int:
    return thousandths(resources["requests"]["cpu"]) * 100 // node_size()


def container(name: str, size: int) -> Json:
    return {"name": name, "image": "localhost/busybox:1", "resources": {"requests": {"cpu": f"{node_size() * size // 100}m"}}}


def spec(size: int, on: str = "", command: list[str] | None = None, limits: Json | None = None, **more: Any) -> Json:
    """`on` is the only node that a scheduler may choose."""
    main = container("main", size) | {"command": command}
    main["resources"]["limits"] = limits
    return {"containers": [main], "nodeSelector": {"kubernetes.io/hostname": on} if on else {},
            "terminationGracePeriodSeconds": 2, "automountServiceAccountToken": False, **more}


def create(name: str, size: int, **more: Any) -> None:
    do("POST", PODS, resource(name, spec=spec(size, **more)))


def deploy(name: str, replicas: int, template: Json, namespace: str = "test") -> None:
    labels = {"app": name}
    do("POST", DEPLOYMENTS.format(namespace), resource(name, spec={
        "replicas": replicas, "selector": {"matchLabels": labels}, "template": {"metadata": {"labels": labels}, "spec": template}}))


def resize(name: str, *sizes: int) -> tuple[int, Any]:
    """Repeats it if the kubelet has changed the pod's status meanwhile."""
    def attempt() -> tuple[int, Any] | None:
        status, pod = call("GET", f"{PODS}/{name}")
        if status != 200:
            return status, pod
        for each, size in zip(pod["spec"]["containers"], sizes):
            each["resources"] = container("", size)["resources"]
        answer = call("PUT", f"{PODS}/{name}/resize", pod)
        return None if answer[0] == 409 else answer

    return until(f"{name} is resized", attempt, PATIENCE)


@functools.cache
def priority(value: int, policy: str = "PreemptLowerPriority") -> str:
    """The name of a class."""
    name = f"{policy.lower()}-{value}"
    call("POST", "/apis/scheduling.k8s.io/v1/priorityclasses", resource(name, value=value, preemptionPolicy=policy))
    probe = resource("probe", spec=spec(0, priorityClassName=name))
    until(f"the API server knows the class {name}", lambda: do("POST", PODS, probe, dryRun="All"), PATIENCE)
    return name


def phase(pod: Json) -> str:
    return "Terminating" if "deletionTimestamp" in pod["metadata"] else pod["status"]["phase"]


def condition(pod: Json, kind: str) -> Json:
    return next((each for each in pod["status"].get("conditions", []) if each["type"] == kind), {})


def is_resized(pod: Json) -> bool:
    wanted = [percent(each["resources"]) for each in pod["spec"]["containers"]]
    return wanted == [percent(each["resources"]) for each in pod["status"].get("containerStatuses", []) if each.get("resources")]


def is_deferred(pod: Json) -> bool:
    return condition(pod, "PodResizePending").get("reason") == "Deferred"


def await_pod(name: str, test: Callable[[Json], bool] = lambda pod: phase(pod) == "Running", pods: str = PODS) -> Json:
    def passes() -> Json:
        pod = get(f"{pods}/{name}")
        if not test(pod):
            raise Failed(f"{phase(pod)} {pod['status'].get('reason', '')} {condition(pod, 'PodScheduled').get('message', '')}")
        return pod

    return until(f"the pod {name}", passes, PATIENCE)


def clear() -> None:
    """Removes all workloads, and waits until the kubelets have stopped them."""
    def is_empty(namespace: str) -> bool:
        do("DELETE", DEPLOYMENTS.format(namespace))
        return not do("DELETE", f"/api/v1/namespaces/{namespace}/pods")["items"]

    for each in SPENT, "test", "ordinal":
        until("all pods are gone", functools.partial(is_empty, each), PATIENCE)


@contextlib.contextmanager
def schedulers_paused() -> Iterator[None]:
    """The further schedulers then see all new pods at the same moment."""
    processes = [int(each) for each in os.environ["SCHEDULERS"].split()]
    for each in processes:
        os.kill(each, signal.SIGSTOP)
    try:
        yield
    finally:
        for each in processes:
            os.kill(each, signal.SIGCONT)


class History:
    """What happens to the pods from now on, by their names."""

    def __init__(self) -> None:
        self.bound: set[str] = set()
        self.preempted: set[str] = set()
        self.refused: dict[str, str] = {}
        self.rejected: dict[str, str] = {}
        self.seen = int(version(get(PODS, limit=1)))
        threading.Thread(target=self.follow, daemon=True).start()

    def follow(self) -> None:
        for line in send(connect(None), "GET", PODS, None, {"watch": 1, "resourceVersion": self.seen, "timeoutSeconds": 3600}):
            pod = json.loads(line)["object"]
            name, message = pod["metadata"]["name"], condition(pod, "PodScheduled").get("message", "")
            if "nodeName" in pod["spec"]:
                self.bound.add(name)
            if condition(pod, "DisruptionTarget").get("reason") == "PreemptionByScheduler":
                self.preempted.add(name)
            if "webhook" in message:
                self.refused[name] = message
            if pod["status"].get("reason", "").startswith(("OutOf", "UnexpectedAdmission")):
                self.rejected[name] = pod["status"]["message"]
            self.seen = int(version(pod))

    def so_far(self) -> "History":
        """Waits until the watch has delivered all earlier changes."""
        marker = do("POST", PODS, resource("marker", spec=spec(0, schedulerName="none")))
        do("DELETE", PODS + "/marker")
        until("the watch catches up", lambda: self.seen >= int(version(marker)), PATIENCE)
        return self
