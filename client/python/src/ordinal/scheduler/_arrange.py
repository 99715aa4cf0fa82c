"""Turns an order of jobs into a plan."""

from collections import Counter
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field

from ._headroom import Headroom
from ._messages import Cause, Instance, Job, Need, Room
from ._plan import Plan, ids_of
from ._space import Space, capacity
from ._state import State


def fill(state: State, jobs: Iterable[Job], *, passing: bool = True) -> Plan:
    """Starts these jobs in this order, as far as they fit into the free room. It leaves running jobs alone.

    Without `passing`, the first job that does not fit holds back all later ones.
    """
    plan, space, headroom = Plan(), Space.free(state), Headroom(state)
    for job in state.running if state.ceilings else ():
        headroom.take(job)
    for job in jobs:
        if job.is_placed:
            continue
        instances = space.first_fit(job) if headroom.holds(job) else None
        if instances:
            plan.start(job, () if job.constrained else instances)
        if instances and not _is_barred(state, job):
            space.take(job, instances)
            headroom.take(job)
        elif not passing:
            break
    return plan


def arrange(state: State, jobs: Iterable[Job]) -> Plan:
    """Lets these jobs run, in this order and as far as they fit, and suspends all others.

    A waiting job takes unused room if it can, and else that of the last jobs in the order. A running job stays where it
    is unless an earlier one takes its room or its part of a ceiling. Then it moves if it fits elsewhere.
    Jobs that are younger than the minimum run time stay in any case.
    """
    plan, headroom = Plan(), Headroom(state)
    staying: dict[Job, None] = {}
    for job in state.running if state.min_run_seconds else ():
        if job.running_since is not None and (until := job.running_since + state.min_run_seconds) > state.time:
            staying[job] = None
            plan.wake_at(until)
    order = list(staying | dict.fromkeys(jobs))
    layout = _Layout(state, order)
    placed: dict[Job, list[Instance]] = {}
    for job in order:
        is_allowed = job in staying or headroom.holds(job)
        if job.is_placed and (layout.keep(job, is_allowed) or job in staying):
            staying[job] = None
            headroom.take(job)
        elif not is_allowed or (job.is_placed and job.constrained):  # A move must name its instances.
            continue
        elif _is_barred(state, job):
            placed[job] = []
        elif instances := layout.place(job):
            headroom.take(job)
            if sorted(ids_of(instances)) == sorted(place.instance for place in job.places):
                continue  # No move changes only the GPUs. It is suspended, and the next plan starts it.
            placed[job] = [] if job.constrained else instances
    # The suspensions come first, so that a plan which is cut still frees room.
    for job in state.running:
        if job not in staying and job not in placed:
            plan.suspend(job)
    for job, instances in placed.items():
        (plan.move if job.is_placed else plan.start)(job, instances)
    return plan


def _is_barred(state: State, job: Job) -> bool:
    """Returns whether something that the state does not show keeps a job waiting. It must hold back no room then."""
    refusal = state.refusals.get(job.id)
    if refusal is None or job.is_placed:
        return False
    return refusal.cause in (Cause.CEILING, Cause.INVALID) or (job.constrained and refusal.cause is Cause.NO_ROOM)


@dataclass
class _Host:
    """The jobs of one instance. Those that stay keep their GPUs, and the new tasks are packed around them."""

    instance: Instance
    beside_staying: Room
    new: list[Need] = field(default_factory=list)
    undecided: list[Job] = field(default_factory=list)

    def without(self, room: Room, job: Job) -> Room:
        for place in job.places:
            if place.instance == self.instance.id:
                room = room.without(job.need, place.gpus)
        return room

    def packed(self, room: Room) -> Room | None:
        """Returns what the new tasks leave of a room, or None if they do not fit."""
        for need in self.new:
            if not room.holds(need):
                return None
            room = room.without(need)
        return room

    def left(self, jobs: Iterable[Job]) -> Room:
        """Returns what is left if these undecided jobs stay too, as far as they can."""
        room = self.beside_staying
        for job in jobs:
            if self.packed(smaller := self.without(room, job)):
                room = smaller
        left = self.packed(room)
        assert left is not None, "the new tasks fit beside the jobs that stay"
        return left


class _Layout:
    """Gives the usable room to one job after the other."""

    def __init__(self, state: State, order: list[Job]) -> None:
        self._state = state
        self._hosts: dict[str, _Host] = {}
        self._undecided = {job: self._hosts_of(job) for job in order if job.is_placed}
        for job, hosts in self._undecided.items():
            for host in hosts:
                host.undecided.append(job)
        self._available = Space.usable(state)  # what the earlier jobs leave
        self._unused = Space.usable(state)  # what the later running jobs leave of that
        self._update_unused(self._hosts.values())

    def keep(self, job: Job, may_stay: bool) -> bool:
        """Lets a running job stay if it may, and the earlier ones leave its room."""
        hosts = self._undecided.pop(job)
        rooms = [(host, host.without(host.beside_staying, job)) for host in hosts]
        stays = may_stay and all(host.packed(room) for host, room in rooms)
        for host, room in rooms:
            host.undecided.remove(job)
            if stays:
                host.beside_staying = room
                self._available[host.instance] = host.left(())
        if not stays:
            self._update_unused(hosts)
        return stays

    def place(self, job: Job) -> list[Instance] | None:
        """Finds and takes new room for a job."""
        # The state does not show where a constrained job can run, so a suspension for it could be in vain.
        if job.constrained and self._unused.first_fit(job) is None:
            return None
        anywhere = self._available.first_fit(job)
        if anywhere is None:
            return None
        gentle = self._available.choose(job, self._slots(job))
        # Shares of GPUs can pack differently in the two spaces.
        instances = gentle if gentle and self._available.fits(job, gentle) else anywhere
        self._available.take(job, instances)
        for instance in instances:
            self._host(instance).new.append(job.need)
        self._update_unused(map(self._host, dict.fromkeys(instances)))
        return instances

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
