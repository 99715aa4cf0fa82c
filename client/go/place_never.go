package ordinal

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

// The functions of this file prove that tasks would not fit even if all pools were open and empty. They say why, or
// return "" without a proof. Packing is hard in general, so they only count. That is exact for a gang of equal tasks
// with one bottleneck.

func neverOnMachines(tasks []task, machines []Pool, known obstacles) string {
	for index, sample := range tasks {
		if slices.ContainsFunc(tasks[:index], func(earlier task) bool { return slices.Equal(earlier.size, sample.size) }) {
			continue
		}
		if why := neverForSize(sample.size, tasks, machines, known); why != "" {
			return why
		}
	}
	return neverForLocalNames(tasks, machines)
}

// neverForSize counts how many of the tasks that have at least a size the machines could hold.
func neverForSize(size terms, tasks []task, machines []Pool, known obstacles) string {
	large := slices.DeleteFunc(slices.Clone(tasks), func(t task) bool {
		return slices.ContainsFunc(size, func(each term) bool { return t.Size[each.dimension] < each.amount })
	})
	places, eligible := int64(0), 0
	for _, pool := range machines {
		mayUse := func(t task) bool { return t.allows(pool.Key()) && !known.refused[taskOnMachine{t.Key, pool.Key()}] }
		if !slices.ContainsFunc(large, mayUse) {
			continue
		}
		eligible++
		fitting := int64(len(large))
		for _, each := range size {
			fitting = min(fitting, pool.Capacity(each.dimension)/each.amount)
		}
		if places += fitting; places >= int64(len(large)) {
			return ""
		}
	}
	needs := fmt.Sprintf("%s needs %s", large[0].Key, need(size))
	if len(large) > 1 {
		needs = fmt.Sprintf("%d tasks need at least %s each", len(large), need(size))
	}
	switch unknown := unknownDimensions(size, machines); {
	case len(machines) == 0:
		return needs + ", but the placer's prefixes have no pool"
	case len(unknown) > 0:
		return needs + ", but no machine has any " + strings.Join(unknown, " or ")
	}
	return fmt.Sprintf("%s, but the eligible machines (%d of %d) have capacity for %d", needs, eligible, len(machines), places)
}

func unknownDimensions(size terms, machines []Pool) (unknown []string) {
	for _, each := range size {
		if !slices.ContainsFunc(machines, func(pool Pool) bool { return pool.Capacity(each.dimension) > 0 }) {
			unknown = append(unknown, each.dimension)
		}
	}
	return unknown
}

// neverForLocalNames compares the tasks' first demands for names with all their candidates, and so on.
func neverForLocalNames(tasks []task, machines []Pool) string {
	if len(tasks) == 1 {
		return ""
	}
	for index := 0; ; index++ {
		names := keySet{}
		for at := 0; at < len(machines) && len(names) < len(tasks); at++ {
			for _, task := range tasks {
				if !task.allows(machines[at].Key()) {
					continue
				}
				demands := task.namesOn(machines[at].Key())
				if index >= len(demands) {
					return ""
				}
				names.add(demands[index].Pools)
			}
		}
		if why := tooFewNames(len(tasks), names); why != "" {
			return why
		}
	}
}

// neverInSharedPool sums up the demands that the tasks share on the pool or name that a refusal blames.
func neverInSharedPool(tasks []task, refusal *Refusal) string {
	candidates, areNames, needed := keySet{}, true, 0
	left := refusal.Unmet.Capacity
	for _, task := range tasks {
		for _, demand := range task.Also {
			if demand.Kind != Forced && slices.Contains(demand.Pools, refusal.Key) {
				candidates.add(demand.Pools)
				areNames, needed = areNames && demand.Kind == Exclusive, needed+demand.count()
				left = max(-1, left-demand.Amounts[refusal.Dimension]) // It cannot overflow.
			}
		}
	}
	switch {
	case areNames:
		return tooFewNames(needed, candidates)
	case len(candidates) == 1 && refusal.Unmet.Capacity > 0 && left < 0:
		return fmt.Sprintf("together, the demands on %s exceed its capacity of %d %s", refusal.Key, refusal.Unmet.Capacity, refusal.Dimension)
	}
	return ""
}

func tooFewNames(needed int, names keySet) string {
	switch {
	case len(names) >= needed:
		return ""
	case len(names) == 0:
		return fmt.Sprintf("%d different names are needed, but the demands list none", needed)
	}
	first := slices.Min(slices.Collect(maps.Keys(names)))
	return fmt.Sprintf("%d different names are needed, but the demands list only %d, such as %s", needed, len(names), first)
}

type keySet map[string]bool

func (s keySet) add(keys []string) {
	for _, key := range keys {
		s[key] = true
	}
}
