package command

import (
	"cmp"
	"errors"
	"regexp"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/script"
	"synod/ui/internal/narrate"
)

// This file reads a line about several messages, such as "deliver P2>A3,A4,A5" or "drop A1,A2>P1 promise". It stands
// for one line for each message, so files have no such form.

var (
	// linkList captures the verb, the senders, the receivers and the rest of a line.
	linkList      = regexp.MustCompile(`^\s*(\pL+)\s+((?:[^\s,>]*\s*,\s*)*[^\s,>]*?)\s*-?>\s*((?:[^\s,>]*\s*,\s*)*[^\s,>]*)(.*)$`)
	listableVerbs = []string{"deliver", "drop", "dup", "delay", "release"}
)

// readList returns the reading of a line with a list of senders or receivers, or false for any other line. It refuses
// the whole line unless each message can be taken in turn.
func (r reader) readList(typed string) (reading ParsedLine, isList bool) {
	m := linkList.FindStringSubmatch(typed)
	if m == nil || r.entrance == Requests || !strings.Contains(m[2]+m[3], ",") {
		return reading, false
	}
	verb := strings.ToLower(m[1])
	if !slices.Contains(listableVerbs, verb) {
		verb = r.findVerb(verb)
	}
	if !slices.Contains(listableVerbs, verb) {
		return reading, false
	}

	refuse := func(problem string) (ParsedLine, bool) {
		return ParsedLine{Problem: narrate.Clean(problem + "; the whole line is refused")}, true
	}
	after := r.world
	for from := range strings.SplitSeq(m[2], ",") {
		for to := range strings.SplitSeq(m[3], ",") {
			from, to = strings.TrimSpace(from), strings.TrimSpace(to)
			if from == "" || to == "" {
				return refuse("a node's name is missing in " + quote(m[2]+">"+m[3]))
			}

			line := verb + " " + from + ">" + to + m[4]
			line = cmp.Or(script.Rephrased(line, r.sys), line)
			if slices.Contains(reading.Lines, line) {
				return refuse(quote(from+">"+to) + " is listed twice")
			}

			var err error
			if after, err = r.tryListed(line, after); err != nil {
				return refuse(err.Error())
			}
			reading.Lines = append(reading.Lines, line)
		}
	}
	return reading, true
}

// tryListed returns the state that follows w if a line about one message is taken. The message must be in flight at
// the cursor too, and not be the result of an earlier one in the list.
func (r reader) tryListed(line string, w *engine.World) (*engine.World, error) {
	e, err := script.ParseEntry(line)
	isOneMessage := err == nil && e.Choice.Verb.OfMessage() && (e.Kind == script.Choose || e.Kind == script.Delay)
	if !isOneMessage {
		return nil, errors.New("cannot read " + quote(line))
	}

	typed := r.world.Spell(e.Choice)
	step, err := r.world.Resolve(typed)
	if err != nil {
		return nil, err
	}

	isDelayed := r.session.Sim.Instructions().Delayed.Has(step)
	switch {
	case e.Kind == script.Delay && !isDelayed: // otherwise the line releases the message
		return w, r.session.CheckDelay(step)
	case e.EndsDelay && !isDelayed:
		return nil, errors.New("the message of " + quote(line) + " is not delayed")
	}
	w, _, err = w.Take(typed)
	return w, err
}
