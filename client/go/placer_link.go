package ordinal

import (
	"context"
	"runtime"
	"sync/atomic"
	"time"

	"google.golang.org/grpc/codes"

	pb "example.com/ordinal/internal/storepb"
)

// A new leader keeps freed capacity for the calls that return only for two seconds.
var linkPauses = backoff{10 * time.Millisecond, 250 * time.Millisecond}

// A link carries the calls of a placer to the leader, on one stream after the other.
type link struct {
	placer   *Placer
	replicas *replicas
	clientID uint64
	prefixes [][]byte
	// contacted is closed when the first stream has a reply, or with contactErr, when a retry does not help.
	contacted  chan struct{}
	contactErr error
	failure    atomic.Pointer[failure] // It is the last one of the present outage.

	// Only run uses these.
	hasContact    bool
	store         storeHeader // It names the store to which the calls were sent.
	silenceLimit  time.Duration
	pauses        backoff
	unservedSince time.Time
	olderReplicas int // It counts the answers in this outage that the replica has no placer.
}

func newLink(placer *Placer, prefixes []string) *link {
	return &link{
		placer: placer, replicas: placer.client.replicas, clientID: randomID(), prefixes: toBytes(prefixes),
		contacted: make(chan struct{}), silenceLimit: placer.client.replicas.firstSilence, pauses: linkPauses,
	}
}

func (l *link) awaitContact(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, l.replicas.timeout)
	defer cancel()
	select {
	case <-l.contacted:
		return l.contactErr
	case <-l.placer.done:
		return ErrClosed
	case <-ctx.Done():
		return l.replicas.gaveUp(ctx, l.failure.Load())
	}
}

func (l *link) reportContact(err error) {
	if !l.hasContact {
		l.hasContact, l.contactErr = true, err
		close(l.contacted)
	}
}

// run returns when ctx ends. It replaces a broken stream only when there are calls.
func (l *link) run(ctx context.Context) {
	for ctx.Err() == nil {
		if l.hasContact && l.placer.Pending() == 0 {
			select {
			case <-l.placer.woken:
			case <-ctx.Done():
			}
			continue
		}
		address := l.replicas.current()
		ended := l.follow(ctx, address)
		if ctx.Err() != nil {
			return
		}
		if err := l.recover(ctx, address, ended); err != nil {
			l.reportContact(err)
			l.placer.update(func(calls *ledger) { calls.abandon(err, everyCall) })
			l.endOutage()
			continue
		}
		l.abandonOverdue()
		l.replicas.life.sleep(ctx, l.pauses.next())
	}
}

// follow uses one stream, and returns why it has ended.
func (l *link) follow(ctx context.Context, address string) error {
	opening := l.reopen(address)
	var call pb.Placer_PlaceClient
	stream, err := openStream(ctx, l.replicas, address, l.silenceLimit, func(ctx context.Context, conn *connection) (_ receiver[pb.PlaceReply], err error) {
		if call, err = pb.NewPlacerClient(conn).Place(ctx); err == nil {
			_ = call.Send(&pb.PlaceFrame{Opening: opening}) // Recv reports a failure.
		}
		return call, err
	})
	if err != nil {
		return err
	}
	defer stream.close()
	waiting := &wait{address, func() { stream.cancel(nil) }}
	l.replicas.leaderCheck.expect(waiting, suspectAfter)
	defer l.replicas.leaderCheck.forget(waiting)
	first, err := stream.next()
	if err == nil {
		err = l.exchange(stream, call, first, waiting)
	}
	if l.silenceLimit = stream.limit; err == errSilent {
		if l.failure.Load() != nil {
			l.silenceLimit = min(2*stream.limit, silenceMax)
		}
		// A connection that has lost packets may stay blocked.
		l.replicas.conns.retire(func(conn *connection) bool { return conn == stream.conn })
	}
	return err
}

func (l *link) reopen(address string) (opening *pb.Opening) {
	store := l.replicas.store.header(address)
	l.placer.update(func(calls *ledger) {
		if store.meant.generation != l.store.meant.generation { // Order IDs and turns mean nothing in another store.
			calls.abandon(errStoreReplaced, func(call *placeCall) bool { return call.isSent })
			calls.answeredThrough = 0
		}
		opening = calls.reopen()
	})
	l.store, opening.Client, opening.Prefixes = store, &l.clientID, l.prefixes
	return opening
}

// exchange sends and receives on a stream that has had its first reply.
func (l *link) exchange(stream *stream[pb.PlaceReply], call pb.Placer_PlaceClient, reply *pb.PlaceReply, waiting *wait) error {
	if err := l.store.checkGeneration(); err != nil {
		return err
	}
	sent := make(chan struct{})
	err := l.replicas.life.spawn(func() {
		defer close(sent)
		l.send(stream.ctx, call)
	})
	if err != nil {
		return err
	}
	defer func() {
		stream.cancel(nil)
		<-sent
	}()
	l.replicas.meetMembers(stream.ctx, stream.conn.address)
	l.reportContact(nil)
	for began := time.Now(); err == nil; reply, err = stream.next() {
		stream.adaptLimit(false)
		l.replicas.leaderCheck.expect(waiting, heartbeatOverdue)
		if len(reply.GetAnswers()) > 0 || time.Since(began) >= servedMin {
			l.endOutage()
		}
		l.placer.update(func(calls *ledger) { calls.receive(reply) })
	}
	return err
}

func (l *link) send(ctx context.Context, call pb.Placer_PlaceClient) {
	for ctx.Err() == nil {
		l.placer.mu.Lock()
		frame := l.placer.ledger.nextFrame(time.Now())
		l.placer.mu.Unlock()
		if frame == nil {
			select {
			case <-l.placer.woken:
			case <-ctx.Done():
			}
		} else if call.Send(frame) != nil {
			return // Recv reports the failure.
		}
		runtime.Gosched() // The callers that one reply has woken then share a frame.
	}
}

// recover prepares the next stream, or returns the error if a retry does not help.
func (l *link) recover(ctx context.Context, address string, ended error) error {
	failed, isOfReplica := streamFailure(address, ended, l.hasContact)
	if failed == nil {
		return ended
	}
	if failed.code == codes.Unimplemented && failed.reason == "" {
		// During an upgrade, the leader may be newer than this replica.
		l.replicas.meetMembers(ctx, address)
		if l.olderReplicas++; l.olderReplicas > l.replicas.knownCount() {
			return errorOf(nil, "%s has no placer; upgrade the store first, or check that this is a replica's port for clients", address)
		}
		failed = &failure{code: codes.Aborted, text: address + " has no placer; upgrade the store first"}
	}
	previous := l.failure.Swap(failed)
	if previous == nil {
		l.unservedSince = time.Now()
	}
	if !isOfReplica {
		return nil
	}
	return l.replicas.recover(address, failed, previous)
}

// abandonOverdue ends the calls whose waits are over, and that no leader has served for the client's timeout.
// A withdrawal stays until it is answered.
func (l *link) abandonOverdue() {
	now, timeout := time.Now(), l.replicas.timeout
	if now.Sub(l.unservedSince) < timeout {
		return
	}
	outage := l.replicas.unavailable(l.failure.Load(), nil)
	l.placer.update(func(calls *ledger) {
		calls.abandon(outage, func(call *placeCall) bool {
			return call.withdrawal == nil && now.After(call.deadline) && now.Sub(call.began) >= timeout
		})
	})
}

func (l *link) endOutage() {
	l.failure.Store(nil)
	l.pauses, l.olderReplicas = linkPauses, 0
}
