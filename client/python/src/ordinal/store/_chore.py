"""Work that recurs in the background."""

import math
import threading
import time
from collections.abc import Callable
from weakref import WeakMethod

from ._runtime import Runtime, Work

Step = Callable[[], Work[float | None]]
"""Does the work once, and raises no error. It returns the seconds until its next run, or None if nothing is left."""


class Chore:
    """Runs a step whenever it is due. It has a thread or task only while a run is planned.

    `step` and `at_end` are methods of its owner, which it keeps alive only meanwhile. It calls `at_end` when planned
    runs will not happen: it is closed, the program has cancelled its task, or it gets no thread.
    """

    def __init__(self, runtime: Runtime, name: str, step: Step, at_end: Callable[[], None] | None) -> None:
        self._runtime = runtime
        self._name = name
        self._step = WeakMethod(step)
        self._at_end = WeakMethod(at_end) if at_end else None
        self._woken = runtime.flag()
        self._lock = threading.Lock()
        self._due = math.inf
        self._is_running = self._is_closed = False

    def run_within(self, seconds: float) -> None:
        due = time.monotonic() + seconds
        with self._lock:
            if self._is_closed or (self._is_running and self._due <= due):
                return
            self._due, was_running, self._is_running = min(due, self._due), self._is_running, True
        if was_running:
            self._woken.set()
            return
        try:
            self._runtime.spawn(self._name, self._run(self._step()), self._abort)
        except BaseException:
            self._abort()
            raise

    def close(self) -> None:
        with self._lock:
            self._is_closed = True
        self._woken.set()
        self._report_end()

    async def _run(self, step: Step | None) -> None:
        while step and (left := self._seconds_left()) is not None:
            if left > 0:
                await self._runtime.wait(self._woken, left)
            elif (pause := await step()) is not None:
                self.run_within(pause)

    def _abort(self) -> None:
        """The program may still use the client, so the next plan starts a new run."""
        with self._lock:
            self._due, self._is_running = math.inf, False
        self._report_end()

    def _report_end(self) -> None:
        if self._at_end and (at_end := self._at_end()):
            at_end()

    def _seconds_left(self) -> float | None:
        """It returns None, and ends the run, if nothing is planned."""
        self._woken.clear()
        with self._lock:
            if self._is_closed or self._due == math.inf:
                self._is_running = False
                return None
            if (left := self._due - time.monotonic()) <= 0:
                self._due = math.inf
            return left
