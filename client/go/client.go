package ordinal

import (
	"context"
	"iter"
	"sync"

	pb "example.com/ordinal/internal/storepb"
)

// A Client is a connection to a store. It is safe for concurrent use, so a program needs only one.
type Client struct {
	life        *lifetime
	replicas    *replicas
	sessions    *sessions
	leases      *keeper
	leaderships *leadershipWatch
	hot         hotKeys
	inFlight    chan struct{} // It has an element for each asynchronous commit.
	placers     sync.Map      // Its keys are the open placers.
	closing     sync.Once
}

// New returns a client. It connects later, so New fails only for wrong options or unreadable files. Until you close it,
// the client follows the store's members, even while it is idle.
//
// The options override the variables ORDINAL_ADDRESSES, ORDINAL_TLS_CERT, ORDINAL_TLS_KEY, ORDINAL_TLS_CA and
// ORDINAL_TOKEN_FILE. Without either, the client uses the store of "ordinal up".
func New(options ...Option) (*Client, error) {
	config, err := configure(options)
	if err != nil {
		return nil, err
	}
	life := newLifetime()
	replicas := newReplicas(config, life)
	client := &Client{
		life:        life,
		replicas:    replicas,
		sessions:    newSessions(replicas, config.name),
		leases:      newKeeper(replicas),
		leaderships: &leadershipWatch{replicas: replicas},
		inFlight:    make(chan struct{}, outcomesMax),
	}
	for _, work := range []func(){replicas.followMembers, client.leases.renewAll, client.leases.revokeAbandoned} {
		_ = life.spawn(work) // It fails only after Close.
	}
	return client, nil
}

// Close ends the client's calls, subscriptions, mirrors, watches and placers, and waits for their goroutines.
// Those of gRPC end a moment later. Leases that were not revoked expire, with their leaderships. The error is always nil.
func (c *Client) Close() error {
	c.closing.Do(func() {
		c.closePlacers()
		c.leases.awaitRevocations()
		c.life.end()
		c.sessions.close()
		c.replicas.close()
		c.life.wait()
	})
	return nil
}

// closePlacers lets them withdraw their calls, all at the same time.
func (c *Client) closePlacers() {
	var stopping []*Placer
	for placer := range c.placers.Range {
		stopping = append(stopping, placer.(*Placer))
		placer.(*Placer).stop()
	}
	for _, placer := range stopping {
		placer.Close()
	}
}

// Get reads one key, and sees every commit that was acknowledged before the call.
// A missing key is no error: see [Row.Exists].
func (c *Client) Get(ctx context.Context, key string) (Row, error) {
	return c.lazySnapshot().Get(ctx, key)
}

// Scan yields the rows of a range, ascending by key, all from one current snapshot. It ends after an error.
func (c *Client) Scan(ctx context.Context, keys Range) iter.Seq2[Row, error] {
	return func(yield func(Row, error) bool) { c.lazySnapshot().Scan(ctx, keys)(yield) }
}

// Holders yields the rows of a range that hold an allocation of a pool, ascending by key. It takes time in proportion
// to their number. Each page of about 1 MiB is current, but the pages are not one snapshot.
func (c *Client) Holders(ctx context.Context, pool string, rows Range) iter.Seq2[Row, error] {
	return pagedRows(func(previous *pb.ReadReply) (*pb.ReadReply, error) {
		request := &pb.ListHoldersRequest{Pool: []byte(pool), Range: rows.encode()}
		if previous != nil {
			request.Continuation, request.History = previous.Continuation, previous.History
		}
		page := new(pb.ReadReply)
		return page, c.replicas.call(ctx, rpc{method: pb.Store_ListHolders_FullMethodName, request: request, reply: page})
	})
}

// Put commits a transaction that only calls [Writes.Put].
func (c *Client) Put(ctx context.Context, key string, value []byte, options ...PutOption) (Committed, error) {
	var tx Txn
	tx.Put(key, value, options...)
	return c.Commit(ctx, &tx)
}

// Delete commits a transaction that only calls [Writes.Delete].
func (c *Client) Delete(ctx context.Context, key string) (Committed, error) {
	var tx Txn
	tx.Delete(key)
	return c.Commit(ctx, &tx)
}

// Add commits a transaction that only calls [Writes.Add].
func (c *Client) Add(ctx context.Context, key string, delta int64) (Committed, error) {
	var tx Txn
	tx.Add(key, delta)
	return c.Commit(ctx, &tx)
}
