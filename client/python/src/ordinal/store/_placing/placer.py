"""The placer of the blocking client."""

import threading
from concurrent.futures import Future, wait
from contextlib import AbstractContextManager

from .._forks import is_inherited
from .._runtime import finish
from .._values import Data
from .call import Call, Outcome, options_of
from .link import Link
from .task import Placement, Task


class _Pending(Future[Placement]):
    link: Link
    # It is None once the call is over.
    call: Call | None = None

    def cancel(self) -> bool:
        if (call := self.call) is None:
            return self.cancelled()
        link = self.link
        if link.calls.withdraw(call):
            return super().cancel()
        if link.calls.has_stream and threading.current_thread() is not link.thread:
            wait([self], link.replicas.timeout)
        return self.cancelled()

    def deliver(self, outcome: Outcome) -> None:
        self.call = None
        if outcome is None:
            super().cancel()
            self.set_running_or_notify_cancel()
        elif isinstance(outcome, Placement):
            self.set_result(outcome)
        else:
            self.set_exception(outcome)


class Placer(AbstractContextManager["Placer"]):
    """Asks the store's leader to place tasks on machines, the pools under its prefixes.

    The calls of all clients share transactions and one queue. The placer's own threads run the functions of tasks and
    the callbacks of futures, so these must be quick, and must not wait for another placement.

    It needs the right `allocate` on the machines and on further pools, and `write` on the rows of tasks and
    reservations. The functions of tasks also need `subscribe` on the machines.
    """

    def __init__(self, link: Link) -> None:
        self._link = link

    @property
    def pending(self) -> int:
        """The number of calls that have no result yet. With 65,536, `place` raises `StoreError`."""
        return self._link.calls.pending

    def place(
        self,
        *tasks: Task,
        wait: float = 0,
        reserve: Data | None = None,
        priority: int = 0,
        together: str | bool = False,
        apart: str | bool = False,
    ) -> Future[Placement]:
        """Places all tasks in one transaction, or none.

        With the name of a label, `together` gives all tasks machines with the same value of that label, and `apart`
        gives each task another value. True stands for the machine itself.

        It waits for capacity for up to `wait` seconds, also through a change of leader. Waiting calls get capacity by
        descending `priority`, and then by arrival. With the prefix `reserve`, it reserves what it lacks, so that only a
        higher priority can overtake it. A reservation is a row whose key is the prefix followed by the task's key.

        The future fails with a `StoreError` if the store does not answer or accept the call. It is safe to repeat the
        call, because a task is placed only if its key does not exist.

        Cancelling the future withdraws the call and its reservation. If the tasks were being placed at that moment,
        their rows are deleted again. Further `writes` cannot be undone, so `cancel` then waits for the store's answer.
        It returns False if they may have committed, and the future gets the outcome.
        """
        future = _Pending()
        future.link = self._link
        future.call = call = Call(tasks, wait, options_of(reserve, priority, together, apart), future.deliver)
        self._link.submit(call)
        return future

    def close(self) -> None:
        """Withdraws all pending calls, and fails their futures. Tasks that were placed stay."""
        if is_inherited():
            return
        self._link.close()
        finish(self._link.join())

    def __exit__(self, *_: object) -> None:
        self.close()
