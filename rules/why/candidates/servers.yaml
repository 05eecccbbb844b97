# This file lists the causes that involve latency, memory, persistence and replication.

node-frozen:
  title: A node accepts connections but does not respond
  about_address: true
  visible: now
  confirmed_by:
    - topology/node-unresponsive
    - host/process-stopped
    - clients/clients-paused
    - replication/failover-hangs
    - replication/shutdown-waits
  check:
    - text: Check whether the server process is stopped, swapping or waiting for the disk.
    - if: not in container
      rcdoctor: scan {seed} --ssh

node-pauses:
  title: A node stalls, possibly for longer than the client's timeout
  visible: while_measured
  confirmed_by: [traffic/server-stall, topology/node-slow kind=pause]
  suggested_by:
    - persistence/fork-slow
    - persistence/aof-fsync-stall
    - memory/swapped-out
    - clients/expire-or-evict-spikes
    - host/main-thread-waits
    - host/thp-enabled
  check:
    - text: Measure for a minute, and compare the longest pause with the client's timeout.
      rcdoctor: why slow {node} --for 60s
  options: [timeout, redirects]

slow-command:
  title: A slow command blocks all other clients
  visible: while_measured
  confirmed_by: [clients/event-loop-blocked, clients/slow-commands case=delays_client]
  suggested_by: [clients/slow-commands, clients/big-key, traffic/big-reply]
  check:
    - text: Compare the entries in the slow log with the time of the error.
      run: SLOWLOG GET 20
  remaining_check: &measure
    - text: Measure the load while the error occurs, to see which command and client are responsible.
      rcdoctor: why slow {seed} --for 60s

script-busy:
  title: A script is still running
  visible: now
  confirmed_by: [clients/script-busy]
  suggested_by: [clients/counted-since-start name=BUSY]
  check:
    - text: Check whether the node replies with BUSY.
      run: PING
  remaining_check: *measure

overloaded:
  title: A node is overloaded
  visible: while_measured
  confirmed_by: [clients/cpu-saturated]
  suggested_by:
    - clients/hot-node
    - clients/hot-key-or-slot
    - clients/monitor-attached
    - clients/connection-churn
    - clients/slot-map-storm
    - traffic/noisy-client
    - clients/demanding-client case=uneven
  check:
    - text: Compare the requests and CPU time of the masters.
      run: INFO stats
    - run: INFO cpu
  remaining_check:
    - text: Check whether a few keys cause the load.
      rcdoctor: keys {seed} --hot
    - text: Measure the load while the error occurs, to see which command and client are responsible.
      rcdoctor: why slow {seed} --for 60s

network-slow:
  title: The network is slow, or loses packets
  confirmed_by: [network/packet-loss, network/large-packets-lost, network/high-latency, network/rate-limited]
  suggested_by: [topology/node-slow case!=pauses, network/card-loses-link]
  check:
    - text: Measure the latency from the application's host.
      cli: --latency

blocking-command:
  title: A blocking command can wait for longer than the socket timeout
  confirmed_by: [clients/wait-for-missing-replicas]
  suggested_by: [clients/counted-since-start name=blocking]
  check:
    - text: Check that the client's socket timeout is longer than the timeout passed to BLPOP, XREAD BLOCK or WAIT. A
        subscriber should have no timeout.
  options: [timeout]

client-busy:
  title: The application is too busy to read the reply, or its timeout is too short
  suggested_by: [traffic/client-gives-up, traffic/slow-reader]
  check:
    - text: Check the application for CPU throttling, garbage collection pauses, and blocked threads or event loops at
        that time. A capture, run as root, shows when the reply arrived.
      rcdoctor: scan {seed} --capture 60s
  options: [timeout]

loading:
  title: A node is loading its dataset after a restart or a full sync
  visible: now
  confirmed_by: [persistence/loading-long, network/client-route-fails what=loading]
  suggested_by: [clients/counted-since-start name=LOADING]
  check:
    - text: Check whether the node is loading, and how much time remains.
      run: INFO persistence
  fix:
    - text: Wait until the node has loaded its dataset, and let clients retry meanwhile. If this recurs, find out why
        the node restarts or resyncs.

memory-full:
  title: A node has reached maxmemory and can't evict keys
  visible: now
  confirmed_by:
    - memory/oom-noeviction
    - memory/volatile-policy-without-ttl
    - replication/master-maxmemory-smaller
    - clients/counted-since-start name=OOM
  suggested_by: [memory/maxmemory-near]
  check:
    - text: Compare used_memory with maxmemory on each master.
      run: INFO memory
  fix:
    - text: Raise maxmemory if the host has memory to spare. Otherwise, add masters or delete keys. Enable eviction
        only if you can afford to lose any key.
    - text: See which keys use the memory.
      rcdoctor: keys {node}

memory-wasted:
  title: A few keys, buffers or scripts use a large share of the memory
  confirmed_by:
    - memory/client-buffers-heavy
    - memory/overhead-eats-budget
    - memory/keys-pile-up
    - memory/script-cache-growth
    - memory/fragmentation-high
  suggested_by: [memory/one-key-takes-most, slots/data-unbalanced, clients/big-key]
  check:
    - text: See what uses the memory.
      run: MEMORY STATS
  remaining_check:
    - text: See which keys use the memory.
      rcdoctor: keys {node}

machine-memory:
  title: The host has run out of memory, or can run out
  confirmed_by: [host/killed-for-memory, memory/swapped-out, memory/maxmemory-over-ram, memory/maxmemory-unset]
  suggested_by: [memory/cow-oom-risk, host/overcommit-off]
  check:
    - text: Check the host's free memory and kernel log.
    - if: not in container
      rcdoctor: scan {seed} --ssh
    - text: Compare the container's memory limit with the memory that the server uses.
      if: in container

save-fails:
  title: A node can't write its data files
  visible: now
  confirmed_by:
    - persistence/rdb-save-failing
    - persistence/aof-write-failing
    - persistence/disk-full
    - host/data-folder-unwritable
    - host/disk-fails
    - host/system-refuses
    - auth/save-path-hijacked
  suggested_by: [host/disk-nearly-full, host/overcommit-off]
  check:
    - text: Look in the server's log for the cause, such as a full disk, an unwritable directory or a failed fork.
    - if: not in container
      rcdoctor: scan {seed} --ssh
    - if: in container
      server: log

writes-to-replica:
  title: The application writes to a replica
  confirmed_by:
    - network/address-balanced
    - clients/readonly-writes
    - traffic/old-master-address
    - clients/counted-since-start name=READONLY
  suggested_by: [clients/setup-mismatch what=replica]
  check:
    - text: Check that the address in the application points to the master, even after a failover.
      run: ROLE
  remaining_check:
    - text: Check whether the address in the application points to the master, even after a failover.
  fix:
    - text: Send writes to the master by using a Sentinel or cluster client, or an address that follows the master.
        Reconnect after a READONLY error.
    - text: If neither an operator nor a failover made {node} a replica, an intruder may have access to its port. In
        that case, restrict access and set a password.
  options: [refresh]

min-replicas:
  title: A master has fewer replicas in sync than min-replicas-to-write
  visible: now
  confirmed_by: [replication/min-replicas-blocks-writes]
  check:
    - text: Compare min_slaves_good_slaves with min-replicas-to-write.
      run: INFO replication

replica-login:
  title: A replica can't authenticate to its master
  visible: now
  confirmed_by: [replication/masterauth-missing, replication/masterauth-wrong, replication/replication-user-noperm]
  suggested_by: [replication/masterauth-latent, config/masterauth-missing-in-file]
  check:
    - text: Check that the other nodes accept the masteruser and masterauth of each node. The replica's log shows the
        master's reply.

sync-fails:
  title: A replica's full sync does not complete
  visible: now
  confirmed_by:
    - replication/full-sync-loop
    - replication/replica-sync-frozen
    - replication/replica-older-rdb-version
    - replication/no-room-for-copy
    - traffic/replica-buffer-full
  suggested_by: [replication/repl-backlog-too-small, replication/repl-timeout-too-low, replication/link-flapping]
  check:
    - text: "Look in the master's log for what interrupts the sync: the output buffer limit for replicas, repl-timeout,
        or a failed save."

# A replica that restarts from its AOF needs a full sync, even after SHUTDOWN SAVE. This behavior was observed with
# Redis 7.2.11, Redis 8.8.0 and Valkey 9.1.0.
replica-started-from-aof:
  title: A replica restarted from its AOF, which always requires a full sync
  visible: now
  suggested_by: [host/recent-restarts start=from_aof]
  check:
    - text: Check whether the full sync followed a restart of the replica. A replica that starts from an AOF loses its
        replication ID and offset, so it needs a full sync. Restart such replicas one at a time.

backlog-exceeded:
  title: The replica missed more writes than the replication backlog holds
  suggested_by: [replication/repl-backlog-too-small, clients/counted-since-start name=sync_partial_err]
  check:
    - text: If the master has logged "lack of backlog", raise repl-backlog-size on the master and its replicas.

replication-id-lost:
  title: The replica is new, or the replica or its master restarted without a current RDB file
  suggested_by: [clients/counted-since-start name=sync_partial_err]
  check:
    - text: Look for "Replication ID mismatch" in the master's log, and for "no cached" in the replica's log. A single
        full sync is normal after either message.

link-down:
  title: A replica has lost the connection to its master
  visible: now
  confirmed_by:
    - replication/replication-link-down
    - replication/master-down
    - replication/master-moved
    - replication/replica-wrong-master-address
    - replication/replica-refuses-stale-reads
    - replication/masters-follow-each-other
    - topology/replica-follows-dead-or-replica
  check:
    - text: Look at master_host and master_link_status on the replica.
      run: INFO replication

replica-lags:
  title: A replica lags behind its master, or has different data
  confirmed_by: [replication/replica-lagging, replication/copy-differs]
  check:
    - text: Compare the offsets on the master. Replication is asynchronous, so an application that must read its own
        writes has to read from the master or use WAIT.
      run: INFO replication
  remaining_check:
    - text: Replication is asynchronous. To read its own writes, the application must read from the master or use WAIT.
  options: [replica_reads]

evicted:
  title: Keys were evicted to free memory
  visible: since_start
  confirmed_by: [memory/evictions-running, memory/queue-evicted, clients/counted-since-start name=evicted_keys]
  check:
    - text: Look at evicted_keys on each master.
      run: INFO stats
  fix:
    - text: Give the masters more memory. Keep data that must not be lost on servers with maxmemory-policy noeviction.

flushed:
  title: A client ran FLUSHALL or FLUSHDB
  visible: since_start
  confirmed_by: [persistence/data-lost how=flushed]
  suggested_by: [auth/save-path-hijacked, clients/counted-since-start name=flush]
  check:
    - text: Look for cmdstat_flushall and cmdstat_flushdb.
      run: INFO commandstats
  remaining_check:
    - text: The counters do not show who flushed, or when. Search the applications, their tests and deployment scripts
        for a flush, such as clearing a cache.
    - text: To identify the client, deny FLUSHALL and FLUSHDB to the application users. ACL LOG then records the next
        attempt.

deleted:
  title: A client deleted the keys
  suggested_by: [clients/counted-since-start name=delete]
  check:
    - text: Servers do not record who deletes a key. To see the next deletion, replace KEY_PATTERN with a key or a
        pattern, and run this as root on the host of each master.
      rcdoctor: pcap --interface any --key {KEY_PATTERN}

restarted-empty:
  title: A master has lost its data, for example in a restart
  confirmed_by:
    - persistence/data-lost how!=flushed
    - persistence/dump-not-loaded
    - replication/only-copy
    - slots/wrong-data-file
  suggested_by:
    - replication/master-restart-wipes-replicas
    - topology/empty-node-after-loss
    - topology/node-identity-lost
    - host/recent-restarts start=empty
  check:
    - text: First back up the master's data directory. Then check which data files exist, and which the server loaded.
    - if: not in container
      rcdoctor: scan {seed} --ssh
    - if: in container
      server: log

expired:
  title: The keys have expired
  visible: since_start
  suggested_by: [network/clock-skew, clients/counted-since-start name=expired_keys|rdb_last_load_keys_expired]
  check:
    - text: Replace KEY_NAME with an affected key. Check which TTL the application sets, and in which unit.
      run: TTL {KEY_NAME}

keys-elsewhere:
  title: The keys are on another node, or in another database
  confirmed_by: [slots/keys-in-unowned-slot, replication/two-masters, traffic/keys-missing]
  check:
    - text: Count the keys on each master. KEYS, SCAN and DBSIZE cover only the node that receives the command.
      run: INFO keyspace
  remaining_check:
    - text: Check that writers and readers use the same database and key prefix. Unlike KEYS, SCAN and DBSIZE, this
        command covers all databases of all shards.
      rcdoctor: keys {seed}

replica-names-other-master:
  title: >-
    The replica's master_host differs from the address that Sentinel monitors (another master, or a host name instead of
    an IP address)
  suggested_by: [sentinel/two-groups, sentinel/masters-differ]
  check:
    - text: Compare the replica's master_host with the address at the end of the Sentinel's log line. Write the master's
        address the same way in the replicaof and sentinel monitor settings.
