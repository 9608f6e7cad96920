package recfile

import (
	"slices"

	"synod/engine/script"
)

// Adapt returns changed, which is original under other settings, as a script that plays to its end. That is changed
// itself if nothing in it fails, it ends alike and no rule is back on. variants has the translation of each branch, which
// begins by naming the change, and ends with narration if it ends differently. The author's lines stay for as long as
// they hold and the translation takes the same steps.
func Adapt(original, changed *script.Script, variants []*script.Script, protocols script.Registry) *script.Script {
	events, branch, fails := playToFailure(changed, protocols)
	if branch >= len(variants) {
		return changed
	}
	translated := variants[branch].Entries[1:]
	endsDifferently := len(translated) > 0 && translated[len(translated)-1].Kind == script.Narrate
	if !fails && !endsDifferently {
		warned := *changed
		warned.Entries = slices.Concat(variants[0].Entries[:1], changed.Entries)
		if warnOfRuleBackOn(original, &warned) {
			return &warned
		}
		return changed
	}

	var line []script.Entry // the steps that lead to the end of the adapted script
	kept := 0
	for i, event := range events {
		var steps []script.Entry
		for _, p := range event.Point.Line()[1 : event.Point.Step+1] {
			steps = append(steps, script.Entry{Choice: p.Choice})
		}
		shared, _ := CutCommonSteps(variants[branch].Entries, steps)
		if event.Entry.Kind == script.Back || (event.Entry.Moves() && shared == len(steps)) {
			line, kept = steps, i+1
		}
	}

	adapted := *changed
	adapted.Head.Lesson, adapted.Head.Figure = script.Lesson{}, ""
	adapted.Entries = []script.Entry{variants[0].Entries[0]}
	for _, event := range events[:kept] {
		adapted.Entries = append(adapted.Entries, *event.Entry)
	}

	warnOfRuleBackOn(original, &adapted)

	isMarkTaken := func(e script.Entry) bool {
		return e.Kind == script.Mark &&
			slices.ContainsFunc(OfKind(adapted.Entries, script.Mark), func(m script.Entry) bool { return m.Text == e.Text })
	}
	for _, v := range variants[branch:] {
		shared, rest := CutCommonSteps(v.Entries[1:], line)
		if shared < len(line) {
			adapted.Entries = append(adapted.Entries, script.Entry{Kind: script.Back, N: len(line) - shared})
		}
		adapted.Entries = append(adapted.Entries, slices.DeleteFunc(slices.Clone(rest), isMarkTaken)...)
		line = OfKind(v.Entries, script.Choose)
	}
	return &adapted
}

// warnOfRuleBackOn adds a warning to the opening of a scenario that has kept narration, if the original lacked one of its
// rules. It reports whether it did.
func warnOfRuleBackOn(original, adapted *script.Script) bool {
	isDue := slices.ContainsFunc(original.Head.Config.Off, adapted.Head.Config.On) && len(OfKind(adapted.Entries, script.Narrate)) > 1
	if isDue {
		adapted.Entries[0].Text += " The scenario's notes still describe the run with the rule off."
	}
	return isDue
}

// playToFailure returns the events of a script before the first that fails, and the number of jumps among them.
func playToFailure(s *script.Script, protocols script.Registry) (events []script.Event, jumps int, fails bool) {
	start, err := s.World(protocols)
	if err != nil {
		return nil, 0, false
	}

	player := script.NewPlayer(s, start)
	event, more := player.Next()
	for ; more && event.Err == nil; event, more = player.Next() {
		events = append(events, event)
		if event.Entry.Kind == script.Back {
			jumps++
		}
	}
	return events, jumps, more
}

// CutCommonSteps returns the number of steps with which entries and other begin alike, and the entries after those.
func CutCommonSteps(entries, other []script.Entry) (n int, rest []script.Entry) {
	rest = entries
	for _, step := range OfKind(other, script.Choose) {
		i := slices.IndexFunc(rest, func(e script.Entry) bool { return e.Kind == script.Choose })
		if i < 0 || rest[i].Choice != step.Choice {
			break
		}
		n, rest = n+1, rest[i+1:]
	}
	return n, rest
}
