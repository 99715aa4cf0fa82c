"""What a program has read from a view itself, for the transactions that it builds on that view."""

import threading
from collections.abc import Iterable

from ._values import Range
from ._wire import Message

KEYS_MAX = 4096
RANGES_MAX = 1024
_NEVER_READS = ("add", "claim", "set_capacity", "label_pool", "delete_holders")


class ViewReads:
    """Each read has the round in which it was last made. A round ends with a transaction."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._keys: dict[bytes, int] = {}
        self._ranges: dict[Range, int] = {}
        self._round = 0
        # The last round of which reads were dropped, because no transaction could hold them all.
        self._overflowed = -1

    def add(self, keys: Iterable[bytes] = (), ranges: Iterable[Range] = ()) -> None:
        with self._lock:
            self._keys.update(dict.fromkeys(keys, self._round))
            self._ranges.update(dict.fromkeys(ranges, self._round))
            if len(self._keys) > KEYS_MAX or len(self._ranges) > RANGES_MAX:
                self._keys, self._ranges, self._overflowed = {}, {}, self._round

    def end_round(self) -> int:
        with self._lock:
            self._round += 1
            return self._round - 1

    def protect(self, transaction: Message, own_round: int) -> None:
        """Adds the reads that a transaction needs to its groups. `Transaction` states the rules."""
        groups = transaction.groups
        named = {read.key for group in groups for read in group.read_keys}
        starts = [*named, *(read.start for group in groups for read in group.read_ranges)]
        since = own_round if starts else 0
        with self._lock:
            if self._overflowed >= since:
                return _require_own_reads(starts)
            keys = [key for key, round in self._keys.items() if round >= since]
            ranges = [range for range, round in self._ranges.items() if round >= since]
        is_atomic = not transaction.HasField("at_least")
        if not is_atomic:  # A written key concerns only its own group.
            writes = (write for group in groups for each in group.alternatives for write in each.operations)
            named |= {write.key for write in writes if write.WhichOneof("kind") not in _NEVER_READS}
        keys = sorted(key for key in keys if key not in named)
        ranges = [range for range in ranges if not any(start in range for start in starts)]
        receivers = groups[:1] if is_atomic else groups
        key_count = len(receivers) * len(keys) + sum(len(group.read_keys) for group in groups)
        range_count = len(receivers) * len(ranges) + sum(len(group.read_ranges) for group in groups)
        if key_count > KEYS_MAX or range_count > RANGES_MAX:
            return _require_own_reads(starts)
        for group in receivers:
            for key in keys:
                group.read_keys.add(key=key)
            for range in ranges:
                group.read_ranges.add(start=range.start, end=range.end)


def _require_own_reads(own: list[bytes]) -> None:
    if not own:
        raise ValueError(
            f"the reads of this view would give the transaction more than {KEYS_MAX} keys or {RANGES_MAX} ranges; "
            "read those that it depends on through the transaction, or take a new view"
        )
