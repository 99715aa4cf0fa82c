package ordinal

import (
	"context"
	"errors"
	"io"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
)

const (
	// A replica sends a heartbeat after each idle second.
	heartbeatOverdue = 1500 * time.Millisecond
	silenceMin       = 3 * time.Second
	silenceMax       = 24 * time.Second
)

var errSilent = errors.New("silent")

// A stream is one call whose replies include heartbeats. It notices when its replica falls silent.
type stream[Reply any] struct {
	conn    *connection
	ctx     context.Context
	cancel  context.CancelCauseFunc
	replies chan *Reply // It is closed after err is set.
	err     error

	// limit is the longest wait for a reply. The time that the reader works does not count.
	limit  time.Duration
	waited time.Duration // It is the wait for the last reply.
}

// A receiver is the receiving half of a call.
type receiver[Reply any] interface {
	grpc.ClientStream
	Recv() (*Reply, error)
}

// A streamStart begins the call of a stream, and sends its first message.
type streamStart[Reply any] func(context.Context, *connection) (receiver[Reply], error)

func openStream[Reply any](ctx context.Context, r *replicas, address string, limit time.Duration, start streamStart[Reply]) (*stream[Reply], error) {
	store := r.store.header(address)
	headed, conn, err := r.begin(ctx, store, r.announcedHistory())
	if err != nil {
		return nil, err
	}
	s := &stream[Reply]{conn: conn, replies: make(chan *Reply), limit: limit}
	s.ctx, s.cancel = context.WithCancelCause(headed)
	err = r.life.spawn(func() {
		defer close(s.replies)
		defer r.conns.release(conn)
		s.err = s.receive(start, store)
	})
	return s, err
}

func (s *stream[Reply]) receive(start streamStart[Reply], store storeHeader) error {
	call, err := start(s.ctx, s.conn)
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
func (s *stream[Reply]) next() (*Reply, error) {
	since := time.Now()
	reply, err := s.await(heartbeatOverdue)
	if err == errSilent {
		// The rest counts from now, so a pause of this process cannot use up the whole limit.
		reply, err = s.await(s.limit - heartbeatOverdue)
	}
	s.waited = time.Since(since)
	return reply, err
}

func (s *stream[Reply]) await(limit time.Duration) (reply *Reply, err error) {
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

func (s *stream[Reply]) close() {
	s.cancel(nil)
	for range s.replies {
	}
}

// adaptLimit raises the limit after a slow reply. Fast ones lower it, but not during a load, whose slow page may follow.
func (s *stream[Reply]) adaptLimit(isLoading bool) {
	if !isLoading {
		s.limit = s.limit * 3 / 4
	}
	s.limit = min(max(silenceMin, 2*s.waited, s.limit), silenceMax)
}

// streamFailure describes why a stream has ended. It returns nil for an error of the client that a retry does not mend.
func streamFailure(address string, ended error, wasServed bool) (failed *failure, isOfReplica bool) {
	switch {
	case wasServed && errors.Is(ended, ErrDenied): // The source of the token, or a file that is being renewed, may work again soon.
		return &failure{code: codes.Unauthenticated, text: ended.Error()}, false
	case ended == errSilent:
		return &failure{code: codes.DeadlineExceeded, text: address + " has fallen silent"}, true
	case ended == io.EOF:
		return &failure{code: codes.Aborted, text: address + " has ended the stream"}, true
	}
	return failureOf(ended), true
}
