package command

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"sync"

	"synod/engine"
	"synod/engine/script"
)

// nearPhrase is something that users type, with the lines that they may mean. These are only suggested.
type nearPhrase struct {
	words string   // a regular expression for the first word
	rest  string   // and one for the rest of the line
	meant []string // $w is the word, and $1 to $3 are the groups of rest; for the placeholders, see expand
}

const (
	anything     = `.*`
	messageVerbs = `deliver|drop|dup|delay`
	questions    = `explain|what|what's|who|which|how|is|are|did|has`
	phrasalVerbs = `take|bring|shut|power|turn|switch`
	hostVerbs    = `crash|restart|partition`
)

// nearWords are words that are no commands. None is ever respelled, so that "health" does not heal.
var nearWords = []nearPhrase{
	{`health|stats|info`, `(.*)`, []string{"status $1", "status"}},
	{`inspect|describe|print|dump|list|ls|nodes`, `(.*)`, []string{"$1", "state $1", "state"}},
	{`messages`, anything, []string{"network"}},
	{`history`, anything, []string{"grid"}},
	{`invariants`, anything, []string{"properties"}},
	{`explain`, ``, []string{"why"}},
	{questions, anything, nil}, // see refuseQuestion

	{`rewind|previous|prev`, `(.*)`, []string{"back $1", "back"}},
	{`redo`, anything, []string{"forward"}},
	{`continue|resume|unpause`, anything, []string{"run"}},
	{`go|jump|seek`, `(?:to )?(?:step )?(\d+)`, []string{"goto $1"}},
	{`go`, `(.*)`, []string{"$1", "run"}},
	{`faster|slower|slow`, anything, []string{"speed"}},

	{`put|get|read|write|set|delete|propose`, anything, nil}, // in a protocol that has no such request

	{`wipe|erase`, `(?:.* )?(\w+)(?:'s)?(?: disk)?`, []string{"crash $1 lose=disk"}},
	{`shutdown`, `(.*)`, []string{"crash $1"}},
	{phrasalVerbs, `(?:down|off) (.+)|(.+) (?:down|off|offline)`, []string{"crash $1$2", "$1$2 off"}},
	{phrasalVerbs, `(?:back up|back|up|on) (.+)|(.+?) (?:back up|back online|back|up|on|online)`, []string{"restart $1$2", "$1$2 on"}},
	{`automatic|auto`, `(clients .+)`, []string{"$1"}},
	{`disable`, `(.+)`, []string{"$1 off", "crash $1"}},
	{`enable`, `(.+)`, []string{"$1 on", "restart $1"}},
	{`sync|synchronize|synchronise`, `(\w+) (?:and |with |to )?(\w+)`, []string{"$1 exchange $2"}},
	{`replay`, `(.+)`, []string{"dup $1"}},
	{`fix|connect|repair|restore`, `(.*)`, []string{"heal $1", "restart $1", "heal"}},
	{`uncrash|unkill|unstop|unfail`, `(.*)`, []string{"restart $1"}},
	{`unpartition|unisolate|unsplit|undisconnect|uncut|unblock`, `(.*)`, []string{"heal $1", "heal"}},
	{`undrop|undup|unlose|unduplicate`, anything, []string{"undo"}},
}

// nearForms start with a known word, but go on in a way that it does not accept.
var nearForms = []nearPhrase{
	{`step`, `back(?:wards?)?(.*)`, []string{"back$1", "back"}},
	{`step|next|forward`, `(?:forward ?)?(\d*) ?(?:steps?|times?|messages?|events?)?`, []string{"step $1"}},
	{`goto`, `step (\d+)`, []string{"goto $1"}},
	{`\d+`, ``, []string{"goto $w"}},
	{`back|undo`, `(\d+)(?: steps?)?`, []string{"back $1"}},
	{`run|play`, `(?:for )?([\d.]+) ?(?:sec|secs|seconds?)?`, []string{"$w $1"}},
	{`run|play|step`, `(until .+)`, []string{"$1", "run"}},
	{`run|play`, `(?:the|it|all|on|to|sim|cluster|for).*`, []string{"run"}},
	{`network`, `((?:partition|split|heal).*)`, []string{"$1"}},
	{`undo`, `.+`, []string{"undo"}},
	{`why`, `(?:did|does|do|is|was|are|has|not|no|can|so|that|this|\w+\d)\b.*`, []string{"why"}},
	{`show|state|status`, `(?:(?:me|the|of|node|state|status) )*(\w+)(?:'s)?(?: \w+)?`, []string{"$1", "state $1", "state"}},
	{`check|verify`, `[\w -]*`, []string{"properties"}},
	{`stop`, ``, []string{"pause"}},
	{`start`, ``, []string{"run"}},
	{`start|restart`, `over|again`, []string{"reset"}},

	{`disconnect`, `(\w+) (?:from |and )?(\w+)`, []string{"cut $1 $2"}},
	{`heal`, `(?:the |all )?(?:network|partitions?|links?|cuts?|cluster|\w+)`, []string{"heal"}},
	{hostVerbs, `(?:the |a |one )?leader`, []string{"$w {leader}"}},
	{hostVerbs, `(?:the |a |an |one |all ?)?(?:random )?(?:(?:node|server|replica|acceptor|proposer|learner|everything|cluster|network)s?)?`, []string{"$w {host}"}},
	{hostVerbs, `the (.+)`, []string{"$w $1"}},
	{messageVerbs, `(?:the |a |one )?(?:next ?|random )?(?:messages?|packets?)?`, []string{"$w {message}"}},
	{messageVerbs, `(?:the |a |one )?(?:next )?([\w-]+)(?: messages?)?`, []string{"$w {message $1}"}},
	{messageVerbs, `(?:the |a )?(?:next )?(?:message|packet)s? (?:to|for) (\w+)`, []string{"$w {node}>$1"}},
	{messageVerbs, `(?:the |a )?(?:next )?(?:message|packet)s? from (\w+)`, []string{"$w $1>{node}"}},
	{messageVerbs, `(?:the |a )?([\w-]+) (?:message )?(?:to|for) (\w+)`, []string{"$w {node}>$2 $1"}},
	{messageVerbs, `(?:the |a )?([\w-]+) (?:message )?from (\w+)`, []string{"$w $2>{node} $1"}},
	{`delay`, `(\w+) (?:to )?(\w+)( .*)?`, []string{"delay $1>$2$3"}},
	{`delay`, `(?:the |a )?(?:messages? )?from (\w+) to (\w+)`, []string{"delay $1>$2"}},
	{`delay`, `(?:the |a )?([\w-]+) (?:message )?from (\w+) to (\w+)`, []string{"delay $2>$3 $1"}},

	{`[\w-]+`, `(\w+)( .+)?`, []string{"{node $1} $w$2"}},
	{`\w+`, `(\w+)`, []string{"fire $w $1"}},
	{`\w+`, `(\w+) (?:to|is|as) (\w+)`, []string{"$w $1 $2"}},
	{`\w+`, `(.+) (?:on|to|at|in|from|through|using) (?:node |replica |server )?(\w+)`, []string{"$w $1 via $2"}},
	{`\w+`, `(.+) (?:from|by|as|on|at|via|with) (\w+)`, []string{"{node $2} $w $1"}},
	{`\w+`, `(?:the )?(?:key|value) (.+)`, []string{"$w $1"}},
}

// compiledPhrase is a nearPhrase with its regular expressions.
type compiledPhrase struct {
	words, rest *regexp.Regexp
	meant       []string
}

var compilePhrases = sync.OnceValue(func() (all []compiledPhrase) {
	for _, p := range slices.Concat(nearWords, nearForms) {
		all = append(all, compiledPhrase{regexp.MustCompile(`^(?:` + p.words + `)$`), regexp.MustCompile(`(?i)^(?:` + p.rest + `)$`), p.meant})
	}
	return all
})

// isNearWord reports whether a word is in nearWords, and stands for no operation of the protocol.
func (r reader) isNearWord(word string) bool {
	isListed := slices.ContainsFunc(compilePhrases()[:len(nearWords)], func(p compiledPhrase) bool { return p.words.MatchString(word) })
	return isListed && r.findMeantOperation(word) == nil
}

// listNearLines returns what the user may mean by a line, as groups of alternatives. A group is only considered if
// the entrance accepts no line of those before it.
func (r reader) listNearLines(line string) (groups [][]string) {
	word, rest := cutWord(line)
	verb := r.findVerb(word)
	if findNodes(word, r.sys) != nil {
		verb, _, _ = strings.Cut(line, " ") // as it was typed
	}

	phrases := compilePhrases()
	if !r.isNearWord(word) {
		phrases = phrases[len(nearWords):]
	}

	for _, p := range phrases {
		if !(p.words.MatchString(word) || p.words.MatchString(verb)) || !p.rest.MatchString(rest) {
			continue
		}
		for _, template := range p.meant {
			meant := p.rest.ReplaceAllString(rest, strings.ReplaceAll(template, "$w", verb))
			if firstWord(meant) == "until" { // the user will see the guessed expression before it runs
				meant = cmp.Or(script.Meant(meant, r.sys), meant)
			}
			groups = append(groups, r.expand(strings.TrimSpace(meant)))
		}
	}
	return groups
}

// findVerb returns the keyword for which a word is a synonym, such as "crash" for "kill", or else the word.
func (r reader) findVerb(word string) string {
	example := string(r.sys.Nodes()[0].ID)
	for _, operands := range []string{example, example + ">" + example} {
		if line := script.Rephrased(word+" "+operands, r.sys); line != "" && !isCall(line) {
			return firstWord(line)
		}
	}
	return word
}

var placeholder = regexp.MustCompile(`\{(node|host|leader|message)(?: (\S+))?\}`)

// expand returns the lines in which the placeholder of a template has each of its values. {node} and {host} stand for
// any host, {leader} for that of a leader, and {message} for any message in flight. {message WORD} must have that
// kind or node, and {node WORD} is WORD if that names a node.
func (r reader) expand(template string) (lines []string) {
	m := placeholder.FindStringSubmatch(template)
	if m == nil {
		return []string{template}
	}

	var values []string
	switch kind, word := m[1], m[2]; {
	case kind == "message":
		values = r.listMessages(word)
	case word == "":
		values = r.listHosts(kind == "leader")
	case findNodes(word, r.sys) != nil:
		values = []string{word}
	}

	for _, value := range values {
		lines = append(lines, strings.Replace(template, m[0], value, 1))
	}
	return lines
}

// listHosts returns the names of the hosts, or only of those with a leader. Those in the middle of the picture come
// first.
func (r reader) listHosts(onlyLeaders bool) []string {
	var hubs, others []string
	for _, n := range r.sys.Nodes() {
		role := r.sys.Role(n.ID)
		name := r.sys.Protocol().NodeName(engine.NodeID(r.sys.HostOf(n.ID)))
		switch {
		case onlyLeaders && (role.Leads == nil || !role.Leads(r.world.Node(n.ID))):
		case role.Hub:
			hubs = append(hubs, name)
		default:
			others = append(others, name)
		}
	}
	return append(hubs, others...)
}

// listMessages returns the first messages in flight as the operands of a step. Unless word is empty, it must be a
// message's kind, sender or receiver.
func (r reader) listMessages(word string) (operands []string) {
	const maxMessages = 20
	p := r.sys.Protocol()
	for _, m := range r.world.Flight() {
		from, to := p.NodeName(m.From), p.NodeName(m.To)
		isNamed := slices.ContainsFunc([]string{m.Kind, m.Kind + "s", from, to}, func(name string) bool { return strings.EqualFold(name, word) })
		if (word == "" || isNamed) && len(operands) < maxMessages {
			operands = append(operands, from+">"+to+" "+m.Kind)
		}
	}
	return operands
}
