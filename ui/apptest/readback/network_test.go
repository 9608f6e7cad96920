package readback

import (
	"cmp"
	"image"
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/ui/internal/picture/network"
)

// This file checks what the network has in every protocol: labels, the edges of cards, and clients.

// region is a card, or one row of a label or a link.
type region struct {
	network.Target
	image.Rectangle
}

// findStrips returns the runs of cells in one row that a click would take for the same part of the network.
func (f *frame) findStrips() (strips []region) {
	screen := f.run.model.Canvas()
	for y, row := range f.rows {
		for x := range row {
			target, isNetwork := screen.TargetAt(x, y).(network.Target)
			if isNetwork && x > 0 && screen.TargetAt(x-1, y) == target {
				strips[len(strips)-1].Max.X++
			} else if isNetwork {
				strips = append(strips, region{target, image.Rect(x, y, x+1, y+1)})
			}
		}
	}
	return strips
}

// findRegions joins the strips of each card, and returns the other strips as labels.
func (f *frame) findRegions() (cards, labels []region) {
	for _, strip := range f.findStrips() {
		if strip.Host == "" || strip.Peer != "" {
			labels = append(labels, strip)
			continue
		}

		text := f.textIn(strip.Rectangle)
		above := slices.IndexFunc(cards, func(c region) bool { return c.Target == strip.Target && c.Overlaps(strip.Sub(image.Pt(0, 1))) })
		if above < 0 && findFirst(text, `NODE`) != f.nameOf(engine.NodeID(strip.Host)) { // a label has split the card's first row
			if last := len(cards) - 1; last >= 0 && cards[last].Target == strip.Target && cards[last].Min.Y == strip.Min.Y {
				above = last
			}
		}

		startsRole := strings.Contains(text, " as ") // "A as coordinator" may touch A's own card
		isNameOnRing := strip.Dx() <= len(" A ")
		if above >= 0 && !startsRole {
			cards[above].Rectangle = cards[above].Union(strip.Rectangle)
		} else if !isNameOnRing && has(text, `\S`) {
			cards = append(cards, strip)
		}
	}
	return cards, labels
}

func (f *frame) checkNetwork() {
	cards, labels := f.findRegions()
	for _, label := range labels {
		if !has(f.textIn(label.Rectangle), `[a-zA-Z]{2}`) {
			continue
		}
		if label.Peer != "" || label.Choice.To != "" {
			f.checkLabel(label, cards)
		}
		copy(f.rows[label.Min.Y][label.Min.X:], []rune(strings.Repeat("─", label.Dx()))) // it may lie on a card
	}

	for _, card := range cards {
		f.checkCard(card)
	}
}

func (f *frame) checkCard(card region) {
	name, text := f.nameOf(engine.NodeID(card.Host)), f.textIn(card.Rectangle)
	f.check("card name", findFirst(text, `NODE`) == name, text)
	f.check("card down", has(text, `╳|╌╮|as \w+ ╌|✗ down|✗NODE`) != f.isUp(name), text)

	hasCutLink := slices.ContainsFunc(f.Cuts(), func(cut [2]engine.HostID) bool { return cut[0] == card.Host })
	f.checkIf("card cut off", text, `✂`, hasCutLink)
	f.checkEach("card comparison", text, `(BALLOT) ([<>]) (BALLOT)`, func(m []string) bool {
		order := cmp.Or(cmp.Compare(number(m[1]), number(m[3])), cmp.Compare(m[1], m[3])) // by round, then by proposer
		return order == map[string]int{"<": -1, ">": 1}[m[2]]
	})

	switch {
	case isClient(name):
		f.checkClient(name, text)
	case f.run.isLogSystem():
		f.checkSystemCard(name, text, card.Rectangle)
	case f.run.protocol == "paxos":
		f.checkPaxosCard(name, text)
	case f.run.protocol == "quorum":
		f.checkStoreCard(name, text)
		f.checkHighlights(name, card.Rectangle)
	default:
		f.checkServer(name, text)
		f.checkLog(name, card.Rectangle)
	}
}

// checkLabel checks a label against the messages of its link. That of a message in flight has a choice as its target.
// That of a message that has just arrived or been lost has the link.
func (f *frame) checkLabel(label region, cards []region) {
	const arrival = `[◂▸][^⊘]*─|─[^⊘]*[◂▸]` // on the same link as a lost message

	switch text := f.textIn(label.Rectangle); {
	case label.Peer == "":
		f.checkLabelText(label, cards, text, f.inFlight)
	case !has(text, `⊘`):
		f.checkLabelText(label, cards, text, f.arrived)
	default:
		f.checkLabelText(label, cards, remove(text, arrival), f.dropped)
		for _, part := range findAll(text, arrival) {
			f.checkLabelText(label, cards, part, f.arrived)
		}
	}
}

// checkLabelText checks the text of one message in a label against those candidates that are on the label's link.
func (f *frame) checkLabelText(label region, cards []region, text string, candidates messages) {
	from := f.nameOf(cmp.Or(label.Choice.From, engine.NodeID(label.Host)))
	to := f.nameOf(cmp.Or(label.Choice.To, engine.NodeID(label.Peer)))

	f.checkWords("label", text, candidates.from(from).to(to))
	if f.run.protocol == "quorum" && !has(text, `siblings|\+\d|…`) {
		isWhole := func(m message) bool { return has(m.Text, `VALUE`) && isSubset(valuesIn(m.Text), valuesIn(text)) }
		f.checkIf("label all siblings", text, `VALUE`, slices.ContainsFunc(candidates.from(from).to(to), isWhole))
	}
	if f.run.protocol == "quorum" {
		f.checkLabelSiblings(text, candidates.from(from).to(to))
	}
	f.checkEach("label sender", text, `(NODE)'s`, func(m []string) bool { return m[1] == from })
	f.checkEach("label receiver", text, `to((?:,? NODE)+)`, func(m []string) bool { return strings.Contains(m[1], to) })
	f.checkIf("label cut", text, `✂`, f.isCut(from, to))

	namesBothEnds := has(text, `NODE's .* to NODE`) // then it is not on its own link
	if has(text, `[◀◂]`) && !namesBothEnds {
		f.checkEnds(label, cards, to, from)
	} else if has(text, `[▶▸]`) && !namesBothEnds {
		f.checkEnds(label, cards, from, to)
	}
}

// checkEnds checks the cards that a label's line runs straight into, on its left and on its right.
func (f *frame) checkEnds(label region, cards []region, left, right string) {
	y, text := label.Min.Y, f.textIn(label.Rectangle)
	for _, card := range cards {
		if y < card.Min.Y || y >= card.Max.Y {
			continue
		}

		name := f.nameOf(engine.NodeID(card.Host))
		if card.Min.X >= label.Max.X && has(string(f.rows[y][label.Max.X:card.Min.X]), `^[─━╌]*│?$`) {
			f.check("label direction", name == right, text, name)
		}
		if card.Max.X <= label.Min.X && has(string(f.rows[y][card.Max.X:label.Min.X]), `^[─━╌]*$`) {
			f.check("label direction", name == left, text, name)
		}
	}
}

// engineWords has, for the word that names a message on the screen, a pattern for the engine's kind or text.
var engineWords = map[string]string{
	"Prepare": "prepare", "Promise": "promise", "Accept": "accept", "Accepted": "accepted", "Decide": "decide",
	"RequestVote": "vote", "granted": "yes", "denied": "no", "AppendEntries": "append", "Append": "append",
	"put": "put", "get": "get", "ack": "putack|appended|repairack|handoffack", "result": "get-ok",
	"reply": "getreply|digestreply|get-ok|reply|done", "repair": "repairput|repairack",
}

// checkWords checks that each kind, ballot, value and number in a label is in one of the messages.
func (f *frame) checkWords(part, label string, candidates messages) {
	var actual string
	for _, m := range candidates {
		actual += m.Kind + " " + m.Key + " " + m.Text + "\n"
	}
	f.check(part+" exists", candidates != nil, label)

	for _, word := range findAll(label, `\w+`) {
		if pattern := engineWords[word]; pattern != "" && !f.run.isLogSystem() { // those have words of their own
			f.check(part+" kind", has(actual, `\b(`+pattern+`)\b`), label, actual)
		}
	}

	words := findAll(actual, `[\w.]+`)
	isInMessage := func(m []string) bool { return slices.Contains(words, m[1]) }
	f.checkEach(part+" ballot", label, `(BALLOT)`, isInMessage)
	f.checkEach(part+" value", label, `(VALUE)`, isInMessage)
	f.checkEach(part+" number", label, `(?:slot|term|up to|up to offset|after|prev) (\d+)`, func(m []string) bool {
		if f.run.protocol == "write-all" && strings.HasPrefix(m[0], "up to") { // the ack itself has the next offset
			return has(actual, `has all below `+strconv.Itoa(number(m[1])+1)+`\b`)
		}
		return isInMessage(m)
	})
}

// checkClient checks that a client's card shows its latest request.
func (f *frame) checkClient(name, text string) {
	latest := &engine.Op{}
	for _, op := range f.History().Ops() {
		if op.Client == idOf(name) {
			latest = op
		}
	}

	text = remove(text, `received VALUE`) // a consumer's delivery, which answers no request
	call, answer, isAnswered := strings.Cut(text, "→")
	f.checkIf("client request", call, `VALUE`, isSubset(valuesIn(call), latest.Args))
	f.checkIf("client waits", text, `waiting`, latest.Outcome == engine.Pending)
	if isAnswered {
		result := latest.Value
		if f.run.protocol == "write-all" { // the value of a read is only its last record
			result += " " + latest.Detail
		}
		f.check("client outcome", has(answer, `unknown|failed|session expired`) != (latest.Outcome == engine.OK), text)
		f.checkIf("client answer", answer, `VALUE`, isSubset(valuesIn(answer), valuesIn(result)))
	}

	f.checkEach("client context", text, `(?:(KEY)|context) \[([^]…]*)\]`, func(m []string) bool {
		context := findFirst(f.field(name, "context"), cmp.Or(m[1], `KEY`)+` \{.*?\}`)
		return f.countersIn(m[2]) == f.vectorIn(context)
	})
}
