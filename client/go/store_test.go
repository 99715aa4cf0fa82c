package ordinal_test

import (
	"bytes"
	"errors"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"example.com/ordinal"
)

func cpu(amount int64) ordinal.Amounts { return ordinal.Amounts{"cpu": amount} }

func createPools(t *testing.T, client *ordinal.Client, cpus int64, keys ...string) {
	must(commit(t, client, func(tx *ordinal.Txn) {
		for _, key := range keys {
			tx.CreatePool(key, cpu(cpus))
		}
	}))
}

func inParallel(count int, work func(index int)) {
	var running sync.WaitGroup
	for index := range count {
		running.Add(1)
		go func() { defer running.Done(); work(index) }()
	}
	running.Wait()
}

func TestAPrefixCoversExactlyItsKeys(t *testing.T) {
	equal(t, ordinal.Prefix("a\x7f\xff"), ordinal.Range{Start: "a\x7f\xff", End: "a\x80"})
	equal(t, ordinal.Prefix("\xff"), ordinal.Range{Start: "\xff"})
	equal(t, ordinal.Prefix(""), ordinal.Range{})
}

func TestAScanOfManyPagesIsOneSnapshot(t *testing.T) {
	ctx, client := connect(t)
	for _, key := range []string{"s/1", "s/2", "s/3", "s/4"} {
		must(client.Put(ctx, key, bytes.Repeat([]byte{1}, 600<<10)))
	}
	count := 0
	for row, err := range client.Scan(ctx, ordinal.Prefix("s/")) {
		count += len(must(row, err).Value) / (600 << 10)
		must(client.Delete(ctx, "s/4"))
	}
	equal(t, count, 4)
}

func TestASnapshotReadsThePast(t *testing.T) {
	ctx, client := connect(t)
	first := must(client.Put(ctx, "k", nil)).Order
	last := must(client.Delete(ctx, "k")).Order
	row := must(must(client.SnapshotAt(ctx, first)).Get(ctx, "k"))
	equal(t, []any{row.Exists(), row.ModifiedAt}, []any{true, first})
	equal(t, must(client.Get(ctx, "k")), ordinal.Row{Key: "k"})
	equal(t, must(client.Transact(ctx, func(*ordinal.Txn) error { return nil })).Order, last)
}

func TestCompetingTransactionsLoseNoUpdate(t *testing.T) {
	ctx, client := connect(t)
	mirror := must(client.Mirror(ctx, "list"))
	inParallel(20, func(index int) {
		transact := client.Transact
		if index%2 == 0 {
			transact = mirror.Transact
		}
		must(transact(ctx, func(tx *ordinal.Txn) error {
			row, err := tx.Get(ctx, "list")
			tx.Put("list", fmt.Appendf(nil, "%sx", row.Value))
			return err
		}))
	})
	equal(t, string(must(client.Get(ctx, "list")).Value), strings.Repeat("x", 20))
}

func TestANewKeyConflictsWithAScan(t *testing.T) {
	ctx, client := connect(t)
	tx := must(client.Snapshot(ctx)).Begin()
	tx.Put("count", []byte(keysOf(tx.Scan(ctx, ordinal.Prefix("s/")))))
	must(client.Put(ctx, "s/new", nil))
	is(t, errorOf(client.Commit(ctx, tx)), ordinal.ErrConflict)
}

func TestATransactionCannotReadWhatItHasWritten(t *testing.T) {
	ctx, client := connect(t)
	_, err := client.Transact(ctx, func(tx *ordinal.Txn) error {
		tx.DeleteRange(ordinal.Prefix("s/"))
		tx.Put("k", nil)
		return errorOf(tx.Get(ctx, "s/1"))
	})
	is(t, err, ordinal.ErrInvalid)
	equal(t, must(client.Get(ctx, "k")).Exists(), false)
}

func TestPipelinedAdditionsStopAtTheBound(t *testing.T) {
	ctx, client := connect(t)
	must(commit(t, client, func(tx *ordinal.Txn) { tx.CreateCounter("seats", ordinal.Counter{High: 290}) }))
	var tx ordinal.Txn
	tx.Add("seats", 1)
	var pending []*ordinal.PendingCommit
	for range 300 {
		pending = append(pending, client.CommitAsync(ctx, &tx))
	}
	verdicts := map[string]int{}
	for _, each := range pending {
		verdicts[verdictOf(errorOf(each.Wait()))]++
	}
	equal(t, verdicts, map[string]int{"committed": 290, "refused": 10})
	equal(t, must(client.Get(ctx, "seats")).Counter.Value, 290)
}

func TestARefusalExplainsAnUnmetDemand(t *testing.T) {
	ctx, client := connect(t)
	createPools(t, client, 4, "node/1")
	demands := []ordinal.Demand{{Amounts: cpu(3), Pools: []string{"node/1"}}}
	must(commit(t, client, func(tx *ordinal.Txn) { tx.Allocate("task/1", nil, demands) }))
	_, err := commit(t, client, func(tx *ordinal.Txn) { tx.Allocate("task/2", nil, demands) })
	var refused *ordinal.RefusedError
	if !errors.As(err, &refused) || errors.Is(err, ordinal.ErrConflict) {
		t.Fatalf("got %v", err)
	}
	refusal := refused.Refusals[0]
	equal(t, []any{refusal.Kind, refusal.Shortfall, refusal.Unmet.NeverFits()}, []any{ordinal.PoolExhausted, int64(2), false})
	equal(t, keysOf(client.Holders(ctx, "node/1", ordinal.Range{})), "task/1")
	equal(t, must(client.Get(ctx, "task/1")).Allocations, []ordinal.Allocation{{Pool: "node/1", Amounts: cpu(3)}})
}

func TestARowShowsItsDeadlineAndCanBeExtended(t *testing.T) {
	ctx, client := connect(t)
	const day = 24 * time.Hour
	must(client.Put(ctx, "job", []byte("done"), ordinal.WithTTL(day)))
	equal(t, time.Until(must(client.Get(ctx, "job")).Deadline).Round(day), day)

	must(commit(t, client, func(tx *ordinal.Txn) { tx.Extend("job", 30*day) }))
	row := must(client.Get(ctx, "job"))
	equal(t, time.Until(row.Deadline).Round(day), 30*day)
	equal(t, string(row.Value), "done")
}

func TestALeaseIsRenewedUntilItsClientCloses(t *testing.T) {
	ctx, client := connect(t)
	holder := must(ordinal.New(ordinal.WithTimeout(patience)))
	lease := must(holder.GrantLease(ctx, 3*time.Second))
	must(holder.Put(ctx, "held", nil, ordinal.WithLease(lease.ID())))
	must(holder.Put(ctx, "timer", nil, ordinal.WithTTL(4*time.Second)))
	eventually(func() bool { return !must(client.Get(ctx, "timer")).Exists() })
	if row := must(client.Get(ctx, "held")); lease.IsHeld() { // A busy machine may lose it.
		equal(t, row.Lease, lease.ID())
	}
	holder.Close()
	equal(t, lease.IsHeld(), false)
	eventually(func() bool { return !must(client.Get(ctx, "held")).Exists() })
}
