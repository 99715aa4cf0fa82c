package ordinal

import (
	"context"
	"errors"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	pb "example.com/ordinal/internal/storepb"
)

const (
	renewalsPerTTL = 4
	grantsMax      = 3
)

// A LeaseID identifies a lease in the store.
type LeaseID uint64

// A Lease ties rows and claims to the life of this program. The client renews it until it is revoked, or the client is
// closed. It is safe for concurrent use.
type Lease struct {
	client *Client
	id     LeaseID
	ttl    time.Duration
	held   context.Context
	lose   context.CancelFunc

	mu        sync.Mutex
	heldUntil time.Time
}

// GrantLease returns a lease that ends ttl after its last renewal. The context covers only the grant.
func (c *Client) GrantLease(ctx context.Context, ttl time.Duration) (*Lease, error) {
	if ttl < time.Millisecond {
		return nil, invalid("the lease's time to live is %v; give a duration such as 10*time.Second", ttl)
	}
	lease := &Lease{client: c, id: LeaseID(randomID()), ttl: ttl}
	request := &pb.LeaseGrantRequest{Lease: proto.Uint64(uint64(lease.id)), TtlMillis: millis(ttl)}
	// The time counts from the request. So a slow grant is repeated, which renews the lease.
	for grants := 0; grants < grantsMax && time.Until(lease.heldUntil) < ttl/2; grants++ {
		lease.heldUntil = time.Now().Add(ttl)
		if err := c.replicas.call(ctx, rpc{method: pb.Lease_Grant_FullMethodName, request: request, reply: new(pb.LeaseGrantReply)}); err != nil {
			return nil, err
		}
	}
	lease.held, lease.lose = context.WithCancel(c.life.ctx)
	if err := c.life.spawn(lease.keepAlive); err != nil {
		return nil, err
	}
	return lease, nil
}

// ID returns the ID for [WithLease], [Writes.Claim] and [Writes.RequireLease].
func (l *Lease) ID() LeaseID { return l.id }

// IsHeld reports whether the lease is certain to be alive. Once it is false, it stays false.
func (l *Lease) IsHeld() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	if !time.Now().Before(l.heldUntil) {
		l.lose()
	}
	return l.held.Err() == nil
}

// Lost is closed when the lease is no longer certain to be alive. The client then stops renewing it, so its rows go.
func (l *Lease) Lost() <-chan struct{} { return l.held.Done() }

// Revoke ends the lease: the store deletes its rows and releases its claims. After an error, the lease expires.
func (l *Lease) Revoke(ctx context.Context) error {
	l.lose()
	request := &pb.LeaseRevokeRequest{Lease: proto.Uint64(uint64(l.id))}
	err := l.client.replicas.call(ctx, rpc{method: pb.Lease_Revoke_FullMethodName, request: request, reply: new(pb.LeaseRevokeReply)})
	if hasReason(err, "LEASE_UNKNOWN") {
		return nil
	}
	return err
}

// keepAlive is the only writer of heldUntil, so it reads that without the lock.
func (l *Lease) keepAlive() {
	defer l.lose()
	interval := l.ttl / renewalsPerTTL
	limit := interval
	for l.client.life.sleep(l.held, time.Until(l.heldUntil.Add(interval-l.ttl))) && l.IsHeld() {
		sent := time.Now()
		hasEnded, err := l.renew(min(limit, l.heldUntil.Sub(sent)))
		switch {
		case hasEnded || !l.IsHeld():
			return
		case err == nil:
			l.mu.Lock()
			l.heldUntil = sent.Add(l.ttl)
			l.mu.Unlock()
		case !errors.Is(err, ErrUnavailable):
			l.client.replicas.log.Warn("ordinal: a lease cannot be renewed, and keeps trying", "lease", l.id, "error", err)
			l.client.life.sleep(l.held, min(interval/2, time.Until(l.heldUntil)))
		}
		limit = max(interval, 2*time.Since(sent))
	}
}

func (l *Lease) renew(limit time.Duration) (hasEnded bool, err error) {
	ctx, cancel := context.WithTimeout(l.held, limit)
	defer cancel()
	// A stream with one request and one reply is the same as a unary call.
	request, reply := &pb.KeepAliveRequest{Leases: []uint64{uint64(l.id)}}, new(pb.KeepAliveReply)
	err = l.client.replicas.call(ctx, rpc{method: pb.Lease_KeepAlive_FullMethodName, request: request, reply: reply})
	return len(reply.GetEndedLeases()) > 0, err
}
