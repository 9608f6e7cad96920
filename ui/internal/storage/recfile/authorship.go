package recfile

import (
	"slices"
	"strings"

	"synod/engine/script"
)

// A recording holds its scenario's narration and the user's notes in the same form. Once the scenario is reworded, their
// text no longer tells them apart, but their place still does.

// ListCertainNotes returns the narration that no wording of the recording's scenario can have had: that on branches which
// have left the script, and the paragraphs that edits have added. isScriptTimed is set if the scenario itself runs in
// simulated time.
func ListCertainNotes(recording *script.Script, isScriptTimed bool) (notes []script.Entry) {
	o := newOutline()
	departs, isByUser := map[*point]bool{}, map[*point]bool{}
	for _, e := range recording.Entries {
		inputs := o.inputs
		o.add(e)

		switch at := o.current().at; {
		case e.Kind == script.Choose:
			departs[at] = departs[at] || lastIndexOf(inputs, script.WhatIf) >= 0 || (IsTimed(e) && !isScriptTimed)
			isByUser[at] = isByUser[at] || isMarkedAsUsers(e) || slices.ContainsFunc(inputs, isMarkedAsUsers)
		case e.Kind == script.Comment && oldWhatIf.MatchString(e.Text): // Upgrade keeps it if the script's steps have changed
			departs[at] = true
		case e.Kind == script.Expect:
			// Upgrade takes a fault for the user's if today's wording lacks it. But only a script goes on to assert.
			for p := at; p != nil; p = p.parent {
				delete(isByUser, p)
			}
		}
	}

	for _, v := range o.visits { // a point's first visit follows its parent's
		departs[v.at] = departs[v.at] || departs[v.at.parent] || isByUser[v.at]
		for _, e := range v.entries {
			if !departs[v.at] {
				e.Text = e.Comment // see MarkAddedParagraphs
			}
			if e.Kind == script.Narrate && e.Text != "" {
				notes = append(notes, e)
			}
		}
	}
	return notes
}

func isMarkedAsUsers(e script.Entry) bool { return e.Author == script.You }

// MarkAddedParagraphs keeps in the Comment of an edited note, which is never printed, the paragraphs that edits have
// added. An edit repeats the whole text of its point, so the others may be the scenario's.
func MarkAddedParagraphs(note *script.Entry, replaced []*script.Entry) {
	added := strings.Split(note.Text, "\n")
	for _, old := range replaced {
		added = slices.DeleteFunc(added, func(paragraph string) bool {
			return old.Kind == script.Narrate && hasParagraph(old.Text, paragraph) && !hasParagraph(old.Comment, paragraph)
		})
	}
	note.Comment = strings.Join(added, "\n")
}

func hasAddedParagraphs(e script.Entry) bool { return e.Kind == script.Narrate && e.Comment != "" }

// WithOwnNotes returns a copy of s in which the paragraphs that isOwn accepts, and no others, count as added by edits.
// None does unless s has followed a built-in script, because then all are the user's.
func WithOwnNotes(s *script.Script, isOwn func(paragraph string) bool) *script.Script {
	marked := *s
	marked.Entries = slices.Clone(s.Entries)
	for i, e := range s.Entries {
		if e.Kind == script.Narrate {
			own := slices.DeleteFunc(strings.Split(e.Text, "\n"), func(p string) bool { return s.Head.From == "" || !isOwn(p) })
			marked.Entries[i].Comment = strings.Join(own, "\n")
		}
	}
	return &marked
}

// RepeatEdits returns entries with two edits after each note that has added paragraphs: one removes those, and one adds
// them again. The text stays the same, also for a reader that ignores edits, but ApplyEdits learns whose it is.
func RepeatEdits(entries []script.Entry) (repeated []script.Entry) {
	o := newOutline()
	for _, e := range entries {
		v := o.current()
		isFirstText := v == v.at.visits[0] && !slices.ContainsFunc(v.entries, followsNewNote) // or an edit would move it
		o.add(e)
		repeated = append(repeated, e)

		if hasAddedParagraphs(e) && isFirstText {
			others := slices.DeleteFunc(strings.Split(e.Text, "\n"), func(p string) bool { return hasParagraph(e.Comment, p) })
			repeated = append(repeated, formatTextEdit(v.at.id(), e.Kind, strings.Join(others, "\n")), formatTextEdit(v.at.id(), e.Kind, e.Text))
		}
	}
	return repeated
}

func hasParagraph(text, paragraph string) bool {
	return slices.Contains(strings.Split(text, "\n"), paragraph)
}
