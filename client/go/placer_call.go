package ordinal

import (
	"context"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	pb "example.com/ordinal/internal/storepb"
)

const (
	// With the rest of its frame, a call stays within the store's limits. A frame beyond them would end the stream.
	callBytesMax = 14 << 20
	callPartsMax = 1 << 16
	callKeysMax  = 1 << 18
	// A longer list of machines is sent only once in a stream.
	shortListMax = 16
	listsMax     = 64
)

// A placeCall is one call of a placer. It can outlive its caller, so it shares nothing with the tasks.
type placeCall struct {
	began, deadline time.Time
	bytes           int           // It is the size of the message without its machines.
	keys            int           // It counts the pools that a large message names, without its machines.
	hasOperations   bool          // They cannot be undone.
	queued          chan struct{} // Unless it is nil, it is closed when the call begins to wait.
	done            chan struct{} // It is closed when answer or err is set.
	answer          *pb.PlaceAnswer
	err             error

	// After the submission, the placer's lock guards these. Only the stream's sender changes the message.
	message    *pb.PlaceCall
	id         uint64
	machines   [][]string // It has the machines that each task allows. Nil, as a list or as a whole, means all.
	turn       *uint64
	isSent     bool // Some stream has carried it.
	isOnStream bool // The present stream has.
	isDue      bool // The next frames will.
	withdrawal error
	undo       *pb.PlaceAnswer // It is the answer PLACED, which came after the withdrawal.
}

func newPlaceCall(tasks []Task, options []PlaceOption, began time.Time) (*placeCall, error) {
	if len(tasks) == 0 {
		return nil, invalid("the gang is empty; give at least one task")
	}
	message := &pb.PlaceCall{Tasks: make([]*pb.PlaceTask, len(tasks))}
	call := &placeCall{began: began, deadline: began, done: make(chan struct{}), message: message}
	for index := range tasks {
		task, err := tasks[index].encode()
		if err != nil {
			return nil, err
		}
		message.Tasks[index] = task
		call.hasOperations = call.hasOperations || len(task.GetWrites().GetOperations()) > 0
		if machines := tasks[index].Machines; machines != nil {
			if call.machines == nil {
				call.machines = make([][]string, len(tasks))
			}
			call.machines[index] = slices.Clone(machines)
		}
	}
	for _, apply := range options {
		if err := apply(call); err != nil {
			return nil, err
		}
	}
	if message.ReservationPrefix != nil && call.deadline.Equal(began) {
		return nil, invalid("cannot reserve under %q without a wait; add WaitUpTo", message.ReservationPrefix)
	}
	if call.bytes = proto.Size(message); call.bytes > frameBytesMax {
		var parts int
		if countElements(message.ProtoReflect(), &parts, &call.keys); parts > callPartsMax {
			return nil, invalid("the call has %d tasks, demands, guards and writes; give at most %d", parts, callPartsMax)
		}
	}
	return call, call.checkSize(call.machines)
}

// countElements adds the elements of repeated fields at any depth: messages to parts, and all others to keys.
func countElements(message protoreflect.Message, parts, keys *int) {
	for field, value := range message.Range {
		switch isMessage := field.Message() != nil; {
		case field.IsList() && isMessage:
			*parts += value.List().Len()
			for index := range value.List().Len() {
				countElements(value.List().Get(index).Message(), parts, keys)
			}
		case field.IsList():
			*keys += value.List().Len()
		case isMessage && !field.IsMap():
			countElements(value.Message(), parts, keys)
		}
	}
}

// checkSize reports whether any stream can carry the call with these machines.
func (c *placeCall) checkSize(machines [][]string) error {
	bytes, keys := c.bytes, c.keys
	for index, list := range machines {
		if index == 0 || len(list) <= shortListMax || !slices.Equal(list, machines[index-1]) {
			bytes, keys = bytes+listBytes(list), keys+len(list)
		}
	}
	if keys > callKeysMax {
		return invalid("the call lists %d machines and pools, and the limit is %d; use a selector", keys, callKeysMax)
	}
	if bytes > callBytesMax {
		return invalid("the call has %d bytes, and the limit is %d; shorten its values or its lists of machines", bytes, callBytesMax)
	}
	return nil
}

func listBytes(keys []string) (bytes int) {
	for _, key := range keys {
		bytes += len(key) + 3
	}
	return bytes
}

// prepare updates the message for a frame, and returns its approximate size.
func (c *placeCall) prepare(lists *machineLists, now time.Time) (bytes int) {
	c.message.Id, c.message.Turn, c.message.WaitMillis = &c.id, c.turn, nil
	if remaining := c.deadline.Sub(now); remaining > 0 {
		c.message.WaitMillis = millis(remaining)
	}
	for index, machines := range c.machines {
		if machines != nil {
			list := lists.encode(machines)
			if c.message.Tasks[index].Needs.Machines = list; len(list.Keys) > 0 {
				bytes += listBytes(machines)
			}
		}
	}
	return c.bytes + bytes
}

func (c *placeCall) isOver() bool { return c.answer != nil || c.err != nil }

func (c *placeCall) result(tasks []Task) (Placement, error) {
	if c.err != nil {
		return Placement{}, c.err
	}
	return decodePlacement(c.answer, tasks)
}

// unanswered returns the error of a call that ends without its answer.
func (c *placeCall) unanswered(why error) error {
	if !c.isSent {
		return why
	}
	return c.inDoubt(why)
}

// inDoubt matches the error of a context that has withdrawn the call, but no kind that promises that it had no effect.
func (c *placeCall) inDoubt(why any) error {
	err := mayBePlaced(why)
	if c.withdrawal == context.Canceled || c.withdrawal == context.DeadlineExceeded {
		err.cause = c.withdrawal
	}
	return err
}

// machineLists are the long lists that a stream remembers. A new one replaces the oldest.
type machineLists struct {
	remembered [listsMax][]string
	next       int
}

func (l *machineLists) encode(keys []string) *pb.MachineList {
	if len(keys) <= shortListMax {
		return &pb.MachineList{Keys: toBytes(keys)}
	}
	list := new(pb.MachineList)
	index := slices.IndexFunc(l.remembered[:], func(each []string) bool { return slices.Equal(each, keys) })
	if index < 0 {
		index, l.next = l.next, (l.next+1)%listsMax
		l.remembered[index], list.Keys = keys, toBytes(keys)
	}
	list.Number = proto.Uint32(uint32(index + 1))
	return list
}
