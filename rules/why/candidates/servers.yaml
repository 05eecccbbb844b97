# This file lists the causes that involve latency, memory, persistence and replication.

node-frozen:
  title:
    en: A node accepts connections but does not respond
    zh: 节点接受连接但不应答
  about_address: true
  confirmed_by: [topology/node-unresponsive, host/process-stopped, clients/clients-paused, replication/failover-hangs,
    replication/shutdown-waits]
  ruled_out_by:
    - sql: |
        SELECT COUNT(*) AS nodes FROM node HAVING MIN(state = 'answered')
      source: connect
      text: every known node responds ({nodes:plural(node)})
  check:
    - text: Check whether the server process is stopped, swapping or waiting for the disk.
      zh: 查看服务器进程是否被暂停、正在换页或等待磁盘。
    - if: not in container
      rcdoctor: scan {seed} --ssh

node-pauses:
  title:
    en: A node stalls, possibly for longer than the client's timeout
    zh: 节点出现停顿，可能超过客户端的超时时间
  measured: true
  confirmed_by:
    - traffic/server-stall
    - sql: |
        SELECT node, pauses, worst_ms, window_ms
        FROM ping_series
        WHERE pauses > 0 AND (worst_ms > :timeout_ms OR :timeout_ms IS NULL AND pauses > 1 AND worst_ms >= 200)
        ORDER BY worst_ms DESC
      source: "PING to {node}"
      text: "{pauses:plural(pause)} in {window_ms} ms, the longest {worst_ms} ms"
  suggested_by:
    - persistence/fork-slow
    - persistence/aof-fsync-stall
    - memory/swapped-out
    - clients/expire-or-evict-spikes
    - host/main-thread-waits
    - host/thp-enabled
    - sql: |
        SELECT node, pauses, worst_ms, window_ms FROM ping_series WHERE pauses > 0
      source: "PING to {node}"
      text: "{pauses:plural(pause)} in {window_ms} ms, the longest {worst_ms} ms"
  check:
    - text: Measure for a minute, and compare the longest pause with the client's timeout.
      zh: 测量一分钟，把最长耗时与客户端超时比较。
      rcdoctor: why slow {node} --for 60s
  fix:
    - text: Find out why the node pauses. A client timeout above {worst_ms} ms only hides the problem.
      zh: 查明节点停顿的原因。把客户端超时调到 {worst_ms} 毫秒以上只会掩盖问题。
      rcdoctor: why slow {node} --for 30s
  options: [timeout, redirects]

slow-command:
  title:
    en: A slow command blocks all other clients
    zh: 慢命令让其他客户端都在等待
  measured: true
  confirmed_by:
    - clients/event-loop-blocked
    - sql: |
        SELECT node, command, MAX(duration_us) / 1000 AS ms, age_seconds AS ago
        FROM slow_entry
        WHERE kind = 'slow' AND age_seconds < 3600 AND duration_us >= 1000 * COALESCE(:timeout_ms, IIF(:symptom =
          'slow', 100, 1000))
        GROUP BY node, command
        -- One slow call can cause a timeout, but only repeated slow calls make a server slow in general.
        HAVING MIN(age_seconds) < 300 AND (:symptom <> 'slow' OR COUNT(*) > 1) OR COUNT(*) >= 3
        ORDER BY 3 DESC
      source: "{node} SLOWLOG"
      text: "{command}: {ms} ms, {ago:duration} ago"
  suggested_by:
    - clients/slow-commands
    - clients/big-key
    - traffic/big-reply
    - sql: |
        SELECT node, command, MAX(duration_us) / 1000 AS ms, age_seconds AS ago
        FROM slow_entry
        WHERE kind = 'slow' AND age_seconds < 3600 AND duration_us >= 50000
        GROUP BY node, command
        ORDER BY 3 DESC
      source: "{node} SLOWLOG"
      text: "{command}: {ms} ms, {ago:duration} ago"
  unlikely_if:
    - sql: |
        SELECT COUNT(DISTINCT n.node) AS nodes
        FROM node AS n
        LEFT JOIN config AS c ON c.node = n.node AND c.name = 'slowlog-log-slower-than' AND c.origin = 'live'
        LEFT JOIN slow_entry AS s ON s.node = n.node AND s.kind = 'slow'
        HAVING MIN(n.state = 'answered' AND COALESCE(CAST(c.value AS INTEGER) BETWEEN 0 AND 10000 AND s.node IS NULL
          AND n.node IN (SELECT o.node FROM collection AS o WHERE o.collector = 'SLOWLOG' AND o.status = 'ok'), 0))
      source: SLOWLOG
      text: "no entry on {nodes:plural(node)}"
  check:
    - text: Compare the entries in the slow log with the time of the error.
      zh: 把慢日志中的记录与出错时间比较。
      run: SLOWLOG GET 20
  remaining_check: &measure
    - text: Measure the load while the error occurs, to see which command and client are responsible.
      zh: 在出错期间测量，查看是哪个命令和客户端占用了时间。
      rcdoctor: why slow {seed} --for 60s
  fix:
    - text: Change the client that sends {command}, so that each call does less work. A longer timeout in other clients
        only hides the problem.
      zh: 修改发送 {command} 的客户端，减少每次调用的工作量。加大其他客户端的超时只会掩盖问题。
    - text: Use SCAN instead of KEYS.
      zh: 用 SCAN 代替 KEYS。
      if: command = KEYS
    - text: Use UNLINK instead of DEL.
      zh: 用 UNLINK 代替 DEL。
      if: command = DEL
    - text: Read large collections in batches, with HSCAN, SSCAN or smaller ranges.
      zh: 用 HSCAN、SSCAN 或更小的范围分批读取大集合。
      if: command = HGETALL HKEYS HVALS SMEMBERS LRANGE ZRANGE ZREVRANGE ZRANGEBYSCORE XRANGE XREVRANGE
    - text: Split the script into shorter calls.
      zh: 把脚本拆成多次较短的调用。
      if: command = EVAL EVALSHA EVAL_RO EVALSHA_RO FCALL FCALL_RO
    - text: Look up the arguments and the client in the slow log.
      zh: 在慢日志中查看参数和客户端。
      run: SLOWLOG GET 20

script-busy:
  title:
    en: A script is still running
    zh: 有脚本仍在运行
  confirmed_by: [clients/script-busy]
  suggested_by:
    - sql: |
        SELECT e.node AS node, e.count AS count
        FROM error_stat AS e
        JOIN node AS n ON n.node = e.node
        WHERE e.error = 'BUSY'
        ORDER BY e.count DESC
      source: "{node} INFO errorstats"
      text: "errorstat_BUSY:count={count}"
  unlikely_if:
    - sql: |
        SELECT COUNT(*) AS nodes FROM node HAVING MIN(state = 'answered')
      source: connect
      text: every known node responds ({nodes:plural(node)})
  check:
    - text: Check whether the node replies with BUSY.
      zh: 查看节点是否返回 BUSY。
      run: PING
  remaining_check: *measure

overloaded:
  title:
    en: A node is overloaded
    zh: 节点的负载超过了它的处理能力
  measured: true
  confirmed_by: [clients/cpu-saturated]
  suggested_by:
    - clients/hot-node
    - clients/hot-key-or-slot
    - clients/monitor-attached
    - clients/connection-churn
    - clients/slot-map-storm
    - traffic/noisy-client
  check:
    - text: Compare the requests and CPU time of the masters.
      zh: 比较各主节点的请求量和 CPU 时间。
      run: INFO stats
    - run: INFO cpu
  remaining_check:
    - text: Check whether a few keys cause the load.
      zh: 检查负载是否来自少数几个键。
      rcdoctor: keys {seed} --hot
    - text: Measure the load while the error occurs, to see which command and client are responsible.
      zh: 在出错期间测量，查看是哪个命令和客户端占用了时间。
      rcdoctor: why slow {seed} --for 60s

network-slow:
  title:
    en: The network is slow, or loses packets
    zh: 网络缓慢或丢包
  confirmed_by: [network/packet-loss, network/large-packets-lost, network/high-latency, network/rate-limited]
  suggested_by: [topology/node-slow, network/card-loses-link]
  check:
    - text: Measure the latency from the application's host.
      zh: 在应用所在的主机上测量延迟。
      cli: --latency

blocking-command:
  title:
    en: A blocking command can wait for longer than the socket timeout
    zh: 阻塞命令的等待时间可能超过套接字超时
  confirmed_by: [clients/wait-for-missing-replicas]
  suggested_by:
    - sql: |
        SELECT node, command, calls
        FROM command_stat
        WHERE calls > 0 AND command IN ('blpop', 'brpop', 'blmove', 'blmpop', 'brpoplpush', 'bzpopmin', 'bzpopmax',
          'xread', 'xreadgroup', 'wait') AND command = COALESCE(:command, command)
      source: "{node} INFO commandstats"
      text: "{command}: {calls:plural(call)}"
  check:
    - text: Check that the client's socket timeout is longer than the timeout passed to BLPOP, XREAD BLOCK or WAIT. A
        subscriber should have no timeout.
      zh: 客户端超时必须长于 BLPOP、XREAD BLOCK 或 WAIT 的超时；订阅连接不应设置超时。
  options: [timeout]

client-busy:
  title:
    en: The application is too busy to read the reply, or its timeout is too short
    zh: 应用自身太忙而来不及读取应答，或等待时间太短
  suggested_by: [traffic/client-gives-up, traffic/slow-reader]
  check:
    - text: Check the application for CPU throttling, garbage collection pauses, and blocked threads or event loops at
        that time. A capture, run as root, shows when the reply arrived.
      zh: "查看当时应用是否有 CPU 限流、垃圾回收停顿，以及线程或事件循环是否被阻塞。\
        以 root 身份抓包可以看出应答何时到达。"
      rcdoctor: scan {seed} --capture 60s
  options: [timeout]

loading:
  title:
    en: A node is loading its dataset after a restart or a full sync
    zh: 节点正在加载数据（启动或全量同步之后）
  confirmed_by:
    - persistence/loading-long
    - sql: |
        SELECT node, COALESCE(detail, state) AS detail FROM node WHERE state = 'loading'
      source: "connect to {node}"
      text: "{detail}"
    - sql: |
        SELECT node, value FROM info WHERE field = 'loading' AND value <> '0'
      source: "{node} INFO"
      text: "loading:{value}"
  suggested_by:
    - sql: |
        SELECT e.node AS node, e.count AS count
        FROM error_stat AS e
        JOIN node AS n ON n.node = e.node
        WHERE e.error = 'LOADING'
        ORDER BY e.count DESC
      source: "{node} INFO errorstats"
      text: "errorstat_LOADING:count={count}"
  unlikely_if:
    - sql: |
        SELECT COUNT(DISTINCT n.node) AS nodes
        FROM node AS n
        LEFT JOIN info AS i ON i.node = n.node AND i.field = 'loading'
        HAVING MIN(n.state = 'answered' AND COALESCE(i.value = '0', 0))
      source: INFO
      text: "loading:0 on {nodes:plural(node)}"
  check:
    - text: Check whether the node is loading, and how much time remains.
      zh: 查看节点是否正在加载，以及还需要多久。
      run: INFO persistence
  fix:
    - text: Wait until the node has loaded its dataset, and let clients retry meanwhile. If this recurs, find out why
        the node restarts or resyncs.
      zh: 等待加载完成，期间让客户端重试。如果反复出现，请查明它为何重启或重新同步。

memory-full:
  title:
    en: A node has reached maxmemory and can't evict keys
    zh: 节点已达到 maxmemory 且无法淘汰键
  confirmed_by:
    - memory/oom-noeviction
    - memory/volatile-policy-without-ttl
    - replication/master-maxmemory-smaller
    - sql: |
        SELECT m.node AS node, m.used_bytes AS used, m.limit_bytes AS limit_bytes, m.policy AS policy,
          e.count AS count
        FROM memory AS m
        JOIN error_stat AS e ON e.node = m.node AND e.error = 'OOM'
        WHERE m.limit_bytes > 0 AND m.used_bytes > 0.8 * m.limit_bytes
      source: "{node} INFO"
      text: "{used:bytes} of {limit_bytes:bytes}, {policy}, errorstat_OOM:count={count}"
  suggested_by:
    - memory/maxmemory-near
    - sql: |
        SELECT e.node AS node, e.count AS count
        FROM error_stat AS e
        JOIN node AS n ON n.node = e.node
        WHERE e.error = 'OOM'
        ORDER BY e.count DESC
      source: "{node} INFO errorstats"
      text: "errorstat_OOM:count={count}"
  ruled_out_by:
    - sql: |
        SELECT COUNT(DISTINCT n.node) AS nodes
        FROM node AS n
        LEFT JOIN config AS c ON c.node = n.node AND c.name = 'maxmemory' AND c.origin = 'live'
        HAVING MIN(n.state = 'answered' AND COALESCE(c.value = '0', 0))
      source: CONFIG GET
      text: "maxmemory 0 on {nodes:plural(node)}"
  check:
    - text: Compare used_memory with maxmemory on each master.
      zh: 在每个主节点上比较 used_memory 和 maxmemory。
      run: INFO memory
  fix:
    - text: Raise maxmemory if the host has memory to spare. Otherwise, add masters or delete keys. Enable eviction
        only if you can afford to lose any key.
      zh: 如果主机还有内存，请调大 maxmemory；否则增加主节点或删除键。只有所有键都允许丢失时，才可改用淘汰策略。
    - text: See which keys use the memory.
      zh: 查看是哪些键占用了内存。
      rcdoctor: keys {node}

memory-wasted:
  title:
    en: A few keys, buffers or scripts use a large share of the memory
    zh: 少数键、缓冲区或脚本占用了大量内存
  confirmed_by:
    - memory/client-buffers-heavy
    - memory/overhead-eats-budget
    - memory/keys-pile-up
    - memory/script-cache-growth
    - memory/fragmentation-high
  suggested_by: [memory/one-key-takes-most, slots/data-unbalanced, clients/big-key]
  unlikely_if:
    - sql: |
        SELECT COUNT(DISTINCT n.node) AS nodes
        FROM node AS n
        LEFT JOIN config AS c ON c.node = n.node AND c.name = 'maxmemory' AND c.origin = 'live'
        HAVING MIN(n.state = 'answered' AND COALESCE(c.value = '0' AND :error = 'OOM', 0))
      source: CONFIG GET
      text: "maxmemory 0 on {nodes:plural(node)}"
  check:
    - text: See what uses the memory.
      zh: 查看内存的去向。
      run: MEMORY STATS
  remaining_check:
    - text: See which keys use the memory.
      zh: 查看是哪些键占用了内存。
      rcdoctor: keys {node}

machine-memory:
  title:
    en: The host has run out of memory, or can run out
    zh: 主机内存已经不足，或可能耗尽
  confirmed_by: [host/killed-for-memory, memory/swapped-out, memory/maxmemory-over-ram, memory/maxmemory-unset]
  suggested_by: [memory/cow-oom-risk, host/overcommit-off]
  check:
    - text: Check the host's free memory and kernel log.
      zh: 查看主机的空闲内存和内核日志。
    - if: not in container
      rcdoctor: scan {seed} --ssh
    - text: Compare the container's memory limit with the memory that the server uses.
      zh: 把容器的内存限额与服务器的内存用量比较。
      if: in container

save-fails:
  title:
    en: A node can't write its data files
    zh: 节点无法写入数据文件
  confirmed_by:
    - persistence/rdb-save-failing
    - persistence/aof-write-failing
    - persistence/disk-full
    - host/data-folder-unwritable
    - host/disk-fails
    - host/system-refuses
    - auth/save-path-hijacked
  suggested_by: [host/disk-nearly-full, host/overcommit-off]
  ruled_out_by:
    - sql: |
        SELECT COUNT(DISTINCT n.node) AS nodes
        FROM node AS n
        LEFT JOIN persistence AS p ON p.node = n.node
        HAVING MIN(n.state = 'answered' AND COALESCE(p.save_status = 'ok' AND p.aof_write_status = 'ok', 0))
      source: INFO persistence
      text: no failed RDB or AOF write is reported on {nodes:plural(node)}
  check:
    - text: Look in the server's log for the cause, such as a full disk, an unwritable directory or a failed fork.
      zh: 在服务器日志中查找原因，例如磁盘已满、目录不可写或 fork 失败。
    - if: not in container
      rcdoctor: scan {seed} --ssh
    - if: in container
      server: log

writes-to-replica:
  title:
    en: The application writes to a replica
    zh: 应用在向从节点写入
  confirmed_by:
    - network/address-balanced
    - clients/readonly-writes
    - traffic/old-master-address
    - sql: |
        SELECT e.node AS node, e.count AS count, r.master_host AS master_host, r.master_port AS master_port
        FROM error_stat AS e
        JOIN replication AS r ON r.node = e.node AND r.master_host IS NOT NULL
        WHERE e.error = 'READONLY'
      source: "{node} INFO"
      text: "a replica of {master_host}:{master_port}, errorstat_READONLY:count={count}"
  suggested_by:
    - sql: |
        SELECT node FROM node WHERE seed = 1 AND role = 'replica'
      source: "{node} INFO replication"
      text: "role:slave"
  check:
    - text: Check that the address in the application points to the master, even after a failover.
      zh: 确认应用所用的地址指向主节点，故障转移之后也是如此。
      run: ROLE
  remaining_check:
    - text: Check whether the address in the application points to the master, even after a failover.
      zh: 查看应用所用的地址是否指向主节点，故障转移之后也是如此。
  fix:
    - text: Send writes to the master by using a Sentinel or cluster client, or an address that follows the master.
        Reconnect after a READONLY error.
      zh: 把写请求发给主节点：使用 Sentinel 或集群客户端，或始终指向主节点的地址。收到 READONLY 错误后要重连。
    - text: If neither an operator nor a failover made {node} a replica, an intruder may have access to its port. In
        that case, restrict access and set a password.
      zh: 如果 {node} 不是因运维操作或故障转移而成为从节点的，可能有入侵者能访问它的端口。此时请限制访问并设置密码。
  options: [refresh]

min-replicas:
  title:
    en: A master has fewer replicas in sync than min-replicas-to-write
    zh: 主节点同步中的从节点少于 min-replicas-to-write
  confirmed_by: [replication/min-replicas-blocks-writes]
  suggested_by:
    - sql: |
        SELECT e.node AS node, e.count AS count
        FROM error_stat AS e
        JOIN node AS n ON n.node = e.node
        WHERE e.error = 'NOREPLICAS'
        ORDER BY e.count DESC
      source: "{node} INFO errorstats"
      text: "errorstat_NOREPLICAS:count={count}"
  ruled_out_by:
    - sql: |
        SELECT COUNT(DISTINCT n.node) AS nodes
        FROM node AS n
        LEFT JOIN config AS c ON c.node = n.node AND c.name = 'min-replicas-to-write' AND c.origin = 'live'
        HAVING MIN(n.state = 'answered' AND COALESCE(c.value = '0', 0))
      source: CONFIG GET
      text: "min-replicas-to-write 0 on {nodes:plural(node)}"
  check:
    - text: Compare min_slaves_good_slaves with min-replicas-to-write.
      zh: 把 min_slaves_good_slaves 与 min-replicas-to-write 比较。
      run: INFO replication

replica-login:
  title:
    en: A replica can't authenticate to its master
    zh: 从节点无法通过主节点的认证
  confirmed_by: [replication/masterauth-missing, replication/masterauth-wrong, replication/replication-user-noperm]
  suggested_by: [replication/masterauth-latent, config/masterauth-missing-in-file]
  ruled_out_by:
    - sql: |
        SELECT COUNT(*) AS replicas
        FROM replica_link
        WHERE NOT EXISTS (SELECT 1 FROM node AS n WHERE n.state <> 'answered')
        HAVING MIN(status = 'up')
      source: INFO replication
      text: "master_link_status:up on {replicas:plural(replica)}"
  unlikely_if:
    - sql: |
        SELECT COUNT(*) AS replicas
        FROM authentication
        WHERE purpose = 'replication' AND variant = 'running' AND relation = 'current'
        HAVING MIN(result = 'accepted')
      source: ACL LIST, CONFIG GET
      text: "masteruser and masterauth are valid on {replicas:plural(replica)}"
  check:
    - text: Check that the other nodes accept the masteruser and masterauth of each node. The replica's log shows the
        master's reply.
      zh: 每个节点的 masteruser 和 masterauth 都必须被其他节点接受。主节点的应答见从节点的日志。

sync-fails:
  title:
    en: A replica's full sync does not complete
    zh: 从节点的全量同步无法完成
  confirmed_by:
    - replication/full-sync-loop
    - replication/replica-sync-frozen
    - replication/replica-older-rdb-version
    - replication/no-room-for-copy
    - traffic/replica-buffer-full
  suggested_by:
    - replication/repl-backlog-too-small
    - replication/repl-timeout-too-low
    - replication/link-flapping
  unlikely_if:
    - sql: |
        SELECT COUNT(*) AS replicas
        FROM replica_link
        WHERE NOT EXISTS (SELECT 1 FROM node AS n WHERE n.state <> 'answered')
        HAVING MIN(status = 'up')
      source: INFO replication
      text: "master_link_status:up on {replicas:plural(replica)}"
  check:
    - text: "Look in the master's log for what interrupts the sync: the output buffer limit for replicas, repl-timeout,
        or a failed save."
      zh: 中断的原因见主节点的日志：从节点输出缓冲区限额、repl-timeout，或保存失败。

# A replica that restarts from its AOF needs a full sync, even after SHUTDOWN SAVE. This behavior was observed with
# Redis 7.2.11, Redis 8.8.0 and Valkey 9.1.0.
replica-started-from-aof:
  title:
    en: A replica restarted from its AOF, which always requires a full sync
    zh: 从节点从 AOF 重启，这总是需要全量同步
  suggested_by:
    - sql: |
        SELECT n.node AS node, n.uptime_seconds AS uptime
        FROM node AS n
        JOIN info AS i ON i.node = n.node AND i.field = 'aof_enabled' AND i.value = '1'
        WHERE n.role = 'replica' ORDER BY n.uptime_seconds
      source: "{node} INFO"
      text: "aof_enabled:1, uptime_in_seconds:{uptime}"
  unlikely_if:
    - sql: |
        SELECT COUNT(*) AS replicas
        FROM node AS n
        LEFT JOIN info AS i ON i.node = n.node AND i.field = 'aof_enabled'
        WHERE COALESCE(n.role, 'replica') = 'replica'
        HAVING MIN(i.value IS '0')
      source: INFO persistence
      text: "aof_enabled:0 on {replicas:plural(replica)}"
  check:
    - text: Check whether the full sync followed a restart of the replica. A replica that starts from an AOF loses its
        replication ID and offset, so it needs a full sync. Restart such replicas one at a time.
      zh: 确认全量同步是否发生在从节点重启之后。服务器只能从 RDB 文件恢复复制 ID 和偏移量，因此请逐个重启使用 AOF 的从节点。

backlog-exceeded:
  title:
    en: The replica missed more writes than the replication backlog holds
    zh: 从节点错过的写入超过了复制积压缓冲区的容量
  suggested_by:
    - replication/repl-backlog-too-small
    - &refused_resyncs
      sql: SELECT node, partial_syncs_refused AS refused FROM activity WHERE partial_syncs_refused > 0
      source: "{node} INFO stats"
      text: "sync_partial_err:{refused}"
  check:
    - text: If the master has logged "lack of backlog", raise repl-backlog-size on the master and its replicas.
      zh: 如果主节点的日志中有 "lack of backlog"，请调大主节点及其从节点的 repl-backlog-size。

replication-id-lost:
  title:
    en: The replica is new, or the replica or its master restarted without a current RDB file
    zh: 从节点是新加入的，或者主从节点之一重启时没有最新的 RDB 文件
  suggested_by:
    - *refused_resyncs
  check:
    - text: Look for "Replication ID mismatch" in the master's log, and for "no cached" in the replica's log. A single
        full sync is normal after either message.
      zh: 在主节点的日志中查找 "Replication ID mismatch"，在从节点的日志中查找 "no cached"。这些情况下，一次全量同步是正常的。

link-down:
  title:
    en: A replica has lost the connection to its master
    zh: 从节点与主节点断开了
  confirmed_by:
    - replication/replication-link-down
    - replication/master-down
    - replication/master-moved
    - replication/replica-wrong-master-address
    - replication/replica-refuses-stale-reads
    - replication/masters-follow-each-other
    - topology/replica-follows-dead-or-replica
  ruled_out_by:
    - sql: |
        SELECT COUNT(*) AS replicas
        FROM replica_link
        WHERE NOT EXISTS (SELECT 1 FROM node AS n WHERE n.state <> 'answered')
        HAVING MIN(status = 'up')
      source: INFO replication
      text: "master_link_status:up on {replicas:plural(replica)}"
  check:
    - text: Look at master_host and master_link_status on the replica.
      zh: 在从节点上查看 master_host 和 master_link_status。
      run: INFO replication

replica-lags:
  title:
    en: A replica lags behind its master, or has different data
    zh: 从节点落后于主节点，或数据不一致
  confirmed_by: [replication/replica-lagging, replication/copy-differs]
  check:
    - text: Compare the offsets on the master. Replication is asynchronous, so an application that must read its own
        writes has to read from the master or use WAIT.
      zh: 在主节点上比较偏移量。复制是异步的：要读到自己的写入，请从主节点读取或使用 WAIT。
      run: INFO replication
  remaining_check:
    - text: Replication is asynchronous. To read its own writes, the application must read from the master or use WAIT.
      zh: 复制是异步的。要读到自己的写入，应用必须从主节点读取或使用 WAIT。
  options: [replica_reads]

evicted:
  title:
    en: Keys were evicted to free memory
    zh: 键为腾出内存而被淘汰
  confirmed_by:
    - memory/evictions-running
    - memory/queue-evicted
    - sql: |
        SELECT node, value FROM info WHERE field = 'evicted_keys' AND value <> '0'
      source: "{node} INFO"
      text: "evicted_keys:{value}"
  ruled_out_by:
    - sql: |
        SELECT COUNT(DISTINCT n.node) AS nodes
        FROM node AS n
        LEFT JOIN info AS i ON i.node = n.node AND i.field = 'evicted_keys'
        HAVING MIN(n.state = 'answered' AND COALESCE(i.value = '0', 0))
          AND NOT EXISTS (SELECT 1 FROM command_stat AS r WHERE r.command = 'config|resetstat')
      source: INFO
      text: "evicted_keys:0 on {nodes:plural(node)}"
  check:
    - text: Look at evicted_keys on each master.
      zh: 在每个主节点上查看 evicted_keys。
      run: INFO stats
  fix:
    - text: Give the masters more memory. Keep data that must not be lost on servers with maxmemory-policy noeviction.
      zh: 为主节点增加内存。不能丢失的数据应放在 maxmemory-policy 为 noeviction 的服务器上。

flushed:
  title:
    en: A client ran FLUSHALL or FLUSHDB
    zh: 有人执行了 FLUSHALL 或 FLUSHDB
  suggested_by:
    - auth/save-path-hijacked
    - sql: |
        SELECT node, command, calls FROM command_stat WHERE command IN ('flushall', 'flushdb') AND calls > 0
      source: "{node} INFO commandstats"
      text: "{command}: {calls:plural(call)}"
  unlikely_if:
    - sql: |
        SELECT COUNT(DISTINCT n.node) AS nodes
        FROM node AS n
        LEFT JOIN command_stat AS s ON s.node = n.node AND s.command IN ('flushall', 'flushdb')
        HAVING MIN(n.state = 'answered' AND COALESCE(s.node IS NULL AND n.node IN (SELECT o.node FROM
          command_stat AS o), 0))
          AND NOT EXISTS (SELECT 1 FROM command_stat AS r WHERE r.command = 'config|resetstat')
      source: INFO commandstats
      text: no flush since startup on {nodes:plural(node)}
  check:
    - text: Look for cmdstat_flushall and cmdstat_flushdb.
      zh: 查找 cmdstat_flushall 和 cmdstat_flushdb。
      run: INFO commandstats
  remaining_check:
    - text: The counters do not show who flushed, or when. Search the applications, their tests and deployment scripts
        for a flush, such as clearing a cache.
      zh: 计数器不记录时间和来源。请在应用、测试和部署脚本中查找清库操作，例如清空缓存。
    - text: To identify the client, deny FLUSHALL and FLUSHDB to the application users. ACL LOG then records the next
        attempt.
      zh: 对应用的用户禁用 FLUSHALL 和 FLUSHDB 后，ACL LOG 会记下下一个尝试的客户端。

deleted:
  title:
    en: A client deleted the keys
    zh: 有客户端删除了这些键
  suggested_by:
    - sql: |
        SELECT node, command, calls FROM command_stat WHERE command IN ('del', 'unlink', 'getdel') AND calls > 0
      source: "{node} INFO commandstats"
      text: "{command}: {calls:plural(call)}"
  check:
    - text: Servers do not record who deletes a key. To see the next deletion, replace KEY_PATTERN with a key or a
        pattern, and run this as root on the host of each master.
      zh: 服务器不记录是谁删除了键。要看到下一次删除，请把 KEY_PATTERN 换成键名或模式，并在每个主节点所在主机上以 root 身份运行。
      rcdoctor: pcap --interface any --key {KEY_PATTERN}

restarted-empty:
  title:
    en: A master has lost its data, for example in a restart
    zh: 主节点丢失了数据，例如在重启时
  confirmed_by:
    - persistence/data-lost
    - persistence/dump-not-loaded
    - replication/only-copy
    - slots/wrong-data-file
    # A new node ID indicates data loss only if the node is empty and the shard has no live replica.
    - sql: |
        SELECT n.node AS node, s.slot_count AS slots
        FROM ghost_member AS g
        JOIN shard AS s ON s.master_id = g.id AND s.slot_count > 0 AND s.live_replicas = 0
        JOIN node AS n ON n.known_nodes = 1 AND n.keys = 0 AND (g.new_id = n.id OR g.address IS NULL)
      source: "{node} INFO and CLUSTER NODES"
      text: >-
        the node has a new node ID and no keys; its old ID still owns {slots:plural(slot)}, and no replica of that shard
        is running
  suggested_by:
    - replication/master-restart-wipes-replicas
    - sql: |
        SELECT n.node AS node, n.uptime_seconds AS uptime
        FROM node AS n
        JOIN info AS i ON i.node = n.node AND i.field = 'rdb_last_load_keys_loaded' AND i.value = '0'
        JOIN persistence AS p ON p.node = n.node AND p.aof_enabled = 0
        WHERE n.role = 'master' AND n.uptime_seconds < 86400
          AND (n.cluster_enabled IS NOT 1 OR n.slots_owned > 0)
          -- Skip promoted replicas. Even if they started empty, they have since received the data through replication.
          AND n.node NOT IN (SELECT r.node FROM replication AS r WHERE r.replid2 GLOB '*[^0]*')
        ORDER BY n.uptime_seconds
      source: "{node} INFO"
      text: "started {uptime:duration} ago, rdb_last_load_keys_loaded:0, aof_enabled:0"
  check:
    - text: First back up the master's data directory. Then check which data files exist, and which the server loaded.
      zh: 先备份主节点的数据目录，再查看有哪些数据文件、服务器加载了哪些。
    - if: not in container
      rcdoctor: scan {seed} --ssh
    - if: in container
      server: log
  fix:
    - text: Look for the node's former data directory or volume, or for a backup. Keep nodes.conf and the data files on
        persistent storage.
      zh: 寻找该节点原来的数据目录、卷或备份。把 nodes.conf 和数据文件放在持久存储上。

expired:
  title:
    en: The keys have expired
    zh: 键已过期
  suggested_by:
    - network/clock-skew
    - sql: |
        SELECT node, value FROM info WHERE field = 'expired_keys' AND value <> '0'
      source: "{node} INFO"
      text: "expired_keys:{value}"
  ruled_out_by:
    - sql: |
        SELECT COUNT(DISTINCT n.node) AS nodes
        FROM node AS n
        LEFT JOIN info AS i ON i.node = n.node AND i.field = 'expired_keys'
        HAVING MIN(n.state = 'answered' AND COALESCE(i.value = '0', 0))
          AND NOT EXISTS (SELECT 1 FROM command_stat AS r WHERE r.command = 'config|resetstat')
      source: INFO
      text: "expired_keys:0 on {nodes:plural(node)}"
  check:
    - text: Set KEY_NAME to an affected key. Check which TTL the application sets, and in which unit.
      zh: 查看应用为这类键（KEY_NAME）设置的 TTL 及其单位。
      run: TTL {KEY_NAME}

keys-elsewhere:
  title:
    en: The keys are on another node, or in another database
    zh: 键在别的节点或别的数据库中
  confirmed_by: [slots/keys-in-unowned-slot, replication/two-masters, traffic/keys-missing]
  check:
    - text: Count the keys on each master. KEYS, SCAN and DBSIZE cover only the node that receives the command.
      zh: 统计每个主节点上的键。KEYS、SCAN 和 DBSIZE 只涵盖收到命令的节点。
      run: INFO keyspace
  remaining_check:
    - text: Check that writers and readers use the same database and key prefix. Unlike KEYS, SCAN and DBSIZE, this
        command covers all databases of all shards.
      zh: 比较写入方和读取方的数据库与键前缀。与 KEYS、SCAN 和 DBSIZE 不同，下面的命令涵盖所有分片的所有数据库。
      rcdoctor: keys {seed}

replica-names-other-master:
  title:
    en: >-
      The replica's master_host differs from the address that Sentinel monitors (another master, or a host name instead
      of an IP address)
    zh: 从节点跟随着另一个主节点，或者它用主机名指代主节点而 Sentinel 用的是地址
  suggested_by: [sentinel/two-groups, sentinel/masters-differ]
  check:
    - text: Compare the replica's master_host with the address at the end of the Sentinel's log line. Write the master's
        address the same way in the replicaof and sentinel monitor settings.
      zh: 比较从节点的 master_host 与该行日志末尾的地址。replicaof 和 sentinel monitor 中的写法应当一致。
