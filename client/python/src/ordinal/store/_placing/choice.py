"""Chooses the candidates of tasks, and plans on the first of each."""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from enum import Enum, auto
from functools import partial
from itertools import chain, islice
from random import Random

from .._pools import Demand, Pool
from .._values import encode
from .machines import Machines
from .task import Task

# With this many, a task is rarely refused because a competitor was faster.
CANDIDATES_MAX = 8


@dataclass
class Obstacles:
    """What refusals have told one call about the demands that depend on a machine. No watch shows it."""

    # Both have the keys of a task and a machine. In the second, the machine's other pools are missing or too small.
    refused: set[tuple[bytes, bytes]] = field(default_factory=set)
    hopeless: set[tuple[bytes, bytes]] = field(default_factory=set)
    taken_names: set[bytes] = field(default_factory=set)
    refusals: int = 0


class _Goal(Enum):
    """Which machines a task can use, and in which order."""

    PREFER = auto()  # Those on which it fits, by its own rank.
    PACK = auto()  # Those on which it fits, the tightest first.
    RESERVE = auto()  # Those that it can reserve, the closest to fitting first.


def _is_reservable(pool: Pool, size: Mapping[str, int]) -> bool:
    return not pool.is_closed and all(pool.reserved[name] + size[name] <= pool.capacity[name] for name in size)


def _missing_share(size: Mapping[str, int], pool: Pool) -> float:
    """The largest share of a dimension that is missing. It is negative if there is capacity to spare."""
    free = pool.free
    return max(((amount - free[name]) / pool.capacity[name] for name, amount in size.items()), default=0)


class MachineChoice:
    def __init__(self, machines: Machines, random: Random) -> None:
        self.machines = machines
        self._random = random

    def to_place(self, tasks: Sequence[Task], known: Obstacles, reserved: Iterable[bytes]) -> list[list[bytes]]:
        """Returns for each task the machines on which it fits. It is empty if a task has none.

        The reservations on the machines `reserved` are these tasks' own, and end with the placement.
        """
        earlier_plans = self.machines.plans
        for machine in reserved:
            self.machines.plan_end_of_reservation(machine)
        chosen = self._choose(tasks, known, _Goal.PREFER)
        if not chosen and len(tasks) > 1:
            chosen = self._choose(tasks, known, _Goal.PACK)
        if not chosen:
            self.machines.forget_plans_after(earlier_plans)
        return chosen

    def to_reserve(self, tasks: Sequence[Task], known: Obstacles) -> list[list[bytes]]:
        """Returns for each task a machine to reserve. It is empty if a task has none."""
        return self._choose(tasks, known, _Goal.RESERVE)

    def _choose(self, tasks: Sequence[Task], known: Obstacles, goal: _Goal) -> list[list[bytes]]:
        reserves = goal is _Goal.RESERVE
        # In a gang, a task's second choice could take the machine of a later task.
        wanted = 1 if len(tasks) > 1 or reserves else CANDIDATES_MAX
        earlier_plans = self.machines.plans
        chosen: list[list[bytes]] = []
        for task in tasks:
            ranked = self._ranked(task, goal, {each[0] for each in chosen})
            if not (best := list(islice(filter(partial(self._is_unhindered, task, known), ranked), wanted))):
                self.machines.forget_plans_after(earlier_plans)
                return []
            names = [name for each in task._local_names(best[0]) for name in self._free_names(each, known)]
            self.machines.plan(best[0], task.size, names, reserves)
            chosen.append(best)
        return chosen

    def has_chance(self, tasks: Sequence[Task], machines: Iterable[bytes], may_reserve: bool) -> bool:
        """Whether one of the tasks fits on one of the machines, or could reserve it."""
        return any(
            pool.fits(task.size) or (may_reserve and not pool.is_reserved and _is_reservable(pool, task.size))
            for pool in map(self.machines.pools.__getitem__, machines)
            for task in tasks
        )

    def _ranked(self, task: Task, goal: _Goal, own: Collection[bytes]) -> Iterator[bytes]:
        """It starts at a random machine, so that competitors break ties differently. The gang has chosen `own`."""
        keys, pools = self.machines.keys, self.machines.pools

        def is_suitable(key: bytes) -> bool:
            pool = pools[key]
            if goal is _Goal.RESERVE:
                return (not pool.is_reserved or key in own) and _is_reservable(pool, task.size) and task._allows(key)
            return pool.fits(task.size) and task._allows(key)

        first = self._random.randrange(len(keys) or 1)
        suitable = filter(is_suitable, map(keys.__getitem__, chain(range(first, len(keys)), range(first))))
        if goal is _Goal.PACK:
            return iter(sorted(suitable, key=lambda key: -_missing_share(task.size, pools[key])))
        if goal is _Goal.RESERVE:
            return iter(sorted(suitable, key=lambda key: max(0, _missing_share(task.size, pools[key]))))
        rank = task._rank
        return iter(sorted(suitable, key=lambda key: rank(key, pools[key]))) if rank else suitable

    def _is_unhindered(self, task: Task, known: Obstacles, machine: bytes) -> bool:
        if (task.key, machine) in known.refused or (task.key, machine) in known.hopeless:
            return False
        return all(len(self._free_names(each, known)) == each.count for each in task._local_names(machine))

    def _free_names(self, demand: Demand, known: Obstacles) -> list[bytes]:
        names = dict.fromkeys(map(encode, demand.pools))
        free = (name for name in names if name not in self.machines.planned_names and name not in known.taken_names)
        return list(islice(free, demand.count))
