package ordinal

import (
	"context"
	"errors"
	"sync"
	"time"
)

const outageCheckPause = time.Second

// A follower applies the events of a feed to a state in memory. Mirrors and watches are followers.
type follower struct {
	client *Client
	feed   *feed
	cancel context.CancelFunc
	done   chan struct{}

	mu sync.Mutex // It also guards the state.
	// apply changes the state. It reports whether views move to the event's position, and whether they then differ.
	apply func(event) (moves, differs bool)
	at    *position
	// The history of the client's last commit, at the moment when the follower entered its own history.
	earlierHistory uint64
	end            error
	moved          signal
	outdated       signal
}

// start follows in a goroutine, and waits for the first state.
func (f *follower) start(ctx context.Context, client *Client, scope scope, apply func(event) (moves, differs bool)) error {
	running, cancel := context.WithCancel(client.life.ctx)
	f.client, f.feed, f.cancel, f.done, f.apply = client, newFeed(client.replicas, scope), cancel, make(chan struct{}), apply
	if err := client.life.spawn(func() { f.run(running) }); err != nil {
		return err
	}
	ctx, stop := context.WithTimeout(ctx, client.replicas.timeout)
	defer stop()
	err := f.waitFor(ctx, 0)
	if err == context.DeadlineExceeded {
		err = client.replicas.unavailable(f.feed.lastFailure(), err)
	}
	if err != nil {
		f.close()
	}
	return err
}

func (f *follower) run(ctx context.Context) {
	defer close(f.done)
	defer f.cancel()
	err := f.feed.run(ctx, f.take)
	for ; errors.Is(err, ErrNotRetained); err = f.feed.run(ctx, f.take) {
		f.feed.update(func() { f.feed.at = nil }) // It has fallen behind, and loads the state again.
	}
	if ctx.Err() != nil {
		err = ErrClosed
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	f.end = err
	f.moved.notify()
	f.outdated.notify()
}

func (f *follower) take(e event) bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	moves, differs := f.apply(e)
	if moves {
		if f.at == nil || f.at.history != e.at.history {
			f.earlierHistory = f.client.sessions.commitHistory.Load()
		}
		f.at = &e.at
		f.moved.notify()
	}
	if differs {
		f.outdated.notify()
	}
	return true
}

func (f *follower) waitFor(ctx context.Context, order OrderID) error {
	for {
		f.mu.Lock()
		end, hasReached, moved := f.end, f.hasReached(order), f.moved.next()
		f.mu.Unlock()
		if end != nil || hasReached {
			return end
		}
		select {
		case <-moved:
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(outageCheckPause):
			if err := f.feed.outage(); err != nil {
				return err
			}
		}
	}
}

// hasReached is false for a state from before a restore: it lacks the client's later commits, whatever its order ID.
func (f *follower) hasReached(order OrderID) bool {
	committedIn := f.client.sessions.commitHistory.Load()
	return f.at != nil && f.at.order >= order && (committedIn == f.at.history || committedIn == f.earlierHistory)
}

func (f *follower) close() {
	f.cancel()
	<-f.done
}
