"""The example allocator.py with its agents, against a real store. This deletes all keys under its prefixes."""

import json
import os
import shlex
import subprocess
import sys
from collections import Counter
from collections.abc import Callable, Iterator
from contextlib import ExitStack
from pathlib import Path

import pytest

from ordinal.store import Client, Row, Transaction, View, wait_any

pytestmark = pytest.mark.store

EXAMPLES = Path(__file__).parents[3] / "examples/python"
PREFIXES = "request/", "result/", "reserved/", "agent/", "host/", "gpu/", "quota/", "allocator"
PATIENCE = 120
HOUR = 3600
# It runs the program with a lease that survives an overloaded machine.
PROGRAM = (EXAMPLES / "allocator.py").read_text().replace("DAY = 10, 5,", f"DAY = {PATIENCE}, 5,")


class Fleet:
    def __init__(self, client: Client, stack: ExitStack, folder: Path) -> None:
        self.client, self.stack, self.folder = client, stack, folder
        self.mirror = stack.enter_context(client.mirror(*PREFIXES))

    def start(self, *words: object) -> subprocess.Popen[bytes]:
        addresses = os.environ["ORDINAL_TEST_ADDRESSES"]
        environment = os.environ | {"ORDINAL_ADDRESSES": addresses, "PYTHONPATH": os.pathsep.join(sys.path)}
        command = [sys.executable, "-c", PROGRAM, *map(str, words)]
        process = self.stack.enter_context(subprocess.Popen(command, env=environment, cwd=self.folder))
        self.stack.callback(process.terminate)
        return process

    def join(self, host: str, cpus: int, gpus: int = 0, model: str = "none") -> subprocess.Popen[bytes]:
        agent = self.start("agent", host, cpus, gpus, model)
        self.until(lambda view: view.get(f"host/{host}"))
        return agent

    def submit(self, name: str, command: str = f"sleep {HOUR}", **job: object) -> None:
        self.client.put(f"request/{name}", json.dumps({"command": command, "grace": HOUR, **job}))

    def until(self, condition: Callable[[View], object]) -> View:
        self.mirror.wait_for(self.client.snapshot().order)
        while not condition(view := self.mirror.view()):
            assert wait_any(view, timeout=PATIENCE), states(view)
        return view

    def expect(self, *sandboxes: str) -> View:
        return self.until(lambda view: states(view) == set(sandboxes))

    def result(self, name: str) -> str:
        row = self.until(lambda view: view.get(f"result/{name}")).get(f"result/{name}")
        assert row
        return row.text

    def submit_stubborn(self, name: str, **job: object) -> Path:
        """The job ignores SIGTERM, and ends when something is written to the returned pipe."""
        os.mkfifo(pipe := self.folder / name.replace("/", "-"))
        self.submit(name, f"trap '' TERM; echo > {shlex.quote(str(pipe))}; read line < {shlex.quote(str(pipe))}", **job)
        pipe.read_text()
        return pipe


def states(view: View) -> set[str]:
    """Returns TENANT/JOB STATE on HOST for each sandbox."""
    rows = [(row.key.decode().split("/", 3), row.text.split()[0]) for row in view.scan("agent/") if row.allocations]
    return {f"{key[3]} {state} on {key[1]}" for key, state in rows}


def audit(client: Client, after: int) -> None:
    """No state has more sandboxes on a pool than it has capacity for."""
    rows: dict[bytes, Row] = {}
    for record in client.subscribe("agent/", "host/", "gpu/", "quota/", after=after, through=client.snapshot().order):
        rows = {key: row for key, row in {**rows, **record.changes}.items() if row}
        held = [each for row in rows.values() for each in row.allocations]
        for pool in (row for row in rows.values() if row.is_pool):
            used = sum((Counter(each.amounts) for each in held if each.pool == pool.key), Counter[str]())
            assert used <= Counter(pool.pool.capacity)


def clear(client: Client) -> int:
    transaction = Transaction()
    for prefix in PREFIXES:
        transaction.delete_range(prefix)
    return client.commit(transaction).order


@pytest.fixture
def fleet(client: Client, tmp_path: Path) -> Iterator[Fleet]:
    start = clear(client)
    client.commit(
        Transaction().create_pool("quota/ml", {"cpu": 100, "shares": 8000}).create_pool("quota/web", {"cpu": 2})
    )
    with ExitStack() as stack:
        stack.callback(clear, client)
        yield Fleet(client, stack, tmp_path)
        audit(client, start)


def test_the_examples_are_short() -> None:
    assert len(PROGRAM.splitlines()) <= 250 and len((EXAMPLES / "scheduler.py").read_text().splitlines()) <= 15


def test_jobs_run_within_quotas_and_survive_their_host(fleet: Fleet) -> None:
    fleet.start("serve")
    fleet.join("a", 4, 2, "H200")
    fleet.submit("ml/both", "echo $CUDA_VISIBLE_DEVICES > seen; exit 3", gpus=2, shares=500, model="H200")
    assert fleet.result("ml/both") == "exit=3"
    assert sorted((fleet.folder / "seen").read_text().strip().split(",")) == ["0", "1"]
    for number, text in enumerate(["two CPUs", "[]", '{"command": "true", "cpus": 0.5}', '{"command": "\\u0000"}']):
        fleet.client.put(f"request/ml/{number}", text)
        assert fleet.result(f"ml/{number}").startswith("invalid: ")
    fleet.client.put("request/ml/padded", '{"command": "true"}'.ljust(3 << 19))
    assert "at most 8192 bytes" in fleet.result("ml/padded")

    fleet.submit("web/first", cpus=2)
    fleet.expect("web/first running on a")
    fleet.submit("web/second", priority=9)  # Stopping other tenants' jobs would not help it.
    fleet.submit("ml/small")
    fleet.expect("web/first running on a", "ml/small running on a")
    fleet.client.delete("request/web/first")
    fleet.expect("web/second running on a", "ml/small running on a")

    doomed = fleet.join("b", 8)
    fleet.submit("ml/large", cpus=8)
    fleet.expect("web/second running on a", "ml/small running on a", "ml/large running on b")
    fleet.join("c", 8)
    doomed.terminate()
    view = fleet.expect("web/second running on a", "ml/small running on a", "ml/large running on c")
    assert not view.get("host/b")


def test_an_urgent_job_stops_only_the_victims_that_it_needs(fleet: Fleet) -> None:
    first = fleet.start("serve")
    fleet.join("a", 8, 1, "H200")
    fleet.start("serve")
    fleet.submit("ml/cpu", cpus=2)
    victim = fleet.submit_stubborn("ml/gpu", cpus=2, gpus=1, priority=1)
    fleet.expect("ml/cpu running on a", "ml/gpu running on a")
    fleet.join("b", 8, 1, "H200")
    fleet.submit("ml/peer", gpus=1, priority=5)
    others = "ml/cpu running on a", "ml/peer running on b"
    fleet.expect(*others, "ml/gpu running on a")

    fleet.submit("ml/urgent", cpus=4, gpus=1, priority=5, grace=1)
    fleet.expect(*others, "ml/gpu stopping on a")
    first.terminate()  # The other copy takes over.
    first.wait(PATIENCE)
    fleet.until(lambda view: view.get("allocator") and view.get("reserved/sandbox/ml/urgent"))
    victim.write_text("\n")
    assert fleet.expect(*others, "ml/urgent running on a").get("request/ml/gpu")


def test_a_victim_is_killed_after_its_grace_period_and_runs_again(fleet: Fleet) -> None:
    fleet.start("serve")
    fleet.join("a", 1)
    victim = fleet.submit_stubborn("ml/stubborn", grace=1)
    fleet.submit("ml/urgent", "true", priority=1)
    assert fleet.result("ml/urgent") == "exit=0"
    victim.read_text()
    victim.write_text("\n")
    assert fleet.result("ml/stubborn") == "exit=0"
