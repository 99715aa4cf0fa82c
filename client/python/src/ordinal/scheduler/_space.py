"""A scratch copy of the available capacity, on which a policy tries placements."""

from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Iterator
from functools import cached_property
from operator import attrgetter, gt
from typing import Self

from ._messages import Instance, Job, Need, Room
from ._plan import Instances, ids_of
from ._state import State


def _suits(instance: Instance, need: Need) -> bool:
    return instance.open and (not need.gpu_models or instance.gpu_model in need.gpu_models)


def capacity(instance: Instance, room: Room, job: Job) -> int:
    """Returns how many of a job's tasks fit on an instance with this free capacity."""
    count = 0
    while count < job.tasks and _suits(instance, job.need) and room.holds(job.need):
        room = room.without(job.need)
        count += 1
    return count


class Space:
    """The capacity of all instances, for one plan. It ignores the ports and constraints of a `constrained` job."""

    def __init__(self, state: State, initial: Callable[[Instance], Room]) -> None:
        self._state = state
        self._initial = initial
        self._instances = state.instances
        self._changed: dict[str, Room] = {}
        # For each need, the number of leading instances that cannot take it. So no search passes them twice.
        self._passed: dict[Need, int] = {}

    @classmethod
    def free(cls, state: State) -> Self:
        """Begins with what is free now."""
        return cls(state, attrgetter("free"))

    @classmethod
    def usable(cls, state: State) -> Self:
        """Begins with what would be free if this scheduler suspended all its jobs."""
        return cls(state, attrgetter("usable"))

    def __getitem__(self, instance: Instance) -> Room:
        return self._changed.get(instance.id) or self._initial(instance)

    def __setitem__(self, instance: Instance, room: Room) -> None:
        old = self[instance]
        if room.cpu > old.cpu or room.memory > old.memory or any(map(gt, sorted(room.gpus), sorted(old.gpus))):
            self._passed.clear()
        self._changed[instance.id] = room

    def fits(self, job: Job, instances: Instances) -> bool:
        """Returns whether a job can start with one task on each of these instances, which may repeat."""
        named = self._named(instances)
        return (
            len(named) == job.tasks
            and all(capacity(each, self[each], job) >= count for each, count in Counter(named).items())
            and self.choose(job, named) is not None
        )

    def take(self, job: Job, instances: Instances) -> None:
        """Subtracts the resources of a job, which must fit."""
        named = self._named(instances)
        if not self.fits(job, named):
            raise ValueError(f"the job {job.id!r} does not fit on {list(ids_of(named))}; ask fits or first_fit before")
        for instance in named:
            self._changed[instance.id] = self[instance].without(job.need)
        if job.distinct_instance:
            self._siblings[job.name].update(dict.fromkeys(ids_of(named), job.id))

    def first_fit(self, job: Job, among: Iterable[Instance] | None = None) -> list[Instance] | None:
        """Returns the first instances that fit, one for each task, or None. It takes nothing.

        `among` gives the candidates in the order of preference; by default all.
        """
        return self.choose(job, self.slots(job, among))

    def slots(self, job: Job, among: Iterable[Instance] | None = None) -> Iterator[Instance]:
        """Yields each instance once for each of the job's tasks that fit on it."""
        for instance in self._candidates(job.need) if among is None else dict.fromkeys(among):
            yield from [instance] * capacity(instance, self[instance], job)

    def choose(self, job: Job, slots: Iterable[Instance]) -> list[Instance] | None:
        """Returns the first slots that satisfy `distinct_instance` and `same_attribute`, one for each task, or None."""
        by_value: defaultdict[str, list[Instance]] = defaultdict(list)
        used = set()
        for instance in slots:
            value = instance.attributes.get(job.same_attribute) if job.same_attribute else ""
            if value is None:
                continue
            if job.distinct_instance:
                if instance.id in used or self._siblings[job.name].get(instance.id, job.id) != job.id:
                    continue
                used.add(instance.id)
            by_value[value].append(instance)
            if len(by_value[value]) == job.tasks:
                return by_value[value]
        return None

    def _candidates(self, need: Need) -> Iterator[Instance]:
        is_first = True
        for at in range(self._passed.get(need, 0), len(self._instances)):
            instance = self._instances[at]
            if self[instance].holds(need) and _suits(instance, need):
                if is_first:
                    self._passed[need], is_first = at, False
                yield instance
        if is_first:
            self._passed[need] = len(self._instances)

    @cached_property
    def _siblings(self) -> defaultdict[str, dict[str, str]]:
        """The IDs of the jobs that need distinct instances, by their name and instance."""
        found: defaultdict[str, dict[str, str]] = defaultdict(dict)
        for job in self._state.running:
            if job.distinct_instance:
                found[job.name].update((place.instance, job.id) for place in job.places)
        return found

    def _named(self, instances: Instances) -> list[Instance]:
        named = []
        for id in ids_of(instances):
            if (instance := self._state.instance(id)) is None:
                raise ValueError(f"the state has no instance {id!r}; take one of state.instances")
            named.append(instance)
        return named
