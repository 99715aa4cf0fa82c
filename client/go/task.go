package ordinal

import (
	"cmp"
	"errors"
	"slices"
	"time"
)

// Why a [Placer] has not placed a task. The errors explain more in their text.
var (
	// ErrNoCapacity means that the task did not fit before its wait was over.
	ErrNoCapacity = errors.New("ordinal: no machine has the capacity free")
	// ErrNeverFits means that the task would not fit even if all pools were open and empty. That ends a wait at once.
	ErrNeverFits = errors.New("ordinal: the task never fits")
	// ErrExists means that the task's row exists already.
	ErrExists = errors.New("ordinal: the task exists already")
)

// A Task is a new row that takes Size of one machine. Only Key is required.
//
// Its functions get the key of a machine. They run in the placer's goroutine, so they must be quick, and must neither
// wait for the placer nor close it or its client. Do not modify what a task refers to during its call.
type Task struct {
	Key   string
	Value []byte
	Size  Amounts

	// Where filters the machines.
	Where func(machine string) bool
	// Rank orders the machines, and the lowest wins. The pool includes the placer's own pending tasks. Without Rank,
	// and among equal ranks, the choice is random.
	Rank func(machine Pool) float64
	// Also has further demands, such as that for a quota.
	Also []Demand
	// OnMachine returns the demands that depend on the machine, such as those for its GPUs or ports.
	OnMachine func(machine string) []Demand
	// ValueOn returns the value, in place of Value.
	ValueOn func(machine string) []byte
	// Writes has guards that must hold, and writes that commit with the placement.
	Writes *Writes
	// Lifetime is [WithLease] or [WithTTL]. Without it, the row is permanent.
	Lifetime PutOption
}

// A Placement says where a task or a gang runs.
type Placement struct {
	// Machine is that of the task, or of a gang's first task.
	Machine string
	// Pools has the pools of each task, by its key: its machine, then those of Also, and then those of OnMachine.
	Pools map[string][]string
	// Order is the order ID of the commit.
	Order OrderID
}

// A PlaceOption says what a [Placer] does if a task does not fit at once.
type PlaceOption func(*patience)

type patience struct {
	wait        time.Duration
	reservation *string
}

const waitMax = 366 * 24 * time.Hour

// WaitUpTo waits for capacity, for at most a year. The oldest call gets the first chance.
// It does not wait for new machines: see [ErrNeverFits].
func WaitUpTo(wait time.Duration) PlaceOption { return func(p *patience) { p.wait = wait } }

// ReserveUnder reserves the machines that are closest to fitting, so that no scheduler can overtake the tasks there.
// It needs [WaitUpTo]. The call still takes other machines if they become free first.
//
// A reservation is a row whose key is the prefix followed by the task's key. It also holds the task's further
// demands, and ends about 10 seconds after the death of this program.
func ReserveUnder(prefix string) PlaceOption { return func(p *patience) { p.reservation = &prefix } }

func (p patience) check(tasks []task) error {
	if p.wait < 0 || p.wait > waitMax {
		return invalid("the wait is %v; give 0 to a year", p.wait)
	}
	lacksSize := slices.ContainsFunc(tasks, func(t task) bool { return len(t.size) == 0 })
	if p.reservation != nil && (*p.reservation == "" || p.wait == 0 || lacksSize) {
		return invalid("cannot reserve under %q for %v; give a prefix such as \"reservation/\", a wait above 0, and a size for each task",
			*p.reservation, p.wait)
	}
	return nil
}

// A task is a Task that has been checked.
type task struct {
	Task
	size terms
}

func checkTasks(tasks []Task) ([]task, error) {
	if len(tasks) == 0 {
		return nil, invalid("the gang is empty; give at least one task")
	}
	checked, keys := make([]task, len(tasks)), map[string]bool{}
	for index, each := range tasks {
		if each.Key == "" || keys[each.Key] {
			return nil, invalid("a task has the key %q; give each task a key of its own", each.Key)
		}
		if each.Value != nil && each.ValueOn != nil {
			return nil, invalid("%s has both Value and ValueOn; leave one out", each.Key)
		}
		if each.Writes == nil {
			each.Writes = new(Writes)
		}
		keys[each.Key], checked[index] = true, task{each, each.Size.terms().withoutZeros()}
		if err := errors.Join(checked[index].size.check(), each.Writes.err); err != nil {
			return nil, err
		}
	}
	return checked, nil
}

// need describes a size for a message.
func need(size terms) string { return cmp.Or(size.String(), "a place") }

func (t *task) allows(machine string) bool { return t.Where == nil || t.Where(machine) }

func (t *task) demandsOn(machine string) []Demand {
	if t.OnMachine == nil {
		return nil
	}
	return t.OnMachine(machine)
}

func (t *task) namesOn(machine string) (names []Demand) {
	for _, demand := range t.demandsOn(machine) {
		if demand.Kind == Exclusive {
			names = append(names, demand)
		}
	}
	return names
}

func (t *task) valueOn(machine string) []byte {
	if t.ValueOn == nil {
		return t.Value
	}
	return t.ValueOn(machine)
}
