"""A copy of some prefixes in memory."""

from bisect import bisect_left, insort
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import AbstractContextManager
from weakref import WeakSet

from ._feed import Event, Feed
from ._follower import Copy, Follower, Version
from ._forks import refuse_inherited
from ._replicas import Replicas
from ._values import Data, Range, Record, Row, encode
from ._view import Position, RecordingView, View


class _Table:
    """The latest rows. Each view that is still in use keeps the rows that have changed since its order ID."""

    def __init__(self, rows: Iterable[Row], lock: AbstractContextManager[object]) -> None:
        self.lock = lock
        self.rows = {row.key: row for row in rows}
        self.keys = sorted(self.rows)
        self.views: WeakSet[_MirrorView] = WeakSet()

    def apply(self, record: Record) -> None:
        for key, row in record.changes.items():
            old = self.rows.pop(key, None)
            for view in self.views:
                view.replaced.setdefault(key, old)
            if row:
                self.rows[key] = row
            if row and not old:
                insort(self.keys, key)
            elif old and not row:
                del self.keys[bisect_left(self.keys, key)]


class _MirrorView(RecordingView):
    def __init__(self, table: _Table, scope: Sequence[Range], store: View, version: Version) -> None:
        super().__init__()
        self._version = version
        self.replaced: dict[bytes, Row | None] = {}
        self._table = table
        self._scope = scope
        self._store = store
        table.views.add(self)

    @property
    def position(self) -> Position:
        return self._store.position

    def _fetch(self, keys: set[bytes]) -> dict[bytes, Row]:
        refuse_inherited()
        inside = {key for key in keys if any(key in range for range in self._scope)}
        return {row.key: row for row in self._rows(inside)} | self._store._fetch(keys - inside)

    def _fetch_range(self, keys: Range) -> Iterator[Row]:
        refuse_inherited()
        if not any(each.covers(keys) for each in self._scope):
            return self._store._fetch_range(keys)
        with self._table.lock:
            known = self._table.keys
            present = known[bisect_left(known, keys.start) : bisect_left(known, keys.end) if keys.end else None]
            return iter(self._rows(sorted({*present, *(key for key in self.replaced if key in keys)})))

    def _rows(self, keys: Iterable[bytes]) -> list[Row]:
        with self._table.lock:
            return [row for key in keys if (row := self.replaced.get(key, self._table.rows.get(key)))]


class RowCopy(Copy[View]):
    """`outside` returns the view that reads the keys outside its prefixes."""

    def __init__(
        self, replicas: Replicas, prefixes: Sequence[Data], keys_only: bool, outside: Callable[[Position], View]
    ) -> None:
        super().__init__(replicas, Feed(replicas, list(map(encode, prefixes)), None, keys_only), "mirror")
        self._scope = [Range.of(prefix) for prefix in prefixes or [b""]]
        self._outside = outside
        self._table = _Table((), self._lock)

    def _view(self) -> View:
        return _MirrorView(self._table, self._scope, self._outside(self._position), self._version())

    def _apply(self, position: Position, event: Event) -> None:
        if isinstance(event, list):
            self._table = _Table(event, self._lock)
        elif isinstance(event, Record):
            self._table.apply(event)
        self._position = position
        self.changes += event is not None


class Mirror(Follower[View]):
    """Follows some prefixes in a thread. It loads them again if it falls behind the store's retention.

    Its views read other keys from the store.
    """
