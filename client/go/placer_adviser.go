package ordinal

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"
)

// An adviser turns the functions Where and Rank into data, on a watch of the machines that it starts at their first use.
// The functions run in the goroutine of their call.
type adviser struct {
	placer   *Placer
	scope    scope
	starting chan struct{} // It has an element while a call starts the watch.

	mu       sync.Mutex
	watch    *PoolWatch
	machines machines
}

// An advisedCall is a call with such functions.
type advisedCall struct {
	*placeCall
	tasks    []Task
	charges  []*charge
	unseen   *arrival // Its filters have seen the machines before this. It is nil without a filter.
	hasGrown bool     // One of them has allowed a new machine.
}

func newAdviser(placer *Placer, scope scope) *adviser {
	return &adviser{placer: placer, scope: scope, starting: make(chan struct{}, 1), machines: newMachines()}
}

func (a *adviser) place(ctx context.Context, tasks []Task, options []PlaceOption) (Placement, error) {
	began := time.Now()
	for isFirst := true; ; isFirst = false {
		plain, err := newPlaceCall(tasks, options, began)
		if err != nil {
			return Placement{}, err
		}
		watch, err := a.start(ctx)
		if err != nil {
			return Placement{}, err
		}
		call := &advisedCall{placeCall: plain, tasks: tasks}
		placement, err := a.attempt(ctx, call, watch)
		if !isFirst || call.unseen == nil || !errors.Is(err, ErrNeverFits) && !errors.Is(err, ErrNoCapacity) {
			return placement, err
		}
		// The watch may have lacked a machine that existed before the call.
		if err := a.catchUp(ctx, call, watch); err != nil {
			return Placement{}, err
		}
		if !call.hasGrown {
			return Placement{}, err
		}
	}
}

func (a *adviser) attempt(ctx context.Context, call *advisedCall, watch *PoolWatch) (placement Placement, err error) {
	defer func() { a.settle(call, placement) }()
	call.queued = make(chan struct{})
	if err := a.advising(watch, func() error { return a.submit(call) }); err != nil {
		return Placement{}, err
	}
	for queued := call.queued; ; {
		select {
		case <-call.done:
			return call.result(call.tasks)
		case <-ctx.Done():
			return a.placer.withdraw(call.placeCall, call.tasks, ctx.Err())
		case <-queued:
			queued = nil
			a.settle(call, Placement{}) // While it waits, it takes nothing.
		case <-call.unseen.happened():
			if err := a.advising(nil, func() error { return a.widen(call) }); err != nil {
				return a.placer.withdraw(call.placeCall, call.tasks, err)
			}
		}
	}
}

// advising runs work, which may call the user's functions. With a watch, the machines first follow its view.
func (a *adviser) advising(watch *PoolWatch, work func() error) (err error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	defer func() {
		if cause := recover(); cause != nil {
			err = invalid("a function Where or Rank has panicked: %v", cause)
		}
	}()
	if watch != nil {
		view, err := watch.View()
		if err != nil {
			return err
		}
		a.machines.follow(view)
	}
	return work()
}

func (a *adviser) submit(call *advisedCall) error {
	call.machines = a.machines.allowed(call.tasks)
	for index := range call.tasks {
		task := &call.tasks[index]
		if task.Where != nil {
			call.unseen = a.machines.next
		}
		if task.Rank == nil {
			continue
		}
		size := task.Size.terms()
		if best := a.machines.best(task, size, call.machines[index]); len(best) > 0 {
			call.message.Tasks[index].Preferred, call.bytes = toBytes(best), call.bytes+listBytes(best)
			call.charges = append(call.charges, a.machines.charge(best[0], size))
		}
	}
	if err := call.checkSize(call.machines); err != nil {
		return err
	}
	return a.placer.submit(call.placeCall)
}

// widen sends the call again if one of its filters allows a new machine.
func (a *adviser) widen(call *advisedCall) error {
	grows := false
	for ; call.unseen.next != nil; call.unseen = call.unseen.next {
		grows = grows || slices.ContainsFunc(call.tasks, func(task Task) bool {
			return task.Where != nil && slices.ContainsFunc(call.unseen.keys, task.Where)
		})
	}
	if !grows {
		return nil
	}
	call.hasGrown = true
	machines := a.machines.allowed(call.tasks)
	if err := call.checkSize(machines); err != nil {
		return err
	}
	a.placer.update(func(l *ledger) { l.allow(call.placeCall, machines) })
	return nil
}

func (a *adviser) catchUp(ctx context.Context, call *advisedCall, watch *PoolWatch) error {
	now, err := a.placer.client.Snapshot(ctx)
	if err != nil {
		return err
	}
	if err := watch.WaitFor(ctx, now.Order()); err != nil {
		return err
	}
	return a.advising(watch, func() error { return a.widen(call) })
}

// settle replaces the call's charges by those of its placement, which is the zero one if it has none.
func (a *adviser) settle(call *advisedCall, placement Placement) {
	a.mu.Lock()
	defer a.mu.Unlock()
	for _, guess := range call.charges {
		a.machines.release(guess)
	}
	if call.charges = nil; placement.Order > a.machines.view.order {
		for _, task := range call.tasks {
			if pools := placement.Pools[task.Key]; len(pools) > 0 {
				a.machines.charge(pools[0], task.Size.terms()).placedAt = placement.Order
			}
		}
	}
}

// start returns the watch. It replaces one that has ended.
func (a *adviser) start(ctx context.Context) (*PoolWatch, error) {
	client := a.placer.client
	if watch := a.current(); watch != nil {
		return watch, nil
	}
	ctx, cancel := context.WithTimeout(ctx, client.replicas.timeout)
	defer cancel()
	select {
	case a.starting <- struct{}{}:
		defer func() { <-a.starting }()
	case <-ctx.Done():
		return nil, client.replicas.gaveUp(ctx, nil)
	}
	if watch := a.current(); watch != nil {
		return watch, nil
	}
	watch, err := client.watchPools(ctx, a.scope)
	if err != nil {
		return nil, err
	}
	a.mu.Lock()
	a.watch = watch
	a.mu.Unlock()
	return watch, client.life.spawn(func() { a.follow(watch) })
}

func (a *adviser) current() *PoolWatch {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.watch
}

// follow lets waiting calls see new machines, until the watch or the placer ends.
func (a *adviser) follow(watch *PoolWatch) {
	var outdated <-chan struct{}
	for a.advising(watch, func() error { outdated = a.machines.view.Outdated(); return nil }) == nil {
		select {
		case <-outdated:
		case <-a.placer.done:
			watch.Close()
		}
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	a.watch = nil
}
