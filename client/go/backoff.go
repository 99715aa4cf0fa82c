package ordinal

import (
	"math/rand/v2"
	"time"
)

// A backoff gives pauses that grow exponentially, with jitter.
type backoff struct{ pause, longest time.Duration }

func (b *backoff) next() time.Duration {
	half := b.pause / 2
	b.pause = min(2*b.pause, b.longest)
	return half + rand.N(half)
}
