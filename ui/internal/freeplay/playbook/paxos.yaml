switches:
  - {name: Nacks, param: nacks, on: "true", off: "false", help: "An acceptor tells a proposer that it has refused, and which ballot it has promised."}
# An Accept waits until the rival is in Phase 2 of a higher ballot, so it is refused. Of two ballots,
# the longer text is the higher one, or else the later in the alphabet.
slow:
  name: slow Accepts
  help: "The network delays each Accept until the rival has preempted it: P1 and P2 duel until one of them is down or cut off."
  delay: &slowAccepts
    - >-
      deliver P1>* accept while chosen() == "" && up("P2") && !cut("P2", "A1") && !(field("P2", "accepting") != "-" &&
      (len(field("P2", "tried")) > len(field("P1", "tried")) ||
      len(field("P2", "tried")) == len(field("P1", "tried")) && field("P2", "tried") > field("P1", "tried")))
    - >-
      deliver P2>* accept while chosen() == "" && up("P1") && !cut("P1", "A1") && !(field("P1", "accepting") != "-" &&
      (len(field("P1", "tried")) > len(field("P2", "tried")) ||
      len(field("P1", "tried")) == len(field("P2", "tried")) && field("P1", "tried") > field("P2", "tried")))
    - fire P1 retry while inflight("P1", "A1", "accept")
    - fire P2 retry while inflight("P2", "A1", "accept")
opening: {param: opening, value: round, when: 'hosts == "false" && contact == "all"'}
sequel: {title: Choose a second value (Multi-Paxos), protocol: multi-paxos}
rules: [prepare-first, adopt-highest-vote, check-promise, persist-promise, persist-vote]
consequences:
  - when: quorum1 == "majority" && quorum2 == "majority"
    say: "A quorum is {majority(acceptors)} of {acceptors} acceptors, so {acceptors - majority(acceptors)} may fail."

challenges:
  - title: Two proposers duel until you stop one
    lecture-title: Two proposers duel
    guided: true
    goal: chosen() != "" && len(facts("free")) >= 3
    recap: 'A value is chosen at last. A duel is a livelock: Paxos stays safe, but it decides only when one proposer is left alone.'
    predict:
      question: P1's Accepts are about to arrive, later than P2's Prepare. What will the acceptors do?
      answers: |
        - Accept pear
        : later field("A1", "voted") == "1.P1 pear" || field("A2", "voted") == "1.P1 pear" || field("A3", "voted") == "1.P1 pear"
        + Refuse pear
        : later !inflight("P1", "A1", "accept") && !inflight("P1", "A2", "accept") && !inflight("P1", "A3", "accept") && field("A1", "voted") == "-" && field("A2", "voted") == "-" && field("A3", "voted") == "-"
      decided: len(facts("free")) >= 2 && !(inflight("P1", "A1", "accept") && inflight("P1", "A2", "accept") && inflight("P1", "A3", "accept"))
    lost:
      - when: chosen() != ""
        because: "{chosen()} was chosen before the duel began. {reset} starts over."
    rule: An acceptor refuses an Accept once it has promised a higher ballot.
    hints:
      - when: crashed("P1") || crashed("P2")
        look: Nobody preempts the remaining proposer now. Watch its ballot finish.
      - when: outcome("P1.1") == ""
        look: This network is slow to deliver every Accept.
        do: Let P1 propose first.
        move: call P1 propose pear
      - when: outcome("P2.1") == ""
        look: P1's Accepts will be slow.
        do: Let P2 compete.
        move: call P2 propose fig
      - when: len(facts("free")) < 3
        look: "Watch: each Prepare arrives before the rival's Accept."
      - when: "true"
        look: '{len(facts("free"))} ballots got their promises, and nothing is chosen. This could go on forever.'
        do: Stop one of the proposers.
        move: crash P2
    delay: *slowAccepts

  - title: A late proposal for another value
    guided: true
    setup: &chosenWithoutA3 |
      call P1 propose pear
      drop P1>A3 prepare
      until flight("accept") > 0
      drop P1>A3 accept
      until flight() == 0
    essential: true
    goal: len(facts("chosen")) > 1 && values("chosen") == ["pear"]
    recap: "P2 had to propose pear. Paxos is safe because quorums overlap, a promise blocks lower ballots, and a proposer adopts the value from the highest reported ballot."
    predict:
      question: P2 wants fig, and two promises are on their way to it. Which value will P2 propose?
      answers: |
        - fig
        : later field("P2", "accepting") == "fig"
        + pear
        : later field("P2", "accepting") == "pear"
      hinted: inflight("A3", "P2", "promise") && !inflight("A2", "P2", "promise")
      decided: field("P2", "accepting") != "-"
    contrast:
      with: -adopt-highest-vote
      before: with adoption
      after: without adoption
      when: len(values("chosen")) > 1
      recap: The steps are the same. Without adoption, P2 ignores the reported vote and proposes its own value, so two values are chosen.
    rule: A proposer must propose the value of the highest vote that the promises report.
    hints:
      - when: outcome("P2.1") != ""
        look: Watch the promises, and the votes that they report.
      - when: up("A1") && up("A2")
        look: Here A1 and A2 have chosen pear, and A3 has heard nothing.
        do: Crash one of the two voters.
        move: crash A1
      - when: "true"
        look: One acceptor that voted for pear is still up.
        do: Let P2 propose another value.
        move: call P2 propose fig

  - title: Can you change the chosen value?
    offer: chosen() != "" && flight() == 0 && !armed("P1", "retry") && !armed("P2", "retry")
    setup: |
      call P1 propose pear
      until flight() == 0
    task: "{chosen()} is chosen. Can you change that?"
    goal: len(values("chosen")) > 1
    recap: Two values are chosen. That takes a fault outside the model, such as a lost disk.
    lost:
      - when: len(facts("chosen")) > {len(facts("chosen"))}
        because: "every quorum of promises includes a voter for {chosen()}, so every later ballot must propose {chosen()} too."
    rule: A proposer must propose the value of the highest vote that the promises report.
    hints:
      - when: field("P2", "preparing") != "-" || field("P2", "accepting") != "-"
        look: Watch which value P2 sends in its Accept.
      - when: up("A1") && up("A2") && up("A3")
        look: The acceptors remember their votes. What if one of them is gone?
        move: crash A1
      - when: "true"
        look: Let a proposer ask for another value.
        move: call P2 propose apple

  - title: Can you keep a lone proposer from deciding?
    task: P1 has no rival. Can you make it give up a ballot with nothing chosen?
    goal: chosen() == "" && field("P1", "tried") == "2.P1"
    recap: "P1 heard from no quorum in time, so it can only retry. Paxos would rather wait than risk choosing two values."
    lost:
      - when: chosen() != ""
        because: "{chosen()} is chosen, and that is final. {reset} starts over."
    rule: A ballot needs replies from a majority of the acceptors, twice.
    hints:
      - when: outcome("P1.1") != ""
        look: Count P1's promises, and wait for its timer.
      - when: up("A1")
        look: How many of the three acceptors does P1 need?
        move: crash A1
      - when: up("A2") && up("A3")
        look: Two acceptors are still a majority.
        move: crash A2
      - when: "true"
        look: Now let P1 try.
        move: call P1 propose pear

  - title: Can you choose two values if votes are not on disk?
    with: -persist-vote
    setup: *chosenWithoutA3
    task: pear is chosen, but these acceptors keep votes in memory only. Can you get a second value chosen?
    goal: len(values("chosen")) > 1
    recap: "Two values are chosen. The acceptor in both quorums forgot its vote, which is why votes must be on disk."
    lost:
      - when: len(facts("chosen")) > 1
        because: "a promise reported pear, and the new ballot has spread it again. {reset} starts over."
    rule: A proposer may propose its own value if no promise reports a vote.
    hints:
      - when: outcome("P2.1") != ""
        look: Watch what the promises report.
      - when: up("A1") && field("A1", "voted") != "-"
        look: A1 and A2 have voted for pear. What does a crash do to a vote?
        move: crash A1
      - when: crashed("A1")
        look: P2 will need two acceptors that report no vote.
        move: restart A1
      - when: up("A2") && field("A2", "voted") != "-"
        look: A2 could still report pear.
        move: crash A2
      - when: "true"
        look: No running acceptor remembers pear.
        move: call P2 propose fig

  - title: An acceptor forgets its promise
    lecture-title: A promise and a crash
    guided: true
    with: -persist-promise
    setup: |
      call P1 propose pear
      drop P1>A3 prepare
      until flight("accept") > 0
      drop P1>A3 accept
      deliver P1>A1 accept
      deliver all accepted
    goal: len(values("chosen")) > 1
    recap: Two values are chosen, because A2 forgot its promise. An acceptor must write its promise to disk before it replies.
    predict:
      question: A2 is back, and its disk is empty. P1's old Accept for pear is about to arrive. What will A2 do?
      answers: |
        - Refuse pear
        : next field("A2", "voted") == "-"
        + Accept pear
        : next field("A2", "voted") == "1.P1 pear"
        = P2 relies on a promise that A2 has forgotten.
      decided: field("A2", "voted") != "-"
    contrast:
      with: +persist-promise
      before: promise lost
      after: promise kept on disk
      when: values("chosen") == ["fig"]
      recap: The steps are the same. With its promise on disk, A2 refuses the old Accept for pear, so only fig is chosen.
    lost:
      - when: values("chosen") == ["fig"]
        because: "fig was chosen before the old Accept reached A2. {reset} starts over."
    rule: An acceptor refuses an Accept once it has promised a higher ballot.
    hints:
      - when: outcome("P2.1") == ""
        look: The rule persist-promise is off, so only votes go to disk. A1 has accepted pear, and the Accept to A2 is late.
        do: Let P2 compete.
        move: call P2 propose fig
      - when: len(facts("free")) < 2
        look: Watch A2 and A3 promise the higher ballot.
      - when: crashed("A2")
        look: A2's promise was only in memory.
        move: restart A2
      - when: field("A2", "voted") == "-" && field("A2", "promised") != "-"
        look: A2 and A3 have promised to refuse 1.P1, and P2 relies on that.
        move: crash A2
      - when: chosen() == ""
        look: Watch P1's old Accept reach A2.
      - when: inflight("P2", "A2", "accept")
        look: P2 still relies on the promise. Labels such as P1a are Lamport's names for the rules of Paxos.
        move: deliver P2>A2 accept
      - when: "true"
        look: pear is chosen, and fig needs one more vote.
    delay:
      - deliver P1>A2 accept while crashed("A2") || field("A2", "promised") != "-"
      - drop *>A2 accept # they outlast the crash
      - deliver P2>A1 prepare
      - deliver P2>* accept while inflight("P1", "A2", "accept")
      - fire * retry

  - title: "A race by hand: can fig overtake pear?"
    by-hand: true
    setup: |
      call P1 propose pear
      deliver all prepare
      deliver all promise
      call P2 propose fig
    task: Let A1 accept pear, and still get fig chosen.
    goal: chosen() == "fig" && field("A1", "voted") == "1.P1 pear"
    recap: "One vote chooses nothing. A2 and A3 reported no vote, so P2 was free, and their promises block P1's Accepts."
    lost:
      - when: chosen() == "pear" || field("P2", "accepting") == "pear"
        because: "pear got a second vote, or a promise told P2 of the first. {back} takes a step back."
      - when: field("A1", "voted") != "1.P1 pear" && field("A1", "promised") != "1.P1"
        because: "A1 has promised a higher ballot, and now refuses pear. {back} takes a step back."
    rule: A proposer may propose its own value if no promise reports a vote.
    hints:
      - when: field("A1", "voted") == "-"
        look: Start with P1's Accept to A1. {other turn} gives the numbers to the other proposer.
        move: deliver P1>A1 accept
      - when: inflight("P2", "A2", "prepare")
        look: &quorum P2 needs promises from the two acceptors that have not voted.
        move: deliver P2>A2 prepare
      - {when: 'inflight("P2", "A3", "prepare")', look: *quorum, move: deliver P2>A3 prepare}
      - {when: 'inflight("A2", "P2", "promise")', look: *quorum, move: deliver A2>P2 promise}
      - {when: 'inflight("A3", "P2", "promise")', look: *quorum, move: deliver A3>P2 promise}
      - when: inflight("P2", "A2", "accept")
        look: &votes Now fig needs the votes of A2 and A3.
        move: deliver P2>A2 accept
      - {when: "true", look: *votes, move: deliver P2>A3 accept}
