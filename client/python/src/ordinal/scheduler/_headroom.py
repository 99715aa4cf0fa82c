"""What the ceilings of shares leave to one plan."""

from collections.abc import Mapping
from operator import sub

from ._messages import Job


def _amounts(job: Job) -> tuple[int, int, int]:
    need = job.need
    return job.tasks * need.cpu, job.tasks * need.memory, job.tasks * need.gpus * need.gpu_milli


class Headroom:
    """Begins as if this scheduler ran nothing."""

    def __init__(self, ceilings: Mapping[str, tuple[float, ...]]) -> None:
        self._left = dict(ceilings)

    def holds(self, job: Job) -> bool:
        left = self._left.get(job.share)
        return left is None or all(wanted <= max(0, most) for wanted, most in zip(_amounts(job), left, strict=True))

    def take(self, job: Job) -> None:
        if left := self._left.get(job.share):
            self._left[job.share] = tuple(map(sub, left, _amounts(job)))
