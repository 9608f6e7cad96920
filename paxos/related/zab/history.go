package zab

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/internal/persistent"
	"synod/internal/prose"
)

// zxid identifies a transaction: the epoch of the leader that proposed it, and a counter within
// that epoch.
type zxid struct{ epoch, counter int }

func (z zxid) String() string {
	if z == (zxid{}) {
		return "-"
	}
	return strconv.Itoa(z.epoch) + "." + strconv.Itoa(z.counter)
}

func parseZxid(word string) zxid {
	epoch, counter, _ := strings.Cut(word, ".")
	e, _ := strconv.Atoi(epoch)
	c, _ := strconv.Atoi(counter)
	return zxid{e, c}
}

func (z zxid) compare(o zxid) int {
	return cmp.Or(cmp.Compare(z.epoch, o.epoch), cmp.Compare(z.counter, o.counter))
}

// txn is a transaction.
type txn struct {
	zxid
	value string
}

func (t txn) String() string { return t.value + "@" + t.zxid.String() }

func parseTxn(word string) txn {
	value, number, _ := strings.Cut(word, "@")
	return txn{parseZxid(number), value}
}

// history is a peer's transaction log, oldest first.
type history []txn

func (h history) String() string {
	if len(h) == 0 {
		return "nothing"
	}
	return prose.JoinFunc(h, " ", txn.String)
}

func (h history) appendTo(b []byte) []byte {
	b = engine.AppendInt(b, int64(len(h)))
	for _, t := range h {
		b = engine.AppendInt(engine.AppendInt(b, int64(t.epoch)), int64(t.counter))
		b = engine.AppendString(b, t.value)
	}
	return b
}

// lastZxid returns the zxid of the last transaction, or the zero zxid.
func (h history) lastZxid() zxid {
	if len(h) == 0 {
		return zxid{}
	}
	return h[len(h)-1].zxid
}

// lengthThrough returns the length of the history's prefix that ends with z: 0 for the zero zxid,
// and -1 if z is not in the history.
func (p peer) lengthThrough(z zxid) int {
	if z == (zxid{}) {
		return 0
	}
	if i, found := slices.BinarySearchFunc(p.history[:p.ascending], z, txn.compare); found {
		return i + 1
	}
	if i := slices.IndexFunc(p.history[p.ascending:], func(t txn) bool { return t.zxid == z }); i >= 0 {
		return p.ascending + i + 1
	}
	return -1
}

// countAtMost returns the length of the prefix whose zxids do not exceed z.
func (h history) countAtMost(z zxid) int {
	end := 0
	for end < len(h) && h[end].compare(z) <= 0 {
		end++
	}
	return end
}

// appendTxns adds transactions to the history. The history changes only through appendTxns and
// truncateHistory, which keep what is derived from it up to date.
func (p peer) appendTxns(more ...txn) peer {
	p.history = persistent.Append(p.history, more...)
	for p.ascending < len(p.history) && p.history[:p.ascending].lastZxid().compare(p.history[p.ascending].zxid) < 0 {
		p.ascending++
	}
	return p
}

// truncateHistory removes the transactions after the first n.
func (p peer) truncateHistory(n int) peer {
	p.history, p.ascending = p.history[:n], min(p.ascending, n)
	if p.treeLength > n {
		p.tree, p.treeLength = dataTree{}, 0
	}
	return p
}

var _ engine.Growing = peer{}

// Entries implements [engine.Growing].
func (p peer) Entries() int { return len(p.history) }
