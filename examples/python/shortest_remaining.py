"""Shortest remaining time first. A job that will end sooner suspends those that will end later.

Users estimate the run time with the tag `duration`, in seconds. Jobs must save their progress when they are stopped.
"""

from ordinal.scheduler import Job, Plan, State, arrange, run

DEFAULT_SECONDS = 3600


def policy(state: State) -> Plan:
    def remaining(job: Job) -> float:
        # The estimate of a late job doubles, so late jobs take ever longer turns.
        estimate = max(1, job.number("duration", DEFAULT_SECONDS))
        while estimate < state.attained(job):
            estimate *= 2
        return estimate - state.attained(job)

    return arrange(state, sorted(state.jobs, key=remaining))


if __name__ == "__main__":
    run("shortest", policy)
