package ordinal

import (
	"context"
	"testing"
	"time"
)

var callStart = time.Unix(1, 0)

// chooserOf has the machines a and b. Among equal machines, it takes the first.
func chooserOf(a, b string) chooser {
	machines := newMachines()
	machines.follow(PoolView{pools: []Pool{parsePool("a", a), parsePool("b", b)}})
	return chooser{machines, func(int) int { return 0 }}
}

// waitingCall returns a call that waits for an hour, and knows that its tasks do not exist.
func waitingCall(t *testing.T, tasks []Task, options ...PlaceOption) *placeCall {
	call, err := newPlaceCall(tasks, append(options, WaitUpTo(time.Hour)), callStart)
	if err != nil {
		t.Fatal(err)
	}
	call.checked(nil)
	return call
}

func TestAGangTriesOtherChoicesAlthoughNoMachineChanges(t *testing.T) {
	chooser, size := chooserOf("cpu=0/4", "cpu=0/4"), Amounts{"cpu": 4}
	call := waitingCall(t, []Task{{Key: "free", Size: size}, {Key: "pinned", Size: size, Where: func(m string) bool { return m == "a" }}})
	if attempt := call.plan(chooser, nil, callStart); attempt != nil {
		t.Fatalf("got %v, although the first task has taken the only machine of the second", attempt)
	}
	chooser.random = func(int) int { return 1 }
	now := callStart.Add(firstPlacePause)
	if call.passTime(now); call.plan(chooser, nil, now) == nil {
		t.Error("the gang has not tried again after its pause")
	}
}

func TestThePauseGrowsWithTheRefusals(t *testing.T) {
	port := func(string) []Demand { return []Demand{{Kind: Exclusive, Pools: []string{"port"}}} }
	taken := &Refusal{Kind: PoolExhausted, Key: "port", Unmet: &UnmetDemand{Row: "task", Demand: 1, Exhausted: 1}}
	for refusals, want := range map[int]time.Duration{1: firstPlacePause, 100: 2 * time.Second, 1000: 10 * time.Second} {
		chooser := chooserOf("cpu=0/4", "cpu=0/4")
		call := waitingCall(t, []Task{{Key: "task", Size: Amounts{"cpu": 1}, OnMachine: port}})
		attempt := call.plan(chooser, nil, callStart)
		for range refusals {
			call.refused(attempt, taken, 1, callStart)
		}
		if call.plan(chooser, nil, callStart); call.due().Sub(callStart) != want {
			t.Errorf("after %d refusals, the pause is %v; want %v", refusals, call.due().Sub(callStart), want)
		}
	}
}

func TestOneLeaseServesAllAttemptsUntilItsReservationIsLost(t *testing.T) {
	chooser := chooserOf("cpu=1/4", "cpu=1/4")
	call := waitingCall(t, []Task{{Key: "task", Size: Amounts{"cpu": 4}}}, ReserveUnder("reservation/"))
	attempt := call.plan(chooser, nil, callStart)
	lostRace := &Refusal{Kind: PoolExhausted, Key: "a", Unmet: &UnmetDemand{Row: "reservation/task", Exhausted: 1}}
	for range 2 {
		if call.refused(attempt, lostRace, 1, callStart); !call.checkReservation(chooser.machines, true) {
			t.Error("the call has given up an unused lease")
		}
		if call.accepted(attempt, Committed{}); !call.checkReservation(chooser.machines, true) {
			t.Error("the call has given up its reservation")
		}
		if call.checkReservation(chooserOf("cpu=4/4 reserved:cpu:4 closed", "cpu=1/4").machines, true) {
			t.Error("the call keeps its reservation of a closed machine")
		}
	}
}

func TestTheEndOfItsOwnLeaseOnlyPausesAReservation(t *testing.T) {
	chooser := chooserOf("cpu=1/4", "cpu=1/4")
	var fence Writes
	fence.RequireLease(7)
	call := waitingCall(t, []Task{{Key: "task", Size: Amounts{"cpu": 4}, Writes: &fence}}, ReserveUnder("reservation/"))
	call.refused(call.plan(chooser, nil, callStart), &Refusal{Kind: LeaseEnded, Lease: 8}, 1, callStart)
	if call.isOver() || call.state != paused || call.checkReservation(chooser.machines, true) {
		t.Errorf("got the state %d and the error %v; want a pause without the lease", call.state, call.err)
	}
}

// The race detector makes this test fail.
func TestAPlacerPlansWhileItsWatchMovesThePool(t *testing.T) {
	pool := parsePool("b", "cpu=0/4")
	planned := make(chan Pool)
	go func() { planned <- pool.with(terms{{"cpu", 1}}, true) }()
	changePools([]Pool{parsePool("a", "cpu=0/4"), pool}, []poolChange{{"b", pool}})
	if reserved := (<-planned).Reserved("cpu"); reserved != 1 {
		t.Errorf("got %d reserved, want 1", reserved)
	}
}

func TestARefusalDoesNotUseATaskWhoseCallerHasReturned(t *testing.T) {
	writes := new(Writes)
	writes.RequireLease(1)
	ticket := &ticket{call: waitingCall(t, []Task{{Key: "task", Size: Amounts{"cpu": 1}, Writes: writes}}, ReserveUnder("r/"))}
	ticket.withdraw(context.Canceled)
	ticket.refused(&placeAttempt{reserving, [][]string{{"a"}}}, &Refusal{Kind: LeaseEnded, Lease: 1}, 1)
	if _, err := ticket.result(); err != context.Canceled {
		t.Errorf("got %v, want the withdrawal", err)
	}
}
