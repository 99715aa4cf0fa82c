package ordinal

import (
	"maps"
	"slices"

	"google.golang.org/protobuf/proto"

	pb "example.com/ordinal/internal/storepb"
)

// Allocate puts a value, frees the allocations that its key had, and allocates what the demands ask for.
// Whatever deletes the row frees them. [Committed.Placements] has the pools that the store has chosen.
func (w *Writes) Allocate(key string, value []byte, demands []Demand, options ...PutOption) {
	w.write(key).Kind = &pb.Operation_Allocate{Allocate: &pb.Allocate{Put: w.put(key, value, options), Demands: w.demands(demands)}}
}

// Reallocate replaces the allocations of a row, and keeps its value, lease and deadline. A missing row is refused.
func (w *Writes) Reallocate(key string, demands []Demand) {
	w.write(key).Kind = &pb.Operation_Reallocate{Reallocate: &pb.Reallocate{Demands: w.demands(demands)}}
}

// ReallocateIn is like [Writes.Reallocate], but frees only the allocations from the pools of a range.
// The others follow the new ones, and need no right. A candidate outside the range makes the transaction invalid.
func (w *Writes) ReallocateIn(key string, pools Range, demands []Demand) {
	replaced := &pb.PoolRange{Start: []byte(pools.first()), End: []byte(pools.End)}
	w.write(key).Kind = &pb.Operation_Reallocate{Reallocate: &pb.Reallocate{Demands: w.demands(demands), Replaced: replaced}}
}

// CreatePool creates an open resource pool, optionally with labels. It is refused if the key exists.
func (w *Writes) CreatePool(key string, capacity Amounts, labels ...Labels) {
	w.write(key).Kind = &pb.Operation_CreatePool{CreatePool: &pb.CreatePool{Capacity: w.amounts(capacity)}}
	for _, some := range labels {
		if len(some) > 0 {
			w.LabelPool(key, some)
		}
	}
}

// LabelPool sets labels of a pool, and keeps its others. It never conflicts.
func (w *Writes) LabelPool(key string, labels Labels) {
	w.changeLabels(key, mapped(slices.Sorted(maps.Keys(labels)), func(name string) *pb.Label {
		return &pb.Label{Name: &name, Value: proto.String(labels[name])}
	}))
}

// UnlabelPool removes labels of a pool. A missing label is no error. It never conflicts.
func (w *Writes) UnlabelPool(key string, names ...string) {
	w.changeLabels(key, mapped(slices.Compact(slices.Sorted(slices.Values(names))), func(name string) *pb.Label { return &pb.Label{Name: &name} }))
}

func (w *Writes) changeLabels(key string, labels []*pb.Label) {
	if len(labels) == 0 {
		w.fail(invalid("no label of %q would change; give at least one", key))
	}
	for _, label := range labels {
		if !isName(label.GetName()) || label.Value != nil && !isName(label.GetValue()) {
			w.fail(invalid("the label %q has the value %q; use 1 to 63 ASCII letters, digits or ._/- for each", label.GetName(), label.GetValue()))
		}
	}
	w.write(key).Kind = &pb.Operation_LabelPool{LabelPool: &pb.LabelPool{Labels: labels}}
}

// ResizePool replaces the capacity of a pool in all dimensions. It is refused below the pool's use.
func (w *Writes) ResizePool(key string, capacity Amounts) {
	w.write(key).Kind = &pb.Operation_ChangePool{ChangePool: &pb.ChangePool{Capacity: w.amounts(capacity)}}
}

// SetCapacity sets the capacity of a pool in one dimension, even below its use. Existing allocations stay.
func (w *Writes) SetCapacity(key, dimension string, capacity int64) {
	w.fail(terms{{dimension, capacity}}.check())
	set := &pb.SetCapacity{Dimension: &dimension, Capacity: proto.Uint64(uint64(capacity))}
	w.write(key).Kind = &pb.Operation_SetCapacity{SetCapacity: set}
}

// ClosePool makes a pool refuse new allocations. Existing allocations stay.
func (w *Writes) ClosePool(key string) {
	w.write(key).Kind = &pb.Operation_ChangePool{ChangePool: &pb.ChangePool{Closed: proto.Bool(true)}}
}

// OpenPool makes a pool take new allocations again.
func (w *Writes) OpenPool(key string) {
	w.write(key).Kind = &pb.Operation_ChangePool{ChangePool: &pb.ChangePool{Closed: proto.Bool(false)}}
}

// DeleteHolders deletes the rows of a range that hold an allocation of a pool. It never conflicts.
func (w *Writes) DeleteHolders(pool string, rows Range) {
	holders := &pb.DeleteHolders{Start: []byte(rows.first()), End: []byte(rows.End)}
	w.write(pool).Kind = &pb.Operation_DeleteHolders{DeleteHolders: holders}
}

func (w *Writes) amounts(amounts Amounts) *string {
	sorted := amounts.terms()
	w.fail(sorted.check())
	return proto.String(sorted.String())
}

func (w *Writes) demands(demands []Demand) []*pb.Demand {
	return mapped(demands, func(demand Demand) *pb.Demand {
		encoded, err := demand.encode()
		w.fail(err)
		return encoded
	})
}
