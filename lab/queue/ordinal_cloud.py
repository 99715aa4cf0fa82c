"""`ordinal cloud up`: three replicas, a manager, the schedulers, and one agent that runs processes."""

import json

from rig import Processes

TASK_CPU, TASK_MEMORY = 128, 16


class OrdinalCloud:
    def __init__(self, processes: Processes, slots: int, tasks: int) -> None:
        self._processes = processes
        self._tasks = tasks
        size = [f"--instance-cpu={slots * TASK_CPU}", f"--instance-memory={slots * TASK_MEMORY}"]
        processes.start("cloud", "cloud", "up", "--agents=1", *size, "--no-console", "--data=data")
        processes.until(lambda: "Ctrl-C" in (processes.folder / "cloud.log").read_text())
        container = {"name": "t", "image": "x", "cpu": TASK_CPU, "memory": TASK_MEMORY, "command": ["true"]}
        file = processes.folder / "definition.json"
        file.write_text(json.dumps({"family": "short", "containerDefinitions": [container]}))
        processes.run("blox", "register-task-definition", f"--file={file}")

    def run_tasks(self, name: str) -> None:
        """Returns when all have succeeded."""
        self._processes.run("batch", "submit", name, "short", f"--count={self._tasks}")
        self._processes.run("batch", "wait", name)
