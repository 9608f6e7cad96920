package clip

import (
	"slices"
	"strconv"
	"strings"

	"synod/engine/script"
	"synod/presets"
	"synod/ui/internal/feature/export/generated"
	"synod/ui/internal/feature/export/transcript"
	"synod/ui/internal/narrate"
	"synod/ui/internal/session/pace"
	"synod/ui/internal/session/rundoc"
	"synod/ui/internal/storage/link"
	"synod/ui/internal/storage/recfile"
)

// LinkFormat is the name and the file extension of the format that exports a run as a URL.
const LinkFormat = "link"

// LinkKind returns the kind of the files that hold nothing but a link: to the named scenario, or one whose run decodes.
func LinkKind(scenario string) *generated.Kind {
	return generated.Known("export", "link", func(text []byte) bool {
		words := strings.Fields(string(text))
		if len(words) != 1 {
			return false
		}

		_, fragment, _ := strings.Cut(words[0], "#")
		name, _, _ := strings.Cut(fragment, "@")
		_, err := link.Read(name)
		return err == nil || (name != "" && name == scenario)
	})
}

// Linked returns r with the branches of its link, and so with the same names for its points.
func Linked(r *transcript.PlayedRun) *transcript.PlayedRun {
	return r.Show(rundoc.View{Untrimmed: true, SkipFalseStarts: true}, rundoc.ScriptOptions{End: r.End})
}

// Link returns the URL fragment that carries the trimmed part of r, with the comparison in contents,
// and says what did not fit. The fragment names the step at which that part begins, because a page opens a link
// without one at its end.
func Link(r *transcript.PlayedRun, contents link.Contents) (fragment, omitted string, err error) {
	c, err := ofTour(r, rundoc.View{SkipFalseStarts: contents.Beside == ""}, rundoc.ScriptOptions{End: r.End}) // a comparison may name one
	if err != nil {
		return "", "", err
	}
	if contents.Second != nil {
		second, err := transcript.Play(contents.Second, presets.Protocols())
		if err != nil {
			return "", "", err
		}
		contents.Second = Publish(second).Script
	}

	const text = Notes | Chapters | Questions
	has := c.content(false)&^Branches | contentOfScript(c.Run.Script)&restOfScript

	// The page that opens the link has no scenarios to compare the text with, so the link says which notes are the user's.
	own := pace.OwnNotes(c.Run.Script)
	isOwn := func(paragraph string) bool { return own[narrate.Clean(paragraph)] }
	contents.Run = recfile.WithOwnNotes(c.Run.Script, isOwn)
	fragment, lost, err := encodeLink(contents, has)
	if err != nil || lost != 0 {
		contents.Run = recfile.WithOwnNotes(c.shorten(nil), isOwn)
		fragment, lost, err = encodeLink(contents, has)
	}
	if lost&text != 0 && len(own) > 0 && c.Run.Script.Head.From != "" { // the text matters more than its authors
		contents.Run = recfile.WithOwnNotes(contents.Run, func(string) bool { return false })
		fragment, lost, err = encodeLink(contents, has)
	}
	if err != nil {
		return "", "", err
	}
	var parts []string
	if isOfScenario := matchScenarioText(c.Run.Script); lost&text != 0 && isOfScenario != nil {
		contents.Run = recfile.WithOwnNotes(c.shorten(isOfScenario), isOwn)
		fragment, lost, err = encodeLink(contents, has&contentOfScript(contents.Run))
		parts = append(parts, "the link has no room for the scenario's own text")
	}
	if shown := lost &^ restOfScript; shown != 0 {
		parts = append(parts, "the link has no room for "+shown.String()+"; an html export has")
	}
	if lost&restOfScript != 0 {
		parts = append(parts, "the link has no room for the rest of the script, so its what-if cannot play on; share the file instead")
	}
	if hasOwnSpeakerNotes(r.Script) {
		parts = append(parts, "a link never has the speaker's notes")
	}
	if c.cutEndings != "" {
		parts = append(parts, c.cutEndings)
	}
	return fragment + "@" + strconv.Itoa(c.Stretch.First), strings.Join(parts, "; "), err
}

// shorten returns the clip's script with its steps in their shortest form, and without some text. omits may be nil.
func (c *Clip) shorten(omits func(script.Entry) bool) *script.Script {
	return c.Run.Doc.Tour(rundoc.View{}).Script(rundoc.ScriptOptions{End: c.Run.End, ShortSteps: true, Omits: omits})
}

// encodeLink returns a link, and the part of the content that a recipient will not find in it.
func encodeLink(c link.Contents, has Content) (fragment string, lost Content, err error) {
	fragment, err = c.Encode()
	if err != nil {
		return "", 0, err
	}
	carried, err := link.Read(fragment)
	if err != nil {
		return "", 0, err
	}
	return fragment, has &^ contentOfScript(carried), nil
}

func contentOfScript(s *script.Script) (has Content) {
	for i := range s.Entries {
		has |= contentOf(&s.Entries[i])
		if s.Entries[i].Kind == script.WhatIf {
			has |= restOfScript
		}
	}
	return has
}

// hasOwnSpeakerNotes reports whether a script has speaker's notes besides those of its built-in scenario.
func hasOwnSpeakerNotes(s *script.Script) bool {
	isOfScenario := matchScenarioText(s)
	return !s.BuiltIn && slices.ContainsFunc(s.Entries, func(e script.Entry) bool {
		return e.Kind == script.Note && (isOfScenario == nil || !isOfScenario(e))
	})
}

// matchScenarioText returns a function that reports whether a text comes from the built-in scenario that a recording
// started from. It returns nil if there is no such scenario.
func matchScenarioText(s *script.Script) func(script.Entry) bool {
	name, _, _ := strings.Cut(s.Head.From, " ")
	p, ok := presets.Find(name)
	if !ok {
		return nil
	}

	return func(e script.Entry) bool {
		return slices.ContainsFunc(p.Script.Entries, func(other script.Entry) bool { return other.Kind == e.Kind && other.Text == e.Text })
	}
}
