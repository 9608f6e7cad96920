package catalog

import (
	"cmp"
	"slices"
	"strings"

	"synod/presets"
)

// The topics that select scenarios from the others.
const (
	StartTopic   = "Start here"
	ArticleTopic = "Source article"
)

// section is a heading within a topic.
type section struct {
	heading   string
	scenarios string // their names, in reading order; if empty, those whose group is the heading
}

// articleSections follow the order of the article with which synod began.
var articleSections = []section{
	{"Section 2: consistent hashing", "ring-tour virtual-nodes"},
	{"Sections 3.1 and 4.1: its quorums", "naive-quorum naive-quorum-half naive-quorum-crossed naive-quorum-right"},
	{"Sections 3.2 and 4.2: its Paxos", "naive-paxos naive-vote naive-vote-stuck naive-paxos-right"},
	{
		"Section 5: applications",
		"fenced-writer gfs-stale-replica one-after-quorum sloppy-quorum lock-in-line etcd-lock in-sync-all rmq-confirms",
	},
	{"Section 8: how the two differ", "quorums-or-paxos quorums-or-paxos-log"},
}

// introductions are the scenarios of StartTopic.
const introductions = `first-steps basic-paxos chosen-but-unknown duelling-proposers promise-lost
	two-of-three stale-read concurrent-siblings read-repair log-basic raft-basic`

// realSystems are the groups of scenarios that model a real system.
var realSystems = []string{"Riak", "Cassandra", "Kafka", "GFS", "HDFS", "ZooKeeper", "etcd", "RabbitMQ"}

var topics = []struct {
	name     string
	sections []section
}{
	{StartTopic, []section{{StartTopic, introductions}}},
	{"Paxos", groups("Paxos", "Paxos: mistakes", "Paxos: family", "Two-phase commit")},
	{"Quorums", groups("Quorum store", "Quorum: mistakes", "Write-all groups")},
	{"Logs and Raft", groups("Paxos: logs", "Raft")},
	{"Real systems", groups(realSystems...)},
	{ArticleTopic, articleSections},
	{"Classic figures", groups("Classic figures")},
}

// groups returns one section for each named group of scenarios.
func groups(names ...string) (sections []section) {
	for _, name := range names {
		sections = append(sections, section{heading: name})
	}
	return sections
}

// Listed is a scenario at one of its places in the browser.
type Listed struct {
	presets.Preset
	Topic, Heading string
}

// BrowseOrder returns the scenarios in the order of the Browse screen, by topic and section. A scenario may appear
// in several topics. Scenarios that no built-in topic lists were added by a program that embeds synod. They come
// first, with their group as the topic.
func BrowseOrder() []Listed {
	all := Presets()
	var builtIn, added []Listed
	for _, topic := range topics {
		for _, s := range topic.sections {
			for _, p := range s.selectFrom(all) {
				builtIn = append(builtIn, Listed{p, topic.name, s.heading})
			}
		}
	}

	for _, p := range all {
		if !slices.ContainsFunc(builtIn, func(l Listed) bool { return l.Name == p.Name }) {
			group := cmp.Or(p.Script.Head.Group, "Scenarios")
			added = append(added, Listed{p, group, group})
		}
	}
	return append(added, builtIn...)
}

// selectFrom returns the scenarios that the section lists by name, which must exist. If it lists none, it returns
// those whose group is its heading.
func (s section) selectFrom(all []presets.Preset) (selected []presets.Preset) {
	if s.scenarios == "" {
		return slices.DeleteFunc(slices.Clone(all), func(p presets.Preset) bool { return p.Script.Head.Group != s.heading })
	}

	for name := range strings.FieldsSeq(s.scenarios) {
		selected = append(selected, all[slices.IndexFunc(all, func(p presets.Preset) bool { return p.Name == name })])
	}
	return selected
}

// ArticleSection returns the part of the source article that a scenario shows, or "".
func ArticleSection(name string) string {
	for _, s := range articleSections {
		if slices.Contains(strings.Fields(s.scenarios), name) {
			return s.heading
		}
	}
	return ""
}
