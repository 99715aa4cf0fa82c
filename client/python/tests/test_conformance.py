"""The cases that all clients share. client/conformance/README.md describes them."""

import json
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from itertools import count
from pathlib import Path
from typing import Any

import grpc
import pytest
from google.protobuf import text_format
from stage import fail

from ordinal.store import (
    Client,
    Demand,
    OutcomeUnknownError,
    Pool,
    RefusedError,
    StoreError,
    Transaction,
    View,
    Writes,
    _replicas,
)
from ordinal.store._wire import Message, message, message_type

Json = dict[str, Any]
FOLDER = Path(__file__).parents[2] / "conformance"


def cases(file: str) -> pytest.MarkDecorator:
    loaded = json.loads((FOLDER / file).read_text(encoding="utf-8"))
    return pytest.mark.parametrize("case", loaded, ids=[each["name"] for each in loaded])


@pytest.fixture(autouse=True)
def patient_attempts(monkeypatch: pytest.MonkeyPatch) -> None:
    """On a busy machine, a timeout would add a failure to the script."""
    monkeypatch.setattr(_replicas, "FIRST_ATTEMPT_SECONDS", 300)


class Replica:
    def __init__(self, replies: list[str]) -> None:
        self.replies = list(replies)
        self.sent: list[Message] = []
        self.sessions = count(1)

    def open(self, request: bytes, context: Any) -> Message:
        return message("OpenSessionReply", session=next(self.sessions)).SerializeToString()

    def commit(self, request: bytes, context: Any) -> Message:
        self.sent.append(message_type("CommitRequest").FromString(request).transaction)
        if self.replies:
            fail(context, self.replies.pop(0))
        return message("CommitReply", committed={"order": 7}).SerializeToString()

    def find_moment(self, request: bytes, context: Any) -> Message:
        return message("FindMomentReply", found={"order": 5}, history=3).SerializeToString()

    def read(self, request: bytes, context: Any) -> Message:
        asked = message_type("ReadRequest").FromString(request)
        every = text_format.Parse((FOLDER / "reads.txtpb").read_text(encoding="utf-8"), message("ReadReply"))
        rows = [row for row in every.rows if row.key in asked.keys or asked.range.start <= row.key < asked.range.end]
        return message("ReadReply", order=every.order, history=every.history, rows=rows).SerializeToString()

    def subscribe(self, request: bytes, context: Any) -> Iterator[bytes]:
        while self.replies and (reply := self.replies.pop(0)) != "LOST":
            yield text_format.Parse(reply, message("SubscribeReply")).SerializeToString()
        fail(context, "LOST")


@contextmanager
def connect(replica: Replica) -> Iterator[Client]:
    calls = {
        "OpenSession": grpc.unary_unary_rpc_method_handler(replica.open),
        "Commit": grpc.unary_unary_rpc_method_handler(replica.commit),
        "FindMoment": grpc.unary_unary_rpc_method_handler(replica.find_moment),
        "Read": grpc.unary_unary_rpc_method_handler(replica.read),
        "Subscribe": grpc.unary_stream_rpc_method_handler(replica.subscribe),
    }
    server = grpc.server(ThreadPoolExecutor(2), [grpc.method_handlers_generic_handler("ordinal.store.v1.Store", calls)])
    port = server.add_insecure_port("127.0.0.1:0")
    server.start()
    try:
        with Client(f"127.0.0.1:{port}", timeout=300) as client:
            yield client
    finally:
        server.stop(0).wait()


def verdict_of(client: Client) -> str:
    try:
        client.delete("k")
    except RefusedError:
        return "refused"
    except OutcomeUnknownError:
        return "unknown"
    except StoreError:
        return "failed"
    return "committed"


@cases("commits.json")
def test_commits_conform(case: Json) -> None:
    with connect(replica := Replica(case["replies"])) as client:
        assert [verdict_of(client) for _ in case["verdicts"]] == case["verdicts"]
    assert [f"{each.session}/{each.sequence}/{each.acknowledged_through}" for each in replica.sent] == case["sent"]


@cases("rows.json")
def test_rows_conform(case: Json) -> None:
    with connect(Replica([])) as client:
        row = client.snapshot().get(case["key"])
    assert row is not None
    assert row.lease == case.get("lease")
    assert (row.deadline.timestamp() * 1000 if row.deadline else None) == case.get("deadlineMillis")


def describe(key: bytes, pool: Pool) -> str:
    words = [key.decode(), *(f"{name}={pool.used[name]}/{amount}" for name, amount in pool.capacity.items())]
    words += [f"allocations={pool.allocations}", *(f"reserved:{name}:{part}" for name, part in pool.reserved.items())]
    words += [f"label:{name}:{value}" for name, value in pool.labels.items()]
    return " ".join(words + ["exclusive"] * pool.is_name + ["closed"] * pool.is_closed)


@cases("pools.json")
def test_pools_conform(case: Json) -> None:
    with connect(Replica(case["replies"])) as client, client.watch_pools() as watch:
        assert watch.wait_for(case["order"], 300)
        assert [describe(*each) for each in watch.view().pools.items()] == case["pools"]


def demand_of(demand: Json) -> Demand:
    kind = {f"is_{demand['kind']}": True} if "kind" in demand else {}
    return Demand(demand["amounts"], demand["pools"], demand.get("count", 1), **kind)


def take(writes: Writes, step: Json) -> None:
    key, demands = step.get("key", ""), list(map(demand_of, step.get("demands", ())))
    tenure: Json = {"lease": step.get("lease"), "ttl": step["ttlMillis"] / 1000 if "ttlMillis" in step else None}
    verbs: dict[str, Callable[[], object]] = {
        "put": lambda: writes.put(key, step["value"], **tenure),
        "update": lambda: writes.update(key, step["value"]),
        "extend": lambda: writes.extend(key, step["ttlMillis"] / 1000),
        "delete": lambda: writes.delete(key),
        "deleteRange": lambda: writes.delete_range(step["prefix"]),
        "createCounter": lambda: writes.create_counter(key, step["number"], low=step["low"], high=step["high"]),
        "setBounds": lambda: writes.set_bounds(key, step["low"], step["high"]),
        "add": lambda: writes.add(key, step["number"]),
        "claim": lambda: writes.claim(key, step["number"], step["lease"]),
        "requireExists": lambda: writes.require_exists(key),
        "requireAbsent": lambda: writes.require_absent(key),
        "requireValue": lambda: writes.require_value(key, step["value"]),
        "requireAtLeast": lambda: writes.require_at_least(key, step["number"]),
        "requireAtMost": lambda: writes.require_at_most(key, step["number"]),
        "requireLease": lambda: writes.require_lease(step["lease"]),
        "createPool": lambda: writes.create_pool(key, step["amounts"]),
        "resizePool": lambda: writes.resize_pool(key, step["amounts"]),
        "setCapacity": lambda: writes.set_capacity(key, step["dimension"], step["number"]),
        "labelPool": lambda: writes.label_pool(key, step["labels"]),
        "unlabelPool": lambda: writes.unlabel_pool(key, step["name"]),
        "closePool": lambda: writes.close_pool(key),
        "openPool": lambda: writes.open_pool(key),
        "deleteHolders": lambda: writes.delete_holders(key, step["prefix"]),
        "allocate": lambda: writes.allocate(key, step["value"], *demands, **tenure),
        "reallocate": lambda: writes.reallocate(key, *demands, replacing=step.get("prefix")),
    }
    verbs[step["do"]]()


def write(writes: Writes, steps: list[Json]) -> Writes:
    for step in steps:
        take(writes, step)
    return writes


def read(view: View, step: Json) -> bool:
    """Returns whether the step is a read."""
    if step["do"] == "get":
        view.get(step["key"])
    elif step["do"] == "scan":
        list(view.scan(step["prefix"]))
    return step["do"] in ("get", "scan")


def build(transaction: Transaction, case: Json) -> Transaction:
    for step in case.get("writes", ()):
        if not read(transaction, step):
            take(transaction, step)
    for group in case.get("groups", ()):
        transaction.one_of(*(write(Writes(), steps) for steps in group))
    for name, value in case.get("labels", {}).items():
        transaction.label(name, value)
    return transaction


def check_sent(replica: Replica, case: Json) -> None:
    for field in ("session", "sequence", "acknowledged_through"):
        replica.sent[-1].ClearField(field)
    assert replica.sent[-1] == text_format.Parse("\n".join(case["sent"]), message("Transaction"))


@cases("transactions.json")
def test_transactions_conform(case: Json) -> None:
    with connect(replica := Replica([])) as client:
        client.commit(build(Transaction(at_least=case.get("atLeast")), case))
    check_sent(replica, case)


@cases("reads.json")
def test_reads_conform(case: Json) -> None:
    with connect(replica := Replica([])) as client:
        if "sent" not in case:
            with pytest.raises(ValueError, match="read it first"):
                client.transact(lambda transaction: build(transaction, case))
            assert not replica.sent
            return
        if "snapshot" in case:
            snapshot = client.snapshot()
            for step in case["snapshot"]:
                if not read(snapshot, step):
                    client.commit(Transaction(snapshot).delete("earlier"))
            client.commit(build(Transaction(snapshot, at_least=case.get("atLeast")), case))
        else:
            client.transact(lambda transaction: build(transaction, case))
    check_sent(replica, case)
