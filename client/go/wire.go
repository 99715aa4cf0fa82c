package ordinal

import "time"

func mapped[From, To any](items []From, convert func(From) To) []To {
	if len(items) == 0 {
		return nil
	}
	converted := make([]To, len(items))
	for index, item := range items {
		converted[index] = convert(item)
	}
	return converted
}

func toStrings(keys [][]byte) []string {
	return mapped(keys, func(key []byte) string { return string(key) })
}

func toBytes(keys []string) [][]byte {
	return mapped(keys, func(key string) []byte { return []byte(key) })
}

// copyOf never returns nil, which would leave a value out of its message.
func copyOf(value []byte) []byte { return append([]byte{}, value...) }

// millis rounds a duration that is not negative up to milliseconds.
func millis(duration time.Duration) *uint64 {
	rounded := (uint64(duration) + uint64(time.Millisecond) - 1) / uint64(time.Millisecond)
	return &rounded
}
