package ordinal

import (
	"context"
	"errors"
	"time"
)

// Transact runs body on the current state, and commits its writes. After a conflict it repeats both, until the
// client's timeout is over. So body must have no other effects than setting variables, and must not keep tx.
//
// If body returns an error, nothing commits, and Transact returns that error. A refusal that is no conflict is
// returned too, because repeating would not help. Contenders for one key take turns, so that none of them starves.
func (c *Client) Transact(ctx context.Context, body func(tx *Txn) error) (Committed, error) {
	deadline := time.Now().Add(c.replicas.timeout)
	pauses := backoff{2 * time.Millisecond, 200 * time.Millisecond}
	contended := ""
	for {
		snapshot := c.lazySnapshot()
		snapshot.hot = &c.hot
		if contended != "" { // Only the first read can wait for a turn, and the body may begin with another.
			if _, err := snapshot.Get(ctx, contended); err != nil {
				return Committed{}, err
			}
		}
		began, tx := time.Now(), snapshot.Begin()
		err := tx.run(body)
		if err != nil && !isOutdated(tx.err) { // The error is the body's own, whatever it matches.
			return Committed{}, err
		}
		var committed Committed
		if err == nil {
			committed, err = c.finish(ctx, tx)
		}
		pause := pauses.next()
		if !isOutdated(err) || time.Until(deadline) <= pause {
			return committed, err
		}
		if contended = tx.contendedKey(err); contended != "" {
			c.hot.add(contended, time.Since(began))
		}
		if !c.life.sleep(ctx, pause) {
			return Committed{}, errors.Join(c.life.interruption(ctx), err)
		}
	}
}

// finish commits a transaction whose body has run, if it has something to commit.
func (c *Client) finish(ctx context.Context, tx *Txn) (Committed, error) {
	// A turn for a key that stays as it is would only delay others.
	c.hot.forget(func(key string) bool { return tx.readKeys[key] && !tx.affects(key) })
	if !tx.isReadOnly() {
		return c.Commit(ctx, tx)
	}
	err := tx.snapshot.fix(ctx)
	return Committed{Order: tx.Order()}, err
}

func (t *Txn) run(body func(*Txn) error) error {
	defer func() { t.isSealed = true }()
	return body(t)
}

func (t *Txn) affects(key string) bool {
	t.written.update(t.operations, t.groups)
	return t.written.affected[key]
}

// contendedKey returns a key that the transaction wanted to change, and that another has changed first, or "".
func (t *Txn) contendedKey(err error) string {
	if refused := (*RefusedError)(nil); errors.As(err, &refused) {
		for _, refusal := range refused.Refusals {
			if t.affects(refusal.Key) {
				return refusal.Key
			}
		}
	}
	return ""
}

func isOutdated(err error) bool { return errors.Is(err, ErrConflict) || errors.Is(err, ErrNotRetained) }
