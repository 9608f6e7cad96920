package diagram

import (
	"regexp"
	"slices"
	"strings"

	"synod/engine"
	"synod/ui/internal/narrate"
)

// buildRows creates one row per host, merging the nodes that share it.
func (sb *builder) buildRows() {
	sb.findPartition()
	at := map[engine.HostID]int{}
	for _, n := range sb.sys.Nodes() {
		i, known := at[n.Host]
		if !known {
			i = len(sb.s.Rows)
			at[n.Host] = i
			sb.s.Rows = append(sb.s.Rows, Row{Name: sb.p.NodeName(n.ID), Up: sb.World.Up(n.ID), Closed: make([]bool, len(sb.s.Cols))})
		}
		x := &sb.s.Rows[i]
		x.Nodes = append(x.Nodes, n.ID)
		if sb.LocalView.hides(n.ID) {
			sb.addLastMessages(x, n.ID)
			continue
		}
		if st := sb.sys.Role(n.ID).Strip; st != nil {
			x.InGrid, x.IsNonVoting = true, x.IsNonVoting || st.Apart
			sb.addValues(x, n.ID, st)
			sb.addWalls(x, n.ID, st)
		}
		sb.addStatus(x, n.ID)
	}
	for i := range sb.s.Rows {
		x := &sb.s.Rows[i]
		if sb.LocalView == nil {
			sb.addCutLabel(x)
		}
		if sb.Asked != "" && slices.Contains(x.Nodes, sb.Asked) {
			x.Words = append([]Word{{Text: "?"}}, x.Words...)
		}
		sb.addImplicitWalls(x)
	}
}

// addValues adds to a row the values that a node holds or once held.
func (sb *builder) addValues(x *Row, id engine.NodeID, st *engine.Strip) {
	var before []engine.Cell
	if sb.before != nil {
		before = sb.before.cells[id]
	}
	x.earlier = max(x.earlier, sb.now.earlierCells[id])
	for _, c := range sb.now.cells[id] {
		h := Held{
			Col:      sb.columnIndex(c.Key),
			Text:     sb.axis.trimAffixes(sb.p.Named(narrate.Cell(sb.strip, c))),
			Volatile: c.Volatile,
			Known:    c.Known,
			Gone:     c.Gone,
			New:      sb.Before != nil && !slices.Contains(before, c),
		}
		if h.Col < 0 {
			continue
		}
		h.Decided = !h.Gone && !st.Apart && slices.ContainsFunc(sb.s.Cols[h.Col].Foot, func(f FooterEntry) bool { return f.Text == h.Text })
		i := slices.IndexFunc(x.Held, func(o Held) bool { return o.Col == h.Col })
		switch {
		case i < 0:
			x.Held = append(x.Held, h)
		case x.Held[i].Text == h.Text:
			x.Held[i].Known, x.Held[i].New = x.Held[i].Known || h.Known, x.Held[i].New || h.New
		default: // two values in one column: the first keeps the cell
			x.Words = append(x.Words, Word{Text: strings.TrimSpace(c.Label + " " + h.Text + " before"), New: h.New})
		}
	}
}

// addWalls adds a node's bounds to its row, and shades the columns in which it accepts nothing
// more.
func (sb *builder) addWalls(x *Row, id engine.NodeID, st *engine.Strip) {
	node := sb.World.Node(id)
	for _, k := range marksOf(node, st) {
		at := sb.markColumn(k)
		if (at == 0 && k.Behind) || at < 0 {
			continue // the bound covers no column yet
		}
		w := Wall{At: at, Was: -1, Volatile: k.Volatile && !k.Behind, IsRuleOff: slices.Contains(sb.sys.Config().Off, st.Rule) && st.Rule != ""}
		if sb.Before != nil {
			before := marksOf(sb.Before.Node(id), st)
			w.New = !slices.Contains(before, k)
			if len(before) > 0 {
				w.Was = sb.markColumn(before[0])
			}
		}
		for i := range min(at, len(x.Closed)) {
			x.Closed[i] = x.Closed[i] || !w.IsRuleOff
		}
		x.Walls = append(x.Walls, w)
	}
	if st.Shut != nil {
		for _, key := range st.Shut(sb.World, id) {
			if i := sb.columnIndex(key); i >= 0 {
				x.Closed[i] = true
			}
		}
	}
}

// markColumn returns the index of the column before which a mark is drawn.
func (sb *builder) markColumn(k engine.Mark) (at int) {
	if k.Key == "" || sb.strip.InTime {
		return sb.columnIndex(k.Key)
	}
	for _, c := range sb.s.Cols {
		if by := sb.strip.Order(c.Key, k.Key); by < 0 || (by == 0 && k.Behind) {
			at++
		}
	}
	return at
}

// addImplicitWalls adds a wall after shaded columns that have none.
func (sb *builder) addImplicitWalls(x *Row) {
	for i := 1; i < len(x.Closed); i++ {
		if x.Closed[i-1] && !x.Closed[i] && !slices.ContainsFunc(x.Walls, func(w Wall) bool { return w.At >= i }) {
			x.Walls = append(x.Walls, Wall{At: i, Was: -1})
		}
	}
}

// addStatus adds a node's status phrases to its row.
func (sb *builder) addStatus(x *Row, id engine.NodeID) {
	if !x.Up && !x.InGrid {
		return
	}
	before := []string{}
	if sb.Before != nil {
		before = sb.statusPhrases(sb.before, id)
	}
	for _, text := range sb.statusPhrases(sb.now, id) {
		if x.hasSimilarPhrase(text) {
			continue
		}
		x.Words = append(x.Words, Word{Text: text, New: sb.Before != nil && !slices.Contains(before, text)})
	}
}

// hasSimilarPhrase reports whether a row with several nodes already has a phrase that ends in the
// same word as text: "promised 1.S1" adds nothing to "leads 1.S1".
func (r *Row) hasSimilarPhrase(text string) bool {
	last := text[strings.LastIndexByte(text, ' ')+1:]
	return len(r.Nodes) > 1 && slices.ContainsFunc(r.Words, func(w Word) bool { return strings.HasSuffix(w.Text, " "+last) })
}

// statusPhrases returns the phrases that describe a node.
func (sb *builder) statusPhrases(c *contents, id engine.NodeID) (out []string) {
	w := c.world
	role, node := sb.sys.Role(id), w.Node(id)
	if role.Says == nil {
		return sb.fieldPhrases(role, node)
	}
	for _, text := range c.nodes[id].says {
		text = sb.countsToDots(sb.cleanText(sb.p.Named(text)))
		if role.Client {
			text = withEarlierResponses(w, id, text)
		}
		out = append(out, text)
	}
	return out
}

// maxResponses is more responses than a row has room for.
const maxResponses = 12

// withEarlierResponses extends a client's last response with the earlier responses to the same
// request: "get lunch: pasta, then soup".
func withEarlierResponses(w *engine.World, id engine.NodeID, text string) string {
	var responses []string
	var last *engine.Op
	for op := range w.History().Recent() {
		if op.Client != id || op.Outcome != engine.OK || len(op.Args) == 0 || op.Value == "" {
			continue
		}
		if (last != nil && (op.Name != last.Name || op.Args[0] != last.Args[0])) || len(responses) == maxResponses {
			break
		}
		last = op
		if len(responses) == 0 || responses[0] != op.Value {
			responses = slices.Insert(responses, 0, op.Value)
		}
	}
	if before, ok := strings.CutSuffix(text, ": "+strings.Join(responses[max(0, len(responses)-1):], "")); ok && len(responses) > 1 {
		return before + ": " + strings.Join(responses, ", then ")
	}
	return text
}

// fieldPhrases returns the status of a node whose role has no Says function: the non-empty summary
// fields that its strip does not show.
func (sb *builder) fieldPhrases(role *engine.Role, node engine.Node) (out []string) {
	for _, f := range sb.p.Shown(node.Fields()) {
		listed := len(role.Summary) == 0 || slices.Contains(role.Summary, f.ID)
		if shown := role.Strip != nil && role.Strip.Has(node, f.ID); shown || !listed || narrate.DashIfEmpty(f.Text) != f.Text {
			continue
		}
		out = append(out, sb.countsToDots(sb.cleanText(sb.p.FieldName(f.ID)+" "+f.Text)))
	}
	return out
}

// cleanText removes operation IDs and control characters from text.
func (sb *builder) cleanText(text string) string {
	return strings.Join(slices.DeleteFunc(strings.Fields(narrate.Clean(text)), sb.isOperationID), " ")
}

// isOperationID reports whether word is an operation ID such as "c1.2".
func (sb *builder) isOperationID(word string) bool {
	client, count, ok := strings.Cut(word, ".")
	return ok && sb.sys.Role(engine.NodeID(client)) != nil && strings.Trim(count, "0123456789") == "" && count != ""
}

var countPattern = regexp.MustCompile(`\b(\d) of (\d)\b`)

// countsToDots replaces small counts in text by dots: "1 of 2" becomes "●○".
func (sb *builder) countsToDots(text string) string {
	return countPattern.ReplaceAllStringFunc(text, func(s string) string {
		have, all := int(s[0]-'0'), int(s[len(s)-1]-'0')
		if have > all || all > 5 {
			return s
		}
		if all == 0 {
			return "–"
		}
		return strings.Repeat("●", have) + strings.Repeat("○", all-have)
	})
}

// assignHues gives each value of a row the colour of its ballot's proposer, or else a colour of its
// own.
func (sb *builder) assignHues(x *Row) {
	var owners []engine.NodeID
	for _, n := range sb.sys.Nodes() {
		if sb.sys.Role(n.ID).Hue {
			owners = append(owners, n.ID)
		}
	}
	owned := sb.strip != nil && sb.strip.Compare != nil
	for i := range x.Held {
		h := &x.Held[i]
		if _, by, ok := strings.Cut(sb.s.Cols[h.Col].Key, "."); ok && owned {
			h.Hue = slices.Index(owners, engine.NodeID(by)) + 1
			continue
		}
		if index, known := sb.axis.valueIndex[h.Text]; known {
			h.Hue = index%5 + 1
		}
	}
	if owned {
		x.Hue = slices.Index(owners, x.Nodes[0]) + 1
	}
}
