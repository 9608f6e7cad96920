package zab

import "synod/engine/declare"

// declareDisplay returns what captions, pictures and automatic clients know about the cluster.
func (c *cluster) declareDisplay() *declare.Display {
	d := &declare.Display{
		Progress:       c.reportProgress,
		Subject:        c.describeSubject,
		Vocabulary:     chooseVocabulary,
		UsesMajorities: true,
		Roles:          map[string]*declare.Role{"peer": {EntryNumber: numberEntry}},
	}
	if c.hasTree {
		d.Roles["client"] = &declare.Role{MayRetryAfter: mayRetryAfter, WaitsInLine: waitsInLine}
	}
	return d
}
