package maelstrom

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"

	"synod/engine"
)

// kafkaWorkload returns kafka: append-only logs with committed offsets. Each call names one log.
func kafkaWorkload() *workload {
	offsets := func(args []string) map[string]any {
		return map[string]any{"offsets": map[string]any{args[0]: wordToJSON(args[1])}}
	}
	calls := []string{"c1 send 1 7", "c2 send 1 8", "c1 poll 1 0", "c2 poll 1 0", "c1 commit_offsets 1 1", "c2 list_committed_offsets 1"}
	return &workload{
		name: "kafka", checkCalls: calls[:3], menuCalls: calls,
		ops: []operation{
			{
				name: "send", help: "append a message to a log", fields: []string{"key", "msg"},
				resultField: "offset", checkResult: expectJSON[int]("an integer"),
				encode: func(args []string) map[string]any { return map[string]any{"key": args[0], "msg": wordToJSON(args[1])} },
			},
			{
				name: "poll", help: "read a log from an offset on", fields: []string{"key", "offset"}, resultField: "msgs",
				encode: offsets, checkArgs: checkOffsetArg,
				checkResult: expectJSON[pollResult]("a map from keys to lists of [offset, message]"),
			},
			{name: "commit_offsets", help: "record that a log was processed up to an offset",
				fields: []string{"key", "offset"}, encode: offsets, checkArgs: checkOffsetArg},
			{
				name: "list_committed_offsets", help: "ask for the committed offset of a log",
				fields: []string{"key"}, resultField: "offsets",
				encode:      func(args []string) map[string]any { return map[string]any{"keys": args} },
				checkResult: expectJSON[map[string]int]("a map from keys to integers"),
			},
		},
		properties: []engine.Property{{
			ID: "LOG", Name: "clients see one log", Short: "one log", Breach: "an inconsistent log",
			Statement: "Each offset holds one message that was sent, and each message has one offset. " +
				"A poll neither skips nor reorders messages, and committed offsets do not run ahead of the clients.",
			OnHistory: checkLog,
		}},
		final: &finalReads{requests: pollAcknowledged, check: checkFinalPolls, needsReliableNetwork: true},
	}
}

func checkOffsetArg(args []string) string {
	if n, err := strconv.Atoi(args[1]); err != nil || strconv.Itoa(n) != args[1] || n < 0 {
		return fmt.Sprintf("'%s' is not an offset; expected a number from 0", args[1])
	}
	return ""
}

// logRecord is a message at an offset.
type logRecord struct {
	offset  int
	message string
	op      *engine.Op // the send or poll that revealed it
}

func (r *logRecord) UnmarshalJSON(text []byte) error {
	var message json.RawMessage
	pair := []any{&r.offset, &message}
	if err := json.Unmarshal(text, &pair); err != nil || len(pair) != 2 {
		return cmp.Or(err, fmt.Errorf("a pair has %d elements", len(pair)))
	}
	r.message = string(message)
	return nil
}

type pollResult map[string][]logRecord

// revealedRecords returns the records that a successful operation has shown to its client.
func revealedRecords(op *engine.Op) (records []logRecord) {
	switch {
	case op.Outcome != engine.OK:
	case op.Name == "send":
		offset, _ := strconv.Atoi(op.Value)
		records = []logRecord{{offset: offset, message: asResult(op.Args[1])}}
	case op.Name == "poll":
		var result pollResult
		_ = json.Unmarshal([]byte(op.Value), &result) // the client has validated it
		records = result[op.Args[0]]
	}
	for i := range records {
		records[i].op = op
	}
	return records
}

// checkLog checks the log that the last operation used.
func checkLog(h engine.History) engine.Verdict {
	last := h.Last()
	if last == nil {
		return engine.Verdict{}
	}
	ops := slices.DeleteFunc(h.Ops(), func(op *engine.Op) bool { return op.Args[0] != last.Args[0] })
	var records []logRecord
	for _, op := range ops {
		records = append(records, revealedRecords(op)...)
	}
	problem := cmp.Or(checkRecords(records, ops), checkCommitted(last, ops))
	for _, op := range ops {
		if op.Name == "poll" && problem == "" {
			problem = checkPoll(op, records)
		}
	}
	switch {
	case problem != "":
		return engine.Breaks(problem).At("in log " + last.Args[0])
	case last.Outcome != engine.OK || len(records) == 0:
		return engine.Verdict{}
	}
	return engine.Holds()
}

// checkRecords checks that offsets and sent messages correspond one to one, and that each client's
// sends get increasing offsets.
func checkRecords(records []logRecord, ops []*engine.Op) string {
	for i, r := range records {
		sends := 0
		for _, op := range ops {
			if op.Name == "send" && op.Outcome != engine.Failed && asResult(op.Args[1]) == r.message {
				sends++
			}
		}
		if sends == 0 {
			return fmt.Sprintf("%s polled the message %s, which no request added", r.op.Client, abbreviate(r.message))
		}
		for _, earlier := range records[:i] {
			bothSent := earlier.op.Name == "send" && r.op.Name == "send"
			switch {
			case earlier.offset == r.offset && (earlier.message != r.message || bothSent):
				return fmt.Sprintf("offset %d holds %s for %s and %s for %s", r.offset,
					earlier.message, earlier.op.Client, r.message, r.op.Client)
			case earlier.offset != r.offset && earlier.message == r.message && sends == 1:
				return fmt.Sprintf("the message %s was sent once, but is at the offsets %d and %d", r.message, earlier.offset, r.offset)
			case bothSent && earlier.op.Client == r.op.Client && earlier.offset > r.offset:
				return fmt.Sprintf("%s sent to offset %d and then to offset %d", r.op.Client, earlier.offset, r.offset)
			}
		}
	}
	return ""
}

// checkPoll checks that a poll returned consecutive records from the offset that it asked for.
func checkPoll(poll *engine.Op, records []logRecord) string {
	from, _ := strconv.Atoi(poll.Args[1])
	next, revealed := from, revealedRecords(poll)
	for _, r := range revealed {
		if r.offset < next {
			return fmt.Sprintf("%s polled from offset %d and got offset %d out of order", poll.Client, from, r.offset)
		}
		for _, known := range records {
			comesLater := slices.ContainsFunc(revealed, func(r logRecord) bool { return r.offset == known.offset })
			if next <= known.offset && known.offset < r.offset && !comesLater {
				return fmt.Sprintf("%s polled from offset %d and got offset %d, but not the message %s at offset %d",
					poll.Client, from, r.offset, known.message, known.offset)
			}
		}
		next = r.offset + 1
	}
	return ""
}

// checkCommitted checks that a consumer that resumes at the listed offset skips nothing. A node may
// list the last processed offset or the one after it.
func checkCommitted(list *engine.Op, ops []*engine.Op) string {
	var listed map[string]int
	if list.Name != "list_committed_offsets" || json.Unmarshal([]byte(list.Value), &listed) != nil {
		return ""
	}
	highest := 0
	for _, op := range ops {
		if op.Name == "commit_offsets" && op.Outcome != engine.Failed {
			offset, _ := strconv.Atoi(op.Args[1])
			highest = max(highest, offset)
		}
	}
	if got := listed[list.Args[0]]; got > highest+1 {
		return fmt.Sprintf("%s got the committed offset %d, but no client committed more than %d", list.Client, got, highest)
	}
	return ""
}

// pollAcknowledged returns a poll for each acknowledged message.
func pollAcknowledged(ops []*engine.Op) (polls []*engine.Op) {
	acked, _ := splitUpdates(ops, "send")
	for _, send := range acked {
		polls = append(polls, &engine.Op{Name: "poll", Args: []string{send.Args[0], send.Value}})
	}
	return polls
}

// checkFinalPolls checks that some node returns each acknowledged message. Like Maelstrom, it does
// not require that of every node.
func checkFinalPolls(ops, polls []*engine.Op) string {
	acked, _ := splitUpdates(ops, "send")
	for _, send := range acked {
		sent := revealedRecords(send)[0]
		isSent := func(r logRecord) bool { return r.offset == sent.offset && r.message == sent.message }
		returnsIt := func(poll *engine.Op) bool {
			return poll.Args[0] == send.Args[0] && slices.ContainsFunc(revealedRecords(poll), isSent)
		}
		if len(polls) > 0 && !slices.ContainsFunc(polls, returnsIt) {
			return fmt.Sprintf("no node returns offset %d of log %s, but %s was acknowledged", sent.offset, send.Args[0], formatCall(send))
		}
	}
	return ""
}
