"""A DAG that passes the last line of a task of ECS to a job of AWS Batch, which fails for any other line."""

from datetime import timedelta

import boto3
from airflow.providers.amazon.aws.operators.batch import BatchOperator
from airflow.providers.amazon.aws.operators.ecs import EcsRunTaskOperator
from airflow.sdk import DAG, task


@task
def register():
    logs = {"logDriver": "awslogs", "options": {"awslogs-group": "airflow", "awslogs-stream-prefix": "run"}}
    container = {"image": "busybox", "memory": 32, "command": ["seq", "42"]}
    boto3.client("ecs").register_task_definition(
        family="count", containerDefinitions=[{"name": "main", "logConfiguration": logs, **container}]
    )
    boto3.client("batch").register_job_definition(
        jobDefinitionName="compare", type="container", containerProperties={"vcpus": 1, **container}
    )


with DAG("both"):
    count = EcsRunTaskOperator(
        task_id="count",
        cluster="default",
        task_definition="count",
        overrides={},
        awslogs_group="airflow",
        awslogs_stream_prefix="run/main",
        awslogs_fetch_interval=timedelta(seconds=1),
        waiter_delay=1,
    )
    compare = BatchOperator(
        task_id="compare",
        job_name="compare",
        job_queue="default",
        job_definition="compare",
        container_overrides={"command": ["test", "{{ ti.xcom_pull(task_ids='count') }}", "=", "42"]},
    )
    register() >> count >> compare
