"""Writes the frames of one stream."""

import math
from collections import deque
from collections.abc import Sequence

from .._runtime import Flag
from .._wire import Message, message
from .call import Call

FRAME_CALLS_MAX = 4096
# So few bytes hold at most half of the parts and keys that the store allows in a frame.
FRAME_BYTES = 256 << 10
# With the rest of its frame, a call stays within the store's limits.
CALL_BYTES_MAX = 14 << 20
CALL_PARTS_MAX = 1 << 16
CALL_KEYS_MAX = 1 << 18
LISTS_MAX = 64
SHORT_LIST_KEYS_MAX = 16


def check_size(call: Call, allowed: Sequence[tuple[bytes, ...] | None]) -> None:
    """A frame that is too large would end each stream, with all other calls."""
    size = 0
    for task in call.tasks:
        size += task._message.ByteSize()
    distinct = set(allowed)
    lists = (*(distinct if len(distinct) <= LISTS_MAX else allowed), *call.preferred)
    for keys in lists:
        size += sum(map(len, keys)) + 3 * len(keys) if keys else 0
    if size > CALL_BYTES_MAX:
        raise ValueError(f"the call for {call.name} has {size} bytes; give at most {CALL_BYTES_MAX}")
    if size > FRAME_BYTES:
        parts, pools = _count_elements([task._message for task in call.tasks])
        for count, limit, what in (
            (parts + len(call.tasks), CALL_PARTS_MAX, "tasks, demands, guards and writes"),
            (pools + sum(len(keys) for keys in lists if keys), CALL_KEYS_MAX, "machines and pools"),
        ):
            if count > limit:
                raise ValueError(f"the call for {call.name} has {count} {what}; give at most {limit}")


def _count_elements(messages: list[Message]) -> tuple[int, int]:
    """Returns how many messages, and how many keys, their repeated fields have at any depth."""
    parts = keys = 0
    while messages:
        for field, value in messages.pop().ListFields():
            if hasattr(value, "ListFields"):
                messages.append(value)
            elif field.message_type:
                parts += len(value)
                messages += value
            elif hasattr(value, "extend"):
                keys += len(value)
    return parts, keys


class Outbox:
    """The calls of which a stream has something to say. `ready` is set when there are some, or the stream has ended."""

    def __init__(self, ready: Flag) -> None:
        self.ready = ready
        self.has_ended = False
        self._queue: deque[Call] = deque()
        # For each call of the queue, whether the call itself is due, and not only its withdrawal.
        self._due: dict[Call, bool] = {}
        # The lists of machines that the stream remembers, with their numbers. The last one was used last.
        self._lists: dict[tuple[bytes, ...], int] = {}

    def add(self, call: Call, *, whole: bool) -> None:
        if call not in self._due:
            self._queue.append(call)
        self._due[call] = whole or self._due.get(call, False)
        if not self.ready.is_set():
            self.ready.set()

    def end(self) -> None:
        self.has_ended = True
        self.ready.set()

    def take_frame(self, now: float) -> Message | None:
        frame, size, count = message("PlaceFrame"), 0, 0
        while self._queue and size < FRAME_BYTES and count < FRAME_CALLS_MAX:
            call = self._queue.popleft()
            is_whole = self._due.pop(call)
            if call.is_over:
                continue
            count += 1
            if is_whole and call.placed is None:
                size += self._write(call, frame, now).ByteSize()
                call.is_sent = True
            if call.is_withdrawn:
                size += frame.withdrawals.add(id=call.id, undo=call.placed).ByteSize()
        if not self._queue:
            self.ready.clear()
        return frame if count else None

    def _write(self, call: Call, frame: Message, now: float) -> Message:
        written = frame.calls.add(id=call.id, tasks=[task._message for task in call.tasks], **call.options)
        if call.deadline > now:
            written.wait_millis = math.ceil((call.deadline - now) * 1000)
        if call.turn is not None:
            written.turn = call.turn
        for at, keys in enumerate(call.allowed):
            if keys is not None:
                self._write_list(keys, written.tasks[at].needs.machines)
        for at, preferred in enumerate(call.preferred):
            written.tasks[at].preferred.extend(preferred)
        return written

    def _write_list(self, keys: tuple[bytes, ...], machines: Message) -> None:
        machines.SetInParent()
        if len(keys) <= SHORT_LIST_KEYS_MAX:
            machines.keys.extend(keys)
            return
        lists = self._lists
        if (number := lists.pop(keys, None)) is None:
            number = len(lists) + 1 if len(lists) < LISTS_MAX else lists.pop(next(iter(lists)))
            machines.keys.extend(keys)
        machines.number = lists[keys] = number
