package enginetest

import "synod/engine"

// Homes returns a toy protocol for tests of symmetry reduction. Its client stores the ID of one of
// two Alike servers. A server that gets marked notifies the client, which then uses the server that
// it knows. Unless renames is set, the client does not implement engine.Renamer, which is a common
// bug.
func Homes(known engine.NodeID, renames bool) *engine.Protocol {
	var client engine.Node = homeClient{known}
	if renames {
		client = renamingClient{homeClient{known}}
	}
	return &engine.Protocol{
		Name: "homes", Title: "A home",
		Roles: []engine.Role{
			{ID: "client", Plural: "clients", Timers: []engine.TimerSpec{{Name: "use", Help: "use the server"}}},
			{ID: "server", Plural: "servers", Column: 1, Alike: true, Timers: []engine.TimerSpec{{Name: "mark", Help: "be marked"}}},
		},
		Kinds: []engine.Kind{{ID: "visit", Short: "visit", Name: "visit"}},
		Facts: []engine.FactKind{{ID: "marked", Says: "{node} is marked"}, {ID: "used", Says: "{node} is used"}},
		Build: func(engine.Config) (engine.Setup, error) {
			return engine.Setup{
				Nodes: []engine.NodeSpec{
					{ID: "c1", Role: "client", Node: client},
					{ID: "S1", Role: "server", Node: homeServer{}, Arm: []string{"mark"}},
					{ID: "S2", Role: "server", Node: homeServer{}, Arm: []string{"mark"}},
				},
				Properties: []engine.Property{{ID: "MARKED", Name: "only who is marked is used", Reads: []string{"used"}, OnFact: checkUsedIsMarked}},
			}, nil
		},
	}
}

func checkUsedIsMarked(before engine.Facts, fresh engine.Fact) engine.Verdict {
	for f := range before.Of("marked") {
		if f.Node == fresh.Node {
			return engine.Holds()
		}
	}
	return engine.Breaks(string(fresh.Node) + " is used, and not marked")
}

type homeClient struct{ known engine.NodeID }

func (c homeClient) AppendTo(b []byte) []byte { return engine.AppendString(b, string(c.known)) }
func (c homeClient) Fields() []engine.Field   { return nil }
func (c homeClient) Step(in engine.Input, fx *engine.Effects) engine.Node {
	switch in.Kind {
	case engine.Deliver:
		fx.Arm("use")
	case engine.Fire:
		fx.Send(c.known, kindOnly("visit"))
	}
	return c
}

// renamingClient is a homeClient that implements engine.Renamer.
type renamingClient struct{ homeClient }

func (c renamingClient) Rename(to func(engine.NodeID) engine.NodeID) engine.Node {
	return renamingClient{homeClient{to(c.known)}}
}

func (c renamingClient) Step(in engine.Input, fx *engine.Effects) engine.Node {
	c.homeClient.Step(in, fx)
	return c
}

type homeServer struct{ marked bool }

func (s homeServer) AppendTo(b []byte) []byte { return engine.AppendBool(b, s.marked) }
func (s homeServer) Fields() []engine.Field   { return nil }
func (s homeServer) Step(in engine.Input, fx *engine.Effects) engine.Node {
	switch in.Kind {
	case engine.Fire:
		fx.Fact("marked", "", "")
		fx.Send("c1", kindOnly("visit"))
		return homeServer{true}
	case engine.Deliver:
		fx.Fact("used", "", "")
	}
	return s
}
