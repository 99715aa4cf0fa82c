package ordinal_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/grpc/metadata"
	"google.golang.org/protobuf/proto"

	"example.com/ordinal"
	pb "example.com/ordinal/internal/storepb"
)

const placedAnswer = `id: 1 status: PLACED order: 8 placements { key: "task/1" pools: "node/1" }`

// A scriptedLeader lets the test read the frames, and write the replies. It sends the heartbeats itself.
type scriptedLeader struct {
	pb.UnimplementedPlacerServer
	frames  chan *pb.PlaceFrame
	replies chan string // Each is a reply, hung, or the reason of an error that ends the stream.
	refusal atomic.Value
	token   atomic.Value
}

func startLeader(t *testing.T) (*scriptedLeader, *scripted) {
	t.Parallel()
	leader := &scriptedLeader{frames: make(chan *pb.PlaceFrame, 1000), replies: make(chan string)}
	leader.refusal.Store("")
	return leader, start(t, &scripted{placer: leader})
}

func scriptedPlacer(t *testing.T, options ...ordinal.Option) (*scriptedLeader, *ordinal.Placer) {
	leader, replica := startLeader(t)
	client := replica.connect(t, append([]ordinal.Option{ordinal.WithOutcomeGrace(patience)}, options...)...)
	placer := must(client.Placer(t.Context(), "node/"))
	<-leader.frames
	return leader, placer
}

func (l *scriptedLeader) Place(stream pb.Placer_PlaceServer) error {
	if reason := l.refusal.Load().(string); reason != "" {
		return errorFor(reason)
	}
	l.token.Store(strings.Join(metadata.ValueFromIncomingContext(stream.Context(), "authorization"), ""))
	go func() {
		for frame, err := stream.Recv(); err == nil; frame, err = stream.Recv() {
			l.frames <- frame
		}
	}()
	for reply := ""; stream.Send(parse(reply, new(pb.PlaceReply))) == nil; {
		select {
		case reply = <-l.replies:
		case <-time.After(100 * time.Millisecond):
			reply = ""
		}
		if reply == hung {
			<-stream.Context().Done()
			break
		} else if reply != strings.ToLower(reply) && reply == strings.ToUpper(reply) {
			return errorFor(reply)
		}
	}
	return nil
}

func (l *scriptedLeader) answer(text string) { l.replies <- "answers { " + text + " }" }

// sent starts a call, and returns when the leader has it.
func (l *scriptedLeader) sent(ctx context.Context, placer *ordinal.Placer, task ordinal.Task, options ...ordinal.PlaceOption) (*pb.PlaceCall, <-chan error) {
	ended := inBackground(func() (ordinal.Placement, error) { return placer.Place(ctx, task, options...) })
	return (<-l.frames).GetCalls()[0], ended
}

func isMessage[M proto.Message](t *testing.T, got M, want string) {
	t.Helper()
	if !proto.Equal(got, parse(want, got.ProtoReflect().New().Interface())) {
		t.Errorf("got %v, want %s", got, want)
	}
}

func TestAWrongCallIsNotSent(t *testing.T) {
	leader, placer := scriptedPlacer(t)
	for _, wrong := range []ordinal.Task{
		{Machines: make([]string, 1<<19)}, {OnMachine: slices.Repeat([]ordinal.MachineDemand{ordinal.Names(1, "port")}, 1<<17)},
		{Size: cpu(-1)}, {Selector: "\xff"}, {Strategy: 7}, {Value: []byte("a"), ValueTemplate: "b"}, {Lifetime: ordinal.WithTTL(0)},
		{Value: make([]byte, 16<<20)}, {Also: []ordinal.Demand{{}}}, {OnMachine: []ordinal.MachineDemand{{}}},
		{OnMachine: []ordinal.MachineDemand{ordinal.Names(2, "port")}}, {OnMachine: []ordinal.MachineDemand{ordinal.Devices("gpu/", nil, 0)}},
	} {
		wrong.Key = "task/1"
		is(t, errorOf(placer.Place(t.Context(), wrong)), ordinal.ErrInvalid)
	}
	for _, wrong := range [][]ordinal.PlaceOption{
		{ordinal.WaitUpTo(-1)}, {ordinal.ReserveUnder("reservation/")}, {ordinal.WaitUpTo(1), ordinal.ReserveUnder("")},
		{ordinal.Together("zone"), ordinal.Apart("")}, {ordinal.Apart("\xff")},
	} {
		is(t, errorOf(placer.Place(t.Context(), task("task/1", 1), wrong...)), ordinal.ErrInvalid)
	}
	is(t, errorOf(placer.PlaceGang(t.Context(), nil)), ordinal.ErrInvalid)
	equal(t, len(leader.frames), 0)
}

func TestEachAnswerHasItsKindOfError(t *testing.T) {
	leader, placer := scriptedPlacer(t)
	for status, want := range map[string]error{
		"DENIED": ordinal.ErrDenied, "OVERLOADED": ordinal.ErrUnavailable, "UNKNOWN": ordinal.ErrOutcomeUnknown, "99": ordinal.ErrOutcomeUnknown,
	} {
		call, ended := leader.sent(t.Context(), placer, task("task/1", 1))
		leader.answer(fmt.Sprintf("id: %d status: %s text: 'because'", call.GetId(), status))
		says(t, <-ended, want, "because")
	}
}

func TestANewStreamContinuesTheUnansweredCalls(t *testing.T) {
	for _, fault := range []string{lost, hung, "NOT_LEADER", "EXPIRED"} {
		t.Run(fault, func(t *testing.T) {
			leader, replica := startLeader(t)
			var token atomic.Value
			token.Store("old")
			client := replica.connect(t, ordinal.WithTokenSource(func() (string, error) { return token.Load().(string), nil }))
			placer := must(client.Placer(t.Context(), "node/", ordinal.AndPrefix("host/")))
			id := (<-leader.frames).GetOpening().GetClient()
			pinned := task("task/1", 1)
			for index := range 17 {
				pinned.Machines = append(pinned.Machines, fmt.Sprint("node/", index))
			}
			first, answered := leader.sent(t.Context(), placer, pinned)
			second, ended := leader.sent(t.Context(), placer, pinned, ordinal.WaitUpTo(time.Hour))
			equal(t, len(first.Tasks[0].Needs.Machines.Keys), 17)
			isMessage(t, second.Tasks[0].Needs.Machines, "number: 1")
			leader.replies <- "answers { id: 1 status: FULL } queued { id: 2 turn: 70 } answered_through: 5"
			is(t, <-answered, ordinal.ErrNoCapacity)

			token.Store("new")
			leader.replies <- fault
			isMessage(t, (<-leader.frames).GetOpening(), fmt.Sprintf("prefixes: ['node/', 'host/'] client: %d answered_through: 5 resent_through: 2", id))
			again := (<-leader.frames).GetCalls()[0]
			equal(t, []uint64{again.GetId(), again.GetTurn()}, []uint64{2, 70})
			equal(t, 0 < again.GetWaitMillis() && again.GetWaitMillis() < second.GetWaitMillis(), true)
			equal(t, proto.Equal(again.Tasks[0], first.Tasks[0]), true)
			equal(t, leader.token.Load(), any("Bearer new"))
			leader.answer(strings.Replace(placedAnswer, "id: 1", "id: 2", 1))
			is(t, <-ended, nil)
		})
	}
}

func TestALatePlacementIsUndoneAcrossStreams(t *testing.T) {
	leader, placer := scriptedPlacer(t)
	ctx, cancel := context.WithCancel(t.Context())
	call, ended := leader.sent(ctx, placer, task("task/1", 1))
	cancel()
	isMessage(t, <-leader.frames, "withdrawals { id: 1 }")
	leader.replies <- lost
	equal(t, (<-leader.frames).GetOpening().GetResentThrough(), 1)
	isMessage(t, <-leader.frames, fmt.Sprintf("calls { %v } withdrawals { id: 1 }", call))

	leader.answer(placedAnswer)
	undo := "withdrawals { id: 1 undo { " + placedAnswer + " } }"
	isMessage(t, <-leader.frames, undo)
	leader.replies <- lost
	equal(t, (<-leader.frames).GetOpening().GetResentThrough(), 0)
	isMessage(t, <-leader.frames, undo)
	leader.answer("id: 1 status: WITHDRAWN")
	equal(t, <-ended, context.Canceled)
}

func TestALatePlacementWithWritesStays(t *testing.T) {
	leader, placer := scriptedPlacer(t)
	ctx, cancel := context.WithCancel(t.Context())
	queued := task("task/1", 1)
	queued.Writes = new(ordinal.Writes)
	queued.Writes.Delete("queue/1")
	_, ended := leader.sent(ctx, placer, queued)
	cancel()
	<-leader.frames
	leader.answer(placedAnswer)
	is(t, <-ended, nil)
}

func TestAnUnansweredWithdrawalIsUnknownAndHoldsBackItsRepetition(t *testing.T) {
	leader, placer := scriptedPlacer(t, ordinal.WithOutcomeGrace(0))
	ctx, cancel := context.WithCancel(t.Context())
	_, ended := leader.sent(ctx, placer, task("task/1", 1))
	cancel()
	err := <-ended
	says(t, err, ordinal.ErrOutcomeUnknown, "repeat the call")
	is(t, err, context.Canceled)
	<-leader.frames

	repeated := inBackground(func() (ordinal.Placement, error) { return placer.Place(t.Context(), task("task/1", 1)) })
	leader.answer(placedAnswer)
	isMessage(t, <-leader.frames, "withdrawals { id: 1 undo { "+placedAnswer+" } }")
	leader.answer("id: 1 status: WITHDRAWN")
	equal(t, (<-leader.frames).GetCalls()[0].GetId(), 2)
	placer.Close()
	is(t, <-repeated, ordinal.ErrOutcomeUnknown)
	is(t, errorOf(placer.Place(t.Context(), task("task/2", 1))), ordinal.ErrClosed)
}

func TestOnlyALongWaitOutlivesAnOutage(t *testing.T) {
	leader, replica := startLeader(t)
	client := replica.connect(t, ordinal.WithTimeout(200*time.Millisecond))
	var placer *ordinal.Placer
	eventually(func() bool { placer, _ = client.Placer(t.Context(), "node/"); return placer != nil })
	patient := inBackground(func() (ordinal.Placement, error) {
		return placer.Place(t.Context(), task("task/1", 1), ordinal.WaitUpTo(patience))
	})
	eventually(func() bool { return len((<-leader.frames).GetCalls()) > 0 })
	_, hasty := leader.sent(t.Context(), placer, task("task/2", 1))
	leader.refusal.Store("NOT_LEADER")
	eventually(func() bool { leader.tell(lost); return len(hasty) > 0 })
	err := <-hasty
	equal(t, errors.Is(err, ordinal.ErrOutcomeUnknown) && !errors.Is(err, ordinal.ErrUnavailable), true)
	is(t, errorOf(placer.Place(t.Context(), task("task/3", 1))), ordinal.ErrUnavailable)

	leader.refusal.Store("")
	equal(t, (<-leader.frames).GetOpening().GetResentThrough(), 1)
	<-leader.frames
	leader.answer(placedAnswer)
	is(t, <-patient, nil)
}

// tell gives the reply to a stream, if one is waiting for it.
func (l *scriptedLeader) tell(reply string) {
	select {
	case l.replies <- reply:
	default:
	}
}

func TestAPermanentErrorFailsTheCallsButNotThePlacer(t *testing.T) {
	leader, placer := scriptedPlacer(t)
	_, ended := leader.sent(t.Context(), placer, task("task/1", 1), ordinal.WaitUpTo(patience))
	leader.refusal.Store("MALFORMED")
	leader.replies <- "MALFORMED"
	is(t, <-ended, ordinal.ErrOutcomeUnknown)
	is(t, errorOf(placer.Place(t.Context(), task("task/1", 1))), ordinal.ErrInvalid)

	leader.refusal.Store("")
	ended = inBackground(func() (ordinal.Placement, error) { return placer.Place(t.Context(), task("task/1", 1)) })
	<-leader.frames
	leader.answer(fmt.Sprintf("id: %d status: EXISTS", (<-leader.frames).GetCalls()[0].GetId()))
	is(t, <-ended, ordinal.ErrExists)
}

func TestAPlacerNeedsAnUpgradedLeaderButNoUpgradedFollower(t *testing.T) {
	_, leader := startLeader(t)
	older := start(t, new(scripted))
	_, err := older.connect(t).Placer(t.Context(), "node/")
	equal(t, strings.Contains(fmt.Sprint(err), "upgrade the store first"), true)
	must(older.connect(t, ordinal.WithAddresses(older.address, leader.address)).Placer(t.Context(), "node/"))
}
