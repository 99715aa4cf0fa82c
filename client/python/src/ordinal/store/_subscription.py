"""The committed records, as an iterator."""

import threading
from collections.abc import Iterator, Sequence
from contextlib import AbstractContextManager

from ._errors import UnavailableError
from ._feed import Feed
from ._forks import is_inherited, refuse_inherited
from ._replicas import Replicas
from ._runtime import finish
from ._values import Data, Record, encode
from ._view import Position


class BaseSubscription:
    def __init__(
        self, replicas: Replicas, prefixes: Sequence[Data], after: Position, through: int | None, keys_only: bool
    ) -> None:
        self.order = after.order
        self._feed = Feed(replicas, list(map(encode, prefixes)), after, keys_only, through or 0)
        if through is not None and through <= after.order:
            self._feed.close()

    @property
    def outage(self) -> UnavailableError | None:
        """The error, while no replica has served it for the client's timeout. Check it when a wait times out."""
        return self._feed.outage

    async def _read(self) -> Record | None:
        while item := await self._feed.next():
            position, event = item
            if isinstance(event, Record):
                return event
            self.order = position.order
        return None


class Subscription(BaseSubscription, Iterator[Record], AbstractContextManager["Subscription"]):
    """The committed records, in order, without gaps or repeats. It waits while the store does not answer.

    `order` is the order ID through which it has delivered everything. It raises `NotRetainedError` if it falls behind
    the store's retention. Any thread may close it.
    """

    def __init__(
        self, replicas: Replicas, prefixes: Sequence[Data], after: Position, through: int | None, keys_only: bool
    ) -> None:
        super().__init__(replicas, prefixes, after, through, keys_only)
        self._changed = threading.Condition()
        self._is_reading = False
        # What the next call of `next` returns or raises.
        self._ahead: Record | Exception | None = None

    def __next__(self) -> Record:
        refuse_inherited()
        while True:
            with self._changed:
                self._changed.wait_for(lambda: not self._is_reading)
                ahead, self._ahead = self._ahead, None
                if isinstance(ahead, Exception):
                    raise ahead
                if ahead:
                    self.order = ahead.order
                    return ahead
                self._is_reading = True
            self._read_ahead()

    def wait(self, timeout: float) -> bool:
        """Waits until `next` has a record, an error or the end at hand. It returns False after `timeout` seconds.

        It consumes nothing. So `asyncio.to_thread(records.wait, 1)` may be cancelled without losing a record.
        """
        refuse_inherited()
        with self._changed:
            return self._changed.wait_for(self._request_next, timeout)

    def close(self) -> None:
        if is_inherited():
            return  # The parent still reads the stream.
        self._feed.close()

    def __exit__(self, *_: object) -> None:
        self.close()

    def _request_next(self) -> bool:
        if self._ahead is None and not self._is_reading:
            threading.Thread(target=self._read_ahead, name="ordinal-subscription", daemon=True).start()
            self._is_reading = True
        return self._ahead is not None

    def _read_ahead(self) -> None:
        ahead: Record | Exception | None = None
        try:
            ahead = finish(self._read()) or StopIteration()
        except Exception as error:
            ahead = error
        finally:
            with self._changed:
                self._ahead, self._is_reading = ahead, False
                self._changed.notify_all()
