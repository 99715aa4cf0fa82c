"""A worker with the default ECS pool runs a flow, and notices a container that dies before its flow begins."""

import os
from pathlib import Path

from prefect import flow
from prefect.deployments import run_deployment


@flow
def greet():
    print("hello")


def outcome(**variables):
    return run_deployment("greet/lab", job_variables=variables, timeout=300, poll_interval=1).state.name


if __name__ == "__main__":
    here = Path(__file__)
    inherited = {name: os.environ[name] for name in ("PATH", "DO_NOT_TRACK")}
    stored = flow.from_source(str(here.parent), f"{here.name}:greet")
    stored.deploy("lab", work_pool_name="ecs", build=False, push=False, job_variables={"env": inherited})
    print("result:", outcome(), outcome(command="false"))
