"""Loads the openb trace into Kubernetes, and measures how its schedulers bind the pods, for kube-place.sh."""

import bisect
import collections
import csv
import http.client
import json
import os
import re
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor

from api import (
    CORE, WORK, Failed, Fatal, connect, do, get, make_namespace, make_node, pod_spec, resource, same, send, stat, until, version)
from webhook import reviews

GPU = "example.com/gpu-milli"


def rows(path):
    with open(path, newline="") as file:
        return list(csv.DictReader(file))


def load(node_list, pod_list, node_count, pod_count, schedulers, warm_up):
    nodes, pods = rows(node_list), rows(pod_list)[:int(pod_count) or None]
    count = min(int(node_count) or len(nodes), len(nodes))
    nodes = [nodes[i * len(nodes) // count] for i in range(count)]
    room = {n["sn"]: [int(n["cpu_milli"]), int(n["memory_mib"]), 1000 * int(n["gpu"])] for n in nodes}
    wants = {p["name"]: [int(p["cpu_milli"]), int(p["memory_mib"]), int(p["num_gpu"]) * int(p["gpu_milli"])] for p in pods}

    def amounts(cpu, memory, gpu):
        return {"cpu": f"{cpu}m", "memory": f"{memory}Mi", **({GPU: str(gpu)} if gpu else {})}

    def make_pod(i, name):
        requests = amounts(*wants[name])
        resources = {"requests": requests, "limits": {GPU: requests[GPU]} if GPU in requests else {}}
        do("POST", CORE + "/pods", resource(name, spec=pod_spec(resources, schedulerName=f"scheduler-{i % int(schedulers)}")))

    def rehearse(i, name):
        make_pod(i, name)
        target = {"kind": "Node", "name": nodes[i % len(nodes)]["sn"]}
        do("POST", f"{CORE}/pods/{name}/binding", resource(name, target=target))
        do("DELETE", f"{CORE}/pods/{name}")

    def timed(work, *arguments):
        begun = time.monotonic()
        with ThreadPoolExecutor(8) as pool:
            list(pool.map(work, *arguments))
        return time.monotonic() - begun

    make_namespace()
    seconds = timed(lambda name: make_node(name, dict(amounts(*room[name]), pods="1000")), room)
    for done in range(1, int(warm_up) + 1):
        took = timed(rehearse, range(len(wants)), wants)
        print(f"round {done} of {warm_up} of the warm-up took {took:.1f} s", file=sys.stderr)
    seconds = round(seconds + timed(make_pod, range(len(wants)), wants), 1)
    print(f"{len(room)} nodes and {len(wants)} pods created in {seconds} s", file=sys.stderr)
    (WORK / "loaded.json").write_text(json.dumps([room, wants, seconds]))
    time.sleep(5)  # the controllers catch up


def appears(name):
    until(f"the file {name}", (WORK / name).exists, pause=0.01)


def processor_seconds(processes):
    used = collections.Counter()
    for name, pid in processes:
        if not (fields := stat(pid)):
            raise Fatal(f"{name} has ended; see its log")
        used[name] += (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")
    return used


class BindWatch:
    """Records the time at which each pod is bound to a node."""

    def __init__(self):
        self.times, self.opened = [], 0
        self.thread = threading.Thread(target=self.follow, args=[version(get(CORE + "/pods", limit=1))], daemon=True)
        self.thread.start()

    def follow(self, after):
        """A pod enters the selection when it is bound. The API server ends a watch that falls behind, so it resumes."""
        for _ in range(1000):
            stream = send(connect(None), "GET", CORE + "/pods", None, {
                "watch": 1, "resourceVersion": after, "fieldSelector": "spec.nodeName!=", "timeoutSeconds": 3600})
            same(stream.status, 200, "status of the watch")
            self.opened += 1
            (WORK / "watching").touch()
            for line in stream:
                same(line.startswith(b'{"type":"ERROR"') and line, False, "an error of the watch")
                if line.startswith(b'{"type":"ADDED"'):
                    self.times.append(time.monotonic())
                after = re.search(rb'"resourceVersion":"(\d+)"', line)[1].decode()


class ProcessorUse:
    """Samples of the processor time of each program."""

    def __init__(self, processes):
        self.processes, self.times, self.samples = processes, [], []

    def sample(self):
        self.times.append(time.monotonic())
        self.samples.append(processor_seconds(self.processes))
        return self.times[-1]

    def at(self, moment, name):
        """Interpolates between the two nearest samples."""
        i = min(max(bisect.bisect(self.times, moment), 1), len(self.times) - 1)
        share = (moment - self.times[i - 1]) / (self.times[i] - self.times[i - 1])
        return self.samples[i - 1][name] + share * (self.samples[i][name] - self.samples[i - 1][name])


def rest_fits_nowhere(count):
    """Reads small pages, and stops early. An overloaded API server could not deliver thousands of pods in time."""
    more = {}
    while True:
        try:
            page = get(CORE + "/pods", fieldSelector="spec.nodeName=", limit=100, **more)
        except (Failed, OSError, http.client.HTTPException):
            return False
        if not all(any(c.get("reason") == "Unschedulable" for c in pod["status"].get("conditions", [])) for pod in page["items"]):
            return False
        count -= len(page["items"])
        if "continue" not in page["metadata"]:
            return count == 0
        more = {"continue": page["metadata"]["continue"]}


def await_end(watch, use, pod_count):
    """Waits until all pods are bound, or the rest is unschedulable and a scheduler's longest backoff, 10 s, is over."""
    binds = watch.times
    begun = looked = time.monotonic()
    while True:
        now = use.sample()
        if len(binds) == pod_count and binds[-1] <= now:
            return
        if now - max([looked] + binds[-1:]) > 12:
            if rest_fits_nowhere(pod_count - len(binds)):
                return
            looked = now
        if not watch.thread.is_alive() or now - begun > 1800:
            raise Fatal(f"the watch broke, or half an hour is over; {len(binds)} pods are bound")
        time.sleep(0.05)


def bookings(bound, room, wants):
    """Adds up the requests of the pods on each node, and compares them with its capacity."""
    taken = collections.defaultdict(lambda: [0, 0, 0])
    for pod in bound:
        node = pod["spec"]["nodeName"]
        taken[node] = [a + b for a, b in zip(taken[node], wants[pod["metadata"]["name"]])]
    over = [[node for node in taken if taken[node][i] > room[node][i]] for i in range(3)]
    by_scheduler = collections.Counter(pod["spec"]["schedulerName"] for pod in bound)
    free = [[a - b for a, b in zip(room[node], taken[node])] for node in room]
    pending = wants.keys() - {pod["metadata"]["name"] for pod in bound}
    return {
        "pending_that_fit": sum(any(all(w <= max(f, 0) for w, f in zip(wants[pod], each)) for each in free) for pod in pending),
        "nodes_overbooked": len(set().union(*over)),
        "overbooked_by": dict(zip(("cpu", "memory", "gpu"), map(len, over))),
        "bound_by_scheduler": [by_scheduler[name] for name in sorted(by_scheduler)],
        "gpu_milli_bound": sum(each[2] for each in taken.values())}


def reviews_of_bindings():
    """Leaves out the one refusal by which the set-up has seen that the webhook is in force."""
    counts = reviews(1)
    return counts | {"refused": counts["refused"] - 1}


def measure():
    room, wants, creating = json.loads((WORK / "loaded.json").read_text())
    watch = BindWatch()
    appears("processes")
    processes = [line.split() for line in (WORK / "processes").read_text().splitlines()]
    use = ProcessorUse(processes)
    await_end(watch, use, len(wants))
    binds = watch.times
    if len(binds) < 2:
        raise Fatal(f"nothing to measure: {len(binds)} pods were bound")

    bound = get(CORE + "/pods", fieldSelector="spec.nodeName!=")["items"]
    same(len(bound), len(binds), "pods that are bound, against binds that were seen")
    seconds = binds[-1] - binds[0]
    has_webhook = any(name == "webhook" for name, _ in processes)
    programs = ["scheduler", "apiserver", "store", "controllers", "measure"] + (["webhook", "pools"] if has_webhook else [])
    print(json.dumps({
        "kubernetes": get("/version")["gitVersion"], "schedulers": sum(name == "scheduler" for name, _ in processes),
        "nodes": len(room), "pods": len(wants), "bound": len(bound), "unschedulable": len(wants) - len(bound),
        "seconds": round(seconds, 2), "pods_per_second": round(len(bound) / seconds, 1),
        "seconds_to_99_percent": round(binds[(len(binds) - 1) * 99 // 100] - binds[0], 2),
        "processor_seconds": {name: round(use.at(binds[-1], name) - use.at(binds[0], name), 2) for name in programs},
        **({"reviews": reviews_of_bindings()} if has_webhook else {}),
        **bookings(bound, room, wants),
        "seconds_to_create": creating, "watch_resumed": watch.opened - 1}))
