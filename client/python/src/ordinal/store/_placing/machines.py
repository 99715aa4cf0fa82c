"""The machines as a placer sees them."""

from collections.abc import Iterable, Mapping
from dataclasses import replace

from .._pool_watch import PoolView
from .._pools import Amounts, Pool


def _sum(amounts: Mapping[str, int], more: Mapping[str, int]) -> Amounts:
    return Amounts({**amounts, **{name: amounts.get(name, 0) + amount for name, amount in more.items()}})


def _has_improved(now: Pool, earlier: Pool) -> bool:
    """Whether something may fit, or be reserved, that could not earlier."""
    if (now.capacity, now.reserved, now.is_closed) != (earlier.capacity, earlier.reserved, earlier.is_closed):
        return True
    return any(amount < earlier.used[name] for name, amount in now.used.items())


class Machines:
    """The pools of a view, plus the amounts and names that the next transaction is planned to take."""

    def __init__(self) -> None:
        self.pools: dict[bytes, Pool] = {}
        self.keys: list[bytes] = []
        self.planned_names: set[bytes] = set()
        self._view = PoolView(0, {})
        self._improved: set[bytes] = set()
        # Each plan's machine, its state before, and the names that the plan has added.
        self._plans: list[tuple[bytes, Pool, set[bytes]]] = []

    @property
    def plans(self) -> int:
        return len(self._plans)

    def follow(self, view: PoolView) -> None:
        """Forgets what is planned, and continues from `view`."""
        self.forget_plans_after(0)
        has_other_keys = False
        for key, pool in ({} if view is self._view else view.changes_since(self._view)).items():
            earlier = self.pools.get(key)
            if pool is None or pool.is_name:
                has_other_keys |= self.pools.pop(key, None) is not None
                self._improved.discard(key)
                continue
            self.pools[key] = pool
            has_other_keys |= earlier is None
            if earlier is None or _has_improved(pool, earlier):
                self._improved.add(key)
        self._view = view
        if has_other_keys:
            self.keys = list(self.pools)

    def take_improved(self) -> set[bytes]:
        """Returns and forgets the machines on which a waiting task may have got a chance."""
        improved, self._improved = self._improved, set()
        return improved

    def reconsider(self, machines: Iterable[bytes]) -> None:
        self._improved.update(machines)

    def plan(self, machine: bytes, size: Mapping[str, int], names: Iterable[bytes], reserves: bool) -> None:
        pool, added = self.pools[machine], set(names) - self.planned_names
        reserved = _sum(pool.reserved, size) if reserves else pool.reserved
        self.pools[machine] = replace(
            pool, used=_sum(pool.used, size), allocations=pool.allocations + 1, reserved=reserved
        )
        self.planned_names |= added
        self._plans.append((machine, pool, added))

    def plan_end_of_reservation(self, machine: bytes) -> None:
        pool = self.pools[machine]
        rest = _sum(pool.used, {name: -amount for name, amount in pool.reserved.items()})
        self.pools[machine] = replace(pool, used=rest, reserved=Amounts())
        self._plans.append((machine, pool, set()))

    def forget_plans_after(self, count: int) -> None:
        while len(self._plans) > count:
            machine, pool, names = self._plans.pop()
            self.pools[machine] = pool
            self.planned_names -= names

    def unusable(self) -> str:
        """For a message: how many machines are closed or reserved. It is empty if none is."""
        closed = sum(pool.is_closed for pool in self.pools.values())
        reserved = sum(pool.is_reserved for pool in self.pools.values())
        return f" (machines: {len(self.pools)}, closed: {closed}, reserved: {reserved})" if closed or reserved else ""
