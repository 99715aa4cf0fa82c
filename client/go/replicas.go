package ordinal

import (
	"context"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/metadata"
	"google.golang.org/protobuf/proto"
)

const historyHeader = "ordinal-history"

// replicas knows the members of the store, and makes single attempts of calls.
type replicas struct {
	config
	life          *lifetime
	conns         *connections
	store         *identity
	leaderCheck   *leaderCheck
	hasMetMembers atomic.Bool

	mu    sync.Mutex
	route route
	// The history that a recovered store has announced. The replicas of earlier histories then refuse this client.
	history string
}

// An rpc is a call with one request and one reply.
type rpc struct {
	method         string
	request, reply proto.Message
	failed         func(*failure) // If it is set, it sees each attempt that has failed.
	// A request with a session gives the generation of its store, whose successor may reuse the session's ID.
	generation int
}

func newReplicas(config config, life *lifetime) *replicas {
	store := newIdentity(config.addresses, func(text string) { config.log.Warn("ordinal: " + text) })
	r := &replicas{config: config, life: life, conns: newConnections(config.tls), store: store, route: newRoute(config.addresses)}
	r.leaderCheck = &leaderCheck{replicas: r, waits: map[*wait]time.Time{}}
	return r
}

func (r *replicas) close() { r.conns.close() }

func (r *replicas) current() string {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.route.current
}

func (r *replicas) knownCount() int {
	r.mu.Lock()
	defer r.mu.Unlock()
	return len(r.route.known)
}

func (r *replicas) othersThan(address string) []string {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(r.route.known), func(each string) bool { return each == address })
}

// leave moves on from a replica, to the leader if that is not empty.
func (r *replicas) leave(address, leader string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.route.leave(address, leader)
}

func (r *replicas) announcedHistory() string {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.history
}

// begin returns the headers and the connection for a request. The caller must release the connection.
func (r *replicas) begin(ctx context.Context, store storeHeader, history string) (context.Context, *connection, error) {
	// The caller's own metadata is meant for another service.
	address, headers := store.address, metadata.MD{}
	if store.meant.cluster != "" {
		headers.Set(storeHeaderName, store.meant.cluster)
	}
	if history != "" {
		headers.Set(historyHeader, history)
	}
	if r.token != nil {
		if r.tls == nil && !isLoopback(address) {
			return nil, nil, denied("a token goes to %s only with TLS; set ORDINAL_TLS_CA, or use WithTLS", address)
		}
		token, err := r.token()
		if err != nil {
			return nil, nil, &Error{Message: "cannot get the token: " + err.Error(), kind: ErrDenied, cause: err}
		}
		if token = strings.TrimSpace(token); strings.ContainsFunc(token, func(c rune) bool { return c < ' ' || c > '~' }) {
			return nil, nil, denied("the token has a line break, or another character that is not printable ASCII; give only the token")
		}
		headers.Set("authorization", "Bearer "+token)
	}
	conn, err := r.conns.acquire(address)
	return metadata.NewOutgoingContext(ctx, headers), conn, err
}

func (r *replicas) attempt(ctx context.Context, address string, limit time.Duration, call rpc) error {
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	store, sent := r.store.header(address), r.announcedHistory()
	if call.generation != 0 && call.generation != store.meant.generation {
		return errStoreReplaced
	}
	ctx, conn, err := r.begin(ctx, store, sent)
	if err != nil {
		return err
	}
	defer r.conns.release(conn)
	if isForTheLeader(call.method) {
		waiting := &wait{address, cancel}
		r.leaderCheck.expect(waiting, suspectAfter)
		defer r.leaderCheck.forget(waiting)
	}
	var headers, trailers metadata.MD
	if err := conn.Invoke(ctx, call.method, call.request, call.reply, grpc.Header(&headers), grpc.Trailer(&trailers)); err != nil {
		return store.checkError(err, trailers)
	}
	if err := store.check(headers); err != nil {
		return err
	}
	if announced := headers.Get(historyHeader); len(announced) > 0 {
		r.mu.Lock()
		defer r.mu.Unlock()
		if r.history == sent { // The replica has compared its history only with that one.
			r.history = announced[0]
		}
	}
	return nil
}

// unavailable returns the error for a request that no replica has served. The failure and the cause may be nil.
func (r *replicas) unavailable(last *failure, cause error) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	security := "without TLS"
	if r.tls != nil {
		security = "with TLS"
	}
	err := errorOf(ErrUnavailable, "the store at %s, %s, has not served the request in time", strings.Join(r.route.known, ","), security)
	err.cause = cause
	if last != nil {
		err.Reason, err.Message = last.reason, err.Message+": "+last.text+last.advice(r.tls != nil)
	}
	err.Message = r.store.explained(err.Message)
	return err
}
