"""Asks another replica who leads, while a request waits at the presumed leader.

A leader that is frozen or cut off closes no connection. The store replaces it much sooner than the request would time
out, and a shorter timeout would abandon a leader that is merely slow.
"""

import time
import weakref
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from typing import TYPE_CHECKING

from .._backoff import pauses
from ._wire import Message

if TYPE_CHECKING:
    from ._replicas import Replicas

# The store replaces no silent leader sooner.
SUSPECT_SECONDS = 0.4
ANSWER_SECONDS = 1.0
FOR_THE_LEADER = {
    "Store/Commit",
    "Store/OpenSession",
    "Store/QueryOutcome",
    "Lease/Grant",
    "Lease/KeepAlive",
    "Lease/Revoke",
}


@dataclass(eq=False, slots=True)
class Wait:
    """A request at a replica. A stream moves `suspect_at` with each reply."""

    address: str
    suspect_at: float


def _is_replaced(suspect: str, status: Message) -> bool:
    """An address that no member has may be another name of the leader."""
    return status.leader.address not in ("", suspect) and any(each.address == suspect for each in status.members)


class LeaderCheck:
    def __init__(self, replicas: "Replicas") -> None:
        # A cycle would keep the connections of a client that the program has dropped.
        self._replicas: Replicas = weakref.proxy(replicas)
        self._waits: set[Wait] = set()
        self._checking = replicas.chore("leader-check", self._check)
        self._backoff = pauses(0.1, 1)
        self._turn = 0
        # The highest ballot that a replica has reported in this history.
        self._history = 0
        self._ballot: list[int] = []

    @contextmanager
    def watching(self, address: str) -> Iterator[Wait]:
        """If another replica leads meanwhile, all calls to `address` fail, and the client moves there."""
        wait = Wait(address, time.monotonic() + SUSPECT_SECONDS)
        try:
            self._waits.add(wait)
            self._checking.run_within(SUSPECT_SECONDS)
            yield wait
        finally:
            self._waits.discard(wait)

    async def _check(self) -> float | None:
        oldest = min(self._waits.copy(), key=lambda wait: wait.suspect_at, default=None)
        if oldest is None or oldest.suspect_at > time.monotonic():
            self._backoff = pauses(0.1, 1)
            return None if oldest is None else oldest.suspect_at - time.monotonic()
        with suppress(Exception):  # The next check asks another replica.
            if others := self._replicas.others_than(oldest.address):
                self._turn += 1
                status = await self._replicas.status_at(others[self._turn % len(others)], ANSWER_SECONDS)
                if not self._is_outdated(status) and _is_replaced(oldest.address, status):
                    self._replicas.leave(oldest.address, status.leader.address)
        return next(self._backoff)

    def _is_outdated(self, status: Message) -> bool:
        """A replica that hangs may keep naming a leader that others know to be replaced."""
        ballot = [int(part) for part in status.ballot.split(".") if part.isdecimal()]
        if status.history == self._history and ballot < self._ballot:
            return True
        self._history, self._ballot = status.history, ballot
        return False
