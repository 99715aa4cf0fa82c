"""Carries the calls of a placer to the leader, across any number of streams."""

import threading
import time
from collections.abc import Sequence
from typing import Self

import grpc

from ..._backoff import pauses
from .._errors import Failure, StoreError
from .._forks import refuse_inherited
from .._replicas import Replicas
from .._runtime import Threads
from .._sessions import random_id
from .._silence import OVERDUE_SECONDS, SILENCE_SECONDS, SILENCE_SECONDS_MAX, SilenceTimer
from .._values import Data, encode
from .._wire import Message, message
from .call import Call
from .calls import Calls
from .functions import Functions
from .outbox import Outbox

# A new leader keeps freed capacity for the returning calls only for a moment.
PAUSE_SECONDS_MAX = 0.25
CLOSE_SECONDS = 5
# Without a stream, it looks this often whether the client is closed.
IDLE_SECONDS = 1


def _is_overdue(call: Call, now: float, timeout: float) -> bool:
    """Nobody waits for a cancelled call that can be undone, so it stays until its rows are certain to be gone."""
    if call.is_withdrawn:
        return not (call.is_cancelled and call.can_be_undone)
    return call.deadline <= now and now - call.began >= timeout


class Link:
    """It has one stream at a time. After a failure, it opens the next one as soon as it has a call."""

    def __init__(self, replicas: Replicas, prefixes: Sequence[Data], running: set["Link"]) -> None:
        """It is in `running` from its start to its end."""
        self._running = running
        self.calls = Calls(replicas.runtime)
        self.replicas = replicas
        # The thread that receives the answers.
        self.thread: threading.Thread | None = None
        self._prefixes = list(map(encode, prefixes)) or [b""]
        self._client = random_id()
        self._functions = Functions(replicas, self._prefixes, self.calls)
        self._started, self._stopped, self._ended = (replicas.runtime.flag() for _ in range(3))
        self._stream: SilenceTimer | None = None
        self._silence_limit = SILENCE_SECONDS
        self._backoff = pauses(0.01, PAUSE_SECONDS_MAX)
        # When the present outage began, and its last failure.
        self._unserved_since: float | None = None
        self._failure: Failure | None = None
        # How often a replica has said in this outage that it has no placer.
        self._older_replicas = 0
        # That of the store to which the calls were sent.
        self._generation = replicas.store.generation

    async def start(self) -> Self:
        """Waits for the leader's first reply."""
        self.replicas.begin_use()
        self._running.add(self)
        self.replicas.runtime.spawn("placer", self._run())
        try:
            if not await self.replicas.runtime.wait(self._started, self.replicas.timeout):
                raise self._outage()
            if self.calls.end:
                raise self.calls.end
        except BaseException:
            self._stop()
            raise
        return self

    def submit(self, call: Call) -> None:
        refuse_inherited()
        if self.calls.submit(call):
            self._functions.start()

    def close(self, reason: str = "the placer is closed") -> None:
        """Withdraws all calls, and ends once they are answered."""
        if self.calls.close(StoreError(reason)):
            self.replicas.runtime.spawn("placer-close", self._stop_when_drained())

    async def join(self) -> None:
        """Waits for its end, unless that would block its own thread."""
        if not (isinstance(self.replicas.runtime, Threads) and threading.current_thread() is self.thread):
            await self.replicas.runtime.wait(self._ended, None)

    async def _stop_when_drained(self) -> None:
        await self.replicas.runtime.wait(self.calls.is_drained, CLOSE_SECONDS)
        self._stop()

    def _stop(self) -> None:
        self._stopped.set()
        self.calls.needs_stream.set()
        if stream := self._stream:
            stream.cancel()

    @property
    def _has_ended(self) -> bool:
        return self._stopped.is_set() or self.replicas.closed.is_set()

    async def _run(self) -> None:
        self.thread = threading.current_thread()
        cause: Exception = StoreError("the client is closed")
        try:
            while not self._has_ended:
                self.calls.needs_stream.clear()
                if self.calls.pending or not self._started.is_set():
                    await self._try_replica()
                elif not self._has_ended:
                    self._note_served()
                    await self.replicas.runtime.wait(self.calls.needs_stream, IDLE_SECONDS)
        except Exception as error:
            cause = error
        finally:
            try:
                self.calls.abandon(self.calls.end or cause)
            finally:
                self._running.discard(self)
                self._started.set()
                self._ended.set()

    async def _try_replica(self) -> None:
        address = self.replicas.current
        try:
            try:
                await self._converse(address)
            except grpc.RpcError as error:
                if not self._has_ended:
                    self._recover(address, Failure(error))
        except StoreError as error:
            if not self._started.is_set():
                raise
            self.calls.fail(error, lambda _: True)
        now = time.monotonic()
        self._unserved_since = self._unserved_since or now
        if now - self._unserved_since >= self.replicas.timeout:
            self.calls.fail(self._outage(), lambda call: _is_overdue(call, now, self.replicas.timeout))
        await self.replicas.runtime.wait(self._stopped, next(self._backoff))

    async def _converse(self, address: str) -> None:
        """Serves one stream until it ends."""
        calls, runtime = self.calls, self.replicas.runtime
        self._forget_replaced_store()
        outbox = Outbox(runtime.flag())
        opening = message("Opening", prefixes=self._prefixes, client=self._client)
        opening.answered_through, opening.resent_through = calls.answered_through, calls.resent_through()
        first = [message("PlaceFrame", opening=opening)]

        async def next_frame() -> Message | None:
            if first:
                return first.pop()
            while (frame := calls.take_frame(outbox)) is None and not outbox.has_ended:
                await runtime.wait(outbox.ready, None)
            return frame

        self._stream = None
        call = await self.replicas.stream(address, "Placer/Place", next_frame)
        connection = self.replicas.connection(address)
        self._stream = stream = SilenceTimer(runtime, call, self._silence_limit, self._note_served)
        try:
            with self.replicas.leader_check.watching(address) as wait:
                while not self._has_ended and (reply := await stream.read_any()) is not None:
                    if self._generation != self.replicas.store.generation:
                        return
                    wait.suspect_at = time.monotonic() + OVERDUE_SECONDS
                    self._receive(reply, outbox)
        finally:
            stream.cancel()  # It comes first, because after a half-close the calls would go on.
            calls.detach(outbox)
            self._silence_limit = min(2 * stream.limit, SILENCE_SECONDS_MAX) if stream.has_expired else stream.limit
            if stream.has_expired:
                self.replicas.replace(address, connection)

    def _receive(self, reply: Message, outbox: Outbox) -> None:
        self.calls.receive(reply)
        if not self.calls.has_stream:
            self.calls.attach(outbox)
            self._started.set()
        if reply.answers and self._unserved_since:
            self._note_served()

    def _forget_replaced_store(self) -> None:
        """Order IDs and turns mean nothing in another store."""
        if self._generation != (present := self.replicas.store.generation):
            self._generation, self.calls.answered_through = present, 0
            self.calls.fail(StoreError("the store was replaced"), lambda call: call.is_sent)

    def _recover(self, address: str, failure: Failure) -> None:
        """Chooses the next replica, or raises the error if a retry does not help."""
        if failure.code == "UNIMPLEMENTED":  # During an upgrade, the leader may be newer than this replica.
            failure.code = "ABORTED"
            failure.text = f"{address} has no placer; upgrade the store first, and then this program"
            self._older_replicas += 1
            if self._older_replicas > self.replicas.known_count:
                self._older_replicas = 0
                raise StoreError(failure.text, failure.reason)
        if self._stream and self._stream.has_expired:
            failure.text = f"{address} has fallen silent"
        previous, self._failure = self._failure, failure
        self.replicas.recover(address, failure, previous)

    def _note_served(self) -> None:
        if self._unserved_since:
            self._unserved_since, self._failure, self._backoff = None, None, pauses(0.01, PAUSE_SECONDS_MAX)
            self._older_replicas = 0

    def _outage(self) -> StoreError:
        if failure := self._failure:
            return self.replicas.unavailable(failure.text, failure.reason)
        return self.replicas.unavailable("the placer has not replied")
