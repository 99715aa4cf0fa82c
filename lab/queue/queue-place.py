#!/usr/bin/env python3
"""Places the openb trace as a queue of jobs, through Nomad or Ordinal. Prints the result in JSON. See README.md."""

import argparse
import csv
import shutil
import sys
import time
from collections.abc import Iterator
from pathlib import Path

from ordinal_system import Ordinal
from python_system import OrdinalWithPython
from rig import PORTS, Processes, Size, System, claim_ports, for_each, positive, print_rounds

POLL_SECONDS = 0.1

# A run ends when nothing was placed for this long.
FIRST_SECONDS_MAX = 60
QUIET_SECONDS = 15

# An earlier round must finish, or its jobs would delay the next.
WARM_UP_SECONDS_MAX = 3600

# Nomad accepts no smaller task.
CPU_MIN, MEMORY_MIN = 1, 10


def executable(name: str) -> Path:
    return Path(shutil.which(name) or name)


def parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("system", choices=["nomad", "ordinal", "python"], help="python: Ordinal with first_fit.py")
    parser.add_argument("program", type=executable, help="the system's executable, as a path or a name")
    parser.add_argument("nodes", type=Path, help="a node list of the trace")
    parser.add_argument("pods", type=Path, help="a pod list of the trace")
    parser.add_argument("--every", type=positive, default=1, metavar="N", help="take every Nth node and pod")
    parser.add_argument("--times", type=positive, default=1, metavar="N", help="repeat both lists N times")
    parser.add_argument(
        "--limit", type=positive, default=600, metavar="SECONDS", help="stop the last round after this time"
    )
    parser.add_argument(
        "--schedulers", type=positive, default=1, metavar="N", help="scheduler copies, or workers on each server"
    )
    parser.add_argument("--rounds", type=positive, default=3, metavar="N", help="the first is cold")
    parser.add_argument("--port", type=positive, default=24000, help=f"the first of {PORTS} free ports on 127.0.0.1")
    return parser.parse_args()


def read_sizes(file: Path, name_column: str, options: argparse.Namespace) -> list[Size]:
    with file.open(encoding="utf-8-sig", newline="") as text:
        table = csv.DictReader(text)
        if missing := {name_column, "cpu_milli", "memory_mib"} - set(table.fieldnames or []):
            raise ValueError(f"{file} lacks the columns {', '.join(sorted(missing))}")
        rows = list(table)[:: options.every]
    return [
        Size(f"{row[name_column]}-{copy}", max(CPU_MIN, int(row["cpu_milli"])), max(MEMORY_MIN, int(row["memory_mib"])))
        for copy in range(options.times)
        for row in rows
    ]


def start_system(options: argparse.Namespace, processes: Processes, nodes: int) -> System:
    claim_ports(options.port)
    if options.system == "python":
        return OrdinalWithPython(processes, options.port, options.schedulers, nodes)
    if options.system == "ordinal":
        return Ordinal(processes, options.port, options.schedulers, nodes)
    from nomad_system import Nomad  # Only this needs msgpack.

    return Nomad(processes, options.port, options.schedulers)


def time_placements(system: System, processes: Processes, limit_seconds: int) -> dict[str, object]:
    before = after = processes.usage()
    seen = system.progress()
    first = None
    system.schedule()
    begun = last = time.monotonic()
    while time.monotonic() < min(last + (QUIET_SECONDS if first else FIRST_SECONDS_MAX), begun + limit_seconds):
        processes.require_running()
        if (progress := system.progress()) != seen:
            seen, last, after = progress, time.monotonic(), processes.usage()
            first = first or last
        time.sleep(POLL_SECONDS)
    placed = system.placed()
    if first is None or placed == 0:
        raise TimeoutError("no job was placed")
    used = {name: seconds - before.seconds.get(name, 0) for name, seconds in after.seconds.items()}
    return {
        "placed": placed,
        "seconds": round(last - begun, 1),
        "first_after": round(first - begun, 1),
        "per_second": round(placed / (last - begun), 1),
        "processor_seconds": round(sum(used.values()), 1),
        "processor_seconds_of": {name: round(seconds, 1) for name, seconds in used.items()},
        "processor_millis_per_job": round(1000 * sum(used.values()) / placed, 2),
        "mib": after.mib,
    }


def measure(options: argparse.Namespace, processes: Processes) -> Iterator[dict[str, object]]:
    nodes = read_sizes(options.nodes, "sn", options)
    jobs = read_sizes(options.pods, "name", options)
    system = start_system(options, processes, options.rounds * len(nodes))
    empty_mib = processes.usage().mib
    work = {"system": options.system, "schedulers": options.schedulers, "nodes": len(nodes), "jobs": len(jobs)}
    for number in range(1, options.rounds + 1):
        system.begin_round(f"round-{number}")
        print(f"registering {len(nodes)} nodes", file=sys.stderr)
        for_each(system.add_node, nodes)
        print(f"submitting {len(jobs)} jobs", file=sys.stderr)
        system.submit([job._replace(name=f"{job.name}-{number}") for job in jobs])
        print("scheduling", file=sys.stderr)
        limit = options.limit if number == options.rounds else WARM_UP_SECONDS_MAX
        yield work | {"round": number} | time_placements(system, processes, limit) | {"empty_mib": empty_mib}


def main() -> None:
    options = parse_options()
    print_rounds(options.program, lambda processes: measure(options, processes))


if __name__ == "__main__":
    main()
