package ordinal

import (
	"context"
	"errors"
	"math/rand/v2"
	"slices"
	"time"
)

// Campaign waits until the key is free, and then puts the value there under the lease. Others can read that value, such
// as the winner's address. Candidates win in no particular order, and compete with those in Java and Python.
//
// The context covers only the wait. The error matches [ErrLeaseLost] if the lease is lost meanwhile. After an error,
// the client gives the key back if it has won it after all.
func (c *Client) Campaign(ctx context.Context, key string, value []byte, lease *Lease) (*Leadership, error) {
	if lease == nil {
		return nil, invalid("the campaign for %q has no lease; give one of GrantLease", key)
	}
	waiting, cancel := c.life.bind(ctx)
	defer cancel()
	defer context.AfterFunc(lease.held, cancel)()
	leadership := &Leadership{client: c, lease: lease, rows: newCandidacy(key, value, lease.id, rand.Uint64())}
	token, err := leadership.win(waiting)
	switch {
	case err == nil && lease.IsHeld():
		leadership.begin(token)
		return leadership, nil
	case c.life.err() != nil:
		return nil, ErrClosed
	case !lease.IsHeld() || isRefusedFor(err, LeaseEnded):
		return nil, errorOf(ErrLeaseLost, "the lease %d was lost during the campaign for %q; campaign with a new one", lease.id, key)
	case ctx.Err() != nil:
		return nil, ctx.Err()
	case errors.Is(err, ErrOutcomeUnknown):
		return nil, errorOf(ErrUnavailable, "the campaign for %q has had no answer: %v", key, err)
	}
	return nil, err
}

func isRefusedFor(err error, kind RefusalKind) bool {
	var refused *RefusedError
	return errors.As(err, &refused) && slices.ContainsFunc(refused.Refusals, func(each Refusal) bool { return each.Kind == kind })
}

// win returns the order ID of its acquisition. The caller must cancel ctx afterwards.
func (l *Leadership) win(ctx context.Context) (OrderID, error) {
	changed := make(chan struct{}, 1)
	for isFollowing := false; ctx.Err() == nil; isFollowing = true {
		token, err := l.try(ctx)
		var refused *RefusedError
		if !errors.As(err, &refused) || !isRefusedFor(err, GuardFailed) {
			return token, err
		}
		if !isFollowing {
			if err := l.client.life.spawn(func() { l.announceChanges(ctx, refused.Order, changed) }); err != nil {
				return 0, err
			}
		}
		select {
		case <-changed:
		case <-time.After(l.client.replicas.campaignPause):
		case <-ctx.Done():
		}
	}
	return 0, ctx.Err()
}

// try commits one acquisition. That outlives ctx, so that a win for which nobody waits is known, and is given back.
func (l *Leadership) try(ctx context.Context) (OrderID, error) {
	type outcome struct {
		token OrderID
		err   error
	}
	known := make(chan outcome)
	err := l.client.life.spawn(func() {
		committed, err := l.client.Commit(l.lease.held, l.rows.acquisition())
		mustGiveBack := errors.Is(err, ErrOutcomeUnknown)
		select {
		case known <- outcome{committed.Order, err}:
		case <-ctx.Done():
			mustGiveBack = mustGiveBack || err == nil
		}
		if mustGiveBack {
			l.release(committed.Order, func(error) {})
		}
	})
	if err != nil {
		return 0, err
	}
	select {
	case outcome := <-known:
		return outcome.token, outcome.err
	case <-ctx.Done():
		return 0, ctx.Err()
	}
}

// announceChanges ends at any error, such as a missing right to subscribe. The candidate then only polls.
func (l *Leadership) announceChanges(ctx context.Context, after OrderID, changed chan<- struct{}) {
	subscription, err := l.client.Subscribe(ctx, l.rows.key, AfterOrder(after), KeysOnly())
	if err != nil {
		return
	}
	for record := range subscription.Records(ctx) {
		if slices.ContainsFunc(record.Changes, func(row Row) bool { return row.Key == l.rows.key }) {
			wake(changed)
		}
	}
}
