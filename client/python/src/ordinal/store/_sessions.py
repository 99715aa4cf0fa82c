"""Commits that take effect at most once."""

import secrets
import threading
import time
from contextlib import suppress
from dataclasses import dataclass, field

from ._errors import WITHOUT_EFFECT, Failure, NotRetainedError, OutcomeUnknownError, RefusedError, StoreError, error_of
from ._replicas import Replicas
from ._runtime import Signal
from ._values import millis
from ._wire import Message, message

OUTCOMES_MAX = 256
IDLE_SECONDS_MAX = 60
CLOSE_SECONDS = 1


def random_id() -> int:
    return secrets.randbelow(2**63 - 1) + 1


@dataclass
class _Session:
    id: int
    generation: int
    used_at: float
    next: int = 1
    pending: set[int] = field(default_factory=set)
    # These sequences are never acknowledged, so the store keeps their outcomes until the session expires.
    in_doubt: set[int] = field(default_factory=set)
    has_ended: bool = False

    def is_usable(self, now: float) -> bool:
        return not (self.has_ended or self.in_doubt) and now - self.used_at <= IDLE_SECONDS_MAX

    @property
    def settled_through(self) -> int:
        return min(self.pending, default=self.next) - 1


class Sessions:
    """Numbers the transactions of all callers. It replaces a session that has ended, was idle, or has a doubt."""

    def __init__(self, replicas: Replicas, name: str) -> None:
        self._replicas = replicas
        self._name = name
        self._session: _Session | None = None
        self._opening = replicas.runtime.mutex()
        self._lock = threading.Lock()
        self._settled = Signal(replicas.runtime)

    async def commit(self, request: Message) -> Message:
        """Sends a `CommitRequest` until its outcome is known, and returns the `Committed`."""
        self._replicas.begin_use()
        deadline = time.monotonic() + self._replicas.timeout
        while True:
            session = await self._open(deadline)
            await self._number(session, request.transaction, deadline)
            failures: list[Failure] = []
            try:
                reply = await self._replicas.call("Store/Commit", request, deadline, failures, session.generation)
                session.used_at = time.monotonic()
                self._replicas.commit_history = reply.history
                return reply.committed
            except StoreError as error:
                has_ended = error.reason in ("SESSION_UNKNOWN", "SEQUENCE_FORGOTTEN")
                if has_ended:
                    session.has_ended = True
                is_refused = isinstance(error, RefusedError | NotRetainedError) and error.reason in WITHOUT_EFFECT
                if not is_refused and any(each.reason not in WITHOUT_EFFECT for each in failures):
                    raise self._doubt(session, request.transaction.sequence, error) from error
                if not has_ended:
                    raise
            finally:
                with self._lock:
                    session.pending.remove(request.transaction.sequence)
                self._settled.notify()

    async def query(self, unknown: OutcomeUnknownError) -> Message | None:
        """Returns the `Committed`, or None if the store has not applied the transaction."""
        if not unknown._session:
            raise ValueError(f"{unknown!r} names no transaction; give the error that the commit has raised")
        request = message("QueryOutcomeRequest", session=unknown._session, sequence=unknown._sequence)
        try:
            reply = await self._replicas.call("Store/QueryOutcome", request, generation=unknown._generation)
        except StoreError as error:
            raise unknown from error  # Any other error would say that the transaction had no effect.
        if not reply.HasField("outcome"):
            return None
        if not reply.outcome.HasField("committed"):
            raise error_of(reply.outcome)
        return reply.outcome.committed

    async def close(self) -> None:
        if (session := self._session) and not session.in_doubt:
            request = message("CloseSessionRequest", session=session.id)
            with suppress(StoreError):  # The session then expires.
                deadline = time.monotonic() + CLOSE_SECONDS
                await self._replicas.call("Store/CloseSession", request, deadline, generation=session.generation)

    def _doubt(self, session: _Session, sequence: int, cause: StoreError) -> OutcomeUnknownError:
        with self._lock:
            session.in_doubt.add(sequence)
        error = OutcomeUnknownError(f"the transaction may have committed: {cause}", cause.reason)
        error._session, error._sequence, error._generation = session.id, sequence, session.generation
        return error

    async def _open(self, deadline: float) -> _Session:
        async with self._opening:
            now = time.monotonic()
            if self._session is None or not self._session.is_usable(now):
                # It outlives the retries of its last transaction, so it needs no keep-alives.
                ttl = millis(IDLE_SECONDS_MAX + 2 * self._replicas.timeout)
                request = message(
                    "OpenSessionRequest", session={"ttl_millis": ttl, "name": self._name, "nonce": random_id()}
                )
                reply = await self._replicas.call("Store/OpenSession", request, deadline)
                self._session = _Session(reply.session, self._replicas.store.generation, now)
            return self._session

    async def _number(self, session: _Session, transaction: Message, deadline: float) -> None:
        def take_number() -> bool:
            with self._lock:
                if session.next - session.settled_through > OUTCOMES_MAX:
                    return False
                transaction.session = session.id
                transaction.sequence = session.next
                transaction.acknowledged_through = min(session.pending | session.in_doubt, default=session.next) - 1
                session.pending.add(session.next)
                session.next += 1
                return True

        if not await self._settled.wait_until(take_number, deadline - time.monotonic()):
            raise self._replicas.unavailable("an earlier transaction has no outcome yet")
