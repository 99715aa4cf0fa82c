package ordinal

import (
	"math/rand/v2"
	"slices"
	"strings"
)

const preferredMax = 16

// machines are the pools of a view, with the tasks that the view does not show yet.
type machines struct {
	view    PoolView
	pools   []Pool // It is ascending by key.
	spare   []Pool
	charges map[*charge]bool
	next    *arrival
}

// A charge is a task that counts towards a machine's use.
type charge struct {
	machine  string
	size     terms
	placedAt OrderID // It is 0 while the machine is only the task's first choice.
}

// An arrival has the machines that were new in one view. Calls follow the chain of arrivals, each at its own pace.
type arrival struct {
	keys  []string
	next  *arrival // It is nil until the arrival has happened.
	ready chan struct{}
}

func newArrival() *arrival { return &arrival{ready: make(chan struct{})} }

// happened is closed when the arrival has its keys. That of a nil arrival never is.
func (a *arrival) happened() <-chan struct{} {
	if a == nil {
		return nil
	}
	return a.ready
}

func newMachines() machines { return machines{charges: map[*charge]bool{}, next: newArrival()} }

func (m *machines) follow(view PoolView) {
	if view.order == m.view.order && view.outdated == m.view.outdated {
		return
	}
	pools := m.spare[:0]
	for before, now := range poolPairs(m.pools, view.pools) {
		if now.shape == nil || now.IsName() {
			continue
		}
		if pools = append(pools, now); before.shape == nil {
			m.next.keys = append(m.next.keys, now.Key())
		}
	}
	m.view, m.pools, m.spare = view, pools, m.pools
	for each := range m.charges {
		if each.placedAt != 0 && each.placedAt <= view.order {
			delete(m.charges, each)
		} else {
			m.add(each, 1)
		}
	}
	if arrived := m.next; len(arrived.keys) > 0 {
		m.next = newArrival()
		arrived.next = m.next
		close(arrived.ready)
	}
}

func (m *machines) charge(machine string, size terms) *charge {
	added := &charge{machine: machine, size: size}
	m.charges[added] = true
	m.add(added, 1)
	return added
}

func (m *machines) release(released *charge) {
	delete(m.charges, released)
	m.add(released, -1)
}

func (m *machines) add(each *charge, sign int64) {
	index, ok := findPool(m.pools, each.machine)
	if !ok {
		return
	}
	pool := &m.pools[index]
	pool.used, pool.allocations = slices.Clone(pool.used), pool.allocations+sign
	for _, term := range each.size {
		if dimension := slices.Index(pool.shape.dimensions, term.dimension); dimension >= 0 {
			pool.used[dimension] += sign * term.amount
		}
	}
}

// allowed returns the keys of the machines that each task allows, ascending. Nil means all.
func (m *machines) allowed(tasks []Task) [][]string {
	lists := make([][]string, len(tasks))
	for index, task := range tasks {
		switch {
		case task.Machines != nil:
			lists[index] = slices.Clone(task.Machines)
			if slices.Sort(lists[index]); task.Where != nil {
				lists[index] = slices.DeleteFunc(lists[index], func(key string) bool { return !task.Where(key) })
			}
		case task.Where != nil:
			lists[index] = []string{}
			for _, pool := range m.pools {
				if task.Where(pool.Key()) {
					lists[index] = append(lists[index], pool.Key())
				}
			}
		}
		if index > 0 && len(lists[index]) > 0 && slices.Equal(lists[index], lists[index-1]) {
			lists[index] = lists[index-1] // A gang keeps one copy.
		}
	}
	return lists
}

// best returns the allowed machines that fit and have the lowest ranks. Competitors break ties differently.
func (m *machines) best(task *Task, size terms, allowed []string) []string {
	type candidate struct {
		key  string
		rank float64
	}
	best, selector := make([]candidate, 0, preferredMax+1), parseSelector(task.Selector)
	first := rand.IntN(max(1, len(m.pools)))
	for step := range m.pools {
		pool := m.pools[(first+step)%len(m.pools)]
		if !pool.hasFree(size) || !selector.matches(pool) {
			continue
		}
		if _, isListed := slices.BinarySearch(allowed, pool.Key()); !isListed && allowed != nil {
			continue
		}
		next, place := candidate{pool.Key(), task.Rank(pool)}, len(best)
		for place > 0 && next.rank < best[place-1].rank {
			place--
		}
		if place < preferredMax {
			best = slices.Insert(best, place, next)[:min(len(best)+1, preferredMax)]
		}
	}
	return mapped(best, func(each candidate) string { return each.key })
}

func (p Pool) hasFree(size terms) bool {
	return !p.IsClosed() && !slices.ContainsFunc(size, func(each term) bool { return each.amount > p.Free(each.dimension) })
}

// A selector only keeps a ranking from preferring machines in vain. The store checks and enforces the real one.
type selector []selectorTerm

type selectorTerm struct {
	label     string
	values    []string // Nil means any value.
	isNegated bool
}

func parseSelector(text string) (parsed selector) {
	for word := range strings.FieldsFuncSeq(strings.ReplaceAll(text, " ", ""), func(c rune) bool { return c == ',' }) {
		label, values, hasValues := strings.Cut(word, "=")
		term := selectorTerm{label: strings.Trim(label, "!"), isNegated: strings.Contains(label, "!")}
		if hasValues {
			term.values = strings.Split(values, "|")
		}
		parsed = append(parsed, term)
	}
	return parsed
}

func (s selector) matches(pool Pool) bool {
	return !slices.ContainsFunc(s, func(term selectorTerm) bool {
		value := pool.Label(term.label)
		return term.isNegated == (value != "" && (term.values == nil || slices.Contains(term.values, value)))
	})
}
