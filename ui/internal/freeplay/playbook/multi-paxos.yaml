switches:
  - {name: lease reads, param: reads, on: lease, off: log, help: The leader answers reads alone while its lease lasts.}
opening: {param: opening, value: log, when: 'hosts == "true"'}
rules: [adopt-highest-vote, check-promise, persist-vote, execute-in-order]
consequences:
  - when: "true"
    say: "A majority is {majority(servers)} of {servers}, so {servers - majority(servers)} may fail."

challenges:
  - title: One round trip per command
    lecture-title: A leader and two commands
    guided: true
    goal: outcome("c1.1") == "ok" && outcome("c2.1") == "ok" && len(facts("free")) >= 2
    recap: "S1 ran Phase 1 once, for all slots. After that, each command took one round trip: Accept and Accepted."
    predict:
      question: The second command is about to reach S1. Must S1 run Phase 1 again?
      answers: |
        - Yes, once for each slot
        : later field("S1", "tried") != "1.S1"
        + No, it sends Accept at once
        : next field("A1", "slot 2") == "1.S1 put lunch fig"
        = The promises for 1.S1 cover every slot, also those that are still empty.
      decided: len(facts("free")) >= 2
    lost:
      - when: field("S2", "tried") != "-" || field("S3", "tried") != "-" || crashed("S1")
        because: "S1 is no longer the only leader. {reset} starts over."
    rule: One promise covers every slot, so a leader needs only Phase 2 for a command.
    hints:
      - when: field("S1", "tried") == "-"
        look: There is no leader yet.
        do: Let S1 time out.
        move: fire S1 lead
      - when: field("S1", "role") != "leads"
        look: Watch Phase 1. S1 proposes no value yet.
      - when: outcome("c1.1") == ""
        look: S1 has promises for every slot.
        do: Send it a command.
        move: call c1 put lunch pear via S1
      - when: field("S1", "executed") != "up to 0" && outcome("c2.1") == ""
        look: One round trip has put the first command in slot 1.
        do: Send another.
        move: call c2 put lunch fig via S1
      - when: len(facts("free")) >= 2
        look: S1 has sent its Accepts at once, without a Prepare.
      - when: "true"
        look: Count the round trips between the servers.
    delay: &withoutTimeouts
      - fire * lead
      - fire * retry
      - fire S1 heartbeat

  - title: A leader change in the middle of a command
    guided: true
    with: &withoutResentRequests announce=false # a client that hears of the new leader sends its command again
    setup: |
      fire S1 lead
      until flight() == 0
      call c1 put lunch pear via S1
      deliver c1>S1 request
      drop S1>A3 accept
      deliver S1>A2 accept
      drop A2>S1 accepted
    goal: len(facts("bound")) > 0 && field("S3", "executed") == "up to 1"
    recap: "S3 had never seen pear, but S2's promise reported it. A new leader first runs Phase 1. In each slot, it proposes the reported value with the highest ballot, so a chosen command survives a leader change."
    predict:
      question: S3 has never seen pear, and S2's promise is about to arrive. What will S3 propose in slot 1?
      answers: |
        + pear
        : next field("A3", "slot 1") contains "pear"
        - A no-op
        : next field("A3", "slot 1") contains "no-op"
        = S2's promise reports its vote for pear, so pear might already be chosen.
      decided: len(facts("bound")) > 0
    rule: In each slot, a new leader must propose the value of the highest vote that the promises report.
    hints:
      - when: up("S1") && field("S3", "tried") == "-"
        look: S1 and S2 have accepted pear in slot 1. So pear is chosen, but no server knows that yet.
        move: crash S1
      - &electS3
        when: field("S3", "tried") == "-"
        look: The leader is down.
        do: Let S3 time out first.
        move: fire S3 lead
      - &watchPromise
        when: field("S3", "role") != "leads"
        look: Watch what S2's promise reports about slot 1.
      - when: field("A2", "slot 1") contains "1.S1"
        look: Below S3's log are the reports. The highest vote is S2's, for pear. Pear may be chosen, so S3 must propose it again.
      - when: "true"
        look: S3 finishes slot 1 with pear, in its own ballot.
    delay: *withoutTimeouts

  - title: A new leader finds a gap in the log
    guided: true
    with: *withoutResentRequests
    setup: |
      fire S1 lead
      until flight() == 0
      call c1 put lunch pear via S1
      deliver c1>S1 request
      drop all accept
      call c2 put dinner fig via S1
      deliver c2>S1 request
      deliver all accept
      until flight() == 0
    goal: chosen("1") == "no-op" && field("S3", "executed") == "up to 2"
    recap: "No promise reported a vote in slot 1, so nothing was chosen there. S3 filled the gap with a no-op, and only then could it execute fig in slot 2."
    predict:
      question: Neither S2 nor S3 has voted in slot 1, and fig is waiting in slot 2. What will S3 propose in slot 1?
      answers: |
        - pear
        : next field("A3", "slot 1") contains "pear"
        - fig
        : next field("A3", "slot 1") contains "fig"
        + A no-op
        : next field("A3", "slot 1") contains "no-op"
        = Nothing can have been chosen in slot 1, and S3 has never heard of pear.
      decided: field("S3", "role") == "leads"
    lost:
      - when: chosen("1") != "" && chosen("1") != "no-op"
        because: "a command is chosen in slot 1, so there is no gap. {reset} starts over."
    rule: A server executes the slots in order, so a leader fills each gap with a command that does nothing.
    hints:
      - when: up("S1") && field("S3", "tried") == "-"
        look: fig is chosen in slot 2, but only S1 has accepted pear in slot 1. No server can execute fig yet.
        move: crash S1
      - *electS3
      - *watchPromise
      - when: chosen("1") == ""
        look: Below S3's log are the reports. Neither has a vote in slot 1, so a no-op fills that gap.
      - when: "true"
        look: S1 still has its vote for pear, but pear can never be chosen in slot 1.
    delay: *withoutTimeouts

  - title: Who takes over?
    with: opening=log
    suits: opening == "log" && servers > 2 && candidates != 1
    offer: leader() != "" && len(facts("leads")) == 1 && chosen("2") != ""
    setup: |
      fire S1 lead
      until flight() == 0
      call c1 put lunch pear via S1
      until flight() == 0
    task: "Press {crash/restart} to crash the leader, {leader()}. Who takes over?"
    goal: len(facts("leads")) > {len(facts("leads"))}
    recap: A lead timer ran out, and that server ran Phase 1 with a higher ballot. The promises tell it which slots it has to finish.
    rule: Each heartbeat restarts a follower's lead timer. When that runs out, the follower tries to lead.
    hints:
      - when: leader() != ""
        look: The followers wait as long as they get heartbeats.
        move: crash {leader()}
      - when: "true"
        look: Watch the lead timers. A new leader needs promises from a majority.

  - title: A follower catches up
    guided: true
    setup: |
      fire S1 lead
      until flight() == 0
      call c1 put lunch pear via S1
      deliver c1>S1 request
      drop S1>A3 accept
      deliver S1>A2 accept
      deliver A2>S1 accepted
      deliver S1>S2 decide
      deliver S1>c1 reply
      drop S1>S3 decide
    goal: field("S3", "executed") == "up to 2"
    recap: S3 has caught up. It copied slot 1 from the leader, and then executed pear and fig in order. A chosen command never changes, so copying it needs no ballot.
    predict:
      question: S3 is about to hear that fig is chosen in slot 2. Will it execute that command?
      answers: |
        - Yes, at once
        : next field("S3", "executed") == "up to 2"
        + No, it waits for slot 1
        : next field("S3", "executed") == "up to 0"
        = Both commands set lunch. In the wrong order, S3 would end with pear, and the others with fig.
      decided: field("S3", "log") contains "fig"
    rule: A server executes the slots in order, and asks the leader for those that it lacks.
    hints:
      - when: outcome("c2.1") == ""
        look: pear is chosen in slot 1, but the Accept and the Decide for S3 were lost.
        do: Send another command.
        move: call c2 put lunch fig via S1
      - when: not (field("S3", "log") contains "fig")
        look: This time S3 gets its messages.
      - when: inflight("S3", "S1", "catch-up")
        look: The heartbeat has told S3 that slots 1 and 2 are chosen.
        move: deliver S3>S1 catch-up
      - when: inflight("S1", "S3", "heartbeat") || inflight("S1", "S3", "decide")
        look: Watch S3 fill its gap.
      - when: "true"
        look: S3 waits at the gap in its log.
        do: Let the leader send a heartbeat.
        move: fire S1 heartbeat
    delay:
      - fire * lead
      - fire * retry
      - fire S1 heartbeat
      - deliver S1>S3 decide while inflight("S1", "A3", "accept")
