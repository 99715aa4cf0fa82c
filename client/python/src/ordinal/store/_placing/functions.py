"""Turns the functions `where` and `rank` into lists of machines."""

import heapq
import threading
import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import replace
from random import Random

from .._errors import UnavailableError
from .._pool_watch import PoolCopy, PoolView
from .._pools import Amounts, Pool
from .._replicas import Replicas
from .._view import find_position
from .call import Call
from .calls import Calls
from .task import Task

PREFERRED_MAX = 16
ROUND_CALLS_MAX = 128
# Each round waits for the watch.
WATCH_DELAY_SECONDS = 0.005
# While filtered calls wait, it looks this often for new machines.
GROWTH_CHECK_SECONDS = 0.1


def matches(selector: str, labels: Mapping[str, str]) -> bool:
    """Whether the labels suit a valid selector."""
    for term in filter(None, selector.replace(" ", "").split(",")):
        name, has_values, values = term.replace("!", "").partition("=")
        if (labels.get(name) in values.split("|") if has_values else name in labels) == ("!" in term):
            return False
    return True


def _charged(pool: Pool, size: Mapping[str, int]) -> Pool:
    used = Amounts({name: amount + size.get(name, 0) for name, amount in pool.used.items()})
    return replace(pool, used=used, allocations=pool.allocations + 1)


class Functions:
    """Works on the held calls in rounds. A round's view has every commit from before its calls."""

    def __init__(self, replicas: Replicas, prefixes: Sequence[bytes], calls: Calls) -> None:
        self._replicas = replicas
        self._prefixes = prefixes
        self._calls = calls
        self._unstarted = threading.Lock()
        self._watch: PoolCopy | None = None
        self._changes_seen = 0
        self._random = Random()
        # The machines of the last view. During a round, they include the ranked tasks that the view lacks.
        self._machines: dict[bytes, Pool] = {}
        self._filtered: list[Call] = []
        self._ranked: list[Call] = []
        # What each filter allows in this round. Calls share these lists.
        self._lists: dict[int, tuple[bytes, ...]] = {}

    def start(self) -> None:
        if self._unstarted.acquire(blocking=False):
            self._replicas.runtime.spawn("placer-functions", self._run())

    async def _run(self) -> None:
        try:
            while not self._calls.end:
                if held := self._calls.first_held(ROUND_CALLS_MAX):
                    await self._round(held)
                elif not self._calls.end:
                    seconds = GROWTH_CHECK_SECONDS if self._filtered else None
                    if not await self._replicas.runtime.wait(self._calls.has_held, seconds):
                        self._look_for_machines()
        finally:
            if self._watch:
                self._watch.close()

    async def _round(self, held: Sequence[Call]) -> None:
        wanted = [call for call in held if call.has_functions and not call.is_over]
        try:
            if wanted:
                self._follow(await self._current_view())
        except UnavailableError as outage:
            now = time.monotonic()
            self._calls.fail(outage, lambda call: not call.id and call.deadline <= now)
            return
        except Exception as error:
            for call in wanted:
                self._calls.withdraw(call, error)
        self._lists = {}
        for call in wanted:
            self._guarded(call, self._resolve)
        self._calls.release(len(held))

    async def _current_view(self) -> PoolView:
        if self._watch is None or self._watch.end:
            self._watch = await PoolCopy(self._replicas, self._prefixes, WATCH_DELAY_SECONDS).load()
        await self._watch.wait_for((await find_position(self._replicas, None)).order)
        return self._watch.view()

    def _look_for_machines(self) -> None:
        self._filtered = [call for call in self._filtered if not call.is_over]
        try:
            if self._watch and (self._watch.end or self._watch.changes != self._changes_seen):
                self._changes_seen = self._watch.changes
                self._follow(self._watch.view())
        except Exception as error:
            for call in self._filtered:
                self._calls.withdraw(call, error)

    def _follow(self, view: PoolView) -> None:
        known, self._machines = self._machines, {key: pool for key, pool in view.pools.items() if not pool.is_name}
        self._filtered = [call for call in self._filtered if not call.is_over]
        if added := [key for key in self._machines if key not in known]:
            for call in self._filtered:
                self._guarded(call, lambda call: self._grow(call, added))
        self._ranked = [call for call in self._ranked if _may_be_missing(call, view)]
        for call in self._ranked:
            for task, preferred in zip(call.tasks, call.preferred, strict=True):
                self._charge(task, preferred)

    def _guarded(self, call: Call, work: Callable[[Call], None]) -> None:
        try:
            if not call.is_over:
                work(call)
        except Exception as error:  # One of its functions has raised it.
            self._calls.withdraw(call, error)

    def _resolve(self, call: Call) -> None:
        call.allowed = list(map(self._allowed, call.tasks))
        if any(task._rank for task in call.tasks):
            call.preferred = list(map(self._prefer, call.tasks, call.allowed))
            self._ranked.append(call)
        if any(task._where for task in call.tasks):
            self._filtered.append(call)

    def _allowed(self, task: Task) -> tuple[bytes, ...] | None:
        if task._where is None:
            return task._machines
        if task._machines is not None:
            return tuple(filter(task._where, task._machines))
        if id(task._where) not in self._lists:
            self._lists[id(task._where)] = tuple(filter(task._where, self._machines))
        return self._lists[id(task._where)]

    def _grow(self, call: Call, added: Sequence[bytes]) -> None:
        allowed = list(call.allowed)
        for at, task in enumerate(call.tasks):
            if task._where and task._machines is None and (more := list(filter(task._where, added))):
                allowed[at] = tuple(dict.fromkeys([*filter(self._machines.__contains__, allowed[at] or ()), *more]))
        if allowed != call.allowed:
            self._calls.send_again(call, allowed)

    def _prefer(self, task: Task, allowed: Sequence[bytes] | None) -> list[bytes]:
        if (rank := task._rank) is None:
            return []
        best = heapq.nsmallest(PREFERRED_MAX, self._fitting(task, allowed), lambda key: rank(key, self._machines[key]))
        self._charge(task, best)
        return best

    def _fitting(self, task: Task, allowed: Sequence[bytes] | None) -> Iterator[bytes]:
        """It starts at a random machine, so that competitors break ties differently."""
        keys, selector = list(self._machines if allowed is None else allowed), task._message.needs.selector
        first = self._random.randrange(len(keys) or 1)
        for key in keys[first:] + keys[:first]:
            pool = self._machines.get(key)
            if pool and pool.fits(task.size) and (not selector or matches(selector, pool.labels)):
                yield key

    def _charge(self, task: Task, preferred: Sequence[bytes]) -> None:
        if preferred and (pool := self._machines.get(preferred[0])):
            self._machines[preferred[0]] = _charged(pool, task.size)


def _may_be_missing(call: Call, view: PoolView) -> bool:
    """Whether the call is about to be placed, or was placed after the view."""
    if call.placed is not None:
        return bool(call.placed.order > view.order)
    return not call.is_over and call.turn is None
