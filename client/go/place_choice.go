package ordinal

import (
	"maps"
	"slices"
)

// With this many candidates, a task is rarely refused because a competitor was faster.
const candidatesMax = 8

// obstacles are what refusals have told one call about the demands that depend on a machine. No watch shows it.
type obstacles struct {
	// It is true if the machine's other pools are missing or too small, so that the obstacle lasts.
	refused    map[taskOnMachine]bool
	takenNames map[string]bool
	refusals   int // It counts those since forgetTemporary.
}

// add notes that a task was refused on some machines.
func (o *obstacles) add(task string, machines []string, refusal *Refusal) {
	if o.refused == nil {
		o.refused, o.takenNames = map[taskOnMachine]bool{}, map[string]bool{}
	}
	o.refusals++
	for _, machine := range machines {
		o.refused[taskOnMachine{task, machine}] = refusal.Unmet.NeverFits()
	}
	if refusal.Kind == PoolExhausted && refusal.Dimension == "" {
		o.takenNames[refusal.Key] = true
	}
}

// forgetTemporary forgets the obstacles that other tasks cause, because those may have ended.
func (o *obstacles) forgetTemporary() {
	maps.DeleteFunc(o.refused, func(_ taskOnMachine, lasts bool) bool { return !lasts })
	clear(o.takenNames)
	o.refusals = 0
}

type taskOnMachine struct{ task, machine string }

// A chooser finds the candidates of tasks, and plans on the first of each.
type chooser struct {
	*machines
	random func(n int) int
}

// A goal says which machines a task can use, and in which order.
type goal int

const (
	prefer  goal = iota // Those on which it fits, by its own rank.
	pack                // Those on which it fits, the tightest first.
	reserve             // Those that it can reserve, the closest to fitting first.
)

// toPlace returns for each task the machines on which it fits, or nil if a task has none.
// The reservations on the machines in reserved are these tasks' own, and end with the placement.
func (c chooser) toPlace(tasks []task, known obstacles, reserved []string) [][]string {
	earlierPlans := len(c.plans)
	for _, machine := range reserved {
		c.planEndOfReservation(machine)
	}
	chosen := c.choose(tasks, known, prefer)
	if chosen == nil && len(tasks) > 1 {
		chosen = c.choose(tasks, known, pack)
	}
	if chosen == nil {
		c.forgetPlansAfter(earlierPlans)
	}
	return chosen
}

// choose returns the candidates of each task, or nil if a task has none.
func (c chooser) choose(tasks []task, known obstacles, goal goal) [][]string {
	wanted := candidatesMax
	if len(tasks) > 1 || goal == reserve {
		wanted = 1 // In a gang, a task's second choice could take the machine of a later task.
	}
	earlierPlans := len(c.plans)
	var chosen [][]string
	for index := range tasks {
		task := &tasks[index]
		isSuitable, rank := func(pool Pool) bool { return pool.hasFree(task.size) }, task.Rank
		switch goal {
		case pack:
			rank = func(pool Pool) float64 { return -pool.missingShare(task.size) }
		case reserve:
			isSuitable = func(pool Pool) bool {
				isOwn := slices.ContainsFunc(chosen, func(own []string) bool { return own[0] == pool.Key() })
				return (isOwn || !pool.IsReserved()) && pool.canReserve(task.size)
			}
			rank = func(pool Pool) float64 { return max(0, pool.missingShare(task.size)) }
		}
		best := c.best(task, known, wanted, isSuitable, rank)
		if len(best) == 0 {
			c.forgetPlansAfter(earlierPlans)
			return nil
		}
		names, _ := c.freeNames(task, c.pools[best[0].index].Key(), known)
		c.plan(best[0].index, task.size, names, goal == reserve)
		chosen = append(chosen, mapped(best, func(each candidate) string { return c.pools[each.index].Key() }))
	}
	return chosen
}

type candidate struct {
	index int
	rank  float64
}

// best starts at a random machine, so that competitors break ties differently. The rank may be nil.
func (c chooser) best(task *task, known obstacles, wanted int, isSuitable func(Pool) bool, rank func(Pool) float64) []candidate {
	best := make([]candidate, 0, wanted+1)
	first := c.random(max(1, len(c.pools)))
	for step := 0; step < len(c.pools) && (rank != nil || len(best) < wanted); step++ {
		next := candidate{index: (first + step) % len(c.pools)}
		pool := c.pools[next.index]
		if !isSuitable(pool) || !task.allows(pool.Key()) {
			continue
		}
		if rank != nil {
			next.rank = rank(pool)
		}
		place := len(best)
		for place > 0 && next.rank < best[place-1].rank {
			place--
		}
		if place < wanted && c.isUnhindered(task, pool.Key(), known) {
			best = slices.Insert(best, place, next)[:min(len(best)+1, wanted)]
		}
	}
	return best
}

func (c chooser) isUnhindered(task *task, machine string, known obstacles) bool {
	if _, isRefused := known.refused[taskOnMachine{task.Key, machine}]; isRefused {
		return false
	}
	_, ok := c.freeNames(task, machine, known)
	return ok
}

// freeNames returns the exclusive names that the task would take on a machine, if enough seem to be free.
func (c chooser) freeNames(task *task, machine string, known obstacles) (names []string, ok bool) {
	for _, demand := range task.namesOn(machine) {
		enough := len(names) + demand.count()
		for _, name := range demand.Pools {
			if len(names) < enough && !c.plannedNames[name] && !known.takenNames[name] && !slices.Contains(names, name) {
				names = append(names, name)
			}
		}
		if len(names) < enough {
			return nil, false
		}
	}
	return names, true
}

// hasChance reports whether one of the tasks fits on one of the machines, or could reserve it.
func (c chooser) hasChance(tasks []task, keys []string, mayReserve bool) bool {
	for _, key := range keys {
		pool := c.get(key)
		for index := range tasks {
			if size := tasks[index].size; pool.hasFree(size) || mayReserve && !pool.IsReserved() && pool.canReserve(size) {
				return true
			}
		}
	}
	return false
}
