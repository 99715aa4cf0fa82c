"""One controller and one node of Slurm, without authentication, accounting or cgroups."""

import os
import time
from pathlib import Path

from rig import Processes

POLL_SECONDS = 0.1
STALL_SECONDS_MAX = 120


class Slurm:
    def __init__(self, processes: Processes, slots: int, tasks: int, changes: list[str]) -> None:
        self._processes = processes
        self._tasks = tasks
        settings = configuration(processes.folder, slots, tasks) | dict(each.partition("=")[::2] for each in changes)
        file = processes.folder / "slurm.conf"
        file.write_text("".join(f"{name}={value}\n" for name, value in settings.items()))
        os.environ["SLURM_CONF"] = str(file)
        processes.start("controller", "slurmctld", "-D")
        processes.start("node", "slurmd", "-D", "-N", "localhost")
        processes.until(lambda: processes.run("sinfo", "--noheader", "--format=%t").strip() == "idle")

    def run_tasks(self, name: str) -> None:
        """Each task adds a byte to a file. That proves its run, and spares the controller our questions."""
        tally = self._processes.folder / name
        tally.touch()
        self._processes.run("sbatch", f"--array=1-{self._tasks}", "--output=/dev/null", f"--wrap=echo >>{name}")
        seen, last = 0, time.monotonic()
        while (ran := tally.stat().st_size) < self._tasks:
            if ran > seen:
                seen, last = ran, time.monotonic()
            elif time.monotonic() - last > STALL_SECONDS_MAX:
                raise TimeoutError(f"Slurm has run only {ran} of {self._tasks} tasks")
            time.sleep(POLL_SECONDS)
        self._processes.until(lambda: not self._processes.run("squeue", "--noheader"))


def configuration(folder: Path, slots: int, tasks: int) -> dict[str, object]:
    places = {
        name: folder / name for name in ["StateSaveLocation", "SlurmdSpoolDir", "SlurmctldPidFile", "SlurmdPidFile"]
    }
    return {
        **places,
        "ClusterName": "life",
        "SlurmctldHost": "localhost(127.0.0.1)",
        "SlurmUser": "root",
        "MaxArraySize": tasks + 1,
        "MaxJobCount": 2 * tasks + 10_000,
        # Tasks share the node, which may claim more processors than it has.
        "SelectType": "select/cons_tres",
        "SelectTypeParameters": "CR_CPU",
        "SlurmdParameters": "config_overrides",
        # Whatever costs time and can be turned off is off.
        "AuthType": "auth/none",
        "CredType": "cred/none",
        "TaskPlugin": "task/none",
        "MpiDefault": "none",
        "ProctrackType": "proctrack/pgid",
        "MailProg": "/bin/true",
        "SlurmctldDebug": "error",
        "SlurmdDebug": "error",
        "MinJobAge": 2,
        "SchedulerType": "sched/builtin",
        "SchedulerParameters": f"batch_sched_delay=0,sched_min_interval=0,default_queue_depth={8 * slots}",
        "NodeName": f"localhost NodeAddr=127.0.0.1 CPUs={slots}",
        "PartitionName": "all Nodes=ALL Default=YES State=UP",
    }
