"""What a placement service asks of resource pools, against a real store."""

import pytest

from ordinal.store import Allocation, Client, Demand, Pool, Range, Refusal, RefusedError, Row, Transaction, UnmetDemand

pytestmark = pytest.mark.store

PATIENCE = 300


def create(client: Client, **cpus: int) -> None:
    for name, amount in cpus.items():
        client.commit(Transaction().create_pool(f"t/{name}", {"cpu": amount, "gpu": 0}))


def cpu(amount: int, *pools: str) -> Demand:
    return Demand({"cpu": amount}, [f"t/{name}" for name in pools])


def row(client: Client, key: str) -> Row:
    found = client.get(key)
    assert found
    return found


def refusal(client: Client, transaction: Transaction) -> Refusal:
    with pytest.raises(RefusedError) as refused:
        client.commit(transaction)
    [only] = refused.value.refusals
    assert only.text in str(refused.value)
    return only


def test_a_row_stays_on_its_lease_when_it_is_moved_or_updated(client: Client) -> None:
    create(client, n1=8, n2=8)
    with client.lease(PATIENCE) as lease, client.mirror("t/", keys_only=True) as mirror:
        client.commit(Transaction().allocate("t/task", "spec", cpu(6, "n1"), lease=lease))
        client.transact(lambda transaction: transaction.reallocate("t/task", cpu(6, "n2")))
        assert row(client, "t/task").text == "spec"
        mirror.wait_for(client.commit(Transaction().update("t/task", "running")).order)
        task = row(client, "t/task")
        assert (task.text, task.lease, task.allocations) == ("running", lease.id, (Allocation(b"t/n2", {"cpu": 6}),))
        assert [each.lease for each in mirror.view().scan("t/")] == [None, None, lease.id]
    assert [each.pool.used["cpu"] for each in client.scan("t/")] == [0, 0]
    assert refusal(client, Transaction().update("t/task", "late")).kind == "GUARD"
    assert refusal(client, Transaction().reallocate("t/task")).kind == "GUARD"


def test_lost_capacity_is_not_given_away_again(client: Client) -> None:
    gpu = Demand({"gpu": 1}, ["t/node"])
    client.commit(Transaction().create_pool("t/node", {"cpu": 64, "gpu": 4}))
    for n in range(4):
        client.commit(Transaction().allocate(f"t/task{n}", "", gpu))
    client.commit(Transaction().set_capacity("t/node", "gpu", 2))
    client.delete("t/task3")
    assert refusal(client, Transaction().allocate("t/new", "", gpu)) == Refusal("POOL_EXHAUSTED", b"t/node", 2, "gpu")
    client.commit(Transaction().allocate("t/new", "", cpu(1, "node")).close_pool("t/node"))
    done = client.commit(Transaction().allocate("t/found", "", Demand({"disk": 5}, ["t/node"]).forced()))

    expected = Pool({"cpu": 64, "disk": 0, "gpu": 2}, {"cpu": 1, "disk": 5, "gpu": 3}, 5, is_closed=True)
    with client.watch_pools("t/") as watch:
        watch.wait_for(done.order)
        for pool in row(client, "t/node").pool, watch.view().pools[b"t/node"]:
            assert pool == expected and pool.is_overcommitted
            assert pool.free["gpu"] == pool.free["other"] == pool.used["other"] == pool.capacity["other"] == 0


def test_a_task_takes_a_machine_two_gpus_and_two_quotas(client: Client) -> None:
    create(client, node=64, team=64, department=64)
    gpus = [f"t/node/gpu{n}".encode() for n in range(8)]
    for each in gpus:
        client.commit(Transaction().create_pool(each, {"milli": 1000}))
    shared = [cpu(4, "node"), cpu(4, "team"), cpu(4, "department")]
    whole = Transaction().allocate("t/a", "", *shared, *[Demand({"milli": 1000}, gpus)] * 2)
    halves = Transaction().allocate("t/b", "", *shared, Demand({"milli": 500}, gpus).distinct(2))
    assert client.commit(whole).placements[b"t/a"][3:] == gpus[:2]
    assert client.commit(halves).placements[b"t/b"][3:] == gpus[2:4]
    with pytest.raises(ValueError, match="give 1 to 8"):
        Demand({"milli": 1}, gpus).distinct(0)


def test_a_refusal_names_the_row_and_counts_the_candidates(client: Client) -> None:
    create(client, full=4, small=4, large=8)
    client.commit(Transaction().allocate("t/old", "", cpu(3, "full")))
    why = refusal(client, Transaction().allocate("t/task", "", cpu(1, "small"), cpu(2, "gone", "full")))
    assert (why.kind, why.key, why.present) == ("POOL_EXHAUSTED", b"t/full", 1)
    assert why.unmet_demand == UnmetDemand(b"t/task", 1, 0, exhausted=1, closed=0, missing=1, taken=0)

    gang = Transaction().allocate("t/a", "", cpu(4, "large", "small")).allocate("t/b", "", cpu(8, "large", "small"))
    why = refusal(client, gang)
    assert why.unmet_demand == UnmetDemand(b"t/b", 0, 0, exhausted=2, closed=0, missing=0, taken=4)
    assert "t/b" in why.text
    assert refusal(client, Transaction().delete("t/full")).holders == (b"t/old",)


def test_holders_are_listed_across_pages_and_deleted(client: Client) -> None:
    create(client, dead=8, live=8)
    tasks = [f"t/task/{n}".encode() for n in range(4)]
    for task, node in zip(tasks, ["dead", "dead", "dead", "live"], strict=True):
        client.commit(Transaction().allocate(task, "x" * 600_000, cpu(1, node)))
    assert [each.key for each in client.holders("t/dead", "t/task/")] == tasks[:3]

    clearing = Transaction(client.snapshot()).delete_holders("t/dead", "t/task/").delete("t/dead")
    assert clearing.get(tasks[3])
    with pytest.raises(ValueError, match="has written"):
        clearing.get(tasks[0])
    with pytest.raises(ValueError, match="has written"):
        list(clearing.scan("t/task/"))
    client.commit(clearing)
    assert [each.key for each in client.scan("t/")] == [b"t/live", tasks[3]]


def test_a_task_that_is_placed_again_leaves_a_closed_machine_and_a_failed_gpu(client: Client) -> None:
    create(client, n1=8, n2=8, gpu0=1, gpu1=1)
    placement = Transaction().allocate("t/task", "", cpu(4, "n1", "n2"), cpu(1, "gpu0", "gpu1"))
    client.commit(placement)
    client.commit(Transaction().close_pool("t/n1").set_capacity("t/gpu0", "cpu", 0))
    assert client.commit(placement).placements[b"t/task"] == [b"t/n2", b"t/gpu1"]


@pytest.mark.parametrize("machines", ["t/node", Range(b"t/n", b"t/o")])
def test_a_move_keeps_the_quota(client: Client, machines: str | Range) -> None:
    create(client, node1=8, node2=8, quota=4)
    client.commit(Transaction().allocate("t/task", "", cpu(4, "node1"), cpu(4, "quota")))
    client.commit(Transaction().reallocate("t/task", cpu(4, "node2"), replacing=machines))
    assert [each.pool for each in row(client, "t/task").allocations] == [b"t/node2", b"t/quota"]
    assert [row(client, f"t/{name}").pool.used["cpu"] for name in ("node1", "node2", "quota")] == [0, 4, 4]


def test_a_migration_takes_over_its_share_of_a_drained_machine(client: Client) -> None:
    create(client, source=8, target=8)
    client.commit(Transaction().allocate("t/guest", "", cpu(8, "source")))
    client.commit(Transaction().close_pool("t/source"))
    client.commit(Transaction().allocate("t/guest", "", cpu(8, "target")).allocate("t/migration", "", cpu(8, "source")))


def test_rows_and_watches_show_reservations_and_names(client: Client) -> None:
    create(client, node=8, small=1)
    name = Demand.exclusive(["t/port"])
    with client.watch_pools("t/") as watch:

        def pool(key: str) -> Pool:
            watch.wait_for(client.snapshot().order)
            assert watch.view().pools[key.encode()] == row(client, key).pool
            return row(client, key).pool

        client.commit(Transaction().allocate("t/old", "", cpu(6, "node")))
        client.commit(Transaction().allocate("t/next", "", cpu(8, "node").reserving(), name, ttl=PATIENCE))
        assert [each.kind for each in row(client, "t/next").allocations] == ["RESERVATION", "NAME"]
        node = pool("t/node")
        assert (node.capacity["cpu"], node.used["cpu"], node.reserved) == (8, 14, {"cpu": 8})
        assert node.is_reserved and not (node.is_reservation_free or node.is_overcommitted or node.is_name)
        assert pool("t/port").is_name
        assert refusal(client, Transaction().allocate("t/late", "", name)).key == b"t/port"
        unmet = refusal(client, Transaction().allocate("t/late", "", cpu(2, "node", "small"))).unmet_demand
        assert unmet and not unmet.never_fits
        assert (unmet.exhausted, unmet.too_small, unmet.reserved, unmet.needed, unmet.capacity) == (2, 1, 1, 2, 8)

        client.delete("t/old")
        assert pool("t/node").is_reservation_free
        client.commit(Transaction().allocate("t/next", "", cpu(8, "node")))
        assert not pool("t/node").is_reserved and client.get("t/port") is None


def test_a_demand_has_one_kind() -> None:
    with pytest.raises(ValueError, match="only one of"):
        cpu(1, "node").forced().reserving()
    with pytest.raises(ValueError, match="no amounts"):
        cpu(0, "node").reserving()


def test_every_refusal_is_explained_by_the_store(client: Client) -> None:
    assert refusal(client, Transaction().require_exists("t/none").delete("t/other")).text


def test_a_candidate_cannot_be_read_after_an_allocation(client: Client) -> None:
    create(client, a=4, b=4)
    with pytest.raises(ValueError, match="has written"):
        client.transact(lambda transaction: transaction.allocate("t/task", "", cpu(1, "a", "b")).get("t/b"))


def test_rows_and_watches_have_the_labels_of_a_pool(client: Client) -> None:
    with client.watch_pools("t/") as watch:
        for change, labels in [
            (Transaction().create_pool("t/n1", {"cpu": 8}, labels={"zone": "a"}), {"zone": "a"}),
            (Transaction().label_pool("t/n1", {"zone": "b", "reserved": "7"}), {"zone": "b", "reserved": "7"}),
            (Transaction().unlabel_pool("t/n1", "reserved").label_pool("t/n1", {"zone": "closed"}), {"zone": "closed"}),
        ]:
            watch.wait_for(client.commit(change).order)
            expected = Pool({"cpu": 8}, {"cpu": 0}, 0, False, labels=labels)
            assert row(client, "t/n1").pool == watch.view().pools[b"t/n1"] == expected
    with pytest.raises(ValueError, match="1 to 63"):
        Transaction().label_pool("t/n1", {"zone": ""})
    with pytest.raises(ValueError, match="read it first"):
        Transaction(client.snapshot()).label_pool("t/n1", {"zone": "c"}).get("t/n1")


def test_labelling_a_pool_does_not_conflict_with_its_allocations(client: Client) -> None:
    create(client, n1=8)
    labelling = Transaction(client.snapshot())
    labelling.get("t/other")
    client.commit(Transaction().allocate("t/task", "", cpu(1, "n1")))
    client.commit(labelling.label_pool("t/n1", {"zone": "a"}))
    assert row(client, "t/n1").pool.labels == {"zone": "a"}
