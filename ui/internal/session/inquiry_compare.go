package session

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/presets"
	"synod/ui/internal/narrate"
	"synod/ui/internal/session/rundoc"
	"synod/ui/internal/session/whatif"
	"synod/ui/internal/storage/link"
	"synod/ui/internal/storage/recfile"
	"synod/ui/internal/storage/runname"
)

// SecondRun is a run that is compared with the session's run and stepped along with it.
type SecondRun struct {
	Selector string // what the user typed to select it; may be empty
	Title    string
	Pairs    *timeline.Pairs
	Points   []*timeline.Point // its own steps; nil if it mirrors the choices of the first run

	FirstRun  []*timeline.Point // the first run's script, played out; set together with Moments
	Moments   []timeline.Moment // the steps at which the two runs line up; nil: align them step by step
	Questions []SecondQuestion  // of its own script, in order
	questions [2]comparisonQuestion
	texts     []script.Event // the chapters, narration and questions of its own script
	head      *script.Head   // nil if its first point is not the start of a script

	// One of these knows who has caused its steps.
	doc      *rundoc.Doc      // of its own script
	inputLog *whatif.InputLog // of the first run
}

// comparisonQuestion is the question that a scenario's header declares for comparisons, with the
// expression that answers it.
type comparisonQuestion struct {
	question string
	answer   *script.Expr
}

func comparisonQuestionOf(s *script.Script, sys *engine.System) comparisonQuestion {
	question, answer := s.Head.Comparison()
	x, err := script.Compile(answer, sys)
	if err != nil {
		return comparisonQuestion{}
	}
	return comparisonQuestion{question, x}
}

// evalAt returns the question and its answer at p, or empty strings if there is none.
func (a *comparisonQuestion) evalAt(p *timeline.Point) (question, answer string) {
	if a.answer == nil {
		return "", ""
	}
	value, err := a.answer.EvalAt(p)
	if err != nil {
		return "", ""
	}
	return a.question, fmt.Sprint(value)
}

// Compare returns the first question that the two runs answer differently at left and right.
// call[i] returns the display name of a value in run i.
func (sec *SecondRun) Compare(left, right *timeline.Point, call [2]func(string) string) narrate.AnswerPair {
	if sec.Points == nil && right.Step < left.Step && left.State().Protocol().Name != right.State().Protocol().Name {
		no := narrate.Answer{Gist: narrate.Gist{Word: "no"}, Why: "Compare with one of its own scenarios instead."}
		return narrate.AnswerPair{Question: "Can the protocol take these steps?",
			Answers: [2]narrate.Answer{{Gist: narrate.Gist{Word: "yes"}}, no}}
	}

	var sides [2]narrate.Side
	for i, p := range [2]*timeline.Point{left, right} {
		sides[i] = narrate.Side{Line: p.Line()[:p.Step+1], NameValue: call[i]}
		sides[i].Question, sides[i].Answer = sec.questions[i].evalAt(p)
	}
	return narrate.Compare(sides)
}

// WaitingChoices returns, for each run that has reached the end of the current moment, the choice that it
// waits to take.
func (sec *SecondRun) WaitingChoices(left, right *timeline.Point) (out [2]string) {
	_, at := sec.LocateInMoments(left)
	if at < 0 {
		return out
	}
	if right.Step >= sec.Moments[at].At[1] { // otherwise the second run has yet to reach this moment
		at++
	}
	if at >= len(sec.Moments) {
		return out
	}
	next := sec.Moments[at]
	for i, p := range [2]*timeline.Point{left, right} {
		if p.Step == next.At[i] && next.Before[i] != nil {
			out[i] = narrate.Choice(p.State().Protocol(), next.Before[i].Choice)
		}
	}
	return out
}

// LocateInMoments returns the point of the second run that corresponds to p, and the index of the current
// moment. It returns nil, -1 if there are no moments or p is off the script.
func (sec *SecondRun) LocateInMoments(p *timeline.Point) (right *timeline.Point, moment int) {
	if p.Step >= len(sec.FirstRun) || sec.FirstRun[p.Step].State().Fingerprint() != p.State().Fingerprint() {
		return nil, -1
	}
	for moment+1 < len(sec.Moments) && sec.Moments[moment+1].At[0] <= p.Step {
		moment++
	}
	if moment >= len(sec.Moments) {
		return nil, -1
	}
	at := sec.Moments[moment].At
	to := at[1] + p.Step - at[0]
	if moment+1 < len(sec.Moments) {
		to = min(to, sec.Moments[moment+1].At[1])
	}
	return sec.Points[min(to, len(sec.Points)-1)], moment
}

// OpenNamed returns the run to compare with that words names: a branch or point, a scenario, a link, or the
// same choices under a changed configuration.
func (in *Inquiry) OpenNamed(words string, protocols script.Registry) (*SecondRun, error) {
	s := in.session
	if run := in.findRun(words); run != nil {
		title := s.NameBranch(run[len(run)-1])
		return &SecondRun{Selector: words, Title: title, Pairs: timeline.InStep(s.Timeline.Start(), run),
			Points: run, head: &s.Script.Head, inputLog: s.Inputs}, nil
	}
	switch target := runname.FindWithoutFiles(words); target.Kind {
	case runname.Scenario:
		return in.OpenScript(target.Preset.Script, target.Name, protocols)
	case runname.Encoded:
		linked, err := link.Read(target.Name)
		if err != nil {
			return nil, err
		}
		return in.OpenScript(linked, "link", protocols)
	}
	if !IsChange(words) {
		return nil, errors.New("'" + words + "' is not a branch, a scenario or a change; expected one such as b, first-steps, or " +
			hintChange)
	}
	return in.mirrorWithChange(words, protocols)
}

// IsChange reports whether words, as given to OpenNamed, describe a configuration change rather than
// name a run.
func IsChange(words string) bool {
	return words != "" && (strings.ContainsAny(words, " =") || words[0] == '-' || words[0] == '+')
}

// mirrorWithChange returns a second run that takes the same choices under a changed configuration.
func (in *Inquiry) mirrorWithChange(words string, protocols script.Registry) (*SecondRun, error) {
	s := in.session
	head := s.Script.Head
	w, err := in.changedStart(&head, words, protocols)
	var bad *script.Error
	switch {
	case errors.As(err, &bad):
		return nil, errors.New(bad.Problem)
	case err != nil:
		return nil, err
	}
	return &SecondRun{Selector: words, Title: "same steps, " + words, Pairs: timeline.Shadow(s.Timeline.Start(), w),
		head: &head, inputLog: s.Inputs}, nil
}

// changedStart applies the configuration change that words describes to head, and returns the
// initial state under it.
func (in *Inquiry) changedStart(head *script.Head, words string, protocols script.Registry) (w *engine.World, err error) {
	head.Guided, head.Encoding, head.Check = false, 0, nil
	sys := in.session.Timeline.Cursor().World.System()
	if name, ok := strings.CutPrefix(words, "protocol="); ok {
		head.Protocol, head.Config = name, portConfig(protocols.Find(name), sys.Config())
	} else {
		head.Config, err = script.Changed(sys, words)
	}
	if err != nil {
		return nil, err
	}
	w, err = (&script.Script{Head: *head}).World(protocols)
	if err == nil && !slices.ContainsFunc(sys.NodeNames(), func(id string) bool { return slices.Contains(w.System().NodeNames(), id) }) {
		return nil, noCommonNodesError(sys, w.System(), in.session.Script.Head.Twin)
	}
	return w, err
}

// noCommonNodesError explains that another protocol cannot take this run's steps, and suggests one
// of its scenarios instead.
func noCommonNodesError(mine, other *engine.System, twin string) error {
	name, instead := other.Protocol().Name, ""
	for _, p := range presets.Cards() {
		if p.Script.Head.Protocol == name && (instead == "" || p.Name == twin) {
			instead = "; a scenario that can be compared with this one: " + p.Name
		}
	}
	return fmt.Errorf("%s has %s, and none of %s: it cannot take these steps%s", name,
		strings.Join(other.NodeNames(), " "), strings.Join(mine.NodeNames(), " "), instead)
}

// portConfig returns the part of a configuration that protocol p understands: the network and the
// parameters that it declares.
func portConfig(p *engine.Protocol, old engine.Config) engine.Config {
	cfg := engine.Config{Network: old.Network}
	for _, o := range old.Settings {
		if p != nil && slices.ContainsFunc(p.Params, func(q engine.Param) bool { return q.Name == o.Name }) {
			cfg.Settings = append(cfg.Settings, o)
		}
	}
	return cfg
}

// OpenScript returns the run of another script, for comparison with this one.
func (in *Inquiry) OpenScript(other *script.Script, name string, protocols script.Registry) (*SecondRun, error) {
	s := in.session
	w, err := other.World(protocols)
	if err != nil {
		return nil, err
	}
	doc := rundoc.Load(script.NewPlayer(other, w))
	if last := doc.Visits()[len(doc.Visits())-1]; last.Move.Err != nil { // a counterexample may end in a failing expectation
		return nil, last.Move.Err
	}

	run, events := doc.JudgedPoint().Line(), doc.Events()
	mine := rundoc.Load(script.NewPlayer(s.Script, s.Timeline.Start().World)).JudgedPoint().Line()
	two := &SecondRun{Selector: name, Title: narrate.Clean(other.Head.Title),
		Pairs: timeline.Abreast(s.Timeline.Start(), run, mine), Points: run, head: &other.Head}
	two.doc = doc
	two.texts = slices.DeleteFunc(events, func(event script.Event) bool { return !recfile.IsText(*event.Entry) || !event.Point.On(run) })
	for _, event := range two.texts {
		if event.Entry.Kind == script.Ask {
			two.Questions = append(two.Questions, SecondQuestion{event.Entry, event.Point.Step})
		}
	}
	if len(mine) > 1 && len(run) > 1 {
		two.FirstRun, two.Moments = mine, timeline.Moments(mine, run)
	}
	two.questions = [2]comparisonQuestion{comparisonQuestionOf(s.Script, s.Timeline.Start().World.System()),
		comparisonQuestionOf(other, w.System())}
	return two, nil
}

// OpenTwin returns the result of the query "what can this node not know?", for display beside the current run. secondRun
// shows a twin: a different state that looks the same to node. shortAnswer is the model checker's verdict in one line.
// Call OpenTwin only if OffersTwin is true.
func (in *Inquiry) OpenTwin() (secondRun *SecondRun, node engine.NodeID, shortAnswer string, err error) {
	query := in.Query // the latest model checker query
	twinRun := timeline.New(query.from.World)
	for _, c := range query.runToTwin {
		if _, err := twinRun.Take(c); err != nil {
			return nil, "", "", err
		}
	}

	// The second run consists of the twin alone, so that state stays on the screen while the first run is stepped.
	onlyTwin := []*timeline.Point{twinRun.Cursor()}
	pairs := timeline.InStep(in.session.Timeline.Start(), onlyTwin)

	displayName := query.question.Called
	title := "a state that " + displayName + " cannot distinguish"
	return &SecondRun{Title: title, Pairs: pairs}, query.question.Node, query.answer.Short, nil
}

// SuggestSecond suggests an argument for OpenNamed. In order of preference, that is the last one used, the
// script's twin, another branch, removing the mutations, switching on a rule that is off, or
// switching off the first rule.
func (in *Inquiry) SuggestSecond(last string) string {
	s := in.session
	sys, branches := s.Timeline.Cursor().World.System(), s.Timeline.Branches()
	last = cmp.Or(last, narrate.Clean(s.Script.Head.Twin))
	if last != "" {
		return last
	}
	if n := len(branches); n > 1 {
		if other := branches[n-1]; other != s.Timeline.CurrentBranch() {
			return other.Name
		}
		return branches[n-2].Name
	}
	if len(sys.Config().Mutations) > 0 {
		return "mutate=none"
	}
	if off := sys.Config().Off; len(off) > 0 {
		return "+" + off[0]
	}
	if rules := sys.Protocol().Switches(); len(rules) > 0 {
		return "-" + rules[0]
	}
	return ""
}
