# Speed, memory, persistence and replication.

node-frozen:
  title:
    en: A node accepts connections and does not answer
    zh: 节点接受连接但不应答
  about_address: true
  confirmed_by: [topology/node-unresponsive, host/process-stopped, clients/clients-paused, replication/failover-hangs]
  ruled_out_by:
    - sql: |
        SELECT COUNT(*) AS nodes FROM node HAVING MIN(state = 'answered')
      source: connect
      text: "{nodes:plural(node answers|nodes answer)}, and no other is listed"
  check:
    en: |
      On its machine, see whether the process is stopped, swapping or waiting for the disk:
        rcdoctor scan {seed} --ssh
    zh: |
      在它的机器上查看进程是否被暂停、正在换页或等待磁盘：
        rcdoctor scan {seed} --ssh

node-pauses:
  title:
    en: A node pauses for longer than the client waits
    zh: 节点的停顿时间超过了客户端的等待时间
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
    en: |
      Measure for a minute, and compare the longest time with the timeout of the client:
        rcdoctor why slow {node} --for 60s
    zh: |
      测量一分钟，把最长耗时与客户端超时比较：
        rcdoctor why slow {node} --for 60s
  fix:
    en: |
      Find what makes it pause, and who; a timeout above {worst_ms} ms in the client only hides it:
        rcdoctor why slow {node} --for 30s
    zh: |
      查明是什么、是谁让它停顿；把客户端超时调到 {worst_ms} 毫秒以上只会掩盖问题：
        rcdoctor why slow {node} --for 30s
  options: [timeout, redirects]

slow-command:
  title:
    en: A slow command keeps all other clients waiting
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
        -- One call can explain a recent timeout, but not lasting slowness.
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
    en: |
      Compare the entries with the time of the error:
        redis-cli -u redis://{node} SLOWLOG GET 20
    zh: |
      把记录与出错时间比较：
        redis-cli -u redis://{node} SLOWLOG GET 20
  remaining_check:
    en: |
      Measure while the error occurs, to see which command and client take the time:
        rcdoctor why slow {seed} --for 60s
    zh: |
      在出错期间测量，查看是哪个命令和客户端占用了时间：
        rcdoctor why slow {seed} --for 60s
  fix:
    en: |
      A server runs one command at a time. Replace {command} with steps that are short: SCAN in place of KEYS, ranges of
      large collections, UNLINK in place of DEL. Its arguments are here:
        redis-cli -u redis://{node} SLOWLOG GET 20
    zh: |
      服务器一次只执行一条命令。请把 {command} 拆成短小的步骤：用 SCAN 代替 KEYS，大集合分段处理，用 UNLINK 代替 DEL。参数见：
        redis-cli -u redis://{node} SLOWLOG GET 20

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
      text: "{nodes:plural(node answers|nodes answer)}, and no other is listed"
  check:
    en: |
      See whether the node answers BUSY:
        redis-cli -u redis://{node} PING
    zh: |
      查看节点是否返回 BUSY：
        redis-cli -u redis://{node} PING
  remaining_check:
    en: |
      Measure while the error occurs, to see which command and client take the time:
        rcdoctor why slow {seed} --for 60s
    zh: |
      在出错期间测量，查看是哪个命令和客户端占用了时间：
        rcdoctor why slow {seed} --for 60s

overloaded:
  title:
    en: A node has more work than it can do
    zh: 节点的负载超过了它的处理能力
  measured: true
  confirmed_by: [clients/cpu-saturated, traffic/accept-queue-full]
  suggested_by:
    - clients/hot-node
    - clients/hot-key-or-slot
    - clients/monitor-attached
    - clients/connection-churn
    - clients/slot-map-storm
    - traffic/noisy-client
    - host/too-many-nodes-per-host
    - persistence/appendfsync-always
  check:
    en: |
      Compare the requests and CPU time of the masters:
        redis-cli -u redis://{node} INFO stats cpu
    zh: |
      比较各主节点的请求量和 CPU 时间：
        redis-cli -u redis://{node} INFO stats cpu
  remaining_check:
    en: |
      Measure while the error occurs, to see which command and client take the time:
        rcdoctor why slow {seed} --for 60s
    zh: |
      在出错期间测量，查看是哪个命令和客户端占用了时间：
        rcdoctor why slow {seed} --for 60s

network-slow:
  title:
    en: The network is slow, or loses packets
    zh: 网络缓慢或丢包
  confirmed_by: [network/packet-loss, network/large-packets-lost, network/high-latency, network/rate-limited]
  suggested_by: [topology/node-slow, network/card-loses-link]
  check:
    en: |
      Measure from the machine of the application:
        redis-cli -u redis://{node} --latency
    zh: |
      在应用所在的机器上测量：
        redis-cli -u redis://{node} --latency

blocking-command:
  title:
    en: A blocking command waits for longer than the socket timeout
    zh: 阻塞命令的等待时间超过了套接字超时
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
    en: The timeout of the client must be longer than that of BLPOP, XREAD BLOCK or WAIT; a subscriber needs none.
    zh: 客户端超时必须长于 BLPOP、XREAD BLOCK 或 WAIT 的超时；订阅连接不应设置超时。
  options: [timeout]

client-busy:
  title:
    en: The application itself is too busy to read the reply, or waits too briefly
    zh: 应用自身太忙而来不及读取应答，或等待时间太短
  suggested_by: [traffic/client-gives-up, traffic/slow-reader]
  check:
    en: |
      Look at its CPU limit, garbage collection, and blocked threads or event loop at that time. A capture shows when
      the reply arrived:
        rcdoctor scan {seed} --capture 60s
    zh: |
      查看当时应用的 CPU 限额、垃圾回收，以及线程或事件循环是否被阻塞。抓包可以看出应答何时到达：
        rcdoctor scan {seed} --capture 60s
  options: [timeout]

loading:
  title:
    en: A node is loading its data, after a start or a full sync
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
    en: |
      See how long it still takes, and let clients retry:
        redis-cli -u redis://{node} INFO persistence
    zh: |
      查看还需要多久，并让客户端重试：
        redis-cli -u redis://{node} INFO persistence
  fix:
    en: >-
      Wait until it has loaded, and let clients retry meanwhile. If this recurs, find out why it restarts or syncs
      again.
    zh: 等待加载完成，期间让客户端重试。如果反复出现，请查明它为何重启或重新同步。

memory-full:
  title:
    en: A node has reached maxmemory, and can't evict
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
    en: |
      Compare used_memory with maxmemory on each master:
        redis-cli -u redis://{node} INFO memory
    zh: |
      在每个主节点上比较 used_memory 和 maxmemory：
        redis-cli -u redis://{node} INFO memory
  fix:
    en: >-
      Raise maxmemory if the machine has room, add masters, or delete keys. Choose a policy that evicts only if every
      key may be lost.
    zh: 如果机器还有内存，请调大 maxmemory；否则增加主节点或删除键。只有所有键都允许丢失时，才可改用淘汰策略。

memory-wasted:
  title:
    en: A few keys, buffers or scripts take much of the memory
    zh: 少数键、缓冲区或脚本占用了大量内存
  confirmed_by:
    - memory/client-buffers-heavy
    - memory/overhead-eats-budget
    - memory/keys-pile-up
    - memory/script-cache-growth
    - memory/fragmentation-high
    - traffic/memory-filled
  suggested_by: [memory/one-key-takes-most, slots/data-unbalanced, slots/one-slot-holds-most, clients/big-key]
  unlikely_if:
    - sql: |
        SELECT COUNT(DISTINCT n.node) AS nodes
        FROM node AS n
        LEFT JOIN config AS c ON c.node = n.node AND c.name = 'maxmemory' AND c.origin = 'live'
        HAVING MIN(n.state = 'answered' AND COALESCE(c.value = '0' AND :error = 'OOM', 0))
      source: CONFIG GET
      text: "maxmemory 0 on {nodes:plural(node)}"
  check:
    en: |
      See what takes it:
        redis-cli -u redis://{node} MEMORY STATS
    zh: |
      查看内存的去向：
        redis-cli -u redis://{node} MEMORY STATS
  remaining_check:
    en: |
      See which keys take it:
        rcdoctor keys {node}
    zh: |
      查看是哪些键占用了内存：
        rcdoctor keys {node}

machine-memory:
  title:
    en: The machine has too little memory
    zh: 机器内存不足
  confirmed_by: [host/killed-for-memory, memory/swapped-out, memory/maxmemory-over-ram, memory/maxmemory-unset]
  suggested_by: [memory/cow-oom-risk, host/overcommit-off]
  check:
    en: |
      Look at its free memory and its kernel log:
        rcdoctor scan {seed} --ssh
    zh: |
      查看机器的空闲内存和内核日志：
        rcdoctor scan {seed} --ssh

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
      text: "the last RDB and AOF writes are ok on {nodes:plural(node)}"
  check:
    en: |
      Its log says why: a full disk, a folder that it may not write, or a refused fork:
        rcdoctor scan {seed} --ssh
    zh: |
      原因见它的日志：磁盘已满、目录不可写，或 fork 被拒绝：
        rcdoctor scan {seed} --ssh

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
    en: |
      The address of the application must lead to the master, also after a failover:
        redis-cli -u redis://{node} ROLE
    zh: |
      应用所用的地址必须指向主节点，故障转移之后也是如此：
        redis-cli -u redis://{node} ROLE
  remaining_check:
    en: See whether the address that the application uses leads to the master, also after a failover.
    zh: 查看应用所用的地址是否指向主节点，故障转移之后也是如此。
  fix:
    en: >-
      Send writes to the master: use a Sentinel or cluster client, or an address that follows the master, and reconnect
      after READONLY. If nobody made {node} a replica, somebody else can reach its port: close it, and set a password.
    zh: "把写请求发给主节点：使用 Sentinel 或集群客户端，或始终指向主节点的地址，并在收到 READONLY 后重连。如果没有人把 {node} 设为从节点，说明外人能访问它的端口：请关闭端口并设置密码。"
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
    en: |
      Compare min_slaves_good_slaves with that setting:
        redis-cli -u redis://{node} INFO replication
    zh: |
      把 min_slaves_good_slaves 与该配置比较：
        redis-cli -u redis://{node} INFO replication

replica-login:
  title:
    en: A replica can't log in to its master
    zh: 从节点无法登录主节点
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
  check:
    en: >-
      On each node, masterauth must be the requirepass of the others. The log of the replica has the reply of its
      master.
    zh: 每个节点的 masterauth 都必须等于其他节点的 requirepass。主节点的应答见从节点的日志。

sync-fails:
  title:
    en: A replica's full sync does not complete
    zh: 从节点的全量同步无法完成
  confirmed_by:
    - replication/full-sync-loop
    - replication/sync-breaks-off
    - replication/replica-sync-frozen
    - replication/replica-older-rdb-version
    - replication/no-room-for-copy
    - traffic/replica-buffer-full
  suggested_by:
    - replication/repl-backlog-too-small
    - replication/replica-buffer-limit-risky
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
    en: "The log of the master says what ends it: the output buffer limit for replicas, repl-timeout, or a failed save."
    zh: 中断的原因见主节点的日志：从节点输出缓冲区限额、repl-timeout，或保存失败。

link-down:
  title:
    en: A replica has lost its master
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
    en: |
      Look at master_host and master_link_status on the replica:
        redis-cli -u redis://{node} INFO replication
    zh: |
      在从节点上查看 master_host 和 master_link_status：
        redis-cli -u redis://{node} INFO replication

replica-lags:
  title:
    en: A replica applies writes more slowly than they come
    zh: 从节点应用写入的速度跟不上
  confirmed_by: [replication/replica-lagging, replication/copy-differs]
  check:
    en: |
      Compare the offsets on the master. Replication is asynchronous: to read your own writes, read from the master or
      use WAIT:
        redis-cli -u redis://{node} INFO replication
    zh: |
      在主节点上比较偏移量。复制是异步的：要读到自己的写入，请从主节点读取或使用 WAIT：
        redis-cli -u redis://{node} INFO replication
  remaining_check:
    en: Replication is asynchronous. To read its own writes, the application must read from the master or use WAIT.
    zh: 复制是异步的。要读到自己的写入，应用必须从主节点读取或使用 WAIT。
  options: [replica_reads]

evicted:
  title:
    en: Keys were evicted to make room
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
    en: |
      Look at evicted_keys on each master:
        redis-cli -u redis://{node} INFO stats
    zh: |
      在每个主节点上查看 evicted_keys：
        redis-cli -u redis://{node} INFO stats
  fix:
    en: Give the masters more memory. Keep data that must not be lost on servers with maxmemory-policy noeviction.
    zh: 为主节点增加内存。不能丢失的数据应放在 maxmemory-policy 为 noeviction 的服务器上。

flushed:
  title:
    en: Somebody ran FLUSHALL or FLUSHDB
    zh: 有人执行了 FLUSHALL 或 FLUSHDB
  suggested_by:
    - auth/save-path-hijacked
    - sql: |
        SELECT node, command, calls FROM command_stat WHERE command IN ('flushall', 'flushdb') AND calls > 0
      source: "{node} INFO commandstats"
      text: "{command}: {calls:plural(call)} since the start"
  unlikely_if:
    - sql: |
        SELECT COUNT(DISTINCT n.node) AS nodes
        FROM node AS n
        LEFT JOIN command_stat AS s ON s.node = n.node AND s.command IN ('flushall', 'flushdb')
        HAVING MIN(n.state = 'answered' AND COALESCE(s.node IS NULL AND n.node IN (SELECT o.node FROM
          command_stat AS o), 0))
          AND NOT EXISTS (SELECT 1 FROM command_stat AS r WHERE r.command = 'config|resetstat')
      source: INFO commandstats
      text: "no flush since the start on {nodes:plural(node)}"
  check:
    en: |
      Look for cmdstat_flushall and cmdstat_flushdb:
        redis-cli -u redis://{node} INFO commandstats
    zh: |
      查找 cmdstat_flushall 和 cmdstat_flushdb：
        redis-cli -u redis://{node} INFO commandstats
  remaining_check:
    en: |
      The counters show neither when nor who. Search the applications, their tests and deployment scripts for a flush,
      such as clearing a cache. If you deny both commands to their users, ACL LOG names the next client that tries.
    zh: |
      计数器不记录时间和来源。请在应用、测试和部署脚本中查找清库操作，例如清空缓存。对这些用户禁用这两个命令后，ACL LOG 会记下下一个尝试的客户端。

restarted-empty:
  title:
    en: A master was restarted without its data
    zh: 主节点重启时没有加载数据
  confirmed_by:
    - persistence/data-lost
    - persistence/dump-not-loaded
    - replication/only-copy
    - slots/wrong-data-file
    # A new id alone loses nothing: the node may have its keys, or a replica may.
    - sql: |
        SELECT n.node AS node, s.slot_count AS slots
        FROM ghost_member AS g
        JOIN shard AS s ON s.master_id = g.id AND s.slot_count > 0 AND s.live_replicas = 0
        JOIN node AS n ON n.known_nodes = 1 AND n.keys = 0 AND (g.new_id = n.id OR g.address IS NULL)
      source: "{node} INFO and CLUSTER NODES"
      text: "a new id and no keys; the old id has {slots:plural(slot)} and no live replica"
  suggested_by:
    - replication/master-restart-wipes-replicas
    - sql: |
        SELECT n.node AS node, n.uptime_seconds AS uptime
        FROM node AS n
        JOIN info AS i ON i.node = n.node AND i.field = 'rdb_last_load_keys_loaded' AND i.value = '0'
        JOIN persistence AS p ON p.node = n.node AND p.aof_enabled = 0
        WHERE n.role = 'master' AND n.uptime_seconds < 86400
          AND (n.cluster_enabled IS NOT 1 OR n.slots_owned > 0)
          -- A promoted replica has its data from its master.
          AND n.node NOT IN (SELECT r.node FROM replication AS r WHERE r.replid2 GLOB '*[^0]*')
        ORDER BY n.uptime_seconds
      source: "{node} INFO"
      text: "started {uptime:duration} ago, rdb_last_load_keys_loaded:0, aof_enabled:0"
  check:
    en: |
      Copy its data folder before anything else. Then see which files it has, and which it loaded:
        rcdoctor scan {seed} --ssh
    zh: |
      先备份它的数据目录，再查看有哪些文件、加载了哪些：
        rcdoctor scan {seed} --ssh
  fix:
    en: Look for its former folder or volume, or for a backup. Keep nodes.conf and the data on a volume that lasts.
    zh: 寻找它原来的目录、卷或备份。把 nodes.conf 和数据放在持久的卷上。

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
    en: |
      See which TTL the application sets, and in which unit:
        redis-cli -u redis://{node} TTL KEY
    zh: |
      查看应用设置的 TTL 及其单位：
        redis-cli -u redis://{node} TTL KEY

keys-elsewhere:
  title:
    en: The keys are on another node, or in another database
    zh: 键在别的节点或别的数据库中
  confirmed_by: [slots/keys-in-unowned-slot, replication/two-masters, traffic/keys-missing]
  check:
    en: |
      KEYS, SCAN and DBSIZE see only the node that is asked. Ask each master:
        redis-cli -u redis://{node} INFO keyspace
    zh: |
      KEYS、SCAN 和 DBSIZE 只能看到被询问的节点，请逐个询问主节点：
        redis-cli -u redis://{node} INFO keyspace
  remaining_check:
    en: |
      Compare the database and key prefix of writers and readers. KEYS, SCAN and DBSIZE see one database of one node;
      this covers all:
        rcdoctor keys {seed}
    zh: |
      比较写入方和读取方的数据库与键前缀。KEYS、SCAN 和 DBSIZE 只能看到一个节点的一个数据库；下面的命令涵盖全部：
        rcdoctor keys {seed}

replica-names-other-master:
  title:
    en: The replica follows another master, or names its master by host name and the Sentinel by address
    zh: 从节点跟随着另一个主节点，或者它用主机名指代主节点而 Sentinel 用的是地址
  suggested_by: [sentinel/two-groups, sentinel/masters-differ]
  check:
    en: Compare master_host of the replica with the end of the line. Write it alike in replicaof and sentinel monitor.
    zh: 比较 INFO replication 中的 master_host 与该行末尾的地址。replicaof 和 sentinel monitor 中的写法应当一致。
