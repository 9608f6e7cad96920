package persistent

// Counts is an immutable table of counters. The zero value has all at 0. Unlike a [Map], it is compiled only once, so it
// suits a type that many packages can reach.
type Counts struct {
	tree tree // of uint32
}

// Increment returns the table with one more in the counter for a key, and that counter.
func (c Counts) Increment(key int) (Counts, uint32) {
	at := keyOf(&key)
	n, _ := c.tree.lookup(at).(uint32)
	return Counts{c.tree.set(at, n+1)}, n + 1
}
