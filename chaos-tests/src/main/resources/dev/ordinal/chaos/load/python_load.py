"""The Python half of DrivenClient.java. It carries out each line of JSON with the public API of the package."""

import json
import sys
import threading
from collections.abc import Callable, Mapping
from contextlib import suppress
from queue import SimpleQueue
from typing import Any

from ordinal import store

Json = dict[str, Any]
NOT_DONE = -1


def raw(text: str) -> bytes:
    return text.encode("latin-1")


def range_of(keys: Json) -> store.Range:
    return store.Range(raw(keys["from"] or "\0"), raw(keys["until"]))


def amounts_of(amounts: Mapping[str, int]) -> Json:
    return {"cpu": 0, "memory": 0, **amounts}


def seen(key: bytes, row: store.Row | None) -> Json:
    content: Json | None = None
    if row and isinstance(row.content, store.Counter):
        content = {"type": "Counter", "value": row.counter.value, "low": row.counter.low, "high": row.counter.high}
    elif row and row.is_pool:
        content = {
            "type": "Pool",
            "capacity": amounts_of(row.pool.capacity),
            "used": amounts_of(row.pool.used),
            "allocations": row.pool.allocations,
            "closed": row.pool.is_closed,
        }
    elif row and row.allocations:
        held = [{"pool": each.pool.decode(), "amounts": amounts_of(each.amounts)} for each in row.allocations]
        content = {"type": "Allocated", "text": row.text, "held": held}
    elif row:
        content = {"type": "Text", "text": row.value.decode("latin-1")}
    return {"key": key.decode("latin-1"), "content": content}


def write(writes: store.Writes, option: Json) -> store.Writes:
    for guard in option["conditions"]:
        (writes.require_exists if guard["type"] == "Exists" else writes.require_absent)(raw(guard["key"]))
    for change in option["changes"]:
        key = raw(change.get("key", ""))
        match change:
            case {"type": "Put", "text": text}:
                writes.put(key, raw(text))
            case {"type": "Attach", "text": text, "tenure": {"lease": lease}}:
                writes.put(key, raw(text), lease=lease)
            case {"type": "Attach", "text": text, "tenure": {"time": nanos}}:
                writes.put(key, raw(text), ttl=nanos / 1e9)
            case {"type": "Delete", "range": {"oneKey": True, "from": only}}:
                writes.delete(raw(only))
            case {"type": "Delete", "range": keys}:
                writes.delete_range(range_of(keys))
            case {"type": "Create", "counter": counter}:
                writes.create_counter(key, counter["value"], low=counter["low"], high=counter["high"])
            case {"type": "Add", "delta": delta}:
                writes.add(key, delta)
            case {"type": "Claim", "delta": delta, "lease": lease}:
                writes.claim(key, delta, lease)
            case _:
                write_on_pools(writes, key, change)
    return writes


def demand_of(demand: Json) -> store.Demand:
    plain = store.Demand(demand["amounts"], demand["pools"])
    match demand["kind"]:
        case "FORCED":
            plain = plain.forced()
        case "RESERVING":
            plain = plain.reserving()
        case "EXCLUSIVE":
            plain = store.Demand.exclusive(demand["pools"])
    return plain.distinct(demand["distinct"]) if demand["distinct"] > 1 else plain


def write_on_pools(writes: store.Writes, key: bytes, change: Json) -> None:
    match change:
        case {"type": "Allocate", "text": text, "demands": demands}:
            tenure = change["tenure"] or {}
            ttl = tenure["time"] / 1e9 if "time" in tenure else None
            wanted = [demand_of(each) for each in demands]
            writes.allocate(key, raw(text), *wanted, lease=tenure.get("lease"), ttl=ttl)
        case {"type": "Reallocate", "demands": demands, "pools": pools}:
            replacing = range_of(pools) if pools else None
            writes.reallocate(key, *(demand_of(each) for each in demands), replacing=replacing)
        case {"type": "Update", "text": text}:
            writes.update(key, raw(text))
        case {"type": "SetCapacity", "dimension": dimension, "amount": amount}:
            writes.set_capacity(key, dimension, amount)
        case {"type": "DeleteHolders", "rows": rows}:
            writes.delete_holders(key, range_of(rows))
        case {"type": "CreatePool", "capacity": capacity}:
            writes.create_pool(key, capacity)
        case {"type": "ResizePool", "capacity": capacity}:
            writes.resize_pool(key, capacity)
        case {"type": "ClosePool", "closed": closed}:
            (writes.close_pool if closed else writes.open_pool)(key)
        case _:
            sys.exit(f"unknown change: {change}")


def told(commit: Callable[[], store.Committed]) -> Json:
    """Any other error shows a wrong load or client, and ends the process."""
    try:
        done = commit()
    except store.RefusedError as refused:
        return {"type": "Refused", "order": refused.order}
    except store.OutcomeUnknownError:
        return {"type": "Unknown"}
    except store.StoreError as error:
        if isinstance(error, store.UnavailableError | store.NotRetainedError) or error.reason == "STORE_FULL":
            return {"type": "Dropped"}
        raise
    ways = [done.choices.get(at, NOT_DONE) for at in range(len(done.choices) + len(done.refusals))]
    placements = {row.decode(): [pool.decode() for pool in pools] for row, pools in done.placements.items()}
    return {"type": "Committed", "order": done.order, "ways": ways or [0], "placements": placements}


class Verbs:
    def check(self) -> None:
        """The import has succeeded."""

    def connect(self, addresses: list[str], timeout: float, mirrored: list[str], subscribes: bool) -> None:
        self.client = store.Client(addresses, timeout=timeout)
        self.mirror = self.client.mirror(*mirrored) if mirrored else None
        self.records: SimpleQueue[store.Record] = SimpleQueue()
        if subscribes:
            threading.Thread(target=self._follow, daemon=True).start()

    def _follow(self) -> None:
        for record in self.client.subscribe(after=0):
            self.records.put(record)

    def heard(self, through: int) -> list[Json]:
        entries: list[Json] = []
        while not entries or entries[-1]["order"] < through:
            record = self.records.get()
            id = record.labels.get("id", "" if "cause" in record.labels else "?")
            entries.append(
                {"order": record.order, "id": id, "effects": [seen(*each) for each in record.changes.items()]}
            )
        return entries

    def commit(self, writes: Json) -> Json:
        match writes["changes"]:
            case [{"type": "Gang", "least": least, "members": members}]:
                transaction = store.Transaction(at_least=least)
                for member in members:
                    transaction.one_of(*(write(store.Writes(), option) for option in member))
            case _:
                write(transaction := store.Transaction(), writes)
        return told(lambda: self.client.commit(transaction.label("id", writes["id"])))

    def transact(self, ranges: list[Json], at: int) -> Json:
        def body(transaction: store.Transaction) -> None:
            rows = transaction.get_all(raw(each["from"]) for each in ranges if each["oneKey"])
            rows |= {row.key: row for each in ranges if not each["oneKey"] for row in transaction.scan(range_of(each))}
            listed = [seen(key, row) | {"since": row.modified_at} for key, row in sorted(rows.items())]
            print(json.dumps({"order": transaction.order, "rows": listed}), flush=True)
            if writes := json.loads(sys.stdin.buffer.readline()).get("writes"):
                write(transaction.label("id", writes["id"]), writes)

        def on_the_past() -> store.Committed:
            body(transaction := store.Transaction(self.client.snapshot(at)))
            return store.Committed(at) if transaction.is_read_only else self.client.commit(transaction)

        return told(on_the_past if at >= 0 else lambda: self.client.transact(body, mirror=self.mirror).committed)

    def grant(self, ttl: float) -> int:
        try:
            self.lease = self.client.lease(ttl)
        except store.StoreError:
            return 0
        return self.lease.id

    def is_held(self) -> bool:
        return self.lease.is_held

    def revoke(self) -> None:
        with suppress(store.UnavailableError):
            self.lease.close()


verbs = Verbs()
for line in sys.stdin.buffer:
    request = json.loads(line)
    print(json.dumps(getattr(verbs, request.pop("verb"))(**request)), flush=True)
