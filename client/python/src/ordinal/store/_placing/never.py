"""Proves that tasks would not fit even if all pools were open and empty, and says why.

Packing is hard in general, so it only counts. That is exact for a gang of equal tasks with one bottleneck.
"""

from collections.abc import Collection, Mapping, Sequence

from .._pools import write_amounts
from .._values import Refusal, encode, text_of
from .choice import Obstacles
from .machines import Machines
from .task import Task


def on_machines(tasks: Sequence[Task], machines: Machines, known: Obstacles) -> str | None:
    for size in {write_amounts(task.size): task.size for task in tasks}.values():
        if why := _for_size(size, tasks, machines, known):
            return why
    return _for_local_names(tasks, machines)


def _for_size(size: Mapping[str, int], tasks: Sequence[Task], machines: Machines, known: Obstacles) -> str | None:
    """Counts how many of the tasks that have at least `size` the machines could hold."""
    large = [task for task in tasks if all(task.size.get(name, 0) >= size[name] for name in size)]
    places = usable = 0
    for key, pool in machines.pools.items():
        if any(task._allows(key) and (task.key, key) not in known.hopeless for task in large):
            usable += 1
            places += min((pool.capacity[name] // size[name] for name in size), default=len(large))
        if places >= len(large):
            return None
    text = write_amounts(size)
    need = f"{len(large)} tasks need at least {text} each" if large[1:] else f"{text_of(large[0].key)} needs {text}"
    if not machines.pools:
        return f"{need}, but the placer's prefixes have no pool"
    if unknown := [name for name in sorted(size) if not any(pool.capacity[name] for pool in machines.pools.values())]:
        return f"{need}, but no machine has any {' or '.join(unknown)}"
    return f"{need}, but the eligible machines ({usable} of {len(machines.pools)}) have capacity for {places}"


def _for_local_names(tasks: Sequence[Task], machines: Machines) -> str | None:
    """Compares the tasks' first demands for names with all their candidates, and so on."""
    index = 0
    while len(tasks) > 1:
        names: set[bytes] = set()
        for machine in machines.keys:
            for demands in (task._local_names(machine) for task in tasks if task._allows(machine)):
                if index >= len(demands):
                    return None
                names.update(map(encode, demands[index].pools))
            if len(names) >= len(tasks):
                break
        else:
            return _too_few_names(len(tasks), names)
        index += 1
    return None


def in_shared_pool(tasks: Sequence[Task], refusal: Refusal, capacity: int) -> str | None:
    """Sums up the demands that the tasks share on the pool or name that `refusal` blames."""
    shared = (each for task in tasks for each in task._also if not each.is_forced)
    demands = [each for each in shared if refusal.key in map(encode, each.pools)]
    candidates = {encode(pool) for each in demands for pool in each.pools}
    if all(each.is_exclusive for each in demands):
        needed = sum(each.count for each in demands)
        return _too_few_names(needed, candidates) if needed > len(candidates) else None
    if len(candidates) == 1 and 0 < capacity < sum(each.amounts.get(refusal.dimension, 0) for each in demands):
        return f"together, the demands on {text_of(refusal.key)} exceed its capacity of {capacity} {refusal.dimension}"
    return None


def _too_few_names(needed: int, names: Collection[bytes]) -> str:
    return f"{needed} different names are needed, but the demands list only {len(names)}, such as {text_of(min(names))}"
