package engine

import "slices"

// Explain is like [World.Try] with Step.Explain set: the step lists the rules that it applies. It
// returns a new Step.
func (w *World) Explain(c Choice) (*Step, error) {
	s := &Step{Explain: true}
	if err := w.Try(c, s); err != nil {
		return nil, err
	}
	return s, nil
}

// WhyNot explains why c is illegal or, for a delivery, why it would change nothing. Otherwise it
// returns "".
func (w *World) WhyNot(c Choice) string {
	s, err := w.Explain(c)
	if err != nil {
		if r, ok := err.(*Refusal); ok {
			return r.Reason
		}
		return err.Error()
	}
	if !s.Idle() || c.Verb != DeliverMsg {
		return ""
	}
	for _, y := range s.Whys {
		if r := w.sys.protocol.Rule(y.Rule); r != nil {
			return y.Fill(r.Why)
		}
	}
	return string(s.Choice.To) + " would ignore it"
}

// Waiting returns the messages in flight that cannot be delivered now, in send order. [World.Blocked] has the reasons.
func (w *World) Waiting() []Envelope {
	var out []Envelope
	for _, e := range w.Flight() {
		if w.Blocked(e.Message) != "" {
			out = append(out, e)
		}
	}
	return out
}

// Stuck returns one line for each unmet precondition of progress in this state. See [Need].
func (w *World) Stuck() []string {
	var out []string
	for _, n := range w.sys.setup.Needs {
		out = append(out, n.Missing(w)...)
	}
	return out
}

// Foresee is like [World.Explain] for a preview of a step that the user has not chosen yet. Nodes
// can detect this with [Effects.Ahead].
func (w *World) Foresee(c Choice) (*Step, error) {
	s := &Step{Explain: true}
	s.fx.ahead = true
	if err := w.Try(c, s); err != nil {
		return nil, err
	}
	return s, nil
}

// Quorum is a set of nodes that formed a quorum in a step. It is for display only: nodes cannot
// read it and it is not part of the state.
type Quorum struct {
	By    NodeID // the node that counted it; "" if it comes from a derived fact
	Nodes []NodeID

	// IsAll is set if the node has waited for every current member of its group. Such a quorum tolerates
	// no fault: a member that is silent has to be removed first.
	IsAll bool
	// Caveat is a clause, such as "dev3 counted twice", if Nodes would not be enough with one response each.
	Caveat string

	// Name, such as "accept" or "read", gives its members a badge. A quorum that Reads is compared
	// with the last one of the same Key that does not, to show their overlap.
	Name  string
	Reads bool
	Key   string // the key or slot; "" if the protocol has only one
	Value string // the value that it stores, or that it passes on to the reader
	Tint  Tint
	// Follows, if set, reports whether a read is ordered after a write. If it is not, as for a lower
	// ballot, the two are not compared.
	Follows func(write Quorum) bool
	// Evidence is what the node concluded from the replies, as in [Why]. It may be nil.
	Evidence any
}

// Quorum records, for display, that the node has just counted these nodes as a quorum. It does
// nothing unless the step is being explained.
func (fx *Effects) Quorum(nodes ...NodeID) {
	if fx.explain {
		fx.Formed(Quorum{Nodes: slices.Clone(nodes)})
	}
}

// Formed is like [Effects.Quorum] for a quorum with a name. It fills in q.By.
func (fx *Effects) Formed(q Quorum) {
	if fx.explain {
		q.By = fx.self
		fx.quorums = append(fx.quorums, q)
	}
}

// collectQuorums fills s.Quorums with the quorums that nodes counted and those behind new facts.
func (s *Step) collectQuorums() {
	if !s.Explain {
		return
	}
	s.Quorums = append(s.Quorums, s.fx.quorums...)
	known := s.From.facts
	for i, f := range s.Facts {
		known.extend(s.From.facts.n, s.Facts[:i])
		k := s.From.sys.protocol.Fact(f.Kind)
		if k == nil || k.Quorum == nil {
			continue
		}
		var q Quorum
		if k.DescribeQuorum != nil {
			q = k.DescribeQuorum(f)
		}
		q.By, q.Nodes = f.Node, k.Quorum(known, f)
		s.Quorums = append(s.Quorums, q)
	}
}
