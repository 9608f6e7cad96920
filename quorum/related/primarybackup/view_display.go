package primarybackup

import (
	"synod/engine"
	"synod/engine/declare"
)

// declareDisplay returns what captions, pictures and automatic clients know about the cluster.
func (s *settings) declareDisplay() *declare.Display {
	return &declare.Display{
		Progress:   s.reportProgress,
		RemarkOn:   s.remarkOn,
		TraceWrite: s.traceWrite,
		Remedies:   []string{"lose-member", "alter", "recruit", "re-replicate"},
		Subject:    s.describeSubject,
		Vocabulary: s.chooseVocabulary,
		Roles: map[string]*declare.Role{
			roleAuthority: {MayAppoint: mayAppoint},
			roleClient:    {Revise: revise, MayRetryAfter: mayRetryAfter, ListTargets: listTargets},
			roleMember: {
				EntryNumber:  numberEntry,
				HasLostLease: func(n engine.Node, now int64) bool { return n.(member).hasLostLease(now) },
			},
		},
	}
}
