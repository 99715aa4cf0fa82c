"""Dask starts a scheduler and two workers as tasks, and computes on them."""

import os
import sys

import botocore.session
from dask_cloudprovider.aws import ECSCluster
from distributed import Client


def definition(name, memory):
    """Dask's own definitions ask for more open files than some machines allow."""
    container = {"name": name, "image": "daskdev/dask", "memory": memory, "command": [name]}
    # A container gets the same Python as this client.
    container["mountPoints"] = [{"sourceVolume": "python", "containerPath": sys.prefix, "readOnly": True}]
    volume = {"name": "python", "host": {"sourcePath": sys.prefix}}
    ecs = botocore.session.get_session().create_client("ecs")
    ecs.register_task_definition(family=name, networkMode="awsvpc", containerDefinitions=[container], volumes=[volume])
    return name


cluster = ECSCluster(
    cluster_arn="default",
    execution_role_arn="unused",
    task_role_arn="unused",
    security_groups=["unused"],
    skip_cleanup=True,
    scheduler_task_definition_arn=definition("dask-scheduler", 512),
    worker_task_definition_arn=definition("dask-worker", 900),
    n_workers=2,
    worker_cpu=1024,
    worker_mem=512,
    environment={"PATH": os.environ["PATH"]},
)
with cluster, Client(cluster) as client:
    client.wait_for_workers(2, timeout=300)
    print("result:", client.gather(client.map(pow, range(5), [2] * 5)))
    print("subnets:", len({address.rpartition(".")[0] for address in client.nthreads()}))
