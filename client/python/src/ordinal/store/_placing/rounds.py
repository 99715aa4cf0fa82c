"""Works on the pending calls of a placer."""

import logging
import threading
import time
from collections.abc import Sequence
from contextlib import suppress
from random import Random
from typing import NamedTuple, Self

from .._connection import Connection
from .._errors import OutcomeUnknownError, RefusedError, StoreError, UnavailableError
from .._forks import refuse_inherited
from .._lease import BaseLease
from .._pool_watch import PoolCopy
from .._values import Data, text_of
from .._view import Reader
from .._wire import Message
from .call import Attempt, Call, Purpose
from .choice import MachineChoice
from .machines import Machines
from .pending import Pending
from .requests import write_batch, write_group, write_undo
from .task import Task

PENDING_MAX = 65_536
BATCH_CALLS_MAX = 128
BATCH_BYTES_MAX = 1 << 20
WATCH_DELAY_SECONDS = 0.1
# The longest time between two rounds. They also notice a lost lease.
IDLE_SECONDS_MAX = 1
# Long enough for a failover, and short enough that a dead scheduler wastes little.
RESERVATION_TTL_SECONDS = 10


class _Entry(NamedTuple):
    pending: Pending
    attempt: Attempt
    group: Message


class Rounds:
    """A round plans on the newest view, oldest call first. It commits once, and waits until the watch has the result.

    So only the plans of the present round are missing from a view.
    """

    def __init__(self, connection: Connection, watch: PoolCopy) -> None:
        self.pending = 0
        self._connection = connection
        self._replicas = connection.replicas
        self._watch = watch
        self._machines = Machines()
        self._choice = MachineChoice(self._machines, Random())
        self._calls: list[Pending] = []
        self._woken = self._replicas.runtime.flag()
        self._ended = self._replicas.runtime.flag()
        # It guards `pending` and the next two.
        self._lock = threading.Lock()
        self._arrivals: list[Pending] = []
        self._end: Exception | None = None
        self.thread: threading.Thread | None = None

    @classmethod
    async def start(cls, connection: Connection, prefixes: Sequence[Data]) -> Self:
        rounds = cls(connection, await PoolCopy(connection.replicas, prefixes, WATCH_DELAY_SECONDS).load())
        connection.replicas.runtime.spawn("placer", rounds._run())
        return rounds

    def submit(self, tasks: Sequence[Task], wait: float, reserve: Data | None) -> Pending:
        refuse_inherited()
        pending = Pending(Call(tasks, wait, reserve, time.monotonic()), self._woken.set)
        with self._lock:
            if self._end:
                raise self._end
            if self.pending >= PENDING_MAX:
                raise StoreError(f"{PENDING_MAX} placements are pending; wait for some, or cancel them", "OVERLOADED")
            self.pending += 1
            self._arrivals.append(pending)
        self._woken.set()
        return pending

    def stop(self, cause: Exception | None = None) -> None:
        with self._lock:
            self._end = self._end or cause or StoreError("the placer is closed")
        self._woken.set()

    async def join(self) -> None:
        await self._replicas.runtime.wait(self._ended, None)

    async def take_back(self, pending: Pending) -> None:
        """Undoes the placement of a call whose result nobody has received."""
        cause: StoreError | None = pending.failure if isinstance(pending.failure, OutcomeUnknownError) else None
        if pending.call.result and not pending.call.has_writes:
            try:
                await self._connection.send(write_undo(pending.call.result), 0)
            except StoreError as error:
                cause = error
        if cause:
            text = "the cancelled placement of %s may have left its rows; delete them: %s"
            logging.getLogger("ordinal.store").warning(text, text_of(pending.call.tasks[0].key), cause)

    async def _run(self) -> None:
        self.thread = threading.current_thread()
        try:
            with self._watch.changed.listening(self._woken.set):
                while self._take_arrivals():
                    try:
                        await (self._round() if self._calls else self._idle())
                    except UnavailableError as outage:
                        await self._fail_all(outage)
        except Exception as error:
            self.stop(error)
        finally:
            self.stop()
            self._take_arrivals()
            self._watch.close()
            try:
                assert self._end
                await self._fail_all(self._end)
            finally:
                self._ended.set()

    def _take_arrivals(self) -> bool:
        """Returns False once the placer is closed."""
        self._woken.clear()
        with self._lock:
            self._calls += self._arrivals
            self._arrivals = []
            return self._end is None

    async def _round(self) -> None:
        self._machines.follow(self._watch.view())
        deadline = time.monotonic() + RESERVATION_TTL_SECONDS
        for each in self._calls:
            if each.lease and not each.check_reservation(self._machines):
                await self._release(each, deadline)
            each.call.pass_time(time.monotonic())
        batch = await self._plan()
        order = await self._commit(batch) if batch else 0
        await self._end_finished()
        if unchecked := [each for each in self._calls if each.call.needs_check]:
            order = max(order, await self._check(unchecked))
            await self._end_finished()
        if order:
            await self._watch.wait_for(order)
        elif not (batch or unchecked):
            await self._idle()

    async def _idle(self) -> None:
        if self._watch.end:
            raise self._watch.end
        if self._calls and (outage := self._watch.outage):
            raise outage
        due = min((each.call.due for each in self._calls), default=None)
        seconds = None if due is None else max(0, min(due - time.monotonic(), IDLE_SECONDS_MAX))
        await self._replicas.runtime.wait(self._woken, seconds)

    async def _plan(self) -> list[_Entry]:
        improved = self._machines.take_improved()
        batch: list[_Entry] = []
        size = 0
        for each in self._calls:
            if len(batch) == BATCH_CALLS_MAX or size >= BATCH_BYTES_MAX:
                self._machines.reconsider(improved)  # The other calls have not seen them.
                break
            earlier_plans = self._machines.plans
            try:
                if not each.is_over and (attempt := each.call.plan(self._choice, improved, time.monotonic())):
                    # If the store refuses it, these machines stay free, and no view would say so.
                    self._machines.reconsider(attempt.first_choices)
                    if attempt.purpose is Purpose.RESERVE and not each.lease:
                        each.lease = BaseLease(self._replicas, RESERVATION_TTL_SECONDS)
                        await each.lease._grant()
                    batch.append(_Entry(each, attempt, write_group(each.call, attempt, each.lease)))
                    size += batch[-1].group.ByteSize()
            except UnavailableError:
                raise  # Each further grant would take as long.
            except Exception as error:  # One of the task's functions has raised it, or the lease was denied.
                self._machines.forget_plans_after(earlier_plans)
                each.fail(error)
        return batch

    async def _commit(self, batch: Sequence[_Entry]) -> int:
        """Returns the order ID that a view needs to show why each attempt was accepted or refused."""
        if not (batch := [each for each in batch if each.pending.begin(each.attempt)]):
            return 0
        try:
            committed = await self._connection.send(write_batch([each.group for each in batch]), len(batch))
        except StoreError as error:
            return await self._take_error(batch, error)
        except BaseException:
            for each in batch:
                each.pending.fail(OutcomeUnknownError("the client was closed while the placement was on its way"))
            raise
        for at, (pending, attempt, _) in enumerate(batch):
            if at in committed.choices:
                pending.call.accepted(attempt, committed)
            else:
                pending.call.refused(attempt, committed.refusals[at], time.monotonic())
            if not pending.call.result:
                pending.note_unplaced()
        return committed.order

    async def _take_error(self, batch: Sequence[_Entry], error: StoreError) -> int:
        if not isinstance(error, OutcomeUnknownError):
            for each in batch:
                each.pending.note_unplaced()
        if isinstance(error, RefusedError) and len(error.refusals) == len(batch):
            for each, refusal in zip(batch, error.refusals, strict=True):
                each.pending.call.refused(each.attempt, refusal, time.monotonic())
            return error.order
        if len(batch) > 1 and not isinstance(error, OutcomeUnknownError | UnavailableError):
            # One call that exceeds a limit or lacks a right must not fail the others.
            half = len(batch) // 2
            return max(await self._commit(batch[:half]), await self._commit(batch[half:]))
        for each in batch:
            each.pending.fail(error)
        return 0

    async def _check(self, calls: Sequence[Pending]) -> int:
        """Reads whether their tasks exist, and returns the order ID of that read."""
        reader = Reader(self._replicas)
        try:
            existing = await reader.get_all(task.key for each in calls for task in each.call.tasks)
        except UnavailableError:
            raise
        except StoreError as error:
            if half := len(calls) // 2:
                return max(await self._check(calls[:half]), await self._check(calls[half:]))
            calls[0].fail(error)
            return 0
        for each in calls:
            each.call.checked(existing)
        return (await reader.position()).order

    async def _release(self, pending: Pending, deadline: float) -> None:
        """Calls share the deadline, so that an outage delays them only once. A lease that is not revoked expires."""
        if lease := pending.take_lease():
            lease._stop_renewing()
            if time.monotonic() < deadline:
                with suppress(StoreError):
                    await lease._revoke(deadline)

    async def _fail_all(self, error: Exception) -> None:
        for each in self._calls:
            each.fail(error)
        await self._end_finished()

    async def _end_finished(self) -> None:
        ended = set()
        deadline = time.monotonic() + RESERVATION_TTL_SECONDS
        try:
            for each in self._calls:
                if each.is_over:
                    await self._release(each, deadline)
                    ended.add(each)
                    with self._lock:
                        self.pending -= 1
                    if not each.deliver():
                        await self.take_back(each)
        finally:
            if ended:
                self._calls = [each for each in self._calls if each not in ended]
