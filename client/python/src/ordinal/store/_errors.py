"""The errors of the client, and the meaning of gRPC's."""

from collections.abc import Sequence
from contextlib import AbstractContextManager, nullcontext, suppress
from typing import Any

from ._values import Refusal, read_refusal
from ._wire import Message, message_type


class StoreError(Exception):
    """A request has failed. A transaction has had no effect, unless this is an `OutcomeUnknownError`.

    `reason` is the store's name for the error, such as STORE_FULL. It is empty if the store gave none.
    """

    def __init__(self, message: str, reason: str = "") -> None:
        super().__init__(message)
        self.reason = reason


class UnavailableError(StoreError):
    """No replica has served the request in time."""


class DeniedError(StoreError):
    """The caller lacks an identity or a right."""


class NotRetainedError(StoreError):
    """The store does not have this order ID. Take a new snapshot."""


class LeaseLostError(StoreError):
    """A campaign's lease was lost or closed before it had won."""


class OutcomeUnknownError(StoreError):
    """The transaction may have committed, or may still. Ask `Client.query_outcome`."""

    _session = 0
    _sequence = 0
    _generation: int | None = None
    _choices = 0


class RefusedError(StoreError):
    """A read has changed, or a guard or bound does not hold, at the order ID `order`. It has up to 16 refusals."""

    def __init__(self, message: str, reason: str = "", refusals: Sequence[Refusal] = (), order: int = 0) -> None:
        super().__init__(message, reason)
        self.refusals = refusals
        self.order = order


def keeping_interruption(error: BaseException | None) -> AbstractContextManager[None]:
    """For a cleanup after `error`. Its failure must not replace Ctrl-C or a cancellation: the caller might retry."""
    return nullcontext() if error is None or isinstance(error, Exception) else suppress(StoreError)


def error_of(outcome: Message) -> StoreError:
    """Returns the error for an `Outcome` that is no commit."""
    match kind := outcome.WhichOneof("kind"):
        case "refused":
            refusals = [read_refusal(each.refusal) for each in outcome.refused.groups if each.HasField("refusal")]
            reason = "CONFLICT" if any(each.kind in _CONFLICTS for each in refusals) else "VIOLATION"
            text = _explanation(refusals) or "the transaction was refused"
            return RefusedError(text, reason, refusals[:REFUSALS_MAX], outcome.refused.current_order)
        case "too_old" | "out_of_range":
            reason = "NOT_RETAINED" if kind == "too_old" else "BEYOND_HEAD"
            return NotRetainedError("the store lacked the transaction's snapshot; take a new one", reason)
        case "malformed":
            return StoreError(outcome.malformed.reason, "MALFORMED")
        case _:
            return OutcomeUnknownError("the store no longer has the outcome; read the state", (kind or "").upper())


def _explanation(refusals: Sequence[Refusal]) -> str:
    return refusals[0].text if refusals else ""


REFUSALS_MAX = 16
_CONFLICTS = {"WRITE", "DELETE", "PHANTOM", "JOURNAL_MOVED"}
_TYPES = {"UNAUTHENTICATED": DeniedError, "PERMISSION_DENIED": DeniedError, "OUT_OF_RANGE": NotRetainedError}
_FINAL_CODES = {*_TYPES, "INVALID_ARGUMENT", "UNIMPLEMENTED"}
# After these reasons, this attempt of a commit has had no effect. After any other, it may have.
WITHOUT_EFFECT = {
    "BAD_CERTIFICATE",
    "BAD_TOKEN",
    "BEYOND_HEAD",
    "CONFLICT",
    "DENIED",
    "EMPTY_KEY",
    "EXPIRED",
    "HISTORY_REPLACED",
    "LEASES_FULL",
    "LIMIT_EXCEEDED",
    "MALFORMED",
    "NOT_CONFIRMED",
    "NOT_LEADER",
    "NOT_RETAINED",
    "NO_IDENTITY",
    "OLDER_NODES",
    "ORDER_ID_OUT_OF_RANGE",
    "OVERLOADED",
    "RANGE_INVERTED",
    "REPLICA_BEHIND",
    "SEQUENCE_FORGOTTEN",
    "SESSION_UNKNOWN",
    "SHARE_EXHAUSTED",
    "STORE_FULL",
    "VIOLATION",
    "WRONG_STORE",
}


class Failure:
    """One failed attempt of a call."""

    def __init__(self, error: Any) -> None:
        self.code: str = error.code().name
        self.text: str = error.details() or self.code
        # The metadata of grpc.aio 1.51 looks like a mapping, but iterates over pairs.
        trailer = dict(iter(error.trailing_metadata() or ())).get("grpc-status-details-bin", b"")
        details = message_type("RpcStatus").FromString(trailer).details
        self._details = {each.type_url.rpartition(".")[2]: each.value for each in details}
        info = self._detail("ErrorInfo")
        self.reason: str = info.reason if info.domain == "ordinal.dev" else ""

    @property
    def leader(self) -> str:
        """The address of the leader, or empty."""
        return str(self._detail("NotLeader").leader.address or self._detail("Lag").leader.address)

    @property
    def pause_seconds(self) -> float:
        delay = self._detail("RetryInfo").retry_delay
        return float(delay.seconds + delay.nanos / 1e9)

    @property
    def is_transient(self) -> bool:
        if not self.reason:
            return self.code not in _FINAL_CODES
        is_invited = "RetryInfo" in self._details and self.reason != "STORE_FULL"
        return is_invited or self.code == "UNAVAILABLE" or self.reason in ("UNDETERMINED", "UNEXPECTED")

    def error(self) -> StoreError:
        if self.reason in ("CONFLICT", "VIOLATION"):
            detail = self._detail(self.reason.capitalize())
            refusals = list(map(read_refusal, detail.refusals))
            return RefusedError(_explanation(refusals) or self.text, self.reason, refusals, detail.current_order)
        return _TYPES.get(self.code, StoreError)(self.text, self.reason)

    def _detail(self, name: str) -> Message:
        return message_type(name).FromString(self._details.get(name, b""))
