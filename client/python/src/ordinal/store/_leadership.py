"""Won elections."""

import threading
from contextlib import AbstractContextManager
from typing import TYPE_CHECKING, cast

from ._candidacy import Candidacy
from ._errors import keeping_interruption
from ._forks import is_inherited, refuse_inherited
from ._lease import BaseLease
from ._runtime import finish
from ._sessions import random_id
from ._values import Data, encode

if TYPE_CHECKING:
    from ._elections import Elections


class BaseLeadership:
    def __init__(self, elections: "Elections", key: Data, value: Data, lease: BaseLease) -> None:
        if not isinstance(lease, BaseLease):
            raise TypeError(f"the lease is {lease!r}; give the result of client.lease")
        self.token = 0
        self._elections = elections
        self._lease = lease
        self._rows = Candidacy(encode(key), encode(value), lease.id, random_id())
        self._lost = elections.runtime.flag()
        # The guards then prove nothing: a plain put of the same value satisfies them.
        self._has_lost_row = False
        self._has_resigned = False

    @property
    def is_held(self) -> bool:
        """Whether it is not lost, and its lease is held. Once false, it stays false."""
        return self._lease.is_held and not self._lost.is_set()

    async def _resign(self) -> None:
        if not is_inherited():  # Otherwise the parent still leads.
            await self._elections.resign(self)


class Leadership(BaseLeadership, AbstractContextManager["Leadership"]):
    """A won election. It lasts until it is closed, its lease is lost, or somebody changes its key.

    A paused process may not know that it was replaced. So add `require_leadership` to each transaction of the leader.
    Give other systems the fencing `token`, which is the order ID of the win. Every later leader has a higher one.
    """

    @property
    def lost(self) -> threading.Event:
        """It is set when the leadership has ended. Close it even then, because one of its rows may be left.

        The client reads its key once a second, or less often if it has over 100 leaderships.
        """
        refuse_inherited()
        return cast(threading.Event, self._lost)

    def close(self) -> None:
        """Resigns: it frees the key for the next candidate, unless another has it by now. The lease stays.

        After an error, the client keeps trying while the lease is held. If the leadership is lost, it does not wait.
        """
        finish(self._resign())

    def __exit__(self, _: object, error: BaseException | None, __: object) -> None:
        with keeping_interruption(error):
            self.close()
