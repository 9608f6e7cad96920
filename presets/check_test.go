package presets_test

import (
	"testing"

	"synod/engine"
	"synod/engine/explore"
	"synod/engine/explore/exploretest"
	"synod/internal/testenv"
	"synod/presets"
)

// This pins the model checker's result for each scenario, under the scenario's own fault model and
// with all reductions, and with each request going to its client's default node. The counts change only if rules, fault models or reductions do. Without
// symmetry, basic-paxos and chosen-but-unknown have 1,879,252 states. The counts for read-repair
// and concurrent-siblings match the reference implementation in package quorum. A scenario that is
// missing from the table is always searched, so that the failure prints its row.
func TestSearchResultOfEachPreset(t *testing.T) {
	want := map[string]struct {
		worlds, steps, length int
		broken, found         bool
		rpc                   bool // treat a request and its reply as one step, or the search takes minutes
	}{
		"fixed-pause":           {worlds: 108, steps: 518, length: 7, found: true},
		"back-off":              {worlds: 108, steps: 518, length: 7, found: true},
		"half-accepted":         {worlds: 3_551, steps: 66_347},
		"predict-the-reply":     {worlds: 3_551, steps: 66_347},
		"eight-messages":        {worlds: 459, steps: 2_486, length: 9, found: true},
		"quiz-late-accept":      {worlds: 2_978, steps: 47_325},
		"quiz-same-number":      {worlds: 8_580, steps: 106_774, length: 19, broken: true},
		"quiz-lower-accept":     {worlds: 6_321, steps: 84_476, length: 19, broken: true, rpc: true},
		"learners-three-ways":   {worlds: 1_536, steps: 22_100},
		"late-vote":             {worlds: 43_664, steps: 1_090_948},
		"literal-paxos":         {worlds: 63_552, steps: 1_083_990, rpc: true},
		"flexible-quorums":      {worlds: 259_883, steps: 8_684_020},
		"naive-paxos":           {worlds: 217, steps: 2_050, length: 10, broken: true},
		"naive-paxos-right":     {worlds: 3_551, steps: 66_347},
		"naive-vote":            {worlds: 1_125, steps: 16_276, length: 12, broken: true},
		"naive-vote-stuck":      {worlds: 200, steps: 783, length: 5, found: true},
		"fast-paxos":            {worlds: 477, steps: 9_739},
		"fast-collision":        {worlds: 180_532, steps: 3_130_356, rpc: true},
		"fast-majorities":       {worlds: 6_229, steps: 65_264, length: 12, broken: true},
		"caspaxos":              {worlds: 106_847, steps: 3_040_202},
		"caspaxos-delete":       {worlds: 2_007, steps: 24_335, length: 18, broken: true},
		"abd-register":          {worlds: 191, steps: 1_941, rpc: true},
		"abd-no-write-back":     {worlds: 27_713, steps: 199_014, length: 12, broken: true},
		"two-phase-commit":      {worlds: 633, steps: 5_104},
		"heuristic-rollback":    {worlds: 284, steps: 1_285, length: 7, broken: true},
		"one-vote-decides":      {worlds: 3_147, steps: 37_573, length: 14, broken: true},
		"no-first-phase":        {worlds: 124, steps: 532, length: 6, broken: true},
		"votes-ignored":         {worlds: 3_658, steps: 40_977, length: 14, broken: true},
		"first-reply-wins":      {worlds: 117_709, steps: 1_103_371, length: 14, broken: true, rpc: true},
		"most-frequent-wins":    {worlds: 5_278, steps: 70_512, length: 20, broken: true, rpc: true},
		"disk-replaced":         {worlds: 54_466, steps: 644_021, length: 16, broken: true},
		"shared-ballots":        {worlds: 5_965, steps: 39_284, length: 12, broken: true},
		"shared-ballots-strict": {worlds: 750, steps: 11_454},
		"number-used-twice":     {worlds: 3_425, steps: 30_502, length: 14, broken: true},
		"lower-vote-overwrites": {worlds: 179_446, steps: 1_570_469, length: 14, broken: true, rpc: true},
		"promise-not-checked":   {worlds: 6_135, steps: 62_941, length: 14, broken: true},
		"stale-promises":        {worlds: 181_498, steps: 2_065_099, length: 15, broken: true},
		"quorums-that-miss":     {worlds: 1_580, steps: 14_826, length: 12, broken: true},
		"votes-added-up":        {worlds: 71_697, steps: 736_079, length: 14, broken: true},
		"highest-name-wins":     {worlds: 3_551, steps: 66_347},
		"pmmc":                  {worlds: 4_773, steps: 90_321, rpc: true},
		"pmmc-ping-pong":        {worlds: 258, steps: 1_157, length: 5, found: true},
		"first-steps":           {worlds: 619, steps: 7_605},
		"basic-paxos":           {worlds: 321_987, steps: 7_687_242},
		"chosen-but-unknown":    {worlds: 321_987, steps: 7_687_242},
		"duelling-proposers":    {worlds: 183, steps: 1_002, length: 8, found: true},
		"promise-lost":          {worlds: 54_365, steps: 642_514, length: 16, broken: true},
		"quorum-read-write":     {worlds: 20_449, steps: 255_925},
		"stale-read":            {worlds: 41, steps: 142, length: 6, broken: true},
		"concurrent-siblings":   {worlds: 350, steps: 3_258},
		"read-repair":           {worlds: 1_816, steps: 21_136},

		"write-back":               {worlds: 70_308, steps: 1_258_588},
		"overlap-is-no-order":      {worlds: 3_548, steps: 24_216, length: 12, broken: true},
		"write-all-read-one":       {worlds: 787, steps: 3_448, length: 8, broken: true},
		"error-is-not-failure":     {worlds: 5_767, steps: 20_272, length: 8, broken: true},
		"writes-that-miss":         {worlds: 1_075, steps: 8_144, length: 10, broken: true},
		"client-forgets-its-count": {worlds: 5_440, steps: 32_929, length: 11, broken: true},
		"naive-quorum":             {worlds: 62_849, steps: 300_267, length: 12, broken: true},
		"naive-quorum-half":        {worlds: 30, steps: 51, length: 3, broken: true},
		"naive-quorum-crossed":     {worlds: 370, steps: 1_274, length: 8, broken: true},
		"naive-quorum-right":       {worlds: 5_092, steps: 51_801},
		"virtual-nodes":            {worlds: 3_294, steps: 39_003},
		"one-key-whole-life":       {worlds: 8_741, steps: 115_398},
		"deleted-comes-back":       {worlds: 712, steps: 4_087, length: 10, broken: true},
		"ring-change":              {worlds: 24_194, steps: 147_381, length: 11, broken: true},
		"ack-before-disk":          {worlds: 73, steps: 181, length: 5, broken: true},

		"ring-tour":          {worlds: 172, steps: 1_383},
		"sloppy-quorum":      {worlds: 236, steps: 1_515, length: 10, broken: true},
		"pw-too-late":        {worlds: 15_348, steps: 183_020},
		"notfound-races":     {worlds: 17_598, steps: 135_726, length: 13, broken: true},
		"get-decisions":      {worlds: 9_256, steps: 176_026},
		"sibling-explosion":  {worlds: 98, steps: 280, length: 7, broken: true},
		"sibling-dropped":    {worlds: 240, steps: 1_568, length: 10, broken: true},
		"hash-trees":         {worlds: 95, steps: 628},
		"reaped-by-all":      {worlds: 2_280, steps: 28_132},
		"tail-violation":     {worlds: 25, steps: 50, length: 4, broken: true},
		"one-after-quorum":   {worlds: 227, steps: 1_490, length: 10, broken: true},
		"monotonic-reads":    {worlds: 54_555, steps: 1_103_694},
		"clock-skew":         {worlds: 7_542, steps: 88_934, length: 19, broken: true},
		"hints":              {worlds: 19_769, steps: 298_434},
		"hint-is-no-replica": {worlds: 32, steps: 119, length: 8, broken: true},
		"reaped-too-early":   {worlds: 154_354, steps: 1_750_923, length: 17, broken: true},
		"two-centres":        {worlds: 1_486, steps: 10_893, length: 10, broken: true},

		"coordinator-dies":      {worlds: 114_556, steps: 4_530_624},
		"serial-reads-disagree": {worlds: 3_586, steps: 61_472, length: 26, broken: true},
		"delete-without-if":     {worlds: 176_046, steps: 4_975_179, length: 41, broken: true},
		"reads-in-one-trip":     {worlds: 5_908, steps: 153_682},
		"empty-at-one":          {worlds: 217_212, steps: 1_857_796, length: 16, broken: true, rpc: true},

		"log-basic":              {worlds: 6_327, steps: 107_119},
		"gap-and-no-op":          {worlds: 5_493, steps: 86_057},
		"leader-change":          {worlds: 6_327, steps: 107_119},
		"commit-index-unchecked": {worlds: 972, steps: 5_882, length: 10, broken: true},
		"executing-past-a-gap":   {worlds: 364, steps: 1_624, length: 9, broken: true},
		"exactly-once":           {worlds: 1_013, steps: 4_540, length: 10, broken: true},
		"reconfiguration":        {worlds: 19_407, steps: 420_595},
		"old-voters-gone":        {worlds: 36_222, steps: 782_608},
		"snapshot":               {worlds: 54_771, steps: 831_920},
		"cut-off-in-silence":     {worlds: 1_040, steps: 4_125, length: 7, broken: true},
		"silent-leader":          {worlds: 6_327, steps: 107_119},
		"slot-used-twice":        {worlds: 2_030, steps: 12_218, length: 10, broken: true},
		"config-at-once":         {worlds: 7_109, steps: 54_133, length: 14, broken: true},
		"lock-with-tokens":       {worlds: 70_002, steps: 1_144_416, rpc: true},
		"lease-reads":            {worlds: 4_169, steps: 53_823},
		"stale-leader-read":      {worlds: 23_688, steps: 201_499, length: 14, broken: true},
		"fifo-broadcast":         {worlds: 980, steps: 2_766},
		"seen-tail":              {worlds: 25_972, steps: 92_858},
		"unseen-tail":            {worlds: 464_752, steps: 2_259_729},
		"unseen-tail-kept":       {worlds: 371_695, steps: 1_799_118, length: 18, broken: true},
		"zookeeper-empty-disk":   {worlds: 5_507, steps: 16_065},
		"sync-is-no-quorum":      {worlds: 3_063, steps: 7_135, length: 10, broken: true},
		"lock-in-line":           {worlds: 24_856, steps: 86_688},
		"lock-herd":              {worlds: 8_439, steps: 17_557, length: 19, broken: true},
		"lock-orphan":            {worlds: 227, steps: 452, length: 10, broken: true},
		"lock-paused-holder":     {worlds: 660_160, steps: 2_470_994},
		"order-lost":             {worlds: 935, steps: 2_664, length: 7, broken: true},
		"raft-basic":             {worlds: 18_058, steps: 241_644, rpc: true},
		"etcd-leader-loss":       {worlds: 509_881, steps: 10_546_720, rpc: true},
		"etcd-empty-disk":        {worlds: 65_705, steps: 1_048_358, rpc: true},
		"etcd-old-leader-reads":  {worlds: 27_365, steps: 141_637, length: 9, broken: true, rpc: true},
		"etcd-paused-leader":     {worlds: 57_342, steps: 894_742, rpc: true},
		"etcd-lock":              {worlds: 18_058, steps: 241_644, rpc: true},
		"etcd-wait-is-over":      {worlds: 3_114, steps: 19_832, length: 11, broken: true},
		"etcd-stuck-leader":      {worlds: 76_662, steps: 410_031, length: 9, broken: true, rpc: true},
		"etcd-lock-is-a-lease":   {worlds: 2_382, steps: 15_174, length: 11, broken: true},
		"rmq-confirms":           {worlds: 509_707, steps: 10_446_268, rpc: true},
		"rmq-redelivery":         {worlds: 18_290, steps: 90_621, length: 10, found: true, rpc: true},
		"rmq-automatic-ack":      {worlds: 49, steps: 107, length: 4, broken: true},
		"rmq-lock":               {worlds: 1_778, steps: 12_237, length: 10, broken: true, rpc: true},
		"rmq-delivery-limit":     {worlds: 453, steps: 3_715, length: 16, broken: true},
		"etcd-four-members":      {worlds: 143, steps: 427, length: 5, broken: true, rpc: true},
		"raft-hand-over":         {worlds: 39_775, steps: 454_388, length: 17, broken: true, rpc: true},
		"raft-lease-restart":     {worlds: 476_924, steps: 5_192_245, length: 16, broken: true, rpc: true},
		"raft-two-changes":       {worlds: 63_578, steps: 430_884, length: 11, broken: true, rpc: true},
		"raft-old-entry":         {worlds: 1_127, steps: 14_328, rpc: true},
		"paxos-old-entry":        {worlds: 390, steps: 3_093, rpc: true},
		"raft-figure-8":          {worlds: 4_450, steps: 20_283, length: 6, broken: true, rpc: true},
		"one-ballot-number":      {worlds: 32_855, steps: 376_536, length: 15, broken: true, rpc: true},
		"raft-early-transfer":    {worlds: 13, steps: 17, length: 3, found: true, rpc: true},
		"raft-late-snapshot":     {worlds: 206_791, steps: 1_197_482, length: 11, broken: true, rpc: true},
		"raft-learner":           {worlds: 1_538, steps: 19_566, rpc: true},
		"raft-old-tail":          {worlds: 25, steps: 51, length: 4, broken: true, rpc: true},
		"raft-pre-vote-deadlock": {worlds: 51, steps: 114, length: 3, found: true, rpc: true},
		"raft-removal-deadlock":  {worlds: 235, steps: 378, length: 4, found: true, rpc: true},
		"raft-removed-leader":    {worlds: 190, steps: 429, length: 4, found: true, rpc: true},
		"raft-snapshot":          {worlds: 3_749, steps: 41_904, rpc: true},
		"raft-term-lost":         {worlds: 6_497, steps: 18_675, length: 6, broken: true, rpc: true},
		"raft-unaware-voter":     {worlds: 179, steps: 431, length: 4, found: true, rpc: true},
		"raft-vote-in-lease":     {worlds: 130_711, steps: 1_403_057, length: 15, broken: true, rpc: true},
		"raft-snapshot-conflict": {worlds: 16, steps: 31, length: 3, found: true},
		"raft-stale-config":      {worlds: 14_218, steps: 79_367, length: 8, broken: true, rpc: true},
		"raft-learner-leads":     {worlds: 1_095, steps: 8_505, length: 12, found: true},
		"raft-hopeless-pre-vote": {worlds: 3_206, steps: 14_841, length: 8, found: true},
		"raft-witness":           {worlds: 45_766, steps: 699_049, rpc: true},
		"three-four-five":        {worlds: 77_290, steps: 305_435},
		"longest-log-wins":       {worlds: 504, steps: 1_235, length: 17, broken: true},
		"fenced-writer":          {worlds: 77_290, steps: 305_435},
		"old-namenode-reads":     {worlds: 13_493, steps: 41_168, length: 35, broken: true},
		"same-epoch-race":        {worlds: 349_244, steps: 1_398_292},

		"in-sync-all":           {worlds: 44_982, steps: 1_005_183},
		"alone-in-sync":         {worlds: 170_115, steps: 1_072_892, length: 9, broken: true},
		"cut-to-high-watermark": {worlds: 5_930, steps: 48_845, length: 12, broken: true},
		"cut-at-epoch-end":      {worlds: 14_402, steps: 209_867},
		"unclean-election":      {worlds: 5_572, steps: 23_885, length: 7, broken: true},
		"last-in-sync":          {worlds: 26_830, steps: 214_553, length: 14, broken: true},
		"eligible-leader":       {worlds: 1_332_096, steps: 30_648_095},
		"not-enough-in-sync":    {worlds: 170_510, steps: 3_728_319},
		"rather-nobody":         {worlds: 372_323, steps: 6_944_487},
		"isr-one-slow":          {worlds: 44_982, steps: 1_005_183},
		"fenced-leader":         {worlds: 44_982, steps: 1_005_183},
		"majority-one-slow":     {worlds: 18_058, steps: 241_644, rpc: true},

		"gfs-stale-replica":        {worlds: 177_028, steps: 1_734_770},
		"gfs-paused-primary":       {worlds: 77_401, steps: 889_750},
		"gfs-master-does-not-wait": {worlds: 3_582, steps: 19_118, length: 8, broken: true},
		"gfs-slow-clock":           {worlds: 43_088, steps: 330_287, length: 10, broken: true},
		"gfs-record-append":        {worlds: 102, steps: 391, length: 6, broken: true},
		"hdfs-pipeline-recovery":   {worlds: 56_915, steps: 884_704},
		"hdfs-same-stamp":          {worlds: 40_198, steps: 179_161, length: 7, broken: true},

		"rmq-mirrors-ignore":         {worlds: 5_368, steps: 26_235, length: 6, broken: true},
		"rmq-mirrors-autoheal":       {worlds: 6_044, steps: 28_549, length: 6, broken: true},
		"rmq-mirrors-pause-minority": {worlds: 146_076, steps: 2_837_060},
		"rmq-unsynchronised-mirror":  {worlds: 251, steps: 612, length: 4, broken: true},
		"rmq-when-synced":            {worlds: 24_042, steps: 327_933},
		"old-leader-reads":           {worlds: 1_435, steps: 7_761, length: 8, broken: true},
		"paused-leader":              {worlds: 14_256, steps: 134_316},
	}
	var unknown, pinned []presets.Preset
	for _, p := range allPresets() {
		if c, known := want[p.Name]; !known {
			unknown = append(unknown, p)
		} else if !exploretest.Long(c.worlds) {
			pinned = append(pinned, p)
		}
	}
	for _, p := range append(unknown, testenv.Sample(t, pinned, 30)...) {
		w := searchStart(t, p)
		reduce := explore.Reductions{Advisory: true, Sinks: true, Symmetry: true, RPC: want[p.Name].rpc}
		r := exploretest.Search(t, w, explore.Options{Reduce: reduce, MaxStates: 1_500_000})
		c, known := want[p.Name]
		got := c
		got.worlds, got.steps, got.length, got.broken, got.found = r.States, r.Steps, r.Length, r.Broken != nil, r.Found
		if !known || got != c {
			t.Errorf("%q: got %+v, want %+v", p.Name, got, c)
		}
		if !r.Exhausted && r.Broken == nil && !r.Found || len(r.Never) > 0 && r.Exhausted {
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

// What a scenario's text says about switching a rule off or on must match the search under its
// fault model. A length of 0 means that the search ends without a violation.
func TestRuleTogglesMatchScenarioText(t *testing.T) {
	for _, c := range testenv.Sample(t, []struct {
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
	}, 3) {
		p, ok := presets.Find(c.preset)
		if !ok {
			t.Fatalf("there is no %s", c.preset)
		}
		p.Script.Head.Config.Off = c.off
		r := exploretest.Search(t, searchStart(t, p), explore.Options{Property: c.property})
		if r.Length != c.length || (r.Broken != nil) != (c.length > 0) || c.length == 0 && !r.Exhausted {
			t.Errorf("%s, off %v: %s broken %v in %d, exhausted %v, %d worlds", c.preset, c.off, c.property, r.Broken != nil, r.Length, r.Exhausted, r.States)
		}
	}
}
