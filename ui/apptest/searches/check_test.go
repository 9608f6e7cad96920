package searches_test

import (
	"slices"
	"testing"

	"synod/engine"
	"synod/engine/explore"
	"synod/engine/explore/exploretest"
	"synod/engine/script"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/modelcheck"
)

// This pins the model checker's result for each scenario, under the scenario's own fault model and
// with all reductions, and with each request going to its client's default node. The counts change
// only if rules, fault models or reductions do. A scenario that is missing from the table is always
// searched, so that the failure prints its row. Every scenario whose run violates its invariant must
// have a check that does too.
func TestSearchResultOfEachPreset(t *testing.T) {
	want := map[string]struct {
		worlds, steps, length int
		broken, found         bool
		rpc                   bool // treat a request and its reply as one step, or the search takes minutes
	}{
		"fixed-pause":           {worlds: 54, steps: 196, length: 7, found: true},
		"back-off":              {worlds: 54, steps: 196, length: 7, found: true},
		"half-accepted":         {worlds: 309, steps: 2_158},
		"one-round":             {worlds: 15, steps: 98},
		"five-split":            {worlds: 1_355, steps: 26_196},
		"one-put-one-get":       {worlds: 12, steps: 28},
		"five-split-store":      {worlds: 40, steps: 208},
		"lock-in-store":         {worlds: 280, steps: 1_483},
		"predict-the-reply":     {worlds: 920, steps: 6_491},
		"eight-messages":        {worlds: 83, steps: 355, length: 9, found: true},
		"quiz-late-accept":      {worlds: 345, steps: 3_294},
		"quiz-same-number":      {worlds: 1_983, steps: 58_162, length: 19, broken: true},
		"quiz-lower-accept":     {worlds: 6_321, steps: 29_664, length: 19, broken: true, rpc: true},
		"learners-three-ways":   {worlds: 77, steps: 701},
		"late-vote":             {worlds: 309, steps: 4_274},
		"literal-paxos":         {worlds: 9_100, steps: 51_658, rpc: true},
		"flexible-quorums":      {worlds: 661, steps: 14_585},
		"naive-paxos":           {worlds: 63, steps: 556, length: 10, broken: true},
		"naive-paxos-right":     {worlds: 309, steps: 2_158},
		"naive-vote":            {worlds: 366, steps: 7_648, length: 12, broken: true},
		"naive-vote-stuck":      {worlds: 86, steps: 492, length: 5, found: true},
		"fast-paxos":            {worlds: 53, steps: 874},
		"fast-collision":        {worlds: 67_287, steps: 910_532, rpc: true},
		"fast-majorities":       {worlds: 1_901, steps: 27_666, length: 12, broken: true},
		"caspaxos":              {worlds: 3_195, steps: 23_070},
		"caspaxos-delete":       {worlds: 382, steps: 2_197, length: 18, broken: true},
		"abd-register":          {worlds: 191, steps: 1_941, rpc: true},
		"abd-no-write-back":     {worlds: 3_239, steps: 43_526, length: 12, broken: true},
		"two-phase-commit":      {worlds: 97, steps: 682},
		"heuristic-rollback":    {worlds: 62, steps: 329, length: 7, broken: true},
		"one-vote-decides":      {worlds: 618, steps: 3_111, length: 14, broken: true},
		"no-first-phase":        {worlds: 34, steps: 286, length: 6, broken: true},
		"votes-ignored":         {worlds: 222, steps: 1_993, length: 14, broken: true},
		"first-reply-wins":      {worlds: 3_124, steps: 41_262, length: 14, broken: true, rpc: true},
		"most-frequent-wins":    {worlds: 5_278, steps: 24_852, length: 20, broken: true, rpc: true},
		"disk-replaced":         {worlds: 1_375, steps: 12_941, length: 16, broken: true},
		"shared-ballots":        {worlds: 281, steps: 3_104, length: 12, broken: true},
		"shared-ballots-strict": {worlds: 87, steps: 700},
		"number-used-twice":     {worlds: 453, steps: 5_953, length: 14, broken: true},
		"lower-vote-overwrites": {worlds: 10_161, steps: 139_433, length: 14, broken: true, rpc: true},
		"promise-not-checked":   {worlds: 296, steps: 3_033, length: 14, broken: true},
		"stale-promises":        {worlds: 5_661, steps: 45_706, length: 15, broken: true},
		"quorums-that-miss":     {worlds: 240, steps: 1_466, length: 12, broken: true},
		"votes-added-up":        {worlds: 4_278, steps: 29_125, length: 14, broken: true},
		"two-values-learned":    {worlds: 100_381, steps: 714_018, length: 28, broken: true},
		"highest-name-wins":     {worlds: 309, steps: 2_158},
		"no-retry":              {worlds: 15, steps: 98},
		"pmmc":                  {worlds: 20_979, steps: 453_995, rpc: true},
		"pmmc-ping-pong":        {worlds: 215, steps: 1_130, length: 5, found: true},
		"first-steps":           {worlds: 35, steps: 286},
		"basic-paxos":           {worlds: 1_251, steps: 16_892},
		"chosen-but-unknown":    {worlds: 1_251, steps: 16_892},
		"duelling-proposers":    {worlds: 81, steps: 333, length: 8, found: true},
		"promise-lost":          {worlds: 1_404, steps: 18_640, length: 16, broken: true},
		"two-of-three":          {worlds: 383, steps: 2_817},
		"quorum-read-write":     {worlds: 731, steps: 9_535},
		"stale-read":            {worlds: 27, steps: 56, length: 6, broken: true},
		"concurrent-siblings":   {worlds: 350, steps: 1_754},
		"quorums-or-paxos":      {worlds: 350, steps: 1_754},
		"read-repair":           {worlds: 868, steps: 5_122},

		"write-back":               {worlds: 4_518, steps: 34_293},
		"overlap-is-no-order":      {worlds: 1_098, steps: 4_920, length: 12, broken: true},
		"write-all-read-one":       {worlds: 174, steps: 673, length: 8, broken: true},
		"error-is-not-failure":     {worlds: 4_798, steps: 14_178, length: 8, broken: true},
		"writes-that-miss":         {worlds: 1_075, steps: 5_502, length: 10, broken: true},
		"client-forgets-its-count": {worlds: 3_256, steps: 13_028, length: 11, broken: true},
		"naive-quorum":             {worlds: 5_542, steps: 49_771, length: 12, broken: true},
		"naive-quorum-half":        {worlds: 30, steps: 50, length: 3, broken: true},
		"naive-quorum-crossed":     {worlds: 370, steps: 1_274, length: 8, broken: true},
		"naive-quorum-right":       {worlds: 1_580, steps: 7_680},
		"virtual-nodes":            {worlds: 3_294, steps: 26_658},
		"one-key-whole-life":       {worlds: 8_741, steps: 62_330},
		"deleted-comes-back":       {worlds: 567, steps: 2_213, length: 10, broken: true},
		"ring-change":              {worlds: 13_022, steps: 91_137, length: 11, broken: true},
		"ack-before-disk":          {worlds: 69, steps: 139, length: 5, broken: true},

		"ring-tour":          {worlds: 172, steps: 778},
		"sloppy-quorum":      {worlds: 219, steps: 859, length: 10, broken: true},
		"pw-too-late":        {worlds: 6_010, steps: 37_185},
		"notfound-races":     {worlds: 12_486, steps: 80_865, length: 13, broken: true},
		"get-decisions":      {worlds: 2_133, steps: 19_259},
		"sibling-explosion":  {worlds: 98, steps: 119, length: 7, broken: true},
		"sibling-dropped":    {worlds: 240, steps: 1_006, length: 10, broken: true},
		"hash-trees":         {worlds: 89, steps: 525},
		"reaped-by-all":      {worlds: 843, steps: 5_280},
		"tail-violation":     {worlds: 24, steps: 41, length: 4, broken: true},
		"one-after-quorum":   {worlds: 144, steps: 575, length: 10, broken: true},
		"monotonic-reads":    {worlds: 14_400, steps: 189_028},
		"clock-skew":         {worlds: 2_936, steps: 19_590, length: 19, broken: true},
		"hints":              {worlds: 2_434, steps: 17_020, length: 11, broken: true},
		"hint-is-no-replica": {worlds: 32, steps: 59, length: 8, broken: true},
		"reaped-too-early":   {worlds: 57_287, steps: 392_833, length: 17, broken: true},
		"two-centres":        {worlds: 808, steps: 5_017, length: 10, broken: true},

		"coordinator-dies":      {worlds: 1_802, steps: 18_652},
		"serial-reads-disagree": {worlds: 573, steps: 4_123, length: 26, broken: true},
		"delete-without-if":     {worlds: 5_126, steps: 55_757, length: 41, broken: true},
		"reads-in-one-trip":     {worlds: 683, steps: 7_685},
		"empty-at-one":          {worlds: 82_621, steps: 679_129, length: 16, broken: true, rpc: true},

		"log-basic":              {worlds: 1_809, steps: 11_490},
		"quorums-or-paxos-log":   {worlds: 2_579, steps: 18_581},
		"lock-in-log":            {worlds: 1_809, steps: 11_490},
		"gap-and-no-op":          {worlds: 1_561, steps: 18_481},
		"leader-change":          {worlds: 2_068, steps: 12_012},
		"commit-index-unchecked": {worlds: 564, steps: 3_144, length: 10, broken: true},
		"executing-past-a-gap":   {worlds: 276, steps: 868, length: 9, broken: true},
		"exactly-once":           {worlds: 855, steps: 2_780, length: 10, broken: true},
		"reconfiguration":        {worlds: 15_575, steps: 246_589},
		"old-voters-gone":        {worlds: 15_641, steps: 353_123},
		"snapshot":               {worlds: 6_919, steps: 71_607},
		"cut-off-in-silence":     {worlds: 749, steps: 2_274, length: 7, broken: true},
		"silent-leader":          {worlds: 1_809, steps: 11_490},
		"slot-used-twice":        {worlds: 965, steps: 4_579, length: 10, broken: true},
		"config-at-once":         {worlds: 2_542, steps: 19_769, length: 14, broken: true},
		"lock-with-tokens":       {worlds: 33_034, steps: 383_054, rpc: true},
		"lease-reads":            {worlds: 22_852, steps: 260_736, length: 15, broken: true},
		"stale-leader-read":      {worlds: 11_015, steps: 59_625, length: 14, broken: true},
		"lease-never-ends":       {worlds: 534, steps: 2_223, length: 11, broken: true},
		"fifo-broadcast":         {worlds: 980, steps: 2_766},
		"seen-tail":              {worlds: 25_972, steps: 92_858},
		"unseen-tail":            {worlds: 1_478_960, steps: 6_687_746},
		"unseen-tail-kept":       {worlds: 828_044, steps: 3_619_779, length: 18, broken: true},
		"zookeeper-empty-disk":   {worlds: 929, steps: 1_697, length: 10, broken: true},
		"sync-is-no-quorum":      {worlds: 10_375, steps: 32_009, length: 22, broken: true},
		"lock-in-line":           {worlds: 28_594, steps: 100_117},
		"lock-herd":              {worlds: 14_729, steps: 30_533, length: 19, broken: true},
		"lock-orphan":            {worlds: 227, steps: 452, length: 10, broken: true},
		"lock-paused-holder":     {worlds: 824_788, steps: 3_100_282},
		"order-lost":             {worlds: 919, steps: 2_056, length: 7, broken: true},
		"raft-basic":             {worlds: 18_058, steps: 214_074, rpc: true},
		"etcd-leader-loss":       {worlds: 505_037, steps: 9_630_180, rpc: true},
		"etcd-empty-disk":        {worlds: 48, steps: 148, length: 4, broken: true},
		"etcd-old-leader-reads":  {worlds: 25_877, steps: 124_847, length: 9, broken: true, rpc: true},
		"etcd-paused-leader":     {worlds: 53_406, steps: 733_686, rpc: true},
		"etcd-lock":              {worlds: 18_058, steps: 214_074, rpc: true},
		"etcd-wait-is-over":      {worlds: 2_659, steps: 4_994, length: 11, broken: true},
		"etcd-stuck-leader":      {worlds: 76_518, steps: 409_863, length: 9, broken: true, rpc: true},
		"etcd-lock-is-a-lease":   {worlds: 1_741, steps: 3_874, length: 11, broken: true},
		"lock-in-etcd":           {worlds: 1_376, steps: 11_603},
		"rmq-confirms":           {worlds: 504_835, steps: 9_531_034, rpc: true},
		"rmq-redelivery":         {worlds: 18_290, steps: 72_911, length: 10, found: true, rpc: true},
		"rmq-automatic-ack":      {worlds: 35, steps: 47, length: 4, broken: true},
		"rmq-lock":               {worlds: 1_778, steps: 10_858, length: 10, broken: true, rpc: true},
		"rmq-delivery-limit":     {worlds: 453, steps: 679, length: 16, broken: true},
		"etcd-four-members":      {worlds: 139, steps: 405, length: 5, broken: true, rpc: true},
		"raft-hand-over":         {worlds: 32_701, steps: 203_700, length: 17, broken: true, rpc: true},
		"raft-lease-restart":     {worlds: 243_971, steps: 2_063_647, length: 16, broken: true, rpc: true},
		"raft-two-changes":       {worlds: 58_104, steps: 358_518, length: 11, broken: true, rpc: true},
		"raft-old-entry":         {worlds: 1_127, steps: 14_328, rpc: true},
		"paxos-old-entry":        {worlds: 222, steps: 1_025, rpc: true},
		"raft-figure-8":          {worlds: 4_428, steps: 20_261, length: 6, broken: true, rpc: true},
		"one-ballot-number":      {worlds: 3_397, steps: 15_773, length: 15, broken: true, rpc: true},
		"raft-early-transfer":    {worlds: 13, steps: 15, length: 3, found: true, rpc: true},
		"raft-late-snapshot":     {worlds: 178_203, steps: 970_208, length: 11, broken: true, rpc: true},
		"raft-learner":           {worlds: 984, steps: 7_037, rpc: true},
		"raft-old-tail":          {worlds: 24, steps: 51, length: 4, broken: true, rpc: true},
		"raft-pre-vote-deadlock": {worlds: 18, steps: 78, length: 3, found: true, rpc: true},
		"raft-removal-deadlock":  {worlds: 207, steps: 327, length: 4, found: true, rpc: true},
		"raft-removed-leader":    {worlds: 190, steps: 421, length: 4, found: true, rpc: true},
		"raft-snapshot":          {worlds: 3_749, steps: 35_746, rpc: true},
		"raft-term-lost":         {worlds: 6_270, steps: 17_020, length: 6, broken: true, rpc: true},
		"raft-two-votes":         {worlds: 113, steps: 243, length: 4, broken: true, rpc: true},
		"raft-vote-lost":         {worlds: 422, steps: 1_212, length: 5, broken: true, rpc: true},
		"raft-half-the-votes":    {worlds: 320, steps: 884, length: 4, broken: true, rpc: true},
		"raft-outdated-leader":   {worlds: 335, steps: 1_091, length: 5, broken: true, rpc: true},
		"raft-longest-log":       {worlds: 337, steps: 1_073, length: 5, broken: true, rpc: true},
		"raft-deposed-leader":    {worlds: 376, steps: 1_144, length: 5, broken: true, rpc: true},
		"raft-unchecked-append":  {worlds: 60, steps: 134, length: 4, broken: true, rpc: true},
		"raft-late-append":       {worlds: 1_207, steps: 5_119, length: 7, broken: true, rpc: true},
		"raft-log-lost":          {worlds: 1_786, steps: 6_257, length: 6, broken: true, rpc: true},
		"raft-early-reply":       {worlds: 152, steps: 405, length: 4, broken: true, rpc: true},
		"raft-old-term-commit":   {worlds: 510, steps: 1_767, length: 6, broken: true, rpc: true},
		"raft-deposed-read":      {worlds: 7_439, steps: 42_352, length: 9, broken: true, rpc: true},
		"raft-unaware-voter":     {worlds: 70, steps: 269, length: 4, found: true, rpc: true},
		"raft-vote-in-lease":     {worlds: 81_623, steps: 735_596, length: 15, broken: true, rpc: true},
		"raft-snapshot-conflict": {worlds: 11, steps: 23, length: 3, found: true},
		"raft-stale-config":      {worlds: 14_218, steps: 76_332, length: 8, broken: true, rpc: true},
		"raft-learner-leads":     {worlds: 632, steps: 3_751, length: 12, found: true},
		"raft-hopeless-pre-vote": {worlds: 2_791, steps: 13_182, length: 8, found: true},
		"raft-witness":           {worlds: 45_280, steps: 620_039, rpc: true},
		"three-four-five":        {worlds: 77_290, steps: 305_435},
		"longest-log-wins":       {worlds: 504, steps: 1_235, length: 17, broken: true},
		"fenced-writer":          {worlds: 77_290, steps: 305_435},
		"old-namenode-reads":     {worlds: 13_493, steps: 41_168, length: 35, broken: true},
		"same-epoch-race":        {worlds: 343_322, steps: 1_379_518},

		"in-sync-all":           {worlds: 2_394, steps: 27_148},
		"alone-in-sync":         {worlds: 69_248, steps: 519_724, length: 9, broken: true},
		"cut-to-high-watermark": {worlds: 3_683, steps: 24_580, length: 12, broken: true},
		"cut-at-epoch-end":      {worlds: 8_566, steps: 90_783},
		"unclean-election":      {worlds: 2_350, steps: 11_157, length: 7, broken: true},
		"last-in-sync":          {worlds: 12_050, steps: 111_490, length: 14, broken: true},
		"eligible-leader":       {worlds: 1_177_463, steps: 38_831_106},
		"not-enough-in-sync":    {worlds: 145_443, steps: 3_285_015},
		"rather-nobody":         {worlds: 138_559, steps: 1_850_791},
		"isr-one-slow":          {worlds: 2_394, steps: 27_148},
		"fenced-leader":         {worlds: 2_394, steps: 27_148},
		"majority-one-slow":     {worlds: 18_058, steps: 214_074, rpc: true},

		"gfs-stale-replica":        {worlds: 66_687, steps: 511_664},
		"gfs-paused-primary":       {worlds: 23_047, steps: 147_648},
		"gfs-master-does-not-wait": {worlds: 1_324, steps: 6_326, length: 8, broken: true},
		"gfs-slow-clock":           {worlds: 15_086, steps: 83_039, length: 10, broken: true},
		"gfs-record-append":        {worlds: 92, steps: 276, length: 6, broken: true},
		"hdfs-pipeline-recovery":   {worlds: 21_934, steps: 259_942},
		"hdfs-same-stamp":          {worlds: 28_756, steps: 122_169, length: 7, broken: true},

		"rmq-mirrors-ignore":         {worlds: 3_876, steps: 22_343, length: 6, broken: true},
		"rmq-mirrors-autoheal":       {worlds: 4_496, steps: 24_419, length: 6, broken: true},
		"rmq-mirrors-pause-minority": {worlds: 49_628, steps: 806_304},
		"rmq-unsynchronised-mirror":  {worlds: 108, steps: 323, length: 4, broken: true},
		"rmq-when-synced":            {worlds: 7_172, steps: 69_830},
		"old-leader-reads":           {worlds: 791, steps: 3_731, length: 8, broken: true},
		"paused-leader":              {worlds: 264, steps: 1_240},

		"five-servers-blocked":  {worlds: 20_219, steps: 207_389},
		"five-servers-livelock": {worlds: 20_219, steps: 207_389},
		"wikipedia-duel":        {worlds: 309, steps: 4_274},
		"mit-commit-point":      {worlds: 309, steps: 2_158},
		"dynamo-figure-2":       {worlds: 59, steps: 232},
		"dynamo-figure-3":       {worlds: 350, steps: 1_754},
		"shopping-cart":         {worlds: 26, steps: 32},
		"strict-quorum-race":    {worlds: 2_043, steps: 33_987, length: 12, broken: true},
	}
	var unknown, pinned []presets.Preset
	for _, p := range allPresets() {
		if c, known := want[p.Name]; !known {
			unknown = append(unknown, p)
		} else if !exploretest.Long(c.worlds) {
			pinned = append(pinned, p)
		}
		if !want[p.Name].broken && violatesOwnInvariant(t, p) {
			t.Errorf("%s: its run violates %s, but its check finds no violation", p.Name, p.Script.Head.Config.About)
		}
	}
	for _, p := range append(unknown, testenv.PickNamed(t, pinned, "Name:shopping-cart ", "Name:stale-read ", "Name:promise-lost ")...) {
		w := searchStart(t, p)
		reduce := soundReductions
		reduce.Advisory, reduce.RPC = true, want[p.Name].rpc
		r := exploretest.Search(t, w, explore.Options{Reduce: reduce, MaxStates: 1_500_000})
		c, known := want[p.Name]
		got := c
		got.worlds, got.steps, got.length, got.broken, got.found = r.States, r.Steps, r.Length, r.Broken != nil, r.Found
		if !known || got != c {
			t.Errorf("%q: got %+v, want %+v", p.Name, got, c)
		}
		if (!r.Exhausted && r.Broken == nil && !r.Found) || (len(r.Never) > 0 && r.Exhausted) {
			t.Errorf("%s: stopped by %q, never reached %v", p.Name, r.Stopped, r.Never)
		}
		if run, err := explore.Bagged(w, r.Trace); err != nil {
			t.Errorf("%s: the run cannot be taken on a bag: %v", p.Name, err)
		} else if r.Broken != nil {
			last := len(run) - 1
			at, err := firstViolation(w.On(engine.Bag), run, r.Broken.ID)
			if reduce.RPC && at == last-1 {
				last-- // the reply is part of the violating step
			}
			if err != nil || at != last {
				t.Errorf("%s: on a bag the violation is at step %d, want %d (error: %v)", p.Name, at, last, err)
			}
		}
	}
}

// violatesOwnInvariant reports whether some branch of a scenario's run violates the invariant that it
// is about.
func violatesOwnInvariant(t *testing.T, p presets.Preset) bool {
	run := playScenario(t, p)
	about := modelcheck.Property(run.Start.System(), "")
	return slices.ContainsFunc(run.Events, func(e script.Event) bool {
		if e.Point == nil {
			return false
		}
		broken, _ := modelcheck.Violated(e.Point, about)
		return broken != nil
	})
}

// What a scenario's text says about switching a rule off or on must match the search under its
// fault model. A length of 0 means that the search ends without a violation.
func TestRuleTogglesMatchScenarioText(t *testing.T) {
	for _, c := range []struct {
		preset, property string
		off              []string
		length           int
	}{
		{"fenced-writer", "ACK-DURABLE", []string{"check-epoch", "abort-segment"}, 20},
		{"fenced-writer", "ACK-DURABLE", []string{"check-epoch"}, 0},
		{"fenced-writer", "ACK-DURABLE", []string{"abort-segment"}, 0},
		{"same-epoch-race", "ONE-LEADER-PER-EPOCH", []string{"strict-epoch"}, 18},
		{"longest-log-wins", "AGREE", nil, 0},
		{"lock-herd", "NO-HERD", nil, 0},
	} {
		p, ok := presets.Find(c.preset)
		if !ok {
			t.Fatalf("there is no %s", c.preset)
		}
		p.Script.Head.Config.Off = c.off
		r := exploretest.Search(t, searchStart(t, p), explore.Options{Property: c.property})
		if r.Length != c.length || (r.Broken != nil) != (c.length > 0) || (c.length == 0 && !r.Exhausted) {
			t.Errorf("%s, off %v: %s broken %v in %d, exhausted %v, %d worlds", c.preset, c.off, c.property, r.Broken != nil, r.Length, r.Exhausted, r.States)
		}
	}
}
