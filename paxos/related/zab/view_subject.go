package zab

import (
	"cmp"
	"path"
	"slices"

	"synod/engine"
	"synod/engine/declare/subject"
	"synod/paxos/internal/command"
)

// chooseVocabulary implements [declare.Display.Vocabulary].
func chooseVocabulary(labels string) subject.Vocabulary {
	words := subject.Vocabulary{Index: "zxid", Term: "epoch", IndexHasTerm: true}
	if labels == "zookeeper" {
		words.System = "ZooKeeper"
		words.Messages = map[string]string{"vote": "vote", "event": "NodeDeleted", "synced": "SYNC reply", "client-exists": "exists+watch"}
	}
	return words
}

// numberEntry implements [declare.Role.EntryNumber].
func numberEntry(n engine.Node, index int) string {
	p := n.(peer)
	if index < 1 || index > len(p.history) {
		return ""
	}
	return p.history[index-1].zxid.String()
}

// describeSubject implements [declare.Display.Subject]. It returns the locks, or else the value of the single znode, which are
// drawn above the logs.
func (c *cluster) describeSubject(w *engine.World) subject.Subject {
	shown := c.mostCurrentPeer(w)
	service := subject.Service{Title: "The znode", Lines: []subject.Line{{Label: "data"}}}
	switch {
	case c.hasTree:
		service = c.lockService(w, shown.currentTree())
	case shown.committed > 0:
		last := shown.history[shown.committed-1]
		service.Lines[0].Add(last.value, "set by zxid "+last.zxid.String())
	}

	service.Node = string(shown.id)
	return subject.Subject{Service: &service}
}

// mostCurrentPeer returns the peer whose data is shown: the running leader of the highest epoch, or else the
// running peer that has delivered the most. If all are down, the result has no ID and no history.
func (c *cluster) mostCurrentPeer(w *engine.World) peer {
	ledEpoch := func(p peer) int {
		if isEstablishedLeader(p) {
			return p.epoch
		}
		return 0
	}

	best := peer{cluster: c}
	for _, id := range c.peers {
		p := w.Node(id).(peer)
		isBetter := best.id == "" || cmp.Or(cmp.Compare(ledEpoch(p), ledEpoch(best)), cmp.Compare(p.committed, best.committed)) > 0
		if w.Up(id) && isBetter {
			best = p
		}
	}
	return best
}

// lockService lists the holder of each lock in a tree, and the waiters.
func (c *cluster) lockService(w *engine.World, t dataTree) subject.Service {
	title := "The lock"
	hasSeveral := len(t.lastSeq) > 1 // lastSeq has one element for each lock ever used
	switch {
	case hasSeveral:
		title = "The locks"
	case len(t.lastSeq) == 1:
		title += " " + t.lastSeq[0].lock
	}

	holders := subject.Line{Label: "held by"}
	waiters := subject.Line{Label: "waiting"}
	stakes := map[string]string{}
	for i, n := range t.nodes {
		name, client := n.shortName(), sessionOwner(n.session)
		if hasSeveral {
			name = n.lock + "/" + name
		}

		// The znodes are sorted by lock and sequence number, and the lowest of each lock holds it.
		isLowest := i == 0 || t.nodes[i-1].lock != n.lock
		if isLowest {
			holders.Add(client, "("+name+")")
			stakes[client] += "Unless " + client + " has released the lock, the next in line must wait until " +
				client + "'s session expires. "
		} else {
			waiters.Add(client, "("+name+")"+c.describeWatch(w, n))
			stakes[client] += client + " keeps its place in line for the lock until its session expires. "
		}
	}

	// A client may not have noticed yet that its session has expired.
	var mistaken []engine.NodeID
	for _, id := range c.clients {
		holder := w.Node(id).(lockClient)
		if holder.locked && t.hasExpired(holder.ownZnode, id) {
			holders.Add(string(id), "wrongly believes it is the holder")
			mistaken = append(mistaken, id)
		}
	}
	return subject.Service{Title: title, Lines: []subject.Line{holders, waiters}, Stakes: stakes, MistakenHolders: mistaken}
}

// hasExpired reports whether the ephemeral znode n is gone because its owner's session has ended. It is false
// for a lagging tree, whose sequence numbers have not reached n yet.
func (t dataTree) hasExpired(n znode, owner engine.NodeID) bool {
	wasCreated := slices.ContainsFunc(t.lastSeq, func(last znode) bool { return last.lock == n.lock && last.seq >= n.seq })
	return wasCreated && t.oldestSessionOf(string(owner)) == ""
}

// describeWatch returns a phrase such as " watches lock-1" for the client that waits with znode n. It returns ""
// unless the client's server has registered the watch.
func (c *cluster) describeWatch(w *engine.World, n znode) string {
	ownerID := engine.NodeID(sessionOwner(n.session))
	owner, isClient := w.Node(ownerID).(lockClient)
	if !isClient {
		return ""
	}

	isOwnersCurrentZnode := owner.ownZnode.path() == n.path()
	server := owner.via
	if !isOwnersCurrentZnode || !slices.Contains(c.peers, server) {
		return ""
	}

	for _, registered := range w.Node(server).(peer).watches {
		if registered.client == owner.id && registered.path == owner.watchedPath {
			return " watches " + shortZnodeName(registered.path)
		}
	}
	return ""
}

// shortName returns the znode's name without its client's prefix.
func (n znode) shortName() string { return "lock-" + itoa(n.seq) }

// shortZnodeName returns "lock-2" for /door/c1-lock-2. The path of a lock itself stays as it is.
func shortZnodeName(full string) string {
	if n := parseZnode("", path.Base(full)); n.seq > 0 {
		return n.shortName()
	}
	return full
}

// maxNamed bounds the transactions, on each side of the last delivered one, whose znodes a card names.
const maxNamed = 48

// createdNames maps the 1-based log index of each recent create to the name of its znode, such as "lock-2".
// The log does not store these names: a znode gets its sequence number when the create is applied.
func (p peer) createdNames() map[int]string {
	if !p.hasTree {
		return nil
	}

	tree := p.currentTree()
	names := p.deliveredNames(tree)

	// An undelivered create has no name yet, so apply it to a copy of the tree to see which it will get.
	for i := p.committed; i < min(len(p.history), p.committed+maxNamed); i++ {
		after, result := tree.apply(p.history[i])
		createsZnode := len(after.nodes) > len(tree.nodes)
		if createsZnode {
			names[i+1] = shortZnodeName(result)
		}
		tree = after
	}
	return names
}

// deliveredNames maps the 1-based log index of each recently delivered create to the name of its znode. If the
// last znode of a lock in tree is lock-3, the latest create made lock-3, the one before it lock-2, and so on.
// Counting backwards like this avoids replaying a long history.
func (p peer) deliveredNames(tree dataTree) map[int]string {
	lastSeq := map[string]int{}
	for _, last := range tree.lastSeq {
		lastSeq[last.lock] = last.seq
	}

	names := map[int]string{}
	for index := p.committed; index > max(0, p.committed-maxNamed); index-- {
		verb, session, lock := splitTreeCommand(p.history[index-1].value)

		// A create of an expired session has failed, and has used no number. A session that is live
		// now was live then, which saves searching the history.
		if verb == cmdCreate && (tree.isLive(session) || p.history[:index].hasLiveSession(session)) {
			names[index] = znode{seq: lastSeq[lock]}.shortName()
			lastSeq[lock]--
		}
	}
	return names
}

// hasLiveSession reports whether a session is live after the transactions of h.
func (h history) hasLiveSession(session string) bool {
	owner := sessionOwner(session)
	opening := command.Join(cmdOpen, owner)
	closing := command.Join(cmdClose, session)
	for _, t := range slices.Backward(h) {
		switch {
		case t.value == closing:
			return false
		case t.value == opening && session == owner+"-"+t.zxid.String(): // a session is named after the zxid that opens it
			return true
		}
	}
	return session == initialSessionID(engine.NodeID(owner)) // a client's first session is open from the start
}

// entryLabel returns a transaction with what it acts on, such as "rm lock-1" or "close c2".
func (c *cluster) entryLabel(t txn) string {
	if !c.hasTree {
		return t.value
	}

	verb, session, target := splitTreeCommand(t.value)
	if verb == cmdDelete {
		return "rm " + shortZnodeName(target)
	}
	return verb + " " + sessionOwner(session)
}

// splitTreeCommand returns the first three words of a command on the data tree. The target is the lock of
// a create or the path of a delete. An open has its client in place of a session.
func splitTreeCommand(value string) (verb, session, target string) {
	words := append(command.Split(value), "", "") // a word that the command lacks is ""
	return words[0], words[1], words[2]
}
