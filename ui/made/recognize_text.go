package made

import (
	"regexp"
	"slices"
	"strings"

	"synod/engine/script"
	"synod/ui/canvas"
)

// Recognizers for unsigned text files. Each matches a structure that a user is unlikely to write.
// In doubt, a file belongs to the user.

// splitLines returns the lines of text, or nil if it does not end in a newline.
func splitLines(text []byte) []string {
	all := strings.Split(strings.ReplaceAll(string(text), "\r\n", "\n"), "\n")
	if len(all) < 2 || all[len(all)-1] != "" {
		return nil
	}
	return all[:len(all)-1]
}

var traceTitle = regexp.MustCompile(`can (it|one) break from here\?$|can it be reached from here\?$|^can \S+ know .*\?$|^run [0-9]+ of seed [0-9]+ breaks \S+$` + // of earlier releases
	`|^Can .* (be violated|know .*)\?$|^Is (a state reachable in which .*|'.*' reachable)\?$|^Liveness: eventually .*\?$|^A violation of \S+, from random runs with seed [0-9]+$`)

// isTrace reports whether text is a trace from check or walk: a canonically formatted script with a
// generated title, steps, and one final expectation.
func isTrace(text []byte) bool {
	s, err := script.Parse("", text)
	if err != nil || len(s.Entries) == 0 || len(s.Head.Comments) > 0 || s.Head.Encoding != 0 || !traceTitle.MatchString(s.Head.Title) {
		return false
	}
	last := len(s.Entries) - 1
	for i := range s.Entries {
		if kind := s.Entries[i].Kind; (kind != script.Choose && i < last) || (kind != script.Expect && i == last) {
			return false
		}
	}
	return strings.Join(strings.Fields(s.Print()), "") == strings.Join(strings.Fields(string(text)), "")
}

var (
	paragraphStart = regexp.MustCompile("^(## |> |\\*|- |[0-9]+\\. |\\| \\| |In flight: |```synod$)")
	numberedAnswer = regexp.MustCompile(`^[0-9]+\. `)
)

// isMarkdown reports whether text is a Markdown export, by the start of each paragraph and the
// script at the end.
func isMarkdown(text []byte) bool {
	all := splitLines(text)
	if len(all) < 3 || !strings.HasPrefix(all[0], "# ") || all[len(all)-1] != "```" || !strings.Contains(string(text), "\n```synod\n") {
		return false
	}
	before, paragraph := all[0], 0
	for i, line := range all[1:] {
		if all[i] != "" || line == "" {
			continue
		}
		paragraph++
		// The summary below the title and the explanation after an answer are free text.
		if paragraph > 1 && !numberedAnswer.MatchString(before) && !paragraphStart.MatchString(line) {
			return false
		}
		before = line
	}
	return true
}

// svgHeader matches the start of a figure or run, of a run as release 2026-11-28 drew it, and of a
// screen.
var svgHeader = regexp.MustCompile(`^<svg xmlns="http://www\.w3\.org/2000/svg" viewBox="0 0 [0-9]+ [0-9]+" width="[0-9]+" height="[0-9]+"` +
	`( font-family="Arial, Helvetica, 'Liberation Sans', sans-serif" font-size="16">\n<title>[^<]*</title>\n<rect width="[0-9]+" height="[0-9]+" fill="#[0-9a-f]{6}"/>\n` +
	`| role="img">\n<title>[^<]*</title>\n<style>\ntext \{ font: 11px Helvetica, ` +
	`| role="img">\n<title>[^<]*</title>\n<desc>[^<]*</desc>\n<rect width="100%" height="100%" fill="#[0-9a-f]{6}"/>\n<g font-family="'DejaVu Sans Mono', )`)

// isSVG reports whether text is an SVG export, by its first lines.
func isSVG(text []byte) bool {
	all := splitLines(text)
	return all != nil && all[len(all)-1] == "</svg>" && svgHeader.MatchString(strings.Join(all[:min(len(all), 6)], "\n"))
}

// isPlayerPage reports whether text is an HTML export, by its content security policy and embedded
// data.
func isPlayerPage(text []byte) bool {
	all := splitLines(text)
	return len(all) > 5 && all[0] == "<!doctype html>" && all[len(all)-1] == "</html>" &&
		strings.HasPrefix(all[4], `<meta http-equiv="Content-Security-Policy" content="default-src 'none'; script-src 'sha256-`) &&
		(strings.Contains(string(text), `<script type="application/octet-stream" id="data">`) ||
			strings.Contains(string(text), `<script type="application/json" id="film">{"`)) // of earlier releases
}

var mermaidLine = regexp.MustCompile(`^  (participant n[0-9]+ as |Note over n[0-9]+(,n[0-9]+)?: |n[0-9]+(->>|--x|-->>)n[0-9]+: )`)

// isMermaid reports whether text is a Mermaid export, by its participant names and the syntax of
// every line.
func isMermaid(text []byte) bool {
	all := splitLines(text)
	if len(all) < 5 || all[0] != "---" || !strings.HasPrefix(all[1], `title: "`) || all[2] != "---" || all[3] != "sequenceDiagram" {
		return false
	}
	for _, line := range all[4:] {
		if !mermaidLine.MatchString(line) {
			return false
		}
	}
	return strings.HasPrefix(all[4], "  participant n0 as ")
}

var vectorClockLine = regexp.MustCompile(`^\S+ \{"[^"]+":[0-9]+(, "[^"]+":[0-9]+)*\}$`)

// isShiVizLog reports whether text alternates sentences with lines of a host and its vector clock.
func isShiVizLog(text []byte) bool {
	all := splitLines([]byte(strings.TrimLeft(string(text), "\r\n")))
	if all == nil || len(all)%2 != 0 {
		return false
	}
	for i := 0; i < len(all); i += 2 {
		if !strings.HasSuffix(all[i], ".") || !vectorClockLine.MatchString(all[i+1]) {
			return false
		}
	}
	return true
}

var (
	stepHeading   = regexp.MustCompile(`^== step [0-9]+( of branch [a-z]+)?(: .*)?$`)
	titleRule     = regexp.MustCompile(`^([─-] (> )?\pL.* [─-]{9,}|╭─ .*─╮|\+- .*-\+)$`)
	firstColumn   = regexp.MustCompile(`^[ +|=\x{2500}-\x{257F}-]`)
	statusLine    = regexp.MustCompile(`^ .* step [0-9]+`)
	keyBar        = regexp.MustCompile(`^ space \pL+  .* \? (help|menu)$`)
	plainRule     = regexp.MustCompile(`^(━+|=+)$`)
	screenFeature = regexp.MustCompile(`^━+$|^  observer |[╭┌┏+][─╌━=-] \S+ .*[─╌━=-][╮┐┓+]`)
)

// isScreenDump reports whether text is one screen, or screens of equal height under step headings.
func isScreenDump(text []byte) bool {
	all := splitLines(text)
	var from []int
	for i, line := range all {
		if stepHeading.MatchString(line) {
			from = append(from, i)
		}
	}
	if from == nil {
		return isScreen(all)
	}
	from = append(from, len(all)+1) // the last screen has no blank line after it
	for i := range from[1:] {
		if from[0] != 0 || from[i+1]-from[i] != from[1] || !isScreen(all[from[i]+1:from[i+1]-1]) {
			return false
		}
	}
	return true
}

// isScreen reports whether the lines are a synod screen: they have a full-width rule, a title, box
// or observer line, and only borders in the first column. The network layout has no rule, so there
// the key bar counts as both, with the step in the status line or beside the timeline.
func isScreen(all []string) bool {
	widest, across, ours := 0, 0, false
	for _, line := range all {
		if line != "" && !firstColumn.MatchString(line) {
			return false
		}
		w := canvas.Width(line)
		widest = max(widest, w)
		if titleRule.MatchString(line) {
			across, ours = max(across, w), true
		}
		if plainRule.MatchString(line) {
			across = max(across, w)
		}
		ours = ours || screenFeature.MatchString(line)
	}
	if slices.ContainsFunc(all, statusLine.MatchString) && keyBar.MatchString(all[len(all)-1]) {
		across, ours = max(across, min(widest, canvas.Width(all[len(all)-1])+1)), true // it has a margin
	}
	return ours && across == widest && widest >= minScreenWidth
}

// minScreenWidth is less than the width of any screen.
const minScreenWidth = 40
