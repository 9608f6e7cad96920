package primarybackup

import (
	"cmp"
	"strconv"

	"synod/engine"
	"synod/engine/declare/subject"
)

// kafkaOnlyRules are the rules that no other system has.
var kafkaOnlyRules = []string{"eligible-leaders"}

var vocabularies = map[string]subject.Vocabulary{
	"kafka": {System: "Kafka", Term: "epoch", Messages: map[string]string{
		"append": "Produce", "records": "records", "where-ends": "epoch end?", "epoch-end": "epoch ends",
		"records/empty batch": "empty batch", "appended": "ack",
	}},
	"gfs": {System: "GFS", Leader: "primary", Committed: "on all", AbsentRules: kafkaOnlyRules},
	"hdfs": {
		System: "HDFS", Leader: "first datanode", Committed: "on all", AbsentRules: kafkaOnlyRules,
		Messages: map[string]string{"recruit": "add a datanode", "alter": "update pipeline",
			"config": "pipeline", "heartbeat": "block report"},
	},
	"rabbitmq-mirrored": {
		System: "RabbitMQ", Index: "position", Committed: "confirmed", AbsentRules: kafkaOnlyRules,
		Messages: map[string]string{
			"push": "copy", "ack": "ack", "config": "new view", "heartbeat": "node up",
			"push/empty batch": "empty batch", "where-ends": "where to resume?", "epoch-end": "resume", "alter": "mirrors:",
		},
	},
}

// chooseVocabulary implements [declare.Display.Vocabulary].
func (s *settings) chooseVocabulary(labels string) subject.Vocabulary {
	words := vocabularies[labels]
	words.HasNoCommitIndex = s.inPlace
	return words
}

// mayAppoint implements [declare.Role.MayAppoint]. In RabbitMQ's partition modes, the members decide for themselves.
func mayAppoint(n engine.Node, server engine.NodeID) bool {
	a := n.(authority)
	isCandidate := (a.conf.inSync|a.eligible)&a.setOf(server) != 0
	return a.partitionMode == "ask" && (isCandidate || !a.cleanElection)
}

// numberEntry implements [declare.Role.EntryNumber]: offsets start at 0.
func numberEntry(_ engine.Node, index int) string { return strconv.Itoa(index - 1) }

// hasLostLease reports whether the member was made leader, but now refuses requests because its lease has expired.
func (m member) hasLostLease(now int64) bool { return m.isLeader() && m.leaseExpired(now) }

// describeSubject implements [declare.Display.Subject]. It returns what the picture adds to the logs in the modelled system.
func (s *settings) describeSubject(w *engine.World) subject.Subject {
	switch {
	case s.chain: // HDFS
		return subject.Subject{Links: s.chainLinks(w), Service: s.describeFile(w)}
	case s.inPlace: // GFS
		return subject.Subject{Links: s.primaryLinks(w), Service: s.describeFile(w)}
	case s.push: // RabbitMQ
		return subject.Subject{}
	default: // Kafka
		return subject.Subject{Position: s.highWatermark(w)}
	}
}

// describeFile returns the copies, and what a reader gets from one that is up. It returns nil if there is no file.
func (s *settings) describeFile(w *engine.World) *subject.Service {
	if !s.isFile {
		return nil
	}

	conf := w.Node(s.authority).(authority).conf
	file := subject.Line{Label: "file", Items: []subject.Item{{Remark: "cannot be read"}}}
	copies := subject.Line{Label: "copies"}
	source := ""
	for _, id := range s.idsOf(conf.inSync) {
		switch m := w.Node(id).(member); {
		case !w.Up(id):
			copies.Add("", string(id)+" is down")
		case m.conf.epoch == 0 && m.epoch == 0:
			copies.Add("", string(id)+" has lost its copy")
		default:
			copies.Add(string(id), "")
			if source == "" || id == conf.leader {
				source, file.Items = "as read from "+string(id), m.listReadable()
			}
		}
	}

	if s.waitForAll {
		copies.Notes = []string{"a write waits for all, not for a majority", "a write waits for all"}
	}
	return &subject.Service{Title: "The file", Remark: cmp.Or(source, "no current copy is up"), Lines: []subject.Line{file, copies}}
}

// listReadable returns the records that a read gets from the member. Of many, it returns the first and the last few.
func (m member) listReadable() (items []subject.Item) {
	log := m.log
	if !m.inPlace {
		log = log[:m.committed]
	}
	if len(log) > maxShownRecords+2 {
		items, log = []subject.Item{{Text: log[0].value}, {Remark: "…"}}, log[len(log)-maxShownRecords:]
	}
	for _, r := range log {
		items = append(items, subject.Item{Text: r.value})
	}
	return items
}

// newestLeader returns the running leader with the latest configuration, and whether there is one.
func (s *settings) newestLeader(w *engine.World) (newest member, found bool) {
	for _, id := range s.members {
		m := w.Node(id).(member)
		if w.Up(id) && m.isLeader() && m.conf.isNewerThan(newest.conf) {
			newest = m
			found = true
		}
	}
	return newest, found
}

// chainLinks returns the links of the replication chain, from head to tail, as the newest leader sees it. If no
// leader is running, it uses the authority's configuration.
func (s *settings) chainLinks(w *engine.World) *subject.Links {
	head, found := s.newestLeader(w)
	if !found {
		head = member{settings: s, conf: w.Node(s.authority).(authority).conf}
	}

	links := &subject.Links{IsChain: true}
	if head.conf.leader == "" {
		return links
	}
	order := head.chainOrder()
	for i := range len(order) - 1 {
		links.Pairs = append(links.Pairs, [2]string{string(order[i]), string(order[i+1])})
	}
	return links
}

// primaryLinks returns the links from each acting leader to the members that it writes to.
func (s *settings) primaryLinks(w *engine.World) *subject.Links {
	links := &subject.Links{}
	for _, id := range s.members {
		m := w.Node(id).(member)
		now := w.Clock(engine.HostID(id))
		if !w.Up(id) || !m.isLeader() || m.hasLostLease(now) {
			continue
		}
		for _, other := range s.idsOf(m.conf.inSync &^ s.setOf(id)) {
			links.Pairs = append(links.Pairs, [2]string{string(id), string(other)})
		}
	}
	return links
}

// highWatermark returns the marker that the picture draws after the last committed record of the newest leader.
// The marker is empty if no leader is running.
func (s *settings) highWatermark(w *engine.World) *subject.Position {
	leader, found := s.newestLeader(w)
	if !found {
		return &subject.Position{}
	}

	name := string(leader.id) + "'s high watermark " + strconv.Itoa(leader.committed)
	meaning := ": reads stop here"
	if leader.committed == 0 {
		meaning = ": nothing to read"
	}
	return &subject.Position{Node: string(leader.id), After: leader.committed, Texts: []string{name + meaning, name}}
}

// inSyncItem returns the status line's list of in-sync members, which Kafka calls "ISR" and RabbitMQ (push mode)
// "synced". It returns nil for a pipeline and for in-place writes, where the links in the picture show these
// members.
func (s *settings) inSyncItem(w *engine.World) []engine.Status {
	if s.chain || s.inPlace {
		return nil
	}

	name := "ISR"
	if s.push {
		name = "synced"
	}
	nodes := s.idsOf(w.Node(s.authority).(authority).conf.inSync)
	if nodes == nil {
		return nil
	}
	return []engine.Status{{Text: name, Nodes: nodes}}
}
