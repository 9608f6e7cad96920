package engine

import (
	"strconv"
	"strings"
)

// Verb is the type of a [Choice].
type Verb uint8

// The verbs of the .synod language.
const (
	NoVerb Verb = iota
	DeliverMsg
	DropMsg
	DupMsg
	CrashHost
	RestartHost
	FireTimer
	CutLink
	HealLink
	PartitionHosts
	AdvanceClock
	CallOp
	Wait
	Assume

	// OneWay is the value of Choice.N for a CutLink or HealLink in one direction only.
	OneWay = 1
)

var verbWords = [...]string{"", "deliver", "drop", "dup", "crash", "restart", "fire", "cut",
	"heal", "partition", "clock", "call", "wait", "assume"}

func (v Verb) String() string { return verbWords[v] }

// OfMessage reports whether v acts on a message in flight: deliver, drop or dup.
func (v Verb) OfMessage() bool { return v == DeliverMsg || v == DropMsg || v == DupMsg }

// Choice is one action of the scheduler: a delivery, a timeout, a client call or a fault. It is
// comparable. It identifies its target by content, never by a serial number, so it stays valid when
// a run is branched, shrunk or edited by hand.
type Choice struct {
	Verb Verb
	From NodeID // the sender of a message; otherwise the node or host acted on, if any
	To   NodeID // the receiver of a message, or the other end of a link
	Kind string // the message kind, timer name or operation name; for a crash the loss, "" for Volatile
	Key  string // the message key, call arguments, partition groups or assumed start lines
	Text string // the message text
	N    int    // which of several matching messages, from 1 (0: unspecified); ticks for a clock; a timer's argument; OneWay for a link

	// Deviation, if set, names how the receiver of a delivery breaks its rules this once; see [Deviator].
	Deviation string
}

// Words of the .synod language that the engine handles for every protocol.
const (
	// Volatile is the ID of the loss in an ordinary crash: memory is lost and the disk survives.
	Volatile = "volatile"

	// Wiped replaces the start lines in an Assume choice: 'assume S2 wiped' assumes that the host is
	// down and its disk is empty.
	Wiped = "wiped"

	// Acknowledged is the suffix of a start line that declares a write as acknowledged to a client:
	// 'lunch soup was acknowledged', or 'soup was acknowledged' if there is only one register. The
	// engine handles such lines for any protocol that fills Setup.First.
	Acknowledged = "was acknowledged"
)

// Line formats c as a line of the .synod language. [ParseChoice] is its inverse.
func (c Choice) Line() string {
	switch c.Verb {
	case DeliverMsg, DropMsg, DupMsg:
		line := c.Verb.String() + " " + string(c.From) + ">" + string(c.To) + c.formatMessage()
		if c.Deviation != "" {
			line += " " + deviationPrefix + c.Deviation
		}
		return line
	case CrashHost:
		if c.Kind != "" {
			return "crash " + string(c.From) + " lose=" + c.Kind
		}
	case FireTimer:
		if c.N > 0 {
			return "fire " + string(c.From) + " " + c.Kind + " " + strconv.Itoa(c.N)
		}
		return "fire " + string(c.From) + " " + c.Kind
	case CutLink, HealLink:
		return c.Verb.String() + c.formatLink()
	case PartitionHosts:
		return "partition " + c.Key
	case AdvanceClock:
		return "clock " + string(c.From) + " +" + strconv.Itoa(c.N)
	case Wait:
		return "wait " + strconv.Itoa(c.N)
	case Assume:
		if c.Late() {
			return "assume " + string(c.From) + ">" + string(c.To) + c.formatMessage()
		}
		return "assume " + string(c.From) + " " + c.Key
	case CallOp:
		return strings.TrimRight("call "+string(c.From)+" "+c.Kind+" "+c.Key, " ")
	}
	return c.Verb.String() + " " + string(c.From)
}

// formatMessage formats the kind, key, text and ordinal of a message, each with a leading space.
func (c Choice) formatMessage() string {
	s := ""
	if c.Kind != "" {
		s = " " + c.Kind
	}
	if c.Key != "" {
		s += " " + c.Key
	}
	if c.Text != "" {
		s += " (" + c.Text + ")"
	}
	if c.N > 0 {
		s += " ~" + strconv.Itoa(c.N)
	}
	return s
}

// formatLink formats the operands of a cut or heal, with a leading space.
func (c Choice) formatLink() string {
	switch {
	case c.From == "":
		return ""
	case c.N == OneWay:
		return " " + string(c.From) + ">" + string(c.To)
	}
	return " " + string(c.From) + " " + string(c.To)
}

// Actor returns the node or host that c acts on: the receiver for a delivery, otherwise c.From.
func (c Choice) Actor() NodeID {
	if c.Verb == DeliverMsg {
		return c.To
	}
	return c.From
}

// Args returns the arguments of a call.
func (c Choice) Args() []string { return strings.Fields(c.Key) }

// Groups returns the groups of a partition. Hosts that are not listed form one additional group.
func (c Choice) Groups() [][]HostID {
	var groups [][]HostID
	for part := range strings.SplitSeq(c.Key, "|") {
		var group []HostID
		for name := range strings.FieldsSeq(part) {
			group = append(group, HostID(name))
		}
		groups = append(groups, group)
	}
	return groups
}
