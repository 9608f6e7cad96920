package quorum

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/engine/vocabulary"
	"synod/quorum/ring"
)

// hashedPositions is the value of the parameter positions that fixes none.
const hashedPositions = "hashed"

// setPositions gives a ring the places that the configuration fixes: a key's first replica, as in k:B, and on a hash
// ring the place of a node or a key, as in dev1:25.
func setPositions(shape *ring.Shape, cfg engine.Config) error {
	shape.Fixed, shape.Before = map[string]int{}, map[string]engine.NodeID{}
	names := withLetterNames(engine.Config{Names: slices.Clone(cfg.Names)}).Names
	owners := shape.Nodes[:shape.First]
	if shape.Kind != ring.Hash {
		owners = owners[:min(len(owners), shape.Partitions)]
	}
	exampleNode := names[slices.IndexFunc(names, func(n vocabulary.Name) bool { return n.ID == string(owners[0]) })].Name

	for _, word := range cfg.Words("positions") {
		colon := strings.LastIndex(word, ":")
		name, place := word[:max(0, colon)], word[colon+1:]
		node := engine.NodeID(vocabulary.ID(names, place))
		percent, err := strconv.Atoi(place)
		switch {
		case word == hashedPositions:
		case name != "" && slices.Contains(owners, node):
			shape.Before[name] = node
		case name != "" && shape.Kind == ring.Hash && err == nil && percent >= 0 && percent <= 99:
			shape.Fixed[vocabulary.ID(cfg.Names, name)] = percent
		default:
			return &engine.ConfigError{Key: "params", Item: "positions",
				Err: fmt.Errorf("cannot place '%s'; expected a key and a node of the ring, "+
					"such as k:%s, or with ring: hash, a node or key and a number from 0 to 99, such as dev1:25", word, exampleNode)}
		}
	}
	return nil
}
