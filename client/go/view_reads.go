package ordinal

import (
	"maps"
	"slices"
	"strings"
	"sync"

	pb "example.com/ordinal/internal/storepb"
)

// The most keys and ranges that a transaction may read.
const (
	readKeysMax   = 4096
	readRangesMax = 1024
)

// viewReads is what a program has read from a snapshot itself, for the transactions that begin there.
// [Snapshot.Begin] states the rules. A nil viewReads records nothing.
type viewReads struct {
	mu sync.Mutex
	// Each read has the round in which it was last made. A round ends with a transaction, and the first one is 0.
	keys   map[string]int
	ranges map[Range]int
	round  int
	// Reads of the rounds before this one were dropped, because no transaction could hold them all.
	wholeSince int
}

func (v *viewReads) add(keys []string, ranges ...Range) {
	if v == nil {
		return
	}
	v.mu.Lock()
	defer v.mu.Unlock()
	if v.keys == nil {
		v.keys, v.ranges = map[string]int{}, map[Range]int{}
	}
	for _, key := range keys {
		v.keys[key] = v.round
	}
	for _, keys := range ranges {
		v.ranges[keys] = v.round
	}
	if len(v.keys) > readKeysMax || len(v.ranges) > readRangesMax {
		v.keys, v.ranges, v.wholeSince = nil, nil, v.round+1
	}
}

func (v *viewReads) endRound() int {
	v.mu.Lock()
	defer v.mu.Unlock()
	v.round++
	return v.round - 1
}

// protect replaces the groups of a transaction of the round own by groups that have the reads which it needs.
func (v *viewReads) protect(txn *pb.Transaction, own int) error {
	named, starts := namedReads(txn.GetGroups())
	since := 0
	if len(starts) > 0 {
		since = own
	}
	v.mu.Lock()
	defer v.mu.Unlock()
	if since < v.wholeSince {
		return requireOwnReads(starts)
	}
	groups := txn.GetGroups()[:1]
	if txn.AtLeast != nil { // A written key concerns only its own group.
		groups = txn.GetGroups()
		for write := range writesOf(groups) {
			switch write.GetKind().(type) {
			case *pb.Operation_Add, *pb.Operation_Claim, *pb.Operation_SetCapacity, *pb.Operation_LabelPool, *pb.Operation_DeleteHolders:
			default:
				named[string(write.GetKey())] = true
			}
		}
	}
	keys := slices.DeleteFunc(slices.Sorted(maps.Keys(v.keys)), func(key string) bool { return v.keys[key] < since || named[key] })
	ranges := slices.SortedFunc(maps.Keys(v.ranges), func(a, b Range) int { return strings.Compare(a.Start, b.Start) })
	ranges = slices.DeleteFunc(ranges, func(keys Range) bool { return v.ranges[keys] < since || slices.ContainsFunc(starts, keys.Contains) })
	keyCount, rangeCount := len(groups)*len(keys), len(groups)*len(ranges)
	for _, group := range txn.GetGroups() {
		keyCount, rangeCount = keyCount+len(group.GetReadKeys()), rangeCount+len(group.GetReadRanges())
	}
	if keyCount > readKeysMax || rangeCount > readRangesMax {
		return requireOwnReads(starts)
	}
	for index, group := range groups {
		groups[index] = &pb.Group{
			ReadKeys:     slices.Concat(group.GetReadKeys(), mapped(keys, readKey)),
			ReadRanges:   slices.Concat(group.GetReadRanges(), mapped(ranges, readRange)),
			Alternatives: group.GetAlternatives(),
		}
	}
	return nil
}

func requireOwnReads(own []string) error {
	if len(own) > 0 {
		return nil
	}
	return invalid("the reads of this snapshot would give the transaction more than %d keys or %d ranges; "+
		"read those that it depends on through the transaction, or take a new snapshot", readKeysMax, readRangesMax)
}

// namedReads returns the keys that the groups read, and those keys with the starts of their ranges.
func namedReads(groups []*pb.Group) (keys map[string]bool, starts []string) {
	keys = map[string]bool{}
	for _, group := range groups {
		for _, read := range group.GetReadKeys() {
			keys[string(read.GetKey())] = true
			starts = append(starts, string(read.GetKey()))
		}
		for _, read := range group.GetReadRanges() {
			starts = append(starts, string(read.GetStart()))
		}
	}
	return keys, starts
}

func readKey(key string) *pb.ReadKey { return &pb.ReadKey{Key: []byte(key)} }

func readRange(keys Range) *pb.ReadRange {
	return &pb.ReadRange{Start: []byte(keys.first()), End: []byte(keys.End)}
}
