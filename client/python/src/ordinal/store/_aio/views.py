"""Reads that are awaited."""

from collections.abc import AsyncIterator, Awaitable, Callable, Iterable, Iterator

from .._transaction import BaseTransaction
from .._values import Data, Range, Row, encode
from .._view import Pages, Position, Reader, View
from .._view_reads import ViewReads


async def rows_of(pages: Pages) -> AsyncIterator[Row]:
    while pages.has_more:
        for row in await pages.next():
            yield row


async def _checked(rows: AsyncIterator[Row], check: Callable[[Row], Awaitable[Row]]) -> AsyncIterator[Row]:
    async for row in rows:
        yield await check(row)


class AsyncView:
    """The state as of one order ID. It has the methods of `View`, as coroutines."""

    def __init__(self, reader: Reader) -> None:
        self._reader = reader
        self._reads = ViewReads()

    @property
    def position(self) -> Position:
        if self._reader.known_position is None:
            raise ValueError("the transaction gets its order ID from its first read; await a read first")
        return self._reader.known_position

    @property
    def order(self) -> int:
        return self.position.order

    async def get(self, key: Data) -> Row | None:
        return (await self.get_all([key])).get(encode(key))

    async def get_all(self, keys: Iterable[Data]) -> dict[bytes, Row]:
        wanted = set(map(encode, keys))
        self._reads.add(keys=wanted)
        return await self._reader.get_all(wanted)

    def scan(self, keys: Range | Data) -> AsyncIterator[Row]:
        self._reads.add(ranges=[Range.of(keys)])
        return rows_of(self._reader.scan(keys))


class AsyncTransaction(AsyncView, BaseTransaction):
    """A `Transaction` whose reads from `view` are awaited."""

    def __init__(self, view: AsyncView) -> None:
        AsyncView.__init__(self, view._reader)
        BaseTransaction.__init__(self, at_least=None, view_reads=view._reads)

    async def get_all(self, keys: Iterable[Data]) -> dict[bytes, Row]:
        wanted, check = self._note_keys(keys), self._written.row_check(self._old_rows)
        return {key: await check(row) for key, row in (await self._reader.get_all(wanted)).items()}

    def scan(self, keys: Range | Data) -> AsyncIterator[Row]:
        return _checked(rows_of(self._reader.scan(self._note_range(keys))), self._written.row_check(self._old_rows))

    async def _old_rows(self, keys: Range) -> list[Row]:
        return [row async for row in rows_of(self._reader.scan(keys))]


class Unmirrored(View):
    """The keys outside the prefixes of an `AsyncMirror`. Reading them would block the event loop."""

    def __init__(self, position: Position) -> None:
        self._position = position

    @property
    def position(self) -> Position:
        return self._position

    def get_all(self, keys: Iterable[Data]) -> dict[bytes, Row]:
        for key in keys:
            raise self._error(key)
        return {}

    def scan(self, keys: Range | Data) -> Iterator[Row]:
        raise self._error(keys)

    def _error(self, keys: Range | Data) -> ValueError:
        return ValueError(f"the mirror lacks {keys!r}; add a prefix, or read from await client.snapshot(view.order)")
