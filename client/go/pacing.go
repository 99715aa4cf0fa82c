package ordinal

import (
	"time"

	pb "example.com/ordinal/internal/storepb"
)

// The reserve for pauses grows with the time of an answer. Its maximum is more than the leader's own reserve.
const (
	reserveFactor = 8
	reserveMin    = 20 * time.Millisecond
	reserveMax    = time.Second
)

// A pacing decides how much time each attempt of a call gets.
type pacing struct {
	method  string
	total   time.Duration // It is the time of the whole call.
	limit   time.Duration // It is that of the next attempt.
	margin  time.Duration // With less time left, the next attempt would get no outcome.
	inDoubt bool
}

// failed gives a slow store more time for the next attempt.
func (p *pacing) failed(f *failure, taken time.Duration) {
	p.margin, p.inDoubt = 0, p.inDoubt || f.mayHaveEffect()
	switch {
	case f.reason == "REPLICA_BEHIND":
		p.limit = max(p.limit, 4*taken) // A replica that lags gives up after half of the attempt's time.
	case f.reason == "OVERLOADED" && isForTheLeader(p.method):
		// The leader refuses early if the attempt is too short for its queue.
		p.limit = max(p.limit, min(2*p.limit, p.total))
		p.margin = min(taken+taken/2+min(reserveFactor*taken+reserveMin, reserveMax), p.total/2)
	default:
		p.limit = max(p.limit, 2*taken)
	}
}

// isTooLate reports whether another attempt would only make the outcome of a commit unknown.
// One that may have happened is sent again in any case, to learn its outcome.
func (p *pacing) isTooLate(left time.Duration) bool {
	return p.method == pb.Store_Commit_FullMethodName && !p.inDoubt && p.margin > 0 && left < p.margin
}
