package apptest

import "testing"

func TestCommandLineOpensAnItemOfTheStartScreenOnce(t *testing.T) {
	useTempDataFolder(t)
	for item, want := range map[string]string{"learn": "Core 1 of 8 · L1", "decide": "be the node", "browse": "first-steps", "present": "─ present"} {
		start(t, 80, 24, Options{First: true, Item: item, NoRecord: true}).expect(want)
	}
	start(t, 80, 24, Options{First: true, Item: "decide"}).press("esc").resize(100, 30).expectNot("be the node")
}
