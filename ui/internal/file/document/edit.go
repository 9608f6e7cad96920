package document

import (
	"errors"
	"slices"
	"strings"

	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/file/recfile"
)

var errLayout = errors.New("the edits do not fit the layout of the file")

// editLines returns a file with the edits of a snapshot, and reports whether that has steps which the
// file lacks. It reads the result back, and fails if anything is still different.
func editLines(path string, file []byte, snapshot *script.Script) (edited []byte, hasNewSteps bool, err error) {
	want, err := play(snapshot)
	if err != nil {
		return nil, false, err
	}
	m, err := newMerger(path, file, want)
	if err != nil {
		return nil, false, err
	}
	m.merge()
	hasNewSteps = len(m.wanted) < len(want.at)
	if m.isUnchanged() {
		return file, hasNewSteps, nil
	}
	edited = m.result()
	check, err := newMerger(path, edited, want)
	if err != nil {
		return nil, hasNewSteps, errLayout
	}
	check.merge()
	if !check.isUnchanged() || len(check.wanted) != len(m.wanted) {
		return nil, hasNewSteps, errLayout
	}
	return edited, hasNewSteps, nil
}

// merger edits the lines of a file until it has the text of a snapshot.
type merger struct {
	*lineEditor
	have, want *played
	wanted     map[*timeline.Point]*timeline.Point // from the file's points to the snapshot's
	between    map[*visit][]string                 // the new lines after each step of an "all" or "until" but its last
}

func newMerger(path string, file []byte, want *played) (*merger, error) {
	s, err := script.Parse(path, file)
	if err != nil {
		return nil, err
	}
	recfile.EndAt(s, "")
	m := &merger{want: want, between: map[*visit][]string{}}
	if m.have, err = play(s); err != nil {
		return nil, err
	}
	if m.lineEditor, err = newLineEditor(file); err != nil {
		return nil, err
	}
	m.wanted = m.have.matchPoints(want)
	switch {
	case len(m.wanted) < len(m.have.at):
		return nil, ErrOtherRun
	case m.headerEnd() < 0:
		return nil, errLayout
	}
	return m, nil
}

func (m *merger) merge() {
	for _, v := range m.have.visits {
		if m.have.at[v.point][0] == v {
			m.mergePoint(v)
		}
	}
	m.spellOutSteps()
	m.mergeHeader()
}

// mergeHeader edits the header, and makes the file end on the branch of the trim. A trim on a new
// branch is left to the copy.
func (m *merger) mergeHeader() {
	head := *m.want.head
	end := m.want.end()
	trimmed := end.Up(max(0, end.Step-max(head.Begin, head.End)))
	own := m.want.matchPoints(m.have)[trimmed]
	switch {
	case own == nil:
		head.Begin, head.End = m.have.head.Begin, m.have.head.End
	case !own.On(m.have.end().Line()):
		at := len(m.original)
		if endMark := script.End(); m.original[at-1] == endMark.String() {
			at--
		}
		m.insert(at, "back "+own.Branch.Tip().ID())
	}
	m.editHeader(m.have.head, &head)
}

// mergePoint edits the mark, the chapter titles and the narration at the point of a first visit.
func (m *merger) mergePoint(first *visit) {
	point := m.wanted[first.point]
	if point.Name != "" && first.point.Name == "" {
		m.insertAfterMove(first, "mark "+point.Name)
	}
	have, want := m.have.annotatedVisits(first.point), m.want.annotatedVisits(point)
	if len(have) == 0 {
		have = []*visit{first}
	}
	for i, v := range have {
		wanted := &visit{}
		if i < len(want) {
			wanted = want[i]
		}
		m.mergeChapters(v, wanted.paragraphs(script.Chapter))
		m.mergeNarration(v, wanted.paragraphs(script.Narrate))
	}
}

func (m *merger) mergeChapters(v *visit, titles []string) {
	if slices.Equal(v.paragraphs(script.Chapter), titles) {
		return
	}
	var lines []string
	for _, title := range titles {
		lines = append(lines, "== "+title)
	}
	old := v.entriesOf(script.Chapter)
	if old == nil {
		m.insertAfterMove(v, lines...)
	}
	for _, e := range old {
		m.replace(e.Line-1, lines...)
		lines = nil
	}
}

// paragraph is the lines of one paragraph of narration.
type paragraph struct {
	text   []int // the indexes of those that start with >
	claims []int
	end    int // the index after its last line
}

// findParagraphs returns those of the narration that starts at line i.
func (m *merger) findParagraphs(i int) (all []*paragraph) {
	isOpen := false
	for ; i < len(m.original); i++ {
		switch line := strings.TrimSpace(m.original[i]); {
		case line == ">":
			isOpen = false
			continue
		case strings.HasPrefix(line, ">"):
			if !isOpen {
				all, isOpen = append(all, &paragraph{}), true
			}
			all[len(all)-1].text = append(all[len(all)-1].text, i)
		case strings.HasPrefix(line, ":") && all != nil:
			all[len(all)-1].claims = append(all[len(all)-1].claims, i)
		default:
			return all
		}
		all[len(all)-1].end = i + 1
	}
	return all
}

// mergeNarration rewrites the paragraphs that differ. Their claims stay; those of a deleted paragraph
// become comments.
func (m *merger) mergeNarration(v *visit, want []string) {
	have := v.paragraphs(script.Narrate)
	var old []*paragraph
	for _, e := range v.entriesOf(script.Narrate) {
		old = append(old, m.findParagraphs(e.Line-1)...)
	}
	if slices.Equal(have, want) {
		return
	}
	if len(have) == 0 || len(old) != len(have) { // in the second case, reading the result back fails
		m.insertNarration(v, formatNarration(want...))
		return
	}
	for len(have) > 1 && len(want) > 0 && have[len(have)-1] == want[len(want)-1] {
		have, want = have[:len(have)-1], want[:len(want)-1]
	}
	first := 0
	for first < min(len(have), len(want)) && have[first] == want[first] {
		first++
	}
	for i := first; i < len(have); i++ {
		if i >= len(want) {
			m.deleteParagraph(old[i])
			continue
		}
		for _, line := range old[i].text {
			m.replace(line)
		}
		m.replace(old[i].text[0], formatNarration(want[i])...)
	}
	if len(want) > len(have) {
		m.insert(old[len(have)-1].end, append([]string{">"}, formatNarration(want[len(have):]...)...)...)
	}
}

func (m *merger) deleteParagraph(p *paragraph) {
	for _, i := range p.text {
		m.replace(i)
	}
	for _, i := range p.claims {
		m.replace(i, "# "+m.original[i])
	}
	for _, i := range []int{p.text[0] - 1, p.end} { // one of the lines that set it apart
		if _, isGone := m.replaced[i]; !isGone && i < len(m.original) && strings.TrimSpace(m.original[i]) == ">" {
			m.replace(i)
			return
		}
	}
}

func formatNarration(paragraphs ...string) []string {
	e := script.Entry{Kind: script.Narrate, Text: strings.Join(paragraphs, "\n")}
	return strings.Split(e.String(), "\n")
}

// insertNarration adds the first narration of a visit: below its chapter title, unless a question comes
// before that.
func (m *merger) insertNarration(v *visit, lines []string) {
	i := slices.IndexFunc(v.entries, func(e *script.Entry) bool {
		return e.Kind == script.Chapter || e.Kind == script.Ask || e.Kind == script.Try
	})
	if i >= 0 && v.entries[i].Kind == script.Chapter {
		m.insert(v.entries[i].Line, lines...)
		return
	}
	m.insertAfterMove(v, lines...)
}

// insertAfterMove adds lines below a visit's move and the evidence for it.
func (m *merger) insertAfterMove(v *visit, lines ...string) {
	switch i := slices.Index(m.have.visits, v); {
	case v.move == nil:
		m.insert(m.headerEnd()+1, lines...)
	case i+1 < len(m.have.visits) && m.have.visits[i+1].move.Line == v.move.Line:
		m.between[v] = append(m.between[v], lines...)
	case len(v.entries) > 0 && v.entries[0].Kind == script.Evidence:
		m.insert(v.entries[0].Line, lines...)
	default:
		m.insert(v.move.Line, lines...)
	}
}

// spellOutSteps replaces each "all" or "until" that gets text between its steps by those steps. The line
// itself stays as a comment.
func (m *merger) spellOutSteps() {
	for annotated := range m.between {
		i := annotated.move.Line - 1
		lines := []string{"# " + strings.TrimSpace(m.original[i])}
		for _, v := range m.have.visits[1:] {
			if v.move.Line == annotated.move.Line {
				lines = append(append(lines, v.move.String()), m.between[v]...)
			}
		}
		m.replace(i, lines...)
	}
}
