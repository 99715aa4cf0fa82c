package ordinal_test

import (
	"context"
	"errors"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"example.com/ordinal"
)

func TestASubscriptionResumesAndReportsAGap(t *testing.T) {
	replica := start(t, &scripted{replies: []string{"records { records { order: 3 } }", "progress { order: 5 }", lost, "snapshot_required { floor: 9 }"}})
	var orders []ordinal.OrderID
	var last error
	for record, err := range must(replica.connect(t).Subscribe(t.Context(), "k", ordinal.AfterOrder(1))).Records(t.Context()) {
		orders, last = append(orders, record.Order), err
	}
	equal(t, orders, []ordinal.OrderID{3, 0})
	is(t, last, ordinal.ErrNotRetained)
	equal(t, replica.subscribed[1].GetAfterOrder(), 5)
}

func TestAMirrorReloadsAfterAGapAndDropsAPartialState(t *testing.T) {
	replica := start(t, &scripted{replies: []string{
		"state { order: 1 rows { key: 'old' } last: true }", "snapshot_required { floor: 5 }", lost,
		"state { order: 8 rows { key: 'partial' } }", lost,
		"state { order: 9 rows { key: 'new' } last: true }",
	}})
	mirror := must(replica.connect(t).Mirror(t.Context(), ""))
	check(mirror.WaitFor(t.Context(), 9))
	equal(t, keysOf(must(mirror.View()).Scan(t.Context(), ordinal.Range{})), "new")
}

func TestAMirrorLeavesASilentReplica(t *testing.T) {
	t.Parallel()
	silent := start(t, &scripted{replies: []string{"state { order: 1 last: true }", "heartbeat {}", hung}})
	other := start(t, &scripted{replies: []string{"records { records { order: 2 } }"}})
	mirror := must(silent.connect(t, ordinal.WithAddresses(silent.address, other.address)).Mirror(t.Context(), ""))
	check(mirror.WaitFor(t.Context(), 2))
}

func TestAnOutageEndsAWait(t *testing.T) {
	t.Parallel()
	replica := start(t, &scripted{replies: append([]string{"state { order: 1 last: true }"}, slices.Repeat([]string{lost}, 1000)...)})
	mirror, err := replica.connect(t, ordinal.WithTimeout(2*time.Second)).Mirror(t.Context(), "")
	if err == nil { // On a busy machine, even the first load can take too long.
		err = mirror.WaitFor(t.Context(), 2)
	}
	is(t, err, ordinal.ErrUnavailable)
}

func TestAReplicaThatLagsDoesNotTakeAWatchBack(t *testing.T) {
	pool := "definitions { key: 'a' dimensions: 'cpu' capacities: 8 }"
	replica := start(t, &scripted{replies: []string{
		"pools { order: 5 uses: [0, 1, 5] " + pool + "}", lost, "pools { order: 4 uses: [0, 1, 4] " + pool + "}", lost,
	}})
	watch := must(replica.connect(t).WatchPools(t.Context(), ""))
	eventually(func() (isPast bool) { replica.locked(func() { isPast = len(replica.subscribed) > 2 }); return })
	view := must(watch.View())
	equal(t, view.Order(), 5)
	equal(t, view.At(0).Used("cpu"), 5)
}

func TestAStateFromBeforeARestoreEndsNoWait(t *testing.T) {
	client := start(t, &scripted{history: 2, replies: []string{"history: 1 state { order: 100 last: true }"}}).connect(t)
	mirror := must(client.Mirror(t.Context(), ""))
	ended, cancel := context.WithCancel(t.Context())
	cancel()
	is(t, mirror.WaitFor(ended, 7), nil)
	is(t, mirror.WaitFor(ended, must(client.Delete(t.Context(), "k")).Order), context.Canceled)
}

func TestALaterLoopContinuesASubscription(t *testing.T) {
	ctx, client := connect(t)
	before := must(client.Snapshot(ctx))
	must(client.Put(ctx, "a/1", []byte("x")))
	must(client.Put(ctx, "other", nil))
	must(client.Put(ctx, "b/1", nil))
	last := must(client.Delete(ctx, "a/1")).Order
	subscription := must(client.Subscribe(ctx, "a/", ordinal.AndPrefix("b/"), ordinal.After(before), ordinal.Through(last)))
	var changes []ordinal.Row
	for range 4 {
		for record, err := range subscription.Records(ctx) {
			changes = append(changes, must(record, err).Changes...)
			break
		}
	}
	equal(t, len(changes), 3)
	equal(t, []bool{changes[0].Exists(), changes[1].Exists(), changes[2].Exists()}, []bool{true, true, false})
	equal(t, subscription.Order(), last)
}

func TestTheViewsOfAMirrorNeverChange(t *testing.T) {
	ctx, client := connect(t)
	must(commit(t, client, func(tx *ordinal.Txn) { tx.Put("m/1", nil); tx.Put("outside", []byte("old")) }))
	mirror := must(client.Mirror(ctx, "m/"))
	old := must(mirror.View())
	must(commit(t, client, func(tx *ordinal.Txn) { tx.Delete("m/1"); tx.Put("m/2", nil); tx.Delete("outside") }))
	<-old.Outdated()
	equal(t, keysOf(must(mirror.View()).Scan(ctx, ordinal.Prefix("m/"))), "m/2")
	equal(t, keysOf(old.Scan(ctx, ordinal.Prefix("m/"))), "m/1")
	equal(t, string(must(old.Get(ctx, "outside")).Value), "old")
	mirror.Close()
	is(t, errorOf(mirror.View()), ordinal.ErrClosed)
}

func TestAWatchTellsWhichPoolsHaveChanged(t *testing.T) {
	ctx, client := connect(t)
	createPools(t, client, 4, "node/1", "node/2", "node/3")
	watch := must(client.WatchPools(ctx, "node/"))
	old := must(watch.View())
	check(watch.WaitFor(ctx, must(commit(t, client, func(tx *ordinal.Txn) {
		tx.Allocate("task/1", nil, []ordinal.Demand{{Amounts: cpu(3), Pools: []string{"node/1"}}})
		tx.Delete("node/3")
		tx.CreatePool("node/0", cpu(1))
	})).Order))
	now := must(watch.View())
	equal(t, slices.Collect(now.ChangedSince(old)), []string{"node/0", "node/1", "node/3"})
	equal(t, []int64{old.At(0).Free("cpu"), now.At(1).Free("cpu")}, []int64{4, 1})
}

func TestAMirrorOutlastsATokenThatIsMissingForAWhile(t *testing.T) {
	replica := start(t, &scripted{replies: []string{"state { order: 1 last: true }", lost, "records { records { order: 2 } }"}})
	var failures atomic.Int32
	client := replica.connect(t, ordinal.WithTokenSource(func() (token string, err error) {
		replica.locked(func() {
			if len(replica.subscribed) > 0 && failures.Add(1) <= 3 {
				err = errors.New("not now")
			}
		})
		return "token", err
	}))
	check(must(client.Mirror(t.Context(), "")).WaitFor(t.Context(), 2))

	failures.Store(-1000)
	is(t, errorOf(client.Mirror(t.Context(), "")), ordinal.ErrDenied)
}

func TestAppendingToAMirroredValueChangesNoOtherResult(t *testing.T) {
	replica := start(t, &scripted{replies: []string{"state { order: 1 rows { key: 'k' value: 'a' } last: true }"}})
	view := must(must(replica.connect(t).Mirror(t.Context(), "")).View())
	first, second := append(must(view.Get(t.Context(), "k")).Value, '1'), append(must(view.Get(t.Context(), "k")).Value, '2')
	equal(t, string(first)+string(second), "a1a2")
}

func TestATransactionOnAMirrorOfKeysReadsTheValues(t *testing.T) {
	ctx, client := connect(t)
	must(client.Put(ctx, "list", []byte("a")))
	must(must(client.Mirror(ctx, "list", ordinal.KeysOnly())).Transact(ctx, func(tx *ordinal.Txn) error {
		row, err := tx.Get(ctx, "list")
		tx.Put("list", append(row.Value, 'b'))
		return err
	}))
	equal(t, string(must(client.Get(ctx, "list")).Value), "ab")
}
