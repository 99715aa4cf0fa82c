package ordinal_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"

	"example.com/ordinal"
	pb "example.com/ordinal/internal/storepb"
)

func task(key string, cpus int64) ordinal.Task { return ordinal.Task{Key: key, Size: cpu(cpus)} }

func taskOn(machine, key string, cpus int64) ordinal.Task {
	return ordinal.Task{Key: key, Size: cpu(cpus), Machines: []string{machine}}
}

func taskWhere(machine, key string, cpus int64) ordinal.Task {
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

// waiting returns when the leader has queued the call of a task.
func waiting(t *testing.T, ctx context.Context, placer *ordinal.Placer, task ordinal.Task, options ...ordinal.PlaceOption) <-chan error {
	ended := inBackground(func() (ordinal.Placement, error) {
		return placer.Place(ctx, task, append(options, ordinal.WaitUpTo(patience))...)
	})
	eventually(func() bool { return len(ended) > 0 || isWaiting(t, task.Key) })
	return ended
}

func isWaiting(t *testing.T, key string) bool {
	return slices.ContainsFunc(strings.Split(addresses, ","), func(address string) bool {
		conn := must(grpc.NewClient(address, grpc.WithTransportCredentials(insecure.NewCredentials())))
		defer conn.Close()
		listed, _ := pb.NewPlacerClient(conn).ListWaiting(t.Context(), &pb.ListWaitingRequest{Prefix: []byte(key)})
		return listed.GetTotal() > 0 // Only the leader answers.
	})
}

func TestAPlacerSaysWhyItHasNotPlaced(t *testing.T) {
	ctx, client, placer := placerOn(t, "node/1")
	must(placer.Place(ctx, task("task/1", 3)))
	guarded := task("task/2", 1)
	guarded.Writes = new(ordinal.Writes)
	guarded.Writes.RequireExists("queue/2")
	says(t, errorOf(placer.Place(ctx, guarded)), ordinal.ErrRefused, "queue/2")
	is(t, errorOf(placer.Place(ctx, task("task/1", 1))), ordinal.ErrExists)
	is(t, errorOf(placer.Place(ctx, task("task/1", 3))), ordinal.ErrExists)
	says(t, errorOf(placer.Place(ctx, task("task/2", 2))), ordinal.ErrNoCapacity, "no machine has cpu=2 free for task/2")
	is(t, errorOf(placer.Place(ctx, task("task/2", 2), ordinal.WaitUpTo(time.Millisecond))), ordinal.ErrNoCapacity)
	is(t, errorOf(placer.Place(ctx, task("task/2", 5), ordinal.WaitUpTo(patience))), ordinal.ErrNeverFits)
	is(t, errorOf(placer.PlaceGang(ctx, []ordinal.Task{task("task/2", 1), task("task/3", 1)})), ordinal.ErrNoCapacity)
	is(t, errorOf(placer.Place(ctx, ordinal.Task{Key: "task/2", Selector: "zone=="})), ordinal.ErrInvalid)
	is(t, errorOf(placer.PlaceGang(ctx, []ordinal.Task{task("task/2", 0), task("task/2", 0)})), ordinal.ErrInvalid)
	is(t, errorOf(must(client.Placer(ctx, "host/")).Place(ctx, task("task/2", 1))), ordinal.ErrNeverFits)
	equal(t, keysOf(client.Scan(ctx, ordinal.Prefix("task/"))), "task/1")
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

func TestAGuardThatFailsDuringTheWaitRefusesTheCall(t *testing.T) {
	ctx, client, placer := placerOn(t, "node/1")
	must(placer.Place(ctx, task("task/1", 4)))
	must(client.Put(ctx, "queue/2", nil))
	lease := must(client.GrantLease(ctx, patience))
	queued, fenced := task("task/2", 4), task("task/3", 4)
	queued.Writes, fenced.Writes = new(ordinal.Writes), new(ordinal.Writes)
	queued.Writes.RequireExists("queue/2")
	fenced.Writes.RequireLease(lease.ID())

	ended := waiting(t, ctx, placer, queued, ordinal.ReserveUnder("reservation/"))
	must(client.Delete(ctx, "queue/2"))
	is(t, <-ended, ordinal.ErrRefused)
	ended = waiting(t, ctx, placer, fenced, ordinal.ReserveUnder("reservation/"))
	check(lease.Revoke(ctx))
	must(client.Delete(ctx, "task/1"))
	is(t, <-ended, ordinal.ErrRefused)
	eventually(func() bool { return must(client.Get(ctx, "node/1")).Pool.Allocations() == 0 })
}

func TestAMoveRefusesCandidatesOutsideItsRange(t *testing.T) {
	ctx, client, placer := placerOn(t, "node/1")
	must(placer.Place(ctx, task("task/1", 1)))
	_, err := commit(t, client, func(tx *ordinal.Txn) {
		tx.ReallocateIn("task/1", ordinal.Prefix("host/"), []ordinal.Demand{{Amounts: cpu(1), Pools: []string{"node/1"}}})
	})
	is(t, err, ordinal.ErrInvalid)
}

func TestNamesAndQuotasLimitAPlacement(t *testing.T) {
	ctx, client, placer := placerOn(t, "node/1", "node/2")
	createPools(t, client, 3, "quota")
	var placed atomic.Int32
	inParallel(4, func(index int) {
		web := task(fmt.Sprint("task/", index), 1)
		web.Also = []ordinal.Demand{{Amounts: cpu(1), Pools: []string{"quota"}}}
		web.OnMachine = []ordinal.MachineDemand{ordinal.Names(1, "port/{machine}/80")}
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
		is(t, <-large, way.want)
		eventually(func() bool { return !must(client.Get(ctx, "node/1")).Pool.IsReserved() })
	}
}

func TestAHigherPriorityGetsCapacityFirst(t *testing.T) {
	ctx, client, placer := placerOn(t, "node/1")
	must(placer.Place(ctx, task("task/running", 4)))
	early := waiting(t, ctx, placer, task("task/early", 4))
	urgent := waiting(t, ctx, placer, task("task/urgent", 4), ordinal.WithPriority(1))
	must(client.Delete(ctx, "task/running"))
	is(t, <-urgent, nil)
	must(client.Delete(ctx, "task/urgent"))
	is(t, <-early, nil)
}

func TestCallsThatAreCancelledOnTheirWayLeaveNoRow(t *testing.T) {
	ctx, client, placer := placerOn(t, "node/1")
	inParallel(64, func(index int) {
		cancelled, cancel := context.WithTimeout(ctx, time.Duration(index)*100*time.Microsecond)
		defer cancel()
		key := fmt.Sprint("task/", index)
		_, err := placer.Place(cancelled, task(key, 0))
		if equal(t, must(client.Get(ctx, key)).Exists(), err == nil); err != nil {
			equal(t, err, context.DeadlineExceeded)
		}
	})
}

func TestCompetingPlacersFillTheMachinesExactlyAndWaitingCallsKeepTheirTurnsInAFailover(t *testing.T) {
	ctx, client := connect(t)
	var machines []string
	for index := range 50 {
		machines = append(machines, fmt.Sprint("node/", index))
	}
	createPools(t, client, 4, machines...)
	createPools(t, client, 1, "host/1")
	patient := must(client.Placer(ctx, "host/"))
	must(patient.Place(ctx, task("job/0", 1)))
	var queue []<-chan error
	for index := range 3 {
		queue = append(queue, waiting(t, ctx, patient, task(fmt.Sprint("job/", index+1), 1)))
	}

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
	for index, ended := range queue {
		must(client.Delete(ctx, fmt.Sprint("job/", index)))
		is(t, <-ended, nil)
		equal(t, keysOf(client.Scan(ctx, ordinal.Prefix("job/"))), fmt.Sprint("job/", index+1))
	}
}
