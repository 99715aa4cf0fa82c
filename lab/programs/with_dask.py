"""Dask starts a scheduler and two workers as tasks, and computes on them."""

import os

import boto3
from dask_cloudprovider.aws import ECSCluster
from distributed import Client


def definition(name):
    """Dask's own definitions ask for more open files than some machines allow."""
    container = {"name": name, "image": "daskdev/dask", "memory": 512, "command": [name]}
    boto3.client("ecs").register_task_definition(family=name, networkMode="awsvpc", containerDefinitions=[container])
    return name


cluster = ECSCluster(
    cluster_arn="default",
    execution_role_arn="unused",
    task_role_arn="unused",
    security_groups=["unused"],
    skip_cleanup=True,
    scheduler_task_definition_arn=definition("dask-scheduler"),
    worker_task_definition_arn=definition("dask-worker"),
    n_workers=2,
    worker_cpu=1024,
    worker_mem=512,
    environment={"PATH": os.environ["PATH"]},
)
with cluster, Client(cluster) as client:
    client.wait_for_workers(2, timeout=300)
    print("result:", client.gather(client.map(pow, range(5), [2] * 5)))
