package main

import (
	"fmt"
	"go/parser"
	"go/token"
	"testing"
)

func TestTierFollowsHelpersAndVariables(t *testing.T) {
	const source = `package p
func TestQuick() { other() }
func TestIndirect() { sweep{}.run() }
func TestDirect() { os.Getenv("SYNOD_LONG") }
func TestProperty() { testenv.CheckProperty(other) }
func TestSizedProperty() { testenv.CheckProperty(func() { print(runs) }) }
//synod:release
func TestLongest() { testenv.Long() }
func (sweep) run() { print(runs) }
var runs = testenv.Pick(1, 100)
`
	file, err := parser.ParseFile(token.NewFileSet(), "", source, parser.ParseComments)
	if err != nil {
		t.Fatal(err)
	}
	if got, want := fmt.Sprint(sortTests(file.Decls)), "map[long:[TestIndirect TestDirect TestSizedProperty] release:[TestLongest]]"; got != want {
		t.Errorf("got the tiers %s, want %s", got, want)
	}
}
