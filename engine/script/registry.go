package script

import (
	"strings"

	"synod/engine"
)

// Registry is the set of protocols that .synod files can refer to.
type Registry []*engine.Protocol

// Find returns the protocol with the given name, or nil. If there is no exact match, it ignores
// case.
func (r Registry) Find(name string) *engine.Protocol {
	for _, p := range r {
		if p.Name == name {
			return p
		}
	}
	for _, p := range r {
		if strings.EqualFold(p.Name, name) {
			return p
		}
	}
	return nil
}

// Names returns the names of the protocols.
func (r Registry) Names() []string {
	var names []string
	for _, p := range r {
		names = append(names, p.Name)
	}
	return names
}

// Tools returns the tools of all protocols, in order.
func (r Registry) Tools() []*engine.Tool {
	var all []*engine.Tool
	for _, p := range r {
		for i := range p.Tools {
			all = append(all, &p.Tools[i])
		}
	}
	return all
}
