package primarybackup

import (
	"strconv"
	"strings"

	"synod/engine"
)

// The Key of a message to or from a client is the request ID, such as c1.2. For other messages it
// is an epoch or a configuration number.

// position reports the sender's log end offset to the leader. As a fetch it also requests the
// records that follow; as an ack it does not.
type position struct {
	ack         bool
	epoch       int
	end         int
	incarnation int  // the sender's incarnation
	single      bool // acknowledges only the record at end-1
}

func (m position) Kind() string {
	if m.ack {
		return "ack"
	}
	return "fetch"
}
func (m position) Key() string { return strconv.Itoa(m.epoch) }
func (m position) Text() string {
	if m.single {
		return "has written at " + strconv.Itoa(m.end-1) + incarnationSuffix(m.incarnation)
	}
	if m.ack {
		return "has all below " + strconv.Itoa(m.end) + incarnationSuffix(m.incarnation)
	}
	return "from " + strconv.Itoa(m.end) + incarnationSuffix(m.incarnation)
}

// incarnationSuffix formats an incarnation for a message's text. The first one is omitted.
func incarnationSuffix(incarnation int) string {
	if incarnation == 0 {
		return ""
	}
	return ", life " + strconv.Itoa(incarnation)
}

// records carries the log from an offset, and the leader's high watermark. It answers a fetch or is
// pushed.
type records struct {
	push      bool
	epoch     int
	from      int
	log       entries
	committed int // negative if absent
}

// isSingleWrite reports whether m is an in-place write, rather than a part of the leader's log.
func (m records) isSingleWrite() bool { return m.committed < 0 }

func (m records) Kind() string {
	if m.push {
		return "push"
	}
	return "records"
}
func (m records) Key() string { return strconv.Itoa(m.epoch) }
func (m records) Text() string {
	if m.isSingleWrite() {
		return "at " + strconv.Itoa(m.from) + ": " + m.log.String() + m.originSuffix()
	}
	return "from " + strconv.Itoa(m.from) + ": " + m.log.String() + ", committed " + strconv.Itoa(m.committed) + m.originSuffix()
}

// originSuffix formats the origins of the records for the message's text, if they have any.
func (m records) originSuffix() (suffix string) {
	for _, r := range m.log {
		if r.origin != "" {
			suffix += ", " + r.origin
		}
	}
	return suffix
}

// whereEnds asks the leader where an epoch ends in its log.
type whereEnds struct{ epoch, asked int }

func (whereEnds) Kind() string   { return "where-ends" }
func (m whereEnds) Key() string  { return strconv.Itoa(m.epoch) }
func (m whereEnds) Text() string { return "epoch " + strconv.Itoa(m.asked) }

// epochEnd answers whereEnds with the highest epoch in the leader's log up to the requested one,
// and that epoch's end offset.
type epochEnd struct{ epoch, found, end int }

func (epochEnd) Kind() string  { return "epoch-end" }
func (m epochEnd) Key() string { return strconv.Itoa(m.epoch) }
func (m epochEnd) Text() string {
	return "epoch " + strconv.Itoa(m.found) + " ends at " + strconv.Itoa(m.end)
}

// tooFar answers a fetch beyond the leader's log end offset.
type tooFar struct{ epoch, end int }

func (tooFar) Kind() string   { return "too-far" }
func (m tooFar) Key() string  { return strconv.Itoa(m.epoch) }
func (m tooFar) Text() string { return "ends at " + strconv.Itoa(m.end) }

// alter asks the authority to change the ISR. It carries the members' incarnations as the leader
// knows them.
type alter struct {
	settings     *settings
	config       // the configuration to change
	inSync       set
	incarnations []int
}

func (alter) Kind() string  { return "alter" }
func (m alter) Key() string { return m.number() }
func (m alter) Text() string {
	text := "in sync " + m.settings.formatSet(m.inSync)
	for _, i := range m.inSync.Members() {
		if m.incarnations[i] > 0 {
			text += ", life " + strconv.Itoa(m.incarnations[i]) + " of " + string(m.settings.members[i])
		}
	}
	return text
}

// assign sends a member the configuration. It names the member's incarnation, so that a restarted
// member can ignore it.
type assign struct {
	settings *settings
	config
	incarnation int
}

func (assign) Kind() string  { return "config" }
func (m assign) Key() string { return m.number() }
func (m assign) Text() string {
	return m.describe(m.settings) + incarnationSuffix(m.incarnation)
}

// recruit asks the authority for a replacement replica.
type recruit struct{ number string }

func (recruit) Kind() string  { return "recruit" }
func (m recruit) Key() string { return m.number }
func (recruit) Text() string  { return "" }

// discard tells one incarnation of a member to delete its copy of an old epoch.
type discard struct{ epoch, incarnation int }

func (discard) Kind() string  { return "discard" }
func (m discard) Key() string { return strconv.Itoa(m.epoch) }
func (m discard) Text() string {
	return "copy of epoch " + strconv.Itoa(m.epoch) + incarnationSuffix(m.incarnation)
}

// heartbeat tells the authority that the sender is alive, and the epoch of its copy. A new
// incarnation may have lost the end of its log.
type heartbeat struct {
	epoch, incarnation int
	clock              int64 // the clock of a leader that wants its lease counted from this reading, or 0
}

func (heartbeat) Kind() string  { return "heartbeat" }
func (m heartbeat) Key() string { return strconv.Itoa(m.epoch) }
func (m heartbeat) Text() string {
	var parts []string
	if m.incarnation != 0 {
		parts = append(parts, "life "+strconv.Itoa(m.incarnation))
	}
	if m.clock != 0 {
		parts = append(parts, "clock "+strconv.FormatInt(m.clock, 10))
	}
	return strings.Join(parts, ", ")
}

// clientAppend asks the leader to append a record.
type clientAppend struct {
	id, value string
	repeats   string // the origin of a record that is resent, or ""
}

func (clientAppend) Kind() string  { return "append" }
func (m clientAppend) Key() string { return m.id }
func (m clientAppend) Text() string {
	if m.repeats != "" {
		return m.value + ", repeats " + m.repeats
	}
	return m.value
}

// clientRead asks for the committed records. epoch is the highest that the client knows.
type clientRead struct {
	id        string
	epoch     int
	hasOffset bool // it asks only for the next few records
	fetchPosition
}

func (clientRead) Kind() string  { return "read" }
func (m clientRead) Key() string { return m.id }
func (m clientRead) Text() string {
	if m.hasOffset {
		return "epoch " + strconv.Itoa(m.epoch) + ", from " + m.fetchPosition.String()
	}
	return "epoch " + strconv.Itoa(m.epoch)
}

// locate asks the authority for the configuration.
type locate struct{ id string }

func (locate) Kind() string  { return "locate" }
func (m locate) Key() string { return m.id }
func (locate) Text() string  { return "" }

// appended tells the client the offset of its record.
type appended struct {
	id     string
	offset int
}

func (appended) Kind() string   { return "appended" }
func (m appended) Key() string  { return m.id }
func (m appended) Text() string { return "at " + strconv.Itoa(m.offset) }

// incomplete tells the client that a member did not write its record. The other members keep it.
type incomplete struct {
	id     string
	offset int
	failed engine.NodeID
}

func (incomplete) Kind() string  { return "incomplete" }
func (m incomplete) Key() string { return m.id }
func (m incomplete) Text() string {
	return "at " + strconv.Itoa(m.offset) + ", not with " + string(m.failed)
}

// readOK carries the records that a read returns.
type readOK struct {
	id   string
	log  entries
	text string // log.String(), unless isDiverged

	isDiverged bool          // the log lacks records that the consumer has read
	resumeAt   fetchPosition // where the consumer then continues
}

func (readOK) Kind() string   { return "read-ok" }
func (m readOK) Key() string  { return m.id }
func (m readOK) Text() string { return m.text }

// refused rejects a request, with the reason and the sender's configuration.
type refused struct {
	settings *settings
	id, why  string
	config   config
}

func (refused) Kind() string  { return "refused" }
func (m refused) Key() string { return m.id }
func (m refused) Text() string {
	return m.why + "; " + m.config.number() + " " + m.config.describe(m.settings)
}

// located answers locate.
type located struct {
	settings *settings
	id       string
	config   config
}

func (located) Kind() string   { return "located" }
func (m located) Key() string  { return m.id }
func (m located) Text() string { return m.config.number() + " " + m.config.describe(m.settings) }

// isResponse reports whether body is a response to a client request.
func isResponse(body engine.Body) bool {
	switch body.(type) {
	case appended, incomplete, readOK, refused, located:
		return true
	}
	return false
}
