package ordinal

import (
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	pb "example.com/ordinal/internal/storepb"
)

// A FollowOption configures a [Subscription], a [Mirror], a [PoolWatch] or a [Placer]. Each option says where it
// applies. Anywhere else, it is an error.
type FollowOption struct {
	name  string
	apply func(*scope)
}

// A scope is what a stream asks for.
type scope struct {
	prefixes  []string
	keysOnly  bool
	after     *position
	through   *OrderID
	poolDelay *time.Duration // It is set for a watch of pools.
}

// AndPrefix follows a further prefix. It applies everywhere.
func AndPrefix(prefix string) FollowOption {
	return FollowOption{"AndPrefix", func(s *scope) { s.prefixes = append(s.prefixes, prefix) }}
}

// KeysOnly leaves values and counters out of a subscription or a mirror. Pools and allocations stay.
// Transactions on such a mirror read from the store.
func KeysOnly() FollowOption {
	return FollowOption{"KeysOnly", func(s *scope) { s.keysOnly = true }}
}

// After begins a subscription with the first commit that a snapshot lacks.
func After(snapshot *Snapshot) FollowOption {
	return FollowOption{"After", func(s *scope) { s.after = snapshot.at }}
}

// AfterOrder begins a subscription after an order ID. Unlike [After], it does not notice that the store has been
// restored since, and has reused order IDs.
func AfterOrder(order OrderID) FollowOption {
	return FollowOption{"AfterOrder", func(s *scope) { s.after = &position{order: order} }}
}

// Through ends a subscription when it has delivered everything through an order ID.
func Through(order OrderID) FollowOption {
	return FollowOption{"Through", func(s *scope) { s.through = &order }}
}

// WithDelay lets the store collect changes for a watch for this long, at most a second. The default is 100 ms.
// The store sends them sooner after this client commits. In a placer, it applies to [Task.Where] and [Task.Rank].
func WithDelay(delay time.Duration) FollowOption {
	return FollowOption{"WithDelay", func(s *scope) { s.poolDelay = &delay }}
}

// apply accepts AndPrefix, and the options with the given names.
func (s *scope) apply(options []FollowOption, accepted ...string) error {
	for _, option := range options {
		if option.name != "AndPrefix" && !slices.Contains(accepted, option.name) {
			return invalid("the option %q does not apply to this call; leave it out", option.name)
		}
		option.apply(s)
	}
	if s.poolDelay != nil && (*s.poolDelay < 0 || *s.poolDelay > time.Second) {
		return invalid("the delay is %v; give 0 to 1s", *s.poolDelay)
	}
	return nil
}

// request asks for the records after a position, or without one, for the state and the records after it.
func (s *scope) request(after *position, allowStale bool) *pb.SubscribeRequest {
	request := &pb.SubscribeRequest{KeysOnly: &s.keysOnly, Heartbeats: proto.Bool(true), AllowStale: &allowStale}
	if !slices.Contains(s.prefixes, "") {
		request.Prefixes = toBytes(s.prefixes)
	}
	if s.poolDelay != nil {
		request.PoolDelayMillis = proto.Uint32(uint32(s.poolDelay.Milliseconds()))
	}
	if after == nil || s.poolDelay != nil { // A watch of pools cannot resume.
		request.InitialState = proto.Bool(true)
		return request
	}
	request.AfterOrder, request.History = proto.Uint64(uint64(after.order)), proto.Uint64(after.history)
	if s.through != nil {
		request.ThroughOrder = proto.Uint64(uint64(*s.through))
	}
	return request
}
