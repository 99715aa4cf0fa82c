package ordinal

import (
	"errors"
	"strings"

	pb "example.com/ordinal/internal/storepb"
)

// Why a [Placer] has not placed a task. The errors explain more in their text.
var (
	// ErrNoCapacity means that the task did not fit before its wait was over.
	ErrNoCapacity = errors.New("ordinal: no machine has the capacity free")
	// ErrNeverFits means that the task would not fit even if all pools were open and empty. That ends a wait at once.
	ErrNeverFits = errors.New("ordinal: the task never fits")
	// ErrExists means that the task's key exists already.
	ErrExists = errors.New("ordinal: the task exists already")
)

// A Placement says where a task or a gang runs. The tasks may start now.
type Placement struct {
	// Machine is that of the task, or of a gang's first task.
	Machine string
	// Row is the key of that task's row. It differs from the task's key only with [Task.Under].
	Row string
	// Pools has the pools of each task, by its key: its machine, those of Also, those of OnMachine, and with Under, its key.
	Pools map[string][]string
	// Rows has the key of each task's row, by the task's key.
	Rows map[string]string
	// Order is the order ID of the commit.
	Order OrderID
}

func decodePlacement(answer *pb.PlaceAnswer, tasks []Task) (Placement, error) {
	if answer.GetStatus() != pb.PlaceAnswer_PLACED {
		return Placement{}, notPlaced(answer)
	}
	rows := answer.GetPlacements()
	if len(rows) != len(tasks) || len(rows[0].GetPools()) == 0 {
		return Placement{}, mayBePlaced("the store's answer is malformed")
	}
	placement := Placement{Order: OrderID(answer.GetOrder())}
	placement.Pools, placement.Rows = make(map[string][]string, len(rows)), make(map[string]string, len(rows))
	for index, row := range rows {
		key := tasks[index].Key
		placement.Pools[key], placement.Rows[key] = toStrings(row.GetPools()), string(row.GetKey())
	}
	placement.Machine, placement.Row = placement.Pools[tasks[0].Key][0], placement.Rows[tasks[0].Key]
	return placement, nil
}

func notPlaced(answer *pb.PlaceAnswer) error {
	text := answer.GetText()
	switch answer.GetStatus() {
	case pb.PlaceAnswer_EXISTS:
		return &Error{Message: text, kind: ErrExists}
	case pb.PlaceAnswer_FULL:
		return &Error{Message: text, kind: ErrNoCapacity}
	case pb.PlaceAnswer_NEVER_FITS:
		return &Error{Message: text, kind: ErrNeverFits}
	case pb.PlaceAnswer_REFUSED:
		return &RefusedError{Refusals: []Refusal{{text: strings.TrimPrefix(text, "refused: ")}}}
	case pb.PlaceAnswer_WITHDRAWN:
		return &Error{Message: text, kind: ErrUnavailable}
	case pb.PlaceAnswer_INVALID:
		return &Error{Message: text, kind: ErrInvalid}
	case pb.PlaceAnswer_DENIED:
		return &Error{Reason: "DENIED", Message: text, kind: ErrDenied}
	case pb.PlaceAnswer_OVERLOADED:
		return overloaded(text)
	}
	return mayBePlaced(text) // That includes the statuses of later releases.
}

func overloaded(text string) error {
	return &Error{Reason: "OVERLOADED", Message: text, kind: ErrUnavailable}
}

func mayBePlaced(why any) *Error {
	return errorOf(ErrOutcomeUnknown, "the tasks may have been placed (%v); repeat the call to find out", why)
}
