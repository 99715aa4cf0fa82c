package ordinal

import (
	"context"
	"sync"
	"time"
)

// A lifetime owns the goroutines of a client.
type lifetime struct {
	ctx     context.Context // Its cause is ErrClosed.
	cancel  context.CancelCauseFunc
	mu      sync.Mutex // No goroutine starts after end.
	running sync.WaitGroup
}

func newLifetime() *lifetime {
	ctx, cancel := context.WithCancelCause(context.Background())
	return &lifetime{ctx: ctx, cancel: cancel}
}

func (l *lifetime) err() error { return context.Cause(l.ctx) }

// spawn runs work in a goroutine, which must return soon after the end.
func (l *lifetime) spawn(work func()) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	if err := l.err(); err != nil {
		return err
	}
	l.running.Add(1)
	go func() {
		defer l.running.Done()
		work()
	}()
	return nil
}

// bind returns a context that also ends with the lifetime.
func (l *lifetime) bind(ctx context.Context) (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithCancelCause(ctx)
	stop := context.AfterFunc(l.ctx, func() { cancel(ErrClosed) })
	return ctx, func() {
		stop()
		cancel(nil)
	}
}

// sleep reports whether the whole time has passed before the end of ctx or the lifetime.
func (l *lifetime) sleep(ctx context.Context, duration time.Duration) bool {
	select {
	case <-time.After(duration):
		return true
	case <-ctx.Done():
	case <-l.ctx.Done():
	}
	return false
}

// interruption returns the error of a call that the lifetime or ctx has ended, or nil.
func (l *lifetime) interruption(ctx context.Context) error {
	if err := l.err(); err != nil {
		return err
	}
	return ctx.Err()
}

func (l *lifetime) end() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.cancel(ErrClosed)
}

func (l *lifetime) wait() { l.running.Wait() }

// wake leaves an element in a channel that has space for one.
func wake(woken chan<- struct{}) {
	select {
	case woken <- struct{}{}:
	default:
	}
}

// A signal wakes all who wait for the next change of some state. The lock of that state guards it.
type signal struct{ waiting chan struct{} }

func (s *signal) next() <-chan struct{} {
	if s.waiting == nil {
		s.waiting = make(chan struct{})
	}
	return s.waiting
}

func (s *signal) notify() {
	if s.waiting != nil {
		close(s.waiting)
		s.waiting = nil
	}
}
