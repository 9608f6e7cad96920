package presets

import (
	"synod/engine"
	"synod/engine/history"
	"synod/engine/script"
	"synod/internal/consistency/conflict"
	"synod/paxos"
	"synod/paxos/multipaxos"
	"synod/paxos/raft"
	"synod/paxos/related/abd"
	"synod/paxos/related/caspaxos"
	"synod/paxos/related/fast"
	"synod/paxos/related/journal"
	"synod/paxos/related/lwt"
	"synod/paxos/related/naive"
	"synod/paxos/related/pmmc"
	"synod/paxos/related/twophase"
	"synod/paxos/related/zab"
	"synod/presets/internal/foundations/clocks"
	"synod/presets/internal/foundations/replicas"
	"synod/presets/maelstrom"
	"synod/quorum"
	naivequorum "synod/quorum/related/naive"
	"synod/quorum/related/primarybackup"
)

// readWithoutResends is [history.LastRecord] for clients that resend. The first attempt stands for the write.
func readWithoutResends(op *engine.Op) (history.Access, bool) {
	access, isAccess := history.LastRecord(op)
	return access, isAccess && !(access.Write && op.Detail == conflict.Resent)
}

func builtinProtocols() script.Registry {
	return script.Registry{
		paxos.Protocol(),
		naive.Protocol(),
		pmmc.Protocol(),
		fast.Protocol(),
		withProperties(multipaxos.Protocol(), history.Object{Apply: multipaxos.Sequential, Key: multipaxos.KeyOf, Anonymous: true}.LIN()),
		withProperties(caspaxos.Protocol(), history.Object{First: caspaxos.Nothing, Apply: caspaxos.Apply, Anonymous: true}.LIN()),
		withProperties(lwt.Protocol(), history.Object{First: lwt.Nothing, Apply: lwt.Apply, Anonymous: true}.LIN()),
		withProperties(abd.Protocol(), history.REGULAR(history.Register), history.LIN(history.Register), history.MR(history.Register)),
		twophase.Protocol(),
		withProperties(quorum.Protocol(), history.Guarantees(history.KeyValue)...),
		withProperties(naivequorum.Protocol(), history.Guarantees(history.KeyValue)...),
		withProperties(primarybackup.Protocol(), history.Guarantees(readWithoutResends)...),
		withProperties(raft.Protocol(), history.Guarantees(history.Any(history.LastRecord, history.KeyValue))...),
		journal.Protocol(),
		withProperties(zab.Protocol(), history.Guarantees(history.Register)...),
		clocks.Protocol(),
		replicas.Protocol(),
		maelstrom.Protocol(nil),
	}
}
