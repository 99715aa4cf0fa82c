"""Random workloads for webhook-kubelets.sh, with mixed priorities, short jobs, resizes and a spent quota. SEED chooses them."""

import os
import random
import time
from concurrent.futures import ThreadPoolExecutor

from api import Failed, call, do, get, resource, same, until
from webhook import PATIENCE, Json, register
from webhook_cases import REGISTRATION, admitted
from webhook_pods import (
    DEPLOYMENTS, JOB, NODES, PODS, SPENT, History, await_pod, clear, create, deploy, is_deferred, is_resized, percent, phase, priority,
    resize, schedulers_paused, spec)

SEED = os.environ.get("SEED", "1")
STEPS = 20
FILLERS = 3


def size_of(pod: Json) -> int:
    return percent(pod["spec"]["containers"][0]["resources"])


def restart_ghost(node: str, size: int) -> None:
    """A new Deployment retries most eagerly."""
    call("DELETE", f"{DEPLOYMENTS.format(SPENT)}/ghost-{node}")
    deploy("ghost-" + node, 1, spec(size, nodeName=node), SPENT)


class Lane:
    """The workload of one node. Each step ends in a state that does not depend on timing.

    So pods that can be victims either have different priorities, or are the equal pods of one Deployment.
    """

    def __init__(self, node: str) -> None:
        self.node, self.dice = node, random.Random(f"{SEED} {node}")

    def pods(self) -> list[Json]:
        return [pod for pod in get(PODS)["items"] if self.node in pod["metadata"]["name"] and phase(pod) != "Succeeded"]

    def is_settled(self) -> bool:
        pods = self.pods()
        running = [pod for pod in pods if phase(pod) == "Running" and pod["spec"]["restartPolicy"] == "Always"]

        def is_hopeless(pod: Json) -> bool:
            preempts = pod["spec"]["preemptionPolicy"] != "Never"
            staying = [each for each in running if not preempts or each["spec"]["priority"] >= pod["spec"]["priority"]]
            return "nodeName" not in pod["spec"] and size_of(pod) + sum(map(size_of, staying)) > 100

        same([(pod["metadata"]["name"], phase(pod)) for pod in pods if pod not in running and not is_hopeless(pod)], [], "unsettled pods")
        return sum(pod["metadata"]["name"].startswith("filler") for pod in pods) == FILLERS

    def settle(self) -> list[str]:
        """Deletes the single pods that cannot run, and returns the others."""
        until(f"{self.node} settles", self.is_settled, PATIENCE)
        single = {pod["metadata"]["name"]: phase(pod) for pod in self.pods() if "ownerReferences" not in pod["metadata"]}
        for name in single:
            if single[name] == "Pending":
                do("DELETE", f"{PODS}/{name}")
        return sorted(name for name in single if single[name] == "Running")

    def change_size(self, name: str, size: int) -> None:
        before = size_of(get(f"{PODS}/{name}"))
        admitted(resize(name, size))
        if is_deferred(await_pod(name, lambda pod: is_resized(pod) or is_deferred(pod))):
            admitted(resize(name, before))
            await_pod(name, lambda pod: is_resized(pod) and not is_deferred(pod))

    def run(self) -> list[list[str]]:
        """Returns the services that run after each step."""
        deploy("filler-" + self.node, FILLERS, spec(self.dice.choice([20, 25, 30]), on=self.node))
        states = [self.settle()]
        for step, rank in enumerate(self.dice.sample(range(1, STEPS + 1), STEPS)):
            name, size, services = f"{self.node}-{step}", self.dice.randrange(10, 65, 5), states[-1]
            kind = self.dice.choice(["service", "service", "job", "queue", "quota", *(["resize", "resize", "end"] if services else [])])
            if kind == "quota":
                restart_ghost(self.node, size)
            if kind == "queue":
                for i in range(3):
                    create(f"{name}-{i}", size // 2, on=self.node, priorityClassName=priority(rank, "Never"), **JOB)
            elif kind == "resize":
                self.change_size(self.dice.choice(services), size)
            elif kind == "end":
                do("DELETE", f"{PODS}/{self.dice.choice(services)}")
            else:
                create(name, size, on=self.node, priorityClassName=priority(rank), **({} if kind == "service" else JOB))
            states.append(self.settle())
        return states


def run_lanes() -> tuple[History, list[list[list[str]]]]:
    history = History()
    with ThreadPoolExecutor(len(NODES)) as pool:
        states = list(pool.map(lambda node: Lane(node).run(), NODES))
    history.so_far()
    clear()
    return history, states


def differential() -> str:
    """One scheduler runs the same workload with and without the webhook."""
    checked, checked_states = run_lanes()
    same((checked.refused, checked.rejected), ({}, {}), f"SEED={SEED}: pods that the webhook refused, and that a kubelet failed")
    victims, bound = len(checked.preempted), len(checked.bound)
    do("DELETE", REGISTRATION)
    probe = resource("probe", spec=spec(1, nodeName="nowhere"))
    until("the webhook is off", lambda: call("POST", PODS, probe, dryRun="All")[0] == 201, PATIENCE)
    plain, plain_states = run_lanes()
    register("1")
    same(victims, len(plain.preempted), f"SEED={SEED}: victims with the webhook")
    same(checked_states, plain_states, f"SEED={SEED}: the services after each step")
    if not victims:
        raise Failed(f"SEED={SEED}: the workload preempts nothing")
    return f"with one scheduler, none of {bound} bindings was refused, and {victims} pods were preempted with and without the webhook"


def crowd() -> str:
    """Three schedulers get bursts of pods that ask for more than the nodes have."""
    dice, history, names = random.Random(SEED), History(), []
    for burst in range(12):
        bound = len(history.bound)
        restart_ghost(dice.choice(NODES), dice.randrange(10, 50))
        with schedulers_paused():
            for i in range(9):
                names.append(f"pod-{burst}-{i}")
                create(names[-1], dice.randrange(10, 65, 5), schedulerName=f"scheduler-{i % 3}",
                       priorityClassName=priority(dice.randrange(4)), **dice.choice([{}, JOB]))
        for name in dice.sample(names, 4):
            resize(name, dice.randrange(10, 65, 5))
        while len(names) > 9:
            call("DELETE", f"{PODS}/{names.pop(dice.randrange(len(names)))}")
        deadline = time.monotonic() + 8
        until("pods are bound", lambda: len(history.bound) >= bound + 5 or time.monotonic() > deadline)
    until("no pod is starting",
          lambda: not any(phase(pod) == "Pending" and "nodeName" in pod["spec"] for pod in get(PODS)["items"]), PATIENCE)
    same(history.so_far().rejected, {}, f"SEED={SEED}: pods that a kubelet failed")
    if not history.refused:
        raise Failed(f"SEED={SEED}: the schedulers never raced")
    return (f"with three schedulers, none of {len(history.bound)} bound pods failed;"
            f" {len(history.refused)} were refused, and {len(history.preempted)} preempted")
