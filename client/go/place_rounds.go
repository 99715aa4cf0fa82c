package ordinal

import (
	"context"
	"errors"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	pb "example.com/ordinal/internal/storepb"
)

const (
	batchCallsMax = 128
	batchBytesMax = 1 << 20
	// idleMax is the longest time between two rounds. They also notice a lost lease, and an outage.
	idleMax = time.Second
	// reservationTTL is long enough for a failover, and short enough that a dead scheduler wastes little.
	reservationTTL = 10 * time.Second
)

// rounds is the goroutine of a placer. A round plans on the newest view, oldest call first. It commits once, and waits
// until the watch has the result. So only the plans of the present round are missing from a view.
type rounds struct {
	placer  *Placer
	client  *Client
	watch   *PoolWatch
	chooser chooser
	tickets []*ticket
}

type batchEntry struct {
	*ticket
	attempt *placeAttempt
	group   *pb.Group
}

func (r *rounds) run(ctx context.Context) {
	for {
		arrivals, end := r.placer.takeArrivals()
		if r.tickets = append(r.tickets, arrivals...); end != nil {
			r.failAll(ctx, end)
			return
		}
		switch err := r.round(ctx); {
		case ctx.Err() != nil:
			r.placer.stop(ErrClosed)
		case errors.Is(err, ErrUnavailable):
			r.failAll(ctx, err)
		case err != nil:
			r.placer.stop(err)
		}
	}
}

func (r *rounds) round(ctx context.Context) error {
	view, err := r.watch.View()
	if err != nil {
		return err
	}
	r.chooser.follow(view)
	deadline := time.Now().Add(reservationTTL)
	for _, ticket := range r.tickets {
		if ticket.lease != nil && !ticket.call.checkReservation(r.chooser.machines, ticket.lease.IsHeld()) {
			r.release(ctx, ticket, deadline)
		}
		ticket.call.passTime(time.Now())
	}
	batch, err := r.plan(ctx)
	if err != nil {
		return err
	}
	committedAt := r.commit(ctx, batch)
	r.deliverFinished(ctx)
	unchecked := slices.DeleteFunc(slices.Clone(r.tickets), func(t *ticket) bool { return !t.call.needsCheck() })
	checkedAt, err := r.check(ctx, unchecked)
	r.deliverFinished(ctx)
	switch {
	case err != nil:
		return err
	case len(batch) > 0 || len(unchecked) > 0:
		return r.watch.WaitFor(ctx, max(committedAt, checkedAt))
	}
	return r.idle(ctx, view)
}

func (r *rounds) idle(ctx context.Context, view PoolView) error {
	var outdated <-chan struct{}
	var due <-chan time.Time
	if len(r.tickets) > 0 {
		if err := r.watch.Outage(); err != nil {
			return err
		}
		pause := idleMax
		for _, ticket := range r.tickets {
			pause = min(pause, time.Until(ticket.call.due()))
		}
		outdated, due = view.Outdated(), time.After(pause)
	}
	select {
	case <-r.placer.woken:
	case <-outdated:
	case <-due:
	case <-ctx.Done():
	}
	return nil
}

func (r *rounds) plan(ctx context.Context) (batch []batchEntry, err error) {
	improved, size := r.chooser.takeImproved(), 0
	for _, ticket := range r.tickets {
		if len(batch) == batchCallsMax || size >= batchBytesMax {
			r.chooser.reconsider(improved) // The other calls have not seen them.
			break
		}
		earlierPlans, entry := len(r.chooser.plans), batchEntry{ticket: ticket}
		if ticket.ifWanted(func() { entry.attempt = ticket.call.plan(r.chooser, improved, time.Now()) }); entry.attempt == nil {
			continue
		}
		// If the store refuses the attempt, these machines stay free, and no view would say so.
		r.chooser.reconsider(entry.attempt.firstChoices())
		if err := r.prepare(ctx, &entry); errors.Is(err, ErrUnavailable) || ctx.Err() != nil {
			return nil, err // Each further grant would take as long.
		} else if err != nil {
			r.chooser.forgetPlansAfter(earlierPlans)
			ticket.call.fail(err)
			continue
		}
		batch, size = append(batch, entry), size+proto.Size(entry.group)
	}
	return batch, nil
}

func (r *rounds) prepare(ctx context.Context, entry *batchEntry) (err error) {
	if entry.attempt.purpose == reserving && entry.lease == nil {
		if entry.lease, err = r.client.GrantLease(ctx, reservationTTL); err != nil {
			return err
		}
	}
	entry.ifWanted(func() { entry.group, err = entry.call.group(entry.attempt, entry.lease) })
	return err
}

// commit returns the order ID that a view needs to show why each attempt was accepted or refused.
func (r *rounds) commit(ctx context.Context, batch []batchEntry) OrderID {
	batch = slices.DeleteFunc(slices.Clone(batch), func(entry batchEntry) bool { return !entry.begin(entry.attempt) })
	if len(batch) == 0 {
		return 0
	}
	txn := &pb.Transaction{Policy: pb.Policy_INCREMENTAL.Enum(), Groups: mapped(batch, func(entry batchEntry) *pb.Group { return entry.group })}
	if len(batch) > refusalsMax {
		// An error explains only some groups, but a commit all. So a large batch begins with a group that cannot fail.
		txn.Groups = slices.Insert(txn.Groups, 0, &pb.Group{Alternatives: []*pb.Alternative{{}}})
	}
	committed, err := r.client.sessions.commit(ctx, txn, len(batch))
	if err != nil {
		return r.failed(ctx, batch, err)
	}
	for index, entry := range batch {
		if refusal := committed.Groups[index].Refusal; refusal == nil {
			entry.call.accepted(entry.attempt, committed)
		} else {
			entry.refused(entry.attempt, refusal, committed.Order)
		}
	}
	return committed.Order
}

func (r *rounds) failed(ctx context.Context, batch []batchEntry, err error) OrderID {
	var unknown *OutcomeUnknownError
	isUnknown := errors.As(err, &unknown)
	if isUnknown {
		err = mayBePlaced(unknown.cause) // QueryOutcome would report a commit even if the batch has refused this call.
	} else {
		for _, entry := range batch {
			entry.unplaced()
		}
	}
	if refused := (*RefusedError)(nil); errors.As(err, &refused) && len(refused.Refusals) == len(batch) {
		for index, entry := range batch {
			entry.refused(entry.attempt, &refused.Refusals[index], refused.Order)
		}
		return refused.Order
	}
	if half := len(batch) / 2; half > 0 && !isUnknown && !errors.Is(err, ErrUnavailable) {
		// One call that exceeds a limit or lacks a right must not fail the others.
		return max(r.commit(ctx, batch[:half]), r.commit(ctx, batch[half:]))
	}
	if !isUnknown && ctx.Err() != nil {
		err = ErrClosed
	}
	for _, entry := range batch {
		entry.call.fail(err)
	}
	return 0
}

// check reads whether the tasks of some calls exist, and returns the order ID of that read.
func (r *rounds) check(ctx context.Context, tickets []*ticket) (OrderID, error) {
	var keys []string
	for _, ticket := range tickets {
		keys = append(keys, mapped(ticket.call.tasks, func(t task) string { return t.Key })...)
	}
	snapshot := r.client.lazySnapshot()
	existing, err := snapshot.GetAll(ctx, keys...)
	switch half := len(tickets) / 2; {
	case err == nil:
		for _, ticket := range tickets {
			ticket.call.checked(existing)
		}
		return snapshot.Order(), nil
	case errors.Is(err, ErrUnavailable) || ctx.Err() != nil:
		return 0, err
	case half == 0:
		tickets[0].call.fail(err)
		return 0, nil
	default:
		first, firstErr := r.check(ctx, tickets[:half])
		second, secondErr := r.check(ctx, tickets[half:])
		return max(first, second), errors.Join(firstErr, secondErr)
	}
}

// release takes a deadline that several calls share, so that an outage delays them only once.
func (r *rounds) release(ctx context.Context, ticket *ticket, deadline time.Time) {
	if ticket.lease != nil {
		ctx, cancel := context.WithDeadline(ctx, deadline)
		defer cancel()
		_ = ticket.lease.Revoke(ctx) // After an error, it expires.
		ticket.lease = nil
	}
}

func (r *rounds) failAll(ctx context.Context, err error) {
	for _, ticket := range r.tickets {
		ticket.call.fail(err)
	}
	r.deliverFinished(ctx)
}

func (r *rounds) deliverFinished(ctx context.Context) {
	deadline := time.Now().Add(reservationTTL)
	r.tickets = slices.DeleteFunc(r.tickets, func(ticket *ticket) bool {
		if !ticket.isOver() {
			return false
		}
		r.release(ctx, ticket, deadline)
		r.placer.deliver(ticket)
		return true
	})
}
