package story

import (
	"cmp"
	"slices"
	"strings"

	"synod/engine"
	"synod/internal/prose"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/fault"
	"synod/ui/internal/session/whatif"
)

// This file says what was done to the cluster of an ending.

// describeFaults returns the line about the faults in several lengths, longest first. It is nil if there are none.
func (e *ending) describeFaults() (forms []string) {
	cause, others := e.splitFaults(e.cause)
	start, label := "", prose.Plural(len(others), "Fault: ", "Faults: ")
	if cause != nil {
		start = "Cause: " + e.joinFaults(cause) + e.dateIfAlike(cause, others) + "."
		label = prose.Plural(len(others), "Other fault: ", "Other faults: ")
	}

	// The later faults give way, but the likely causes of a violation come last.
	const maxNamed = 40
	for named := slices.Clone(others); len(named) > 0; {
		if more := len(others) - len(named); more == 0 {
			forms = append(forms, joinSentences(start, label+e.joinFaults(named)+"."))
		} else if len(named) <= maxNamed {
			forms = append(forms, joinSentences(start, label+e.joinFaults(named)+"; "+narrate.FormatCount(more)+" more."))
		}

		last := len(named) - 1
		for last > 0 && named[last].BreaksModel() {
			last--
		}
		named = slices.Delete(named, last, last+1)
	}

	if cause != nil && others == nil {
		return []string{start}
	}
	return forms
}

// describeFaultsInWords is describeFaults without labels and in full. It completes "In ending 2, …".
func (e *ending) describeFaultsInWords() string {
	cause, others := e.splitFaults(e.cause)
	if cause == nil {
		return e.joinFaults(others) + "."
	}

	text := "the cause is that " + e.listFaults(cause, others) + "."
	if others != nil {
		text += " Also, " + e.joinFaults(others) + "."
	}
	return text
}

// listFaults is joinFaults for the middle of a sentence. It tells the faults apart from some others.
func (e *ending) listFaults(faults, others []whatif.Fault) string {
	return strings.ReplaceAll(e.joinFaults(faults), "; ", ", and ") + e.dateIfAlike(faults, others)
}

// splitFaults returns the faults with some indexes, and the others.
func (e *ending) splitFaults(indexes []int) (selected, others []whatif.Fault) {
	for i, f := range e.faults {
		if slices.Contains(indexes, i) {
			selected = append(selected, f)
		} else {
			others = append(others, f)
		}
	}
	return selected, others
}

// dateIfAlike returns the steps of some faults, such as " (step 4)", if one of them reads like another fault, or "".
func (e *ending) dateIfAlike(faults, others []whatif.Fault) string {
	word := func(f whatif.Fault) string { return e.joinFaults([]whatif.Fault{f}) }
	taken := prose.FormatEach(others, word)
	if !slices.ContainsFunc(faults, func(f whatif.Fault) bool { return slices.Contains(taken, word(f)) }) {
		return ""
	}
	steps := prose.FormatEach(faults, func(f whatif.Fault) string { return narrate.FormatCount(f.Before.Step + 1) })
	return prose.Plural(len(steps), " (step ", " (steps ") + prose.List(steps) + ")"
}

// joinFaults lists some faults. Successive crashes that end alike share a clause, and so do many drops.
func (e *ending) joinFaults(faults []whatif.Fault) string {
	const maxNamedDrops = 2
	rest := slices.DeleteFunc(slices.Clone(faults), func(f whatif.Fault) bool { return f.Choice.Verb == engine.DropMsg })
	var dropped []string
	if drops := len(faults) - len(rest); drops > maxNamedDrops {
		faults, dropped = rest, []string{narrate.FormatCount(drops) + " messages were dropped"}
	}

	var clauses, subjects []string
	lastPredicate := ""
	for _, f := range faults {
		subject, predicate := f.Clause(e.line)
		if f.Choice.Verb == engine.CrashHost && !f.BreaksModel() && predicate == lastPredicate && !slices.Contains(subjects, subject) {
			subjects = append(subjects, subject)
			clauses[len(clauses)-1] = prose.List(subjects) + " " + predicate
		} else {
			subjects, lastPredicate = []string{subject}, predicate
			clauses = append(clauses, subject+" "+predicate)
		}
	}
	return strings.Join(append(clauses, dropped...), "; ")
}

// nameFirstFault returns a noun such as "crash". The choice of a delay is a delivery, which has none.
func (e *ending) nameFirstFault() string {
	return cmp.Or(whatif.Noun(e.faults[0].Choice), fault.Delay.Noun)
}

// nameBaseline returns the start of a sentence about the run without the faults.
func (e *ending) nameBaseline() string {
	return prose.Plural(len(e.faults), "Without the "+e.nameFirstFault(), "Without any of the faults")
}
