package raft

import _ "embed"

//go:embed algorithm.txt
var algorithmText string

// Algorithm returns the protocol's pseudocode. There is none while mutations change the handlers.
func (s server) Algorithm() string {
	if s.mutations != nil {
		return ""
	}
	return algorithmText
}
