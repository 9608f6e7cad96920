package raft

import (
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/internal/persistent"
	"synod/internal/prose"
)

// entry is a log entry: a value and the term of the leader that appended it.
type entry struct {
	term  int
	value string
}

// noopValue is the value of a no-op entry.
const noopValue = "-"

// absentValue is the result of reading a value that was never written.
const absentValue = "nothing"

func (e entry) String() string { return e.value + "@" + strconv.Itoa(e.term) }

func parseEntry(word string) entry {
	value, term, _ := strings.Cut(word, "@")
	n, _ := strconv.Atoi(term)
	return entry{n, value}
}

// entries is a log or a slice of one. Log indexes start at 1.
type entries []entry

func (es entries) String() string {
	if len(es) == 0 {
		return "nothing"
	}
	return prose.JoinFunc(es, " ", entry.String)
}

// termAt returns the term of the entry at index, or 0 if there is none.
func (es entries) termAt(index int) int {
	if index < 1 || index > len(es) {
		return 0
	}
	return es[index-1].term
}

func (es entries) appendTo(b []byte) []byte {
	b = engine.AppendInt(b, int64(len(es)))
	for _, e := range es {
		b = engine.AppendString(engine.AppendInt(b, int64(e.term)), e.value)
	}
	return b
}

// lastValue returns the last value that is neither a no-op nor a configuration.
func (es entries) lastValue() string {
	for _, e := range slices.Backward(es) {
		if e.value != noopValue && !strings.HasPrefix(e.value, entryMembers) {
			return e.value
		}
	}
	return absentValue
}

func (es entries) lastEntryID() entryID { return entryID{es.termAt(len(es)), len(es)} }

// countExpiries returns the number of entries that expire a client.
func (es entries) countExpiries() (n int) {
	for _, e := range es {
		if op, _, _ := strings.Cut(e.value, ":"); op == entryRevoke || op == entryConsumerGone {
			n++
		}
	}
	return n
}

// logCache holds what a step would otherwise compute from the whole log. It is not part of the
// encoded state.
type logCache struct {
	text          persistent.Text // the entries, each preceded by a space
	configIndexes []int           // the indexes of the configuration entries, ascending
}

// truncateLog removes the entries after the first n. The log changes only through truncateLog and
// appendEntry, which keep the cache up to date.
func (s server) truncateLog(n int) server {
	if n == len(s.log) {
		return s
	}
	end := len(s.cache.text.String()) - len(" "+s.log[n:].String())
	kept, _ := slices.BinarySearch(s.cache.configIndexes, n+1)
	s.log, s.cache = s.log[:n], logCache{s.cache.text.Prefix(end), s.cache.configIndexes[:kept]}
	return s
}

// appendEntry adds an entry to the end of the log.
func (s server) appendEntry(e entry) server {
	s.log, s.cache.text = persistent.Append(s.log, e), s.cache.text.Append(" "+e.String())
	if strings.HasPrefix(e.value, entryMembers) {
		s.cache.configIndexes = persistent.Append(s.cache.configIndexes, len(s.log))
	}
	return s
}

// logText formats the log as the server stores it. "snapshot:3@1" stands for the entries up to index
// 3, the last of which has term 1.
func (s server) logText() string {
	n := s.snapshot.index
	if n == 0 {
		return s.historyText()
	}
	return append(entries{{s.log.termAt(n), "snapshot:" + itoa(n)}}, s.log[n:]...).String()
}

// historyText returns s.log.String(), which includes the compacted entries, in constant time.
func (s server) historyText() string {
	if len(s.log) == 0 {
		return s.log.String()
	}
	return s.cache.text.String()[1:]
}

var _ engine.Growing = server{}

// Entries implements [engine.Growing].
func (s server) Entries() int { return len(s.log) }

// entryID identifies a log entry by term and index. The zero value precedes the first entry.
type entryID struct{ term, index int }

// isUpToDate reports whether a log ending at e is at least as up-to-date as one ending at o
// (§5.4.1).
func (e entryID) isUpToDate(o entryID) bool {
	return e.term > o.term || (e.term == o.term && e.index >= o.index)
}

func (e entryID) String() string {
	return "last " + strconv.Itoa(e.index) + " of term " + strconv.Itoa(e.term)
}

// contains reports whether the log has an entry with that index and term.
func (es entries) contains(id entryID) bool {
	return id.index <= len(es) && es.termAt(id.index) == id.term
}
