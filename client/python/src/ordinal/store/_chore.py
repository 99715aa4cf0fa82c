"""Work that recurs in the background."""

import math
import threading
import time
from collections.abc import Callable

from ._runtime import Runtime, Work

Step = Callable[[], Work[float | None]]
"""Does the work once, and raises no error. It returns the seconds until its next run, or None if nothing is left."""


class Chore:
    """Runs a step whenever it is due. It has a thread or task only while a run is planned."""

    def __init__(self, runtime: Runtime, name: str, step: Step) -> None:
        self._runtime = runtime
        self._name = name
        self._step = step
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
        else:
            self._runtime.spawn(self._name, self._run())

    def close(self) -> None:
        with self._lock:
            self._is_closed = True
        self._woken.set()

    async def _run(self) -> None:
        try:
            while (left := self._seconds_left()) is not None:
                if left > 0:
                    await self._runtime.wait(self._woken, left)
                elif (pause := await self._step()) is not None:
                    self.run_within(pause)
        except BaseException:
            self._is_running = False  # The program has cancelled all tasks, and may still use the client.
            raise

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
