"""The connections to the replicas, and the retries across them."""

import threading
import time
import weakref
from collections.abc import Callable, Sequence
from contextlib import nullcontext, suppress
from typing import Any

import grpc

from .._backoff import pauses
from ._attempt_error import AttemptError
from ._chore import Chore, Step
from ._errors import DeniedError, Failure, StoreError, UnavailableError
from ._forks import note_closed, note_connected, refuse_inherited
from ._identity import Detours, StoreIdentity
from ._leader_check import FOR_THE_LEADER, LeaderCheck
from ._pacing import Pacing
from ._runtime import Headers, Requests, Runtime, Stream
from ._security import Tls, credentials, is_loopback
from ._store_header import CheckedStream, StoreHeader
from ._wire import Message, message

FIRST_ATTEMPT_SECONDS = 3.0
MEMBERS_PAUSE_SECONDS = 2.0
_HISTORY_HEADER = "ordinal-history"
_OPTIONS = [
    ("grpc.max_receive_message_length", 32 << 20),
    ("grpc.max_metadata_size", 1 << 20),
    ("grpc.initial_reconnect_backoff_ms", 100),
    ("grpc.max_reconnect_backoff_ms", 1000),
    ("grpc.keepalive_time_ms", 10_000),
    ("grpc.keepalive_timeout_ms", 10_000),
    ("grpc.http2.ping_timeout_ms", 10_000),  # New versions of grpcio use this one instead.
    ("grpc.http2.max_pings_without_data", 0),
    ("grpc.use_local_subchannel_pool", 1),
    ("grpc.enable_http_proxy", 0),
]


class _Members:
    """Lets even an idle client survive the replacement of all replicas. It ends if the program drops the client."""

    def __init__(self, replicas: "Replicas") -> None:
        self._replicas = weakref.ref(replicas)
        self.following = replicas.chore("members", self._follow)

    async def _follow(self) -> float | None:
        if (replicas := self._replicas()) is None:
            return None
        with suppress(Exception):  # The known addresses stay in use.
            replicas._learn(await replicas.call("Store/Status", message("StatusRequest")))
        return MEMBERS_PAUSE_SECONDS


class Replicas:
    """Stays with one replica until it fails or names the leader. It learns the other members from the store."""

    def __init__(
        self,
        runtime: Runtime,
        seeds: Sequence[str],
        tls: Tls | None,
        token: Callable[[], str] | None,
        timeout: float,
        allows_stale_streams: bool,
    ) -> None:
        self.runtime = runtime
        self.allows_stale_streams = allows_stale_streams
        self.timeout = timeout
        self.closed = runtime.flag()
        self.current = seeds[0]
        self.store = StoreIdentity(seeds)
        # The history to which the order ID of the client's last commit belongs; 0: none yet.
        self.commit_history = 0
        self._seeds = list(seeds)
        self._known = list(seeds)
        self._turn = 0
        self._has_met_members = False
        self._tls = tls
        self._token = token
        # The history that a recovered store has announced. The replicas of earlier histories then refuse this client.
        self._history = ""
        self._channels: dict[str, Any] = {}
        self._lock = threading.Lock()
        self._chores: list[Chore] = []
        self._members = _Members(self)
        self.leader_check = LeaderCheck(self)

    @property
    def known_count(self) -> int:
        return len(self._known)

    def others_than(self, address: str) -> list[str]:
        return [each for each in self._known if each != address]

    def chore(self, name: str, step: Step, at_end: Callable[[], None] | None = None) -> Chore:
        """Returns a chore that ends with the client."""
        chore = Chore(self.runtime, name, step, at_end)
        self._chores.append(chore)
        return chore

    def begin_use(self) -> None:
        """Raises an error if the client is closed or inherited. A client that was never used survives a fork."""
        refuse_inherited()
        with self._lock:
            self._require_open()
            note_connected(self)
        self._members.following.run_within(MEMBERS_PAUSE_SECONDS)

    async def call(
        self,
        method: str,
        request: Message,
        deadline: float | None = None,
        failures: list[Failure] | None = None,
        generation: int | None = None,
    ) -> Message:
        """Repeats a call until it succeeds, fails for good, or the deadline passes. It appends to `failures`.

        A request with a session gives the `generation` of its store, whose successor may reuse the session's ID.
        """
        self.begin_use()
        deadline = deadline or time.monotonic() + self.timeout
        failures = [] if failures is None else failures
        pace = Pacing(method, deadline - time.monotonic(), FIRST_ATTEMPT_SECONDS)
        backoff, detours = pauses(0.01, 0.5), Detours()
        while True:
            address, began = self.current, time.monotonic()
            try:
                reply = await self._attempt(address, method, request, min(pace.limit, deadline - began), generation)
            except grpc.RpcError as error:
                failure = Failure(error)
            else:
                await self._meet_members(address, min(pace.limit, deadline - time.monotonic()))
                return reply
            failures.append(failure)
            self.recover(address, failure, failures[-2] if len(failures) > 1 else None)
            detours.redirected(failure.leader)
            if failure.reason == "WRONG_STORE" and detours.are_endless(address, len(self._known), time.monotonic()):
                raise UnavailableError(f"the leader cannot be reached: {failure.text}", failure.reason)
            pace.failed(failure.reason, time.monotonic() - began)
            pause = max(next(backoff), 0 if failure.leader else failure.pause_seconds)
            if pace.is_too_late(deadline - time.monotonic() - pause):
                raise self.unavailable(failure.text, failure.reason)
            await self.runtime.wait(self.closed, pause)

    async def stream(self, address: str, method: str, request: Message | Requests) -> Stream:
        """Opens a stream of replies."""
        self.begin_use()
        await self._meet_members(address, FIRST_ATTEMPT_SECONDS)
        store = StoreHeader(self.store, address)
        headers = self._headers(store, self._history)
        with self._lock:
            return CheckedStream(self.runtime.stream(self._channel(address), method, request, headers), store)

    async def status_at(self, address: str, seconds: float) -> Message:
        """Makes one attempt, which may raise `grpc.RpcError`."""
        return await self._attempt(address, "Store/Status", message("StatusRequest"), seconds)

    def leave(self, address: str, leader: str) -> None:
        """Moves on from a replica that no longer leads. A blocking call ends only with its channel, so all calls do."""
        with self._lock:
            if self.current == address:
                self.current = leader
            channel = self._channels.pop(address, None)
        if channel is not None:
            self.runtime.disconnect(channel)

    def replace(self, address: str, connection: object) -> None:
        """Makes later calls use a new connection. One that has lost packets may stay blocked."""
        with self._lock:
            if connection == (address, self._channels.get(address)):
                self._abandon(address)

    def connection(self, address: str | None = None) -> object:
        """Returns a value that identifies the present connection to a replica, by default the one that gets calls."""
        with self._lock:
            chosen = address or self.current
            return chosen, self._channels.get(chosen)

    def recover(self, address: str, failure: Failure, previous: Failure | None) -> None:
        """Chooses the replica for the next attempt, or raises the error if a retry does not help."""
        # A certificate or token may have been renewed since the connection or stream was opened.
        may_be_renewed = failure.reason == "EXPIRED" and not (previous and previous.reason == "EXPIRED")
        if not (failure.is_transient or may_be_renewed):
            raise failure.error()
        with self._lock:
            if self._tls and (may_be_renewed or (failure.code == "UNAVAILABLE" and not failure.reason)):
                # A new channel reads the files again. Calls on the old one go on.
                self._abandon(address)
            if self.current != address or may_be_renewed or failure.reason == "OVERLOADED":
                return
            self.current = failure.leader or self._next_after(address)

    def unavailable(self, cause: str, reason: str = "") -> UnavailableError:
        tls = "with" if self._tls else "without"
        text = f"the store at {','.join(self._known)}, {tls} TLS, has not served the request in time: {cause}"
        return UnavailableError(self.store.explained(text), reason)

    async def close(self) -> None:
        with self._lock:
            self.closed.set()
            channels, self._channels = self._channels, {}
        for chore in self._chores:
            chore.close()
        await self.runtime.close(channels.values())
        note_closed(self)

    def _abandon(self, address: str) -> None:
        if address in self._channels:
            self.runtime.abandon(self._channels.pop(address))

    def _next_after(self, failed: str) -> str:
        """Takes turns regardless of hints, so that hints to a dead leader keep no replica from being tried."""
        self._turn += 1
        self._turn += self._known[self._turn % len(self._known)] == failed
        return self._known[self._turn % len(self._known)]

    async def _attempt(
        self, address: str, method: str, request: Message, seconds: float, generation: int | None = None
    ) -> Message:
        store, sent = StoreHeader(self.store, address), self._history
        if generation not in (None, store.generation):
            raise StoreError("the store was replaced", "SESSION_UNKNOWN")
        headers = self._headers(store, sent)
        with self._lock:
            channel = self._channel(address)
        try:
            with self.leader_check.watching(address) if method in FOR_THE_LEADER else nullcontext():
                reply, announced = await self.runtime.call(channel, method, request, seconds, headers)
        except ValueError as error:
            if channel is self._channels.get(address):
                raise
            # Another thread has just closed the channel, or the client.
            self._require_open()
            raise AttemptError(f"the connection to {address} was closed") from error
        except grpc.RpcError as error:
            store.check_error(error)
            raise
        store.check(announced)
        # The replica has compared its history only with the one that was sent.
        with self._lock:
            if self._history == sent:
                self._history = dict(announced).get(_HISTORY_HEADER, sent)
        return reply

    async def _meet_members(self, address: str, seconds: float) -> None:
        """Asks the first replica in use, because the client may have to leave its only seed a moment later."""
        if self._has_met_members:
            return
        self._has_met_members = True
        try:
            self._learn(await self.status_at(address, seconds))
        except grpc.RpcError as error:
            self._has_met_members = not Failure(error).is_transient
        except StoreError:
            self._has_met_members = False

    def _learn(self, status: Message) -> None:
        if not (members := [each.address for each in status.members if each.address]):
            return
        self.store.listed(members)
        with self._lock:
            self._known = list(dict.fromkeys(self._seeds + members))
            for former in self._channels.keys() - {*self._known, self.current}:
                self._abandon(former)

    def _headers(self, store: StoreHeader, history: str) -> Headers:
        headers = [*store.headers(), (_HISTORY_HEADER, history)] if history else store.headers()
        return [*headers, ("authorization", f"Bearer {self._token()}")] if self._token else headers

    def _require_open(self) -> None:
        if self.closed.is_set():
            raise StoreError("the client is closed")

    def _channel(self, address: str) -> Any:
        self._require_open()
        if address not in self._channels:
            if self._token and not self._tls and not is_loopback(address):
                raise DeniedError(
                    f"a token goes to {address} only with TLS; set ORDINAL_TLS_CA, or give tls=Tls(ca=FILE)"
                )
            self._channels[address] = self.runtime.connect(address, self._tls and credentials(self._tls), _OPTIONS)
        return self._channels[address]
