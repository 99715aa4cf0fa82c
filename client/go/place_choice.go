package ordinal

import (
	"fmt"
	"slices"
)

// With so many candidates, a task is rarely refused because a competitor was faster.
const candidatesMax = 8

// obstacles are what refusals have told one call about the demands that depend on a machine. No watch shows it.
type obstacles struct {
	// It is true if the machine's other pools are missing or too small, so that the obstacle lasts.
	refused    map[taskOnMachine]bool
	takenNames map[string]bool
}

type taskOnMachine struct{ task, machine string }

// A chooser finds the candidates of tasks, and plans on the first of each.
type chooser struct {
	*machines
	random func(n int) int
}

// choose returns for each task the machines on which it fits, or one to reserve. It returns nil if a task has none.
func (c chooser) choose(tasks []task, known obstacles, reserves bool) [][]string {
	wanted := candidatesMax
	if len(tasks) > 1 || reserves {
		wanted = 1 // In a gang, a task's second choice could take the machine of a later task.
	}
	earlierPlans := len(c.plans)
	var chosen [][]string
	for index := range tasks {
		task := &tasks[index]
		isSuitable, rank := func(pool Pool) bool { return pool.hasFree(task.size) }, task.Rank
		if reserves {
			isSuitable = func(pool Pool) bool {
				isOwn := slices.ContainsFunc(chosen, func(own []string) bool { return own[0] == pool.Key() })
				return (isOwn || !pool.IsReserved()) && pool.canReserve(task.size)
			}
			rank = func(pool Pool) float64 { return pool.missingShare(task.size) }
		}
		best := c.best(task, known, wanted, isSuitable, rank)
		if len(best) == 0 {
			c.forgetPlansAfter(earlierPlans)
			return nil
		}
		names, _ := c.freeNames(task, c.pools[best[0].index].Key(), known)
		c.plan(best[0].index, task.size, names, reserves)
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
	for _, demand := range task.demandsOn(machine) {
		if demand.Kind != Exclusive {
			continue
		}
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

// whyNever says why the tasks would not fit even on empty machines, or returns "" unless that is certain.
// It counts how many tasks of each size the machines could hold, which is exact for a gang of equal tasks.
func (c chooser) whyNever(tasks []task, known obstacles) string {
	for index, sample := range tasks {
		if slices.ContainsFunc(tasks[:index], func(earlier task) bool { return slices.Equal(earlier.size, sample.size) }) {
			continue
		}
		large := slices.DeleteFunc(slices.Clone(tasks), func(other task) bool {
			return slices.ContainsFunc(sample.size, func(each term) bool { return other.Size[each.dimension] < each.amount })
		})
		if places := c.placesFor(large, sample.size, known); places < int64(len(large)) {
			return fmt.Sprintf("%s needs %s; the %d watched machines have capacity for %d of %d such tasks",
				sample.Key, sample.size, len(c.pools), places, len(large))
		}
	}
	return ""
}

// placesFor stops counting when all tasks have a place.
func (c chooser) placesFor(tasks []task, size terms, known obstacles) (places int64) {
	for _, pool := range c.pools {
		mayUse := func(t task) bool { return t.allows(pool.Key()) && !known.refused[taskOnMachine{t.Key, pool.Key()}] }
		if !slices.ContainsFunc(tasks, mayUse) {
			continue
		}
		fitting := int64(len(tasks))
		for _, each := range size {
			fitting = min(fitting, pool.Capacity(each.dimension)/each.amount)
		}
		if places += fitting; places >= int64(len(tasks)) {
			break
		}
	}
	return places
}
