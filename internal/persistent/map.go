package persistent

import (
	"cmp"
	"iter"
	"slices"
)

// Map is an immutable sorted map, stored as a B+ tree. The zero value is empty.
type Map[K cmp.Ordered, V any] struct {
	root *node[K, V]
	n    int
}

// node is a leaf with items or an inner node with children. Neither is empty.
type node[K cmp.Ordered, V any] struct {
	items    []item[K, V]
	children []item[K, *node[K, V]] // each under its lowest key
}

type item[K cmp.Ordered, V any] struct {
	key   K
	value V
}

// fanout is the maximum number of items or children in a node.
const fanout = 12

// Len returns the number of keys.
func (m Map[K, V]) Len() int { return m.n }

// Get returns the value of a key, or the zero value if the key is absent.
func (m Map[K, V]) Get(key K) V {
	value, _ := m.Lookup(key)
	return value
}

// Lookup returns the value of a key and whether the key is present.
func (m Map[K, V]) Lookup(key K) (value V, found bool) {
	n := m.root
	if n == nil {
		return value, false
	}
	for n.children != nil {
		n = n.children[n.childIndex(key)].value
	}
	if i, found := search(n.items, key); found {
		return n.items[i].value, true
	}
	return value, false
}

// Last returns the greatest key, or the zero value if the map is empty.
func (m Map[K, V]) Last() (key K) {
	n := m.root
	if n == nil {
		return key
	}
	for n.children != nil {
		n = n.children[len(n.children)-1].value
	}
	return n.items[len(n.items)-1].key
}

// Set returns the map with key mapped to value.
func (m Map[K, V]) Set(key K, value V) Map[K, V] {
	if m.root == nil {
		return Map[K, V]{&node[K, V]{items: []item[K, V]{{key, value}}}, 1}
	}
	left, right, added := m.root.set(key, value)
	m.root = left
	if right != nil {
		m.root = &node[K, V]{children: []item[K, *node[K, V]]{left.asChild(), right.asChild()}}
	}
	if added {
		m.n++
	}
	return m
}

// Delete returns the map without key.
func (m Map[K, V]) Delete(key K) Map[K, V] {
	if _, found := m.Lookup(key); !found {
		return m
	}
	return Map[K, V]{m.root.delete(key), m.n - 1}
}

// All yields the keys in ascending order, with their values.
func (m Map[K, V]) All() iter.Seq2[K, V] {
	return func(yield func(K, V) bool) { m.root.walk(nil, yield) }
}

// From is like [Map.All], but omits the keys below first.
func (m Map[K, V]) From(first K) iter.Seq2[K, V] {
	return func(yield func(K, V) bool) { m.root.walk(&first, yield) }
}

// Backward is like [Map.All] in descending order.
func (m Map[K, V]) Backward() iter.Seq2[K, V] {
	return func(yield func(K, V) bool) { m.root.walkBackward(nil, yield) }
}

// Below is like [Map.Backward], but omits end and the keys above it.
func (m Map[K, V]) Below(end K) iter.Seq2[K, V] {
	return func(yield func(K, V) bool) { m.root.walkBackward(&end, yield) }
}

// Tail returns the map without the keys below first.
func (m Map[K, V]) Tail(first K) (tail Map[K, V]) {
	for key, value := range m.From(first) {
		tail = tail.Set(key, value)
	}
	return tail
}

// search returns the index of key, or where it would be inserted, and whether it is present.
func search[K cmp.Ordered, V any](items []item[K, V], key K) (int, bool) {
	low, high := 0, len(items)
	for low < high {
		if mid := (low + high) / 2; items[mid].key < key {
			low = mid + 1
		} else {
			high = mid
		}
	}
	return low, low < len(items) && items[low].key == key
}

// childIndex returns the index of the child in which key belongs.
func (n *node[K, V]) childIndex(key K) int {
	i, found := search(n.children, key)
	if found {
		return i
	}
	return max(0, i-1)
}

func (n *node[K, V]) asChild() item[K, *node[K, V]] {
	if n.children != nil {
		return item[K, *node[K, V]]{n.children[0].key, n}
	}
	return item[K, *node[K, V]]{n.items[0].key, n}
}

// set returns a copy of the node with key set. If that overflows, right is its second half.
func (n *node[K, V]) set(key K, value V) (left, right *node[K, V], added bool) {
	if n.children == nil {
		i, found := search(n.items, key)
		end := i
		if found {
			end++
		}
		items := slices.Concat(n.items[:i], []item[K, V]{{key, value}}, n.items[end:])
		if len(items) > fanout {
			return &node[K, V]{items: items[:fanout/2]}, &node[K, V]{items: items[fanout/2:]}, true
		}
		return &node[K, V]{items: items}, nil, !found
	}
	i := n.childIndex(key)
	left, right, added = n.children[i].value.set(key, value)
	replacement := append(make([]item[K, *node[K, V]], 0, 2), left.asChild())
	if right != nil {
		replacement = append(replacement, right.asChild())
	}
	children := slices.Concat(n.children[:i], replacement, n.children[i+1:])
	if len(children) > fanout {
		return &node[K, V]{children: children[:fanout/2]}, &node[K, V]{children: children[fanout/2:]}, added
	}
	return &node[K, V]{children: children}, nil, added
}

// delete returns a copy of the node without key, which must be present, or nil if nothing is left.
// Nodes are not merged.
func (n *node[K, V]) delete(key K) *node[K, V] {
	if n.children == nil {
		if len(n.items) == 1 {
			return nil
		}
		i, _ := search(n.items, key)
		return &node[K, V]{items: slices.Concat(n.items[:i], n.items[i+1:])}
	}
	i := n.childIndex(key)
	children := slices.Clone(n.children)
	if child := children[i].value.delete(key); child != nil {
		children[i] = child.asChild()
	} else {
		children = slices.Delete(children, i, i+1)
		if len(children) == 0 {
			return nil
		}
	}
	return &node[K, V]{children: children}
}

// walk yields the items from the key first on, or all if first is nil. It returns false if yield
// does.
func (n *node[K, V]) walk(first *K, yield func(K, V) bool) bool {
	if n == nil {
		return true
	}
	for _, it := range n.items {
		if (first == nil || it.key >= *first) && !yield(it.key, it.value) {
			return false
		}
	}
	children := n.children
	if first != nil && children != nil {
		children = children[n.childIndex(*first):]
	}
	for _, child := range children {
		if !child.value.walk(first, yield) {
			return false
		}
	}
	return true
}

// walkBackward is walk in descending order, over the keys below end.
func (n *node[K, V]) walkBackward(end *K, yield func(K, V) bool) bool {
	if n == nil {
		return true
	}
	for _, it := range slices.Backward(n.items) {
		if (end == nil || it.key < *end) && !yield(it.key, it.value) {
			return false
		}
	}
	children := n.children
	if end != nil && children != nil {
		children = children[:n.childIndex(*end)+1]
	}
	for _, child := range slices.Backward(children) {
		if !child.value.walkBackward(end, yield) {
			return false
		}
	}
	return true
}
