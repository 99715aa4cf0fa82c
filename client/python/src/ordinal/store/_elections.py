"""Wins, watches and gives up the leaderships of a client."""

import math
import threading
import time
from collections.abc import Callable, Iterable, Iterator
from concurrent.futures import Future, InvalidStateError
from contextlib import contextmanager, suppress

from ._errors import DeniedError, LeaseLostError, OutcomeUnknownError, RefusedError, StoreError, UnavailableError
from ._feed import Feed
from ._leadership import BaseLeadership
from ._lease import BaseLease
from ._replicas import Replicas
from ._runtime import Flag
from ._sessions import Sessions
from ._transaction import Transaction, write_request
from ._values import Record, text_of
from ._view import Position, Reader
from ._wire import Message

# The pause between checks of leaderships, between attempts to resign, and between attempts to win an unchanged key.
PAUSE_SECONDS = 1.0
# A campaign waits this long for an answer even after its timeout, so that a timeout of 0 can win a free key.
ANSWER_SECONDS_MIN = 1.0
# More leaderships take turns, so that they do not crowd out other reads.
CHECKED_AT_ONCE_MAX = 100


def _lease_lost(leadership: BaseLeadership) -> LeaseLostError:
    lease, key = leadership._lease.id, text_of(leadership._rows.key)
    return LeaseLostError(f"the lease {lease} was lost during the campaign for {key}; campaign with a new one")


def _deletion(transaction: Transaction, keys: Iterable[bytes]) -> Message:
    for key in keys:
        transaction.delete(key)
    return write_request(transaction)


async def _announce_changes(feed: Feed, key: bytes, changed: Flag) -> None:
    """It ends at any error, such as a missing right to subscribe. The candidate then only polls."""
    with suppress(Exception):
        while item := await feed.next():
            if isinstance(item[1], Record) and key in item[1].changes:
                changed.set()


class Elections:
    """It polls the rows of all leaderships together. Each subscription would take threads, and a place at a replica."""

    def __init__(self, replicas: Replicas, sessions: Sessions) -> None:
        self.runtime = replicas.runtime
        self._replicas = replicas
        self._sessions = sessions
        self._lock = threading.Lock()
        # The next to check is first.
        self._held: dict[BaseLeadership, None] = {}
        self._checking = replicas.chore("leaderships", self._check_round, self._lose_all)

    async def win(self, leadership: BaseLeadership, timeout: float | None) -> None:
        if timeout is not None and not timeout >= 0:
            raise ValueError(f"the timeout is {timeout}; give seconds from 0, or None")
        deadline, key = time.monotonic() + (math.inf if timeout is None else timeout), leadership._rows.key
        feed: Feed | None = None
        try:
            with self._flag_for(leadership._lease) as changed:
                while (taken_at := await self._try(leadership, deadline)) is not None:
                    if (left := deadline - time.monotonic()) <= 0:
                        raise TimeoutError(f"another candidate still holds {text_of(key)} after {timeout} s")
                    if feed is None:
                        feed = Feed(self._replicas, [key], Position(taken_at, 0), keys_only=True)
                        self.runtime.spawn("campaign", _announce_changes(feed, key, changed))
                    await self.runtime.wait(changed, min(left, PAUSE_SECONDS))
                    changed.clear()
        finally:
            if feed:
                feed.close()

    async def resign(self, leadership: BaseLeadership) -> None:
        was_held, errors = leadership.is_held, list[Exception | None]()
        self._lose(leadership)
        with self._lock:
            has_resigned, leadership._has_resigned = leadership._has_resigned, True
        if has_resigned:
            return
        with self._flag_for(leadership._lease) as done:

            def report(error: Exception | None) -> None:
                errors.append(error)
                done.set()

            if self._release_later(leadership, report) and was_held:
                await self.runtime.wait(done, None)
                if leadership._lease.is_held and (error := errors[0]):  # Otherwise the rows go with the lease.
                    raise error

    @contextmanager
    def _flag_for(self, lease: BaseLease) -> Iterator[Flag]:
        """Gives a flag that a later loss of the lease sets."""
        flag = self.runtime.flag()
        try:
            lease._term.dependants.add(flag)
            yield flag
        finally:
            lease._term.dependants.discard(flag)

    def _require_lease(self, leadership: BaseLeadership) -> None:
        is_held = leadership._lease.is_held
        self._replicas.begin_use()  # A closed client is the better explanation.
        if not is_held:
            raise _lease_lost(leadership)

    async def _try(self, leadership: BaseLeadership, deadline: float) -> int | None:
        """Runs `_acquire` in the background. That outlives the wait, so that a late win is known, and is given back."""
        outcome, left = Future[int | None](), max(deadline - time.monotonic(), ANSWER_SECONDS_MIN)
        with self._flag_for(leadership._lease) as done:
            self._require_lease(leadership)
            try:
                self.runtime.spawn("acquisition", self._deliver(leadership, outcome, done), done.set)
                await self.runtime.wait(done, left if left < threading.TIMEOUT_MAX else None)
            except BaseException:
                if not outcome.cancel() and not outcome.exception() and outcome.result() is None:
                    self._give_back(leadership)
                raise
        if not outcome.cancel():
            return outcome.result()
        self._require_lease(leadership)
        key = text_of(leadership._rows.key)
        if time.monotonic() < deadline:
            raise UnavailableError(f"the program has cancelled the task that campaigns for {key}")
        raise TimeoutError(f"the store has not answered the campaign for {key} in time")

    async def _deliver(self, leadership: BaseLeadership, outcome: Future[int | None], done: Flag) -> None:
        """The candidate cancels `outcome` when it stops waiting."""
        try:
            outcome.set_result(await self._acquire(leadership))
        except Exception as error:
            if leadership.token:
                self._give_back(leadership)
            with suppress(InvalidStateError):
                outcome.set_exception(error)
        done.set()

    async def _acquire(self, leadership: BaseLeadership) -> int | None:
        """Returns None if it has won, or else the order ID at which another candidate had the key."""
        acquisition = Transaction().require_absent(leadership._rows.key)
        for key, value in leadership._rows.values.items():
            acquisition.put(key, value, lease=leadership._lease)
        try:
            leadership.token = (await self._sessions.commit(write_request(acquisition))).order
            self._watch(leadership)
        except RefusedError as error:
            kinds = {each.kind for each in error.refusals}
            if "GUARD" in kinds:
                return error.order
            if "LEASE_ENDED" in kinds:
                raise _lease_lost(leadership) from error
            raise
        except BaseException as error:
            if isinstance(error, OutcomeUnknownError) or not isinstance(error, Exception):
                self._give_back(leadership)
            if isinstance(error, OutcomeUnknownError | UnavailableError) and not leadership._lease.is_held:
                self._replicas.begin_use()
                raise _lease_lost(leadership) from error
            if isinstance(error, OutcomeUnknownError):
                raise UnavailableError(f"the campaign has had no answer: {error}", error.reason) from error
            raise
        if not leadership.is_held:
            self._replicas.begin_use()
            raise _lease_lost(leadership)
        return None

    def _watch(self, leadership: BaseLeadership) -> None:
        leadership._lease._term.dependants.add(leadership._lost)
        with self._lock:
            self._held[leadership] = None
        if self._replicas.closed.is_set() or not leadership._lease.is_held:
            self._lose(leadership)
        self._checking.run_within(PAUSE_SECONDS)

    def _lose(self, leadership: BaseLeadership) -> None:
        leadership._lost.set()
        leadership._lease._term.dependants.discard(leadership._lost)
        with self._lock:
            self._held.pop(leadership, None)

    def _give_back(self, leadership: BaseLeadership) -> None:
        self._lose(leadership)
        self._release_later(leadership, lambda _: None)

    def _lose_all(self) -> None:
        for each in self._held.copy():
            self._lose(each)

    async def _check_round(self) -> float | None:
        with self._lock:
            held = [each for each in self._held if not each._lost.is_set()]
            round = held[:CHECKED_AT_ONCE_MAX]
            self._held = dict.fromkeys(held[len(round) :] + round)
        if not round:
            return None
        await self._check(round)
        return PAUSE_SECONDS

    async def _check(self, round: list[BaseLeadership]) -> None:
        """A failed read proves nothing. But a key that may no longer be read must not hide the others."""
        try:
            rows = await Reader(self._replicas).messages(key for each in round for key in each._rows.values)
        except Exception as error:
            for each in round if isinstance(error, DeniedError) and len(round) > 1 else ():
                await self._check([each])
            return
        for each in round:
            if len(each._rows.intact(rows, each.token)) < len(each._rows.values):
                each._has_lost_row = True
                self._lose(each)

    def _release_later(self, leadership: BaseLeadership, report: Callable[[Exception | None], None]) -> bool:
        """Returns False if there is no need, because the rows go with their lease, or no way."""
        can_release = leadership._lease.is_held and not self._replicas.closed.is_set()
        if can_release:
            self.runtime.spawn("resignation", self._release(leadership, report))
        return can_release

    async def _release(self, leadership: BaseLeadership, report: Callable[[Exception | None], None]) -> None:
        """Deletes the rows, and tries until the lease is lost. It reports the result of the first attempt."""
        error: Exception | None = StoreError("the client is closed")
        try:
            error = await self._delete_rows(leadership)
        finally:
            report(error)
        while error and not await self.runtime.wait(self._replicas.closed, PAUSE_SECONDS) and leadership._lease.is_held:
            error = await self._delete_rows(leadership)

    async def _delete_rows(self, leadership: BaseLeadership) -> Exception | None:
        keys = leadership._rows.values
        try:
            if not leadership._has_lost_row:
                with suppress(RefusedError):
                    await self._sessions.commit(_deletion(Transaction().require_leadership(leadership), keys))
                    return None
            # Somebody has changed one row. The other must not stay for as long as the lease.
            reader = Reader(self._replicas)
            if intact := leadership._rows.intact(await reader.messages(keys), leadership.token):
                request = _deletion(Transaction(), intact)  # With an order ID, the written keys count as read.
                request.transaction.read_order, request.transaction.history = await reader.position()
                await self._sessions.commit(request)
        except Exception as error:
            return error
        return None
