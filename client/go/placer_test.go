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
)

func task(key string, cpus int64) ordinal.Task { return ordinal.Task{Key: key, Size: cpu(cpus)} }

func taskOn(machine, key string, cpus int64) ordinal.Task {
	return ordinal.Task{Key: key, Size: cpu(cpus), Where: func(each string) bool { return each == machine }}
}

func says(t *testing.T, err, want error, text string) {
	t.Helper()
	if !errors.Is(err, want) || !strings.Contains(err.Error(), text) {
		t.Errorf("got the error %v, want %v with %q", err, want, text)
	}
}

// placerOn returns a placer for machines with four CPUs each.
func placerOn(t *testing.T, machines ...string) (context.Context, *ordinal.Client, *ordinal.Placer) {
	ctx, client := connect(t)
	createPools(t, client, 4, machines...)
	placer := must(client.Placer(ctx, "node/"))
	t.Cleanup(func() { placer.Close() })
	return ctx, client, placer
}

func inBackground(place func() (ordinal.Placement, error)) <-chan error {
	ended := make(chan error, 1)
	go func() { ended <- errorOf(place()) }()
	return ended
}

func TestAPlacerSaysWhyItHasNotPlaced(t *testing.T) {
	ctx, client, placer := placerOn(t, "node/1")
	must(placer.Place(ctx, task("task/1", 3)))
	guarded := task("task/2", 1)
	guarded.Writes = new(ordinal.Writes)
	guarded.Writes.RequireExists("queue/2")
	is(t, errorOf(placer.Place(ctx, guarded)), ordinal.ErrRefused)
	is(t, errorOf(placer.Place(ctx, task("task/1", 1))), ordinal.ErrExists)
	is(t, errorOf(placer.Place(ctx, task("task/1", 3))), ordinal.ErrExists)
	is(t, errorOf(placer.Place(ctx, task("task/2", 2))), ordinal.ErrNoCapacity)
	is(t, errorOf(placer.Place(ctx, task("task/2", 2), ordinal.WaitUpTo(time.Millisecond))), ordinal.ErrNoCapacity)
	is(t, errorOf(placer.Place(ctx, task("task/2", 5), ordinal.WaitUpTo(patience))), ordinal.ErrNeverFits)
	is(t, errorOf(placer.PlaceGang(ctx, []ordinal.Task{task("task/2", 1), task("task/3", 1)})), ordinal.ErrNoCapacity)
	is(t, errorOf(placer.Place(ctx, task("task/2", 1), ordinal.ReserveUnder("reservation/"))), ordinal.ErrInvalid)
	equal(t, keysOf(client.Scan(ctx, ordinal.Prefix("task/"))), "task/1")
}

func TestAnErrorNamesTheBottleneck(t *testing.T) {
	ctx, client, placer := placerOn(t, "node/1", "node/2")
	createPools(t, client, 6, "quota")
	must(commit(t, client, func(tx *ordinal.Txn) { tx.ClosePool("node/1") }))
	charge := ordinal.Demand{Amounts: cpu(4), Pools: []string{"quota"}}
	rack := ordinal.Demand{Kind: ordinal.Exclusive, Pools: []string{"rack"}}
	pair := func(each ordinal.Task) []ordinal.Task {
		first, second := each, each
		first.Key, second.Key = "task/1", "task/2"
		return []ordinal.Task{first, second}
	}
	names := func(machine string) []ordinal.Demand {
		return []ordinal.Demand{{Kind: ordinal.Exclusive, Pools: []string{"port/" + machine}}, rack}
	}
	noNames := func(string) []ordinal.Demand { return []ordinal.Demand{{Kind: ordinal.Exclusive}} }
	for text, tasks := range map[string][]ordinal.Task{
		"the demands on quota exceed its capacity of 6 cpu":  pair(ordinal.Task{Size: cpu(1), Also: []ordinal.Demand{charge}}),
		"2 different names are needed":                       pair(ordinal.Task{Size: cpu(1), Also: []ordinal.Demand{rack}}),
		"the demands list only 1, such as rack":              pair(ordinal.Task{Size: cpu(1), OnMachine: names}),
		"the demands list none":                              pair(ordinal.Task{Size: cpu(1), OnMachine: noNames}),
		"3 tasks need at least cpu=3 each":                   {task("task/1", 4), task("task/2", 3), task("task/3", 3)},
		"the eligible machines (1 of 2) have capacity for 0": {taskOn("node/2", "task/1", 5)},
		"task/1 needs a place, but":                          {taskOn("node/3", "task/1", 0)},
		"no machine has any cpus":                            {{Key: "task/1", Size: ordinal.Amounts{"cpus": 1}}},
	} {
		err := errorOf(placer.PlaceGang(ctx, tasks, ordinal.WaitUpTo(patience)))
		says(t, err, ordinal.ErrNeverFits, text)
	}
	err := errorOf(placer.Place(ctx, taskOn("node/1", "task/1", 1)))
	says(t, err, ordinal.ErrNoCapacity, "(machines: 2, closed: 1, reserved: 0)")
	says(t, errorOf(placer.Place(ctx, taskOn("node/1", "task/1", 0))), ordinal.ErrNoCapacity, "no machine has a place free")
	elsewhere := must(client.Placer(ctx, "host/"))
	says(t, errorOf(elsewhere.Place(ctx, task("task/1", 1))), ordinal.ErrNeverFits, "prefixes have no pool")
}

func TestWritesCommitWithThePlacement(t *testing.T) {
	ctx, client, placer := placerOn(t, "node/1")
	must(client.Put(ctx, "queue/1", nil))
	queued := task("task/1", 5)
	queued.Writes = new(ordinal.Writes)
	queued.Writes.Delete("queue/1")
	is(t, errorOf(placer.Place(ctx, queued)), ordinal.ErrNeverFits)
	equal(t, must(client.Get(ctx, "queue/1")).Exists(), true)
	queued.Size = cpu(1)
	must(placer.Place(ctx, queued))
	equal(t, must(client.Get(ctx, "queue/1")).Exists(), false)
}

func TestEachOfManyRefusedCallsGetsItsAnswerFromOneAttempt(t *testing.T) {
	ctx, _, placer := placerOn(t, "node/1")
	for _, count := range []int{16, 17, 128} {
		// The first call holds up the placer until all the others have arrived, so that these share a round.
		holding := make(chan struct{})
		holder := task(fmt.Sprint("task/holder-", count), 0)
		holder.Where = func(string) bool {
			close(holding)
			eventually(func() bool { return placer.Pending() > count })
			return true
		}
		held := inBackground(func() (ordinal.Placement, error) { return placer.Place(ctx, holder) })
		<-holding
		var attempts atomic.Int32
		inParallel(count, func(index int) {
			doomed, job := task(fmt.Sprint("task/", index), 0), fmt.Sprintf("job/%d.", index)
			doomed.ValueOn = func(string) []byte { attempts.Add(1); return nil }
			doomed.Writes = new(ordinal.Writes)
			doomed.Writes.RequireExists(job)
			says(t, errorOf(placer.Place(ctx, doomed)), ordinal.ErrRefused, job)
		})
		is(t, <-held, nil)
		equal(t, int(attempts.Load()), count)
	}
}

func TestAGangIsPackedTightlyIfItsRanksFindNoPlace(t *testing.T) {
	ctx, client, placer := placerOn(t, "node/small")
	createPools(t, client, 6, "node/large")
	spread := task("task/1", 4)
	spread.Rank = func(machine ordinal.Pool) float64 { return -float64(machine.Free("cpu")) }
	equal(t, must(placer.PlaceGang(ctx, []ordinal.Task{spread, task("task/2", 3), task("task/3", 3)})).Machine, "node/small")
}

func TestAGangCombinesAReservedMachineWithOneThatBecomesFree(t *testing.T) {
	ctx, client, placer := placerOn(t, "node/1", "node/2", "node/3")
	must(placer.PlaceGang(ctx, []ordinal.Task{taskOn("node/1", "task/a", 2), taskOn("node/2", "task/b", 2), taskOn("node/3", "task/c", 3)}))
	gang := inBackground(func() (ordinal.Placement, error) {
		tasks := []ordinal.Task{task("task/1", 4), task("task/2", 4)}
		return placer.PlaceGang(ctx, tasks, ordinal.WaitUpTo(patience), ordinal.ReserveUnder("reservation/"))
	})
	eventually(func() bool { return must(client.Get(ctx, "node/1")).Pool.IsReserved() })
	must(client.Delete(ctx, "task/a"))
	must(client.Delete(ctx, "task/c"))
	is(t, <-gang, nil)
	equal(t, must(client.Get(ctx, "node/2")).Pool.String(), "cpu=2/4 allocations=1")
	equal(t, keysOf(client.Scan(ctx, ordinal.Prefix("reservation/"))), "")
}

func TestAnEndedLeaseInAGuardRefusesAReservation(t *testing.T) {
	ctx, client, placer := placerOn(t, "node/1")
	must(placer.Place(ctx, task("task/1", 4)))
	lease := must(client.GrantLease(ctx, patience))
	check(lease.Revoke(ctx))
	fenced := task("task/2", 4)
	fenced.Writes = new(ordinal.Writes)
	fenced.Writes.RequireLease(lease.ID())
	is(t, errorOf(placer.Place(ctx, fenced, ordinal.WaitUpTo(patience), ordinal.ReserveUnder("reservation/"))), ordinal.ErrRefused)
}

func TestAMoveRefusesCandidatesOutsideItsRange(t *testing.T) {
	ctx, client, placer := placerOn(t, "node/1")
	must(placer.Place(ctx, task("task/1", 1)))
	_, err := commit(t, client, func(tx *ordinal.Txn) {
		tx.ReallocateIn("task/1", ordinal.Prefix("host/"), []ordinal.Demand{{Amounts: cpu(1), Pools: []string{"node/1"}}})
	})
	is(t, err, ordinal.ErrInvalid)
}

func TestRankAndWhereChooseTheMachine(t *testing.T) {
	ctx, _, placer := placerOn(t, "node/1", "node/2", "node/3")
	pinned, packed := taskOn("node/2", "task/1", 1), task("task/2", 1)
	packed.Rank = func(machine ordinal.Pool) float64 { return float64(machine.Free("cpu")) }
	equal(t, must(placer.Place(ctx, pinned)).Machine, "node/2")
	equal(t, must(placer.Place(ctx, packed)).Machine, "node/2")
}

func TestNamesAndQuotasLimitAPlacement(t *testing.T) {
	ctx, client, placer := placerOn(t, "node/1", "node/2")
	createPools(t, client, 3, "quota")
	var placed atomic.Int32
	inParallel(4, func(index int) {
		web := task(fmt.Sprint("task/", index), 1)
		web.Also = []ordinal.Demand{{Amounts: cpu(1), Pools: []string{"quota"}}}
		web.OnMachine = func(machine string) []ordinal.Demand {
			return []ordinal.Demand{{Kind: ordinal.Exclusive, Pools: []string{"port/" + machine + "/80"}}}
		}
		if placement, err := placer.Place(ctx, web); err != nil {
			is(t, err, ordinal.ErrNoCapacity)
		} else {
			placed.Add(1)
			equal(t, placement.Pools[web.Key], []string{placement.Machine, "quota", "port/" + placement.Machine + "/80"})
		}
	})
	equal(t, placed.Load(), 2)
}

func TestAnInvalidCallDoesNotFailItsBatch(t *testing.T) {
	ctx, _, placer := placerOn(t, "node/1", "node/2")
	inParallel(8, func(index int) {
		each, want := task(fmt.Sprint("task/", index), 1), error(nil)
		if index == 3 {
			each.Key, want = strings.Repeat("k", 100_000), ordinal.ErrInvalid
		}
		is(t, errorOf(placer.Place(ctx, each)), want)
	})
}

func TestAReservationCannotBeOvertaken(t *testing.T) {
	ctx, client, placer := placerOn(t, "node/1")
	must(placer.Place(ctx, task("task/small", 1)))
	large := inBackground(func() (ordinal.Placement, error) {
		return placer.Place(ctx, task("task/large", 4), ordinal.WaitUpTo(patience), ordinal.ReserveUnder("reservation/"))
	})
	eventually(func() bool { return must(client.Get(ctx, "node/1")).Pool.IsReserved() })
	is(t, errorOf(placer.Place(ctx, task("task/later", 1))), ordinal.ErrNoCapacity)
	must(client.Delete(ctx, "task/small"))
	is(t, <-large, nil)
	equal(t, must(client.Get(ctx, "node/1")).Pool.String(), "cpu=4/4 allocations=1")
}

func TestCancellingAndClosingEndReservations(t *testing.T) {
	ctx, client, placer := placerOn(t, "node/1")
	must(placer.Place(ctx, task("task/small", 1)))
	cancelled, cancel := context.WithCancel(ctx)
	defer cancel()
	for _, way := range []struct {
		ctx  context.Context
		end  func()
		want error
	}{{cancelled, cancel, context.Canceled}, {ctx, func() { placer.Close() }, ordinal.ErrClosed}} {
		large := inBackground(func() (ordinal.Placement, error) {
			return placer.Place(way.ctx, task("task/large", 4), ordinal.WaitUpTo(patience), ordinal.ReserveUnder("reservation/"))
		})
		eventually(func() bool { return must(client.Get(ctx, "node/1")).Pool.IsReserved() })
		way.end()
		if err := <-large; !errors.Is(err, ordinal.ErrOutcomeUnknown) { // On a busy machine, Close may interrupt the commit.
			is(t, err, way.want)
		}
		eventually(func() bool { return !must(client.Get(ctx, "node/1")).Pool.IsReserved() })
	}
}

func TestACancelledPlacementOnItsWayIsUnknown(t *testing.T) {
	t.Parallel()
	replica := start(t, &scripted{failures: []string{hung}, replies: []string{
		"pools { order: 1 definitions { key: 'node/1' dimensions: 'cpu' capacities: 8 } uses: [0, 0, 0] }",
	}})
	placer := must(replica.connect(t).Placer(t.Context(), "node/"))
	ctx, cancel := context.WithCancel(t.Context())
	go func() { <-replica.hanging; cancel() }()
	is(t, errorOf(placer.Place(ctx, task("task/1", 1))), ordinal.ErrOutcomeUnknown)
}

func TestAnUnknownPlacementDoesNotOfferTheOutcomeOfItsBatch(t *testing.T) {
	replica := start(t, &scripted{failures: []string{lost, "SESSION_UNKNOWN"}, replies: []string{
		"pools { order: 1 definitions { key: 'node/1' dimensions: 'cpu' capacities: 8 } uses: [0, 0, 0] }",
	}})
	err := errorOf(must(replica.connect(t).Placer(t.Context(), "node/")).Place(t.Context(), task("task/1", 1)))
	says(t, err, ordinal.ErrOutcomeUnknown, "repeat the call")
	equal(t, errors.As(err, new(*ordinal.OutcomeUnknownError)), false)
}

func TestCompetingPlacersFillTheMachinesExactly(t *testing.T) {
	ctx, client := connect(t)
	var machines []string
	for index := range 50 {
		machines = append(machines, fmt.Sprint("node/", index))
	}
	createPools(t, client, 4, machines...)
	var placed atomic.Int32
	inParallel(4, func(scheduler int) {
		own := must(ordinal.New(ordinal.WithTimeout(patience)))
		defer own.Close()
		placer := must(own.Placer(ctx, "node/"))
		inParallel(4, func(worker int) {
			for index := 0; ; index++ {
				if _, err := placer.Place(ctx, task(fmt.Sprintf("task/%d-%d-%d", scheduler, worker, index), 1)); err != nil {
					is(t, err, ordinal.ErrNoCapacity)
					return
				}
				if placed.Add(1) == 50 {
					killLeader(t)
				}
			}
		})
	})
	equal(t, placed.Load(), 200)
	equal(t, len(strings.Fields(keysOf(client.Scan(ctx, ordinal.Prefix("task/"))))), 200)
}
