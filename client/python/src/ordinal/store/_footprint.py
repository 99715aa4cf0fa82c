"""What a transaction has written, and therefore cannot read."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass, field

from ._runtime import Work
from ._values import Range, Row


@dataclass(frozen=True, slots=True)
class Freed:
    """Rows that lose their allocations. With `pool`, only its holders do, and they are deleted."""

    rows: Range
    pool: bytes | None = None

    def includes(self, row: Row) -> bool:
        return row.key in self.rows and any(self.pool in (None, each.pool) for each in row.allocations)


@dataclass(slots=True)
class Footprint:
    # The written keys, and the pools that the store may choose.
    keys: set[bytes] = field(default_factory=set)
    ranges: list[Range] = field(default_factory=list)
    freed: list[Freed] = field(default_factory=list)
    deleted_holders: list[Freed] = field(default_factory=list)
    _freed_pools: dict[Freed, set[bytes]] = field(default_factory=dict)

    def update(self, other: "Footprint") -> None:
        self.keys |= other.keys
        self.ranges += other.ranges
        self.freed += other.freed
        self.deleted_holders += other.deleted_holders

    def require_unwritten(self, keys: Iterable[bytes]) -> None:
        for key in keys:
            if key in self.keys or any(key in range for range in self.ranges):
                raise _written(key)

    def row_check(self, fetch: Callable[[Range], Work[list[Row]]]) -> Callable[[Row], Work[Row]]:
        """Returns a function that refuses the rows which the writes so far change without naming them.

        It fetches the rows that free allocations only when it meets a pool.
        """
        deleted, freed_count = tuple(self.deleted_holders), len(self.freed)

        async def check(row: Row) -> Row:
            if any(each.includes(row) for each in deleted):
                raise _written(row.key)
            for each in self.freed[:freed_count] if row.is_pool else ():
                if each not in self._freed_pools:
                    holders = filter(each.includes, await fetch(each.rows))
                    self._freed_pools[each] = {held.pool for holder in holders for held in holder.allocations}
                if row.key in self._freed_pools[each]:
                    raise _written(row.key)
            return row

        return check


def _written(key: bytes) -> ValueError:
    return ValueError(f"the transaction has written {key!r}, and would read its old state; read it first")
