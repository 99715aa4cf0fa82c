"""The entry point."""

import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import AbstractContextManager
from dataclasses import dataclass
from pathlib import Path
from typing import Generic, TypeVar

from .._backoff import pauses
from .._settings import split, variables
from ._errors import NotRetainedError, OutcomeUnknownError, RefusedError, StoreError
from ._forks import is_inherited, refuse_inherited
from ._hot_keys import HotKeys
from ._lease import Lease
from ._mirror import Mirror
from ._pool_watch import PoolWatch
from ._replicas import Replicas
from ._security import Tls, tls_of, token_of
from ._sessions import Sessions
from ._subscription import Subscription
from ._transaction import Transaction, read_committed, run_body, write_request
from ._values import Committed, Data, Range, Row, encode
from ._view import Position, Snapshot, View, find_position, list_holders

USUAL_ADDRESSES = "127.0.0.1:7411,127.0.0.1:7412,127.0.0.1:7413"
TIMEOUT_SECONDS_MAX = 86_400

T = TypeVar("T")


@dataclass(frozen=True)
class Transacted(Generic[T]):
    """The body's return value, and its commit. Without writes, the commit has the order ID of the snapshot."""

    value: T
    committed: Committed


def _is_outdated(error: StoreError) -> bool:
    return isinstance(error, NotRetainedError) or error.reason == "CONFLICT"


def _contended_key(transaction: Transaction, error: StoreError) -> bytes | None:
    """Returns a key that the transaction wanted to change, and that another has changed first."""
    refusals = error.refusals if isinstance(error, RefusedError) else ()
    wanted = transaction._read_keys & transaction._affected_keys
    return next((each.key for each in refusals if each.key in wanted), None)


class Client(AbstractContextManager["Client"]):
    """A connection to a store, for any number of threads. It finds the leader, and retries for `timeout` seconds.

    The variables ORDINAL_ADDRESSES, ORDINAL_TLS_* and ORDINAL_TOKEN_FILE give the defaults, unless `profile` names the
    folder of a profile. `token` is a bearer token, or a function that returns the present one.

    With `allow_stale_streams`, subscriptions, mirrors and watches also use a replica that is stalled, such as the last
    one of a store. They may then miss new commits for any time, without an error.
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
        allow_stale_streams: bool = False,
    ) -> None:
        refuse_inherited()
        settings = variables(profile)
        addresses = settings.get("ORDINAL_ADDRESSES", USUAL_ADDRESSES) if addresses is None else addresses
        seeds = split(addresses) if isinstance(addresses, str) else addresses
        if not seeds or not all(seed.rpartition(":")[2].isdigit() and "/" not in seed for seed in seeds):
            raise ValueError(f"the addresses are {addresses!r}; give HOST:PORT,HOST:PORT")
        if not 0 < timeout <= TIMEOUT_SECONDS_MAX:
            raise ValueError(f"the timeout is {timeout}; give seconds above 0, at most {TIMEOUT_SECONDS_MAX}")
        tls = tls or tls_of(settings)
        bearer = token.strip if isinstance(token, str) else token or token_of(settings)
        self._replicas = Replicas(seeds, tls, bearer, timeout, allow_stale_streams)
        self._sessions = Sessions(self._replicas, name)
        self._hot = HotKeys()

    def get(self, key: Data) -> Row | None:
        """Reads one key, linearizably."""
        return Snapshot(self._replicas).get(key)

    def scan(self, keys: Range | Data) -> Iterator[Row]:
        """Yields the rows of a range or prefix, all from one current snapshot."""
        return Snapshot(self._replicas).scan(keys)

    def holders(self, pool: Data, rows: Range | Data) -> Iterator[Row]:
        """Yields the rows of a range or prefix that hold an allocation of `pool`, ascending by key.

        It takes time in proportion to their number. Each page of about 1 MiB is current, but they are not one snapshot.
        """
        return list_holders(self._replicas, encode(pool), Range.of(rows))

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
        try:
            return read_committed(self._sessions.commit(write_request(transaction)), len(transaction._choices))
        except OutcomeUnknownError as error:
            error._choices = len(transaction._choices)
            raise

    def query_outcome(self, unknown: OutcomeUnknownError) -> Committed | None:
        """Looks up the transaction that raised this error, and returns or raises what `commit` would have.

        None means that the store has not applied it, but may still. It raises `OutcomeUnknownError` if the store does
        not answer, or has forgotten the outcome.
        """
        committed = self._sessions.query(unknown)
        return None if committed is None else read_committed(committed, unknown._choices)

    def transact(self, body: Callable[[Transaction], T], *, mirror: Mirror | None = None) -> Transacted[T]:
        """Runs `body` on the current state, and commits its writes.

        After a conflict it repeats both, until the timeout. So the body must have no other effects.
        With `mirror`, its first run reads from memory. The transaction takes no writes after the body has returned.
        """
        refuse_inherited()
        deadline, backoff = time.monotonic() + self._replicas.timeout, pauses(0.002, 0.2)
        if mirror and (done := self._try_stale(body, mirror.view())):
            return done
        contended: bytes | None = None
        while True:
            snapshot = Snapshot(self._replicas, hot=self._hot)
            if contended:
                snapshot.get(contended)  # Only the first read can wait for a turn, and the body may begin with another.
            transaction, began = Transaction(snapshot), time.monotonic()
            try:
                value = run_body(body, transaction)
                # A turn for a key that stays as it is would only delay others.
                self._hot.forget(transaction._read_keys - transaction._affected_keys)
                if transaction.is_read_only:
                    return Transacted(value, Committed(transaction.order))
                return Transacted(value, self.commit(transaction))
            except StoreError as error:
                pause = next(backoff)
                if not _is_outdated(error) or time.monotonic() + pause >= deadline:
                    raise
                if contended := _contended_key(transaction, error):
                    self._hot.add(contended, time.monotonic() - began)
                time.sleep(pause)

    def subscribe(
        self, *prefixes: Data, after: View | int | None = None, through: int | None = None, keys_only: bool = False
    ) -> Subscription:
        """Follows these prefixes, or all keys, after a view or order ID; by default from now. It ends at `through`.

        `keys_only` leaves out values and counters. Pools and allocations stay.
        """
        position = Position(after, 0) if isinstance(after, int) else (after or self.snapshot()).position
        return Subscription(self._replicas, list(map(encode, prefixes)), position, through, keys_only)

    def mirror(self, *prefixes: Data, keys_only: bool = False) -> Mirror:
        """Loads these prefixes, or all keys, into memory, and keeps them current. `keys_only` is as in `subscribe`."""
        return Mirror(self._replicas, list(map(encode, prefixes)), keys_only)

    def watch_pools(self, *prefixes: Data, delay: float = 0.1) -> PoolWatch:
        """Loads the resource pools under these prefixes, or all, into memory, and keeps them current.

        The store may collect changes for `delay` seconds, at most 1. It sends them sooner after this client commits.
        """
        return PoolWatch(self._replicas, list(map(encode, prefixes)), delay)

    def lease(self, ttl: float) -> Lease:
        """Grants a lease that ends `ttl` seconds after its last renewal."""
        return Lease(self._replicas, ttl)

    def close(self) -> None:
        """Ends its session, subscriptions, mirrors and watches. Leases that are still open expire."""
        if is_inherited():
            return  # The parent still uses them.
        self._sessions.close()
        self._replicas.close()

    def __exit__(self, *_: object) -> None:
        self.close()

    def _try_stale(self, body: Callable[[Transaction], T], view: View) -> Transacted[T] | None:
        """Only a commit validates the reads. Any other result may come from the stale view, so it returns None."""
        transaction = Transaction(view)
        try:
            value = run_body(body, transaction)
        except Exception:
            return None
        try:
            return None if transaction.is_read_only else Transacted(value, self.commit(transaction))
        except StoreError as error:
            if _is_outdated(error):
                return None
            raise
