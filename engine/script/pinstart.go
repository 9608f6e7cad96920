package script

import (
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/vocabulary"
	"synod/internal/prose"
)

// pinStartLines makes a recording keep the reading that its release gave to its start lines and assumptions.
func (s *Script) pinStartLines(p *engine.Protocol) {
	if s.Head.Encoding == 0 || p.PinStart == nil {
		return
	}
	pin := func(lines []string) (pinned []string, differs bool) {
		pinned = p.PinStart(lines, s.Head.Encoding, func(name string) string { return vocabulary.ID(s.Head.Config.Names, name) })
		for i := range lines {
			if pinned[i] != lines[i] {
				s.Notice = "the reading of start lines was corrected after this was recorded; '" + lines[i] + "' keeps its old reading"
			}
		}
		return pinned, !slices.Equal(pinned, lines)
	}
	if pinned, differs := pin(s.Head.Config.Start); differs {
		s.Head.Config.Start = pinned
	}
	for i := range s.Entries {
		c := &s.Entries[i].Choice
		if c.Verb != engine.Assume || c.Late() {
			continue
		}
		node := string(c.From) + " "
		lines := prose.FormatEach(strings.Split(c.Key, ";"), func(line string) string { return node + strings.TrimSpace(line) })
		if pinned, differs := pin(lines); differs {
			c.Key = prose.JoinFunc(pinned, "; ", func(line string) string { return strings.TrimPrefix(line, node) })
		}
	}
}
