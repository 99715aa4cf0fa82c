"""The client against a scripted replica, for the failures that a real one seldom shows."""

import asyncio
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from itertools import count
from pathlib import Path
from typing import Any

import grpc
import pytest

from ordinal.store import (
    AsyncClient,
    Client,
    NotRetainedError,
    OutcomeUnknownError,
    Pool,
    RefusedError,
    StoreError,
    _replicas,
)
from ordinal.store._wire import Message, message, message_type

LOST = ""
CODES = {LOST: "UNAVAILABLE", "NOT_LEADER": "UNAVAILABLE", "CONFLICT": "ABORTED", "EXPIRED": "UNAUTHENTICATED"}


class Replica:
    """Fails commits with `reasons`, and then lets them commit. Each of `streams` breaks after its replies."""

    def __init__(self) -> None:
        self.reasons: list[str] = []
        self.streams: list[list[dict[str, Any]]] = []
        self.numbers: list[tuple[int, int, int]] = []
        self.headers: list[dict[str, str]] = []
        self.resumed: list[int | None] = []
        self.sessions = count(1)
        self.history = 0

    def open(self, request: bytes, context: Any) -> Message:
        context.send_initial_metadata([("ordinal-history", "recovered")])
        return message("OpenSessionReply", session=next(self.sessions)).SerializeToString()

    def commit(self, request: bytes, context: Any) -> Message:
        sent = message_type("CommitRequest").FromString(request).transaction
        self.numbers.append((sent.session, sent.sequence, sent.acknowledged_through))
        self.headers.append(dict(context.invocation_metadata()))
        if self.reasons:
            if reason := self.reasons.pop(0):
                info = message("ErrorInfo", reason=reason, domain="ordinal.dev").SerializeToString()
                status = message("RpcStatus", details=[{"type_url": "google.rpc.ErrorInfo", "value": info}])
                context.set_trailing_metadata([("grpc-status-details-bin", status.SerializeToString())])
            context.abort(grpc.StatusCode[CODES.get(reason, "FAILED_PRECONDITION")], "scripted")
        return message("CommitReply", committed={"order": 7}, history=self.history).SerializeToString()

    def subscribe(self, request: bytes, context: Any) -> Iterator[bytes]:
        sent = message_type("SubscribeRequest").FromString(request)
        self.resumed.append(None if sent.initial_state else sent.after_order)
        for reply in self.streams.pop(0) if self.streams else ():
            yield message("SubscribeReply", **reply).SerializeToString()
        context.abort(grpc.StatusCode.UNAVAILABLE, "scripted")


@pytest.fixture
def replica() -> Replica:
    return Replica()


@pytest.fixture
def client(replica: Replica, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Client]:
    # On a busy machine, a timeout would add a failure to the script.
    monkeypatch.setattr(_replicas, "FIRST_ATTEMPT_SECONDS", 300)
    calls = {
        "OpenSession": grpc.unary_unary_rpc_method_handler(replica.open),
        "Commit": grpc.unary_unary_rpc_method_handler(replica.commit),
        "Subscribe": grpc.unary_stream_rpc_method_handler(replica.subscribe),
    }
    server = grpc.server(ThreadPoolExecutor(2), [grpc.method_handlers_generic_handler("ordinal.store.v1.Store", calls)])
    port = server.add_insecure_port("127.0.0.1:0")
    server.start()
    (tmp_path / "token").write_text("first\n")
    (tmp_path / "env").write_text(
        f'export ORDINAL_ADDRESSES=127.0.0.1:{port}\nexport ORDINAL_TOKEN_FILE="$ordinal_profile/token"\n'
    )
    with Client(profile=tmp_path, timeout=300) as client:
        yield client
    server.stop(0).wait()


def test_a_retry_has_the_same_numbers(replica: Replica, client: Client) -> None:
    replica.reasons = [LOST, "UNDETERMINED", "NOT_LEADER", "EXPIRED"]
    assert client.put("k", "v").order == client.put("k", "w").order == 7
    assert replica.numbers == [(1, 1, 0)] * 5 + [(1, 2, 1)]


def test_asyncio_retries_with_the_same_numbers_and_headers(replica: Replica, client: Client, tmp_path: Path) -> None:
    async def commit() -> None:
        async with AsyncClient(profile=tmp_path, timeout=300) as client:
            replica.reasons = [LOST, "UNDETERMINED", "NOT_LEADER", "EXPIRED"]
            assert (await client.put("k", "v")).order == 7
            replica.reasons = [LOST, "STORE_FULL"]
            with pytest.raises(OutcomeUnknownError):
                await client.put("k", "v")

    asyncio.run(commit())
    assert replica.numbers == [(1, 1, 0)] * 5 + [(1, 2, 1)] * 2
    assert {(each["authorization"], each["ordinal-history"]) for each in replica.headers} == {
        ("Bearer first", "recovered")
    }


def test_an_ended_session_is_replaced_if_nothing_is_in_doubt(replica: Replica, client: Client) -> None:
    replica.reasons = ["SESSION_UNKNOWN"]
    client.put("k", "v")
    assert replica.numbers == [(1, 1, 0), (2, 1, 0)]


@pytest.mark.parametrize(
    ("reasons", "expected"),
    [
        (["NOT_LEADER", "STORE_FULL"], StoreError),
        ([LOST, "STORE_FULL"], OutcomeUnknownError),
        ([LOST, "SESSION_UNKNOWN"], OutcomeUnknownError),
        (["OF_A_LATER_RELEASE"], OutcomeUnknownError),
        ([LOST, "CONFLICT"], RefusedError),
    ],
)
def test_only_a_refusal_ends_a_doubt(replica: Replica, client: Client, reasons: list[str], expected: type) -> None:
    replica.reasons = reasons
    with pytest.raises(StoreError) as raised:
        client.put("k", "v")
    assert raised.type is expected


def test_calls_carry_the_present_token_and_the_announced_history(
    replica: Replica, client: Client, tmp_path: Path
) -> None:
    client.put("k", "v")
    (tmp_path / "token").write_text("second")
    client.put("k", "v")
    assert [each["authorization"] for each in replica.headers] == ["Bearer first", "Bearer second"]
    assert replica.headers[0]["ordinal-history"] == "recovered"


def test_a_subscription_resumes_and_reports_a_gap(replica: Replica, client: Client) -> None:
    replica.streams = [
        [{"records": {"records": [{"order": 3}]}}, {"progress": {"order": 5}}],
        [{"snapshot_required": {"floor": 9}}],
    ]
    records = client.subscribe("k", after=1)
    assert next(records).order == 3
    with pytest.raises(NotRetainedError):
        next(records)
    assert replica.resumed == [1, 5]


def test_a_mirror_reloads_after_a_gap_and_drops_a_partial_state(replica: Replica, client: Client) -> None:
    replica.streams = [
        [{"state": {"order": 1, "rows": [{"key": b"old"}], "last": True}}, {"snapshot_required": {"floor": 5}}],
        [{"state": {"order": 8, "rows": [{"key": b"partial"}]}}],
        [{"state": {"order": 9, "rows": [{"key": b"new"}], "last": True}}],
    ]
    with client.mirror() as mirror:
        assert mirror.wait_for(9, 300)
        assert [row.key for row in mirror.view().scan("")] == [b"new"]


def definition(number: int, key: bytes) -> dict[str, Any]:
    return {"number": number, "key": key, "dimensions": ["cpu"], "capacities": [8]}


def using(cpu: int) -> Pool:
    return Pool({"cpu": 8}, {"cpu": cpu}, allocations=1, is_closed=False)


def test_a_watch_joins_pages_and_lets_pools_change_their_numbers(replica: Replica, client: Client) -> None:
    moved = [{"number": 0}, definition(2, b"a")]
    replica.streams = [
        [
            {"pools": {"definitions": [definition(0, b"a"), definition(1, b"b")], "uses": [0, 1, 1, 1, 1, 2]}},
            {"pools": {"order": 4, "definitions": moved, "uses": [2, 1, 3]}},
            {
                "pools": {
                    "order": 5,
                    "definitions": [definition(0, b"b"), definition(1, b"c")],
                    "uses": [0, 1, 4, 1, 1, 9],
                }
            },
        ]
    ]
    with client.watch_pools() as watch:
        assert watch.wait_for(5, 300)
        assert list(watch.view().pools.items()) == [(b"a", using(3)), (b"b", using(4)), (b"c", using(9))]
        assert watch.view().pools[b"c"].free == {"cpu": 0}


def test_a_watch_follows_the_records_of_a_replica_without_memory_for_pools(replica: Replica, client: Client) -> None:
    def row(key: bytes, cpu: int) -> dict[str, Any]:
        return {"key": key, "is_pool": True, "value": b"cpu=%d/8 allocations=1" % cpu}

    replica.streams = [
        [{"pools": {"order": 2, "definitions": [definition(0, b"gone")], "uses": [0, 1, 1]}}],
        [
            {"state": {"order": 3, "rows": [row(b"a", 1), row(b"b", 1), {"key": b"note"}], "last": True}},
            {"records": {"records": [{"order": 4, "effects": [row(b"a", 2), {"key": b"b", "deleted": {}}]}]}},
            {"progress": {"order": 6}},
        ],
    ]
    with client.watch_pools() as watch:
        assert watch.wait_for(6, 300)
        assert watch.view().pools == {b"a": using(2)}
    assert set(replica.resumed) == {None}


def test_a_replica_that_lags_does_not_take_a_watch_back(replica: Replica, client: Client) -> None:
    replica.streams = [
        [{"pools": {"order": order, "definitions": [definition(0, b"a")], "uses": [0, 1, order]}}] for order in (5, 4)
    ]
    with client.watch_pools() as watch:
        assert any(watch.wait_for(6, 0.01) or len(replica.resumed) > 2 for _ in range(30_000))
        assert (watch.view().order, watch.view().pools) == (5, {b"a": using(5)})


def test_a_watch_refuses_a_delay_beyond_a_second(client: Client) -> None:
    with pytest.raises(ValueError, match="from 0 to 1"):
        client.watch_pools(delay=2)


def state_at(order: int, history: int) -> list[dict[str, Any]]:
    return [{"history": history, "state": {"order": order, "last": True}}]


@pytest.mark.parametrize("follow", [Client.mirror, Client.watch_pools])
def test_a_state_from_before_a_restore_ends_no_wait(replica: Replica, client: Client, follow: Any) -> None:
    replica.streams = [state_at(100, history=1)]
    with follow(client, "node/") as follower:
        replica.history = 2
        order = client.put("k", "v").order
        assert not follower.wait_for(order, 0)
        replica.streams.append(state_at(order, history=2))
        assert follower.wait_for(order, 300)
        assert follower.view().order == order


@pytest.mark.parametrize("follow", [Client.mirror, Client.watch_pools])
def test_a_commit_from_before_a_restore_delays_no_wait(replica: Replica, client: Client, follow: Any) -> None:
    replica.history = 1
    client.put("k", "v")
    replica.streams = [state_at(3, history=2)]
    with follow(client, "node/") as follower:
        assert follower.wait_for(3, 0)
