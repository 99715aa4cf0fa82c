"""The client of the store. `Client` and `AsyncClient` are the entry points."""

from pkgutil import extend_path

from ._aio.client import AsyncClient
from ._aio.handles import AsyncLeadership, AsyncLease, AsyncMirror, AsyncPlacer, AsyncPoolWatch, AsyncSubscription
from ._aio.views import AsyncTransaction, AsyncView
from ._client import Client
from ._errors import (
    DeniedError,
    LeaseLostError,
    NotRetainedError,
    OutcomeUnknownError,
    RefusedError,
    StoreError,
    UnavailableError,
)
from ._leadership import Leadership
from ._lease import Lease
from ._mirror import Mirror
from ._placing.placer import Placer
from ._placing.task import Devices, Names, Placement, Task, Template
from ._pool_watch import PoolView, PoolWatch
from ._pools import Allocation, Demand, Pool
from ._reruns import Transacted
from ._security import Tls
from ._subscription import Subscription
from ._transaction import Transaction, Writes
from ._values import Committed, Counter, Data, Range, Record, Refusal, Row, UnmetDemand
from ._view import View
from ._waiting import wait_any

# A program may generate its own code from the .proto files, whose packages are below this one.
__path__ = extend_path(__path__, __name__)

__all__ = [
    "Allocation",
    "AsyncClient",
    "AsyncLeadership",
    "AsyncLease",
    "AsyncMirror",
    "AsyncPlacer",
    "AsyncPoolWatch",
    "AsyncSubscription",
    "AsyncTransaction",
    "AsyncView",
    "Client",
    "Committed",
    "Counter",
    "Data",
    "Demand",
    "DeniedError",
    "Devices",
    "Leadership",
    "Lease",
    "LeaseLostError",
    "Mirror",
    "Names",
    "NotRetainedError",
    "OutcomeUnknownError",
    "Placement",
    "Placer",
    "Pool",
    "PoolView",
    "PoolWatch",
    "Range",
    "Record",
    "Refusal",
    "RefusedError",
    "Row",
    "StoreError",
    "Subscription",
    "Task",
    "Template",
    "Tls",
    "Transacted",
    "Transaction",
    "UnavailableError",
    "UnmetDemand",
    "View",
    "Writes",
    "wait_any",
]
