"""The messages that a placer commits."""

from collections.abc import Sequence

from .._errors import REFUSALS_MAX
from .._lease import BaseLease
from .._pools import Demand
from .._transaction import Writes
from .._wire import Message, message
from .call import Attempt, Call, Purpose
from .task import Placement


def write_group(call: Call, attempt: Attempt, lease: BaseLease | None) -> Message:
    """`lease` is that of the reservation, if the attempt makes one."""
    group = message("Group", guards=[{"key": task.key, "exists": False} for task in call.tasks])
    for task in call.tasks:
        group.guards.extend(task._writes.guards)
        if attempt.purpose is Purpose.RESERVE:
            group.guards.add(key=call.reservation_of(task), exists=False)
    first, *others = call.tasks
    if not others and (first._on_machine or callable(first._value)):
        options: Sequence[Sequence[Sequence[bytes]]] = [[[machine]] for machine in attempt.candidates[0]]
    else:
        options = [attempt.candidates]
    group.alternatives.extend(_alternative(call, attempt.purpose, each, lease) for each in options)
    return group


def _alternative(
    call: Call, purpose: Purpose, candidates: Sequence[Sequence[bytes]], lease: BaseLease | None
) -> Message:
    writes = Writes()
    for task in call.tasks if call.reserved else ():
        writes.delete(call.reservation_of(task))
    for task, machines in zip(call.tasks, candidates, strict=True):
        demand, further = Demand(task.size, machines), [*task._also, *task._local_demands(machines[0])]
        if purpose is Purpose.RESERVE:
            writes.allocate(call.reservation_of(task), b"", demand.reserving(), *further, lease=lease)
        else:
            writes.allocate(task.key, task._value_on(machines[0]), demand, *further, lease=task._lease, ttl=task._ttl)
            writes._alternative.operations.extend(task._writes.operations)
    return writes._alternative


def write_batch(groups: Sequence[Message]) -> Message:
    """An error explains only some groups, but a commit all. So a large batch begins with a group that cannot fail."""
    empty = [message("Group", alternatives=[message("Alternative")])] if len(groups) > REFUSALS_MAX else []
    return message("CommitRequest", transaction={"policy": "INCREMENTAL", "groups": [*empty, *groups]})


def write_undo(placement: Placement) -> Message:
    """Deletes the rows that a placement has created, but none that has replaced them."""
    request = message("CommitRequest")
    for key in placement.placements:
        branch = request.transaction.steps.add().branch
        branch.conditions.add(key=key, created_at=placement.order)
        branch.then.add(operation={"key": key, "delete": {}})
    return request
