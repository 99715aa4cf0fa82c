"""Decides how much time each attempt of a call gets. It waits for nothing, and has no clock."""

from ._errors import WITHOUT_EFFECT
from ._leader_check import FOR_THE_LEADER

# The reserve for pauses grows with the time of an answer. Its maximum is more than the leader's own reserve.
RESERVE_FACTOR = 8
RESERVE_SECONDS_MIN = 0.02
RESERVE_SECONDS_MAX = 1.0


class Pacing:
    """`total` is the time of the whole call, and `limit` that of its next attempt."""

    def __init__(self, method: str, total: float, limit: float) -> None:
        self.limit = limit
        self._method = method
        self._total = total
        self._margin = 0.0
        self._is_in_doubt = False

    def failed(self, reason: str, taken: float) -> None:
        """Gives a slow store more time for the next attempt."""
        self._margin = 0.0
        self._is_in_doubt |= reason not in WITHOUT_EFFECT
        if reason == "OVERLOADED" and self._method in FOR_THE_LEADER:
            # The leader refuses early if the attempt is too short for its queue.
            self.limit = max(self.limit, min(2 * self.limit, self._total))
            reserve = min(RESERVE_FACTOR * taken + RESERVE_SECONDS_MIN, RESERVE_SECONDS_MAX)
            self._margin = min(1.5 * taken + reserve, self._total / 2)
        else:
            # A replica that lags gives up after half of the attempt's time.
            self.limit = max(self.limit, (4 if reason == "REPLICA_BEHIND" else 2) * taken)

    def is_too_late(self, left: float) -> bool:
        """A commit that may have happened is sent again in any case, to learn its outcome."""
        return left <= (self._margin if self._method == "Store/Commit" and not self._is_in_doubt else 0)
