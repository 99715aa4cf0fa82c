package ordinal

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/protobuf/proto"

	pb "example.com/ordinal/internal/storepb"
)

const (
	renewalLimitMax = 24 * time.Second
	abandonedMax    = 1024 // Further leases are left to expire.
)

var renewalPauses = backoff{10 * time.Millisecond, 500 * time.Millisecond}

// A keeper renews all leases of a client, with one request in flight.
type keeper struct {
	replicas  *replicas
	woken     chan struct{}
	abandoned chan LeaseID

	mu        sync.Mutex
	leases    map[*Lease]bool
	wakeAt    time.Time
	unrevoked int // It counts the abandoned leases, with the one in flight.
	revoked   signal
}

func newKeeper(replicas *replicas) *keeper {
	return &keeper{replicas: replicas, woken: make(chan struct{}, 1), abandoned: make(chan LeaseID, abandonedMax), leases: map[*Lease]bool{}}
}

func (k *keeper) keep(lease *Lease) error {
	k.mu.Lock()
	defer k.mu.Unlock()
	if err := k.replicas.life.err(); err != nil {
		return err
	}
	k.leases[lease] = true
	lease.held, lease.lose = context.WithCancel(k.replicas.life.ctx)
	lease.expiry = time.AfterFunc(time.Until(lease.term.heldUntil), func() { k.isHeld(lease) })
	if lease.term.due.Before(k.wakeAt) {
		k.wakeAt = lease.term.due
		wake(k.woken)
	}
	return nil
}

func (k *keeper) isHeld(lease *Lease) bool {
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.check(lease, time.Now())
}

// release stops the renewals, and returns until when the store is certain to keep the lease.
func (k *keeper) release(lease *Lease) time.Time {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.drop(lease)
	return lease.term.heldUntil
}

// check loses a lease whose time is over, and reports whether it is held. The caller holds the lock.
func (k *keeper) check(lease *Lease, now time.Time) bool {
	if !now.Before(lease.term.heldUntil) {
		k.drop(lease)
	}
	return lease.held.Err() == nil
}

// drop needs the lock.
func (k *keeper) drop(lease *Lease) {
	delete(k.leases, lease)
	lease.expiry.Stop()
	lease.lose()
}

// renewAll runs until the client is closed.
func (k *keeper) renewAll() {
	defer k.dropAll()
	life, pauses, hasWarned := k.replicas.life, renewalPauses, false
	for taken := time.Duration(0); life.err() == nil; {
		next := k.plan()
		if len(next.leases) == 0 {
			select {
			case <-time.After(time.Until(next.due)):
			case <-k.woken:
			case <-life.ctx.Done():
			}
			continue
		}
		sent := time.Now()
		err := k.renew(next.leases, min(max(next.pause, 2*taken), renewalLimitMax))
		if taken = time.Since(sent); err == nil {
			pauses, hasWarned = renewalPauses, false
			continue
		}
		if !hasWarned && !errors.Is(err, ErrUnavailable) && life.err() == nil {
			hasWarned = true
			k.replicas.log.Warn("ordinal: the leases cannot be renewed, and the client keeps trying", "error", err)
		}
		life.sleep(life.ctx, min(pauses.next(), next.pause))
	}
}

func (k *keeper) plan() renewal {
	k.mu.Lock()
	defer k.mu.Unlock()
	next := nextRenewal(k.leases, time.Now())
	k.wakeAt = next.due
	return next
}

// renew returns nil if the store has renewed, ended or denied the leases.
func (k *keeper) renew(leases []*Lease, limit time.Duration) error {
	ctx, cancel := context.WithTimeout(k.replicas.life.ctx, limit)
	defer cancel()
	// A stream with one request and one reply is the same as a unary call.
	request := &pb.KeepAliveRequest{Leases: mapped(leases, func(lease *Lease) uint64 { return uint64(lease.id) })}
	reply, isDenied, sent := new(pb.KeepAliveReply), false, time.Now()
	call := rpc{method: pb.Lease_KeepAlive_FullMethodName, request: request, reply: reply}
	call.failed = func(f *failure) { isDenied = f.code == codes.PermissionDenied }
	err := k.replicas.call(ctx, call)
	if err != nil && !isDenied {
		return err
	}
	if k.settle(leases, sent, reply.GetEndedLeases(), err != nil) && err != nil {
		k.replicas.log.Warn("ordinal: a lease is lost, because the store denies its renewal", "lease", leases[0].id, "error", err)
	}
	return nil
}

// settle takes the store's answer, and reports whether that has ended a lease.
func (k *keeper) settle(leases []*Lease, sent time.Time, ended []uint64, isDenied bool) (hasEndedAny bool) {
	slices.Sort(ended)
	k.mu.Lock()
	defer k.mu.Unlock()
	now := time.Now()
	for _, lease := range leases {
		switch _, hasEnded := slices.BinarySearch(ended, uint64(lease.id)); {
		case !k.check(lease, now):
		case hasEnded || isDenied && lease.term.deny(len(leases), now):
			lease.term.heldUntil, hasEndedAny = now, true
			k.drop(lease)
		case !isDenied:
			lease.term.renew(sent)
			lease.expiry.Reset(lease.term.heldUntil.Sub(now))
			wake(lease.renewed)
		}
	}
	return hasEndedAny
}

func (k *keeper) dropAll() {
	k.mu.Lock()
	defer k.mu.Unlock()
	for lease := range k.leases {
		k.drop(lease)
	}
}

func (k *keeper) revoke(ctx context.Context, id LeaseID) error {
	request := &pb.LeaseRevokeRequest{Lease: proto.Uint64(uint64(id))}
	err := k.replicas.call(ctx, rpc{method: pb.Lease_Revoke_FullMethodName, request: request, reply: new(pb.LeaseRevokeReply)})
	if hasReason(err, "LEASE_UNKNOWN") {
		return nil
	}
	return err
}

// abandon has a lease revoked in the background. The store may keep it for seconds longer than the client trusts it.
func (k *keeper) abandon(id LeaseID) {
	k.mu.Lock()
	defer k.mu.Unlock()
	select {
	case k.abandoned <- id:
		k.unrevoked++
	default:
	}
}

// awaitRevocations gives those in the background a moment before the client closes. After that, the leases expire.
func (k *keeper) awaitRevocations() {
	for limit := time.After(k.replicas.revokeGrace); ; {
		k.mu.Lock()
		left, revoked := k.unrevoked, k.revoked.next()
		k.mu.Unlock()
		if left == 0 {
			return
		}
		select {
		case <-revoked:
		case <-limit:
			return
		}
	}
}

// revokeAbandoned runs until the client is closed.
func (k *keeper) revokeAbandoned() {
	for ctx := k.replicas.life.ctx; ; {
		select {
		case id := <-k.abandoned:
			_ = k.revoke(ctx, id) // After an error, the lease expires.
			k.mu.Lock()
			k.unrevoked--
			k.revoked.notify()
			k.mu.Unlock()
		case <-ctx.Done():
			return
		}
	}
}
