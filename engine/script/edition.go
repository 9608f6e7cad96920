package script

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/goccy/go-yaml/ast"

	"synod/engine"
	"synod/engine/timeline"
	"synod/engine/variant"
	"synod/internal/usertext"
)

// A correction of a protocol's rule must not change a stored run, so such a run is played under the newest
// [variant.Edition] that plays all of it. Fingerprints prove that for a recording. A link has none, so it first gets
// those of the edition that it was made with.

// lastUnstatedEncoding is the newest encoding whose links do not state it.
const lastUnstatedEncoding = 10

// ChooseEdition sets the edition of a recording, unless its header has one. If no edition plays all of it, it takes the
// one that gets furthest. It plays nothing unless a rule of the protocol was corrected after the recording was made.
func (s *Script) ChooseEdition(protocols Registry) {
	editions := s.listEditions(protocols, s.Head.Encoding, variant.EncodingVersion)
	if s.Head.Encoding > 0 && len(editions) > 1 {
		s.Head.Config.Edition = s.findFurthest(protocols, editions).edition
	}
}

// ChooseEditionOfLink is ChooseEdition for the script of a link. It removes the encoding from the header, where it would
// mark a recording.
func (s *Script) ChooseEditionOfLink(protocols Registry) {
	oldest, newest := s.Head.Encoding, s.Head.Encoding
	if oldest == 0 {
		newest = lastUnstatedEncoding
	}
	if oldest > variant.EncodingVersion {
		s.Notice = "a newer synod made this link, and its rules may give other results"
	}

	s.Head.Encoding = 0
	if len(s.listEditions(protocols, oldest, variant.EncodingVersion)) < 2 {
		return
	}

	origins := s.listEditions(protocols, oldest, newest)
	origin := s.findFurthest(protocols, origins)
	if origin.played == nil {
		return
	}
	if origin.isWhole {
		s.Notice = s.describeAmbiguity(protocols, origin, origins)
	}

	// A newer edition will do if it leads through the same states.
	recording := origin.asRecording()
	recording.ChooseEdition(protocols)
	s.Head.Config.Edition = recording.Head.Config.Edition
}

// listEditions returns the encodings from newest down to oldest at which the rules of the script's protocol differ. It
// returns nil if the header has an edition, or an unknown protocol.
func (s *Script) listEditions(protocols Registry, oldest, newest int) []int {
	p := protocols.Find(s.Head.Protocol)
	if p == nil || s.Head.Config.Edition.Encoding != 0 {
		return nil
	}

	editions := []int{newest}
	for encoding := newest; encoding > oldest; encoding-- {
		if slices.ContainsFunc(p.Rules, func(r engine.Rule) bool { return r.Corrected == encoding }) {
			editions = append(editions, encoding-1)
		}
	}
	return editions
}

// trial is the result of playing a script under one edition, up to the first step that is impossible or that differs
// from its fingerprint.
type trial struct {
	edition variant.Edition
	played  *Script           // a copy of the script; nil if its header is invalid
	prints  []uint64          // the fingerprints after the steps that are as in the script
	ends    []*timeline.Point // the points that jumps have left, and then the last one
	isWhole bool
}

// findFurthest returns the trial that gets furthest, and of several such the first.
func (s *Script) findFurthest(protocols Registry, editions []int) trial {
	furthest := s.tryEdition(protocols, editions[0])
	for _, encoding := range editions[1:] {
		if furthest.isWhole || furthest.played == nil {
			break
		}

		older := s.tryEdition(protocols, encoding)
		if len(older.prints) > len(furthest.prints) {
			if rule := findCorrectedRule(furthest.ends[len(furthest.ends)-1], encoding); rule != nil {
				older.edition.Missing = rule.ID
			}
			furthest = older
		}
	}
	return furthest
}

// tryEdition plays the steps of s under the edition of an encoding.
func (s *Script) tryEdition(protocols Registry, encoding int) (t trial) {
	if encoding < variant.EncodingVersion {
		t.edition.Encoding = encoding
	}

	bare := &Script{Head: Head{Protocol: s.Head.Protocol, Config: s.Head.Config, Encoding: s.Head.Encoding}}
	bare.Head.Config.Edition = t.edition
	bare.Entries = slices.DeleteFunc(slices.Clone(s.Entries), func(e Entry) bool { return e.Kind == Expect })

	// Properties cost as much as the steps. Only the verdicts of a link and an "until" line need them.
	hasPrints := s.Head.Encoding >= firstTrackedEncoding
	if hasPrints && !slices.ContainsFunc(s.Entries, func(e Entry) bool { return e.Kind == Until }) {
		bare.Head.Config.Promised, bare.Head.Config.About = []string{}, ""
	}

	start, err := bare.World(protocols)
	if err != nil {
		return t
	}

	bare.Head.Encoding = 0 // the player then excuses no step, and leaves the fingerprints to this function
	player := NewPlayer(bare, start)
	player.Timeline().EnableEviction()
	t.played, t.isWhole = player.Script(), true

	for t.isWhole && player.Upcoming() != nil {
		if player.Upcoming().Kind == Back {
			t.ends = append(t.ends, player.At())
		}

		ev, _ := player.Next()
		fingerprint := ev.Point.World.Fingerprint()
		differs := hasPrints && ev.Entry.Printed && ev.Entry.Print != fingerprint
		t.isWhole = ev.Err == nil && !differs
		if t.isWhole && ev.Entry.Kind == Choose {
			t.prints = append(t.prints, fingerprint)
		}
	}
	t.ends = append(t.ends, player.At())
	return t
}

// asRecording returns the script of t as a release of its edition would have recorded it.
func (t trial) asRecording() *Script {
	recording := &Script{Head: t.played.Head, Entries: slices.Clone(t.played.Entries)}
	recording.Head.Encoding, recording.Head.Config.Edition = t.edition.Encoding, variant.Edition{}

	prints := t.prints
	for i := range recording.Entries {
		e := &recording.Entries[i]
		e.Printed = e.Kind == Choose && len(prints) > 0
		if e.Printed {
			e.Print, prints = prints[0], prints[1:]
		}
	}
	return recording
}

// describeAmbiguity returns a notice if one of the editions that are older than the chosen one plays all of a link too,
// but with other results. Otherwise it returns "".
func (s *Script) describeAmbiguity(protocols Registry, chosen trial, editions []int) string {
	for _, encoding := range editions[slices.Index(editions, chosen.edition.Encoding)+1:] {
		older := s.tryEdition(protocols, encoding)
		if older.isWhole && !slices.EqualFunc(older.ends, chosen.ends, haveSameResults) {
			return "this link does not say which release made it, and an earlier one gives other results; it plays with the newer rules"
		}
	}
	return ""
}

// haveSameResults reports whether two runs have given their clients the same results, and violate the same properties.
func haveSameResults(a, b *timeline.Point) bool {
	isSameResult := func(x, y *engine.Op) bool { return x.ID == y.ID && x.Outcome == y.Outcome && x.Value == y.Value }
	isSameVerdict := func(x, y engine.Tally) bool { return (x.State() == engine.Broken) == (y.State() == engine.Broken) }
	return slices.EqualFunc(a.State().History().Ops(), b.State().History().Ops(), isSameResult) &&
		slices.EqualFunc(a.Score, b.Score, isSameVerdict)
}

// DescribeEdition says that a system has the rules of an earlier release, and what was wrong with them. It returns ""
// if it has every correction.
func DescribeEdition(sys *engine.System) string {
	edition := sys.Config().Edition
	if edition.IsCurrent() {
		return ""
	}

	rule := sys.Protocol().Rule(edition.Missing)
	if rule == nil || rule.Formerly == "" {
		return "this run keeps the rules of the release that recorded it"
	}
	return fmt.Sprintf("this run keeps the rules from before the correction %s; formerly, %s", rule.ID, rule.Formerly)
}

// readEdition reads a value such as "9 new-chain".
func (r *headerReader) readEdition(n ast.Node) error {
	value, err := r.readScalar(n, "edition")
	if err != nil {
		return err
	}

	number, missing, _ := strings.Cut(value, " ")
	encoding, err := strconv.Atoi(number)
	if err != nil || encoding < 1 || (missing != "" && !usertext.IsWord(missing)) {
		return r.errorAt(n, "edition is '%s'; expected an encoding and a rule, such as 9 new-chain", abbreviate(value))
	}
	r.h.Config.Edition = variant.Edition{Encoding: encoding, Missing: missing}
	return nil
}

func printEdition(h *Head) string {
	if h.Config.Edition.Encoding == 0 {
		return ""
	}
	return strings.TrimSpace(strconv.Itoa(h.Config.Edition.Encoding) + " " + h.Config.Edition.Missing)
}
