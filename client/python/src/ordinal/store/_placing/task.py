"""What a placer takes, and what it returns."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from functools import lru_cache
from typing import Any, Literal

from .._lease import BaseLease
from .._pools import Demand, Pool, checked_amount, write_amounts
from .._transaction import BaseTransaction, Writes, write_demand, write_put
from .._values import Data, encode
from .._wire import Message, message


@dataclass(frozen=True, slots=True)
class Template:
    """A task's value in which the placer replaces `{machine}`, `{name}` and `{label:NAME}`.

    They stand for the machine's key, the rest of that key after the placer's prefix, and the value of its label.
    `{{` stands for `{`, and so does a `{` before anything but a lowercase letter.
    """

    text: Data


class Devices:
    """Takes `amounts` from each of `count` pools under a prefix that depends on the machine, such as "gpu/{name}/".

    The prefix is written like a `Template`. Unless it ends with "/", it is the key of one pool.
    """

    def __init__(self, prefix: Data, amounts: Mapping[str, int], *, count: int = 1) -> None:
        if count < 1:
            raise ValueError(f"the count of {prefix!r} is {count}; give 1 or more")
        distinct = count if count > 1 else None
        self._demand = message("Demand", amounts=write_amounts(amounts), pools=[encode(prefix)], distinct=distinct)


class Names:
    """Takes the first `count` exclusive names that are free, such as "port/{name}/80". Each is like a `Template`."""

    def __init__(self, names: Sequence[Data], *, count: int = 1) -> None:
        self._demand = write_demand(Demand.exclusive(names).distinct(count))


@lru_cache(maxsize=1024)
def _needs(size: tuple[tuple[str, int], ...], selector: str, strategy: str, by: str, over: str) -> Message:
    """Tasks share the result, so nobody may change it."""
    if strategy not in ("random", "pack", "spread"):
        raise ValueError(f"the strategy is {strategy!r}; give 'random', 'pack' or 'spread'")
    if by and strategy == "random":
        raise ValueError(f"by={by!r} has no effect on a random choice; give the strategy 'pack' or 'spread'")
    if over and strategy != "spread":
        raise ValueError(f"over={over!r} has no effect on the strategy {strategy!r}; give the strategy 'spread'")
    return message(
        "Needs",
        size=write_amounts(dict(size)),
        selector=selector or None,
        strategy=strategy.upper(),
        dimension=by or None,
        over=over or None,
    )


class Task:
    """A new row `key` that takes `size` of one machine.

    `selector` chooses machines by their labels, as in "zone=a|b,gpu,!spot,tier!=test". `machines` names the only ones
    that are allowed. Among those that fit, "pack" takes the fullest and "spread" the emptiest, by the free amount of
    the dimension `by`, or else by the mean free share. With `over`, "spread" first takes the value of that label whose
    machines have the fewest allocations.

    `also` has further demands, such as that for a quota. `on_machine` has those that depend on the machine. With the
    template `under`, such as "run/{name}/", the row's key is that prefix followed by `key`, and the row holds `key` as
    an exclusive name. The guards of `writes` must hold, and its writes commit with the placement.

    `where` and `rank` are your own filter and ranking. They get a machine's key, and visit every machine, so they are
    slow on a large cluster. They run when the call is made, and `where` again for each machine that is added while it
    waits. The 16 lowest ranks that fit then are tried before the strategy. Their pools include pending ranked tasks.
    """

    def __init__(
        self,
        key: Data,
        value: Data | Template,
        size: Mapping[str, int],
        *,
        selector: str = "",
        machines: Iterable[Data] | None = None,
        strategy: Literal["random", "pack", "spread"] = "random",
        by: str = "",
        over: str = "",
        also: Iterable[Demand] = (),
        on_machine: Iterable[Devices | Names] | None = None,
        under: Data | None = None,
        writes: Writes | None = None,
        lease: BaseLease | int | None = None,
        ttl: float | None = None,
        where: Callable[[bytes], object] | None = None,
        rank: Callable[[bytes, Pool], Any] | None = None,
    ) -> None:
        if callable(value):
            raise TypeError(f"the value of {key!r} is a function; give a template such as Template('on {{name}}')")
        if not hasattr(size, "items"):
            raise TypeError(f"the size of {key!r} is {size!r}; give amounts such as {{'cpu': 2}}")
        if isinstance(machines, Data):
            raise TypeError(f"the machines of {key!r} are {machines!r}; give a list of keys")
        if not isinstance(selector, str):
            raise TypeError(f"the selector of {key!r} is {selector!r}; give a text such as 'zone=a,gpu'")
        if isinstance(also, Demand):
            raise TypeError(f"also of {key!r} is one demand; give a list of them")
        self.key = encode(key)
        self.size = {name: amount for name, each in size.items() if (amount := checked_amount(name, each))}
        self._machines = None if machines is None else tuple(dict.fromkeys(map(encode, machines)))
        self._where = where
        self._rank = rank
        self._has_operations = False
        self._message = task = message(
            "PlaceTask",
            key=self.key,
            value=encode(value.text if isinstance(value, Template) else value),
            needs=_needs(tuple(self.size.items()), selector, strategy, by, over),
        )
        if isinstance(value, Template):
            task.value_is_template = True
        if under:
            task.row_prefix = encode(under)
        if also:
            task.needs.also.extend(map(write_demand, also))
        if on_machine is not None:
            self._add_local_demands(on_machine)
        if writes is not None:
            self._add_writes(writes)
        if lease is not None or ttl is not None:
            put = write_put(key, b"", lease, ttl)
            tenure = "lease" if ttl is None else "ttl_millis"
            setattr(task, tenure, getattr(put, tenure))

    def __repr__(self) -> str:
        return f"Task({self.key!r}, size={self.size})"

    def _add_local_demands(self, demands: Iterable[Devices | Names]) -> None:
        for each in demands if isinstance(demands, Iterable) else [None]:
            if not isinstance(each, Devices | Names):
                raise TypeError(
                    f"on_machine of {self.key!r} is {demands!r}; give a list such as "
                    "[Devices('gpu/{name}/', {'shares': 1000}), Names(['port/{name}/80'])]"
                )
            self._message.needs.on_machine.append(each._demand)

    def _add_writes(self, writes: Writes) -> None:
        if isinstance(writes, BaseTransaction):
            raise TypeError(f"the writes of {self.key!r} cannot be a Transaction; build them with Writes()")
        self._message.writes.CopyFrom(writes._alternative)
        self._has_operations = bool(writes._alternative.operations)


@dataclass(frozen=True)
class Placement:
    """What became of a task or a gang. It is true if this call has placed it. `str` explains it.

    FULL: it did not fit before the wait was over. NEVER_FITS: it would not fit even if all pools were open and empty.
    EXISTS: a task's key exists already. REFUSED: a guard or one of the writes has failed. The last three end a wait.

    `placements` and `rows` have the tasks' keys. The first gives a task's pools: its machine, those of `also`, those of
    `on_machine`, and with `under` its key. The second gives the key of its row.
    """

    status: Literal["PLACED", "FULL", "NEVER_FITS", "EXISTS", "REFUSED"]
    text: str
    order: int = 0
    placements: Mapping[bytes, Sequence[bytes]] = field(default_factory=dict)
    rows: Mapping[bytes, bytes] = field(default_factory=dict)

    @property
    def machine(self) -> bytes | None:
        """The machine of the task, or of a gang's first task."""
        return next((pools[0] for pools in self.placements.values()), None)

    @property
    def row(self) -> bytes | None:
        """The key of the row of the task, or of a gang's first task."""
        return next(iter(self.rows.values()), None)

    def __bool__(self) -> bool:
        return self.status == "PLACED"

    def __str__(self) -> str:
        return self.text
