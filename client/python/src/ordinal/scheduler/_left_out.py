"""Decides what becomes of the jobs that do not fit into a plan."""

from collections import Counter
from collections.abc import Iterable
from operator import attrgetter

from ._claims import terms
from ._headroom import Headroom
from ._messages import Instance, Job, Phase
from ._plan import Plan
from ._space import Space
from ._state import State

# This many jobs of one share and rank queue at a time, and this many of those with one size.
QUEUED_MAX = 100
QUEUED_ALIKE_MAX = 10
REASONS_MAX = 100
NO_ROOM = "The policy has found no room for it beside the jobs that come first."
AT_CEILING = "The jobs that come first use up the ceiling of its share."


class LeftOut:
    """Gets the jobs in their order. A job that only other schedulers' tasks block joins the cluster's queue."""

    def __init__(self, state: State, plan: Plan) -> None:
        self._has_rivals = (
            any(job.claimed for job in state.waiting)
            or state.ceilings != state._total_ceilings
            or any(each.open and each.usable != each.total for each in state.instances)
        )
        self._state = state
        self._plan = plan
        self._space = Space(state, attrgetter("total"))
        self._headroom = Headroom(state._total_ceilings)
        self._spared: list[str] = []
        self._queued: Counter[object] = Counter()
        self._reasons = 0

    def note_staying(self, job: Job) -> None:
        self._spared.append(job.id)
        self._headroom.take(job)
        for place in job.places if self._has_rivals else ():
            if instance := self._state.instance(place.instance):
                self._space[instance] = self._space[instance].without(job.need, place.gpus)

    def note_placed(self, job: Job, instances: Iterable[Instance]) -> None:
        self._headroom.take(job)
        for instance in instances if self._has_rivals else ():
            self._space[instance] = self._space[instance].without(job.need)

    def add(self, job: Job) -> None:
        self._plan._reason = NO_ROOM
        if job.phase is not Phase.WAITING:
            return
        if self._has_rivals and self._admit(job):
            self._plan._defaults[job.id] = {"queues": True, "spares": self._spared}
            self._spared = []
        elif self._reasons < REASONS_MAX and not self._headroom.holds(job):
            self._reasons += 1
            self._plan._defaults[job.id] = {"reason": AT_CEILING}

    def _admit(self, job: Job) -> bool:
        if job.claimed:
            return self._space.first_fit(job) is not None
        alike = terms(job), job.need, job.tasks, job.constrained and job.name
        if self._queued[terms(job)] >= QUEUED_MAX or self._queued[alike] >= QUEUED_ALIKE_MAX:
            return False
        if fits := self._headroom.holds(job) and self._space.first_fit(job) is not None:
            self._queued.update([terms(job), alike])
        return fits
