"""The same Ordinal, whose jobs a custom scheduler in Python places through the manager."""

import sys
from pathlib import Path

from ordinal_system import Ordinal
from rig import Size

SCHEDULER = "first-fit"
FOLDER = Path(__file__).absolute().parent


class OrdinalWithPython(Ordinal):
    def submit(self, jobs: list[Size]) -> None:
        self._submit(jobs, scheduler=SCHEDULER)

    def schedule(self) -> None:
        """The time includes the start of Python, and its first snapshot."""
        package = FOLDER.parent.parent / "client/python/src"
        command = [sys.executable, "-B", str(FOLDER / "first_fit.py"), f"http://127.0.0.1:{self._port}", self._cluster]
        self._processes.start_other(f"policy-{self._cluster}", ["env", "-i", f"PYTHONPATH={package}", *command])
