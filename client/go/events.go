package ordinal

import pb "example.com/ordinal/internal/storepb"

// An event moves a follower to a position. Without rows, a record or pools, it is mere progress.
type event struct {
	at position
	// isState says that rows or pools are everything, and replace what came before.
	isState bool
	rows    []Row
	record  *Record
	pools   []poolChange
}

// A decoder turns the replies of one stream into events.
type decoder struct {
	reached  OrderID
	rows     []Row // They belong to an initial state that is still incomplete.
	pools    poolDecoder
	hasPools bool
}

func (d *decoder) decode(reply *pb.SubscribeReply) (events []event, err error) {
	at := func(order uint64) position {
		d.reached = OrderID(order)
		return position{d.reached, reply.GetHistory()}
	}
	switch kind := reply.GetKind().(type) {
	case *pb.SubscribeReply_State:
		d.rows = append(d.rows, mapped(kind.State.GetRows(), decodeRow)...)
		if kind.State.GetLast() {
			events, d.rows = []event{{at: at(kind.State.GetOrder()), isState: true, rows: d.rows}}, nil
		}
	case *pb.SubscribeReply_Records:
		for _, record := range kind.Records.GetRecords() {
			events = append(events, event{at: at(record.GetOrder()), record: decodeRecord(record)})
		}
	case *pb.SubscribeReply_Progress:
		if OrderID(kind.Progress.GetOrder()) >= d.reached {
			events = []event{{at: at(kind.Progress.GetOrder())}}
		}
	case *pb.SubscribeReply_Pools:
		if err = d.pools.apply(kind.Pools); err == nil && kind.Pools.Order != nil {
			events = []event{{at: at(kind.Pools.GetOrder()), isState: !d.hasPools, pools: d.pools.takeChanges()}}
			d.hasPools = true
		}
	case *pb.SubscribeReply_SnapshotRequired:
		gap := errorOf(ErrNotRetained, "the store has only the records after %d; take a new snapshot", kind.SnapshotRequired.GetFloor())
		gap.Reason, err = "NOT_RETAINED", gap
	}
	return events, err
}
