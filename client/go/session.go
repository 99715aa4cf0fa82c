package ordinal

import (
	"slices"
	"time"
)

const (
	// outcomesMax is the number of unacknowledged outcomes that the store keeps for a session.
	outcomesMax    = 256
	sessionIdleMax = time.Minute
)

// A session numbers transactions, so that the store applies each at most once.
type session struct {
	id         uint64
	generation int // It is that of the session's store.
	usedAt     time.Time
	last       uint64
	pending    []uint64 // It is ascending.
	// A session with a doubt takes no more transactions. So the store keeps the outcome until the session expires.
	hasDoubt bool
	hasEnded bool
}

func (s *session) isUsable(now time.Time) bool {
	return !s.hasEnded && !s.hasDoubt && now.Sub(s.usedAt) <= sessionIdleMax
}

// take returns the next sequence number, and the one through which all outcomes are known.
// It fails if the store could then forget the outcome of a pending transaction.
func (s *session) take() (sequence, acknowledged uint64, ok bool) {
	acknowledged = s.last
	if len(s.pending) > 0 {
		acknowledged = s.pending[0] - 1
	}
	if s.last-acknowledged >= outcomesMax {
		return 0, 0, false
	}
	s.last++
	s.pending = append(s.pending, s.last)
	return s.last, acknowledged, true
}

// settle records how the attempts of a transaction have ended.
func (s *session) settle(sequence uint64, tried attempts, now time.Time) {
	s.pending = slices.DeleteFunc(s.pending, func(each uint64) bool { return each == sequence })
	s.hasDoubt = s.hasDoubt || tried.inDoubt
	s.hasEnded = s.hasEnded || tried.sessionEnded
	if tried.decided {
		s.usedAt = now
	}
}

// attempts is what the attempts of one transaction have shown so far.
type attempts struct{ decided, inDoubt, sessionEnded bool }

func (a *attempts) failed(f *failure) {
	a.decided = f.isRefusal()
	a.inDoubt = !a.decided && (a.inDoubt || f.mayHaveEffect())
	a.sessionEnded = f.endsSession()
}
