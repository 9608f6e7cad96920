package engine

// A node may be a proxy for an external program. It asks the program what to do and stores the
// answer, so that equal choices lead to equal states as in any other protocol. Such a protocol sets
// Protocol.Outside.

// keeper is a node whose state cannot be recomputed from its inputs, because it depends on an
// external program.
type keeper interface {
	Keeps() []string
}

// Kept returns the texts that a recording must store to be replayed without the external programs, in node order. They
// come from the nodes that have a method Keeps() []string, and Build gets their lines back in Config.Heard. It returns nil
// unless Protocol.Outside is set.
func (w *World) Kept() (all []string) {
	if !w.sys.protocol.Outside {
		return nil
	}
	for _, s := range w.slots {
		if k, ok := s.node.(keeper); ok {
			all = append(all, k.Keeps()...)
		}
	}
	return all
}
