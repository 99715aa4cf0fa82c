package ordinal

import (
	"context"

	"example.com/ordinal/internal/tree"
)

// A Mirror keeps the rows of some prefixes in memory. It loads them again if it falls behind the store's retention.
// It is safe for concurrent use.
type Mirror struct {
	follower follower
	ranges   []Range
	rows     tree.Map[Row]
}

// A MirrorView is a snapshot that reads the mirrored keys from memory, and all others from the store.
type MirrorView struct {
	*Snapshot
	outdated <-chan struct{}
}

// Outdated is closed when the mirror has other rows than this view, or has ended.
func (v MirrorView) Outdated() <-chan struct{} { return v.outdated }

// Mirror loads the keys with a prefix, or all keys for "", and keeps them current until it is closed.
// It accepts [KeysOnly] and [AndPrefix]. The context covers only the first load.
func (c *Client) Mirror(ctx context.Context, prefix string, options ...FollowOption) (*Mirror, error) {
	scope := scope{prefixes: []string{prefix}}
	if err := scope.apply(options, "KeysOnly"); err != nil {
		return nil, err
	}
	mirror := &Mirror{ranges: mapped(scope.prefixes, Prefix)}
	if err := mirror.follower.start(ctx, c, scope, mirror.apply); err != nil {
		return nil, err
	}
	return mirror, nil
}

// View returns the present state, which may be stale and never changes. That takes constant time.
// It fails only if the mirror has ended, because it was closed or has lost its rights.
func (m *Mirror) View() (MirrorView, error) {
	f := &m.follower
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.end != nil {
		return MirrorView{}, f.end
	}
	snapshot := &Snapshot{replicas: f.client.replicas, at: f.at, mirrored: m.ranges, rows: m.rows, keysOnly: f.feed.scope.keysOnly}
	snapshot.reads = new(viewReads)
	return MirrorView{snapshot, f.outdated.next()}, nil
}

// WaitFor waits until the mirror has reached an order ID, such as that of a commit. During an outage, it
// fails like [Mirror.Outage].
func (m *Mirror) WaitFor(ctx context.Context, order OrderID) error {
	return m.follower.waitFor(ctx, order)
}

// Outage returns [ErrUnavailable] while no replica has served the mirror for the client's timeout. It keeps trying.
func (m *Mirror) Outage() error { return m.follower.feed.outage() }

// Transact is like [Client.Transact], but the first run of body reads from memory. Only a commit validates those
// reads. So if that run fails or writes nothing, body runs again on the current state.
func (m *Mirror) Transact(ctx context.Context, body func(tx *Txn) error) (Committed, error) {
	view, err := m.View()
	if err != nil {
		return Committed{}, err
	}
	if tx := view.Begin(); tx.run(body) == nil && !tx.isReadOnly() {
		if committed, err := m.follower.client.Commit(ctx, tx); !isOutdated(err) {
			return committed, err
		}
	}
	return m.follower.client.Transact(ctx, body)
}

// Close stops following. Existing views stay usable. The error is always nil.
func (m *Mirror) Close() error {
	m.follower.close()
	return nil
}

func (m *Mirror) apply(e event) (moves, differs bool) {
	changes := e.rows
	if e.isState {
		m.rows = tree.Map[Row]{}
	} else if e.record != nil {
		changes = e.record.Changes
	}
	for _, row := range changes {
		if row.Exists() {
			m.rows = m.rows.With(row.Key, row)
		} else {
			m.rows = m.rows.Without(row.Key)
		}
	}
	return true, e.isState || len(changes) > 0
}
