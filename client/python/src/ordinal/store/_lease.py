"""Leases that renew themselves."""

import threading
from contextlib import AbstractContextManager
from typing import cast

from ._errors import keeping_interruption
from ._forks import is_inherited, refuse_inherited
from ._keeper import Keeper
from ._renewals import Term
from ._runtime import finish


class BaseLease:
    def __init__(self, keeper: Keeper, term: Term) -> None:
        self.id = term.id
        self.ttl = term.ttl
        self._keeper = keeper
        self._term = term

    @property
    def is_held(self) -> bool:
        """Whether the lease is certain to be alive. Once false, it stays false."""
        refuse_inherited()
        return self._keeper.is_held(self._term)

    async def _revoke(self) -> None:
        if not is_inherited():  # Otherwise the parent still holds it.
            await self._keeper.revoke(self._term)


class Lease(BaseLease, AbstractContextManager["Lease"]):
    """A lease, which a thread renews until it or its client is closed. A client renews all its leases together."""

    @property
    def lost(self) -> threading.Event:
        """It is set when the renewals have ended."""
        refuse_inherited()
        return cast(threading.Event, self._term.lost)

    def close(self) -> None:
        """Revokes the lease: the store deletes its keys and releases its claims. After an error, it expires.

        It waits for the store only while the lease would still be held. After that, the client revokes the lease in the
        background. So a stalled store delays it by at most the rest of the time to live.
        """
        finish(self._revoke())

    def __exit__(self, _: object, error: BaseException | None, __: object) -> None:
        with keeping_interruption(error):
            self.close()
