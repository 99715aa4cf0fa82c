package ordinal

import (
	"context"
	"time"

	"google.golang.org/grpc/codes"
)

// call repeats an rpc until it succeeds, fails for good, or runs out of time.
func (r *replicas) call(ctx context.Context, call rpc) error {
	ctx, cancel := context.WithTimeout(ctx, r.timeout)
	defer cancel()
	deadline, _ := ctx.Deadline()
	pace := pacing{method: call.method, total: time.Until(deadline), limit: r.firstAttempt}
	pauses := backoff{10 * time.Millisecond, 500 * time.Millisecond}
	var last *failure
	var astray detours
	for r.life.interruption(ctx) == nil {
		address, began := r.current(), time.Now()
		err := r.attempt(ctx, address, pace.limit, call)
		if err == nil {
			r.meetMembers(ctx, address)
			return nil
		}
		failed := failureOf(err)
		if failed == nil {
			return err
		}
		if call.failed != nil {
			call.failed(failed)
		}
		if failed.code == codes.Canceled && r.life.interruption(ctx) != nil {
			break // The replica is not to blame.
		}
		if err := r.recover(address, failed, last); err != nil {
			return err
		}
		if astray.areEndless(address, failed, r.knownCount(), time.Now()) {
			return &Error{Reason: failed.reason, Message: "the leader cannot be reached: " + failed.text, kind: ErrUnavailable}
		}
		if last == nil || ctx.Err() == nil { // An attempt that the deadline has cut short would hide the cause.
			last = failed
		}
		pace.failed(failed, time.Since(began))
		pause := pauses.next()
		if failed.leader == "" {
			pause = max(pause, failed.pause)
		}
		if pace.isTooLate(time.Until(deadline) - pause) {
			return r.unavailable(last, context.DeadlineExceeded)
		}
		r.life.sleep(ctx, pause)
	}
	return r.gaveUp(ctx, last)
}

// gaveUp returns the error of an interrupted call. Its last failure may be nil.
func (r *replicas) gaveUp(ctx context.Context, last *failure) error {
	err := r.life.interruption(ctx)
	if err == context.DeadlineExceeded {
		return r.unavailable(last, err)
	}
	return err
}

// recover prepares the next attempt, or returns the error if a retry does not help.
func (r *replicas) recover(address string, failed, previous *failure) error {
	// A certificate or token may have been renewed since the connection or stream was opened.
	mayBeRenewed := failed.reason == "EXPIRED" && (previous == nil || previous.reason != "EXPIRED")
	if !failed.isTransient() && !mayBeRenewed {
		return failed.err()
	}
	if r.tls != nil && (mayBeRenewed || failed.code == codes.Unavailable && failed.reason == "") {
		r.conns.retire(func(conn *connection) bool { return conn.address == address }) // A new one reads the files again.
	}
	if !mayBeRenewed && failed.reason != "OVERLOADED" {
		r.leave(address, failed.leader)
	}
	return nil
}
