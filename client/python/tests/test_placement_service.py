"""Two copies of examples/python/placement_service.py run a fleet. This deletes all keys under fleet/."""

import os
import subprocess
import sys
from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager

import placement_service
import pytest
from placement_service import GPU, NODE, QUOTA, TASK, Fleet, Job, Round

from ordinal.store import Client, Row, Transaction

pytestmark = pytest.mark.store

PATIENCE = 120
HOUR = 3600


@contextmanager
def running_copy() -> Iterator[subprocess.Popen[str]]:
    environment = os.environ | {
        "ORDINAL_ADDRESSES": os.environ["ORDINAL_TEST_ADDRESSES"],
        "PYTHONPATH": os.pathsep.join(sys.path),
    }
    command = [sys.executable, placement_service.__file__]
    with subprocess.Popen(command, env=environment, stdout=subprocess.PIPE, text=True) as process:
        try:
            assert process.stdout and process.stdout.readline() == "scheduling\n"
            yield process
        finally:
            process.kill()


def expect(fleet: Fleet, node: str, tasks: dict[str, str]) -> None:
    with fleet.client.subscribe("fleet/") as records:
        while (found := fleet.tasks_on(node)) != tasks:
            assert records.wait(PATIENCE), f"{node} has {found}, not {tasks}"
            next(records)


def pools_of(fleet: Fleet, task: str) -> list[str]:
    row = fleet.client.get(TASK + task)
    return sorted(each.pool.decode() for each in row.allocations) if row else []


def shrink_and_migrate(fleet: Fleet) -> None:
    fleet.submit("train", Job("ml", cpus=4, gpus=2, shares=500))
    expect(fleet, "a", {"train/0": "running a"})
    assert pools_of(fleet, "train/0") == [GPU + "a/0", GPU + "a/1", NODE + "a", QUOTA + "ml"]
    fleet.resize("a", 2)
    fleet.report_failed_gpu("a", 1)
    for node in "ab":
        expect(fleet, node, {"train/0": "migrating b"})
    fleet.report_arrived("train/0", "b")
    assert pools_of(fleet, "train/0") == [GPU + "b/0", GPU + "b/1", NODE + "b", QUOTA + "ml"]
    fleet.finish("train")


def hold_a_gang_at_its_quota(fleet: Fleet) -> None:
    fleet.set_quota("web", 7)
    fleet.submit("gang", Job("web", cpus=4, tasks=2, priority=1))
    fleet.submit("small", Job("web", cpus=2))
    expect(fleet, "a", {"small/0": "running a"})  # The same round has tried the gang first.
    assert fleet.tasks_on("b") == {}
    fleet.set_quota("web", 10)
    expect(fleet, "b", {"gang/0": "running b", "gang/1": "running b"})
    fleet.finish("gang")
    fleet.drain("a")
    expect(fleet, "b", {"small/0": "migrating b"})
    fleet.report_arrived("small/0", "b")
    assert fleet.tasks_on("a") == {}
    fleet.finish("small")


def begin_a_preemption(fleet: Fleet) -> None:
    fleet.submit("batch", Job("ml", cpus=6, grace_seconds=HOUR))
    expect(fleet, "b", {"batch/0": "running b"})
    fleet.submit("urgent", Job("ml", cpus=8, priority=1, grace_seconds=0.1))
    expect(fleet, "b", {"batch/0": "stopping b", "urgent/0": "reserved b"})
    fleet.submit("intruder", Job("ml", cpus=2))


def audit(client: Client, after: int) -> None:
    """In every state, use is the sum of allocations, the gang is whole, and b runs no more than its 8 CPUs."""
    rows: dict[bytes, Row] = {}
    for record in client.subscribe("fleet/", after=after, through=client.snapshot().order):
        rows = {key: row for key, row in {**rows, **record.changes}.items() if row}
        held = [(row, each) for row in rows.values() for each in row.allocations]
        for pool in (row for row in rows.values() if row.is_pool):
            amounts = (Counter(each.amounts) for _, each in held if each.pool == pool.key)
            assert sum(amounts, Counter[str]()) == Counter(pool.pool.used)
        started = [each for row, each in held if each.pool == b"fleet/node/b" and row.text != "reserved b"]
        assert sum(each.amounts["cpu"] for each in started) <= 8
        assert (b"fleet/task/gang/0" in rows) == (b"fleet/task/gang/1" in rows)


def test_two_copies_run_a_fleet_and_one_is_killed_during_a_preemption(client: Client) -> None:
    start = client.commit(Transaction().delete_range("fleet/")).order
    fleet = Fleet(client)
    with running_copy() as doomed, running_copy(), client.lease(HOUR) as lease, client.lease(HOUR) as lease_of_b:
        fleet.set_quota("ml", 100)
        fleet.join("a", lease, cpus=8, gpus=2)
        fleet.join("b", lease_of_b, cpus=8, gpus=2)
        shrink_and_migrate(fleet)
        hold_a_gang_at_its_quota(fleet)
        begin_a_preemption(fleet)

        assert doomed.poll() is None
        doomed.kill()
        fleet.report_stopped("batch/0", "b")
        expect(fleet, "b", {"urgent/0": "running b"})
        fleet.submit("top", Job("ml", cpus=8, priority=2))
        expect(fleet, "b", {"top/0": "running b"})  # This victim never reports, so its grace period expires.

        lease_of_b.close()
        fleet.join("c", lease, cpus=24)
        expect(fleet, "c", {f"{job}/0": "running c" for job in ("top", "urgent", "batch", "intruder")})
        assert not [*client.scan(NODE + "b"), *client.scan(GPU + "b/")]
    audit(client, start)


@pytest.fixture
def fleet(client: Client) -> Iterator[Fleet]:
    """The machine a is full with four tasks. Rounds run only when the test calls `schedule`."""
    client.commit(Transaction().delete_range("fleet/"))
    fleet = Fleet(client)
    with client.lease(HOUR) as lease:
        fleet.set_quota("ml", 100)
        fleet.join("a", lease, cpus=4)
        for n in range(4):
            fleet.submit(f"low{n}", Job("ml", cpus=1, grace_seconds=HOUR))
        schedule(fleet)
        yield fleet


def schedule(fleet: Fleet) -> Counter[str]:
    """Runs two rounds, and counts the states of the tasks that hold the machine a."""
    with fleet.client.placer(NODE) as placer:
        for _ in range(2):
            Round(fleet.client, placer, fleet.client.snapshot()).run()
    return Counter(fleet.tasks_on("a").values())


def test_nothing_is_preempted_while_machines_are_empty(fleet: Fleet) -> None:
    with fleet.client.lease(HOUR) as lease:
        for n in range(7):
            fleet.join(f"empty{n}", lease, cpus=4)
            fleet.submit(f"high{n}", Job("ml", cpus=4, priority=1))
        assert schedule(fleet) == {"running a": 4}
        assert len(list(fleet.client.scan(TASK + "high"))) == 7


def test_a_second_preemption_waits_for_the_first(fleet: Fleet) -> None:
    for n in range(2):
        fleet.submit(f"high{n}", Job("ml", cpus=1, priority=1))
    assert schedule(fleet) == {"running a": 3, "stopping a": 1, "reserved a": 1}


def test_tasks_stay_at_the_source_if_their_destination_dies(fleet: Fleet) -> None:
    with fleet.client.lease(HOUR) as lease:
        fleet.join("b", lease, cpus=4)
        fleet.drain("a")
        assert schedule(fleet) == {"migrating b": 4}
    assert schedule(fleet) == {"running a": 4}
