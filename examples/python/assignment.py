"""Matches waiting jobs and instances all at once, with SciPy's solver for the assignment problem.

It starts as many jobs as it can, and packs them tightly. An instance gets one job in a round. Each start changes the
state, so the next round follows at once.
"""

from itertools import islice

from scipy.optimize import linear_sum_assignment

from ordinal.scheduler import Instance, Job, Plan, Space, State, run

JOBS_A_ROUND = 100
IMPOSSIBLE = 1e6


def waste(job: Job, instance: Instance) -> float:
    """Returns the sum of the fractions of CPU, memory and GPUs that the job would leave free."""
    left, total = instance.free.without(job.need), instance.total
    pairs = (left.cpu, total.cpu), (left.memory, total.memory), (sum(left.gpus), sum(total.gpus))
    return sum(free / whole for free, whole in pairs if whole)


def policy(state: State) -> Plan:
    plan, space, instances = Plan(), Space.free(state), state.instances

    def is_simple(job: Job) -> bool:
        return job.tasks == 1 and not job.constrained

    def costs(job: Job) -> list[float]:
        possible = {each for each in space.slots(job) if space.choose(job, [each])}
        return [waste(job, each) if each in possible else IMPOSSIBLE for each in instances]

    # A refused job must not win the same instance in every round.
    jobs = (job for job in state.waiting if is_simple(job) and job.id not in state.refusals and space.first_fit(job))
    if rows := list(islice(jobs, JOBS_A_ROUND)):
        for row, column in zip(*linear_sum_assignment([costs(job) for job in rows]), strict=True):
            if space.fits(rows[row], instances[column]):
                space.take(rows[row], instances[column])
                plan.start(rows[row], instances[column])
    # The cluster finds the instances of gangs, and of constrained and refused jobs.
    for job in state.waiting:
        if (not is_simple(job) or job.id in state.refusals) and space.first_fit(job):
            plan.start(job)
    return plan


if __name__ == "__main__":
    run("assignment", policy)
