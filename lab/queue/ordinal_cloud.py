"""`ordinal cloud up`: three replicas, a manager, the schedulers, and one agent."""

import http.client
import json
import re
import time
from collections import Counter
from contextlib import closing
from typing import Any

from docker_system import IMAGE, MEMORY_MIB
from rig import POLL_SECONDS, STALL_SECONDS_MAX, Processes, for_each, shares

MANAGER_PORT = 7500
TASK_CPU = 256
DESCRIBED_MAX = 100
PROCESS_LOGGING = """
java.lang.ProcessBuilder.level=FINE
java.lang.ProcessBuilder.handlers=java.util.logging.ConsoleHandler
java.util.logging.ConsoleHandler.level=FINE
"""


class OrdinalCloud:
    def __init__(self, processes: Processes, slots: int, network: str | None, logs_programs: bool) -> None:
        """Tasks run in Docker if they have a network mode, and else as processes."""
        self._processes = processes
        size = [f"--instance-cpu={slots * TASK_CPU}", f"--instance-memory={slots * MEMORY_MIB}"]
        agent = ["--docker", "--image-pull=never"] if network else ["--agents=1"]
        command = [str(processes.program), "cloud", "up", *agent, *size, "--no-console", "--data=data"]
        if logs_programs:
            (file := processes.folder / "logging.properties").write_text(PROCESS_LOGGING)
            command = ["env", f"ORDINAL_JAVA_OPTS=-Djava.util.logging.config.file={file}", *command]
        processes.start_other("cloud", command)
        processes.until(lambda: "Ctrl-C" in (processes.folder / "cloud.log").read_text())
        program = {"image": IMAGE, "command": ["true"]}
        container = {"name": "t", "cpu": TASK_CPU, "memory": MEMORY_MIB, **program}
        task = {"family": "short", "networkMode": network or "bridge", "containerDefinitions": [container]}
        needs = [{"type": "VCPU", "value": str(TASK_CPU / 1024)}, {"type": "MEMORY", "value": str(MEMORY_MIB)}]
        job = {"type": "container", "containerProperties": {"resourceRequirements": needs, **program}}
        with closing(Client()) as client:
            client.post("/", task, {"X-Amz-Target": "AmazonEC2ContainerServiceV20141113.RegisterTaskDefinition"})
            client.batch("registerjobdefinition", jobDefinitionName="single", **job)

    def run_tasks(self, name: str, count: int) -> None:
        """Returns when all have succeeded."""
        self._processes.run("batch", "submit", name, "short", f"--count={count}")
        self._processes.run("batch", "wait", name)

    def run_jobs(self, name: str, count: int, clients: int) -> None:
        """Returns when each client has seen all its jobs succeed."""

        def work(share: int) -> None:
            with closing(Client()) as client:
                job = {"jobName": name, "jobQueue": "default", "jobDefinition": "single"}
                client.wait([client.batch("submitjob", **job)["jobId"] for _ in range(share)])

        for_each(work, shares(count, clients), clients)

    def commands(self, name: str) -> dict[str, list[str]]:
        return {"submit": ["batch", "submit", name, "short"], "wait": ["batch", "wait", name]}

    def commits(self) -> int:
        return max(map(int, re.findall(r'"order" ?: ?(\d+)', self._processes.run("status", "--json"))))

    def programs(self) -> Counter[str]:
        """All processes that the agent has started so far, by program. Tasks do not count."""
        return Counter(re.findall(r'cmd: "[^"]*/([^"/]+)"', (self._processes.folder / "cloud.log").read_text()))


class Client(http.client.HTTPConnection):
    """One connection to the manager, which stays open like that of an SDK."""

    def __init__(self) -> None:
        super().__init__("127.0.0.1", MANAGER_PORT, timeout=STALL_SECONDS_MAX)

    def post(self, path: str, body: object, headers: dict[str, str]) -> Any:
        self.request("POST", path, json.dumps(body).encode(), headers)
        reply = self.getresponse()
        if reply.status != 200:
            raise OSError(f"the manager refuses {path}: {reply.read().decode()}")
        return json.load(reply)

    def batch(self, operation: str, **body: object) -> Any:
        return self.post(f"/v1/{operation}", body, {})

    def wait(self, ids: list[str]) -> None:
        """Jobs start in their order, so it polls only the last one of each page."""
        for first in range(0, len(ids), DESCRIBED_MAX):
            page = ids[first : first + DESCRIBED_MAX]
            self._poll(page[-1:])
            self._poll(page)

    def _poll(self, ids: list[str]) -> None:
        deadline = time.monotonic() + STALL_SECONDS_MAX
        while True:
            status = {job["jobId"]: job["status"] for job in self.batch("describejobs", jobs=ids)["jobs"]}
            if not (ids := [each for each in ids if status[each] != "SUCCEEDED"]):
                return
            if status[ids[0]] == "FAILED" or time.monotonic() > deadline:
                raise ChildProcessError(f"the job {ids[0]} is {status[ids[0]]}")
            time.sleep(POLL_SECONDS)
