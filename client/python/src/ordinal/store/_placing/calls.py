"""The calls of a placer that are not over. It waits for nothing, and any thread may use it."""

import logging
import threading
import time
from collections import Counter, deque
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from itertools import islice

from .._errors import OutcomeUnknownError, StoreError
from .._runtime import Runtime
from .._wire import Message
from .call import Call, Outcome
from .outbox import Outbox, check_size
from .task import Placement

PENDING_MAX = 65_536


def _warn_of_rows(call: Call, cause: object) -> None:
    text = "the cancelled placement of %s may have left its rows; delete them: %s"
    logging.getLogger("ordinal.store").warning(text, call.name, cause)


class Calls:
    """A call is *held* until the functions of its tasks have run, and so are all later ones. Then it gets its ID.

    But first it waits *behind* withdrawn calls with one of its keys, or it could find a row that is about to be undone.
    """

    def __init__(self, runtime: Runtime) -> None:
        self.pending = 0
        self.answered_through = 0
        # What new calls raise, once the placer is closing.
        self.end: Exception | None = None
        # They are set when a call is held, when a call has no stream, and when a closing placer has no more calls.
        self.has_held, self.needs_stream, self.is_drained = runtime.flag(), runtime.flag(), runtime.flag()
        self._lock = threading.Lock()
        self._held: deque[Call] = deque()
        self._numbered: dict[int, Call] = {}
        # The keys of the withdrawn calls without a last answer, and the calls behind each key, in their order.
        self._leaving = Counter[bytes]()
        self._behind: dict[bytes, dict[Call, None]] = {}
        self._last_id = 0
        self._outbox: Outbox | None = None
        self._is_abandoned = False
        self._outcomes: list[tuple[Call, Outcome]] = []

    @property
    def has_stream(self) -> bool:
        return self._outbox is not None

    def submit(self, call: Call) -> bool:
        """Returns whether the call is held."""
        has_functions = call.has_functions
        check_size(call, call.allowed)
        with self._lock:
            if self.end:
                raise self.end
            if self.pending >= PENDING_MAX:
                raise StoreError(f"{PENDING_MAX} placements are pending; wait for some, or cancel them", "OVERLOADED")
            self.pending += 1
            if not (has_functions or self._held):
                self._number(call)
                return False
            self._held.append(call)
            self.has_held.set()
            return True

    def first_held(self, count: int) -> list[Call]:
        with self._lock:
            if not self._held:
                self.has_held.clear()
            return list(islice(self._held, count))

    def release(self, count: int) -> None:
        """Sends the first held calls, whose functions have run."""
        with self._ending():
            for call in [self._held.popleft() for _ in range(count)]:
                if not call.is_over:
                    try:
                        check_size(call, call.allowed)
                        self._number(call)
                    except ValueError as error:
                        self._finish(call, error)

    def send_again(self, call: Call, allowed: list[tuple[bytes, ...] | None]) -> None:
        """Gives a call that may be waiting other machines."""
        with self._lock:
            check_size(call, allowed)
            call.allowed = allowed
            if call.id and not (call.is_over or call.is_withdrawn):
                self._queue(call, whole=True)

    def withdraw(self, call: Call, cause: Exception | None = None) -> bool:
        """Returns whether the call is certain to end as withdrawn. It then fails with `cause`, or is cancelled."""
        with self._ending():
            if call.is_over:
                return False
            self._withdraw(call, cause)
            return call.is_over or (call.is_cancelled and call.can_be_undone)

    def take_back(self, call: Call) -> None:
        """Cancels a call whose result nobody will receive, even if it has one already."""
        with self._ending():
            if not call.is_over:
                self._withdraw(call, None)
            elif call.placed is not None and call.can_be_undone and self._is_abandoned:
                _warn_of_rows(call, self.end)
            elif call.placed is not None and call.can_be_undone:
                call.is_over, call.is_withdrawn, call.cause = False, True, None
                self.pending += 1
                self._numbered[call.id] = call
                self._leave(call)

    def close(self, cause: Exception) -> bool:
        """Withdraws all calls. It returns False if it was closed before."""
        with self._ending():
            if self.end:
                return False
            self.end = cause
            for call in self._all():
                self._withdraw(call, cause)
            self.has_held.set()
            return True

    def abandon(self, cause: Exception) -> None:
        """Fails all calls, because there will be no further stream."""
        with self._lock:
            self.end, self._is_abandoned = self.end or cause, True
        self.fail(cause, lambda _: True)
        self.is_drained.set()
        self.has_held.set()

    def fail(self, cause: Exception, applies: Callable[[Call], bool]) -> None:
        """Gives up some calls. No stream may expect them."""
        with self._ending():
            for call in filter(applies, self._all()):
                text = f"{call.name} may have been placed; repeat the call, or read its row: {cause}"
                self._finish(call, OutcomeUnknownError(text, getattr(cause, "reason", "")) if call.is_sent else cause)

    def resent_through(self) -> int:
        with self._lock:
            return max((id for id, call in self._numbered.items() if call.is_sent and call.placed is None), default=0)

    def attach(self, outbox: Outbox) -> None:
        """Continues all calls on a stream that has replied."""
        with self._lock:
            self._outbox = outbox
            for id in sorted(self._numbered):
                outbox.add(self._numbered[id], whole=True)

    def detach(self, outbox: Outbox) -> None:
        with self._lock:
            self._outbox = None
            outbox.end()

    def take_frame(self, outbox: Outbox) -> Message | None:
        with self._lock:
            return None if outbox.has_ended else outbox.take_frame(time.monotonic())

    def receive(self, reply: Message) -> None:
        with self._ending():
            for queued in reply.queued:
                if call := self._numbered.get(queued.id):
                    call.turn = queued.turn
            for answer in reply.answers:
                if call := self._numbered.get(answer.id):
                    self._answer(call, answer)
            if reply.HasField("answered_through"):
                self.answered_through = reply.answered_through

    def _answer(self, call: Call, answer: Message) -> None:
        outcome = call.outcome_of(answer)
        if isinstance(outcome, Placement) and outcome:
            is_repeated, call.placed = call.placed is not None, answer
            if call.is_cancelled and call.can_be_undone:
                if not is_repeated:
                    self._queue(call, whole=False)
                return
        self._finish(call, outcome)

    def _all(self) -> Sequence[Call]:
        behind = (call for calls in self._behind.values() for call in calls)
        return [call for call in (*self._numbered.values(), *behind, *self._held) if not call.is_over]

    def _number(self, call: Call) -> None:
        if self._leaving:
            call.behind = next((task.key for task in call.tasks if task.key in self._leaving), None)
            if call.behind is not None:
                self._behind.setdefault(call.behind, {})[call] = None
                return
        call.id = self._last_id = self._last_id + 1
        self._numbered[call.id] = call
        self._queue(call, whole=True)

    def _queue(self, call: Call, *, whole: bool) -> None:
        if self._outbox:
            self._outbox.add(call, whole=whole)
        else:
            self.needs_stream.set()

    def _withdraw(self, call: Call, cause: Exception | None) -> None:
        if call.is_withdrawn:
            call.cause = cause and call.cause  # A cancellation wins.
            return
        call.is_withdrawn, call.cause = True, cause
        if call.is_sent:
            self._leave(call)
        else:
            self._finish(call, cause)

    def _leave(self, call: Call) -> None:
        self._leaving.update(task.key for task in call.tasks)
        self._queue(call, whole=False)

    def _free(self, key: bytes) -> None:
        self._leaving[key] -= 1
        if not self._leaving[key]:
            del self._leaving[key]
            for call in self._behind.pop(key, ()):
                call.behind = None
                self._number(call)

    def _finish(self, call: Call, outcome: Outcome) -> None:
        if call.is_cancelled and outcome is not None:
            may_have_run = isinstance(outcome, OutcomeUnknownError) or call.placed is not None
            if may_have_run and call.can_be_undone:
                _warn_of_rows(call, outcome)
            if call.can_be_undone or not may_have_run:
                outcome = None
        call.is_over = True
        self._numbered.pop(call.id, None)
        if call.behind is not None:
            del self._behind[call.behind][call]
        elif call.is_withdrawn and call.is_sent:
            for task in call.tasks:
                self._free(task.key)
        self.pending -= 1
        self._outcomes.append((call, outcome))

    @contextmanager
    def _ending(self) -> Iterator[None]:
        """Takes the lock, and afterwards delivers the outcomes, whose receivers may use the placer."""
        with self._lock:
            yield
            outcomes, self._outcomes = self._outcomes, []
        for call, outcome in outcomes:
            call.deliver(outcome)
        if self.end and not self.pending:
            self.is_drained.set()
