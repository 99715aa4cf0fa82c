package ordinal

import (
	"bytes"
	"slices"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	pb "example.com/ordinal/internal/storepb"
)

const (
	hotKeysMax      = 64
	turnReadKeysMax = 16
	turnMin         = 20 * time.Millisecond
	turnMax         = time.Second
)

// hotKeys are the keys on which this client has lost a conflict. The leader answers their readers one at a time.
type hotKeys struct {
	mu    sync.Mutex
	turns []*pb.Turn // The oldest is first.
}

// add takes the time that the lost attempt has needed.
func (h *hotKeys) add(key string, attempt time.Duration) {
	h.forget(func(hot string) bool { return hot == key })
	h.mu.Lock()
	defer h.mu.Unlock()
	length := min(max(turnMin, 2*attempt), turnMax)
	h.turns = append(h.turns, &pb.Turn{Key: []byte(key), Millis: proto.Uint32(uint32(length.Milliseconds()))})
	h.turns = h.turns[max(0, len(h.turns)-hotKeysMax):]
}

func (h *hotKeys) forget(isCold func(key string) bool) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.turns = slices.DeleteFunc(h.turns, func(turn *pb.Turn) bool { return isCold(string(turn.Key)) })
}

// turn returns the turn for a read of these keys, or nil if none is hot.
func (h *hotKeys) turn(keys [][]byte) *pb.Turn {
	if h == nil || len(keys) > turnReadKeysMax {
		return nil
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	for _, turn := range h.turns {
		if slices.ContainsFunc(keys, func(key []byte) bool { return bytes.Equal(key, turn.Key) }) {
			return turn
		}
	}
	return nil
}
