package ordinal

import (
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	pb "example.com/ordinal/internal/storepb"
)

const (
	suspectAfter     = 400 * time.Millisecond // The store replaces no silent leader sooner.
	leaderCheckLimit = time.Second
)

var leaderCheckPauses = backoff{100 * time.Millisecond, time.Second}

// A leaderCheck asks another replica who leads, while a request waits at the presumed leader. A leader that is frozen
// or cut off closes no connection. The store replaces it much sooner than the request would time out, and a shorter
// timeout would abandon a leader that is merely slow.
type leaderCheck struct {
	replicas *replicas

	mu        sync.Mutex
	waits     map[*wait]time.Time // Each becomes suspect at that time.
	isRunning bool

	// Only run uses these.
	turn    int
	ballot  []uint64 // It is the highest that a replica has reported in this history.
	history uint64
}

// A wait is a request at a replica. Its function leave ends the attempt.
type wait struct {
	address string
	leave   func()
}

func isForTheLeader(method string) bool {
	switch method {
	case pb.Store_Commit_FullMethodName, pb.Store_OpenSession_FullMethodName, pb.Store_QueryOutcome_FullMethodName,
		pb.Lease_Grant_FullMethodName, pb.Lease_KeepAlive_FullMethodName, pb.Lease_Revoke_FullMethodName:
		return true
	}
	return false
}

// expect notes that an answer is due within that time, which is at least suspectAfter. The caller must forget the wait.
func (c *leaderCheck) expect(w *wait, within time.Duration) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.waits[w] = time.Now().Add(within)
	if !c.isRunning {
		c.isRunning = c.replicas.life.spawn(c.run) == nil
	}
}

func (c *leaderCheck) forget(w *wait) {
	c.mu.Lock()
	defer c.mu.Unlock()
	delete(c.waits, w)
}

// run ends when it finds no wait.
func (c *leaderCheck) run() {
	life, pauses := c.replicas.life, leaderCheckPauses
	for pause := suspectAfter; life.sleep(life.ctx, pause); {
		oldest, suspectAt := c.oldest()
		if oldest == nil {
			return
		}
		if pause = min(time.Until(suspectAt), suspectAfter); pause > 0 {
			pauses = leaderCheckPauses
		} else {
			c.ask(oldest.address)
			pause = pauses.next()
		}
	}
}

func (c *leaderCheck) oldest() (oldest *wait, suspectAt time.Time) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for each, at := range c.waits {
		if oldest == nil || at.Before(suspectAt) {
			oldest, suspectAt = each, at
		}
	}
	c.isRunning = oldest != nil
	return oldest, suspectAt
}

func (c *leaderCheck) ask(suspect string) {
	others := c.replicas.othersThan(suspect)
	if len(others) == 0 {
		return
	}
	c.turn++
	status, err := c.replicas.statusAt(c.replicas.life.ctx, others[c.turn%len(others)], leaderCheckLimit)
	if err != nil || c.isOutdated(status) || !isReplaced(suspect, status) {
		return
	}
	c.replicas.leave(suspect, status.GetLeader().GetAddress())
	c.mu.Lock()
	defer c.mu.Unlock()
	for each := range c.waits {
		if each.address == suspect {
			delete(c.waits, each)
			each.leave()
		}
	}
}

// isOutdated is true for a replica that hangs, and keeps naming a leader that others know to be replaced.
func (c *leaderCheck) isOutdated(status *pb.StatusReply) bool {
	ballot := mapped(strings.Split(status.GetBallot(), "."), func(part string) uint64 {
		number, _ := strconv.ParseUint(part, 10, 64)
		return number
	})
	if status.GetHistory() == c.history && slices.Compare(ballot, c.ballot) < 0 {
		return true
	}
	c.ballot, c.history = ballot, status.GetHistory()
	return false
}

// isReplaced is false for an address that no member has, because that may be another name of the leader.
func isReplaced(suspect string, status *pb.StatusReply) bool {
	leader := status.GetLeader().GetAddress()
	return leader != suspect && !isNoAddress(leader) && slices.Contains(mapped(status.GetMembers(), (*pb.Member).GetAddress), suspect)
}
