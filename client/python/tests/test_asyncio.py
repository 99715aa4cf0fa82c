"""The client for asyncio, against a real store."""

import asyncio
import os
from collections.abc import Awaitable, Callable

import pytest

from ordinal.store import (
    AsyncClient,
    AsyncTransaction,
    Client,
    Demand,
    RefusedError,
    StoreError,
    Task,
    Transaction,
)

pytestmark = pytest.mark.store

PATIENCE = 120


def asynchronous(test: Callable[[AsyncClient], Awaitable[None]]) -> Callable[[Client], None]:
    """Runs a test with a client, and checks that closing it leaves none of its tasks."""

    async def main() -> None:
        async with asyncio.timeout(PATIENCE), AsyncClient(os.environ["ORDINAL_TEST_ADDRESSES"], timeout=300) as client:
            await test(client)
        assert not [each for each in asyncio.all_tasks() if each.get_name().startswith("ordinal-")]

    return lambda client: asyncio.run(main())


async def increment(transaction: AsyncTransaction) -> int:
    row = await transaction.get("t/n")
    number = int(row.text) + 1 if row else 1
    transaction.put("t/n", str(number))
    return number


@asynchronous
async def test_it_reads_snapshots_in_pages(client: AsyncClient) -> None:
    await client.commit(Transaction().create_pool("t/pool", {"cpu": 4}))
    keys = [b"t/task/%d" % n for n in range(4)]
    for key in keys:
        await client.commit(Transaction().allocate(key, "x" * 600_000, Demand({"cpu": 1}, ["t/pool"])))
    before = await client.snapshot()
    await client.delete(keys[0])
    assert [row.key async for row in before.scan("t/task/")] == list(await before.get_all(keys)) == keys
    assert [row.key async for row in client.holders("t/pool", "t/")] == keys[1:]
    assert await client.get(keys[0]) is None
    outdated = AsyncTransaction(before)
    await outdated.get(keys[0])
    with pytest.raises(RefusedError) as refused:
        await client.commit(outdated.put("t/a", ""))
    assert refused.value.reason == "CONFLICT"


@asynchronous
async def test_concurrent_transactions_take_effect_once_each(client: AsyncClient) -> None:
    done = await asyncio.gather(*(client.transact(increment) for _ in range(10)))
    assert sorted(each.value for each in done) == list(range(1, 11))
    await client.commit(Transaction().create_counter("t/c"))
    await asyncio.gather(*(client.add("t/c", 1) for _ in range(300)))  # More than a session keeps outcomes.
    assert [row.counter.value async for row in client.scan("t/c")] == [300]
    with pytest.raises(TypeError, match="async def"):
        await client.transact(lambda transaction: transaction.put("t/a", ""))  # type: ignore[arg-type, return-value]


@asynchronous
async def test_its_reads_are_right_or_fail(client: AsyncClient) -> None:
    await client.commit(Transaction().create_pool("t/pool", {"cpu": 4}))
    await client.commit(Transaction().allocate("t/task", "", Demand({"cpu": 1}, ["t/pool"])))
    snapshot = await client.snapshot()
    with pytest.raises(ValueError, match="read it first"):
        await anext(AsyncTransaction(snapshot).delete("t/task").scan("t/pool"))
    assert await snapshot.get("t/task")
    await client.delete("t/task")
    with pytest.raises(RefusedError):
        await client.commit(AsyncTransaction(snapshot).put("t/copy", ""))


@asynchronous
async def test_cancelled_commits_do_not_hold_up_later_ones(client: AsyncClient) -> None:
    for steps in range(8):
        commits = [asyncio.create_task(client.put("t/a", "")) for _ in range(50)]
        for _ in range(steps):
            await client.get("t/a") if steps > 4 else await asyncio.sleep(0)
        for each in commits:
            each.cancel()
        ends = await asyncio.gather(*commits, return_exceptions=True)
        assert not [each for each in ends if isinstance(each, Exception)]
    await client.put("t/a", "last")


@asynchronous
async def test_a_lease_is_renewed_and_revoked(client: AsyncClient) -> None:
    async with client.lease(PATIENCE) as lease:
        await client.put("t/a", "", lease=lease)
        assert lease.is_held
    await lease.lost.wait()
    assert await client.get("t/a") is None


@asynchronous
async def test_a_mirror_and_a_watch_follow(client: AsyncClient) -> None:
    async with client.mirror("t/job/") as jobs, client.watch_pools("t/node/") as watch:
        order = (await client.commit(Transaction().put("t/job/1", "").create_pool("t/node/a", {"cpu": 1}))).order
        await asyncio.gather(jobs.wait_for(order), watch.wait_for(order))
        assert list(watch.view().pools) == [b"t/node/a"]
        transaction = Transaction(jobs.view())
        assert transaction.get("t/job/1")
        await client.commit(transaction.delete("t/job/1"))
        with pytest.raises(ValueError, match="the mirror lacks"):
            jobs.view().get("t/other")
        assert not await jobs.wait_for(2**60, 0.01)


@asynchronous
async def test_a_cancelled_wait_loses_no_record(client: AsyncClient) -> None:
    async with client.subscribe("t/") as records:
        for _ in range(3):
            with pytest.raises(TimeoutError):
                await asyncio.wait_for(anext(records), 0.01)
            order = (await client.put("t/a", "")).order
            assert (await anext(records)).order == order == records.order
    assert [each async for each in records] == []


@asynchronous
async def test_closing_the_client_ends_what_is_still_open(client: AsyncClient) -> None:
    await client.commit(Transaction().create_pool("t/node", {"cpu": 1}).close_pool("t/node"))
    lease, mirror, placer = await client.lease(PATIENCE), await client.mirror("t/"), await client.placer("t/node")
    waits = asyncio.gather(
        mirror.wait_for(2**60), placer.place(Task("t/a", "", {"cpu": 1}), wait=PATIENCE), return_exceptions=True
    )
    await client.get("t/a")
    await client.close()
    assert all(isinstance(each, StoreError) and "closed" in str(each) for each in await waits)
    assert lease.lost.is_set()
    with pytest.raises(StoreError, match="closed"):
        await client.get("t/a")


@asynchronous
async def test_a_task_waits_with_a_reservation_that_a_cancellation_ends(client: AsyncClient) -> None:
    await client.commit(Transaction().create_pool("t/node", {"cpu": 8}))
    async with client.placer("t/node") as placer, client.subscribe("t/reserved/") as reservations:
        assert await placer.place(Task("t/old", "", {"cpu": 1}))
        large = Task("t/large", "", {"cpu": 8})
        cancelled = asyncio.create_task(placer.place(large, wait=PATIENCE, reserve="t/reserved/"))
        await anext(reservations)
        cancelled.cancel()
        assert (await anext(reservations)).changes == {b"t/reserved/t/large": None}
        waiting = asyncio.create_task(placer.place(large, wait=PATIENCE, reserve="t/reserved/"))
        await anext(reservations)
        await client.delete("t/old")
        assert (await waiting).machine == b"t/node"


@asynchronous
async def test_it_takes_the_options_of_a_gang_and_a_ranking(client: AsyncClient) -> None:
    for name in "abc":
        await client.commit(Transaction().create_pool(f"t/node/{name}", {"cpu": 8}))
    async with client.placer("t/node/") as placer:
        gang = [Task(f"t/task/{n}", "", {"cpu": 1}, where=lambda node: node != b"t/node/a") for n in range(2)]
        placed = await placer.place(*gang, apart=True, priority=1)
        assert sorted(pools[0] for pools in placed.placements.values()) == [b"t/node/b", b"t/node/c"]
        emptiest = Task("t/task/2", "", {"cpu": 1}, rank=lambda _, pool: pool.used["cpu"])
        assert (await placer.place(emptiest)).machine == b"t/node/a"


@asynchronous
async def test_a_cancellation_at_any_moment_leaves_no_task(client: AsyncClient) -> None:
    await client.commit(Transaction().create_pool("t/node", {"cpu": 1000}))
    async with client.placer("t/node") as placer:
        calls = [asyncio.create_task(placer.place(Task(f"t/task/{n}", "", {"cpu": 1}))) for n in range(100)]
        while not placer.pending:
            await asyncio.sleep(0)
        calls[0].cancel()
        while placer.pending > 98:
            await asyncio.sleep(0)
            if placer.pending > 98 and not calls[1].cancelling():
                calls[1].cancel()
        for each in calls[2:50]:  # Their results are now on the way.
            each.cancel()
        await asyncio.wait(calls)
    kept = {b"t/task/%d" % n for n, each in enumerate(calls) if not each.cancelled()}
    assert {row.key async for row in client.scan("t/task/")} == kept
