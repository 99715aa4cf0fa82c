package ordinal

import (
	"context"
	"errors"
	"sync"
	"time"

	pb "example.com/ordinal/internal/storepb"
)

const (
	failuresBeforeWarning = 5
	// A stream that ends sooner has not ended an outage, even if it has brought its first state.
	servedMin = 900 * time.Millisecond
)

var (
	errMoved     = errors.New("moved")
	errStopped   = errors.New("stopped")
	resumePauses = backoff{50 * time.Millisecond, time.Second}
)

// A feed follows the journal across replicas. After each failure, it resumes at its position.
type feed struct {
	replicas *replicas
	scope    scope
	// Only run uses these.
	silenceLimit time.Duration
	pauses       backoff
	failures     int
	wasServed    bool

	mu     sync.Mutex
	at     *position // Without one, the next stream begins with the state.
	stream *stream[pb.SubscribeReply]
	// The beginning of the present outage, and its last failure, which is nil while a replica serves.
	unservedSince time.Time
	failure       *failure
}

func newFeed(replicas *replicas, scope scope) *feed {
	return &feed{replicas: replicas, scope: scope, at: scope.after, silenceLimit: replicas.firstSilence, pauses: resumePauses}
}

// run delivers events until deliver returns false, the scope is complete, or a retry does not help.
func (f *feed) run(ctx context.Context, deliver func(event) bool) error {
	life, address := f.replicas.life, f.replicas.current()
	for life.interruption(ctx) == nil {
		if f.isComplete() {
			return nil
		}
		switch err := f.follow(ctx, address, deliver); {
		case err == errStopped:
			return nil
		case err == errMoved || life.interruption(ctx) != nil:
			address = f.replicas.current()
		default:
			if err := f.recover(address, err); err != nil {
				return err
			}
			// During the pause, a redirect of another call may lead back to the replica that has failed.
			address = f.replicas.current()
			life.sleep(ctx, f.pauses.next())
		}
	}
	return life.interruption(ctx)
}

// follow reads one stream, and returns why it has ended.
func (f *feed) follow(ctx context.Context, address string, deliver func(event) bool) error {
	f.replicas.meetMembers(ctx, address)
	at := f.position()
	request := f.scope.request(at, f.replicas.allowStale)
	stream, err := openStream(ctx, f.replicas, address, f.silenceLimit, func(ctx context.Context, conn *connection) (receiver[pb.SubscribeReply], error) {
		return pb.NewStoreClient(conn).Subscribe(ctx, request)
	})
	if err != nil {
		return err
	}
	defer stream.close()
	f.update(func() { f.stream = stream })
	err = f.read(stream, &decoder{reached: OrderID(request.GetAfterOrder())}, deliver)
	f.update(func() { f.stream = nil })
	if f.silenceLimit = stream.limit; err == errSilent {
		f.silenceLimit = min(2*stream.limit, silenceMax)
		// A connection that has lost packets may stay blocked.
		f.replicas.conns.retire(func(conn *connection) bool { return conn == stream.conn })
	}
	if context.Cause(stream.ctx) == errMoved {
		return errMoved
	}
	return err
}

func (f *feed) read(stream *stream[pb.SubscribeReply], decoder *decoder, deliver func(event) bool) error {
	for began, isLoading := time.Now(), false; ; {
		reply, err := stream.next()
		if err != nil {
			return err
		}
		if state := reply.GetState(); state != nil {
			isLoading = !state.GetLast()
		}
		stream.adaptLimit(isLoading)
		if reply.GetRecords() != nil || time.Since(began) >= servedMin {
			f.update(func() { f.failure = nil })
		}
		events, err := decoder.decode(reply)
		if err != nil {
			return err
		}
		for _, event := range events {
			if stream.ctx.Err() != nil {
				return stream.ctx.Err()
			}
			f.failures, f.pauses, f.wasServed = 0, resumePauses, true
			f.update(func() { f.at = &event.at })
			if !deliver(event) || f.isComplete() {
				return errStopped
			}
		}
	}
}

// recover prepares the next stream, or returns the error if a retry does not help.
func (f *feed) recover(address string, ended error) error {
	failed, isOfReplica := streamFailure(address, ended, f.wasServed)
	if failed == nil {
		return ended
	}
	var previous *failure
	f.update(func() {
		if previous, f.failure = f.failure, failed; previous == nil {
			f.unservedSince = time.Now()
		}
	})
	if f.failures++; f.failures == failuresBeforeWarning {
		f.replicas.log.Warn("ordinal: a stream cannot resume, and keeps trying", "replica", address, "error", failed.text)
	}
	if !isOfReplica {
		return nil
	}
	return f.replicas.recover(address, failed, previous)
}

// outage returns an error while no replica has served the feed for the client's timeout.
func (f *feed) outage() error {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.failure == nil || time.Since(f.unservedSince) < max(f.replicas.timeout, silenceMin) {
		return nil
	}
	return f.replicas.unavailable(f.failure, nil)
}

func (f *feed) lastFailure() *failure {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.failure
}

// followClient continues on the connection that gets the client's calls, if the stream uses another one.
func (f *feed) followClient() {
	f.mu.Lock()
	defer f.mu.Unlock()
	if s := f.stream; s != nil && (s.conn.address != f.replicas.current() || !f.replicas.conns.isActive(s.conn)) {
		s.cancel(errMoved)
	}
}

func (f *feed) position() *position {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.at
}

func (f *feed) isComplete() bool {
	return f.scope.through != nil && f.position().order >= *f.scope.through
}

func (f *feed) update(change func()) {
	f.mu.Lock()
	defer f.mu.Unlock()
	change()
}
