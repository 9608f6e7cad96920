package multipaxos

import (
	_ "embed"

	"synod/engine"
	"synod/engine/declare"
)

//go:embed algorithm.txt
var algorithmText string

// declareDisplay returns what captions, pictures and automatic clients know about the cluster.
func (c *cluster) declareDisplay() *declare.Display {
	return &declare.Display{
		Progress:       c.reportProgress,
		DescribeFate:   c.describeFate,
		DescribeStake:  c.describeStake,
		FindSurprise:   c.findSurprise,
		RemarkOn:       remarkOn,
		TraceWrite:     c.traceWrite,
		Remedies:       []string{"executed-before", "exactly-once"},
		Algorithm:      algorithmText,
		UsesMajorities: true,
		LabelWithKey:   c.labelWithKey,
		Roles: map[string]*declare.Role{
			roleServer: {DescribeLoss: describeLoss, FindLag: findLag, Takeover: listOpenSlots},
			roleClient: {
				OnTimeout:          "will time out, and resend the request with the same ID",
				LastServer:         func(n engine.Node) engine.NodeID { return n.(client).server },
				HasFailedCondition: hasFailedCondition,
				ListTargets:        listTargets,
				Opening:            &declare.Opening{IsRunning: c.isOpening, WaitsNow: c.waitsNow},
			},
		},
	}
}
