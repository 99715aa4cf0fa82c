"""Names the client's store in each call, and lets no reply of another store through."""

from typing import Any

import grpc

from ._attempt_error import AttemptError
from ._identity import StoreIdentity
from ._runtime import Headers, StreamWithHeaders
from ._wire import Message

HEADER = "ordinal-store"


class StoreHeader:
    """The header of one call. It tells the `StoreIdentity` who has answered."""

    def __init__(self, store: StoreIdentity, address: str) -> None:
        self.generation, self._meant = store.current
        self._store = store
        self._address = address

    def headers(self) -> Headers:
        return [(HEADER, self._meant)] if self._meant else []

    def check(self, headers: Headers) -> None:
        """Raises `grpc.RpcError` if the reply with these headers is not from the client's store."""
        self.check_generation()
        if problem := self._store.heard(self._address, dict(headers).get(HEADER, "")):
            raise AttemptError(problem)

    def check_generation(self) -> None:
        if self.generation != self._store.generation:
            raise AttemptError("the store was replaced")

    def check_error(self, error: Any) -> None:
        """Raises a better error if `error` is from another store."""
        # The metadata of grpc.aio 1.51 looks like a mapping, but iterates over pairs.
        trailers = dict(iter(error.trailing_metadata() or ()))
        # Every error of a replica has details. Those of a connection or a proxy have none.
        if HEADER not in trailers and "grpc-status-details-bin" not in trailers:
            self._store.missed(self._address)
        elif problem := self._store.heard(self._address, trailers.get(HEADER, "")):
            # Only a call that named its store was refused. Any other has another store's details.
            raise AttemptError(problem, list(trailers.items()) if self._meant else ()) from error


class CheckedStream:
    """A stream that ends unless it is from the client's store."""

    def __init__(self, stream: StreamWithHeaders, header: StoreHeader) -> None:
        self._stream = stream
        self._header = header
        self._has_replied = False

    async def read(self) -> Message | None:
        try:
            reply = await self._stream.read()
        except grpc.RpcError as error:
            if not self._has_replied:
                self._header.check_error(error)
            raise
        if self._has_replied:
            self._header.check_generation()
        else:
            self._has_replied = True
            self._header.check(await self._stream.headers())
        return reply

    def cancel(self) -> None:
        self._stream.cancel()
