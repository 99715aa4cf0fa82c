"""Leases that renew themselves."""

import logging
import threading
import time
from contextlib import AbstractContextManager, suppress

from ._errors import StoreError, UnavailableError
from ._forks import is_inherited, refuse_inherited
from ._replicas import Replicas
from ._sessions import random_id
from ._values import millis
from ._wire import message

RENEWALS_A_TTL = 4
GRANTS_MAX = 3


class Lease(AbstractContextManager["Lease"]):
    """A lease, which a thread renews until it or its client is closed."""

    def __init__(self, replicas: Replicas, ttl: float) -> None:
        self.id = random_id()
        self.ttl = ttl
        self._lost = threading.Event()
        self._replicas = replicas
        self._lock = threading.Lock()
        request = message("LeaseGrantRequest", lease=self.id, ttl_millis=millis(ttl))
        deadline = time.monotonic() + replicas.timeout
        # The time counts from the request. So a slow grant is repeated, which renews the lease.
        for _ in range(GRANTS_MAX):
            self._held_until = time.monotonic() + ttl
            replicas.call("Lease/Grant", request, deadline)
            if self._held_until - time.monotonic() >= ttl / 2:
                break
        threading.Thread(target=self._keep_alive, name="ordinal-lease", daemon=True).start()

    @property
    def lost(self) -> threading.Event:
        """It is set when the renewals have ended."""
        refuse_inherited()
        return self._lost

    @property
    def is_held(self) -> bool:
        """Whether the lease is certain to be alive. Once false, it stays false."""
        refuse_inherited()
        with self._lock:
            if time.monotonic() >= self._held_until or self._replicas.closed.is_set():
                self.lost.set()
            return not self.lost.is_set()

    def close(self) -> None:
        """Revokes the lease: the store deletes its keys and releases its claims. After an error, it expires."""
        if is_inherited():
            return  # The parent still holds it.
        self.lost.set()
        try:
            self._replicas.call("Lease/Revoke", message("LeaseRevokeRequest", lease=self.id))
        except StoreError as error:
            if error.reason != "LEASE_UNKNOWN":
                raise

    def __exit__(self, *_: object) -> None:
        self.close()

    def _keep_alive(self) -> None:
        request = message("KeepAliveRequest", leases=[self.id])
        limit = interval = self.ttl / RENEWALS_A_TTL
        try:
            while (
                not self.lost.wait(max(0.01, self._held_until - self.ttl + interval - time.monotonic()))
                and self.is_held
            ):
                sent = time.monotonic()
                with suppress(UnavailableError):
                    # A stream with one request and one reply is the same as a unary call.
                    reply = self._replicas.call("Lease/KeepAlive", request, min(sent + limit, self._held_until))
                    if reply.ended_leases:
                        return
                    with self._lock:
                        self._held_until = sent + self.ttl
                limit = max(interval, 2 * (time.monotonic() - sent))
        except StoreError as error:
            if self.is_held:
                logging.getLogger("ordinal.store").warning("the lease %d cannot be renewed: %s", self.id, error)
        finally:
            self.lost.set()
