"""boto3 runs a task and a job, finds the task's address and events, and reads the refusals of other services."""

import json
import time

import boto3
from botocore.exceptions import ClientError

ecs, ec2, sqs, batch = (boto3.client(name) for name in ("ecs", "ec2", "sqs", "batch"))
ATTEMPTS = 300


def start_task():
    [vpc] = ec2.describe_vpcs(Filters=[{"Name": "isDefault", "Values": ["true"]}])["Vpcs"]
    [subnet] = ec2.describe_subnets(Filters=[{"Name": "vpc-id", "Values": [vpc["VpcId"]]}])["Subnets"]
    container = {"name": "main", "image": "busybox", "memory": 32, "command": ["sleep", "600"]}
    ecs.register_task_definition(family="idle", networkMode="awsvpc", containerDefinitions=[container])
    network = {"awsvpcConfiguration": {"subnets": [subnet["SubnetId"]]}}
    return ecs.run_task(taskDefinition="idle", networkConfiguration=network)["tasks"][0]


def address(task):
    details = {each["name"]: each["value"] for each in task["attachments"][0]["details"]}
    found = ec2.describe_network_interfaces(NetworkInterfaceIds=[details["networkInterfaceId"]])
    return found["NetworkInterfaces"][0]["PrivateIpAddress"]


def stopped_reason(queue, task):
    for _ in range(ATTEMPTS):
        for message in sqs.receive_message(QueueUrl=queue, MaxNumberOfMessages=10).get("Messages", []):
            sqs.delete_message(QueueUrl=queue, ReceiptHandle=message["ReceiptHandle"])
            detail = json.loads(message["Body"])["detail"]
            if detail.get("taskArn") == task["taskArn"] and detail["lastStatus"] == "STOPPED":
                return detail["stoppedReason"]
    raise TimeoutError("the queue has no event of the stop")


def run_job():
    size = [{"type": "VCPU", "value": "1"}, {"type": "MEMORY", "value": "32"}]
    container = {"image": "busybox", "command": ["true"], "resourceRequirements": size}
    batch.register_job_definition(jobDefinitionName="quick", type="container", containerProperties=container)
    job = batch.submit_job(jobName="quick", jobQueue="default", jobDefinition="quick")["jobId"]
    for _ in range(ATTEMPTS):
        status = batch.describe_jobs(jobs=[job])["jobs"][0]["status"]
        if status in ("SUCCEEDED", "FAILED"):
            break
        time.sleep(0.5)
    return status


def print_refusals():
    """Tries a service of each protocol."""
    for client, call in [
        (ec2, "describe_volumes"),
        (sqs, "list_queues"),
        (boto3.client("iam"), "list_roles"),
        (boto3.client("s3"), "list_buckets"),
        (boto3.client("eks"), "list_clusters"),
        (boto3.client("route53"), "list_hosted_zones"),
    ]:
        try:
            getattr(client, call)()
        except ClientError as refusal:
            print("{Code}: {Message}".format(**refusal.response["Error"]))


print("caller:", boto3.client("sts").get_caller_identity()["UserId"])
events = sqs.get_queue_url(QueueName="events")["QueueUrl"]
idle = start_task()
print("address:", address(idle))
ecs.stop_task(task=idle["taskArn"], reason="enough")
print("stopped:", stopped_reason(events, idle))
print("job:", run_job())
print_refusals()
