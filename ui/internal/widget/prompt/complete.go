package prompt

import (
	"strings"

	"synod/internal/prose"
)

// complete extends the input to the common prefix of its completions. If there is nothing to
// extend, it cycles through them in the given direction.
func (s *session) complete(by int) {
	if s.Complete == nil {
		return
	}
	if typed := s.input.String(); s.completions == nil || typed != s.inserted {
		s.completions, s.completion = s.Complete(typed), -1
		if len(s.completions) == 0 {
			s.completions = nil
			return
		}
		if common := CommonPrefix(s.completions); common != typed {
			s.replaceInput(common)
			if len(s.completions) > 1 {
				return
			}
		}
	}
	n := len(s.completions)
	s.completion = ((s.completion+by)%n + n) % n
	s.replaceInput(s.completions[s.completion])
	if n == 1 {
		s.completions = nil
	}
}

func (s *session) replaceInput(text string) {
	s.inserted, s.problem, s.note = text, "", ""
	s.input.Set(text)
}

// CommonPrefix returns the longest valid UTF-8 prefix of one or more lines.
func CommonPrefix(lines []string) string {
	prefix := lines[0]
	for _, l := range lines[1:] {
		for !strings.HasPrefix(l, prefix) {
			prefix = prefix[:len(prefix)-1]
		}
	}
	return strings.ToValidUTF8(prefix, "")
}

// completionsHint lists the completions, each from the word in which they start to differ.
func (s *session) completionsHint() string {
	from := strings.LastIndexAny(CommonPrefix(s.completions), " (,") + 1
	ends := prose.JoinFunc(s.completions, " · ", func(c string) string { return strings.TrimSpace(c[from:]) })
	return "tab: " + ends
}

// recallHistory replaces the input with an older (by < 0) or newer line of the history.
func (s *session) recallHistory(by int) {
	to := s.historyPos + by
	if to < 0 || to > len(s.history) {
		return
	}
	if s.historyPos == len(s.history) {
		s.draft = s.input.String()
	}
	s.historyPos = to
	if to == len(s.history) {
		s.replaceInput(s.draft)
	} else {
		s.replaceInput(s.history[to])
	}
}
