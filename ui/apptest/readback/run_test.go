package readback

import (
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"synod/engine"
	"synod/engine/timeline"
	"synod/presets"
	"synod/ui/internal/freeplay/playbook"
	"synod/ui/internal/screen/probe"
	"synod/ui/internal/session"
	"synod/ui/tui"
)

// This file plays the user.

var (
	clusters = []string{
		"paxos", "cassandra", "quorum", "riak", "multi-paxos", "raft servers=5",
		"paxos acceptors=6", "quorum nodes=6", "multi-paxos servers=5", "raft servers=3",
		"paxos acceptors=5", "quorum nodes=5 n=5 r=3 w=3", "multi-paxos servers=4", "raft servers=4",
		"paxos acceptors=4", "quorum nodes=4", "quorum nodes=5 r=1 w=1", "raft servers=6",
	}
	windows = []tea.WindowSizeMsg{{Width: 80, Height: 24}, {Width: 120, Height: 35}, {Width: 132, Height: 43}, {Width: 160, Height: 45}}

	// No value is used twice in a run, so a value identifies its request.
	values = strings.Fields("oak elm ash yew fir box bay gum ivy rye cod eel koi ray gar ape bat cat dog elk fox hen jay owl pig rat yak")
	keys   = []string{"lunch", "city"}
)

// faultyRun is a paused cluster whose user steps, sends requests and causes faults at random.
type faultyRun struct {
	model             *tui.Model
	shell             probe.Shell
	cluster, protocol string
	seed              int
	random            *rand.Rand
	requests          int
	explained         map[*timeline.Point]*engine.Step
}

// startRun starts the cluster of a seed.
func startRun(t *testing.T, seed int) *faultyRun {
	round, index := (seed-1)/len(clusters), (seed-1)%len(clusters)
	return startCluster(t, clusters[index], windows[(round+index)%len(windows)], seed)
}

// startCluster starts a cluster as synod play does, but without automatic clients.
func startCluster(t *testing.T, cluster string, window tea.WindowSizeMsg, seed int) *faultyRun {
	name, overrides, _ := strings.Cut(cluster, " ")
	session, err := session.OpenFreePlay(name, overrides, 0, presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}

	model, err := tui.New(tui.Options{
		Open:     playbook.WithOpening(session.Script, presets.Protocols()),
		Name:     name,
		Layout:   "network",
		Play:     &tui.Simulation{Seed: uint64(seed)},
		NoRecord: true,
		NoHold:   true,
	})
	if err != nil {
		t.Fatal(err)
	}
	model.Init()
	model.Update(window)
	model.Update(tea.KeyPressMsg{Code: ' ', Text: " "})

	return &faultyRun{
		model:     model,
		shell:     probe.ShellOf(model),
		cluster:   cluster,
		protocol:  session.Script.Head.Protocol,
		seed:      seed,
		random:    rand.New(rand.NewPCG(uint64(seed), 7)),
		explained: map[*timeline.Point]*engine.Step{},
	}
}

func (r *faultyRun) cursor() *timeline.Point { return r.shell.CurrentRun().Timeline.Cursor() }

func (r *faultyRun) nextView() { r.model.Update(tea.KeyPressMsg{Code: tea.KeyTab}) }

func (r *faultyRun) escape() { r.model.Update(tea.KeyPressMsg{Code: tea.KeyEscape}) }

// act steps forward, or enters one request or fault.
func (r *faultyRun) act() {
	command := r.pickCommand()
	if command == "" {
		r.model.Update(tea.KeyPressMsg{Code: tea.KeyRight})
		return
	}
	r.enter(command)
}

// enter types a command at the prompt.
func (r *faultyRun) enter(command string) {
	r.model.Update(tea.KeyPressMsg{Code: ':', Text: ":"})
	r.model.Update(tea.PasteMsg{Content: command})
	r.model.Update(tea.KeyPressMsg{Code: tea.KeyEnter})
	if r.shell.HasDialog() { // the command was refused
		r.escape()
	}
}

// pickCommand returns a fault, a repair or a request, or "" for a step forward.
func (r *faultyRun) pickCommand() string {
	w := r.cursor().World
	hosts, flight := w.System().Hosts(), w.Flight()
	host := string(pickOne(r.random, hosts))
	timers := w.Timers(engine.NodeID(host))
	down := slices.DeleteFunc(slices.Clone(hosts), w.HostUp)
	chance := func(percent int) bool { return r.random.IntN(100) < percent }

	switch {
	case chance(4) && !isClient(host):
		return "crash " + host
	case chance(6) && len(down) > 0:
		return "restart " + string(pickOne(r.random, down))
	case chance(1):
		return r.pickPartition(hosts)
	case chance(1), chance(4) && len(down) > 0 && len(w.Cuts()) == 0: // both at once test the count of a majority
		return "partition " + host
	case chance(8) && len(w.Cuts()) > 0:
		return "heal"
	case chance(15) && len(flight) > 0:
		verb := pickOne(r.random, []engine.Verb{engine.DropMsg, engine.DeliverMsg})
		return pickOne(r.random, flight).Choice(verb).Line()
	case chance(5) && len(timers) > 0:
		return "fire " + host + " " + pickOne(r.random, timers).Name
	case chance(10), chance(60) && len(flight) == 0:
		return r.pickRequest()
	}
	return ""
}

func (r *faultyRun) pickPartition(hosts []engine.HostID) string {
	var sides [2]string
	for _, host := range hosts {
		sides[r.random.IntN(2)] += " " + string(host)
	}
	return "partition" + sides[0] + " |" + sides[1]
}

// pickRequest returns a request of an idle client, or "".
func (r *faultyRun) pickRequest() string {
	if r.isLogSystem() {
		return r.pickSystemRequest()
	}

	client := "c" + strconv.Itoa(1+r.random.IntN(2))
	switch r.protocol {
	case "paxos":
		client = "P" + client[1:]
	case "raft":
		client = "c1"
	}
	if r.requests == len(values) || r.cursor().World.History().Pending(engine.NodeID(client)) != nil {
		return ""
	}

	key, value := keys[0], values[r.requests]
	if r.random.IntN(4) == 0 {
		key = keys[1]
	}
	r.requests++

	switch {
	case r.protocol == "paxos":
		return "call " + client + " propose " + value
	case r.protocol == "raft":
		return "call " + client + " append " + value
	case r.random.IntN(3) == 0:
		return "call " + client + " get " + key
	}
	return "call " + client + " put " + key + " " + value
}

func pickOne[T any](random *rand.Rand, list []T) T { return list[random.IntN(len(list))] }
