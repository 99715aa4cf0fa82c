"""Leases that renew themselves."""

import logging
import threading
import time
from contextlib import AbstractContextManager, suppress
from typing import cast

from ._errors import StoreError, UnavailableError, keeping_interruption
from ._forks import is_inherited, refuse_inherited
from ._replicas import Replicas
from ._runtime import finish
from ._sessions import random_id
from ._values import millis
from ._wire import message

RENEWALS_A_TTL = 4
GRANTS_MAX = 3


class BaseLease:
    """Renews a lease until it or its client is closed."""

    def __init__(self, replicas: Replicas, ttl: float) -> None:
        self.id = random_id()
        self.ttl = ttl
        self._lost = replicas.runtime.flag()
        self._replicas = replicas
        self._lock = threading.Lock()
        self._held_until = 0.0

    @property
    def is_held(self) -> bool:
        """Whether the lease is certain to be alive. Once false, it stays false."""
        refuse_inherited()
        with self._lock:
            if time.monotonic() >= self._held_until or self._replicas.closed.is_set():
                self._lost.set()
            return not self._lost.is_set()

    async def _grant(self) -> None:
        request = message("LeaseGrantRequest", lease=self.id, ttl_millis=millis(self.ttl))
        deadline = time.monotonic() + self._replicas.timeout
        # The time counts from the request. So a slow grant is repeated, which renews the lease.
        for _ in range(GRANTS_MAX):
            self._held_until = time.monotonic() + self.ttl
            await self._replicas.call("Lease/Grant", request, deadline)
            if self._held_until - time.monotonic() >= self.ttl / 2:
                break
        self._replicas.runtime.spawn("lease", self._keep_alive())

    async def _revoke(self) -> None:
        if is_inherited():
            return  # The parent still holds it.
        self._lost.set()
        try:
            await self._replicas.call("Lease/Revoke", message("LeaseRevokeRequest", lease=self.id))
        except StoreError as error:
            if error.reason != "LEASE_UNKNOWN":
                raise

    async def _keep_alive(self) -> None:
        request = message("KeepAliveRequest", leases=[self.id])
        limit = interval = self.ttl / RENEWALS_A_TTL
        try:
            while True:
                pause = max(0.01, self._held_until - self.ttl + interval - time.monotonic())
                if await self._replicas.runtime.wait(self._lost, pause) or not self.is_held:
                    return
                sent = time.monotonic()
                with suppress(UnavailableError):
                    # A stream with one request and one reply is the same as a unary call.
                    reply = await self._replicas.call("Lease/KeepAlive", request, min(sent + limit, self._held_until))
                    if reply.ended_leases:
                        return
                    with self._lock:
                        self._held_until = sent + self.ttl
                limit = max(interval, 2 * (time.monotonic() - sent))
        except StoreError as error:
            if self.is_held:
                logging.getLogger("ordinal.store").warning("the lease %d cannot be renewed: %s", self.id, error)
        finally:
            self._lost.set()


class Lease(BaseLease, AbstractContextManager["Lease"]):
    """A lease, which a thread renews until it or its client is closed."""

    @property
    def lost(self) -> threading.Event:
        """It is set when the renewals have ended."""
        refuse_inherited()
        return cast(threading.Event, self._lost)

    def close(self) -> None:
        """Revokes the lease: the store deletes its keys and releases its claims. After an error, it expires."""
        finish(self._revoke())

    def __exit__(self, _: object, error: BaseException | None, __: object) -> None:
        with keeping_interruption(error):
            self.close()
