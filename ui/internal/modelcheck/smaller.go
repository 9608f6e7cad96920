package modelcheck

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/engine/explore"
	"synod/engine/script"
	"synod/internal/prose"
	"synod/ui/internal/narrate"
)

// Smaller holds the results of reduced versions of a query that was too large to finish.
type Smaller struct {
	Decided []*Other // those that finished, smallest first
	Tried   []Change
	// Run is the report of a run that is also valid for the original query, or nil.
	Run *explore.Report
}

// maxDecidedShown is the number of reduced queries that are reported.
const maxDecidedShown = 4

// Smaller repeats an unfinished query, tightening one bound at a time, the protocol's own limits
// first. It stops when ctx is done, or when its searches have together used up Options.Budget, if that is set.
func (c *Case) Smaller(ctx context.Context) (s Smaller) {
	series, todo := c.newSeries(), c.tighterBounds()
	for _, worlds := range []int{quickStateLimit, maxStateLimit} {
		var open []Change
		series.searchEach(ctx, todo, searchMode{maxStates: worlds}, func(o *Other) {
			switch {
			case o.Found() && s.Run == nil && !o.Elsewhere(): // the run is also valid for the original query
				o.Report.Longer = true
				s.Run = o.Report
			case !o.Found() && o.Report.Vacuous(), o.Report.Unmatched: // too small to exercise the property
			case o.Found(), o.Report.Exhausted:
				s.Decided = append(s.Decided, o)
			default:
				open = append(open, o.Change)
			}
		})
		todo = open
		if s.Run != nil || (c.Options.MaxStates > 0 && c.Options.MaxStates <= worlds) {
			break
		}
	}
	s.Tried = c.tighterBounds()
	s.Decided = slices.DeleteFunc(s.Decided, func(o *Other) bool { // keep the largest of each group
		isLarger := func(p *Other) bool { return p.group == o.group && p.Report.States > o.Report.States }
		return o.group != "" && slices.ContainsFunc(s.Decided, isLarger)
	})
	slices.SortStableFunc(s.Decided, func(a, b *Other) int { return a.Report.States - b.Report.States })
	s.Decided = s.Decided[max(0, len(s.Decided)-maxDecidedShown):] // the largest are the most informative
	return s
}

// Into returns r, the report of the unfinished search, updated with s.Run if there is one.
func (s *Smaller) Into(r *explore.Report) *explore.Report {
	if s.Run == nil {
		return r
	}
	if s.Run.Course != nil {
		return s.Run
	}
	out := *r
	out.Broken, out.Why, out.Evidence = s.Run.Broken, s.Run.Why, s.Run.Evidence
	out.Found, out.Here, out.There = s.Run.Found, s.Run.Here, s.Run.There
	out.Trace, out.Length, out.Longer = s.Run.Trace, s.Run.Length, true
	return &out
}

// tighterBounds returns the changes that each shrink the search in one way.
func (c *Case) tighterBounds() (out []Change) {
	m, sys := c.Menu, c.At.World.System()
	if c.About.Fair != nil { // a fair run must make its calls and fire its timers, and a removed node could not
		return c.fewerFaults()
	}
	if smaller := fewerNodes(sys); sys.Protocol().Outside && !m.NoFire && smaller != nil {
		return []Change{withoutTimers(smaller[0])} // a program is too slow for any model that is tightened in only one way
	}
	for _, l := range sys.Protocol().Limits {
		i := slices.IndexFunc(m.Bounds, func(b engine.Bound) bool { return b.Limit == l.Name })
		switch {
		case i < 0:
			n := c.At.World.DefaultBound(&l, m.Calls).N
			out = append(out, newLimitChange(l.Name, n), newLimitChange(l.Name, n+3))
		case m.Bounds[i].N > 0:
			ch := limitChange(i, l.Name, m.Bounds[i].N-1)
			ch.What = phrase("with", ch.What)
			out = append(out, ch)
		}
	}
	out = append(out, c.fewerCalls()...)
	out = append(out, fewerNodes(sys)...)
	if !m.NoFire {
		out = append(out, timerBans(c.At.World)...)
	}
	return append(out, c.fewerFaults()...)
}

// newLimitChange bounds a limit that had no bound.
func newLimitChange(name string, n int) Change {
	return Change{
		What:     phrase("with", formatLimit(name, n)),
		group:    name,
		Flags:    []Flag{{Name: "limit", Value: fmt.Sprintf("%s=%d", name, n)}},
		editMenu: func(m *engine.Menu) { m.Bounds = append(m.Bounds, engine.Bound{Limit: name, N: n}) },
	}
}

// fewerCalls returns a change for each remaining call that bans it.
func (c *Case) fewerCalls() (out []Change) {
	left := c.World.System().Config().Menu.Calls
	for i, call := range left {
		if !slices.Contains(left[:i], call) {
			out = append(out, banChange(phrase("without", formatCall(call)), call.Line()))
		}
	}
	return out
}

// fewerNodes returns a change for each parameter that removes nodes when lowered by one.
func fewerNodes(sys *engine.System) (out []Change) {
	cfg := sys.Config()
	for _, p := range sys.Protocol().Params {
		n, err := strconv.Atoi(cfg.Word(p.Name))
		if err != nil || n <= max(p.Min, 1) {
			continue
		}
		words := fmt.Sprintf("%s=%d", p.Name, n-1)
		cfg, err := script.Changed(sys, words)
		if err != nil {
			continue
		}
		if less, err := engine.New(sys.Protocol(), cfg); err == nil && len(less.System().Nodes()) < len(sys.Nodes()) {
			out = append(out, Change{
				What:     phrase("with", prose.Count(n-1, p.SingularName(), p.Name)),
				Flags:    []Flag{{Name: "with", Value: words}},
				settings: words,
			})
		}
	}
	return out
}

// withoutTimers returns a change of settings under which, in addition, no timer fires.
func withoutTimers(ch Change) Change {
	ch.What = phrase("and-no-timers", ch.What)
	ch.Flags = []Flag{{Name: "with", Value: ch.settings + " fire=false"}}
	ch.editMenu = func(m *engine.Menu) { m.NoFire = true }
	return ch
}

// timerBans returns a change for each kind of timer that bans it from firing.
func timerBans(w *engine.World) (out []Change) {
	var names []string // roles may share a timer
	for _, r := range w.System().Protocol().Roles {
		for _, t := range r.Timers {
			lines := []string{"fire * " + t.Name}
			if name, perNode := strings.CutSuffix(t.Name, engine.AnyNode); perNode {
				lines = nil
				for _, n := range w.System().Nodes() {
					for _, armed := range w.Timers(n.ID) {
						if line := "fire * " + armed.Name; strings.HasPrefix(armed.Name, name) && !slices.Contains(lines, line) {
							lines = append(lines, line)
						}
					}
				}
			}
			if len(lines) > 0 && !slices.Contains(names, t.Name) {
				names = append(names, t.Name)
				out = append(out, banChange(phrase("silent", t.Name), lines...))
			}
		}
	}
	return out
}

// banChange returns a change, called what, that bans the choices in lines.
func banChange(what string, lines ...string) Change {
	ch := Change{What: what}
	var bans []engine.Ban
	for _, line := range lines {
		b, err := script.ParseBan(line)
		if err != nil {
			continue
		}
		bans = append(bans, b)
		ch.Flags = append(ch.Flags, Flag{Name: "never", Value: b.Line()})
	}
	ch.editMenu = func(m *engine.Menu) { m.Never = append(m.Never, bans...) }
	return ch
}

// fewerFaults returns a change for each fault budget that lowers it by one, or from unlimited to
// none.
func (c *Case) fewerFaults() (out []Change) {
	for _, f := range menuFaults {
		n := *f.n(&c.Menu) - 1
		if n < 0 && n != engine.Any-1 {
			continue
		}
		n = max(n, 0)
		out = append(out, Change{
			What:     phrase("with", formatBudget(n, f.word)),
			Flags:    []Flag{{Name: f.flag, Value: strconv.Itoa(n)}},
			editMenu: func(m *engine.Menu) { *f.n(m) = n },
		})
	}
	return out
}

// Say returns a table of the reduced queries that were decided; flags formats the flags of each. It
// returns nil if none was tried or a run was found.
func (s *Smaller) Say(about About, flags func([]Flag) string) (out []string) {
	if len(s.Tried) == 0 || s.Run != nil {
		return nil
	}
	if len(s.Decided) == 0 {
		return []string{phrase("nothing-smaller")}
	}
	wide := [2]int{}
	rows := make([][3]string, len(s.Decided))
	for i, o := range s.Decided {
		answer := map[bool]string{true: "YES", false: "No"}[o.Found() == (about.Node == "")]
		if c := o.Report.Course; c != nil {
			answer = map[bool]string{true: "Yes", false: "NO"}[c.Holds]
		}
		rows[i] = [3]string{answer + "  " + o.What, narrate.FormatCount(o.Report.States), flags(o.Flags)}
		wide[0], wide[1] = max(wide[0], len(rows[i][0])), max(wide[1], len(rows[i][1]))
	}
	out = append(out, phrase("decided-less"))
	for _, r := range rows {
		out = append(out, strings.TrimRight(fmt.Sprintf("  %-*s  %*s states  %s", wide[0], r[0], wide[1], r[1], r[2]), " "))
	}
	return out
}
