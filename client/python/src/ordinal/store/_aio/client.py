"""The entry point for asyncio."""

import asyncio
import inspect
from collections.abc import AsyncIterator, Awaitable, Callable, Sequence
from pathlib import Path
from typing import TypeVar

from .._connection import Connection, connect
from .._errors import OutcomeUnknownError, StoreError
from .._mirror import RowCopy
from .._placing.link import Link
from .._pool_watch import PoolCopy
from .._reruns import Reruns, Transacted
from .._security import Tls
from .._transaction import Transaction
from .._values import Committed, Data, Range, Row
from .._view import Position, Reader, View, find_position, list_holders
from .handles import (
    AsyncLeadership,
    AsyncLease,
    AsyncMirror,
    AsyncPlacer,
    AsyncPoolWatch,
    AsyncSubscription,
    Closing,
    Opening,
)
from .runtime import Tasks
from .views import AsyncTransaction, AsyncView, Unmirrored, rows_of

T = TypeVar("T")


async def _run_body(body: Callable[[AsyncTransaction], Awaitable[T]], transaction: AsyncTransaction) -> T:
    try:
        running = body(transaction)
        if not inspect.isawaitable(running):
            raise TypeError(f"the body has returned {running!r}, which cannot be awaited; define it with async def")
        return await running
    finally:
        transaction._is_closed = True


class AsyncClient(Closing):
    """A `Client` for the tasks of one event loop, with the same arguments, methods and errors.

    A commit that is cancelled may still take effect, at most once.
    """

    def __init__(
        self,
        addresses: str | Sequence[str] | None = None,
        *,
        profile: str | Path | None = None,
        tls: Tls | None = None,
        token: str | Callable[[], str] | None = None,
        name: str = "python",
        timeout: float = 30,
        allow_stale_streams: bool = False,
    ) -> None:
        self._replicas = connect(
            Tasks(),
            addresses,
            profile=profile,
            tls=tls,
            token=token,
            timeout=timeout,
            allow_stale_streams=allow_stale_streams,
        )
        self._connection = Connection(self._replicas, name)

    async def get(self, key: Data) -> Row | None:
        return await AsyncView(Reader(self._replicas)).get(key)

    def scan(self, keys: Range | Data) -> AsyncIterator[Row]:
        return AsyncView(Reader(self._replicas)).scan(keys)

    def holders(self, pool: Data, rows: Range | Data) -> AsyncIterator[Row]:
        return rows_of(list_holders(self._replicas, pool, rows))

    async def snapshot(self, at: int | None = None) -> AsyncView:
        return AsyncView(Reader(self._replicas, await find_position(self._replicas, at)))

    async def put(
        self, key: Data, value: Data, *, lease: AsyncLease | int | None = None, ttl: float | None = None
    ) -> Committed:
        return await self.commit(Transaction().put(key, value, lease=lease, ttl=ttl))

    async def delete(self, key: Data) -> Committed:
        return await self.commit(Transaction().delete(key))

    async def add(self, key: Data, delta: int) -> Committed:
        return await self.commit(Transaction().add(key, delta))

    async def commit(self, transaction: Transaction | AsyncTransaction) -> Committed:
        """A `Transaction` is blind, or has read from the view of a mirror."""
        return await self._connection.commit(transaction)

    async def query_outcome(self, unknown: OutcomeUnknownError) -> Committed | None:
        return await self._connection.query_outcome(unknown)

    async def transact(self, body: Callable[[AsyncTransaction], Awaitable[T]]) -> Transacted[T]:
        reruns = Reruns(self._replicas, self._connection.hot)
        while True:
            reader = await reruns.begin()
            transaction = AsyncTransaction(AsyncView(reader))
            try:
                value = await _run_body(body, transaction)
                reruns.note_run(transaction)
                if transaction.is_read_only:
                    return Transacted(value, Committed((await reader.position()).order))
                if transaction._has_read:
                    await reader.position()  # The body may have begun a scan without fetching a row.
                return Transacted(value, await self.commit(transaction))
            except StoreError as error:
                if (pause := reruns.pause_after(transaction, error)) is None:
                    raise
                await asyncio.sleep(pause)

    def subscribe(
        self,
        *prefixes: Data,
        after: View | AsyncView | int | None = None,
        through: int | None = None,
        keys_only: bool = False,
    ) -> Opening[AsyncSubscription]:
        async def begin() -> AsyncSubscription:
            position = Position(after, 0) if isinstance(after, int) else (after or await self.snapshot()).position
            return AsyncSubscription(self._replicas, prefixes, position, through, keys_only)

        return Opening(begin())

    def mirror(self, *prefixes: Data, keys_only: bool = False) -> Opening[AsyncMirror]:
        async def load() -> AsyncMirror:
            return AsyncMirror(await RowCopy(self._replicas, prefixes, keys_only, Unmirrored).load())

        return Opening(load())

    def watch_pools(self, *prefixes: Data, delay: float = 0.1) -> Opening[AsyncPoolWatch]:
        async def load() -> AsyncPoolWatch:
            return AsyncPoolWatch(await PoolCopy(self._replicas, prefixes, delay).load())

        return Opening(load())

    def placer(self, *prefixes: Data) -> Opening[AsyncPlacer]:
        async def start() -> AsyncPlacer:
            return AsyncPlacer(await Link(self._replicas, prefixes, self._connection.placers).start())

        return Opening(start())

    def lease(self, ttl: float) -> Opening[AsyncLease]:
        async def grant() -> AsyncLease:
            return AsyncLease(self._connection.leases, await self._connection.leases.grant(ttl))

        return Opening(grant())

    def campaign(
        self, key: Data, value: Data, lease: AsyncLease, *, timeout: float | None = None
    ) -> Opening[AsyncLeadership]:
        async def win() -> AsyncLeadership:
            leadership = AsyncLeadership(self._connection.elections, key, value, lease)
            await self._connection.elections.win(leadership, timeout)
            return leadership

        return Opening(win())

    async def close(self) -> None:
        await self._connection.close()
