package primarybackup

import (
	"hash/fnv"
	"strconv"

	"synod/engine"
	"synod/internal/persistent"
)

// logIndex summarizes every prefix of a member's log, so that neither a read nor a property has to
// scan the log. It is not part of the encoded state.
type logIndex struct {
	text         persistent.Text             // the records, each preceded by a space
	prefixes     []logPrefix                 // the i-th ends with the record at offset i
	firstOffsets persistent.Map[string, int] // by identity; an entry may be left over from a truncated suffix
}

// logPrefix summarizes the first records of a log.
type logPrefix struct {
	textLength int
	digest     uint64 // equal prefixes have equal digests; others collide as rarely as fingerprints
	highest    record // the first record with the highest epoch
	repeated   string // the value of the first record that occurs twice, or ""
}

// prefix returns the summary of the first n records.
func (x logIndex) prefix(n int) logPrefix {
	if n == 0 {
		return logPrefix{}
	}
	return x.prefixes[n-1]
}

// update returns the index of log, whose first keep records are already indexed.
func (x logIndex) update(log entries, keep int) logIndex {
	p := x.prefix(keep)
	x.text, x.prefixes = x.text.Prefix(p.textLength), x.prefixes[:keep]
	for offset := keep; offset < len(log); offset++ {
		r, word := log[offset], " "+log[offset].String()
		digest := fnv.New64a()
		digest.Write(append(strconv.AppendUint(nil, p.digest, 16), word...))
		p.textLength, p.digest = p.textLength+len(word), digest.Sum64()
		if r.epoch > p.highest.epoch {
			p.highest = r
		}
		if _, found := x.find(log[:offset], r.identity()); !found {
			x.firstOffsets = x.firstOffsets.Set(r.identity(), offset)
		} else if r != padding && p.repeated == "" {
			p.repeated = r.value
		}
		x.text, x.prefixes = x.text.Append(word), persistent.Append(x.prefixes, p)
	}
	return x
}

// find returns the first offset of the record with an identity in log, which x must cover.
func (x logIndex) find(log entries, identity string) (offset int, found bool) {
	offset, found = x.firstOffsets.Lookup(identity)
	return offset, found && offset < len(log) && log[offset].identity() == identity
}

// withLog replaces the log. The log changes only through withLog, which keeps the index up to date.
func (m member) withLog(log entries) member {
	m.log, m.index = log, m.index.update(log, persistent.CommonPrefix(m.log, log))
	return m
}

// logText returns m.log[:n].String() in constant time.
func (m member) logText(n int) string {
	if n == 0 {
		return entries(nil).String()
	}
	return m.index.text.String()[1:m.index.prefix(n).textLength]
}

// firstDuplicate returns the first value that occurs twice in the log, or "". The index keeps that value for every
// prefix of the log, so no scan is needed.
func (m member) firstDuplicate() string { return m.index.prefix(len(m.log)).repeated }

var _ engine.Growing = member{}

// Entries implements [engine.Growing].
func (m member) Entries() int { return len(m.log) }
