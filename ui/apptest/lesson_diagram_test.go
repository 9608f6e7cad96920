package apptest

import (
	"testing"

	"synod/internal/testenv"
)

// runToVerdict completes cards until a counterexample's verdict is shown.
func (p *program) runToVerdict() *program {
	for p.reader().Card().Verdict == "" {
		p.completeCard()
	}
	return p
}

func TestLessonDiagramShowsTheBrokenTimestamps(t *testing.T) {
	openCard(t, "L21", "What if the receiver ignored").runToVerdict().expect("A1     send m1  1 ✗", "B1     recv m1  1 ✗")
}

func TestLessonHistoryMarksTheStaleReadAndShowsTheCopies(t *testing.T) {
	testenv.NeedLong(t, "it plays a long lesson card by card")

	p := openCard(t, "L22", "What if a process simply").runToVerdict()
	p.expect("|-R(x)0-| ✗", "primary S", "[   x=1   ][  all 0  ][  all 0  ][   x=1   ]", "P2's read x returned 0")
	p.expectNot("|-W(x)1-| ✗", "P2.1", "tried:")
	openCard(t, "L22", "Both registers start at 0").expectNot("copy")
}

func TestLessonGivesNoStarToAStaleReplica(t *testing.T) {
	openCard(t, "L13", "This time the read quorum").expect("━ c2's read quorum ━").expectNot("★")
}

func TestLessonOnSloppyQuorumsShowsTheHashRing(t *testing.T) {
	openCard(t, "L15", "Now there are five nodes").expect("HASH RING", "◆ tea", "replicas A B C").expectNot("A ◆")
}
