package ordinal

import (
	"context"
	"sync"
	"time"
)

// outcomeGrace is how long a placement that is on its way can delay the end of a context, or of its placer.
const outcomeGrace = time.Second

// A ticket joins a caller of a placer to its call, which only the placer's goroutine uses until done is closed.
type ticket struct {
	call *placeCall
	// Revoking the lease ends the reservation, even one whose outcome is unknown.
	lease *Lease
	done  chan struct{}

	mu         sync.Mutex
	withdrawal error
	mayPlace   bool // An attempt to place is on its way, or has not been refused.
}

// await returns the result. If ctx ends first, it withdraws the call, and wakes the placer.
func (t *ticket) await(ctx context.Context, wake func()) (Placement, error) {
	select {
	case <-t.done:
		return t.result()
	case <-ctx.Done():
	}
	mayPlace := t.withdraw(ctx.Err())
	wake()
	if !mayPlace {
		return Placement{}, ctx.Err()
	}
	select {
	case <-t.done:
		return t.result()
	case <-time.After(outcomeGrace):
		err := mayBePlaced(ctx.Err())
		err.cause = ctx.Err()
		return Placement{}, err
	}
}

func mayBePlaced(why error) *Error {
	return errorOf(ErrOutcomeUnknown, "the tasks may have been placed (%v); repeat the call to find out", why)
}

func (t *ticket) result() (Placement, error) {
	if t.call.placement == nil {
		return Placement{}, t.call.err
	}
	return *t.call.placement, nil
}

func (t *ticket) withdraw(cause error) (mayPlace bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.withdrawal = cause
	return t.mayPlace
}

// ifWanted runs work unless the call is over or withdrawn. A withdrawal waits for it, so the placer never uses a task
// after its caller has returned.
func (t *ticket) ifWanted(work func()) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.withdrawal != nil {
		t.call.fail(t.withdrawal)
	}
	if !t.call.isOver() {
		work()
	}
}

// begin reports whether the attempt may be sent.
func (t *ticket) begin(attempt *placeAttempt) (isWanted bool) {
	t.ifWanted(func() { isWanted, t.mayPlace = true, attempt.purpose != reserving })
	return isWanted
}

// unplaced notes that the last attempt has had no effect.
func (t *ticket) unplaced() {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.mayPlace = false
}

func (t *ticket) refused(attempt *placeAttempt, refusal *Refusal, order OrderID) {
	t.unplaced()
	t.ifWanted(func() { t.call.refused(attempt, refusal, order, time.Now()) })
}

func (t *ticket) isOver() bool {
	t.ifWanted(func() {})
	return t.call.isOver()
}
