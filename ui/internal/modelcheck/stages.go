package modelcheck

import (
	"strconv"
	"strings"

	"synod/engine"
	"synod/engine/explore"
)

// DescribeInterim describes an interim result of a search that is still running.
func DescribeInterim(e explore.Early) string {
	if e.Found() {
		return phrase("early-yes", formatSteps(len(e.Report.Trace)))
	}
	if e.Part() {
		return phrase("early-part", withFaults(e.Menu), formatSteps(e.Report.Whole))
	}
	return phrase("early-no", strings.Join(append([]string{withFaults(e.Menu)}, formatLimits(e.Menu.Bounds)...), ", "))
}

// stageNotes comments on the quick preliminary searches: that one was overturned, that the run they
// found may not be the shortest, or what they decided although the full search was cut short.
func stageNotes(r *explore.Report, w *engine.World, a About) (out []string) {
	var no *explore.Early // the last stage that found nothing
	for i := range r.Early {
		if e := &r.Early[i]; !e.Found() && !e.Part() && len(addedBounds(e, w)) == 0 {
			no = e
		}
	}
	found := r.Broken != nil || r.Found
	switch {
	case r.Longer && r.Stop == 0:
		return []string{phrase("longer-staged")}
	case r.Longer && a.First != "":
		return []string{phrase("longer", r.Stopped) + " " + phrase("any-run", a.First)}
	case r.Longer:
		return []string{phrase("longer", r.Stopped)}
	case found && no != nil && withinBudget(no.Menu, r.Trace):
		return []string{phrase("overturned")}
	case found || r.Exhausted || r.Unjudged != "": // a smaller search would not help
		return nil
	}
	if no != nil && !a.Smaller { // otherwise the table of smaller models says more
		out = append(out, phrase("answered-less", withFaults(no.Menu)))
	}
	if less := suggestLowerBounds(w.System().Config(), r.Slow); len(less) > 0 && !a.Smaller {
		out = append(out, phrase("lower", strings.Join(less, ", or ")))
	}
	return out
}

// withinBudget reports whether the faults of a run fit the budgets of m.
func withinBudget(m engine.Menu, run []engine.Choice) bool {
	left := map[engine.Verb]int{
		engine.CrashHost:    m.Crashes,
		engine.DropMsg:      m.Drops,
		engine.DupMsg:       m.Dups,
		engine.CutLink:      m.Cuts,
		engine.AdvanceClock: m.Ticks,
	}
	for _, c := range run {
		verb := c.Verb
		switch verb {
		case engine.PartitionHosts:
			verb = engine.CutLink
		case engine.Wait:
			verb = engine.AdvanceClock
		}
		n, counted := left[verb]
		if n == 0 && counted {
			return false
		}
		if n > 0 {
			left[verb] = n - 1
		}
	}
	return true
}

// suggestLowerBounds lists the bounds that could be lowered to shrink a search. slow says that the
// search modelled cuts and losses as delay.
func suggestLowerBounds(cfg engine.Config, slow bool) (less []string) {
	if slow { // they cost nothing
		cfg.Menu.Cuts, cfg.Menu.Drops = 0, 0
	}
	for _, f := range faultBudgets(cfg.Menu, cfg.Network) {
		switch f.n {
		case 1:
			less = append(less, formatBudget(0, f.word))
		case engine.Any:
			less = append(less, phrase("limited-number", formatBudget(f.n, f.word)))
		default:
			less = append(less, phrase("fewer-than", formatBudget(f.n, f.word)))
		}
	}
	for _, b := range cfg.Menu.Bounds {
		if b.N > 1 {
			less = append(less, phrase("limit-below", b.Limit, strconv.Itoa(b.N)))
		}
	}
	return less
}
