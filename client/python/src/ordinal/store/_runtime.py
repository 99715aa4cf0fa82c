"""What differs between the blocking client and that for asyncio.

All retries and protocols are written once, as coroutines that wait only through a `Runtime`. The runtime `Threads`
blocks instead of suspending, so `finish` runs such a coroutine without an event loop.
"""

import threading
import time
from abc import ABC, abstractmethod
from collections.abc import Callable, Coroutine, Iterable, Iterator, Sequence
from contextlib import AbstractAsyncContextManager, contextmanager
from typing import Any, Protocol, TypeVar

import grpc

from ._wire import Message, stub

T = TypeVar("T")
Work = Coroutine[Any, Any, T]
Headers = Sequence[tuple[str, str]]
Options = Sequence[tuple[str, int]]
Requests = Callable[[], Work[Message | None]]
"""Waits for the next request of a stream, and returns None after the last."""


class Flag(Protocol):
    """An `Event` of threading or of asyncio."""

    def set(self) -> None: ...

    def clear(self) -> None: ...

    def is_set(self) -> bool: ...


class Stream(Protocol):
    async def read(self) -> Message | None:
        """Returns None at the end. It raises `grpc.RpcError`, also after `cancel`."""

    def cancel(self) -> None: ...


class StreamWithHeaders(Stream, Protocol):
    async def headers(self) -> Headers:
        """Returns the headers of the replies, once `read` has returned."""


class Runtime(ABC):
    @abstractmethod
    def flag(self) -> Flag: ...

    @abstractmethod
    async def wait(self, flag: Any, seconds: float | None) -> bool:
        """Returns whether one of its flags was set in time."""

    @abstractmethod
    def mutex(self) -> AbstractAsyncContextManager[None]: ...

    @abstractmethod
    def spawn(self, name: str, work: Work[None], at_abort: Callable[[], None] = lambda: None) -> None:
        """It calls `at_abort` if the work raises an error or is cancelled, even before its first step."""

    @abstractmethod
    def connect(self, address: str, credentials: Any, options: Options) -> Any:
        """Returns a channel."""

    @abstractmethod
    def abandon(self, channel: Any) -> None:
        """Closes a channel once its calls have ended."""

    @abstractmethod
    def disconnect(self, channel: Any) -> None:
        """Closes a channel now. Its calls fail as cancelled."""

    @abstractmethod
    async def call(
        self, channel: Any, method: str, request: Message, seconds: float, headers: Headers
    ) -> tuple[Message, Headers]: ...

    @abstractmethod
    def stream(self, channel: Any, method: str, request: Message | Requests, headers: Headers) -> StreamWithHeaders: ...

    @abstractmethod
    async def close(self, channels: Iterable[Any]) -> None: ...


class Signal:
    """Announces that some state has changed."""

    def __init__(self, runtime: Runtime) -> None:
        self._runtime = runtime
        self._listeners: dict[object, Callable[[], object]] = {}

    def notify(self) -> None:
        for listener in self._listeners.copy().values():
            listener()

    @contextmanager
    def listening(self, listener: Callable[[], object]) -> Iterator[None]:
        token = object()
        self._listeners[token] = listener
        try:
            yield
        finally:
            del self._listeners[token]

    async def wait_until(self, condition: Callable[[], object], seconds: float | None) -> bool:
        if condition():
            return True
        changed, began = self._runtime.flag(), time.monotonic()
        with self.listening(changed.set):
            while not condition():
                left = None if seconds is None else began + seconds - time.monotonic()
                if (left is not None and left <= 0) or not await self._runtime.wait(changed, left):
                    return bool(condition())
                changed.clear()
        return True


def finish(work: Work[T]) -> T:
    """Runs a coroutine whose runtime is `Threads`."""
    try:
        work.send(None)
    except StopIteration as done:
        value: T = done.value
        return value
    raise AssertionError(f"{work} has suspended in a blocking client")


def _each_of(requests: Requests) -> Iterator[Message]:
    while (request := finish(requests())) is not None:
        yield request


class _BlockingMutex(AbstractAsyncContextManager[None]):
    def __init__(self) -> None:
        self._lock = threading.Lock()

    async def __aenter__(self) -> None:
        self._lock.acquire()

    async def __aexit__(self, *_: object) -> None:
        self._lock.release()


class _BlockingStream:
    def __init__(self, call: Any) -> None:
        self._call = call

    async def read(self) -> Message | None:
        return next(self._call, None)

    async def headers(self) -> Headers:
        return self._call.initial_metadata() or ()

    def cancel(self) -> None:
        self._call.cancel()


class Threads(Runtime):
    def flag(self) -> Flag:
        return threading.Event()

    async def wait(self, flag: threading.Event, seconds: float | None) -> bool:
        return flag.wait(seconds)

    def mutex(self) -> AbstractAsyncContextManager[None]:
        return _BlockingMutex()

    def spawn(self, name: str, work: Work[None], at_abort: Callable[[], None] = lambda: None) -> None:
        def run() -> None:
            try:
                finish(work)
            except BaseException:
                at_abort()
                raise

        threading.Thread(target=run, name=f"ordinal-{name}", daemon=True).start()

    def connect(self, address: str, credentials: Any, options: Options) -> Any:
        if credentials:
            return grpc.secure_channel(address, credentials, options)
        return grpc.insecure_channel(address, options)

    def abandon(self, channel: Any) -> None:
        """The garbage collector closes it."""

    def disconnect(self, channel: Any) -> None:
        channel.close()

    async def call(
        self, channel: Any, method: str, request: Message, seconds: float, headers: Headers
    ) -> tuple[Message, Headers]:
        reply, done = stub(channel.unary_unary, method).with_call(request, timeout=seconds, metadata=headers)
        return reply, done.initial_metadata() or ()

    def stream(self, channel: Any, method: str, request: Message | Requests, headers: Headers) -> StreamWithHeaders:
        if callable(request):  # gRPC takes the requests in a thread of its own.
            return _BlockingStream(stub(channel.stream_stream, method)(_each_of(request), metadata=headers))
        return _BlockingStream(stub(channel.unary_stream, method)(request, metadata=headers))

    async def close(self, channels: Iterable[Any]) -> None:
        for channel in channels:
            channel.close()
