package engine

import (
	"cmp"
	"regexp"
	"strconv"
	"strings"
	"unicode/utf8"

	"synod/internal/usertext"
)

// ParseChoice parses one choice, written in the .synod language or as the screen shows it. The
// error is a *SyntaxError. It does not check that the choice is legal; see [World.Resolve].
func ParseChoice(line string) (Choice, error) {
	line = usertext.FromScreen(line)
	p := &parser{line: line}
	if col := firstInvalidColumn(line); col > 0 {
		return Choice{}, &usertext.SyntaxError{Col: col, Problem: "invalid character", Expected: "letters, digits or ASCII punctuation"}
	}
	verb := p.nextWord()
	if verb == "" {
		return Choice{}, p.syntaxError("the line is empty", "one of "+strings.Join(verbWords[1:], " "))
	}
	for i, w := range verbWords {
		if i > 0 && strings.EqualFold(w, verb) {
			c, err := p.parseOperands(Verb(i))
			if err == nil && p.remainingText() != "" {
				p.skipBlanks()
				return Choice{}, p.syntaxError("'"+p.remainingText()+"'", "the end of the line")
			}
			return c, err
		}
	}
	p.pos = 0
	return Choice{}, p.syntaxError("unknown keyword '"+verb+"'", usertext.Nearest(verb, verbWords[1:]))
}

// firstInvalidColumn returns the 1-based column of the first character that the language does not
// allow, or 0 if there is none.
func firstInvalidColumn(line string) int {
	col := 0
	for _, r := range line {
		col++
		if (r < ' ' || r > '~') && r != '\t' && !usertext.IsAlphanumeric(r) {
			return col
		}
	}
	return 0
}

// parser is a cursor over one line of the language.
type parser struct {
	line string
	pos  int
}

// parseOperands parses the rest of the line after the verb v.
func (p *parser) parseOperands(v Verb) (Choice, error) {
	c := Choice{Verb: v}
	switch v {
	case DeliverMsg, DropMsg, DupMsg:
		return p.parseMessage(c)
	case CrashHost:
		return p.parseCrash(c)
	case RestartHost:
		return c, p.parseNodeName(&c.From, "the name of a host")
	case FireTimer:
		return p.parseFire(c)
	case CutLink, HealLink:
		return p.parseLink(c)
	case PartitionHosts:
		return p.parsePartition(c)
	case AdvanceClock:
		return c, cmp.Or(p.parseNodeName(&c.From, "the name of a host"), p.parseTicks(&c.N, "+"))
	case Assume:
		return p.parseAssume(c)
	case Wait:
		return c, p.parseTicks(&c.N, "")
	default:
		return p.parseCall(c)
	}
}

// maxOrdinal is the largest N in the suffix ~N, which selects among matching messages.
const maxOrdinal = 1_000_000

func (p *parser) parseMessage(c Choice) (Choice, error) {
	if err := p.parseArrow(&c.From, &c.To); err != nil {
		return c, err
	}
	if err := p.parseDeviation(&c); err != nil {
		return c, err
	}
	for p.skipBlanks(); p.pos < len(p.line); p.skipBlanks() {
		switch {
		case p.line[p.pos] == '(':
			if err := p.parseParenText(&c.Text); err != nil {
				return c, err
			}
		case p.line[p.pos] == '~':
			w := p.nextWord()
			n, err := strconv.Atoi(w[1:])
			if err != nil || n < 1 || n > maxOrdinal {
				p.pos -= len(w)
				return c, p.syntaxError("'"+w+"'", "~ and a number from 1, such as ~2")
			}
			c.N = n
			return c, nil
		case c.Text == "" && c.Kind == "":
			c.Kind = p.nextWord()
		case c.Text == "" && c.Key == "":
			c.Key = p.nextWord()
		case c.Text == "":
			p.parseBareText(&c)
			return c, nil
		case rowSuffix.MatchString(p.remainingText()):
			p.pos = len(p.line)
		default:
			return c, p.syntaxError("'"+p.remainingText()+"'", "the end of the line, or ~2 for the second of several matching messages")
		}
	}
	return c, nil
}

// parseBareText parses the rest of the line as message text without parentheses, as the screen
// shows it, with an optional ordinal.
func (p *parser) parseBareText(c *Choice) {
	words := strings.Fields(p.remainingText())
	if last, hasOrdinal := strings.CutPrefix(words[len(words)-1], "~"); hasOrdinal && len(words) > 1 {
		if n, err := strconv.Atoi(last); err == nil && n > 0 && n <= maxOrdinal {
			c.N, words = n, words[:len(words)-1]
		}
	}
	c.Text = strings.Join(words, " ")
	p.pos = len(p.line)
}

// parseParenText parses the message text between an opening parenthesis and the last closing
// parenthesis of the line.
func (p *parser) parseParenText(text *string) error {
	rest := p.line[p.pos:]
	end := strings.LastIndexByte(rest, ')')
	if end < 0 {
		return p.syntaxError("'(' has no matching ')'", "the text of the message in parentheses")
	}
	*text = strings.Join(strings.Fields(rest[1:end]), " ")
	p.pos += end + 1
	if *text == "" {
		return p.syntaxError("empty parentheses", "the text of the message, or no parentheses")
	}
	return nil
}

func (p *parser) parseCrash(c Choice) (Choice, error) {
	if err := p.parseNodeName(&c.From, "the name of a host"); err != nil {
		return c, err
	}
	p.skipBlanks()
	if p.remainingText() == "" {
		return c, nil
	}
	w := p.nextWord()
	loss, ok := strings.CutPrefix(w, "lose=")
	if !ok || !isIdentifier(loss) {
		p.pos -= len(w)
		return c, p.syntaxError("'"+w+"'", "the end of the line, or a kind of data loss such as lose=volatile")
	}
	if loss != Volatile {
		c.Kind = loss
	}
	return c, nil
}

func (p *parser) parseFire(c Choice) (Choice, error) {
	err := cmp.Or(p.parseNodeName(&c.From, "the name of a node"), p.parseIdentifier(&c.Kind, "the name of a timer"))
	p.skipBlanks()
	if n, notNumber := strconv.Atoi(p.remainingText()); err == nil && notNumber == nil && n > 0 {
		c.N, p.pos = n, len(p.line)
	}
	return c, err
}

func (p *parser) parseLink(c Choice) (Choice, error) {
	p.skipBlanks()
	if p.remainingText() == "" && c.Verb == HealLink {
		return c, nil
	}
	if strings.ContainsAny(p.remainingText(), "<>") {
		c.N = OneWay
		return c, p.parseArrow(&c.From, &c.To)
	}
	err := cmp.Or(p.parseNodeName(&c.From, "two hosts, such as A1 A2 or A1>A2"), p.parseNodeName(&c.To, "the second host"))
	return c, err
}

func (p *parser) parsePartition(c Choice) (Choice, error) {
	var out []string
	empty := true
	if strings.Contains(p.line, "|") { // otherwise a comma might separate the groups
		p.line = strings.NewReplacer(",", " ", "{", " ", "}", " ").Replace(p.line)
	}
	for p.skipBlanks(); p.pos < len(p.line); p.skipBlanks() {
		if p.line[p.pos] == '|' {
			if empty {
				return c, p.syntaxError("a group is empty", "hosts, then |")
			}
			out, empty = append(out, "|"), true
			p.pos++
			continue
		}
		var name NodeID
		if err := p.parseNodeName(&name, "hosts and |, such as A1 A2 | A3"); err != nil {
			return c, err
		}
		out, empty = append(out, string(name)), false
	}
	if empty {
		return c, p.syntaxError("a group is empty", "hosts and |, such as A1 A2 | A3")
	}
	c.Key = strings.Join(out, " ")
	return c, nil
}

func (p *parser) parseCall(c Choice) (Choice, error) {
	err := cmp.Or(p.parseNodeName(&c.From, "the name of a node that accepts calls"), p.parseIdentifier(&c.Kind, "the name of an operation"))
	if err != nil {
		return c, err
	}
	var args []string
	for p.skipBlanks(); p.pos < len(p.line); p.skipBlanks() {
		start := p.pos
		w := p.nextWord()
		if !usertext.IsWord(w) {
			p.pos = start
			return c, p.syntaxError("'"+w+"'", wordSyntax)
		}
		args = append(args, w)
	}
	c.Key = strings.Join(args, " ")
	return c, nil
}

// parseArrow parses sender>receiver.
func (p *parser) parseArrow(from, to *NodeID) error {
	p.skipBlanks()
	start := p.pos
	w := p.nextWord()
	a, b, ok := strings.Cut(w, ">")
	ok = ok && isDisplayName(a) && isDisplayName(b) && a[len(a)-1] != '-'
	if !ok {
		a, b, ok = p.parseLooseArrow(start)
		if !ok {
			p.pos = start
			return p.syntaxError("'"+w+"'", "sender>receiver, such as P1>A2")
		}
	}
	*from, *to = NodeID(a), NodeID(b)
	return nil
}

var (
	rightArrow = regexp.MustCompile(`^(\pL[\pL\pM\pN._-]*?)\s*[-=]*>+\s*(\pL[\pL\pM\pN._-]*):?(\s|$)`)
	leftArrow  = regexp.MustCompile(`^(\pL[\pL\pM\pN._-]*)\s*<+[-=]*\s*(\pL[\pL\pM\pN._-]*):?(\s|$)`)
)

// parseLooseArrow parses an arrow as written in sequence diagrams: A -> B, A->>B: or B<A.
func (p *parser) parseLooseArrow(start int) (from, to string, ok bool) {
	rest := p.line[start:]
	if m := rightArrow.FindStringSubmatch(rest); m != nil {
		p.pos = start + len(m[0])
		return m[1], m[2], isDisplayName(m[1]) && isDisplayName(m[2])
	}
	if m := leftArrow.FindStringSubmatch(rest); m != nil {
		p.pos = start + len(m[0])
		return m[2], m[1], isDisplayName(m[1]) && isDisplayName(m[2])
	}
	return "", "", false
}

func (p *parser) parseNodeName(into *NodeID, want string) error {
	p.skipBlanks()
	start := p.pos
	for p.pos < len(p.line) && p.line[p.pos] != ' ' && p.line[p.pos] != '\t' && p.line[p.pos] != '|' {
		p.pos++
	}
	w := p.line[start:p.pos]
	if !isDisplayName(w) {
		p.pos = start
		return p.syntaxError("'"+w+"'", want)
	}
	*into = NodeID(w)
	return nil
}

func (p *parser) parseIdentifier(into *string, want string) error {
	p.skipBlanks()
	start := p.pos
	w := p.nextWord()
	if !isIdentifier(w) {
		p.pos = start
		return p.syntaxError("'"+w+"'", want)
	}
	*into = w
	return nil
}

const maxTicks = 1_000_000

func (p *parser) parseTicks(into *int, sign string) error {
	p.skipBlanks()
	start := p.pos
	w := p.nextWord()
	n, err := strconv.Atoi(strings.TrimPrefix(w, sign))
	if err != nil || n < 1 || n > maxTicks {
		p.pos = start
		return p.syntaxError("'"+w+"'", "a number of ticks from 1 to "+strconv.Itoa(maxTicks)+", such as "+sign+"5")
	}
	*into = n
	return nil
}

func (p *parser) skipBlanks() {
	for p.pos < len(p.line) && (p.line[p.pos] == ' ' || p.line[p.pos] == '\t') {
		p.pos++
	}
}

func (p *parser) nextWord() string {
	p.skipBlanks()
	start := p.pos
	for p.pos < len(p.line) && p.line[p.pos] != ' ' && p.line[p.pos] != '\t' {
		p.pos++
	}
	return p.line[start:p.pos]
}

func (p *parser) remainingText() string { return strings.TrimSpace(p.line[p.pos:]) }

func (p *parser) syntaxError(problem, expected string) error {
	switch {
	case problem == "''":
		problem = "unexpected end of the line"
	case strings.HasPrefix(problem, "'") && !strings.HasPrefix(problem, "'(' "):
		problem = "unexpected " + problem
	}
	return &usertext.SyntaxError{Col: utf8.RuneCountInString(p.line[:p.pos]) + 1,
		Problem: strings.ReplaceAll(problem, "\t", " "), Expected: expected}
}

// parseAssume parses the operands of assume: a message, or a node followed by start lines.
func (p *parser) parseAssume(c Choice) (Choice, error) {
	p.skipBlanks()
	start := p.pos
	if err := p.parseArrow(&c.From, &c.To); err == nil || strings.ContainsAny(p.nextWord(), "<>") {
		p.pos = start
		return p.parseMessage(c)
	}
	p.pos = start
	if err := p.parseNodeName(&c.From, "a node and a start line, a host and "+Wiped+", or a message that was sent"); err != nil {
		return c, err
	}
	var lines []string
	for line := range strings.SplitSeq(p.remainingText(), strings.TrimSpace(startLineSeparator)) {
		words := strings.Fields(line)
		for len(words) > 0 && words[0] == string(c.From) {
			words = words[1:]
		}
		if len(words) == 0 {
			p.skipBlanks()
			return c, p.syntaxError("no state is given for "+string(c.From), "a start line, such as 'A1 promised 2.P2', or "+Wiped)
		}
		lines = append(lines, strings.Join(words, " "))
	}
	p.pos, c.Key = len(p.line), strings.Join(lines, startLineSeparator)
	return c, nil
}
