package ordinal

import (
	"context"
	"time"

	pb "example.com/ordinal/internal/storepb"
)

func statusCall(reply *pb.StatusReply) rpc {
	return rpc{method: pb.Store_Status_FullMethodName, request: new(pb.StatusRequest), reply: reply}
}

// followMembers runs until the client is closed. So even an idle client survives the replacement of all replicas.
func (r *replicas) followMembers() {
	for r.life.sleep(r.life.ctx, r.membersPause) {
		if status := new(pb.StatusReply); r.call(r.life.ctx, statusCall(status)) == nil {
			r.learn(status)
		}
	}
}

// meetMembers asks the first replica in use, because the client may have to leave its only seed a moment later.
func (r *replicas) meetMembers(ctx context.Context, address string) {
	if r.hasMetMembers.Load() || r.hasMetMembers.Swap(true) {
		return
	}
	if status, err := r.statusAt(ctx, address, r.firstAttempt); err == nil {
		r.learn(status)
	} else if failed := failureOf(err); failed == nil || failed.isTransient() {
		r.hasMetMembers.Store(false)
	}
}

func (r *replicas) statusAt(ctx context.Context, address string, limit time.Duration) (*pb.StatusReply, error) {
	status := new(pb.StatusReply)
	return status, r.attempt(ctx, address, limit, statusCall(status))
}

func (r *replicas) learn(status *pb.StatusReply) {
	members := mapped(status.GetMembers(), (*pb.Member).GetAddress)
	if len(members) == 0 {
		return
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.route.learn(members)
	r.store.listed(members)
	r.conns.retire(func(conn *connection) bool { return !r.route.includes(conn.address) })
}
