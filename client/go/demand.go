package ordinal

import (
	"google.golang.org/protobuf/proto"

	pb "example.com/ordinal/internal/storepb"
)

// A Demand requests amounts from the first of some pools that has them free.
type Demand struct {
	Amounts Amounts
	// Pools has the keys of the candidates, in order of preference. It needs at least one.
	Pools []string
	// Count is the number of different candidates that must each give the amounts. 0 means 1.
	Count int
	Kind  DemandKind
}

// A DemandKind says how a demand is met.
type DemandKind int

const (
	// Ordinary takes only what is free.
	Ordinary DemandKind = iota
	// Reserving counts as used at once, even beyond the capacity, so that nothing can overtake it. The row needs a
	// lease or a time to live. Replace it with an ordinary demand when [Pool.IsReservationFree].
	Reserving
	// Exclusive has names as its candidates, and no amounts. It takes the first whose key does not exist. That key
	// then exists until the row frees it.
	Exclusive
	// Forced charges a full or closed pool if no candidate fits. It needs the right to write the candidates.
	Forced
)

// An Allocation is what a row holds of a pool, until the row is deleted or allocates again.
type Allocation struct {
	Pool    string
	Amounts Amounts
	// Kind is that of its demand, except that a forced demand makes an ordinary allocation.
	Kind DemandKind
}

// encode leaves out the options that have their default.
func (d Demand) encode() (*pb.Demand, error) {
	amounts := d.Amounts.terms()
	if err := amounts.check(); err != nil {
		return nil, err
	}
	if d.Count < 0 || max(1, d.Count) > len(d.Pools) {
		return nil, invalid("the demand for %q has the count %d, and %d pools; name enough candidates", amounts, d.Count, len(d.Pools))
	}
	demand := &pb.Demand{Amounts: proto.String(amounts.String()), Pools: toBytes(d.Pools)}
	if d.Count > 1 {
		demand.Distinct = proto.Uint32(uint32(d.Count))
	}
	switch d.Kind {
	case Ordinary:
	case Reserving:
		demand.Reserving = proto.Bool(true)
	case Exclusive:
		demand.Exclusive = proto.Bool(true)
	case Forced:
		demand.Forced = proto.Bool(true)
	default:
		return nil, invalid("a demand has the kind %d; use one of the constants", d.Kind)
	}
	return demand, nil
}

func decodeAllocation(from *pb.Allocation) Allocation {
	allocation := Allocation{Pool: string(from.GetPool()), Amounts: parseAmounts(from.GetAmounts())}
	switch from.GetKind() {
	case pb.Allocation_RESERVATION:
		allocation.Kind = Reserving
	case pb.Allocation_NAME:
		allocation.Kind = Exclusive
	}
	return allocation
}
