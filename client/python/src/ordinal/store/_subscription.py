"""Follows the journal across replicas."""

import logging
import threading
import time
from collections.abc import Iterable, Iterator, Sequence
from contextlib import AbstractContextManager
from functools import partial
from typing import Any

import grpc

from .._backoff import pauses
from ._errors import Failure, NotRetainedError, StoreError, UnavailableError
from ._forks import is_inherited, refuse_inherited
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
        self._closed = threading.Event()
        self._stream: Any = None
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

    def events(self) -> Iterator[tuple[Position, Event]]:
        failures, backoff = 0, pauses(0.05, 1)
        address = self._replicas.current
        while not self._has_ended():
            try:
                for position, event in self._read(address):
                    self.position = position
                    self.failure, failures, backoff = None, 0, pauses(0.05, 1)
                    yield self.position, event
                    if self._has_ended():
                        return
            except grpc.RpcError as error:
                if self._has_ended():
                    return
                if self._is_moving:
                    address = self._replicas.current
                    continue
                previous, self.failure = self.failure, self._note_failure(address, error)
                self._replicas.recover(address, self.failure, previous)
                failures += 1
                if failures == FAILURES_BEFORE_WARNING:
                    _LOG.warning("a subscription cannot resume at %s, and keeps trying: %s", address, self.failure.text)
            except StoreError:
                if not self._has_ended():
                    raise
            # During the pause, a redirect of another call may lead back to the replica that has failed.
            address = self._replicas.current
            self._closed.wait(next(backoff))

    def follow_client(self) -> None:
        """Continues at the replica that gets the client's calls, if the stream uses another connection."""
        if (stream := self._stream) is not None and self._connection != self._replicas.connection():
            self._is_moving = True
            stream.cancel()

    def close(self) -> None:
        self._closed.set()
        if (stream := self._stream) is not None:
            stream.cancel()

    def _has_ended(self) -> bool:
        is_complete = self.position is not None and 0 < self._through <= self.position.order
        return is_complete or self._closed.is_set() or self._replicas.closed.is_set()

    def _read(self, address: str) -> Iterator[tuple[Position, Event]]:
        self._is_moving = False
        stream = self._replicas.stream(address, "Store/Subscribe", self._request())
        self._connection = self._replicas.connection(address)
        self._stream = stream
        timer = SilenceTimer(stream, self._silence_limit, partial(self._replicas.serves, address), self._note_served)
        try:
            yield from self._decode(() if self._closed.is_set() else timer.replies())
        finally:
            timer.stop()
            stream.cancel()
            self._stream = None
            self._was_silent = timer.has_expired
            self._silence_limit = min(2 * timer.limit, SILENCE_SECONDS_MAX) if timer.has_expired else timer.limit

    def _note_failure(self, address: str, error: grpc.RpcError) -> Failure:
        failure = Failure(error)
        if self._was_silent:
            failure.text = f"{address} has fallen silent"
            self._replicas.replace(address, self._connection)
        self._unserved = (self._unserved[0] if self._unserved else time.monotonic(), failure)
        return failure

    def _note_served(self) -> None:
        self._unserved = self.failure = None

    def _request(self) -> Message:
        request = message("SubscribeRequest", prefixes=self._prefixes, initial_state=self.position is None)
        request.keys_only = self._keys_only
        request.heartbeats, request.allow_stale = True, self._replicas.allows_stale_streams
        if self.position:
            request.after_order, request.history = self.position
            request.through_order = self._through
        return request

    def _decode(self, replies: Iterable[Message]) -> Iterator[tuple[Position, Event]]:
        rows: list[Row] = []
        for reply in replies:
            rows += (read_row(row, row.modified_at) for row in reply.state.rows)
            if reply.state.last:
                yield Position(reply.state.order, reply.history), rows
                rows = []
            for record in reply.records.records:
                yield Position(record.order, reply.history), read_record(record)
            if reply.HasField("progress") and self.position and reply.progress.order >= self.position.order:
                yield Position(reply.progress.order, reply.history), None
            if reply.HasField("snapshot_required"):
                text = f"the store has only the records after {reply.snapshot_required.floor}; take a new snapshot"
                raise NotRetainedError(text, "NOT_RETAINED")


class Subscription(Iterator[Record], AbstractContextManager["Subscription"]):
    """The committed records, in order, without gaps or repeats. It waits while the store does not answer.

    `order` is the order ID through which it has delivered everything. It raises `NotRetainedError` if it falls behind
    the store's retention. Any thread may close it.
    """

    def __init__(
        self, replicas: Replicas, prefixes: Sequence[bytes], after: Position, through: int | None, keys_only: bool
    ) -> None:
        self.order = after.order
        self._feed = Feed(replicas, prefixes, after, keys_only, through or 0)
        self._events = self._feed.events()
        self._changed = threading.Condition()
        self._is_reading = False
        # What the next call of `next` returns or raises.
        self._ahead: Record | Exception | None = None
        if through is not None and through <= after.order:
            self.close()

    def __next__(self) -> Record:
        refuse_inherited()
        while True:
            with self._changed:
                self._changed.wait_for(lambda: not self._is_reading)
                ahead, self._ahead = self._ahead, None
                if isinstance(ahead, Exception):
                    raise ahead
                if ahead:
                    self.order = ahead.order
                    return ahead
                self._is_reading = True
            self._read_ahead()

    @property
    def outage(self) -> UnavailableError | None:
        """The error, while no replica has served it for the client's timeout. Check it when `wait` returns False."""
        return self._feed.outage

    def wait(self, timeout: float) -> bool:
        """Waits until `next` has a record, an error or the end at hand. It returns False after `timeout` seconds.

        It consumes nothing. So `asyncio.to_thread(records.wait, 1)` may be cancelled without losing a record.
        """
        refuse_inherited()
        with self._changed:
            return self._changed.wait_for(self._request_next, timeout)

    def close(self) -> None:
        if is_inherited():
            return  # The parent still reads the stream.
        self._feed.close()
        self._events = iter(())  # The old stream would keep gRPC running.

    def __exit__(self, *_: object) -> None:
        self.close()

    def _request_next(self) -> bool:
        if self._ahead is None and not self._is_reading:
            threading.Thread(target=self._read_ahead, name="ordinal-subscription", daemon=True).start()
            self._is_reading = True
        return self._ahead is not None

    def _read_ahead(self) -> None:
        ahead: Record | Exception | None = None
        try:
            ahead = self._read()
        except Exception as error:
            ahead = error
        finally:
            with self._changed:
                self._ahead, self._is_reading = ahead, False
                self._changed.notify_all()

    def _read(self) -> Record:
        try:
            for position, event in self._events:
                if isinstance(event, Record):
                    return event
                self.order = position.order
        except BaseException:
            self._events = self._feed.events()  # The next call tries again. A failed generator would seem complete.
            raise
        raise StopIteration
