package ordinal

import (
	"context"
	"errors"
	"fmt"
)

// The kinds of errors. Test for them with [errors.Is].
var (
	// ErrOutcomeUnknown means that a transaction may have committed, or may still. See [OutcomeUnknownError].
	// After any other error, the transaction has had no effect.
	ErrOutcomeUnknown = errors.New("ordinal: the outcome is unknown")
	// ErrRefused means that a read has changed, or that a guard, bound or demand has failed. See [RefusedError].
	ErrRefused = errors.New("ordinal: refused")
	// ErrConflict is the refusal because a read has changed. Reading again may help.
	ErrConflict = errors.New("ordinal: conflict")
	// ErrUnavailable means that no replica has served the request in time.
	ErrUnavailable = errors.New("ordinal: the store is unavailable")
	// ErrDenied means that the caller lacks an identity or a right.
	ErrDenied = errors.New("ordinal: denied")
	// ErrNotRetained means that the store does not have an order ID. Take a new snapshot.
	ErrNotRetained = errors.New("ordinal: the order ID is not retained")
	// ErrStoreFull means that the store has reached its quota. An operator must free space.
	ErrStoreFull = errors.New("ordinal: the store is full")
	// ErrInvalid means that an argument is wrong, or exceeds a limit.
	ErrInvalid = errors.New("ordinal: invalid argument")
	// ErrLeaseLost means that a campaign's lease was lost or revoked before it had won.
	ErrLeaseLost = errors.New("ordinal: the lease is lost")
	// ErrClosed means that the client, mirror, watch or placer is closed.
	ErrClosed = errors.New("ordinal: already closed")
)

// An Error is any failure of this package other than a [RefusedError] or an [OutcomeUnknownError].
// A rare one matches none of the kinds.
type Error struct {
	// Reason is the store's name for the error, such as "LIMIT_EXCEEDED". It is empty if the store gave none.
	Reason string
	// Message is for people. Its wording may change.
	Message string

	kind, cause error
}

func (e *Error) Error() string { return "ordinal: " + e.Message }

// Is reports whether target is the kind of this error, such as [ErrDenied].
func (e *Error) Is(target error) bool { return target == e.kind }

// Unwrap returns the cause outside the store, such as the error of a context.
func (e *Error) Unwrap() error { return e.cause }

// A RefusedError says why the store has refused a transaction. It matches [ErrRefused], and possibly [ErrConflict].
type RefusedError struct {
	// Refusals has the reasons of up to 16 groups. That of a [Placer] has only its text.
	Refusals []Refusal
	// Order is the order ID of the state on which the store has decided, or 0 for a Placer.
	Order OrderID

	isConflict bool
	message    string
}

const refusalsMax = 16

func (e *RefusedError) Error() string {
	if len(e.Refusals) == 0 {
		return "ordinal: refused: " + e.message
	}
	return "ordinal: refused: " + e.Refusals[0].String()
}

// Is reports whether target is the kind of this error.
func (e *RefusedError) Is(target error) bool {
	return target == ErrRefused || target == ErrConflict && e.isConflict
}

// An OutcomeUnknownError identifies a transaction that may have committed. Pass it to [Client.QueryOutcome].
//
// It matches [ErrOutcomeUnknown], and the error of a context that has ended the call. It never matches another kind of
// this package, because those promise that the transaction has had no effect.
type OutcomeUnknownError struct {
	session, sequence  uint64
	generation, groups int
	cause              error
}

func (e *OutcomeUnknownError) Error() string {
	return fmt.Sprintf("ordinal: the transaction may have committed (%v)", e.cause)
}

// Is reports whether target is the kind of this error.
func (e *OutcomeUnknownError) Is(target error) bool {
	isOfContext := target == context.Canceled || target == context.DeadlineExceeded
	return target == ErrOutcomeUnknown || isOfContext && errors.Is(e.cause, target)
}

func errorOf(kind error, format string, arguments ...any) *Error {
	return &Error{Message: fmt.Sprintf(format, arguments...), kind: kind}
}

func invalid(format string, arguments ...any) error { return errorOf(ErrInvalid, format, arguments...) }

func denied(format string, arguments ...any) error { return errorOf(ErrDenied, format, arguments...) }

func hasReason(err error, reason string) bool {
	var failed *Error
	return errors.As(err, &failed) && failed.Reason == reason
}
