"""A stream of pods that come and go, and a watch that no node is ever overbooked, for webhook.sh faults."""

import collections
import contextlib
import http.client
import json
import os
import random
import threading
import time
from collections.abc import Callable

from api import CORE, WORK, Failed, Fatal, call, connect, do, get, make_node, pod_spec, resource, same, send, until, version
from webhook import PATIENCE, Json, pools

PODS = CORE + "/pods"
NODES = [f"node-{i}" for i in range(6)]
CAPACITY = {"cpu": 8000, "pods": 5}
# Together they ask for more than the nodes have.
NAMES = [f"pod-{i}" for i in range(48)]
UNREACHABLE = (Failed, OSError, http.client.HTTPException)


def request(pod: Json) -> int:
    return 1000 * int(pod["spec"]["containers"][0]["resources"]["requests"]["cpu"])


def takes_capacity(pod: Json) -> bool:
    return "nodeName" in pod["spec"] and pod["status"]["phase"] != "Succeeded"


def use(pods: list[Json], cpu: Callable[[Json], int] = request) -> dict[str, Json]:
    used: dict[str, Json] = {node: collections.Counter() for node in NODES}
    for pod in filter(takes_capacity, pods):
        used[pod["spec"]["nodeName"]].update({"cpu": cpu(pod), "pods": 1})
    return {node: dict(amounts) for node, amounts in used.items()}


class Auditor(threading.Thread):
    """Adds up the pods of each node after every change. Like a kubelet, it grants only the resizes that fit.

    After a restart of the API server it goes on from a new list, in which a resized pod may have been granted any size.
    """

    def __init__(self) -> None:
        super().__init__(daemon=True)
        self.pods: dict[str, Json] = {}
        self.granted: dict[str, int] = {}
        self.bound: set[str] = set()
        self.preempted: set[str] = set()
        self.refused: set[str] = set()
        self.overbooked: dict[str, Json] = {}

    def run(self) -> None:
        while threading.main_thread().is_alive():
            with contextlib.suppress(*UNREACHABLE, ValueError):
                self.follow()
            time.sleep(0.1)

    def follow(self) -> None:
        listing = get(PODS)
        self.pods = {pod["metadata"]["uid"]: pod for pod in listing["items"]}
        self.granted = {uid: request(pod) if pod["metadata"]["generation"] == 1 else 1000
                        for uid, pod in self.pods.items() if takes_capacity(pod)}
        self.check()
        with contextlib.closing(connect()) as connection:
            for line in send(connection, "GET", PODS, None, {"watch": 1, "resourceVersion": version(listing)}):
                event = json.loads(line)
                if event.get("type", "ERROR") == "ERROR":
                    return
                self.note(event["object"], event["type"] == "DELETED")
                self.check()

    def note(self, pod: Json, is_deleted: bool) -> None:
        uid, conditions = pod["metadata"]["uid"], str(pod["status"].get("conditions"))
        self.pods[uid] = pod
        if is_deleted:
            del self.pods[uid]
        elif takes_capacity(pod):
            growth = request(pod) - self.granted.setdefault(uid, request(pod))
            if self.load()[pod["spec"]["nodeName"]]["cpu"] + growth <= CAPACITY["cpu"]:
                self.granted[uid] += growth
        if "PreemptionByScheduler" in conditions:
            self.preempted.add(uid)
        if "has insufficient" in conditions:
            self.refused.add(uid)
        if "PodScheduled" in conditions and "nodeName" in pod["spec"] and uid not in self.bound:
            self.bound.add(uid)
            with open(WORK / "binds", "a") as tally:
                tally.write(".")

    def load(self) -> dict[str, Json]:
        return use(list(self.pods.values()), lambda pod: self.granted[pod["metadata"]["uid"]])

    def check(self) -> None:
        for node, used in self.load().items():
            if any(amount > CAPACITY[name] for name, amount in used.items()):
                self.overbooked[node] = used


def act(dice: random.Random) -> None:
    name, cpu, choice = dice.choice(NAMES), {"cpu": str(dice.randint(1, 4))}, dice.random()
    status, pod = call("GET", f"{PODS}/{name}")
    if status == 404:
        more = {"nodeName": dice.choice(NODES)} if choice < 0.1 else {"priorityClassName": "urgent"} if choice < 0.35 else {}
        call("POST", PODS, resource(name, spec=pod_spec({"requests": cpu}, schedulerName=f"scheduler-{dice.randrange(3)}", **more)))
    elif status == 200 and choice < 0.25:
        pod["spec"]["containers"][0]["resources"]["requests"] = cpu
        call("PUT", f"{PODS}/{name}/resize", pod)
    elif status == 200 and choice < 0.4 and "nodeName" in pod["spec"]:
        call("PATCH", f"{PODS}/{name}/status", {"status": {"phase": "Succeeded"}})
    else:
        call("DELETE", f"{PODS}/{name}")


def pools_equal_pods() -> bool:
    same(pools(), {node: {"capacity": CAPACITY, "used": used} for node, used in use(get(PODS)["items"]).items()}, "the pools")
    return True


def stream() -> None:
    do("POST", "/apis/scheduling.k8s.io/v1/priorityclasses", resource("urgent", value=1000))
    for node in NODES:
        make_node(node, {"cpu": f"{CAPACITY['cpu']}m", "pods": str(CAPACITY["pods"])})
    auditor, dice = Auditor(), random.Random(int(os.environ["SEED"]))
    auditor.start()
    deadline = time.monotonic() + 3600
    while not ((WORK / "enough").exists() and auditor.preempted and auditor.refused):
        if time.monotonic() > deadline or not auditor.is_alive():
            raise Fatal("the watch broke, or an hour is over")
        with contextlib.suppress(*UNREACHABLE):
            act(dice)
        time.sleep(0.03)
    until("each pool equals its node's pods", pools_equal_pods, PATIENCE, pause=2)
    same(auditor.overbooked, {}, "overbooked nodes")
    print(f"{len(auditor.bound)} pods were bound, {len(auditor.preempted)} preempted, and {len(auditor.refused)} refused at least once")
    print("no node was overbooked, and each pool equals its node's pods")


def progress() -> None:
    """Waits until the schedulers have bound some more pods."""
    tally = WORK / "binds"
    tally.touch()
    goal = tally.stat().st_size + 25
    until("the schedulers bind pods", lambda: tally.stat().st_size >= goal, PATIENCE)
