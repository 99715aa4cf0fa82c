package ordinal

import (
	"context"
	"slices"
	"time"
)

// A PoolWatch keeps the resource pools under some prefixes in memory. It is safe for concurrent use.
//
// It costs far less than a [Mirror], because the store sends only the newest numbers of each pool that has changed.
// So its views skip order IDs.
type PoolWatch struct {
	follower follower
	// The pools of the present stream, and those of views. They differ while a new stream's replica lags.
	pools, published []Pool
	isShared         bool // A view may refer to pools.
	hasUnpublished   bool
}

// WatchPools loads the pools whose keys have a prefix, or all for "", and keeps them current until it is closed.
// It accepts [WithDelay] and [AndPrefix]. The context covers only the first load.
func (c *Client) WatchPools(ctx context.Context, prefix string, options ...FollowOption) (*PoolWatch, error) {
	scope, err := poolScope(prefix, options)
	if err != nil {
		return nil, err
	}
	return c.watchPools(ctx, scope)
}

func poolScope(prefix string, options []FollowOption) (scope, error) {
	delay := 100 * time.Millisecond
	pools := scope{prefixes: []string{prefix}, keysOnly: true, poolDelay: &delay}
	err := pools.apply(options, "WithDelay")
	return pools, err
}

func (c *Client) watchPools(ctx context.Context, scope scope) (*PoolWatch, error) {
	watch := new(PoolWatch)
	if err := watch.follower.start(ctx, c, scope, watch.apply); err != nil {
		return nil, err
	}
	return watch, nil
}

// View returns the present state, which may be stale and never changes.
// It fails only if the watch has ended, because it was closed or has lost its rights.
func (w *PoolWatch) View() (PoolView, error) {
	f := &w.follower
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.end != nil {
		return PoolView{}, f.end
	}
	w.isShared = true
	return PoolView{f.at.order, w.published, f.outdated.next()}, nil
}

// WaitFor waits until the watch has reached an order ID. That of one of this client's own commits or refusals arrives
// without the watch's delay. During an outage, it fails like [PoolWatch.Outage].
func (w *PoolWatch) WaitFor(ctx context.Context, order OrderID) error {
	w.follower.feed.followClient()
	return w.follower.waitFor(ctx, order)
}

// Outage returns [ErrUnavailable] while no replica has served the watch for the client's timeout. It keeps trying.
func (w *PoolWatch) Outage() error { return w.follower.feed.outage() }

// Close stops following. Existing views stay usable. The error is always nil.
func (w *PoolWatch) Close() error {
	w.follower.close()
	return nil
}

func (w *PoolWatch) apply(e event) (moves, differs bool) {
	changes := poolChangesOf(e)
	if e.isState {
		w.pools = nil
	}
	if e.isState || len(changes) > 0 {
		if w.isShared {
			w.pools, w.isShared = slices.Clone(w.pools), false
		}
		w.pools, w.hasUnpublished = changePools(w.pools, changes), true
	}
	// Only a new stream can lag, and its state has replaced the list that is published.
	if at := w.follower.at; at != nil && at.history == e.at.history && e.at.order < at.order {
		return false, false
	}
	differs, w.published, w.hasUnpublished = w.hasUnpublished, w.pools, false
	return true, differs
}

// poolChangesOf also reads rows and records, which a replica may send in place of updates of pools.
func poolChangesOf(e event) []poolChange {
	rows := e.rows
	if e.record != nil {
		rows = e.record.Changes
	}
	changes := e.pools
	for _, row := range rows {
		change := poolChange{key: row.Key}
		if row.Pool != nil {
			change.pool = *row.Pool
		}
		changes = append(changes, change)
	}
	return changes
}
