"""Grants, renews and revokes the leases of a client."""

import logging
import threading
import time
from collections.abc import Collection
from contextlib import suppress

from .._backoff import pauses
from ._errors import WITHOUT_EFFECT, Failure, StoreError, UnavailableError
from ._renewals import PAUSE_SECONDS_MIN, Term, next_request
from ._replicas import Replicas
from ._runtime import Signal
from ._sessions import random_id
from ._values import millis
from ._wire import message

# A grant is late if it takes this part of the time to live.
LATE_GRANT_SHARE = 0.5
RENEWAL_SECONDS_MAX = 24.0
# Further leases are left to expire.
ABANDONED_MAX = 1024
CLOSE_SECONDS = 1.0
_LOG = logging.getLogger("ordinal.store")


class Keeper:
    """It renews all leases together, with one request in flight."""

    def __init__(self, replicas: Replicas) -> None:
        self._replicas = replicas
        self._lock = threading.Lock()
        self._terms: set[Term] = set()
        self._abandoned: set[int] = set()
        self._revoked = Signal(replicas.runtime)
        self._renewing = replicas.chore("leases", self._renew, self._drop_all)
        # It is apart from the renewals, so that a request in flight delays no loss.
        self._expiring = replicas.chore("lease-expiry", self._expire, self._drop_all)
        self._revoking = replicas.chore("lease-revocation", self._revoke_abandoned)
        self._backoff, self._has_warned = pauses(0.01, 0.5), False
        self._last_seconds = 0.0

    async def grant(self, ttl: float) -> Term:
        ttl_millis, term = millis(ttl), Term(random_id(), ttl, self._replicas.runtime.flag())
        request = message("LeaseGrantRequest", lease=term.id, ttl_millis=ttl_millis)
        failures: list[Failure] = []
        self._replicas.begin_use()
        sent = time.monotonic()
        try:
            await self._replicas.call("Lease/Grant", request, failures=failures)
        except BaseException as error:
            if any(each.reason not in WITHOUT_EFFECT for each in failures) or not isinstance(error, Exception):
                self._abandon(term)
            raise
        term.renew(sent)
        # The time counts from the request. So a grant that has waited is first renewed, which never waits in a queue.
        if (now := time.monotonic()) - sent >= LATE_GRANT_SHARE * ttl:
            term.held_until, term.due = now + ttl, now
            await self._keep_until_renewed(term)
        else:
            self._keep(term)
        return term

    async def _keep_until_renewed(self, term: Term) -> None:
        """It also returns if the lease is lost first."""
        term.renewed = settled = self._replicas.runtime.flag()
        term.dependants.add(settled)
        try:
            self._keep(term)
            await self._replicas.runtime.wait(settled, None)
        except BaseException:
            with self._lock:
                self._drop(term)
            self._abandon(term)
            raise
        finally:
            term.dependants.discard(settled)

    def _keep(self, term: Term) -> None:
        with self._lock:
            self._terms.add(term)
            if self._replicas.closed.is_set():
                self._drop(term)
        self._renewing.run_within(term.due - time.monotonic())
        self._expiring.run_within(term.held_until - time.monotonic())

    def is_held(self, term: Term) -> bool:
        with self._lock:
            return self._check(term, time.monotonic())

    async def revoke(self, term: Term) -> None:
        """It waits for the store only while the lease would still be held."""
        with self._lock:
            self._drop(term)
        deadline = time.monotonic() + self._replicas.timeout
        if time.monotonic() < term.held_until:
            try:
                return await self._revoke(term.id, min(deadline, term.held_until))
            except UnavailableError:
                if deadline < term.held_until:
                    raise
        self._abandon(term)

    async def await_revocations(self) -> None:
        """Gives those in the background a moment before the client closes. After that, the leases expire."""
        if self._abandoned and not self._replicas.closed.is_set():
            self._revoking.run_within(0)  # The program may have cancelled its task.
            await self._revoked.wait_until(lambda: not self._abandoned, CLOSE_SECONDS)

    def _check(self, term: Term, now: float) -> bool:
        """Loses a lease whose time is over, and returns whether it is held. The caller holds the lock."""
        if now >= term.held_until:
            self._drop(term)
        return not term.lost.is_set()

    def _drop(self, term: Term) -> None:
        """The caller holds the lock."""
        self._terms.discard(term)
        for flag in (term.lost, *term.dependants.copy()):
            flag.set()

    def _drop_all(self) -> None:
        with self._lock:
            for term in list(self._terms):
                self._drop(term)

    async def _expire(self) -> float | None:
        with self._lock:
            now = time.monotonic()
            for term in [each for each in self._terms if each.held_until <= now]:
                self._drop(term)
            return max(min(each.held_until for each in self._terms) - now, PAUSE_SECONDS_MIN) if self._terms else None

    async def _renew(self) -> float | None:
        with self._lock:
            sent = time.monotonic()
            if not (terms := next_request(self._terms, sent)):
                return min(each.due for each in self._terms) - sent if self._terms else None
            # The leases that are not in this request wait for it too.
            shortest = min(each.pause for each in self._terms)
        try:
            await self._send(terms, sent, min(max(shortest, 2 * self._last_seconds), RENEWAL_SECONDS_MAX))
        except Exception as error:  # The function for the token may raise anything.
            if not (self._has_warned or isinstance(error, UnavailableError) or self._replicas.closed.is_set()):
                self._has_warned = True
                _LOG.warning("the leases cannot be renewed, and the client keeps trying: %s", error)
            return min(next(self._backoff), shortest)
        finally:
            self._last_seconds = time.monotonic() - sent
        self._backoff, self._has_warned = pauses(0.01, 0.5), False
        return 0

    async def _send(self, terms: list[Term], sent: float, seconds: float) -> None:
        """It returns if the store has renewed, ended or denied the leases."""
        request = message("KeepAliveRequest", leases=[each.id for each in terms])
        failures: list[Failure] = []
        try:
            # A stream with one request and one reply is the same as a unary call.
            reply = await self._replicas.call("Lease/KeepAlive", request, sent + seconds, failures)
        except StoreError as error:
            if not failures or failures[-1].code != "PERMISSION_DENIED":
                raise
            self._take_denial(terms, error)
        else:
            self._take_reply(terms, sent, set(reply.ended_leases))

    def _take_reply(self, terms: list[Term], sent: float, ended: Collection[int]) -> None:
        with self._lock:
            now = time.monotonic()
            for term in terms:
                if term.id in ended:
                    term.held_until = now
                if self._check(term, now):
                    term.renew(sent)
                    if term.renewed:
                        term.renewed.set()

    def _take_denial(self, terms: list[Term], error: StoreError) -> None:
        with self._lock:
            now = time.monotonic()
            final = [each for each in terms if self._check(each, now) and each.deny(len(terms), now)]
            for term in final:
                term.held_until = now
                self._drop(term)
        for term in final:
            _LOG.warning("the lease %d is lost, because the store denies its renewal: %s", term.id, error)

    async def _revoke(self, id: int, deadline: float | None = None) -> None:
        try:
            await self._replicas.call("Lease/Revoke", message("LeaseRevokeRequest", lease=id), deadline)
        except StoreError as error:
            if error.reason != "LEASE_UNKNOWN":
                raise

    def _abandon(self, term: Term) -> None:
        """Revokes it in the background. The store may keep a lease for seconds longer than the client trusts it."""
        with self._lock:
            if len(self._abandoned) < ABANDONED_MAX:
                self._abandoned.add(term.id)
        self._revoking.run_within(0)

    async def _revoke_abandoned(self) -> float | None:
        with self._lock:
            if (id := next(iter(self._abandoned), None)) is None:
                return None
        with suppress(Exception):  # The lease then expires.
            await self._revoke(id)
        with self._lock:
            self._abandoned.discard(id)
        self._revoked.notify()
        return 0
