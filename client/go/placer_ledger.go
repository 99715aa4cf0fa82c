package ordinal

import (
	"maps"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	pb "example.com/ordinal/internal/storepb"
)

const (
	pendingPlacementsMax = 65_536
	frameCallsMax        = 4096
	// The last call of a frame may exceed it. The others then have at most half of the parts and keys that the store allows.
	frameBytesMax = 256 << 10
)

// A ledger has the unanswered calls of a placer. It decides what the streams send, and what their replies mean.
type ledger struct {
	calls           map[uint64]*placeCall
	lastID          uint64
	answeredThrough uint64
	// leaving counts, by the key of a task, the withdrawn calls that may still place it and undo that.
	leaving map[string]int
	left    signal

	// What the present stream has to send, and what it remembers.
	due         []*placeCall
	withdrawals []*placeCall
	lists       machineLists
}

func newLedger() ledger { return ledger{calls: map[uint64]*placeCall{}, leaving: map[string]int{}} }

func (l *ledger) submit(call *placeCall) error {
	if len(l.calls) >= pendingPlacementsMax {
		return overloaded("65,536 placements are pending; wait for some, or cancel them")
	}
	if len(l.due) >= 2*pendingPlacementsMax { // The stream is blocked, and callers have given up.
		l.due = slices.DeleteFunc(l.due, (*placeCall).isOver)
	}
	l.lastID++
	call.id, l.calls[l.lastID] = l.lastID, call
	l.schedule(call)
	return nil
}

func (l *ledger) schedule(call *placeCall) {
	if !call.isDue {
		call.isDue, l.due = true, append(l.due, call)
	}
}

// allow replaces the machines of a call, which keeps its turn.
func (l *ledger) allow(call *placeCall, machines [][]string) {
	if !call.isOver() && call.withdrawal == nil {
		call.machines = machines
		l.schedule(call)
	}
}

// withdraw ends a call with the cause, unless it has an answer by then that cannot be undone.
func (l *ledger) withdraw(call *placeCall, cause error) {
	switch {
	case call.isOver() || call.withdrawal != nil:
	case !call.isSent:
		l.finish(call, nil, cause)
	default:
		call.withdrawal = cause
		for _, task := range call.message.Tasks {
			l.leaving[string(task.Key)]++
		}
		if call.isOnStream { // Otherwise the withdrawal follows the call.
			l.withdrawals = append(l.withdrawals, call)
		}
	}
}

func (l *ledger) isLeaving(tasks []Task) bool {
	return len(l.leaving) > 0 && slices.ContainsFunc(tasks, func(task Task) bool { return l.leaving[task.Key] > 0 })
}

func (l *ledger) finish(call *placeCall, answer *pb.PlaceAnswer, err error) {
	delete(l.calls, call.id)
	if call.withdrawal != nil {
		for _, task := range call.message.Tasks {
			key := string(task.Key)
			if l.leaving[key]--; l.leaving[key] == 0 {
				delete(l.leaving, key)
			}
		}
		l.left.notify()
	}
	call.answer, call.err = answer, err
	close(call.done)
}

// abandon ends the chosen calls without their answers.
func (l *ledger) abandon(why error, isChosen func(*placeCall) bool) {
	for _, call := range l.calls {
		if isChosen(call) {
			l.finish(call, nil, call.unanswered(why))
		}
	}
}

func everyCall(*placeCall) bool { return true }

// reopen prepares a new stream, and returns its opening without the client and the prefixes.
func (l *ledger) reopen() *pb.Opening {
	l.due, l.withdrawals, l.lists = nil, nil, machineLists{}
	var resentThrough uint64
	for _, id := range slices.Sorted(maps.Keys(l.calls)) {
		call := l.calls[id]
		if call.isOnStream, call.isDue = false, false; call.undo != nil {
			l.withdrawals = append(l.withdrawals, call)
			continue
		}
		if l.schedule(call); call.isSent {
			resentThrough = id
		}
	}
	return &pb.Opening{AnsweredThrough: proto.Uint64(l.answeredThrough), ResentThrough: &resentThrough}
}

// nextFrame returns nil if there is nothing to send. The frame is valid until the next one.
func (l *ledger) nextFrame(now time.Time) *pb.PlaceFrame {
	calls := make([]*pb.PlaceCall, 0, min(len(l.due), frameCallsMax))
	var withdrawals []*pb.Withdrawal
	bytes := 0
	hasSpace := func() bool { return bytes < frameBytesMax && max(len(calls), len(withdrawals)) < frameCallsMax }
	for len(l.withdrawals) > 0 && hasSpace() {
		if call := takeFirst(&l.withdrawals); !call.isOver() {
			withdrawals = append(withdrawals, &pb.Withdrawal{Id: &call.id, Undo: call.undo})
			bytes += proto.Size(call.undo)
		}
	}
	for len(l.due) > 0 && hasSpace() {
		call := takeFirst(&l.due)
		if call.isDue = false; call.isOver() || call.undo != nil || call.isOnStream && call.withdrawal != nil {
			continue
		}
		call.isSent, call.isOnStream = true, true
		calls, bytes = append(calls, call.message), bytes+call.prepare(&l.lists, now)
		if call.withdrawal != nil {
			withdrawals = append(withdrawals, &pb.Withdrawal{Id: &call.id})
		}
	}
	if len(calls)+len(withdrawals) == 0 {
		return nil
	}
	return &pb.PlaceFrame{Calls: calls, Withdrawals: withdrawals}
}

func takeFirst(queue *[]*placeCall) (first *placeCall) {
	first, (*queue)[0] = (*queue)[0], nil
	*queue = (*queue)[1:]
	return first
}

func (l *ledger) receive(reply *pb.PlaceReply) {
	for _, queued := range reply.GetQueued() {
		if call := l.calls[queued.GetId()]; call != nil {
			if call.turn == nil && call.queued != nil {
				close(call.queued)
			}
			call.turn = proto.Uint64(queued.GetTurn())
		}
	}
	for _, answer := range reply.GetAnswers() {
		if call := l.calls[answer.GetId()]; call != nil {
			l.answer(call, answer)
		}
	}
	if reply.AnsweredThrough != nil {
		l.answeredThrough = reply.GetAnsweredThrough()
	}
}

func (l *ledger) answer(call *placeCall, answer *pb.PlaceAnswer) {
	switch status := answer.GetStatus(); {
	case call.withdrawal == nil || status == pb.PlaceAnswer_PLACED && call.hasOperations:
		l.finish(call, answer, nil)
	case status == pb.PlaceAnswer_PLACED:
		call.undo, l.withdrawals = answer, append(l.withdrawals, call)
	case status == pb.PlaceAnswer_UNKNOWN || call.undo != nil && status != pb.PlaceAnswer_WITHDRAWN:
		l.finish(call, nil, call.inDoubt(answer.GetText()))
	default:
		l.finish(call, nil, call.withdrawal)
	}
}
