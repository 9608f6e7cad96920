package session

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"synod/engine"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/freeplay/playbook"
	"synod/ui/internal/freeplay/sim"
	"synod/ui/internal/narrate/outlook"
)

var (
	firstBurstSeed = flag.Uint64("recovery.seed", 1, "the first seed of the bursts of faults")
	burstSeeds     = flag.Uint64("recovery.seeds", 0, "the number of seeds for each cluster; 0: the tier decides")
)

// neverRecover lists the clusters of the start screen that may hang for good, with the reason.
var neverRecover = map[string]string{
	"naive-paxos":  "wrong on purpose: its votes can split",
	"naive-quorum": "wrong on purpose: it has no timeouts",
	"replicas":     "the teaching registers assume reliable links, and never resend",
}

// listBurstClusters returns the clusters of the start screen and some variants, each with and without its opening.
func listBurstClusters(t *testing.T) (all []string) {
	configs := append(builtinProtocols(), "paxos acceptors=5", "quorum nodes=5", "raft servers=5", "multi-paxos servers=5",
		"multi-paxos hosts=false", "multi-paxos timeout=60", "multi-paxos reads=lease", "multi-paxos candidates=2", "kafka +flush-before-ack")
	for _, system := range playbook.Systems() {
		configs = append(configs, system.Name)
	}

	for _, config := range configs {
		if neverRecover[config] != "" {
			continue
		}
		all = append(all, config)
		s := play(t, config, 1)
		if opening := playbook.Of(s.Script.Head.Protocol).Opening; playbook.WithOpening(s.Script, presets.Protocols()) != s.Script {
			all = append(all, config+" "+opening.Param+"="+opening.Value)
		}

		// Stored files have the parameters' defaults.
		switch s.Script.Head.Protocol {
		case "write-all":
			all = append(all, config+" steady=false")
		case "multi-paxos":
			all = append(all, config+" resend=open announce=false nacks=false")
		}
	}
	return all
}

// After a burst of faults, the network heals. Either every client is served, or the status says why not, and the
// cure works. No acknowledged record is lost.
func TestClusterRecoversOrSaysWhyNot(t *testing.T) {
	seeds := *burstSeeds
	if seeds == 0 {
		seeds = testenv.Pick[uint64](1, 24)
	}

	for _, config := range listBurstClusters(t) {
		t.Run(config, func(t *testing.T) {
			for seed := *firstBurstSeed; seed < *firstBurstSeed+seeds; seed++ {
				for _, leavesMinorityDown := range []bool{false, true} {
					b := startBurst(t, config, seed)
					b.injectFaults()
					b.repair(leavesMinorityDown)
					b.wantServiceOrCure()
					b.wantAcknowledgedRecords()
				}
			}
		})
	}
}

// burst is a running cluster that gets random faults.
type burst struct {
	cluster
	random      *rand.Rand
	hosts       []engine.HostID // those that can crash
	voters      []engine.HostID // those of the largest role
	decidesOnce bool
	lines       []string // repeat the run, if they are piped into synod
	idleTicks   int      // since the last line
}

func startBurst(t *testing.T, config string, seed uint64) *burst {
	b := &burst{cluster: play(t, config, seed), random: rand.New(rand.NewPCG(seed, 19))}
	b.Lesson.MutesViolations = true // some systems may lose data
	sys := b.world().System()
	b.decidesOnce = slices.Contains(decideOnce, sys.Protocol().Name)

	byRole := map[string][]engine.HostID{}
	for _, n := range sys.Nodes() {
		if !CanCrash(sys, n.Host) {
			continue
		}
		if !slices.Contains(b.hosts, n.Host) {
			b.hosts = append(b.hosts, n.Host)
		}
		byRole[n.Role] = append(byRole[n.Role], n.Host)
		if len(byRole[n.Role]) > len(b.voters) {
			b.voters = byRole[n.Role]
		}
	}
	return b
}

func (b *burst) pass(ticks int) {
	b.Elapse(time.Duration(ticks) * sim.Tick)
	b.idleTicks += ticks
}

// await lets time pass until a condition holds, and reports whether it does within a number of ticks.
func (b *burst) await(ticks int, holds func() bool) bool {
	const interval = 5
	for ; ticks > 0 && !holds(); ticks -= interval {
		b.pass(interval)
	}
	return holds()
}

// pause lets a random time pass. It is short if the run ends with its first decision.
func (b *burst) pause(maxTicks int) {
	if b.decidesOnce {
		maxTicks = min(maxTicks, 20)
	}
	b.pass(1 + b.random.IntN(maxTicks))
}

// try takes a step if it is legal.
func (b *burst) try(format string, args ...any) {
	line := fmt.Sprintf(format, args...)
	choice, err := engine.ParseChoice(line)
	if err != nil || b.world().Legal(choice) != nil {
		return
	}

	if b.idleTicks > 0 {
		b.lines = append(b.lines, fmt.Sprint("play ", (time.Duration(b.idleTicks)*sim.Tick).Seconds()))
	}
	b.lines, b.idleTicks = append(b.lines, line), 0
	b.Take(choice)
}

func (b *burst) pickHost() engine.HostID { return b.hosts[b.random.IntN(len(b.hosts))] }

func (b *burst) injectFaults() {
	b.pause(250)
	for range 2 + b.random.IntN(7) {
		b.injectFault()
		b.pause(100)
	}
	if b.Sim.Seed%2 == 1 {
		b.interruptTakeover()
	}
}

func (b *burst) injectFault() {
	w, host := b.world(), b.pickHost()
	if leaders := b.leaders(); leaders != nil && b.random.IntN(2) == 0 {
		host = w.System().HostOf(leaders[0])
	}

	switch kind := b.random.IntN(3); {
	case kind == 0 && w.HostUp(host):
		b.try("crash %s", host)
	case kind == 0:
		b.try("restart %s", host)
	case kind == 1:
		for range 1 + b.random.IntN(3) {
			if flight := b.world().Flight(); len(flight) > 0 {
				b.try("%s", b.world().Spell(flight[b.random.IntN(len(flight))].Choice(engine.DropMsg)).Line())
			}
		}
	case len(w.Cuts()) > 0:
		b.try("heal")
	case len(b.hosts) > 3 && b.random.IntN(2) == 0:
		b.try("partition %s %s", host, b.pickHost())
	default:
		b.try("partition %s", host)
	}
}

// interruptTakeover isolates the leader of a repaired cluster, and crashes its successor during the election or just
// after it. It does nothing in a protocol without leaders.
func (b *burst) interruptTakeover() {
	sys := b.world().System()
	if !slices.ContainsFunc(sys.Protocol().Roles, func(r engine.Role) bool { return r.Leads != nil }) {
		return
	}
	b.repair(false)
	if !b.await(600, func() bool { return len(b.leaders()) == 1 }) {
		return
	}
	old := b.leader()
	b.try("partition %s", sys.HostOf(old))

	isSuccessor := func(n engine.NodeSpec) bool {
		card, _ := b.world().Card(n.ID)
		return n.ID != old && (outlook.ClaimsLeadership(b.world(), n.ID) || strings.Contains(card.State, "candidate"))
	}
	if b.await(600, func() bool { return slices.ContainsFunc(sys.Nodes(), isSuccessor) }) {
		successor := sys.Nodes()[slices.IndexFunc(sys.Nodes(), isSuccessor)]
		b.pause(50)
		b.try("crash %s", successor.Host)
		b.pause(30)
	}
}

// repair heals the network, and restarts all hosts, or all but a minority.
func (b *burst) repair(leavesMinorityDown bool) {
	b.try("heal")
	down := slices.DeleteFunc(slices.Clone(b.hosts), b.world().HostUp)
	if leavesMinorityDown && len(down) == 0 {
		b.try("crash %s", b.pickHost())
	}

	if leavesMinorityDown {
		b.random.Shuffle(len(down), func(i, j int) { down[i], down[j] = down[j], down[i] })
		down = down[min(len(down), max(1, (len(b.voters)-1)/2)):]
	}
	for _, host := range down {
		b.pause(20)
		b.try("restart %s", host)
	}
	for _, id := range outlook.ListClients(b.world().System()) {
		if !b.decidesOnce && !slices.Contains(b.voters, engine.HostID(id)) { // it may be the only writer
			b.try("restart %s", id)
		}
	}
}

// awaitService reports whether, within five minutes, a new write succeeds and every running client is served. In a
// protocol that decides once, no client may be left waiting.
func (b *burst) awaitService() bool {
	earlier := b.world().History().Len()
	return b.await(3000, func() bool {
		w := b.world()
		served, hasWritten := map[engine.NodeID]bool{}, b.decidesOnce
		for _, op := range w.History().Ops()[earlier:] {
			if op.Outcome == engine.OK {
				served[op.Client] = true
				hasWritten = hasWritten || !slices.Contains(readOps, op.Name)
			}
		}

		isStarved := func(id engine.NodeID) bool {
			_, hasRequest := b.Sim.Request(id)
			isWaiting := w.History().Pending(id) != nil || (hasRequest && !b.decidesOnce)
			return w.Up(id) && isWaiting && !served[id]
		}
		return hasWritten && !slices.ContainsFunc(outlook.ListClients(w.System()), isStarved)
	})
}

func (b *burst) wantServiceOrCure() {
	wasBlocked := outlook.IsBlocked(b.world())
	if b.awaitService() && wasBlocked && !b.decidesOnce {
		b.fail("the clients are served, although the cluster was called blocked")
		return
	}
	b.pass(200) // a lease may outlast the node that renews it
	if b.awaitService() {
		return
	}

	cure := outlook.FindCure(b.world())
	isExplanation := func(s engine.Status) bool { return s.Blocks || (s.Risk && strings.HasPrefix(s.Text, "no ")) }
	if !slices.ContainsFunc(outlook.Summarize(b.world()).Items, isExplanation) || cure.Restarts == nil {
		b.fail("the cluster hangs without a reason or a cure")
		return
	}

	if !cure.NeedsAll {
		cure.Restarts = []engine.HostID{cure.Restarts[b.random.IntN(len(cure.Restarts))]}
	}
	for _, host := range cure.Restarts {
		b.try("restart %s", host)
	}
	if !b.awaitService() {
		b.fail("the cure does not work")
	}
}

// wantAcknowledgedRecords checks that a primary-backup group still has each record at the offset that its client was
// given. A group that acknowledges from memory, as Kafka does by default, may lose records.
func (b *burst) wantAcknowledgedRecords() {
	sys := b.world().System()
	if sys.Protocol().Name != "write-all" || !sys.Config().On("flush-before-ack") {
		return
	}

	authority := engine.NodeID(sys.Config().Word("authority-name"))
	for member := range strings.FieldsSeq(b.field(authority, "in-sync")) {
		log := b.listRecords(engine.NodeID(member))
		for _, op := range b.world().History().Ops() {
			if op.Name != "append" || op.Outcome != engine.OK {
				continue
			}
			offset, err := strconv.Atoi(strings.TrimPrefix(op.Value, "at "))
			if err != nil || offset >= len(log) || log[offset] != op.Args[0] {
				b.fail(fmt.Sprintf("%s has %v, want %s %s", member, log, op.Args[0], op.Value))
				return
			}
		}
	}
}

func (b *burst) fail(problem string) {
	b.t.Helper()
	w := b.world()
	b.t.Errorf("seed %d: %s\nsteps: %s\nstatus: %v\noutlook: %s %q", b.Sim.Seed, problem, strings.Join(b.lines, "; "),
		outlook.Summarize(w).Items, outlook.Of(w).Capacity, w.Stuck())
}
