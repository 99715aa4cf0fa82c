"""The entry point."""

import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import AbstractContextManager
from pathlib import Path
from typing import TypeVar

from ._connection import Connection, connect
from ._errors import OutcomeUnknownError, StoreError
from ._forks import refuse_inherited
from ._leadership import Leadership
from ._lease import Lease
from ._mirror import Mirror, RowCopy
from ._placing.link import Link
from ._placing.placer import Placer
from ._pool_watch import PoolCopy, PoolWatch
from ._reruns import Reruns, Transacted, is_outdated
from ._runtime import Threads, finish
from ._security import Tls
from ._subscription import Subscription
from ._transaction import Transaction, run_body
from ._values import Committed, Data, Range, Row
from ._view import Position, Reader, Snapshot, View, find_position, list_holders, rows_of

T = TypeVar("T")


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
        self._replicas = connect(
            Threads(),
            addresses,
            profile=profile,
            tls=tls,
            token=token,
            timeout=timeout,
            allow_stale_streams=allow_stale_streams,
        )
        self._connection = Connection(self._replicas, name)

    def get(self, key: Data) -> Row | None:
        """Reads one key, linearizably."""
        return self._view_at(None).get(key)

    def scan(self, keys: Range | Data) -> Iterator[Row]:
        """Yields the rows of a range or prefix, all from one current snapshot."""
        return self._view_at(None).scan(keys)

    def holders(self, pool: Data, rows: Range | Data) -> Iterator[Row]:
        """Yields the rows of a range or prefix that hold an allocation of `pool`, ascending by key.

        It takes time in proportion to their number. Each page of about 1 MiB is current, but they are not one snapshot.
        """
        return rows_of(list_holders(self._replicas, pool, rows))

    def snapshot(self, at: int | None = None) -> View:
        """Returns the current state, or that at an order ID."""
        return self._view_at(finish(find_position(self._replicas, at)))

    def put(self, key: Data, value: Data, *, lease: Lease | int | None = None, ttl: float | None = None) -> Committed:
        return self.commit(Transaction().put(key, value, lease=lease, ttl=ttl))

    def delete(self, key: Data) -> Committed:
        return self.commit(Transaction().delete(key))

    def add(self, key: Data, delta: int) -> Committed:
        return self.commit(Transaction().add(key, delta))

    def commit(self, transaction: Transaction) -> Committed:
        """Commits at most once, however often it has to send the transaction. Otherwise it raises a `StoreError`."""
        return finish(self._connection.commit(transaction))

    def query_outcome(self, unknown: OutcomeUnknownError) -> Committed | None:
        """Looks up the transaction that raised this error, and returns or raises what `commit` would have.

        None means that the store has not applied it, but may still. It raises `OutcomeUnknownError` if the store does
        not answer, or has forgotten the outcome.
        """
        return finish(self._connection.query_outcome(unknown))

    def transact(self, body: Callable[[Transaction], T], *, mirror: Mirror | None = None) -> Transacted[T]:
        """Runs `body` on the current state, and commits its writes.

        After a conflict it repeats both, until the timeout. So the body must have no other effects.
        With `mirror`, its first run reads from memory. The transaction takes no writes after the body has returned.
        """
        refuse_inherited()
        reruns = Reruns(self._replicas, self._connection.hot)
        if mirror and (done := self._try_stale(body, mirror.view())):
            return done
        while True:
            transaction = Transaction(Snapshot(finish(reruns.begin())))
            try:
                value = run_body(body, transaction)
                reruns.note_run(transaction)
                if transaction.is_read_only:
                    return Transacted(value, Committed(transaction.order))
                return Transacted(value, self.commit(transaction))
            except StoreError as error:
                if (pause := reruns.pause_after(transaction, error)) is None:
                    raise
                time.sleep(pause)

    def subscribe(
        self, *prefixes: Data, after: View | int | None = None, through: int | None = None, keys_only: bool = False
    ) -> Subscription:
        """Follows these prefixes, or all keys, after a view or order ID; by default from now. It ends at `through`.

        `keys_only` leaves out values and counters. Pools and allocations stay.
        """
        position = Position(after, 0) if isinstance(after, int) else (after or self.snapshot()).position
        return Subscription(self._replicas, prefixes, position, through, keys_only)

    def mirror(self, *prefixes: Data, keys_only: bool = False) -> Mirror:
        """Loads these prefixes, or all keys, into memory, and keeps them current. `keys_only` is as in `subscribe`."""
        return Mirror(finish(RowCopy(self._replicas, prefixes, keys_only, self._view_at).load()))

    def watch_pools(self, *prefixes: Data, delay: float = 0.1) -> PoolWatch:
        """Loads the resource pools under these prefixes, or all, into memory, and keeps them current.

        The store may collect changes for `delay` seconds, at most 1. It sends them sooner after this client commits.
        """
        return PoolWatch(finish(PoolCopy(self._replicas, prefixes, delay).load()))

    def placer(self, *prefixes: Data) -> Placer:
        """Opens a placer for the machines, or other pools, under these prefixes."""
        return Placer(finish(Link(self._replicas, prefixes, self._connection.placers).start()))

    def lease(self, ttl: float) -> Lease:
        """Grants a lease that ends `ttl` seconds after its last renewal."""
        return Lease(self._connection.leases, finish(self._connection.leases.grant(ttl)))

    def campaign(self, key: Data, value: Data, lease: Lease, *, timeout: float | None = None) -> Leadership:
        """Waits until `key` is free, and then puts `value` there under `lease`. Others can read that value.

        Candidates win in no particular order, and compete with those in Java and Go. It raises `LeaseLostError` if the
        lease is lost meanwhile, and `TimeoutError` if it has not won after `timeout` seconds. The store always gets a
        second to answer, so a timeout of 0 tries once. After an error, the client gives the key back if it has won it
        after all.
        """
        leadership = Leadership(self._connection.elections, key, value, lease)
        finish(self._connection.elections.win(leadership, timeout))
        return leadership

    def close(self) -> None:
        """Ends its placers, session, subscriptions, mirrors and watches. Open leases expire, with their leaderships."""
        finish(self._connection.close())

    def __exit__(self, *_: object) -> None:
        self.close()

    def _view_at(self, position: Position | None) -> View:
        return Snapshot(Reader(self._replicas, position))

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
            if is_outdated(error):
                return None
            raise
