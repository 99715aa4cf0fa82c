"""Runs the client's coroutines on asyncio and grpc.aio."""

import asyncio
from collections.abc import Awaitable, Iterable
from contextlib import AbstractAsyncContextManager, suppress
from typing import Any, TypeVar

import grpc

from .._runtime import Flag, Headers, Options, Runtime, Stream, Work
from .._wire import Message, stub

T = TypeVar("T")


async def _answer(call: Awaitable[T]) -> T:
    """grpc.aio reports a cancelled call as if the task that awaits it had been cancelled. This tells the two apart."""
    task = asyncio.current_task()
    assert task
    earlier = task.cancelling()
    try:
        return await call
    except asyncio.CancelledError:
        if task.cancelling() > earlier:
            raise
        empty = grpc.aio.Metadata()
        raise grpc.aio.AioRpcError(grpc.StatusCode.CANCELLED, empty, empty, "the call was cancelled") from None


class _Stream:
    def __init__(self, call: Any) -> None:
        self._call = call

    async def read(self) -> Message | None:
        reply = await _answer(self._call.read())
        return None if reply is grpc.aio.EOF else reply

    def cancel(self) -> None:
        self._call.cancel()


class Tasks(Runtime):
    def __init__(self) -> None:
        self._tasks: set[asyncio.Task[None]] = set()
        # The unfinished calls of each open channel.
        self._calls: dict[Any, set[Any]] = {}
        self._abandoned: set[Any] = set()

    def flag(self) -> Flag:
        return asyncio.Event()

    async def wait(self, flag: asyncio.Event, seconds: float | None) -> bool:
        with suppress(TimeoutError):
            async with asyncio.timeout(seconds):
                await flag.wait()
        return flag.is_set()

    def mutex(self) -> AbstractAsyncContextManager[None]:
        return asyncio.Lock()

    def spawn(self, name: str, work: Work[None]) -> None:
        task = asyncio.create_task(work, name=f"ordinal-{name}")
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)

    def connect(self, address: str, credentials: Any, options: Options) -> Any:
        channel = (
            grpc.aio.secure_channel(address, credentials, options)
            if credentials
            else grpc.aio.insecure_channel(address, options)
        )
        self._calls[channel] = set()
        return channel

    def abandon(self, channel: Any) -> None:
        self._abandoned.add(channel)
        self._close_if_unused(channel)

    async def call(
        self, channel: Any, method: str, request: Message, seconds: float, headers: Headers
    ) -> tuple[Message, Headers]:
        call = stub(channel.unary_unary, method)(request, timeout=seconds, metadata=tuple(headers))
        self._track(channel, call)
        return await _answer(call), tuple(await call.initial_metadata() or ())

    def stream(self, channel: Any, method: str, request: Message, headers: Headers) -> Stream:
        call = stub(channel.unary_stream, method)(request, metadata=tuple(headers))
        self._track(channel, call)
        return _Stream(call)

    async def close(self, channels: Iterable[Any]) -> None:
        for channel in [*channels, *self._abandoned]:
            self._abandoned.discard(channel)
            for call in self._calls.pop(channel):
                call.cancel()
            await channel.close()
        # A task that is cancelled before its first step would skip its cleanup.
        await asyncio.sleep(0)
        tasks = list(self._tasks)
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)

    def _track(self, channel: Any, call: Any) -> None:
        def forget(_: object) -> None:
            self._calls.get(channel, set()).discard(call)
            self._close_if_unused(channel)

        self._calls[channel].add(call)
        call.add_done_callback(forget)

    def _close_if_unused(self, channel: Any) -> None:
        if channel in self._abandoned and not self._calls[channel]:
            self._abandoned.remove(channel)
            del self._calls[channel]
            self.spawn("disconnect", channel.close())
