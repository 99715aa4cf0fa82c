"""The call that places a task, against a real store."""

import threading
from collections.abc import Iterator
from concurrent.futures import Future, wait
from itertools import pairwise
from typing import Any

import pytest

from ordinal.store import (
    Client,
    Demand,
    Devices,
    Names,
    Placement,
    Placer,
    StoreError,
    Task,
    Template,
    Transaction,
    Writes,
    wait_any,
)

pytestmark = pytest.mark.store

PATIENCE = 120
HOUR = 3600


@pytest.fixture
def placer(client: Client) -> Iterator[Placer]:
    """It has the machines a and b, with 8 CPUs each, in the zones east and west."""
    add(client, "a", zone="east")
    add(client, "b", zone="west")
    with client.placer("t/node/") as placer:
        yield placer


def add(client: Client, name: str, cpus: int = 8, **labels: str) -> None:
    client.commit(Transaction().create_pool(f"t/node/{name}", {"cpu": cpus}, labels=labels))


def add_with_gpus(client: Client, count: int) -> None:
    """Adds machines with the label gpu, 32 CPUs and a pool for each of four GPUs."""
    fleet = Transaction()
    for n in range(count):
        fleet.create_pool(f"t/node/g{n}", {"cpu": 32}, labels={"gpu": "yes"})
        for index in range(4):
            fleet.create_pool(f"t/gpu/g{n}/{index}", {"shares": 1000})
    client.commit(fleet)


def gpus(count: int) -> list[Devices]:
    return [Devices("t/gpu/{name}/", {"shares": 1000}, count=count)]


def machines(placement: Placement) -> list[str]:
    return sorted(pools[0].decode().removeprefix("t/node/") for pools in placement.placements.values())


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


def on(machine: str) -> dict[str, Any]:
    return {"machines": [f"t/node/{machine}"]}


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
        ("NEVER_FITS", [task(3, 1, on_machine=gpus(1))]),
        ("NEVER_FITS", [task(3, 1, machines=[])]),
        ("NEVER_FITS", [task(3, 1, selector="zone=north")]),
        ("EXISTS", [task(1, 1)]),
        ("EXISTS", [task(1, 7)]),
        ("REFUSED", [task(3, 1, writes=Writes().require_exists("t/job"))]),
    ]:
        for seconds in 0, 0.01 if status == "FULL" else HOUR:
            result = place(placer, *tasks, wait=seconds)
            assert (result.status, bool(result), result.machine) == (status, False, None), result
    assert (keys(client, "t/task/"), placer.pending) == (["1", "2"], 0)


def test_a_filter_sees_the_machines_that_are_added_before_and_during_the_call(client: Client, placer: Placer) -> None:
    def is_large(node: bytes) -> bool:
        return b"large" in node

    assert place(placer, task(1, 1, where=is_large)).status == "NEVER_FITS"
    with Client(client._replicas.current) as other:
        for n in range(20):
            add(other, f"large{n}")
    assert place(placer, *(task(n, 8, where=is_large) for n in range(20)))
    waiting = placer.place(task("late", 8, where=is_large), wait=HOUR)
    faulty = placer.place(task("faulty", 8, where=lambda node: 1 / (b"new" not in node) and is_large(node)), wait=HOUR)
    assert place(placer, task("plain", 1))  # It follows the other two.
    add(client, "large-new")
    assert waiting.result(PATIENCE).machine == b"t/node/large-new"
    assert isinstance(faulty.exception(PATIENCE), ZeroDivisionError)


def test_a_ranking_prefers_only_machines_that_match_the_selector(client: Client, placer: Placer) -> None:
    for n in range(10, 50):
        add(client, str(n), 8, zone="east" if n < 30 else "west", **({"spot": "yes"} if n < 48 else {}))
    for n, selector in enumerate(["zone=west|north,!spot", "zone!=east,spot"]):
        assert machines(place(placer, task(n, 1, selector=selector, rank=lambda key, _: key))) == [["48", "30"][n]]


def test_the_strategy_chooses_among_the_selected_machines(client: Client, placer: Placer) -> None:
    add(client, "c", 64, zone="east")
    assert place(placer, task(1, 4, **on("a")), task(2, 1, **on("b")), task(3, 48, **on("c")))
    for options, machine in [
        ({"selector": "zone=west"}, "b"),
        ({"strategy": "pack"}, "c"),
        ({"strategy": "pack", "by": "cpu"}, "a"),
        ({"strategy": "spread"}, "b"),
        ({"strategy": "spread", "by": "cpu"}, "c"),
        ({"strategy": "spread", "by": "cpu", "over": "zone"}, "b"),
        ({"strategy": "spread", "selector": "zone!=west"}, "a"),
    ]:
        assert machines(place(placer, task("probe", 1, **options))) == [machine], options
        client.delete("t/task/probe")


def test_a_row_and_its_value_can_name_the_machine(client: Client, placer: Placer) -> None:
    ports = Names(["t/port/{name}/80", "t/port/{name}/81", "t/port/{name}/82"], count=2)
    value = Template("{machine} {name} {label:zone} {{name}")
    web = Task("t/web", value, {"cpu": 1}, under="t/run/{name}/", on_machine=[ports], ttl=HOUR, **on("a"))
    placed = place(placer, web)
    assert (str(placed), placed.row) == ("placed t/web on t/node/a", b"t/run/a/t/web")
    assert placed.rows == {b"t/web": placed.row}
    assert placed.placements == {b"t/web": [b"t/node/a", b"t/port/a/80", b"t/port/a/81", b"t/web"]}
    assert [row.text for row in client.scan("t/run/")] == ["t/node/a a east {name}"]
    assert place(placer, Task("t/web", "", {"cpu": 1}, under="t/run/{name}/", **on("b"))).status == "EXISTS"
    client.commit(Transaction().delete_holders("t/web", "t/run/"))
    assert place(placer, Task("t/web", "{name}", {"cpu": 1})).row == b"t/web"
    assert [row.text for row in client.scan("t/web")] == ["{name}"]


def test_a_gang_stays_together_or_apart(client: Client, placer: Placer) -> None:
    add(client, "c", zone="east")
    cases: list[tuple[int, int, dict[str, Any], list[list[str]]]] = [
        (2, 8, {"together": "zone"}, [["a", "c"]]),
        (3, 8, {"together": "zone"}, [[]]),
        (3, 1, {"together": True}, [[each] * 3 for each in "abc"]),
        (2, 1, {"apart": "zone"}, [["a", "b"], ["b", "c"]]),
        (3, 1, {"apart": "zone"}, [[]]),
        (3, 1, {"apart": True}, [["a", "b", "c"]]),
    ]
    for count, cpus, options, expected in cases:
        assert machines(place(placer, *(task(n, cpus) for n in range(count)), **options)) in expected, options
        client.commit(Transaction().delete_range("t/task/"))


def test_waiting_calls_get_capacity_by_priority_and_then_by_arrival(client: Client, placer: Placer) -> None:
    assert place(placer, task("a", 8), task("b", 8))
    priorities = {"low": -1, "old": 0, "new": 0, "high": 1}
    calls = {name: placer.place(task(name, 8), wait=HOUR, priority=each) for name, each in priorities.items()}
    assert place(placer, task("probe", 8)).status == "FULL"
    for ended, started in pairwise(["a", "high", "old", "new", "low"]):
        client.delete(f"t/task/{ended}")
        assert calls[started].result(PATIENCE)


def test_a_gang_takes_all_gpus_of_17_among_18_machines(client: Client, placer: Placer) -> None:
    add_with_gpus(client, 18)
    gang = place(placer, *(task(n, 8, on_machine=gpus(4)) for n in range(17)))
    assert len(set(machines(gang))) == 17, gang
    assert len({pool for pools in gang.placements.values() for pool in pools[1:]}) == 17 * 4


@pytest.mark.parametrize("choice", [{"strategy": "pack", "by": "cpu"}, {"rank": lambda _, pool: pool.free["cpu"]}])
def test_packing_fills_all_gpus_without_a_wait(client: Client, placer: Placer, choice: dict[str, Any]) -> None:
    add_with_gpus(client, 100)
    calls = [placer.place(task(n, 2, on_machine=gpus(1), **choice)) for n in range(400)]
    results = [each.result(PATIENCE) for each in calls]
    assert all(results) and len({pools[1] for each in results for pools in each.placements.values()}) == 400
    assert place(placer, task("more", 2, on_machine=gpus(1))).status == "FULL"


def test_concurrent_rankings_count_each_other(placer: Placer) -> None:
    calls = in_one_round(placer, *(task(n, 1, rank=lambda _, pool: pool.used["cpu"]) for n in range(10)), task(0, 1))
    *results, repeated = (each.result(PATIENCE) for each in calls)
    assert [each.machine for each in results].count(b"t/node/a") == 5
    assert repeated.status == "EXISTS"


def test_a_faulty_call_fails_alone(placer: Placer) -> None:
    too_many = [Demand.exclusive([f"t/name/{n}"]) for n in range(40)]
    calls = in_one_round(placer, task(1, 1), task(2, 1, also=too_many), task(3, 1, rank=lambda *_: 1 / 0), task(4, 1))
    assert [type(each.exception(PATIENCE)) for each in calls] == [type(None), StoreError, ZeroDivisionError, type(None)]


def test_names_keep_a_group_apart_until_a_member_ends(client: Client, placer: Placer) -> None:
    def member(n: int) -> Task:
        return task(n, 1, on_machine=[Names(["{machine}/web"])])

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


def test_a_gang_is_placed_although_its_ranks_find_no_place(client: Client, placer: Placer) -> None:
    client.commit(Transaction().resize_pool("t/node/b", {"cpu": 6}))
    first = task(1, 6, rank=lambda _, pool: -pool.free["cpu"])
    assert place(placer, first, task(2, 4), task(3, 4)).machine == b"t/node/b"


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


@pytest.mark.parametrize(
    ("tasks", "options"),
    [
        ([], {}),
        ([task(1, 1), task(1, 1)], {}),
        ([task(1, 1)], {"wait": -1}),
        ([task(1, 1)], {"reserve": "t/reserved/"}),
        ([task(1, 1)], {"wait": 1, "reserve": ""}),
        ([task(1, 0)], {"wait": 1, "reserve": "t/reserved/"}),
        ([task(1, 1)], {"priority": 2**31}),
        ([task(1, 1)], {"together": "zone", "apart": True}),
    ],
)
def test_wrong_arguments_are_refused_at_once(placer: Placer, tasks: list[Task], options: dict[str, Any]) -> None:
    with pytest.raises(ValueError, match="give"):
        placer.place(*tasks, **options)


@pytest.mark.parametrize(
    ("options", "advice"),
    [
        ({"value": lambda node: node}, "Template"),
        ({"on_machine": lambda node: []}, "Devices"),
        ({"on_machine": [Demand.exclusive(["t/port"])]}, "Names"),
        ({"machines": "t/node/a"}, "a list"),
        ({"selector": {"zone": "a"}}, "a text"),
        ({"also": Demand.exclusive(["t/port"])}, "a list"),
        ({"strategy": "best"}, "'pack'"),
        ({"by": "cpu"}, "'pack'"),
        ({"strategy": "pack", "over": "zone"}, "'spread'"),
        ({"lease": 1, "ttl": 1}, "leave one out"),
    ],
)
def test_a_wrong_task_says_what_to_give(options: dict[str, Any], advice: str) -> None:
    with pytest.raises((TypeError, ValueError), match=advice):
        Task(**{"key": "t/task", "value": "", "size": {"cpu": 1}, **options})


def test_a_waiting_call_with_writes_is_cancelled_or_ends_with_its_guard(client: Client, placer: Placer) -> None:
    assert place(placer, task("a", 8), task("b", 8))
    client.put("t/job", "")
    dequeue = Writes().require_exists("t/job").delete("t/job")
    cancelled, withdrawn = (placer.place(task(n, 8, writes=dequeue), wait=HOUR) for n in (1, 2))
    assert place(placer, task("probe", 8)).status == "FULL" and cancelled.cancel()
    client.delete("t/job")
    assert withdrawn.result(PATIENCE).status == "REFUSED"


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
