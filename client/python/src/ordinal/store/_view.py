"""Reads at one order ID."""

import threading
from abc import ABC, abstractmethod
from collections.abc import Iterable, Iterator
from typing import NamedTuple

from ._forks import refuse_inherited
from ._hot_keys import HotKeys
from ._replicas import Replicas
from ._values import Data, Range, Row, encode, read_row
from ._wire import Message, message

KEYS_A_REQUEST = 256


class Position(NamedTuple):
    """An order ID, and the history to which it belongs; 0: any."""

    order: int
    history: int


class View(ABC):
    """The state as of one order ID."""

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


def find_position(replicas: Replicas, order: int | None) -> Position:
    """Returns that of a retained order ID, or of the latest, linearizably."""
    reply = replicas.call("Store/FindMoment", message("FindMomentRequest", order=order))
    return Position(reply.found.order, reply.history)


def list_holders(replicas: Replicas, pool: bytes, rows: Range) -> Iterator[Row]:
    request = message("ListHoldersRequest", pool=pool, range={"start": rows.start, "end": rows.end})
    while True:
        refuse_inherited()
        page = replicas.call("Store/ListHolders", request)
        yield from (read_row(row, row.modified_at) for row in page.rows)
        if not page.HasField("continuation"):
            return
        request.continuation, request.history = page.continuation, page.history


class Snapshot(View):
    """Reads from the store. Without a position, its first read is linearizable and gives it one.

    That read waits for its turn if it names a `hot` key.
    """

    def __init__(self, replicas: Replicas, position: Position | None = None, hot: HotKeys | None = None) -> None:
        self._hot = hot
        self._replicas = replicas
        self._position = position
        self._first_read = threading.Lock()

    @property
    def position(self) -> Position:
        refuse_inherited()
        with self._first_read:
            self._position = self._position or find_position(self._replicas, None)
            return self._position

    def get_all(self, keys: Iterable[Data]) -> dict[bytes, Row]:
        wanted = sorted(set(map(encode, keys)))
        parts = (wanted[at : at + KEYS_A_REQUEST] for at in range(0, len(wanted), KEYS_A_REQUEST))
        return {row.key: row for part in parts for row in self._rows(message("ReadRequest", keys=part))}

    def scan(self, keys: Range | Data) -> Iterator[Row]:
        range = Range.of(keys)
        return self._rows(message("ReadRequest", range={"start": range.start, "end": range.end}))

    def _rows(self, request: Message) -> Iterator[Row]:
        while True:
            page = self._page(request)
            yield from (read_row(row, row.modified_at) for row in page.rows)
            if not page.HasField("continuation"):
                return
            request.continuation = page.continuation

    def _page(self, request: Message) -> Message:
        refuse_inherited()
        with self._first_read:
            if self._position is None:
                request.linearizable.SetInParent()
                if self._hot and (turn := self._hot.turn(request.keys)):
                    request.turn.CopyFrom(turn)
                page = self._replicas.call("Store/Read", request)
                self._position = Position(page.order, page.history)
                return page
        request.ClearField("turn")
        request.at, request.history = self._position
        return self._replicas.call("Store/Read", request)
