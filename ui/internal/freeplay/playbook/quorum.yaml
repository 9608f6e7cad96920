switches:
  - {name: sloppy quorum, param: stand-in, on: fallback, off: none, raises: {nodes: n + 2}, help: "The next node on the ring stores a hint for a replica that is down, and hands it off later."}
  - {name: read repair, param: repair, on: after, off: none, help: "After a read, the coordinator updates the replicas that were behind."}
  - {name: last write wins, param: versions, on: lww, off: dotted, help: "Timestamps replace version vectors, so one of two concurrent writes is lost."}
majorities: {params: [r, w, dw], of: n * centres}
opening: {param: opening, value: conflict, when: 'ring == "dynamo" && versions in ["dotted", "lww"] && clients > 1 && n > 1'}
rules: [compare-versions, persist-before-ack]
reported: [WRITES-MEET]
consequences:
  - when: stand_in == "fallback" && nodes <= n
    say: "All {nodes} nodes are replicas, so none is left to store a hint. Add nodes."
    warn: true
  - when: r + w <= n
    say: "R + W = {r + w} ≤ N = {n}: a read can miss the latest write."
    warn: true
  - when: stand_in == "fallback"
    say: "R + W = {r + w} > N = {n}, but sloppy quorums need not overlap: a read can be stale."
    warn: true
  - when: "true"
    say: "R + W = {r + w} > N = {n}: read and write quorums always overlap. Replicas that may be down: {n - r} for a read, {n - w} for a write."

challenges:
  - title: Concurrent writes and version vectors
    guided: true
    setup: &bothHaveRead |
      call c1 put lunch pear via dev1
      until flight() == 0
      call c2 get lunch via dev2
      until flight() == 0
    goal: fact("siblings") != "" && flight() == 0 && field("c1", "told") startsWith "get"
    recap: "Neither write had seen the other, so neither version is newer. The replicas keep both as siblings, and a read returns both."
    predict:
      question: Neither write has seen the other, and they are about to meet at a replica. Which value will it keep?
      answers: |
        - Only soup
        : next !(field("dev3", "lunch") contains "rice")
        - Only rice
        : next !(field("dev3", "lunch") contains "soup")
        + Both
        : next field("dev3", "lunch") contains "rice" && field("dev3", "lunch") contains "soup"
      decided: fact("siblings") != ""
    contrast:
      with: versions=lww
      before: version vectors
      after: last write wins
      when: outcome("c1.2") == "ok" && outcome("c2.2") == "ok" && result("c1.3") in ["soup", "rice"]
      recap: The steps are the same. Last write wins keeps the highest timestamp t, so it discards a write that was acknowledged. Each coordinator stamps by its own clock, so even the write that was sent last can lose.
    rule: A replica keeps both versions if neither vector is above the other.
    hints:
      - when: fact("siblings") == "" && outcome("c1.2") == ""
        look: Both clients have seen pear.
        do: Let c1 overwrite it.
        move: call c1 put lunch soup via dev1
      - when: fact("siblings") == "" && field("c2", "waits") == "-"
        look: c1's request is still on its way.
        do: Let c2 overwrite pear too.
        move: call c2 put lunch rice via dev2
      - when: flight() > 0 && field("c1", "waits") != "-" && outcome("c1.2") != "ok" && field("dev1", "lunch") contains "rice"
        look: Two versions are concurrent if neither is newer. A replica keeps them side by side, and they are called siblings.
      - &compare
        when: flight() > 0
        look: Watch the replicas compare the version vectors.
      - when: "true"
        look: Both writes have succeeded.
        do: Read the key.
        move: call c1 get lunch via dev1
    delay: # the writes overlap in time too, so that last write wins has no reason to prefer either
      - deliver c1>dev1 client-put while outcome("c2.2") == ""
      - fire c1 timeout while up("dev1")

  - title: A client merges siblings
    guided: true
    setup: |
      call c1 put lunch soup via dev1
      call c2 put lunch rice via dev2
      until flight() == 0
    goal: flight() == 0 && field("dev1", "lunch") matches "^[^ ]+ [{]"
    recap: "The last put had seen both siblings, so its version is newer and replaces both. Only a client can merge."
    predict:
      question: c1's put carries the context of both siblings. How many values will its coordinator keep?
      answers: |
        + One: stew
        : next field("dev1", "lunch") matches "^stew[^ ]* [{]"
        - Three: rice, soup and stew
        : next field("dev1", "lunch") contains "rice"
      decided: field("dev1", "lunch") matches "^[^ ]+ [{]"
    rule: A put replaces the versions that its client has seen.
    hints:
      - *compare
      - when: field("c1", "told") startsWith "get"
        look: c1 has seen both siblings.
        do: Let it write one value in their place.
        move: call c1 put lunch stew via dev1
      - when: "true"
        look: Two concurrent writes have left siblings on every replica.
        do: Read them.
        move: call c1 get lunch via dev1

  - title: Read repair updates a replica that missed a write
    lecture-title: A replica has missed a write
    guided: true
    setup: &written |
      call c1 put lunch pear via dev1
      until flight() == 0
    goal: fact("repaired") != "" && flight() == 0 && field("dev1", "lunch") == field("dev3", "lunch")
    recap: "The coordinator saw an older version in dev3's reply, and sent it the newer one. Without a read, dev3 would have stayed behind."
    predict:
      question: The coordinator has seen dev3's old value. What will it do about it?
      answers: |
        - Nothing, until the next write
        : next !inflight("dev2", "dev3", "repairput")
        + Send soup to dev3
        : later field("dev3", "lunch") startsWith "soup"
        - Fail the read
        : later outcome("c2.1") in ["failed", "unknown"]
        = This is called read repair.
      decided: inflight("dev2", "dev3", "repairput")
    rule: After a read, the coordinator sends the newest version to the replicas that replied with less.
    hints:
      - &watch
        when: flight() > 0
        look: Watch which replicas take part, and what each of them holds.
      - &crash
        when: up("dev3") && field("dev1", "lunch") == field("dev3", "lunch")
        look: All three replicas hold pear.
        do: Let dev3 miss the next write.
        move: crash dev3
      - &write
        when: field("dev1", "lunch") == field("dev3", "lunch")
        do: Write a new value while dev3 is down.
        move: call c1 put lunch soup via dev1
      - &restart
        when: crashed("dev3")
        look: The write has succeeded without dev3.
        do: Restart dev3.
        move: restart dev3
      - when: "true"
        look: dev3 still holds the old value, and does not know that it missed a write.
        do: Read the key.
        move: call c2 get lunch via dev2

  - title: Stale read with R = W = 1
    lecture-title: With R = W = 1, a read after a missed write
    guided: true
    suits: ring == "dynamo" && r + w <= n
    offer: outcome("c1.2") == "ok"
    with: r=1 w=1
    setup: *written
    task: R + W ≤ N, so a read can be stale. Can you make that happen?
    goal: broken("NO-STALE-AFTER-ACK")
    recap: "The read missed a finished write: it is a stale read. R + W = 2 ≤ N = 3, so the read and write quorums need not overlap. With R = W = 2, they do."
    predict:
      question: c2 reads through dev3, and R = 1. Which value will the read return?
      answers: |
        + pear
        : later result("c2.1") == "pear"
        - soup
        : later result("c2.1") == "soup"
        - Both
        : later result("c2.1") contains "pear" && result("c2.1") contains "soup"
      decided: inflight("dev3", "c2")
    rule: A read returns once R replicas have replied, and the coordinator's own reply comes first.
    hints: &staleRead
      - *watch
      - when: up("dev3") && field("dev1", "lunch") == field("dev3", "lunch")
        look: Here all N = 3 replicas hold pear. Writes wait for W of them, and reads for R.
        do: Let dev3 miss the next write.
        move: crash dev3
      - *write
      - *restart
      - when: "true"
        look: dev3 still holds the old value.
        do: Read through dev3.
        move: call c2 get lunch via dev3

  - title: A read after a missed write, with R = W = 2
    guided: true
    essential: true
    setup: *written
    goal: field("c2", "told") matches "^get.*soup"
    recap: "The read returned the latest write. R + W = 4 > N = 3, so the read and write quorums overlap: any two replies include one with soup."
    predict:
      question: c2 reads through dev3, which still holds pear, and R = 2. Which value will the read return?
      answers: |
        - pear
        : later result("c2.1") == "pear"
        + soup
        : later result("c2.1") == "soup"
        - Both
        : later result("c2.1") contains "pear" && result("c2.1") contains "soup"
      decided: inflight("dev3", "c2")
    contrast:
      with: r=1 w=1
      before: R + W > N
      after: R + W ≤ N
      when: broken("NO-STALE-AFTER-ACK")
      recap: The steps are the same. With R = W = 1, the read waits only for dev3, which missed the write. The quorums do not overlap, and the read is stale.
    rule: A read returns once R replicas have replied.
    hints: *staleRead

  - title: Hinted handoff for a crashed node
    guided: true
    with: nodes=5 stand-in=fallback
    goal: fact("handed") != "" && flight() == 0
    recap: "The fallback node kept the write as a hint, handed it to its owner after the restart, and dropped its own copy."
    predict:
      question: dev3 is down, so its copy has gone to dev5. What will dev5 do with it?
      answers: |
        - Discard it
        : next fact("hinted") == ""
        + Keep it until dev3 is back
        : later fact("handed") != "" && field("dev5", "store") == "-"
      decided: fact("hinted") != ""
    rule: In a sloppy quorum, the next node on the ring takes the place of a suspected replica.
    hints:
      - when: fact("hinted") == "" && up("dev3")
        look: The replicas of lunch are dev2, dev3 and dev4.
        do: Take one of them away.
        move: crash dev3
      - when: fact("hinted") == "" && !(field("dev2", "down") contains "dev3")
        look: The other nodes will soon suspect dev3.
      - when: flight() > 0
        look: Watch where the copy for dev3 goes.
      - when: fact("hinted") == ""
        look: The other nodes suspect dev3.
        do: Write to lunch.
        move: call c1 put lunch soup via dev2
      - when: crashed("dev3")
        look: dev5 is not a replica of lunch. It holds the write as a hint for dev3.
        move: restart dev3
      - when: "true"
        look: dev5 will notice that dev3 is back, and hand the write off.

  - title: Can you make two writes conflict?
    # The siblings of the opening, which the fourth request of a client reads, are not the user's.
    offer: 'outcome("c2.2") == "ok" && all(facts("siblings"), # in [result("c1.4"), result("c2.4")])'
    setup: *bothHaveRead
    task: Can you make two writes conflict?
    goal: len(facts("siblings")) > {len(facts("siblings"))}
    recap: "These are siblings: neither write had seen the other, so no vector is above the other and the replicas keep both."
    rule: A put replaces only the versions that its client has seen.
    hints:
      - &wait
        when: field("c1", "waits") != "-" || field("c2", "waits") != "-"
        look: Wait for the response.
      - when: field("c1", "told") contains "apple"
        look: c2 has not seen c1's write.
        move: call c2 put lunch mango via dev2
      - when: "true"
        look: Look at the clients' contexts. What if both write, and neither reads in between?
        move: call c1 put lunch apple via dev1

  - title: How many crashes stop a write?
    offer: outcome("c2.2") == "ok"
    setup: *bothHaveRead
    task: Writes succeed. How many crashes does it take to stop one?
    goal: field("c1", "told") matches "^put.*(unknown|failed)$" || field("c2", "told") matches "^put.*(unknown|failed)$"
    recap: "With W = 2 of N = 3, a write needs its coordinator and one more replica. It may still have been stored, so its outcome is unknown."
    rule: A write succeeds once W replicas have acknowledged it.
    hints:
      - *wait
      - when: up("dev3")
        look: How many acks does the coordinator wait for?
        move: crash dev3
      - when: up("dev2")
        look: Two replicas are still a write quorum.
        move: crash dev2
      - when: "true"
        look: One replica is left. Write to it.
        move: call c1 put lunch apple via dev1

  - title: "A race by hand: can a read go back in time?"
    by-hand: true
    setup: |
      call c1 put lunch pear via dev1
      until flight() == 0
      call c2 get lunch via dev1
      call c1 put lunch soup via dev1
    task: c1 writes soup. Let c2 read soup, and then, with {client}, the older pear.
    goal: result("c2.1") == "soup" && result("c2.2") == "pear"
    recap: "Quorums need overlap only with a finished write. While soup is on one replica, a later read can miss it, so the store is not linearizable."
    lost:
      - when: result("c2.1") == "pear"
        because: "the first read has missed soup. {back} takes a step back."
      - when: field("dev2", "lunch") contains "soup" || field("dev3", "lunch") contains "soup"
        because: "two replicas have soup, so every read quorum finds it. {back} takes a step back."
      - when: result("c2.2") == "soup"
        because: "the second read has heard from dev1 too. {back} takes a step back."
    rule: A read returns the newest version among the first R replies.
    hints:
      - when: inflight("c1", "dev1")
        look: Let soup reach dev1, and no other replica.
        move: deliver c1>dev1
      - when: inflight("c2", "dev1")
        look: &first The first read must hear from dev1 and one more replica. {other turn} gives the numbers to the other client.
        move: deliver c2>dev1
      - {when: 'inflight("dev1", "c2")', look: *first, move: deliver dev1>c2}
      - {when: 'result("c2.1") == "" && inflight("dev2", "dev1")', look: *first, move: deliver dev2>dev1}
      - {when: 'result("c2.1") == ""', look: *first, move: deliver dev1>dev2 get}
      - when: field("c2", "waits") == "-"
        look: &second The second read must hear only from dev2 and dev3.
        move: call c2 get lunch via dev2
      - {when: 'inflight("c2", "dev2")', look: *second, move: deliver c2>dev2}
      - {when: 'inflight("dev2", "c2")', look: *second, move: deliver dev2>c2}
      - {when: 'inflight("dev3", "dev2")', look: *second, move: deliver dev3>dev2}
      - {when: "true", look: *second, move: deliver dev2>dev3}
