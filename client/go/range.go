package ordinal

import (
	"cmp"

	pb "example.com/ordinal/internal/storepb"
)

// A Range has the keys from Start up to, but not including, End. An empty End is no limit, so the zero Range has all
// keys. Keys compare as bytes.
type Range struct{ Start, End string }

// Prefix returns the range of the keys that begin with prefix.
func Prefix(prefix string) Range {
	for last := len(prefix) - 1; last >= 0; last-- {
		if prefix[last] != 0xff {
			return Range{prefix, prefix[:last] + string([]byte{prefix[last] + 1})}
		}
	}
	return Range{Start: prefix}
}

// Contains reports whether the range has the key.
func (r Range) Contains(key string) bool { return r.Start <= key && (r.End == "" || key < r.End) }

func only(key string) Range { return Range{key, key + "\x00"} }

func (r Range) covers(other Range) bool {
	return r.Start <= other.Start && (r.End == "" || other.End != "" && other.End <= r.End)
}

func (r Range) overlaps(other Range) bool { return r.Contains(other.Start) || other.Contains(r.Start) }

// first returns Start as the store needs it, which has no empty key.
func (r Range) first() string { return cmp.Or(r.Start, "\x00") }

func (r Range) encode() *pb.Range { return &pb.Range{Start: []byte(r.first()), End: []byte(r.End)} }
