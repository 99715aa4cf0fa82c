"""The decisions of a policy."""

import json
import math
from collections import defaultdict
from collections.abc import Iterable, Iterator
from typing import Self

from ._messages import Action, Cause, Instance, Item, Job, Json, Refusal, write_item

ITEMS_MAX = 5_000
BYTES_MAX = 1_000_000
REASON_LENGTH_MAX = 200

Instances = Instance | str | Iterable[Instance | str]


def ids_of(instances: Instances) -> tuple[str, ...]:
    """Returns the IDs of one or several instances."""
    several = [instances] if isinstance(instances, Instance | str) else instances
    return tuple(each if isinstance(each, str) else each.id for each in several)


class Plan:
    """At most one decision for each job, the most urgent first. Other jobs stay as they are."""

    def __init__(self) -> None:
        self._items: dict[str, Item] = {}
        self.wake_time: float | None = None
        self._successors: dict[str, str] = {}
        # What `arrange` and `fill` say about the jobs that they leave out. An item of the policy replaces it.
        self._defaults: dict[str, Json] = {}
        self._reason = ""

    def __contains__(self, job: Job) -> bool:
        return job.id in self._items

    @property
    def items(self) -> list[Item]:
        return list(self._items.values())

    def start(self, job: Job, instances: Instances = ()) -> Self:
        """Starts a job, with one instance for each task. Without instances, the job's own strategy chooses."""
        return self._add(Item(job.id, Action.START, ids_of(instances)))

    def suspend(self, job: Job, *, successor: Job | None = None) -> Self:
        """Stops a job and requeues it. Its tasks get their stop timeout, and it uses up no retry.

        With a `successor`, which this plan starts or moves, it stops only if that job can be placed.
        """
        return self._add(Item(job.id, Action.SUSPEND), successor)

    def move(self, job: Job, instances: Instances, *, successor: Job | None = None) -> Self:
        """Suspends a job, and starts it on these instances. It stays where it is if it or `successor` does not fit."""
        return self._add(Item(job.id, Action.MOVE, ids_of(instances)), successor)

    def wait(self, job: Job, reason: str) -> Self:
        """Says why a job waits. `ordinal batch explain` shows the first 200 characters."""
        return self._add(Item(job.id, Action.WAIT, reason=reason[:REASON_LENGTH_MAX]))

    def wake_at(self, time: float) -> Self:
        """Asks for the next call at this `State.time`, even if nothing changes. The earliest time counts."""
        if not math.isfinite(time):
            raise ValueError(f"cannot wake at {time}; give seconds since 1970, such as state.time + 60")
        if self.wake_time is None or time < self.wake_time:
            self.wake_time = float(time)
        return self

    def _add(self, item: Item, successor: Job | None = None) -> Self:
        if earlier := self._items.get(item.job):
            raise ValueError(f"the plan has {earlier.action} for the job {item.job!r}, so it cannot take {item.action}")
        self._items[item.job] = item
        if successor:
            self._successors[item.job] = successor.id
        return self


def _in_sending_order(plan: Plan) -> list[Item]:
    """Puts each suspension just before its successor, so that a plan which is cut has both."""
    before: defaultdict[str, list[Item]] = defaultdict(list)
    others = []
    for item in plan.items:
        successor = plan._items.get(plan._successors.get(item.job, ""))
        if item.action is Action.SUSPEND and successor and successor.action is not Action.SUSPEND:
            before[successor.job].append(item)
        else:
            others.append(item)
    return [each for item in others for each in (*before[item.job], item)]


def _write_defaults(plan: Plan) -> Iterator[Json]:
    spares: list[str] = []
    for job, fields in plan._defaults.items():
        spares += fields.get("spares", ())
        if job not in plan._items:
            item = {"job": job, "action": Action.WAIT, **fields}
            if "spares" in fields:
                item["spares"], spares = spares, []
            yield item


def write_plan(plan: Plan, order: int) -> tuple[Json, list[Refusal]]:
    """Returns the message with the items that fit into a request, and a refusal for each of the others."""
    decided = _in_sending_order(plan)
    items = [write_item(item) for item in decided[:ITEMS_MAX]]
    for item in items:
        if successor := plan._successors.get(item["job"]):
            item["successor"] = successor
    items = [*items, *_write_defaults(plan)][:ITEMS_MAX]
    while (len(items) > 1 or len(items) > len(decided)) and len(json.dumps(items)) > BYTES_MAX:
        del items[len(items) // 2 :]
    message: Json = {"order": str(order), "items": items}
    if plan._reason:
        message["reason"] = plan._reason
    if plan.wake_time is not None:
        message["wakeAt"] = plan.wake_time
    advice = f"A plan has at most {ITEMS_MAX} items and 1 MiB. Repeat this item in the next."
    return message, [Refusal(item.job, Cause.LIMIT, advice) for item in decided[len(items) :]]
