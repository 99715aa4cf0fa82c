// Package tree has an immutable sorted map. A change copies only one path, so old versions are cheap to keep.
package tree

import (
	"iter"
	"math/rand/v2"
)

// A Map is a treap with strings as keys. The zero Map is empty.
type Map[V any] struct{ root *node[V] }

type node[V any] struct {
	key         string
	value       *V
	priority    uint64 // No child has a higher one.
	left, right *node[V]
}

// Get returns the value of a key.
func (m Map[V]) Get(key string) (value V, ok bool) {
	for n := m.root; n != nil; {
		switch {
		case key < n.key:
			n = n.left
		case key > n.key:
			n = n.right
		default:
			return *n.value, true
		}
	}
	return value, false
}

// With returns a map in which the key has this value.
func (m Map[V]) With(key string, value V) Map[V] { return Map[V]{m.root.with(key, &value)} }

// Without returns a map that lacks the key.
func (m Map[V]) Without(key string) Map[V] { return Map[V]{m.root.without(key)} }

// From yields the entries whose key is at least start, ascending.
func (m Map[V]) From(start string) iter.Seq2[string, V] {
	return func(yield func(string, V) bool) { m.root.walk(start, yield) }
}

// with always returns a new node, which its caller may therefore change.
func (n *node[V]) with(key string, value *V) *node[V] {
	if n == nil {
		return &node[V]{key: key, value: value, priority: rand.Uint64()}
	}
	top := *n
	switch {
	case key < n.key:
		top.left = n.left.with(key, value)
		if child := top.left; child.priority > top.priority {
			top.left, child.right = child.right, &top
			return child
		}
	case key > n.key:
		top.right = n.right.with(key, value)
		if child := top.right; child.priority > top.priority {
			top.right, child.left = child.left, &top
			return child
		}
	default:
		top.value = value
	}
	return &top
}

func (n *node[V]) without(key string) *node[V] {
	if n == nil {
		return nil
	}
	if key == n.key {
		return join(n.left, n.right)
	}
	top := *n
	if key < n.key {
		top.left = n.left.without(key)
	} else {
		top.right = n.right.without(key)
	}
	return &top
}

// join needs all keys of low to be below those of high.
func join[V any](low, high *node[V]) *node[V] {
	switch {
	case low == nil:
		return high
	case high == nil:
		return low
	case low.priority > high.priority:
		top := *low
		top.right = join(low.right, high)
		return &top
	default:
		top := *high
		top.left = join(low, high.left)
		return &top
	}
}

func (n *node[V]) walk(start string, yield func(string, V) bool) bool {
	if n == nil {
		return true
	}
	if n.key >= start && !(n.left.walk(start, yield) && yield(n.key, *n.value)) {
		return false
	}
	return n.right.walk(start, yield)
}
