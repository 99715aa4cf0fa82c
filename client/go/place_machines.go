package ordinal

import (
	"fmt"
	"slices"
)

// machines are the pools of a view, plus the amounts and names that the next transaction is planned to take.
type machines struct {
	pools        []Pool // It is ascending by key.
	spare        []Pool
	plans        []plan
	plannedNames map[string]bool
	improved     map[string]bool
}

// A plan has what is needed to undo it.
type plan struct {
	index  int
	before Pool
	names  []string
}

func newMachines() *machines {
	return &machines{plannedNames: map[string]bool{}, improved: map[string]bool{}}
}

// follow forgets what is planned, and continues from a view.
func (m *machines) follow(view PoolView) {
	m.forgetPlansAfter(0)
	next := m.spare[:0]
	for before, now := range poolPairs(m.pools, view.pools) {
		if now.shape == nil || now.IsName() {
			delete(m.improved, before.Key())
			continue
		}
		if next = append(next, now); now.hasImprovedOn(before) {
			m.improved[now.Key()] = true
		}
	}
	m.pools, m.spare = next, m.pools
}

func (m *machines) get(key string) Pool {
	pool, _ := PoolView{pools: m.pools}.Get(key)
	return pool
}

// unusable says, for a message, how many machines are closed or reserved. It returns "" if none is.
func (m *machines) unusable() string {
	closed, reserved := 0, 0
	for _, pool := range m.pools {
		if pool.IsClosed() {
			closed++
		}
		if pool.IsReserved() {
			reserved++
		}
	}
	if closed+reserved == 0 {
		return ""
	}
	return fmt.Sprintf(" (machines: %d, closed: %d, reserved: %d)", len(m.pools), closed, reserved)
}

// takeImproved returns and forgets the machines on which a waiting task may have got a chance.
func (m *machines) takeImproved() []string {
	improved := make([]string, 0, len(m.improved))
	for key := range m.improved {
		improved = append(improved, key)
	}
	clear(m.improved)
	return improved
}

func (m *machines) reconsider(keys []string) {
	for _, key := range keys {
		m.improved[key] = true
	}
}

// plan needs names that are not planned yet.
func (m *machines) plan(index int, size terms, names []string, reserves bool) {
	m.plans = append(m.plans, plan{index, m.pools[index], names})
	m.pools[index] = m.pools[index].with(size, reserves)
	for _, name := range names {
		m.plannedNames[name] = true
	}
}

func (m *machines) planEndOfReservation(machine string) {
	index, _ := findPool(m.pools, machine)
	m.plans = append(m.plans, plan{index: index, before: m.pools[index]})
	m.pools[index] = m.pools[index].withoutReservation()
}

func (m *machines) forgetPlansAfter(count int) {
	for _, plan := range slices.Backward(m.plans[count:]) {
		m.pools[plan.index] = plan.before
		for _, name := range plan.names {
			delete(m.plannedNames, name)
		}
	}
	m.plans = m.plans[:count]
}

// hasImprovedOn reports whether something may fit, or be reserved, that could not before.
func (p Pool) hasImprovedOn(before Pool) bool {
	if !p.shape.equal(before.fixed()) {
		return true
	}
	for index, used := range p.used {
		if used < before.used[index] {
			return true
		}
	}
	return false
}

// with returns the pool after an allocation of dimensions that it has.
func (p Pool) with(size terms, reserves bool) Pool {
	p.used = slices.Clone(p.used)
	p.allocations++
	if reserves {
		shape := *p.shape
		shape.reserved = make([]int64, len(shape.dimensions))
		copy(shape.reserved, p.shape.reserved)
		p.shape = &shape
	}
	for _, each := range size {
		index := slices.Index(p.shape.dimensions, each.dimension)
		if p.used[index] += each.amount; reserves {
			p.shape.reserved[index] += each.amount
		}
	}
	return p
}

func (p Pool) withoutReservation() Pool {
	shape := *p.shape
	p.used = slices.Clone(p.used)
	for index, reserved := range shape.reserved {
		p.used[index] -= reserved
	}
	shape.reserved, p.shape = nil, &shape
	return p
}

func (p Pool) hasFree(size terms) bool {
	for _, each := range size {
		if each.amount > p.Free(each.dimension) {
			return false
		}
	}
	return !p.IsClosed()
}

// canReserve reports whether the size would fit beside the present reservation, once all other tasks have ended.
func (p Pool) canReserve(size terms) bool {
	for _, each := range size {
		if each.amount > p.Capacity(each.dimension)-p.Reserved(each.dimension) {
			return false
		}
	}
	return !p.IsClosed()
}

// keepsReservation reports whether the pool has a reservation that it can still fulfil.
func (p Pool) keepsReservation() bool {
	exceeds := func(dimension string) bool { return p.Reserved(dimension) > p.Capacity(dimension) }
	return p.IsReserved() && !p.IsClosed() && !slices.ContainsFunc(p.shape.dimensions, exceeds)
}

// missingShare returns the largest share of a dimension that is missing. It is negative if there is capacity to spare.
func (p Pool) missingShare(size terms) float64 {
	share := -1.0
	for _, each := range size {
		share = max(share, float64(each.amount-p.Free(each.dimension))/float64(p.Capacity(each.dimension)))
	}
	return share
}
