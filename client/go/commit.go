package ordinal

import (
	"context"
	"slices"

	pb "example.com/ordinal/internal/storepb"
)

// Committed is the result of a transaction that has taken effect.
type Committed struct {
	// Order is the transaction's order ID. For a body of [Client.Transact] without writes, it is that of the snapshot.
	Order OrderID
	// Groups has one result for each call of [Txn.OneOf].
	Groups []GroupResult
	// Placements has the pool of each new allocation, by the key of its row, in the order of the demands.
	Placements map[string][]string
}

// A GroupResult says what has become of one call of [Txn.OneOf].
type GroupResult struct {
	// Alternative is the index of the alternative that was taken, or -1.
	Alternative int
	// Refusal is nil if the group was accepted. Only [Txn.AtLeast] lets a transaction commit without all its groups.
	Refusal *Refusal
}

// PoolOf returns the pool of a row's first demand, or "" if this transaction gave it none.
func (c Committed) PoolOf(key string) string {
	if pools := c.Placements[key]; len(pools) > 0 {
		return pools[0]
	}
	return ""
}

// Commit commits a transaction at most once, however often it has to send it. After an error, the transaction has had
// no effect, unless the error matches [ErrOutcomeUnknown]. That can also happen if ctx ends during the call.
//
// Each call is a new transaction, even with the same tx. So after an unknown outcome, calling it again can take effect
// twice. Use [Client.QueryOutcome] instead.
func (c *Client) Commit(ctx context.Context, tx *Txn) (Committed, error) {
	txn, err := tx.encode()
	if err != nil {
		return Committed{}, err
	}
	return c.sessions.commit(ctx, txn, len(tx.groups))
}

// A PendingCommit is a commit in flight.
type PendingCommit struct {
	done      chan struct{}
	committed Committed
	err       error
}

// CommitAsync is like [Client.Commit], but does not wait for the outcome. The context covers the whole commit.
// Commits that are in flight together can take effect in any order. While 256 are in flight, the call blocks.
func (c *Client) CommitAsync(ctx context.Context, tx *Txn) *PendingCommit {
	pending := &PendingCommit{done: make(chan struct{})}
	if err := c.startCommit(ctx, tx, pending); err != nil {
		pending.err = err
		close(pending.done)
	}
	return pending
}

func (c *Client) startCommit(ctx context.Context, tx *Txn, pending *PendingCommit) error {
	txn, err := tx.encode()
	if err != nil {
		return err
	}
	select {
	case c.inFlight <- struct{}{}:
	case <-ctx.Done():
		return ctx.Err()
	}
	groups := len(tx.groups)
	err = c.life.spawn(func() {
		pending.committed, pending.err = c.sessions.commit(ctx, txn, groups)
		<-c.inFlight
		close(pending.done)
	})
	if err != nil {
		<-c.inFlight
	}
	return err
}

// Done is closed when [PendingCommit.Wait] would not block.
func (p *PendingCommit) Done() <-chan struct{} { return p.done }

// Wait returns what [Client.Commit] would have returned.
func (p *PendingCommit) Wait() (Committed, error) {
	<-p.done
	return p.committed, p.err
}

// QueryOutcome looks up the transaction of an error, and returns what [Client.Commit] would have returned.
//
// The error matches [ErrOutcomeUnknown] again if the store does not answer, or has not applied the transaction but
// still may. It also does if the store has forgotten the outcome, about two minutes after the commit.
func (c *Client) QueryOutcome(ctx context.Context, unknown *OutcomeUnknownError) (Committed, error) {
	request := &pb.QueryOutcomeRequest{Session: &unknown.session, Sequence: &unknown.sequence}
	reply := new(pb.QueryOutcomeReply)
	still := *unknown
	call := rpc{method: pb.Store_QueryOutcome_FullMethodName, request: request, reply: reply, generation: unknown.generation}
	if still.cause = c.replicas.call(ctx, call); still.cause != nil {
		return Committed{}, &still
	}
	switch outcome := reply.GetOutcome().GetKind().(type) {
	case *pb.Outcome_Committed:
		return decodeCommitted(outcome.Committed, unknown.groups), nil
	case *pb.Outcome_Refused:
		refusals := mapped(outcome.Refused.GetGroups(), (*pb.GroupOutcome).GetRefusal)
		refusals = slices.DeleteFunc(refusals, func(refusal *pb.Refusal) bool { return refusal == nil })
		return Committed{}, refusedAt(outcome.Refused.GetCurrentOrder(), refusals)
	case *pb.Outcome_TooOld, *pb.Outcome_OutOfRange:
		return Committed{}, errorOf(ErrNotRetained, "the store lacked the transaction's snapshot; take a new one")
	case *pb.Outcome_Malformed:
		return Committed{}, &Error{Reason: "MALFORMED", Message: outcome.Malformed.GetReason(), kind: ErrInvalid}
	}
	if still.cause = errorOf(nil, "the store no longer has the outcome; read the state"); reply.Outcome == nil {
		still.cause = errorOf(nil, "the store has not applied it so far; ask again later")
	}
	return Committed{}, &still
}

// decodeCommitted describes the last groups of a transaction. An earlier one has its own reads and writes.
func decodeCommitted(committed *pb.Committed, groups int) Committed {
	result := Committed{Order: OrderID(committed.GetOrder())}
	for index, group := range committed.GetGroups() {
		for _, placement := range group.GetPlacements() {
			if result.Placements == nil {
				result.Placements = make(map[string][]string, len(committed.Groups))
			}
			result.Placements[string(placement.GetKey())] = toStrings(placement.GetPools())
		}
		if index < len(committed.Groups)-groups {
			continue
		}
		if taken, ok := group.GetKind().(*pb.GroupOutcome_Alternative); ok {
			result.Groups = append(result.Groups, GroupResult{Alternative: int(taken.Alternative)})
		} else {
			refusal := decodeRefusal(group.GetRefusal())
			result.Groups = append(result.Groups, GroupResult{Alternative: -1, Refusal: &refusal})
		}
	}
	return result
}
