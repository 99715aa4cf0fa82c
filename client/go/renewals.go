package ordinal

import (
	"slices"
	"time"
)

const (
	renewedAtOnceMax = 4096 // It is the store's limit for one request.
	renewalPauseMin  = 10 * time.Millisecond
	renewalPauseMax  = time.Hour
	// A denial that lasts longer is final: a renewed token would have been read by then.
	denialMax = 1200 * time.Millisecond
)

// A leaseTerm says until when a lease is certain to be alive, and when to renew it.
type leaseTerm struct {
	ttl, pause     time.Duration
	heldUntil, due time.Time
	// The store denies a whole request for one lease in it. So each denial halves the requests that may have this lease.
	requestMax  int
	deniedSince time.Time // It is the first denial of this lease alone, or zero.
}

func newLeaseTerm(ttl time.Duration, renewalsPerTTL int) leaseTerm {
	return leaseTerm{ttl: ttl, pause: min(max(ttl/time.Duration(renewalsPerTTL), renewalPauseMin), renewalPauseMax)}
}

// renew counts from the moment when the request was sent.
func (t *leaseTerm) renew(sent time.Time) {
	t.heldUntil, t.due = sent.Add(t.ttl), sent.Add(t.pause)
	t.requestMax, t.deniedSince = renewedAtOnceMax, time.Time{}
}

// deny takes the denial of a request with that many leases, and reports whether it is final for this one.
func (t *leaseTerm) deny(leases int, now time.Time) bool {
	if t.requestMax = (leases + 1) / 2; leases > 1 {
		return false
	}
	if t.deniedSince.IsZero() {
		t.deniedSince = now
	}
	t.due = now.Add(min(t.pause, denialMax))
	return now.Sub(t.deniedSince) >= denialMax
}

// A renewal is the next request of a client.
type renewal struct {
	leases []*Lease
	due    time.Time     // Without leases, nothing is to be sent before then.
	pause  time.Duration // It is the shortest of all leases, also of those that wait behind this request.
}

// nextRenewal lets the leases that are half due join those that are due, so that they stay together from then on.
// Those of denied requests go last.
func nextRenewal(leases map[*Lease]bool, now time.Time) renewal {
	next, size := renewal{due: now.Add(renewalPauseMax), pause: renewalPauseMax}, 0
	for lease := range leases {
		next.pause = min(next.pause, lease.term.pause)
		if !lease.term.due.After(now) {
			size = max(size, lease.term.requestMax)
		} else if lease.term.due.Before(next.due) {
			next.due = lease.term.due
		}
	}
	for lease := range leases {
		if lease.term.requestMax == size && lease.term.due.Sub(now) <= lease.term.pause/2 {
			next.leases = append(next.leases, lease)
		}
	}
	slices.SortFunc(next.leases, func(a, b *Lease) int { return a.term.due.Compare(b.term.due) })
	next.leases = next.leases[:min(len(next.leases), size)]
	return next
}
