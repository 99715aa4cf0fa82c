package ordinal

import (
	"context"
	"errors"
	"time"

	pb "example.com/ordinal/internal/storepb"
)

const (
	// A replica sends a heartbeat after each idle second.
	heartbeatOverdue = 1500 * time.Millisecond
	silenceMin       = 3 * time.Second
	silenceMax       = 24 * time.Second
)

var errSilent = errors.New("silent")

// A stream is one call of Subscribe. It notices when its replica falls silent.
type stream struct {
	conn    *connection
	ctx     context.Context
	cancel  context.CancelCauseFunc
	replies chan *pb.SubscribeReply // It is closed after err is set.
	err     error

	// limit is the longest wait for a reply. The time that the reader works does not count.
	limit     time.Duration
	isLoading bool
}

func (r *replicas) subscribe(ctx context.Context, address string, request *pb.SubscribeRequest, limit time.Duration) (*stream, error) {
	store := r.store.header(address)
	headed, conn, err := r.begin(ctx, store, r.announcedHistory())
	if err != nil {
		return nil, err
	}
	s := &stream{conn: conn, replies: make(chan *pb.SubscribeReply), limit: limit}
	s.ctx, s.cancel = context.WithCancelCause(headed)
	err = r.life.spawn(func() {
		defer close(s.replies)
		defer r.conns.release(conn)
		s.err = s.receive(request, store)
	})
	return s, err
}

func (s *stream) receive(request *pb.SubscribeRequest, store storeHeader) error {
	call, err := pb.NewStoreClient(s.conn).Subscribe(s.ctx, request)
	if err != nil {
		return store.checkError(err, nil)
	}
	reply, err := call.Recv()
	if err != nil {
		return store.checkError(err, call.Trailer())
	}
	headers, _ := call.Header() // They have come before the reply.
	for err = store.check(headers); err == nil; {
		select {
		case s.replies <- reply:
		case <-s.ctx.Done():
			return s.ctx.Err()
		}
		if reply, err = call.Recv(); err == nil {
			err = store.checkGeneration()
		}
	}
	return err
}

// next returns the next reply, which may be a heartbeat.
func (s *stream) next() (*pb.SubscribeReply, error) {
	since := time.Now()
	reply, err := s.await(heartbeatOverdue)
	if err == errSilent {
		// The rest counts from now, so a pause of this process cannot use up the whole limit.
		reply, err = s.await(s.limit - heartbeatOverdue)
	}
	if err != nil {
		return nil, err
	}
	if state := reply.GetState(); state != nil {
		s.isLoading = !state.GetLast()
	}
	s.limit = nextSilenceLimit(s.limit, time.Since(since), s.isLoading)
	return reply, nil
}

func (s *stream) await(limit time.Duration) (reply *pb.SubscribeReply, err error) {
	isOpen := false
	select {
	case reply, isOpen = <-s.replies:
	case <-time.After(limit):
		select {
		case reply, isOpen = <-s.replies:
		default:
			return nil, errSilent
		}
	}
	if !isOpen {
		return nil, s.err
	}
	return reply, nil
}

func (s *stream) close() {
	s.cancel(nil)
	for range s.replies {
	}
}

// nextSilenceLimit rises after a slow reply. Fast ones lower it, but not during a load, whose slow page may follow.
func nextSilenceLimit(limit, waited time.Duration, isLoading bool) time.Duration {
	if !isLoading {
		limit = limit * 3 / 4
	}
	return min(max(silenceMin, 2*waited, limit), silenceMax)
}
