"""Leases, elections and members, in what the shared cases leave to each language."""

import asyncio
import gc
import os
import threading
import weakref
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from typing import Any

import pytest
from stage import HOUR, PATIENCE, Stage, both_clients, connected, done, eventually, on_a_loop
from test_background_conformance import describe

from ordinal.store import (
    AsyncClient,
    Client,
    LeaseLostError,
    RefusedError,
    StoreError,
    Transaction,
    UnavailableError,
    _elections,
    _keeper,
    _renewals,
    _replicas,
)
from ordinal.store._pacing import Pacing
from ordinal.store._runtime import Threads
from ordinal.store._wire import Message


@pytest.fixture
def replica(monkeypatch: pytest.MonkeyPatch) -> Iterator[Stage]:
    """A lease of an hour is renewed ten times a second."""
    monkeypatch.setattr(_replicas, "FIRST_ATTEMPT_SECONDS", PATIENCE)
    monkeypatch.setattr(_renewals, "RENEWALS_A_TTL", 10 * HOUR)
    monkeypatch.setattr(_elections, "PAUSE_SECONDS", 0.02)
    monkeypatch.setattr(_elections, "ANSWER_SECONDS_MIN", PATIENCE)
    with Stage() as replica:
        yield replica


def stall(replica: Stage) -> None:
    replica.on_keep_alive, replica.on_write = lambda leases: ([], "HUNG"), lambda transaction: "HUNG"


def test_twenty_thousand_leases_that_began_apart_need_five_requests_for_each_renewal() -> None:
    terms = [_renewals.Term(id, 10, threading.Event()) for id in range(20_000)]
    for term in terms:
        term.renew(term.id / 2000)
    for now in (12.5, 15, 17.5):
        sizes = []
        while request := _renewals.next_request(terms, now):
            sizes.append(len(request))
            for term in request:
                term.renew(now)
        assert sizes == [4096] * 4 + [3616]


@on_a_loop
async def test_a_stalled_store_does_not_keep_a_program_in_the_block_of_its_lost_lease(replica: Stage) -> None:
    stall(replica)
    async with AsyncClient(replica.address, timeout=HOUR) as client, client.lease(0.1) as lease:
        await lease.lost.wait()
    with Client(replica.address, timeout=HOUR) as blocking, blocking.lease(0.1) as other:
        assert other.lost.wait(PATIENCE)


@both_clients
@on_a_loop
async def test_a_revocation_waits_no_longer_than_its_lease_lasts(kind: Any, replica: Stage) -> None:
    async with connected(kind, replica.address) as client:
        lease = await done(client.lease(0.3))
        await done(lease.close())
        await eventually(lambda: lease.id in replica.revoked)


@both_clients
@on_a_loop
async def test_a_short_lease_is_renewed_beside_a_long_one_while_the_token_fails_at_times(
    kind: Any, replica: Stage
) -> None:
    errors, renewed = list[Exception](), list[int]()

    def token() -> str:
        if errors:
            raise errors.pop()
        return "token"

    def note(leases: Sequence[int]) -> tuple[Sequence[int], str]:
        renewed.extend(() if errors else leases)
        return [], ""

    async with connected(kind, replica.address, token=token) as client:
        await done(client.lease(8000 * HOUR))
        short = await done(client.lease(HOUR))
        errors += [RuntimeError("not now")] * 3
        replica.on_keep_alive = note
        await eventually(lambda: renewed)
        assert (set(renewed), short.is_held) == ({short.id}, True)


@both_clients
@on_a_loop
async def test_closing_a_client_lets_it_revoke_a_lost_lease(
    kind: Any, replica: Stage, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(_keeper, "CLOSE_SECONDS", PATIENCE)
    replies = ["LOST", "LOST", ""]
    replica.on_keep_alive, replica.on_revoke = lambda leases: (leases, ""), lambda: replies.pop(0)
    async with connected(kind, replica.address) as client:
        lease = await done(client.lease(HOUR))
        await eventually(lease.lost.is_set)
        await done(lease.close())
    assert replica.revoked == [lease.id] * 3


@both_clients
@on_a_loop
async def test_each_overload_gives_the_next_attempt_more_time(kind: Any, replica: Stage) -> None:
    replies = ["OVERLOADED", "OVERLOADED", ""]
    replica.on_write = lambda _: replies.pop(0)
    client = kind(replica.address, timeout=HOUR)
    await done(client.delete("k"))
    await done(client.close())
    assert replica.timeouts[2] > 2 * PATIENCE


@both_clients
@on_a_loop
async def test_an_overloaded_commit_is_not_sent_again_too_late_for_an_outcome(
    kind: Any, replica: Stage, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("ordinal.store._pacing.RESERVE_SECONDS_MIN", 1)
    monkeypatch.setattr(_replicas, "pauses", lambda *_: iter([PATIENCE - 0.9]))
    replica.on_write = lambda _: "OVERLOADED"
    async with connected(kind, replica.address) as client:
        with pytest.raises(UnavailableError) as raised:
            await done(client.delete("k"))
    assert (raised.type, raised.value.reason, len(replica.timeouts)) == (UnavailableError, "OVERLOADED", 1)


@pytest.mark.parametrize(
    ("method", "reasons", "taken", "left", "is_too_late"),
    [
        ("Store/Commit", ["NOT_LEADER", "OVERLOADED"], 2, 3, True),
        ("Store/Commit", ["OVERLOADED"], 2, 5, False),
        ("Store/Commit", ["OVERLOADED"], 12, 16, False),
        ("Store/Commit", ["UNDETERMINED", "OVERLOADED"], 2, 1, False),
        ("Store/Commit", ["OVERLOADED", "NOT_LEADER"], 2, 1, False),
        ("Lease/Grant", ["OVERLOADED"], 2, 1, False),
    ],
)
def test_only_a_commit_without_a_doubt_gives_up_after_an_overload(
    method: str, reasons: list[str], taken: float, left: float, is_too_late: bool
) -> None:
    pace = Pacing(method, total=30, limit=3)
    for reason in reasons:
        pace.failed(reason, taken)
    assert pace.is_too_late(left) == is_too_late


@on_a_loop
async def test_a_late_grant_that_is_cancelled_is_revoked(replica: Stage, monkeypatch: pytest.MonkeyPatch) -> None:
    def hang(leases: Sequence[int]) -> tuple[Sequence[int], str]:
        asked.extend(leases)
        return [], "HUNG"

    asked = list[int]()
    monkeypatch.setattr(_keeper, "LATE_GRANT_SHARE", 0)
    replica.on_keep_alive, replica.on_revoke = hang, lambda: ""
    async with connected(AsyncClient, replica.address) as client:
        granting = asyncio.create_task(done(client.lease(HOUR)))
        await eventually(lambda: asked)
        granting.cancel()
        await eventually(lambda: replica.revoked == asked[:1])


async def cancel_background_tasks() -> None:
    tasks = [each for each in asyncio.all_tasks() if each.get_name().startswith("ordinal-")]
    for task in tasks:
        task.cancel()
    await asyncio.wait(tasks)


async def await_renewal(replica: Stage, lease: int) -> None:
    renewed = set[int]()

    def note(leases: Sequence[int]) -> tuple[Sequence[int], str]:
        renewed.update(leases)
        return [], ""

    replica.on_keep_alive = note
    await eventually(lambda: lease in renewed)


@pytest.mark.parametrize("have_begun", [False, True])
@on_a_loop
async def test_cancelled_tasks_lose_what_they_keep_and_start_again_with_the_next_use(
    have_begun: bool, replica: Stage, monkeypatch: pytest.MonkeyPatch
) -> None:
    def note_poll() -> str:
        polls.append(None)
        return ""

    monkeypatch.setattr(_replicas, "MEMBERS_PAUSE_SECONDS", 0.05)
    polls = list[None]()
    async with AsyncClient(replica.address, timeout=PATIENCE) as client:
        lease = await client.lease(HOUR)
        events = [lease.lost, (await client.campaign("leader", "", lease)).lost] if have_begun else [lease.lost]
        await cancel_background_tasks()
        assert all(each.is_set() for each in events)
        await await_renewal(replica, (await client.lease(HOUR)).id)
        replica.on_status = note_poll
        await eventually(lambda: len(polls) >= 3)


@pytest.mark.filterwarnings("ignore:coroutine .* was never awaited")
@on_a_loop
async def test_leases_are_renewed_after_a_thread_could_not_start(
    replica: Stage, monkeypatch: pytest.MonkeyPatch
) -> None:
    start = threading.Thread.start

    def start_others(thread: threading.Thread) -> None:
        if thread.name == "ordinal-leases":
            raise RuntimeError("can't start new thread")
        start(thread)

    with Client(replica.address, timeout=PATIENCE) as client:
        with monkeypatch.context() as shortage, pytest.raises(RuntimeError):
            shortage.setattr(threading.Thread, "start", start_others)
            client.lease(HOUR)
        await await_renewal(replica, client.lease(HOUR).id)


def test_a_client_that_the_program_drops_ends_without_the_garbage_collector(
    replica: Stage, monkeypatch: pytest.MonkeyPatch, request: pytest.FixtureRequest
) -> None:
    monkeypatch.setattr(_replicas, "MEMBERS_PAUSE_SECONDS", 0.05)
    request.addfinalizer(gc.enable)
    gc.disable()
    before = set(threading.enumerate())
    client = Client(replica.address, timeout=PATIENCE)
    client.delete("k")
    [following] = [each for each in set(threading.enumerate()) - before if each.name == "ordinal-members"]
    connections = weakref.ref(client._replicas)
    del client
    following.join(PATIENCE)
    assert not following.is_alive() and connections() is None


def test_a_call_whose_replica_is_left_just_before_it_is_sent_goes_to_the_new_leader(
    replica: Stage, monkeypatch: pytest.MonkeyPatch
) -> None:
    call = Threads.call

    def leave_first(*arguments: Any) -> Any:
        monkeypatch.setattr(Threads, "call", call)
        client._replicas.leave(frozen.address, replica.address)
        return call(*arguments)

    with Stage() as frozen, Client(frozen.address, timeout=PATIENCE) as client:
        monkeypatch.setattr(_replicas, "MEMBERS_PAUSE_SECONDS", HOUR)
        client.delete("k")
        frozen.on_write = lambda transaction: "MALFORMED"
        monkeypatch.setattr(Threads, "call", leave_first)
        assert client.delete("k").order == 7


def delay_first_write(replica: Stage) -> tuple[list[str], threading.Event]:
    """Returns the transactions that have arrived, and the event that lets the first one commit."""
    sent, may_commit = list[str](), threading.Event()

    def write(transaction: Message) -> str:
        sent.append(describe(transaction))
        if len(sent) == 1:
            may_commit.wait(PATIENCE)
        return ""

    replica.on_write = write
    return sent, may_commit


@on_a_loop
async def test_a_win_for_which_nobody_waits_is_given_back(replica: Stage) -> None:
    sent, may_commit = delay_first_write(replica)
    async with AsyncClient(replica.address, timeout=PATIENCE) as client:
        campaign = asyncio.ensure_future(client.campaign("leader", "", await client.lease(HOUR)))
        await eventually(lambda: sent)
        campaign.cancel()
        await asyncio.wait([campaign])
        may_commit.set()
        await eventually(lambda: "delete leader" in sent[-1])
    assert campaign.cancelled()


@both_clients
@on_a_loop
async def test_a_campaign_times_out_while_its_commit_hangs_and_gives_a_late_win_back(
    kind: Any, replica: Stage, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(_elections, "ANSWER_SECONDS_MIN", 0)
    sent, may_commit = delay_first_write(replica)
    async with connected(kind, replica.address) as client:
        with pytest.raises(TimeoutError, match="has not answered"):
            await done(client.campaign("leader", "", await done(client.lease(HOUR)), timeout=0.05))
        may_commit.set()
        await eventually(lambda: sent and "delete leader" in sent[-1])


@both_clients
@on_a_loop
async def test_a_lost_lease_ends_a_campaign_whose_commit_hangs(kind: Any, replica: Stage) -> None:
    def hang(transaction: Message) -> str:
        replica.on_keep_alive = lambda leases: (leases, "")
        return "HUNG"

    replica.on_write = hang
    async with connected(kind, replica.address) as client:
        with pytest.raises(LeaseLostError):
            await done(client.campaign("leader", "", await done(client.lease(HOUR))))


@both_clients
@on_a_loop
async def test_a_change_of_its_key_wakes_a_candidate(
    kind: Any, replica: Stage, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(_elections, "PAUSE_SECONDS", HOUR)
    replies = ["GUARD", ""]
    replica.on_write = lambda transaction: replies.pop(0)
    replica.records = [{"order": 2, "effects": [{"key": b"leader"}]}]
    async with connected(kind, replica.address) as client:
        assert (await done(client.campaign("leader", "", await done(client.lease(HOUR))))).token == 7


@both_clients
@on_a_loop
async def test_a_resignation_goes_on_in_the_background(kind: Any, replica: Stage) -> None:
    replies = ["", "STORE_FULL", ""]
    replica.on_write = lambda transaction: replies.pop(0)
    async with connected(kind, replica.address) as client:
        leadership = await done(client.campaign("leader", "", await done(client.lease(HOUR))))
        with pytest.raises(StoreError) as failed:
            await done(leadership.close())
        assert failed.value.reason == "STORE_FULL"
        await eventually(lambda: not replies)


@both_clients
@on_a_loop
async def test_a_lost_lease_ends_its_campaign_and_its_leadership(kind: Any, replica: Stage) -> None:
    def refuse(transaction: Message) -> str:
        replica.on_keep_alive = lambda leases: (leases, "")
        return "GUARD"

    async with connected(kind, replica.address) as client:
        lease = await done(client.lease(HOUR))
        leadership = await done(client.campaign("leader", "", lease))
        replica.on_write = refuse
        with pytest.raises(LeaseLostError):
            await done(client.campaign("other", "", lease))
        await eventually(leadership.lost.is_set)
        stall(replica)
        await done(leadership.close())


@both_clients
@on_a_loop
async def test_a_campaign_ends_at_its_timeout_and_a_leadership_with_its_client(kind: Any, replica: Stage) -> None:
    async with connected(kind, replica.address) as client:
        lease = await done(client.lease(HOUR))
        leadership = await done(client.campaign("leader", "", lease, timeout=0))
        replica.on_write = lambda transaction: "GUARD"
        with pytest.raises(TimeoutError, match="still holds leader"):
            await done(client.campaign("leader", "", lease, timeout=0.05))
        assert leadership.is_held
    assert leadership.lost.is_set() and lease.lost.is_set()


@pytest.mark.store
def test_candidates_lead_one_after_the_other(client: Client) -> None:
    def lead(_: int) -> tuple[int, int]:
        with client.lease(HOUR) as lease, client.campaign("t/leader", "same", lease) as leadership:
            return leadership.token, client.commit(Transaction().require_leadership(leadership).put("t/k", "")).order

    with ThreadPoolExecutor(4) as candidates:
        orders = [order for term in sorted(candidates.map(lead, range(4))) for order in term]
    assert orders == sorted(orders)
    assert client.get("t/leader") is None


@pytest.mark.store
@on_a_loop
async def test_a_deposed_leader_among_many_is_fenced_and_leaves_its_successor_alone(client: Client) -> None:
    async with AsyncClient(os.environ["ORDINAL_TEST_ADDRESSES"], timeout=PATIENCE) as own, own.lease(HOUR) as lease:
        others = await asyncio.gather(*(own.campaign(f"t/shard/{n}", "", lease) for n in range(100)))
        async with own.campaign("t/leader", "same", lease) as deposed:
            await own.delete("t/leader")
            successor = await own.campaign("t/leader", "same", lease)
            with pytest.raises(RefusedError):
                await own.commit(Transaction().require_leadership(deposed).put("t/k", ""))
            await deposed.lost.wait()
        assert all(each.is_held for each in (*others, successor))
        await own.commit(Transaction().require_leadership(successor).put("t/k", ""))
