package ordinal

import (
	"slices"
	"time"

	pb "example.com/ordinal/internal/storepb"
)

// An OrderID is the position of a commit in the store's journal. The first commit has 1.
type OrderID uint64

// A position is an order ID, and the history to which it belongs. The history 0 means any.
type position struct {
	order   OrderID
	history uint64
}

// A Row is a key with its content: a value, a counter or a pool. Do not modify what it refers to, because the views
// of a mirror share that.
type Row struct {
	Key string
	// Value is nil for a counter and for a missing key. With [KeysOnly], it is nil except for a pool.
	// The value of a pool is its text.
	Value []byte
	// Counter is nil unless the row is a counter. With [KeysOnly], it is always nil.
	Counter *Counter
	// Pool is nil unless the row is a resource pool.
	Pool *Pool
	// Allocations has what the row holds of pools.
	Allocations []Allocation
	// Lease is 0 for a permanent row, and for one with a time to live.
	Lease LeaseID
	// Deadline is when its time to live ends, and zero if it has none. This is a replica's estimate, which varies by
	// about a second between reads. An outage of the store postpones the real end.
	Deadline time.Time
	// ModifiedAt is the order ID of the last change.
	ModifiedAt OrderID

	exists bool
}

// Exists is false for a key that is missing, or that a [Record] has deleted. Only Key is then set.
func (r Row) Exists() bool { return r.exists }

// A Counter is a number that the store keeps from Low through High.
type Counter struct{ Value, Low, High int64 }

// A Record is a committed transaction.
type Record struct {
	Order OrderID
	// Changes has the new row of each changed key, ascending by key. [Row.Exists] is false for a deleted row.
	Changes []Row
	// Labels has those of [Txn.Label].
	Labels map[string]string
}

// content is what the messages Row and Effect have in common.
type content interface {
	GetKey() []byte
	GetValue() []byte
	GetCounter() *pb.Counter
	GetLease() int64
	GetDeadlineMillis() uint64
	GetAllocations() []*pb.Allocation
	GetIsPool() bool
}

func decodeContent(from content, modifiedAt uint64) Row {
	row := Row{
		Key:         string(from.GetKey()),
		Value:       slices.Clip(from.GetValue()), // An append must not write into what views share.
		Allocations: mapped(from.GetAllocations(), decodeAllocation),
		Lease:       LeaseID(max(0, from.GetLease())),
		ModifiedAt:  OrderID(modifiedAt),
		exists:      true,
	}
	if deadline := from.GetDeadlineMillis(); deadline != 0 {
		row.Deadline = time.UnixMilli(int64(deadline))
	}
	if counter := from.GetCounter(); counter != nil {
		row.Counter = &Counter{counter.GetValue(), counter.GetLow(), counter.GetHigh()}
	}
	if from.GetIsPool() {
		pool := parsePool(row.Key, string(row.Value))
		row.Pool = &pool
	}
	return row
}

func decodeRow(row *pb.Row) Row { return decodeContent(row, row.GetModifiedAt()) }

func decodeRecord(from *pb.Record) *Record {
	record := &Record{Order: OrderID(from.GetOrder()), Labels: decodeLabels(from.GetLabels())}
	record.Changes = mapped(from.GetEffects(), func(effect *pb.Effect) Row {
		if effect.GetDeleted() != nil {
			return Row{Key: string(effect.GetKey())}
		}
		return decodeContent(effect, from.GetOrder())
	})
	return record
}

func decodeLabels(from []*pb.Label) map[string]string {
	if len(from) == 0 {
		return nil
	}
	labels := make(map[string]string, len(from))
	for _, label := range from {
		labels[label.GetName()] = label.GetValue()
	}
	return labels
}
