"""A scripted replica for the work in the background, and a way to run one test with both kinds of client."""

import asyncio
import inspect
import threading
from collections.abc import AsyncIterator, Awaitable, Callable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import AbstractContextManager, asynccontextmanager
from functools import wraps
from typing import Any, ParamSpec

import grpc
import pytest
from google.protobuf import text_format

from ordinal.store import AsyncClient, Client
from ordinal.store._wire import Message, message, message_type

PATIENCE = 300
HOUR = 3600
CODES = {
    "LOST": "UNAVAILABLE",
    "HUNG": "UNAVAILABLE",
    "NOT_LEADER": "UNAVAILABLE",
    "CONFLICT": "ABORTED",
    "MALFORMED": "INVALID_ARGUMENT",
    "OVERLOADED": "RESOURCE_EXHAUSTED",
    "STORE_FULL": "RESOURCE_EXHAUSTED",
    "DENIED": "PERMISSION_DENIED",
    "BAD_TOKEN": "UNAUTHENTICATED",
}
P = ParamSpec("P")

both_clients = pytest.mark.parametrize("kind", [Client, AsyncClient])


def on_a_loop(test: Callable[P, Awaitable[None]]) -> Callable[P, None]:
    @wraps(test)
    def run(*arguments: P.args, **keywords: P.kwargs) -> None:
        asyncio.run(asyncio.wait_for(test(*arguments, **keywords), PATIENCE))

    return run


async def done(result: Any) -> Any:
    """Takes the result of a method of either client."""
    return await result if inspect.isawaitable(result) else result


async def eventually(condition: Callable[[], object]) -> None:
    while not condition():
        await asyncio.sleep(0.005)


@asynccontextmanager
async def connected(kind: Any, addresses: str, **options: Any) -> AsyncIterator[Any]:
    client = kind(addresses, timeout=PATIENCE, **options)
    try:
        yield client
    finally:
        await done(client.close())


def _await_end(context: Any, seconds: float | None = None) -> bool:
    ended = threading.Event()
    return not context.add_callback(ended.set) or ended.wait(seconds)


def fail(context: Any, reason: str) -> None:
    """Ends a call, unless the reason is empty. That of a refusal becomes a violation, and HUNG waits for the client."""
    if not reason:
        return
    if reason == "HUNG":
        _await_end(context)
    code, is_refusal = CODES.get(reason, "FAILED_PRECONDITION"), reason in ("GUARD", "LEASE_ENDED")
    if reason != "LOST":
        info = message("ErrorInfo", reason="VIOLATION" if is_refusal else reason, domain="ordinal.dev")
        status = message("RpcStatus", details=[{"type_url": "google.rpc.ErrorInfo", "value": info.SerializeToString()}])
        if code == "RESOURCE_EXHAUSTED":
            status.details.add(type_url="google.rpc.RetryInfo")
        if is_refusal:
            violation = message("Violation", current_order=1, refusals=[{"kind": reason}])
            status.details.add(type_url="ordinal.store.v1.Violation", value=violation.SerializeToString())
        context.set_trailing_metadata([("grpc-status-details-bin", status.SerializeToString())])
    context.abort(grpc.StatusCode[code], "scripted")


def _handler(kind: Any, request: str, serve: Any) -> Any:
    return kind(serve, message_type(request).FromString, lambda reply: reply.SerializeToString())


class Stage(AbstractContextManager["Stage"]):
    """Its functions answer. Without `on_read`, reads fail. By default, revocations get no answer."""

    def __init__(self) -> None:
        # That of the state that subscribers get.
        self.order = 1
        self.on_status: Callable[[], str] = lambda: ""
        # It returns the reason of an error, or nothing. A placement has no transaction.
        self.on_write: Callable[[Message], str] = lambda transaction: ""
        self.on_read: Callable[[], list[str]] | None = None
        self.on_keep_alive: Callable[[Sequence[int]], tuple[Sequence[int], str]] = lambda leases: ([], "")
        self.on_revoke: Callable[[], str] = lambda: "HUNG"
        self.revoked: list[int] = []
        # Each attempt of a commit had this much time left.
        self.timeouts: list[float] = []
        # Subscribers get these after the first reply.
        self.records: list[dict[str, object]] = []
        unary, streaming = grpc.unary_unary_rpc_method_handler, grpc.stream_stream_rpc_method_handler
        services = {
            "Store": {
                "Status": _handler(unary, "StatusRequest", self._status),
                "OpenSession": _handler(unary, "OpenSessionRequest", lambda *_: message("OpenSessionReply", session=1)),
                "Commit": _handler(unary, "CommitRequest", self._commit),
                "Read": _handler(unary, "ReadRequest", self._read),
                "Subscribe": _handler(grpc.unary_stream_rpc_method_handler, "SubscribeRequest", self._subscribe),
            },
            "Lease": {
                "Grant": _handler(unary, "LeaseGrantRequest", self._grant),
                "Revoke": _handler(unary, "LeaseRevokeRequest", self._revoke),
                "KeepAlive": _handler(unary, "KeepAliveRequest", self._keep_alive),
            },
            "Placer": {"Place": _handler(streaming, "PlaceFrame", self._place)},
        }
        handlers = [
            grpc.method_handlers_generic_handler(f"ordinal.store.v1.{name}", each) for name, each in services.items()
        ]
        self._server = grpc.server(ThreadPoolExecutor(16), handlers, options=[("grpc.so_reuseport", 0)])
        self.address = f"127.0.0.1:{self._server.add_insecure_port('127.0.0.1:0')}"
        self._server.start()

    def stop(self) -> None:
        self._server.stop(0).wait()

    def __exit__(self, *_: object) -> None:
        self.stop()

    def _status(self, request: Message, context: Any) -> Message:
        return text_format.Parse(self.on_status(), message("StatusReply"))

    def _commit(self, request: Message, context: Any) -> Message:
        self.timeouts.append(context.time_remaining())
        fail(context, self.on_write(request.transaction))
        return message("CommitReply", committed={"order": 7})

    def _read(self, request: Message, context: Any) -> Message:
        fail(context, "" if self.on_read else "MALFORMED")
        rows = self.on_read() if self.on_read else []
        return message("ReadReply", order=9, rows=[text_format.Parse(row, message("Row")) for row in rows])

    def _subscribe(self, request: Message, context: Any) -> Iterator[Message]:
        if request.initial_state:
            yield message("SubscribeReply", state={"order": self.order, "last": True})
        else:
            yield message("SubscribeReply", progress={"order": self.order})
        if self.records:
            yield message("SubscribeReply", records={"records": self.records})
        while not _await_end(context, 1):
            yield message("SubscribeReply", heartbeat={})

    def _place(self, frames: Iterator[Message], context: Any) -> Iterator[Message]:
        for frame in frames:
            reply = message("PlaceReply")
            for call in frame.calls:
                fail(context, self.on_write(None))
                reply.answers.add(
                    id=call.id, status="PLACED", order=8, placements=[{"key": b"k", "pools": [b"node/1"]}]
                )
            yield reply

    def _grant(self, request: Message, context: Any) -> Message:
        return message("LeaseGrantReply")

    def _revoke(self, request: Message, context: Any) -> Message:
        self.revoked.append(request.lease)
        fail(context, self.on_revoke())
        return message("LeaseRevokeReply")

    def _keep_alive(self, request: Message, context: Any) -> Message:
        ended, reason = self.on_keep_alive(list(request.leases))
        fail(context, reason)
        return message("KeepAliveReply", ended_leases=ended)
