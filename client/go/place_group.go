package ordinal

import (
	"slices"

	pb "example.com/ordinal/internal/storepb"
)

// group returns the part of a transaction that makes an attempt. The lease is needed only to reserve.
func (c *placeCall) group(attempt *placeAttempt, lease *Lease) (*pb.Group, error) {
	var guards Writes
	for _, task := range c.tasks {
		guards.RequireAbsent(task.Key)
	}
	for _, task := range c.tasks {
		if guards.guards = append(guards.guards, task.Writes.guards...); attempt.purpose == reserving {
			guards.RequireAbsent(c.reservationOf(task))
		}
	}
	options := [][][]string{attempt.candidates}
	if first := c.tasks[0]; len(c.tasks) == 1 && (first.OnMachine != nil || first.ValueOn != nil) {
		options = mapped(attempt.candidates[0], func(machine string) [][]string { return [][]string{{machine}} })
	}
	group := &pb.Group{Guards: guards.guards}
	for _, candidates := range options {
		writes := c.writes(attempt.purpose, candidates, lease)
		if writes.err != nil {
			return nil, writes.err
		}
		group.Alternatives = append(group.Alternatives, writes.encode())
	}
	return group, nil
}

func (c *placeCall) writes(purpose purpose, candidates [][]string, lease *Lease) *Writes {
	writes := new(Writes)
	for index := range c.reserved {
		writes.Delete(c.reservationOf(c.tasks[index]))
	}
	for index, task := range c.tasks {
		machines := candidates[index]
		demands := slices.Concat([]Demand{{Amounts: task.Size, Pools: machines}}, task.Also, task.demandsOn(machines[0]))
		if purpose == reserving {
			demands[0].Kind = Reserving
			writes.Allocate(c.reservationOf(task), nil, demands, WithLease(lease.ID()))
			continue
		}
		var options []PutOption
		if task.Lifetime != nil {
			options = append(options, task.Lifetime)
		}
		writes.Allocate(task.Key, task.valueOn(machines[0]), demands, options...)
		writes.operations = append(writes.operations, task.Writes.operations...)
	}
	return writes
}
