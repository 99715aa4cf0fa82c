package ordinal_test

import (
	"context"
	"io"
	"net"
	"slices"
	"sync"
	"testing"

	"google.golang.org/genproto/googleapis/rpc/errdetails"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"

	"example.com/ordinal"
	pb "example.com/ordinal/internal/storepb"
)

// A stage is a replica for the work in the background. Its functions answer, and run under its lock.
type stage struct {
	pb.UnimplementedStoreServer
	pb.UnimplementedLeaseServer
	pb.UnimplementedPlacerServer
	address string
	stop    func()

	mu          sync.Mutex
	order       uint64 // It is that of the state that subscribers get.
	onStatus    func() string
	onWrite     func(*pb.Transaction) (reason string) // A placement has no transaction.
	onRead      func() []string                       // Without it, reads fail.
	onKeepAlive func(leases []uint64) (ended []uint64, reason string)
	onRevoke    func() (reason string) // By default, revocations get no answer.
	revoked     []uint64
	records     string // Subscribers get these after the first reply.
}

func startStage(t *testing.T) *stage {
	listener, server := must(net.Listen("tcp", "127.0.0.1:0")), grpc.NewServer()
	s := &stage{address: listener.Addr().String(), stop: server.Stop, order: 1}
	s.onStatus, s.onWrite = func() string { return "" }, func(*pb.Transaction) string { return "" }
	s.onKeepAlive = func([]uint64) ([]uint64, string) { return nil, "" }
	s.onRevoke = func() string { return hung }
	pb.RegisterStoreServer(server, s)
	pb.RegisterLeaseServer(server, s)
	pb.RegisterPlacerServer(server, s)
	go server.Serve(listener)
	t.Cleanup(server.Stop)
	return s
}

func (s *stage) connect(t *testing.T, options ...ordinal.Option) *ordinal.Client {
	return (&scripted{address: s.address}).connect(t, options...)
}

func (s *stage) locked(work func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	work()
}

func (s *stage) await(condition func() bool) {
	eventually(func() (holds bool) {
		s.locked(func() { holds = condition() })
		return holds
	})
}

// fail returns nil for the empty reason. That of a refusal becomes a violation.
func fail(ctx context.Context, reason string) error {
	switch reason {
	case "":
		return nil
	case hung:
		<-ctx.Done()
		return ctx.Err()
	case "GUARD", "LEASE_ENDED":
		violation := parse("current_order: 1 refusals { kind: "+reason+" }", new(pb.Violation))
		return must(status.New(codes.FailedPrecondition, "scripted").WithDetails(&errdetails.ErrorInfo{Reason: "VIOLATION", Domain: "ordinal.dev"}, violation)).Err()
	}
	return errorFor(reason)
}

func (s *stage) Status(context.Context, *pb.StatusRequest) (reply *pb.StatusReply, _ error) {
	s.locked(func() { reply = parse(s.onStatus(), new(pb.StatusReply)) })
	return reply, nil
}

func (s *stage) OpenSession(context.Context, *pb.OpenSessionRequest) (*pb.OpenSessionReply, error) {
	return &pb.OpenSessionReply{Session: proto.Uint64(1)}, nil
}

func (s *stage) write(ctx context.Context, txn *pb.Transaction) error {
	var reason string
	s.locked(func() { reason = s.onWrite(txn) })
	return fail(ctx, reason)
}

func (s *stage) Commit(ctx context.Context, request *pb.CommitRequest) (*pb.CommitReply, error) {
	return parse("committed { order: 7 }", new(pb.CommitReply)), s.write(ctx, request.Transaction)
}

func (s *stage) Read(ctx context.Context, request *pb.ReadRequest) (*pb.ReadReply, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.onRead == nil {
		return s.UnimplementedStoreServer.Read(ctx, request)
	}
	reply := parse("order: 9", new(pb.ReadReply))
	for _, row := range s.onRead() {
		reply.Rows = append(reply.Rows, parse(row, new(pb.Row)))
	}
	return reply, nil
}

func (s *stage) Subscribe(request *pb.SubscribeRequest, stream pb.Store_SubscribeServer) error {
	reply := parse("state { last: true }", new(pb.SubscribeReply))
	s.locked(func() { reply.GetState().Order = proto.Uint64(s.order) })
	if !request.GetInitialState() {
		reply.Kind = &pb.SubscribeReply_Progress{Progress: &pb.Progress{Order: reply.GetState().Order}}
	}
	if err := stream.Send(reply); err != nil {
		return err
	}
	var records string
	if s.locked(func() { records = s.records }); records != "" {
		if err := stream.Send(parse("records { "+records+" }", new(pb.SubscribeReply))); err != nil {
			return err
		}
	}
	return sendHeartbeats(stream)
}

func (s *stage) Place(stream pb.Placer_PlaceServer) error {
	for {
		frame, err := stream.Recv()
		if err != nil {
			return err
		}
		reply := new(pb.PlaceReply)
		for _, call := range frame.Calls {
			if err := s.write(stream.Context(), nil); err != nil {
				return err
			}
			answer := parse(placedAnswer, new(pb.PlaceAnswer))
			answer.Id, reply.Answers = call.Id, append(reply.Answers, answer)
		}
		if err := stream.Send(reply); err != nil {
			return err
		}
	}
}

func (s *stage) Grant(context.Context, *pb.LeaseGrantRequest) (*pb.LeaseGrantReply, error) {
	return new(pb.LeaseGrantReply), nil
}

func (s *stage) Revoke(ctx context.Context, request *pb.LeaseRevokeRequest) (*pb.LeaseRevokeReply, error) {
	var reason string
	s.locked(func() { s.revoked, reason = append(s.revoked, request.GetLease()), s.onRevoke() })
	return new(pb.LeaseRevokeReply), fail(ctx, reason)
}

func (s *stage) awaitRevocation(lease *ordinal.Lease) {
	s.await(func() bool { return slices.Contains(s.revoked, uint64(lease.ID())) })
}

func (s *stage) KeepAlive(stream pb.Lease_KeepAliveServer) error {
	for {
		request, err := stream.Recv()
		if err == io.EOF {
			return nil
		} else if err != nil {
			return err
		}
		reply, reason := new(pb.KeepAliveReply), ""
		s.locked(func() { reply.EndedLeases, reason = s.onKeepAlive(request.Leases) })
		if err := fail(stream.Context(), reason); err != nil {
			return err
		}
		if err := stream.Send(reply); err != nil {
			return err
		}
	}
}
