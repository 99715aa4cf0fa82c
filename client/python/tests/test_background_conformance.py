"""The cases of work in the background that all clients share. client/conformance/README.md describes them."""

import re
from collections.abc import Sequence
from concurrent.futures import Future
from typing import Any

import pytest
from stage import HOUR, PATIENCE, Stage, both_clients, connected, done, eventually, on_a_loop
from test_conformance import Json, cases

from ordinal.store import LeaseLostError, Task, _keeper, _renewals, _replicas, _silence
from ordinal.store._placing import link
from ordinal.store._wire import Message

INTACT = ["key: 'KEY' value: 'host-7' created_at: 7", "key: 'MARK' value: 'UNIQUE' created_at: 7"]


@pytest.fixture(autouse=True)
def timers(monkeypatch: pytest.MonkeyPatch) -> None:
    """On a busy machine, a timeout would add a failure to the script."""
    monkeypatch.setattr(_replicas, "FIRST_ATTEMPT_SECONDS", PATIENCE)
    for module in (_silence, link):
        monkeypatch.setattr(module, "SILENCE_SECONDS", PATIENCE)


async def place(placer: Any) -> object:
    result = placer.place(Task("k", "", {"cpu": 1}))
    return result.result(PATIENCE) if isinstance(result, Future) else await result


@both_clients
@cases("leases.json")
@on_a_loop
async def test_leases_conform(kind: Any, case: Json, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(_renewals, "RENEWALS_A_TTL", 4 * HOUR)
    replies, requests = list(case.get("replies", ())), 0

    def judge(ids: Sequence[int]) -> tuple[Sequence[int], str]:
        nonlocal requests
        requests += bool(unrenewed)
        ended = [each.id for each in doomed if each.id in ids]
        if replies:
            return [], replies.pop(0)
        if ended and case["lost"]["because"] != "ENDED":
            return [], case["lost"]["because"]
        unrenewed.difference_update(ids)
        return ended, ""

    with Stage() as replica:
        async with connected(kind, replica.address) as client:
            leases = [await done(client.lease(case["ttlMillis"] / 1000)) for _ in range(case["leases"])]
            doomed = [leases.pop(case["lost"]["lease"])] if "lost" in case else []
            unrenewed, replica.on_keep_alive = {each.id for each in leases}, judge
            for lease in doomed:
                await eventually(lease.lost.is_set)
                await done(lease.close())
                await eventually(lambda: replica.revoked)
                assert (lease.is_held, replica.revoked[0]) == (False, lease.id)
            await eventually(lambda: not unrenewed)
            assert all(each.is_held for each in leases)
            assert requests <= case.get("requestsMax", requests)


@both_clients
@cases("grants.json")
@on_a_loop
async def test_grants_conform(kind: Any, case: Json, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(_keeper, "LATE_GRANT_SHARE", 0)
    replies = list(case["replies"])

    def judge(ids: Sequence[int]) -> tuple[Sequence[int], str]:
        reason = replies.pop(0)
        return (ids, "") if reason == "ENDED" else ([], reason)

    with Stage() as replica:
        replica.on_keep_alive, replica.on_revoke = judge, lambda: ""
        async with connected(kind, replica.address) as client:
            lease = await done(client.lease(HOUR))
            assert (replies, lease.is_held) == ([], case["verdict"] == "held")


@both_clients
@cases("members.json")
@on_a_loop
async def test_members_conform(kind: Any, case: Json, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(_replicas, "MEMBERS_PAUSE_SECONDS", 0.01)
    listed: list[str] = []

    def list_successor() -> str:
        listed.append(second.address)
        return f"members {{ address: '{second.address}' }}"

    with Stage() as first, Stage() as second:
        first.on_status, second.order = lambda: f"members {{ address: '{first.address}' }}", 2
        async with connected(kind, first.address) as client:
            await done(client.delete("k"))
            openers = {"mirror": client.mirror, "pools": client.watch_pools, "placer": client.placer}
            idle = {name: await done(openers[name]("node/")) for name in case["idle"]}
            first.on_status = list_successor
            await eventually(lambda: len(listed) >= 2)
            first.stop()
            for name, each in idle.items():
                assert await (place(each) if name == "placer" else done(each.wait_for(2, PATIENCE)))
            await done(client.delete("k"))


@both_clients
@cases("leaders.json")
@on_a_loop
async def test_leaders_conform(kind: Any, case: Json) -> None:
    replies, unread = list(case["replies"]), list[int]()

    def tell() -> str:
        reply: str = replies.pop(0) if replies else case["replies"][-1]
        return reply.replace("$A", frozen.address).replace("$B", successor.address)

    def accept(_: Message) -> str:
        unread.append(len(replies))
        return ""

    def freeze(_: Message) -> str:
        successor.on_write, successor.on_status = accept, tell
        return "HUNG"

    with Stage() as frozen, Stage() as successor:
        frozen.on_write, successor.on_write = freeze, lambda _: "NOT_LEADER"
        async with connected(kind, f"{frozen.address},{successor.address}") as client:
            if case["request"] == "commit":
                await done(client.delete("k"))
            else:
                assert await place(await done(client.placer("node/")))
    assert unread == [0]


def describe(transaction: Message) -> str:
    """Returns a transaction in the words of elections.json."""
    words = [f"read at {transaction.read_order}"] * transaction.HasField("read_order")
    writes = transaction.groups[0].alternatives[0]
    for guard in writes.guards:
        conditions = {
            "lease_alive": f"alive {guard.lease_alive}",
            "value_equals": f"{guard.key.decode()}={guard.value_equals.decode()}",
            "exists": f"{'exists' if guard.exists else 'absent'} {guard.key.decode()}",
        }
        words.append(conditions[guard.WhichOneof("condition")])
    for write in writes.operations:
        key, put = write.key.decode(), write.put
        kinds = {"put": f"put {key}={put.value.decode()} under {put.lease}", "delete": f"delete {key}"}
        words.append(kinds[write.WhichOneof("kind")])
    return "; ".join(words)


@both_clients
@cases("elections.json")
@on_a_loop
async def test_elections_conform(kind: Any, case: Json, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("ordinal.store._elections.PAUSE_SECONDS", 0.02)
    key, verdict = case["key"] * case.get("repeat", 1), case.get("verdict")
    names = {"MARK": (case["mark"] + key)[:4096], "KEY": key}
    replies, sent, reads = list(case.get("replies", ())), list[str](), 0

    def write(transaction: Message) -> str:
        text = describe(transaction)
        if unique := re.search(f"lease {lease.id}, lock [0-9a-f]{{16}}", text):
            names.setdefault("UNIQUE", unique[0])
        for name, meaning in (*names.items(), ("LEASE", str(lease.id))):
            text = text.replace(meaning, name)
        sent.append(text)
        return str(replies.pop(0)) if replies else ""

    def read() -> list[str]:
        nonlocal reads
        reads += 1
        rows: list[str] = case.get("rows", INTACT)
        for name, meaning in names.items():
            rows = [row.replace(name, meaning) for row in rows]
        return rows

    with Stage() as replica:
        replica.on_write, replica.on_read = write, read
        async with connected(kind, replica.address) as client:
            lease = await done(client.lease(HOUR))
            if verdict == "lease lost":
                with pytest.raises(LeaseLostError):
                    await done(client.campaign(key, "host-7", lease))
            else:
                leadership = await done(client.campaign(key, "host-7", lease))
                await eventually(leadership.lost.is_set if verdict == "deposed" else lambda: not verdict or reads >= 2)
                assert (leadership.token, leadership.is_held) == (7, verdict != "deposed")
                await done(leadership.close())
                assert (leadership.is_held, lease.is_held) == (False, True)
            await eventually(lambda: len(sent) >= len(case["sent"]))
    assert sent == case["sent"]
