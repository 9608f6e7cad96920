package runscreen

import tea "charm.land/bubbletea/v2"

// TryChallenge starts the protocol's challenge with the given index. Call it right after opening a cluster, before
// the first frame is drawn.
func (s *Screen) TryChallenge(index int) tea.Cmd {
	cmd := s.challenges.startChallenge(&s.challenges.listChallenges()[index])

	// Suppress the notice "A new cluster has replaced yours", because the user never saw the first cluster.
	s.challenges.hasReplaced = false
	return cmd
}
