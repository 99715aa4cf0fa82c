"""Decides which store a client talks to."""

import logging
import threading
from collections import deque
from collections.abc import Collection, Sequence

FORMER_MAX = 16
# A dead leader's address may be given away, but an election ends such redirects sooner.
DETOUR_SECONDS = 3.0
_LOG = logging.getLogger("ordinal.store")


class StoreIdentity:
    """The store is that of the first seed that names one.

    Another store takes its place, as after a restore, only if no known address answers for it any more. That store must
    answer at a seed which belonged to the former store to the end, or at all seeds. The client never returns.
    """

    def __init__(self, seeds: Sequence[str]) -> None:
        # How often the store was replaced, and its cluster ID. Replicas up to 0.9.0 name none.
        self.current = (0, "")
        self._seeds = list(seeds)
        self._known = set(seeds)
        # The seeds that have answered for this store or are its members, and those in the latest member list.
        self._own: set[str] = set()
        self._listed: set[str] = set()
        # The store of each seed that leads to another one.
        self._others: dict[str, str] = {}
        # The known addresses that have failed to answer for this store since one last did.
        self._absent: set[str] = set()
        self._former: deque[str] = deque(maxlen=FORMER_MAX)
        self._found_at = ""
        # The address that has last led to another store, and the explanation.
        self._stray = ("", "")
        self._lock = threading.RLock()

    @property
    def generation(self) -> int:
        return self.current[0]

    def listed(self, members: Collection[str]) -> None:
        """The store has listed its members. A seed that was removed may be given to another store."""
        with self._lock:
            listed = set(self._seeds).intersection(members)
            self._own = self._own - (self._listed - listed) | (listed - self._others.keys())
            self._listed, self._known = listed, {*self._seeds, *members}
            self._absent &= self._known

    def heard(self, address: str, named: str) -> str:
        """A replica has answered, and may have named its store. Returns why its answer is void, or an empty text."""
        with self._lock:
            is_seed = address in self._seeds
            if is_seed and not self.current[1]:
                self.current, self._found_at = (0, named), address
            if not self.current[1] or named in ("", self.current[1]):
                if is_seed:
                    self._own.add(address)
                    self._others.pop(address, None)
                self._own.difference_update(self._others)  # A store that runs beside this one has not replaced it.
                self._absent.clear()
                if self._stray[0] == address:
                    self._stray = ("", "")
                return ""
            problem = self._describe(address, named)
            self._stray = (address, problem)
            if is_seed and self._others.get(address) != named:
                self._others[address] = named
                _LOG.warning("%s", problem)
            self.missed(address)
            return problem

    def missed(self, address: str) -> None:
        """No replica of this store has answered a call to `address`."""
        with self._lock:
            if self._others and address in self._known:
                self._absent.add(address)
                if self._absent >= self._known and (seed := next(filter(self._has_successor, self._seeds), None)):
                    self._follow(seed)

    def explained(self, failure: str) -> str:
        """Adds that an address leads to another store, if one does."""
        stray = self._stray[1]
        return failure if stray in failure else f"{failure}; {stray}"

    def _has_successor(self, seed: str) -> bool:
        other = self._others.get(seed)
        if other is None or other in self._former:
            return False
        return seed in self._own or all(self._others.get(each) == other for each in self._seeds)

    def _follow(self, seed: str) -> None:
        (generation, former), successor = self.current, self._others[seed]
        text = "the store %s no longer answers, so this client follows the store %s, which has replaced it at %s"
        _LOG.warning(text, former, successor, seed)
        self._former.append(former)
        self._own = {each for each, other in self._others.items() if other == successor}
        self._others = {each: other for each, other in self._others.items() if other != successor}
        self._listed, self._absent, self._stray = set(), set(), ("", "")
        self.current, self._found_at = (generation + 1, successor), seed

    def _describe(self, address: str, other: str) -> str:
        if other in self._former:
            advice = "That store was replaced: stop it, or restart the client to return to it"
        elif address in self._seeds:
            advice = "Give it the addresses of one store only. After a restore, stop the old store"
        else:
            advice = (
                "The store advertises an address that means another machine here:"
                " give its members addresses that resolve the same everywhere"
            )
        return (
            f"{address} leads to the store {other}, but this client uses the store {self.current[1]},"
            f" which it found at {self._found_at}. {advice}"
        )


class Detours:
    """Notices that the redirects of one call keep leading to another store. Its timeout would not mend that."""

    _leader = ""
    _count = 0
    _since = 0.0

    def redirected(self, leader: str) -> None:
        if leader and leader != self._leader:
            self._leader, self._count = leader, 0

    def are_endless(self, address: str, known: int, now: float) -> bool:
        """Another store has refused the call. Each of the `known` addresses gets a turn: it may be the leader's."""
        if address != self._leader:
            return False
        if not self._count:
            self._since = now
        self._count += 1
        return self._count > known and now - self._since >= DETOUR_SECONDS
