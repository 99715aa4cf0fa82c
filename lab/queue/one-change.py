#!/usr/bin/env python3
"""Measures what one start costs a custom scheduler, in a cluster and in one of ten times the size. See README.md."""

import argparse
import json
import statistics
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from python_system import SCHEDULER, OrdinalWithPython
from rig import Processes, Size, claim_ports, for_each, positive, print_rounds

NODES, JOBS = 150, 1000
ROUNDS, CHANGES = 3, 300
DIVISORS = [1, 2, 5, 10, 25, 50]


class Cluster:
    """A cluster with waiting jobs, and a scheduler that starts them one by one."""

    def __init__(self, system: OrdinalWithPython, times: int, divisor: int) -> None:
        self.nodes, self.jobs = times * NODES // divisor, times * JOBS // divisor
        self._targets = NODES // divisor
        self._system = system
        self._names = {"cluster": f"times-{times}", "scheduler": SCHEDULER}
        system.begin_round(self._names["cluster"])
        for_each(system.add_node, [Size(f"node-{number}", 64_000, 64_000) for number in range(self.nodes)])
        system.submit([Size(f"job-{times:02}-{number:05}", 1000, 1000) for number in range(self.jobs)])
        self._state: Any = {"cursor": "", "more": True}
        self._instances: list[str] = []
        self._jobs: list[str] = []
        while self._state.get("more"):
            self._read()
            self._instances += [each["id"] for each in self._state.get("instances", [])]
            self._jobs += [each["id"] for each in self._state.get("jobs", [])]

    def _read(self) -> None:
        self._state = self._system.call("GetSchedulerState", **self._names, cursor=self._state["cursor"])

    def change(self) -> tuple[float, int]:
        """Starts a job. Returns the seconds until the next state is here, and the bytes of that state."""
        job = self._jobs.pop()
        item = {"job": job, "action": "START", "instances": [self._instances[len(self._jobs) % self._targets]]}
        begun = time.monotonic()
        result = self._system.call("CommitPlan", **self._names, plan={"order": self._state["order"], "items": [item]})
        if result.get("refusals"):
            raise ValueError(f"a start was refused: {result}")
        self._read()
        return time.monotonic() - begun, len(json.dumps(self._state, separators=(",", ":")))


def measure(port: int, divisor: int, processes: Processes) -> Iterator[dict[str, object]]:
    claim_ports(port)
    system = OrdinalWithPython(processes, port, 1, 11 * NODES // divisor)
    clusters = [Cluster(system, times, divisor) for times in (1, 10)]
    for number in range(1, ROUNDS + 1):
        samples = [[cluster.change() for cluster in clusters] for _ in range(CHANGES // divisor)]
        for cluster, own in zip(clusters, zip(*samples, strict=True), strict=True):
            yield {
                "round": number,
                "nodes": cluster.nodes,
                "jobs": cluster.jobs,
                "median_millis": round(1000 * statistics.median(seconds for seconds, _ in own), 1),
                "median_bytes": statistics.median(size for _, size in own),
            }


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=Path, help="the launcher of Ordinal")
    parser.add_argument("--port", type=positive, default=24000, help="the first of the free ports on 127.0.0.1")
    parser.add_argument("--divide", type=int, choices=DIVISORS, default=1, help="divide nodes, jobs and starts by this")
    options = parser.parse_args()
    print_rounds(options.program, lambda processes: measure(options.port, options.divide, processes))


if __name__ == "__main__":
    main()
