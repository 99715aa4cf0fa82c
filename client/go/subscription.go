package ordinal

import (
	"context"
	"iter"
	"sync"
)

// A Subscription delivers the committed records in order, without gaps or repeats. It uses the network only during a
// loop over [Subscription.Records], so it needs no closing.
type Subscription struct {
	feed    *feed
	looping sync.Mutex
}

// Subscribe follows the keys with a prefix, or all keys for "". It begins now, unless you pass [After] or
// [AfterOrder]. It also accepts [Through], [KeysOnly] and [AndPrefix]. The context covers only this call.
func (c *Client) Subscribe(ctx context.Context, prefix string, options ...FollowOption) (*Subscription, error) {
	scope := scope{prefixes: []string{prefix}}
	if err := scope.apply(options, "After", "AfterOrder", "Through", "KeysOnly"); err != nil {
		return nil, err
	}
	if scope.after == nil {
		now, err := c.Snapshot(ctx)
		if err != nil {
			return nil, err
		}
		scope.after = now.at
	}
	return &Subscription{feed: newFeed(c.replicas, scope)}, nil
}

// Records yields the records, and waits for more, even while the store does not answer. A later loop continues after
// the last record of an earlier one. Only one loop can run at a time.
//
// It ends after an error, such as that of ctx, or [ErrNotRetained] if it has fallen behind the store's retention.
func (s *Subscription) Records(ctx context.Context) iter.Seq2[Record, error] {
	return func(yield func(Record, error) bool) {
		if !s.looping.TryLock() {
			yield(Record{}, invalid("another loop reads this subscription; subscribe once for each"))
			return
		}
		defer s.looping.Unlock()
		ctx, cancel := s.feed.replicas.life.bind(ctx)
		defer cancel()
		if err := s.feed.run(ctx, func(e event) bool { return e.record == nil || yield(*e.record, nil) }); err != nil {
			yield(Record{}, err)
		}
	}
}

// Order returns the order ID through which it has delivered everything. Any goroutine may call it.
func (s *Subscription) Order() OrderID { return s.feed.position().order }

// Outage returns [ErrUnavailable] while no replica has served it for the client's timeout. Any goroutine may call it.
func (s *Subscription) Outage() error { return s.feed.outage() }
