package presets

import (
	"synod/engine"
	"synod/engine/history"
	"synod/engine/maelstrom"
	"synod/internal/conflict"
	"synod/paxos"
	"synod/paxos/abd"
	"synod/paxos/caspaxos"
	"synod/paxos/fast"
	"synod/paxos/journal"
	"synod/paxos/log"
	"synod/paxos/lwt"
	"synod/paxos/naive"
	"synod/paxos/pmmc"
	"synod/paxos/raft"
	"synod/paxos/twophase"
	"synod/paxos/zab"
	"synod/presets/internal/foundations/clocks"
	"synod/presets/internal/foundations/replicas"
	"synod/quorum"
	"synod/quorum/group"
	naivequorum "synod/quorum/naive"
)

// readWithoutResends is [history.LastRecord] for clients that resend. The first attempt stands for the write.
func readWithoutResends(op *engine.Op) (history.Access, bool) {
	access, isAccess := history.LastRecord(op)
	return access, isAccess && !(access.Write && op.Detail == conflict.Resent)
}

func builtinProtocols() engine.Registry {
	return engine.Registry{
		paxos.Protocol(),
		naive.Protocol(),
		pmmc.Protocol(),
		fast.Protocol(),
		withProperties(log.Protocol(), history.Object{Apply: log.Sequential, Key: log.KeyOf, Anonymous: true}.LIN()),
		withProperties(caspaxos.Protocol(), history.Object{First: caspaxos.Nothing, Apply: caspaxos.Apply, Anonymous: true}.LIN()),
		withProperties(lwt.Protocol(), history.Object{First: lwt.Nothing, Apply: lwt.Apply, Anonymous: true}.LIN()),
		withProperties(abd.Protocol(), history.REGULAR(history.Register), history.LIN(history.Register), history.MR(history.Register)),
		twophase.Protocol(),
		withProperties(quorum.Protocol(), history.Guarantees(history.KeyValue)...),
		withProperties(naivequorum.Protocol(), history.Guarantees(history.KeyValue)...),
		withProperties(group.Protocol(), history.Guarantees(readWithoutResends)...),
		withProperties(raft.Protocol(), history.Guarantees(history.Any(history.LastRecord, history.KeyValue))...),
		journal.Protocol(),
		withProperties(zab.Protocol(), history.Guarantees(history.Register)...),
		clocks.Protocol(),
		replicas.Protocol(),
		maelstrom.Protocol(nil),
	}
}
