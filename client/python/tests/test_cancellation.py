"""Ctrl-C and other cancellations reach the program, whatever the client is waiting for."""

import asyncio
import signal
import threading
from collections.abc import Awaitable, Callable, Iterator
from typing import Any

import pytest
from scripted_store import Replica

from ordinal.store import AsyncClient, AsyncTransaction, Client
from ordinal.store._aio.runtime import Tasks

PATIENCE = 3600


@pytest.fixture
def replica() -> Iterator[Replica]:
    former = signal.signal(signal.SIGINT, signal.default_int_handler)  # A shell ignores it in the background.
    with Replica("A") as replica:
        yield replica
    signal.signal(signal.SIGINT, former)


async def write(transaction: AsyncTransaction) -> None:
    transaction.put("k", "v")


async def next_record(client: AsyncClient) -> object:
    return await anext(await client.subscribe(after=0))


CALLS: dict[str, Callable[[AsyncClient], Awaitable[object]]] = {
    "put": lambda client: client.put("k", "v"),
    "get": lambda client: client.get("k"),
    "scan": lambda client: anext(client.scan("k")),
    "transact": lambda client: client.transact(write),
    "lease": lambda client: client.lease(60),
    "mirror": lambda client: client.mirror("k"),
    "placer": lambda client: client.placer("k"),
    "subscription": next_record,
    "pause": lambda client: Tasks().wait(asyncio.Event(), 0),
}


@pytest.mark.parametrize("name", CALLS)
def test_ctrl_c_while_the_program_computes_ends_it_at_its_next_call(replica: Replica, name: str) -> None:
    async def main() -> None:
        async with AsyncClient(replica.address, timeout=PATIENCE) as client:
            await client.put("before", "")
            signal.raise_signal(signal.SIGINT)
            await CALLS[name](client)
            await client.put("after", "")

    with pytest.raises(KeyboardInterrupt):
        asyncio.run(main())
    assert replica.served.count("Commit") == 1


def test_a_timeout_ends_a_call_that_is_on_its_way_and_the_client_goes_on(replica: Replica) -> None:
    async def main() -> None:
        loop = asyncio.get_running_loop()
        async with AsyncClient(replica.address, timeout=PATIENCE) as client:
            with pytest.raises(TimeoutError):
                async with asyncio.timeout(None) as limit:

                    def hang(context: Any) -> None:
                        replica.on_commit = lambda context: None
                        loop.call_soon_threadsafe(limit.reschedule, 0)
                        replica.stopped.wait()

                    replica.on_commit = hang
                    await client.put("k", "v")
            assert (await client.put("k", "v")).order == 7

    asyncio.run(main())


def test_a_cancellation_wins_over_a_call_that_fails_at_the_same_moment(replica: Replica) -> None:
    async def main() -> None:
        arrived = threading.Event()
        replica.on_commit = lambda context: (arrived.set(), replica.stopped.wait())  # type: ignore[func-returns-value]
        client = AsyncClient(replica.address, timeout=PATIENCE)
        putting = asyncio.create_task(client.put("k", "v"))
        await asyncio.to_thread(arrived.wait)
        putting.cancel()
        await client._replicas.close()
        with pytest.raises(asyncio.CancelledError):
            await putting

    asyncio.run(main())


def test_a_lease_that_cannot_be_revoked_does_not_replace_ctrl_c(replica: Replica) -> None:
    async def main() -> None:
        async with AsyncClient(replica.address, timeout=PATIENCE) as client, client.lease(PATIENCE):
            signal.raise_signal(signal.SIGINT)
            await asyncio.Event().wait()

    with pytest.raises(KeyboardInterrupt):
        asyncio.run(main())
    with pytest.raises(KeyboardInterrupt), Client(replica.address, timeout=PATIENCE) as client, client.lease(PATIENCE):
        signal.raise_signal(signal.SIGINT)


def test_ctrl_c_ends_a_blocking_call_and_the_client_goes_on(replica: Replica) -> None:
    def hang(context: Any) -> None:
        replica.on_commit = lambda context: None
        signal.pthread_kill(threading.main_thread().ident or 0, signal.SIGINT)
        replica.stopped.wait()

    replica.on_commit = hang
    with Client(replica.address, timeout=PATIENCE) as client:
        with pytest.raises(KeyboardInterrupt):
            client.put("k", "v")
        assert client.put("k", "v").order == 7
