package cards

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"synod/engine"
	"synod/presets"
	"synod/ui/internal/freeplay/playbook"
	"synod/ui/internal/freeplay/sim"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/moments"
	"synod/ui/internal/narrate/outlook"
	"synod/ui/internal/picture/network"
	"synod/ui/internal/session"
	"synod/ui/internal/session/action"
	"synod/ui/internal/session/pace"
)

const (
	maxSpeed    = 32
	msgIdle     = "The cluster is idle: no message is in flight and no timer is running."
	msgDemoOver = "This run is over. Another starts in a moment."
)

// Frame is one moment of a running cluster.
type Frame struct {
	Drawing
	Description string   `json:"description"`
	Status      []Remark `json:"status"`
	Hosts       []Host   `json:"hosts"`
	Running     bool     `json:"running"`            // time passes
	Split       bool     `json:"split,omitempty"`    // some link is cut
	Lossless    bool     `json:"lossless,omitempty"` // the network cannot lose messages
	Notes       []Remark `json:"notes,omitempty"`    // about the last action or step
	Drops       []Choice `json:"drops,omitempty"`    // the messages in flight, while time stands still

	Timeline *timelineRow `json:"timeline,omitempty"` // nil unless captions are on
	Quorums  []quorumSize `json:"quorums,omitempty"`  // N, R and W, if the protocol has them
}

// quorumSize is a parameter that the page lets the user change.
type quorumSize struct {
	Name  string `json:"name"`
	Help  string `json:"help"`
	Value int    `json:"value"`
	Max   int    `json:"max"`
}

// Host is a machine of a running cluster.
type Host struct {
	ID     string `json:"id"`
	Name   string `json:"name"`
	Client bool   `json:"client,omitempty"`
	Down   bool   `json:"down,omitempty"`
	Leads  bool   `json:"leads,omitempty"`
}

// Cluster is free play on a web page.
type Cluster struct {
	name    string // of the protocol or the real system
	session *session.Session
	pacer   *pace.Pacer
	painter *networkPainter
	row     moments.Row // the timeline of the last frame

	algorithm *algorithmPainter // nil unless the algorithm is shown
	isDemo    bool              // it starts again when it is idle
	idleTime  time.Duration     // of the demo

	running  bool
	speed    float64
	captions bool // frames have the timeline, and tell the key moments as those of the demo always do
	holds    bool // time stands still at key moments

	notes      []Remark
	notesUntil int // a key moment from this step on replaces the notes
}

// StartCluster returns a running cluster of the named protocol or real system. It advances the seed until the
// first election has one candidate.
func StartCluster(protocol string, seed uint64) (*Cluster, error) {
	c := &Cluster{running: true, speed: 1}
	err := c.start(protocol, "", seed)
	if err != nil {
		return nil, err
	}
	return c, nil
}

// start replaces the run by a new one.
func (c *Cluster) start(protocol, overrides string, seed uint64) error {
	cluster, err := session.OpenFreePlay(protocol, overrides, seed, presets.Protocols())
	if err != nil {
		return err
	}
	s, err := session.Open(playbook.WithOpening(cluster.Script, presets.Protocols()), presets.Protocols())
	if err != nil {
		return err
	}

	s.Sim.Settings = cluster.Sim.Settings
	s.Sim.Seed = sim.CalmSeed(s.Timeline.Cursor().World, s.Sim.Settings)
	s.HandToScheduler()
	s.Journal.Start("synod", protocol, nil)
	s.Begin()
	net := network.New(s.Timeline.Cursor().World)
	c.name, c.session, c.notes, c.idleTime = protocol, s, nil, 0
	c.painter = &networkPainter{net: net, portrait: portraitPlaySize, landscape: landscapePlaySize}
	c.pacer = pace.New(s, func(m *engine.Message) (string, bool) { return net.Label(s.Timeline.Cursor().State(), m) })
	return nil
}

// quorumParams are the parameters that the page offers. The first bounds the others.
var quorumParams = []string{"n", "r", "w"}

// maxReplicas is the most replicas whose cards fit on a phone.
const maxReplicas = 5

func (c *Cluster) describeQuorums() (sizes []quorumSize) {
	sys, limit := c.world().System(), maxReplicas
	for _, name := range quorumParams {
		i := slices.IndexFunc(sys.Protocol().Params, func(p engine.Param) bool { return p.Name == name && p.Kind == engine.Int })
		if i < 0 || c.name != sys.Protocol().Name { // a real system has its own terms, such as consistency levels
			return nil
		}
		param := &sys.Protocol().Params[i]
		sizes = append(sizes, quorumSize{name, narrate.Clean(param.Help), sys.Config().Int(name), min(limit, param.Max)})
		limit = sizes[0].Value
	}
	return sizes
}

// setQuorum starts again with one of N, R and W changed, as in "r=1". R and W shrink with N.
func (c *Cluster) setQuorum(setting string) {
	name, value, _ := strings.Cut(setting, "=")
	sizes := c.describeQuorums()
	i := slices.IndexFunc(sizes, func(size quorumSize) bool { return size.Name == name })
	n, err := strconv.Atoi(value)
	if i < 0 || err != nil {
		return
	}
	sizes[i].Value = min(n, sizes[i].Max)
	var overrides []string
	for _, size := range sizes {
		overrides = append(overrides, size.Name+"="+strconv.Itoa(min(size.Value, sizes[0].Value)))
	}
	c.restart(strings.Join(overrides, " "), c.session.Sim.Seed)
}

// restart is like start, but keeps the protocol and the settings of the simulation.
func (c *Cluster) restart(overrides string, seed uint64) {
	settings := c.session.Sim.Settings
	settings.Seed = seed
	err := c.start(c.name, overrides, seed)
	if err != nil {
		c.noteResult(err.Error(), false)
		return
	}
	c.session.Sim.Settings = settings
}

func (c *Cluster) world() *engine.World { return c.session.Timeline.Cursor().World }

// Advance lets time pass, if the cluster is running. A violated invariant pauses it.
func (c *Cluster) Advance(d time.Duration) {
	if !c.running {
		return
	}
	c.restartIdleDemo(d)

	var result action.Result
	if c.holds {
		result, c.running = c.pacer.Elapse(d, c.speed)
	} else {
		result, c.running = c.session.Elapse(time.Duration(float64(d) * c.speed))
	}
	if !c.running {
		c.noteResult(result.Text, c.session.DescribeViolation(c.session.Timeline.Cursor()) != "")
	}
}

// Act performs one of the page's actions, and ignores unknown ones:
//
//	run, pause      start or stop time
//	step, back      pause, and take or undo one step
//	next, previous  pause, and go to a key moment
//	seek X          pause, and go to a column of the timeline
//	host ID         crash or restart a host; a client issues a request
//	drop LINE       drop the message that a line of the .synod language would deliver
//	partition       cut the leader, or else the first server, off from all others
//	heal            restore all links
//	request         let an idle client issue a request
//	clients on|off  let clients issue requests by themselves
//	loss on|off     lose one message in ten
//	captions on|off describe the key moments, and lay out the timeline
//	hold on|off     let time stand still at key moments, up to normal speed
//	code on|off     show the algorithm
//	speed X         let X simulated seconds pass in a second
//	set NAME=N      start again with another value of one of Frame.Quorums
//	opening         start again with the default settings; from now on, clients begin with their protocol's opening
func (c *Cluster) Act(name, argument string) {
	s := c.session
	switch name {
	case "run", "pause":
		c.running, c.notes = name == "run", nil
		c.pacer.EndHold()
	case "step":
		c.running = false
		c.runAction(s.Forward)
	case "back":
		c.running = false
		c.runAction(s.Back)
	case "next":
		c.seekNextMoment()
	case "previous":
		c.seekStep(c.pacer.PreviousStop())
	case "seek":
		c.seekColumn(argument)
	case "captions":
		c.captions = argument == "on"
	case "hold":
		if holds := argument == "on"; holds != c.holds {
			c.holds = holds
			c.pacer.EndHold()
		}
	case "code":
		c.algorithm = nil
		if argument == "on" {
			c.algorithm = &algorithmPainter{}
		}
	case "speed":
		speed, err := strconv.ParseFloat(argument, 64)
		if err == nil && speed > 0 {
			c.speed = min(speed, maxSpeed)
		}
	case "set":
		c.setQuorum(argument)
	case "host":
		c.runAction(func() string { return c.toggleHost(engine.HostID(argument)) })
	case "drop":
		c.runAction(func() string { return c.dropMessage(argument) })
	case "partition":
		c.runAction(c.isolateServer)
	case "heal":
		c.runAction(func() string { return s.Take(engine.Choice{Verb: engine.HealLink}).Text })
	case "request":
		c.runAction(func() string { return c.issueRequest("") })
	case "clients":
		s.Sim.Clients = argument == "on"
	case "loss":
		s.Sim.Loss = map[string]float64{"on": 0.1}[argument]
	}
}

// runAction runs an action, and notes its step or why it took none.
func (c *Cluster) runAction(do func() string) {
	before := c.session.Timeline.Cursor()
	msg := do()
	c.noteResult(msg, c.session.Timeline.Cursor() != before)
}

// noteResult describes the step at the cursor if there was one, and shows msg otherwise.
func (c *Cluster) noteResult(msg string, stepped bool) {
	at := c.session.Timeline.Cursor()
	c.noteIntervention()
	c.notesUntil = at.Step
	switch {
	case !stepped:
		c.notesUntil++
		c.notes = []Remark{{Text: narrate.Clean(withButtonNames(msg))}}
	case at.Parent == nil:
		c.notes = nil
	default:
		outcomes, _ := describeOutcomes(at)
		account := narrate.Tell(at)
		c.notes = append([]Remark{{Text: narrate.Clean(account.Did)}}, outcomes...)
		if account.Consequence != "" {
			c.notes = append(c.notes, Remark{Text: account.Consequence})
		}
	}
}

func (c *Cluster) toggleHost(id engine.HostID) string {
	hosts := c.describeHosts()
	i := slices.IndexFunc(hosts, func(h Host) bool { return h.ID == string(id) })
	switch {
	case i < 0:
		return "There is no such node."
	case hosts[i].Client:
		return c.issueRequest(id)
	default:
		return c.session.ToggleCrash(c.world().System().NodesOn(id)[0])
	}
}

// issueRequest lets an idle client on the host, or on any host if it is "", issue its next request.
func (c *Cluster) issueRequest(host engine.HostID) string {
	sys := c.world().System()
	for _, node := range sys.Nodes() {
		if call, ok := c.session.Sim.Request(node.ID); ok && (host == "" || sys.HostOf(node.ID) == host) {
			return c.session.Take(call).Text
		}
	}
	return "No new request now: the client is waiting for a reply, or has nothing left to ask."
}

func (c *Cluster) dropMessage(line string) string {
	for _, m := range c.world().Flight() {
		if delivery := m.Choice(engine.DeliverMsg); delivery.Line() == line {
			return c.session.DropOrDuplicate(delivery, engine.DropMsg)
		}
	}
	return "That message has already arrived."
}

func (c *Cluster) isolateServer() string {
	servers := slices.DeleteFunc(c.describeHosts(), func(h Host) bool { return h.Client || h.Down })
	if len(servers) == 0 {
		return "All servers are down."
	}
	target := servers[max(0, slices.IndexFunc(servers, func(h Host) bool { return h.Leads }))]
	return c.session.Take(engine.Choice{Verb: engine.PartitionHosts, Key: target.ID}).Text
}

func (c *Cluster) describeHosts() (hosts []Host) {
	w := c.world()
	sys := w.System()
	for _, id := range sys.Hosts() {
		h := Host{ID: string(id), Name: narrate.Clean(sys.Protocol().NodeName(engine.NodeID(id))), Client: true, Down: !w.HostUp(id)}
		for _, node := range sys.NodesOn(id) {
			role := sys.Role(node)
			h.Client = h.Client && role.Client
			h.Leads = h.Leads || (!h.Down && role.Leads != nil && role.Leads(w.Node(node)))
		}
		hosts = append(hosts, h)
	}
	return hosts
}

// Frame draws the present moment.
func (c *Cluster) Frame(landscape bool) Frame {
	w, moment := c.world(), c.session.Sim.Frame()
	v := &network.View{At: c.session.Timeline.Cursor(), Time: &moment, Running: c.running}
	v.Caption, v.HasCaption = c.captionMoment()
	pic, description := c.layOutPicture(v, landscape)
	f := Frame{
		Description: description, Status: c.painter.summarize(v), Hosts: c.describeHosts(), Running: c.running,
		Split: len(w.Cuts()) > 0, Lossless: w.System().Config().Network == engine.Fifo, Notes: c.currentNotes(),
	}
	if !c.running && !f.Lossless {
		for _, m := range w.Flight() {
			delivery := m.Choice(engine.DeliverMsg)
			label, _ := c.painter.net.Label(w, m.Message)
			route := narrate.WithDisplayNames(w.System(), " from "+string(m.From)+" to "+string(m.To))
			f.Drops = append(f.Drops, Choice{Text: narrate.Clean(label + route), Line: delivery.Line()})
		}
	}
	if c.captions {
		f.Timeline, f.Quorums = c.layOutTimeline(landscape), c.describeQuorums()
	}
	if caption := c.caption(); caption != nil {
		f.Notes = caption
	}
	if c.running && c.session.IsIdle() && (v.HasCaption || c.captions || c.notes == nil) {
		idle := Remark{Text: msgIdle}
		if c.isDemo {
			idle.Text = msgDemoOver
		}
		f.Notes = append(f.Notes, idle)
	}
	f.Drawing = paint(pic)
	return f
}

// currentNotes returns the notes, without a warning that the cluster is blocked once it no longer is.
func (c *Cluster) currentNotes() []Remark {
	return slices.DeleteFunc(slices.Clone(c.notes), func(note Remark) bool {
		isInNote := func(reason string) bool { return strings.Contains(note.Text, narrate.Clean(reason)) }
		return note.Tone == toneWarning && !outlook.Of(c.world()).IsBlocked && !slices.ContainsFunc(c.world().Stuck(), isInNote)
	})
}
