package ordinal

import (
	"iter"
	"slices"
	"strings"
)

// A PoolView has all watched pools at one order ID, ascending by key. It never changes.
type PoolView struct {
	order    OrderID
	pools    []Pool
	outdated <-chan struct{}
}

// Order returns the order ID of the last commit that the view includes.
func (v PoolView) Order() OrderID { return v.order }

// Len returns the number of pools.
func (v PoolView) Len() int { return len(v.pools) }

// At returns the pool at an index below [PoolView.Len].
func (v PoolView) At(index int) Pool { return v.pools[index] }

// Get returns the pool with a key.
func (v PoolView) Get(key string) (pool Pool, ok bool) {
	if index, ok := findPool(v.pools, key); ok {
		return v.pools[index], true
	}
	return Pool{}, false
}

// All yields the pools.
func (v PoolView) All() iter.Seq[Pool] { return slices.Values(v.pools) }

// ChangedSince yields the keys of the pools that are new, changed or deleted since an earlier view.
func (v PoolView) ChangedSince(earlier PoolView) iter.Seq[string] {
	return func(yield func(string) bool) {
		for before, now := range poolPairs(earlier.pools, v.pools) {
			if !now.equal(before) && !yield(max(now.Key(), before.Key())) {
				return
			}
		}
	}
}

// Outdated is closed when the watch has other pools than this view, or has ended.
func (v PoolView) Outdated() <-chan struct{} { return v.outdated }

func findPool(pools []Pool, key string) (index int, ok bool) {
	return slices.BinarySearchFunc(pools, key, func(pool Pool, key string) int { return strings.Compare(pool.shape.key, key) })
}

// poolPairs matches two ascending lists by key. The zero Pool stands for one that a list lacks.
func poolPairs(before, now []Pool) iter.Seq2[Pool, Pool] {
	return func(yield func(Pool, Pool) bool) {
		for len(before) > 0 || len(now) > 0 {
			var old, current Pool
			switch {
			case len(now) == 0 || len(before) > 0 && before[0].Key() < now[0].Key():
				old, before = before[0], before[1:]
			case len(before) == 0 || now[0].Key() < before[0].Key():
				current, now = now[0], now[1:]
			default:
				old, before, current, now = before[0], before[1:], now[0], now[1:]
			}
			if !yield(old, current) {
				return
			}
		}
	}
}

// changePools applies changes to an ascending list, in place.
func changePools(pools []Pool, changes []poolChange) []Pool {
	moved := map[string]Pool{} // These keys are added or removed, or were for a while.
	for _, change := range changes {
		_, hasMoved := moved[change.key]
		if hasMoved || change.pool.shape == nil || !replacePool(pools, change.pool) {
			moved[change.key] = change.pool
		}
	}
	if len(moved) == 0 {
		return pools
	}
	pools = slices.DeleteFunc(pools, func(pool Pool) bool { _, ok := moved[pool.Key()]; return ok })
	for _, pool := range moved {
		if pool.shape != nil {
			pools = append(pools, pool)
		}
	}
	slices.SortFunc(pools, func(a, b Pool) int { return strings.Compare(a.Key(), b.Key()) })
	return pools
}

// replacePool reports whether the list has the pool's key. Most changes keep the shape and the index, and need no search.
func replacePool(pools []Pool, pool Pool) (isListed bool) {
	index := *pool.shape.lastIndex
	if index >= len(pools) || pools[index].shape != pool.shape {
		if index, isListed = findPool(pools, pool.Key()); !isListed {
			return false
		}
		*pool.shape.lastIndex = index
	}
	pools[index] = pool
	return true
}
