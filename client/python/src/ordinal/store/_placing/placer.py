"""The placer of the blocking client."""

import threading
from concurrent.futures import Future
from contextlib import AbstractContextManager

from .._forks import is_inherited
from .._runtime import finish
from .._values import Data
from .rounds import Rounds
from .task import Placement, Task


class Placer(AbstractContextManager["Placer"]):
    """Places tasks on machines, the pools that it watches. It tries again if another scheduler was faster.

    Concurrent calls share transactions. Its own thread runs the functions of tasks and the callbacks of futures, so
    these must not wait for another placement. It needs the rights `subscribe` and `allocate` on the machines, and
    `read` and `write` on the rows of tasks and reservations.
    """

    def __init__(self, rounds: Rounds) -> None:
        self._rounds = rounds

    @property
    def pending(self) -> int:
        """The number of calls that have no result yet. With 65,536, `place` raises `StoreError`."""
        return self._rounds.pending

    def place(self, *tasks: Task, wait: float = 0, reserve: Data | None = None) -> Future[Placement]:
        """Places all tasks in one transaction, or none.

        It chooses their machines in order, by their ranks or else as tightly as it can. It does not try every
        combination, so list the largest task first.

        It waits for capacity for up to `wait` seconds. With the prefix `reserve`, it reserves the machines that are
        closest to fitting, so that no scheduler can overtake the tasks there. It still takes other machines if they
        become free first. A reservation is a row whose key is the prefix followed by the task's key. It also holds the
        task's further demands, and ends about 10 s after the death of this program.

        The future fails with a `StoreError` if the store does not answer or accept the transaction. It is safe to
        repeat the call, because a task is placed only if its row does not exist.

        Cancelling the future withdraws the call and its reservation. If the tasks were being placed at that moment,
        the placer deletes their rows again. It cannot undo further `writes`, so `cancel` then returns False.
        """
        return self._rounds.submit(tasks, wait, reserve)

    def close(self) -> None:
        """Withdraws all pending calls, and fails their futures. Tasks that were placed stay."""
        if is_inherited():
            return
        self._rounds.stop()
        if threading.current_thread() is not self._rounds.thread:
            finish(self._rounds.join())

    def __exit__(self, *_: object) -> None:
        self.close()
