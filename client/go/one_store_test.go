package ordinal_test

import (
	"context"
	"errors"
	"net"
	"strings"
	"sync/atomic"
	"testing"

	"google.golang.org/genproto/googleapis/rpc/errdetails"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"

	"example.com/ordinal"
	pb "example.com/ordinal/internal/storepb"
)

// A fenced replica names its store, and refuses calls for another one. Without a store, it is of version 0.9.0.
type fenced struct {
	*scripted
	store  atomic.Value
	leader string // If it is set, the replica redirects to it.
}

func startFenced(t *testing.T, store, leader string, script *scripted) *fenced {
	f := &fenced{scripted: script, leader: leader}
	f.store.Store(store)
	listener := must(net.Listen("tcp", "127.0.0.1:0"))
	server := grpc.NewServer(
		grpc.UnaryInterceptor(func(ctx context.Context, request any, _ *grpc.UnaryServerInfo, next grpc.UnaryHandler) (any, error) {
			if err := f.admit(ctx); err != nil {
				return nil, err
			}
			return next(ctx, request)
		}),
		grpc.StreamInterceptor(func(server any, stream grpc.ServerStream, _ *grpc.StreamServerInfo, next grpc.StreamHandler) error {
			if err := f.admit(stream.Context()); err != nil {
				return err
			}
			return next(server, stream)
		}))
	pb.RegisterStoreServer(server, script)
	f.address, f.hanging = listener.Addr().String(), make(chan struct{}, 1)
	go server.Serve(listener)
	t.Cleanup(server.Stop)
	return f
}

func (f *fenced) admit(ctx context.Context) error {
	store, meant := f.store.Load().(string), strings.Join(metadata.ValueFromIncomingContext(ctx, "ordinal-store"), "")
	refusal := status.New(codes.Unavailable, "scripted")
	named := metadata.Pairs("ordinal-store", store)
	if store != "" && meant != store {
		check(grpc.SetTrailer(ctx, named))
		if meant != "" {
			return must(refusal.WithDetails(&errdetails.ErrorInfo{Reason: "WRONG_STORE", Domain: "ordinal.dev"})).Err()
		}
		if f.leader == "" {
			check(grpc.SetHeader(ctx, named))
		}
	}
	if f.leader == "" {
		return nil
	}
	hint := &pb.NotLeader{Leader: &pb.LeaderHint{Address: &f.leader}}
	return must(refusal.WithDetails(&errdetails.ErrorInfo{Reason: "NOT_LEADER", Domain: "ordinal.dev"}, hint)).Err()
}

func TestARedirectToAnotherStoreFailsAndSaysWhy(t *testing.T) {
	other := startFenced(t, "B", "", new(scripted))
	seed := startFenced(t, "A", other.address, new(scripted))
	_, err := seed.connect(t).Put(t.Context(), "k", nil)
	equal(t, errors.Is(err, ordinal.ErrUnavailable) && !errors.Is(err, context.DeadlineExceeded), true)
	equal(t, strings.Contains(err.Error(), other.address+" leads to the store B, but this client uses the store A"), true)
	equal(t, len(other.numbers()), 0)
}

func TestReplicasThatNameNoStoreAreUsed(t *testing.T) {
	for _, stores := range [][2]string{{"", "A"}, {"A", ""}, {"", ""}} {
		leader := startFenced(t, stores[1], "", new(scripted))
		must(startFenced(t, stores[0], leader.address, new(scripted)).connect(t).Put(t.Context(), "k", nil))
		equal(t, leader.numbers(), []string{"1/1/0"})
	}
}

func TestSeedsOfTwoStoresDoNotTakeTurns(t *testing.T) {
	own := startFenced(t, "A", "", &scripted{failures: []string{lost, lost}, replies: []string{lost, "state { last: true }"}})
	other := startFenced(t, "B", "", new(scripted))
	client := own.connect(t, ordinal.WithAddresses(own.address, other.address))
	must(client.Put(t.Context(), "k", nil))
	check(must(client.Mirror(t.Context(), "k")).Close())
	equal(t, own.numbers(), []string{"1/1/0", "1/1/0", "1/1/0"})
	other.locked(func() { equal(t, len(other.commits)+len(other.subscribed), 0) })
}

func TestASuccessorGetsNoRequestOfTheFormerSession(t *testing.T) {
	seed := startFenced(t, "A", "", &scripted{failures: []string{"", "", hung}, outcome: "outcome { committed { order: 9 } }"})
	client := seed.connect(t)
	must(client.Put(t.Context(), "k", nil))
	seed.store.Store("B")
	must(client.Put(t.Context(), "k", nil))
	equal(t, seed.numbers(), []string{"1/1/0", "2/1/0"})

	ctx, cancel := context.WithCancel(t.Context())
	go func() {
		<-seed.hanging
		cancel()
	}()
	_, err := client.Put(ctx, "k", nil)
	var unknown *ordinal.OutcomeUnknownError
	equal(t, errors.As(err, &unknown), true)
	seed.store.Store("C")
	_, err = client.QueryOutcome(t.Context(), unknown)
	equal(t, errors.Is(err, ordinal.ErrOutcomeUnknown), true)
}
