"""Builds transactions."""

import inspect
from abc import abstractmethod
from collections.abc import Callable, Iterable, Iterator, Mapping
from functools import partial
from typing import Self, TypeVar

from ._lease import BaseLease
from ._pools import Demand, checked_amount, write_amounts
from ._values import Committed, Data, Range, Row, encode, millis, read_refusal
from ._view import Position, View
from ._wire import Message, message

INT64_MAX = 2**63 - 1

T = TypeVar("T")


def _id_of(lease: BaseLease | int) -> int:
    return lease if isinstance(lease, int) else lease.id


def _put(key: Data, value: Data, lease: BaseLease | int | None, ttl: float | None) -> Message:
    if lease is not None and ttl is not None:
        raise ValueError(f"{key!r} has both a lease and a ttl; leave one out")
    put = message("Put", value=encode(value))
    if lease is not None:
        put.lease = _id_of(lease)
    if ttl is not None:
        put.ttl_millis = millis(ttl)
    return put


def _demand(demand: Demand) -> Message:
    """Leaves out options that have their default, because older stores refuse unknown fields."""
    return message(
        "Demand",
        amounts=write_amounts(demand.amounts),
        pools=list(map(encode, demand.pools)),
        forced=demand.is_forced or None,
        distinct=demand.count if demand.count > 1 else None,
        reserving=demand.is_reserving or None,
        exclusive=demand.is_exclusive or None,
    )


def _unless_deleted(deleted_holders: Iterable[tuple[bytes, Range]], row: Row) -> Row:
    if any(each.pool == pool and row.key in rows for pool, rows in deleted_holders for each in row.allocations):
        raise ValueError(f"the transaction has deleted {row.key!r}, and would read its old state; read it first")
    return row


class Writes:
    """Guards, and the writes that take effect together if they hold. Guards see the state before these writes."""

    def __init__(self) -> None:
        self._alternative = message("Alternative")
        self._written_keys: set[bytes] = set()
        self._written_ranges: list[Range] = []
        self._deleted_holders: list[tuple[bytes, Range]] = []
        # The written keys, and the pools that the store may choose.
        self._affected_keys: set[bytes] = set()
        self._is_closed = False

    def put(self, key: Data, value: Data, *, lease: BaseLease | int | None = None, ttl: float | None = None) -> Self:
        """Sets a value. The key is deleted when `lease` ends, or after `ttl` seconds."""
        return self._write(key, put=_put(key, value, lease, ttl))

    def allocate(
        self, key: Data, value: Data, *demands: Demand, lease: BaseLease | int | None = None, ttl: float | None = None
    ) -> Self:
        """Puts a value, frees the allocations that its key had, and makes one for each demand.

        Like a put, it replaces the row's lease or time to live. A later put keeps the allocations, and whatever deletes
        the row frees them.
        """
        return self._write(key, allocate={"put": _put(key, value, lease, ttl), "demands": self._demands(demands)})

    def reallocate(self, key: Data, *demands: Demand, replacing: Range | Data | None = None) -> Self:
        """Replaces the allocations of a row, and keeps its value, lease and deadline. A missing row is refused.

        With `replacing`, it frees only the allocations from the pools of that range or prefix. The others follow the
        new ones, and need no right. All candidates must be in that range.
        """
        reallocate = message("Reallocate", demands=self._demands(demands))
        if replacing is not None:
            pools = Range.of(replacing)
            reallocate.replaced.start, reallocate.replaced.end = pools.start, pools.end
        return self._write(key, reallocate=reallocate)

    def update(self, key: Data, value: Data) -> Self:
        """Replaces the value of a row, and keeps its lease, deadline and allocations. A missing row is refused."""
        return self._write(key, update_value={"value": encode(value)})

    def create_pool(self, key: Data, capacity: Mapping[str, int]) -> Self:
        """Creates an open resource pool. It is refused if the key exists."""
        return self._write(key, create_pool={"capacity": write_amounts(capacity)})

    def resize_pool(self, key: Data, capacity: Mapping[str, int]) -> Self:
        """Replaces the capacity in all dimensions. It is refused below the pool's use."""
        return self._write(key, change_pool={"capacity": write_amounts(capacity)})

    def set_capacity(self, pool: Data, dimension: str, capacity: int) -> Self:
        """Sets the capacity in one dimension, even below its use. Existing allocations stay."""
        return self._write(pool, set_capacity={"dimension": dimension, "capacity": checked_amount(dimension, capacity)})

    def close_pool(self, key: Data) -> Self:
        """Makes a pool refuse new allocations. Existing allocations stay."""
        return self._write(key, change_pool={"closed": True})

    def open_pool(self, key: Data) -> Self:
        return self._write(key, change_pool={"closed": False})

    def delete(self, key: Data) -> Self:
        return self._write(key, delete={})

    def delete_range(self, keys: Range | Data) -> Self:
        """Deletes all keys of a range or prefix."""
        range = Range.of(keys)
        self._written_ranges.append(range)
        return self._write(range.start, delete_range={"end": range.end})

    def delete_holders(self, pool: Data, rows: Range | Data) -> Self:
        """Deletes the rows of a range or prefix that hold an allocation of `pool`. It never conflicts."""
        range = Range.of(rows)
        self._deleted_holders.append((encode(pool), range))
        return self._write(pool, delete_holders={"start": range.start, "end": range.end})

    def create_counter(self, key: Data, value: int = 0, *, low: int = -INT64_MAX - 1, high: int = INT64_MAX) -> Self:
        """Creates a counter. It is refused if the key exists."""
        return self._write(key, create_counter={"initial": value, "low": low, "high": high})

    def set_bounds(self, key: Data, low: int, high: int) -> Self:
        return self._write(key, set_bounds={"low": low, "high": high})

    def add(self, key: Data, delta: int) -> Self:
        """Changes a counter. Additions do not conflict, and are refused only at a bound."""
        return self._write(key, add={"delta": delta})

    def claim(self, key: Data, delta: int, lease: BaseLease | int) -> Self:
        """Changes a counter until the lease ends."""
        return self._write(key, claim={"delta": delta, "lease": _id_of(lease)})

    def require_exists(self, key: Data) -> Self:
        return self._require(key=encode(key), exists=True)

    def require_absent(self, key: Data) -> Self:
        return self._require(key=encode(key), exists=False)

    def require_value(self, key: Data, value: Data) -> Self:
        return self._require(key=encode(key), value_equals=encode(value))

    def require_at_least(self, key: Data, value: int) -> Self:
        return self._require(key=encode(key), counter_at_least=value)

    def require_at_most(self, key: Data, value: int) -> Self:
        return self._require(key=encode(key), counter_at_most=value)

    def require_lease(self, lease: BaseLease | int) -> Self:
        """Requires that the lease has not ended. That fences a holder who was paused."""
        return self._require(lease_alive=_id_of(lease))

    def _demands(self, demands: tuple[Demand, ...]) -> list[Message]:
        for each in demands:
            self._affected_keys.update(map(encode, each.pools))
            if each.count == len(each.pools):  # The store has no choice.
                self._written_keys.update(map(encode, each.pools))
        return list(map(_demand, demands))

    def _write(self, key: Data, **operation: object) -> Self:
        self._require_open()
        # The read set lists every read, so no write needs to count as one.
        self._alternative.operations.add(key=encode(key), blind=True, **operation)
        self._written_keys.add(encode(key))
        self._affected_keys.add(encode(key))
        return self

    def _require(self, **guard: object) -> Self:
        self._require_open()
        self._alternative.guards.add(**guard)
        return self

    def _require_open(self) -> None:
        if self._is_closed:
            raise ValueError("the body of this transaction has returned, so nothing more commits; write in the body")


class BaseTransaction(Writes):
    """The writes, alternatives and labels of a transaction, and the keys that it has read."""

    def __init__(self, at_least: int | None) -> None:
        super().__init__()
        self._at_least = at_least
        self._read_keys: set[bytes] = set()
        self._read_ranges: set[Range] = set()
        self._choices: list[Message] = []
        self._labels: dict[str, str] = {}

    @property
    @abstractmethod
    def position(self) -> Position: ...

    @property
    def is_read_only(self) -> bool:
        return not (self._alternative.guards or self._alternative.operations or self._choices)

    def one_of(self, *alternatives: Writes) -> Self:
        """Takes the first alternative whose guards and bounds hold, after the transaction's own writes."""
        self._require_open()
        if any(isinstance(each, BaseTransaction) for each in alternatives):
            raise TypeError("an alternative cannot be a Transaction; build it with Writes()")
        self._choices.append(message("Group", alternatives=[each._alternative for each in alternatives]))
        for each in alternatives:
            self._written_keys |= each._written_keys
            self._written_ranges += each._written_ranges
            self._deleted_holders += each._deleted_holders
            self._affected_keys |= each._affected_keys
        return self

    def label(self, name: str, value: str) -> Self:
        """Adds metadata to its record."""
        self._require_open()
        self._labels[name] = value
        return self

    @property
    def _has_read(self) -> bool:
        return bool(self._read_keys or self._read_ranges)

    def _note_keys(self, keys: Iterable[Data]) -> set[bytes]:
        wanted = set(map(encode, keys))
        self._require_unwritten(wanted)
        self._read_keys |= wanted
        return wanted

    def _note_range(self, keys: Range | Data) -> Range:
        range = Range.of(keys)
        self._require_unwritten([range.start, *(key for key in self._written_keys if key in range)])
        self._read_ranges.add(range)
        return range

    def _row_check(self) -> Callable[[Row], Row]:
        """Returns a function that refuses the rows that the transaction has deleted so far."""
        return partial(_unless_deleted, tuple(self._deleted_holders))

    def _require_unwritten(self, keys: Iterable[bytes]) -> None:
        for key in keys:
            if key in self._written_keys or any(key in range for range in self._written_ranges):
                raise ValueError(f"the transaction has written {key!r}, and would read its old state; read it first")


class Transaction(BaseTransaction, View):
    """Records its reads from `view`, and buffers its writes. It commits only if nothing that it has read has changed.

    It cannot read a key that it has written. One of several candidate pools reads as it was before the transaction.
    With `at_least`, it consists of calls of `one_of`, and commits if at least that number succeed.
    """

    def __init__(self, view: View | None = None, *, at_least: int | None = None) -> None:
        super().__init__(at_least)
        self._view = view

    @property
    def position(self) -> Position:
        return self._source.position

    def get_all(self, keys: Iterable[Data]) -> dict[bytes, Row]:
        wanted, check = self._note_keys(keys), self._row_check()
        return {key: check(row) for key, row in self._source.get_all(wanted).items()}

    def scan(self, keys: Range | Data) -> Iterator[Row]:
        range = self._note_range(keys)
        rows = self._source.scan(range)
        return map(self._row_check(), rows) if self._deleted_holders else rows

    @property
    def _source(self) -> View:
        if self._view is None:
            raise ValueError("this transaction has no view to read from; use client.transact, or give it a snapshot")
        return self._view


def _is_generator_on(value: object, transaction: Transaction) -> bool:
    """Whether it holds the transaction or one of its methods. The generator of a scan does not."""
    return inspect.isgenerator(value) and any(
        each is transaction or (inspect.ismethod(each) and each.__self__ is transaction)
        for each in inspect.getgeneratorlocals(value).values()
    )


def run_body(body: Callable[[Transaction], T], transaction: Transaction) -> T:
    """Runs a body of `transact`, and closes its transaction."""
    try:
        value = body(transaction)
    finally:
        transaction._is_closed = True
    if inspect.iscoroutine(value):
        value.close()
    is_lazy = inspect.isgeneratorfunction(body) or _is_generator_on(value, transaction)
    if is_lazy or inspect.iscoroutine(value) or inspect.isasyncgen(value):
        raise TypeError(
            f"the body has returned {value!r}, which would run after the commit; give a function without async and "
            "yield. Under asyncio, use AsyncClient"
        )
    return value


def write_request(source: BaseTransaction) -> Message:
    """Returns the `CommitRequest`. The transaction's own reads and writes are its first group."""
    request = message("CommitRequest")
    transaction = request.transaction
    if source._has_read:
        transaction.read_order, transaction.history = source.position
    if source._has_read or source._alternative.ByteSize():
        if source._at_least is not None:
            raise ValueError("a transaction with at_least cannot read or write by itself; put everything into one_of")
        transaction.groups.add(
            read_keys=[{"key": key} for key in source._read_keys],
            read_ranges=[{"start": each.start, "end": each.end} for each in source._read_ranges],
            alternatives=[source._alternative],
        )
    transaction.groups.extend(source._choices)
    if source._at_least is not None:
        transaction.MergeFrom(message("Transaction", policy="AT_LEAST", at_least=source._at_least))
    for name, value in source._labels.items():
        transaction.labels.add(name=name, value=value)
    return request


def read_committed(committed: Message, choice_count: int) -> Committed:
    groups = committed.groups[len(committed.groups) - choice_count :]
    choices = {at: each.alternative for at, each in enumerate(groups) if each.HasField("alternative")}
    refusals = {at: read_refusal(each.refusal) for at, each in enumerate(groups) if at not in choices}
    placements = {each.key: list(each.pools) for group in committed.groups for each in group.placements}
    return Committed(committed.order, choices, refusals, placements)
