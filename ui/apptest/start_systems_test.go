package apptest

import "testing"

func TestMoreStartsARealSystem(t *testing.T) {
	p := startScreen(t, 80, 24, Options{NoRecord: true}).press("left", "enter").expect("GFS", "wrong on purpose: no acks")
	p.press("down", "down", "enter").expect("Kafka", "controller").expectNot("rule off", "Kafka · Kafka").press("S").expect("A default that this run keeps")
}

func TestRunThatDepartsFromTheDefaultsSaysSo(t *testing.T) {
	withCluster(t, "etcd pre-vote=false", Options{}, func(p *program) {
		p.press("S").expect("This run departs from a default, with pre-vote: false.")
	})
}

func TestLatencyThatFailsRequestsIsWarnedOf(t *testing.T) {
	withCluster(t, "zab", Options{}, func(p *program) {
		p.expectNot("can exceed").press("~").expectStatus("a slow request can exceed the timeout")
	})
}
