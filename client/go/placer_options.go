package ordinal

import (
	"math"
	"time"

	"google.golang.org/protobuf/proto"

	pb "example.com/ordinal/internal/storepb"
)

const waitMax = 366 * 24 * time.Hour

// A PlaceOption applies to one call of a [Placer].
type PlaceOption func(*placeCall) error

// WaitUpTo waits for capacity, for at most a year. The waiting calls of all clients get capacity by priority, and then
// by arrival. It does not wait for new machines: see [ErrNeverFits].
func WaitUpTo(wait time.Duration) PlaceOption {
	return func(call *placeCall) error {
		if wait < 0 || wait > waitMax {
			return invalid("the wait is %v; give 0 to a year", wait)
		}
		call.deadline = call.began.Add(wait)
		return nil
	}
}

// ReserveUnder reserves what a waiting call lacks, so that only a call of higher priority can overtake it. It needs
// [WaitUpTo]. A reservation is a row whose key is the prefix followed by the task's key, and ends with the call.
func ReserveUnder(prefix string) PlaceOption {
	return func(call *placeCall) error {
		if prefix == "" {
			return invalid("the prefix of the reservations is empty; give one such as \"reservation/\"")
		}
		call.message.ReservationPrefix = []byte(prefix)
		return nil
	}
}

// WithPriority lets a call get capacity before the waiting calls of lower priority. The default is 0.
// It stops no task that runs.
func WithPriority(priority int) PlaceOption {
	return func(call *placeCall) error {
		if priority < math.MinInt32 || priority > math.MaxInt32 {
			return invalid("the priority is %d; give one that fits an int32", priority)
		}
		call.message.Priority = proto.Int32(int32(priority))
		return nil
	}
}

// Together places a gang on machines that have the same value of a label, or for "", on one machine.
func Together(label string) PlaceOption {
	return func(call *placeCall) error {
		err := call.checkAffinity(label)
		call.message.Affinity = &pb.PlaceCall_Together{Together: label}
		return err
	}
}

// Apart places a gang on machines that all differ in the value of a label, or for "", on different machines.
func Apart(label string) PlaceOption {
	return func(call *placeCall) error {
		err := call.checkAffinity(label)
		call.message.Affinity = &pb.PlaceCall_Apart{Apart: label}
		return err
	}
}

func (c *placeCall) checkAffinity(label string) error {
	if c.message.Affinity != nil {
		return invalid("the label %q is the second of Together or Apart in one call; give only one of these options", label)
	}
	return checkText(label)
}
