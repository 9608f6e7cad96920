package explain

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"synod/engine"
	"synod/ui/show"
)

// Move returns an instruction to take a choice in w, such as "Deliver the message from A2 to P2".
func Move(w *engine.World, c engine.Choice) string {
	sys := w.System()
	from, to := show.OnScreen(sys, string(c.From)), show.OnScreen(sys, string(c.To))
	switch c.Verb {
	case engine.DeliverMsg, engine.DropMsg, engine.DupMsg:
		verb := map[engine.Verb]string{engine.DeliverMsg: "Deliver", engine.DropMsg: "Drop", engine.DupMsg: "Duplicate"}[c.Verb]
		return fmt.Sprintf("%s the %s from %s to %s", verb, nameMessage(w, c), from, to)
	case engine.CallOp:
		args, options := sys.Protocol().NamedCall(c.Kind, c.Args()), ""
		if i := len(args) - 2; i >= 0 && args[i] == "via" {
			args, options = args[:i], " via "+args[i+1]
		}
		return fmt.Sprintf("Let %s call %s(%s)%s", from, c.Kind, strings.Join(args, ", "), options)
	case engine.FireTimer:
		return fmt.Sprintf("Let the %s timer of %s expire", c.Kind, from)
	case engine.CrashHost:
		if c.Kind != "" {
			return fmt.Sprintf("Crash %s so that it loses its %s", from, c.Kind)
		}
	}
	return show.Capital(show.Choice(sys.Protocol(), c))
}

// nameMessage returns "message", with the kind that c takes if other kinds are on the same link.
func nameMessage(w *engine.World, c engine.Choice) string {
	isOtherKind := func(e engine.Envelope) bool { return e.From == c.From && e.To == c.To && e.Kind != c.Kind }
	kind := w.Protocol().Kind(c.Kind)
	switch {
	case kind == nil || !slices.ContainsFunc(w.Flight(), isOtherKind):
		return "message"
	case kind.Name != "" && !strings.Contains(kind.Name, " "):
		return kind.Name + " message"
	}
	return cmp.Or(kind.Short, kind.ID) + " message"
}
