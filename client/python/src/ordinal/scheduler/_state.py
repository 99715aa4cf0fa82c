"""The scheduler's copy of its cluster."""

from bisect import bisect_left, insort
from collections.abc import Iterable, Mapping
from math import inf

from ._messages import Instance, Job, Json, Phase, Refusal, Use, read_instance, read_job, read_use


def _arrival(job: Job) -> tuple[float, int, str, int]:
    return job.submitted_at, job.sequence, job.name, job.index


def _read_ceilings(ceilings: Iterable[Json]) -> dict[str, tuple[float, ...]]:
    return {each["share"]: tuple(each.get(name, inf) for name in ("cpu", "memory", "gpuMilli")) for each in ceilings}


class State:
    """The instances and this scheduler's jobs. It changes between the calls of a policy.

    `order` is its order ID, and `time` the present time in seconds since 1970. A policy must use no other clock.
    `refusals` has the refused items of the last plan, by the ID of their job.
    `ceilings` has the CPU, memory and thousandths of GPUs that its jobs may use, for each share with a ceiling.
    No job can be suspended for `min_run_seconds` after its launch.
    """

    def __init__(self) -> None:
        self.order = 0
        self.time = 0.0
        self.refusals: Mapping[str, Refusal] = {}
        self.ceilings: Mapping[str, tuple[float, ...]] = {}
        self.min_run_seconds = 0.0
        self._total_ceilings = self.ceilings
        self._instances: dict[str, Instance] = {}
        self._by_id: dict[str, Job] = {}
        self._use: dict[tuple[str, str], Use] = {}
        self._all: list[Job] = []
        self._waiting: list[Job] = []
        self._running: list[Job] = []

    @property
    def instances(self) -> list[Instance]:
        """All instances by ID, also those that are not open."""
        return list(self._instances.values())

    @property
    def jobs(self) -> list[Job]:
        """All jobs, the oldest first."""
        return self._all.copy()

    @property
    def waiting(self) -> list[Job]:
        """The jobs that a plan can start, WAITING and STOPPING, the oldest first."""
        return self._waiting.copy()

    @property
    def running(self) -> list[Job]:
        """The jobs that a plan can suspend or move, RUNNING and STARTING, the oldest first."""
        return self._running.copy()

    def instance(self, id: str) -> Instance | None:
        return self._instances.get(id)

    def job(self, id: str) -> Job | None:
        return self._by_id.get(id)

    def attained(self, job: Job) -> float:
        """Returns the seconds that a job has run, in all its attempts."""
        present = 0.0 if job.running_since is None else max(0.0, self.time - job.running_since)
        # The times have whole milliseconds. Without rounding, float errors would break ties.
        return round(job.attained_seconds + present, 3)

    def use(self, subject: Job | Instance) -> Use | None:
        """Returns what a running job, or all tasks of an instance, really use. None means that none is measured."""
        if isinstance(subject, Instance):
            return self._use.get(("instanceUse", subject.id))
        return self._use.get(("jobUse", subject.id)) if subject.phase is Phase.RUNNING else None

    def apply(self, message: Json) -> None:
        """Applies a `State` message in its JSON form. Tests of a policy can build their states with it."""
        if message.get("snapshot"):
            for each in (self._instances, self._by_id, self._use, self._all, self._waiting, self._running):
                each.clear()
        self.order = int(message.get("order", 0))
        self.time = message.get("time", 0.0)
        if (limits := message.get("limits")) is not None:
            self.min_run_seconds = limits.get("minRunSeconds", 0.0)
            self.ceilings = _read_ceilings(limits.get("ceilings", ()))
            self._total_ceilings = _read_ceilings(limits.get("totalCeilings", ())) or self.ceilings
        for id in message.get("removedInstances", ()):
            self._instances.pop(id, None)
        known = len(self._instances)
        for instance in map(read_instance, message.get("instances", ())):
            self._instances[instance.id] = instance
        if len(self._instances) > known:  # The order of the messages differs between managers, and in a replay.
            self._instances = dict(sorted(self._instances.items()))
        for id in message.get("removedJobs", ()):
            self._remove(id)
        for job in map(read_job, message.get("jobs", ())):
            self._remove(job.id)
            self._by_id[job.id] = job
            for jobs in self._lists_of(job):
                insort(jobs, job, key=_arrival)
        self._apply_use(message)

    def _apply_use(self, message: Json) -> None:
        for kind in ("jobUse", "instanceUse"):
            for use in map(read_use, message.get(kind, ())):
                if use.measured:
                    self._use[kind, use.id] = use
                else:
                    self._use.pop((kind, use.id), None)

    def _remove(self, id: str) -> None:
        if job := self._by_id.pop(id, None):
            for jobs in self._lists_of(job):
                del jobs[jobs.index(job, bisect_left(jobs, _arrival(job), key=_arrival))]

    def _lists_of(self, job: Job) -> tuple[list[Job], list[Job]]:
        return self._all, self._running if job.is_placed else self._waiting
