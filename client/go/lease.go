package ordinal

import (
	"context"
	"time"

	"google.golang.org/protobuf/proto"

	pb "example.com/ordinal/internal/storepb"
)

const grantsMax = 3

// A LeaseID identifies a lease in the store.
type LeaseID uint64

// A Lease ties rows and claims to the life of this program. The client renews it until it is revoked, or the client is
// closed. It renews all its leases together, so it can hold many thousands. A Lease is safe for concurrent use.
type Lease struct {
	keeper *keeper
	id     LeaseID
	held   context.Context
	lose   context.CancelFunc

	// The keeper's lock guards these.
	term   leaseTerm
	expiry *time.Timer
}

// GrantLease returns a lease that ends ttl after its last renewal. The context covers only the grant.
func (c *Client) GrantLease(ctx context.Context, ttl time.Duration) (*Lease, error) {
	if ttl < time.Millisecond {
		return nil, invalid("the lease's time to live is %v; give a duration such as 10*time.Second", ttl)
	}
	lease := &Lease{keeper: c.leases, id: LeaseID(randomID()), term: newLeaseTerm(ttl, c.replicas.renewalsPerTTL)}
	request := &pb.LeaseGrantRequest{Lease: proto.Uint64(uint64(lease.id)), TtlMillis: millis(ttl)}
	mayExist := false
	call := rpc{method: pb.Lease_Grant_FullMethodName, request: request, reply: new(pb.LeaseGrantReply)}
	call.failed = func(f *failure) { mayExist = mayExist || f.mayHaveEffect() }
	// The time counts from the request. So a slow grant is repeated, which renews the lease.
	for grants := 0; grants < grantsMax && time.Until(lease.term.heldUntil) < ttl/2; grants++ {
		lease.term.renew(time.Now())
		if err := c.replicas.call(ctx, call); err != nil {
			if mayExist || grants > 0 {
				c.leases.abandon(lease.id)
			}
			return nil, err
		}
	}
	if err := c.leases.keep(lease); err != nil {
		return nil, err
	}
	return lease, nil
}

// ID returns the ID for [WithLease], [Writes.Claim] and [Writes.RequireLease].
func (l *Lease) ID() LeaseID { return l.id }

// IsHeld reports whether the lease is certain to be alive. Once it is false, it stays false.
func (l *Lease) IsHeld() bool { return l.keeper.isHeld(l) }

// Lost is closed when the lease is no longer certain to be alive. The client then stops renewing it, so its rows go.
func (l *Lease) Lost() <-chan struct{} { return l.held.Done() }

// Revoke ends the lease: the store deletes its rows and releases its claims. After an error, the lease expires.
//
// It waits for the store only while the lease would still be held. After that, it returns nil, and the client revokes
// the lease in the background. So a stalled store delays it by at most the rest of the time to live.
func (l *Lease) Revoke(ctx context.Context) error {
	if end := l.keeper.release(l); time.Now().Before(end) {
		ctx, cancel := context.WithDeadline(ctx, end)
		defer cancel()
		if err := l.keeper.revoke(ctx, l.id); err == nil || time.Now().Before(end) {
			return err
		}
	}
	l.keeper.abandon(l.id)
	return nil
}
