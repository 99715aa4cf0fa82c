"""What a placer takes, and what it returns."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, Literal

from .._lease import BaseLease
from .._pools import Demand, Pool, checked_amount
from .._transaction import BaseTransaction, Writes
from .._values import Data, encode
from .._wire import message


class Task:
    """A new row `key` that takes `size` of one machine. Its functions get a machine's key, and must be quick.

    `where` filters the machines, and the lowest `rank` wins. Without one, and among equal ranks, the choice is random.
    The pool that `rank` gets includes the placer's own pending tasks.

    `also` has further demands, such as that for a quota. `on_machine` returns those that depend on the machine, such as
    its GPUs or ports. `value` may be a function too. The guards of `writes` must hold, and its writes commit with the
    placement.
    """

    def __init__(
        self,
        key: Data,
        value: Data | Callable[[bytes], Data],
        size: Mapping[str, int],
        *,
        where: Callable[[bytes], object] | None = None,
        rank: Callable[[bytes, Pool], Any] | None = None,
        also: Iterable[Demand] = (),
        on_machine: Callable[[bytes], Iterable[Demand]] | None = None,
        writes: Writes | None = None,
        lease: BaseLease | int | None = None,
        ttl: float | None = None,
    ) -> None:
        if isinstance(writes, BaseTransaction):
            raise TypeError(f"the writes of {key!r} cannot be a Transaction; build them with Writes()")
        if not hasattr(size, "items"):
            raise TypeError(f"the size of {key!r} is {size!r}; give amounts such as {{'cpu': 2}}")
        Writes().put(key, b"" if callable(value) else value, lease=lease, ttl=ttl)  # It checks these arguments.
        self.key = encode(key)
        self.size = {name: amount for name, each in size.items() if (amount := checked_amount(name, each))}
        self._value = value
        self._where = where
        self._rank = rank
        self._also = tuple(also)
        self._writes = message("Alternative")
        if writes:
            self._writes.CopyFrom(writes._alternative)
        self._lease = lease
        self._ttl = ttl
        self._on_machine = on_machine

    def __repr__(self) -> str:
        return f"Task({self.key!r}, size={self.size})"

    def _allows(self, machine: bytes) -> bool:
        return self._where is None or bool(self._where(machine))

    def _value_on(self, machine: bytes) -> Data:
        return self._value(machine) if callable(self._value) else self._value

    def _local_demands(self, machine: bytes) -> Iterable[Demand]:
        return self._on_machine(machine) if self._on_machine else ()

    def _local_names(self, machine: bytes) -> list[Demand]:
        return [each for each in self._local_demands(machine) if each.is_exclusive]


@dataclass(frozen=True)
class Placement:
    """What became of a task or a gang. It is true if this call has placed it. `str` explains it.

    FULL: it did not fit before the wait was over. NEVER_FITS: it would not fit even if all pools were open and empty,
    which ends a wait at once. EXISTS: a task's row exists already. REFUSED: a guard or one of the writes has failed.

    `placements` has the pools of each task: its machine, then those of `also`, and then those of `on_machine`.
    """

    status: Literal["PLACED", "FULL", "NEVER_FITS", "EXISTS", "REFUSED"]
    text: str
    order: int = 0
    placements: Mapping[bytes, Sequence[bytes]] = field(default_factory=dict)

    @property
    def machine(self) -> bytes | None:
        """The machine of the task, or of a gang's first task."""
        return next((pools[0] for pools in self.placements.values()), None)

    def __bool__(self) -> bool:
        return self.status == "PLACED"

    def __str__(self) -> str:
        return self.text
