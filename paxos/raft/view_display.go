package raft

import (
	_ "embed"

	"synod/engine/declare"
	"synod/engine/declare/subject"
)

//go:embed algorithm.txt
var algorithmText string

// declareDisplay returns what captions, pictures and automatic clients know about the cluster.
func (c *cluster) declareDisplay() *declare.Display {
	d := &declare.Display{
		Progress:       c.reportProgress,
		DescribeFate:   c.describeFate,
		DescribeStake:  describeStake,
		FindSurprise:   findStalePeek,
		TraceWrite:     c.traceWrite,
		Remedies:       []string{"consumer-gone", "deliver-again"},
		Subject:        c.describeSubject,
		Vocabulary:     func(labels string) subject.Vocabulary { return vocabularies[labels] },
		UsesMajorities: true,
		LabelWithKey:   labelWithKey,
		Roles: map[string]*declare.Role{
			"server": {DescribeLoss: describeLoss, FindLag: findLag},
			"client": {MayRetryAfter: mayRetryAfter, WaitsInLine: waitsInLine, ListTargets: listTargets},
		},
	}
	if c.mutations == nil { // they change the handlers
		d.Algorithm = algorithmText
	}
	return d
}
