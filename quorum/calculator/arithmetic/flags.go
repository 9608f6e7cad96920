package arithmetic

import (
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/quorum/sets"
)

// parseQuorums builds the read and write quorum systems from the flags.
func parseQuorums(c engine.ToolCall) (reads, writes sets.System, err error) {
	if err := checkExclusiveFlags(c); err != nil {
		return reads, writes, err
	}
	if c.Given("sets") {
		return parseSetsFlag(c)
	}
	n, err := nodeCount(c)
	if err != nil {
		return reads, writes, err
	}
	if reads, err = parseSystemFlag(c, "r", n, "cover-columns"); err != nil {
		return reads, writes, err
	}
	writes, err = parseSystemFlag(c, "w", n, "column-and-cover")
	return reads, writes, err
}

// checkExclusiveFlags rejects flags that define the quorums in more than one way.
func checkExclusiveFlags(c engine.ToolCall) error {
	first := ""
	for _, shape := range []string{"weights", "grid", "sets"} {
		switch {
		case !c.Given(shape):
		case first != "":
			return c.Misfit(shape, "it cannot be combined with --%s; remove one of them", first)
		default:
			first = shape
		}
	}
	for _, param := range []string{"r", "w"} {
		if first == "sets" && c.Given(param) {
			return c.Misfit(param, "--sets already lists the quorums; remove one of them")
		}
	}
	return nil
}

// nodeCount returns the number of nodes that --n, --weights or --grid implies.
func nodeCount(c engine.ToolCall) (int, error) {
	n, from := 3, ""
	switch {
	case c.Given("weights"):
		for _, v := range c.Words("weights") {
			if votes, err := strconv.Atoi(v); err != nil || votes < 0 || votes > 99 {
				return 0, c.Misfit("weights", "'%s' is not a number of votes; expected 0 to 99", v)
			}
		}
		n, from = len(c.Words("weights")), "weights"
	case c.Given("grid"):
		rows, columns, ok := parseGridFlag(c)
		if !ok {
			return 0, c.Misfit("grid", "'%s' is not a grid of at most %d nodes; expected a size such as 2x3",
				strings.Join(c.Words("grid"), " "), sets.Max)
		}
		n, from = rows*columns, "grid"
	}
	switch given := c.Int("n"); {
	case n > sets.Max:
		return 0, c.Misfit(from, "it describes %d nodes; expected at most %d", n, sets.Max)
	case c.Given("n") && from != "" && given != n:
		return 0, c.Misfit("n", "%d nodes, but --%s describes %d; remove --n", given, from, n)
	case c.Given("n"):
		return given, nil
	}
	return n, nil
}

func parseGridFlag(c engine.ToolCall) (rows, columns int, ok bool) {
	one, other, _ := strings.Cut(strings.Join(c.Words("grid"), " "), "x")
	rows, err1 := strconv.Atoi(one)
	columns, err2 := strconv.Atoi(other)
	return rows, columns, err1 == nil && err2 == nil && min(rows, columns) >= 1 && max(rows, columns) <= sets.Max && rows*columns <= sets.Max
}

// parseSystemFlag parses --r or --w. The default is a majority, or gridDefault with --grid.
func parseSystemFlag(c engine.ToolCall, param string, n int, gridDefault string) (sets.System, error) {
	words := c.Words(param)
	if len(words) == 0 {
		words = []string{"majority"}
		if c.Given("grid") {
			words = []string{gridDefault}
		}
	}
	q, err := sets.Parse(expandQuorumWords(c, words), n, nodePrefix)
	if err != nil {
		return q, c.Misfit(param, "%w", err)
	}
	return q, nil
}

// expandQuorumWords adds the --weights or --grid to a one-word quorum, giving the syntax of
// sets.Parse.
func expandQuorumWords(c engine.ToolCall, words []string) []string {
	votes := c.Words("weights")
	switch {
	case len(words) != 1:
	case len(votes) > 0 && words[0] == "majority":
		return append(append([]string{"weights"}, votes...), "need", strconv.Itoa(sumVotes(votes)/2+1))
	case len(votes) > 0:
		return append(append([]string{"weights"}, votes...), "need", words[0])
	case c.Given("grid") && isGridWord(words[0]):
		return []string{words[0], strings.Join(c.Words("grid"), "")}
	}
	return words
}

func isGridWord(word string) bool { return slices.Contains(sets.GridForms(), word) }

func sumVotes(votes []string) int {
	total := 0
	for _, v := range votes {
		n, _ := strconv.Atoi(v)
		total += n
	}
	return total
}

// parseSetsFlag parses --sets, a list of quorums. A slash separates read quorums from write
// quorums, if they differ.
func parseSetsFlag(c engine.ToolCall) (reads, writes sets.System, err error) {
	one, other, two := strings.Cut(strings.Join(c.Words("sets"), " "), "/")
	if !two {
		other = one
	}
	n := c.Int("n")
	if n == 0 {
		n = highestNodeNumber(c.Words("sets"))
	}
	for _, kind := range []struct {
		text string
		into *sets.System
	}{{one, &reads}, {other, &writes}} {
		words := strings.Fields(kind.text)
		for _, word := range words {
			if _, err := sets.ParseSet(word, n, nodePrefix); err != nil {
				return reads, writes, c.Misfit("sets", "%w; expected quorums such as A1+A2,A2+A3", err)
			}
		}
		if *kind.into, err = sets.Parse(words, n, nodePrefix); err != nil {
			return reads, writes, c.Misfit("sets", "%w", err)
		}
	}
	return reads, writes, nil
}

const letters = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz"

// highestNodeNumber returns the highest number in the node names, at most sets.Max.
func highestNodeNumber(words []string) int {
	highest := 1
	for _, name := range strings.FieldsFunc(strings.Join(words, "+"), func(r rune) bool { return r == '+' || r == '/' }) {
		if n, err := strconv.Atoi(name[strings.LastIndexAny(name, letters)+1:]); err == nil {
			highest = max(highest, min(n, sets.Max))
		}
	}
	return highest
}
