package narrate

import (
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/engine/vocabulary"
	"synod/internal/prose"
	"synod/ui/internal/narrate/outlook"
)

// Label formats a message as its short kind, key and text: "promise 2.P2 (1.P1 pear)".
func Label(p *engine.Protocol, m *engine.Message) string {
	return p.Named(formatLabel(p, m.Kind, m.Key, m.Text))
}

func formatLabel(p *engine.Protocol, kind, key, text string) string {
	text = p.Format("message "+kind, key, text)
	short, plain := kind, false
	if k := p.Kind(kind); k != nil {
		plain = k.Plain
		if k.Short != "" {
			short = k.Short
		}
	}
	open, shut := "(", ")"
	if text == "" || plain {
		open, shut = "", ""
	}
	gap, space := "", ""
	if short != "" && key != "" {
		gap = " "
	}
	if text != "" && short+key != "" {
		space = " "
	}
	return short + gap + key + space + open + text + shut
}

// Message formats a message with its sender and receiver: "A2▸P2 promise 2.P2 (1.P1 pear)".
func Message(p *engine.Protocol, m *engine.Message) string {
	return p.NodeName(m.From) + "▸" + p.NodeName(m.To) + " " + Label(p, m)
}

// Choice formats a choice for a list: "deliver A2▸P2 promise 2.P2 (1.P1 pear)".
func Choice(p *engine.Protocol, c engine.Choice) string {
	link := p.NodeName(c.From) + "▸" + p.NodeName(c.To)
	switch {
	case c.Verb.OfMessage() || c.Late():
		s := strings.TrimSpace(c.Verb.String() + " " + link + " " + p.Named(formatLabel(p, c.Kind, c.Key, c.Text)))
		if c.N > 0 {
			s += " ~" + strconv.Itoa(c.N)
		}
		if c.Deviation != "" {
			s += " deviate=" + c.Deviation
		}
		return s
	case (c.Verb == engine.CutLink || c.Verb == engine.HealLink) && c.From != "" && c.N == engine.OneWay:
		return c.Verb.String() + " " + link
	}
	return FormatTypable(p, c)
}

// FormatTypable formats a choice with display names, in a form that can also be typed.
func FormatTypable(p *engine.Protocol, c engine.Choice) string {
	c.From, c.To = engine.NodeID(p.NodeName(c.From)), engine.NodeID(p.NodeName(c.To))
	switch {
	case c.Verb == engine.CallOp:
		c.Key = strings.Join(p.NamedCall(c.Kind, c.Args()), " ")
		return c.Line()
	case c.Verb == engine.PartitionHosts:
		c.Key = prose.JoinFunc(strings.Fields(c.Key), " ", func(host string) string { return p.NodeName(engine.NodeID(host)) })
	case c.Verb.OfMessage():
		c.Text = p.Format("message "+c.Kind, c.Key, c.Text)
	}
	return p.Named(c.Line())
}

// Usage returns the usage line of an operation: "put <key> [value]".
func Usage(spec *engine.CallSpec) string {
	u := spec.Name
	for _, a := range spec.Args {
		if a.Optional {
			u += " [" + a.Name + "]"
		} else {
			u += " <" + a.Name + ">"
		}
	}
	return u
}

// WithDisplayNames replaces the node IDs in text by the names that the picture shows. A node that shares a host gets the
// host's name, and then any names that the user has chosen are applied.
func WithDisplayNames(sys *engine.System, text string) string {
	if hosts := outlook.FindHostReplacements(sys, text); hosts != nil {
		text = vocabulary.Reword(text, hosts)
	}
	return sys.Protocol().Named(text)
}

// Fill fills in one of a rule's templates, such as "{node} promises {1}", with display names in place of node IDs.
// why identifies the rule, the node that applied it in step s, and the arguments.
func Fill(s *engine.Step, why engine.Why, template string) string {
	sys := s.From.System()
	why = outlook.ReviseForObserver(s, why)
	why.Node = engine.NodeID(WithDisplayNames(sys, string(why.Node)))

	// If the rule declares the types of its arguments, Narrate can format each by its type. A value that is spelled
	// like a node then stays as it is.
	if rule := sys.Protocol().Rule(why.Rule); rule != nil && rule.Args != "" {
		why.Args = nameHostsInArgs(s, why.Args, strings.Fields(rule.Args))
		return s.Narrate(why, template)
	}

	rawText := why.Fill(template) // inserts the arguments verbatim
	return replaceNodeIDs(s, rawText)
}

// replaceNodeIDs replaces the node IDs in a text about step s by their display names.
func replaceNodeIDs(s *engine.Step, text string) string {
	// WithDisplayNames is cheap, but would also replace a stored value that is spelled like an ID.
	mayContainIDs := WithDisplayNames(s.From.System(), text) != text
	if !mayContainIDs {
		return text
	}

	// WithDisplayNamesIn tells the two apart, but needs the state after the step, which is costly to build.
	return WithDisplayNamesIn(s.World(), text)
}

// nameHostsInArgs returns a copy of a rule's arguments in which nodes have the names of their hosts, as in the
// picture. types has the declared type of each argument.
func nameHostsInArgs(s *engine.Step, args, types []string) []string {
	named := slices.Clone(args)
	for i := range min(len(args), len(types)) {
		replacements := outlook.FindHostReplacements(s.From.System(), args[i])
		if replacements == nil {
			continue
		}

		switch types[i] {
		case "node":
			named[i] = vocabulary.Reword(args[i], replacements)
		case "phrase": // it may quote the user's keys and values, which World.Reword leaves alone
			named[i] = s.World().Reword(args[i], replacements)
		}
	}
	return named
}

// WithDisplayNamesIn is WithDisplayNames for a sentence about the state w, whose keys and values stay as they are.
func WithDisplayNamesIn(w *engine.World, text string) string {
	return w.Protocol().Named(nameHosts(w, text))
}

// nameHosts replaces node IDs in text by the names of their hosts, as the picture shows them. A key or a value in w
// stays as it is, even if it is spelled like a node.
func nameHosts(w *engine.World, text string) string {
	if hosts := outlook.FindHostReplacements(w.System(), text); hosts != nil {
		return w.Reword(text, hosts)
	}
	return text
}

// messageName names a message in a sentence, as its chip does if it has one.
func messageName(sys *engine.System, m *engine.Message) string {
	if label := outlook.LabelMessage(sys, m); label != "" {
		return label
	}
	return formatLabel(sys.Protocol(), m.Kind, m.Key, m.Text)
}
