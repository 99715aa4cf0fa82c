"""Resource pools, and the text form of their amounts."""

import operator
import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Self

_NAME = re.compile(r"[A-Za-z0-9._/-]{1,63}")
_DIMENSION = re.compile(r"(\S+)=(\d+)/(\d+)")
_EXCEEDED_CAPACITY = re.compile(r" capacity:(\S+):(\d+)")
_RESERVED = re.compile(r" reserved:(\S+):(\d+)")
_LABEL = re.compile(r" label:(\S+):(\S+)")


class Amounts(dict[str, int]):
    """An amount for each dimension. Looking up any other dimension gives 0."""

    __slots__ = ()

    def __missing__(self, dimension: str) -> int:
        return 0


@dataclass(frozen=True, slots=True)
class Demand:
    """Requests `amounts` from the first of `pools` with enough free capacity."""

    amounts: Mapping[str, int]
    pools: Sequence[bytes | str]
    count: int = 1
    is_forced: bool = False
    is_reserving: bool = False
    is_exclusive: bool = False

    def __post_init__(self) -> None:
        if isinstance(self.pools, bytes | str):
            raise TypeError(f"the pools are {self.pools!r}; give a list of keys")
        if not self.pools:
            raise ValueError(f"the demand for {self.amounts} names no pool; it needs at least one")
        if not 1 <= self.count <= len(self.pools):
            raise ValueError(f"the count is {self.count}; give 1 to {len(self.pools)}, the number of candidates")
        if self.is_forced + self.is_reserving + self.is_exclusive > 1:
            raise ValueError(f"the demand for {self.pools} can be only one of forced, reserving and exclusive")
        if self.is_reserving and not any(self.amounts.values()):
            raise ValueError(f"the reservation in {self.pools} has no amounts; name at least one")

    @classmethod
    def exclusive(cls, names: Sequence[bytes | str]) -> Self:
        """Requests the first of `names` whose key does not exist. The key then exists until the row frees it."""
        return cls({}, names, is_exclusive=True)

    def distinct(self, count: int) -> Self:
        """Returns a demand that takes the amounts from each of `count` different candidates."""
        return replace(self, count=count)

    def forced(self) -> Self:
        """Returns a demand that charges a full or closed pool if no candidate fits. It needs the right `write`."""
        return replace(self, is_forced=True)

    def reserving(self) -> Self:
        """Returns a demand whose amounts count as used at once, even beyond the capacity, so nothing can overtake it.

        The row needs a lease or a time to live. Replace it with an ordinary demand when `Pool.is_reservation_free`.
        """
        return replace(self, is_reserving=True)


@dataclass(frozen=True, slots=True)
class Allocation:
    """What a row holds of a pool, until the row is deleted or allocates again.

    `kind` is ORDINARY, RESERVATION or NAME.
    """

    pool: bytes
    amounts: Mapping[str, int] = field(hash=False)
    kind: str = "ORDINARY"


@dataclass(frozen=True, slots=True)
class Pool:
    """A resource pool. `used` is the sum of its allocations. A dimension that it lacks reads as 0.

    `reserved` is the part of `used` that is a reservation. With `is_name`, it is an exclusive name that a row holds.
    """

    capacity: Mapping[str, int]
    used: Mapping[str, int]
    allocations: int
    is_closed: bool
    reserved: Mapping[str, int] = field(default_factory=Amounts)
    is_name: bool = False
    labels: Mapping[str, str] = field(default_factory=dict)

    @property
    def free(self) -> dict[str, int]:
        return Amounts({name: max(0, amount - self.used[name]) for name, amount in self.capacity.items()})

    @property
    def is_overcommitted(self) -> bool:
        """Whether its use, without a reservation, exceeds its capacity in any dimension."""
        return any(self.used[name] - self.reserved.get(name, 0) > amount for name, amount in self.capacity.items())

    @property
    def is_reserved(self) -> bool:
        return bool(self.reserved)

    @property
    def is_reservation_free(self) -> bool:
        """Whether it has a reservation, and its other allocations have left that much capacity free."""
        return self.is_reserved and all(self.used[name] <= self.capacity[name] for name in self.reserved)

    def fits(self, amounts: Mapping[str, int]) -> bool:
        """Whether it is open, and has these amounts free."""
        for name, amount in amounts.items():
            if amount > 0 and amount > self.capacity.get(name, 0) - self.used.get(name, 0):
                return False
        return not self.is_closed


@dataclass(frozen=True, slots=True)
class PoolChanges:
    """The new state of some pools, or None for a deleted one. If it `is_first`, there are no other pools."""

    pools: Mapping[bytes, Pool | None]
    is_first: bool


def write_amounts(amounts: Mapping[str, int]) -> str:
    return " ".join(f"{name}={checked_amount(name, amount):d}" for name, amount in sorted(amounts.items()))


def checked_amount(name: str, amount: int) -> int:
    if not _NAME.fullmatch(name):
        raise ValueError(f"a dimension is named {name!r}; use 1 to 63 ASCII letters, digits or ._/-")
    if not hasattr(amount, "__index__") or not 0 <= amount < 2**63:
        raise ValueError(f"the amount of {name} is {amount!r}; give a whole number from 0 to 2**63 - 1")
    return int(operator.index(amount))


def checked_label(text: str) -> str:
    if not (isinstance(text, str) and _NAME.fullmatch(text)):
        raise ValueError(f"a label has the name or value {text!r}; use 1 to 63 ASCII letters, digits or ._/-")
    return text


def read_amounts(text: str) -> dict[str, int]:
    return Amounts({name: int(amount) for name, amount in (term.split("=") for term in text.split())})


def read_pool(text: str) -> Pool:
    dimensions = _DIMENSION.findall(text)
    exceeded = dict(_EXCEEDED_CAPACITY.findall(text))
    return Pool(
        capacity=Amounts({name: int(exceeded.get(name, capacity)) for name, _, capacity in dimensions}),
        used=Amounts({name: int(used) for name, used, _ in dimensions}),
        allocations=int(text.rpartition("=")[2].split()[0]),
        is_closed=text.endswith(" closed"),
        reserved=Amounts({name: int(amount) for name, amount in _RESERVED.findall(text)}),
        is_name=text.endswith(" exclusive closed"),
        labels=dict(_LABEL.findall(text)),
    )
