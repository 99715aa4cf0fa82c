"""The client of the store. `Client` is the entry point."""

from ._client import Client, Transacted
from ._errors import DeniedError, NotRetainedError, OutcomeUnknownError, RefusedError, StoreError, UnavailableError
from ._lease import Lease
from ._mirror import Mirror
from ._pool_watch import PoolView, PoolWatch
from ._pools import Allocation, Demand, Pool
from ._security import Tls
from ._subscription import Subscription
from ._transaction import Transaction, Writes
from ._values import Committed, Counter, Data, Range, Record, Refusal, Row, UnmetDemand
from ._view import View

__all__ = [
    "Allocation",
    "Client",
    "Committed",
    "Counter",
    "Data",
    "Demand",
    "DeniedError",
    "Lease",
    "Mirror",
    "NotRetainedError",
    "OutcomeUnknownError",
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
    "Tls",
    "Transacted",
    "Transaction",
    "UnavailableError",
    "UnmetDemand",
    "View",
    "Writes",
]
