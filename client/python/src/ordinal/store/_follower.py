"""What a mirror and a watch of pools have in common."""

import threading
from abc import abstractmethod
from contextlib import AbstractContextManager
from typing import Self

from ._errors import NotRetainedError, StoreError, UnavailableError
from ._forks import is_inherited, refuse_inherited
from ._replicas import Replicas
from ._subscription import Event, Feed
from ._view import Position

OUTAGE_CHECK_SECONDS = 1


class Follower(AbstractContextManager["Follower"]):
    """Applies the events of a feed in a thread. It loads the state again if it falls behind the store's retention."""

    def __init__(self, replicas: Replicas, feed: Feed, name: str) -> None:
        self._replicas = replicas
        self._feed = feed
        self._name = name
        self._changed = threading.Condition()
        self._position = Position(-1, 0)
        # The history of the client's last commit, at the moment when `_position` entered its own history.
        self._earlier_history = 0
        self._end: StoreError | None = None

    @property
    def outage(self) -> UnavailableError | None:
        """The error, while no replica has served it for the client's timeout. It keeps trying."""
        return self._feed.outage

    def wait_for(self, order: int, timeout: float | None = None) -> bool:
        """Waits until it has reached an order ID. It returns False after `timeout` seconds.

        Without `timeout`, it raises its `outage`.
        """
        refuse_inherited()
        seconds = OUTAGE_CHECK_SECONDS if timeout is None else timeout
        with self._changed:
            while not self._changed.wait_for(lambda: self._end or self._has_reached(order), seconds):
                if timeout is not None:
                    return False
                if outage := self.outage:
                    raise outage
            if self._end:
                raise self._end
            return True

    def close(self) -> None:
        if is_inherited():
            return
        self._stop(StoreError(f"the {self._name} is closed"))
        self._feed.close()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    @abstractmethod
    def _apply(self, position: Position, event: Event) -> None:
        """Takes an event, and moves `_position`. The caller holds the lock."""

    def _has_reached(self, order: int) -> bool:
        """A state from before a restore lacks the client's later commits, however high its order ID is."""
        is_current = self._replicas.commit_history in (self._position.history, self._earlier_history)
        return is_current and self._position.order >= order

    def _load(self) -> None:
        """Starts the thread, and waits for the first state."""
        self._replicas.begin_use()
        threading.Thread(target=self._follow, name=f"ordinal-{self._name}", daemon=True).start()
        if not self.wait_for(0, self._replicas.timeout):
            self.close()
            failure = self._feed.failure
            cause = failure.text if failure else f"the {self._name} is still loading; raise the timeout"
            raise self._replicas.unavailable(cause)

    def _follow(self) -> None:
        try:
            while self._falls_behind():
                self._feed.position = None
        except StoreError as error:
            self._stop(error)
        finally:
            self.close()

    def _falls_behind(self) -> bool:
        try:
            for position, event in self._feed.events():
                with self._changed:
                    if position.history != self._position.history:
                        self._earlier_history = self._replicas.commit_history
                    self._apply(position, event)
                    self._changed.notify_all()
        except NotRetainedError:
            return True
        return False

    def _stop(self, error: StoreError) -> None:
        with self._changed:
            self._end = self._end or error
            self._changed.notify_all()
