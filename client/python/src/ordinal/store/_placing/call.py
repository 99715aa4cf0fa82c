"""The state machine of one call of a placer. It decides what to try next, and learns from the store's answers."""

from collections.abc import Collection, Container, Sequence
from enum import Enum, auto
from typing import NamedTuple

from .._pools import Pool, write_amounts
from .._values import Committed, Data, Refusal, UnmetDemand, encode, text_of
from . import never
from .choice import MachineChoice, Obstacles
from .machines import Machines
from .task import Placement, Task

WAIT_SECONDS_MAX = 366 * 86_400
# After this many refusals in a row for lack of capacity, it pauses as if nothing fit.
LOST_RACES_MAX = 100
FIRST_PAUSE_SECONDS = 0.05
PAUSE_SECONDS_MAX = 1.0
# A call that had to try many machines pauses longer, so that it does not keep the store busy.
PAUSE_SECONDS_A_REFUSAL = 0.02
LONG_PAUSE_SECONDS_MAX = 10.0


class Purpose(Enum):
    PLACE = auto()  # It takes machines that have free capacity, and ends any reservation.
    RESERVE = auto()
    CONFIRM = auto()  # It takes the machines that the call has reserved.


class Attempt(NamedTuple):
    """One group of a transaction, with the candidates of each task."""

    purpose: Purpose
    candidates: Sequence[Sequence[bytes]]

    @property
    def first_choices(self) -> list[bytes]:
        return [each[0] for each in self.candidates]


class _State(Enum):
    READY = auto()  # It plans in the next round.
    UNCHECKED = auto()  # Nothing fit, but the view may be older than the call, or the task may exist.
    WAITING = auto()  # It plans again when a machine improves, or when a pause ends.
    PAUSED = auto()  # Something is in the way that the watch does not show. It plans again when a pause ends.
    EXPIRED = auto()  # The wait is over. A competitor may have placed the task meanwhile.


def _keeps_reservation(pool: Pool | None) -> bool:
    if pool is None or pool.is_closed or not pool.is_reserved:
        return False
    return all(amount <= pool.capacity[name] for name, amount in pool.reserved.items())


def _explain(refusal: Refusal) -> str:
    return refusal.text or f"{text_of(refusal.key)}: {refusal.kind}"


def _check(tasks: Sequence[Task], wait: float, reserve: Data | None) -> None:
    if not all(isinstance(task, Task) for task in tasks):
        raise TypeError(f"the tasks are {tasks!r}; give each Task as an argument, as in place(*gang)")
    if not tasks or len({task.key for task in tasks}) < len(tasks):
        raise ValueError(f"the tasks are {tasks!r}; give at least one, and a different key for each")
    if not 0 <= wait <= WAIT_SECONDS_MAX:
        raise ValueError(f"the wait is {wait}; give seconds from 0 to a year")
    if reserve is not None and not (reserve and wait):
        raise ValueError(f"cannot reserve under {reserve!r} for {wait} s; give a prefix, and a wait above 0")
    if reserve and not all(task.size for task in tasks):
        raise ValueError(f"a task without a size cannot reserve; give each of {tasks!r} a size")


class Call:
    def __init__(self, tasks: Sequence[Task], wait: float, reserve: Data | None, now: float) -> None:
        _check(tasks, wait, reserve)
        self.tasks = tasks
        self.result: Placement | None = None
        # For each task, the machine that it has reserved.
        self.reserved: list[bytes] = []
        self._prefix = encode(reserve or b"")
        self._waits = wait > 0
        self._deadline = now + wait
        self._obstacles = Obstacles()
        self._state = _State.READY
        self._is_checked = False
        self._lost_races = 0
        # It is set if something is in the way whose end only a retry can detect.
        self._retry_at: float | None = None
        self._pause = FIRST_PAUSE_SECONDS
        # The store's last explanation.
        self._refusal = ""
        # Why some machines were of no use when it last planned.
        self._unusable = ""

    @property
    def has_writes(self) -> bool:
        """Whether its placement writes more than the tasks' rows, and so cannot be undone."""
        return any(task._writes.operations for task in self.tasks)

    @property
    def is_ready(self) -> bool:
        """Whether it plans in the next round."""
        return self._state is _State.READY

    @property
    def needs_check(self) -> bool:
        return self._state in (_State.UNCHECKED, _State.EXPIRED)

    @property
    def due(self) -> float:
        """When it has something to do, unless a machine changes."""
        if self.is_ready:
            return 0
        return self._deadline if self._retry_at is None else min(self._deadline, self._retry_at)

    def reservation_of(self, task: Task) -> bytes:
        return self._prefix + task.key

    def checked(self, existing: Container[bytes]) -> None:
        """Takes the tasks' keys that exist now. All later views have every commit up to that read."""
        self._is_checked = True
        if found := next((task.key for task in self.tasks if task.key in existing), None):
            self._end_as_existing(found)
        elif self._state is _State.EXPIRED:
            self._end_as_full()
        self._state = _State.READY

    def pass_time(self, now: float) -> None:
        """Ends a wait or a pause whose time is over."""
        if self._state not in (_State.WAITING, _State.PAUSED) or now < self.due:
            return
        if now < self._deadline:
            self._obstacles = Obstacles(hopeless=self._obstacles.hopeless)
            self._pause = min(2 * self._pause, PAUSE_SECONDS_MAX)
            self._retry_at, self._refusal, self._lost_races, self._state = None, "", 0, _State.READY
        elif self._waits:
            self._state = _State.EXPIRED
        else:
            self._end_as_full()

    def check_reservation(self, machines: Machines, is_lease_held: bool) -> None:
        """Gives up a reservation that is gone, or on a machine that can no longer take its tasks."""
        if not all(is_lease_held and _keeps_reservation(machines.pools.get(key)) for key in self.reserved):
            self.reserved, self._state = [], _State.READY

    def plan(self, choice: MachineChoice, improved: Collection[bytes], now: float) -> Attempt | None:
        """Returns what to send next, or None if the call waits or is decided."""
        if self.reserved and all(choice.machines.pools[key].is_reservation_free for key in self.reserved):
            self._state = _State.READY
            return Attempt(Purpose.CONFIRM, [[key] for key in self.reserved])
        may_reserve = bool(self._prefix) and not self.reserved and now < self._deadline
        if not (self.is_ready or (self._state is _State.WAITING and self._has_chance(choice, improved, may_reserve))):
            return None
        if fitting := choice.to_place(self.tasks, self._obstacles, self.reserved):
            return Attempt(Purpose.PLACE, fitting)
        if not self._is_checked:
            self._state = _State.UNCHECKED
        elif may_reserve and (reservable := choice.to_reserve(self.tasks, self._obstacles)):
            return Attempt(Purpose.RESERVE, reservable)
        else:
            self._await_capacity(choice, now)
        return None

    def accepted(self, attempt: Attempt, committed: Committed) -> None:
        if attempt.purpose is Purpose.RESERVE:
            self.reserved, self._refusal, self._lost_races, self._state = attempt.first_choices, "", 0, _State.READY
            return
        placements = {task.key: committed.placements[task.key] for task in self.tasks}
        text = ", ".join(f"{text_of(task)} on {text_of(pools[0])}" for task, pools in placements.items())
        self.result = Placement("PLACED", f"placed {text}", committed.order, placements)

    def refused(self, attempt: Attempt, refusal: Refusal, now: float) -> None:
        self._state = _State.READY
        self._refusal = _explain(refusal)
        reserves = attempt.purpose is Purpose.RESERVE
        rows = [self.reservation_of(task) if reserves else task.key for task in self.tasks]
        unmet = refusal.unmet_demand
        if unmet and unmet.row in rows:
            self._learn(attempt, rows.index(unmet.row), refusal, unmet, now)
        elif refusal.kind == "GUARD" and any(task.key == refusal.key for task in self.tasks):
            self._end_as_existing(refusal.key)
        elif reserves and (refusal.key in rows or self._concerns_own_lease(refusal)):
            # A competitor has reserved for the same task, or the reservation's own lease is the problem.
            self._retry_later(_State.PAUSED, now)
        else:
            self.result = Placement("REFUSED", f"refused: {self._refusal}")

    def _concerns_own_lease(self, refusal: Refusal) -> bool:
        guarded = (guard.lease_alive for task in self.tasks for guard in task._writes.guards)
        return refusal.kind == "LEASE_FULL" or (refusal.kind == "LEASE_ENDED" and refusal.lease not in guarded)

    def _has_chance(self, choice: MachineChoice, improved: Collection[bytes], may_reserve: bool) -> bool:
        # Its own reservation makes a machine look full.
        return bool(improved) if self.reserved else choice.has_chance(self.tasks, improved, may_reserve)

    def _learn(self, attempt: Attempt, index: int, refusal: Refusal, unmet: UnmetDemand, now: float) -> None:
        task = self.tasks[index]
        if attempt.purpose is Purpose.CONFIRM:
            self.reserved = []
        if unmet.demand == 0:
            self._lost_races += 1
            if self._lost_races >= LOST_RACES_MAX:
                self._retry_later(_State.PAUSED, now)
        elif unmet.demand > len(task._also):
            self._obstacles.refusals += 1
            pairs = self._obstacles.hopeless if unmet.never_fits else self._obstacles.refused
            pairs.update((task.key, machine) for machine in attempt.candidates[index])
            if refusal.kind == "POOL_EXHAUSTED" and not refusal.dimension:
                self._obstacles.taken_names.add(refusal.key)
        elif unmet.never_fits:
            self.result = Placement("NEVER_FITS", f"never fits: {self._refusal}")
        elif why := never.in_shared_pool(self.tasks, refusal, unmet.capacity):
            self.result = Placement("NEVER_FITS", f"never fits: {why}")
        else:
            self._retry_later(_State.PAUSED, now)

    def _await_capacity(self, choice: MachineChoice, now: float) -> None:
        self._unusable = choice.machines.unusable()
        if why := never.on_machines(self.tasks, choice.machines, self._obstacles):
            self.result = Placement("NEVER_FITS", "; ".join(filter(None, [f"never fits: {why}", self._refusal])))
        elif not self._waits and choice.machines.plans:
            self._state = _State.READY  # The store may refuse what earlier calls have planned.
        elif len(self.tasks) > 1 or self.tasks[0]._on_machine:
            # Other choices may suit a gang, and no watch shows the demands that depend on a machine.
            self._retry_later(_State.WAITING, now)
        else:
            self._state = _State.WAITING

    def _retry_later(self, state: _State, now: float) -> None:
        self._state = state
        if self._retry_at is None:
            for_effort = min(self._obstacles.refusals * PAUSE_SECONDS_A_REFUSAL, LONG_PAUSE_SECONDS_MAX)
            self._retry_at = now + max(self._pause, for_effort)

    def _end_as_existing(self, key: bytes) -> None:
        self.result = Placement("EXISTS", f"{text_of(key)} exists already")

    def _end_as_full(self) -> None:
        first, *others = self.tasks
        shortage = (
            f"the machines lack free capacity or names for all {len(self.tasks)} tasks"
            if others
            else f"no machine has {write_amounts(first.size)} free for {text_of(first.key)}"
        )
        self.result = Placement("FULL", f"does not fit now: {self._refusal or shortage + self._unusable}")
