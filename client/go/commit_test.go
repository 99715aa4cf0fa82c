package ordinal_test

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"example.com/ordinal"
)

func TestAnUnknownReasonLeavesADoubtThatMatchesNoOtherKind(t *testing.T) {
	client := start(t, &scripted{failures: []string{"OF_A_LATER_RELEASE", lost, "STORE_FULL"}}).connect(t)
	is(t, errorOf(client.Delete(t.Context(), "k")), ordinal.ErrOutcomeUnknown)
	equal(t, errors.Is(errorOf(client.Delete(t.Context(), "k")), ordinal.ErrStoreFull), false)
}

func TestAnOverloadedCommitIsNotSentAgainTooLateForAnOutcome(t *testing.T) {
	replica := start(t, &scripted{failures: []string{overloadedForLong}})
	err := errorOf(replica.connect(t).Delete(t.Context(), "k"))
	is(t, err, ordinal.ErrUnavailable)
	equal(t, errors.Is(err, ordinal.ErrOutcomeUnknown), false)
	equal(t, replica.numbers(), []string{"1/1/0"})
}

func TestEachOverloadGivesTheNextAttemptMoreTime(t *testing.T) {
	replica := start(t, &scripted{failures: []string{"OVERLOADED", "OVERLOADED"}})
	must(replica.connect(t, ordinal.WithTimeout(time.Hour)).Delete(t.Context(), "k"))
	replica.locked(func() { equal(t, replica.timeouts[2] > 2*patience, true) })
}

func TestACancelledCommitIsUnknownUntilTheStoreTells(t *testing.T) {
	replica := start(t, &scripted{failures: []string{hung}})
	client := replica.connect(t)
	ctx, cancel := context.WithCancel(t.Context())
	go func() { <-replica.hanging; cancel() }()
	_, err := client.Delete(ctx, "k")
	is(t, err, context.Canceled)
	var unknown *ordinal.OutcomeUnknownError
	if !errors.As(err, &unknown) {
		t.Fatalf("got %v", err)
	}
	equal(t, errorOf(client.Delete(ctx, "never sent")), context.Canceled)

	must(client.Delete(t.Context(), "k"))
	equal(t, replica.numbers(), []string{"1/1/0", "2/1/0"}) // Nothing acknowledges the doubt.
	for outcome, want := range map[string]error{
		"":                                 ordinal.ErrOutcomeUnknown,
		"outcome { session_unknown {} }":   ordinal.ErrOutcomeUnknown,
		"outcome { too_old {} }":           ordinal.ErrNotRetained,
		"outcome { committed {order: 7} }": nil,
		"outcome { refused { groups { refusal { kind: WRITE } } } }": ordinal.ErrConflict,
	} {
		replica.locked(func() { replica.outcome = outcome })
		is(t, errorOf(client.QueryOutcome(t.Context(), unknown)), want)
	}
}

func TestASessionNeverOutrunsItsOldestPendingCommit(t *testing.T) {
	replica := start(t, &scripted{failures: []string{hung}})
	client := replica.connect(t)
	var tx ordinal.Txn
	tx.Delete("k")
	client.CommitAsync(t.Context(), &tx)
	<-replica.hanging
	for range 255 {
		must(client.Commit(t.Context(), &tx))
	}
	ctx, cancel := context.WithTimeout(t.Context(), 20*time.Millisecond)
	defer cancel()
	is(t, errorOf(client.Commit(ctx, &tx)), ordinal.ErrUnavailable)
	equal(t, replica.numbers()[255:], []string{"1/256/0"})
}

func TestACommitLeavesASilentReplica(t *testing.T) {
	silent, other := start(t, &scripted{failures: slices.Repeat([]string{hung}, 100)}), start(t, new(scripted))
	client := silent.connect(t, ordinal.WithAddresses(silent.address, other.address), ordinal.WithFirstAttempt(100*time.Millisecond))
	equal(t, must(client.Delete(t.Context(), "k")).Order, 7)
}

func TestCallsCarryThePresentTokenOfAProfileAndTheAnnouncedHistory(t *testing.T) {
	replica, profile := start(t, &scripted{failures: []string{"EXPIRED"}}), filepath.Join(t.TempDir(), "a profile")
	script := "export ORDINAL_ADDRESSES='" + replica.address + "'\nexport ORDINAL_TOKEN_FILE=\"$ordinal_profile/token\"\n"
	check(errors.Join(os.Mkdir(profile, 0o700), os.WriteFile(filepath.Join(profile, "env"), []byte(script), 0o600)))
	client := must(ordinal.New(ordinal.WithProfile(profile), ordinal.WithTimeout(patience), ordinal.WithFirstAttempt(patience)))
	defer client.Close()
	for _, token := range []string{"\ufefffirst\r\n", "\xff\xfes\x00e\x00c\x00o\x00n\x00d\x00"} {
		check(os.WriteFile(filepath.Join(profile, "token"), []byte(token), 0o600))
		must(client.Delete(t.Context(), "k"))
	}
	equal(t, replica.headers[1].Get("authorization"), []string{"Bearer first"})
	equal(t, replica.headers[2].Get("authorization"), []string{"Bearer second"})
	equal(t, replica.headers[0].Get("ordinal-history"), []string{"recovered"})

	check(os.WriteFile(filepath.Join(profile, "token"), []byte("n\x00o\x00"), 0o600))
	equal(t, strings.Contains(errorOf(client.Delete(t.Context(), "k")).Error(), "save the file as UTF-8"), true)
}

func TestATokenLeavesTheMachineOnlyWithTLS(t *testing.T) {
	replica := start(t, new(scripted))
	// This address is no loopback address, but leads nowhere else if the check fails.
	client := replica.connect(t, ordinal.WithAddresses(strings.Replace(replica.address, "127.0.0.1", "0.0.0.0", 1)), ordinal.WithToken("secret"))
	is(t, errorOf(client.Get(t.Context(), "k")), ordinal.ErrDenied)
}

func TestWrongArgumentsAreRefusedBeforeAnythingIsSent(t *testing.T) {
	for _, option := range []ordinal.Option{
		ordinal.WithAddresses(), ordinal.WithAddresses("http://host:1"), ordinal.WithAddresses("host"), ordinal.WithTimeout(0),
		ordinal.WithProfile(t.TempDir()), ordinal.WithTLS(ordinal.TLSFiles{Key: "alone.pem"}), ordinal.WithName("\xff"),
	} {
		is(t, errorOf(ordinal.New(option)), ordinal.ErrInvalid)
	}
	replica := start(t, new(scripted))
	client := replica.connect(t)
	for _, build := range []func(*ordinal.Txn){
		func(tx *ordinal.Txn) { tx.Put("k", nil, ordinal.WithTTL(0)) },
		func(tx *ordinal.Txn) { tx.Put("k", nil, ordinal.WithTTL(time.Second), ordinal.WithLease(1)) },
		func(tx *ordinal.Txn) { tx.CreatePool("k", ordinal.Amounts{"cpu=1 gpu": 1}) },
		func(tx *ordinal.Txn) { tx.SetCapacity("k", "cpu", -1) },
		func(tx *ordinal.Txn) { tx.CreatePool("k", nil, ordinal.Labels{"zone": "a b"}) },
		func(tx *ordinal.Txn) { tx.LabelPool("k", ordinal.Labels{"zone": ""}) },
		func(tx *ordinal.Txn) { tx.UnlabelPool("k", "\xff") },
		func(tx *ordinal.Txn) { tx.UnlabelPool("k") },
		func(tx *ordinal.Txn) { tx.Allocate("k", nil, []ordinal.Demand{{}}) },
		func(tx *ordinal.Txn) { tx.Delete("k"); tx.AtLeast(1) },
		func(tx *ordinal.Txn) { tx.Delete("k"); tx.Label("name", "\xff") },
		func(tx *ordinal.Txn) { tx.Delete("k"); tx.Label("\xff", "value") },
		func(tx *ordinal.Txn) {},
	} {
		is(t, errorOf(commit(t, client, build)), ordinal.ErrInvalid)
	}
	is(t, errorOf(client.Mirror(t.Context(), "", ordinal.Through(3))), ordinal.ErrInvalid)
	is(t, errorOf(client.WatchPools(t.Context(), "", ordinal.WithDelay(time.Minute))), ordinal.ErrInvalid)
	is(t, errorOf(client.GrantLease(t.Context(), 10)), ordinal.ErrInvalid)
	is(t, errorOf(replica.connect(t, ordinal.WithToken("two\nlines")).Delete(t.Context(), "k")), ordinal.ErrDenied)
	equal(t, replica.numbers(), nil)
}

func TestCloseEndsEverythingAndLeavesNoGoroutine(t *testing.T) {
	before := runtime.NumGoroutine()
	ctx, client := connect(t)
	createPools(t, client, 1, "node/1")
	mirror, watch, placer := must(client.Mirror(ctx, "")), must(client.WatchPools(ctx, "")), must(client.Placer(ctx, "node/"))
	lease, subscription := must(client.GrantLease(ctx, patience)), must(client.Subscribe(ctx, "nothing/"))
	must(placer.Place(ctx, taskWhere("node/1", "task/1", 1)))
	leadership := must(client.Campaign(ctx, "leader", nil, lease))
	ended := make(chan error)
	go func() { ended <- errorOf(client.Campaign(ctx, "leader", nil, lease)) }()
	go func() { ended <- errorOf(placer.Place(ctx, task("task/2", 1), ordinal.WaitUpTo(patience))) }()
	go func() {
		for _, err := range subscription.Records(ctx) {
			ended <- err
		}
	}()
	eventually(func() bool { return placer.Pending() == 1 })

	client.Close()
	for _, err := range []error{<-ended, <-ended, <-ended, errorOf(mirror.View()), watch.WaitFor(ctx, 1), errorOf(client.Get(ctx, "k"))} {
		is(t, err, ordinal.ErrClosed)
	}
	<-lease.Lost()
	<-leadership.Lost()
	eventually(func() bool { return runtime.NumGoroutine() <= before })
	stacks := make([]byte, 1<<20)
	equal(t, strings.Contains(string(stacks[:runtime.Stack(stacks, true)]), "(*lifetime).spawn"), false)
}

func TestATransactionWhoseReadHasFailedDoesNotCommit(t *testing.T) {
	replica := start(t, new(scripted)) // It serves no reads.
	client := replica.connect(t)
	for _, read := range []func(*ordinal.Txn){
		func(tx *ordinal.Txn) { tx.Get(t.Context(), "k") },
		func(tx *ordinal.Txn) { tx.Delete("k"); tx.Get(t.Context(), "k") },
		func(tx *ordinal.Txn) {
			for range tx.Scan(t.Context(), ordinal.Range{}) {
			}
		},
	} {
		_, err := client.Transact(t.Context(), func(tx *ordinal.Txn) error { read(tx); tx.Put("k", nil); return nil })
		equal(t, verdictOf(err), "failed")
	}
	equal(t, replica.numbers(), nil)
}

func TestAServerWithoutTheCallIsTakenForAWrongPort(t *testing.T) {
	err := errorOf(start(t, new(scripted)).connect(t).Get(t.Context(), "k"))
	equal(t, strings.Contains(err.Error(), "port for clients"), true)
}

func TestTransactReturnsAnyErrorOfItsBodyAtOnce(t *testing.T) {
	client := start(t, new(scripted)).connect(t)
	for _, want := range []error{ordinal.ErrConflict, ordinal.ErrNotRetained} {
		errs := []error{want, errors.New("the body has run again")}
		is(t, errorOf(client.Transact(t.Context(), func(*ordinal.Txn) (err error) { err, errs = errs[0], errs[1:]; return })), want)
	}
}

// expiring is a context whose cancellation looks like its deadline.
type expiring struct{ context.Context }

func (e expiring) Value(any) any { return nil }

func (e expiring) Err() error {
	if e.Context.Err() != nil {
		return context.DeadlineExceeded
	}
	return nil
}

func TestADeadlineDoesNotHideWhyTheAttemptsHaveFailed(t *testing.T) {
	replica := start(t, &scripted{failures: []string{lost, hung}})
	ctx, expire := context.WithCancel(t.Context())
	go func() { <-replica.hanging; expire() }()
	says(t, errorOf(replica.connect(t).Delete(expiring{ctx}, "k")), context.DeadlineExceeded, "scripted")
}
