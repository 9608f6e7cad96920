package run

// Asked is the former name of Search.
//
// Deprecated: Use Search.
type Asked = Search

// PlayOn is like Autoplay, but returns only the text of the result.
//
// Deprecated: Use Autoplay.
func (s *Session) PlayOn() (msg string, on bool) {
	result, on := s.Autoplay()
	return result.Text, on
}

// Find moves to the first step, from the cursor on, that mentions word. Case is ignored.
//
// Deprecated: Set Found, test each step with Matches, and call Seek.
func (s *Session) Find(word string) string {
	s.Found = word
	if s.Matches(s.Time.Cursor()) {
		return ""
	}
	return s.Match(1)
}

// Match moves to the next (by = 1) or previous (by = -1) match of Find, wrapping around.
//
// Deprecated: Test each step with Matches, and call Seek.
func (s *Session) Match(by int) string {
	line := s.Time.Line()
	n := len(line)
	for i, at := 1, s.Time.Cursor().Step; i <= n; i++ {
		if p := line[((at+by*i)%n+n)%n]; s.Matches(p) {
			s.Seek(p.Step)
			return ""
		}
	}
	return "No step contains that."
}

// RepeatInputs reruns an experiment on this cluster, which has not run yet. It repeats the timed steps of source,
// up to its cursor, and stops early at a violation. It returns how many inputs (requests, faults and steps forced by
// the user) were repeated, and how many were impossible here.
//
// Deprecated: Use Under and Resume.
func (s *Session) RepeatInputs(source *Session) (repeated, impossible int) {
	s.RunOn()

	line := source.Time.Line()[:source.Time.Cursor().Step+1]
	for len(line) > 1 && !line[1].Timing.Timed() { // these steps have set the cluster up
		line = line[1:]
	}

	rerun := source.Inputs.NewRerun(source.Sim, line, s.Sim.Fork(s.Time.Cursor()))
	for _, p := range line[1:] {
		before := s.Time.Cursor()
		s.repeatStep(rerun, source, p)
		if s.rewindToViolationAfter(before) {
			break
		}
	}
	return rerun.Repeated, rerun.Impossible
}

// Messages that synod no longer shows.
const (
	// MsgBroken followed the name of a violated property.
	//
	// Deprecated: Use MsgBreach.
	MsgBroken = " is broken; 'what just happened' says why."
	// MsgHome was the result of Session.Home.
	//
	// Deprecated: Use MsgBackAtScript.
	MsgHome = "Back at the script. The detour stays on its branch: {branch before} and {branch after} go there."
	// MsgSandbox was the result of Session.Sandbox.
	//
	// Deprecated: Use MsgFreePlay.
	MsgSandbox = "Sandbox: everything legal is offered. {script}: back to the script."
	// MsgRound announced another round of a cycle.
	//
	// Deprecated: Use MsgCycle.
	MsgRound = "The loop begins again, as it can for ever."
)

// HintChange lists the changes that a comparison accepts.
//
// Deprecated: It offers protocol=NAME, although one protocol can rarely take the steps of another.
const HintChange = hintChange + ", protocol=NAME"
