"""Streams at scripted replicas that fall silent or are stalled."""

import asyncio
import threading
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from typing import Any

import grpc
import pytest

from ordinal.store import AsyncClient, Client, UnavailableError, _feed, _silence
from ordinal.store._runtime import Threads, finish
from ordinal.store._wire import Message, message, message_type

FOREVER = 300


class Replica:
    """Sends `replies` to each subscriber, and then nothing."""

    def __init__(self) -> None:
        self.replies: list[dict[str, Any]] = []
        self.is_stalled = False
        self.requests: list[Message] = []
        calls = {"Subscribe": grpc.unary_stream_rpc_method_handler(self.subscribe)}
        handler = grpc.method_handlers_generic_handler("ordinal.store.v1.Store", calls)
        self.server = grpc.server(ThreadPoolExecutor(8), [handler])
        self.address = f"127.0.0.1:{self.server.add_insecure_port('127.0.0.1:0')}"
        self.server.start()

    def subscribe(self, request: bytes, context: Any) -> Iterator[bytes]:
        sent = message_type("SubscribeRequest").FromString(request)
        self.requests.append(sent)
        ended = threading.Event()
        if not context.add_callback(ended.set):
            return
        if not self.is_stalled or sent.allow_stale:
            for reply in (message("SubscribeReply", **each) for each in self.replies):
                if all(each.order > sent.after_order for each in reply.records.records):
                    yield reply.SerializeToString()
        while not self.is_stalled and not ended.wait(0.01):
            pass
        context.abort(grpc.StatusCode.UNAVAILABLE, "stalled")


@pytest.fixture
def replicas(monkeypatch: pytest.MonkeyPatch) -> Iterator[list[Replica]]:
    monkeypatch.setattr(_silence, "OVERDUE_SECONDS", 0.05)
    for module in (_silence, _feed):
        monkeypatch.setattr(module, "SILENCE_SECONDS", 0.2)
    both = [Replica(), Replica()]
    yield both
    for each in both:
        each.server.stop(0).wait()


def connect(replicas: list[Replica], **options: Any) -> Client:
    return Client([each.address for each in replicas], **{"timeout": FOREVER, **options})


def record(order: int) -> dict[str, Any]:
    return {"records": {"records": [{"order": order}]}}


def state(order: int) -> dict[str, Any]:
    return {"state": {"order": order, "last": True}}


def test_a_silent_replica_is_left_without_a_gap(replicas: list[Replica]) -> None:
    replicas[0].replies = [record(3), {"heartbeat": {}}]
    replicas[1].replies = [{"heartbeat": {}}, record(3), record(4)]
    with connect(replicas) as client, client.subscribe(after=1) as records:
        assert [next(records).order, next(records).order] == [3, 4]
    assert replicas[1].requests[0].heartbeats


@pytest.mark.parametrize("follow", [Client.mirror, Client.watch_pools])
def test_an_outage_is_an_error_that_passes(replicas: list[Replica], follow: Any) -> None:
    for each in replicas:
        each.replies = [state(1)]
    with connect(replicas) as client, follow(client) as follower, client.subscribe(after=1) as records:
        client._replicas.timeout = 0.1
        for each in replicas:
            each.is_stalled = True
        with pytest.raises(UnavailableError):
            follower.wait_for(2)
        assert any(records.wait(0.01) or records.outage for _ in range(100 * FOREVER))

        for each in replicas:
            each.replies, each.is_stalled = [state(2), record(3)], False
        assert follower.wait_for(3, FOREVER)
        assert (next(records).order, records.outage, follower.outage) == (3, None, None)


class Replies(list[Message]):
    async def read(self) -> Message | None:
        return self.pop(0) if self else None

    def cancel(self) -> None:
        self.clear()


def test_the_quick_pages_of_a_load_do_not_lower_a_limit_that_has_grown() -> None:
    pages = [message("SubscribeReply", state={"order": 1})] * 5
    timer = _silence.SilenceTimer(Threads(), Replies(pages), 12.0, lambda: None)
    assert list(iter(lambda: finish(timer.read()), None)) == pages
    timer.cancel()
    assert timer.limit >= 12.0


def test_asyncio_leaves_a_silent_replica_without_a_gap(replicas: list[Replica]) -> None:
    replicas[0].replies = [record(3), {"heartbeat": {}}]
    replicas[1].replies = [{"heartbeat": {}}, record(3), record(4)]

    async def follow() -> list[int]:
        client = AsyncClient([each.address for each in replicas], timeout=FOREVER)
        async with client, client.subscribe(after=1, through=4) as records:
            return [each.order async for each in records]

    assert asyncio.run(follow()) == [3, 4]


def test_a_reader_may_want_stale_data(replicas: list[Replica]) -> None:
    replicas[0].replies, replicas[0].is_stalled = [state(5)], True
    with connect(replicas[:1], allow_stale_streams=True) as client, client.mirror() as mirror:
        assert mirror.view().order == 5
