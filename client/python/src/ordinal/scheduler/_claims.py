"""Keeps the capacity that a job has won from other schedulers."""

from collections.abc import Iterable, Iterator
from math import inf

from ._messages import Job

Terms = tuple[str, tuple[int, int]]


def _rank(job: Job) -> tuple[int, int]:
    return job.precedence, job.priority


def terms(job: Job) -> Terms:
    """Returns the share and the rank by which a job competes."""
    return job.share, _rank(job)


def holders(order: Iterable[Job]) -> dict[str, Job]:
    """Returns the job that has reserved each instance. Of several, the highest rank counts, and then the first."""
    found: dict[str, Job] = {}
    for job in sorted((each for each in order if each.reserved_instances), key=_rank, reverse=True):
        for id in job.reserved_instances:
            found.setdefault(id, job)
    return found


def defended(order: list[Job]) -> Iterator[Job]:
    """Yields the claimed jobs that must stay, because an earlier job with a weaker claim could not win their capacity.

    That job could lose the capacity to the other scheduler, and the three would preempt each other forever.
    """
    oldest: dict[Terms, float] = {}
    for job in order if any(each.claimed for each in order) else ():
        if not job.is_placed:
            oldest[terms(job)] = min(job.submitted_at, oldest.get(terms(job), inf))
        elif job.claimed and (
            job.running_since is None
            or any(
                since <= job.running_since and (share != job.share or rank < _rank(job))
                for (share, rank), since in oldest.items()
            )
        ):
            yield job
