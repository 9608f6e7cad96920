package notation

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"synod/internal/usertext"
	"synod/ui/internal/feature/solver/textbook/acceptors"
)

const (
	promiseWords = `promised?|prepared?|rnd|n_?p|n_?h|min_?proposal|max_?bal|promised_?(?:id|ballot|n)`
	acceptWords  = `accept(?:ed|s)?|voted?|n_?a|accepted_?(?:proposal|id|ballot|n)|max_?vbal|v_?rnd`
	valueWords   = `val(?:ue)?|v_?a|accepted_?val(?:ue)?|max_?v?val|v_?val`
)

// Limits on a problem. Each combination of values for the ballots that lack one is tried.
const (
	maxRound           = 1_000_000
	maxTraceEntries    = 100
	maxOpenBallots     = 4
	maxBallotsWithOpen = 12
)

var (
	paxosWord      = compile(`(?i)\b(?:` + promiseWords + `|` + acceptWords + `)\b`)
	promiseWord    = compile(`(?i)^(?:` + promiseWords + `)$`)
	acceptWord     = compile(`(?i)^(?:` + acceptWords + `)$`)
	valueWord      = compile(`(?i)^(?:` + valueWords + `)$`)
	ballotWord     = compile(`(?i)^(?:ballot|proposal|round|in|at)$`)
	voteBallotWord = compile(`(?i)^(?:n_?a|accepted_?(?:proposal|id|ballot|n)|max_?vbal|v_?rnd)$`)
	paxosFiller    = compile(`(?i)^(?:highest|last|has|and|with|for|number|the|of|yet)$`)
	noVote         = compile(`(?i)\b(?:no|not|never)\s+(promised?|accept(?:ed)?|voted?)s?\b`)
	paxosToken     = compile(wordPattern + `(?:-[\pL\pN]+)*|-\d*|\?`)
	ballotField    = compile(`(?i)\b[nb]\s*[=:]|@`)
	valueField     = compile(`(?i)\bv(?:al|alue)?\s*[=:]`)
	ballotToken    = compile(`^(\d+)(?:\.(?:\pL?(\d)|([a-iA-I])))?$`)
	quoted         = compile(`(^|\PL)'([^' ]+)'`)
	unknownState   = compile(`(?i)^[\s(\[]*(?:\?+|unknown|no (?:reply|response|answer)|not (?:given|shown|known))[\s)\].]*$`)
	otherWord      = compile(`^\p{Ll}{2,}$`)
	spacedPast     = compile(`(?i)^\pL+ed `)
	acceptorName   = compile(`(?i)^(?:a|acc|acceptor) ?\d+$`)
	numberPair     = compile(`[(<]\s*\d+\s*,\s*\pL?\d+\s*[)>]`)
	tupleOrNone    = compile(`^\s*(?:\([^(),]*(?:,[^(),]*){1,2}\)[\s,;.]*|-|nil|none)?\s*$`)
)

// paxosReader reads one acceptor per line.
type paxosReader struct {
	rows []paxosRow
	down []reference
}

// paxosRow holds ballots as they are written. The promise is empty if it is not given, and "-" for
// none.
type paxosRow struct {
	line
	promised, accepted, value string
	down, isUnknown           bool
	entries                   []traceEntry // the row as a trace, if it can be read as one
	isTrace                   bool         // it cannot be read as a state
	isByPosition              bool         // only their order tells the ballot from the value
}

// areAcceptors reports whether rows such as "A1: (1, 7)", which might also be Raft logs, are votes.
func areAcceptors(rows []line) bool {
	return !slices.ContainsFunc(rows, func(l line) bool {
		return !acceptorName().MatchString(l.name) || !tupleOrNone().MatchString(l.body)
	})
}

func (r *paxosReader) readDirective(l line) bool {
	nodes, ok := readDown(l)
	r.down = append(r.down, nodes...)
	return ok
}

func (r *paxosReader) readRow(l line) (isEvidence bool, err error) {
	l.body = quoted().ReplaceAllString(l.body, "$1 $2 ")
	row := paxosRow{line: l, down: downWord().MatchString(l.remark), isUnknown: unknownState().MatchString(l.body)}
	entries, unread := readTrace(l.body)
	isOrdered := needsOrder(entries)
	isCertain := isOrdered && slices.ContainsFunc(entries, func(e traceEntry) bool { return e.isShort || strings.Contains(e.Text, "(") })
	if unread == "" {
		row.entries, row.isTrace = entries, isOrdered
	}
	if unread == "" && len(entries) == 1 && entries[0].Event == acceptors.Crash {
		row.down = true
	} else if !row.isTrace && !row.isUnknown {
		isEvidence, err = row.readState()
	}
	switch {
	case unread != "" && (isCertain || (isOrdered && err != nil)):
		err = errUnreadable("a message, 'crash' or 'reboot'", unread)
	case (row.isTrace || row.isUnknown) && word().MatchString(downWord().ReplaceAllString(l.remark, "")):
		err = errUnreadable("the status of an acceptor, as 'down' is", l.remark)
	}
	if pair := numberPair().FindString(l.body); err != nil && pair != "" {
		err = fmt.Errorf("it is not clear what '%s' means; write a ballot of two parts as ROUND.PROPOSER", usertext.Short(pair))
	}
	r.rows = append(r.rows, row)
	return isEvidence || (row.isTrace && startsTrace(l.body)), err
}

// readState reads a promise and a vote.
func (row *paxosRow) readState() (isEvidence bool, err error) {
	l := row.line
	s := l.remark + " " + markEmptyCells(l.body)
	row.down = cut(&s, downWord()) != nil
	s = noVote().ReplaceAllString(s, "$1 -")
	isLogEntry := strings.Contains(s, "@") && !acceptorName().MatchString(l.name) && !paxosWord().MatchString(s)
	s = valueField().ReplaceAllString(ballotField().ReplaceAllString(s, " ballot "), " value ")
	tokens := slices.DeleteFunc(paxosToken().FindAllString(s, -1), paxosFiller().MatchString)
	for i, token := range tokens {
		if isNone(token) || token == "-1" {
			tokens[i] = "-"
		}
	}
	switch {
	case paxosWord().MatchString(s) || slices.ContainsFunc(tokens, ballotWord().MatchString) ||
		(len(tokens) > 2 && slices.ContainsFunc(tokens, valueWord().MatchString)):
		isEvidence, err = !isLogEntry, row.readFields(tokens)
	case word().MatchString(downWord().ReplaceAllString(l.remark, "")):
		err = errUnreadable("a promise or 'down'", l.remark)
	case len(tokens) > 2:
		err = fmt.Errorf("it is not clear what the parts of '%s' mean", usertext.Short(strings.TrimSpace(l.body)))
	default:
		err = row.readVote(tokens)
		isEvidence = row.value != "" && !ballotToken().MatchString(row.value) &&
			(strings.ContainsAny(s, "(<[,") || acceptorName().MatchString(l.name))
	}
	return isEvidence, err
}

// readFields reads an acceptor's promise and vote from tokens such as "promised 22 accepted 20 x" or
// "value 7 ballot 3".
func (row *paxosRow) readFields(tokens []string) error {
	words := groupByField(tokens)
	if len(words.promise) > 1 {
		return errUnreadable("one promise", strings.Join(words.promise, " "))
	}
	if len(words.ballot) > 1 || len(words.value) > 1 {
		return errUnreadable("one vote", strings.Join(words.ofVote(), " "))
	}

	words = words.unlabelInvalidBallot() // in "proposal x 3", x follows a ballot's label but is the value
	if err := row.readLabelledVote(words); err != nil {
		return err
	}

	// The promise is optional, and independent of the vote.
	if len(words.promise) == 0 {
		return nil
	}
	return row.readPromise(words.promise[0])
}

// readLabelledVote sets the row's accepted ballot and value, and checks them against the labels that the user wrote.
func (row *paxosRow) readLabelledVote(words fieldWords) error {
	hasValueLabel := len(words.value) > 0

	// readVote ignores the labels. It takes the first word that looks like a ballot, and the other one as the value.
	if err := row.readVote(words.ofVote()); err != nil {
		return err
	}

	// That guess contradicts the labels in "ballot x value 3". The user's mistake is that x is not a ballot.
	guessedValue := row.value // x in the example; empty if the acceptor has not voted
	if hasValueLabel && guessedValue != "" && guessedValue != words.value[0] {
		return errUnreadable("a ballot", guessedValue)
	}

	row.isByPosition = false // "accepted (3, 7)" is the standard notation
	return nil
}

// fieldWords holds the words of an acceptor's state, grouped by the label before each.
type fieldWords struct {
	promise, ballot, value []string
	unlabelled             []string // the vote's ballot or value, as in "accepted 20 x"
}

// ofVote returns the words that describe the accepted proposal, with its ballot first and its value last.
func (w fieldWords) ofVote() []string { return slices.Concat(w.ballot, w.unlabelled, w.value) }

// unlabelInvalidBallot corrects the grouping of a vote such as "proposal x 3". The word after "proposal" is usually
// the ballot, but here only the other word can be. It moves x to the unlabelled words, so that readVote can later
// tell the ballot from the value by their form.
func (w fieldWords) unlabelInvalidBallot() fieldWords {
	// A vote has two words. The other one may have a label too, which readLabelledVote checks later.
	others := slices.Concat(w.unlabelled, w.value)
	if len(w.ballot) != 1 || len(others) != 1 {
		return w
	}

	isValidBallot := w.ballot[0] == "-" || ballotToken().MatchString(w.ballot[0]) // "-" means none
	if !isValidBallot && ballotToken().MatchString(others[0]) {
		w.unlabelled = append(w.unlabelled, w.ballot[0])
		w.ballot = nil
	}
	return w
}

// groupByField sorts the words of an acceptor's state by their labels. A label applies to the next word only. In
// "promised 22 accepted ballot 20 x", the promise is 22, the ballot is 20, and x is unlabelled.
func groupByField(tokens []string) (words fieldWords) {
	target := &words.unlabelled // the list that gets the next word
	for i, token := range tokens {
		isLast := i == len(tokens)-1
		switch {
		case target == &words.value && isLast: // a value may look like a label, as in "value round"
			words.value = append(words.value, token)
		case promiseWord().MatchString(token):
			target = &words.promise
		case valueWord().MatchString(token):
			target = &words.value
		case ballotWord().MatchString(token) && target == &words.promise:
			// "promised ballot 3" is still about the promise.
		case ballotWord().MatchString(token) || voteBallotWord().MatchString(token):
			target = &words.ballot
		case acceptWord().MatchString(token): // either the ballot or the value may follow "accepted"
			target = &words.unlabelled
		default:
			*target = append(*target, token)
			target = &words.unlabelled
		}
	}
	return words
}

func (row *paxosRow) readPromise(token string) error {
	if token != "?" && token != "-" && !ballotToken().MatchString(token) {
		return errUnreadable("a ballot", token)
	}
	row.promised = strings.TrimPrefix(token, "?")
	return nil
}

func (row *paxosRow) readVote(tokens []string) error {
	switch {
	case len(tokens) <= 2 && !slices.ContainsFunc(tokens, func(t string) bool { return t != "-" && t != "0" }) &&
		!slices.Equal(tokens, []string{"0", "0"}):
		return nil
	case len(tokens) > 2:
		odd := slices.IndexFunc(tokens, otherWord().MatchString)
		if odd < 0 || (odd == 1 && ballotToken().MatchString(tokens[0])) { // that is the value
			odd = 2
		}
		return errUnreadable("part of one promise and one vote", tokens[odd])
	case len(tokens) != 2 || slices.Contains(tokens, "-") || slices.Contains(tokens, "?"):
		return errUnreadable("a ballot with a value", strings.Join(tokens, " "))
	case ballotToken().MatchString(tokens[0]):
		row.accepted, row.value = tokens[0], tokens[1]
		row.isByPosition = ballotToken().MatchString(tokens[1])
	case ballotToken().MatchString(tokens[1]):
		row.accepted, row.value = tokens[1], tokens[0]
	default:
		return errUnreadable("a ballot", tokens[0])
	}
	if !usertext.IsWord(row.value) {
		return errUnreadable("a value of at most 24 letters and digits", row.value)
	}
	return nil
}

// splitBallot returns the round of a ballot, and its proposer or 0.
func splitBallot(token string) (round, proposer int, hasProposer bool) {
	m := ballotToken().FindStringSubmatch(token)
	if m[3] != "" {
		return atoi(m[1]), int(unicode.ToLower(rune(m[3][0]))-'a') + 1, true
	}
	return atoi(m[1]), atoi(m[2]), m[2] != ""
}

// findNumbering returns the numbering that all ballots fit. It rewrites "promised 0" to none.
func (r *paxosReader) findNumbering(nodes int) (n acceptors.Numbering, err error) {
	n.FromZero = slices.ContainsFunc(r.rows, func(row paxosRow) bool {
		return row.accepted != "" && atoi(number().FindString(row.accepted)) == 0
	})
	var plain, dotted bool
	for i := range r.rows {
		row := &r.rows[i]
		if !n.FromZero && (row.promised == "0" || row.promised == "0.0") {
			row.promised = "-"
		}
		tokens := []string{row.promised, row.accepted}
		for _, e := range row.entries {
			tokens = append(tokens, e.ballot)
		}
		for _, token := range tokens {
			if !ballotToken().MatchString(token) {
				continue
			}
			round, proposer, hasProposer := splitBallot(token)
			plain, dotted, n.FromZero = plain || !hasProposer, dotted || hasProposer, n.FromZero || round == 0
			switch {
			case round > maxRound:
				err = errors.New("is above 1000000; use smaller ballots in the same order")
			case plain && dotted:
				err = errors.New("is written unlike another; expected all ballots as in 20, or all as in 20.1")
			case hasProposer && proposer == 0:
				err = errors.New("has proposer 0; number the proposers from 1")
			case hasProposer:
				n.Proposers = max(n.Proposers, proposer, min(nodes, acceptors.MaxAcceptors))
			}
			if err != nil {
				return n, row.errorf("ballot %s %v", token, err)
			}
		}
	}
	return n, nil
}

// unifyRows makes all rows traces if one is, and otherwise all states. Columns count only in a figure
// whose rows have gaps.
func (r *paxosReader) unifyRows() error {
	isTrace := slices.ContainsFunc(r.rows, func(row paxosRow) bool { return row.isTrace })
	isAligned := slices.ContainsFunc(r.rows, func(row paxosRow) bool {
		return len(row.entries) > 0 && wideSpace().MatchString(strings.TrimRight(row.body, " ,"))
	})
	for i := range r.rows {
		row := &r.rows[i]
		hasState := row.accepted != "" || (ballotToken().MatchString(row.promised) && row.promised != "0")
		isPast := slices.ContainsFunc(row.entries, func(e traceEntry) bool { return spacedPast().MatchString(e.Text) })
		switch {
		case !isTrace || (!row.isTrace && !hasState):
			row.entries = nil
			continue
		case !row.isTrace && (row.entries == nil || isPast):
			return row.errorf("%s has a state, but others have received messages; expected one notation for all, such as 'p1 a1x'",
				row.name)
		case len(row.entries) > maxTraceEntries:
			return row.errorf("the row has more than %d entries; expected a shorter figure", maxTraceEntries)
		}
		row.promised, row.accepted, row.value, row.isByPosition = "", "", "", false
		for j := range row.entries {
			if isAligned {
				row.entries[j].Column += utf8.RuneCountInString(row.text) - utf8.RuneCountInString(row.body)
			} else {
				row.entries[j].Column = 0
			}
		}
	}
	return nil
}

// The v of "a1vapple" introduces the value, and that of "a1vanilla" is its first letter. Nothing but a list of
// words can tell them apart.
var (
	mayBeWordWithV = compile(`^v[aeiou]\p{Ll}`)
	knownWordWithV = compile(`^(?:val|value|vanilla|version|violet|vote)[\d\p{Lu}]*$`)
)

// spellValue returns the value of an entry. That of "a1v1" is v1 if another entry is "accept(1, v1)". If the
// figure leaves open whether the v belongs to a word, it notes which reading it takes.
func (r *paxosReader) spellValue(e traceEntry, p *Problem) string {
	if !e.hadV {
		return e.Value
	}
	withV := "v" + e.Value
	isAmbiguous := !strings.Contains(e.Text, "=") && mayBeWordWithV().MatchString(withV)
	for _, row := range r.rows {
		for _, other := range row.entries {
			if strings.EqualFold(other.Value, withV) {
				return withV
			}
			if strings.EqualFold(other.Value, e.Value) && (!other.hadV || strings.Contains(other.Text, "=")) {
				isAmbiguous = false
			}
		}
	}
	if !isAmbiguous {
		return e.Value
	}
	value, alternative := e.Value, withV
	if knownWordWithV().MatchString(withV) {
		value, alternative = alternative, value
	}
	p.notef("'%s' is taken as the value %s. If you mean %s, write 'v=%[3]s'.", withV, value, alternative)
	return value
}

// buildAcceptor returns the acceptor that a row describes.
func (r *paxosReader) buildAcceptor(row paxosRow, values *spellings, p *Problem) (acceptors.Acceptor, error) {
	vote := func(ballot, value string) acceptors.Vote {
		v := acceptors.Vote{Value: values.canonical(value)}
		if ballotToken().MatchString(ballot) {
			round, proposer, _ := splitBallot(ballot)
			v.Ballot = p.Paxos.Ballot(round, max(proposer, 1))
		}
		return v
	}
	a := acceptors.Acceptor{Name: row.name, Vote: vote(row.accepted, row.value), Promised: vote(row.promised, "").Ballot,
		HasPromise: row.promised != "", Unknown: row.isUnknown}
	for _, e := range row.entries {
		e.Vote = vote(e.ballot, r.spellValue(e, p))
		if e.Value != "" && !usertext.IsWord(e.Value) {
			return a, row.errorf("%v", errUnreadable("a value of at most 24 letters and digits", e.Value))
		}
		switch reply := a.Receive(e.Entry); {
		case reply != acceptors.Rejected || e.Stated != acceptors.Unstated:
		case e.Ballot == a.Promised:
			p.notef("%s rejects a Prepare of ballot %s, because it has already promised or accepted that ballot.", row.name, e.ballot)
		default:
			p.notef("%s rejects a message of ballot %s, because it has promised or accepted a higher one.", row.name, e.ballot)
		}
	}
	if row.isByPosition {
		return a, row.errorf("it is not clear which number is the ballot; expected a line such as 'A1: accepted value 7 in ballot 3'")
	}
	a.Down = a.Down || row.down
	return a, nil
}

func (r *paxosReader) finish(p *Problem) (err error) {
	st := &p.Paxos
	if err := r.unifyRows(); err != nil {
		return err
	}
	size := cmp.Or(p.size, &reference{node: fmt.Sprint(len(r.rows))})
	if st.Numbering, err = r.findNumbering(atoi(size.node)); err != nil {
		return err
	}
	var names, values spellings
	for i, row := range r.rows {
		if names.index(row.name) != i {
			return row.errorf("%s has two lines; expected one line for each acceptor, and one problem in a file", row.name)
		}
		if i == acceptors.MaxAcceptors {
			return row.errorf("there are more than %d acceptors; expected one problem with at most that many", i)
		}
		a, err := r.buildAcceptor(row, &values, p)
		if err != nil {
			return err
		}
		st.Acceptors = append(st.Acceptors, a)
	}
	if err := addUnknownAcceptors(st, &names, *size); err != nil {
		return err
	}
	for _, ref := range r.down {
		i, err := ref.resolve(names)
		if err != nil {
			return err
		}
		st.Acceptors[i].Down = true
	}
	if !st.IsTrace() {
		return nil
	}
	for i := range st.Acceptors {
		st.Acceptors[i].HasPromise = true
	}
	if open := len(st.OpenBallots()); open > maxOpenBallots || (open > 0 && len(st.Ballots()) > maxBallotsWithOpen) {
		return &Error{Problem: fmt.Sprintf("too many Accepts lack a value; expected at most %d ballots such as 'a2?', among at most %d",
			maxOpenBallots, maxBallotsWithOpen)}
	}
	return nil
}

// addUnknownAcceptors adds those that the problem counts but does not show. Their names continue the series.
func addUnknownAcceptors(st *acceptors.State, names *spellings, size reference) error {
	n, first := atoi(size.node), (*names)[0]
	if n < len(*names) || n > acceptors.MaxAcceptors {
		return size.errorf("%d acceptors do not fit; expected from %d, the number of rows, to %d", n, len(*names), acceptors.MaxAcceptors)
	}
	stem := strings.TrimRight(first, "0123456789")
	for i := 1; len(*names) < n; i++ {
		name := fmt.Sprint(stem, i)
		if strings.EqualFold(first, "A") {
			name = string(rune(first[0]) + rune(i))
		} else if stem == first {
			name = fmt.Sprint("A", i)
		}
		if names.index(name) == len(st.Acceptors) {
			st.Acceptors = append(st.Acceptors, acceptors.Acceptor{Name: name, Unknown: true})
		}
	}
	return nil
}
