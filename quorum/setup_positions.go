package quorum

import (
	"fmt"
	"strconv"
	"strings"

	"synod/engine"
)

// hashedPositions is the value of the parameter positions that fixes none.
const hashedPositions = "hashed"

// parsePositions returns the places on the ring that the configuration gives to nodes and keys.
func parsePositions(cfg engine.Config) (map[string]int, error) {
	fixed, isHashRing := map[string]int{}, cfg.Word("ring") == "hash"
	for _, word := range cfg.Words("positions") {
		if word == hashedPositions {
			continue
		}
		colon := strings.LastIndex(word, ":")
		percent, err := strconv.Atoi(word[colon+1:])
		if colon < 1 || err != nil || percent < 0 || percent > 99 || !isHashRing {
			return nil, &engine.ConfigError{Key: "params", Item: "positions",
				Err: fmt.Errorf("cannot place '%s'; expected ring: hash, and a node or key with a number from 0 to 99, such as dev1:25", word)}
		}
		fixed[engine.ID(cfg.Names, word[:colon])] = percent
	}
	return fixed, nil
}
