"""The call that places a task, against a real store."""

import threading
from collections.abc import Iterator
from concurrent.futures import Future, wait
from random import Random
from typing import Any

import pytest

from ordinal.store import (
    Client,
    Demand,
    Placement,
    Placer,
    RefusedError,
    StoreError,
    Task,
    Transaction,
    UnavailableError,
    Writes,
    wait_any,
)
from ordinal.store._placing import rounds
from ordinal.store._placing.call import Call
from ordinal.store._placing.choice import MachineChoice
from ordinal.store._placing.machines import Machines
from ordinal.store._placing.requests import write_batch, write_group
from ordinal.store._runtime import finish

pytestmark = pytest.mark.store

PATIENCE = 120
HOUR = 3600


@pytest.fixture
def placer(client: Client) -> Iterator[Placer]:
    """It watches the machines a and b, with 8 CPUs each."""
    client.commit(Transaction().create_pool("t/node/a", {"cpu": 8}).create_pool("t/node/b", {"cpu": 8}))
    with client.placer("t/node/") as placer:
        yield placer


def task(name: object, cpus: int, **options: Any) -> Task:
    return Task(f"t/task/{name}", "spec", {"cpu": cpus}, **options)


def place(placer: Placer, *tasks: Task, **options: Any) -> Placement:
    return placer.place(*tasks, **options).result(PATIENCE)


def reserving(placer: Placer, *tasks: Task) -> Future[Placement]:
    return placer.place(*tasks, wait=HOUR, reserve="t/reserved/")


def keys(client: Client, prefix: str) -> list[str]:
    return [row.key.decode().removeprefix(prefix) for row in client.scan(prefix)]


def await_reserved(client: Client, machines: int) -> None:
    with client.watch_pools("t/node/", delay=0) as watch:
        while (view := watch.view()) and sum(pool.is_reserved for pool in view.pools.values()) != machines:
            assert wait_any(view, timeout=PATIENCE)


def in_one_round(placer: Placer, *tasks: Task) -> list[Future[Placement]]:
    """Submits the tasks while the placer is busy with another."""
    is_busy, may_go_on = threading.Event(), threading.Event()

    def block(_: bytes) -> bool:
        is_busy.set()
        return not may_go_on.wait(PATIENCE)

    placer.place(task("blocker", 0, where=block))
    assert is_busy.wait(PATIENCE)
    calls = [placer.place(each) for each in tasks]
    may_go_on.set()
    return calls


@pytest.fixture
def methods(client: Client, monkeypatch: pytest.MonkeyPatch) -> list[str]:
    """The methods of the store that the client calls."""
    called: list[str] = []
    call = client._replicas.call

    def record(method: str, *arguments: Any, **options: Any) -> Any:
        called.append(method)
        return call(method, *arguments, **options)

    monkeypatch.setattr(client._replicas, "call", record)
    return called


def on(machine: str) -> dict[str, Any]:
    return {"where": lambda node: node == f"t/node/{machine}".encode()}


def choice_of(client: Client) -> MachineChoice:
    machines = Machines()
    with client.watch_pools("t/node/") as watch:
        machines.follow(watch.view())
    return MachineChoice(machines, Random(1))


def test_it_filters_ranks_and_writes_the_row(client: Client, placer: Placer) -> None:
    with client.lease(HOUR) as lease:
        first = place(placer, task(1, 3, where=lambda node: node.endswith(b"b"), lease=lease))
        row = client.get("t/task/1")
        assert row and (row.text, row.lease, row.modified_at) == ("spec", lease.id, first.order)
        assert str(first) == "placed t/task/1 on t/node/b"
        assert place(placer, task(2, 3, rank=lambda _, pool: pool.free["cpu"])).machine == b"t/node/b"
        assert place(placer, task(3, 3, rank=lambda _, pool: pool.free["cpu"])).machine == b"t/node/a"


def test_it_tells_the_reasons_apart(client: Client, placer: Placer) -> None:
    client.commit(
        Transaction().create_pool("t/quota", {"cpu": 1}).allocate("t/old", "", Demand({"cpu": 1}, ["t/quota"]))
    )
    assert place(placer, task(1, 7), task(2, 7))
    for status, tasks in [
        ("FULL", [task(3, 2)]),
        ("FULL", [task(3, 1, also=[Demand({"cpu": 1}, ["t/quota"])])]),
        ("NEVER_FITS", [task(3, 9)]),
        ("NEVER_FITS", [task(n, 5) for n in (3, 4, 5)]),
        ("NEVER_FITS", [task(3, 1, where=lambda _: False)]),
        ("NEVER_FITS", [task(3, 1, also=[Demand({"cpu": 2}, ["t/quota"])])]),
        ("NEVER_FITS", [task(3, 1, on_machine=lambda node: [Demand({"gpu": 1}, [node + b"/gpu"])])]),
        ("EXISTS", [task(1, 1)]),
        ("EXISTS", [task(1, 7)]),
        ("REFUSED", [task(3, 1, writes=Writes().require_exists("t/job"))]),
    ]:
        for seconds in 0, 0.01 if status == "FULL" else HOUR:
            result = place(placer, *tasks, wait=seconds)
            assert (result.status, bool(result), result.machine) == (status, False, None), result
    assert (keys(client, "t/task/"), placer.pending) == (["1", "2"], 0)


def test_a_result_names_the_bottleneck(client: Client, placer: Placer) -> None:
    client.commit(Transaction().create_pool("t/quota", {"cpu": 6}).close_pool("t/node/a"))
    charge, rack = Demand({"cpu": 4}, ["t/quota"]), Demand.exclusive(["t/rack"])

    def names(node: bytes) -> list[Demand]:
        return [Demand.exclusive([b"t/port/" + node]), rack]

    for tasks, text in [
        ([task(n, 1, also=[charge]) for n in (1, 2)], "the demands on t/quota exceed its capacity of 6 cpu"),
        ([task(n, 1, also=[rack]) for n in (1, 2)], "2 different names are needed"),
        ([task(n, 1, on_machine=names) for n in (1, 2)], "the demands list only 1, such as t/rack"),
        ([task(1, 8), task(2, 5), task(3, 5)], "3 tasks need at least cpu=5 each"),
        ([task(1, 9, **on("b"))], "the eligible machines (1 of 2) have capacity for 0"),
        ([Task("t/task/1", "", {"cpus": 1})], "no machine has any cpus"),
    ]:
        result = place(placer, *tasks, wait=HOUR)
        assert (result.status, text in result.text) == ("NEVER_FITS", True), result
    assert place(placer, task(1, 1, **on("a"))).text.endswith("(machines: 2, closed: 1, reserved: 0)")


def test_it_sees_a_machine_that_was_added_before_the_call(client: Client, placer: Placer) -> None:
    with Client(client._replicas.current) as other:
        other.commit(Transaction().create_pool("t/node/large", {"cpu": 64}))
    assert place(placer, task(1, 64))


def test_concurrent_calls_share_a_transaction_and_count_each_other(placer: Placer) -> None:
    calls = in_one_round(placer, *(task(n, 1, rank=lambda _, pool: pool.used["cpu"]) for n in range(10)), task(0, 1))
    *results, repeated = (each.result(PATIENCE) for each in calls)
    assert len({each.order for each in results}) == 1
    assert [each.machine for each in results].count(b"t/node/a") == 5
    assert repeated.status == "EXISTS"


def test_refused_calls_do_not_make_a_later_one_look_full(placer: Placer) -> None:
    doomed = [task(n, 8, writes=Writes().require_exists("t/job")) for n in range(6)]
    assert in_one_round(placer, *doomed, task("last", 8))[-1].result(PATIENCE)


@pytest.mark.parametrize("count", [16, 17, rounds.BATCH_CALLS_MAX])
def test_each_of_many_refused_calls_gets_its_own_answer(placer: Placer, methods: list[str], count: int) -> None:
    calls = in_one_round(placer, *(task(n, 0, writes=Writes().require_exists(f"t/job/{n}.")) for n in range(count)))
    for n, call in enumerate(calls):
        assert f"t/job/{n}." in call.result(PATIENCE).text
    assert methods.count("Store/Commit") == 1


def test_a_faulty_call_fails_alone(placer: Placer) -> None:
    too_many = [Demand.exclusive([f"t/name/{n}"]) for n in range(40)]
    calls = in_one_round(placer, task(1, 1), task(2, 1, also=too_many), task(3, 1, rank=lambda *_: 1 / 0), task(4, 1))
    assert [type(each.exception(PATIENCE)) for each in calls] == [type(None), StoreError, ZeroDivisionError, type(None)]


def test_names_keep_a_group_apart_until_a_member_ends(client: Client, placer: Placer) -> None:
    def member(n: int) -> Task:
        return task(n, 1, on_machine=lambda node: [Demand.exclusive([node + b"/web"])])

    gang = place(placer, member(1), member(2))
    assert sorted(map(list, gang.placements.values())) == [
        [b"t/node/a", b"t/node/a/web"],
        [b"t/node/b", b"t/node/b/web"],
    ]
    assert place(placer, member(3)).status == "FULL"
    third = placer.place(member(3), wait=HOUR)
    client.delete("t/task/1")
    assert third.result(PATIENCE).machine == gang.machine


def test_a_large_task_starts_although_small_ones_keep_coming(client: Client, placer: Placer) -> None:
    assert place(placer, *(task(n, 1) for n in range(16)))
    large = reserving(placer, task("large-1", 8), task("large-2", 8))
    await_reserved(client, 2)
    with client.placer("t/node/") as rival:
        small = [rival.place(task(f"small-{n}", 1), wait=HOUR) for n in range(16)]
        for n in range(15):
            client.delete(f"t/task/{n}")
        assert place(rival, task("late", 1)).status == "FULL"
        assert not large.done()
        client.delete("t/task/15")
        assert large.result(PATIENCE)
        assert (keys(client, "t/task/"), keys(client, "t/reserved/")) == (["large-1", "large-2"], [])
        client.delete("t/task/large-1")
        client.delete("t/task/large-2")
        assert all(each.result(PATIENCE) for each in small)


def test_a_gang_is_packed_tightly_if_its_ranks_find_no_place(client: Client, placer: Placer) -> None:
    client.commit(Transaction().resize_pool("t/node/b", {"cpu": 6}))
    first = task(1, 6, rank=lambda _, pool: -pool.free["cpu"])
    assert place(placer, first, task(2, 4), task(3, 4)).machine == b"t/node/b"


def test_a_gang_tries_other_choices_although_no_machine_changes(client: Client, placer: Placer) -> None:
    choice = choice_of(client)
    for _ in range(32):  # By chance, the first task takes the only machine of the second.
        call, now = Call([task(1, 8), task(2, 8, **on("a"))], HOUR, None, 0), 0.0
        call.checked([])
        while not call.plan(choice, [], now):
            now = call.due
            assert now < HOUR
            call.pass_time(now)
        choice.machines.forget_plans_after(0)


def test_a_gang_combines_a_reserved_machine_with_one_that_becomes_free(client: Client, placer: Placer) -> None:
    client.commit(Transaction().create_pool("t/node/c", {"cpu": 8}))
    assert place(placer, task("a", 5, **on("a")), task("b", 5, **on("b")), task("c", 6, **on("c")), wait=HOUR)
    gang = reserving(placer, task(1, 8), task(2, 8))
    await_reserved(client, 2)
    client.delete("t/task/a")
    client.delete("t/task/c")
    assert sorted(pools[0] for pools in gang.result(PATIENCE).placements.values()) == [b"t/node/a", b"t/node/c"]
    assert not keys(client, "t/reserved/")


def test_one_lease_serves_all_attempts_to_reserve(client: Client, placer: Placer, methods: list[str]) -> None:
    client.commit(Transaction().create_pool("t/node/c", {"cpu": 8}).create_pool("t/gpu/c", {"gpu": 1}))
    assert place(placer, task("a", 1, **on("a")), task("b", 1, **on("b")), task("c", 8, **on("c")), wait=HOUR)
    reserving(placer, task(1, 8, on_machine=lambda node: [Demand({"gpu": 1}, [b"t/gpu/" + node[-1:]])]))
    await_reserved(client, 1)
    assert (methods.count("Lease/Grant"), methods.count("Lease/Revoke")) == (1, 0)


def test_the_pause_grows_with_the_refusals(client: Client, placer: Placer) -> None:
    port = Demand.exclusive(["t/port"])
    assert place(placer, task("holder", 1, also=[port]))
    with pytest.raises(RefusedError) as refused:
        client.commit(Transaction().allocate("t/task/1", "", Demand({"cpu": 1}, ["t/node/a"]), port))
    call, choice = Call([task(1, 1, on_machine=lambda _: [port])], HOUR, None, 0), choice_of(client)
    call.checked([])
    attempt = call.plan(choice, [], 0)
    assert attempt
    for _ in range(100):
        call.refused(attempt, refused.value.refusals[0], 0)
    assert call.plan(choice, [], 0) is None and call.due == pytest.approx(2)


def test_an_ended_lease_in_a_guard_refuses_a_reservation(client: Client, placer: Placer) -> None:
    assert place(placer, task(1, 8), task(2, 8))
    with client.lease(HOUR) as lease:
        fenced = task(3, 8, writes=Writes().require_lease(lease))
    assert reserving(placer, fenced).result(PATIENCE).status == "REFUSED"


def test_the_end_of_its_own_lease_only_pauses_a_reservation(client: Client, placer: Placer) -> None:
    assert place(placer, task(1, 8), task(2, 8))
    with client.lease(HOUR) as lease:
        call = Call([task(3, 8)], HOUR, "t/reserved/", 0)
    call.checked([])
    attempt = call.plan(choice_of(client), [], 0)
    assert attempt
    with pytest.raises(RefusedError) as refused:
        finish(client._connection.send(write_batch([write_group(call, attempt, lease)]), 1))
    call.refused(attempt, refused.value.refusals[0], 0)
    assert call.result is None and 0 < call.due < HOUR


def test_reservations_share_one_deadline_in_an_outage(
    client: Client, placer: Placer, monkeypatch: pytest.MonkeyPatch
) -> None:
    assert place(placer, task(1, 8), task(2, 8))
    calls = [reserving(placer, task(n, 8)) for n in (3, 4)]
    await_reserved(client, 2)
    deadlines: set[float] = set()

    async def fail(method: str, _: object, deadline: float, *__: object) -> None:
        if method == "Lease/Revoke":
            deadlines.add(deadline)
        raise UnavailableError("no replica answers")

    with monkeypatch.context() as patch:
        patch.setattr(client._replicas, "call", fail)
        placer.close()
    assert len(deadlines) == 1 and all(each.exception(0) for each in calls)


def test_a_reservation_moves_off_a_machine_that_is_closed(client: Client, placer: Placer) -> None:
    assert place(placer, task(1, 1, where=lambda node: node.endswith(b"a")), task(2, 8))
    large = reserving(placer, task("large", 8))
    await_reserved(client, 1)
    with client.subscribe("t/node/b") as records:
        client.commit(Transaction().close_pool("t/node/a"))
        assert records.wait(PATIENCE)
    client.delete("t/task/2")
    assert large.result(PATIENCE).machine == b"t/node/b"


def test_cancelling_and_closing_end_reservations(client: Client, placer: Placer) -> None:
    assert place(placer, task(1, 8), task(2, 8))
    cancelled, closed = reserving(placer, task(3, 8)), reserving(placer, task(4, 8))
    await_reserved(client, 2)
    assert cancelled.cancel() and wait([cancelled], PATIENCE).done
    assert keys(client, "t/reserved/") == ["t/task/4"]
    placer.close()
    assert "closed" in str(closed.exception(0)) and not keys(client, "t/reserved/")
    with pytest.raises(StoreError, match="the placer is closed"):
        placer.place(task(5, 1))


@pytest.mark.parametrize("has_writes", [False, True])
def test_a_placement_stays_only_if_cancel_has_failed(
    client: Client, placer: Placer, monkeypatch: pytest.MonkeyPatch, has_writes: bool
) -> None:
    is_sending, may_go_on = threading.Event(), threading.Event()

    def token() -> str:
        is_sending.set()
        assert may_go_on.wait(PATIENCE)
        return ""

    with monkeypatch.context() as patch:
        patch.setattr(client._replicas, "_headers", lambda *_: token() or ())
        call = placer.place(task(1, 1, writes=Writes().put("t/dequeued", "") if has_writes else None))
        assert is_sending.wait(PATIENCE)
        assert call.cancel() != has_writes
        may_go_on.set()
    placer.close()
    assert keys(client, "t/task/") == (["1"] if has_writes else [])
    assert call.result(0) if has_writes else call.cancelled()


def test_pending_calls_are_bounded(placer: Placer, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(rounds, "PENDING_MAX", 1)
    assert place(placer, task(1, 8), task(2, 8))
    placer.place(task(3, 8), wait=HOUR)
    with pytest.raises(StoreError, match="1 placements are pending"):
        placer.place(task(4, 8))


@pytest.mark.parametrize(
    ("tasks", "options"),
    [
        ([], {}),
        ([task(1, 1), task(1, 1)], {}),
        ([task(1, 1)], {"wait": -1}),
        ([task(1, 1)], {"reserve": "t/reserved/"}),
        ([task(1, 1)], {"wait": 1, "reserve": ""}),
        ([task(1, 0)], {"wait": 1, "reserve": "t/reserved/"}),
    ],
)
def test_wrong_arguments_are_refused_at_once(placer: Placer, tasks: list[Task], options: dict[str, Any]) -> None:
    with pytest.raises(ValueError, match="give"):
        placer.place(*tasks, **options)


def test_wait_any_ends_for_a_mirror_a_watch_or_a_future(client: Client, placer: Placer) -> None:
    with client.mirror("t/job/") as jobs, client.watch_pools("t/node/") as watch:
        future: Future[None] = Future()
        for change in (
            lambda: client.put("t/job/1", ""),
            lambda: place(placer, task(1, 1)),
            jobs.close,
        ):
            order = client.put("t/unrelated", "").order
            watch.wait_for(order)
            views = jobs.view(), watch.view()
            assert not wait_any(*views, future, timeout=0)
            threading.Thread(target=change).start()
            assert wait_any(*views, future, timeout=PATIENCE)
        future.set_result(None)
        assert wait_any(watch.view(), future)
    with pytest.raises(TypeError, match="mirror or watch"):
        wait_any(client.snapshot())
