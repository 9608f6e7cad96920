package session

import (
	"math/rand/v2"
	"os"
	"strings"
	"sync/atomic"
	"testing"

	"synod/engine"
	"synod/engine/enginetest"
	"synod/engine/script"
	"synod/internal/testenv"
	"synod/presets"
)

// After random steps in an exercise, the coach's verdict is correct: its path reaches the goal and
// is a shortest one, and an unreachable goal stays unreachable.
//
//synod:release
func TestCoachIsCorrectAfterDetour(t *testing.T) {
	const successors = 3 // successors that are checked after each detour
	detours, share := testenv.Pick(1, 5), testenv.Pick(12, 1)
	if os.Getenv("SYNOD_LONG") == "all" { // takes many minutes
		detours = 200
	}
	for i, l := range allLessons() {
		x := l.Exercise()
		if i%share != 0 || len(x.Head.Lesson.Needs) == 0 {
			continue
		}
		rng := rand.New(rand.NewPCG(1, uint64(i)))
		for range detours {
			s, err := Open(x, presets.Protocols())
			if err != nil {
				t.Fatal(err)
			}
			s.Begin()
			s.PlayTo(x.Head.Lesson.Begins)
			for range 1 + rng.IntN(5) {
				if rows := enabledChoices(s); len(rows) > 0 {
					s.Take(rows[rng.IntN(len(rows))])
				}
			}
			at := s.Timeline.Cursor()
			w := s.runCoach(t)
			if w == nil || s.Lesson.exercise.here.Reached != nil {
				continue // solved, or the search hit its limit
			}
			if w.unreachable != (s.Lesson.ExplainLostGoal() != "") {
				t.Errorf("%s, %s: unreachable = %v, but OutOfReach = %q", l.ID, at.ID(), w.unreachable, s.Lesson.ExplainLostGoal())
			}
			next := enabledChoices(s)
			for _, c := range next[:min(successors, len(next))] {
				s.Jump(at)
				s.Take(c)
				if next := s.runCoach(t); next != nil && s.Lesson.exercise.here.Reached == nil &&
					((w.unreachable && !next.unreachable) || (!w.unreachable && !next.unreachable && len(next.steps) < len(w.steps)-1)) {
					t.Errorf("%s, %s: got unreachable = %v and %d steps, but after %s the goal is %d steps away", l.ID,
						at.ID(), w.unreachable, len(w.steps), c.Line(), len(next.steps))
				}
			}
			s.Jump(at)
			for _, c := range w.steps {
				s.Take(c)
			}
			if !w.unreachable && s.Lesson.exercise.here.Reached != s.Timeline.Cursor() {
				t.Errorf("%s, %s: %v does not lead to the goal", l.ID, at.ID(), w.steps)
			}
		}
	}
}

// enabledChoices returns the choices that can be taken at the cursor without further input.
func enabledChoices(s *Session) (out []engine.Choice) {
	for _, r := range s.ListNextSteps() {
		if r.Blocked == "" && !r.NeedsArguments {
			out = append(out, r.Choice)
		}
	}
	return out
}

// runCoach runs the coach's search and returns its result for the cursor, or nil.
func (s *Session) runCoach(t *testing.T) *goalPath {
	t.Helper()
	if search := s.Lesson.NewGoalSearch(); search != nil {
		s.Lesson.StoreGoalSearch(search())
	}
	return s.Lesson.exercise.paths[s.Timeline.Cursor()]
}

const lockedOut = `synod: 1
protocol: lock
begins: begin
goal: '"c1" in values("granted")'
needs:
  - {say: c1 has the lock, when: '"c1" in values("granted")'}
---
call c1 lock
call c2 lock
mark begin
`

// A cancelled search must not report a partial result, because it is not repeated at the same
// point.
func TestCancelledCoachGivesNoPartialResult(t *testing.T) {
	testenv.NeedLong(t, "it runs several searches")
	msg, rests := strayAndCancel(t, -1)
	if !strings.HasPrefix(msg, "Out of reach since step 3, because no order") {
		t.Fatalf("OutOfReach = %q, want it to name step 3", msg)
	}
	for n := range rests {
		if got, _ := strayAndCancel(t, n); got != "" && got != msg {
			t.Errorf("cancelled at call %d of %d: got %q, want %q or nothing", n, rests, got, msg)
		}
	}
}

// strayAndCancel goes one step past the point where the goal becomes unreachable and cancels the
// coach at its nth call of Yield. It returns ExplainLostGoal and the number of calls.
func strayAndCancel(t *testing.T, n int64) (msg string, rests int64) {
	t.Helper()
	x, err := script.Parse("", []byte(lockedOut))
	if err != nil {
		t.Fatal(err)
	}
	s, err := Open(x, script.Registry{enginetest.Lock()})
	if err != nil {
		t.Fatal(err)
	}
	var rested atomic.Int64
	s.Inquiry.Yield = func() {
		if rested.Add(1) == n+1 {
			s.Lesson.exercise.cancel()
		}
	}
	s.Begin()
	s.PlayTo("begin")
	for _, line := range []string{"deliver c2>K ask", "deliver K>c2 grant"} {
		if _, problem := s.Execute(line); problem != "" {
			t.Fatal(problem)
		}
	}
	s.runCoach(t)
	return s.Lesson.ExplainLostGoal(), rested.Load()
}
