"""Runs the jobs of tenants on hosts with GPUs. Usage: allocator.py serve | allocator.py agent HOST CPUS GPUS MODEL

request/TENANT/JOB             a Job, as JSON. When it has ended, result/TENANT/JOB says how
quota/TENANT                   a pool of the tenant's cpu and GPU shares
host/HOST, gpu/HOST/INDEX      the pools of a host's cpu, and of each GPU's 1000 shares
agent/HOST/alive               CPUS GPUS MODEL, under the lease of the host's agent
agent/HOST/sandbox/TENANT/JOB  STATE ATTEMPT JOB, where STATE is running, stopping or exit=CODE. It has the allocations
"""

import json
import os
import re
import signal
import sys
import time
from collections import Counter, defaultdict
from concurrent.futures import Future
from contextlib import suppress
from dataclasses import dataclass
from subprocess import Popen
from typing import Any

from ordinal.store import Client, Demand, Devices, Placer, RefusedError, Row, Task, Transaction, View, Writes, wait_any

LEASE_SECONDS, RETRY_SECONDS, DAY = 10, 5, 86_400
Calls = dict[bytes, tuple[bytes, float, Future[Any]]]  # For a request: the host that its call names, if any, and when.


@dataclass(frozen=True)
class Job:
    command: str
    cpus: int = 1
    gpus: int = 0
    shares: int = 1000  # of each of its GPUs
    model: str = ""  # of its GPUs
    priority: int = 0
    grace: int = 30  # the seconds that it gets to stop

    def __post_init__(self) -> None:
        numbers = self.cpus - 1, self.gpus, self.shares - 1, self.priority, self.grace - 1
        if not all(type(each) is int and 0 <= each < DAY for each in numbers):
            raise ValueError("give whole numbers below 86400, and at least 1 for cpus, shares and grace")
        if not (str.isprintable(self.command) and len(self.command) < 4096 and str.isalnum("m" + self.model)):
            raise ValueError("give a command of one short line, and a model of letters and digits")

    def charge(self) -> Counter[str]:
        return Counter(cpu=self.cpus, shares=self.gpus * self.shares)


def parse(spec: bytes) -> Job | str:  # A text says what is wrong.
    try:
        return Job(**json.loads(spec)) if len(spec) <= 8192 else "give at most 8192 bytes"
    except (TypeError, ValueError, RecursionError) as error:
        return str(error)[:200]


class Sandbox:
    def __init__(self, row: Row) -> None:
        _, self.host, _, self.name = row.key.split(b"/", 3)
        self.row, (self.state, self.attempt, self.spec) = row, [*row.value.split(b" ", 2), b"", b""][:3]

    def change(self, state: bytes | None, ttl: float | None = None) -> Transaction:
        """Sets its state, or deletes it, unless it has changed. A put keeps the allocations."""
        key, guarded = self.row.key, Transaction().require_value(self.row.key, self.row.value)
        return guarded.put(key, b" ".join([state, self.attempt, self.spec]), ttl=ttl) if state else guarded.delete(key)


def sandboxes(view: View, prefix: str) -> list[Sandbox]:
    return [Sandbox(row) for row in view.scan(prefix) if row.allocations]  # No agent has the right to allocate.


def commit(client: Client, transaction: Transaction) -> bool:
    with suppress(RefusedError):  # The view was stale, so a newer one follows.
        return bool(client.commit(transaction))
    return False


class Round:  # One pass over a view. The view may be stale, so each decision has a guard.
    def __init__(self, client: Client, placer: Placer, view: View) -> None:
        self.client, self.placer, self.view = client, placer, view
        self.hosts = {row.key.removeprefix(b"host/"): row.pool for row in view.scan("host/")}
        self.boxes = {box.name: box for box in sandboxes(view, "agent/")}
        self.requests = {row.key.removeprefix(b"request/"): row for row in view.scan("request/")}
        self.reserved = {row.key.split(b"/", 2)[2]: row.allocations for row in view.scan("reserved/")}
        parsed = {name: parse(request.value) for name, request in self.requests.items()}
        self.jobs = {name: job for name, job in parsed.items() if isinstance(job, Job)}
        for name in parsed.keys() - self.jobs.keys():
            self.end(Transaction(), name, b"invalid: %a" % parsed[name])

    def end(self, transaction: Transaction, name: bytes, result: bytes) -> None:
        transaction.require_value(b"request/" + name, self.requests[name].value).delete(b"request/" + name)
        commit(self.client, transaction.put(b"result/" + name, result, ttl=DAY))

    def settle(self) -> None:
        # Record the ends of jobs, and stop those that were withdrawn or replaced.
        for name, box in self.boxes.items():
            is_wanted = name in self.jobs and self.requests[name].value == box.spec
            if is_wanted and box.state.startswith(b"exit="):
                self.end(box.change(None), name, box.state)
            elif not is_wanted and box.state != b"stopping":
                commit(self.client, box.change(b"stopping", getattr(parse(box.spec), "grace", Job.grace)))
        # Add new hosts, and remove dead ones with their sandboxes, whose jobs then wait again.
        offers = {row.key.split(b"/")[1]: row for row in self.view.scan("agent/") if row.lease}
        for host in offers.keys() - self.hosts.keys():
            with suppress(ValueError):  # A faulty agent must not stop the others.
                cpus, gpus, model = offers[host].text.split()
                pools = Transaction().create_pool(b"host/" + host, {"cpu": int(cpus)}, labels={"model": model})
                for index in range(min(int(gpus), 64)):
                    pools.create_pool(b"gpu/%s/%d" % (host, index), {"shares": 1000})
                commit(self.client, pools.require_value(offers[host].key, offers[host].value))
        for host in self.hosts.keys() - offers.keys():
            removal = Transaction().require_absent(b"agent/%s/alive" % host).delete_range(b"agent/%s/" % host)
            removal.delete_holders(b"host/" + host, "reserved/").delete(b"host/" + host)
            commit(self.client, removal.delete_range(b"gpu/%s/" % host))

    def run(self, earlier: Calls) -> Calls:
        """Keeps a call for each waiting job; the others end by themselves. A job with a reservation may preempt."""
        self.settle()
        calls, promised = Calls(), defaultdict[bytes, Counter[str]](Counter)
        waiting = self.jobs.keys() - self.boxes.keys()
        for name in sorted(waiting, key=lambda name: (-self.jobs[name].priority, self.requests[name].modified_at)):
            request, tenant = name + b" " + self.requests[name].value, name.split(b"/")[0]
            pinned, since, call = earlier.get(request, (b"", 0, None))
            host, victims = b"", list[Sandbox]()
            if pinned or name in self.reserved:
                promised[tenant] += self.jobs[name].charge()
                if self.jobs[name].priority and self.is_within_quota(tenant, promised[tenant]):
                    host, victims = self.choose_victims(name, pinned)
                    self.hosts.pop(host, None)  # Later jobs must choose other hosts.
            if call is None or host != pinned or (call.done() and time.monotonic() - since > RETRY_SECONDS):
                if call:
                    call.cancel()
                since, call = time.monotonic(), self.place(name, host)
            elif name in self.reservers(host):  # Nothing can overtake the job there, so its victims may stop.
                for box in victims:
                    commit(self.client, box.change(b"stopping", self.jobs[box.name].grace))
            calls[request] = host, since, call
        return calls

    def place(self, name: bytes, host: bytes) -> Future[Any]:
        job, request = self.jobs[name], self.requests[name]
        task = Task(
            b"sandbox/" + name,
            b"running %s %s" % (os.urandom(8).hex().encode(), request.value),
            {"cpu": job.cpus},
            selector=job.model and f"model={job.model}",
            machines=[b"host/" + host] if host else None,
            strategy="pack",
            also=[Demand(job.charge(), [b"quota/" + name.split(b"/")[0]])],
            on_machine=[Devices("gpu/{name}/", {"shares": job.shares}, count=job.gpus)] if job.gpus else [],
            under="agent/{name}/",
            writes=Writes().require_value(request.key, request.value),
        )
        call = self.placer.place(task, wait=365 * DAY, reserve="reserved/", priority=job.priority)
        call.add_done_callback(lambda done: done.cancelled() or print(done.exception() or done.result(), flush=True))
        return call

    def reservers(self, host: bytes) -> set[bytes]:
        return {name for name, held in self.reserved.items() if any(each.pool == b"host/" + host for each in held)}

    def is_within_quota(self, tenant: bytes, more: Counter[str]) -> bool:
        quota = row.pool if (row := self.view.get(b"quota/" + tenant)) else None
        return quota is not None and Counter(quota.used) - Counter(quota.reserved) + more <= Counter(quota.capacity)

    def choose_victims(self, name: bytes, pinned: bytes) -> tuple[bytes, list[Sandbox]]:
        """Returns the host on which the fewest sandboxes of lower priority must stop, and those. It may find none."""
        job, options = self.jobs[name], {}
        peers = {other for other, each in self.jobs.items() if each.priority >= job.priority} - {name}
        running = [box for box in self.boxes.values() if box.state == b"running" and box.name in self.jobs]
        running.sort(key=lambda box: (-self.jobs[box.name].priority, box.row.modified_at))
        for host in self.hosts:
            staying = [box for box in running if box.host == host and box.name in peers]
            if self.fits(job, host, staying) and not self.reservers(host) & peers:
                victims = options[host] = list[Sandbox]()
                for box in (box for box in running if box.host == host and box.name not in peers):
                    (staying if self.fits(job, host, [*staying, box]) else victims).append(box)
        return min(options.items(), key=lambda each: (len(each[1]), each[0] != pinned), default=(b"", []))

    def fits(self, job: Job, host: bytes, staying: list[Sandbox]) -> bool:
        pool, used = self.hosts[host], Counter[bytes]()
        for each in (each for box in staying for each in box.row.allocations):
            used[each.pool] += sum(each.amounts.values())
        gpus = sum(used[gpu.key] + job.shares <= 1000 for gpu in self.view.scan(b"gpu/%s/" % host))
        suits = not pool.is_closed and job.model in ("", pool.labels.get("model"))
        return suits and gpus >= job.gpus and used[b"host/" + host] + job.cpus <= pool.capacity["cpu"]


def serve(client: Client) -> None:
    """One copy decides, because two might choose different victims for a job. The others stand by."""
    calls, prefixes = Calls(), ["request/", "agent/", "host/", "gpu/", "quota/", "reserved/", "allocator"]
    with client.lease(LEASE_SECONDS) as lease, client.mirror(*prefixes) as mirror, client.placer("host/") as placer:
        while lease.is_held:
            if not (leader := (view := mirror.view()).get("allocator")):
                commit(client, Transaction().require_absent("allocator").put("allocator", "", lease=lease))
            elif leader.lease == lease.id:
                calls = Round(client, placer, view).run(calls)
            wait_any(view, timeout=1)


class Process(Popen[bytes]):
    def __init__(self, box: Sandbox) -> None:
        gpus = b",".join(each.pool.split(b"/")[2] for each in box.row.allocations if each.pool.startswith(b"gpu/"))
        environment = os.environ | {"CUDA_VISIBLE_DEVICES": gpus.decode()}
        super().__init__(json.loads(box.spec)["command"], shell=True, env=environment, start_new_session=True)
        self.last_signal = 0

    def send_once(self, number: int) -> None:
        with suppress(ProcessLookupError):
            os.killpg(self.pid, 0 if number == self.last_signal else number)
        self.last_signal = number


def run_agent(client: Client, host: str, offer: str) -> None:
    """Runs the sandboxes of one host. It follows no others, and writes only under its own name."""
    home, processes = f"agent/{host}/", dict[bytes, Process]()
    with client.lease(LEASE_SECONDS) as lease:
        join = Transaction().require_absent(home + "alive").put(home + "alive", offer, lease=lease)
        while client.get(f"host/{host}") or not commit(client, join):
            time.sleep(1)  # The allocator has yet to clear the host after its last agent.
        mirror = client.mirror(home)
        try:
            while lease.is_held:
                view = mirror.view()
                boxes = {box.attempt: box for box in sandboxes(view, home)}
                for attempt in processes.keys() - boxes.keys():
                    processes.pop(attempt).send_once(signal.SIGKILL)
                for attempt, box in boxes.items():
                    if box.state == b"running" and attempt not in processes:
                        processes[attempt] = Process(box)
                    code = processes[attempt].poll() if attempt in processes else 0
                    if box.state == b"stopping" and code is None:
                        processes[attempt].send_once(signal.SIGTERM)
                    elif box.state in (b"running", b"stopping") and code is not None:
                        commit(client, box.change(b"exit=%d" % code if box.state == b"running" else None))
                wait_any(view, timeout=0.2)
        finally:  # Without the lease, the jobs may run elsewhere.
            for process in processes.values():
                process.send_once(signal.SIGKILL)


if __name__ == "__main__":
    signal.signal(signal.SIGTERM, lambda *_: sys.exit())
    with Client(name="allocator") as client:
        if sys.argv[1:] == ["serve"]:
            serve(client)
        elif agent := re.fullmatch(r"agent ([\w.-]+) (\d+ \d+ [A-Za-z0-9]+)", " ".join(sys.argv[1:])):
            run_agent(client, *agent.groups())
        else:
            sys.exit(__doc__)
    sys.exit("allocator: the lease is lost; start this program again")
