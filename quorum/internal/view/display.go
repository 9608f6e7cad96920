package view

import (
	"synod/engine"
	"synod/engine/declare"
	"synod/engine/declare/chart"
	"synod/engine/declare/progress"
	"synod/engine/declare/subject"
	"synod/quorum/internal/evidence"
	"synod/quorum/internal/wording"
)

// Display returns what captions and pictures know about the store, with the roles "replica" and "client".
func (s *Cluster) Display() *declare.Display {
	return &declare.Display{
		Progress:     s.reportProgress,
		DescribeFate: s.describeFate,
		FindSurprise: s.findSurprise,
		RemarkOn:     s.remarkOn,
		TraceWrite:   s.traceWrite,
		Remedies:     []string{"repaired", "handoff-arrives", "key-differs"},
		Subject:      s.describeSubject,
		Vocabulary:   func(labels string) subject.Vocabulary { return vocabularies[labels] },
		Store:        &declare.Store{KeyOfMessage: keyOfMessage, PlaceKey: s.placeKey, ValuesRead: listValuesRead},
		History: &declare.History{
			Names:        []string{versionsChart, operationsChart},
			Observe:      s.observe,
			Recollect:    func(o chart.Observer) progress.Recollection { return o.(*storeHistory) },
			Coordination: func(o chart.Observer) subject.Coordination { return o.(*storeHistory) },
		},
		Roles: map[string]*declare.Role{
			"client": {DescribeLoss: describeLossToClient},
			"replica": {
				DescribeLoss:       describeLossToReplica,
				DescribeDelay:      describeDelay,
				IsBehind:           isBehind,
				FindConcurrentMiss: findConcurrentMiss,
			},
		},
	}
}

// listValuesRead returns each sibling that a read quorum has found. Quorum.Value has them only as one phrase.
func listValuesRead(read *engine.Quorum) []string {
	if formed, ok := read.Evidence.(*evidence.FormedQuorum); ok {
		return wording.ValueNames(formed.Object)
	}
	return []string{read.Value}
}
