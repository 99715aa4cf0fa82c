"""A placement service. All its state is in the store, so any number of copies can run, and any of them can die.

fleet/node/NODE       a pool of CPUs, which is closed while the machine drains
fleet/gpu/NODE/INDEX  a pool of the 1000 shares of one GPU
fleet/alive/NODE      exists as long as the lease of the machine's agent
fleet/quota/TEAM      a pool of the CPUs that a team may use
fleet/job/JOB         what each of the job's tasks needs
fleet/task/JOB/INDEX  STATE NODE, where STATE is running, migrating, stopping or reserved. It holds the allocations
"""

import json
import time
from dataclasses import asdict, dataclass

from ordinal.store import Client, Demand, Lease, Placer, RefusedError, Row, StoreError, Task, Transaction, View, Writes

NODE, GPU, ALIVE, QUOTA, JOB, TASK = (f"fleet/{kind}/" for kind in ("node", "gpu", "alive", "quota", "job", "task"))
DESTINATIONS_MAX = 5
VICTIMS_MAX = 8


@dataclass(frozen=True)
class Job:
    """A gang of equal tasks. Each needs `cpus`, and `shares` of each of `gpus` different GPUs of its machine."""

    team: str
    cpus: int
    gpus: int = 0
    shares: int = 1000
    tasks: int = 1
    priority: int = 0
    grace_seconds: float = 30

    def __post_init__(self) -> None:
        numbers = self.cpus, self.gpus, self.shares, self.tasks, self.priority
        if not all(isinstance(each, int) and each < 2**31 for each in numbers) or not self.grace_seconds <= 86_400:
            raise ValueError(f"{self} needs whole numbers below 2**31, and a grace period of at most a day")
        if not (1 <= self.tasks <= 16 and 0 <= self.gpus <= 8 and min(self.cpus, self.shares, self.grace_seconds) > 0):
            raise ValueError(f"{self} needs 1 to 16 tasks, 0 to 8 GPUs, and positive CPUs, shares and grace")

    @property
    def quota(self) -> Demand:
        return Demand({"cpu": self.cpus}, [QUOTA + self.team])


def name_of(key: bytes) -> str:
    return key.decode().split("/")[2]


def again(task: Row, node: str) -> list[Demand]:
    """Asks for what a row already holds of its quota and a machine. Even a closed or overcommitted pool grants that."""
    held = [each for each in task.allocations if name_of(each.pool) == node or each.pool.startswith(QUOTA.encode())]
    return [Demand(each.amounts, [each.pool]) for each in held]


@dataclass(frozen=True)
class Fleet:
    """The calls of agents, operators and users. Names must not contain slashes or spaces."""

    client: Client

    def join(self, node: str, lease: Lease, cpus: int, gpus: int = 0) -> None:
        """After a restart, this is refused until the old lease has ended and the machine has been cleared."""
        transaction = Transaction().put(ALIVE + node, "", lease=lease).create_pool(NODE + node, {"cpu": cpus})
        for index in range(gpus):
            transaction.create_pool(f"{GPU}{node}/{index}", {"shares": 1000})
        self.client.commit(transaction)

    def resize(self, node: str, cpus: int) -> None:
        self.client.commit(Transaction().set_capacity(NODE + node, "cpu", cpus))

    def report_failed_gpu(self, node: str, index: int) -> None:
        self.client.commit(Transaction().set_capacity(f"{GPU}{node}/{index}", "shares", 0))

    def drain(self, node: str) -> None:
        self.client.commit(Transaction().close_pool(NODE + node))

    def set_quota(self, team: str, cpus: int) -> None:
        change = Writes().set_capacity(QUOTA + team, "cpu", cpus)
        self.client.commit(Transaction().one_of(change, Writes().create_pool(QUOTA + team, {"cpu": cpus})))

    def submit(self, name: str, job: Job) -> None:
        self.client.commit(Transaction().require_absent(JOB + name).put(JOB + name, json.dumps(asdict(job))))

    def finish(self, name: str) -> None:
        self.client.commit(Transaction().delete(JOB + name).delete_range(f"{TASK}{name}/"))

    def tasks_on(self, node: str) -> dict[str, str]:
        return {row.key.decode().removeprefix(TASK): row.text for row in self.client.holders(NODE + node, TASK)}

    def report_stopped(self, task: str, node: str) -> None:
        """Ends a victim's grace period early. It is refused if that period is over."""
        self.client.commit(Transaction().require_value(TASK + task, f"stopping {node}").delete(TASK + task))

    def report_arrived(self, task: str, node: str) -> None:
        def release_source(transaction: Transaction) -> None:
            row = transaction.get(TASK + task)
            if row and row.text == f"migrating {node}":
                transaction.reallocate(row.key, *again(row, node)).update(row.key, f"running {node}")

        self.client.transact(release_source)


class Round:
    """One pass over a view. The view may be stale, because the store checks every decision again."""

    def __init__(self, client: Client, placer: Placer, view: View) -> None:
        self.client, self.placer, self.view = client, placer, view
        self.plan = view = Transaction(view)  # It never commits, so what only informs the plan causes no conflict.
        self.nodes = {name_of(row.key): row.pool for row in view.scan(NODE)}
        self.gpus = {node: {row.key: row.pool for row in view.scan(f"{GPU}{node}/")} for node in self.nodes}
        self.specs = {name_of(row.key): row.text for row in view.scan(JOB)}
        self.jobs = {name: Job(**json.loads(spec)) for name, spec in self.specs.items()}
        self.alive = {name_of(row.key) for row in view.scan(ALIVE)}
        self.tasks: dict[str, list[Row]] = {}  # by "STATE NODE"
        for row in view.scan(TASK):
            self.tasks.setdefault(row.text, []).append(row)

    def run(self) -> None:
        for node in self.nodes:
            if node in self.alive:
                self.start_successors(node)
                self.evacuate(node)
            else:
                self.clear(node)
        for name, job in sorted(self.jobs.items(), key=lambda each: -each[1].priority):
            missing = [key for index in range(job.tasks) if not self.plan.get(key := f"{TASK}{name}/{index}")]
            if missing and (nodes := set(self.candidates(job))):
                self.placer.place(*(self.task(name, key, nodes) for key in missing)).result()
            elif len(missing) == 1:
                self.preempt(name, missing[0])

    def clear(self, node: str) -> None:
        """Removes a dead machine with its tasks. A later round replaces them. Arriving tasks stay where they were."""
        arriving = self.tasks.get(f"migrating {node}", [])
        transaction = self.unless_changed(ALIVE + node, NODE + node, *(task.key for task in arriving))
        for task in arriving:
            source = next(name_of(each.pool) for each in task.allocations if each.pool.startswith(NODE.encode()))
            transaction.reallocate(task.key, *again(task, source)).update(task.key, f"running {source}")
        self.commit(transaction.delete_holders(NODE + node, TASK).delete(NODE + node).delete_range(f"{GPU}{node}/"))

    def task(self, name: str, key: str, nodes: set[str]) -> Task:
        job = self.jobs[name]
        return Task(
            key,
            lambda node: f"running {name_of(node)}",
            {"cpu": job.cpus},
            where=lambda node: name_of(node) in nodes,
            rank=lambda node, pool: (pool.free["cpu"], node),
            also=[job.quota],
            on_machine=lambda node: self.needs(job, name_of(node))[1:],
            writes=Writes().require_value(JOB + name, self.specs[name]),
        )

    def evacuate(self, node: str) -> None:
        """Moves tasks off a draining machine or a failed GPU. They hold both machines until they have arrived."""
        failed = {key for key, gpu in self.gpus[node].items() if gpu.capacity["shares"] == 0}
        for task in self.tasks.get(f"running {node}", []):
            if self.nodes[node].is_closed or any(each.pool in failed for each in task.allocations):
                job, held = self.job_of(task), again(task, node)
                moves = [
                    Writes().reallocate(task.key, *held, *self.needs(job, to)).update(task.key, f"migrating {to}")
                    for to in self.candidates(job)[:DESTINATIONS_MAX]
                    if to != node
                ]
                if moves:
                    self.commit(self.unless_changed(task.key).one_of(*moves))

    def preempt(self, name: str, task: str) -> None:
        """Stops tasks of lower priority on one machine, lowest first, until this task fits. It spares gangs."""
        job = self.jobs[name]
        for node in self.usable(job):
            if f"stopping {node}" in self.tasks:
                continue  # Those victims still count, so too many others would have to stop.
            running = sorted(self.tasks.get(f"running {node}", []), key=lambda row: self.job_of(row).priority)
            lower = [row for row in running if self.job_of(row).priority < job.priority]
            victims = [row for row in lower if self.job_of(row).tasks == 1][:VICTIMS_MAX]
            options = [self.hand_over(victims[:count], task, job, node) for count in range(len(victims) + 1)]
            transaction = self.unless_changed(JOB + name, task, *(row.key for row in victims))
            if victims and self.commit(transaction.one_of(*options)):
                return

    def hand_over(self, victims: list[Row], task: str, job: Job, node: str) -> Writes:
        """The store checks that the task fits without the victims. They are then forced back, until they expire."""
        writes = Writes()
        for row in victims:
            writes.reallocate(row.key)
        writes.allocate(task, f"reserved {node}", job.quota, *self.needs(job, node))
        for row in victims:
            held = [each.forced() for each in again(row, node)]
            writes.allocate(row.key, f"stopping {node}", *held, ttl=self.job_of(row).grace_seconds)
        return writes

    def start_successors(self, node: str) -> None:
        if f"stopping {node}" not in self.tasks:
            for task in self.tasks.get(f"reserved {node}", []):
                self.commit(self.unless_changed(task.key).update(task.key, f"running {node}"))

    def usable(self, job: Job) -> list[str]:
        """Returns the open machines with enough GPUs, fullest first."""
        nodes = [node for node in self.alive if not self.nodes[node].is_closed and len(self.gpus[node]) >= job.gpus]
        return sorted(nodes, key=lambda node: (self.nodes[node].free["cpu"], node))

    def candidates(self, job: Job) -> list[str]:
        nodes = [node for node in self.usable(job) if self.nodes[node].fits({"cpu": job.cpus})]
        share = {"shares": job.shares}
        return [node for node in nodes if sum(gpu.fits(share) for gpu in self.gpus[node].values()) >= job.gpus]

    def needs(self, job: Job, node: str) -> list[Demand]:
        gpus = [Demand({"shares": job.shares}, list(self.gpus[node])).distinct(job.gpus)] if job.gpus else []
        return [Demand({"cpu": job.cpus}, [NODE + node]), *gpus]

    def job_of(self, task: Row) -> Job:
        return self.jobs[name_of(task.key)]

    def unless_changed(self, *keys: str | bytes) -> Transaction:
        transaction = Transaction(self.view)
        transaction.get_all(keys)
        return transaction

    def commit(self, transaction: Transaction) -> bool:
        try:
            self.client.commit(transaction)
        except RefusedError:
            return False  # Another copy was faster, or capacity is lacking. The next change starts another round.
        return True


if __name__ == "__main__":
    with Client(name="placement-service") as client, client.mirror("fleet/") as mirror, client.placer(NODE) as placer:
        print("scheduling", flush=True)
        while True:
            view = mirror.view()
            try:
                Round(client, placer, view).run()
                mirror.wait_for(view.order + 1)
            except StoreError as error:  # Even after an unknown outcome, deciding again is safe.
                print(f"retrying: {error}", flush=True)
                time.sleep(1)
