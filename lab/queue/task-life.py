#!/usr/bin/env python3
"""Runs short tasks from their submission to their end, through Slurm or Ordinal. Prints JSON. See README.md."""

import argparse
import os
import subprocess
import sys
import time
from collections.abc import Iterator
from pathlib import Path

from ordinal_cloud import OrdinalCloud
from rig import Processes, positive, print_rounds
from slurm_system import Slurm


def parse_options() -> argparse.Namespace:
    shared = argparse.ArgumentParser(add_help=False)
    shared.add_argument("--tasks", type=positive, default=10_000, metavar="N", help="in each round")
    shared.add_argument("--rounds", type=positive, default=3, metavar="N", help="the first is cold")
    shared.add_argument("--slots", type=positive, default=64, metavar="N", help="tasks that fit on the node at once")
    parser = argparse.ArgumentParser(description=__doc__)
    systems = parser.add_subparsers(dest="system", required=True)
    systems.add_parser("ordinal", parents=[shared]).add_argument("program", type=Path, help="the launcher")
    slurm = systems.add_parser("slurm", parents=[shared])
    slurm.add_argument("--set", action="append", default=[], metavar="NAME=VALUE", help="a setting of slurm.conf")
    slurm.set_defaults(program=Path("/usr/bin/env"))
    return parser.parse_args()


def enter_own_network() -> None:
    """Slurm runs as root without authentication, so no other program may reach it."""
    if os.environ.get("TASK_LIFE_PID") != str(os.getpid()):
        if os.geteuid() != 0:
            sys.exit("task-life.py: a network namespace needs root; use sudo")
        os.environ["TASK_LIFE_PID"] = str(os.getpid())
        os.execvp("unshare", ["unshare", "--net", sys.executable, *sys.argv])
    subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
    # Slurm resolves with AI_ADDRCONFIG, which does not count 127.0.0.1.
    subprocess.run(["ip", "address", "add", "127.0.0.2/8", "dev", "lo"], check=True)


def machine_seconds() -> float:
    """The processor time of the whole machine, which includes commands, tasks and the kernel."""
    user, nice, system, _, _, irq, softirq = map(int, Path("/proc/stat").read_text().split()[1:8])
    return (user + nice + system + irq + softirq) / os.sysconf("SC_CLK_TCK")


def measure(options: argparse.Namespace, processes: Processes) -> Iterator[dict[str, object]]:
    system = (
        Slurm(processes, options.slots, options.tasks, options.set)
        if options.system == "slurm"
        else OrdinalCloud(processes, options.slots, options.tasks)
    )
    for number in range(1, options.rounds + 1):
        begun, used = time.monotonic(), machine_seconds()
        system.run_tasks(f"round-{number}")
        seconds = time.monotonic() - begun
        yield {
            "system": options.system,
            "slots": options.slots,
            "tasks": options.tasks,
            "round": number,
            "seconds": round(seconds, 1),
            "per_second": round(options.tasks / seconds, 1),
            "processor_millis_per_task": round(1000 * (machine_seconds() - used) / options.tasks, 2),
            "mib": processes.usage().mib,
        }


def main() -> None:
    options = parse_options()
    enter_own_network()
    print_rounds(options.program, lambda processes: measure(options, processes))


if __name__ == "__main__":
    main()
