"""A client keeps to the store of its seeds, wherever an address leads."""

import asyncio
from typing import Any

import grpc
import pytest
from scripted_store import Replica

from ordinal.store import AsyncClient, Client, OutcomeUnknownError, UnavailableError, _identity, _replicas
from ordinal.store._identity import StoreIdentity

PATIENCE = 3600


@pytest.fixture(autouse=True)
def timers(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(_replicas, "FIRST_ATTEMPT_SECONDS", 300)
    monkeypatch.setattr(_identity, "DETOUR_SECONDS", 0)


def put_blocking(addresses: str) -> None:
    with Client(addresses, timeout=PATIENCE) as client:
        client.put("k", "v")


def put_with_asyncio(addresses: str) -> None:
    async def put() -> None:
        async with AsyncClient(addresses, timeout=PATIENCE) as client:
            await client.put("k", "v")

    asyncio.run(put())


@pytest.mark.parametrize("put", [put_blocking, put_with_asyncio])
def test_a_redirect_to_another_store_fails_and_says_why(put: Any) -> None:
    with Replica("B") as other, Replica("A", leader=other.address) as seed:
        with pytest.raises(UnavailableError, match="resolve the same everywhere") as failed:
            put(seed.address)
        assert f"{other.address} leads to the store B, but this client uses the store A" in str(failed.value)
        assert other.served == []


def test_another_seed_may_be_the_leader_under_its_true_address() -> None:
    with Replica("B") as other, Replica("A", leader=other.address) as follower, Replica("A") as leader:
        put_blocking(f"{follower.address},{leader.address}")
        assert (other.served, leader.served) == ([], ["OpenSession", "Commit"])


@pytest.mark.parametrize(("first", "second"), [("", "A"), ("A", ""), ("", "")])
def test_replicas_that_name_no_store_are_used(first: str, second: str) -> None:
    with Replica(second) as leader, Replica(first, leader=leader.address) as seed:
        put_blocking(seed.address)
        assert "Commit" in leader.served


def test_seeds_of_two_stores_do_not_take_turns(caplog: pytest.LogCaptureFixture) -> None:
    with Replica("A") as own, Replica("B") as other, Client([own.address, other.address], timeout=PATIENCE) as client:
        records = client.subscribe(after=0)
        assert [next(records).order for _ in range(3)] == [1, 2, 3]
        assert other.served == []
        assert f"{other.address} leads to the store B, but this client uses the store A" in caplog.text


def test_a_successor_gets_no_request_of_the_former_session() -> None:
    with Replica("A") as seed, Client(seed.address, timeout=PATIENCE) as client:
        client.put("k", "v")
        seed.store, seed.served = "B", []
        client.put("k", "v")
        assert seed.served == ["OpenSession", "Commit"]

        def vanish(context: Any) -> None:
            seed.store, seed.served = "C", []
            context.abort(grpc.StatusCode.UNAVAILABLE, "scripted")

        seed.on_commit = vanish
        with pytest.raises(OutcomeUnknownError, match="the store was replaced") as unknown:
            client.put("k", "v")
        with pytest.raises(OutcomeUnknownError):
            client.query_outcome(unknown.value)
        assert seed.served == []


def given(*seeds: str) -> StoreIdentity:
    store = StoreIdentity(seeds)
    assert not store.heard(seeds[0], "A")
    return store


def test_a_successor_is_followed_once_no_address_answers_for_the_former_store() -> None:
    store = given("a")
    store.listed(["member"])
    store.heard("a", "B")
    store.heard("member", "")
    store.missed("member")
    assert store.current == (0, "A")
    store.heard("a", "B")
    assert store.current == (1, "B")
    store.missed("member")
    assert "That store was replaced" in store.heard("a", "A")
    assert store.current == (1, "B")


@pytest.mark.parametrize(("members", "followed"), [(["a", "b"], "B"), (["a"], "A")])
def test_only_a_seed_that_was_a_member_to_the_end_introduces_a_successor(members: list[str], followed: str) -> None:
    store = given("a", "b")
    store.listed(["a", "b"])
    store.listed(members)
    store.heard("b", "B")
    store.missed("a")
    assert store.current[1] == followed
