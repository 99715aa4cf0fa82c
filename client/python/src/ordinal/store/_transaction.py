"""Builds transactions."""

import inspect
from abc import abstractmethod
from collections.abc import Callable, Iterable, Iterator, Mapping
from typing import Self, TypeVar

from ._footprint import Footprint, Freed
from ._leadership import BaseLeadership
from ._lease import BaseLease
from ._pools import Demand, checked_amount, checked_label, write_amounts
from ._runtime import finish
from ._values import Committed, Data, Range, Row, encode, millis, read_refusal
from ._view import Position, View
from ._view_reads import ViewReads
from ._wire import Message, message

INT64_MAX = 2**63 - 1

T = TypeVar("T")


def _id_of(lease: BaseLease | int) -> int:
    return lease if isinstance(lease, int) else lease.id


def write_put(key: Data, value: Data, lease: BaseLease | int | None, ttl: float | None) -> Message:
    if lease is not None and ttl is not None:
        raise ValueError(f"{key!r} has both a lease and a ttl; leave one out")
    put = message("Put", value=encode(value))
    if lease is not None:
        put.lease = _id_of(lease)
    if ttl is not None:
        put.ttl_millis = millis(ttl)
    return put


def write_demand(demand: Demand) -> Message:
    return message(
        "Demand",
        amounts=write_amounts(demand.amounts),
        pools=list(map(encode, demand.pools)),
        forced=demand.is_forced or None,
        distinct=demand.count if demand.count > 1 else None,
        reserving=demand.is_reserving or None,
        exclusive=demand.is_exclusive or None,
    )


def _labels(labels: Mapping[str, str]) -> list[dict[str, str]]:
    return [{"name": checked_label(name), "value": checked_label(value)} for name, value in sorted(labels.items())]


class Writes:
    """Guards, and the writes that take effect together if they hold. Guards see the state before these writes."""

    def __init__(self) -> None:
        self._alternative = message("Alternative")
        self._written = Footprint()
        self._is_closed = False

    def put(self, key: Data, value: Data, *, lease: BaseLease | int | None = None, ttl: float | None = None) -> Self:
        """Sets a value. The key is deleted when `lease` ends, or after `ttl` seconds."""
        return self._write(key, put=write_put(key, value, lease, ttl))

    def allocate(
        self, key: Data, value: Data, *demands: Demand, lease: BaseLease | int | None = None, ttl: float | None = None
    ) -> Self:
        """Puts a value, frees the allocations that its key had, and makes one for each demand.

        Like a put, it replaces the row's lease or time to live. A later put keeps the allocations, and whatever deletes
        the row frees them.
        """
        self._frees(key)
        return self._write(key, allocate={"put": write_put(key, value, lease, ttl), "demands": self._demands(demands)})

    def reallocate(self, key: Data, *demands: Demand, replacing: Range | Data | None = None) -> Self:
        """Replaces the allocations of a row, and keeps its value, lease and deadline. A missing row is refused.

        With `replacing`, it frees only the allocations from the pools of that range or prefix. The others follow the
        new ones, and need no right. All candidates must be in that range.
        """
        reallocate = message("Reallocate", demands=self._demands(demands))
        if replacing is not None:
            pools = Range.of(replacing)
            reallocate.replaced.start, reallocate.replaced.end = pools.start, pools.end
        self._frees(key)
        return self._write(key, reallocate=reallocate)

    def update(self, key: Data, value: Data) -> Self:
        """Replaces the value of a row, and keeps its lease, deadline and allocations. A missing row is refused."""
        return self._write(key, update_value={"value": encode(value)})

    def extend(self, key: Data, ttl: float) -> Self:
        """Lets a row with a time to live stay for at least `ttl` seconds from now.

        A later deadline stays, and so do the row's value and allocations. A key that is missing, or has no time to
        live, is refused.
        """
        return self._write(key, extend={"ttl_millis": millis(ttl)})

    def create_pool(self, key: Data, capacity: Mapping[str, int], *, labels: Mapping[str, str] | None = None) -> Self:
        """Creates an open resource pool. It is refused if the key exists."""
        checked = _labels(labels or {})
        self._write(key, create_pool={"capacity": write_amounts(capacity)})
        return self._write(key, label_pool={"labels": checked}) if checked else self

    def label_pool(self, key: Data, labels: Mapping[str, str]) -> Self:
        """Sets labels of a pool, by which tasks select machines. It keeps the other labels, and never conflicts."""
        return self._write(key, label_pool={"labels": _labels(labels)})

    def unlabel_pool(self, key: Data, *names: str) -> Self:
        """Removes labels of a pool. It never conflicts."""
        return self._write(key, label_pool={"labels": [{"name": checked_label(name)} for name in names]})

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
        self._frees(key)
        return self._write(key, delete={})

    def delete_range(self, keys: Range | Data) -> Self:
        """Deletes all keys of a range or prefix."""
        range = Range.of(keys)
        self._written.ranges.append(range)
        self._written.freed.append(Freed(range))
        return self._write(range.start, delete_range={"end": range.end})

    def delete_holders(self, pool: Data, rows: Range | Data) -> Self:
        """Deletes the rows of a range or prefix that hold an allocation of `pool`. It never conflicts."""
        range = Range.of(rows)
        holders = Freed(range, encode(pool))
        self._written.freed.append(holders)
        self._written.deleted_holders.append(holders)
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

    def require_leadership(self, leadership: BaseLeadership) -> Self:
        """Requires that this leadership has not ended, even if a later one has the same value and lease."""
        self.require_lease(leadership._lease)
        for key, value in leadership._rows.values.items():
            self.require_value(key, value)
        return self

    def _demands(self, demands: tuple[Demand, ...]) -> list[Message]:
        for each in demands:
            self._written.keys.update(map(encode, each.pools))
        return list(map(write_demand, demands))

    def _frees(self, key: Data) -> None:
        row = encode(key)
        self._written.freed.append(Freed(Range(row, row + b"\0")))

    def _write(self, key: Data, **operation: object) -> Self:
        self._require_open()
        self._alternative.operations.add(key=encode(key), **operation)
        self._written.keys.add(encode(key))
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

    def __init__(self, at_least: int | None, view_reads: ViewReads | None) -> None:
        super().__init__()
        self._at_least = at_least
        self._view_reads = view_reads
        self._round: int | None = None
        self._read_keys: set[bytes] = set()
        self._read_ranges: dict[Range, None] = {}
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
            self._written.update(each._written)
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
        self._written.require_unwritten(wanted)
        self._read_keys |= wanted
        return wanted

    def _note_range(self, keys: Range | Data) -> Range:
        range = Range.of(keys)
        self._written.require_unwritten([range.start, *(key for key in self._written.keys if key in range)])
        self._read_ranges[range] = None
        return range


class Transaction(BaseTransaction, View):
    """Records its reads from `view`, and buffers its writes. It commits only if none of those keys has changed.

    What the program has read from `view` itself counts too. A read through the transaction replaces each range of the
    view's that contains it, and all reads from before the view's previous transaction.

    It cannot read a key that it has written, a candidate of its demands, or a pool to which it returns allocations.
    With `at_least`, it consists of calls of `one_of`, and commits if at least that number succeed.
    """

    def __init__(self, view: View | None = None, *, at_least: int | None = None) -> None:
        super().__init__(at_least, view._reads if view else None)
        self._view = view

    @property
    def position(self) -> Position:
        return self._source.position

    def get_all(self, keys: Iterable[Data]) -> dict[bytes, Row]:
        rows = self._source._fetch(self._note_keys(keys))
        return {row.key: row for row in self._checked(iter(rows.values()))}

    def scan(self, keys: Range | Data) -> Iterator[Row]:
        return self._checked(self._source._fetch_range(self._note_range(keys)))

    def _checked(self, rows: Iterator[Row]) -> Iterator[Row]:
        if not self._written.freed:
            return rows
        check = self._written.row_check(self._old_rows)
        return map(finish, map(check, rows))

    async def _old_rows(self, keys: Range) -> list[Row]:
        return list(self._source._fetch_range(keys))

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


def _spare_pools(transaction: Message) -> None:
    """A change of a pool would conflict with every allocation if it counted as a read."""
    for group in transaction.groups:
        for write in (write for each in group.alternatives for write in each.operations):
            if write.HasField("change_pool"):
                write.blind = True


def write_request(source: BaseTransaction) -> Message:
    """Returns the `CommitRequest`. The transaction's own reads and writes are its first group."""
    request = message("CommitRequest")
    transaction = request.transaction
    # Only the body of `transact` is closed. If it has read nothing, its writes depend on no state.
    is_body, view_reads = source._is_closed, source._view_reads
    if source._has_read or (view_reads and not is_body):
        transaction.read_order, transaction.history = source.position
    if source._has_read or source._alternative.ByteSize():
        if source._at_least is not None:
            raise ValueError("a transaction with at_least cannot read or write by itself; put everything into one_of")
        transaction.groups.add(
            read_keys=[{"key": key} for key in sorted(source._read_keys)],
            read_ranges=[{"start": each.start, "end": each.end} for each in source._read_ranges],
            alternatives=[source._alternative],
        )
    transaction.groups.extend(source._choices)
    if source._at_least is not None:
        transaction.MergeFrom(message("Transaction", policy="AT_LEAST", at_least=source._at_least))
    if is_body and source._has_read:
        _spare_pools(transaction)
    elif view_reads and not is_body:
        source._round = view_reads.end_round() if source._round is None else source._round
        view_reads.protect(transaction, source._round)
    for name, value in source._labels.items():
        transaction.labels.add(name=name, value=value)
    return request


def read_committed(committed: Message, choice_count: int) -> Committed:
    groups = committed.groups[len(committed.groups) - choice_count :]
    choices = {at: each.alternative for at, each in enumerate(groups) if each.HasField("alternative")}
    refusals = {at: read_refusal(each.refusal) for at, each in enumerate(groups) if at not in choices}
    placements = {each.key: list(each.pools) for group in committed.groups for each in group.placements}
    return Committed(committed.order, choices, refusals, placements)
