"""The leader of three replicas dies. ORDINAL_TEST_REPLICAS names them as NODE=PID, and the test kills one."""

import asyncio
import json
import os
import signal
import subprocess
import sys
from collections import Counter
from contextlib import ExitStack
from pathlib import Path

import pytest

from ordinal.store import AsyncClient, AsyncPlacer, Client, Task, Transaction
from ordinal.store._wire import message

pytestmark = [
    pytest.mark.failover,
    pytest.mark.skipif("ORDINAL_TEST_REPLICAS" not in os.environ, reason="needs ORDINAL_TEST_REPLICAS"),
]

SCHEDULER = Path(__file__).parents[3] / "examples/python/scheduler.py"
PATIENCE = 240
JOBS = 40
ADDITIONS = 200


async def kill_leader(client: AsyncClient) -> None:
    """The client has committed, so it is connected to the leader."""
    processes = dict(each.split("=") for each in os.environ["ORDINAL_TEST_REPLICAS"].split(","))
    status = await client._replicas.call("Store/Status", message("StatusRequest"))
    os.kill(int(processes[str(status.node)]), signal.SIGKILL)


async def keep_placing(placer: AsyncPlacer, killed: asyncio.Event) -> set[bytes]:
    """Keeps calls on their way until the leader is dead. None may find its own task, and take it for another's."""
    placed: set[bytes] = set()

    async def place(caller: int) -> None:
        for n in range(10_000):
            result = await placer.place(Task(f"t/small/{caller}/{n}", "", {"memory": 1}))
            assert result.row, result
            placed.add(result.row)
            if killed.is_set():
                return

    await asyncio.gather(*map(place, range(32)))
    return placed


async def run_jobs(client: AsyncClient) -> None:
    """Ends each task that the schedulers place. It kills the leader while jobs wait and commits are on their way."""
    setup = Transaction().create_counter("t/sum").create_pool("t/node", {"cpu": 1}).close_pool("t/node")
    setup.create_pool("t/node2", {"memory": 2**40})
    for n in range(3):
        setup.create_pool(f"node/{n}", {"cpu": 8})
    for n in range(JOBS):
        setup.put(f"job/{n}", json.dumps({"cpu": 8 if n % 5 == 4 else 3}))
    async with client.lease(PATIENCE) as lease, client.subscribe("task/") as records, client.placer("t/node") as placer:
        await client.commit(setup)
        waiting = asyncio.create_task(placer.place(Task("t/task", "", {"cpu": 1}, lease=lease), wait=PATIENCE))
        ended = 0
        while ended < JOBS:
            for key in [key for key, row in (await anext(records)).changes.items() if row]:
                await client.delete(key)
                if (ended := ended + 1) == JOBS // 4:
                    additions = [asyncio.create_task(client.add("t/sum", 1)) for _ in range(ADDITIONS)]
                    placements = asyncio.create_task(keep_placing(placer, killed := asyncio.Event()))
                    await asyncio.wait(additions, return_when=asyncio.FIRST_COMPLETED)
                    await kill_leader(client)
                    killed.set()
                    await asyncio.gather(*additions)
                    assert await placements == {row.key async for row in client.scan("t/small/")}
        await client.commit(Transaction().open_pool("t/node"))
        assert await waiting and lease.is_held
    assert [row.counter.value async for row in client.scan("t/sum")] == [ADDITIONS]


def test_two_schedulers_and_an_asyncio_client_do_everything_once(client: Client) -> None:
    addresses = os.environ["ORDINAL_TEST_ADDRESSES"]
    environment = os.environ | {"ORDINAL_ADDRESSES": addresses, "PYTHONPATH": os.pathsep.join(sys.path)}

    async def main() -> None:
        async with asyncio.timeout(PATIENCE), AsyncClient(addresses.split(",")[0], timeout=PATIENCE) as client:
            await run_jobs(client)

    start = client.snapshot().order
    with ExitStack() as stack:
        copies = [stack.enter_context(subprocess.Popen([sys.executable, SCHEDULER], env=environment)) for _ in range(2)]
        for each in copies:
            stack.callback(each.kill)
        asyncio.run(main())
        assert [each.poll() for each in copies] == [None, None]
    records = client.subscribe("task/", after=start, through=client.snapshot().order)
    placed = Counter(key for record in records for key, row in record.changes.items() if row)
    assert placed == {b"task/%d" % n: 1 for n in range(JOBS)}
    assert not list(client.scan("job/"))
