package apptest

import (
	"cmp"
	"fmt"
	"hash/fnv"
	"maps"
	"regexp"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/presets"
	"synod/ui/internal/feature/export/transcript"
	"synod/ui/internal/session"
	"synod/ui/internal/session/rundoc"
)

// A stepPath identifies a step by those that lead to it, and never by its name. The path of an ancestor is a prefix.
type stepPath string

const pathLengthPerStep = 8

func (p stepPath) then(step *timeline.Point) stepPath {
	h := fnv.New32a()
	timing := step.Timing
	if !timing.Timed() {
		timing.Keyed = "" // it selects latencies, which the step lacks
	}
	fmt.Fprint(h, step.Choice.Line(), timing)
	return p + stepPath(fmt.Sprintf("%08x", h.Sum32()))
}

func pathOf(p *timeline.Point) (path stepPath) {
	for _, step := range p.Line()[1:] {
		path = path.then(step)
	}
	return path
}

func (p stepPath) leadsTo(other stepPath) bool { return strings.HasPrefix(string(other), string(p)) }
func (p stepPath) step() int                   { return len(p) / pathLengthPerStep }
func (p stepPath) upTo(step int) stepPath      { return p[:step*pathLengthPerStep] }
func (p stepPath) String() string              { return fmt.Sprint("step ", p.step()) }

// Each note and each question has a word of its own, so that it can be traced. So has the reason for a right answer.
var (
	notePattern = regexp.MustCompile(`note\d+x`)
	keyPattern  = regexp.MustCompile(`key\d+x`)
)

func listNotesIn(text string) []string {
	return appendIfNew(nil, notePattern.FindAllString(text, -1)...)
}

func appendIfNew[T comparable](list []T, items ...T) []T {
	for _, item := range items {
		if !slices.Contains(list, item) {
			list = append(list, item)
		}
	}
	return list
}

// A pathTrim is a trim whose last step is a path.
type pathTrim struct {
	begin, end int
	through    stepPath
}

func (t pathTrim) String() string {
	return fmt.Sprintf("%d..%d (%s)", t.begin, t.end, string(t.through))
}

// precedesEnd reports whether a step is not beyond the trim's end.
func (t pathTrim) precedesEnd(p stepPath) bool {
	return t.end == 0 || p == t.through || !t.through.leadsTo(p)
}

// shows reports whether a step is within the trim, or on an ending that forks from there.
func (t pathTrim) shows(p stepPath) bool {
	return t.through.upTo(t.begin).leadsTo(p) && t.precedesEnd(p)
}

// runContent is what the replay of a run has.
type runContent struct {
	steps     map[stepPath]string // the lines of the kept ones
	cut       map[stepPath]bool
	notes     map[string]stepPath
	cutNotes  map[string]stepPath
	noteOrder []string
	endings   []stepPath
	faults    map[stepPath][]string // the author's commands at each point
	trim      pathTrim
	doc       *rundoc.Doc
}

func readRunContent(file string) (*runContent, error) {
	s, err := session.ReadRecording(file)
	if err != nil {
		return nil, err
	}
	return playRunContent(s)
}

func playRunContent(s *script.Script) (*runContent, error) {
	played, err := transcript.Play(s, presets.Protocols())
	if err != nil {
		return nil, err
	}
	return contentOf(played.Doc), played.Err
}

func contentOf(d *rundoc.Doc) *runContent {
	c := &runContent{
		steps:    map[stepPath]string{},
		cut:      map[stepPath]bool{},
		notes:    map[string]stepPath{},
		cutNotes: map[string]stepPath{},
		faults:   map[stepPath][]string{},
		doc:      d,
	}
	for _, v := range d.Visits() {
		if d.IsCut(v.At) {
			c.cut[pathOf(v.At)] = true
			for _, word := range listNotesOf(v.Text()) {
				c.cutNotes[word] = pathOf(v.At)
			}
		}
	}

	tour := d.Tour(rundoc.View{Untrimmed: true})
	for _, stop := range tour.Stops {
		at := pathOf(stop.At)
		c.steps[at] = cmp.Or(stop.At.Choice.Line(), "start")
		c.addFaults(stop.Visit)
		for _, word := range listNotesOf(stop.Entries) {
			c.notes[word], c.noteOrder = at, appendIfNew(c.noteOrder, word)
		}
	}
	for _, end := range tour.Endings {
		c.endings = append(c.endings, pathOf(end))
	}

	if trim := d.Trim(); trim.Through != nil {
		c.trim = pathTrim{trim.Begin, trim.End, pathOf(trim.Through)}
	}
	return c
}

func listNotesOf(text []*script.Entry) (words []string) {
	for _, e := range text {
		words = append(words, listNotesIn(e.Text)...)
	}
	return words
}

func (c *runContent) addFaults(v *rundoc.Visit) {
	if !v.IsStep {
		return
	}

	fork := pathOf(v.At.Parent)
	for _, e := range v.Inputs {
		if e.Kind == script.Delay && e.Author == script.You {
			c.faults[fork] = append(c.faults[fork], fmt.Sprintf("delay %s>%s %s", e.Choice.From, e.Choice.To, e.Choice.Kind))
		}
	}
	if v.Author == script.You && v.At.Choice.Verb == engine.CrashHost {
		c.faults[fork] = append(c.faults[fork], v.At.Choice.Line())
	}
}

// describeDifference returns how the replay of another run differs, or "".
func (c *runContent) describeDifference(name string, other *runContent) string {
	for _, path := range slices.Sorted(maps.Keys(c.steps)) {
		if other.steps[path] == "" {
			return fmt.Sprintf("%s loses %s, %s", name, path, c.steps[path])
		}
	}
	for _, path := range slices.Sorted(maps.Keys(other.steps)) {
		if c.steps[path] == "" {
			return fmt.Sprintf("%s gains %s, %s", name, path, other.steps[path])
		}
	}

	switch {
	case !maps.Equal(c.notes, other.notes), !slices.Equal(c.noteOrder, other.noteOrder):
		return fmt.Sprintf("%s has the notes %v at %v, want %v at %v", name, other.noteOrder, other.notes, c.noteOrder, c.notes)
	case c.trim != other.trim:
		return fmt.Sprintf("%s has the trim %v, want %v", name, other.trim, c.trim)
	case !slices.Equal(c.endings, other.endings):
		return fmt.Sprintf("%s has the endings %v, want %v", name, other.endings, c.endings)
	}
	return ""
}

// A stepFate is what a saved file must do with a step.
type stepFate uint8

const (
	unknownStep  stepFate = iota // it was never on the screen
	unplayedStep                 // a built-in scenario has it, and a copy may leave it out
	keptStep
	cutStep
)

type stepFates map[stepPath]stepFate

// historyModel is what the user believes of the run.
type historyModel struct {
	fates   stepFates
	undoOf  map[stepPath]int // by cut step, the number of the undo that has cut it; 0 if it was removed
	undos   int
	notes   map[string]stepPath
	deleted map[string]bool
	trim    pathTrim
	lifts   []stepPath // the user's steps beyond the trim's end

	savedLifts int // how many of the lifts there were when the opened file was last saved

	opened  *runContent
	taken   map[stepPath]bool      // the steps that the user has added or redone in this sitting
	actedAt map[stepPath]stepFates // by point, the fates before the user's latest action there
	spared  map[stepPath]stepFates // by step of the file that the user has repeated, the fates before that
}

// begin starts a sitting with a run, so that one fault is counted once.
func (m *historyModel) begin(opened, current *runContent, isBuiltIn bool) {
	*m = historyModel{
		fates:   stepFates{},
		undoOf:  maps.Collect(maps.All(m.undoOf)),
		undos:   m.undos,
		notes:   maps.Clone(current.notes),
		deleted: map[string]bool{},
		trim:    current.trim,
		opened:  opened,
		taken:   map[stepPath]bool{},
		actedAt: map[stepPath]stepFates{},
		spared:  map[stepPath]stepFates{},
	}

	maps.Copy(m.notes, current.cutNotes)
	for path := range current.steps {
		m.fates[path] = keptStep
		if isBuiltIn && opened.steps[path] != "" {
			m.fates[path] = unplayedStep
		}
	}
	for path := range current.cut {
		m.fates[path] = cutStep
	}
}

// take notes that the user has taken a step that was not kept. Taking an undone step again restores the later ones too, but
// a wait may precede another fault.
func (m *historyModel) take(path stepPath, isWait, liftsTrim bool) {
	m.taken[path] = true
	if undo := m.undoOf[path]; m.fates[path] == cutStep && undo > 0 && !isWait {
		for later, fate := range m.fates {
			if fate == cutStep && path.leadsTo(later) && m.undoOf[later] == undo {
				m.fates[later] = keptStep
			}
		}
	}

	m.fates[path] = keptStep
	if liftsTrim && !m.trim.precedesEnd(path) {
		m.lifts = append(m.lifts, path)
	}
}

// undo notes that the user has undone a step. If they had only repeated it, what was kept then stays.
func (m *historyModel) undo(first stepPath) {
	m.undos++
	for path, fate := range m.fates {
		if first.leadsTo(path) && fate == keptStep && m.spared[first][path] != keptStep {
			m.fates[path], m.undoOf[path] = cutStep, m.undos
		}
	}
	delete(m.spared, first)
}

func (m *historyModel) remove(first stepPath) {
	for path := range m.fates {
		if first.leadsTo(path) {
			m.fates[path], m.undoOf[path] = cutStep, 0
		}
	}
}

// restore notes that the user has restored the steps that lead to one.
func (m *historyModel) restore(last stepPath) {
	for step := range last.step() + 1 {
		m.fates[last.upTo(step)] = keptStep
	}
}

// trimInForce returns the trim that a file must have.
func (m *historyModel) trimInForce() pathTrim {
	switch {
	case m.isTrimResting():
		return pathTrim{}
	case slices.ContainsFunc(m.lifts, func(p stepPath) bool { return m.fates[p] == keptStep }):
		return pathTrim{m.trim.begin, 0, m.trim.through.upTo(m.trim.begin)}
	}
	return m.trim
}

// isLiftSaved reports whether the opened file has been saved without the trim's end, because of a step that is still kept.
func (m *historyModel) isLiftSaved() bool {
	return slices.ContainsFunc(m.lifts[:m.savedLifts], func(p stepPath) bool { return m.fates[p] == keptStep })
}

func (m *historyModel) isTrimResting() bool { return m.fates[m.trim.through] == cutStep }

// listNotes returns the notes and questions that are neither deleted nor on a cut step.
func (m *historyModel) listNotes() []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(m.notes)), func(word string) bool {
		return m.deleted[word] || m.fates[m.notes[word]] == cutStep
	})
}

// findLoss returns what a file lacks, or "". If onlyOwn is set, it need not have what the opened file has.
func (m *historyModel) findLoss(c *runContent, onlyOwn bool) string {
	for _, word := range m.listNotes() {
		at, isSaved := c.notes[word]
		_, wasOpened := m.opened.notes[word]
		if (!isSaved || at != m.notes[word]) && !(onlyOwn && wasOpened) {
			return fmt.Sprintf("it loses %s at %s", word, m.notes[word])
		}
	}
	for _, path := range slices.Sorted(maps.Keys(m.fates)) {
		if m.fates[path] == keptStep && c.steps[path] == "" && !(onlyOwn && m.opened.steps[path] != "") {
			return fmt.Sprintf("it loses %s", path)
		}
	}
	return ""
}

// findRevival returns what a file has although the user has undone, removed or deleted it, or "".
func (m *historyModel) findRevival(c *runContent) string {
	if i := slices.IndexFunc(c.noteOrder, func(word string) bool { return m.deleted[word] }); i >= 0 {
		return "it brings back " + c.noteOrder[i]
	}
	return m.findStep(c, cutStep, "it brings back")
}

// findStep describes the first step of a file that has a fate, or returns "".
func (m *historyModel) findStep(c *runContent, fate stepFate, verb string) string {
	for _, path := range slices.Sorted(maps.Keys(c.steps)) {
		if m.fates[path] == fate {
			return fmt.Sprintf("%s %s, %s", verb, path, c.steps[path])
		}
	}
	return ""
}
