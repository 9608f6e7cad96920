switches:
  - {name: lease reads, param: reads, on: lease, off: log, help: The leader answers reads alone while its lease lasts.}
rules: [adopt-highest-vote, check-promise, persist-vote, execute-in-order]
consequences:
  - when: "true"
    say: "A majority is {majority(servers)} of {servers}, so {servers - majority(servers)} may fail."
