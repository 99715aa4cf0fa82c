package ordinal

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"time"
)

const resignationPause = time.Second

// A Leadership is a won election. It lasts until you resign, its lease is lost, or somebody changes its key.
// It is safe for concurrent use.
//
// A paused process may not know that it was replaced. So add [Writes.RequireLeadership] to each transaction of the
// leader, and give other systems the [Leadership.Token].
type Leadership struct {
	client *Client
	lease  *Lease
	rows   candidacy
	token  OrderID
	held   context.Context
	lose   context.CancelFunc
	// The guards then prove nothing: a plain put of the same value satisfies them.
	hasLostRow atomic.Bool

	resigning sync.Once
	resigned  chan struct{} // It is closed after the first attempt, whose result is resignErr.
	resignErr error
}

func (l *Leadership) begin(token OrderID) {
	l.token, l.resigned = token, make(chan struct{})
	l.held, l.lose = l.client.life.bind(l.lease.held)
	l.client.leaderships.watch(l)
}

// Token returns the fencing token, which is the order ID of the win. Every later leader has a higher one.
func (l *Leadership) Token() OrderID { return l.token }

// IsHeld reports whether it is not lost, and its lease is held. Once it is false, it stays false.
func (l *Leadership) IsHeld() bool { return l.lease.IsHeld() && l.held.Err() == nil }

// Lost is closed when the leadership has ended. The client reads its key once a second, or less often if it has over
// 100 leaderships. Call [Leadership.Resign] even then, because one of its rows may be left.
func (l *Leadership) Lost() <-chan struct{} { return l.held.Done() }

// Resign frees the key for the next candidate, unless another has it by now. The lease stays. After an error, the client
// keeps trying while the lease is held. If the leadership is lost, Resign does not wait for the store.
func (l *Leadership) Resign(ctx context.Context) error {
	wasHeld := l.IsHeld()
	l.lose()
	l.resigning.Do(func() {
		report := func(err error) {
			l.resignErr = err
			close(l.resigned)
		}
		if err := l.client.life.spawn(func() { l.release(l.token, report) }); err != nil {
			report(err)
		}
	})
	if !wasHeld {
		return nil
	}
	select {
	case <-l.resigned:
		if l.lease.IsHeld() { // Otherwise the rows go with the lease.
			return l.resignErr
		}
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// RequireLeadership adds the guards that this leadership has not ended. A later one does not satisfy them, even with the
// same value and lease.
func (w *Writes) RequireLeadership(leadership *Leadership) { leadership.rows.guard(w) }

// release deletes the rows, and tries until the lease is lost. It reports the result of the first attempt.
// The token is 0 if the outcome of the acquisition is unknown.
func (l *Leadership) release(token OrderID, report func(error)) {
	err := l.deleteRows(token)
	report(err)
	for err != nil && !errors.Is(err, ErrInvalid) && l.client.life.sleep(l.lease.held, resignationPause) {
		err = l.deleteRows(token)
	}
}

func (l *Leadership) deleteRows(token OrderID) error {
	ctx := l.lease.held
	if !l.hasLostRow.Load() {
		if _, err := l.client.Commit(ctx, l.rows.resignation()); !errors.Is(err, ErrRefused) {
			return err
		}
	}
	// Somebody has changed one row. The other must not stay for as long as the lease.
	snapshot := l.client.lazySnapshot()
	rows, err := snapshot.messages(ctx, l.rows.keys())
	intact := l.rows.intact(rows, token)
	if err != nil || len(intact) == 0 {
		return err
	}
	tx := &Txn{snapshot: snapshot, readKeys: map[string]bool{}}
	for _, key := range intact {
		tx.readKeys[key] = true
		tx.Delete(key)
	}
	_, err = l.client.Commit(ctx, tx)
	return err
}
