"""The users of PythonSchedulersIT. Their jobs and a service ask for far more than the cluster's four CPUs.

A job runs until its file in `gates` exists, so the test decides how many have ended before each fault.
"""

import sys
import time
from collections import Counter
from pathlib import Path

import boto3

batch, ecs = boto3.client("batch"), boto3.client("ecs")
GATES, EVENTS, JOBS = (Path(name).absolute() for name in ("gates", "events", "jobs"))
WORK = """
say() { echo "$1 $AWS_BATCH_JOB_ID" >>"$EVENTS"; }
stopped=; trap 'stopped=1' TERM
say start
until [ -e "$GATES/$AWS_BATCH_JOB_ID" ]; do
  if [ -n "$stopped" ]; then say stop; exit 143; fi
  sleep 0.2
done
say end
"""


def events(kind):
    return Counter(line.split()[1] for line in EVENTS.read_text().splitlines() if line.startswith(kind))


def until(condition):
    for _ in range(1200):
        if result := condition():
            return result
        time.sleep(0.5)
    sys.exit(f"waited in vain, after these events:\n{EVENTS.read_text()}")


def add_job(scheduler, duration, cpus=1):
    job = batch.submit_job(
        jobName=scheduler or "shipped",
        jobQueue="default",
        jobDefinition="work",
        containerOverrides={"resourceRequirements": [{"type": "VCPU", "value": str(cpus)}]},
        tags={"duration": str(duration)} | ({"ordinal:scheduler": scheduler} if scheduler else {}),
    )
    return job["jobId"]


def submit():
    GATES.mkdir()
    EVENTS.touch()
    web = {"name": "web", "image": "busybox", "cpu": 1024, "memory": 64, "command": ["sleep", "3600"]}
    ecs.register_task_definition(family="web", containerDefinitions=[web])
    container = {
        "image": "busybox",
        "command": ["sh", "-c", WORK],
        "environment": [{"name": "GATES", "value": str(GATES)}, {"name": "EVENTS", "value": str(EVENTS)}],
        "resourceRequirements": [{"type": "VCPU", "value": "1"}, {"type": "MEMORY", "value": "64"}],
    }
    batch.register_job_definition(jobDefinitionName="work", type="container", containerProperties=container)
    # The first job is long and wide, so its scheduler suspends it for the later ones.
    jobs = [add_job("shortest", 900_000, cpus=3)]
    until(lambda: events("start"))
    jobs += [add_job(scheduler, 10_000) for _ in range(8) for scheduler in ("shortest", "assignment", "")]
    ecs.create_service(serviceName="web", taskDefinition="web", desiredCount=1)
    until(lambda: events("stop"))
    JOBS.write_text("\n".join(jobs))


def release(count):
    """Lets running jobs end, until this many have."""

    def step():
        for job in events("start") - events("stop") - events("end"):
            if len(list(GATES.iterdir())) < int(count):
                (GATES / job).touch()
        return len(events("end")) >= int(count)

    until(step)


def check():
    jobs = JOBS.read_text().split()

    def states():
        return Counter(job["status"] for job in batch.describe_jobs(jobs=jobs)["jobs"])

    until(lambda: states().keys() <= {"SUCCEEDED", "FAILED"})
    until(lambda: ecs.describe_services(services=["web"])["services"][0]["runningCount"])
    assert states() == {"SUCCEEDED": len(jobs)}, states()
    assert events("end") == Counter(jobs), events("end")
    assert events("start") == events("stop") + events("end"), EVENTS.read_text()
    print(f"{len(jobs)} jobs have ended once; suspensions: {events('stop').total()}")


{"submit": submit, "release": release, "check": check}[sys.argv[1]](*sys.argv[2:])
