package claims

import (
	"math/rand/v2"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/timeline"
	"synod/ui/internal/narrate/outlook"
)

var survivesUpTo = regexp.MustCompile(`\(up to (\d+)\) survive|(\d+) survives?: a majority`)

// A caption that says that entries survive their leader is a claim about every later election of the run.
func TestSurvivingEntriesReachLaterLeaders(t *testing.T) {
	sweep{
		protocol: "raft", steps: 150, longRuns: 100, keepsDefaults: true,
		request: func(at *timeline.Point, rng *rand.Rand) string {
			return "call c1 append v" + strconv.Itoa(at.Step) + " via " + pick(rng, "S1", "S2", "S3")
		},
		newChecker: func(*engine.World) func(*frame) { return (&survivors{}).check },
		claims:     []string{"survives"},
	}.run(t)
}

// survivors is the log prefix that the captions of a run have promised to later leaders.
type survivors struct{ prefix string }

func (s *survivors) check(f *frame) {
	var leaders []engine.NodeID
	for _, id := range storeNodes(f.world, "server") {
		switch {
		case outlook.ClaimsLeadership(f.step.From, id):
			leaders = append(leaders, id)
		case outlook.ClaimsLeadership(f.world, id) && s.prefix != "":
			log := strings.Join(readLog(f.world, id), " ")
			f.check("survives", strings.HasPrefix(log, s.prefix), "%s leads with %s, want the prefix %s", id, log, s.prefix)
		}
	}
	if len(leaders) != 1 {
		return
	}

	for _, m := range survivesUpTo.FindAllStringSubmatch(outlook.DescribeAt(f.at).Text, -1) {
		last, _ := strconv.Atoi(m[1] + m[2])
		s.prefix = strings.Join(readLog(f.step.From, leaders[0])[:last], " ")
	}
}

func readLog(w *engine.World, id engine.NodeID) []string {
	for _, field := range w.Node(id).Fields() {
		if field.ID == "log" {
			return strings.Fields(field.Text)
		}
	}
	return nil
}
