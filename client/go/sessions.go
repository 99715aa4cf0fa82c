package ordinal

import (
	"context"
	"math"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"time"

	"google.golang.org/protobuf/proto"

	pb "example.com/ordinal/internal/storepb"
)

const closeSessionLimit = time.Second

// sessions commits the transactions of all callers. It replaces a session that has ended, was idle, or has a doubt.
type sessions struct {
	replicas *replicas
	name     string
	// The history to which the order ID of the last commit belongs, or 0.
	commitHistory atomic.Uint64

	mu        sync.Mutex // It also guards the fields of each session.
	current   *session
	isOpening bool
	changed   signal
}

func newSessions(replicas *replicas, name string) *sessions {
	return &sessions{replicas: replicas, name: name, current: &session{hasEnded: true}}
}

// commit sends a transaction until its outcome is known. The result describes its last groups.
func (s *sessions) commit(ctx context.Context, txn *pb.Transaction, groups int) (Committed, error) {
	ctx, cancel := context.WithTimeout(ctx, s.replicas.timeout)
	defer cancel()
	for {
		session, err := s.number(ctx, txn)
		if err != nil {
			return Committed{}, err
		}
		var tried attempts
		reply := new(pb.CommitReply)
		call := rpc{method: pb.Store_Commit_FullMethodName, request: &pb.CommitRequest{Transaction: txn}, reply: reply}
		call.failed, call.generation = tried.failed, session.generation
		if err = s.replicas.call(ctx, call); err == nil {
			tried = attempts{decided: true}
		}
		s.settle(session, txn.GetSequence(), tried)
		switch {
		case err == nil:
			s.commitHistory.Store(reply.GetHistory())
			return decodeCommitted(reply.GetCommitted(), groups), nil
		case tried.inDoubt:
			return Committed{}, &OutcomeUnknownError{session.id, txn.GetSequence(), session.generation, groups, err}
		case !tried.sessionEnded:
			return Committed{}, err
		}
	}
}

// number gives the transaction its session and sequence. The caller must settle them.
func (s *sessions) number(ctx context.Context, txn *pb.Transaction) (*session, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for s.replicas.life.interruption(ctx) == nil {
		if session := s.current; session.isUsable(time.Now()) {
			if sequence, acknowledged, ok := session.take(); ok {
				txn.Session, txn.Sequence, txn.AcknowledgedThrough = &session.id, &sequence, &acknowledged
				return session, nil
			}
		} else if !s.isOpening {
			if err := s.open(ctx); err != nil {
				return nil, err
			}
			continue
		}
		changed := s.changed.next()
		s.mu.Unlock()
		select {
		case <-changed:
		case <-ctx.Done():
		}
		s.mu.Lock()
	}
	return nil, s.replicas.gaveUp(ctx, nil)
}

// open replaces the current session. It gives up the caller's lock meanwhile.
func (s *sessions) open(ctx context.Context) error {
	s.isOpening = true
	s.mu.Unlock()
	// The session outlives the retries of its last transaction, so it needs no keep-alives.
	ttl := sessionIdleMax + 2*s.replicas.timeout
	request := &pb.OpenSessionRequest{Session: &pb.OpenSession{TtlMillis: millis(ttl), Name: &s.name, Nonce: proto.Uint64(randomID())}}
	reply := new(pb.OpenSessionReply)
	err := s.replicas.call(ctx, rpc{method: pb.Store_OpenSession_FullMethodName, request: request, reply: reply})
	s.mu.Lock()
	s.isOpening = false
	s.changed.notify()
	if err == nil {
		s.current = &session{id: reply.GetSession(), generation: s.replicas.store.current().generation, usedAt: time.Now()}
	}
	return err
}

func (s *sessions) settle(session *session, sequence uint64, tried attempts) {
	s.mu.Lock()
	defer s.mu.Unlock()
	session.settle(sequence, tried, time.Now())
	s.changed.notify()
}

// close closes the session, unless somebody may still ask for one of its outcomes. After an error, the session expires.
func (s *sessions) close() {
	s.mu.Lock()
	id, generation, isIdle := s.current.id, s.current.generation, s.current.isUsable(time.Now()) && len(s.current.pending) == 0
	s.mu.Unlock()
	if isIdle {
		call := rpc{method: pb.Store_CloseSession_FullMethodName, request: &pb.CloseSessionRequest{Session: &id}, reply: new(pb.CloseSessionReply)}
		call.generation = generation
		_ = s.replicas.attempt(context.Background(), s.replicas.current(), closeSessionLimit, call)
	}
}

// randomID returns a number from 1 to 2^63 - 1. A program cannot seed this generator.
func randomID() uint64 { return 1 + rand.Uint64N(math.MaxInt64) }
