"""The entry point."""

import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import AbstractContextManager
from dataclasses import dataclass
from pathlib import Path
from typing import Generic, TypeVar

from .._backoff import pauses
from .._settings import split, variables
from ._errors import NotRetainedError, StoreError
from ._lease import Lease
from ._mirror import Mirror
from ._replicas import Replicas
from ._security import Tls, tls_of, token_of
from ._sessions import Sessions
from ._subscription import Subscription
from ._transaction import Transaction, read_committed, write_request
from ._values import Committed, Data, Range, Row, encode
from ._view import Position, Snapshot, View, find_position

USUAL_ADDRESSES = "127.0.0.1:7411,127.0.0.1:7412,127.0.0.1:7413"
TIMEOUT_SECONDS_MAX = 86_400

T = TypeVar("T")


@dataclass(frozen=True)
class Transacted(Generic[T]):
    """What the body has returned, and its commit. A body without writes has the order ID that it read."""

    value: T
    committed: Committed


def _is_outdated(error: StoreError) -> bool:
    return isinstance(error, NotRetainedError) or error.reason == "CONFLICT"


class Client(AbstractContextManager["Client"]):
    """A connection to a store, for any number of threads. It finds the leader, and retries for `timeout` seconds.

    The variables ORDINAL_ADDRESSES, ORDINAL_TLS_* and ORDINAL_TOKEN_FILE give the defaults, unless `profile` names the
    folder of a profile. `token` is a bearer token, or a function that returns the present one.
    """

    def __init__(
        self,
        addresses: str | Sequence[str] | None = None,
        *,
        profile: str | Path | None = None,
        tls: Tls | None = None,
        token: str | Callable[[], str] | None = None,
        name: str = "python",
        timeout: float = 30,
    ) -> None:
        settings = variables(profile)
        addresses = settings.get("ORDINAL_ADDRESSES", USUAL_ADDRESSES) if addresses is None else addresses
        seeds = split(addresses) if isinstance(addresses, str) else addresses
        if not seeds or not all(seed.rpartition(":")[2].isdigit() and "/" not in seed for seed in seeds):
            raise ValueError(f"the addresses are {addresses!r}; give HOST:PORT,HOST:PORT")
        if not 0 < timeout <= TIMEOUT_SECONDS_MAX:
            raise ValueError(f"the timeout is {timeout}; give seconds above 0, at most {TIMEOUT_SECONDS_MAX}")
        tls = tls or tls_of(settings)
        bearer = token.strip if isinstance(token, str) else token or token_of(settings)
        self._replicas = Replicas(seeds, tls, bearer, timeout)
        self._sessions = Sessions(self._replicas, name)

    def get(self, key: Data) -> Row | None:
        """Reads one key, linearizably."""
        return Snapshot(self._replicas).get(key)

    def scan(self, keys: Range | Data) -> Iterator[Row]:
        """Yields the rows of a range or prefix, all from one current snapshot."""
        return Snapshot(self._replicas).scan(keys)

    def snapshot(self, at: int | None = None) -> View:
        """Returns the current state, or that at an order ID."""
        return Snapshot(self._replicas, find_position(self._replicas, at))

    def put(self, key: Data, value: Data, *, lease: Lease | int | None = None, ttl: float | None = None) -> Committed:
        return self.commit(Transaction().put(key, value, lease=lease, ttl=ttl))

    def delete(self, key: Data) -> Committed:
        return self.commit(Transaction().delete(key))

    def add(self, key: Data, delta: int) -> Committed:
        return self.commit(Transaction().add(key, delta))

    def commit(self, transaction: Transaction) -> Committed:
        """Commits at most once, however often it has to send the transaction. Otherwise it raises a `StoreError`."""
        return read_committed(transaction, self._sessions.commit(write_request(transaction)))

    def transact(self, body: Callable[[Transaction], T], *, mirror: Mirror | None = None) -> Transacted[T]:
        """Runs `body` on the current state, and commits its writes.

        After a conflict it repeats both, until the timeout. So the body must have no other effects.
        With `mirror`, its first run reads from memory.
        """
        deadline, backoff = time.monotonic() + self._replicas.timeout, pauses(0.002, 0.2)
        if mirror and (done := self._try_stale(body, mirror.view())):
            return done
        while True:
            transaction = Transaction(Snapshot(self._replicas))
            try:
                value = body(transaction)
                if transaction.is_read_only:
                    return Transacted(value, Committed(transaction.order))
                return Transacted(value, self.commit(transaction))
            except StoreError as error:
                pause = next(backoff)
                if not _is_outdated(error) or time.monotonic() + pause >= deadline:
                    raise
                time.sleep(pause)

    def subscribe(self, *prefixes: Data, after: View | int | None = None, through: int | None = None) -> Subscription:
        """Follows these prefixes, or all keys, after a view or order ID; by default from now. It ends at `through`."""
        position = Position(after, 0) if isinstance(after, int) else (after or self.snapshot()).position
        return Subscription(self._replicas, list(map(encode, prefixes)), position, through)

    def mirror(self, *prefixes: Data) -> Mirror:
        """Loads these prefixes, or all keys, into memory, and keeps them current."""
        return Mirror(self._replicas, list(map(encode, prefixes)))

    def lease(self, ttl: float) -> Lease:
        """Grants a lease that ends `ttl` seconds after its last renewal."""
        return Lease(self._replicas, ttl)

    def close(self) -> None:
        """Ends its session, subscriptions and mirrors. Leases that are still open expire."""
        self._sessions.close()
        self._replicas.close()

    def __exit__(self, *_: object) -> None:
        self.close()

    def _try_stale(self, body: Callable[[Transaction], T], view: View) -> Transacted[T] | None:
        """Only a commit validates the reads. Any other result may come from the stale view, so it returns None."""
        transaction = Transaction(view)
        try:
            value = body(transaction)
        except Exception:
            return None
        try:
            return None if transaction.is_read_only else Transacted(value, self.commit(transaction))
        except StoreError as error:
            if _is_outdated(error):
                return None
            raise
