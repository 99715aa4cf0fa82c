package ordinal

import (
	"context"
	"slices"
	"sync"
	"time"
)

// A Placer asks the store's leader to place tasks on machines, which are the pools under its prefixes. Each call takes
// effect once, and keeps its turn if the leader fails. It is safe for concurrent use, and concurrent calls share messages.
//
// It needs the right allocate on the machines and on all other pools and names that a task demands, and write on the
// rows of tasks and reservations. [Task.Where] and [Task.Rank] also need subscribe on the machines.
type Placer struct {
	client  *Client
	adviser *adviser
	cancel  context.CancelFunc
	woken   chan struct{} // It has an element when there may be something to send.
	done    chan struct{}

	mu       sync.Mutex
	ledger   ledger
	isClosed bool
}

// Placer returns a placer for the pools whose keys have a prefix. It accepts the options of [Client.WatchPools].
// The context covers only the first contact with the leader.
func (c *Client) Placer(ctx context.Context, prefix string, options ...FollowOption) (*Placer, error) {
	machines, err := poolScope(prefix, options)
	if err != nil {
		return nil, err
	}
	running, cancel := context.WithCancel(c.life.ctx)
	placer := &Placer{client: c, cancel: cancel, woken: make(chan struct{}, 1), done: make(chan struct{}), ledger: newLedger()}
	placer.adviser = newAdviser(placer, machines)
	link := newLink(placer, machines.prefixes)
	err = c.life.spawn(func() {
		c.placers.Store(placer, nil)
		link.run(running)
		placer.end()
	})
	if err != nil {
		cancel()
		return nil, err
	}
	if err := link.awaitContact(ctx); err != nil {
		placer.Close()
		return nil, err
	}
	return placer, nil
}

// Place creates the task's row on a machine that has its size free. To place many tasks, call it from many goroutines.
//
// The error matches [ErrNoCapacity], [ErrNeverFits] or [ErrExists] if the task was not placed for that reason, and
// [ErrRefused] if one of its Writes has failed. An outage ends a call once its wait and the client's timeout are both over.
//
// After [ErrOutcomeUnknown], repeat the call: a task is placed only if its key does not exist. If the first call has
// placed it, you get [ErrExists], and [Row.Allocations] has its machine. [Client.QueryOutcome] does not apply.
//
// The end of ctx withdraws the call, and undoes a placement that was on its way. If that placement has further writes,
// it stays, and Place returns it. After a second without the leader's answer, the error also matches
// [ErrOutcomeUnknown], and the withdrawal continues in the background.
func (p *Placer) Place(ctx context.Context, task Task, options ...PlaceOption) (Placement, error) {
	return p.PlaceGang(ctx, []Task{task}, options...)
}

// PlaceGang is like [Placer.Place], but places up to 1024 tasks in one transaction, or none.
// [Together] and [Apart] relate their machines to each other.
func (p *Placer) PlaceGang(ctx context.Context, tasks []Task, options ...PlaceOption) (Placement, error) {
	if err := p.admit(ctx, tasks); err != nil {
		return Placement{}, err
	}
	if slices.ContainsFunc(tasks, func(task Task) bool { return task.hasFunction() }) {
		return p.adviser.place(ctx, slices.Clone(tasks), options) // The copy keeps other calls' tasks off the heap.
	}
	call, err := newPlaceCall(tasks, options, time.Now())
	if err == nil {
		err = p.submit(call)
	}
	if err != nil {
		return Placement{}, err
	}
	select {
	case <-call.done:
		return call.result(tasks)
	case <-ctx.Done():
		return p.withdraw(call, tasks, ctx.Err())
	}
}

// Pending returns the number of calls that the leader has not answered. With 65,536, further calls fail.
func (p *Placer) Pending() int {
	p.mu.Lock()
	defer p.mu.Unlock()
	return len(p.ledger.calls)
}

// Close withdraws all pending calls, which end with [ErrClosed]. Those that the leader does not answer within a second
// end with [ErrOutcomeUnknown]. Placed tasks stay. The error is always nil.
func (p *Placer) Close() error {
	p.stop()
	<-p.done
	return nil
}

// admit waits for the withdrawn calls of the same tasks. Otherwise a task could exist for this call, and then be undone.
func (p *Placer) admit(ctx context.Context, tasks []Task) error {
	var timeout <-chan time.Time
	for ctx.Err() == nil {
		p.mu.Lock()
		if p.isClosed {
			p.mu.Unlock()
			return ErrClosed
		}
		if !p.ledger.isLeaving(tasks) {
			p.mu.Unlock()
			return nil
		}
		left := p.ledger.left.next()
		p.mu.Unlock()
		if timeout == nil {
			timeout = time.After(p.client.replicas.timeout)
		}
		select {
		case <-left:
		case <-ctx.Done():
		case <-timeout:
			return p.client.replicas.unavailable(nil, nil)
		}
	}
	return ctx.Err()
}

func (p *Placer) submit(call *placeCall) (err error) {
	p.update(func(l *ledger) {
		if err = ErrClosed; !p.isClosed {
			err = l.submit(call)
		}
	})
	return err
}

// withdraw waits briefly for the result of a call that its caller no longer wants.
func (p *Placer) withdraw(call *placeCall, tasks []Task, cause error) (Placement, error) {
	p.update(func(l *ledger) { l.withdraw(call, cause) })
	select {
	case <-call.done:
		return call.result(tasks)
	case <-time.After(p.client.replicas.outcomeGrace):
		return Placement{}, call.inDoubt(cause)
	}
}

// update changes the ledger, and lets the stream act on it.
func (p *Placer) update(change func(*ledger)) {
	p.mu.Lock()
	defer p.mu.Unlock()
	change(&p.ledger)
	if p.isClosed && len(p.ledger.calls) == 0 {
		p.cancel()
	}
	if len(p.ledger.due)+len(p.ledger.withdrawals) > 0 {
		wake(p.woken)
	}
}

// stop begins to close the placer.
func (p *Placer) stop() {
	p.update(func(l *ledger) {
		if !p.isClosed && len(l.calls) > 0 {
			time.AfterFunc(p.client.replicas.outcomeGrace, p.cancel)
		}
		p.isClosed = true
		for _, call := range l.calls {
			l.withdraw(call, ErrClosed)
		}
	})
}

// end follows the last stream.
func (p *Placer) end() {
	p.update(func(l *ledger) {
		p.isClosed = true
		l.abandon(ErrClosed, everyCall)
	})
	p.client.placers.Delete(p)
	close(p.done)
}
