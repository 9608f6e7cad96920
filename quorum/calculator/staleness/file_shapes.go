package staleness

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// This file recognizes input in which not every number is a sample: the output of ping, numbered
// lists, and summaries such as percentile tables and histograms.

// pingReply matches the round-trip time in a line of ping's output, in several languages.
var pingReply = regexp.MustCompile(`(?i)\b(?:time|zeit|temps|tiempo|tempo|durata) ?([=<]) ?(\d[\d.,]* ?(?:ms|us|µs|s))\b`)

// extractPingTimes returns one line for each reply if the lines are the output of ping, and
// otherwise the lines unchanged.
func extractPingTimes(lines []line, notes *parseNotes) ([]line, error) {
	var times []line
	for _, l := range lines {
		if !strings.ContainsAny(l.text, "=<") {
			continue
		}
		m := pingReply.FindStringSubmatch(l.text)
		if m != nil && m[1] == "<" {
			return nil, (&cell{text: m[0], line: l.n}).errorf("is only an upper bound; expected measured times, such as time=0.5 ms")
		}
		if m != nil {
			times = append(times, line{m[2], l.n})
		}
	}
	if times == nil {
		return lines, nil
	}
	notes.ping = true
	return times, nil
}

// tableRule matches the line below the headings of a Markdown table.
var tableRule = regexp.MustCompile(`^[\s|:]*-[-\s|:]*$`)

// removeMarkup turns the rows of a Markdown table into tab-separated lines, and removes the brackets
// around a JSON array.
func removeMarkup(lines []line, _ *parseNotes) ([]line, error) {
	if len(lines) == 0 {
		return lines, nil
	}
	first, last := &lines[0], &lines[len(lines)-1]
	if inner, ok := strings.CutPrefix(strings.TrimSpace(first.text), "["); ok && isArrayBody(inner, lines[1:]) {
		first.text = inner
		last.text = strings.TrimSuffix(strings.TrimSpace(last.text), "]")
		return splitAtCommas(lines), nil // in JSON a comma is never a decimal mark
	}
	out := lines[:0]
	for _, l := range lines {
		if row, ok := strings.CutPrefix(strings.TrimSpace(l.text), "|"); ok {
			if tableRule.MatchString(row) {
				continue
			}
			l.text = strings.ReplaceAll(strings.TrimSuffix(row, "|"), "|", "\t")
		}
		out = append(out, l)
	}
	return out, nil
}

// isArrayBody reports whether the text after an opening bracket has its only closing bracket at the
// end, unlike a list numbered [1], [2].
func isArrayBody(first string, rest []line) bool {
	for _, l := range rest {
		if strings.ContainsAny(first, "[]") {
			return false
		}
		first = strings.TrimSpace(l.text)
	}
	return strings.HasSuffix(first, "]") && strings.IndexAny(first, "[]") == len(first)-1
}

// splitAtCommas returns a line for each comma-separated part of the lines, with its original number.
func splitAtCommas(lines []line) (out []line) {
	for _, l := range lines {
		for part := range strings.SplitSeq(l.text, ",") {
			part = strings.TrimSpace(part)
			if part != "" {
				out = append(out, line{part, l.n})
			}
		}
	}
	return out
}

// listMarker matches what numbers or marks an item of a list: "1. ", "2) ", "[3] ", "Run 4: ", "- ".
var listMarker = regexp.MustCompile(`^\s*(?:(?:\pL+\.? ?)?\d+ ?[.):]\s+|\d+\)|\(\d+\)\s*|\[\d+\]:?\s+|[-*•]\s+)`)

// inlineNumber matches the number of an item in a list that is written on one line.
var inlineNumber = regexp.MustCompile(`(?:^|[\s,;])\d+[.)]\s+\d`)

// removeListMarkers removes the markers of a numbered or bulleted list. In "1. 2. 3." the numbers
// are samples, because no number without a period follows them.
func removeListMarkers(lines []line, notes *parseNotes) ([]line, error) {
	for i, l := range lines {
		if !strings.ContainsAny(strings.TrimSpace(l.text), " \t)") {
			continue
		}
		marker := listMarker.FindString(l.text)
		rest := l.text[len(marker):]
		first, _, _ := strings.Cut(rest, " ")
		switch c := newCell(strings.TrimRight(first, ",;"), l.n); {
		case marker == "" || strings.HasSuffix(first, ".") || (!c.isNumber() && !c.isMissing()):
		case inlineNumber.MatchString(rest):
			return nil, (&cell{text: strings.TrimSpace(l.text), line: l.n}).errorf("looks like a numbered list; write each item on its own line")
		default:
			lines[i].text, notes.numbered = rest, notes.numbered || strings.ContainsAny(marker, "0123456789")
		}
	}
	return lines, nil
}

// percentileLabel matches the name of a percentile, such as p99, 99.9%, 95th or "quantile". Labels
// such as P1 could name a host, and are not included.
var percentileLabel = regexp.MustCompile(`(?i)(?:^|[^\pL\d])(?:(?:t?p|pct|q)[ _(]?(?:25|50|75|9\d+)\b|(?:50|75|9\d(?:\.\d+)?) ?th\b|percentile|quantile|perzentil)|^\W*\d+(?:[.,]\d+)? ?%`)

// minSamplesAboveSummary is how many lines must precede percentiles for them to count as the summary
// of a list of samples.
const minSamplesAboveSummary = 5

const expectedSamples = "expected one time per measurement, or a distribution such as '90% pareto(1, 2) + 10% exp(0.1)'"

// removePercentiles drops percentiles that follow the samples, and rejects any others.
func removePercentiles(lines []line, notes *parseNotes) ([]line, error) {
	isPercentile := func(l line) bool {
		return strings.ContainsAny(l.text, "pPqQhH%") && percentileLabel.MatchString(l.text)
	}
	first := slices.IndexFunc(lines, isPercentile)
	if first < 0 {
		return lines, nil
	}
	isSample := func(l line) bool { return !isPercentile(l) && !summaryLabel.MatchString(firstWord(l)) }
	end := first
	for end > 0 && !isSample(lines[end-1]) {
		end--
	}
	if end < minSamplesAboveSummary || slices.ContainsFunc(lines[end:], isSample) {
		heading := &cell{text: strings.TrimSpace(lines[first].text), line: lines[first].n}
		return nil, heading.errorf("gives percentiles, which are not samples; %s", expectedSamples)
	}
	notes.summary = firstWord(lines[end])
	return lines[:end], nil
}

func firstWord(l line) string {
	words := strings.FieldsFunc(l.text, func(r rune) bool { return strings.ContainsRune(" \t,;:\"", r) })
	if len(words) == 0 {
		return ""
	}
	return words[0]
}

// commonPercentiles lists the ranks that tools report, in percent.
var commonPercentiles = []float64{
	0, 1, 5, 10, 20, 25, 30, 40, 50, 60, 66, 70, 75, 80, 85, 90, 95, 97.5, 98, 99, 99.5, 99.9, 99.95, 99.99, 99.999, 100,
}

// rejectSummaryTable returns an error if the rows look like percentiles without labels, summary
// statistics or a histogram.
func rejectSummaryTable(rows []row, headings row) error {
	first := &rows[0][0]
	isStatistic := func(c cell) bool { return summaryLabel.MatchString(c.text) }
	switch {
	case slices.ContainsFunc(rows[0], isStatistic) && len(rows[0]) > 1:
		return first.errorf("starts a table of statistics, which are not samples; %s", expectedSamples)
	case slices.ContainsFunc(rows, func(r row) bool { return len(r) != 2 }):
	case (len(headings) == 2 && countHeading.MatchString(headings[1].text)) || bucketLabel.MatchString(first.text):
		return first.errorf("starts a histogram, whose counts are not samples; %s", expectedSamples)
	case isPercentileColumn(columnCells(rows, 0), 1) || isPercentileColumn(columnCells(rows, 0), 100):
		return first.errorf("starts a column that looks like percentiles, which are not samples; %s", expectedSamples)
	}
	return nil
}

var (
	countHeading = regexp.MustCompile(`(?i)^(count|counts|frequency|freq|requests|anzahl)$`)
	bucketLabel  = regexp.MustCompile(`^(?:[<>]=? ?\d[\d.]*|\d{1,3}(?:\.\d+)? ?[a-z]* ?(?:-|\.\.) ?\d{1,4}(?:\.\d+)?) ?[a-z]*$`)
)

// isPercentileColumn reports whether the cells, times scale, are rising common percentiles that
// reach the tail.
func isPercentileColumn(cells []cell, scale float64) bool {
	last := -1.0
	for _, c := range cells {
		x, err := strconv.ParseFloat(strings.Replace(c.text, ",", ".", 1), 64)
		x, _ = strconv.ParseFloat(formatMs(x*scale), 64)
		if err != nil || x <= last || !slices.Contains(commonPercentiles, x) {
			return false
		}
		last = x
	}
	return len(cells) > 1 && last >= 90 && !isConsecutive(cells)
}

// rejectNumberedPairs returns an error if rows of two numbers could be either two samples, or a
// sample with its sequence number.
func rejectNumberedPairs(rows []row) error {
	last, sorted, previous := -1, true, 0.0
	for _, r := range rows {
		n, err := strconv.Atoi(r[0].text)
		if len(r) != 2 || err != nil || n <= last {
			return nil
		}
		x, _ := decimalPoint.parseNumber(r[1].text)
		last, sorted, previous = n, sorted && previous <= float64(n) && float64(n) <= x, x
	}
	if len(rows) < 2 || sorted || (len(rows) == 2 && !isConsecutive(columnCells(rows, 0))) {
		return nil
	}
	return rows[0][0].errorf("may be a time or the number of its row; write one time per line, or add column headings")
}
