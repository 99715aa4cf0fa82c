package ordinal

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

// A Pool is the state of a resource pool at one moment. It never changes. A dimension that it lacks reads as 0.
// The zero Pool has no key and no dimensions.
type Pool struct {
	shape       *poolShape
	used        []int64
	allocations int64
}

// Labels describe a pool, for [Task.Selector]. A name and a value each have 1 to 63 ASCII letters, digits or "._/-".
// A pool has at most 32.
type Labels map[string]string

// A poolShape is the part of a pool that rarely changes. Its slices, like Pool.used, have an element for each dimension.
type poolShape struct {
	key        string
	dimensions []string
	capacity   []int64
	reserved   []int64 // It is empty without a reservation.
	labels     Labels
	isClosed   bool
	isName     bool
	// Where changePools has last found the pool. It is a pointer, because other goroutines copy the shape meanwhile.
	lastIndex *int
}

var noShape poolShape

func (p Pool) fixed() *poolShape {
	if p.shape == nil {
		return &noShape
	}
	return p.shape
}

func (p Pool) amountIn(amounts []int64, dimension string) int64 {
	if index := slices.Index(p.fixed().dimensions, dimension); 0 <= index && index < len(amounts) {
		return amounts[index]
	}
	return 0
}

// Key returns the pool's key.
func (p Pool) Key() string { return p.fixed().key }

// Dimensions returns the names of its dimensions, ascending.
func (p Pool) Dimensions() []string { return slices.Clone(p.fixed().dimensions) }

// Capacity returns its capacity in a dimension.
func (p Pool) Capacity(dimension string) int64 { return p.amountIn(p.fixed().capacity, dimension) }

// Used returns the sum of its allocations in a dimension. That includes a reservation, and can exceed the capacity.
func (p Pool) Used(dimension string) int64 { return p.amountIn(p.used, dimension) }

// Reserved returns the part of the use that is a reservation.
func (p Pool) Reserved(dimension string) int64 { return p.amountIn(p.fixed().reserved, dimension) }

// Free returns the capacity that is not used, at least 0.
func (p Pool) Free(dimension string) int64 {
	if index := slices.Index(p.fixed().dimensions, dimension); index >= 0 {
		return max(0, p.shape.capacity[index]-p.used[index])
	}
	return 0
}

// Label returns the value of one of its labels, or "" if it lacks that label.
func (p Pool) Label(name string) string { return p.fixed().labels[name] }

// Labels returns a copy of its labels, which is nil if it has none.
func (p Pool) Labels() Labels { return maps.Clone(p.fixed().labels) }

// Allocations returns the number of its allocations.
func (p Pool) Allocations() int { return int(p.allocations) }

// IsClosed reports whether it refuses new allocations.
func (p Pool) IsClosed() bool { return p.fixed().isClosed }

// IsName reports whether it is a name that an [Exclusive] demand has taken.
func (p Pool) IsName() bool { return p.fixed().isName }

// IsReserved reports whether it has a reservation.
func (p Pool) IsReserved() bool { return len(p.fixed().reserved) > 0 }

// IsReservationFree reports whether it has a reservation, and its other allocations have left that much free.
func (p Pool) IsReservationFree() bool {
	for index, reserved := range p.fixed().reserved {
		if reserved > 0 && p.used[index] > p.shape.capacity[index] {
			return false
		}
	}
	return p.IsReserved()
}

// IsOvercommitted reports whether its use, without a reservation, exceeds its capacity in any dimension.
func (p Pool) IsOvercommitted() bool {
	return slices.ContainsFunc(p.fixed().dimensions, func(d string) bool { return p.Used(d)-p.Reserved(d) > p.Capacity(d) })
}

// Fits reports whether it is open, and has these amounts free.
func (p Pool) Fits(amounts Amounts) bool {
	for dimension, amount := range amounts {
		if amount > p.Free(dimension) {
			return false
		}
	}
	return !p.IsClosed()
}

// String describes the pool without its key, as in "cpu=6/4 allocations=2 reserved:cpu:4 label:zone:a closed".
func (p Pool) String() string {
	var words []string
	shape := p.fixed()
	for index, dimension := range shape.dimensions {
		words = append(words, fmt.Sprintf("%s=%d/%d", dimension, p.used[index], shape.capacity[index]))
	}
	words = append(words, fmt.Sprintf("allocations=%d", p.allocations))
	for index, reserved := range shape.reserved {
		if reserved > 0 {
			words = append(words, fmt.Sprintf("reserved:%s:%d", shape.dimensions[index], reserved))
		}
	}
	for _, name := range slices.Sorted(maps.Keys(shape.labels)) {
		words = append(words, "label:"+name+":"+shape.labels[name])
	}
	if shape.isName {
		words = append(words, "exclusive")
	}
	if shape.isClosed {
		words = append(words, "closed")
	}
	return strings.Join(words, " ")
}

func (p Pool) equal(other Pool) bool {
	return p.allocations == other.allocations && slices.Equal(p.used, other.used) && p.fixed().equal(other.fixed())
}

func (s *poolShape) equal(other *poolShape) bool {
	return s == other || s.key == other.key && s.isClosed == other.isClosed && s.isName == other.isName && maps.Equal(s.labels, other.labels) &&
		slices.Equal(s.dimensions, other.dimensions) && slices.Equal(s.capacity, other.capacity) && slices.Equal(s.reserved, other.reserved)
}

// parsePool reads the value of a pool's row, which Effect.is_pool in record.proto describes.
func parsePool(key, text string) Pool {
	shape := &poolShape{key: key, lastIndex: new(int)}
	pool := Pool{shape: shape}
	for word := range strings.FieldsSeq(text) {
		if name, numbers, ok := strings.Cut(word, "="); ok {
			if used, capacity, isDimension := strings.Cut(numbers, "/"); isDimension {
				shape.dimensions = append(shape.dimensions, name)
				shape.capacity = append(shape.capacity, parseAmount(capacity))
				pool.used = append(pool.used, parseAmount(used))
			} else {
				pool.allocations = parseAmount(numbers)
			}
			continue
		}
		shape.parseRemark(word)
	}
	return pool
}

func (s *poolShape) parseRemark(word string) {
	remark, rest, _ := strings.Cut(word, ":")
	name, value, _ := strings.Cut(rest, ":")
	switch index := slices.Index(s.dimensions, name); {
	case remark == "closed":
		s.isClosed = true
	case remark == "exclusive":
		s.isName = true
	case remark == "label":
		if s.labels == nil {
			s.labels = Labels{}
		}
		s.labels[name] = value
	case remark == "capacity" && index >= 0:
		s.capacity[index] = parseAmount(value)
	case remark == "reserved" && index >= 0:
		if s.reserved == nil {
			s.reserved = make([]int64, len(s.dimensions))
		}
		s.reserved[index] = parseAmount(value)
	}
}
