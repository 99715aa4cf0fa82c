package ordinal

import "slices"

// A route chooses the replica for the next attempt. It stays with one until that fails or names the leader.
type route struct {
	current string
	seeds   []string
	known   []string
	turn    int
}

func newRoute(seeds []string) route { return route{current: seeds[0], seeds: seeds, known: seeds} }

// leave moves on from a replica that has failed, unless another call has done so. The leader may be empty.
func (r *route) leave(failed, leader string) {
	if r.current != failed {
		return
	}
	if leader != "" {
		r.current = leader
		return
	}
	// The turns ignore hints, so that hints to a dead leader keep no replica from being tried.
	r.turn++
	if r.known[r.turn%len(r.known)] == failed {
		r.turn++
	}
	r.current = r.known[r.turn%len(r.known)]
}

func (r *route) learn(members []string) {
	r.known = slices.Clone(r.seeds)
	for _, member := range members {
		if member != "" && !slices.Contains(r.known, member) {
			r.known = append(r.known, member)
		}
	}
}

func (r *route) includes(address string) bool {
	return address == r.current || slices.Contains(r.known, address)
}
