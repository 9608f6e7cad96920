package claimcheck

import (
	"context"
	"strings"

	"synod/engine"
	"synod/engine/explore"
	"synod/engine/script"
	"synod/engine/timeline"
)

// Proof is the result of checking one claim of an answer or of narration.
type Proof struct {
	Question *script.Entry   // the question or narration
	Answer   int             // index of the answer, or of the narration's claim
	Holds    bool            // the claim is true
	Open     string          // the limit that stopped the search; empty if the claim is decided
	Found    bool            // a run decides the claim
	Run      []engine.Choice // that run
	Length   int             // its length
	Loop     int             // length of the cycle at its end, or 0
	Untested string          // why the result is vacuous; empty if it is not
	Bounds   string          // the bounds of the search that found no run; empty otherwise
	Worlds   int             // number of states visited
}

// Claim returns the claim that was checked, or nil if the answer has none.
func (p *Proof) Claim() *script.Claim { return p.Question.Claimed()[p.Answer] }

// Said returns the text of the answer or paragraph that makes the claim.
func (p *Proof) Said() string {
	if p.Question.Kind == script.Ask {
		return p.Question.Answers[p.Answer].Text
	}
	return strings.Split(p.Question.Text, "\n")[p.Claim().Below]
}

// Meant reports whether the claim should hold. That of a wrong answer should not.
func (p *Proof) Meant() bool {
	return p.Question.Kind == script.Narrate || p.Question.Answers[p.Answer].Right
}

// Verdict is whether a claim turned out as its author intended.
type Verdict uint8

// The verdicts.
const (
	Proved     Verdict = iota // as intended
	Unclaimed                 // there is no claim
	Unfinished                // the search hit a limit
	False                     // not as intended
	Untested                  // vacuous: the property was never exercised
)

// Worse reports whether v is more severe than another verdict.
func (v Verdict) Worse(than Verdict) bool {
	rank := [...]int{Proved: 0, Unclaimed: 1, Unfinished: 2, Untested: 3, False: 4}
	return rank[v] > rank[than]
}

func (v Verdict) String() string {
	return [...]string{"proved", "unproved", "unfinished", "false", "untested"}[v]
}

// Verdict classifies the result.
func (p *Proof) Verdict() Verdict {
	switch {
	case p.Claim() == nil || p.Claim().Way == script.NoClaim:
		return Unclaimed
	case p.Open != "":
		return Unfinished
	case p.Untested != "":
		return Untested
	case p.Holds != p.Meant():
		return False
	}
	return Proved
}

// Questions checks the answers of all questions of a script, in order. o limits the searches. It
// fails if the script is invalid or a claim cannot be checked.
func Questions(ctx context.Context, s *script.Script, protocols script.Registry, o explore.Options) ([]Proof, error) {
	return checkEntries(ctx, s, protocols, o, script.Ask)
}

// Narration is like Questions, for the claims of a script's narration.
func Narration(ctx context.Context, s *script.Script, protocols script.Registry, o explore.Options) ([]Proof, error) {
	return checkEntries(ctx, s, protocols, o, script.Narrate)
}

// checkEntries checks the claims of all entries of one kind.
func checkEntries(ctx context.Context, s *script.Script, protocols script.Registry,
	o explore.Options, kind script.EntryKind) ([]Proof, error) {
	w, err := s.World(protocols)
	if err != nil {
		return nil, err
	}
	ck := &checker{ctx: ctx, script: s, protocols: protocols, start: w, options: o}
	sites, err := ck.findSites(kind)
	if err != nil {
		return nil, err
	}
	var all []Proof
	for _, q := range sites {
		proofs, err := ck.checkSite(q)
		if err != nil {
			return nil, err
		}
		all = append(all, proofs...)
	}
	return all, nil
}

// checker checks the claims of one script.
type checker struct {
	ctx       context.Context
	script    *script.Script
	protocols script.Registry
	start     *engine.World
	time      *timeline.Timeline
	options   explore.Options
}

// claimSite is an entry that can have claims, with its position in the run.
type claimSite struct {
	entry *script.Entry
	at    *timeline.Point
	next  []*timeline.Point // the script's following steps, until it goes back
}

// findSites plays the script and returns its entries of one kind.
func (ck *checker) findSites(kind script.EntryKind) (all []*claimSite, err error) {
	p := script.NewPlayer(ck.script, ck.start)
	ck.time = p.Timeline()
	var waiting []*claimSite
	for ev, more := p.Next(); more; ev, more = p.Next() {
		switch ev.Entry.Kind {
		case script.Expect:
			continue // a failed expectation is not this package's concern
		case kind:
			q := &claimSite{entry: ev.Entry, at: ev.Point}
			all, waiting = append(all, q), append(waiting, q)
		case script.Choose:
			for _, q := range waiting {
				q.next = append(q.next, ev.Point)
			}
		case script.Back:
			waiting = nil
		}
		if ev.Err != nil {
			return nil, ev.Err
		}
	}
	return all, nil
}

// checkSite checks the claims of one entry. Reachability claims that start from the same state
// share a search.
func (ck *checker) checkSite(q *claimSite) ([]Proof, error) {
	claimed := q.entry.Claimed()
	proofs := make([]Proof, len(claimed))
	var shared []*sharedSearch
	for i, c := range claimed {
		p := &proofs[i]
		p.Question, p.Answer = q.entry, i
		if c == nil || c.Way == script.NoClaim {
			continue
		}
		if c.Sourced() {
			p.Holds = c.Way == script.TrueBy
			continue
		}
		start, err := ck.findStart(q, c)
		if err == nil {
			shared, err = ck.checkOrQueue(start, p, shared)
		}
		if err != nil {
			return nil, ck.claimError(p, err)
		}
	}
	for _, s := range shared {
		if err := s.run(ck); err != nil {
			return nil, ck.claimError(s.goals[0].proof, err)
		}
	}
	return proofs, nil
}

// checkOrQueue checks a claim at once or, if it is about reachability, adds it to shared.
func (ck *checker) checkOrQueue(start *searchStart, p *Proof, shared []*sharedSearch) ([]*sharedSearch, error) {
	switch c := p.Claim(); c.Way {
	case script.Now:
		return shared, p.checkAtPoints(start.at)
	case script.Next:
		return shared, p.checkAtPoints(start.next[:min(1, len(start.next))]...)
	case script.Later:
		return shared, p.checkAtPoints(start.next...)
	case script.CanBreak, script.CannotBreak:
		return shared, ck.checkSafety(start, p)
	case script.Knows, script.CannotKnow:
		return shared, ck.checkKnowledge(start, p)
	case script.Must, script.Will:
		return shared, ck.checkLiveness(start, p)
	default:
		return addGoal(shared, start, p)
	}
}
