"""What the measurements of all systems share: the work, the processes, and HTTP on loopback."""

import argparse
import json
import os
import resource
import signal
import socket
import subprocess
import sys
import tempfile
import time
import urllib.request
from collections.abc import Callable, Iterable
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from pathlib import Path
from typing import Any, NamedTuple, Protocol, TypeVar

T = TypeVar("T")
PORTS = 300
COMMAND_SECONDS_MAX = 1800
POLL_SECONDS = 0.1
STALL_SECONDS_MAX = 120
OPENER = urllib.request.build_opener(urllib.request.ProxyHandler({}))


class Size(NamedTuple):
    """A node or a job."""

    name: str
    cpu: int
    memory: int


class System(Protocol):
    """A scheduler with its store."""

    def begin_round(self, name: str) -> None:
        """The next nodes and jobs have nothing to do with those before."""

    def add_node(self, node: Size) -> None: ...

    def submit(self, jobs: list[Size]) -> None:
        """Queues the jobs, and places none."""

    def schedule(self) -> None:
        """Returns as soon as scheduling may begin."""

    def progress(self) -> int:
        """A number that grows with placements, and is cheap to ask for."""

    def placed(self) -> int:
        """The jobs of this round that have a node."""


class Usage(NamedTuple):
    """Processor seconds by program, and the resident MiB of all."""

    seconds: dict[str, float]
    mib: int


class Processes:
    """Runs one executable several times in a folder."""

    def __init__(self, program: Path, folder: Path) -> None:
        self.program = program
        self.folder = folder
        self._started: dict[str, subprocess.Popen[bytes]] = {}

    def start(self, name: str, *arguments: str) -> None:
        self.start_other(name, [str(self.program), *arguments])

    def start_other(self, name: str, command: list[str]) -> None:
        with (self.folder / f"{name}.log").open("w") as log:
            self._started[name] = subprocess.Popen(command, cwd=self.folder, stdout=log, stderr=log)

    def run(self, *arguments: str, given: str = "") -> str:
        """Runs a command to its end, and returns its output."""
        command = [str(self.program), *arguments]
        return subprocess.check_output(command, cwd=self.folder, input=given, text=True, timeout=COMMAND_SECONDS_MAX)

    def require_running(self) -> None:
        for name, process in self._started.items():
            if process.poll() is not None:
                raise ChildProcessError(f"{name} has ended with code {process.returncode}")

    def until(self, ask: Callable[[], T]) -> T:
        """Repeats a question for five minutes, until it has an answer."""
        for _ in range(1500):
            self.require_running()
            with suppress(OSError):
                if answer := ask():
                    return answer
            time.sleep(0.2)
        raise TimeoutError("a server did not answer within five minutes")

    def usage(self) -> Usage:
        seconds = dict.fromkeys(self._started, 0.0)
        pages = 0
        for name, process in self._started.items():
            for pid in family(process.pid):
                with suppress(OSError):  # A launcher's helper has ended meanwhile.
                    stat = Path(f"/proc/{pid}/stat").read_text().rsplit(")", 1)[1].split()
                    seconds[name] += (int(stat[11]) + int(stat[12])) / os.sysconf("SC_CLK_TCK")
                    pages += int(stat[21])
        return Usage(seconds, pages * os.sysconf("SC_PAGE_SIZE") >> 20)

    def print_logs(self) -> None:
        for log in sorted(self.folder.glob("*.log")):
            print(f"== {log.name}\n{log.read_text(errors='replace')[-3000:]}", file=sys.stderr)

    def stop(self) -> None:
        for process in reversed(self._started.values()):
            process.terminate()
            try:
                process.wait(20)
            except subprocess.TimeoutExpired:
                process.kill()
                process.wait()


def claim_ports(first: int) -> None:
    """Checks that no request can reach another server, and allows a connection for each node."""
    for port in range(first, first + PORTS):
        socket.create_server(("127.0.0.1", port)).close()
    files_max = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    resource.setrlimit(resource.RLIMIT_NOFILE, (files_max, files_max))


def positive(text: str) -> int:
    if int(text) < 1:
        raise argparse.ArgumentTypeError(f"must be 1 or more, not {text}")
    return int(text)


def print_rounds(program: Path, measure: Callable[[Processes], Iterable[dict[str, object]]]) -> None:
    """Prints a line of JSON for each round, and leaves no process or file behind."""
    signal.signal(signal.SIGTERM, lambda number, _: sys.exit(128 + number))
    with tempfile.TemporaryDirectory(prefix="queue-") as folder:
        processes = Processes(program.absolute(), Path(folder))
        try:
            for result in measure(processes):
                print(json.dumps(result), flush=True)
        except (OSError, ValueError, ImportError, subprocess.SubprocessError) as failure:
            processes.print_logs()
            sys.exit(f"{Path(sys.argv[0]).name}: {failure}")
        finally:
            processes.stop()
            unmount_below(folder)


def unmount_below(folder: str) -> None:
    """Docker leaves mounts in its folders."""
    places = [line.split()[1] for line in Path("/proc/mounts").read_text().splitlines()]
    for place in reversed(places):
        if place.startswith(f"{folder}/"):
            subprocess.run(["umount", "--lazy", place], check=True)


def family(pid: int) -> list[int]:
    """A process and all its descendants."""
    pids = [pid]
    with suppress(OSError):
        for thread in Path(f"/proc/{pid}/task").iterdir():
            with suppress(OSError):
                for child in (thread / "children").read_text().split():
                    pids += family(int(child))
    return pids


def http(port: int, path: str, body: object = None, headers: dict[str, str] | None = None) -> Any:
    data = None if body is None else json.dumps(body).encode()
    request = urllib.request.Request(f"http://127.0.0.1:{port}{path}", data, headers or {})
    with OPENER.open(request, timeout=120) as reply:
        return json.loads(reply.read() or "null")


def shares(count: int, clients: int) -> list[int]:
    """Divides work as evenly as possible."""
    return [len(range(client, count, clients)) for client in range(clients)]


def for_each(action: Callable[[T], object], items: Iterable[T], threads: int = 8) -> None:
    with ThreadPoolExecutor(threads) as pool:
        list(pool.map(action, items))
