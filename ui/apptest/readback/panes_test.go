package readback

import (
	"cmp"
	"image"
	"strings"

	"synod/engine"
)

// This file finds the history's table, and checks the sequence diagram and a node's details, all by their text alone.

// column is a ballot or a request in the history. In its cells, ■ marks the members of a quorum.
type column struct {
	title, head, foot string
	cells             map[string]string // by host
}

var quorumRail = strings.NewReplacer("┏━", " ■", "┣━", " ■", "┗━", " ■", "━━ ", " ■ ")

// table is where the history is: a row of titles, and below it rows that start with a host.
type table struct {
	titles                []placedText
	titleY, firstY, lastY int
	rows                  map[string]int
}

func (f *frame) findTable(pane image.Rectangle) table {
	const title = `(?:ballot )?BALLOT|c\d (?:put VALUE|get)`
	const folded = `(\d+ (\w+)? +)?` // "6 earlier"

	t := table{rows: map[string]int{}}
	for y := pane.Min.Y; y < pane.Max.Y && f.rows[y][pane.Min.X] != '╭'; y++ {
		line := string(f.rows[y][pane.Min.X:pane.Max.X])
		if t.titles == nil && has(line, `^ +`+folded+`(`+title+`)`) {
			t.titleY, t.titles = y, f.locateAll(title, y, pane.Min.X, pane.Max.X)
		}
		if t.titles != nil && has(line, `^ {1,2}(A\d|[A-F])[▼ ] `) {
			t.rows[findFirst(line, `NODE`)] = y
			t.firstY, t.lastY = cmp.Or(t.firstY, y), y
		}
	}
	return t
}

func (f *frame) readColumn(t table, title string, left, right int) column {
	const footRows = 2
	c := column{
		title: title,
		head:  f.textIn(image.Rect(left, t.titleY, right, t.firstY)),
		foot:  f.textIn(image.Rect(left, t.lastY+1, right, t.lastY+1+footRows)),
		cells: map[string]string{},
	}
	for name, y := range t.rows {
		row := []rune(quorumRail.Replace(string(f.rows[y])))
		c.cells[name] = strings.TrimSpace(string(row[left:right]))
	}
	return c
}

func (f *frame) checkHistory() {
	pane := f.findPane("History")
	t := f.findTable(pane)
	if len(t.rows) == 0 {
		return
	}

	for name, y := range t.rows {
		line := string(f.rows[y][pane.Min.X:pane.Max.X])
		f.check("history down", has(line, `^ +NODE▼`) != f.isUp(name), line)
	}

	const railWidth = 2 // a quorum's rail is left of the title
	for i, title := range t.titles {
		right := pane.Max.X
		if i+1 < len(t.titles) {
			right = t.titles[i+1].x - railWidth
		}

		c := f.readColumn(t, title.text, title.x-railWidth, right)
		if f.run.protocol == "paxos" {
			f.checkBallot(c)
		} else {
			f.checkRequest(c)
		}
	}
}

// checkSequence checks the numbered rows of the sequence diagram, if that shows every host.
func (f *frame) checkSequence() {
	if !has(f.text, `─ (> )?Sequence`) {
		return
	}

	pane, lifelines := f.findPane("Sequence"), map[string]int{}
	for y := pane.Min.Y; y < pane.Max.Y; y++ {
		line := string(f.rows[y][pane.Min.X:pane.Max.X])
		if len(lifelines) == 0 && has(line, `^( +NODE)+ *$`) {
			for _, name := range f.locateAll(`NODE`, y, pane.Min.X, pane.Max.X) {
				lifelines[name.text] = name.x + (len(name.text)-1)/2 - pane.Min.X // a name is centred
			}
		}

		step := number(findFirst(line, `^ {0,3}\d+ `))
		if step > 0 && step < len(f.steps) && len(lifelines) == len(f.System().Hosts()) {
			f.checkSequenceRow(line, step, lifelines)
		}
	}
}

// checkSequenceRow checks that a step's row shows who was down, joins the right lifelines, and has its message.
func (f *frame) checkSequenceRow(line string, step int, lifelines map[string]int) {
	row := []rune(line + " ")
	for name, x := range lifelines {
		if strings.ContainsRune("│╎▲▼", row[x]) {
			f.check("sequence down", strings.ContainsRune("│▲", row[x]) == f.line[step].State().Up(idOf(name)), name, line)
		}
	}

	m := f.steps[step].Taken
	if m == nil {
		return
	}
	around := func(id engine.NodeID) string {
		x := lifelines[f.nameOf(id)]
		return string(row[x-1 : x+2])
	}
	arrowhead := `▸[●✗]|[●✗]◂`
	if f.steps[step].Choice.Verb == engine.DropMsg {
		arrowhead = `⊘`
	}

	const refusal = `(<|promised|log term) (BALLOT|\d+)` // the receiver's numbers
	f.check("sequence arrow", has(around(m.From), `^.[├┤]`) && has(around(m.To), arrowhead), line, m.Line())
	f.checkWords("sequence", remove(line, refusal), f.newMessages(step, m))
}

// checkDetails checks the ballots and values in the pane that lists a node's fields.
func (f *frame) checkDetails() {
	const field = `(?m)^ (ballot|promised|accepted|KEY|log) +■ (.*?)( was .*)?$`
	fieldIDs := map[string]string{"ballot": "tried", "accepted": "voted"}

	for _, title := range matchAll(f.text, `╭─ (?:> )?(NODE) (\(dev\d\) )?· `) {
		node := title[1]
		f.checkEach("details", f.textIn(f.findPane(node+" ")), field, func(m []string) bool {
			actual := f.field(f.nameOf(idOf(node)), cmp.Or(fieldIDs[m[1]], m[1]))
			return isSubset(findAll(m[2], `BALLOT|VALUE`), findAll(actual, `BALLOT|VALUE`))
		})
	}
}
