package ordinal

import (
	"context"
	"iter"
	"maps"
	"slices"
	"unicode/utf8"

	"google.golang.org/protobuf/proto"

	pb "example.com/ordinal/internal/storepb"
)

// A Txn is a transaction. It records its reads and buffers its writes, and commits only if none of those keys
// has changed. It is not safe for concurrent use.
//
// The zero Txn is ready for writes and guards. To read, use [Client.Transact] or [Snapshot.Begin]. A transaction
// cannot read a key that it has written, a candidate of its demands, or a pool to which it returns allocations.
// After a read has failed, a commit fails with that error.
type Txn struct {
	Writes
	snapshot   *Snapshot
	readKeys   map[string]bool
	readRanges []Range
	groups     []*pb.Group
	atLeast    int
	labels     map[string]string
	written    footprint
	viewReads  *viewReads
	round      *int // The round of viewReads that its first commit has ended.
}

// OneOf adds a group, which takes the first alternative whose guards, bounds and demands hold. Groups apply in
// order, after the transaction's own writes. [Committed.Groups] has their results.
func (t *Txn) OneOf(alternatives ...*Writes) {
	t.mustBeOpen()
	for _, alternative := range alternatives {
		t.fail(alternative.err)
	}
	t.groups = append(t.groups, &pb.Group{Alternatives: mapped(alternatives, (*Writes).encode)})
}

// AtLeast lets the transaction commit if that many of its groups are accepted. By default, it needs all of them.
// The transaction must then consist only of calls of [Txn.OneOf].
func (t *Txn) AtLeast(groups int) {
	t.mustBeOpen()
	if groups < 1 {
		t.fail(invalid("AtLeast got %d; give at least 1", groups))
	}
	t.atLeast = groups
}

// Label adds metadata to the transaction's [Record]. The name and the value must be UTF-8.
func (t *Txn) Label(name, value string) {
	t.mustBeOpen()
	if !utf8.ValidString(name) || !utf8.ValidString(value) {
		t.fail(invalid("the label %q has the value %q; give both as valid UTF-8", name, value))
	}
	if t.labels == nil {
		t.labels = map[string]string{}
	}
	t.labels[name] = value
}

// Order returns the order ID of the state that the transaction reads. In [Client.Transact], it is 0 until the first read.
func (t *Txn) Order() OrderID {
	if t.snapshot == nil {
		return 0
	}
	return t.snapshot.Order()
}

// Get is like [Snapshot.Get]. The transaction conflicts with a later change of the key.
func (t *Txn) Get(ctx context.Context, key string) (Row, error) {
	rows, err := t.GetAll(ctx, key)
	return rowIn(rows, key), err
}

// GetAll is like [Snapshot.GetAll]. The transaction conflicts with a later change of any of the keys.
func (t *Txn) GetAll(ctx context.Context, keys ...string) (_ map[string]Row, err error) {
	defer func() { t.fail(err) }() // A caller who ignores the error would take the keys for missing.
	for _, key := range keys {
		if err := t.checkReadable(only(key)); err != nil {
			return nil, err
		}
	}
	if len(keys) == 0 {
		return map[string]Row{}, nil
	}
	rows, err := t.snapshot.GetAll(ctx, keys...)
	if err != nil {
		return nil, err
	}
	if t.readKeys == nil {
		t.readKeys = map[string]bool{}
	}
	for _, key := range keys {
		t.readKeys[key] = true
		if err := t.written.checkRow(ctx, t.snapshot, rows[key]); err != nil {
			return nil, err
		}
	}
	return rows, nil
}

// Scan is like [Snapshot.Scan]. The transaction conflicts with any later change in the range, even a new key.
// The loop may write the rows that it gets.
func (t *Txn) Scan(ctx context.Context, keys Range) iter.Seq2[Row, error] {
	return func(yield func(Row, error) bool) {
		if err := t.checkReadable(keys); err != nil {
			t.fail(err)
			yield(Row{}, err)
			return
		}
		if !slices.Contains(t.readRanges, keys) {
			t.readRanges = append(t.readRanges, keys)
		}
		before := t.written
		for row, err := range t.snapshot.Scan(ctx, keys) {
			if err == nil {
				err = before.checkRow(ctx, t.snapshot, row)
			}
			if t.fail(err); !yield(row, err) || err != nil {
				return
			}
		}
	}
}

func (t *Txn) checkReadable(keys Range) error {
	if t.snapshot == nil {
		return invalid("this transaction has no snapshot to read from; use Client.Transact or Snapshot.Begin")
	}
	t.written.update(t.operations, t.groups)
	return t.written.checkRange(keys)
}

func (t *Txn) isReadOnly() bool { return t.isEmpty() && len(t.groups) == 0 && t.err == nil }

// encode returns a message that later calls do not change. The transaction's own reads and writes are its first group.
func (t *Txn) encode() (*pb.Transaction, error) {
	if t.err != nil {
		return nil, t.err
	}
	txn := new(pb.Transaction)
	hasRead := len(t.readKeys) > 0 || len(t.readRanges) > 0
	// Only the body of Transact is sealed. If it has read nothing, its writes depend on no state.
	isOnOwnSnapshot := t.viewReads != nil && !t.isSealed
	if hasRead || isOnOwnSnapshot {
		at := *t.snapshot.at
		txn.ReadOrder, txn.History = proto.Uint64(uint64(at.order)), &at.history
	}
	if hasRead || !t.isEmpty() {
		if t.atLeast > 0 {
			return nil, invalid("a transaction with AtLeast cannot read or write by itself; put everything into OneOf")
		}
		txn.Groups = []*pb.Group{t.ownGroup()}
	}
	txn.Groups = append(txn.Groups, t.groups...)
	if len(txn.Groups) == 0 {
		return nil, invalid("the transaction is empty; add a write or a guard")
	}
	if t.atLeast > 0 {
		txn.Policy, txn.AtLeast = pb.Policy_AT_LEAST.Enum(), proto.Uint32(uint32(t.atLeast))
	}
	for _, name := range slices.Sorted(maps.Keys(t.labels)) {
		txn.Labels = append(txn.Labels, &pb.Label{Name: &name, Value: proto.String(t.labels[name])})
	}
	if isOnOwnSnapshot {
		if t.round == nil {
			round := t.viewReads.endRound()
			t.round = &round
		}
		return txn, t.viewReads.protect(txn, *t.round)
	}
	if hasRead {
		txn.Groups = mapped(txn.Groups, sparingPools)
	}
	return txn, nil
}

// sparingPools returns a group whose changes of pools are blind. As reads, they would conflict with every allocation.
func sparingPools(group *pb.Group) *pb.Group {
	changesPool := func(write *pb.Operation) bool { return write.GetChangePool() != nil }
	if !slices.ContainsFunc(slices.Collect(writesOf([]*pb.Group{group})), changesPool) {
		return group
	}
	group = proto.Clone(group).(*pb.Group) // Other transactions may share its alternatives.
	for write := range writesOf([]*pb.Group{group}) {
		if changesPool(write) {
			write.Blind = proto.Bool(true)
		}
	}
	return group
}

func (t *Txn) ownGroup() *pb.Group {
	return &pb.Group{
		ReadKeys:     mapped(slices.Sorted(maps.Keys(t.readKeys)), readKey),
		ReadRanges:   mapped(t.readRanges, readRange),
		Alternatives: []*pb.Alternative{t.Writes.encode()},
	}
}
