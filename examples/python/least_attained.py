"""Least attained service, with time slices. The jobs that have run least come first, so it needs no estimates.

Each slice of a job is twice as long as its last, so a long job is suspended only a few times for its equals.
"""

import math

from ordinal.scheduler import Job, Plan, State, arrange, run

FIRST_SLICE_SECONDS = 60


def policy(state: State) -> Plan:
    def used_slices(job: Job) -> int:
        return int(math.log2(1 + state.attained(job) / FIRST_SLICE_SECONDS))

    # Among equals, a running job comes first, and then the oldest.
    plan = arrange(state, sorted(state.jobs, key=lambda job: (used_slices(job), not job.is_placed)))
    if state.waiting:
        for job in state.running:
            slice_end = FIRST_SLICE_SECONDS * (2 ** (used_slices(job) + 1) - 1)
            plan.wake_at(state.time + max(1, slice_end - state.attained(job)))
    return plan


if __name__ == "__main__":
    run("least-attained", policy)
