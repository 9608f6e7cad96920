package view_test

import (
	"testing"

	"synod/quorum"
	"synod/quorum/internal/view"
)

func TestCoordinatorRulesExistAndHaveDecisions(t *testing.T) {
	for _, id := range view.CoordinatorRules {
		if rule := quorum.Protocol().Rule(id); rule == nil || rule.Decision+rule.Refusal == "" {
			t.Errorf("%s is no rule with a decision or a refusal", id)
		}
	}
}
