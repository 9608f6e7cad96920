package cards

import (
	"slices"
	"strings"
	"time"

	"synod/engine"
	"synod/presets"
	"synod/ui/internal/network"
	"synod/ui/run"
	"synod/ui/show"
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
	session *run.Session
	painter *networkPainter
	running bool
	notes   []Remark
}

// StartCluster returns a running cluster of the named protocol.
func StartCluster(protocol string, seed uint64) (*Cluster, error) {
	s, err := run.Play(protocol, "", seed, presets.Protocols())
	if err != nil {
		return nil, err
	}
	s.Begin()
	p := &networkPainter{net: network.New(s.Time.Cursor().World), portrait: portraitPlaySize, landscape: landscapePlaySize}
	return &Cluster{session: s, painter: p, running: true}, nil
}

func (c *Cluster) world() *engine.World { return c.session.Time.Cursor().World }

// Advance lets simulated time pass, if the cluster is running. A violated invariant pauses it.
func (c *Cluster) Advance(d time.Duration) {
	if !c.running {
		return
	}
	if msg, on := c.session.Advance(d); !on {
		c.running = false
		c.noteResult(msg, c.session.Broke(c.session.Time.Cursor()) != "")
	}
}

// Act performs one of the page's actions, and ignores unknown ones:
//
//	run, pause      start or stop time
//	step, back      pause, and take or undo one step
//	host ID         crash or restart a host; a client issues a request
//	drop LINE       drop the message that a line of the .synod language would deliver
//	partition       cut the leader, or else the first server, off from all others
//	heal            restore all links
//	request         let an idle client issue a request
//	clients on|off  let clients issue requests by themselves
//	loss on|off     lose one message in ten
func (c *Cluster) Act(action, argument string) {
	s := c.session
	switch action {
	case "run", "pause":
		c.running, c.notes = action == "run", nil
	case "step":
		c.running = false
		c.attempt(s.Forward)
	case "back":
		c.running = false
		c.attempt(s.Back)
	case "host":
		c.attempt(func() string { return c.toggleHost(engine.HostID(argument)) })
	case "drop":
		c.attempt(func() string { return c.dropMessage(argument) })
	case "partition":
		c.attempt(c.isolateServer)
	case "heal":
		c.attempt(func() string { return s.Choose(engine.Choice{Verb: engine.HealLink}) })
	case "request":
		c.attempt(func() string { return c.issueRequest("") })
	case "clients":
		s.Sim.Clients = argument == "on"
	case "loss":
		s.Sim.Loss = map[string]float64{"on": 0.1}[argument]
	}
}

// attempt runs an action, and notes its step or why it took none.
func (c *Cluster) attempt(action func() string) {
	before := c.session.Time.Cursor()
	msg := action()
	c.noteResult(msg, c.session.Time.Cursor() != before)
}

// noteResult describes the step at the cursor if there was one, and shows msg otherwise.
func (c *Cluster) noteResult(msg string, stepped bool) {
	at := c.session.Time.Cursor()
	switch {
	case !stepped:
		c.notes = []Remark{{Text: show.Clean(withButtonNames(msg))}}
	case at.Parent == nil:
		c.notes = nil
	default:
		outcomes, _ := describeOutcomes(at)
		c.notes = append([]Remark{{Text: show.Clean(show.Tell(at).Did)}}, outcomes...)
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
		return c.session.Crash(c.world().System().NodesOn(id)[0])
	}
}

// issueRequest lets an idle client on the host, or on any host if it is "", issue its next request.
func (c *Cluster) issueRequest(host engine.HostID) string {
	sys := c.world().System()
	for _, node := range sys.Nodes() {
		if call, ok := c.session.Sim.Request(node.ID); ok && (host == "" || sys.HostOf(node.ID) == host) {
			return c.session.Choose(call)
		}
	}
	return "No new request now: the client is waiting for a reply, or has nothing left to ask."
}

func (c *Cluster) dropMessage(line string) string {
	for _, m := range c.world().Flight() {
		if delivery := m.Choice(engine.DeliverMsg); delivery.Line() == line {
			return c.session.Lose(delivery, engine.DropMsg)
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
	return c.session.Choose(engine.Choice{Verb: engine.PartitionHosts, Key: target.ID})
}

func (c *Cluster) describeHosts() (hosts []Host) {
	w := c.world()
	sys := w.System()
	for _, id := range sys.Hosts() {
		h := Host{ID: string(id), Name: show.Clean(sys.Protocol().NodeName(engine.NodeID(id))), Client: true, Down: !w.HostUp(id)}
		for _, node := range sys.NodesOn(id) {
			role := sys.Role(node)
			h.Client = h.Client && role.Client
			h.Leads = h.Leads || !h.Down && role.Leads != nil && role.Leads(w.Node(node))
		}
		hosts = append(hosts, h)
	}
	return hosts
}

// Frame draws the present moment.
func (c *Cluster) Frame(landscape bool) Frame {
	w, moment := c.world(), c.session.Sim.Frame()
	v := &network.View{At: c.session.Time.Cursor(), Time: &moment, Running: c.running}
	pic := c.painter.layOut(v, landscape)
	f := Frame{
		Description: c.painter.describe(v), Status: c.painter.summarize(v), Hosts: c.describeHosts(), Running: c.running,
		Split: len(w.Cuts()) > 0, Lossless: w.System().Config().Network == engine.Fifo, Notes: c.currentNotes(),
	}
	if !c.running && !f.Lossless {
		for _, m := range w.Flight() {
			delivery := m.Choice(engine.DeliverMsg)
			f.Drops = append(f.Drops, Choice{Text: strings.ReplaceAll(show.Clean(show.Message(w.System().Protocol(), m.Message)), "▸", " to "), Line: delivery.Line()})
		}
	}
	if c.running && c.session.Idle() && c.notes == nil {
		f.Notes = []Remark{{Text: "The cluster is idle: no message is in flight and no timer is running."}}
	}
	f.Drawing = paint(pic)
	return f
}

// currentNotes returns the notes, without a warning that the cluster is blocked once it no longer is.
func (c *Cluster) currentNotes() []Remark {
	return slices.DeleteFunc(slices.Clone(c.notes), func(note Remark) bool {
		return note.Tone == toneWarning && !slices.ContainsFunc(c.world().Stuck(), func(reason string) bool { return strings.Contains(note.Text, show.Clean(reason)) })
	})
}
