package ordinal

import (
	"cmp"
	"errors"
	"strings"
	"time"

	"google.golang.org/genproto/googleapis/rpc/errdetails"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/anypb"

	pb "example.com/ordinal/internal/storepb"
)

// errStoreReplaced stands for the answer that a store would give about a session that it does not have.
var errStoreReplaced = errors.New("the store was replaced")

// A failure is what gRPC has reported about one attempt of a call.
type failure struct {
	code    codes.Code
	text    string
	reason  string
	leader  string
	pause   time.Duration
	invited bool // The replica has asked for a retry.
	refused *RefusedError
}

// failureOf returns nil for an error that does not come from gRPC, so that nothing was sent.
func failureOf(err error) *failure {
	if _, isOwn := err.(*Error); isOwn || err == ErrClosed {
		return nil
	}
	if err == errStoreReplaced {
		return &failure{code: codes.FailedPrecondition, text: err.Error(), reason: "SESSION_UNKNOWN"}
	}
	reported := status.Convert(err)
	f := &failure{code: reported.Code(), text: cmp.Or(reported.Message(), reported.Code().String())}
	for _, detail := range reported.Proto().GetDetails() {
		switch detail := decodeDetail(detail).(type) {
		case *errdetails.ErrorInfo:
			if detail.GetDomain() == "ordinal.dev" {
				f.reason = detail.GetReason()
			}
		case *errdetails.RetryInfo:
			f.invited, f.pause = true, detail.GetRetryDelay().AsDuration()
		case *pb.NotLeader:
			f.leader = detail.GetLeader().GetAddress()
		case *pb.Lag:
			f.leader = detail.GetLeader().GetAddress()
		case *pb.Conflict:
			f.refused = refusedAt(detail.GetCurrentOrder(), detail.GetRefusals())
		case *pb.Violation:
			f.refused = refusedAt(detail.GetCurrentOrder(), detail.GetRefusals())
		}
	}
	return f
}

// decodeDetail returns nil for a detail that it does not know. The global registry lacks the store's types, or has those
// that the program has generated.
func decodeDetail(detail *anypb.Any) proto.Message {
	known := []proto.Message{new(errdetails.ErrorInfo), new(errdetails.RetryInfo), new(pb.NotLeader), new(pb.Lag), new(pb.Conflict), new(pb.Violation)}
	for _, message := range known {
		if detail.MessageIs(message) && detail.UnmarshalTo(message) == nil {
			return message
		}
	}
	return nil
}

// isTransient reports whether the same request may succeed later, or at another replica.
func (f *failure) isTransient() bool {
	switch f.reason {
	case "":
		return f.kind() == nil && f.code != codes.Unimplemented
	case "UNDETERMINED", "UNEXPECTED":
		return true
	case "STORE_FULL":
		return false
	}
	return f.invited || f.code == codes.Unavailable
}

// isRefusal reports whether it is the transaction's outcome, and so also settles all earlier attempts.
func (f *failure) isRefusal() bool {
	switch f.reason {
	case "CONFLICT", "VIOLATION", "NOT_RETAINED", "BEYOND_HEAD", "ORDER_ID_OUT_OF_RANGE":
		return true
	}
	return false
}

func (f *failure) endsSession() bool {
	return f.reason == "SESSION_UNKNOWN" || f.reason == "SEQUENCE_FORGOTTEN"
}

// mayHaveEffect reports whether this attempt of a commit may be applied. That includes the reasons of later releases.
func (f *failure) mayHaveEffect() bool {
	switch f.reason {
	case "BAD_CERTIFICATE", "BAD_TOKEN", "DENIED", "EMPTY_KEY", "EXPIRED", "HISTORY_REPLACED", "LEASES_FULL",
		"LIMIT_EXCEEDED", "MALFORMED", "NOT_CONFIRMED", "NOT_LEADER", "NO_IDENTITY", "OLDER_NODES", "OVERLOADED",
		"RANGE_INVERTED", "REPLICA_BEHIND", "SHARE_EXHAUSTED", "STORE_FULL", "WRONG_STORE":
		return false
	}
	return !f.isRefusal() && !f.endsSession()
}

func (f *failure) kind() error {
	switch {
	case f.reason == "STORE_FULL":
		return ErrStoreFull
	case f.code == codes.Unauthenticated || f.code == codes.PermissionDenied:
		return ErrDenied
	case f.code == codes.OutOfRange:
		return ErrNotRetained
	case f.code == codes.InvalidArgument:
		return ErrInvalid
	}
	return nil
}

// advice returns the end of a message about a connection that has failed. Only gRPC's text tells the causes apart.
func (f *failure) advice(hasTLS bool) string {
	switch {
	case f.code != codes.Unavailable || f.reason != "":
		return ""
	case strings.Contains(f.text, "while dialing"):
		return "; check the addresses, and that the store runs"
	case strings.Contains(f.text, "unknown authority"):
		return "; name the store's certificate authority in ORDINAL_TLS_CA or TLSFiles.CA"
	case strings.Contains(f.text, "not look like a TLS handshake"):
		return "; the store does not seem to use TLS"
	case !hasTLS:
		return "; if the store uses TLS, set ORDINAL_TLS_CERT, or use WithTLS"
	}
	return ""
}

// err returns the error for a failure that is not retried.
func (f *failure) err() error {
	if f.code == codes.Unimplemented && f.reason == "" {
		return errorOf(nil, "%s; check that the address has a replica's port for clients", f.text)
	}
	if f.reason != "CONFLICT" && f.reason != "VIOLATION" {
		return &Error{Reason: f.reason, Message: f.text, kind: f.kind()}
	}
	refused := cmp.Or(f.refused, new(RefusedError))
	refused.isConflict, refused.message = f.reason == "CONFLICT", f.text
	return refused
}
