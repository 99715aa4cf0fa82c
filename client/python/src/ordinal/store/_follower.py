"""What a mirror and a watch of pools have in common."""

import threading
from abc import ABC, abstractmethod
from contextlib import AbstractContextManager
from typing import Any, Generic, NamedTuple, Self, TypeVar

from ._errors import NotRetainedError, StoreError, UnavailableError
from ._feed import Event, Feed
from ._forks import is_inherited, refuse_inherited
from ._replicas import Replicas
from ._runtime import Signal, finish
from ._view import Position

OUTAGE_CHECK_SECONDS = 1

V = TypeVar("V")


class Version(NamedTuple):
    """The copy from which a view was taken, and its number of changes at that time."""

    copy: "Copy[Any]"
    changes: int

    @property
    def is_outdated(self) -> bool:
        return self.copy.end is not None or self.copy.changes != self.changes


class Copy(ABC, Generic[V]):
    """Applies the events of a feed in the background. It loads the state again if it falls behind the retention."""

    def __init__(self, replicas: Replicas, feed: Feed, name: str) -> None:
        self.changed = Signal(replicas.runtime)
        # Counts the events that are more than mere progress.
        self.changes = 0
        self.end: StoreError | None = None
        self._replicas = replicas
        self._feed = feed
        self._name = name
        self._lock = threading.RLock()
        self._position = Position(-1, 0)
        # The history of the client's last commit, at the moment when `_position` entered its own history.
        self._earlier_history = 0

    @property
    def outage(self) -> UnavailableError | None:
        return self._feed.outage

    async def load(self) -> Self:
        """Starts to follow, and waits for the first state."""
        self._replicas.begin_use()
        self._replicas.runtime.spawn(self._name, self._follow())
        try:
            if await self.wait_for(0, self._replicas.timeout):
                return self
            failure = self._feed.failure
            cause = failure.text if failure else f"the {self._name} is still loading; raise the timeout"
            raise self._replicas.unavailable(cause)
        except BaseException:
            self.close()
            raise

    def view(self) -> V:
        refuse_inherited()
        with self._lock:
            if self.end:
                raise self.end
            return self._view()

    async def wait_for(self, order: int, timeout: float | None = None) -> bool:
        refuse_inherited()
        seconds = OUTAGE_CHECK_SECONDS if timeout is None else timeout
        while not await self.changed.wait_until(lambda: self.end or self._has_reached(order), seconds):
            if timeout is not None:
                return False
            if outage := self.outage:
                raise outage
        if self.end:
            raise self.end
        return True

    def close(self) -> None:
        if is_inherited():
            return
        self._stop(StoreError(f"the {self._name} is closed"))
        self._feed.close()

    @abstractmethod
    def _view(self) -> V:
        """The caller holds the lock."""

    @abstractmethod
    def _apply(self, position: Position, event: Event) -> None:
        """Takes an event, and moves `_position` and `changes`. The caller holds the lock."""

    def _version(self) -> Version:
        return Version(self, self.changes)

    def _has_reached(self, order: int) -> bool:
        """A state from before a restore lacks the client's later commits, however high its order ID is."""
        with self._lock:
            is_current = self._replicas.commit_history in (self._position.history, self._earlier_history)
            return is_current and self._position.order >= order

    async def _follow(self) -> None:
        try:
            while await self._falls_behind():
                self._feed.position = None
        except StoreError as error:
            self._stop(error)
        finally:
            self.close()

    async def _falls_behind(self) -> bool:
        try:
            while item := await self._feed.next():
                position, event = item
                with self._lock:
                    if position.history != self._position.history:
                        self._earlier_history = self._replicas.commit_history
                    self._apply(position, event)
                self.changed.notify()
        except NotRetainedError:
            return True
        return False

    def _stop(self, error: StoreError) -> None:
        with self._lock:
            self.end = self.end or error
        self.changed.notify()


class BaseFollower(Generic[V]):
    def __init__(self, copy: Copy[V]) -> None:
        self._copy = copy

    @property
    def outage(self) -> UnavailableError | None:
        """The error, while no replica has served it for the client's timeout. It keeps trying."""
        return self._copy.outage

    def view(self) -> V:
        """Returns its present state, which may be stale and never changes."""
        return self._copy.view()


class Follower(BaseFollower[V], AbstractContextManager["Follower[V]"]):
    def wait_for(self, order: int, timeout: float | None = None) -> bool:
        """Waits until it has reached an order ID. It returns False after `timeout` seconds.

        Without `timeout`, it raises its `outage`.
        """
        return finish(self._copy.wait_for(order, timeout))

    def close(self) -> None:
        self._copy.close()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()
