package runscreen

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"synod/engine"
	"synod/internal/prose"
	"synod/ui/internal/picture/network"
	"synod/ui/internal/playback/outlook"
	"synod/ui/internal/widget/overlay"
	"synod/ui/show"
)

// This file builds the pickers of the fault keys. They take a state, and offer faults as values.

// offer is a fault or a repair that a picker or a menu offers.
type offer struct {
	key     string // "" for enter
	text    string // such as "crash A1"
	choice  engine.Choice
	refusal string // why it cannot be taken, if it has no choice
}

// faultPicker is a picker whose selection stands for a fault.
type faultPicker struct {
	*picker
	offers func() []offer // for the current selection; enter takes the first
}

// previewOffer says what a fault would mean in w. tally is the count of replies that it would change.
func previewOffer(w *engine.World, o offer) (text, tally string) {
	if o.refusal != "" {
		return o.refusal, ""
	}
	step, err := w.Foresee(o.choice)
	if err != nil {
		return show.Capital(show.Clean(err.Error())) + ".", ""
	}
	after, sentence := step.World(), show.Step(step)
	if o.choice.Verb == engine.FireTimer {
		return "Then: " + show.Clean(sentence.Did), ""
	}
	text, _ = show.Consequence(w, after, step.Choice)
	return "Then: " + cmp.Or(text, show.Clean(sentence.Did+" "+sentence.Why)), outlook.Describe(w, after, step.Choice).Tally(w)
}

func hostName(w *engine.World, h engine.HostID) string {
	return show.Clean(w.System().Protocol().NodeName(engine.NodeID(h)))
}

// pickHost returns a picker that offers one fault for each host.
func pickHost(w *engine.World, question string, hosts []engine.HostID, offerFor func(*engine.World, engine.HostID) offer) faultPicker {
	p := newHostPicker(w, question, hosts)
	return faultPicker{p, func() []offer { return []offer{offerFor(w, hosts[p.Cursor])} }}
}

// offerToggle offers to crash a host, or to restart it if it is down.
func offerToggle(w *engine.World, h engine.HostID) offer {
	c := engine.Choice{Verb: engine.CrashHost, From: engine.NodeID(h)}
	if !w.HostUp(h) {
		c.Verb = engine.RestartHost
	}
	return offer{text: c.Verb.String() + " " + hostName(w, h), choice: c}
}

// listMessages returns the deliveries of the distinct messages in flight. Those that can arrive come first.
func listMessages(w *engine.World) []engine.Choice {
	var arriving, stuck []engine.Choice
	seen := map[engine.Choice]bool{}
	for _, e := range w.Flight() {
		c := e.Choice(engine.DeliverMsg)
		switch {
		case seen[c]:
		case w.Blocked(e.Message) == "":
			arriving = append(arriving, c)
		default:
			stuck = append(stuck, c)
		}
		seen[c] = true
	}
	return append(arriving, stuck...)
}

// pickMessage returns a picker that offers one fault for each message. labels has their descriptions.
func pickMessage(question string, messages []engine.Choice, labels []string, offerFor func(engine.Choice) offer) faultPicker {
	p := newChoicePicker(question, messages)
	p.OnlySelected = true
	for _, label := range labels {
		p.Options = append(p.Options, overlay.Option{Label: label})
	}
	return faultPicker{p, func() []offer { return []offer{offerFor(messages[p.Cursor])} }}
}

// offerMessageFault offers to drop or duplicate a message. A FIFO link loses messages only by breaking, so
// there it offers to cut the link.
func offerMessageFault(w *engine.World, message engine.Choice, fault engine.Verb) offer {
	message.Verb = fault
	switch {
	case fault == engine.DupMsg:
		return offer{text: "duplicate it", choice: message}
	case w.System().Config().Network == engine.Fifo && w.Legal(message) != nil:
		return offerLinkOf(w, message)
	}
	return offer{text: "drop it", choice: message}
}

func offerLinkOf(w *engine.World, message engine.Choice) offer {
	return offerLink(w, w.System().HostOf(message.From), w.System().HostOf(message.To))
}

// offerLink offers to cut the link between two hosts, or to heal it if it is cut.
func offerLink(w *engine.World, a, b engine.HostID) offer {
	c := engine.Choice{Verb: engine.CutLink, From: engine.NodeID(a), To: engine.NodeID(b)}
	if w.Cut(a, b) || w.Cut(b, a) {
		c.Verb = engine.HealLink
	}
	return offer{text: fmt.Sprintf("%s link %s–%s", c.Verb, hostName(w, a), hostName(w, b)), choice: c}
}

// pickPartition returns a picker of one side of a partition. If no host is marked, enter heals the network
// if it is cut, and else isolates the host at the cursor. linkKey cuts only the link between two marked
// hosts, or else that of the message, which may be zero.
func pickPartition(w *engine.World, linkKey string, message engine.Choice) faultPicker {
	hosts := pickableHosts(w.System(), true)
	p := newHostPicker(w, "Partition: mark one side.", hosts)
	p.Multiple = true
	markedSide := func() (side []engine.HostID) {
		for _, i := range p.Marked() {
			side = append(side, hosts[i])
		}
		return side
	}
	number := p.mark
	p.mark = func(v *network.View) {
		number(v)
		if side := markedSide(); side != nil && len(side) < len(hosts) {
			v.Next, v.Highlight = offerSplit(w, side).choice, nil
			for _, h := range side {
				v.Highlight = append(v.Highlight, engine.NodeID(h))
			}
		}
	}
	return faultPicker{p, func() []offer {
		side := markedSide()
		offers := offerPartitions(w, side, hosts[p.Cursor])
		var link offer
		switch {
		case len(side) == 2:
			link = offerLink(w, side[0], side[1])
		case side == nil && message.Verb == engine.DeliverMsg:
			link = offerLinkOf(w, message)
		default:
			return offers
		}
		link.key = linkKey
		return append(offers, link)
	}}
}

func offerPartitions(w *engine.World, side []engine.HostID, cursor engine.HostID) []offer {
	heal := engine.Choice{Verb: engine.HealLink}
	switch isCut := len(w.Cuts()) > 0; {
	case side == nil && isCut:
		return []offer{{text: "heal all", choice: heal}, {key: "h", choice: heal}}
	case side == nil:
		return []offer{offerIsolation(w, cursor)}
	case isCut:
		return []offer{offerSplit(w, side), {key: "h", text: "heal all", choice: heal}}
	}
	return []offer{offerSplit(w, side)}
}

func offerIsolation(w *engine.World, h engine.HostID) offer { return offerSplit(w, []engine.HostID{h}) }

// offerSplit offers to separate some hosts from all others.
func offerSplit(w *engine.World, side []engine.HostID) offer {
	names := prose.JoinFunc(side, " ", func(h engine.HostID) string { return hostName(w, h) })
	o := offer{text: prose.Plural(len(side), "isolate ", "split off ") + names}
	var inside, outside []string
	for _, h := range w.System().Hosts() {
		if slices.Contains(side, h) {
			inside = append(inside, string(h))
		} else {
			outside = append(outside, string(h))
		}
	}
	if outside == nil {
		o.refusal = msgOneSide
		return o
	}
	o.choice = engine.Choice{Verb: engine.PartitionHosts, Key: strings.Join(inside, " ") + " | " + strings.Join(outside, " ")}
	return o
}
