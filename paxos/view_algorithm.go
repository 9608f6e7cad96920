package paxos

import _ "embed"

//go:embed algorithm.txt
var algorithmText string

// Algorithm returns the protocol's pseudocode. There is none while the user's own code replaces a part of it.
func (a acceptor) Algorithm() string {
	own := &a.c.own
	if own.Promise != nil || own.Vote != nil || own.Keep != nil || own.Value != nil || own.Learn != nil {
		return ""
	}
	return algorithmText
}
