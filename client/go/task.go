package ordinal

import (
	"cmp"
	"math"
	"unicode/utf8"

	"google.golang.org/protobuf/proto"

	pb "example.com/ordinal/internal/storepb"
)

// A Task is a new row that takes Size of one machine. Only Key is required. Do not modify what it refers to during its call.
//
// In a template, {machine} stands for the machine's key, {name} for the rest of that key after the placer's prefix,
// {label:NAME} for the value of its label, and {{ for {.
type Task struct {
	Key   string
	Value []byte
	Size  Amounts

	// Selector has terms between commas, which must all hold for the machine's labels: "zone=a", "zone=a|b",
	// "zone!=a|b", "gpu" for a machine that has the label, and "!gpu".
	Selector string
	// Machines allows only the machines with these keys, unless it is nil.
	Machines []string
	// Strategy chooses among the machines that fit.
	Strategy Strategy
	// By is the dimension whose free amount [Pack] and [Spread] compare. Without it, they compare the mean free share
	// of all dimensions.
	By string
	// Over is a label. [Spread] first chooses the value whose machines have the fewest allocations.
	Over string

	// Also has further demands, such as that for a quota. They are [Ordinary] or [Exclusive].
	Also []Demand
	// OnMachine has the demands that depend on the machine, such as those for its GPUs or ports.
	OnMachine []MachineDemand
	// Under is a template, such as "run/{name}/", that precedes Key in the key of the row. The row then holds Key as an
	// exclusive name, so the task is still placed only once.
	Under string
	// ValueTemplate gives the value, in place of Value.
	ValueTemplate string
	// Writes has guards that must hold, and writes that commit with the placement.
	// A waiting call ends when a guard fails.
	Writes *Writes
	// Lifetime is [WithLease] or [WithTTL]. Without it, the row is permanent.
	Lifetime PutOption

	// Where filters the machines by their keys, and must always give the same answer for a key.
	//
	// Where and Rank visit every machine, so prefer Selector, Machines and Strategy. A placer runs one such function at
	// a time, so they must be quick, and must not use the placer. A panic fails the call with [ErrInvalid].
	Where func(machine string) bool
	// Rank orders the machines that fit when the call begins, and the lowest wins. The pool includes the placer's own
	// pending tasks with a Rank. If none of the best 16 machines takes the task, Strategy chooses.
	Rank func(machine Pool) float64
}

// A Strategy says how a [Placer] chooses among the machines that fit.
type Strategy int

const (
	// Random takes any machine.
	Random = Strategy(pb.Needs_RANDOM)
	// Pack takes the fullest machine.
	Pack = Strategy(pb.Needs_PACK)
	// Spread takes the emptiest machine.
	Spread = Strategy(pb.Needs_SPREAD)
)

// A MachineDemand is a demand whose candidates depend on the chosen machine. [Devices] and [Names] return one.
type MachineDemand struct {
	encoded *pb.Demand
	err     error
}

// Devices demands the amounts from each of count different pools. A template that ends with a slash, such as
// "gpu/{name}/", stands for all pools under that prefix. Any other names one pool.
func Devices(template string, amounts Amounts, count int) MachineDemand {
	return machineDemand(Demand{Amounts: amounts, Pools: []string{template}}, count)
}

// Names demands count of some [Exclusive] names, which are templates such as "port/{name}/80".
func Names(count int, templates ...string) MachineDemand {
	return machineDemand(Demand{Kind: Exclusive, Pools: templates}, count)
}

func machineDemand(demand Demand, count int) MachineDemand {
	if count < 1 || count > math.MaxInt32 || demand.Kind == Exclusive && count > len(demand.Pools) {
		return MachineDemand{err: invalid("the demand for %q has the count %d; give 1 to the number of its candidates", demand.Pools, count)}
	}
	encoded, err := demand.encode()
	if err == nil && count > 1 {
		encoded.Distinct = proto.Uint32(uint32(count))
	}
	return MachineDemand{encoded, err}
}

func (t *Task) hasFunction() bool { return t.Where != nil || t.Rank != nil }

// encode returns a message that outlives the task. It lacks the machines, whose form depends on the stream.
func (t *Task) encode() (*pb.PlaceTask, error) {
	needs, err := t.needs()
	if err != nil {
		return nil, err
	}
	task := &pb.PlaceTask{Key: []byte(t.Key), Value: copyOf(t.Value), Needs: needs}
	if t.ValueTemplate != "" {
		if t.Value != nil {
			return nil, invalid("%s has both Value and ValueTemplate; leave one out", t.Key)
		}
		task.Value, task.ValueIsTemplate = []byte(t.ValueTemplate), proto.Bool(true)
	}
	if t.Under != "" {
		task.RowPrefix = []byte(t.Under)
	}
	if t.Writes != nil {
		task.Writes, err = t.Writes.encode(), t.Writes.err
	}
	if t.Lifetime != nil {
		put := new(pb.Put)
		err = cmp.Or(err, t.Lifetime(put))
		switch tenure := put.Tenure.(type) {
		case *pb.Put_Lease:
			task.Tenure = &pb.PlaceTask_Lease{Lease: tenure.Lease}
		case *pb.Put_TtlMillis:
			task.Tenure = &pb.PlaceTask_TtlMillis{TtlMillis: tenure.TtlMillis}
		}
	}
	return task, err
}

func (t *Task) needs() (*pb.Needs, error) {
	var encoder Writes
	needs := &pb.Needs{Size: encoder.amounts(t.Size), Also: encoder.demands(t.Also)}
	needs.Selector, needs.Dimension, needs.Over = unlessEmpty(t.Selector), unlessEmpty(t.By), unlessEmpty(t.Over)
	switch t.Strategy {
	case Random:
	case Pack, Spread:
		needs.Strategy = pb.Needs_Strategy(t.Strategy).Enum()
	default:
		encoder.fail(invalid("%s has the strategy %d; use one of the constants", t.Key, t.Strategy))
	}
	for _, demand := range t.OnMachine {
		if demand == (MachineDemand{}) {
			demand.err = invalid("%s has an empty MachineDemand; use Devices or Names", t.Key)
		}
		encoder.fail(demand.err)
		needs.OnMachine = append(needs.OnMachine, demand.encoded)
	}
	return needs, cmp.Or(encoder.err, checkText(t.Selector, t.By, t.Over))
}

// checkText refuses what protobuf cannot send as a string.
func checkText(texts ...string) error {
	for _, text := range texts {
		if !utf8.ValidString(text) {
			return invalid("cannot send %q; give valid UTF-8", text)
		}
	}
	return nil
}

func unlessEmpty(text string) *string {
	if text == "" {
		return nil
	}
	return proto.String(text)
}
