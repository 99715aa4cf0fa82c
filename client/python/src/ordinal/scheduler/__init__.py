"""Job schedulers. A policy is a function from `State` to `Plan`, and `run` calls it in a replay or on a cluster."""

from pkgutil import extend_path

from ._arrange import arrange, fill
from ._managers import ManagerError
from ._messages import Action, Cause, Instance, Item, Job, Need, Phase, Place, Refusal, Room, Use
from ._plan import Plan
from ._run import Policy, run
from ._space import Space
from ._state import State

# A program may generate its own code from the .proto files, whose packages are below this one.
__path__ = extend_path(__path__, __name__)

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
