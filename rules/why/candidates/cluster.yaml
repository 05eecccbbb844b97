# This file lists the causes that involve slots, cluster membership, failovers and redirects.

slots-uncovered:
  title: Some slots are not assigned to any master
  for: cluster
  visible: now
  confirmed_by:
    - slots/slot-uncovered
    - topology/cluster-not-formed
    - slots/slot-owner-dropped
    - slots/slot-move-unfinished
  suggested_by: [topology/isolated-node]
  check:
    - text: Check that every node reports cluster_slots_assigned:16384.
      run: CLUSTER INFO

bus-broken:
  title: Nodes can't reach each other over the cluster bus
  for: cluster
  visible: now
  confirmed_by:
    - network/partition
    - topology/minority-side
    - network/bus-port-blocked
    - network/bus-way-out-blocked
    - network/peer-link-broken
    - network/announce-bus-port-wrong
    - auth/tls-refused
    - auth/tls-mismatch
    - network/address-lost
    - network/stale-ip-after-restart
    - topology/loopback-in-multihost
    - topology/handshake-stuck
    - topology/fail-flag-stuck
  suggested_by: [network/firewall-drops]
  check:
    - text: Look for links that are disconnected. Each node must reach the bus port of all other nodes, by default the
        client port plus 10000.
      run: CLUSTER NODES

views-disagree:
  title: The nodes disagree about slot ownership
  for: cluster
  visible: now
  confirmed_by:
    - slots/slot-view-disagreement
    - slots/slot-multiple-owners
    - slots/slot-owner-dropped
    - slots/slot-move-unfinished
    - topology/membership-asymmetric
    - topology/clusters-merged
    - topology/cloned-node
    - topology/endpoint-collision
    - traffic/moved-loop
  suggested_by: [topology/config-epoch-collision]
  check:
    - text: Compare the slots that each node lists.
      run: CLUSTER NODES

slot-open:
  title: A slot migration is in progress or was interrupted
  for: cluster
  visible: now
  confirmed_by:
    - slots/slot-migration-interrupted
    - slots/slot-half-open
    - slots/slot-open-to-gone-node
    - slots/slot-move-unfinished
    - traffic/ask-stuck
  check:
    - text: On each master, look for slots in square brackets.
      run: CLUSTER NODES
  options: [redirects]

redirect-not-followed:
  title: The client does not follow redirects; its cluster mode or retries may be disabled
  for: cluster
  confirmed_by: [clients/counted-since-start name=MOVED]
  suggested_by: [clients/client-not-cluster-aware]
  check:
    - text: >-
        Check that the application uses the cluster client of its library, and is allowed to follow several redirects.
        With redis-cli, use the option -c.
  fix:
    - text: Use the cluster client of the library, and let it follow several redirects. With redis-cli, use the option
        -c.
  options: [cluster, redirects]

readonly-per-connection:
  title: The client reads from a replica on a connection that has not sent READONLY
  for: cluster
  visible: since_start
  confirmed_by: [clients/counted-since-start name=reads_rejected]
  check:
    - text: On the replica, check that the application's connections have the flag r, which allows reads.
      run: CLIENT LIST
  remaining_check:
    - text: Check whether the application sends READONLY on every connection to a replica.
  fix:
    - text: Send READONLY on every new connection to a replica, or let the library send it. This includes each
        connection of a pool, and each run of redis-cli.
  options: [replica_reads]

replica-redirects:
  title: The client sends commands to a replica, which redirects them to its master
  for: cluster
  visible: since_start
  confirmed_by: [traffic/replica-without-readonly]
  suggested_by: [clients/counted-since-start name=MOVED_BY_REPLICA]
  check:
    - text: Check whether the node is a replica. A replica redirects all writes, and all reads unless the connection has
        sent READONLY.
      run: ROLE
  remaining_check:
    - text: Check whether the application writes to a replica, or reads from one without READONLY.
  options: [replica_reads, refresh]

retry-at-random-node:
  title: After a timeout, the client retries on a random node and is redirected
  for: cluster
  suggested_by: [topology/node-slow kind=pause]
  check:
    - text: Raise the client's timeout above the longest pause. Allow more redirects too, because each retry counts as
        a redirect.
  options: [timeout, redirects]

stale-map:
  title: The client uses an outdated slot map or master address
  for: cluster
  suggested_by:
    - traffic/old-master-address
    - topology/ghost-node
    - network/client-address-doubtful what=no_slots|stranger
  check:
    - text: If restarting the application helps, enable topology refresh in its library, and do not hard-code the
        address of a master.
  options: [refresh]

recent-failover:
  title: A failover took place, during which requests can fail
  confirmed_by: [topology/failover-churn, sentinel/failovers-often]
  suggested_by: [traffic/failover, clients/counted-since-start name=elected]
  check:
    - text: Compare the time of the error with the failovers in the logs. Clients must keep retrying for longer than a
        failover takes.
    - if: not in container
      rcdoctor: scan {seed} --ssh -v
    - if: [in container, all.masters]
      on: all.masters
      grep_log: Failover election won|MASTER MODE enabled
  options: [redirects, refresh]

recent-restart:
  title: A node was restarted
  visible: since_start
  confirmed_by:
    - host/restart-loop
    - host/server-crashed
    - host/killed-for-memory
    - host/pod-restarted
    - topology/node-comes-and-goes
  suggested_by: [host/recent-restarts start!=empty|from_aof|without_failover]
  check:
    - text: Compare the time of the error with the uptime of each node, and look in the log for the cause of the
        restart.
    - if: not in container
      rcdoctor: scan {seed} --ssh -v
    - if: [in container, uptime_seconds]
      server: previous_log

back-before-timeout:
  title: The master restarted without a failover, probably within cluster-node-timeout
  for: cluster
  confirmed_by: [host/recent-restarts start=without_failover]
  check:
    - text: >-
        Check how long the master was down. Replicas wait for cluster-node-timeout plus about a second before they start
        a failover.
  fix:
    - text: >-
        This is by design: a master is replaced only after it has been unreachable for {node_timeout_ms} ms. Before a
        planned restart, fail over to a replica.
      rcdoctor: drain {seed} {node}
    - text: Do not automatically restart a master that has no persistence. It starts empty, and its replicas then lose
        their data too.

node-timeout-short:
  title: cluster-node-timeout is too short to tolerate stalls
  for: cluster
  confirmed_by:
    - config/node-timeout-too-low
    - clients/event-loop-blocked
    - sentinel/down-after-too-short
    - config/wrong-unit
  suggested_by: [clients/setup-mismatch name=cluster-node-timeout]
  check:
    - text: Check that the node timeout is several times the longest pause. The default is 15000 ms.
      run: CONFIG GET cluster-node-timeout
  remaining_check:
    - text: The node timeout should be several times the longest pause. Measure the pauses for a minute.
      rcdoctor: why slow {seed} --for 60s

no-replica-eligible:
  title: No replica is eligible for promotion
  for: cluster
  visible: now
  confirmed_by:
    - topology/failover-stuck
    - topology/failover-disabled
    - topology/no-replica-can-take-over
    - topology/orphaned-master
    - topology/shard-down
    - sentinel/no-replica-to-promote
  check:
    - text: Check what prevents each replica from being promoted.
      rcdoctor: scan {seed} -v

no-majority:
  title: Too few masters are available to vote for a failover
  for: cluster
  visible: now
  confirmed_by: [topology/master-majority-lost, topology/too-few-masters, topology/failover-stuck]
  suggested_by: [topology/master-majority-on-one-host]
  check:
    - text: Check that more than half of the masters with slots are up, as an election requires. A cluster therefore
        needs at least three masters on three hosts.

nothing-promotes:
  title: There is no automatic failover, because neither cluster mode nor Sentinel is used
  for: replication
  visible: now
  suggested_by: [clients/setup-mismatch what=no_sentinel]
  check:
    - text: Replication alone never fails over. If you use Sentinel, pass the address of a Sentinel to rcdoctor.

node-timeout-long:
  title: cluster-node-timeout has not elapsed yet
  for: cluster
  confirmed_by: [topology/failover-waits]
  suggested_by: [config/node-timeout-too-high, sentinel/notices-late]
  check:
    - text: Check the node timeout. A master is replaced only after it has been unreachable for that long.
      run: CONFIG GET cluster-node-timeout
  remaining_check:
    - text: Compare cluster-node-timeout with how long the master was down.

node-not-empty:
  title: A node already has keys or cluster state
  confirmed_by: [slots/slot-already-busy, clients/setup-mismatch what=not_empty]
  check:
    - text: Check that the node knows only itself, owns no slots and has no keys. If the nodes already form a cluster,
        do not create it again.
      run: CLUSTER INFO
  remaining_check:
    - text: Run rcdoctor against the node that the error message names. If the nodes already form a cluster, do not
        create it again.
  fix:
    - text: If the cluster already exists, do not create it again. If it is only partly formed, preview the remaining
        steps.
      rcdoctor: fix {seed}
    - text: To use the node in a new cluster, start it with an empty data directory of its own. Keep the old directory
        until its keys are no longer needed.

tool-arguments:
  title: The cluster tool was called with invalid arguments
  check:
    - text: Check that your command lists enough nodes for at least three masters and their replicas. Do not abbreviate
        node IDs. With older servers, use IP addresses instead of host names.

trib-outdated:
  title: redis-trib.rb or its Ruby gem is incompatible with the servers
  suggested_by: [operations/toolchain]
  check:
    - text: Check whether you are using redis-trib.rb. Redis 5 replaced it with the --cluster option of redis-cli, which
        also works with older servers.
  fix:
    - text: Use the --cluster option of redis-cli, which has the same subcommands. Write --cluster-replicas instead of
        --replicas.

cli-too-old:
  title: This redis-cli is too old
  suggested_by: [operations/toolchain]
  check:
    - text: Check that the command-line client is at least as new as the servers. The --cluster option was added in
        Redis 5.
      shell: "{seed.flavour}-cli --version"
      where: local
      read_only: true

# redis-cli 8.8.0 looks up a node ID only among the reachable nodes.
tool-skips-dead-node:
  title: A node does not respond, and redis-cli only recognizes the IDs of nodes that respond
  visible: now
  confirmed_by: [topology/node-down, topology/replica-node-down, topology/ghost-node, topology/shard-down]
  check:
    - text: Check whether that node ID has the flag fail or noaddr.
      on: seed
      run: CLUSTER NODES

# redis-cli 8.8.0 compares the two values of a key with DEBUG, which is disabled by default since Redis 7.0. In a test,
# --cluster fix with --cluster-replace overwrote the value on the slot's owner with the value from the importing node.
key-on-both-nodes:
  title: The key exists on both the source and the target, usually because MIGRATE timed out
  check: &duplicate_key
    - text: >-
        Run this repair, which compares the key on the two nodes and keeps both values if they differ. Do not use
        --cluster-replace, which can overwrite the key's current value with an outdated one.
      rcdoctor: fix {seed} --apply --keep-both
  fix: *duplicate_key

setslot-waits:
  title: CLUSTER SETSLOT timed out while it waited for a lagging replica (Valkey)
  for: cluster
  visible: now
  confirmed_by: [clients/counted-since-start name=setslot]
  check:
    - text: Check whether the error came from a reshard, a rebalance or another tool that moves slots.
  fix:
    - text: "Wait until the replicas of {node} have caught up. Then repair any unfinished slot migration, and continue
        resharding."
      rcdoctor: fix {seed}

# GLIDE 2.6.0 retries after TRYAGAIN, and reports only that the request timed out.
tryagain-retries:
  title: The client may keep retrying requests whose keys are split by a slot migration
  for: cluster
  visible: now
  confirmed_by: [slots/slot-migration-interrupted retried=1]
  check:
    - text: Check whether a reshard was running at that time.

deleted-with-slot:
  title: A slot was reassigned before all its keys were migrated
  for: cluster
  confirmed_by: [slots/keys-deleted-with-slot]
  check:
    - text: Check whether slots were moved at that time. Valkey logs "Deleting keys in dirty slot" on the former owner.
