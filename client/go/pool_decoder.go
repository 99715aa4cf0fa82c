package ordinal

import pb "example.com/ordinal/internal/storepb"

const usesInBlock = 64

// A poolChange has the new state of a key, which is the zero Pool if the key is no pool any more.
type poolChange struct {
	key  string
	pool Pool
}

// A poolDecoder reads the updates of one stream, as PoolUpdate in store.proto describes them.
type poolDecoder struct {
	shapes  map[uint64]*poolShape
	numbers map[string]uint64 // It has the newest number of each key.
	changes []poolChange      // They apply in this order.
	spare   []int64           // The uses of the next pools go here.
}

func (d *poolDecoder) apply(update *pb.PoolUpdate) error {
	if d.shapes == nil {
		d.shapes, d.numbers = map[uint64]*poolShape{}, map[string]uint64{}
	}
	for _, definition := range update.GetDefinitions() {
		d.define(definition)
	}
	for uses := update.GetUses(); len(uses) > 0; {
		shape := d.shapes[uses[0]]
		if shape == nil || len(shape.capacity) != len(shape.dimensions) || len(uses) < 2+len(shape.dimensions) {
			return errorOf(nil, "the store has sent a malformed update of the pool with the number %d", uses[0])
		}
		end := 2 + len(shape.dimensions)
		d.changes = append(d.changes, poolChange{shape.key, Pool{shape, d.keep(uses[2:end]), int64(uses[1])}})
		uses = uses[end:]
	}
	return nil
}

// keep copies the uses of a pool. Several pools share a block, which is small because any of them keeps it alive.
func (d *poolDecoder) keep(uses []uint64) []int64 {
	if len(d.spare) < len(uses) {
		d.spare = make([]int64, max(len(uses), usesInBlock))
	}
	kept := d.spare[:len(uses):len(uses)]
	d.spare = d.spare[len(uses):]
	for index, use := range uses {
		kept[index] = int64(use)
	}
	return kept
}

func (d *poolDecoder) define(definition *pb.PoolDefinition) {
	number := uint64(definition.GetNumber())
	if former := d.shapes[number]; former != nil && d.numbers[former.key] == number {
		d.changes = append(d.changes, poolChange{key: former.key})
		delete(d.numbers, former.key)
	}
	delete(d.shapes, number)
	if len(definition.GetKey()) > 0 {
		d.numbers[string(definition.GetKey())] = number
		d.shapes[number] = &poolShape{
			key:        string(definition.GetKey()),
			dimensions: definition.GetDimensions(),
			capacity:   signed(definition.GetCapacities()),
			reserved:   signed(definition.GetReserved()),
			labels:     decodeLabels(definition.GetLabels()),
			isClosed:   definition.GetClosed(),
			isName:     definition.GetExclusive(),
			lastIndex:  new(int),
		}
	}
}

// takeChanges returns a slice that is valid until the next update is applied.
func (d *poolDecoder) takeChanges() []poolChange {
	changes := d.changes
	d.changes = changes[:0]
	return changes
}

func signed(numbers []uint64) []int64 {
	return mapped(numbers, func(number uint64) int64 { return int64(number) })
}
