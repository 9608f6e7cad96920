package notation

import (
	"slices"
	"strings"
	"unicode/utf8"

	"synod/ui/internal/feature/solver/textbook/acceptors"
)

// This file reads the row of a Paxos figure: what one acceptor receives, in order.

const (
	rejectWords  = `rej(?:ect(?:ed|s)?)?|refused|ignored|denied|nack`
	shortBallot  = `\d+(?:\.\pL?\d)?`
	messageWords = `(?i:prepare[ _-]?ok|accept[ _-]?ok|prepared?|prep|promised?|accept(?:ed|s)?|acc|voted?|decided?|learn(?:ed|t)?|commit)`
	arguments    = `((?:[^()<>\[\]]|[(<\[][^()<>\[\]]*[)>\]])*)`
)

var (
	entryGap      = compile(`^(?:[\s,;|./_)\]>-]|(?i:then|and|receives|gets|recv)\b)+`)
	crashEntry    = compile(`(?i)^[(\[<]?(?:(crash(?:e[sd])?|down|dead|die[sd]|failed|offline|killed)|(?:(?:re)?boot|restart|recover)(?:s|ed)?)\b`)
	calledEntry   = compile(`^(?:(` + messageWords + `|[pPaAdD])!? ?[(<\[]|[(<\[]\s*(` + messageWords + `)\s*,)` + arguments + `[)>\]]`)
	spokenEntry   = compile(`^(` + messageWords + `) +(?:n ?= ?)?(` + shortBallot + `\b|\pL\w*)`)
	shortEntry    = compile(`^([pPaA])( ?)_?(` + shortBallot + `)`)
	valueEntry    = compile(`^([ad])(\pL[\pL\pN]*|\pN+)`)
	attachedValue = compile(`^(?:v?\?+|v=?([\pL\pN]+)|(\pL[\pL\pN]*'*)|[-:=/]([\pL\pN]+|\?)|\(([\pL\pN]+|\?)\))`)
	spacedValue   = compile(`^(?:, ?| )(?:v=)?([\pL\pN]+|\?)`)
	shortValue    = compile(`^(?:\pL?\d*|\?)$`)
	replyMark     = compile(`(?i)^\s*(?:([✓✔]|(?:->\s*|[(\[])(?:ok\b|ack\b|granted\b)|[(\[](?:accepted|promised)[)\]])|[✗✘]|(?:->\s*|[(\[])(?:` + rejectWords + `)\b)`)
	bareReply     = compile(`(?i)^\s*(?:ok|ack|granted|` + rejectWords + `)\b`)
	replyWord     = compile(`(?i)ok$|^promise|^accepted|^vote`)
	namedValue    = compile(`(?i)\bv(?:al|alue)?\s*[=:]\s*([^\s,]+)`)
	namedBallot   = compile(`(?i)\b(?:[nb]|ballot|id)\s*[=:]`)
	wideSpace     = compile(`\s{3}|,\s*,`)
)

// traceEntry is an entry with its ballot as it is written.
type traceEntry struct {
	acceptors.Entry
	ballot    string
	isShort   bool // as in "p1"
	isMessage bool // its word cannot be the name of a field, as "promised" can
	hadV      bool // the value followed a v, as in "a1v7", which may be part of it
}

// readTrace reads entries up to the end of s, or up to a word that is none, which it returns.
func readTrace(s string) (entries []traceEntry, unread string) {
	for rest := s; ; {
		rest = rest[len(entryGap().FindString(rest)):]
		if isNone(rest) {
			return entries, ""
		}
		e, length := readEntry(rest, entries)
		if length == 0 || (startsWithWord(rest[length:]) && word().MatchString(rest[length-1:length])) {
			return entries, strings.TrimRight(firstTerm().FindString(rest), ",;")
		}
		e.Text, e.Column = rest[:length], utf8.RuneCountInString(s)-utf8.RuneCountInString(rest)
		rest = rest[length:]
		if m := replyMark().FindStringSubmatch(rest); m != nil && e.Event <= acceptors.Accept {
			e.Stated, rest = acceptors.Rejected, rest[len(m[0]):]
			if m[1] != "" {
				e.Stated = acceptors.Granted
			}
		}
		entries = appendEntry(entries, e)
	}
}

var firstTerm = compile(`^[^\s(]*(?:\([^)]*\))?\S*`)

func startsWithWord(s string) bool {
	at := word().FindStringIndex(s)
	return at != nil && at[0] == 0
}

// appendEntry adds an entry with those that it implies: a restart follows a crash, and a message follows
// a restart. A reply that follows its request is part of that entry.
func appendEntry(entries []traceEntry, e traceEntry) []traceEntry {
	last := &traceEntry{Event: acceptors.Restart}
	if len(entries) > 0 {
		last = &entries[len(entries)-1]
	}
	implied, isDown := traceEntry{Column: e.Column}, last.Event == acceptors.Crash
	switch {
	case e.Event == acceptors.Crash && isDown:
		return entries
	case e.Event == acceptors.Restart && !isDown:
		implied.Event = acceptors.Crash
		return append(entries, implied, e)
	case e.Event != acceptors.Restart && isDown:
		implied.Event = acceptors.Restart
		return append(entries, implied, e)
	case e.Stated == acceptors.Granted && last.Stated == acceptors.Unstated &&
		e.Event == last.Event && e.ballot == last.ballot && (e.Value == "" || e.Value == last.Value):
		last.Stated = acceptors.Granted
		return entries
	}
	return append(entries, e)
}

// readEntry reads the entry at the start of s, and returns its length, or 0 if there is none.
func readEntry(s string, before []traceEntry) (e traceEntry, length int) {
	if m := crashEntry().FindStringSubmatch(s); m != nil {
		e.Event = acceptors.Restart
		if m[1] != "" {
			e.Event = acceptors.Crash
		}
		return e, len(m[0])
	}
	if m := calledEntry().FindStringSubmatch(s); m != nil {
		e = newEntry(m[1] + m[2])
		if !e.readArguments(m[3], before) {
			return e, 0
		}
		return e, len(m[0])
	}
	if m := spokenEntry().FindStringSubmatch(s); m != nil {
		e = newEntry(m[1])
		if !e.readArguments(m[2], nil) {
			return e, 0
		}
		return e, len(m[0]) + e.readValue(s[len(m[0]):], true)
	}
	if m := shortEntry().FindStringSubmatch(s); m != nil {
		e = newEntry(m[1])
		e.ballot = m[3]
		return e, len(m[0]) + e.readValue(s[len(m[0]):], m[2] != "")
	}
	if m := valueEntry().FindStringSubmatch(s); m != nil { // "aY" or "dY"
		e = newEntry(m[1])
		e.readValue(m[2], false)
		isKnown := slices.ContainsFunc(before, func(old traceEntry) bool { return old.Value == m[2] })
		if isKnown {
			e.Value, e.hadV = m[2], false
		}
		if (isKnown || e.hadV || m[2] != strings.ToLower(m[2])) && e.readArguments("v="+e.Value, before) {
			return e, len(m[0])
		}
	}
	return e, 0
}

// newEntry returns the entry that a word such as "prepare", "accepted" or "d" begins.
func newEntry(verb string) (e traceEntry) {
	switch strings.ToLower(verb[:1]) {
	case "p":
		e.Event = acceptors.Prepare
	case "a", "v":
		e.Event = acceptors.Accept
	default:
		e.Event = acceptors.Decide
	}
	if replyWord().MatchString(verb) {
		e.Stated = acceptors.Granted
	}
	e.isShort = len(verb) == 1
	e.isMessage = e.isShort || strings.EqualFold(verb, "prepare") || strings.EqualFold(verb, "prep")
	return e
}

// readValue reads the value at the start of s, if the entry lacks one, and returns its length. A long
// word after a space is a value only in an entry that is spaced throughout, as "A 3.1 pear" is.
func (e *traceEntry) readValue(s string, isSpaced bool) int {
	if e.Event == acceptors.Prepare || e.Value != "" || replyMark().MatchString(s) ||
		bareReply().MatchString(s) || crashEntry().MatchString(s) {
		return 0
	}
	if m := attachedValue().FindStringSubmatch(s); m != nil {
		e.Value, e.hadV = strings.Trim(strings.Join(m[1:], ""), "?"), m[1] != ""
		return len(m[0])
	}
	m := spacedValue().FindStringSubmatch(s)
	if m == nil || (!isSpaced && !shortValue().MatchString(m[1])) || entryGap().MatchString(m[1]) {
		return 0
	}
	if _, length := readEntry(strings.TrimLeft(s, ", "), nil); length > 0 {
		return 0
	}
	e.Value = strings.Trim(m[1], "?")
	return len(m[0])
}

// readArguments sets the entry's ballot and value from s, the arguments of a Paxos message such as "accept(1, x)".
// It reports whether they are valid. before lists what the same acceptor has received earlier.
func (e *traceEntry) readArguments(s string, before []traceEntry) (ok bool) {
	switch e.Event {
	case acceptors.Prepare:
		e.ballot, ok = parsePrepareArguments(s)
	case acceptors.Accept:
		e.ballot, e.Value, ok = parseAcceptArguments(s, before)
	case acceptors.Decide:
		e.Value, ok = parseDecideArguments(s)
	}
	return ok
}

// parsePrepareArguments returns the ballot of a Prepare from arguments such as "3" or "n=3".
func parsePrepareArguments(s string) (ballot string, ok bool) {
	args, _ := splitMessageArguments(s)
	if len(args) != 1 {
		return "", false
	}
	return args[0], ballotToken().MatchString(args[0])
}

// parseAcceptArguments returns the ballot and the value of an Accept. If the arguments have no ballot, it is that
// of the last Prepare in before. If they have no value, it is "".
func parseAcceptArguments(s string, before []traceEntry) (ballot, value string, ok bool) {
	isBallot := ballotToken().MatchString
	args, hasNamedValue := splitMessageArguments(s)
	switch {
	case len(args) == 2 && isBallot(args[0]): // "3, x"
		return args[0], knownValue(args[1]), true
	case len(args) == 2 && isBallot(args[1]): // "x, 3"
		return args[1], knownValue(args[0]), true
	case len(args) == 1 && isBallot(args[0]) && !hasNamedValue: // "3"
		return args[0], "", true
	case len(args) == 1: // "x" or "v=7"
		ballot = lastPreparedBallot(before)
		return ballot, knownValue(args[0]), ballot != ""
	}
	return "", "", false
}

// parseDecideArguments returns the decided value, which must be the only argument, as in "x" or "v=x".
func parseDecideArguments(s string) (value string, ok bool) {
	args, _ := splitMessageArguments(s)
	if len(args) != 1 {
		return "", false
	}
	value = knownValue(args[0])
	return value, value != ""
}

// knownValue returns a value without question marks. An exercise writes "?" for an unknown value, which becomes "".
func knownValue(arg string) string { return strings.Trim(arg, "?") }

// lastPreparedBallot returns the ballot of the last Prepare among the entries, or "" if there is none.
func lastPreparedBallot(entries []traceEntry) string {
	for _, e := range slices.Backward(entries) {
		if e.Event == acceptors.Prepare {
			return e.ballot
		}
	}
	return ""
}

// splitMessageArguments splits the arguments of a Paxos message and drops their names. A value that is named comes last:
// "v=x, n=1" yields 1 and x, with hasNamedValue set.
func splitMessageArguments(s string) (args []string, hasNamedValue bool) {
	valueMatch := cut(&s, namedValue())        // removes "v=x"
	s = namedBallot().ReplaceAllString(s, " ") // removes "n="
	args = paxosToken().FindAllString(s, -1)
	if valueMatch == nil {
		return args, false
	}
	return append(args, valueMatch[1]), true
}

// needsOrder reports whether the entries cannot be the fields of a state, as one promise and one vote can.
func needsOrder(entries []traceEntry) bool {
	var counts [acceptors.Restart + 1]int
	for _, e := range entries {
		counts[e.Event]++
		if e.isMessage || e.Stated == acceptors.Rejected || (e.Event == acceptors.Accept && strings.Contains(e.Text, "?")) {
			return true
		}
	}
	return counts[acceptors.Prepare] > 1 || counts[acceptors.Accept] > 1 || counts[acceptors.Decide]+counts[acceptors.Restart] > 0
}

// startsTrace reports whether s begins with a message in a notation that only Paxos has. Names such as
// a1 and b1 may also be events.
func startsTrace(s string) bool {
	entries, _ := readTrace(s)
	return needsOrder(entries) && slices.ContainsFunc(entries, func(e traceEntry) bool {
		return e.Event == acceptors.Prepare || (e.Event == acceptors.Accept && !bareLabels().MatchString(e.Text))
	})
}

var bareLabels = compile(`^\pL\d+(?:[, ]+\pL\d*)?$`)
