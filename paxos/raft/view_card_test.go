package raft

import "testing"

func TestShortLabelTellsAPreVoteFromAVote(t *testing.T) {
	for _, granted := range []bool{true, false} {
		vote, preVote := requestVoteReply{granted: granted}.Chip(), requestVoteReply{granted: granted, preVote: true}.Chip()
		if vote.Short == preVote.Short {
			t.Errorf("%q and %q are both shortened to %q, want different labels", vote.Name, preVote.Name, vote.Short)
		}
	}
}
