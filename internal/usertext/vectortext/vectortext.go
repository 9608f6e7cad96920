// Package vectortext reads a version vector as the screen or a textbook writes it: [2 1 0], (2,1,0),
// {A:2, B:1}, <A=2; B=1>, {A -> 2} or ([Sx,2],[Sy,1]). A version with a gap has a dot, as in [1 0 0]+A:4, which
// earlier releases wrote with a star: [4* 0 0].
package vectortext

import (
	"regexp"
	"strconv"
	"strings"
)

// Counter is one component of a vector.
type Counter struct {
	Name      string // "" if the vector lists its counters by position
	Count     int    // a number that is too large is math.MaxInt32
	IsStarred bool
}

// Opening has the brackets with which a vector may begin.
const Opening = "([{<"

var (
	arrows   = strings.NewReplacer("->", ":", "=>", ":", "↦", ":")
	brackets = strings.NewReplacer("(", " ", ")", " ", "[", " ", "]", " ", "{", " ", "}", " ", "<", " ", ">", " ")
	counter  = regexp.MustCompile(`^(?:(\pL[\pL\pN_'.-]*)\s*[,:=]\s*)?(\d+)(\*?)([\s,;]+|$)`)
	dot      = regexp.MustCompile(`([\])}>])\s*\+\s*(\pL[\pL\pN_'.-]*)\s*:\s*(\d+)`)
)

// CutDot returns a text without the first dot that follows a bracket, and that dot. Its Name is "" if there is none.
func CutDot(text string) (rest string, d Counter) {
	m := dot.FindStringSubmatchIndex(text)
	if m == nil {
		return text, d
	}
	count, _ := strconv.ParseInt(text[m[6]:m[7]], 10, 32)
	return text[:m[3]] + text[m[1]:], Counter{Name: text[m[4]:m[5]], Count: int(count)}
}

// Parse returns the counters of a vector, which names either all of them or none. Only a new identity always has its
// name, as in [1 0 0 B':1]. The brackets are optional. It reports false for any other text.
func Parse(text string) (counters []Counter, ok bool) {
	text = arrows.Replace(text)
	inside := brackets.Replace(text)
	isFlat := strings.Count(inside, " ")-strings.Count(text, " ") <= 2 // at most one pair of brackets
	for rest := strings.TrimSpace(inside); rest != ""; {
		m := counter.FindStringSubmatch(rest)
		if m == nil {
			return nil, false
		}
		changesStyle := len(counters) > 0 && (counters[len(counters)-1].Name == "") != (m[1] == "")
		followsPositions := len(counters) > 0 && counters[0].Name == ""
		isNewIdentity := strings.HasSuffix(m[1], "'")
		if (changesStyle || (followsPositions && m[1] != "")) && !isNewIdentity {
			return nil, false
		}

		rest = rest[len(m[0]):]
		skipsPosition := len(strings.TrimSpace(m[4])) > min(1, len(rest))
		if m[1] == "" && (!isFlat || skipsPosition) {
			return nil, false
		}
		count, _ := strconv.ParseInt(m[2], 10, 32)
		counters = append(counters, Counter{m[1], int(count), m[3] != ""})
	}
	return counters, true
}
