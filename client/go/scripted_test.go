package ordinal_test

import (
	"context"
	"fmt"
	"net"
	"slices"
	"sync"
	"testing"
	"time"

	"google.golang.org/genproto/googleapis/rpc/errdetails"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/encoding/prototext"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/durationpb"

	"example.com/ordinal"
	pb "example.com/ordinal/internal/storepb"
)

const (
	lost = "LOST" // The call or stream breaks.
	hung = "HUNG" // The commit gets no answer, or the stream falls silent.
	// The store is overloaded, and asks for a pause that leaves almost none of the client's timeout.
	overloadedForLong = "OVERLOADED_FOR_LONG"
)

// A scripted replica shows the failures that a real one seldom shows.
type scripted struct {
	pb.UnimplementedStoreServer
	address string
	rows    string          // The ReadReply of all keys. Without it, the replica has no reads.
	placer  pb.PlacerServer // Without it, the replica is of version 0.9.
	hanging chan struct{}   // It gets an element when a commit begins to hang.

	mu         sync.Mutex
	failures   []string // The first commits fail for these reasons.
	replies    []string // Streams send these, and then fall silent.
	outcome    string
	history    uint64
	sessions   uint64
	commits    []*pb.Transaction
	headers    []metadata.MD
	timeouts   []time.Duration // Each attempt of a commit had this much time left.
	subscribed []*pb.SubscribeRequest
}

func start(t *testing.T, replica *scripted) *scripted {
	listener := must(net.Listen("tcp", "127.0.0.1:0"))
	server := grpc.NewServer()
	pb.RegisterStoreServer(server, replica)
	if replica.placer != nil {
		pb.RegisterPlacerServer(server, replica.placer)
	}
	replica.address, replica.hanging = listener.Addr().String(), make(chan struct{}, 1000)
	go server.Serve(listener)
	t.Cleanup(server.Stop)
	return replica
}

func (s *scripted) connect(t *testing.T, options ...ordinal.Option) *ordinal.Client {
	usual := []ordinal.Option{ordinal.WithAddresses(s.address), ordinal.WithTimeout(patience), ordinal.WithFirstAttempt(patience)}
	client := must(ordinal.New(append(usual, options...)...))
	t.Cleanup(func() { client.Close() })
	return client
}

func (s *scripted) locked(work func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	work()
}

// numbers returns the session, sequence and acknowledged sequence of each commit.
func (s *scripted) numbers() (numbers []string) {
	s.locked(func() {
		for _, sent := range s.commits {
			numbers = append(numbers, fmt.Sprintf("%d/%d/%d", sent.GetSession(), sent.GetSequence(), sent.GetAcknowledgedThrough()))
		}
	})
	return numbers
}

func (s *scripted) OpenSession(ctx context.Context, _ *pb.OpenSessionRequest) (*pb.OpenSessionReply, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.sessions++
	return &pb.OpenSessionReply{Session: proto.Uint64(s.sessions)}, grpc.SetHeader(ctx, metadata.Pairs("ordinal-history", "recovered"))
}

func (s *scripted) Commit(ctx context.Context, request *pb.CommitRequest) (*pb.CommitReply, error) {
	headers, _ := metadata.FromIncomingContext(ctx)
	reply, reason := &pb.CommitReply{Committed: &pb.Committed{Order: proto.Uint64(7)}}, ""
	s.locked(func() {
		s.commits, s.headers = append(s.commits, request.Transaction), append(s.headers, headers)
		deadline, _ := ctx.Deadline()
		s.timeouts = append(s.timeouts, time.Until(deadline))
		reason, reply.History = pop(&s.failures), proto.Uint64(s.history)
	})
	switch reason {
	case "":
		return reply, nil
	case hung:
		s.hanging <- struct{}{}
		<-ctx.Done()
		return nil, ctx.Err()
	}
	return nil, errorFor(reason)
}

func (s *scripted) QueryOutcome(context.Context, *pb.QueryOutcomeRequest) (*pb.QueryOutcomeReply, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return parse(s.outcome, new(pb.QueryOutcomeReply)), nil
}

func (s *scripted) Subscribe(request *pb.SubscribeRequest, stream pb.Store_SubscribeServer) error {
	s.locked(func() { s.subscribed = append(s.subscribed, request) })
	for {
		var reply string
		switch s.locked(func() { reply = pop(&s.replies) }); reply {
		case lost:
			return errorFor(lost)
		case hung:
			<-stream.Context().Done()
			return nil
		case "":
			return sendHeartbeats(stream)
		}
		if err := stream.Send(parse(reply, new(pb.SubscribeReply))); err != nil {
			return err
		}
	}
}

func sendHeartbeats(stream pb.Store_SubscribeServer) error {
	for {
		select {
		case <-stream.Context().Done():
			return nil
		case <-time.After(time.Second):
			if err := stream.Send(parse("heartbeat {}", new(pb.SubscribeReply))); err != nil {
				return err
			}
		}
	}
}

func errorFor(reason string) error {
	if reason == lost {
		return status.Error(codes.Unavailable, "scripted")
	}
	var pause time.Duration
	if reason == overloadedForLong {
		reason, pause = "OVERLOADED", patience-10*time.Millisecond
	}
	code, ok := map[string]codes.Code{
		"NOT_LEADER": codes.Unavailable, "CONFLICT": codes.Aborted, "EXPIRED": codes.Unauthenticated,
		"OVERLOADED": codes.ResourceExhausted, "STORE_FULL": codes.ResourceExhausted, "MALFORMED": codes.InvalidArgument,
		"DENIED": codes.PermissionDenied, "BAD_TOKEN": codes.Unauthenticated,
	}[reason]
	if !ok {
		code = codes.FailedPrecondition
	}
	failed := must(status.New(code, "scripted").WithDetails(&errdetails.ErrorInfo{Reason: reason, Domain: "ordinal.dev"}))
	if code == codes.ResourceExhausted {
		failed = must(failed.WithDetails(&errdetails.RetryInfo{RetryDelay: durationpb.New(pause)}))
	}
	return failed.Err()
}

func pop(list *[]string) (first string) {
	if len(*list) > 0 {
		first, *list = (*list)[0], slices.Clip((*list)[1:])
	}
	return first
}

func parse[M proto.Message](text string, message M) M {
	check(prototext.Unmarshal([]byte(text), message))
	return message
}

// eventually polls what nothing announces. The timeout of "go test" ends a wait in vain.
func eventually(condition func() bool) {
	for !condition() {
		time.Sleep(5 * time.Millisecond)
	}
}
