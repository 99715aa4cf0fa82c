package ordinal

import (
	"context"
	"math/rand/v2"
	"sync"
	"time"
)

const pendingPlacementsMax = 65_536

// A Placer places tasks on machines, which are the pools that it watches. It tries again if another scheduler was
// faster. It is safe for concurrent use, and concurrent calls share transactions.
//
// It needs the rights subscribe and allocate on the machines, and read and write on the rows of tasks and reservations.
type Placer struct {
	woken  chan struct{}
	cancel context.CancelFunc
	done   chan struct{}

	mu       sync.Mutex
	arrivals []*ticket
	pending  int
	end      error
}

// Placer starts a placer for the pools whose keys have a prefix. It accepts the options of [Client.WatchPools].
// The context covers only the first load. Close the placer before its client, so that it can end its reservations.
func (c *Client) Placer(ctx context.Context, prefix string, options ...FollowOption) (*Placer, error) {
	watch, err := c.WatchPools(ctx, prefix, options...)
	if err != nil {
		return nil, err
	}
	running, cancel := context.WithCancel(c.life.ctx)
	placer := &Placer{woken: make(chan struct{}, 1), cancel: cancel, done: make(chan struct{})}
	rounds := &rounds{placer: placer, client: c, watch: watch, chooser: chooser{newMachines(), rand.IntN}}
	err = c.life.spawn(func() {
		defer close(placer.done)
		defer cancel()
		defer watch.Close()
		rounds.run(running)
	})
	if err != nil {
		return nil, err
	}
	return placer, nil
}

// Place creates the task's row on a machine that has its size free. To place many tasks, call it from many goroutines.
//
// The error matches [ErrNoCapacity], [ErrNeverFits] or [ErrExists] if the task was not placed for that reason, and
// [ErrRefused] if one of its Writes has failed. An outage that lasts for the client's timeout ends even a waiting call.
//
// After [ErrOutcomeUnknown], repeat the call: a task is placed only if its row does not exist. If the first call has
// placed it, you get [ErrExists], and [Row.Allocations] has its machine. [Client.QueryOutcome] does not apply.
//
// The end of ctx withdraws the call and its reservation. If the task is being placed at that moment, Place waits up to
// a second for the outcome.
func (p *Placer) Place(ctx context.Context, task Task, options ...PlaceOption) (Placement, error) {
	return p.PlaceGang(ctx, []Task{task}, options...)
}

// PlaceGang is like [Placer.Place], but places all tasks in one transaction, or none.
//
// It chooses their machines in the order of the list, by their ranks or else as tightly as it can. It does not try
// every combination, so list the largest task first.
func (p *Placer) PlaceGang(ctx context.Context, tasks []Task, options ...PlaceOption) (Placement, error) {
	call, err := newPlaceCall(tasks, options, time.Now())
	if err != nil {
		return Placement{}, err
	}
	if err := ctx.Err(); err != nil {
		return Placement{}, err
	}
	ticket := &ticket{call: call, done: make(chan struct{})}
	if err := p.submit(ticket); err != nil {
		return Placement{}, err
	}
	return ticket.await(ctx, p.wake)
}

// Pending returns the number of calls that are not over. With 65,536, further calls fail.
func (p *Placer) Pending() int {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.pending
}

// Close ends all pending calls with [ErrClosed], and their reservations. Placed tasks stay. The error is always nil.
func (p *Placer) Close() error {
	p.stop(ErrClosed)
	select {
	case <-p.done:
	case <-time.After(outcomeGrace):
		p.cancel()
		<-p.done
	}
	return nil
}

func (p *Placer) submit(ticket *ticket) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.end != nil {
		return p.end
	}
	if p.pending >= pendingPlacementsMax {
		return &Error{Reason: "OVERLOADED", Message: "65,536 placements are pending; wait for some, or cancel them"}
	}
	p.pending++
	p.arrivals = append(p.arrivals, ticket)
	p.wake()
	return nil
}

// takeArrivals also returns why the placer has stopped, if it has. No call arrives after that.
func (p *Placer) takeArrivals() (arrivals []*ticket, end error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	arrivals, p.arrivals = p.arrivals, nil
	return arrivals, p.end
}

func (p *Placer) deliver(ticket *ticket) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.pending--
	close(ticket.done)
}

func (p *Placer) stop(cause error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.end == nil {
		p.end = cause
	}
	p.wake()
}

func (p *Placer) wake() {
	select {
	case p.woken <- struct{}{}:
	default:
	}
}
