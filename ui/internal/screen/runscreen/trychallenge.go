package runscreen

import tea "charm.land/bubbletea/v2"

// TryChallenge starts a thing to try, by its index in the playbook of the cluster that has just been opened.
func (s *Screen) TryChallenge(index int) tea.Cmd {
	cmd := s.challenges.startChallenge(&s.challenges.listChallenges()[index])
	s.challenges.hasReplaced = false // the user never saw the first cluster
	return cmd
}
