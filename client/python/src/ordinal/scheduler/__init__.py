"""Job schedulers. A policy is a function from `State` to `Plan`, and `run` calls it in a replay or on a cluster."""

from ._arrange import arrange, fill
from ._managers import ManagerError
from ._messages import Action, Cause, Instance, Item, Job, Need, Phase, Place, Refusal, Room, Use
from ._plan import Plan
from ._run import Policy, run
from ._space import Space
from ._state import State

__all__ = [
    "Action",
    "Cause",
    "Instance",
    "Item",
    "Job",
    "ManagerError",
    "Need",
    "Phase",
    "Place",
    "Plan",
    "Policy",
    "Refusal",
    "Room",
    "Space",
    "State",
    "Use",
    "arrange",
    "fill",
    "run",
]
