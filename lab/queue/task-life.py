#!/usr/bin/env python3
"""Runs short tasks from their submission to their end, through Ordinal, Slurm or Docker. See README.md."""

import argparse
import os
import statistics
import subprocess
import sys
import time
from collections import Counter
from collections.abc import Callable, Iterator
from functools import partial
from pathlib import Path
from typing import NamedTuple

from docker_system import Docker
from ordinal_cloud import OrdinalCloud
from rig import Processes, positive, print_rounds
from slurm_system import Slurm

COMMAND_RUNS = 5


def parse_options() -> argparse.Namespace:
    shared = argparse.ArgumentParser(add_help=False)
    shared.add_argument("--tasks", type=positive, default=10_000, metavar="N", help="in each round")
    shared.add_argument("--rounds", type=positive, default=3, metavar="N", help="the first is cold")
    shared.add_argument("--slots", type=positive, default=64, metavar="N", help="tasks that fit on the node at once")
    shared.set_defaults(program=Path("/usr/bin/env"), docker=None, clients=None, commands=False, counts=False)
    queue = argparse.ArgumentParser(add_help=False, parents=[shared])
    queue.add_argument("--clients", type=positive, metavar="N", help="they submit each task as a job of its own")
    queue.add_argument("--commands", action="store_true", help="also time the commands that submit and wait")
    parser = argparse.ArgumentParser(description=__doc__)
    systems = parser.add_subparsers(dest="system", required=True)
    ordinal = systems.add_parser("ordinal", parents=[queue])
    ordinal.add_argument("program", type=Path, help="the launcher")
    ordinal.add_argument("--docker", choices=["bridge", "awsvpc"], help="run containers in this network mode")
    ordinal.add_argument("--counts", action="store_true", help="count calls, processes and commits, and take no time")
    slurm = systems.add_parser("slurm", parents=[queue])
    slurm.add_argument("--set", action="append", default=[], metavar="NAME=VALUE", help="a setting of slurm.conf")
    systems.add_parser("docker", parents=[shared])
    options = parser.parse_args()
    if options.clients and options.docker:
        parser.error("--clients runs tasks as processes; leave out --docker")
    return options


def enter_own_network() -> None:
    """Slurm runs as root without authentication, so no other program may reach it. Docker adds devices."""
    if os.environ.get("TASK_LIFE_PID") != str(os.getpid()):
        if os.geteuid() != 0:
            sys.exit("task-life.py: a network namespace needs root; use sudo")
        os.environ["TASK_LIFE_PID"] = str(os.getpid())
        os.execvp("unshare", ["unshare", "--net", "--mount", sys.executable, *sys.argv])
    subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
    # Slurm resolves with AI_ADDRCONFIG, which does not count 127.0.0.1.
    subprocess.run(["ip", "address", "add", "127.0.0.2/8", "dev", "lo"], check=True)


def machine_seconds() -> float:
    """The processor time of the whole machine, which includes commands, tasks and the kernel."""
    user, nice, system, _, _, irq, softirq = map(int, Path("/proc/stat").read_text().split()[1:8])
    return (user + nice + system + irq + softirq) / os.sysconf("SC_CLK_TCK")


def measure(options: argparse.Namespace, processes: Processes) -> Iterator[dict[str, object]]:
    engine = Docker(processes, options.slots, options.counts) if options.docker else None
    system: Docker | Slurm | OrdinalCloud
    if options.system == "docker":
        system = engine = Docker(processes, options.slots, logs_calls=False)
    elif options.system == "slurm":
        system = Slurm(processes, options.slots, options.tasks, options.set)
    else:
        system = OrdinalCloud(processes, options.slots, options.docker, options.counts)
    given = {key: value for key in ["system", "docker", "clients", "slots", "tasks"] if (value := vars(options)[key])}
    for number in range(1, options.rounds + 1):
        if options.clients and not isinstance(system, Docker):
            run = partial(system.run_jobs, f"round-{number}", options.tasks, options.clients)
        else:
            run = partial(system.run_tasks, f"round-{number}", options.tasks)
        work = Round(run, options.tasks, processes, engine)
        figures = work.counted(system) if options.counts and isinstance(system, OrdinalCloud) else work.timed()
        yield {**given, "round": number, **figures}
    if options.commands and not isinstance(system, Docker):
        yield {"system": options.system, **time_commands(system, processes)}


class Round(NamedTuple):
    run: Callable[[], None]
    tasks: int
    processes: Processes
    engine: Docker | None

    def timed(self) -> dict[str, object]:
        kept = self._containers()
        begun, used = time.monotonic(), machine_seconds()
        self.run()
        seconds = time.monotonic() - begun
        return {
            "seconds": round(seconds, 1),
            "per_second": round(self.tasks / seconds, 2),
            "processor_millis_per_task": round(1000 * (machine_seconds() - used) / self.tasks, 2),
            "mib": self.processes.usage().mib,
            **({"removed": kept + self.tasks - self._containers()} if self.engine else {}),
        }

    def counted(self, cloud: OrdinalCloud) -> dict[str, object]:
        """The calls include the removal of the containers, a minute after their end."""
        commits, programs, calls = cloud.commits(), cloud.programs(), self._calls()
        self.run()
        programs, commits = cloud.programs() - programs, cloud.commits() - commits
        self.processes.until(lambda: not self._containers())
        return {
            "commits_per_task": round(commits / self.tasks, 2),
            "processes_per_task": self._per_task(programs),
            "calls_per_task": self._per_task(self._calls() - calls),
        }

    def _containers(self) -> int:
        return self.engine.containers() if self.engine else 0

    def _calls(self) -> Counter[str]:
        return self.engine.calls() if self.engine else Counter()

    def _per_task(self, counts: Counter[str]) -> dict[str, float]:
        return {name: round(count / self.tasks, 2) for name, count in [("all", counts.total()), *counts.most_common()]}


def time_commands(system: Slurm | OrdinalCloud, processes: Processes) -> dict[str, int]:
    """The median time of each command, for a job of one task."""
    seconds: dict[str, list[float]] = {}
    for number in range(COMMAND_RUNS):
        for name, command in system.commands(f"command-{number}").items():
            begun = time.monotonic()
            processes.run(*command)
            seconds.setdefault(name, []).append(time.monotonic() - begun)
    return {f"{name}_millis": round(1000 * statistics.median(each)) for name, each in seconds.items()}


def main() -> None:
    options = parse_options()
    enter_own_network()
    print_rounds(options.program, lambda processes: measure(options, processes))


if __name__ == "__main__":
    main()
