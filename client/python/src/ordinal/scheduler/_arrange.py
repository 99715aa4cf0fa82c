"""Turns an order of jobs into a plan."""

from collections.abc import Iterable

from ._claims import defended
from ._headroom import Headroom
from ._layout import Layout, Preference
from ._left_out import LeftOut
from ._messages import Cause, Instance, Job
from ._plan import Plan, ids_of
from ._space import Space
from ._state import State


def fill(state: State, jobs: Iterable[Job], *, passing: bool = True) -> Plan:
    """Starts these jobs in this order, as far as they fit into the free capacity. It leaves running jobs alone.

    Without `passing`, the first job that does not fit holds back all later ones.
    A job that is blocked by other schedulers' tasks reserves capacity and preempts by the cluster's rules.
    """
    plan, space, headroom = Plan(), Space.free(state), Headroom(state.ceilings)
    left_out = LeftOut(state, plan)
    for job in state.running:
        headroom.take(job)
        left_out.note_staying(job)
    for job in jobs:
        if job.is_placed:
            continue
        instances = space.first_fit(job) if headroom.holds(job) else None
        if instances:
            plan.start(job, () if job.constrained else instances)
        else:
            left_out.add(job)
        if instances and not _is_barred(state, job):
            space.take(job, instances)
            headroom.take(job)
            left_out.note_placed(job, instances)
        elif not passing:
            break
    return plan


def arrange(state: State, jobs: Iterable[Job], *, prefer: Preference | None = None) -> Plan:
    """Runs these jobs in this order, as far as they fit, and suspends all others.

    A waiting job takes free capacity if it can, and otherwise displaces the last jobs in the order. A running job stays
    where it is unless an earlier job needs its capacity or its part of a ceiling. Then it moves if it fits elsewhere.
    Jobs that are younger than the minimum run time stay in any case. A job that is blocked by other schedulers' tasks
    reserves capacity and preempts by the cluster's rules.

    `prefer(job, instance)` scores an instance. A job then gets the best instance that the earlier jobs leave, and moves
    if a better one is available. A gang scores as its worst instance.
    """
    return _Arrangement(state, list(jobs), prefer).plan()


def _is_barred(state: State, job: Job) -> bool:
    """Returns whether something that the state does not show keeps a job waiting. It must hold back no room then."""
    refusal = state.refusals.get(job.id)
    if refusal is None or job.is_placed:
        return False
    return refusal.cause in (Cause.CEILING, Cause.INVALID) or (job.constrained and refusal.cause is Cause.NO_ROOM)


class _Arrangement:
    def __init__(self, state: State, jobs: list[Job], prefer: Preference | None) -> None:
        self._state = state
        self._plan = Plan()
        self._staying = dict.fromkeys(defended(jobs))
        for job in state.running if state.min_run_seconds else ():
            if job.running_since is not None and (until := job.running_since + state.min_run_seconds) > state.time:
                self._staying[job] = None
                self._plan.wake_at(until)
        self._order = list(self._staying | dict.fromkeys(jobs))
        self._layout = Layout(state, self._order, prefer)
        self._headroom = Headroom(state.ceilings)
        self._left_out = LeftOut(state, self._plan)
        self._placed: dict[Job, list[Instance]] = {}
        self._successors: dict[Job, Job | None] = {}
        self._last_of_share: dict[str, Job] = {}

    def plan(self) -> Plan:
        for job in self._order:
            if not (job.is_placed and self._keep(job)) and not self._place(job):
                self._left_out.add(job)
        for job in self._state.running:
            if job not in self._staying and job not in self._placed:
                self._plan.suspend(job, successor=self._successors.get(job))
        for job, instances in self._placed.items():
            if job.is_placed:
                self._plan.move(job, instances, successor=self._successors[job])
            else:
                self._plan.start(job, instances)
        return self._plan

    def _keep(self, job: Job) -> bool:
        is_allowed = self._headroom.holds(job)
        successor = self._layout.successor(job) or (None if is_allowed else self._last_of_share.get(job.share))
        if job in self._staying or (is_allowed and not successor and not self._layout.has_better_room(job)):
            self._staying[job] = None
            self._layout.keep(job)
            self._headroom.take(job)
            self._left_out.note_staying(job)
            return True
        self._layout.remove(job)
        # A successor that is suspended itself passes on its own.
        self._successors[job] = (
            self._successors[successor] if successor and successor not in self._placed else successor
        )
        return False

    def _place(self, job: Job) -> bool:
        if not self._headroom.holds(job) or (job.is_placed and job.constrained):  # A move must name its instances.
            return False
        if _is_barred(self._state, job):
            self._placed[job] = []
            return True
        instances = self._layout.place(job)
        if instances is None:
            return False
        self._headroom.take(job)
        self._left_out.note_placed(job, instances)
        if not job.is_placed:
            self._last_of_share[job.share] = job
        # No move changes only the GPUs. Such a job is suspended, and the next plan starts it.
        if sorted(ids_of(instances)) != sorted(place.instance for place in job.places):
            self._placed[job] = [] if job.constrained else instances
        return True
