package document

import (
	"bytes"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/text"
	"synod/engine/timeline"
	"synod/ui/internal/file/recfile"
)

var errLayout = errors.New("the edits do not fit between the lines of the file")

// file is the lines of a script, grouped by the points that they belong to.
type file struct {
	source   []byte
	head     script.Head
	header   []string // up to the first entry
	keys     []string // see formatKeys
	visits   []*visit
	at       map[*timeline.Point][]*visit
	timeline *timeline.Timeline

	spellsOut bool // see lines
}

// visit is the start of a script or one of its moves, with the entries up to the next move.
type visit struct {
	point  *timeline.Point
	move   block // without lines for the start, and for each step of an "all" or "until" but the last
	blocks []*block
	edited map[script.EntryKind][]string // the paragraphs that the note and the chapter title will have
}

// block is an entry, or one paragraph of narration, with its lines.
type block struct {
	script.Entry
	lines []string
}

func newBlock(e script.Entry) *block { return &block{e, strings.Split(e.String(), "\n")} }

// play returns the events of a whole script. It fails unless every step is taken.
func play(player *script.Player) (events []script.Event, err error) {
	player.Timeline().EnableEviction()
	for event, ok := player.Next(); ok; event, ok = player.Next() {
		if event.Entry.Moves() && (event.Err != nil || event.Skipped) {
			return nil, fmt.Errorf("line %d of the file cannot be played", event.Entry.Line)
		}
		events = append(events, event)
	}
	return events, nil
}

func parseFile(source []byte, start *engine.World) (*file, error) {
	s, truncated, err := recfile.Parse("", source)
	if err != nil {
		return nil, err
	}
	if truncated || s.Head.Continues != "" || (s.Head.Encoding > 0 && slices.ContainsFunc(s.Entries, recfile.IsEdit)) {
		return nil, errors.New("the file is the log of an automatic recording")
	}
	player := script.NewPlayer(s, start)
	events, err := play(player)
	if err != nil {
		return nil, err
	}
	decoded, _ := text.Read(source) // it has been parsed
	lines := strings.Split(strings.TrimSuffix(decoded, "\n"), "\n")
	firstLine := func(event int) int {
		if event == len(events) {
			return len(lines)
		}
		return events[event].Entry.Line - 1
	}
	f := &file{source: source, head: s.Head, header: slices.Clone(lines[:firstLine(0)]), timeline: player.Timeline()}
	f.at, f.keys = map[*timeline.Point][]*visit{}, formatKeys(&s.Head)
	f.addVisit(f.timeline.Start(), &block{})
	for i, event := range events {
		b := &block{*event.Entry, lines[firstLine(i):firstLine(i+1)]}
		if b.Moves() {
			f.addVisit(event.Point, b)
			continue
		}
		f.last().blocks = append(f.last().blocks, splitParagraphs(b)...)
	}
	if !slices.Equal(f.lines(), lines) { // then saving could lose a line
		return nil, errLayout
	}
	return f, nil
}

// splitParagraphs returns a block for each paragraph of narration, and any other block as it is.
func splitParagraphs(b *block) (blocks []*block) {
	if b.Kind != script.Narrate {
		return []*block{b}
	}
	rest := b.lines
	for paragraph := range strings.SplitSeq(b.Text, "\n") {
		end := len(rest)
		if i := slices.IndexFunc(rest[min(1, end):], isParagraphBreak); i >= 0 {
			end = i + 1
		}
		blocks = append(blocks, &block{script.Entry{Kind: script.Narrate, Text: paragraph}, rest[:end]})
		rest = rest[end:]
	}
	return blocks
}

func isNarration(line string) bool      { return strings.HasPrefix(strings.TrimSpace(line), ">") }
func isClaim(line string) bool          { return strings.HasPrefix(strings.TrimSpace(line), ":") }
func isParagraphBreak(line string) bool { return strings.TrimSpace(line) == ">" }

func (f *file) last() *visit { return f.visits[len(f.visits)-1] }

func (f *file) addVisit(point *timeline.Point, move *block) {
	v := &visit{point: point, move: *move, edited: map[script.EntryKind][]string{}}
	f.visits = append(f.visits, v)
	f.at[point] = append(f.at[point], v)
}

// lines returns the lines of the file.
//
// One line such as "deliver all" takes several steps, and only the last of them owns that line. If the user has
// added a note after an earlier one, the line is split: the steps up to the note get lines of their own, and
// "deliver all" follows the note to take the rest. With f.spellsOut, the rest get their own lines too, and
// "deliver all" becomes a comment above them all.
func (f *file) lines() []string {
	const notSplit = -1
	splitAt := notSplit   // the index in lines of the first step that has been split off
	var implicit []string // the steps that have had no line so far

	lines := slices.Clone(f.header)
	for i, v := range f.visits {
		isImplicit := i > 0 && len(v.move.lines) == 0 // visit 0 is the start, not a step
		hasNotes := len(v.blocks) > 0

		switch {
		case isImplicit && !hasNotes:
			implicit = append(implicit, v.move.String())
			continue

		case isImplicit:
			if splitAt == notSplit {
				splitAt = len(lines)
			}
			lines = slices.Concat(lines, implicit, []string{v.move.String()})

		case splitAt != notSplit && f.spellsOut:
			lines = slices.Insert(lines, splitAt, "# "+v.move.lines[0])
			lines = slices.Concat(lines, implicit, []string{v.move.String()}, v.move.lines[1:])
			splitAt = notSplit

		default:
			lines = append(lines, v.move.lines...)
			splitAt = notSplit
		}

		implicit = nil
		for _, b := range v.blocks {
			lines = append(lines, b.lines...)
		}
	}
	return lines
}

// sourceLine matches a line and its ending.
var sourceLine = regexp.MustCompile(`([^\r\n]*)(\r{0,2}\n|\r)`)

// encode returns the file with its byte order mark. Each old line keeps its ending, and new ones get the
// most common. UTF-16 becomes UTF-8.
func (f *file) encode() []byte {
	if isUTF16 := !utf8.Valid(f.source); isUTF16 { // such files come from Windows
		return []byte(strings.Join(f.lines(), "\r\n") + "\r\n")
	}

	const byteOrderMark = "\ufeff"
	var content bytes.Buffer
	source, hasMark := strings.CutPrefix(string(f.source), byteOrderMark)
	if hasMark {
		content.WriteString(byteOrderMark)
	}

	endings, usual := findLineEndings(source)
	unterminated := source[strings.LastIndexAny(source, "\r\n")+1:]
	lines := f.lines()
	for i, line := range lines {
		content.WriteString(line)
		switch own := endings[line]; {
		case i == len(lines)-1 && line != "" && line == unterminated:
			// The last line had no ending, and gets none.
		case len(own) > 0:
			content.WriteString(own[0])
			endings[line] = own[1:]
		default:
			content.WriteString(usual)
		}
	}
	return content.Bytes()
}

// findLineEndings returns, for each text, the endings of the lines with that text in order, and the most
// common ending of all.
func findLineEndings(source string) (endings map[string][]string, usual string) {
	endings = map[string][]string{}
	counts := map[string]int{}
	usual = "\n"

	for _, m := range sourceLine.FindAllStringSubmatch(source, -1) {
		line, ending := m[1], m[2]
		endings[line] = append(endings[line], ending)
		counts[ending]++
		if counts[ending] > counts[usual] {
			usual = ending
		}
	}
	return endings, usual
}

// outline lists what the lines of the file should mean, for comparison with what they are read as.
func (f *file) outline() (items []string) {
	items = slices.Clone(f.keys)
	for _, v := range f.visits {
		items = append(items, v.point.ID(), v.point.Choice.Line(), v.point.Name)
		items = append(items, v.paragraphs(script.Chapter)...)
		items = append(items, v.paragraphs(script.Narrate)...)
	}
	return items
}
