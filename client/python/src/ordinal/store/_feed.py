"""Follows the journal across replicas."""

import logging
import time
from collections.abc import Iterator, Sequence

import grpc

from .._backoff import pauses
from ._errors import Failure, NotRetainedError, StoreError, UnavailableError
from ._pools import PoolChanges
from ._replicas import Replicas
from ._silence import SILENCE_SECONDS, SILENCE_SECONDS_MAX, SilenceTimer
from ._values import Record, Row, read_record, read_row
from ._view import Position
from ._wire import Message, message

FAILURES_BEFORE_WARNING = 5
_LOG = logging.getLogger("ordinal.store")

Event = list[Row] | Record | PoolChanges | None
"""The whole initial state, a record, an update of pools, or mere progress."""


class Feed:
    """A stream that resumes at `position` after each failure. Without a position, it begins with the state."""

    def __init__(
        self,
        replicas: Replicas,
        prefixes: Sequence[bytes],
        position: Position | None,
        keys_only: bool,
        through: int = 0,
    ) -> None:
        self.position = position
        self.failure: Failure | None = None
        self._replicas = replicas
        self._prefixes = prefixes if all(prefixes) else []
        self._keys_only = keys_only
        self._through = through
        self._closed = replicas.runtime.flag()
        self._address = replicas.current
        self._stream: SilenceTimer | None = None
        # The rest of the last reply, and the rows of an initial state that is still incomplete.
        self._events: Iterator[tuple[Position, Event]] = iter(())
        self._rows: list[Row] = []
        self._failures, self._backoff = 0, pauses(0.05, 1)
        self._must_pause = False
        self._connection: object = None
        self._is_moving = False
        self._was_silent = False
        self._silence_limit = SILENCE_SECONDS
        # When the present outage began, and its last failure.
        self._unserved: tuple[float, Failure] | None = None

    @property
    def outage(self) -> UnavailableError | None:
        """The error, while no replica has served the stream for the client's timeout."""
        unserved = self._unserved
        if unserved is None or time.monotonic() - unserved[0] < max(self._replicas.timeout, SILENCE_SECONDS):
            return None
        return self._replicas.unavailable(unserved[1].text, unserved[1].reason)

    async def next(self) -> tuple[Position, Event] | None:
        """Returns None at the end. After an error, a further call tries again."""
        try:
            while not self._has_ended():
                if item := next(self._events, None):
                    self.position, self.failure = item[0], None
                    if self._failures:
                        self._failures, self._backoff = 0, pauses(0.05, 1)
                    return item
                await self._receive()
        except BaseException as error:
            self._end_stream()
            if not (isinstance(error, StoreError) and self._has_ended()):
                raise
        self._end_stream()
        return None

    def follow_client(self) -> None:
        """Continues at the replica that gets the client's calls, if the stream uses another connection."""
        if (stream := self._stream) is not None and self._connection != self._replicas.connection():
            self._is_moving = True
            stream.cancel()

    def close(self) -> None:
        self._closed.set()
        self._end_stream()

    def _has_ended(self) -> bool:
        is_complete = self.position is not None and 0 < self._through <= self.position.order
        return is_complete or self._closed.is_set() or self._replicas.closed.is_set()

    async def _receive(self) -> None:
        try:
            stream = self._stream or await self._open()
            if stream and (reply := await stream.read()) is not None:
                self._events = self._decode(reply)
                return
            self._end_stream()
        except grpc.RpcError as error:
            self._end_stream()
            if self._has_ended() or self._is_moving:
                return
            self._recover(Failure(error))
        # During the pause, a redirect of another call may lead back to the replica that has failed.
        self._address, self._must_pause = self._replicas.current, True

    async def _open(self) -> SilenceTimer | None:
        """Returns None if the feed has ended meanwhile."""
        replicas = self._replicas
        if self._must_pause:
            await replicas.runtime.wait(self._closed, next(self._backoff))
        else:
            self._address = replicas.current
        self._must_pause = self._is_moving = False
        if self._has_ended():
            return None
        call = await replicas.stream(self._address, "Store/Subscribe", self._begin())
        self._connection = replicas.connection(self._address)
        self._stream = stream = SilenceTimer(replicas.runtime, call, self._silence_limit, self._note_served)
        return None if self._has_ended() else stream

    def _end_stream(self) -> None:
        stream, self._stream, self._events = self._stream, None, iter(())
        if stream:
            stream.cancel()
            self._was_silent = stream.has_expired
            self._silence_limit = min(2 * stream.limit, SILENCE_SECONDS_MAX) if stream.has_expired else stream.limit

    def _recover(self, failure: Failure) -> None:
        if self._was_silent:
            failure.text = f"{self._address} has fallen silent"
            self._replicas.replace(self._address, self._connection)
        self._unserved = (self._unserved[0] if self._unserved else time.monotonic(), failure)
        previous, self.failure = self.failure, failure
        self._replicas.recover(self._address, failure, previous)
        self._failures += 1
        if self._failures == FAILURES_BEFORE_WARNING:
            _LOG.warning("a subscription cannot resume at %s, and keeps trying: %s", self._address, failure.text)

    def _note_served(self) -> None:
        self._unserved = self.failure = None

    def _begin(self) -> Message:
        """Prepares for a new stream, and returns its request."""
        self._rows = []
        request = message("SubscribeRequest", prefixes=self._prefixes, initial_state=self.position is None)
        request.keys_only = self._keys_only
        request.heartbeats, request.allow_stale = True, self._replicas.allows_stale_streams
        if self.position:
            request.after_order, request.history = self.position
            request.through_order = self._through
        return request

    def _decode(self, reply: Message) -> Iterator[tuple[Position, Event]]:
        self._rows += (read_row(row, row.modified_at) for row in reply.state.rows)
        if reply.state.last:
            rows, self._rows = self._rows, []
            yield Position(reply.state.order, reply.history), rows
        for record in reply.records.records:
            yield Position(record.order, reply.history), read_record(record)
        if reply.HasField("progress") and self.position and reply.progress.order >= self.position.order:
            yield Position(reply.progress.order, reply.history), None
        if reply.HasField("snapshot_required"):
            text = f"the store has only the records after {reply.snapshot_required.floor}; take a new snapshot"
            raise NotRetainedError(text, "NOT_RETAINED")
