package ordinal

import (
	"cmp"
	"fmt"
	"slices"
	"time"
)

const (
	// After this many refusals in a row for lack of capacity, a call pauses as if nothing fit.
	lostRacesMax    = 100
	firstPlacePause = 50 * time.Millisecond
	placePauseMax   = time.Second
	// A call that had to try many machines pauses longer, so that it does not keep the store busy.
	pausePerRefusal   = 20 * time.Millisecond
	longPlacePauseMax = 10 * time.Second
)

type purpose int

const (
	placing    purpose = iota // It takes machines that have free capacity, and ends any reservation.
	reserving                 // It reserves machines.
	confirming                // It takes the machines that the call has reserved.
)

// A placeAttempt is one group of a transaction, with the candidates of each task.
type placeAttempt struct {
	purpose    purpose
	candidates [][]string
}

func (a *placeAttempt) firstChoices() []string {
	return mapped(a.candidates, func(machines []string) string { return machines[0] })
}

type callState int

const (
	ready     callState = iota // It plans in the next round.
	unchecked                  // Nothing fit, but the view may be older than the call, or the task may exist.
	waiting                    // It plans again when a machine improves, or when a pause ends.
	paused                     // Something is in the way that the watch does not show. It plans again when a pause ends.
	expired                    // The wait is over. A competitor may have placed the task meanwhile.
)

// A placeCall is the state machine of one call of a placer. It decides what to try next, and learns from the answers.
type placeCall struct {
	tasks []task
	patience
	deadline time.Time

	// It is over when one of these two is set.
	placement *Placement
	err       error

	state       callState
	isChecked   bool
	reserved    []string // It has the machine that each task has reserved.
	isLeaseUsed bool     // Its present lease has had a reservation.
	obstacles   obstacles
	lostRaces   int
	// retryAt is set if something is in the way whose end only a retry can detect.
	retryAt  time.Time
	pause    time.Duration
	refusal  string // It is the store's last explanation.
	unusable string // It says why some machines were of no use in the last plan.
}

func newPlaceCall(tasks []Task, options []PlaceOption, now time.Time) (*placeCall, error) {
	checked, err := checkTasks(tasks)
	if err != nil {
		return nil, err
	}
	call := &placeCall{tasks: checked, pause: firstPlacePause}
	for _, apply := range options {
		apply(&call.patience)
	}
	call.deadline = now.Add(call.wait)
	return call, call.patience.check(checked)
}

func (c *placeCall) isOver() bool { return c.placement != nil || c.err != nil }

func (c *placeCall) fail(err error) {
	if !c.isOver() {
		c.err = err
	}
}

func (c *placeCall) needsCheck() bool { return c.state == unchecked || c.state == expired }

// due returns when it has something to do, unless a machine changes.
func (c *placeCall) due() time.Time {
	switch {
	case c.state == ready:
		return time.Time{}
	case !c.retryAt.IsZero() && c.retryAt.Before(c.deadline):
		return c.retryAt
	}
	return c.deadline
}

func (c *placeCall) reservationOf(t task) string { return *c.reservation + t.Key }

// checked takes the rows that exist now. All later views have every commit up to that read.
func (c *placeCall) checked(existing map[string]Row) {
	for _, task := range c.tasks {
		if existing[task.Key].Exists() {
			c.failAsExisting(task.Key)
		}
	}
	if c.state == expired {
		c.failAsFull()
	}
	c.isChecked, c.state = true, ready
}

// passTime ends a wait or a pause whose time is over.
func (c *placeCall) passTime(now time.Time) {
	switch {
	case c.state != waiting && c.state != paused || now.Before(c.due()):
	case now.Before(c.deadline):
		c.obstacles.forgetTemporary()
		c.pause = min(2*c.pause, placePauseMax)
		c.retryAt, c.refusal, c.lostRaces, c.state = time.Time{}, "", 0, ready
	case c.wait > 0:
		c.state = expired
	default:
		c.failAsFull()
	}
}

// checkReservation gives up a reservation that is gone, or on a machine that can no longer take its tasks.
// It reports whether the call keeps its lease. One that has had no reservation stays while the call tries on.
func (c *placeCall) checkReservation(machines *machines, isLeaseHeld bool) (keepsLease bool) {
	if slices.ContainsFunc(c.reserved, func(key string) bool { return !isLeaseHeld || !machines.get(key).keepsReservation() }) {
		c.reserved, c.state = nil, ready
	}
	keepsLease = c.reserved != nil || isLeaseHeld && c.state == ready && !c.isLeaseUsed
	c.isLeaseUsed = c.isLeaseUsed && keepsLease
	return keepsLease
}

// plan returns what to send next, or nil if the call waits or is over.
func (c *placeCall) plan(chooser chooser, improved []string, now time.Time) *placeAttempt {
	if c.reserved != nil && !slices.ContainsFunc(c.reserved, func(key string) bool { return !chooser.get(key).IsReservationFree() }) {
		c.state = ready
		return &placeAttempt{confirming, mapped(c.reserved, func(key string) []string { return []string{key} })}
	}
	mayReserve := c.reservation != nil && c.reserved == nil && now.Before(c.deadline)
	if c.state != ready && (c.state != waiting || !c.hasChance(chooser, improved, mayReserve)) {
		return nil
	}
	if fitting := chooser.toPlace(c.tasks, c.obstacles, c.reserved); fitting != nil {
		return &placeAttempt{placing, fitting}
	}
	if !c.isChecked {
		c.state = unchecked
		return nil
	}
	if mayReserve {
		if reservable := chooser.choose(c.tasks, c.obstacles, reserve); reservable != nil {
			return &placeAttempt{reserving, reservable}
		}
	}
	c.awaitCapacity(chooser, now)
	return nil
}

func (c *placeCall) hasChance(chooser chooser, improved []string, mayReserve bool) bool {
	if c.reserved != nil {
		return len(improved) > 0 // Its own reservation makes a machine look full.
	}
	return chooser.hasChance(c.tasks, improved, mayReserve)
}

func (c *placeCall) awaitCapacity(chooser chooser, now time.Time) {
	c.unusable = chooser.unusable()
	switch never := neverOnMachines(c.tasks, chooser.pools, c.obstacles); {
	case never != "" && c.refusal != "":
		c.fail(errorOf(ErrNeverFits, "never fits: %s; %s", never, c.refusal))
	case never != "":
		c.fail(errorOf(ErrNeverFits, "never fits: %s", never))
	case c.wait == 0 && len(chooser.plans) > 0:
		c.state = ready // The store may refuse what earlier calls have planned.
	case len(c.tasks) > 1 || c.tasks[0].OnMachine != nil:
		c.retryLater(waiting, now) // Other choices may suit a gang, and no watch shows the demands that depend on a machine.
	default:
		c.state = waiting
	}
}

func (c *placeCall) accepted(attempt *placeAttempt, committed Committed) {
	if attempt.purpose == reserving {
		c.reserved, c.refusal, c.lostRaces, c.state = attempt.firstChoices(), "", 0, ready
		c.isLeaseUsed = true
		return
	}
	c.placement = &Placement{Machine: committed.PoolOf(c.tasks[0].Key), Pools: map[string][]string{}, Order: committed.Order}
	for _, task := range c.tasks {
		c.placement.Pools[task.Key] = committed.Placements[task.Key]
	}
}

// refused takes the order ID at which the store has decided.
func (c *placeCall) refused(attempt *placeAttempt, refusal *Refusal, order OrderID, now time.Time) {
	c.state, c.refusal = ready, refusal.String()
	keys := mapped(c.tasks, func(t task) string { return t.Key })
	rows := keys
	if attempt.purpose == reserving {
		rows = mapped(c.tasks, c.reservationOf)
	}
	switch {
	case refusal.Unmet != nil && slices.Contains(rows, refusal.Unmet.Row):
		c.learn(attempt, slices.Index(rows, refusal.Unmet.Row), refusal, now)
	case refusal.Kind == GuardFailed && slices.Contains(keys, refusal.Key):
		c.failAsExisting(refusal.Key)
	case attempt.purpose == reserving && (slices.Contains(rows, refusal.Key) || c.concernsOwnLease(refusal)):
		// A competitor has reserved for the same task, or the reservation's own lease is the problem.
		c.retryLater(paused, now)
	default:
		c.fail(&RefusedError{Refusals: []Refusal{*refusal}, Order: order})
	}
}

func (c *placeCall) concernsOwnLease(refusal *Refusal) bool {
	isGuarded := slices.ContainsFunc(c.tasks, func(t task) bool { return t.Writes.requiresLease(refusal.Lease) })
	return refusal.Kind == LeaseFull || refusal.Kind == LeaseEnded && !isGuarded
}

// learn takes the unmet demand of a task. Its demands are that for the machine, those of Also, and those of OnMachine.
func (c *placeCall) learn(attempt *placeAttempt, index int, refusal *Refusal, now time.Time) {
	if attempt.purpose == confirming {
		c.reserved = nil
	}
	switch task, unmet := c.tasks[index], refusal.Unmet; {
	case unmet.Demand == 0:
		if c.lostRaces++; c.lostRaces >= lostRacesMax {
			c.retryLater(paused, now)
		}
	case unmet.Demand > len(task.Also):
		c.obstacles.add(task.Key, attempt.candidates[index], refusal)
	case unmet.NeverFits():
		c.fail(errorOf(ErrNeverFits, "never fits: %s", c.refusal))
	default:
		if never := neverInSharedPool(c.tasks, refusal); never != "" {
			c.fail(errorOf(ErrNeverFits, "never fits: %s", never))
		}
		c.retryLater(paused, now)
	}
}

func (c *placeCall) retryLater(state callState, now time.Time) {
	if c.state = state; c.retryAt.IsZero() {
		forEffort := min(time.Duration(c.obstacles.refusals)*pausePerRefusal, longPlacePauseMax)
		c.retryAt = now.Add(max(c.pause, forEffort))
	}
}

func (c *placeCall) failAsExisting(key string) { c.fail(errorOf(ErrExists, "%s exists already", key)) }

func (c *placeCall) failAsFull() {
	shortage := fmt.Sprintf("no machine has %s free for %s", need(c.tasks[0].size), c.tasks[0].Key)
	if len(c.tasks) > 1 {
		shortage = fmt.Sprintf("the machines lack free capacity or names for all %d tasks", len(c.tasks))
	}
	c.fail(errorOf(ErrNoCapacity, "does not fit now: %s", cmp.Or(c.refusal, shortage+c.unusable)))
}
