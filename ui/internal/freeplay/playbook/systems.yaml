- name: etcd
  title: etcd
  about: two clients compete for a lock
  protocol: raft
  with: servers=3 clients=2 machine=keys change-counts=committed
  defaults:
    - with: forward=true
      text: A follower forwards requests to the leader.
      source: observed in etcd 3.4.23
    - with: check-quorum=true
      text: A leader that hears from no majority steps down.
      source: etcd-io/etcd, server/etcdserver/bootstrap.go
    - with: pre-vote=true
      text: A member holds a pre-vote before it starts an election, since version 3.5.
      source: etcd-io/etcd, server/embed/config.go
    - with: ttl=60
      text: The lease of a client's session lasts 60 seconds.
      source: etcd-io/etcd, client/v3/concurrency/session.go

- name: zookeeper
  title: ZooKeeper
  about: three clients wait in line for a lock
  protocol: zab
  with: clients=3 tree=true
  defaults:
    - with: catch-up=zookeeper committed-log=500
      text: A leader keeps its last 500 transactions in memory, for followers that are behind.
      source: apache/zookeeper, ZKDatabase.java
    - with: election=votes
      text: The servers elect the one with the most recent history, and then the highest ID.
      source: observed in ZooKeeper 3.8.0

- name: kafka
  title: Kafka
  about: a producer feeds a consumer
  protocol: write-all
  with: members=3 clients=2 authority-name=controller
  sequel: {title: "Records need the whole ISR. Only the controllers vote, with Raft.", protocol: raft}
  defaults:
    - with: min-in-sync=1
      text: One in-sync replica is enough to accept a record (min.insync.replicas).
      source: apache/kafka, ServerLogConfigs.java
    - with: -flush-before-ack
      text: A replica answers before the record is on its disk.
      source: apache/kafka, ServerLogConfigs.java

- name: rabbitmq
  title: RabbitMQ
  about: a publisher feeds two consumers
  protocol: raft
  with: servers=3 clients=3 machine=queue
  properties: [AT-LEAST-ONCE, ACK-DURABLE, LEADER-COMPLETE, ONE-LEADER-PER-EPOCH, LOG-MATCH, SMS]
  defaults:
    - with: forward=true
      text: A client may publish and consume through any node.
      source: observed in RabbitMQ 3.10.8
    - with: pre-vote=true
      text: A member holds a pre-vote before it starts an election.
      source: rabbitmq/ra, src/ra.hrl
    - with: delivery-limit=20
      text: A message that comes back more than 20 times is dropped.
      source: rabbitmq/rabbitmq-server, rabbit_quorum_queue.erl

- name: cassandra
  title: Cassandra
  about: clients read and write at QUORUM
  protocol: quorum
  with: nodes=5 versions=lww ask=enough digests=true
  properties: [NO-STALE-AFTER-ACK, CONVERGE, ACK-DURABLE, WRITES-MEET, HONEST]
  defaults:
    - with: ring=hash vnodes=16
      text: Each node has 16 tokens on the ring (num_tokens).
      source: apache/cassandra, conf/cassandra.yaml
    - with: stand-in=hint
      text: A coordinator keeps hints for a replica that is down (hinted_handoff_enabled).
      source: apache/cassandra, conf/cassandra.yaml
    - with: speculate=true repair=before
      text: A slow read asks one more replica, and a read repairs before it answers.
      source: apache/cassandra, TableParams.java

- name: riak
  title: Riak
  about: concurrent writers make siblings
  protocol: quorum
  with: nodes=5 ring=riak stand-in=fallback reap=all
  properties: [NO-SILENT-LOSS, CONVERGE, ACK-DURABLE, BOUNDED-SIBLINGS, HONEST]
  defaults:
    - with: r=2 w=2 dw=2 pr=0 pw=0
      text: Reads and writes wait for a majority of the N vnodes, which may be fallbacks.
      source: basho/riak_kv, riak_kv_app.erl
    - with: notfound-ok=true basic-quorum=false
      text: A vnode that lacks the key counts towards a read's quorum.
      source: basho/riak_kv, riak_kv_app.erl

- name: hdfs
  title: HDFS
  about: one client fills a block, and one reads it
  protocol: write-all
  with: >-
    members=4 clients=2 replication=chain epochs=change stale=delete replacement=half-or-acked reads=any
    member-names=DN authority-name=NN
  sequel: {title: "HDFS uses majorities for the NameNode's log, on JournalNodes.", protocol: journal}
  properties: [ACK-DURABLE, EPOCH-CURRENT, AGREE, PREFIX, PRIMARY-ORDER, ONE-LEADER-PER-EPOCH, IN-SYNC-HAS-ALL]
  defaults:
    - with: copies=3
      text: A block has three replicas (dfs.replication).
      source: apache/hadoop, DFSConfigKeys.java

- name: gfs
  title: GFS
  about: two clients append to one chunk
  protocol: write-all
  with: >-
    members=3 clients=2 replication=push on-failure=report epochs=change stale=delete reads=any
    member-names=CS authority-name=master -eligible-leaders
  sequel: {title: "GFS picks its master with a lock in Chubby, which runs Paxos.", protocol: multi-paxos}
  properties: [ACK-DURABLE, EPOCH-CURRENT, PRIMARY-ORDER, ONE-LEADER-PER-EPOCH, IN-SYNC-HAS-ALL]
  defaults:
    - with: lease=60
      text: A primary's lease lasts 60 seconds, and heartbeats extend it.
      source: The Google File System §3.1
