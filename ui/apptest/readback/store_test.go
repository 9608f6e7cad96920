package readback

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"synod/engine"
)

// This file checks the cards, the versions and the history of the quorum store, which includes Cassandra and Riak.

// The kinds of the messages between a coordinator and the replicas.
var (
	requestKinds = []string{"put", "get", "digest"}
	replyKinds   = []string{"putack", "getreply", "digestreply"}
)

// copiesOf returns the text of all that a host stores for a key, including its hints.
func (t *truth) copiesOf(name, key string) (text string) {
	for _, f := range t.fields(name) {
		if key != "" && strings.HasPrefix(f.ID, key) {
			text += f.Text + " "
		}
	}
	return text
}

func (t *truth) holds(name, value string) bool {
	return strings.Contains(t.copiesOf(name, t.requestOf(value).Args[0]), value)
}

// knownReplicasOf returns the hosts that have been asked for a key, other than as a fallback.
func (t *truth) knownReplicasOf(key string) []string {
	requests := t.sent.where(func(m message) bool {
		return slices.Contains(requestKinds, m.Kind) && strings.HasPrefix(m.Text, key) && !strings.Contains(m.Text, "for ")
	})
	return t.voters(func(name string) bool { return requests.to(name) != nil })
}

// vectorIn returns the highest counter of each replica in a text of the engine, such as "1 0 2".
func (t *truth) vectorIn(text string) string {
	counters := make([]int, len(t.voters(nil)))
	for _, m := range matchAll(text, `dev(\d):(\d+)`) {
		replica := number(m[1]) - 1
		counters[replica] = max(counters[replica], number(m[2]))
	}
	return strings.Trim(fmt.Sprint(counters), "[]")
}

// recordOf returns the fact of the put that wrote a value: its request, its dot or timestamp, the value and the context.
func (t *truth) recordOf(value string) string {
	for _, f := range t.factsOf("put", "") {
		if strings.Contains(f.Value, value) {
			return f.Value
		}
	}
	return ""
}

// countedReplies returns the replies to a request that have arrived before a fallback was asked in their senders' place.
// A digest does not count once its sender has been asked for the value.
func (t *truth) countedReplies(op *engine.Op) messages {
	requests := t.sent.of(op.ID, requestKinds...)
	return t.arrived.of(op.ID, replyKinds...).where(func(reply message) bool {
		if reply.Kind == "digestreply" && requests.of(op.ID, "get").to(reply.from) != nil {
			return false
		}

		place := cmp.Or(findFirst(reply.Text, `for dev\d`), "for "+string(reply.From))
		fallbacks := requests.where(func(m message) bool { return m.step <= reply.step && strings.Contains(m.Text, place) })
		return fallbacks == nil || fallbacks.to(reply.from) != nil
	})
}

// isInQuorum reports whether a replica's reply had arrived when the coordinator reported a request's success, or began
// the repair that precedes it.
func (t *truth) isInQuorum(name string, op *engine.Op) bool {
	success, replies := t.sent.of(op.ID, "put-ok", "get-ok", "repairput"), t.countedReplies(op).from(name)
	return success != nil && replies != nil && replies[0].step <= success[0].step
}

// checkVersions checks each value with a vector or a timestamp, in any view and in the caption.
func (f *frame) checkVersions() {
	if strings.Contains(f.text, "if taken") { // a preview has future versions
		return
	}

	for line := range strings.Lines(f.text) {
		if !strings.ContainsAny(line, "[=") { // the patterns are slow
			continue
		}
		f.checkEach("vector", line, `(VALUE) +\[([A-F:\d ]*)\](\+[A-F]:\d+)?`, func(m []string) bool {
			if m[3] != "" {
				return f.isContextAndDot(m[1], m[2], m[3])
			}
			isSentWithIt := func(put message) bool {
				return slices.Equal(valuesIn(put.Text), m[1:2]) && f.countersIn(m[2]) == f.vectorIn(put.Text)
			}
			return f.countersIn(m[2]) == f.vectorIn(f.recordOf(m[1])) || slices.ContainsFunc(f.sent.of(f.requestOf(m[1]).ID, "put"), isSentWithIt)
		})
		f.checkEach("timestamp", line, `(VALUE) +t=(\d+)\s`, func(m []string) bool {
			return strings.Contains(f.recordOf(m[1]), ":"+m[2]+" ")
		})
		f.checkEach("holders", line, `(VALUE) +\[[^]]*\] +c\d via [A-F] +(?:still )?at ([A-F](?:, [A-F])*)`, func(m []string) bool {
			return slices.Equal(findAll(m[2], `NODE`), f.voters(func(name string) bool { return f.holds(name, m[1]) }))
		})
	}
}

// isContextAndDot reports whether a bracket such as "1 0 0" is the context of the put of a value, and a dot such as "+A:4"
// is its write, after a gap.
func (t *truth) isContextAndDot(value, bracket, dot string) bool {
	record := t.recordOf(value)
	context := findFirst(record, `\{.*\}`)
	writer, count := "dev"+fmt.Sprint(dot[1]-'A'+1), number(dot)
	return t.countersIn(bracket) == t.vectorIn(context) && strings.Contains(remove(record, `\{.*\}`), fmt.Sprintf("%s:%d ", writer, count)) &&
		counterIn(context, writer) < count-1
}

// counterIn returns the highest counter of a replica in a text of the engine.
func counterIn(text, replica string) (count int) {
	for _, m := range matchAll(text, replica+`:(\d+)`) {
		count = max(count, number(m[1]))
	}
	return count
}

// shownReply matches "A B: oak" and "B had nothing" on a coordinator's card, with the rest of the line. A narrow card
// cuts the list of nodes, as in "A… oak" and "A… had oak".
const shownReply = `((?:[A-F] )*[A-F])(?::|…|…? had) +(VALUE|nothing).*`

func (f *frame) checkStoreCard(name, text string) {
	text = remove(text, `for( NODE)+:`) // the owners of a hint have not replied
	f.checkCoordinator(name, text)
	if has(text, ` as (coord|proxy)`) {
		return
	}

	f.checkStoredValues(name, remove(text, shownReply))
	f.checkReplicaNotes(name, text)
}

// checkCoordinator checks the replies that a host is said to have. The card does not identify the request.
func (f *frame) checkCoordinator(name, text string) {
	heard := f.arrived.to(name)
	const tally = `(?m)(●+)○* ((?:[A-F](?: |$))+)`
	f.checkEach("card in sync", text, `in sync `+tally, func(m []string) bool {
		names := strings.Fields(m[2])
		return len(names) == strings.Count(m[1], "●") && f.anyRequest(func(op *engine.Op) bool {
			return isSubset(names, f.knownHoldersOf(op, name))
		})
	})
	f.checkEach("card tally", remove(text, `in sync `+tally), tally, func(m []string) bool {
		names := strings.Fields(m[2])
		return len(names) == strings.Count(m[1], "●") && f.anyRequest(func(op *engine.Op) bool {
			senders := f.countedReplies(op).to(name).senders()
			return len(senders) >= len(names) && isSameSet(names, senders[:len(names)])
		})
	})

	f.checkEach("card reply", text, shownReply, func(m []string) bool {
		return f.anyRequest(func(op *engine.Op) bool {
			hasReplied := func(from string) bool { return f.isReplyWith(heard.of(op.ID, replyKinds...).from(from), m[2]) }
			return isSubset(strings.Fields(m[1]), f.voters(hasReplied))
		})
	})
}

// knownHoldersOf returns the replicas that a coordinator knows to hold what its read repair sends: they have replied with
// that, or acknowledged the repair.
func (t *truth) knownHoldersOf(op *engine.Op, coordinator string) []string {
	repairs, heard := t.sent.of(op.ID, "repairput").from(coordinator), t.arrived.to(coordinator)
	if repairs == nil {
		return nil
	}

	isUpToDate := func(reply message) bool { return isSubset(valuesIn(repairs[0].Text), valuesIn(t.contentOf(reply))) }
	return slices.Concat(heard.of(op.ID, replyKinds...).where(isUpToDate), heard.of(op.ID, "repairack")).senders()
}

// isReplyWith reports whether one of a read's replies has a value, or "nothing".
func (t *truth) isReplyWith(replies messages, value string) bool {
	return slices.ContainsFunc(replies, func(m message) bool { return strings.Contains(t.contentOf(m), value) })
}

// contentOf returns the text of a reply. For a digest, that is what its sender held.
func (t *truth) contentOf(reply message) string {
	if reply.Kind != "digestreply" {
		return reply.Text
	}

	request := t.arrived.of(reply.Key, "digest").to(reply.from)[0]
	then := truth{World: t.line[request.step].State()}
	return cmp.Or(then.field(reply.from, findFirst(request.Text, `KEY`)), "nothing")
}

func (f *frame) checkStoredValues(name, text string) {
	const version = ` +(?:\[|t=)`
	const notes = `KEY: hint for|\] +KEY: \d+ siblings`
	key := "" // of the rows that follow; a note beside them may name another
	for _, m := range matchAll(remove(text, notes), `(KEY):( +–)?|(VALUE)`+version) {
		key = cmp.Or(m[1], key)
		if value := m[3]; value != "" {
			f.check("card value", f.holds(name, value) && (key == "" || key == f.requestOf(value).Args[0]), value, text)
		} else if m[2] != "" {
			f.check("card no value", f.field(name, key) == "", key, text)
		}
	}

	var counts []int
	for _, key := range keys {
		siblings := valuesIn(f.field(name, key))
		counts = append(counts, len(siblings))

		isShown := func(value string) bool { return has(text, value+version) }
		if len(siblings) > 1 && slices.ContainsFunc(siblings, isShown) {
			admitsOmission := has(text, `siblings|more|\+\d|…`)
			f.check("card all siblings", isSubset(siblings, valuesIn(text)) || admitsOmission, text)
		}
	}
	f.checkIf("card empty", text, `empty`, slices.Max(counts) == 0)
	f.checkEach("card sibling count", text, `(\d+) siblings`, func(m []string) bool { return slices.Contains(counts, number(m[1])) })
}

// checkReplicaNotes checks the edges of a replica's card.
func (f *frame) checkReplicaNotes(name, text string) {
	f.checkEach("card decision", text, `(?:lacks|replaces|replaces only) (VALUE)`, func(m []string) bool {
		return !strings.Contains(f.field(name, f.requestOf(m[1]).Args[0]), m[1])
	})
	f.checkEach("card no replica", text, `not a replica of (KEY)`, func(m []string) bool {
		return !slices.Contains(f.knownReplicasOf(m[1]), name)
	})
	f.checkEach("card behind", text, `behind(?: on (KEY))?`, func(m []string) bool {
		return slices.ContainsFunc(f.factsOf("put", m[1]), func(put engine.Fact) bool {
			held := f.field(name, put.Key)
			return f.vectorIn(held+" "+put.Value) != f.vectorIn(held)
		})
	})

	isInQuorumOf := func(client, call string) bool {
		return f.anyRequest(func(op *engine.Op) bool {
			return op.Name == call && strings.HasPrefix(op.ID, client) && f.isInQuorum(name, op)
		})
	}
	f.checkEach("card write quorum", text, `write quorum: (VALUE)`, func(m []string) bool { return f.isInQuorum(name, f.requestOf(m[1])) })
	f.checkEach("card read quorum", text, `(?:(c\d)'s )?read quorum`, func(m []string) bool { return isInQuorumOf(m[1], "get") })
	f.checkEach("card both quorums", text, `in both`, func([]string) bool { return isInQuorumOf("", "get") && isInQuorumOf("", "put") })
}

// checkRequest checks a request's column of the history. A get has no name on the screen, so any may fit.
func (f *frame) checkRequest(c column) {
	title := strings.Fields(c.title) // "c1 put oak" or "c1 get"
	var objections []string
	for _, op := range f.History().Ops() {
		if string(op.Client) == title[0] && op.Name == title[1] && isSubset(title[2:], op.Args) {
			objections = append(objections, cmp.Or(f.objectToHead(c.head, op), f.objectToCells(c, op)))
		}
	}
	f.check("history "+title[1], slices.Contains(objections, ""), append(objections, c.title)...)
}

// objectToHead returns what is false in the head of a column if that is op's, or "".
func (t *truth) objectToHead(head string, op *engine.Op) string {
	outcomes := map[engine.Outcome]string{engine.OK: "→ ", engine.Pending: "waits", engine.Failed: "failed", engine.Unknown: "unknown"}
	via := findFirst(findFirst(head, `via NODE`), `NODE`)

	switch {
	case !strings.Contains(head, outcomes[op.Outcome]):
		return "the outcome"
	case op.Name == "get" && !isSubset(valuesIn(findFirst(head, `→ .*`)), valuesIn(op.Value)):
		return "the result"
	case via != "" && t.sent.of(op.ID, "client-put", "client-get").to(via) == nil:
		return "the coordinator"
	}
	return ""
}

// objectToCells returns what is false in the cells of a column if that is op's, or "".
func (t *truth) objectToCells(c column, op *engine.Op) string {
	for name, cell := range c.cells {
		replies := t.sent.of(op.ID, replyKinds...).from(name)
		hasSameValues := func(m message) bool { return isSameSet(valuesIn(cell), valuesIn(t.contentOf(m))) }
		namesRepairAck := op.Name == "get" && has(cell, `\back\b`) // a get has no other ack
		in := func(ms messages) bool {
			hasRepairAck := namesRepairAck && ms.of(op.ID, "repairack").from(name) != nil
			return hasRepairAck || ms.of(op.ID, requestKinds...).to(name) != nil || ms.of(op.ID, replyKinds...).from(name) != nil
		}
		isAboutRepair := has(cell, `repair|hand`)
		hasHandoff := op.Name == "put" && t.arrived.of(op.Args[0], "handoff").to(name) != nil
		isItsHint := func(f engine.Fact) bool {
			return f.Kind == "hinted" && f.Node == idOf(name) && f.Key == op.Args[0] && isSubset(valuesIn(cell), valuesIn(f.Value))
		}
		isCoordinator := t.arrived.of(op.ID, "client-put").to(name) != nil
		isOwnHint := has(cell, `for NODE`) && isCoordinator && slices.ContainsFunc(t.facts, isItsHint)
		showsCopy := has(cell, `VALUE|nothing|too late|after the get`)

		switch {
		case showsCopy && replies == nil && !hasHandoff && !isOwnHint, !showsCopy && replies != nil:
			return "whether " + name + " has replied"
		case op.Name == "get" && replies != nil && !slices.ContainsFunc(replies, hasSameValues):
			return "the reply of " + name
		case op.Name == "put" && !has(cell, `keeps`) && !isSubset(valuesIn(cell), op.Args):
			return "the value at " + name
		case has(cell, `■`) != t.isInQuorum(name, op):
			return "whether " + name + " is in the quorum"
		case has(cell, `in both`) && !has(cell, `■`):
			return "the overlap at " + name
		case has(cell, `⊘`) && !isAboutRepair && !in(t.dropped):
			return "the loss at " + name
		case namesRepairAck && has(cell, `ack in flight`) && t.inFlight.of(op.ID, "repairack").from(name) == nil:
			return "the repair's ack from " + name
		case has(cell, `in flight`) && !isAboutRepair && !in(t.inFlight):
			return "the message in flight at " + name
		}
	}
	return ""
}
