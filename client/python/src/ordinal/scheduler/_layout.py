"""Assigns the usable capacity to one job after another."""

from collections import Counter
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, field
from functools import partial
from math import inf

from ._claims import holders
from ._messages import Instance, Job, Room
from ._space import Space, capacity
from ._state import State

Preference = Callable[[Job, Instance], float]


@dataclass
class _Host:
    """The jobs of one instance. Those that stay keep their GPUs, and the new tasks are packed around them."""

    instance: Instance
    beside_staying: Room
    new: list[Job] = field(default_factory=list)
    undecided: list[Job] = field(default_factory=list)

    def without(self, room: Room, job: Job) -> Room:
        for place in job.places:
            if place.instance == self.instance.id:
                room = room.without(job.need, place.gpus)
        return room

    def packed(self, room: Room) -> Room | None:
        """Returns what the new tasks leave of a `Room`, or None if they do not fit."""
        for job in self.new:
            if not room.holds(job.need):
                return None
            room = room.without(job.need)
        return room

    def first_lacking(self, room: Room) -> Job | None:
        """Returns the first new job that does not fit into a `Room`."""
        for job in self.new:
            if not room.holds(job.need):
                return job
            room = room.without(job.need)
        return None

    def left(self, jobs: Iterable[Job]) -> Room:
        """Returns what is left if these undecided jobs stay too, as far as they can."""
        room = self.beside_staying
        for job in jobs:
            if self.packed(smaller := self.without(room, job)):
                room = smaller
        left = self.packed(room)
        assert left is not None, "the new tasks fit beside the jobs that stay"
        return left


class Layout:
    """Gets the jobs in their order."""

    def __init__(self, state: State, order: list[Job], prefer: Preference | None) -> None:
        self._prefer = prefer
        self._holders = holders(order)
        self._state = state
        self._hosts: dict[str, _Host] = {}
        self._undecided = {job: self._hosts_of(job) for job in order if job.is_placed}
        for job, hosts in self._undecided.items():
            for host in hosts:
                host.undecided.append(job)
        self._available = Space.usable(state)  # what the earlier jobs leave
        self._unused = Space.usable(state)  # what the later running jobs leave of that
        self._update_unused(self._hosts.values())

    def successor(self, job: Job) -> Job | None:
        """Returns the earlier job that displaces a running one."""
        lacking = (host.first_lacking(host.without(host.beside_staying, job)) for host in self._undecided[job])
        return next(filter(None, lacking), None)

    def has_better_room(self, job: Job) -> bool:
        """Returns whether a running job fits on instances that it prefers to its worst one."""
        if not (prefer := self._prefer) or job.constrained or len(job.places) < job.tasks:
            return False
        present = min((prefer(job, host.instance) for host in self._undecided[job]), default=inf)
        better = (each for each in self._open(job, self._available.slots(job)) if prefer(job, each) > present)
        return self._available.choose(job, better) is not None

    def keep(self, job: Job) -> None:
        """Lets a running job stay. It must have no successor."""
        for host in self._undecided.pop(job):
            host.undecided.remove(job)
            host.beside_staying = host.without(host.beside_staying, job)
            self._available[host.instance] = host.left(())

    def remove(self, job: Job) -> None:
        """Frees the capacity of a running job."""
        hosts = self._undecided.pop(job)
        for host in hosts:
            host.undecided.remove(job)
        self._update_unused(hosts)

    def place(self, job: Job) -> list[Instance] | None:
        """Finds and takes capacity for a job."""
        # The state does not show where a constrained job can run, so a suspension for it could be in vain.
        if job.constrained and self._unused.first_fit(job) is None:
            return None
        slots, score = self._open(job, self._available.slots(job)), partial(self._prefer, job) if self._prefer else None
        anywhere = self._available.choose(job, sorted(slots, key=score, reverse=True) if score else slots)
        if anywhere is None:
            return None
        slots = self._open(job, self._slots(job))
        if score:
            slots = (each for each in slots if score(each) >= score(anywhere[-1]))
        gentle = self._available.choose(job, slots)
        # Shares of GPUs can pack differently in the two spaces.
        instances = gentle if gentle and self._available.fits(job, gentle) else anywhere
        self._available.take(job, instances)
        for instance in instances:
            self._host(instance).new.append(job)
        self._update_unused(map(self._host, dict.fromkeys(instances)))
        return instances

    def _open(self, job: Job, slots: Iterator[Instance]) -> Iterator[Instance]:
        """Leaves out the instances that another job has reserved. Only the cluster knows who may pass that one."""
        return (each for each in slots if self._holders.get(each.id, job) is job) if self._holders else slots

    def _slots(self, job: Job) -> Iterator[Instance]:
        """Yields the unused slots, and then those that each further victim frees, from the end of the order."""
        yielded: Counter[Instance] = Counter()
        for instance in self._unused.slots(job):
            yielded[instance] += 1
            yield instance
        for victim, hosts in reversed(self._undecided.items()):
            for host in hosts:
                if self._available[host.instance].holds(job.need):
                    room = host.left(host.undecided[: host.undecided.index(victim)])
                    for _ in range(yielded[host.instance], capacity(host.instance, room, job)):
                        yielded[host.instance] += 1
                        yield host.instance

    def _update_unused(self, hosts: Iterable[_Host]) -> None:
        for host in hosts:
            self._unused[host.instance] = host.left(host.undecided)

    def _hosts_of(self, job: Job) -> list[_Host]:
        instances = dict.fromkeys(self._state.instance(place.instance) for place in job.places)
        return [self._host(instance) for instance in instances if instance]

    def _host(self, instance: Instance) -> _Host:
        if instance.id not in self._hosts:
            self._hosts[instance.id] = _Host(instance, instance.usable)
        return self._hosts[instance.id]
