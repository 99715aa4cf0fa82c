"""The objects that an `AsyncClient` opens."""

import asyncio
from abc import abstractmethod
from collections.abc import AsyncIterator, Generator
from contextlib import AbstractAsyncContextManager
from functools import partial
from typing import Any, Generic, Self, TypeVar, cast

from .._errors import keeping_interruption
from .._follower import BaseFollower
from .._leadership import BaseLeadership
from .._lease import BaseLease
from .._placing.call import Call, Outcome, options_of
from .._placing.link import Link
from .._placing.task import Placement, Task
from .._pool_watch import PoolView
from .._runtime import Work
from .._subscription import BaseSubscription
from .._values import Data, Record
from .._view import View

V = TypeVar("V")


class Closing(AbstractAsyncContextManager[Any]):
    @abstractmethod
    async def close(self) -> None: ...

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, _: object, error: BaseException | None, __: object) -> None:
        with keeping_interruption(error):
            await self.close()


C = TypeVar("C", bound=Closing)


class Opening(Generic[C]):
    """Use it with `async with`. Or await it, and close the result yourself."""

    def __init__(self, opening: Work[C]) -> None:
        self._opening = opening

    def __await__(self) -> Generator[Any, None, C]:
        return self._opening.__await__()

    async def __aenter__(self) -> C:
        self._opened = await self._opening
        return self._opened

    async def __aexit__(self, kind: object, error: BaseException | None, traceback: object) -> None:
        await self._opened.__aexit__(kind, error, traceback)


class AsyncLease(BaseLease, Closing):
    """A `Lease` that a task renews. It may expire while the event loop is blocked."""

    @property
    def lost(self) -> asyncio.Event:
        return cast(asyncio.Event, self._term.lost)

    async def close(self) -> None:
        await self._revoke()


class AsyncLeadership(BaseLeadership, Closing):
    """A `Leadership` for asyncio."""

    @property
    def lost(self) -> asyncio.Event:
        return cast(asyncio.Event, self._lost)

    async def close(self) -> None:
        await self._resign()


class _AsyncFollower(BaseFollower[V], Closing):
    async def wait_for(self, order: int, timeout: float | None = None) -> bool:
        return await self._copy.wait_for(order, timeout)

    async def close(self) -> None:
        self._copy.close()


class AsyncMirror(_AsyncFollower[View]):
    """A `Mirror` that a task keeps current. Its views read from memory, and refuse keys outside its prefixes."""


class AsyncPoolWatch(_AsyncFollower[PoolView]):
    """A `PoolWatch` that a task keeps current."""


class AsyncSubscription(BaseSubscription, Closing, AsyncIterator[Record]):
    """A `Subscription` for `async for`. Cancelling a wait for the next record loses none."""

    _ahead: asyncio.Task[Record | None] | None = None

    async def __anext__(self) -> Record:
        while True:
            ahead = self._ahead = self._ahead or asyncio.create_task(self._read(), name="ordinal-subscription")
            await asyncio.wait([ahead])
            if self._ahead is ahead:  # Otherwise another task has taken that record.
                self._ahead = None
                if (record := ahead.result()) is None:
                    raise StopAsyncIteration
                self.order = record.order
                return record

    async def close(self) -> None:
        self._feed.close()
        if self._ahead:
            await asyncio.gather(self._ahead, return_exceptions=True)


def _deliver(future: asyncio.Future[Placement], outcome: Outcome) -> None:
    if outcome is None or future.done():
        return
    if isinstance(outcome, Placement):
        future.set_result(outcome)
    else:
        future.set_exception(outcome)


class AsyncPlacer(Closing):
    """A `Placer` for asyncio."""

    def __init__(self, link: Link) -> None:
        self._link = link

    @property
    def pending(self) -> int:
        return self._link.calls.pending

    async def place(
        self,
        *tasks: Task,
        wait: float = 0,
        reserve: Data | None = None,
        priority: int = 0,
        together: str | bool = False,
        apart: str | bool = False,
    ) -> Placement:
        """As `Placer.place`. Cancelling the calling task withdraws the call.

        A placement with further `writes` that is on its way at that moment may still take effect.
        """
        future: asyncio.Future[Placement] = asyncio.Future()
        call = Call(tasks, wait, options_of(reserve, priority, together, apart), partial(_deliver, future))
        await asyncio.sleep(0)  # A task that was just cancelled withdraws its call first, which may have the same key.
        self._link.submit(call)
        try:
            return await future
        except asyncio.CancelledError:
            self._link.calls.take_back(call)
            raise

    async def close(self) -> None:
        self._link.close()
        await self._link.join()
