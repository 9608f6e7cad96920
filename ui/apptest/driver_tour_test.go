package apptest

import (
	"fmt"
	"hash/crc32"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/ui/tui"
)

// The configurations that users are most likely to run, as arguments of clusterOptions.
var (
	paxosConfigs = []string{
		"paxos", "paxos acceptors=5", "paxos learners=2", "paxos nacks=true", "paxos proposers=3",
		"multi-paxos", "multi-paxos servers=5",
	}
	storeConfigs = []string{
		"quorum", "quorum r=1 w=1", "quorum r=1 w=3", "quorum versions=lww", "quorum versions=lww r=1 w=1",
		"quorum versions=vectors", "quorum nodes=5 stand-in=fallback", "quorum nodes=6", "quorum nodes=5 n=5 r=3 w=3",
		"cassandra", "cassandra nodes=6 centres=2", "cassandra nodes=6 centres=2 r=2 w=2", "riak", "riak pw=2",
	}
)

// tour steps through a paused cluster at 80×24, with seeded faults, repairs and requests in between.
type tour struct {
	config string
	seed   uint64
}

// tourStop is a frame of a tour.
type tourStop struct {
	path    string // the tour and all its commands so far; they lead to the frame after space and g
	command string // the intervention that has just been typed; "" after an ordinary step
	steps   int    // the ordinary steps since the previous intervention
}

// listTours returns a tour for each configuration and each of n consecutive seeds.
func listTours(configs []string, firstSeed, n uint64) (tours []tour) {
	for _, config := range configs {
		for i := range n {
			tours = append(tours, tour{config, firstSeed + i})
		}
	}
	return tours
}

// String returns the arguments of "synod play".
func (tr tour) String() string {
	if name, settings, found := strings.Cut(tr.config, " "); found {
		return fmt.Sprintf("%s --with '%s' --seed %d", name, settings, tr.seed)
	}
	return fmt.Sprintf("%s --seed %d", tr.config, tr.seed)
}

// play calls visit after each step and each intervention. visit must leave the run where it is.
func (tr tour) play(t *testing.T, visit func(*program, tourStop)) {
	const rounds = 6
	random := rand.New(rand.NewPCG(tr.seed, uint64(crc32.ChecksumIEEE([]byte(tr.config)))))

	experiment(t, tr.config, tui.Simulation{Seed: tr.seed, Clients: true}, func(p *program) {
		p.press("space", "g")
		path := tr.String()
		advance := func() (steps int) {
			for range 2 + random.IntN(14) {
				if before := p.step(); p.turnPages().press("right").step() > before {
					steps += p.step() - before // one key may pass several routine steps
					visit(p, tourStop{path: fmt.Sprintf("%s; step %d", path, steps), steps: steps})
				}
			}
			if steps > 0 {
				path += fmt.Sprintf("; step %d", steps)
			}
			return steps
		}

		for range rounds {
			steps := advance()
			for command := range strings.SplitSeq(tr.pickIntervention(p.world(), random), "; ") {
				path += "; " + command
				before := p.step()
				if p.press(":").paste(command).press("enter").step() == before && !strings.HasPrefix(command, "delay") {
					p.t.Fatalf("%s: got no step, want one:\n%s", path, p.screenText())
				}
				visit(p, tourStop{path, command, steps})
				steps = 0
			}
		}
		advance()
	})
}

// pickIntervention returns a legal command, or two with "; " between them. It picks the kind first, so that the many
// messages do not crowd out the rest.
func (tr tour) pickIntervention(w *engine.World, random *rand.Rand) string {
	kinds := map[string][]string{}
	add := func(kind string, c engine.Choice, suffix string) {
		if w.Legal(c) == nil {
			kinds[kind] = append(kinds[kind], c.Line()+suffix)
		}
	}

	var hosts []string
	for _, host := range w.System().Hosts() {
		id, name := engine.NodeID(host), string(host)
		hosts = append(hosts, name)
		add("crash", engine.Choice{Verb: engine.CrashHost, From: id}, "")
		add("restart", engine.Choice{Verb: engine.RestartHost, From: id}, "")
		if tr.seed%2 == 0 { // the other tours keep their disks, and so their guarantees
			add("reboot", engine.Choice{Verb: engine.CrashHost, From: id}, "; restart "+name)
			add("reboot", engine.Choice{Verb: engine.CrashHost, From: id, Kind: "disk"}, "; restart "+name)
		}
		for _, request := range tr.listRequests() {
			operation, args, _ := strings.Cut(request, " ")
			add("call", engine.Choice{Verb: engine.CallOp, From: id, Kind: operation, Key: args}, "")
		}
	}

	for _, m := range w.Flight() {
		if w.Blocked(m.Message) == "" {
			add("message", m.Choice(engine.DropMsg), "")
			add("message", m.Choice(engine.DupMsg), "")
			kinds["message"] = append(kinds["message"], "delay "+m.Line())
		}
	}

	random.Shuffle(len(hosts), func(i, j int) { hosts[i], hosts[j] = hosts[j], hosts[i] })
	kinds["network"] = []string{"heal"}
	if len(w.Cuts()) == 0 {
		kinds["network"] = []string{"partition " + strings.Join(hosts[:1+random.IntN(len(hosts)/2)], " ")}
	}

	commands := kinds[slices.Sorted(maps.Keys(kinds))[random.IntN(len(kinds))]]
	return commands[random.IntN(len(commands))]
}

// listRequests returns the requests that a tour makes besides those of the automatic clients.
func (tr tour) listRequests() []string {
	switch {
	case strings.Contains(tr.config, "centres="):
		return []string{"put lunch stew at LOCAL_QUORUM", "get lunch at LOCAL_QUORUM", "put dinner taco at EACH_QUORUM", "delete lunch at LOCAL_ONE"}
	case tr.config == "cassandra":
		return []string{"put lunch stew at ALL", "put dinner taco at ANY", "get lunch at ONE", "get lunch at ALL", "delete lunch"}
	case !slices.Contains(paxosConfigs, tr.config):
		return []string{"put lunch stew", "put dinner taco", "delete lunch"}
	}
	return nil
}
