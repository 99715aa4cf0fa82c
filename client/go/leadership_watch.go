package ordinal

import (
	"errors"
	"slices"
	"sync"
	"time"
)

const (
	leadershipPause = time.Second
	// More leaderships take turns, so that they do not crowd out other reads.
	leadershipsAtOnceMax = 100
)

// A leadershipWatch tells the leaderships of a client when somebody has changed their rows. It polls them together,
// because each subscription would take another right, and a place at a replica.
type leadershipWatch struct {
	replicas *replicas

	mu        sync.Mutex
	queue     []*Leadership // The next to check is first.
	isRunning bool
}

func (w *leadershipWatch) watch(leadership *Leadership) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.queue = append(w.queue, leadership)
	if !w.isRunning {
		w.isRunning = w.replicas.life.spawn(w.run) == nil
	}
}

// run ends when it finds no leadership.
func (w *leadershipWatch) run() {
	for life := w.replicas.life; life.sleep(life.ctx, leadershipPause); {
		round := w.takeTurns()
		if len(round) == 0 {
			return
		}
		// A failed read proves nothing. But a key that may no longer be read must not hide the others.
		if err := w.check(round); errors.Is(err, ErrDenied) && len(round) > 1 {
			for alone := range slices.Chunk(round, 1) {
				_ = w.check(alone)
			}
		}
	}
}

func (w *leadershipWatch) takeTurns() []*Leadership {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.queue = slices.DeleteFunc(w.queue, func(each *Leadership) bool {
		isLost := each.held.Err() != nil
		if isLost {
			each.lose() // The client's lifetime forgets it.
		}
		return isLost
	})
	count := min(len(w.queue), leadershipsAtOnceMax)
	round := w.queue[:count]
	w.queue, w.isRunning = slices.Concat(w.queue[count:], round), count > 0
	return round
}

func (w *leadershipWatch) check(round []*Leadership) error {
	var keys []string
	for _, each := range round {
		keys = append(keys, each.rows.keys()...)
	}
	rows, err := (&Snapshot{replicas: w.replicas}).messages(w.replicas.life.ctx, keys)
	if err != nil {
		return err
	}
	for _, each := range round {
		if len(each.rows.intact(rows, each.token)) < len(each.rows.keys()) {
			each.hasLostRow.Store(true)
			each.lose()
		}
	}
	return nil
}
