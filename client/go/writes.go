package ordinal

import (
	"cmp"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	pb "example.com/ordinal/internal/storepb"
)

// Writes are guards, and the writes that take effect together if the guards hold. Guards see the state before these
// writes. The zero Writes is empty and ready to use. It is not safe for concurrent use.
//
// The methods copy their arguments. They return no errors: a wrong argument makes the commit fail with [ErrInvalid].
type Writes struct {
	guards     []*pb.Guard
	operations []*pb.Operation
	err        error
	isSealed   bool // Its body of Transact has returned.
}

// A PutOption limits the life of a row. Without one, the row is permanent, even if it had a lease before.
type PutOption func(*pb.Put) error

// WithLease deletes the row when the lease ends.
func WithLease(lease LeaseID) PutOption {
	return func(put *pb.Put) error {
		put.Tenure = &pb.Put_Lease{Lease: uint64(lease)}
		return nil
	}
}

// WithTTL deletes the row after a time to live.
func WithTTL(ttl time.Duration) PutOption {
	return func(put *pb.Put) error {
		put.Tenure = &pb.Put_TtlMillis{TtlMillis: *millis(ttl)}
		return checkTTL(ttl)
	}
}

func checkTTL(ttl time.Duration) error {
	if ttl <= 0 {
		return invalid("the time to live is %v; give more than 0", ttl)
	}
	return nil
}

// Put sets the value of a key. The row keeps its allocations.
func (w *Writes) Put(key string, value []byte, options ...PutOption) {
	w.write(key).Kind = &pb.Operation_Put{Put: w.put(key, value, options)}
}

// Update replaces the value of a row, and keeps its lease, deadline and allocations. A missing row is refused.
func (w *Writes) Update(key string, value []byte) {
	w.write(key).Kind = &pb.Operation_UpdateValue{UpdateValue: &pb.UpdateValue{Value: copyOf(value)}}
}

// Extend lets a row with a time to live stay for at least ttl from now. A later deadline stays, and so do the row's
// value and allocations. A key that is missing, or has no time to live, is refused.
func (w *Writes) Extend(key string, ttl time.Duration) {
	w.write(key).Kind = &pb.Operation_Extend{Extend: &pb.Extend{TtlMillis: millis(ttl)}}
	w.fail(checkTTL(ttl))
}

// Delete deletes a key, and frees its allocations. A missing key is no error.
func (w *Writes) Delete(key string) {
	w.write(key).Kind = &pb.Operation_Delete{Delete: new(pb.Delete)}
}

// DeleteRange deletes all keys of a range.
func (w *Writes) DeleteRange(keys Range) {
	w.write(keys.first()).Kind = &pb.Operation_DeleteRange{DeleteRange: &pb.DeleteRange{End: []byte(keys.End)}}
}

// CreateCounter creates a counter, which then stays within its bounds. It is refused if the key exists.
func (w *Writes) CreateCounter(key string, counter Counter) {
	create := &pb.CreateCounter{Initial: &counter.Value, Low: &counter.Low, High: &counter.High}
	w.write(key).Kind = &pb.Operation_CreateCounter{CreateCounter: create}
}

// SetBounds changes the bounds of a counter. Both are inclusive.
func (w *Writes) SetBounds(key string, low, high int64) {
	w.write(key).Kind = &pb.Operation_SetBounds{SetBounds: &pb.SetBounds{Low: &low, High: &high}}
}

// Add changes a counter. Additions do not conflict with each other, and are refused only at a bound.
func (w *Writes) Add(key string, delta int64) {
	w.write(key).Kind = &pb.Operation_Add{Add: &pb.Add{Delta: &delta}}
}

// Claim changes a counter until the lease ends.
func (w *Writes) Claim(key string, delta int64, lease LeaseID) {
	w.write(key).Kind = &pb.Operation_Claim{Claim: &pb.Claim{Delta: &delta, Lease: proto.Uint64(uint64(lease))}}
}

// RequireExists adds the guard that the key exists.
func (w *Writes) RequireExists(key string) { w.require(key).Condition = &pb.Guard_Exists{Exists: true} }

// RequireAbsent adds the guard that the key does not exist.
func (w *Writes) RequireAbsent(key string) {
	w.require(key).Condition = &pb.Guard_Exists{Exists: false}
}

// RequireValue adds the guard that the key has exactly this value.
func (w *Writes) RequireValue(key string, value []byte) {
	w.require(key).Condition = &pb.Guard_ValueEquals{ValueEquals: copyOf(value)}
}

// RequireAtLeast adds the guard that the key is a counter with at least this value.
func (w *Writes) RequireAtLeast(key string, value int64) {
	w.require(key).Condition = &pb.Guard_CounterAtLeast{CounterAtLeast: value}
}

// RequireAtMost adds the guard that the key is a counter with at most this value.
func (w *Writes) RequireAtMost(key string, value int64) {
	w.require(key).Condition = &pb.Guard_CounterAtMost{CounterAtMost: value}
}

// RequireLease adds the guard that the lease has not ended. That fences a holder who was paused.
func (w *Writes) RequireLease(lease LeaseID) {
	w.mustBeOpen()
	w.guards = append(w.guards, &pb.Guard{Condition: &pb.Guard_LeaseAlive{LeaseAlive: uint64(lease)}})
}

func (w *Writes) put(key string, value []byte, options []PutOption) *pb.Put {
	put := &pb.Put{Value: copyOf(value)}
	if len(options) > 1 {
		w.fail(invalid("%q has %d options; give one lease or one time to live", key, len(options)))
	}
	for _, apply := range options {
		w.fail(apply(put))
	}
	return put
}

func (w *Writes) write(key string) *pb.Operation {
	w.mustBeOpen()
	operation := &pb.Operation{Key: []byte(key)}
	w.operations = append(w.operations, operation)
	return operation
}

func (w *Writes) require(key string) *pb.Guard {
	w.mustBeOpen()
	guard := &pb.Guard{Key: []byte(key)}
	w.guards = append(w.guards, guard)
	return guard
}

func (w *Writes) mustBeOpen() {
	if w.isSealed {
		panic("ordinal: the body of this transaction has returned, so nothing more commits; write in the body")
	}
}

// fail keeps the first error.
func (w *Writes) fail(err error) { w.err = cmp.Or(w.err, err) }

func (w *Writes) isEmpty() bool { return len(w.guards) == 0 && len(w.operations) == 0 }

// encode returns a message that later calls do not change.
func (w *Writes) encode() *pb.Alternative {
	return &pb.Alternative{Guards: slices.Clip(w.guards), Operations: slices.Clip(w.operations)}
}
