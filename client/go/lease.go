package ordinal

import (
	"context"
	"time"

	"google.golang.org/protobuf/proto"

	pb "example.com/ordinal/internal/storepb"
)

// A LeaseID identifies a lease in the store.
type LeaseID uint64

// A Lease ties rows and claims to the life of this program. The client renews it until it is revoked, or the client is
// closed. It renews all its leases together, so it can hold many thousands. A Lease is safe for concurrent use.
type Lease struct {
	keeper *keeper
	id     LeaseID
	held   context.Context
	lose   context.CancelFunc
	// It gets an element with a renewal.
	renewed chan struct{}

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
	lease.renewed = make(chan struct{}, 1)
	request := &pb.LeaseGrantRequest{Lease: proto.Uint64(uint64(lease.id)), TtlMillis: millis(ttl)}
	mayExist := false
	call := rpc{method: pb.Lease_Grant_FullMethodName, request: request, reply: new(pb.LeaseGrantReply)}
	call.failed = func(f *failure) { mayExist = mayExist || f.mayHaveEffect() }
	sent := time.Now()
	if err := c.replicas.call(ctx, call); err != nil {
		if mayExist {
			c.leases.abandon(lease.id)
		}
		return nil, err
	}
	// The time counts from the request. So a grant that has waited is first renewed, which never waits in a queue.
	now := time.Now()
	isLate := now.Sub(sent) >= ttl/time.Duration(c.replicas.lateGrantDivisor)
	if lease.term.renew(sent); isLate {
		lease.term.heldUntil, lease.term.due = now.Add(ttl), now
	}
	err := c.leases.keep(lease)
	if err == nil && isLate {
		err = lease.awaitRenewal(ctx)
	}
	if err != nil {
		return nil, err
	}
	return lease, nil
}

// awaitRenewal also returns nil if the lease is lost first.
func (l *Lease) awaitRenewal(ctx context.Context) error {
	select {
	case <-l.renewed:
		return nil
	case <-l.Lost():
		return l.keeper.replicas.life.err()
	case <-ctx.Done():
		l.keeper.release(l)
		l.keeper.abandon(l.id)
		return l.keeper.replicas.gaveUp(ctx, nil)
	}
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
