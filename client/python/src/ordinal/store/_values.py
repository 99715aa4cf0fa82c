"""Keys, rows, records and outcomes."""

import math
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import UTC, datetime

from ._pools import Allocation, Pool, read_amounts, read_pool
from ._wire import Message

Data = bytes | str
"""A key or a value. Text is stored as UTF-8."""


def encode(data: Data) -> bytes:
    if not isinstance(data, Data):
        raise TypeError(f"{data!r} is no key or value; give bytes or str")
    return data.encode() if isinstance(data, str) else data


def text_of(key: Data) -> str:
    """Returns a key for a message."""
    return encode(key).decode(errors="backslashreplace")


def millis(seconds: float) -> int:
    if not 0 < seconds < math.inf:
        raise ValueError(f"the time is {seconds}; give seconds above 0")
    return math.ceil(seconds * 1000)


@dataclass(frozen=True, slots=True)
class Range:
    """The keys from `start` up to but not including `end`. An empty `end` is no limit."""

    start: bytes
    end: bytes

    @staticmethod
    def of(keys: "Range | Data") -> "Range":
        """Returns the range of a prefix. A range stays as it is."""
        if isinstance(keys, Range):
            return keys
        stem = encode(keys).rstrip(b"\xff")
        return Range(encode(keys) or b"\0", stem[:-1] + bytes([stem[-1] + 1]) if stem else b"")

    def __contains__(self, key: bytes) -> bool:
        return self.start <= key and (not self.end or key < self.end)

    def covers(self, other: "Range") -> bool:
        return self.start <= other.start and (not self.end or b"" < other.end <= self.end)


@dataclass(frozen=True, slots=True)
class Counter:
    """A number that the store keeps from `low` through `high`."""

    value: int
    low: int
    high: int


@dataclass(frozen=True, slots=True)
class Row:
    """A key, its content, and the order ID of its last change.

    The content of a pool is its text. With `keys_only`, any other content is empty, and `has_content` is false.
    `lease` is the ID of its lease. It is None for a permanent row, and for one with a time to live.
    `deadline` is when its time to live ends. This is a replica's estimate, which varies by about a second between
    reads. An outage of the store postpones the real end. These two do not count for equality.
    """

    key: bytes
    content: bytes | Counter
    modified_at: int
    allocations: tuple[Allocation, ...] = ()
    is_pool: bool = False
    has_content: bool = True
    lease: int | None = field(default=None, compare=False)
    deadline: datetime | None = field(default=None, compare=False)

    @property
    def value(self) -> bytes:
        self._require_content()
        if isinstance(self.content, Counter):
            raise TypeError(f"{self.key!r} is a counter; use row.counter")
        return self.content

    @property
    def text(self) -> str:
        return self.value.decode()

    @property
    def counter(self) -> Counter:
        self._require_content()
        if not isinstance(self.content, Counter):
            raise TypeError(f"{self.key!r} is no counter; use row.value")
        return self.content

    @property
    def pool(self) -> Pool:
        if not self.is_pool:
            raise TypeError(f"{self.key!r} is not a pool; check row.is_pool first")
        return read_pool(self.text)

    def _require_content(self) -> None:
        if not self.has_content:
            raise ValueError(f"keys_only has left out the content of {self.key!r}; read it from a snapshot")


@dataclass(frozen=True, slots=True)
class Record:
    """A committed transaction. `changes` has the new row of each key, or None if it was deleted."""

    order: int
    changes: Mapping[bytes, Row | None]
    labels: Mapping[str, str]


@dataclass(frozen=True, slots=True)
class UnmetDemand:
    """A demand that too few candidates could meet. `demand` and `alternative` are indexes, from 0.

    `exhausted`, `closed` and `missing` count the candidates, over all alternatives that failed on a demand. `taken` is
    how much of the exhausted dimension the transaction itself had already taken.

    Of the exhausted candidates, `too_small` would not fit even if they were empty, and `reserved` others have a
    reservation. `needed` and `capacity` are those of the refusal's pool and dimension. These four do not count for
    equality.
    """

    row: bytes
    demand: int
    alternative: int
    exhausted: int
    closed: int
    missing: int
    taken: int
    too_small: int = field(default=0, compare=False)
    reserved: int = field(default=0, compare=False)
    needed: int = field(default=0, compare=False)
    capacity: int = field(default=0, compare=False)

    @property
    def never_fits(self) -> bool:
        """Whether every candidate is missing or too small, so that waiting does not help."""
        return not self.closed and self.exhausted == self.too_small


@dataclass(frozen=True, slots=True)
class Refusal:
    """A check that has failed. `kind` is a name of `Refusal.Kind` in transaction.proto, such as WRITE or BOUND.

    For a pool it is a name of `PoolProblem`, such as POOL_EXHAUSTED. `dimension` then says what falls short.
    `text` is the store's explanation. `present` is the counter's value, or the number that `PoolProblem` describes.
    For POOL_IN_USE, `holders` has up to three of the rows. For LEASE_ENDED and LEASE_FULL, `lease` is its ID.
    Only the first four fields count for equality.
    """

    kind: str
    key: bytes
    shortfall: int
    dimension: str = ""
    present: int = field(default=0, compare=False)
    unmet_demand: UnmetDemand | None = field(default=None, compare=False)
    holders: tuple[bytes, ...] = field(default=(), compare=False)
    text: str = field(default="", compare=False)
    lease: int = field(default=0, compare=False)


@dataclass(frozen=True, slots=True)
class Committed:
    """A transaction's order ID, and the results of its calls of `one_of`, by their number from 0.

    `choices` has the index of the alternative that a call has taken. With `at_least`, `refusals` has the other calls.
    `placements` has the pool of each allocation, by the key of its row.
    """

    order: int
    choices: Mapping[int, int] = field(default_factory=dict)
    refusals: Mapping[int, Refusal] = field(default_factory=dict)
    placements: Mapping[bytes, Sequence[bytes]] = field(default_factory=dict)

    def pool_of(self, key: Data) -> bytes | None:
        """Returns the pool of a row's first demand, or None if this transaction gave it none."""
        return next(iter(self.placements.get(encode(key), ())), None)


def read_row(row: Message, modified_at: int) -> Row:
    if row.HasField("counter"):
        return Row(row.key, Counter(row.counter.value, row.counter.low, row.counter.high), modified_at)
    allocations = tuple(map(_read_allocation, row.allocations))
    lease = row.lease if row.lease > 0 else None
    deadline = datetime.fromtimestamp(row.deadline_millis / 1000, UTC) if row.deadline_millis else None
    return Row(row.key, row.value, modified_at, allocations, row.is_pool, row.HasField("value"), lease, deadline)


def _read_allocation(allocation: Message) -> Allocation:
    return Allocation(allocation.pool, read_amounts(allocation.amounts), _name_of(allocation, "kind"))


def _name_of(message: Message, field: str) -> str:
    kind = message.DESCRIPTOR.fields_by_name[field].enum_type.values_by_number.get(getattr(message, field))
    return str(kind.name) if kind else "KIND_UNSPECIFIED"


def read_record(record: Message) -> Record:
    changes = {each.key: None if each.HasField("deleted") else read_row(each, record.order) for each in record.effects}
    return Record(record.order, changes, {label.name: label.value for label in record.labels})


def read_refusal(refusal: Message) -> Refusal:
    return Refusal(
        _name_of(refusal, "pool_problem" if refusal.pool_problem else "kind"),
        refusal.key,
        refusal.shortfall,
        refusal.dimension,
        refusal.present,
        _read_unmet(refusal.unmet) if refusal.HasField("unmet") else None,
        tuple(refusal.holders),
        refusal.text,
        refusal.lease,
    )


def _read_unmet(unmet: Message) -> UnmetDemand:
    counts = unmet.exhausted, unmet.closed, unmet.missing, unmet.taken, unmet.too_small, unmet.reserved
    return UnmetDemand(unmet.row, unmet.demand, unmet.alternative, *counts, unmet.lack.needed, unmet.lack.capacity)
