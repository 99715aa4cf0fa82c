"""A scripted replica that names its store, and refuses calls for another one."""

import threading
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import AbstractContextManager
from typing import Any

import grpc

from ordinal.store._wire import Message, message, message_type


class Replica(AbstractContextManager["Replica"]):
    """Without `store`, it is of version 0.9.0. With `leader`, it redirects sessions and commits."""

    def __init__(self, store: str, leader: str = "") -> None:
        self.store, self.leader = store, leader
        self.served: list[str] = []
        self.on_commit: Callable[[Any], object] = lambda context: None
        self.stopped = threading.Event()
        calls = {name: self._unary(name) for name in ("OpenSession", "Commit", "QueryOutcome")}
        calls["Subscribe"] = grpc.unary_stream_rpc_method_handler(self._subscribe)
        leases = {"Grant": self._unary("Grant")}
        handlers = [
            grpc.method_handlers_generic_handler("ordinal.store.v1.Store", calls),
            grpc.method_handlers_generic_handler("ordinal.store.v1.Lease", leases),
        ]
        self._server = grpc.server(ThreadPoolExecutor(8), handlers)
        self.address = f"127.0.0.1:{self._server.add_insecure_port('127.0.0.1:0')}"
        self._server.start()

    def __exit__(self, *_: object) -> None:
        self.stopped.set()
        self._server.stop(0).wait()

    def _unary(self, name: str) -> Any:
        def serve(request: bytes, context: Any) -> bytes:
            self._admit(context, self.leader)
            self.served.append(name)
            if name == "Commit":
                self.on_commit(context)
                return bytes(message("CommitReply", committed={"order": 7}).SerializeToString())
            return bytes(message("OpenSessionReply", session=1).SerializeToString()) if name == "OpenSession" else b""

        return grpc.unary_unary_rpc_method_handler(serve)

    def _subscribe(self, request: bytes, context: Any) -> Iterator[bytes]:
        self._admit(context, "")
        self.served.append("Subscribe")
        after = message_type("SubscribeRequest").FromString(request).after_order
        yield message("SubscribeReply", records={"records": [{"order": after + 1}]}).SerializeToString()
        context.abort(grpc.StatusCode.UNAVAILABLE, "scripted")

    def _admit(self, context: Any, leader: str) -> None:
        meant = dict(context.invocation_metadata()).get("ordinal-store")
        named = [("ordinal-store", self.store)] if self.store and meant != self.store else []
        if named and meant:
            _refuse(context, named, "WRONG_STORE")
        if leader:
            _refuse(context, named, "NOT_LEADER", message("NotLeader", leader={"address": leader}))
        context.send_initial_metadata(named)


def _refuse(context: Any, trailers: list[tuple[str, str]], reason: str, *details: Message) -> None:
    info = message("ErrorInfo", reason=reason, domain="ordinal.dev")
    packed = [{"type_url": each.DESCRIPTOR.full_name, "value": each.SerializeToString()} for each in (info, *details)]
    status = message("RpcStatus", details=packed).SerializeToString()
    context.set_trailing_metadata([*trailers, ("grpc-status-details-bin", status)])
    context.abort(grpc.StatusCode.UNAVAILABLE, "scripted")
