package ordinal

import (
	"context"
	"iter"
	"slices"

	"google.golang.org/protobuf/proto"

	pb "example.com/ordinal/internal/storepb"
	"example.com/ordinal/internal/tree"
)

const keysPerRequest = 256

// A Snapshot reads the state at one order ID. It is safe for concurrent use, and needs no closing.
// Once the store no longer retains that order ID, its reads fail with [ErrNotRetained].
type Snapshot struct {
	replicas *replicas
	// A lazy snapshot has no position until its first read, which saves a round trip. It belongs to one goroutine.
	at  *position
	hot *hotKeys
	// The view of a mirror has the rows of these ranges in memory.
	mirrored []Range
	rows     tree.Map[Row]
	keysOnly bool
	reads    *viewReads
}

// Snapshot returns the current state, which has every commit that was acknowledged before the call.
func (c *Client) Snapshot(ctx context.Context) (*Snapshot, error) {
	snapshot := &Snapshot{replicas: c.replicas, reads: new(viewReads)}
	if err := snapshot.fix(ctx); err != nil {
		return nil, err
	}
	return snapshot, nil
}

// SnapshotAt returns the state at an earlier order ID.
func (c *Client) SnapshotAt(ctx context.Context, order OrderID) (*Snapshot, error) {
	snapshot := &Snapshot{replicas: c.replicas, reads: new(viewReads)}
	if err := snapshot.find(ctx, &pb.FindMomentRequest{Moment: &pb.FindMomentRequest_Order{Order: uint64(order)}}); err != nil {
		return nil, err
	}
	return snapshot, nil
}

func (c *Client) lazySnapshot() *Snapshot { return &Snapshot{replicas: c.replicas} }

// Order returns the order ID of the last commit that the snapshot includes.
func (s *Snapshot) Order() OrderID {
	if s.at == nil {
		return 0
	}
	return s.at.order
}

// Begin returns a transaction that reads from this snapshot. Pass it to [Client.Commit].
//
// What the program has read from the snapshot itself counts as read too. A read through the transaction replaces each
// range of the snapshot's that contains it, and all reads from before the snapshot's previous transaction.
func (s *Snapshot) Begin() *Txn {
	if s.reads == nil {
		return &Txn{snapshot: s}
	}
	source := &Snapshot{replicas: s.replicas, at: s.at}
	if !s.keysOnly { // Otherwise the commit would validate values that the transaction has never seen.
		source.mirrored, source.rows = s.mirrored, s.rows
	}
	return &Txn{snapshot: source, viewReads: s.reads}
}

// Get reads one key. A missing key is no error: see [Row.Exists].
func (s *Snapshot) Get(ctx context.Context, key string) (Row, error) {
	rows, err := s.GetAll(ctx, key)
	return rowIn(rows, key), err
}

// GetAll returns the rows of those keys that exist.
func (s *Snapshot) GetAll(ctx context.Context, keys ...string) (map[string]Row, error) {
	s.reads.add(keys)
	rows := make(map[string]Row, len(keys))
	var remote []string
	for _, key := range keys {
		if !s.isMirrored(only(key)) {
			remote = append(remote, key)
		} else if row, ok := s.rows.Get(key); ok {
			rows[key] = row
		}
	}
	slices.Sort(remote)
	for some := range slices.Chunk(slices.Compact(remote), keysPerRequest) {
		for row, err := range s.read(ctx, toBytes(some), nil) {
			if err != nil {
				return nil, err
			}
			rows[row.Key] = row
		}
	}
	return rows, nil
}

// Scan yields the rows of a range, ascending by key. It fetches them in pages, and ends after an error.
func (s *Snapshot) Scan(ctx context.Context, keys Range) iter.Seq2[Row, error] {
	s.reads.add(nil, keys)
	if !s.isMirrored(keys) {
		return s.read(ctx, nil, keys.encode())
	}
	return func(yield func(Row, error) bool) {
		for key, row := range s.rows.From(keys.Start) {
			if !keys.Contains(key) || !yield(row, nil) {
				return
			}
		}
	}
}

func (s *Snapshot) isMirrored(keys Range) bool {
	return slices.ContainsFunc(s.mirrored, func(mirrored Range) bool { return mirrored.covers(keys) })
}

// fix gives a lazy snapshot its position.
func (s *Snapshot) fix(ctx context.Context) error {
	if s.at != nil {
		return nil
	}
	return s.find(ctx, new(pb.FindMomentRequest))
}

func (s *Snapshot) find(ctx context.Context, request *pb.FindMomentRequest) error {
	reply := new(pb.FindMomentReply)
	err := s.replicas.call(ctx, rpc{method: pb.Store_FindMoment_FullMethodName, request: request, reply: reply})
	if err == nil {
		s.at = &position{OrderID(reply.GetFound().GetOrder()), reply.GetHistory()}
	}
	return err
}

// read takes either keys or a range.
func (s *Snapshot) read(ctx context.Context, keys [][]byte, span *pb.Range) iter.Seq2[Row, error] {
	return pagedRows(func(previous *pb.ReadReply) (*pb.ReadReply, error) { return s.page(ctx, keys, span, previous) })
}

// messages reads up to keysPerRequest keys from the store, with the fields that a [Row] lacks.
func (s *Snapshot) messages(ctx context.Context, keys []string) (_ map[string]*pb.Row, err error) {
	wanted, rows := toBytes(slices.Compact(slices.Sorted(slices.Values(keys)))), map[string]*pb.Row{}
	for page := (*pb.ReadReply)(nil); page == nil || page.Continuation != nil; {
		if page, err = s.page(ctx, wanted, nil, page); err != nil {
			return nil, err
		}
		for _, row := range page.GetRows() {
			rows[string(row.GetKey())] = row
		}
	}
	return rows, nil
}

// page returns the first page if previous is nil.
func (s *Snapshot) page(ctx context.Context, keys [][]byte, span *pb.Range, previous *pb.ReadReply) (*pb.ReadReply, error) {
	request := &pb.ReadRequest{Keys: keys, Range: span, Continuation: previous.GetContinuation()}
	if s.at == nil {
		request.Consistency, request.Turn = linearizable(), s.hot.turn(keys)
	} else {
		request.Consistency, request.History = &pb.ReadRequest_At{At: uint64(s.at.order)}, proto.Uint64(s.at.history)
	}
	page := new(pb.ReadReply)
	err := s.replicas.call(ctx, rpc{method: pb.Store_Read_FullMethodName, request: request, reply: page})
	if err == nil && s.at == nil {
		s.at = &position{OrderID(page.GetOrder()), page.GetHistory()}
	}
	return page, err
}

// pagedRows yields the rows of all pages. For the first page, fetch gets nil.
func pagedRows(fetch func(previous *pb.ReadReply) (*pb.ReadReply, error)) iter.Seq2[Row, error] {
	return func(yield func(Row, error) bool) {
		var page *pb.ReadReply
		for page == nil || page.Continuation != nil {
			var err error
			if page, err = fetch(page); err != nil {
				yield(Row{}, err)
				return
			}
			for _, row := range page.GetRows() {
				if !yield(decodeRow(row), nil) {
					return
				}
			}
		}
	}
}

func linearizable() *pb.ReadRequest_Linearizable {
	return &pb.ReadRequest_Linearizable{Linearizable: new(pb.Linearizable)}
}

func rowIn(rows map[string]Row, key string) Row {
	row := rows[key]
	row.Key = key
	return row
}
