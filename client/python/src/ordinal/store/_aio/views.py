"""Reads that are awaited."""

from collections.abc import AsyncIterator, Iterable, Iterator

from .._transaction import BaseTransaction
from .._values import Data, Range, Row, encode
from .._view import Pages, Position, Reader, View


async def rows_of(pages: Pages) -> AsyncIterator[Row]:
    while pages.has_more:
        for row in await pages.next():
            yield row


class AsyncView:
    """The state as of one order ID. It has the methods of `View`, as coroutines."""

    def __init__(self, reader: Reader) -> None:
        self._reader = reader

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
        return await self._reader.get_all(keys)

    def scan(self, keys: Range | Data) -> AsyncIterator[Row]:
        return rows_of(self._reader.scan(keys))


class AsyncTransaction(AsyncView, BaseTransaction):
    """A `Transaction` whose reads from `view` are awaited."""

    def __init__(self, view: AsyncView) -> None:
        AsyncView.__init__(self, view._reader)
        BaseTransaction.__init__(self, at_least=None)

    async def get_all(self, keys: Iterable[Data]) -> dict[bytes, Row]:
        wanted, check = self._note_keys(keys), self._row_check()
        return {key: check(row) for key, row in (await super().get_all(wanted)).items()}

    def scan(self, keys: Range | Data) -> AsyncIterator[Row]:
        rows, check = super().scan(self._note_range(keys)), self._row_check()
        return (check(row) async for row in rows)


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
