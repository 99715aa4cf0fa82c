"""Reads at one order ID."""

from abc import ABC, abstractmethod
from collections.abc import Callable, Iterable, Iterator
from typing import NamedTuple

from ._forks import refuse_inherited
from ._hot_keys import HotKeys
from ._replicas import Replicas
from ._runtime import Work, finish
from ._values import Data, Range, Row, encode, read_row
from ._view_reads import ViewReads
from ._wire import Message, message

KEYS_A_REQUEST = 256


class Position(NamedTuple):
    """An order ID, and the history to which it belongs; 0: any."""

    order: int
    history: int


class View(ABC):
    """The state as of one order ID."""

    # A view that records its reads has these.
    _reads: ViewReads | None = None

    @property
    @abstractmethod
    def position(self) -> Position: ...

    @property
    def order(self) -> int:
        return self.position.order

    def get(self, key: Data) -> Row | None:
        return self.get_all([key]).get(encode(key))

    @abstractmethod
    def get_all(self, keys: Iterable[Data]) -> dict[bytes, Row]:
        """Returns the rows of those keys that exist."""

    @abstractmethod
    def scan(self, keys: Range | Data) -> Iterator[Row]:
        """Yields the rows of a range or prefix, ascending by key."""

    def _fetch(self, keys: set[bytes]) -> dict[bytes, Row]:
        """Reads for a transaction, which keeps its own record."""
        return self.get_all(keys)

    def _fetch_range(self, keys: Range) -> Iterator[Row]:
        return self.scan(keys)


class RecordingView(View):
    """A view whose reads count for the transactions that are built on it."""

    _reads: ViewReads

    def __init__(self) -> None:
        self._reads = ViewReads()

    def get_all(self, keys: Iterable[Data]) -> dict[bytes, Row]:
        wanted = set(map(encode, keys))
        self._reads.add(keys=wanted)
        return self._fetch(wanted)

    def scan(self, keys: Range | Data) -> Iterator[Row]:
        range = Range.of(keys)
        self._reads.add(ranges=[range])
        return self._fetch_range(range)

    @abstractmethod
    def _fetch(self, keys: set[bytes]) -> dict[bytes, Row]: ...

    @abstractmethod
    def _fetch_range(self, keys: Range) -> Iterator[Row]: ...


async def find_position(replicas: Replicas, order: int | None) -> Position:
    """Returns that of a retained order ID, or of the latest, linearizably."""
    reply = await replicas.call("Store/FindMoment", message("FindMomentRequest", order=order))
    return Position(reply.found.order, reply.history)


class Pages:
    """The rows of a reply that comes in pages."""

    def __init__(self, fetch: Callable[[Message], Work[Message]], request: Message) -> None:
        self._fetch = fetch
        self._request = request
        self.has_more = True

    async def next(self) -> Iterator[Row]:
        return (read_row(row, row.modified_at) for row in await self.next_messages())

    async def next_messages(self) -> list[Message]:
        refuse_inherited()
        page = await self._fetch(self._request)
        self.has_more = page.HasField("continuation")
        self._request.continuation, self._request.history = page.continuation, page.history
        return list(page.rows)


def rows_of(pages: Pages) -> Iterator[Row]:
    while pages.has_more:
        yield from finish(pages.next())


def list_holders(replicas: Replicas, pool: Data, rows: Range | Data) -> Pages:
    range = Range.of(rows)
    request = message("ListHoldersRequest", pool=encode(pool), range={"start": range.start, "end": range.end})
    return Pages(lambda request: replicas.call("Store/ListHolders", request), request)


class Reader:
    """Reads from the store. Without a position, its first read is linearizable and gives it one.

    That read waits for its turn if it names a `hot` key.
    """

    def __init__(self, replicas: Replicas, position: Position | None = None, hot: HotKeys | None = None) -> None:
        self.known_position = position
        self._hot = hot
        self._replicas = replicas
        self._first_read = replicas.runtime.mutex()

    async def position(self) -> Position:
        refuse_inherited()
        async with self._first_read:
            self.known_position = self.known_position or await find_position(self._replicas, None)
            return self.known_position

    async def get_all(self, keys: Iterable[Data]) -> dict[bytes, Row]:
        return {key: read_row(row, row.modified_at) for key, row in (await self.messages(keys)).items()}

    async def messages(self, keys: Iterable[Data]) -> dict[bytes, Message]:
        """Returns the rows with the fields that a `Row` lacks."""
        wanted, found = sorted(set(map(encode, keys))), {}
        for at in range(0, len(wanted), KEYS_A_REQUEST):
            pages = Pages(self._page, message("ReadRequest", keys=wanted[at : at + KEYS_A_REQUEST]))
            while pages.has_more:
                found.update({row.key: row for row in await pages.next_messages()})
        return found

    def scan(self, keys: Range | Data) -> Pages:
        range = Range.of(keys)
        return Pages(self._page, message("ReadRequest", range={"start": range.start, "end": range.end}))

    async def _page(self, request: Message) -> Message:
        async with self._first_read:
            if self.known_position is None:
                request.linearizable.SetInParent()
                if self._hot and (turn := self._hot.turn(request.keys)):
                    request.turn.CopyFrom(turn)
                page = await self._replicas.call("Store/Read", request)
                self.known_position = Position(page.order, page.history)
                return page
        request.ClearField("turn")
        request.at, request.history = self.known_position
        return await self._replicas.call("Store/Read", request)


class Snapshot(RecordingView):
    def __init__(self, reader: Reader) -> None:
        super().__init__()
        self._reader = reader

    @property
    def position(self) -> Position:
        return finish(self._reader.position())

    def _fetch(self, keys: set[bytes]) -> dict[bytes, Row]:
        return finish(self._reader.get_all(keys))

    def _fetch_range(self, keys: Range) -> Iterator[Row]:
        return rows_of(self._reader.scan(keys))
