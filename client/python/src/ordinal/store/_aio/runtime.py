"""Runs the client's coroutines on asyncio and grpc.aio."""

import asyncio
from collections.abc import AsyncIterator, Callable, Iterable
from contextlib import AbstractAsyncContextManager
from typing import Any, TypeVar

import grpc

from .._runtime import Flag, Headers, Options, Requests, Runtime, StreamWithHeaders, Work
from .._wire import Message, stub

T = TypeVar("T")


def _cancelled() -> Any:
    empty = grpc.aio.Metadata()
    return grpc.aio.AioRpcError(grpc.StatusCode.CANCELLED, empty, empty, "the call was cancelled")


async def _answer(call: Any, waiting: Work[T]) -> T:
    """Awaits a reply in a task of its own, so that a cancellation of the calling task always reaches its caller.

    grpc.aio reports a cancelled call as if the task that awaits it had been cancelled, and it may replace the task's
    cancellation with the call's error.
    """
    task = asyncio.create_task(waiting)
    try:
        await asyncio.wait([task])
    except asyncio.CancelledError:
        call.cancel()
        task.cancel()
        task.add_done_callback(lambda done: done.cancelled() or done.exception())
        raise
    if task.cancelled():
        raise _cancelled()
    return task.result()


async def _reply(call: Any) -> tuple[Message, Headers]:
    """As `_answer`, for a unary call. It needs no task, because a call that is done answers without waiting."""
    done = asyncio.Event()
    call.add_done_callback(lambda _: done.set())
    try:
        await done.wait()
    except asyncio.CancelledError:
        call.cancel()
        raise
    if call.cancelled():
        raise _cancelled()
    return await call, await _headers(call)


async def _headers(call: Any) -> Headers:
    return tuple(await call.initial_metadata() or ())


async def _each_of(requests: Requests) -> AsyncIterator[Message]:
    while (request := await requests()) is not None:
        yield request


class _Stream:
    def __init__(self, call: Any) -> None:
        self._call = call

    async def read(self) -> Message | None:
        reply = await _answer(self._call, self._call.read())
        return None if reply is grpc.aio.EOF else reply

    async def headers(self) -> Headers:
        return await _answer(self._call, _headers(self._call))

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
        # asyncio.timeout can mistake a cancellation that was requested before it began for its own.
        waiting = asyncio.create_task(flag.wait())
        try:
            await asyncio.wait([waiting], timeout=seconds)
        finally:
            waiting.cancel()
        return flag.is_set()

    def mutex(self) -> AbstractAsyncContextManager[None]:
        return asyncio.Lock()

    def spawn(self, name: str, work: Work[None], at_abort: Callable[[], None] = lambda: None) -> None:
        def end(task: asyncio.Task[None]) -> None:
            self._tasks.discard(task)
            if task.cancelled() or task.exception():
                at_abort()
            if not task.cancelled():
                task.result()  # The loop logs the error.

        task = asyncio.create_task(work, name=f"ordinal-{name}")
        self._tasks.add(task)
        task.add_done_callback(end)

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

    def disconnect(self, channel: Any) -> None:
        for call in self._calls[channel].copy():
            call.cancel()
        self.abandon(channel)

    async def call(
        self, channel: Any, method: str, request: Message, seconds: float, headers: Headers
    ) -> tuple[Message, Headers]:
        if (task := asyncio.current_task()) and task.cancelling():
            await asyncio.sleep(0)  # A cancellation that is pending ends the task before the request is sent.
            if channel not in self._calls:
                raise _cancelled()
        call = stub(channel.unary_unary, method)(request, timeout=seconds, metadata=tuple(headers))
        self._track(channel, call)
        return await _reply(call)

    def stream(self, channel: Any, method: str, request: Message | Requests, headers: Headers) -> StreamWithHeaders:
        if callable(request):
            call = stub(channel.stream_stream, method)(_each_of(request), metadata=tuple(headers))
        else:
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
