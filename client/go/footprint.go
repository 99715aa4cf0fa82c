package ordinal

import (
	"slices"

	pb "example.com/ordinal/internal/storepb"
)

// A footprint is what a transaction has written. Only a transaction that reads pays for it.
type footprint struct {
	operations, groups int // It includes so many.
	written            []Range
	deletedHolders     []holders
	affected           map[string]bool // It has the written keys, and the pools that the store may choose.
}

type holders struct {
	pool string
	rows Range
}

// update takes in what was appended since its last call.
func (f *footprint) update(operations []*pb.Operation, groups []*pb.Group) {
	f.add(operations[f.operations:])
	for _, group := range groups[f.groups:] {
		for _, alternative := range group.GetAlternatives() {
			f.add(alternative.GetOperations())
		}
	}
	f.operations, f.groups = len(operations), len(groups)
}

func (f *footprint) add(operations []*pb.Operation) {
	if f.affected == nil {
		f.affected = map[string]bool{}
	}
	for _, operation := range operations {
		key := string(operation.GetKey())
		written := only(key)
		if deleted := operation.GetDeleteRange(); deleted != nil {
			written.End = string(deleted.GetEnd())
		}
		f.written, f.affected[key] = append(f.written, written), true
		if deleted := operation.GetDeleteHolders(); deleted != nil {
			f.deletedHolders = append(f.deletedHolders, holders{key, Range{string(deleted.GetStart()), string(deleted.GetEnd())}})
		}
		for _, demand := range slices.Concat(operation.GetAllocate().GetDemands(), operation.GetReallocate().GetDemands()) {
			hasChoice := len(demand.GetPools()) > max(1, int(demand.GetDistinct()))
			for _, pool := range toStrings(demand.GetPools()) {
				if f.affected[pool] = true; !hasChoice {
					f.written = append(f.written, only(pool))
				}
			}
		}
	}
}

func (f *footprint) checkRange(read Range) error {
	if index := slices.IndexFunc(f.written, read.overlaps); index >= 0 {
		return invalid("the transaction has written %q, and would read its old state; read it first", max(read.Start, f.written[index].Start))
	}
	return nil
}

func (f *footprint) checkRow(row Row) error {
	for _, deleted := range f.deletedHolders {
		holds := slices.ContainsFunc(row.Allocations, func(held Allocation) bool { return held.Pool == deleted.pool })
		if holds && deleted.rows.Contains(row.Key) {
			return invalid("the transaction has deleted %q, and would read its old state; read it first", row.Key)
		}
	}
	return nil
}
