package ordinal

import (
	"cmp"

	pb "example.com/ordinal/internal/storepb"
)

// A RefusalKind names the check that has failed. The protocol's Refusal.Kind and PoolProblem list all of them.
type RefusalKind string

// The usual kinds of refusals. The first three are conflicts.
const (
	KeyWritten    RefusalKind = "WRITE"           // A key that was read has been written since.
	KeyDeleted    RefusalKind = "DELETE"          // A key that was read has been deleted since.
	RangeChanged  RefusalKind = "PHANTOM"         // Something in a range that was read has changed since.
	GuardFailed   RefusalKind = "GUARD"           // A guard does not hold, or a row to update or extend is missing.
	BoundExceeded RefusalKind = "BOUND"           // A counter would leave its bounds.
	LeaseEnded    RefusalKind = "LEASE_ENDED"     // A lease has ended, or never existed.
	LeaseFull     RefusalKind = "LEASE_FULL"      // A lease has reached its limit on keys or claims.
	PoolExhausted RefusalKind = "POOL_EXHAUSTED"  // Too little is free, or a name is taken.
	PoolClosed    RefusalKind = "POOL_CLOSED"     // The pool takes no new allocations.
	PoolMissing   RefusalKind = "POOL_MISSING"    // The key does not exist, or is no pool.
	PoolKeyExists RefusalKind = "POOL_KEY_EXISTS" // The key of a new pool exists.
	PoolInUse     RefusalKind = "POOL_IN_USE"     // A deleted pool would still have allocations.
	PoolBelowUse  RefusalKind = "POOL_BELOW_USE"  // A new capacity is below the pool's use.
)

// A Refusal is the check that has failed in a group.
type Refusal struct {
	Kind RefusalKind
	// Key is the key, or the start of the range.
	Key string
	// Dimension is the dimension of the pool that falls short, if any.
	Dimension string
	// Present is the value of a counter, or the free amount of a pool. Shortfall is how much it lacks.
	Present, Shortfall int64
	// Unmet is set if too few candidates could meet a demand.
	Unmet *UnmetDemand
	// Holders has up to three of the rows that keep a pool in use.
	Holders []string
	// Lease is the lease that has ended or is full.
	Lease LeaseID

	text string
}

// String returns the store's explanation, whose wording may change.
func (r Refusal) String() string { return cmp.Or(r.text, r.Key+": "+string(r.Kind)) }

// An UnmetDemand is a demand that too few candidates could meet.
type UnmetDemand struct {
	// Row is the key of the row. Demand and Alternative are indexes.
	Row                 string
	Demand, Alternative int
	// Exhausted, Closed and Missing count the candidates, over all alternatives that have failed on a demand.
	Exhausted, Closed, Missing int
	// Of the exhausted candidates, TooSmall would not fit even if they were empty, and Reserved others have a reservation.
	TooSmall, Reserved int
	// Needed and Capacity belong to the refusal's pool and dimension. The transaction itself had already Taken some.
	Needed, Capacity, Taken int64
}

// NeverFits reports whether every candidate is missing or too small, so that waiting does not help.
func (u UnmetDemand) NeverFits() bool { return u.Closed == 0 && u.Exhausted == u.TooSmall }

func decodeRefusal(from *pb.Refusal) Refusal {
	refusal := Refusal{
		Kind:      RefusalKind(from.GetKind().String()),
		Key:       string(from.GetKey()),
		Dimension: from.GetDimension(),
		Present:   from.GetPresent(),
		Shortfall: int64(from.GetShortfall()),
		Holders:   toStrings(from.GetHolders()),
		Lease:     LeaseID(from.GetLease()),
		text:      from.GetText(),
	}
	if problem := from.GetPoolProblem(); problem != pb.PoolProblem_POOL_PROBLEM_UNSPECIFIED {
		refusal.Kind = RefusalKind(problem.String())
	}
	if unmet := from.GetUnmet(); unmet != nil {
		refusal.Unmet = &UnmetDemand{
			Row: string(unmet.GetRow()), Demand: int(unmet.GetDemand()), Alternative: int(unmet.GetAlternative()),
			Exhausted: int(unmet.GetExhausted()), Closed: int(unmet.GetClosed()), Missing: int(unmet.GetMissing()),
			TooSmall: int(unmet.GetTooSmall()), Reserved: int(unmet.GetReserved()), Taken: int64(unmet.GetTaken()),
			Needed: int64(unmet.GetLack().GetNeeded()), Capacity: int64(unmet.GetLack().GetCapacity()),
		}
	}
	return refusal
}

func refusedAt(order uint64, refusals []*pb.Refusal) *RefusedError {
	refused := &RefusedError{Refusals: mapped(refusals[:min(len(refusals), refusalsMax)], decodeRefusal), Order: OrderID(order)}
	for _, refusal := range refusals {
		switch refusal.GetKind() {
		case pb.Refusal_WRITE, pb.Refusal_DELETE, pb.Refusal_PHANTOM, pb.Refusal_JOURNAL_MOVED:
			refused.isConflict = true
		}
	}
	return refused
}
