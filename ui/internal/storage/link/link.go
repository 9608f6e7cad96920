// Package link encodes a run as a URL fragment and decodes it again. A run is only a list of
// choices, so it compresses well enough to fit.
package link

import (
	"bytes"
	"compress/flate"
	"encoding/base64"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"slices"
	"strings"

	"synod/engine/script"
	"synod/engine/variant"
	"synod/ui/internal/storage/recfile"
)

// Most is the maximum length of a link, in characters. Some programs truncate longer URLs.
const Most = 2000

// A link starts with the version of its encoding. The text of the second consists of a run, the name
// of what it is compared with and, unless that name says it all, a second run.
const (
	prefix           = "run1="
	comparisonPrefix = "run2="
	partSeparator    = "\x00"
)

const (
	maxTextSize  = 1 << 18 // bytes of uncompressed script text
	checksumSize = 2
)

var (
	// ErrLong is returned for a run that does not fit in a link.
	ErrLong    = errors.New("this run is too long for a link")
	errDamaged = errors.New("this link is truncated or damaged; copy all of it, or ask for the run as a file")
)

// Is reports whether a URL fragment is a link to a run, in any version of the encoding.
func Is(fragment string) bool {
	return strings.HasPrefix(fragment, "run") && strings.Contains(fragment, "=")
}

// Contents is what a link carries.
type Contents struct {
	Run    *script.Script
	Beside string         // if set, what Run is compared with: a change of settings, or the name of Second
	Second *script.Script // may be nil
}

// Of returns the link to a run: its configuration, steps, branches, marks, staging and trim, with who has acted and what
// is delayed or queued. The timing, the text (summary, narration, evidence, chapters and questions) and the rest of a
// what-if's script are included if they fit, and go in that order.
func Of(s *script.Script) (string, error) { return Contents{Run: s}.Encode() }

// extras selects what a link carries besides the steps.
type extras struct{ text, timing, rest bool }

// Encode is like Of, but includes the comparison.
func (c Contents) Encode() (link string, err error) {
	c.Run, _ = recfile.Upgrade(c.Run, nil)
	c.Run = recfile.WithTodaysTexts(c.Run)
	for _, x := range []extras{{true, true, true}, {text: true, rest: true}, {timing: true, rest: true}, {rest: true}, {}} {
		link, err = c.encode(x)
		if !errors.Is(err, ErrLong) {
			break
		}
	}
	return link, err
}

// encode returns a link that holds the steps, and the given extras of the first run.
func (c Contents) encode(x extras) (string, error) {
	if c.Beside == "" {
		return pack(prefix, []byte(c.printSteps(c.Run, x)))
	}
	text := c.printSteps(c.Run, x) + partSeparator + c.Beside + partSeparator
	if c.Second != nil {
		text += c.printSteps(c.Second, extras{})
	}
	return pack(comparisonPrefix, []byte(text))
}

// printSteps returns a short version of script s, to fit in a URL. It keeps the entries that affect the run, and
// the extras that include asks for.
func (c Contents) printSteps(s *script.Script, include extras) string {
	entries := slices.DeleteFunc(slices.Clone(s.Entries), func(e script.Entry) bool {
		if e.Kind == script.WhatIf {
			return !include.rest
		}
		return !recfile.AffectsRun(e) && !(include.text && recfile.IsTextOrGloss(e))
	})
	if !include.timing {
		entries = recfile.WithoutTiming(entries)
	}

	out := script.Script{Head: c.reduceHeader(s.Head, include), Entries: recfile.RepeatEdits(withoutFingerprints(entries))}
	return out.Print()
}

// reduceHeader returns the fields of a script's header that a link carries.
func (c Contents) reduceHeader(h script.Head, include extras) script.Head {
	out := script.Head{Version: h.Version, Title: h.Title, Protocol: h.Protocol, Config: h.Config, Check: h.Check, Never: h.Never}
	out.Encoding = variant.EncodingVersion // tells a later release which rules the steps need
	if h.Lesson.ID == "" {
		out.Begin, out.End = h.Begin, h.End
		out.Speed, out.NoPauses = h.Speed, h.NoPauses
	}
	isComparison := c.Beside != ""
	if isComparison {
		out.Compare = h.Compare
	}
	if include.text {
		out.Summary = h.Summary
	}
	return out
}

// withoutFingerprints returns entries without the hashes of their states, which would not compress. A time can only
// follow a fingerprint, so a timed step gets zeros. So does a step that selects the latencies of later ones. The fingerprints
// in a link are not checked.
func withoutFingerprints(entries []script.Entry) []script.Entry {
	hasTimes := slices.ContainsFunc(entries, recfile.IsTimed)
	entries = slices.Clone(entries)
	for i := range entries {
		e := &entries[i]
		e.Print, e.Printed = 0, e.Printed && (recfile.IsTimed(*e) || (hasTimes && recfile.SelectsLatencies(*e)))
		e.Rest = withoutFingerprints(e.Rest)
	}
	return entries
}

// pack returns the link for a text in an encoding.
func pack(version string, text []byte) (string, error) {
	if len(text) > maxTextSize {
		return "", ErrLong
	}
	packed := bytes.NewBuffer(binary.BigEndian.AppendUint16(nil, checksum(text)))
	w, err := flate.NewWriterDict(packed, flate.BestCompression, []byte(Dictionary))
	if err != nil {
		return "", err
	}
	if _, err = w.Write(text); err == nil {
		err = w.Close()
	}
	link := version + base64.RawURLEncoding.EncodeToString(packed.Bytes())
	if len(link) > Most {
		err = ErrLong
	}
	return link, err
}

// checksum detects a link that was truncated or altered in transit.
func checksum(text []byte) uint16 { return uint16(crc32.ChecksumIEEE(text)) }

// Read decodes a link and returns its run, which is the first one of a comparison.
func Read(link string) (*script.Script, error) {
	c, err := Decode(link)
	return c.Run, err
}

// Decode returns all that a link carries.
func Decode(link string) (c Contents, err error) {
	isComparison := strings.HasPrefix(link, comparisonPrefix)
	if !isComparison && !strings.HasPrefix(link, prefix) {
		return c, fmt.Errorf("this link needs a newer synod: unknown encoding '%.8s'", link)
	}
	_, data, _ := strings.Cut(link, "=")
	text, err := unpack(data)
	if err != nil {
		return c, err
	}
	if isComparison {
		parts := bytes.Split(text, []byte(partSeparator))
		if len(parts) != 3 {
			return c, errDamaged
		}
		text, c.Beside = parts[0], string(parts[1])
		if len(parts[2]) > 0 {
			if c.Second, err = parseRun(parts[2]); err != nil {
				return c, err
			}
		}
	}
	c.Run, err = parseRun(text)
	return c, err
}

func parseRun(text []byte) (*script.Script, error) {
	s, err := script.Parse("link", text)
	if s != nil {
		recfile.ResolveLink(s)
	}
	return s, err
}

// unpack returns the text of a link, given the part after its version.
func unpack(data string) ([]byte, error) {
	packed, err := base64.RawURLEncoding.DecodeString(data)
	if err != nil || len(packed) < checksumSize {
		return nil, errDamaged
	}
	in := bytes.NewReader(packed[checksumSize:])
	text, err := io.ReadAll(io.LimitReader(flate.NewReaderDict(in, []byte(Dictionary)), maxTextSize+1))
	if err != nil || in.Len() > 0 || len(text) > maxTextSize || checksum(text) != binary.BigEndian.Uint16(packed) {
		return nil, errDamaged
	}
	return text, nil
}

// Dictionary is the preset DEFLATE dictionary, made of text that many runs contain. It must never
// change: existing links depend on it. A web page needs it to read a link's title.
const Dictionary = `== 
> 
? 
start: 
network: fifo
labels: 
never: 
off: [persist-vote, check-promise, adopt-highest-vote]
  servers: 3
  replicas: 3
  nodes: 5
  clients: 2
  R: 2
  W: 2
  candidates: 1
clock restart heal cut drop duplicate fire crash back mark 
 committed append commit leader heartbeat follow ack vote request read write get put update answer put_req put_ack get_req get_ack
deliver dev1>dev2 deliver S1>S2 deliver S2>S1 deliver S3>S1 deliver C1>N1 deliver R1>R2 
deliver A3>P2 promise 2.P2 (1.P1 pear)
deliver P2>A2 accept 1.P2 (apple)
deliver A1>P1 voted 1.P1 (pear)
deliver P1>A3 prepare 1.P1
deliver A1>P1 promise 1.P1
call P2 propose apple
call P1 propose pear
synod: 1
title: 
protocol: paxos
params:
  proposers: 2
  acceptors: 3
  learners: 1
menu:
  crashes: any
  drops: any
  dups: any
  cuts: any
  calls:
    - P1 propose pear
    - P2 propose apple
check:
  crashes: 1
  fire: false
  calls:
    - P1 propose pear
    - P2 propose apple
properties: [AGREE, VALID, LEARN, PROMISE-MONO, ONE-VALUE-PER-BALLOT, P1a]
about: AGREE
---
`
