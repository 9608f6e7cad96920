package pace

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"synod/engine"
	"synod/engine/script"
	"synod/internal/prose"
	"synod/presets"
	"synod/ui/internal/freeplay/playbook"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/explain"
	"synod/ui/internal/narrate/fault"
	"synod/ui/internal/session/rundoc"
	"synod/ui/internal/session/whatif"
	"synod/ui/internal/storage/recfile"
)

// This file writes the introduction of a recording: the caption of its first step, which says what the author has done,
// but not what comes of it. It plays at most the first steps, so that a long replay starts as quickly as a short one.

// The most faults and repairs that an introduction names, and the length after which it names no further one.
const maxNamedActions, maxActionsLength = 4, 70

// maxNamedRequests is the same for the requests of a run without faults.
const maxNamedRequests = 2

// authorAction is a fault or a repair of a recording's author.
type authorAction struct {
	kind        *fault.Kind
	choice      engine.Choice
	before      []script.Entry // the lines that precede it
	followsJump bool           // the run has gone back since the previous one
}

// introduce gives the first step of a recording its introduction, unless the author has a text there or a quiz anywhere.
// A trimmed start has one only if it hides a fault.
func (s *Schedule) introduce(st *Step) {
	source := s.Script()
	if st.Text != nil || !recfile.IsUsersRun(source) || len(recfile.OfKind(source.Entries, script.Ask)) > 0 {
		return
	}

	w := s.Tour().Doc.Start().State()
	actions, requests := listAuthorInputs(source.Entries, s.last)
	text := "In this recording, the cluster runs by itself."
	switch isTrimmed := st.Point.Step > 0; {
	case isTrimmed:
		hidden, hiddenRequests := listAuthorInputs(source.Entries, st.Point.Step)
		if len(hidden) == 0 {
			return
		}
		text = describeTrimmedInputs(w, hidden, actions[min(len(hidden), len(actions)):], requests[len(hiddenRequests):])
	case len(actions)+len(requests) > 0:
		text = "In this recording, the author " + describeInputs(w, actions, requests) + "."
	}

	if title := source.Head.Title; hasOwnTitle(&source.Head, w) {
		if last, _ := utf8.DecodeLastRuneInString(title); !unicode.Is(unicode.Sentence_Terminal, last) {
			title += "."
		}
		text = title + " " + text
	}

	st.Announcement = &script.Entry{Kind: script.Narrate, Text: narrate.Clean(text)}
	st.Text = []*script.Entry{st.Announcement}
	if s.introduction == heldIntroduction || (s.pauses && st.Point.Step > 0) { // a trim may start just before its next step
		st.Holds = readingTimes(st.Text)
	}
}

// describeTrimmedInputs returns the introduction of a replay whose trim hides some of the author's actions.
func describeTrimmedInputs(w *engine.World, hidden, shown []authorAction, requests []engine.Choice) string {
	text := "Before this: the author " + describeInputs(w, hidden, nil) + "."
	if len(shown)+len(requests) > 0 {
		text += " From here on, the author " + describeInputs(w, shown, requests) + "."
	}
	return text
}

// hasOwnTitle reports whether a recording has a title other than that of its protocol, real system or scenario.
func hasOwnTitle(h *script.Head, w *engine.World) bool {
	inherited := []string{"", w.Protocol().Title}
	for _, system := range playbook.Systems() {
		inherited = append(inherited, system.Title)
	}
	from, _, _ := strings.Cut(h.From, " ")
	if scenario, ok := presets.Find(from); ok {
		inherited = append(inherited, scenario.Script.Head.Title)
	}

	return !slices.ContainsFunc(inherited, func(title string) bool {
		return h.Title == title || strings.HasPrefix(h.Title, title+script.OverridesInTitle)
	})
}

// listAuthorInputs returns the author's faults, repairs and requests within so many moves.
func listAuthorInputs(entries []script.Entry, moves int) (actions []authorAction, requests []engine.Choice) {
	hasJumped := false
	add := func(kind *fault.Kind, i int) {
		actions = append(actions, authorAction{kind, entries[i].Choice, entries[:i], hasJumped})
		hasJumped = false
	}

	for i := 0; i < len(entries) && moves > 0; i++ {
		e := &entries[i]
		if e.Moves() {
			moves--
		}

		isStep := e.Kind == script.Choose
		switch {
		case e.Kind == script.Back:
			hasJumped = true
		case e.Kind == script.Delay && e.Hides != 0:
			if last := len(actions) - 1; last >= 0 && actions[last].kind == fault.Delay {
				actions = actions[:last]
			}
		case e.Author != script.You:
		case e.Kind == script.Delay:
			add(fault.Delay, i)
		case isStep && e.Choice.Verb == engine.CallOp:
			requests = append(requests, e.Choice)
		case isStep && e.Choice.Verb == engine.Assume:
			add(fault.Assumption, i)
		case isStep && whatif.IsFault(e.Choice, recfile.IsTimed(*e)):
			add(fault.Of(e.Choice.Verb), i)
		}
	}
	return actions, requests
}

// describeInputs returns a predicate such as "crashed A and C, restarted A, and made 2 requests".
func describeInputs(w *engine.World, actions []authorAction, requests []engine.Choice) string {
	madeRequests := "made " + prose.Count(len(requests), "request", "requests")
	if len(actions) == 0 {
		first := requests[:min(len(requests), maxNamedRequests)]
		names := prose.FormatEach(first, func(c engine.Choice) string { return whatif.Describe(w, c) })
		if more := len(requests) - len(first); more > 0 {
			names = append(names, narrate.FormatCount(more)+" more")
		}
		return madeRequests + ": " + prose.List(names)
	}

	clauses, rest := describeFirstActions(w, actions)
	faults := slices.DeleteFunc(slices.Clone(rest), func(a authorAction) bool { return a.kind.IsRepair() })
	if len(faults) > 0 {
		clauses = append(clauses, "caused "+prose.Count(len(faults), "more fault", "more faults"))
	}
	if repairs := len(rest) - len(faults); repairs > 0 {
		clauses = append(clauses, "later repaired "+prose.Count(repairs, "fault", "faults"))
	}
	if len(requests) > 0 {
		clauses = append(clauses, madeRequests)
	}

	// A clause may have an "and" of its own, so the last one gets a comma too.
	if last := len(clauses) - 1; last > 0 {
		clauses[last] = "and " + clauses[last]
	}
	return strings.Join(clauses, ", ")
}

// describeFirstActions returns clauses such as "crashed A and C", and the actions that they leave out.
func describeFirstActions(w *engine.World, actions []authorAction) (clauses []string, rest []authorAction) {
	var objects []string // of the last clause
	for i, a := range actions {
		if i == maxNamedActions || len(strings.Join(clauses, ", ")) > maxActionsLength {
			return clauses, actions[i:]
		}
		if a.followsJump {
			clauses = append(clauses, "went back")
		}
		if i == 0 || a.followsJump || a.kind != actions[i-1].kind {
			clauses = append(clauses, "")
			objects = nil
		}

		objects = append(objects, a.nameObject(w))
		clauses[len(clauses)-1] = a.kind.Past + " " + prose.List(objects)
	}
	return clauses, nil
}

// maxLinesPlayed is how far an introduction plays a script to learn the name of a message.
const maxLinesPlayed = 300

// nameObject is NameObject in a run from start. Only a message that is in flight has its name.
func (a authorAction) nameObject(start *engine.World) string {
	c, protocol := a.choice, start.Protocol()
	switch {
	case !c.Verb.OfMessage():
		return NameObject(start, c)
	case len(a.before) > maxLinesPlayed:
		return "a message from " + protocol.NodeName(c.From) + " to " + protocol.NodeName(c.To)
	}

	w := rundoc.Open(&script.Script{Entries: a.before}, start).SavedPosition().At.State()
	if resolved, err := w.Resolve(c); err == nil { // a line may abbreviate its message
		c = resolved
	}
	return NameObject(w, c)
}

// NameObject returns the words that follow the verb of a fault or a repair, such as "C from the rest".
func NameObject(w *engine.World, c engine.Choice) string {
	name := w.Protocol().NodeName
	switch {
	case c.Verb.OfMessage():
		return explain.NameMessage(w, c)
	case c.Verb == engine.PartitionHosts && len(c.Groups()) == 1:
		hosts := prose.FormatEach(c.Groups()[0], func(host engine.HostID) string { return name(engine.NodeID(host)) })
		return prose.List(hosts) + " from the rest"
	case c.Verb == engine.PartitionHosts:
		return "the network into " + nameTarget(w, c)
	case c.Verb == engine.Assume:
		return whatif.Describe(w, c)
	case c.Verb == engine.AdvanceClock:
		return "the clock of " + nameTarget(w, c)
	case c.Verb == engine.CrashHost && c.Kind != "":
		return name(c.From) + " (losing its " + c.Kind + ")"
	case c.To != "" && c.N == engine.OneWay:
		return "the link from " + name(c.From) + " to " + name(c.To)
	case c.To != "":
		return "the link between " + name(c.From) + " and " + name(c.To)
	case c.From == "":
		return "the network"
	}
	return name(c.From)
}
