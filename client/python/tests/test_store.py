"""The client against a real store. These tests delete all keys under t/ of the store at ORDINAL_TEST_ADDRESSES."""

import asyncio
import os
import subprocess
import sys
import time
from collections.abc import AsyncIterator, Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import grpc
import pytest

from ordinal.store import (
    Allocation,
    Client,
    Counter,
    Demand,
    NotRetainedError,
    OutcomeUnknownError,
    Pool,
    Refusal,
    RefusedError,
    StoreError,
    Transaction,
    View,
    Writes,
)
from ordinal.store._runtime import finish
from ordinal.store._wire import Message, message

pytestmark = pytest.mark.store

PATIENCE = 300


def contents(view: View | Client, prefix: str = "t/") -> dict[bytes, bytes | Counter]:
    return {row.key: row.content for row in view.scan(prefix)}


def increment(transaction: Transaction) -> int:
    row = transaction.get("t/n")
    number = int(row.text) + 1 if row else 1
    transaction.put("t/n", str(number))
    return number


def test_a_snapshot_stays_as_it_was(client: Client) -> None:
    first = client.put("t/a", "1").order
    snapshot = client.snapshot()
    client.commit(Transaction().delete("t/a").put(b"t/\xff", ""))
    assert contents(snapshot) == contents(client.snapshot(first)) == {b"t/a": b"1"}
    assert [row.value for row in client.scan(b"t/\xff")] == [b""]
    assert client.get("t/a") is None
    with pytest.raises(NotRetainedError):
        client.snapshot(first + 10**9)


def test_large_reads_come_in_pages(client: Client) -> None:
    keys = [f"t/{at:03}" for at in range(300)]
    for part in range(6):
        transaction = Transaction()
        for key in keys[part::6]:
            transaction.put(key, bytes(8000))
        client.commit(transaction)
    assert [row.key.decode() for row in client.scan("t/")] == keys
    assert len(client.snapshot().get_all([*keys, "t/missing"])) == len(keys)


def test_competing_threads_lose_no_update(client: Client) -> None:
    with ThreadPoolExecutor(4) as threads:
        assert sorted(threads.map(lambda _: client.transact(increment).value, range(40))) == list(range(1, 41))


def test_a_phantom_conflicts(client: Client) -> None:
    transaction = Transaction(client.snapshot())
    transaction.put("t/count", str(len(contents(transaction, "t/set/"))))
    client.put("t/set/x", "")
    with pytest.raises(RefusedError) as raised:
        client.commit(transaction)
    assert (raised.value.reason, raised.value.refusals[0].kind) == ("CONFLICT", "PHANTOM")


def test_a_transaction_cannot_read_what_it_has_written(client: Client) -> None:
    with pytest.raises(ValueError, match="read it first"):
        client.transact(lambda transaction: increment(transaction) + increment(transaction))
    with pytest.raises(ValueError, match="read it first"):
        client.transact(lambda transaction: transaction.delete_range("t/").scan("t/a"))
    assert contents(client) == {}


def test_counters_keep_their_bounds_and_alternatives_are_tried_in_order(client: Client) -> None:
    client.commit(Transaction().create_counter("t/a", 1, low=0).create_counter("t/b", 3).set_bounds("t/b", 0, 3))
    ways = Writes().add("t/a", -2), Writes().add("t/b", -2)
    done = client.commit(Transaction(at_least=1).one_of(*ways).one_of(*ways))
    assert (done.choices, done.refusals[1].kind) == ({0: 1}, "BOUND")
    assert contents(client)[b"t/b"] == Counter(1, 0, 3)
    with pytest.raises(RefusedError) as raised:
        client.add("t/a", -4)
    assert raised.value.refusals[0].shortfall == 3


def test_guards_choose_an_alternative(client: Client) -> None:
    client.commit(Transaction().put("t/k", "v").create_counter("t/c", 5))
    wrong = [Writes().require_absent("t/k"), Writes().require_exists("t/x"), Writes().require_value("t/k", "w")]
    wrong += [Writes().require_at_least("t/c", 6), Writes().require_at_most("t/c", 4)]
    right = Writes().require_value("t/k", "v").require_at_least("t/c", 5).require_at_most("t/c", 5).delete("t/k")
    done = client.transact(lambda transaction: (transaction.get("t/k"), transaction.one_of(*wrong, right)))
    assert done.committed.choices == {0: 5}


def test_a_subscription_has_its_prefix_and_ends(client: Client) -> None:
    before = client.snapshot()
    client.commit(Transaction().put("t/in", "1").put("t/out", "1").label("by", "test"))
    client.delete("t/in")
    last = client.delete("t/out").order
    records = client.subscribe("t/in", after=before, through=last)
    put, delete = records
    assert (list(put.changes), put.labels, delete.changes) == ([b"t/in"], {"by": "test"}, {b"t/in": None})
    assert records.order == last


def test_another_thread_ends_a_subscription(client: Client) -> None:
    with ThreadPoolExecutor(1) as thread, client.subscribe("t/") as records:
        assert client.put("t/a", "").order == next(records).order
        rest = thread.submit(lambda: list(records))
    assert rest.result() == []


def test_the_views_of_a_mirror_never_change_and_read_other_keys_from_the_store(client: Client) -> None:
    first = client.commit(Transaction().put("t/m/a", "1").put("t/n", "41")).order
    with client.mirror("t/m/") as mirror:
        assert mirror.wait_for(first, PATIENCE)
        old = mirror.view()
        assert client.transact(increment, mirror=mirror).value == 42
        assert client.transact(contents, mirror=mirror).value[b"t/n"] == b"42"
        assert mirror.wait_for(client.commit(Transaction().delete("t/m/a").put("t/m/b", "2")).order, PATIENCE)
        assert contents(mirror.view(), "t/m/") == {b"t/m/b": b"2"}
        assert contents(old, "t/m/") == {b"t/m/a": b"1"}
        assert contents(old) == {b"t/m/a": b"1", b"t/n": b"41"}
    with pytest.raises(StoreError, match="closed"):
        mirror.view()


def test_the_end_of_a_lease_deletes_its_keys_and_releases_its_claims(client: Client) -> None:
    client.commit(Transaction().create_counter("t/c", 1, low=0, high=1))
    with client.lease(3600) as lease:
        client.commit(Transaction().put("t/k", "", lease=lease).claim("t/c", -1, lease))
        assert (lease.is_held, contents(client)) == (True, {b"t/c": Counter(0, 0, 1), b"t/k": b""})
    assert (lease.is_held, contents(client)) == (False, {b"t/c": Counter(1, 0, 1)})
    with pytest.raises(RefusedError):
        client.commit(Transaction().require_lease(lease).put("t/k", ""))
    lease.close()


def test_a_holder_learns_from_its_renewal_that_the_lease_has_ended(
    client: Client, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("ordinal.store._renewals.RENEWALS_A_TTL", 1200)
    lease = client.lease(3600)
    finish(client._replicas.call("Lease/Revoke", message("LeaseRevokeRequest", lease=lease.id)))
    assert lease.lost.wait(PATIENCE)


def test_a_key_expires(client: Client) -> None:
    with client.subscribe("t/", after=client.put("t/k", "", ttl=0.1).order) as records:
        assert next(records).changes == {b"t/k": None}


def test_a_row_shows_its_deadline_and_can_be_extended(client: Client) -> None:
    client.put("k", "done", ttl=86_400)
    client.commit(Transaction().extend("k", 30 * 86_400))
    row = client.get("k")
    assert row is not None
    assert row.deadline is not None
    assert (round((row.deadline.timestamp() - time.time()) / 86_400), row.text) == (30, "done")


def test_after_a_fork_a_call_works_or_fails_at_once(client: Client) -> None:
    program = [sys.executable, str(Path(__file__).with_name("forking.py")), os.environ["ORDINAL_TEST_ADDRESSES"]]
    subprocess.run(program, check=True, env=os.environ | {"PYTHONPATH": os.pathsep.join(sys.path)})
    assert list(contents(client)) == [b"t/before", b"t/closed", b"t/unused"]


def generator(transaction: Transaction) -> Iterator[int]:
    yield increment(transaction)


async def coroutine(transaction: Transaction) -> int:
    return increment(transaction)


async def async_generator(transaction: Transaction) -> AsyncIterator[int]:
    yield increment(transaction)


@pytest.mark.parametrize(
    "body",
    [
        generator,
        coroutine,
        async_generator,
        lambda transaction: coroutine(transaction),
        lambda transaction: generator(transaction),
        lambda transaction: (transaction.put(key, "") for key in ("t/a", "t/b")),
    ],
)
def test_a_body_that_would_run_later_is_refused(client: Client, body: Callable[[Transaction], object]) -> None:
    with client.mirror("t/") as mirror, pytest.raises(TypeError, match="without async and yield"):
        client.transact(body, mirror=mirror)


def test_a_transaction_is_closed_when_its_body_returns(client: Client) -> None:
    late = client.transact(lambda transaction: transaction.put("t/a", "")).value
    for write in late.delete, late.require_exists, lambda key: late.label(key, ""), lambda _: late.one_of(Writes()):
        with pytest.raises(ValueError, match="has returned"):
            write("t/a")
    assert [row.key for row in client.transact(lambda transaction: transaction.scan("t/")).value] == [b"t/a"]
    assert list(client.transact(lambda transaction: (row.key for row in transaction.scan("t/"))).value) == [b"t/a"]


def test_a_cancelled_wait_loses_no_record(client: Client) -> None:
    async def follow() -> None:
        with client.subscribe("t/") as records:
            assert not records.wait(0)
            for _ in range(3):
                with pytest.raises(TimeoutError):
                    await asyncio.wait_for(asyncio.to_thread(records.wait, PATIENCE), 0.01)
                order = client.put("t/a", "").order
                assert await asyncio.to_thread(records.wait, PATIENCE)
                assert records.order < order == next(records).order == records.order
        assert records.wait(PATIENCE)
        assert list(records) == []

    asyncio.run(follow())


class Wire(grpc.UnaryUnaryClientInterceptor):  # type: ignore[misc]
    """Notes the turns that reads ask for, and can lose the request or the reply of a commit."""

    def __init__(self) -> None:
        self.turns: list[bytes] = []
        self.loses = ""

    def intercept_unary_unary(self, send: Any, details: Any, request: Message) -> Any:
        if details.method.endswith("/Read") and request.HasField("turn"):
            self.turns.append(request.turn.key)
        if details.method.endswith("/Commit") and self.loses:
            if self.loses == "reply":
                send(details, request).exception()
            details, self.loses = details._replace(method="/lost/Lost"), ""
        return send(details, request)


@pytest.fixture
def wire(monkeypatch: pytest.MonkeyPatch) -> Wire:
    wire, connect = Wire(), grpc.insecure_channel
    monkeypatch.setattr(grpc, "insecure_channel", lambda *target: grpc.intercept_channel(connect(*target), wire))
    return wire


def test_an_unknown_outcome_can_be_asked_for_after_later_commits(wire: Wire, client: Client) -> None:
    def lose(what: str, transaction: Transaction) -> OutcomeUnknownError:
        wire.loses = what
        with pytest.raises(OutcomeUnknownError) as raised:
            client.commit(transaction)
        client.put("t/later", "")
        return raised.value

    choice = Transaction().put("t/a", "").one_of(Writes().require_exists("t/x"), Writes().put("t/b", ""))
    committed, row = client.query_outcome(lose("reply", choice)), client.get("t/b")
    assert committed and row and (committed.order, committed.choices) == (row.modified_at, {0: 1})
    assert client.query_outcome(lose("request", choice)) is None
    refused = lose("reply", Transaction().require_absent("t/a").delete("t/b"))
    with pytest.raises(RefusedError, match="t/a"):
        client.query_outcome(refused)
    finish(client._replicas.call("Store/CloseSession", message("CloseSessionRequest", session=refused._session)))
    with pytest.raises(OutcomeUnknownError):
        client.query_outcome(refused)


def test_it_takes_turns_after_a_conflict_until_it_only_reads_the_key(wire: Wire, client: Client) -> None:
    def beaten_once(transaction: Transaction) -> None:
        transaction.get("t/other")
        if increment(transaction) == 1:
            client.put("t/n", "5")

    def turns_of(body: Callable[[Transaction], object]) -> set[bytes]:
        wire.turns.clear()
        client.transact(body)
        return set(wire.turns)

    assert turns_of(beaten_once) == turns_of(increment) == {b"t/n"}
    client.transact(lambda transaction: transaction.get("t/n"))
    assert turns_of(increment) == set()
    assert contents(client) == {b"t/n": b"8"}


def pool(client: Client, key: str) -> Pool:
    return client.snapshot().get_all([key])[key.encode()].pool


def test_a_row_holds_the_first_pool_with_room_until_it_is_deleted(client: Client) -> None:
    client.commit(Transaction().create_pool("t/a", {"cpu": 4, "x/gpu": 1}).create_pool("t/b", {"cpu": 4}))
    three = Demand({"cpu": 3, "disk": 0}, ["t/a", "t/b"])
    assert client.commit(Transaction().allocate("t/1", "web", three)).pool_of("t/1") == b"t/a"
    with client.lease(PATIENCE) as lease:
        batch = Transaction(at_least=1)
        for task in ("t/2", "t/3"):
            batch.one_of(Writes().allocate(task, "web", three, lease=lease))
        done = client.commit(batch)
        assert (done.placements, done.pool_of("t/3")) == ({b"t/2": [b"t/b"]}, None)
        assert done.refusals == {1: Refusal("POOL_EXHAUSTED", b"t/a", 2, "cpu")}
    client.put("t/1", "running")
    (row,) = set(client.scan("t/1"))
    assert row.allocations == (Allocation(b"t/a", {"cpu": 3}),)
    assert pool(client, "t/a").free == {"cpu": 1, "x/gpu": 1}
    assert pool(client, "t/b").fits({"cpu": 4})
    assert not pool(client, "t/b").fits({"x/gpu": 1})


def test_a_pool_is_resized_closed_and_opened(client: Client) -> None:
    client.commit(Transaction().create_pool("t/a", {}).resize_pool("t/a", {"allocations": 2}).close_pool("t/a"))
    assert pool(client, "t/a") == Pool({"allocations": 2}, {"allocations": 0}, 0, is_closed=True)
    placement = Transaction().allocate("t/1", "", Demand({"allocations": 2}, ["t/a"]))
    with pytest.raises(RefusedError, match="t/a is closed") as refused:
        client.commit(placement)
    assert refused.value.refusals == [Refusal("POOL_CLOSED", b"t/a", 0)]
    client.commit(Transaction().open_pool("t/a"))
    client.commit(placement)
    with pytest.raises(RefusedError, match="needs 1 cpu, but"):
        client.commit(Transaction().allocate("t/2", "", Demand({"cpu": 1}, ["t/a"])))
    client.commit(Transaction().allocate("t/1", "done").resize_pool("t/a", {}))
    assert pool(client, "t/a") == Pool({}, {}, 0, is_closed=False)


@pytest.mark.parametrize("amounts", [{"cpu": 0.5}, {"cpu": -1}, {"cpu": 2**63}, {"cpu=1 gpu": 1}])
def test_wrong_amounts_are_refused_at_once(amounts: Any) -> None:
    with pytest.raises(ValueError, match="cpu"):
        Transaction().create_pool("t/a", amounts)


def test_keys_only_keeps_pools_and_allocations(client: Client) -> None:
    client.commit(Transaction().create_pool("t/a", {"cpu": 4}).create_counter("t/c"))
    with client.mirror("t/", keys_only=True) as mirror, client.subscribe("t/", keys_only=True) as records:
        mirror.wait_for(client.commit(Transaction().allocate("t/b", "web", Demand({"cpu": 1}, ["t/a"]))).order)
        node, task, counter = mirror.view().scan("t/")
        assert next(records).changes == {b"t/a": node, b"t/b": task}
        assert node.pool.used == task.allocations[0].amounts == {"cpu": 1}
        assert not counter.has_content
        with pytest.raises(ValueError, match="keys_only"):
            _ = task.text
        client.delete("t/b")
        assert next(records).changes[b"t/b"] is None


def test_each_view_of_a_watch_is_a_snapshot_of_the_pools(client: Client) -> None:
    client.commit(Transaction().create_pool("t/b", {"cpu": 4, "x/gpu": 1}).put("t/note", ""))
    steps = [
        (Transaction().create_pool("t/a", {"cpu": 2}), [b"t/a"]),
        (Transaction().allocate("t/1", "", Demand({"cpu": 3}, ["t/a", "t/b"])), [b"t/b"]),
        (Transaction().put("t/note", "no pool"), []),
        (Transaction().resize_pool("t/a", {"memory": 2**62}).close_pool("t/b"), [b"t/a", b"t/b"]),
        (Transaction().delete("t/a").create_pool("t/c", {}), [b"t/a", b"t/c"]),
    ]
    with client.watch_pools("t/", delay=1) as watch:
        assert watch.wait_for(client.snapshot().order, PATIENCE)
        views = [watch.view()]
        for transaction, changed in steps:
            assert watch.wait_for(client.commit(transaction).order, PATIENCE)
            views.append(watch.view())
            assert views[-1].changes_since(views[-2]) == {key: views[-1].pools.get(key) for key in changed}
    for view in views:
        rows = client.snapshot(view.order).scan("t/")
        assert list(view.pools.items()) == [(row.key, row.pool) for row in rows if row.is_pool]
    with pytest.raises(StoreError, match="the watch is closed"):
        watch.view()
