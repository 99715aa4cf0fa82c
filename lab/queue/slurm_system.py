"""One controller and one node of Slurm, without authentication, accounting or cgroups."""

import os
import time
from pathlib import Path

from rig import POLL_SECONDS, STALL_SECONDS_MAX, Processes, for_each, shares


class Slurm:
    def __init__(self, processes: Processes, slots: int, tasks: int, changes: list[str]) -> None:
        self._processes = processes
        settings = configuration(processes.folder, slots, tasks) | dict(each.partition("=")[::2] for each in changes)
        file = processes.folder / "slurm.conf"
        file.write_text("".join(f"{name}={value}\n" for name, value in settings.items()))
        os.environ["SLURM_CONF"] = str(file)
        processes.start("controller", "slurmctld", "-D")
        processes.start("node", "slurmd", "-D", "-N", "localhost")
        processes.until(lambda: processes.run("sinfo", "--noheader", "--format=%t").strip() == "idle")

    def run_tasks(self, name: str, count: int) -> None:
        self._processes.run(*sbatch(name), f"--array=1-{count}")
        self._wait(name, count)

    def run_jobs(self, name: str, count: int, clients: int) -> None:
        """Each client is a shell, which starts a command more cheaply than Python."""
        loop = 'for _ in $(seq "$0"); do "$@"; done'
        run = self._processes.run
        for_each(lambda share: run("sh", "-ec", loop, str(share), *sbatch(name)), shares(count, clients), clients)
        self._wait(name, count)

    def commands(self, name: str) -> dict[str, list[str]]:
        return {"submit": sbatch(name), "wait": ["squeue"]}

    def _wait(self, name: str, count: int) -> None:
        tally = self._processes.folder / name
        tally.touch()
        seen, last = 0, time.monotonic()
        while (ran := tally.stat().st_size) < count:
            if ran > seen:
                seen, last = ran, time.monotonic()
            elif time.monotonic() - last > STALL_SECONDS_MAX:
                raise TimeoutError(f"Slurm has run only {ran} of {count} tasks")
            time.sleep(POLL_SECONDS)
        self._processes.until(lambda: not self._processes.run("squeue", "--noheader"))


def sbatch(tally: str) -> list[str]:
    """Each task adds a byte to a file. That proves its run, and spares the controller our questions."""
    return ["sbatch", "--quiet", "--output=/dev/null", f"--wrap=echo >>{tally}"]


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
