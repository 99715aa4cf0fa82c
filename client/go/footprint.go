package ordinal

import (
	"context"
	"iter"
	"slices"

	pb "example.com/ordinal/internal/storepb"
)

// A footprint is what a transaction has written. Only a transaction that reads pays for it.
type footprint struct {
	operations, groups int // The numbers that it includes.
	written            []Range
	affected           map[string]bool // It has the written keys, and the pools that the store may choose.
	freed              []*freed
}

// freed are rows that lose their allocations. With a pool, only its holders do, and they are deleted.
type freed struct {
	rows Range
	pool string
	// The pools that get allocations back. They are fetched only if the transaction reads a pool later.
	pools map[string]bool
}

// update takes in what was appended since its last call.
func (f *footprint) update(operations []*pb.Operation, groups []*pb.Group) {
	if f.affected == nil {
		f.affected = map[string]bool{}
	}
	for _, operation := range operations[f.operations:] {
		f.add(operation)
	}
	for operation := range writesOf(groups[f.groups:]) {
		f.add(operation)
	}
	f.operations, f.groups = len(operations), len(groups)
}

func writesOf(groups []*pb.Group) iter.Seq[*pb.Operation] {
	return func(yield func(*pb.Operation) bool) {
		for _, group := range groups {
			for _, alternative := range group.GetAlternatives() {
				for _, operation := range alternative.GetOperations() {
					if !yield(operation) {
						return
					}
				}
			}
		}
	}
}

func (f *footprint) add(operation *pb.Operation) {
	key := string(operation.GetKey())
	written := only(key)
	switch kind := operation.GetKind().(type) {
	case *pb.Operation_DeleteRange:
		written.End = string(kind.DeleteRange.GetEnd())
		f.freed = append(f.freed, &freed{rows: written})
	case *pb.Operation_Delete, *pb.Operation_Allocate, *pb.Operation_Reallocate:
		f.freed = append(f.freed, &freed{rows: written})
	case *pb.Operation_DeleteHolders:
		rows := Range{string(kind.DeleteHolders.GetStart()), string(kind.DeleteHolders.GetEnd())}
		f.freed = append(f.freed, &freed{rows: rows, pool: key})
	}
	f.written, f.affected[key] = append(f.written, written), true
	for _, demand := range slices.Concat(operation.GetAllocate().GetDemands(), operation.GetReallocate().GetDemands()) {
		for _, pool := range toStrings(demand.GetPools()) {
			f.written, f.affected[pool] = append(f.written, only(pool)), true
		}
	}
}

func (f *footprint) checkRange(read Range) error {
	if index := slices.IndexFunc(f.written, read.overlaps); index >= 0 {
		return alreadyWritten(max(read.Start, f.written[index].Start))
	}
	return nil
}

// checkRow refuses a row that the writes change without naming it.
func (f *footprint) checkRow(ctx context.Context, source *Snapshot, row Row) error {
	for _, each := range f.freed {
		if each.pool != "" && each.includes(row) {
			return alreadyWritten(row.Key)
		}
		if row.Pool == nil {
			continue
		}
		if err := each.fetch(ctx, source); err != nil {
			return err
		}
		if each.pools[row.Key] {
			return alreadyWritten(row.Key)
		}
	}
	return nil
}

func (f *freed) includes(row Row) bool {
	return f.rows.Contains(row.Key) &&
		slices.ContainsFunc(row.Allocations, func(held Allocation) bool { return f.pool == "" || held.Pool == f.pool })
}

func (f *freed) fetch(ctx context.Context, source *Snapshot) error {
	if f.pools != nil {
		return nil
	}
	pools := map[string]bool{}
	for row, err := range source.Scan(ctx, f.rows) {
		if err != nil {
			return err
		}
		if f.includes(row) {
			for _, held := range row.Allocations {
				pools[held.Pool] = true
			}
		}
	}
	f.pools = pools
	return nil
}

func alreadyWritten(key string) error {
	return invalid("the transaction has written %q, and would read its old state; read it first", key)
}
