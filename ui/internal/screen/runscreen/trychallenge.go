package runscreen

import tea "charm.land/bubbletea/v2"

// TryChallenge starts the challenge with that index in the playbook of a cluster that has just been opened.
func (s *Screen) TryChallenge(index int) tea.Cmd {
	cmd := s.challenges.startChallenge(&s.challenges.listChallenges()[index])

	// The challenge may have replaced the cluster with its own. That is no news to a user who never saw the first.
	s.challenges.hasReplaced = false
	return cmd
}
