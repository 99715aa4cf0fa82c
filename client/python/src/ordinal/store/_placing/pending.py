"""A call of a placer, as its future."""

import threading
from collections.abc import Callable
from concurrent.futures import Future

from .._lease import BaseLease
from .call import Attempt, Call, Purpose
from .machines import Machines
from .task import Placement


class Pending(Future[Placement]):
    def __init__(self, call: Call, wake: Callable[[], None]) -> None:
        super().__init__()
        self.call = call
        # Revoking it ends the reservation, even one whose outcome is unknown.
        self.lease: BaseLease | None = None
        self.failure: Exception | None = None
        self._is_lease_used = False
        self._wake = wake
        self._gate = threading.Lock()
        self._is_unwanted = False
        self._may_have_written = False

    @property
    def is_over(self) -> bool:
        return self.call.result is not None or self.failure is not None or self._is_unwanted

    def cancel(self) -> bool:
        """It fails while a placement that cannot be undone is on its way. The call then ends with that attempt."""
        with self._gate:
            self._is_unwanted = True
            may_have_written = self._may_have_written
        self._wake()
        return not may_have_written and super().cancel()

    def check_reservation(self, machines: Machines) -> bool:
        """Returns whether it still needs its lease. One that has had no reservation stays while the call tries on."""
        is_held = self.lease is not None and self.lease.is_held
        self._is_lease_used |= bool(self.call.reserved)
        self.call.check_reservation(machines, is_held)
        return bool(self.call.reserved) or (is_held and self.call.is_ready and not self._is_lease_used)

    def take_lease(self) -> BaseLease | None:
        lease, self.lease, self._is_lease_used = self.lease, None, False
        return lease

    def begin(self, attempt: Attempt) -> bool:
        """Returns whether it is still wanted."""
        with self._gate:
            if self._is_unwanted:
                return False
            self._may_have_written = self.call.has_writes and attempt.purpose is not Purpose.RESERVE
            return True

    def note_unplaced(self) -> None:
        self._may_have_written = False

    def fail(self, error: Exception) -> None:
        self.failure = self.failure or error

    def deliver(self) -> bool:
        """Completes the future of a call that is over. It returns False if that was cancelled."""
        if self._is_unwanted and not self._may_have_written:
            super().cancel()
        if not self.set_running_or_notify_cancel():
            return False
        if self.call.result is None:
            self.set_exception(self.failure)
        else:
            self.set_result(self.call.result)
        return True
