package narrate

import (
	_ "embed" // for go:embed
	"strconv"
	"strings"

	"synod/engine"
	"synod/internal/prose"
	"synod/ui/internal/narrate/outlook"
)

//go:embed words.txt
var phrasesText string

var phrases = engine.MustRules(phrasesText)

// Phrase returns the phrase id from words.txt, with its arguments filled in.
func Phrase(id string, args ...string) string { return phrases.Say(id, args...) }

// fillPhrase is like Phrase for a phrase that also mentions {node}.
func fillPhrase(id string, node engine.NodeID, args ...string) string {
	return engine.Why{Node: node, Args: args}.Fill(phrases.Find(id).Did)
}

// describeChoice adds the simulator's own description of a step, for when no protocol rule
// describes it.
func (nr *narrator) describeChoice(s *engine.Step) {
	switch c := s.Choice; c.Verb {
	case engine.DeliverMsg:
		nr.describeDelivery(s)
	case engine.DropMsg, engine.DupMsg:
		nr.describeMessageFault(s)
	case engine.CrashHost:
		nr.describeCrash(s)
	case engine.RestartHost:
		nr.describeRestart(s)
	case engine.FireTimer:
		nr.describeTimer(s)
	case engine.CutLink, engine.HealLink:
		nr.describeLink(c)
	case engine.PartitionHosts:
		nr.addPhrase("partition", "", formatPartition(s.From.System(), c))
	case engine.AdvanceClock, engine.Wait:
		nr.describeClocks(s)
	case engine.CallOp:
		nr.describeCall(s)
	case engine.Assume:
		nr.describeAssumption(s)
	}
}

// describeMessageFault describes a duplicated or dropped message. The network is to blame for a drop
// only if the message could have arrived, and only then may a copy arrive.
func (nr *narrator) describeMessageFault(s *engine.Step) {
	c, sys := s.Choice, s.From.System()
	id := c.Verb.String()
	switch {
	case s.From.Cut(sys.HostOf(c.From), sys.HostOf(c.To)):
		id += "-cut"
	case !s.From.Up(c.To):
		id += "-down"
	case c.Verb == engine.DropMsg && countCopies(s) > 1:
		id = "drop-copy"
	}
	name := messageName(sys, s.Taken)
	if outlook.IsErrorReply(sys, s.Taken) {
		name = "the error reply ‘" + name + "’"
	}
	nr.addPhrase(id, c.To, string(c.From), name, string(sys.HostOf(c.From)), string(sys.HostOf(c.To)))
}

// countCopies returns how many copies of the step's message were in flight before it.
func countCopies(s *engine.Step) (n int) {
	for _, e := range s.From.Flight() {
		if m := s.Taken; e.From == m.From && e.To == m.To && e.Kind == m.Kind && e.Key == m.Key && e.Text == m.Text {
			n++
		}
	}
	return n
}

func (nr *narrator) describeDelivery(s *engine.Step) {
	id := "deliver"
	if s.Idle() {
		id = "deliver-idle"
	}
	nr.addPhrase(id, s.Choice.To, string(s.Choice.From), messageName(s.From.System(), s.Taken))
}

func (nr *narrator) describeTimer(s *engine.Step) {
	c := s.Choice
	if help := s.From.System().Role(c.From).Timer(c.Kind).Help; help != "" {
		nr.addPhrase("fire-for", c.From, c.Kind, strings.TrimRight(help, "."))
		return
	}
	nr.addPhrase("fire", c.From, c.Kind)
}

func (nr *narrator) describeAssumption(s *engine.Step) {
	switch c := s.Choice; {
	case c.Late():
		nr.addPhrase("assume-late", c.To, string(c.From), messageName(s.From.System(), s.Taken))
	case c.Key == engine.Wiped:
		nr.addPhrase("assume-wiped", c.From)
	default:
		nr.addPhrase("assume", c.From, c.Key)
	}
}

func (nr *narrator) describeCall(s *engine.Step) {
	c := s.Choice
	id := "call"
	if s.From.System().Role(c.From).Client {
		id = "call-self"
	}
	nr.addPhrase(id, c.From, strings.TrimSpace(c.Kind+" "+c.Key))
}

func (nr *narrator) describeCrash(s *engine.Step) {
	c, sys := s.Choice, s.From.System()
	nodes := sys.NodesOn(engine.HostID(c.From))
	links := ""
	if sys.Config().Network == engine.Fifo {
		links = "-links" // a crash also breaks the host's connections
	}
	nr.addPhrase("crash"+links, c.From)
	if c.Kind != "" && c.Kind != engine.Volatile {
		nr.addPhrase("crash-loses-more", c.From, c.Kind, lossHelp(sys, nodes, c.Kind))
		if lost := formatLostFields(s, nodes, true); lost != "" {
			nr.lost = Phrase("lost-more", c.Kind, lost)
		}
	} else if lost := formatLostFields(s, nodes, false); lost != "" {
		nr.addPhrase("crash-loses", c.From, lost)
		nr.lost = Phrase("lost", lost)
	} else {
		nr.addPhrase("crash-loses-nothing", c.From)
	}
}

// describePendingOps adds a sentence for each operation that a crash leaves without a response.
func (nr *narrator) describePendingOps(s *engine.Step) {
	for _, n := range s.From.System().NodesOn(engine.HostID(s.Choice.From)) {
		if op := s.From.History().Pending(n); op != nil {
			nr.addPhrase("crash-pending", n, formatOperation(s.From.System().Protocol(), op))
		}
	}
}

func (nr *narrator) describeRestart(s *engine.Step) {
	c := s.Choice
	nr.addPhrase("restart", c.From)
	nodes := s.From.System().NodesOn(engine.HostID(c.From))
	if disk := formatDurableFields(s.From, nodes); disk != "" {
		nr.addPhrase("restart-keeps", c.From, disk)
	} else {
		nr.addPhrase("restart-keeps-nothing", c.From)
	}
}

func (nr *narrator) describeLink(c engine.Choice) {
	id := c.Verb.String()
	switch {
	case c.From == "":
		id += "-all"
	case c.N == engine.OneWay:
		id += "-one"
	}
	nr.addPhrase(id, "", string(c.From), string(c.To))
}

func (nr *narrator) describeClocks(s *engine.Step) {
	c, w := s.Choice, s.From
	if c.Verb == engine.Wait {
		nr.addPhrase("wait", "", formatTicks(c.N))
	} else {
		nr.addPhrase("clock", c.From, strconv.FormatInt(w.Clock(engine.HostID(c.From))+int64(c.N), 10), formatTicks(c.N))
	}
	for _, n := range w.System().Nodes() {
		if c.Verb == engine.AdvanceClock && n.Host != engine.HostID(c.From) {
			continue
		}
		now := w.Clock(n.Host)
		for _, timer := range w.Timers(n.ID) {
			if timer.At > now && timer.At <= now+int64(c.N) {
				nr.addPhrase("due", n.ID, timer.Name)
			}
		}
	}
}

func formatTicks(n int) string {
	if n == 1 {
		return "1 tick"
	}
	return strconv.Itoa(n) + " ticks"
}

// formatPartition lists the groups of a partition, including the implicit group of remaining hosts.
func formatPartition(sys *engine.System, c engine.Choice) string {
	var parts []string
	named := map[engine.HostID]bool{}
	for _, g := range c.Groups() {
		parts = append(parts, prose.Join(g, " "))
		for _, h := range g {
			named[h] = true
		}
	}
	var rest []engine.HostID
	for _, h := range sys.Hosts() {
		if !named[h] {
			rest = append(rest, h)
		}
	}
	if len(rest) > 0 {
		parts = append(parts, prose.Join(rest, " "))
	}
	return WithDisplayNames(sys, strings.Join(parts, " | "))
}

func lossHelp(sys *engine.System, nodes []engine.NodeID, id string) string {
	for _, n := range nodes {
		for _, l := range sys.Role(n).Losses {
			if l.ID == id {
				return strings.TrimRight(l.Help, ".")
			}
		}
	}
	return ""
}

// formatDurableFields lists the non-empty durable fields of nodes.
func formatDurableFields(w *engine.World, nodes []engine.NodeID) string {
	var kept []engine.Field
	for _, n := range nodes {
		for _, f := range w.Node(n).Fields() {
			if f.Durable && DashIfEmpty(f.Text) != emptyMark {
				kept = append(kept, f)
			}
		}
	}
	return formatFieldList(w.Protocol(), kept)
}

// maxListedFields is the number of fields that a sentence lists with their values.
const maxListedFields = 3

// formatFieldList lists a few fields with their values, and of more only the first names.
func formatFieldList(p *engine.Protocol, fields []engine.Field) string {
	var parts []string
	for _, f := range fields[:min(len(fields), maxListedFields)] {
		part := p.FieldName(f.ID)
		if len(fields) <= maxListedFields {
			part += " " + p.Format("field", f.ID, f.Text)
		}
		parts = append(parts, part)
	}
	list := strings.Join(parts, ", ")
	if more := len(fields) - maxListedFields; more > 0 {
		list += " and " + prose.Count(more, "more field", "more fields")
	}
	return list
}

// formatLostFields lists the non-empty fields of nodes that step s changed: the volatile ones and,
// with disk, the durable ones too.
func formatLostFields(s *engine.Step, nodes []engine.NodeID, disk bool) string {
	var lost []engine.Field
	for _, n := range nodes {
		after := s.After(n).Fields()
		for _, f := range s.From.Node(n).Fields() {
			now, _ := fieldText(after, f.ID)
			if (disk || !f.Durable) && DashIfEmpty(f.Text) != emptyMark && now != f.Text {
				lost = append(lost, f)
			}
		}
	}
	return formatFieldList(s.From.Protocol(), lost)
}
