package enginetest

import (
	"fmt"
	"slices"
	"testing"

	"synod/engine"
	"synod/engine/internal/symmetry"
)

// Check plays checkRuns random runs of up to checkSteps steps.
const (
	checkRuns  = 60
	checkSteps = 40
)

// Check plays random runs of a protocol, and fails the test if it breaks an assumption that
// searches, recordings or the UI rely on. It finds a Step that is not pure, a field that AppendTo
// omits, a message that cannot be parsed back, a crash that changes a Durable field, an undeclared
// rule, a wrong Alike or AtRest declaration, and panics.
//
// It checks each setup, or the default configuration if there is none. If a setup has no calls,
// each operation is called once with the arguments a, b, c.
func Check(t *testing.T, p *engine.Protocol, setups ...Setup) {
	t.Helper()
	if len(setups) == 0 {
		setups = []Setup{{}}
	}
	for i, s := range setups {
		if problem := findBug(s.World(t, p), uint64(i)); problem != "" {
			t.Errorf("%s: %s", p.Name, problem)
		}
	}
}

// findBug describes the first bug that random runs from w reveal, or returns "". Later ones are
// usually consequences of the first.
func findBug(w *engine.World, seed uint64) string {
	m, renamings := w.System().Config().Menu, w.Checker().Renamings()
	m.Crashes, m.Drops, m.Dups = 2, 2, 2
	if len(m.Calls) == 0 {
		m.Calls = allCalls(w.System())
	}
	w, err := w.Under(m)
	if err != nil {
		return err.Error()
	}
	c := checker{renamings: renamings, hosts: map[string]*engine.World{}}
	for run := range uint64(checkRuns) {
		if problem := c.checkRun(w, Dice(seed<<32|run)); problem != "" {
			return problem
		}
	}
	return ""
}

// allCalls returns one call of each operation with the arguments a, b, c, up to the 64 calls that a
// fault model can hold.
func allCalls(sys *engine.System) (all []engine.Choice) {
	for _, n := range sys.Nodes() {
		for _, spec := range sys.CallSpecs(n.ID) {
			line := "call " + string(n.ID) + " " + spec.Name
			for i := range spec.Args {
				line += " " + string(rune('a'+i))
			}
			if c, err := engine.ParseChoice(line); err == nil && len(all) < 64 {
				all = append(all, c)
			}
		}
	}
	return all
}

// checker checks random runs of a protocol. Its check methods describe the bug that they find, or
// return "". hosts maps each host encoding to the first state in which it occurred.
type checker struct {
	hosts          map[string]*engine.World
	renamings      []symmetry.Renaming // permutations of the Alike nodes
	symmetryChecks int
}

func (c *checker) checkRun(w *engine.World, rng func(int) int) string {
	menu := w.System().Config().Menu
	for range checkSteps {
		choices := w.Enabled(&menu, nil)
		if len(choices) == 0 {
			return ""
		}
		next, problem := c.checkStep(w, Draw(rng, choices, 1))
		if problem != "" {
			return problem
		}
		w = next
	}
	return ""
}

// checkStep takes a choice and runs all checks on the step. It returns the next state, or a
// description of a bug.
func (c *checker) checkStep(w *engine.World, choice engine.Choice) (next *engine.World, problem string) {
	defer func() {
		if p := recover(); p != nil {
			problem = fmt.Sprintf("a panic at %s: %v", choice.Line(), p)
		}
	}()
	before := string(w.AppendTo(nil))
	next, step, err := w.Take(choice)
	if err != nil {
		return nil, fmt.Sprintf("%s is offered and cannot be taken: %v", choice.Line(), err)
	}
	if string(w.AppendTo(nil)) != before {
		return nil, fmt.Sprintf("%s modifies its input node; Step must return a modified copy", choice.Line())
	}
	again, _, err := w.Take(choice)
	if err != nil || again.Fingerprint() != next.Fingerprint() {
		return nil, fmt.Sprintf("%s leads to two different states; Step may depend only on the node and the input%s",
			choice.Line(), describeFieldDifference(next, again, step.Changed()))
	}
	if problem := checkMessagesParse(next, choice); problem != "" {
		return nil, problem
	}
	if problem := checkRulesDeclared(w, choice); problem != "" {
		return nil, problem
	}
	if problem := checkAtRest(next, choice); problem != "" {
		return nil, problem
	}
	if choice.Verb == engine.CrashHost {
		if problem := checkDurableFields(w, next, engine.HostID(choice.From)); problem != "" {
			return nil, problem
		}
	}
	if problem := c.checkSymmetry(w, choice, step); problem != "" {
		return nil, problem
	}
	return next, c.checkEncoding(w, next, choice, step)
}

// checkSymmetry checks that the step commutes with one renaming of the Alike nodes, as symmetry
// reduction requires.
func (c *checker) checkSymmetry(w *engine.World, choice engine.Choice, step *engine.Step) string {
	i := w.System().ActsOn(choice)
	if len(c.renamings) < 2 || i < 0 || choice.Verb == engine.CallOp {
		return ""
	}
	lab, h := w.Checker(), w.Checker().HostAt(i)
	var local engine.Local
	var err error
	if step.Taken != nil {
		local, err = lab.Deliver(i, h, step.Taken)
	} else {
		local, err = lab.Take(i, h, choice)
	}
	c.symmetryChecks++
	if err != nil || lab.Even(c.renamings[1+c.symmetryChecks%(len(c.renamings)-1)], i, h, choice, step.Taken, &local) {
		return ""
	}
	return fmt.Sprintf("%s has a different result when nodes that are Alike are renamed; "+
		"a node that refers to another must be a Renamer, and none may be special", choice.Line())
}

// checkEncoding repeats the step with earlier host states that have the same encoding. A different
// result means that AppendTo omits a field.
func (c *checker) checkEncoding(w, next *engine.World, choice engine.Choice, step *engine.Step) string {
	sys := w.System()
	for _, n := range step.Changed() {
		i := slices.Index(sys.Hosts(), sys.HostOf(n))
		key := string(w.Checker().AppendHost([]byte{byte(i)}, i, w.Checker().HostAt(i)))
		old := c.hosts[key]
		if old == nil {
			c.hosts[key] = w
			continue
		}
		parts := w.Checker().Apart()
		parts.Hosts[i] = old.Checker().HostAt(i)
		there, _, err := w.Checker().Build(parts).Take(choice)
		if err != nil || there.Fingerprint() != next.Fingerprint() {
			return fmt.Sprintf("two values of %s with equal encodings behave differently at %s; AppendTo omits part of the state%s",
				n, choice.Line(), describeFieldDifference(old, w, sys.NodesOn(sys.Hosts()[i])))
		}
	}
	return ""
}

// checkRulesDeclared describes an undeclared rule that the step applies, or returns "".
func checkRulesDeclared(w *engine.World, choice engine.Choice) string {
	s, err := w.Explain(choice)
	if err != nil {
		return err.Error()
	}
	p := w.System().Protocol()
	for _, y := range s.Whys {
		if p.Rule(y.Rule) == nil {
			return fmt.Sprintf("at %s %s applies the rule '%s', which is not declared", choice.Line(), y.Node, y.Rule)
		}
	}
	return ""
}

// checkAtRest describes an AtRest property whose verdict depends on messages in flight or cut
// links, or returns "".
func checkAtRest(w *engine.World, choice engine.Choice) string {
	var atRest *engine.World
	for _, p := range w.System().AllProperties() {
		if p.OnWorld == nil || !p.AtRest {
			continue
		}
		if atRest == nil {
			parts := w.Checker().Apart()
			atRest = w.Checker().Build(engine.Parts{Hosts: parts.Hosts, Facts: parts.Facts, History: parts.History})
		}
		if p.OnWorld(w).State != p.OnWorld(atRest).State {
			return fmt.Sprintf("after %s the property %s judges otherwise once nothing is in flight or cut; "+
				"AtRest says that it looks at nodes, facts and the history only", choice.Line(), p.ID)
		}
	}
	return ""
}

// checkMessagesParse describes a deliverable message that does not survive formatting and parsing,
// or returns "".
func checkMessagesParse(w *engine.World, choice engine.Choice) string {
	for _, e := range w.Flight() {
		if w.Blocked(e.Message) != "" {
			continue // checked once it becomes deliverable
		}
		c := e.Choice(engine.DeliverMsg)
		read, err := engine.ParseChoice(c.Line())
		if err == nil {
			read, err = w.Resolve(read)
		}
		if err != nil || read != c {
			return fmt.Sprintf("after %s the message '%s' cannot be read back: Kind, "+
				"Key and Text of its body have to say everything, in plain words (%v)", choice.Line(), c.Line(), err)
		}
	}
	return ""
}

// checkDurableFields describes a Durable field that a crash changed, or returns "".
func checkDurableFields(before, after *engine.World, host engine.HostID) string {
	for _, n := range before.System().NodesOn(host) {
		had, has := before.Node(n).Fields(), after.Node(n).Fields()
		for i, f := range had {
			if f.Durable && i < len(has) && (has[i].ID != f.ID || has[i].Text != f.Text) {
				return fmt.Sprintf("a crash of %s changes '%s' from %s to %s, and the field is Durable", host, f.ID, f.Text, has[i].Text)
			}
		}
	}
	return ""
}

// describeFieldDifference describes the first of the nodes that differs between two states.
func describeFieldDifference(a, b *engine.World, nodes []engine.NodeID) string {
	if a == nil || b == nil {
		return ""
	}
	for _, id := range nodes {
		if diff := a.Checker().DescribeDifference(id, a.Node(id), b.Node(id)); diff != "" {
			return diff
		}
	}
	return ""
}

// TellApart checks that the nodes have pairwise different encodings.
func TellApart(t *testing.T, nodes ...engine.Node) {
	t.Helper()
	seen := map[string]int{}
	for i, n := range nodes {
		text := string(n.AppendTo(nil))
		if first, known := seen[text]; known {
			t.Errorf("%T: numbers %d and %d have the same encoding", n, first, i)
		}
		seen[text] = i
	}
}
