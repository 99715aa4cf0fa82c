"""The newest state of some resource pools, in memory."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from itertools import islice
from types import MappingProxyType

from ._feed import Event, Feed
from ._follower import Copy, Follower, Version
from ._forks import refuse_inherited
from ._pools import Amounts, Pool, PoolChanges
from ._replicas import Replicas
from ._values import Data, Record, encode
from ._view import Position
from ._wire import Message


@dataclass(frozen=True, slots=True)
class PoolView:
    """All watched pools at one order ID, ascending by key. It never changes."""

    order: int
    pools: Mapping[bytes, Pool] = field(hash=False)
    _version: Version | None = field(default=None, compare=False, repr=False, kw_only=True)

    def changes_since(self, earlier: "PoolView") -> dict[bytes, Pool | None]:
        """Returns the pools that differ from those of `earlier`, with None for a deleted one."""
        old = earlier.pools
        changed = {key: pool for key, pool in self.pools.items() if (was := old.get(key)) is not pool and was != pool}
        return dict.fromkeys(sorted(old.keys() - self.pools.keys())) | changed


class _Numbers:
    """Decodes the updates of one stream, as `PoolUpdate` in store.proto describes them."""

    def __init__(self) -> None:
        self._definitions: dict[int, tuple[bytes, Amounts, bool, Amounts, bool, dict[str, str]]] = {}
        self._pools: dict[int, Pool] = {}
        # What the next complete state changes: the keys that numbers had in the previous one, and the new pools.
        self._replaced: list[bytes] = []
        self._changed: set[int] = set()

    def apply(self, update: Message) -> None:
        for each in update.definitions:
            if former := self._definitions.pop(each.number, None):
                self._replaced.append(former[0])
                self._changed.discard(each.number)
            if each.key:
                capacity = Amounts(zip(each.dimensions, each.capacities, strict=True))
                reserved = Amounts(term for term in zip(each.dimensions, each.reserved, strict=False) if term[1])
                labels = {label.name: label.value for label in each.labels}
                self._definitions[each.number] = each.key, capacity, each.closed, reserved, each.exclusive, labels
        uses = iter(update.uses)
        for number in uses:
            _, capacity, is_closed, reserved, is_name, labels = self._definitions[number]
            allocations = next(uses)
            used = Amounts(zip(capacity, islice(uses, len(capacity)), strict=True))
            self._pools[number] = Pool(capacity, used, allocations, is_closed, reserved, is_name, labels)
            self._changed.add(number)

    def take_changes(self) -> dict[bytes, Pool | None]:
        changed = {self._definitions[number][0]: self._pools[number] for number in self._changed}
        changes = dict.fromkeys(self._replaced) | changed
        self._replaced, self._changed = [], set()
        return changes


class _PoolFeed(Feed):
    """Each stream begins with all pools. Its replica chooses whether to send updates of pools, or rows and records."""

    def __init__(self, replicas: Replicas, prefixes: Sequence[bytes], delay: float) -> None:
        super().__init__(replicas, prefixes, None, keys_only=True)
        self._delay_millis = round(delay * 1000)
        self._numbers, self._is_first = _Numbers(), True

    def _begin(self) -> Message:
        self.position, self._numbers, self._is_first = None, _Numbers(), True
        request = super()._begin()
        request.pool_delay_millis = self._delay_millis
        return request

    def _decode(self, reply: Message) -> Iterator[tuple[Position, Event]]:
        if not reply.HasField("pools"):
            yield from super()._decode(reply)
            return
        self._numbers.apply(reply.pools)
        if reply.pools.HasField("order"):
            is_first, self._is_first = self._is_first, False
            yield Position(reply.pools.order, reply.history), PoolChanges(self._numbers.take_changes(), is_first)


def _changes_of(event: Event) -> PoolChanges:
    if isinstance(event, list):
        return PoolChanges({row.key: row.pool for row in event if row.is_pool}, is_first=True)
    if isinstance(event, Record):
        pools = {key: row.pool if row and row.is_pool else None for key, row in event.changes.items()}
        return PoolChanges(pools, is_first=False)
    return event or PoolChanges({}, is_first=False)


class PoolCopy(Copy[PoolView]):
    def __init__(self, replicas: Replicas, prefixes: Sequence[Data], delay: float) -> None:
        if not 0 <= delay <= 1:
            raise ValueError(f"the delay is {delay}; give seconds from 0 to 1")
        super().__init__(replicas, _PoolFeed(replicas, list(map(encode, prefixes)), delay), "watch")
        # The pools of the present stream, and a copy of those at `_position` once somebody needs it.
        self._pools: dict[bytes, Pool] = {}
        self._is_sorted = True
        self._latest: PoolView | None = None
        self._has_unpublished_changes = False

    async def wait_for(self, order: int, timeout: float | None = None) -> bool:
        refuse_inherited()
        self._feed.follow_client()
        return await super().wait_for(order, timeout)

    def _view(self) -> PoolView:
        if self._latest is None:
            if not self._is_sorted:
                self._pools, self._is_sorted = dict(sorted(self._pools.items())), True
            pools = MappingProxyType(self._pools.copy())
            self._latest = PoolView(self._position.order, pools, _version=self._version())
        return self._latest

    def _apply(self, position: Position, event: Event) -> None:
        changes = _changes_of(event)
        self._has_unpublished_changes |= changes.is_first or bool(changes.pools)
        if position.history == self._position.history and position.order < self._position.order:
            self._view()  # A new stream comes from a replica that lags. Keep the view until it has caught up.
        else:
            self._position, self._latest = position, None
            self.changes += self._has_unpublished_changes
            self._has_unpublished_changes = False
        if changes.is_first:
            self._pools = {}
        for key, pool in changes.pools.items():
            if pool is None:
                self._pools.pop(key, None)
            else:
                self._is_sorted &= key in self._pools
                self._pools[key] = pool


class PoolWatch(Follower[PoolView]):
    """Follows the resource pools under some prefixes in a thread.

    It costs far less than a mirror, because the store sends only the newest numbers of each pool that has changed.
    So its views skip order IDs. The order ID of one of this client's own commits arrives without the watch's delay.
    """
