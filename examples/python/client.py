"""A small client of Ordinal. It finds the leader, and commits each transaction at most once."""

import secrets
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import suppress
from typing import TypeVar

import grpc

from ordinal.store.v1 import lease_pb2, store_pb2
from ordinal.store.v1.lease_pb2_grpc import LeaseStub
from ordinal.store.v1.store_pb2_grpc import StoreStub
from ordinal.store.v1.transaction_pb2 import Committed, OpenSession, Transaction

CALL_SECONDS = 5
PATIENCE_SECONDS = 60
SESSION_SECONDS = 60
CHANNEL_OPTIONS = [("grpc.max_receive_message_length", 32 << 20), ("grpc.max_reconnect_backoff_ms", 1000)]
PERMANENT = {grpc.StatusCode.INVALID_ARGUMENT, grpc.StatusCode.PERMISSION_DENIED, grpc.StatusCode.UNAUTHENTICATED}

T = TypeVar("T")


class StoreError(Exception):
    """The store does not answer, or does not take the request."""


class OutcomeUnknownError(StoreError):
    """The transaction may have committed. Only the state can tell."""


class Client:
    """One session with a store, for one thread."""

    def __init__(self, addresses: list[str], name: str) -> None:
        self._channels = {address: grpc.insecure_channel(address, CHANNEL_OPTIONS) for address in addresses}
        self._leader = self._channels[addresses[0]]
        self._find_leader()
        # The nonce makes the call repeatable: it opens one session, however often it is sent.
        session = OpenSession(ttl_millis=SESSION_SECONDS * 1000, name=name, nonce=secrets.randbits(63) + 1)
        request = store_pb2.OpenSessionRequest(session=session)
        self._session: int = self._repeat(lambda store: store.OpenSession(request, timeout=CALL_SECONDS)).session
        self._sequence = 0
        self._closed = threading.Event()
        self._keeper = threading.Thread(target=self._keep_alive, daemon=True)
        self._keeper.start()

    def scan(self, folder: str) -> list[store_pb2.Row]:
        """Returns the rows whose keys begin with FOLDER/, all from one current snapshot."""
        keys = store_pb2.Range(start=f"{folder}/".encode(), end=f"{folder}0".encode())  # "0" follows "/"
        request = store_pb2.ReadRequest(range=keys, linearizable=store_pb2.Linearizable())
        pages = self._repeat(lambda store: list(store.ReadStream(request, timeout=CALL_SECONDS)))
        return [row for page in pages for row in page.rows]

    def commit(self, transaction: Transaction) -> Committed | None:
        """Returns None if the store has refused the transaction."""
        transaction.session = self._session
        transaction.acknowledged_through = self._sequence
        self._sequence += 1
        transaction.sequence = self._sequence
        may_have_committed = False
        problem = "no leader answered"
        # Every attempt has the same numbers. A new leader knows them too, and answers with the first outcome.
        for store in self._attempts():
            result = self._send(store, transaction)
            if result.HasField("outcome"):
                kind = result.outcome.WhichOneof("kind")
                if kind == "committed":
                    return result.outcome.committed
                if kind in ("refused", "too_old", "out_of_range"):
                    return None
                may_have_committed |= kind != "malformed"
                problem = result.outcome.malformed.reason or f"the store answered {kind}"
                break
            if not result.HasField("not_accepted"):
                may_have_committed = True
                continue
            problem = result.not_accepted.message
            if result.not_accepted.reason == store_pb2.NotAccepted.INVALID:
                break
        if may_have_committed:
            raise OutcomeUnknownError(f"the transaction may have committed: {problem}")
        raise StoreError(problem)

    def close(self) -> None:
        self._closed.set()
        self._keeper.join()
        request = store_pb2.CloseSessionRequest(session=self._session)
        with suppress(grpc.RpcError):  # The session then expires.
            StoreStub(self._leader).CloseSession(request, timeout=CALL_SECONDS)
        for channel in self._channels.values():
            channel.close()

    def _send(self, store: StoreStub, transaction: Transaction) -> store_pb2.TaggedOutcome:
        """Makes one attempt. The stream gives typed results, so no error has to be told from a refusal."""
        frame = store_pb2.CommitFrame(transactions=[store_pb2.TaggedTransaction(tag=1, transaction=transaction)])
        with suppress(grpc.RpcError):
            for reply in store.CommitStream(iter([frame]), timeout=CALL_SECONDS):
                if reply.outcomes:
                    result: store_pb2.TaggedOutcome = reply.outcomes[0]
                    return result
        return store_pb2.TaggedOutcome(undetermined=store_pb2.Undetermined())

    def _repeat(self, call: Callable[[StoreStub], T]) -> T:
        """Makes a call that is safe to repeat, until it succeeds."""
        problem = ""
        for store in self._attempts():
            try:
                return call(store)
            except grpc.RpcError as error:
                problem = error.details()
                if error.code() in PERMANENT:
                    break
        raise StoreError(f"the store at {','.join(self._channels)} failed: {problem}")

    def _attempts(self) -> Iterator[StoreStub]:
        """Yields the leader for each attempt, until the patience ends."""
        deadline = time.monotonic() + PATIENCE_SECONDS
        while time.monotonic() < deadline:
            yield StoreStub(self._leader)
            time.sleep(0.1)
            self._find_leader()

    def _find_leader(self) -> None:
        """Asks any replica. It also names the others, so one address is enough to begin with."""
        with suppress(grpc.RpcError):
            replica = secrets.choice(list(self._channels.values()))
            status: store_pb2.StatusReply = StoreStub(replica).Status(store_pb2.StatusRequest(), timeout=1)
            for member in status.members:
                if member.address and member.address not in self._channels:
                    self._channels[member.address] = grpc.insecure_channel(member.address, CHANNEL_OPTIONS)
            self._leader = self._channels.get(status.leader.address, self._leader)

    def _keep_alive(self) -> None:
        request = lease_pb2.KeepAliveRequest(sessions=[self._session])
        while not self._closed.wait(SESSION_SECONDS / 20):
            try:
                next(LeaseStub(self._leader).KeepAlive(iter([request]), timeout=CALL_SECONDS), None)
            except grpc.RpcError:
                self._find_leader()
