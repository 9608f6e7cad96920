package explain_test

import (
	"slices"
	"strings"
	"testing"

	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/explain"
)

func TestStepThatEndsAnAnnouncedLagSaysSo(t *testing.T) {
	const (
		stored    = raftLeader + "; deliver S1>S2 append;"
		committed = stored + "deliver S2>S1 appended;"
		chosen    = `fire S1 lead; deliver S1>A2 prepare; deliver A2>S1 promise
			call c1 put x fig; deliver c1>S1 request; deliver S1>A2 accept; deliver A2>S1 accepted
			call c2 put y pear; deliver c2>S1 request; deliver S1>A2 accept; deliver A2>S1 accepted;`
		restart = "crash S3; restart S3;"
	)
	for _, row := range []struct{ protocol, choices, want string }{
		{"raft", stored + restart + "deliver S1>S3 append", "S3 has caught up on entry 1."},
		{"raft", committed + restart + restart + "deliver S1>S3 append", "S3 has caught up on entry 1."},
		{"multi-paxos", chosen + restart + "deliver S1>S3 decide 1; deliver S1>S3 decide 2", "S3 has caught up on slots 1 and 2."},

		{"raft", committed + "deliver S1>S3 append", ""},
		{"raft", committed + "crash S2; restart S2; deliver S1>S3 append", ""},
		{"multi-paxos", chosen + restart + "deliver S1>S3 decide 2", ""},
	} {
		end := playWithFaults(t, row.protocol, row.choices)
		for _, p := range end.Line()[1:] {
			story := explain.StoryAt(p)
			isDue := p == end && row.want != ""
			if isDue && (story.Moment.Headline != row.want || story.Moment.Mark != "" || !slices.ContainsFunc(narrate.DescribeForScreenReader(p), startsWith(row.want))) {
				t.Errorf("%s:\ngot the caption %q and the narration %q, want %q", row.choices, story.Caption(), narrate.DescribeForScreenReader(p), row.want)
			}
			if got := strings.Count(story.Caption()+story.Details, "caught up"); (got == 1) != isDue {
				t.Errorf("%s: step %d says %d times that a server has caught up", row.choices, p.Step, got)
			}
		}
	}

	story := explain.StoryAt(playWithFaults(t, "multi-paxos", chosen+"deliver S1>S3 decide 2; deliver S1>S3 decide 1"))
	if want := "S3 executes slots 1 and 2, since slot 1 is no longer missing."; story.Reason != want {
		t.Errorf("got the reason %q, want %q", story.Reason, want)
	}
}

func startsWith(prefix string) func(string) bool {
	return func(text string) bool { return strings.HasPrefix(text, prefix) }
}

func TestRestartNamesEveryEntryThatIsMissing(t *testing.T) {
	m := momentAt(t, playWithFaults(t, "raft", raftLeader+"; call c1 append tea; deliver c1>S1; crash S3; restart S3"))
	if want := "S3 lacks entries 1 and 2, and can catch up from S1."; !strings.Contains(m.Reason, want) {
		t.Errorf("got %q, want %q in it", m.Reason, want)
	}
}
