package notation

import (
	"cmp"
	"errors"
	"slices"
	"strconv"
	"strings"

	"synod/internal/consistency"
	"synod/internal/usertext"
	"synod/ui/internal/text/textwidth"
)

// defaultKey is the register of operations that name none.
const defaultKey = "x"

var (
	// opStart matches the start of an operation, up to its arguments or into them. Its groups are the
	// register of "x.write(1)", and the verb in one of four forms.
	opStart = compile(`(?i)\b(?:(\pL\w*)\.)?(writes?|wrote|reads?|put|get|set|store|load)\b|\b([rw])(?:_?\d)? ?[(\[]|\b([rw])\pL(?:\d|nil|[=:])|(?:^|[,;])\s*([rw])\s`)

	opToken      = compile(`-?\d+(?:\.\d+)?(?:ms|s)?\b|` + wordPattern + `|\?`)
	opFiller     = compile(`(?i)^(?:ok|ack|done|void|returns?|returned|returning|from|to|at|start|end|call|invoked?|time|ms|then|and)$`)
	rangeSign    = compile(`(\d)\s*(?:\.{2,}|-+)\s*(\d|inf|\?)`)
	openRange    = compile(`(\d)\s*\.{2,}`)
	leadingTime  = compile(`^[\s(\[]*(\d[\d.]*\s*(?:\.\.|-|,)\s*\d[\d.]*)[\s)\],:]*`)
	intervalSign = compile(`(?i)\d(?:m?s)?\s*(?:\.\.|-|\bto\b)|\b(?:start|call|invoked?)\b|[(\[]\s*\d[\w.]*\s*,\s*\w[\w.]*\s*[)\]]`)
	timeUnit     = compile(`m?s$`)
	spacedUnit   = compile(`(\d) (m?s)\b`)
	spacedOp     = compile(`([\pL\pN)]) +([RW] +\pL)`)
	valueFirst   = compile(`(?i)^\s*(` + wordPattern + `)\s+(?:to|from|into|in)\s+(\pL\w*)`)
	failure      = compile(`(?i)^(?:fail\w*|error|abort\w*)$`)
	never        = compile(`(?i)^(?:inf|infinity|\?|pending|never|timeout)$`)
	initialLine  = compile(`(?i)^\s*init(?:ial|ially)?(?: values?)?\b[\s:,=]*(.*?)\.?$`)
	assignment   = compile(`^\s*((?:\pL\w*\s*=\s*)*)(-?` + wordPattern + `)\s*$`)
	listSign     = compile(`[,;]|\band\b`)
)

// historyReader reads the operations of one client per line. A client may have several lines.
type historyReader struct {
	clients, keys, values spellings
	ops                   []rawOp
	initial               [][2]string // key and value; an empty key stands for all
	unnamed               int         // rows of bars without a client
}

type rawOp struct {
	consistency.Op
	line
	isTimed, isBar bool
	unit           string // of the times, if they have one
}

// readDirective reads initial values, as in "initially x = y = 0, z = 1" or "initially 5".
func (r *historyReader) readDirective(l line) bool {
	m := initialLine().FindStringSubmatch(l.text)
	if m == nil {
		return false
	}

	var values [][2]string
	for _, item := range listSign().Split(m[1], -1) {
		parts := assignment().FindStringSubmatch(item)
		if parts == nil {
			return false
		}
		keys, value := word().FindAllString(parts[1], -1), parts[2]
		if keys == nil && (item != m[1] || !(isNone(value) || startsWithDigit().MatchString(value))) {
			return false
		}
		if keys == nil {
			keys = []string{""}
		}
		for _, key := range keys {
			values = append(values, [2]string{key, value})
		}
	}
	r.initial = append(r.initial, values...)
	return true
}

func (r *historyReader) readRow(l line) (bool, error) {
	read := readOps
	if l.hasBars() {
		read = readBars
	}
	ops, err := read(l)
	if after := l.text[strings.LastIndexAny(l.text, "|]")+1:]; l.hasBars() && !strings.HasPrefix(after, "-") && word().MatchString(after) {
		return false, errors.New("'" + usertext.Short(strings.TrimSpace(after)) + "' has no bar")
	}
	name := l.name
	if name == "" {
		r.unnamed++
		name = "#" + strconv.Itoa(r.unnamed)
	}
	client := r.clients.index(name)
	for _, op := range ops {
		op.Client, op.line = client, l
		r.ops = append(r.ops, op)
	}
	return len(ops) > 0, err
}

// readBars reads operations that are drawn as bars. Their columns are their times.
func readBars(l line) (ops []rawOp, err error) {
	s := []rune(strings.NewReplacer("[-", "|-", "-]", "-|").Replace(l.text))
	for start := slices.Index(s, '|'); start >= 0 && start < len(s); {
		end := start + 1
		for end < len(s) && s[end] != '|' {
			end++
		}
		inside := strings.Trim(string(s[start+1:end]), "-=>. ")
		if isRemark := end == len(s) && !strings.HasPrefix(string(s[start+1:]), "-"); inside != "" && !isRemark {
			found, err := readOps(line{body: inside})
			if err != nil || len(found) != 1 || found[0].isTimed {
				return nil, cmp.Or(err, errUnreadable("one operation", inside))
			}
			op := found[0]
			op.Start, op.End, op.isTimed, op.isBar = l.columnOf(start), l.columnOf(end), true, true
			if end == len(s) {
				op.End = consistency.Pending
			}
			ops = append(ops, op)
		}
		start = end
	}
	if before, _, _ := strings.Cut(strings.ReplaceAll(l.body, "[-", "|"), "|"); word().MatchString(before) {
		return nil, errors.New("'" + usertext.Short(strings.TrimSpace(before)) + "' has no bar at its start")
	}
	return ops, nil
}

// columnOf returns the column in which the user typed the bar at an index of the text. Signs that are
// spelled out, such as → and ⊥, have moved it.
func (l line) columnOf(index int) float64 {
	const signs = "|[]├┤│"
	nth := 0
	for _, r := range []rune(l.text)[:index] {
		if strings.ContainsRune(signs, r) {
			nth++
		}
	}
	column := 0
	for _, r := range l.raw {
		switch {
		case strings.ContainsRune(signs, r) && nth == 0:
			return float64(column)
		case strings.ContainsRune(signs, r):
			nth--
		case r == '\t':
			column += 8 - column%8
		}
		column += textwidth.Cells(string(r))
	}
	return float64(index)
}

// readOps reads a list of operations, each with an optional interval.
func readOps(l line) (ops []rawOp, err error) {
	s := spacedOp().ReplaceAllString(spacedUnit().ReplaceAllString(l.body, "$1$2"), "$1, $2")
	leading := leadingTime().FindStringSubmatch(s)
	if leading != nil {
		s = s[len(leading[0]):] + " [" + leading[1] + "]"
	}
	starts := opStart().FindAllStringSubmatchIndex(s, -1)
	if leading != nil && len(starts) > 1 {
		return nil, errors.New("an interval comes before several operations")
	}
	if len(starts) == 0 && isNone(s) {
		return nil, nil
	}
	if len(starts) == 0 || word().MatchString(s[:starts[0][0]]) {
		return nil, errUnreadable("a read or write", s)
	}
	for i, m := range starts {
		verb := 4
		for m[verb] < 0 {
			verb += 2
		}
		end := len(s)
		if i+1 < len(starts) {
			end = starts[i+1][0]
		}
		args := s[m[verb+1]:end]
		switch {
		case m[2] >= 0: // x.write(1)
			args = s[m[2]:m[3]] + " " + args
		case verb == 6: // W1(x)a
			args = s[m[1]:end]
		case verb == 8: // Wx1
			key := []rune(args)[:1]
			args = string(key) + " " + strings.TrimPrefix(args, string(key))
		}
		op, ok := readOp(strings.ToLower(s[m[verb]:m[verb+1]]), args)
		if !ok {
			return nil, errUnreadable("an operation with a value, and optionally a start and an end", strings.Trim(s[m[0]:end], " ,;"))
		}
		ops = append(ops, op)
	}
	return ops, nil
}

// readOp reads the arguments of an operation: an optional key, a value, and an optional interval.
func readOp(verb, args string) (op rawOp, ok bool) {
	op.Write = !strings.HasPrefix(verb, "r") && verb != "get" && verb != "load"
	hasInterval := intervalSign().MatchString(args)
	args = valueFirst().ReplaceAllString(args, "$2 $1")
	args = openRange().ReplaceAllString(rangeSign().ReplaceAllString(args, "$1 $2"), "$1 inf")
	tokens := opToken().FindAllString(args, -1)
	if kept := slices.DeleteFunc(slices.Clone(tokens), opFiller().MatchString); len(kept) > 0 {
		tokens = kept
	}
	if n := len(tokens); n > 2 {
		var endOK bool
		start, end := tokens[n-2], tokens[n-1]
		unit := timeUnit().FindString(end)
		op.unit = cmp.Or(unit, timeUnit().FindString(start))
		if !timeUnit().MatchString(start) {
			start += unit // as in 1..2s
		} else if unit == "" && startsWithDigit().MatchString(end) {
			end += timeUnit().FindString(start)
		}
		op.Start, op.isTimed = readTime(start)
		op.End, endOK = readTime(end)
		if !endOK || !op.isTimed || op.Start == consistency.Pending || !hasInterval {
			return op, false
		}
		tokens = tokens[:n-2]
	}
	switch len(tokens) {
	case 1:
		op.Value = tokens[0]
	case 2:
		op.Key, op.Value = tokens[0], tokens[1]
	default:
		return op, false
	}
	return op, op.Value != "?" && !failure().MatchString(op.Value) && len(op.Key) <= 24 && len(op.Value) <= 24
}

func readTime(token string) (float64, bool) {
	if never().MatchString(token) {
		return consistency.Pending, true
	}
	scale := 1.0
	if digits, ok := strings.CutSuffix(token, "ms"); ok {
		token = digits
	} else if digits, ok := strings.CutSuffix(token, "s"); ok {
		token, scale = digits, 1000
	}
	t, err := strconv.ParseFloat(token, 64)
	return t * scale, err == nil && startsWithDigit().MatchString(token) && t < 1e18
}

func (r *historyReader) finish(p *Problem) error {
	if len(r.ops) == 0 {
		return &Error{Problem: "found no operation; expected a line such as " + quoteExample(History)}
	}
	if err := r.checkOps(); err != nil {
		return err
	}
	h := &p.History
	h.Timed, h.Clients = r.ops[0].isTimed, r.nameClients(p)
	for _, op := range r.ops {
		op.Key, op.Value = r.keys.canonical(cmp.Or(op.Key, defaultKey)), r.canonicalValue(op.Value)
		h.Ops = append(h.Ops, op.Op)
	}
	r.setInitialValues(p)
	if r.ops[0].isBar {
		p.notef("The times are the columns of the bars.")
	}
	return nil
}

func (r *historyReader) canonicalValue(value string) string {
	if isNone(value) {
		return "nil"
	}
	return r.values.canonical(value)
}

// checkOps sorts the operations into program order, and rejects intervals that make no sense.
func (r *historyReader) checkOps() error {
	first := r.ops[0]
	for i, op := range r.ops {
		switch {
		case i == consistency.MaxOps:
			return op.errorf("there are more than %d operations; leave out some that do not matter", i)
		case op.isTimed != first.isTimed || op.isBar != first.isBar:
			return op.errorf("this line gives times differently from line %d; expected intervals for all operations, bars for all, or no times",
				first.number)
		case op.unit == "s" && slices.ContainsFunc(r.ops, func(other rawOp) bool { return other.isTimed && other.unit == "" }):
			return op.errorf("only some times have a unit; expected ms or s in every interval, or in none")
		case (op.Key == "") != (first.Key == ""):
			return op.errorf("some operations have a register and a value, and some only one word; expected 'read x 1' and 'write x 1' throughout")
		case op.End < op.Start:
			return op.errorf("an operation ends at %v, before its start at %v; expected START..END", op.End, op.Start)
		case op.End == consistency.Pending && !op.Write:
			return op.errorf("a read never returns, so it has no value; leave it out, or give its end")
		}
	}
	slices.SortStableFunc(r.ops, func(a, b rawOp) int { return cmp.Or(a.Client-b.Client, cmp.Compare(a.Start, b.Start)) })
	for i, op := range r.ops[1:] {
		if previous := r.ops[i]; previous.Client == op.Client && op.Start < previous.End {
			return op.errorf("two operations of %s overlap, but a client waits for each reply; give one of them to another client",
				r.clients[op.Client])
		}
	}
	return nil
}

// nameClients returns the names of the clients, with new ones for rows that have none.
func (r *historyReader) nameClients(p *Problem) []string {
	names := slices.Clone(r.clients)
	for i, next := 0, 1; i < len(names); i++ {
		for ; strings.HasPrefix(names[i], "#"); next++ {
			if name := "C" + strconv.Itoa(next); names.find(name) < 0 {
				names[i] = name
			}
		}
	}
	if r.unnamed > 0 {
		p.notef("Each row without a name is taken as a client of its own.")
	}
	return names
}

// setInitialValues gives each register its stated initial value. Otherwise that is 0 if a read
// returns a 0 that nobody writes, and nil if not.
func (r *historyReader) setInitialValues(p *Problem) {
	h := &p.History
	h.Initial = map[string]string{}
	for _, key := range h.Keys() {
		has := func(write bool, value string) bool {
			return slices.ContainsFunc(h.Ops, func(o consistency.Op) bool { return o.Key == key && o.Write == write && o.Value == value })
		}
		h.Initial[key] = "nil"
		if has(false, "0") && !has(true, "0") {
			h.Initial[key] = "0"
		}
		for _, given := range r.initial {
			if given[0] == "" || strings.EqualFold(given[0], key) {
				h.Initial[key] = r.canonicalValue(given[1])
			}
		}
	}
}
