package notation

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"synod/internal/usertext"
	"synod/ui/internal/feature/solver/textbook/quorums"
)

const (
	replicaWords = `replicas|servers|nodes|copies|sites`
	sizeNames    = `(?:(n|rf|replication[ _]?factor|(?:number of )?(?:` + replicaWords +
		`))|(r|[nvq]_?r|read[ _]?quorums?(?: size)?)|(w|[nvq]_?w|write[ _]?quorums?(?: size)?))`
)

var (
	// sizeGiven matches a size, and any sign of arithmetic around it. Its groups are that sign, N, R, W,
	// the value, and what follows it.
	sizeGiven = compile(`(?i)([-+*/]\s*)?\b` + sizeNames +
		`(?:\s*\([NRW]\))?\s*(?:[=:]|\bis\b|\bof\b)\s*(\d+|(?:n|all|one|two|three|quorum|majority)\b)(\s*[-+*/%]\s*[\d(fnrw]|[.,]\d|\s+\d|\pL)?`)
	sharedSize   = compile(`(?i)\b([nrw])\s*=\s*((?:[nrw]\s*=\s*)+(\w+))`)
	sizeTuple    = compile(`(?i)\(?\b([nrw])\s*[,/]\s*([nrw])(?:\s*[,/]\s*([nrw]))?\s*\)?\s*[=:]\s*\(?\s*(\d+)\s*[,/]\s*(\d+)(?:\s*[,/]\s*(\d+))?\s*\)?`)
	replicaCount = compile(`(?i)\b(\d+) (?:` + replicaWords + `)\b`)
	conjunction  = compile(`(?i)\band\b`)
	weightList   = compile(`(?i)\b(?:weights|votes)\s*(?:[=:]|are)?\s*[(\[{<]?((?:[\s,;]*(?:and )?(?:\pL\w*\s*[=:]\s*)?\d+\b)+)`)
	voteTotal    = compile(`(?i)^votes\W*(?:are )?\d+$`)
	weightItem   = compile(`(?:(\pL\w*)\s*[=:]\s*)?(\d+)`)
	weightRow    = compile(`(?i)^\s*(?:(?:weight|votes?)\s*[=:]?\s*(\d+)|(\d+) votes?)[\s.,;]*$`)
)

// sizeReader collects N, R, W and weights in any order.
type sizeReader struct {
	sizes   [3]*reference // N, R and W as written
	names   []string
	weights []int
}

// statesQuorumSizes reports whether the input gives R or W beside N or weights, or else has a line of
// sizes and no row of another kind.
func statesQuorumSizes(lines []line) bool {
	r := &sizeReader{}
	others := slices.DeleteFunc(slices.Clone(lines), func(l line) bool { return r.readLine(l) == nil })
	hasNodes, hasQuorum := r.sizes[0] != nil || r.weights != nil, r.sizes[1] != nil || r.sizes[2] != nil
	return (hasNodes && hasQuorum) || (len(others) < len(lines) && recogniseRows(others) == "")
}

func (r *sizeReader) readLine(l line) error {
	if m := weightRow().FindStringSubmatch(l.body); m != nil && l.name != "" && l.remark == "" {
		r.names, r.weights = append(r.names, l.name), append(r.weights, atoi(m[1]+m[2]))
		return nil
	}

	rest := strings.ReplaceAll(l.text, "$", " ")
	for sharedSize().MatchString(rest) { // R = W = 2
		rest = sharedSize().ReplaceAllString(rest, "$1=$3, $2")
	}
	if m := sizeTuple().FindStringSubmatch(rest); m != nil && (m[3] == "") == (m[6] == "") {
		cut(&rest, sizeTuple())
		rest += fmt.Sprintf(", %s=%s, %s=%s, %s", m[1], m[4], m[2], m[5], strings.Trim(m[3]+"="+m[6], "="))
	}
	for m := cut(&rest, sizeGiven()); m != nil; m = cut(&rest, sizeGiven()) {
		if err := r.set(slices.IndexFunc(m[2:5], func(s string) bool { return s != "" }), reference{l, m[5]}); err != nil {
			return err
		}
		if m[1] != "" || m[6] != "" {
			return l.errorf("'%s' is not a size; expected whole numbers, as in %s", usertext.Short(strings.TrimSpace(m[0])), quoteExample(Quorum))
		}
	}
	if m := cut(&rest, weightList()); m != nil {
		if voteTotal().MatchString(m[0]) || r.weights != nil {
			return l.errorf("expected one list with the votes of each replica, as in 'weights: 2 1 1'")
		}
		for _, item := range weightItem().FindAllStringSubmatch(m[1], -1) {
			r.names, r.weights = append(r.names, item[1]), append(r.weights, atoi(item[2]))
		}
	}

	count := cut(&rest, replicaCount())
	if word().MatchString(conjunction().ReplaceAllString(rest, "")) {
		return l.errProse(l.text)
	}
	if count != nil {
		return r.set(0, reference{l, count[1]})
	}
	return nil
}

func (r *sizeReader) set(i int, size reference) error {
	if old := r.sizes[i]; old != nil && !strings.EqualFold(old.node, size.node) {
		return size.errorf("%c is both %s and %s; expected one configuration in a file", "NRW"[i], old.node, size.node)
	}
	r.sizes[i] = &size
	return nil
}

func (r *sizeReader) finish(p *Problem) error {
	if err := r.readReplicas(&p.Quorum); err != nil {
		return err
	}
	total := p.Quorum.Total()
	levels := map[string]int{"one": 1, "two": 2, "three": 3, "quorum": total/2 + 1, "majority": total/2 + 1, "all": total, "n": total}
	for i, into := range []*int{&p.Quorum.R, &p.Quorum.W} {
		if size := r.sizes[i+1]; size != nil {
			*into = cmp.Or(levels[strings.ToLower(size.node)], atoi(size.node))
			if *into < 1 || *into > total {
				return size.errorf("%c = %s is not a quorum; expected a size from 1 to %d", "RW"[i], size.node, total)
			}
		}
	}
	return nil
}

// readReplicas sets the names and weights. Beside weights, N is the number of replicas or of votes.
func (r *sizeReader) readReplicas(s *quorums.Sizes) error {
	n := r.sizes[0]
	switch {
	case n == nil && r.weights == nil:
		return &Error{Problem: "the number of replicas is missing; expected a line such as " + quoteExample(Quorum)}
	case r.weights == nil && (atoi(n.node) < 1 || atoi(n.node) > quorums.MaxNodes):
		return n.errorf("N = %s is out of range; expected 1 to %d replicas", n.node, quorums.MaxNodes)
	case r.weights == nil:
		*s = quorums.Unweighted(atoi(n.node), 0, 0)
		return nil
	case len(r.weights) > quorums.MaxNodes || slices.Max(r.weights) > quorums.MaxWeight || slices.Max(r.weights) == 0:
		return &Error{
			Problem: fmt.Sprintf("the weights are out of range; expected up to %d, each from 0 to %d and not all 0",
				quorums.MaxNodes, quorums.MaxWeight),
		}
	}
	*s = quorums.New(r.weights, 0, 0)
	if !slices.Contains(r.names, "") {
		s.Names = r.names
	}
	if len(slices.Compact(slices.Sorted(slices.Values(s.Names)))) < len(s.Names) {
		return &Error{Problem: "a replica has two weights; expected one for each"}
	}
	if n != nil && atoi(n.node) != len(r.weights) && atoi(n.node) != s.Total() {
		return n.errorf("N = %s does not fit the weights; expected %d replicas, or %d votes", n.node, len(r.weights), s.Total())
	}
	return nil
}
