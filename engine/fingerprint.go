package engine

import (
	"encoding/binary"
	"math/bits"
)

// A state's fingerprint is the sum of one hash per part, so a step updates it with a few additions
// and the order of parts does not matter. Each type of part has a domain, so equal bytes in
// different parts give unrelated hashes.
const (
	domainNode uint64 = iota + 1
	domainHost
	domainMessage
	domainLink
	domainCut
	domainFact
	domainOp
	domainDone
	domainUsed
)

const (
	mixA = 0x9e3779b97f4a7c15
	mixB = 0xd1b54a32d192ed03
	mixC = 0x8bb84b93962eacc9
)

// mulFold XORs the halves of a 128-bit product, so that every input bit affects every output bit.
func mulFold(a, b uint64) uint64 {
	hi, lo := bits.Mul64(a, b)
	return hi ^ lo
}

// hashPart hashes the encoding b of one part of a state. The result is the same on every platform.
func hashPart(domain, index uint64, b []byte) uint64 {
	h := mulFold(domain*mixA^mixC, index*mixB^mixA) ^ uint64(len(b))
	for len(b) >= 8 {
		h = mulFold(h^binary.LittleEndian.Uint64(b), mixB)
		h += mixC
		b = b[8:]
	}
	var last uint64
	for i := len(b) - 1; i >= 0; i-- {
		last = last<<8 | uint64(b[i])
	}
	h = mulFold(h^last^mixC, mixA)
	return mulFold(h^mixB, h|1) ^ h
}

// hashInts hashes a part that consists of integers.
func hashInts(domain, index uint64, values ...uint64) uint64 {
	var b [64]byte
	out := b[:0]
	for _, v := range values {
		out = binary.LittleEndian.AppendUint64(out, v)
	}
	return hashPart(domain, index, out)
}

// appendSlot encodes a node with its timers. The timers come first because their encoding is
// self-delimiting and a node's need not be.
func appendSlot(b []byte, s slot) []byte {
	b = AppendInt(b, int64(len(s.timers)))
	for _, t := range s.timers {
		b = AppendInt(AppendString(b, t.Name), t.At)
	}
	return s.node.AppendTo(b)
}

func hashSlot(i int, s slot, scratch []byte) (uint64, []byte) {
	b := appendSlot(scratch[:0], s)
	return hashPart(domainNode, uint64(i), b), b
}

// hashedClock returns the clock of host i as it counts for state equality: 0 if no role on the host
// reads it.
func (sys *System) hashedClock(i int, h hostState) int64 {
	if sys.readsClock[i] {
		return h.clock
	}
	return 0
}

// hashHostState returns a host's own contribution to a fingerprint, which is 0 if the host is up
// and its clock reads 0.
func (sys *System) hashHostState(i int, h hostState) uint64 {
	clock := sys.hashedClock(i, h)
	if !h.down && clock == 0 {
		return 0
	}
	var buf [16]byte
	return hashPart(domainHost, uint64(i), AppendInt(AppendBool(buf[:0], h.down), clock))
}

func hashCut(c cut) uint64 { return hashInts(domainCut, 0, uint64(c.from), uint64(c.to)) }

// chainHash extends the hash of the preceding messages on a FIFO link with m.
func (m *Message) chainHash(before uint64) uint64 { return mulFold(before^mixA, m.hash|1) + m.hash }

// hashQueue chains the hashes of the messages on one FIFO link, in order, ignoring the first skip
// of them.
func hashQueue(link uint32, flight []Envelope, skip int) (folded uint64) {
	for _, e := range flight {
		if e.Link() != link {
			continue
		}
		skip--
		if skip < 0 {
			folded = e.chainHash(folded)
		}
	}
	return folded
}

// hashLink returns a FIFO link's contribution to a fingerprint, given the result of hashQueue.
func hashLink(link uint32, folded uint64) uint64 {
	if folded == 0 {
		return 0
	}
	return hashInts(domainLink, uint64(link), folded)
}
