package apptest

import "testing"

// A1 and A2 choose pear. A3 accepts it too, and is the first to report it.
const equalReports = `call P1 propose pear
deliver all prepare
deliver all promise
deliver P1>A1 accept
deliver P1>A2 accept
deliver P1>A3 accept
call P2 propose fig
deliver P2>A3 prepare
deliver A3>P2 promise
deliver P2>A2 prepare
deliver A2>P2 promise`

func TestAdoptionCreditsTheAcceptorInBothQuorums(t *testing.T) {
	p := openPaxosSteps(t, 120, 35, equalReports, Options{At: "15"})
	p.expect("pear ← A2", "in both quorums", "┗━ accepted pear ━▶┏━ reports pear").expectWrapped("A2's promise reports")
}
