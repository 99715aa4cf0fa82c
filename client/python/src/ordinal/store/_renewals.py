"""Decides which leases to renew together. It waits for nothing, and has no clock."""

import math
from collections.abc import Collection
from operator import attrgetter

from ._runtime import Flag

RENEWALS_A_TTL = 4
# The store's limit for one request.
REQUEST_MAX = 4096
PAUSE_SECONDS_MIN = 0.01
# A denial that lasts longer is final: a renewed token would have been read by then.
DENIAL_SECONDS_MAX = 1.2


class Term:
    """Until when a lease is certain to be alive, and when to renew it. Its loss sets `lost` and the `dependants`."""

    def __init__(self, id: int, ttl: float, lost: Flag) -> None:
        self.id = id
        self.ttl = ttl
        self.lost = lost
        self.dependants: set[Flag] = set()
        # A late grant waits for it.
        self.renewed: Flag | None = None
        self.pause = max(ttl / RENEWALS_A_TTL, PAUSE_SECONDS_MIN)
        self.held_until = self.due = 0.0
        # The store denies a whole request for one lease in it. So each denial halves the requests that may have it.
        self.request_max = REQUEST_MAX
        self._denied_since = math.inf

    def renew(self, sent: float) -> None:
        """It counts from the moment when the request was sent."""
        self.held_until, self.due = sent + self.ttl, sent + self.pause
        self.request_max, self._denied_since = REQUEST_MAX, math.inf

    def deny(self, leases: int, now: float) -> bool:
        """Takes the denial of a request with that many leases, and returns whether it is final for this one."""
        self.request_max = (leases + 1) // 2
        if leases > 1:
            return False
        self._denied_since = min(self._denied_since, now)
        self.due = now + min(self.pause, DENIAL_SECONDS_MAX)
        return now - self._denied_since >= DENIAL_SECONDS_MAX


def next_request(terms: Collection[Term], now: float) -> list[Term]:
    """The leases that are half due join those that are due, and then stay together. Denied ones go last."""
    size = max((each.request_max for each in terms if each.due <= now), default=0)
    together = [each for each in terms if each.request_max == size and each.due - now <= each.pause / 2]
    return sorted(together, key=attrgetter("due"))[:size]
