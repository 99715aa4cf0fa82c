"""Decides when `transact` runs its body again."""

import time
from dataclasses import dataclass
from typing import Generic, TypeVar

from .._backoff import pauses
from ._errors import NotRetainedError, RefusedError, StoreError
from ._hot_keys import HotKeys
from ._replicas import Replicas
from ._transaction import BaseTransaction
from ._values import Committed
from ._view import Reader

T = TypeVar("T")


@dataclass(frozen=True)
class Transacted(Generic[T]):
    """The body's return value, and its commit. Without writes, the commit has the order ID of the snapshot."""

    value: T
    committed: Committed


def is_outdated(error: StoreError) -> bool:
    return isinstance(error, NotRetainedError) or error.reason == "CONFLICT"


def _contended_key(transaction: BaseTransaction, error: StoreError) -> bytes | None:
    """Returns a key that the transaction wanted to change, and that another has changed first."""
    refusals = error.refusals if isinstance(error, RefusedError) else ()
    return next((each.key for each in refusals if each.key in transaction._written.keys), None)


class Reruns:
    """The runs of one body."""

    def __init__(self, replicas: Replicas, hot: HotKeys) -> None:
        self._replicas = replicas
        self._hot = hot
        self._began = time.monotonic()
        self._deadline = self._began + replicas.timeout
        self._backoff = pauses(0.002, 0.2)
        self._contended: bytes | None = None

    async def begin(self) -> Reader:
        reader = Reader(self._replicas, hot=self._hot)
        if self._contended:
            # Only the first read can wait for a turn, and the body may begin with another.
            await reader.get_all([self._contended])
        self._began = time.monotonic()
        return reader

    def note_run(self, transaction: BaseTransaction) -> None:
        # A turn for a key that stays as it is would only delay others.
        self._hot.forget(transaction._read_keys - transaction._written.keys)

    def pause_after(self, transaction: BaseTransaction, error: StoreError) -> float | None:
        """Returns the seconds until the next run, or None if there is none."""
        pause = next(self._backoff)
        if not is_outdated(error) or time.monotonic() + pause >= self._deadline:
            return None
        self._contended = _contended_key(transaction, error)
        if self._contended:
            self._hot.add(self._contended, time.monotonic() - self._began)
        return pause
