package maelstrom

import (
	"fmt"
	"hash/fnv"
	"slices"
	"strconv"
	"strings"

	"synod/engine"
)

// Place is a node in the tree of a program's input histories: the last input, the program's
// response to it, and a link to the earlier inputs. Sum hashes the node's ID and all inputs, and
// serves as the program's state.
type Place struct {
	Before *Place // nil before the first input
	// Input is Time, Crash, or lines for the program's standard input; see Begins.
	Input string
	Aside bool // a side query; the run continues from Before
	Sum   uint64
	Depth int
	Answer
}

// The inputs that are not lines.
const (
	Time        = "time"  // the program runs until it produces output or has no timer left
	Crash       = "crash" // the program is killed and loses its state
	beginPrefix = "begin\n"
)

// Begins reports whether the input starts a new process, and returns the input's lines.
func (p *Place) Begins() (lines []string, ok bool) {
	rest, ok := strings.CutPrefix(p.Input, beginPrefix)
	return strings.Split(rest, "\n"), ok
}

// Answer is a program's response to one input.
type Answer struct {
	Out       []string // lines of standard output, sorted, since the network is unordered anyway
	Log       []string // lines of standard error
	Ended     string   // why the program exited, or ""
	Waits     bool     // it has a timer pending
	Computing bool     // it was still running when its step was cut short, so more output may follow
	Clock     int64    // its clock, in milliseconds
	Otherwise string   // how its response differed when the inputs were replayed
}

// Programs supplies the responses of the nodes' programs.
type Programs interface {
	// Ask returns a program's response to the last input of to, or the reason why there is none. If
	// ahead is true the step is speculative, and only responses that are already known count.
	Ask(to *Place, ahead bool) (a Answer, why string)
	// Keep returns the lines that a file must store for a place and its side queries; see Memory.
	Keep(at *Place) []string
}

// afterInput returns the place after one more input.
func (p *Place) afterInput(input string) *Place {
	h := fnv.New64a()
	fmt.Fprintf(h, "%016x%s", p.Sum, input)
	return &Place{Before: p, Input: input, Sum: h.Sum64(), Depth: p.Depth + 1}
}

// initialPlace returns the place of a node that has had no input.
func initialPlace(id engine.NodeID) *Place { return &Place{Sum: (&Place{}).afterInput(string(id)).Sum} }

// Memory stores the responses of programs by place. Text serializes it, and NewMemory reads it
// back.
type Memory struct {
	answers map[uint64]Answer
	asides  map[uint64][]uint64
}

// NewMemory parses the lines that Text wrote. The error quotes the first invalid line.
func NewMemory(lines []string) (*Memory, error) {
	m := &Memory{map[uint64]Answer{}, map[uint64][]uint64{}}
	part := "" // text that continues in the next line
	for _, line := range lines {
		key, what, _ := strings.Cut(line, " ")
		sum, err := strconv.ParseUint(key, 16, 64)
		word, text, _ := strings.Cut(what, " ")
		a, known := m.answers[sum]
		if err != nil || len(key) != 16 || (!known && word != "at") {
			return nil, fmt.Errorf("'%.40s' is not a recorded response; expected lines as synod wrote them", line)
		}
		text = part + text
		switch word {
		case "at":
			m.parseAtLine(sum, &a, strings.Fields(text))
		case "more":
			part = text
			continue
		case "says":
			a.Out = append(a.Out, text)
		case "logs":
			a.Log = append(a.Log, text)
		case "ended":
			a.Ended = text
		case "otherwise":
			a.Otherwise = text
		default:
			return nil, fmt.Errorf("'%.40s' has '%.20s'; expected at, says, logs, ended or otherwise", line, word)
		}
		m.answers[sum], part = a, ""
	}
	return m, nil
}

// parseAtLine parses the words of a response's first line into a.
func (m *Memory) parseAtLine(sum uint64, a *Answer, words []string) {
	*a = Answer{} // a response may appear twice in a file
	for i, w := range words {
		n, err := strconv.ParseInt(w, 10, 64)
		switch {
		case i == 0 && err == nil:
			a.Clock = n
		case w == "waits":
			a.Waits = true
		case w == "computing":
			a.Computing = true
		default:
			if parent, err := strconv.ParseUint(w, 16, 64); err == nil {
				m.addAside(parent, sum)
			}
		}
	}
}

// addAside records that the place sum is a side query of the place parent.
func (m *Memory) addAside(parent, sum uint64) {
	if slices.Contains(m.asides[parent], sum) {
		return
	}
	m.asides[parent] = append(m.asides[parent], sum)
}

// Recall returns the response at a place, and false if none is stored.
func (m *Memory) Recall(at *Place) (Answer, bool) {
	a, known := m.answers[at.Sum]
	return a, known
}

// Learn stores the response at a place.
func (m *Memory) Learn(at *Place, a Answer) {
	m.answers[at.Sum] = a
	if at.Aside {
		m.addAside(at.Before.Sum, at.Sum)
	}
}

// maxLineText is the most bytes of text in one serialized line.
const maxLineText = 1500

// Text serializes the response at the place whose Sum is at, and those of its side queries. Each
// string is one response, in one or more lines.
func (m *Memory) Text(at uint64) []string { return m.serialize(at, "", map[uint64]bool{}) }

// serialize implements Text. parent is appended to the first line, and seen guards against cycles
// in damaged files.
func (m *Memory) serialize(sum uint64, parent string, seen map[uint64]bool) []string {
	a, known := m.answers[sum]
	if !known || seen[sum] {
		return nil
	}
	seen[sum] = true
	first := fmt.Sprintf("%016x at %d", sum, a.Clock)
	if a.Waits {
		first += " waits"
	}
	if a.Computing {
		first += " computing"
	}
	lines := []string{first + parent}
	add := func(word, text string) {
		for len(text) > maxLineText {
			n := len(strings.TrimRight(text[:maxLineText], " ")) // files do not preserve trailing spaces
			lines = append(lines, fmt.Sprintf("%016x more %s", sum, text[:n]))
			text = text[n:]
		}
		lines = append(lines, fmt.Sprintf("%016x %s %s", sum, word, text))
	}
	for _, l := range a.Out {
		add("says", l)
	}
	for _, l := range a.Log {
		add("logs", l)
	}
	if a.Ended != "" {
		add("ended", a.Ended)
	}
	if a.Otherwise != "" {
		add("otherwise", a.Otherwise)
	}
	all := []string{strings.Join(lines, "\n")}
	for _, aside := range m.asides[sum] {
		all = append(all, m.serialize(aside, fmt.Sprintf(" %016x", sum), seen)...)
	}
	return all
}

// recordedPrograms implements Programs from a recording alone.
type recordedPrograms struct{ *Memory }

// Unrecorded is the reason given for a step that needs a program that is not running.
const Unrecorded = "this was not recorded. To go on, give the program: synod own FILE -- YOUR COMMAND"

func (r recordedPrograms) Ask(to *Place, _ bool) (Answer, string) {
	a, known := r.Recall(to)
	if _, begins := to.Begins(); known || (begins && len(r.answers) == 0) { // lets the protocol be inspected without a program
		return a, ""
	}
	return a, Unrecorded
}

// Learn does nothing, so that the workers of a search can share the recording.
func (recordedPrograms) Learn(*Place, Answer) {}

func (r recordedPrograms) Keep(at *Place) []string { return r.Text(at.Sum) }
