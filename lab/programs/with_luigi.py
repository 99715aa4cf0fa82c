"""Luigi writes a file in a task of ECS, and then copies it in a job of AWS Batch."""

from pathlib import Path

import boto3
import luigi
from luigi.contrib.batch import BatchTask
from luigi.contrib.ecs import ECSTask

first, second = Path("first").resolve(), Path("second").resolve()


class Write(ECSTask):
    @property
    def command(self):
        return [{"name": "main", "command": ["sh", "-c", f"echo through both >{first}"]}]

    def output(self):
        return luigi.LocalTarget(first)


class Copy(BatchTask):
    def requires(self):
        return Write(task_def_arn="write")

    def output(self):
        return luigi.LocalTarget(second)


boto3.client("ecs").register_task_definition(
    family="write", containerDefinitions=[{"name": "main", "image": "busybox", "memory": 32}]
)
boto3.client("batch").register_job_definition(
    jobDefinitionName="copy",
    type="container",
    containerProperties={"image": "busybox", "vcpus": 1, "memory": 32, "command": ["cp", str(first), str(second)]},
)
succeeded = luigi.build([Copy(job_definition="copy", job_queue="default", poll_time=1)], local_scheduler=True)
print("result:", succeeded, second.read_text())
