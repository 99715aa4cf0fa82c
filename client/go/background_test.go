package ordinal_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"example.com/ordinal"
	pb "example.com/ordinal/internal/storepb"
)

func TestALeaseOutlastsATokenThatIsMissingForAWhile(t *testing.T) {
	replica := startStage(t)
	var missing atomic.Int32
	client := replica.connect(t, frequentRenewals, ordinal.WithMembersPause(patience), ordinal.WithTokenSource(func() (string, error) {
		if missing.Add(-1) >= 0 {
			return "", errors.New("not now")
		}
		return "token", nil
	}))
	lease, isRenewed := must(client.GrantLease(t.Context(), time.Hour)), false
	replica.locked(func() {
		missing.Store(3)
		replica.onKeepAlive = func([]uint64) ([]uint64, string) { isRenewed = missing.Load() < 0; return nil, "" }
	})
	replica.await(func() bool { return isRenewed })
	equal(t, lease.IsHeld(), true)
}

func TestARevocationWaitsNoLongerThanItsLeaseLasts(t *testing.T) {
	t.Parallel()
	replica := startStage(t)
	lease := must(replica.connect(t).GrantLease(t.Context(), 300*time.Millisecond))
	check(lease.Revoke(t.Context()))
	replica.awaitRevocation(lease)
}

func TestALateGrantWhoseCallerGivesUpIsRevoked(t *testing.T) {
	t.Parallel()
	replica := startStage(t)
	ctx, cancel := context.WithCancel(t.Context())
	replica.locked(func() {
		replica.onKeepAlive = func([]uint64) ([]uint64, string) { cancel(); return nil, hung }
		replica.onRevoke = func() string { return "" }
	})
	is(t, errorOf(replica.connect(t, ordinal.WithLateGrants()).GrantLease(ctx, time.Hour)), context.Canceled)
	replica.await(func() bool { return len(replica.revoked) == 1 })
}

func TestClosingAClientLetsItRevokeALostLease(t *testing.T) {
	t.Parallel()
	replica, replies := startStage(t), []string{lost, lost}
	replica.locked(func() {
		replica.onKeepAlive = func(ids []uint64) ([]uint64, string) { return ids, "" }
		replica.onRevoke = func() string { return pop(&replies) }
	})
	client := replica.connect(t, frequentRenewals, ordinal.WithRevokeGrace(patience))
	lease := must(client.GrantLease(t.Context(), time.Hour))
	<-lease.Lost()
	check(lease.Revoke(t.Context()))
	check(client.Close())
	replica.locked(func() { equal(t, len(replica.revoked), 3) })
}

func TestAChangeOfItsKeyWakesACandidate(t *testing.T) {
	t.Parallel()
	replica, replies := startStage(t), []string{"GUARD"}
	replica.locked(func() {
		replica.onWrite = func(*pb.Transaction) string { return pop(&replies) }
		replica.records = "records { order: 2 effects { key: 'leader' } }"
	})
	client := replica.connect(t, ordinal.WithCampaignPause(24*time.Hour))
	leadership := must(client.Campaign(t.Context(), "leader", nil, must(client.GrantLease(t.Context(), time.Hour))))
	equal(t, leadership.Token(), 7)
}

func TestAShortLeaseIsRenewedBesideALongOne(t *testing.T) {
	t.Parallel()
	replica := startStage(t)
	client := replica.connect(t, frequentRenewals)
	var renewed []uint64
	replica.locked(func() { replica.onKeepAlive = func(ids []uint64) ([]uint64, string) { renewed = ids; return nil, "" } })
	must(client.GrantLease(t.Context(), 24*365*time.Hour))
	short := must(client.GrantLease(t.Context(), time.Hour))
	replica.await(func() bool { return renewed != nil })
	replica.locked(func() { equal(t, renewed, []uint64{uint64(short.ID())}) })
}

func TestAWinForWhichNobodyWaitsIsGivenBack(t *testing.T) {
	replica := startStage(t)
	client := replica.connect(t)
	ctx, cancel := context.WithCancel(t.Context())
	returned, last := make(chan struct{}), ""
	replica.locked(func() {
		replica.onWrite = func(txn *pb.Transaction) string {
			cancel()
			<-returned
			last = describe(txn)
			return ""
		}
	})
	is(t, errorOf(client.Campaign(ctx, "leader", nil, must(client.GrantLease(t.Context(), time.Hour)))), context.Canceled)
	close(returned)
	replica.await(func() bool { return strings.Contains(last, "delete leader") })
}

func TestAResignationGoesOnInTheBackground(t *testing.T) {
	t.Parallel()
	replica, replies := startStage(t), []string{"", "STORE_FULL", ""}
	replica.locked(func() {
		replica.onWrite = func(*pb.Transaction) string { return pop(&replies) }
	})
	client := replica.connect(t)
	leadership := must(client.Campaign(t.Context(), "leader", nil, must(client.GrantLease(t.Context(), time.Hour))))
	is(t, leadership.Resign(t.Context()), ordinal.ErrStoreFull)
	replica.await(func() bool { return len(replies) == 0 })
}

func TestALostLeaseEndsItsCampaignAndItsLeadershipOnAStalledStore(t *testing.T) {
	t.Parallel()
	replica := startStage(t)
	client := replica.connect(t, frequentRenewals)
	lease := must(client.GrantLease(t.Context(), time.Hour))
	leadership := must(client.Campaign(t.Context(), "leader", nil, lease))
	replica.locked(func() {
		replica.onWrite = func(*pb.Transaction) string {
			replica.onKeepAlive = func(ids []uint64) ([]uint64, string) { return ids, "" }
			return hung
		}
	})
	is(t, errorOf(client.Campaign(t.Context(), "other", nil, lease)), ordinal.ErrLeaseLost)
	<-leadership.Lost()
	check(leadership.Resign(t.Context()))
}

func TestCandidatesLeadOneAfterTheOther(t *testing.T) {
	ctx, client := connect(t)
	var leaders atomic.Int32
	inParallel(4, func(int) {
		leadership := must(client.Campaign(ctx, "leader", []byte("same"), must(client.GrantLease(ctx, patience))))
		equal(t, leaders.Add(1), 1)
		equal(t, must(client.Get(ctx, "leader")).ModifiedAt, leadership.Token())
		leaders.Add(-1)
		check(leadership.Resign(ctx))
	})
	equal(t, keysOf(client.Scan(ctx, ordinal.Range{Start: "a", End: "{"})), "")
}

func TestADeposedLeaderAmongManyIsFencedAndLeavesItsSuccessorAlone(t *testing.T) {
	ctx, client := connect(t)
	lease := must(client.GrantLease(ctx, patience))
	leaderships := make([]*ordinal.Leadership, 101)
	inParallel(100, func(index int) {
		leaderships[index] = must(client.Campaign(ctx, fmt.Sprint("shard/", index), nil, lease))
	})
	deposed := must(client.Campaign(ctx, "leader", []byte("same"), lease))
	must(client.Delete(ctx, "leader"))
	leaderships[100] = must(client.Campaign(ctx, "leader", []byte("same"), lease))
	is(t, errorOf(commit(t, client, func(tx *ordinal.Txn) { tx.RequireLeadership(deposed); tx.Put("k", nil) })), ordinal.ErrRefused)
	<-deposed.Lost()
	check(deposed.Resign(ctx))
	for _, each := range leaderships {
		equal(t, each.IsHeld(), true)
	}
	must(commit(t, client, func(tx *ordinal.Txn) { tx.RequireLeadership(leaderships[100]); tx.Put("k", nil) }))
}
