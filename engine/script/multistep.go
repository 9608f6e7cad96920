package script

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/timeline"
	"synod/internal/prose"
)

// One line can be a shorthand for several steps: 'deliver all prepare', 'until chosen() != ""'. A
// player expands it into single steps, so code that shows, records, searches or exports a run never
// sees such lines.

// MostUntil is the most steps that one "until" line may take.
const MostUntil = 1000

// maxExpandedSteps is the most steps that all multi-step lines of a file may take together.
const maxExpandedSteps = 20_000

// isMultiStep reports whether the entry is a shorthand for any number of steps.
func (e *Entry) isMultiStep() bool { return e.Kind == All || e.Kind == Until }

// expandMultiSteps returns the script with each line such as "deliver all" or "until ..." replaced by single steps.
// Those steps depend on the state, so it plays the script from w as it goes. From the first error on, entries are
// copied unchanged, and the error is reported when the result is played.
func (s *Script) expandMultiSteps(w *engine.World) *Script {
	// The delays of a script that a program has built are not attached to their steps yet.
	needsWork := func(e Entry) bool { return e.isMultiStep() || (e.Kind == Delay && e.Hides == 0 && e.delays == nil) }
	if !slices.ContainsFunc(s.Entries, needsWork) {
		return s
	}

	expanded := s.expandEntries(w)
	attachDelays(expanded)
	return s.withEntries(expanded)
}

// expandEntries returns the entries of expandMultiSteps.
func (s *Script) expandEntries(w *engine.World) []Entry {
	player := newPlayer(s.withEntries(nil), w)
	stepsLeft := maxExpandedSteps
	var expanded []Entry

	// Expanding needs states, so it plays the script, but only as far as it must.
	last := len(s.Entries) - 1
	for last >= 0 && !s.Entries[last].isMultiStep() {
		last--
	}

	for i, e := range s.Entries[:last+1] {
		rest := s.Entries[i+1:]
		replacement := []Entry{e}
		if e.isMultiStep() {
			steps, err := player.expandEntry(&e, stepsLeft)
			if err != nil {
				e.expandErr = err
				return slices.Concat(expanded, []Entry{e}, rest)
			}
			stepsLeft -= len(steps)
			replacement = e.toSingleSteps(steps)
		}
		expanded = append(expanded, replacement...)

		if e.Kind == Expect {
			continue // an expectation changes no state, and its failure must not end the expansion
		}
		if !player.appendAndPlay(replacement) {
			return append(expanded, rest...)
		}
	}
	return append(expanded, s.Entries[last+1:]...)
}

// appendAndPlay adds entries to the end of the player's script and plays them. It reports whether all succeeded.
func (p *Player) appendAndPlay(entries []Entry) bool {
	p.script.Entries = append(p.script.Entries, entries...)
	for ev, more := p.Next(); more; ev, more = p.Next() {
		if ev.Err != nil {
			return false
		}
	}
	return true
}

// toSingleSteps returns one entry for each step that the multi-step entry e takes. They keep its line number.
func (e *Entry) toSingleSteps(steps []engine.Choice) []Entry {
	entries := make([]Entry, len(steps))
	for i, c := range steps {
		entries[i] = Entry{Kind: Choose, Line: e.Line, Choice: c, Author: e.Author, isOfUntil: e.Kind == Until}
	}
	return entries
}

// withEntries returns a copy of the script that has the given entries in place of its own.
func (s *Script) withEntries(entries []Entry) *Script {
	copied := *s
	copied.Entries = entries
	return &copied
}

// expandEntry returns the choices that a multi-step entry expands to at the player's position.
func (p *Player) expandEntry(e *Entry, limit int) (steps []engine.Choice, err error) {
	switch {
	case e.Kind == Until:
		steps, err = p.expandUntil(e)
	case e.Choice == engine.Choice{Verb: e.Choice.Verb}: // a bare "all" may match nothing; a pattern must match
		steps, _ = expandPattern(p.at.World, e.Choice, p.heldBack())
	default:
		steps, err = expandPattern(p.at.World, e.Choice, p.heldBack())
	}
	if err == nil && len(steps) > limit {
		err = fmt.Errorf("the lines with 'until' and 'all' take more than %d steps", maxExpandedSteps)
	}
	return steps, err
}

// expandPattern returns the choices that match a pattern. It skips one copy of each delivery that is held back,
// and the choices that the earlier ones disable.
func expandPattern(w *engine.World, pattern engine.Choice, heldBack []engine.Choice) (steps []engine.Choice, err error) {
	choices, err := w.All(pattern)
	for _, c := range choices {
		if i := slices.Index(heldBack, c); i >= 0 {
			heldBack = slices.Delete(heldBack, i, i+1)
		} else if next, _, bad := w.Take(c); bad == nil {
			w, steps = next, append(steps, c)
		}
	}
	return steps, err
}

// expandUntil returns the default steps up to the point where the entry's expression is true. It
// first always fires the first enabled timer, which keeps the steps of existing files unchanged. If
// that fails, it lets the timers take turns, and if that fails too, it keeps the clients from timing
// out.
func (p *Player) expandUntil(e *Entry) (steps []engine.Choice, err error) {
	x, err := p.script.compileOwn(e.Text, p.at.World.System())
	if err != nil {
		return nil, err
	}

	menu := p.menu
	for _, delivery := range p.heldBack() {
		menu.Never = append(slices.Clip(menu.Never), engine.Ban{Choice: delivery})
	}

	steps, end, why, err := p.runUntil(x, menu, false)
	if why != "" && err == nil {
		steps, end, why, err = p.runUntil(x, menu, true)
	}
	if why == "" || err != nil {
		return steps, err
	}
	steps, _, stillWhy, err := p.runUntil(x, withPatientClients(menu, p.at.World.System()), true)
	if stillWhy != "" && err == nil {
		err = untilError(x, e, end, why)
	}
	return steps, err
}

// withPatientClients returns m without the timers of clients.
func withPatientClients(m engine.Menu, sys *engine.System) engine.Menu {
	m.Never = slices.Clone(m.Never)
	for _, n := range sys.Nodes() {
		if sys.Role(n.ID).Client {
			m.Never = append(m.Never, engine.Ban{Choice: engine.Choice{Verb: engine.FireTimer, From: n.ID}})
		}
	}
	return m
}

// runUntil previews default steps until x is true. A queued request that is due comes first. If x never becomes true, it
// returns the point where it stopped and the reason.
func (p *Player) runUntil(x *Expr, menu engine.Menu, inTurn bool) (steps []engine.Choice, at *timeline.Point, why string, err error) {
	from, queue := p.at, p.queue.Calls
	for at = from; ; {
		yes, err := x.HoldsAt(at)
		if err != nil || yes {
			return steps, at, "", err
		}
		since := at
		if inTurn {
			since = from
		}
		c, ok := timeline.FirstDue(queue, at.World)
		if !ok {
			c, ok = Onward(at, since, menu)
		}
		switch {
		case !ok:
			return nil, at, fmt.Sprintf("it is not true after %d steps, and no further step is possible", len(steps)), nil
		case len(steps) == MostUntil:
			return nil, at, fmt.Sprintf("it is still not true after %d steps, of which most were %s",
				MostUntil, p.summarizeSteps(steps, at.World)), nil
		}
		queue = timeline.QueueAfter(queue, at.World, c)
		if at, err = at.Preview(c); err != nil {
			return nil, at, "", err
		}
		steps = append(steps, c)
	}
}

// Onward returns the default next step at a point, like World.Onward, and false if there is none.
// Among timers it picks the one that has fired least often since the earlier point since, so that
// none starves.
func Onward(at, since *timeline.Point, m engine.Menu) (engine.Choice, bool) {
	c, ok := at.World.Onward(m)
	if c.Verb != engine.FireTimer || at == since {
		return c, ok
	}
	turns := map[engine.Choice]int{}
	for p := at; p != nil && p != since; p = p.Parent {
		turns[p.Choice]++
	}
	m.Drops, m.Dups, m.Crashes, m.Cuts = 0, 0, 0, 0
	for _, o := range at.World.Enabled(&m, nil) {
		isArmed := slices.ContainsFunc(at.World.Timers(o.From), func(t engine.Timer) bool { return t.Name == o.Kind })
		if o.Verb == engine.FireTimer && isArmed && turns[o] < turns[c] {
			c = o
		}
	}
	return c, true
}

// Limits on the kinds of steps and the starved timers that summarizeSteps names.
const (
	maxNamedSteps  = 3
	maxNamedTimers = 5
)

// summarizeSteps helps an author see why an "until" line never ended. It lists the most frequent kinds of steps
// taken and, for the final state w, the timers that never fired and the messages that cannot arrive.
func (p *Player) summarizeSteps(steps []engine.Choice, w *engine.World) string {
	counts := map[string]int{}
	for _, c := range steps {
		counts[stepCategory(c)]++
	}
	summary := formatMostFrequent(counts, maxNamedSteps)

	var unfired []string
	for _, c := range w.Enabled(&p.menu, nil) {
		if category := stepCategory(c); c.Verb == engine.FireTimer && counts[category] == 0 {
			unfired = append(unfired, category)
		}
	}
	if len(unfired) > 0 {
		summary += "; timers that never fired: " + strings.Join(unfired[:min(len(unfired), maxNamedTimers)], ", ")
	}

	if stuck := w.Waiting(); len(stuck) > 0 {
		count := prose.Count(len(stuck), "message", "messages")
		summary += fmt.Sprintf("; %s in flight cannot arrive, the first because %s", count, w.Blocked(stuck[0].Message))
	}
	return w.System().Protocol().Named(summary) // with display names in place of IDs
}

// formatMostFrequent lists up to limit names with their counts, the highest count first: "b (7), a (2)".
func formatMostFrequent(counts map[string]int, limit int) string {
	names := slices.SortedFunc(maps.Keys(counts), func(a, b string) int {
		return cmp.Or(cmp.Compare(counts[b], counts[a]), strings.Compare(a, b))
	})

	var items []string
	for _, name := range names[:min(len(names), limit)] {
		items = append(items, fmt.Sprintf("%s (%d)", name, counts[name]))
	}
	return strings.Join(items, ", ")
}

// repeatedRepairAdvice returns a hint for the error of a failed heal or restart, or "". For example, "restart A1"
// fails if an earlier "until" line, which picks its own steps, has already restarted A1. The hint names that line.
func (p *Player) repeatedRepairAdvice(failed *Entry) string {
	verb := failed.Choice.Verb
	if verb != engine.HealLink && verb != engine.RestartHost {
		return ""
	}

	earlier, found := p.findEarlierRepair(failed.Choice)
	if !found || !earlier.isOfUntil {
		return ""
	}
	return fmt.Sprintf("; 'until' in line %d has already taken the step '%s'", earlier.Line, earlier.Choice.Line())
}

// findEarlierRepair returns the latest entry before the current one that is like repair: any heal if repair is a
// heal, or else a restart of the same host.
func (p *Player) findEarlierRepair(repair engine.Choice) (earlier Entry, found bool) {
	host := p.at.World.System().ID(string(repair.From)) // the script may use a display name
	current := p.next - 1

	for _, e := range slices.Backward(p.script.Entries[:current]) {
		if e.Kind == Back {
			break // the steps before a jump may be on another branch
		}

		hasSameVerb := e.Kind == Choose && e.Choice.Verb == repair.Verb
		hasSameHost := string(e.Choice.From) == host
		if hasSameVerb && (repair.Verb == engine.HealLink || hasSameHost) {
			return e, true
		}
	}
	return Entry{}, false
}

// stepCategory groups steps for summarizeSteps: a delivery by its message kind, anything else by
// its line. Timers keep their node, because they are what keeps a run going.
func stepCategory(c engine.Choice) string {
	c.Key, c.Text, c.N = "", "", 0
	if c.Verb == engine.DeliverMsg {
		return c.Verb.String() + " " + c.Kind
	}
	return c.Line()
}

// untilError returns the error for an expression that never became true, with the values of its
// calls at the last point.
func untilError(x *Expr, e *Entry, at *timeline.Point, how string) error {
	return errors.New(strings.Join(append([]string{"until " + e.Text + ": " + how}, x.Compared(at)...), "; "))
}

// Steps returns the choices that an All entry, such as "deliver all", expands to in w. For a Delay entry, it returns
// the delivery that is held back.
func (e *Entry) Steps(w *engine.World) ([]engine.Choice, error) {
	switch e.Kind {
	case All:
		return expandPattern(w, e.Choice, nil)
	case Delay:
		delivery, err := findDelivery(w, e.Choice)
		if err != nil {
			return nil, err
		}
		return []engine.Choice{delivery}, nil
	}
	return nil, errors.New("'" + e.String() + "' is not a pattern for messages")
}
