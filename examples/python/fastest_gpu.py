"""Gives the fast GPUs to the jobs that gain the most from them.

A job's tag `speed_MODEL` says how fast it runs on that model of GPU. Jobs must save their progress when they are moved.
"""

from ordinal.scheduler import Instance, Job, Plan, State, arrange, run


def speed(job: Job, instance: Instance) -> float:
    return max(0.001, job.number(f"speed_{instance.gpu_model}", 1))


def policy(state: State) -> Plan:
    one_of_each_model = {instance.gpu_model: instance for instance in state.instances if instance.total.gpus}.values()

    def gain(job: Job) -> float:
        speeds = [speed(job, instance) for instance in one_of_each_model]
        return max(speeds, default=1) / min(speeds, default=1)

    return arrange(state, sorted(state.jobs, key=gain, reverse=True), prefer=speed)


if __name__ == "__main__":
    run("fastest-gpu", policy)
