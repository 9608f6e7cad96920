package cli

import (
	"bufio"
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/vocabulary"
	"synod/internal/usertext"
	"synod/presets"
	"synod/ui/internal/freeplay/playbook"
	"synod/ui/internal/narrate"
	"synod/ui/internal/picture/algorithm"
	"synod/ui/internal/text/textwidth"
)

// protocolCommand returns synod protocol, which documents a protocol's algorithm, parameters, rules, calls,
// limits and properties from its declaration.
func (a *app) protocolCommand() *cobra.Command {
	var differs, all bool
	cmd := newCommand("protocol [PROTOCOL] [--all] [--labels NAME] [--differs]", cobra.MaximumNArgs(1), func(args []string) error {
		switch {
		case len(args) == 0 && differs:
			return a.printDifferences(presets.Protocols())
		case len(args) == 0:
			return a.printProtocols()
		}
		m := resolveName(args[0])
		p := cmp.Or(m.protocol, m.playedProtocol())
		if p == nil || m.isSystem() {
			return unknownProtocolError(args[0])
		}
		if _, err := p.Labelled(a.labels); err != nil {
			return usageErrorf("%s", err)
		}
		if differs {
			return a.printDifferences(script.Registry{p})
		}
		return a.printProtocol(p, all)
	})
	cmd.Flags().BoolVar(&all, "all", false, "list every rule switch, not only the classic ones, and the values that mutations can replace")
	cmd.Flags().BoolVar(&differs, "differs", false, "print only how real systems differ from the simulation")
	a.addLabelsFlag(cmd)
	return cmd
}

// unknownProtocolError suggests a similar protocol or, for the name of a real system, the command
// that shows it.
func unknownProtocolError(name string) error {
	var shown []string
	for _, p := range presets.Protocols() {
		for _, set := range p.Labels {
			if strings.EqualFold(set.Name, name) {
				shown = append(shown, "synod protocol "+p.Name+" --labels "+set.Name)
			}
		}
	}
	if len(shown) > 0 {
		return usageErrorf("there is no protocol '%s', but that system is modelled: write %s", name, strings.Join(shown, " or "))
	}
	return usageErrorf("there is no protocol '%s'; expected %s", name, usertext.Nearest(name, presets.Protocols().Names()))
}

func (a *app) printProtocols() error {
	var rows [][]string
	for _, p := range presets.Protocols() {
		rows = append(rows, []string{p.Name, p.Title})
	}
	return a.printLines(a.formatTable(nil, rows)...)
}

// referenceWriter prints sections of names and descriptions in two columns. A section's title
// appears only once the section has content.
type referenceWriter struct {
	out          *bufio.Writer
	sanitize     func(string) string
	pendingTitle string
}

// The widths of the name and description columns.
const (
	nameColumn = 24
	textColumn = 50
)

func (rw *referenceWriter) startSection(text string) { rw.pendingTitle = text }

// writeEntry writes a name and its description. A long name gets its own line.
func (rw *referenceWriter) writeEntry(name, text string) {
	if len(name) > nameColumn {
		rw.writeParagraph("  "+rw.sanitize(name), "", 1)
		name = ""
	}
	rw.writeParagraph(fmt.Sprintf("  %-*s ", nameColumn, rw.sanitize(name)), text, textColumn)
}

// writeParagraph wraps text to w cells with a hanging indent under lead. It first writes any
// pending title.
func (rw *referenceWriter) writeParagraph(lead, text string, w int) {
	if rw.pendingTitle != "" {
		fmt.Fprintf(rw.out, "\n%s\n", rw.sanitize(rw.pendingTitle))
		rw.pendingTitle = ""
	}
	for part := range strings.SplitSeq(wrapWords(text, w), "\n") {
		fmt.Fprintln(rw.out, lead+rw.sanitize(part))
		lead = strings.Repeat(" ", textwidth.Cells(lead))
	}
}

// writeSwitches writes the rules that can be switched off, under their topics. Unless all is set,
// a protocol with classic switches gets only those, and a line on how to see the rest.
func (rw *referenceWriter) writeSwitches(p *engine.Protocol, all bool) {
	all = all || !slices.ContainsFunc(p.Rules, func(r engine.Rule) bool { return r.Classic })
	topic, shown := "", 0
	for _, r := range p.Rules {
		if !r.Switch || (!all && !r.Classic) {
			continue
		}
		shown++
		if r.Topic != topic {
			topic = r.Topic
			rw.writeTopic(topic)
		}
		rw.writeEntry(r.ID, strings.TrimSpace(r.Off+" "+describeBreakage(r.Breaks)))
	}
	if total := len(p.Switches()); shown < total {
		rw.writeNote(fmt.Sprintf("These are the %d classic switches. synod protocol %s --all lists all %d.", shown, p.Name, total))
	}
}

// writeMutable writes the names that mutations may use, under their topics, or else how to see them.
func (rw *referenceWriter) writeMutable(p *engine.Protocol, all bool) {
	if !all && len(p.Mutable) > 0 {
		rw.writeParagraph("  ", "synod protocol "+p.Name+" --all lists them.", nameColumn+textColumn)
		return
	}
	for i, m := range p.Mutable {
		if i == 0 || m.Topic != p.Mutable[i-1].Topic {
			rw.writeTopic(m.Topic)
		}
		rw.writeEntry(m.Name, m.Help)
	}
}

// writeNote writes a remark at the end of a section.
func (rw *referenceWriter) writeNote(text string) {
	rw.writeParagraph("", "", 1)
	rw.writeParagraph("  ", text, nameColumn+textColumn)
}

func (rw *referenceWriter) writeTopic(topic string) {
	rw.writeParagraph("", "", 1)
	rw.writeParagraph(" ", topic+":", nameColumn+textColumn)
}

func (a *app) printProtocol(p *engine.Protocol, all bool) error {
	w, err := engine.New(p, engine.Config{Labels: a.labels})
	if err != nil {
		return err
	}
	declared := p
	p = w.System().Protocol()
	s := &referenceWriter{out: bufio.NewWriter(a.out), sanitize: a.sanitize}
	fmt.Fprintf(s.out, "%s: %s\n", p.Name, a.sanitize(p.Title))
	for line := range strings.Lines("\n" + p.About) {
		fmt.Fprintln(s.out, a.sanitize(strings.TrimSpace(line)))
	}
	if err := s.writeAlgorithm(declared, w.System(), a.ascii); err != nil {
		return err
	}
	s.startSection("params:")
	for i := range p.Params {
		s.writeEntry(p.Params[i].Name, describeParam(&p.Params[i]))
	}
	s.startSection("rules that can be switched off (off: [RULE]), and what happens without them:")
	s.writeSwitches(p, all)
	s.startSection("values that can be replaced (a line 'SITE.VALUE: EXPRESSION' below mutate:):")
	s.writeMutable(p, all)
	s.startSection("operations that clients can call:")
	s.writeCalls(p)
	s.startSection("timers:")
	for _, r := range p.Roles {
		for _, t := range r.Timers {
			s.writeEntry("fire "+r.ID+" "+t.Name, t.Help)
		}
	}
	s.startSection("limits for the fault model and the model checker:")
	for _, l := range p.Limits {
		s.writeEntry(l.Name, l.Help)
	}
	s.startSection("properties:")
	s.writeProperties(declared, w.System())
	s.writeLabels(p, a.labels)
	return s.out.Flush()
}

// writeAlgorithm writes the pseudocode, if the protocol has any. With the labels of a real system, it has that
// system's settings too.
func (rw *referenceWriter) writeAlgorithm(p *engine.Protocol, sys *engine.System, ascii bool) error {
	rw.startSection("the algorithm, with the default settings:")
	if system := playbook.FindSystem(sys.Labels()); system != nil && system.Protocol == p.Name {
		cfg, err := script.Changed(sys, system.Overrides())
		if err != nil {
			return err
		}
		w, err := engine.New(p, cfg)
		if err != nil {
			return err
		}
		sys = w.System()
		rw.startSection("the algorithm, with the default settings of " + system.Title + ":")
	}

	for _, line := range algorithm.Of(sys).Code(ascii) {
		rw.writeParagraph(rw.sanitize(" "+line), "", 1)
	}
	return nil
}

// writeProperties lists the properties of the default system, and then those that one other setting
// adds.
func (rw *referenceWriter) writeProperties(p *engine.Protocol, defaults *engine.System) {
	listed := map[string]bool{}
	write := func(sys *engine.System, condition string) {
		for _, q := range sys.AllProperties() {
			if !listed[q.ID] {
				listed[q.ID] = true
				rw.writeEntry(q.ID, q.Statement+condition)
			}
		}
	}
	write(defaults, "")
	for _, param := range p.Params {
		for _, value := range listSampleValues(param) {
			settings := []engine.Setting{{Name: param.Name, Values: []string{value}}}
			if w, err := engine.New(p, engine.Config{Labels: defaults.Labels(), Settings: settings}); err == nil {
				write(w.System(), " It applies with settings such as "+param.Name+"="+value+".")
			}
		}
	}
}

// listSampleValues returns values of a parameter that may switch a feature on.
func listSampleValues(param engine.Param) []string {
	switch {
	case param.Kind == engine.Bool:
		return []string{"true"}
	case param.Kind == engine.Int && param.Default == "0":
		return []string{"1"}
	}
	return param.Choices
}

// writeLabels lists the protocol's label sets, and the labels and differences of the named one.
func (rw *referenceWriter) writeLabels(p *engine.Protocol, name string) {
	rw.startSection("sets of names from papers, courses and systems (labels: NAME):")
	for _, set := range p.Labels {
		rw.writeEntry(set.Name, set.Title)
	}
	set := p.LabelSet(name)
	rw.startSection("its names in " + set.Title + ":")
	for _, l := range set.Labels {
		rw.writeEntry(l.Of+" "+l.ID, l.Name)
	}
	rw.startSection("where " + set.Title + " differs:")
	rw.writeDifferences(&set)
}

// writeDifferences lists how a real system differs from the simulated protocol.
func (rw *referenceWriter) writeDifferences(set *vocabulary.LabelSet) {
	if set.Version != "" {
		rw.writeParagraph("  ", narrate.Phrase("version-of", set.Version), nameColumn+1+textColumn)
	}
	for i, d := range set.Differs {
		lead := fmt.Sprintf("  %d. ", i+1)
		rw.writeParagraph(lead, d.Text+" ("+d.Source+")", nameColumn+3+textColumn-len(lead))
	}
}

// writeNewDifferences is writeDifferences, but refers to the list before it for the items that the
// two share.
func (rw *referenceWriter) writeNewDifferences(set vocabulary.LabelSet, previous *vocabulary.LabelSet) {
	var shared []string
	for i, d := range previous.Differs {
		if at := slices.Index(set.Differs, d); at >= 0 {
			set.Differs = slices.Delete(slices.Clone(set.Differs), at, at+1)
			shared = append(shared, strconv.Itoa(i+1))
		}
	}
	rw.writeDifferences(&set)
	if len(shared) > 0 {
		rw.writeParagraph("  ", "These items of the list above apply too: "+strings.Join(shared, ", ")+".", nameColumn+1+textColumn)
	}
}

// printDifferences prints how real systems differ from the given protocols: the system named by
// --labels, or all.
func (a *app) printDifferences(protocols script.Registry) error {
	var out strings.Builder
	s := &referenceWriter{out: bufio.NewWriter(&out), sanitize: a.sanitize}
	for _, p := range protocols {
		var previous vocabulary.LabelSet
		for _, set := range p.Labels {
			if a.labels == "" || a.labels == set.Name {
				s.startSection(set.Title + " (protocol: " + p.Name + ", labels: " + set.Name + ")")
				s.writeNewDifferences(set, &previous)
				previous = set
			}
		}
	}
	if err := s.out.Flush(); err != nil {
		return err
	}
	if out.Len() == 0 {
		return usageErrorf("no real system matches; synod protocol --differs lists them all")
	}
	return a.printLines(strings.Split(strings.TrimSpace(out.String()), "\n")...)
}

// describeBreakage returns a sentence on what fails without a rule, or "".
func describeBreakage(what string) string {
	if what == "" {
		return ""
	}
	return "What goes wrong: " + what + "."
}

// describeParam returns a parameter's help text with its range and default.
func describeParam(p *engine.Param) string {
	text := p.Help
	switch {
	case len(p.Choices) > 0:
		text += " (" + strings.Join(p.Choices, ", ") + ")"
	case p.Kind == engine.Int:
		text += fmt.Sprintf(" (%d to %d)", p.Min, p.Max)
	}
	if p.Default != "" {
		text += "; " + p.Default + " by default"
	}
	return text
}

func (rw *referenceWriter) writeCalls(p *engine.Protocol) {
	for _, r := range p.Roles {
		for _, c := range r.Calls {
			form := "call " + r.ID + " " + c.Name
			for _, arg := range c.Args {
				if arg.Optional {
					form += " [" + arg.Name + "]"
				} else {
					form += " " + strings.ToUpper(arg.Name)
				}
			}
			rw.writeEntry(form, c.Help)
		}
	}
}
