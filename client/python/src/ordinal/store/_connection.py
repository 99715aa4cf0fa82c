"""What the blocking client and that for asyncio have in common."""

from collections.abc import Callable, Sequence
from pathlib import Path

from .._settings import split, variables
from ._elections import Elections
from ._errors import OutcomeUnknownError
from ._forks import is_inherited, refuse_inherited
from ._hot_keys import HotKeys
from ._keeper import Keeper
from ._placing.link import Link
from ._replicas import Replicas
from ._runtime import Runtime
from ._security import Tls, tls_of, token_of
from ._sessions import Sessions
from ._transaction import BaseTransaction, read_committed, write_request
from ._values import Committed

USUAL_ADDRESSES = "127.0.0.1:7411,127.0.0.1:7412,127.0.0.1:7413"
TIMEOUT_SECONDS_MAX = 86_400


def connect(
    runtime: Runtime,
    addresses: str | Sequence[str] | None,
    *,
    profile: str | Path | None,
    tls: Tls | None,
    token: str | Callable[[], str] | None,
    timeout: float,
    allow_stale_streams: bool,
) -> Replicas:
    """Checks a client's arguments, and completes them from the environment or the profile."""
    refuse_inherited()
    settings = variables(profile)
    addresses = settings.get("ORDINAL_ADDRESSES", USUAL_ADDRESSES) if addresses is None else addresses
    seeds = split(addresses) if isinstance(addresses, str) else addresses
    if not seeds or not all(seed.rpartition(":")[2].isdigit() and "/" not in seed for seed in seeds):
        raise ValueError(f"the addresses are {addresses!r}; give HOST:PORT,HOST:PORT")
    if not 0 < timeout <= TIMEOUT_SECONDS_MAX:
        raise ValueError(f"the timeout is {timeout}; give seconds above 0, at most {TIMEOUT_SECONDS_MAX}")
    bearer = token.strip if isinstance(token, str) else token or token_of(settings)
    return Replicas(runtime, seeds, tls or tls_of(settings), bearer, timeout, allow_stale_streams)


class Connection:
    def __init__(self, replicas: Replicas, name: str) -> None:
        self.replicas = replicas
        self.hot = HotKeys()
        self.placers: set[Link] = set()
        self._sessions = Sessions(replicas, name)
        self.leases = Keeper(replicas)
        self.elections = Elections(replicas, self._sessions)

    async def commit(self, transaction: BaseTransaction) -> Committed:
        request, choices = write_request(transaction), len(transaction._choices)
        try:
            return read_committed(await self._sessions.commit(request), choices)
        except OutcomeUnknownError as error:
            error._choices = choices
            raise

    async def query_outcome(self, unknown: OutcomeUnknownError) -> Committed | None:
        committed = await self._sessions.query(unknown)
        return None if committed is None else read_committed(committed, unknown._choices)

    async def close(self) -> None:
        if is_inherited():
            return  # The parent still uses them.
        try:
            placers = self.placers.copy()
            for link in placers:
                link.close("the client is closed")
            for link in placers:
                await link.join()
            await self.leases.await_revocations()
            await self._sessions.close()
        finally:
            await self.replicas.close()
