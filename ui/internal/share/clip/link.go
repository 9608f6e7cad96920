package clip

import (
	"slices"
	"strconv"
	"strings"

	"synod/engine/script"
	"synod/presets"
	"synod/ui/internal/file/recfile"
	"synod/ui/link"
	"synod/ui/made"
	"synod/ui/plain"
)

// LinkFormat is the name and the file extension of the format that exports a run as a URL.
const LinkFormat = "link"

// LinkKind returns the kind of the files that hold a link to a run, or to the named scenario.
func LinkKind(scenario string) *made.Kind {
	return made.Known("export", "link", func(text []byte) bool {
		_, fragment, ok := strings.Cut(string(text), "#")
		return ok && strings.Count(string(text), "\n") == 1 && (link.Is(fragment) || strings.TrimSpace(fragment) == scenario)
	})
}

// Link returns the URL fragment that carries the trimmed part of r, with the comparison in contents,
// and says what did not fit. A recording with text opens where it begins.
func Link(r *plain.Run, contents link.Contents) (fragment, omitted string, err error) {
	c, err := Of(r)
	if err != nil {
		return "", "", err
	}
	const text = Notes | Chapters | Questions
	has := c.content(false) &^ Branches
	contents.Run = c.Run.Script
	fragment, lost, err := encodeLink(contents, has)
	if err != nil || lost != 0 {
		contents.Run = recfile.WithShortSteps(c.Run.Script.Head, c.Run.Events)
		fragment, lost, err = encodeLink(contents, has)
	}
	if err != nil {
		return "", "", err
	}
	var parts []string
	if own := withoutScenarioText(contents.Run); lost&text != 0 && own != nil {
		contents.Run = own
		fragment, lost, err = encodeLink(contents, has&contentOfScript(own))
		parts = append(parts, "the link has no room for the scenario's own text")
	}
	if lost != 0 {
		parts = append(parts, "the link has no room for "+lost.String()+"; an html export has")
	}
	if c.cutBranches {
		parts = append(parts, msgCutBranches)
	}
	if h := &c.Run.Script.Head; h.Encoding > 0 && (has&^lost&text != 0 || h.Begin > 0) {
		fragment += "@" + strconv.Itoa(c.Stretch.First)
	}
	return fragment, strings.Join(parts, "; "), err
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
	}
	return has
}

// withoutScenarioText returns a recording without the text of the built-in scenario that it started
// from, or nil if there is no such scenario.
func withoutScenarioText(s *script.Script) *script.Script {
	name, _, _ := strings.Cut(s.Head.From, " ")
	p, ok := presets.Find(name)
	if !ok {
		return nil
	}
	own := *s
	own.Entries = slices.DeleteFunc(slices.Clone(s.Entries), func(e script.Entry) bool {
		isSame := func(other script.Entry) bool { return other.Kind == e.Kind && other.Text == e.Text }
		return contentOf(&e)&^Timing != 0 && slices.ContainsFunc(p.Script.Entries, isSame)
	})
	return &own
}

// HasEdits reports whether a snapshot of a run has another trim or header, or other notes or chapters, than the
// script that it follows. Those of a lesson cannot be edited.
func HasEdits(snapshot, source *script.Script) bool {
	texts := func(s *script.Script) (all []string) {
		for i := range s.Entries {
			if contentOf(&s.Entries[i])&(Notes|Chapters) != 0 {
				all = append(all, s.Entries[i].Text)
			}
		}
		return all
	}
	a, b := &snapshot.Head, &source.Head
	return b.Lesson.ID == "" && b.Lesson.Goal == "" && (a.Begin != b.Begin || a.End != b.End || recfile.HeaderEdits(a, b) != nil || !slices.Equal(texts(snapshot), texts(source)))
}
