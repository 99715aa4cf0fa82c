package main

import (
	"cmp"
	"context"
	"encoding/binary"
	"errors"
	"math/rand/v2"
	"slices"
	"strconv"

	"example.com/ordinal"
)

const (
	candidatesMax    = 8
	descriptionBytes = 256
	// At most one of so many tasks is skipped because it fits nowhere. The others wait.
	tasksPerSkip = 125
)

type binding struct {
	task int64
	node int
}

// A scheduler has its own client and watch. It ends its oldest tasks to stay within its share of the GPUs.
type scheduler struct {
	*run
	client *ordinal.Client
	watch  *ordinal.PoolWatch

	waiting []int64
	running []binding
	// The GPUs of its running tasks and of its last batch, and the number of tasks that fitted nowhere in the last round.
	held, lastBatch int64
	unfit           int
}

// schedule works in rounds, until no task is left.
func (s *scheduler) schedule(ctx context.Context) error {
	for s.draw(); len(s.waiting) > 0 && !s.isOver(); s.draw() {
		view, err := s.watch.View()
		if err != nil {
			return err
		}
		free := make([]resources, view.Len())
		for node := range free {
			pool := view.At(node)
			free[node] = resources{pool.Free("cpu"), pool.Free("memory"), pool.Free("gpu")}
		}

		// Each task is a group of its own, so a refusal does not affect the others.
		var tx ordinal.Txn
		tx.AtLeast(1)
		hasEnds, hasTasks := s.endOldest(&tx, free), s.plan(&tx, free)
		if !hasEnds && !hasTasks {
			continue
		}
		committed, err := s.client.Commit(ctx, &tx)
		if refused := (*ordinal.RefusedError)(nil); errors.As(err, &refused) {
			committed.Order = refused.Order // Competitors were faster on every node.
		} else if err != nil {
			return err
		}
		s.learn(committed)
		if err := s.watch.WaitFor(ctx, committed.Order); err != nil {
			return err
		}
	}
	return nil
}

func (s *scheduler) draw() {
	for len(s.waiting) < s.batch {
		task, ok := s.nextTask()
		if !ok {
			return
		}
		s.waiting = append(s.waiting, task)
	}
}

// endOldest frees capacity for the next batch, and ends one more task for each that fitted nowhere.
func (s *scheduler) endOldest(tx *ordinal.Txn, free []resources) (hasEnds bool) {
	var ends ordinal.Writes
	for count, extra := 0, s.unfit; len(s.running) > 0 && count < 2*s.batch; count++ {
		if s.held+s.lastBatch <= s.share {
			if extra--; extra < 0 {
				break
			}
		}
		oldest, need := s.running[0], s.trace.need(s.running[0].task)
		s.running, s.held, free[oldest.node] = s.running[1:], s.held-need.gpu, free[oldest.node].plus(need)
		ends.Delete(taskKey(oldest.task))
		hasEnds = true
	}
	if hasEnds {
		tx.OneOf(&ends)
	}
	return hasEnds
}

func (s *scheduler) plan(tx *ordinal.Txn, free []resources) (hasTasks bool) {
	s.unfit = 0
	s.waiting = slices.DeleteFunc(s.waiting, func(task int64) (isSkipped bool) {
		need := s.trace.need(task)
		nodes := candidates(need, free)
		if len(nodes) == 0 {
			if len(s.running) == 0 || s.skipped.Load() < s.drawn.Load()/tasksPerSkip {
				s.skipped.Add(1)
				return true
			}
			s.unfit++
			return false
		}
		free[nodes[0]] = free[nodes[0]].minus(need)
		demand := ordinal.Demand{Amounts: need.amounts(), Pools: make([]string, len(nodes))}
		for index, node := range nodes {
			demand.Pools[index] = s.nodeKeys[node]
		}
		var placement ordinal.Writes
		placement.Allocate(taskKey(task), description(), []ordinal.Demand{demand})
		tx.OneOf(&placement)
		hasTasks = true
		return false
	})
	return hasTasks
}

// learn keeps the refused tasks for the next round.
func (s *scheduler) learn(committed ordinal.Committed) {
	before := s.held
	s.waiting = slices.DeleteFunc(s.waiting, func(task int64) bool {
		node, isPlaced := slices.BinarySearch(s.nodeKeys, committed.PoolOf(taskKey(task)))
		if isPlaced {
			s.running, s.held = append(s.running, binding{task, node}), s.held+s.trace.need(task).gpu
		}
		return isPlaced
	})
	s.lastBatch = s.held - before
	s.placed.Add(int64(len(committed.Placements)))
}

// candidates returns up to eight nodes that fit, from a random node on, and the fullest first.
func candidates(need resources, free []resources) []int {
	nodes := make([]int, 0, candidatesMax)
	for step, node := 0, rand.IntN(len(free)); step < len(free) && len(nodes) < candidatesMax; step++ {
		if free[node].covers(need) {
			nodes = append(nodes, node)
		}
		if node++; node == len(free) {
			node = 0
		}
	}
	slices.SortFunc(nodes, func(a, b int) int {
		return cmp.Or(cmp.Compare(free[a].gpu, free[b].gpu), cmp.Compare(free[a].cpu, free[b].cpu))
	})
	return nodes
}

func taskKey(task int64) string { return taskPrefix + strconv.FormatInt(task, 10) }

// description stands for what a scheduler would store about a task.
func description() []byte {
	value := make([]byte, 0, descriptionBytes)
	for len(value) < descriptionBytes {
		value = binary.LittleEndian.AppendUint64(value, rand.Uint64())
	}
	return value[:descriptionBytes]
}
