"""One call of a placer: its arguments, how far it has come, and the meaning of its answer."""

import time
from collections.abc import Callable, Sequence
from typing import Any

from .._errors import DeniedError, OutcomeUnknownError, StoreError
from .._values import Data, encode, text_of
from .._wire import Message, message_type
from .task import Placement, Task

WAIT_SECONDS_MAX = 366 * 86_400

_STATUSES: dict[int, Any] = {number: name for name, number in message_type("PlaceAnswer").Status.items()}
_ERRORS = {
    "INVALID": (StoreError, "MALFORMED"),
    "DENIED": (DeniedError, "DENIED"),
    "OVERLOADED": (StoreError, "OVERLOADED"),
}

Outcome = Placement | Exception | None
"""None: the call was withdrawn, and has left nothing behind."""


def options_of(reserve: Data | None, priority: int, together: str | bool, apart: str | bool) -> dict[str, object]:
    """Returns the fields of a `PlaceCall` that differ from their defaults."""
    options: dict[str, object] = {}
    if reserve is not None:
        options["reservation_prefix"] = encode(reserve)
    if not isinstance(priority, int) or not -(2**31) <= priority < 2**31:
        raise ValueError(f"the priority is {priority!r}; give a whole number from -2**31 to 2**31 - 1")
    if priority:
        options["priority"] = int(priority)
    if together is not False and apart is not False:
        raise ValueError(f"the gang is both together={together!r} and apart={apart!r}; give only one")
    for name, label in ("together", together), ("apart", apart):
        if not isinstance(label, str | bool):
            raise TypeError(f"{name} is {label!r}; give the name of a label, or True for the machine itself")
        if label is not False:
            options[name] = "" if label is True else label
    return options


def _check(tasks: Sequence[Task], wait: float, reserve: object) -> None:
    for task in tasks:
        if not isinstance(task, Task):
            raise TypeError(f"the tasks are {tasks!r}; give each Task as an argument, as in place(*gang)")
        if reserve and not (task.size or task._message.needs.also or task._message.needs.on_machine):
            raise ValueError(f"{task!r} takes nothing, so it cannot reserve; give it a size")
    if len(tasks) != 1 and (not tasks or len({task.key for task in tasks}) < len(tasks)):
        raise ValueError(f"the tasks are {tasks!r}; give at least one, and a different key for each")
    if not 0 <= wait <= WAIT_SECONDS_MAX:
        raise ValueError(f"the wait is {wait}; give seconds from 0 to a year")
    if reserve is not None and not (reserve and wait):
        raise ValueError(f"cannot reserve under {reserve!r} for {wait} s; give a prefix, and a wait above 0")


class Call:
    """`Calls` guards its state."""

    id = 0
    turn: int | None = None
    # The key of a withdrawn call whose last answer it waits for.
    behind: bytes | None = None
    is_sent = False
    is_over = False
    is_withdrawn = False
    # Why it was withdrawn; None: its caller has cancelled it.
    cause: Exception | None = None
    # The answer PLACED. While the call is not over, that placement is being undone.
    placed: Message | None = None
    # For each task, the machines to try first. It is empty for a call without functions.
    preferred: Sequence[Sequence[bytes]] = ()

    def __init__(
        self, tasks: Sequence[Task], wait: float, options: dict[str, object], deliver: Callable[[Outcome], None]
    ) -> None:
        _check(tasks, wait, options.get("reservation_prefix"))
        self.tasks = tasks
        self.options = options
        self.began = time.monotonic()
        self.deadline = self.began + wait
        self.deliver = deliver
        # For each task, the machines that it allows; None: all.
        self.allowed = [task._machines for task in tasks]

    @property
    def has_functions(self) -> bool:
        return any(task._where or task._rank for task in self.tasks)

    @property
    def can_be_undone(self) -> bool:
        return not any(task._has_operations for task in self.tasks)

    @property
    def is_cancelled(self) -> bool:
        return self.is_withdrawn and self.cause is None

    @property
    def name(self) -> str:
        return text_of(self.tasks[0].key)

    def outcome_of(self, answer: Message) -> Outcome:
        status = _STATUSES.get(answer.status)
        if status == "PLACED":
            return self._placement(answer)
        if status in ("EXISTS", "FULL", "NEVER_FITS", "REFUSED"):
            return Placement(status, answer.text)
        if status == "WITHDRAWN":
            return self.cause if self.is_withdrawn else StoreError(answer.text)
        kind, reason = _ERRORS.get(status or "", (OutcomeUnknownError, ""))
        return kind(answer.text, reason)

    def _placement(self, answer: Message) -> Placement:
        placements, rows, texts = {}, {}, []
        for task, placed in zip(self.tasks, answer.placements, strict=True):
            placements[task.key] = pools = placed.pools[:]
            rows[task.key] = placed.key
            texts.append(task.key + b" on " + pools[0])
        return Placement("PLACED", text_of(b"placed " + b", ".join(texts)), answer.order, placements, rows)
