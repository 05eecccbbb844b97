# This file lists the causes that involve slots, cluster membership, failovers and redirects.

slots-uncovered:
  for: cluster
  title:
    en: Some slots are not assigned to any master
    zh: 有槽没有归属
  confirmed_by:
    - slots/slot-uncovered
    - topology/cluster-not-formed
    - slots/slot-owner-dropped
    - slots/slot-move-unfinished
    - sql: |
        SELECT i.node AS node, i.slots_assigned AS slots
        FROM cluster_info AS i
        JOIN node AS n ON n.node = i.node
        WHERE n.seed = 1 AND i.slots_assigned < 16384
      source: "{node} CLUSTER INFO"
      text: "cluster_slots_assigned:{slots}"
  suggested_by:
    - topology/isolated-node
    - sql: SELECT node, count FROM error_stat WHERE error = 'CLUSTERDOWN' AND :symptom = 'slot-not-served'
      source: "{node} INFO errorstats"
      text: "errorstat_CLUSTERDOWN:count={count}; a slot may have been unassigned earlier"
  unlikely_if:
    - sql: |
        SELECT COUNT(DISTINCT n.node) AS nodes
        FROM node AS n
        LEFT JOIN cluster_info AS i ON i.node = n.node
        HAVING MIN(n.state = 'answered' AND COALESCE(i.slots_assigned = 16384, 0))
      source: CLUSTER INFO
      text: "cluster_slots_assigned:16384 on {nodes:plural(node)}"
  ruled_out_by:
    - &no_cluster
      sql: SELECT COUNT(cluster_enabled) AS nodes FROM node HAVING MAX(cluster_enabled) = 0
      source: INFO cluster
      text: "cluster_enabled:0 on {nodes:plural(node)}"
  check:
    - text: Check that every node reports cluster_slots_assigned:16384.
      zh: 确认每个节点都显示 cluster_slots_assigned:16384。
      run: CLUSTER INFO
  fix:
    - text: This node does not know the owner of every slot. Set OTHER_NODE to another node of the cluster. Scan both
        nodes to see whether they are connected and which node should own the remaining slots.
      zh: "该节点不知道所有槽的归属。请把它与一个它本应认识的节点（OTHER_NODE）一起扫描，查看它们是否已互相认识，\
        以及其余的槽应归谁。"
      rcdoctor: scan {node} {OTHER_NODE}

bus-broken:
  for: cluster
  title:
    en: Nodes can't reach each other over the cluster bus
    zh: 节点之间的集群总线不通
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
  ruled_out_by:
    - *no_cluster
  unlikely_if:
    - sql: |
        SELECT COUNT(DISTINCT n.node) AS nodes
        FROM node AS n
        LEFT JOIN cluster_info AS i ON i.node = n.node
        HAVING MIN(n.state = 'answered' AND COALESCE(n.known_nodes > 1 AND i.state = 'ok' AND i.slots_pfail = 0
          AND NOT EXISTS (SELECT 1 FROM blind_spot), 0))
          AND MIN(n.node IN (SELECT node FROM collection WHERE collector = 'CLUSTER NODES' AND status = 'ok'))
      source: CLUSTER INFO, CLUSTER NODES
      text: cluster_state:ok and no broken bus link found on {nodes:plural(node)}
  check:
    - text: Look for links that are disconnected. Each node must reach the bus port of all other nodes, by default the
        client port plus 10000.
      zh: 查找状态为 disconnected 的连接。每个节点都必须能访问其他节点的总线端口（默认为客户端端口加 10000）。
      run: CLUSTER NODES

views-disagree:
  for: cluster
  title:
    en: The nodes disagree about slot ownership
    zh: 节点对槽的归属看法不一致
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
  ruled_out_by:
    - *no_cluster
    - sql: |
        SELECT COUNT(DISTINCT n.node) AS nodes
        FROM node AS n
        HAVING MIN(n.state = 'answered' AND COALESCE(NOT EXISTS (SELECT 1 FROM slot_disagreement) AND NOT EXISTS
          (SELECT 1 FROM slot_conflict) AND NOT EXISTS (SELECT 1 FROM unknown_member) AND NOT EXISTS (SELECT 1 FROM
          slot_disowned), 0))
          AND MIN(n.node IN (SELECT node FROM collection WHERE collector = 'CLUSTER NODES' AND status = 'ok'))
      source: CLUSTER NODES
      text: the same members and slot owners on {nodes:plural(node)}
  check:
    - text: Compare the slots that each node lists.
      zh: 比较每个节点列出的槽。
      run: CLUSTER NODES

slot-open:
  for: cluster
  title:
    en: A slot migration is in progress or was interrupted
    zh: 槽正在迁移，或迁移中途停止
  confirmed_by:
    - slots/slot-migration-interrupted
    - slots/slot-half-open
    - slots/slot-open-to-gone-node
    - slots/slot-move-unfinished
    - traffic/ask-stuck
    - sql: |
        SELECT node, slot, direction FROM open_slot WHERE slot = :slot OR :slot IS NULL AND :error = 'TRYAGAIN'
      source: "{node} CLUSTER NODES"
      text: "slot {slot} is {direction}"
  ruled_out_by:
    - *no_cluster
    - sql: |
        SELECT COUNT(DISTINCT n.node) AS nodes
        FROM node AS n
        HAVING MIN(n.state = 'answered' AND COALESCE(NOT EXISTS (SELECT 1 FROM open_slot), 0))
          AND MIN(n.node IN (SELECT node FROM collection WHERE collector = 'CLUSTER NODES' AND status = 'ok'))
      source: CLUSTER NODES
      text: "no open slot on {nodes:plural(node)}"
  check:
    - text: On each master, look for slots in square brackets.
      zh: 在每个主节点上查找方括号中的槽。
      run: CLUSTER NODES
  fix:
    - text: While a slot is migrating, clients must follow ASK and retry after TRYAGAIN. If no reshard is running,
        preview the repair of the unfinished migration.
      zh: 槽迁移期间，客户端必须跟随 ASK，并在 TRYAGAIN 后重试。如果没有正在进行的迁移，请查看关闭该槽的计划。
      rcdoctor: fix {seed}
  options: [redirects]

redirect-not-followed:
  for: cluster
  title:
    en: The client does not follow redirects; its cluster mode or retries may be disabled
    zh: 客户端不跟随重定向：它可能没有使用集群模式，或不允许重试
  confirmed_by:
    - sql: |
        SELECT e.node AS node, e.count AS count, :owner AS owner
        FROM error_stat AS e
        JOIN node AS n ON n.node = e.node AND n.role = 'master'
        WHERE e.error = 'MOVED' AND :symptom = 'moved' AND :owner = COALESCE(:node, :owner) AND e.node <> :owner
          AND NOT EXISTS (SELECT 1 FROM slot_disagreement) AND NOT EXISTS (SELECT 1 FROM client_route AS r WHERE
          r.result IS NOT 'ok')
        ORDER BY e.count DESC
      source: "{node} INFO errorstats"
      text: "errorstat_MOVED:count={count}; all nodes agree that {owner} owns slot {slot}"
  suggested_by:
    - clients/client-not-cluster-aware
    - sql: |
        SELECT e.node AS node, e.count AS count
        FROM error_stat AS e
        JOIN node AS n ON n.node = e.node
        WHERE e.error = 'MOVED' AND n.role = 'master'
        ORDER BY e.count DESC
      source: "{node} INFO errorstats"
      text: "errorstat_MOVED:count={count}"
  ruled_out_by:
    - *no_cluster
  check:
    - text: >-
        Check that the application uses the cluster client of its library, and is allowed to follow several redirects.
        With redis-cli, use the option -c.
      zh: 确认应用使用的是客户端库的集群客户端，并且允许跟随多次重定向。使用 redis-cli 时要加 -c 选项。
  fix:
    - text: Use the cluster client of the library, and let it follow several redirects. With redis-cli, use the option
        -c.
      zh: 使用客户端库的集群客户端，并允许它跟随多次重定向。使用 redis-cli 时要加 -c 选项。
  options: [cluster, redirects]

readonly-per-connection:
  for: cluster
  title:
    en: The client reads from a replica on a connection that has not sent READONLY
    zh: READONLY 只对单个连接有效，而读请求来自另一个连接
  confirmed_by:
    - sql: |
        SELECT n.node AS node, SUM(s.rejected) AS rejected, MAX(r.calls) AS calls
        FROM node AS n
        JOIN member AS m ON m.node = n.node AND m.master = COALESCE(:owner, :node, m.master)
        JOIN error_stat AS e ON e.node = n.node AND e.error = 'MOVED'
        JOIN command_stat AS s ON s.node = n.node AND s.rejected > 0
        JOIN command_stat AS r ON r.node = n.node AND r.command = 'readonly' AND r.calls > 0
        WHERE (s.command GLOB '*get*' OR s.command GLOB '*range*' OR s.command IN ('exists', 'smembers', 'ttl'))
        GROUP BY n.node
      source: "{node} INFO commandstats"
      text: clients sent READONLY {calls:plural(time)}, but this replica still rejected {rejected:plural(read)}
  ruled_out_by:
    - *no_cluster
    - sql: |
        SELECT COUNT(DISTINCT n.node) AS nodes
        FROM node AS n
        LEFT JOIN command_stat AS s ON s.node = n.node AND s.command = 'readonly'
        HAVING MIN(n.state = 'answered' AND COALESCE(s.node IS NULL, 0))
          AND MIN(n.node IN (SELECT o.node FROM command_stat AS o))
      source: INFO commandstats
      text: no READONLY calls on {nodes:plural(node)}
  check:
    - text: On the replica, check that the application's connections have the flag r, which allows reads.
      zh: 在从节点上确认应用的连接带有允许读取的 r 标志。
      run: CLIENT LIST
  remaining_check:
    - text: Check whether the application sends READONLY on every connection to a replica.
      zh: 查看应用是否在每个到从节点的连接上都发送了 READONLY。
  fix:
    - text: Send READONLY on every new connection to a replica, or let the library send it. This includes each
        connection of a pool, and each run of redis-cli.
      zh: "在连向从节点的每个新连接上发送 READONLY，或交给客户端库发送。连接池中的每个连接、每次运行 redis-cli，\
        都需要这样做。"
  options: [replica_reads]

replica-redirects:
  for: cluster
  title:
    en: The client sends commands to a replica, which redirects them to its master
    zh: 客户端访问的是从节点，被重定向到主节点
  confirmed_by: [traffic/replica-without-readonly]
  suggested_by:
    - sql: |
        SELECT e.node AS node, e.count AS count
        FROM error_stat AS e
        JOIN node AS n ON n.node = e.node
        WHERE e.error = 'MOVED' AND n.role = 'replica'
        ORDER BY e.count DESC
      source: "{node} INFO errorstats"
      text: "errorstat_MOVED:count={count}"
  ruled_out_by:
    - sql: |
        SELECT COUNT(DISTINCT n.node) AS nodes
        FROM node AS n
        LEFT JOIN error_stat AS e ON e.node = n.node AND e.error = 'MOVED'
        HAVING MIN(n.state = 'answered' AND COALESCE((n.role = 'master' OR n.version_num >= 60200 AND e.node IS NULL),
          0))
      source: INFO errorstats
      text: no MOVED errors on any replica ({nodes:plural(node)} checked)
  check:
    - text: Check whether the node is a replica. A replica redirects all writes, and all reads unless the connection has
        sent READONLY.
      zh: 查看该节点是否为从节点。从节点会重定向所有写请求；连接没有发送 READONLY 时，读请求也会被重定向。
      run: ROLE
  remaining_check:
    - text: Check whether the application writes to a replica, or reads from one without READONLY.
      zh: 查看应用是否向从节点写入，或者未发送 READONLY 就从它读取。
  options: [replica_reads, refresh]

retry-at-random-node:
  for: cluster
  title:
    en: After a timeout, the client retries on a random node and is redirected
    zh: 超时后客户端向随机节点重试，因而被重定向
  suggested_by:
    - sql: |
        SELECT node, pauses, worst_ms, window_ms FROM ping_series WHERE pauses > 0 ORDER BY worst_ms DESC
      source: "PING to {node}"
      text: "{pauses:plural(pause)} in {window_ms} ms, the longest {worst_ms} ms"
  check:
    - text: Raise the client's timeout above the longest pause. Allow more redirects too, because each retry counts as
        a redirect.
      zh: 把客户端超时调到大于停顿时间，并允许更多次重定向：每次重试都会消耗一次。
  options: [timeout, redirects]

stale-map:
  for: cluster
  title:
    en: The client uses an outdated slot map or master address
    zh: 客户端仍在使用旧的槽映射表或旧的主节点
  suggested_by:
    - traffic/old-master-address
    - topology/ghost-node
    - sql: |
        SELECT m.node AS node
        FROM member AS m
        WHERE m.node = :node AND m.slot_count = 0 AND (m.role = 'master' OR m.answered = 0)
      source: CLUSTER NODES
      text: the node in the error message ({node}) owns no slots
    - sql: |
        SELECT COUNT(*) AS nodes
        FROM member
        -- A host name may be an alias of a known node. Only an IP address or localhost can indicate an unknown server.
        WHERE :address IS NOT NULL AND :node IS NULL
          AND (:host = 'localhost' OR :host GLOB '*:*' OR :host NOT GLOB '*[^0-9.]*')
        HAVING COUNT(*) > 1
      source: CLUSTER NODES
      text: the address in the error message ({address}) matches no member that rcdoctor found
  check:
    - text: If restarting the application helps, enable topology refresh in its library, and do not hard-code the
        address of a master.
      zh: 如果重启应用就能恢复，请在客户端库中开启拓扑刷新，并且不要写死主节点的地址。
  options: [refresh]

recent-failover:
  title:
    en: A failover took place, during which requests can fail
    zh: 发生过故障转移，期间请求可能失败
  confirmed_by: [topology/failover-churn, sentinel/failovers-often]
  suggested_by:
    - traffic/failover
    - sql: |
        SELECT i.node AS node, i.votes_asked AS votes
        FROM cluster_info AS i
        JOIN node AS n ON n.node = i.node AND n.role = 'master'
        WHERE i.votes_asked > 0
      source: "{node} CLUSTER INFO"
      text: this master sent {votes:plural(request)} for failover votes when it was a replica
  ruled_out_by:
    - sql: |
        SELECT COUNT(DISTINCT n.node) AS nodes
        FROM node AS n
        LEFT JOIN cluster_info AS i ON i.node = n.node
        HAVING MIN(n.state = 'answered' AND COALESCE(n.uptime_seconds > 3600 AND i.node IS NOT NULL AND EXISTS (SELECT
          1 FROM info AS f WHERE f.node = n.node AND f.field = 'second_repl_offset' AND f.value = '-1')
          AND COALESCE(i.votes_asked, 0) + COALESCE(i.votes_given, 0) = 0, 0))
      source: CLUSTER INFO
      text: no failover votes on {nodes:plural(node)} since startup, over an hour ago
  check:
    - text: Compare the time of the error with the failovers in the logs. Clients must keep retrying for longer than a
        failover takes.
      zh: 把出错时间与日志中的故障转移时间比较。客户端的重试时间必须长于故障转移所需的时间。
    - if: not in container
      rcdoctor: scan {seed} --ssh -v
    - if: [in container, all.masters]
      on: all.masters
      grep_log: Failover election won|MASTER MODE enabled
  options: [redirects, refresh]

recent-restart:
  title:
    en: A node was restarted
    zh: 有节点重启过
  confirmed_by:
    - host/restart-loop
    - host/server-crashed
    - host/killed-for-memory
    - host/pod-restarted
    - topology/node-comes-and-goes
  suggested_by:
    - host/recent-restarts
    - sql: |
        SELECT node, uptime_seconds
        FROM node
        WHERE uptime_seconds < 3600 AND uptime_seconds + 5 < (SELECT MAX(o.uptime_seconds) FROM node AS o)
      source: "{node} INFO server"
      text: uptime_in_seconds:{uptime_seconds}, shorter than on other nodes
    - sql: SELECT node, uptime_seconds FROM node WHERE uptime_seconds < 300 AND (SELECT COUNT(*) FROM node) = 1
      source: "{node} INFO server"
      text: "uptime_in_seconds:{uptime_seconds}"
  ruled_out_by:
    - sql: |
        SELECT COUNT(DISTINCT n.node) AS nodes
        FROM node AS n
        HAVING MIN(n.state = 'answered' AND COALESCE(n.uptime_seconds > 86400, 0))
      source: INFO server
      text: "an uptime of more than a day on {nodes:plural(node)}"
  check:
    - text: Compare the time of the error with the uptime of each node, and look in the log for the cause of the
        restart.
      zh: 把出错时间与各节点的运行时长比较，并在日志中查找重启的原因。
    - if: not in container
      rcdoctor: scan {seed} --ssh -v
    - if: [in container, uptime_seconds]
      server: previous_log

back-before-timeout:
  for: cluster
  title:
    en: The master restarted without a failover, probably within cluster-node-timeout
    zh: 主节点重启了但没有发生故障转移，很可能在节点超时之前就已恢复
  confirmed_by:
    - sql: |
        SELECT n.node AS node, n.uptime_seconds AS uptime, n.node_timeout_ms AS node_timeout_ms, t.replica AS replica
        FROM node AS n
        JOIN takeover AS t ON t.master = n.node AND t.eligible = 1
        JOIN node AS r ON r.node = t.replica AND r.uptime_seconds > n.uptime_seconds + 2
        JOIN cluster_info AS i ON i.node = r.node AND COALESCE(i.votes_asked, 0) = 0
        WHERE n.uptime_seconds < 86400 AND EXISTS (SELECT 1 FROM bus_link AS b WHERE b.age_ms > (n.uptime_seconds + 1)
          * 1000)
      source: "{node} INFO, {replica} CLUSTER INFO"
      text: >-
        the master started {uptime:duration} ago, and its replica has not attempted a failover (cluster-node-timeout
        {node_timeout_ms})
  suggested_by:
    - sql: |
        SELECT n.node AS node, n.uptime_seconds AS uptime, n.node_timeout_ms AS node_timeout_ms, t.replica AS replica
        FROM node AS n
        JOIN takeover AS t ON t.master = n.node AND t.eligible = 1
        JOIN node AS r ON r.node = t.replica AND r.uptime_seconds > n.uptime_seconds + 2
        JOIN cluster_info AS i ON i.node = r.node AND COALESCE(i.votes_asked, 0) = 0
        WHERE n.uptime_seconds < 86400
      source: "{node} INFO, {replica} CLUSTER INFO"
      text: >-
        the master started {uptime:duration} ago, and its replica has not attempted a failover (cluster-node-timeout
        {node_timeout_ms})
  ruled_out_by:
    - *no_cluster
  check:
    - text: >-
        Check how long the master was down. Replicas wait for cluster-node-timeout plus about a second before they start
        a failover.
      zh: 查看主节点宕机了多久。从节点要等待 cluster-node-timeout 再加约一秒才会接管。
  fix:
    - text: >-
        This is by design: a master is replaced only after it has been unreachable for {node_timeout_ms} ms. Before a
        planned restart, fail over to a replica.
      zh: 这是设计如此：主节点失联 {node_timeout_ms} 毫秒之后才会被替换。计划内重启前，请先把主节点角色移交给从节点。
      rcdoctor: drain {seed} {node}
    - text: Do not automatically restart a master that has no persistence. It starts empty, and its replicas then lose
        their data too.
      zh: 不要自动重启没有持久化的主节点。它启动后是空的，其从节点的数据也会随之丢失。

node-timeout-short:
  for: cluster
  title:
    en: cluster-node-timeout is too short to tolerate stalls
    zh: 节点超时太短，难以容忍停顿
  confirmed_by:
    - config/node-timeout-too-low
    - clients/event-loop-blocked
    - sentinel/down-after-too-short
    - config/wrong-unit
    - sql: |
        SELECT p.node AS node, p.worst_ms AS worst_ms, n.node_timeout_ms AS node_timeout_ms
        FROM ping_series AS p
        JOIN node AS n ON n.node = p.node AND n.cluster_enabled = 1
        WHERE p.worst_ms > n.node_timeout_ms
        ORDER BY p.worst_ms DESC
      source: "PING to {node}"
      text: "a pause of {worst_ms} ms, with cluster-node-timeout {node_timeout_ms}"
  suggested_by:
    - sql: |
        SELECT node, value
        FROM config
        WHERE name = 'cluster-node-timeout' AND shadowed IS NULL AND CAST(value AS INTEGER) < 2000 LIMIT 1
      source: "{node} CONFIG GET"
      text: "cluster-node-timeout {value}"
  check:
    - text: Check that the node timeout is several times the longest pause. The default is 15000 ms.
      zh: 确认节点超时是最长停顿的数倍。默认值为 15000 毫秒。
      run: CONFIG GET cluster-node-timeout
  remaining_check:
    - text: The node timeout should be several times the longest pause. Measure the pauses for a minute.
      zh: 节点超时应是最长停顿的数倍。请用一分钟测量停顿。
      rcdoctor: why slow {seed} --for 60s
  fix:
    - text: Raise the node timeout on every node.
      zh: 在每个节点上调大节点超时。
      on: all.servers
      set: cluster-node-timeout 15000
    - text: Find out why the nodes pause.
      zh: 查明节点停顿的原因。
      rcdoctor: why slow {node} --for 60s

no-replica-eligible:
  for: cluster
  title:
    en: No replica is eligible for promotion
    zh: 没有从节点能够接管
  confirmed_by:
    - topology/failover-stuck
    - topology/failover-disabled
    - topology/no-replica-can-take-over
    - topology/orphaned-master
    - topology/shard-down
    - sentinel/no-replica-to-promote
  ruled_out_by:
    - sql: |
        SELECT COUNT(*) AS shards
        FROM shard AS s
        HAVING MIN(EXISTS (SELECT 1 FROM takeover AS t WHERE t.master = s.master AND t.eligible = 1))
      source: CLUSTER NODES, INFO replication
      text: every shard has a replica that can be promoted ({shards:plural(shard)} checked)
  check:
    - text: Check what prevents each replica from being promoted.
      zh: 查看各从节点无法接管的原因。
      rcdoctor: query "SELECT replica, obstacle FROM takeover"

no-majority:
  for: cluster
  title:
    en: Too few masters are available to vote for a failover
    zh: 剩余的主节点不足以投票
  confirmed_by:
    - topology/master-majority-lost
    - topology/too-few-masters
    - topology/failover-stuck
  suggested_by: [topology/master-majority-on-one-host]
  ruled_out_by:
    - *no_cluster
    - sql: |
        SELECT MIN(votes) AS votes, MAX(votes_needed) AS needed FROM takeover HAVING MIN(votes >= votes_needed)
      source: CLUSTER NODES
      text: "{votes} masters can vote, and a failover needs {needed}"
  check:
    - text: Check that more than half of the masters with slots are up, as an election requires. A cluster therefore
        needs at least three masters on three hosts.
      zh: 确认超过半数持有槽的主节点在线，否则无法选举。因此集群至少需要三个主节点，分布在三台主机上。

nothing-promotes:
  title:
    en: There is no automatic failover, because neither cluster mode nor Sentinel is used
    zh: 这些服务器既不是集群也没有 Sentinel，不会自动提升从节点
  suggested_by:
    - sql: |
        SELECT COUNT(DISTINCT n.node) AS nodes
        FROM node AS n
        HAVING MIN(n.state = 'answered' AND COALESCE(n.cluster_enabled = 0 AND n.role <> 'sentinel', 0))
      source: INFO
      text: "cluster_enabled:0 on {nodes:plural(node)}, and no Sentinel was found"
  ruled_out_by:
    - sql: SELECT COUNT(cluster_enabled) AS nodes FROM node HAVING MIN(cluster_enabled) = 1
      source: INFO cluster
      text: "cluster_enabled:1 on {nodes:plural(node)}"
  check:
    - text: Replication alone never fails over. If you use Sentinel, pass the address of a Sentinel to rcdoctor.
      zh: 仅靠复制不会发生故障转移。如果有 Sentinel，请把其中一个作为目标。

node-timeout-long:
  for: cluster
  title:
    en: cluster-node-timeout has not elapsed yet
    zh: 节点超时尚未到期
  confirmed_by: [topology/failover-waits]
  suggested_by: [config/node-timeout-too-high, sentinel/notices-late]
  ruled_out_by:
    - *no_cluster
  check:
    - text: Check the node timeout. A master is replaced only after it has been unreachable for that long.
      zh: 查看节点超时。主节点失联这么久之后才会被替换。
      run: CONFIG GET cluster-node-timeout
  remaining_check:
    - text: Compare cluster-node-timeout with how long the master was down.
      zh: 把 cluster-node-timeout 与主节点离线的时长比较。

node-not-empty:
  title:
    en: A node already has keys or cluster state
    zh: 节点已经有键或集群状态
  confirmed_by:
    - slots/slot-already-busy
    - sql: |
        SELECT node, known_nodes, slots_owned, keys
        FROM node
        WHERE (node = :node OR :node IS NULL AND seed = 1) AND cluster_enabled = 1 AND (known_nodes > 1 OR slots_owned
          > 0 OR keys > 0)
      source: "{node} CLUSTER INFO"
      text: the node knows {known_nodes:plural(node)}, owns {slots_owned:plural(slot)} and has {keys:plural(key)}
  check:
    - text: Check that the node knows only itself, owns no slots and has no keys. If the nodes already form a cluster,
        do not create it again.
      zh: 确认该节点只认识自己，没有槽也没有键。如果这些节点已经组成集群，就不要再次创建。
      run: CLUSTER INFO
  remaining_check:
    - text: Run rcdoctor against the node that the error message names. If the nodes already form a cluster, do not
        create it again.
      zh: 请把消息中的节点作为目标。原本就是集群的节点不需要再次创建。
  fix:
    - text: If the cluster already exists, do not create it again. If it is only partly formed, preview the remaining
        steps.
      zh: 如果集群已经存在，就不要再次创建。如果只建了一部分，请查看补全它的计划。
      rcdoctor: fix {seed}
    - text: To use the node in a new cluster, start it with an empty data directory of its own. Keep the old directory
        until its keys are no longer needed.
      zh: 如果要把该节点用于新集群，请用独立的空数据目录启动它。旧目录保留到其中的键不再需要为止。

tool-arguments:
  title:
    en: The cluster tool was called with invalid arguments
    zh: 传给集群工具的参数无法使用
  check:
    - text: Check that your command lists enough nodes for at least three masters and their replicas. Do not abbreviate
        node IDs. With older servers, use IP addresses instead of host names.
      zh: 确认参数中的节点足够组成至少三个主节点及其从节点。节点 ID 必须完整；旧版服务器只接受 IP 地址。

trib-outdated:
  title:
    en: redis-trib.rb or its Ruby gem is incompatible with the servers
    zh: redis-trib.rb 或其 Ruby gem 与服务器不匹配
  suggested_by: [operations/toolchain]
  check:
    - text: Check whether you are using redis-trib.rb. Redis 5 replaced it with the --cluster option of redis-cli, which
        also works with older servers.
      zh: 查看是否在使用 redis-trib.rb。从 Redis 5 起，它由 redis-cli 的 --cluster 选项取代，后者也适用于旧版服务器。
  fix:
    - text: Use the --cluster option of redis-cli, which has the same subcommands. Write --cluster-replicas instead of
        --replicas.
      zh: 改用 redis-cli 的 --cluster 选项，子命令相同。--replicas 要写成 --cluster-replicas。

cli-too-old:
  title:
    en: This redis-cli is too old
    zh: 这个 redis-cli 太旧
  suggested_by: [operations/toolchain]
  check:
    - text: Check that the command-line client is at least as new as the servers. The --cluster option was added in
        Redis 5.
      zh: 确认客户端的版本不低于服务器。--cluster 选项从 Redis 5 起才有。
      shell: "{seed.flavour}-cli --version"
      where: local
      read_only: true

# redis-cli 8.8.0 looks up a node ID only among the reachable nodes.
tool-skips-dead-node:
  title:
    en: A node does not respond, and redis-cli only recognizes the IDs of nodes that respond
    zh: 有节点没有应答，而 redis-cli 只能找到有应答的节点
  confirmed_by:
    - sql: SELECT node, id FROM member WHERE answered = 0 AND fail_votes + pfail_votes + disconnected_votes > 0
      source: CLUSTER NODES
      text: "{node} (node ID {id}) does not respond"
  ruled_out_by:
    - sql: SELECT COUNT(*) AS nodes FROM member HAVING MIN(answered)
      source: connect
      text: every known node responds ({nodes:plural(node)})
  check:
    - text: Check whether that node ID has the flag fail or noaddr.
      zh: 检查该 ID 是否带有 fail 或 noaddr 标志。
      on: seed
      run: CLUSTER NODES
  fix:
    - text: Check that node {id} is the one you want to remove. If it is permanently lost, preview the removal.
      zh: 如果要移除的节点是 {id}，并且它已永久丢失，请查看移除它的计划。
      rcdoctor: fix {seed} --gone {id}

# redis-cli 8.8.0 compares the two values of a key with DEBUG, which is disabled by default since Redis 7.0. In a test,
# --cluster fix with --cluster-replace overwrote the value on the slot's owner with the value from the importing node.
key-on-both-nodes:
  title:
    en: The key exists on both the source and the target, usually because MIGRATE timed out
    zh: 两个节点都有该键，通常是 MIGRATE 超时造成的
  check: &duplicate_key
    - text: >-
        Run this repair, which compares the key on the two nodes and keeps both values if they differ. Do not use
        --cluster-replace, which can overwrite the key's current value with an outdated one.
      zh: 不要使用 --cluster-replace，它可能用过时的值覆盖客户端正在读取的值。下面的修复会比较两个值，不同时两个都保留。
      rcdoctor: fix {seed} --apply --keep-both
  fix: *duplicate_key

# Valkey 9.1.0 waits two seconds for the replicas to acknowledge CLUSTER SETSLOT, regardless of min-replicas-to-write.
setslot-waits:
  for: cluster
  title:
    en: CLUSTER SETSLOT timed out while it waited for a lagging replica (Valkey)
    zh: CLUSTER SETSLOT 等待滞后的从节点时超时（Valkey）
  confirmed_by:
    - sql: |
        SELECT n.node AS node, e.count AS count, s.calls AS calls
        FROM node AS n
        JOIN error_stat AS e ON e.node = n.node AND e.error = 'NOREPLICAS'
        JOIN command_stat AS s ON s.node = n.node AND s.command = 'cluster|setslot' AND s.calls >= e.count
        JOIN config AS c ON c.node = n.node AND c.name = 'min-replicas-to-write' AND c.origin = 'live' AND c.value = '0'
        WHERE n.flavour = 'valkey'
      source: "{node} INFO"
      text: "errorstat_NOREPLICAS:count={count}, {calls:plural(call)} of CLUSTER SETSLOT, min-replicas-to-write 0"
  ruled_out_by:
    - *no_cluster
    - sql: SELECT COUNT(*) AS nodes FROM node WHERE state = 'answered' HAVING MIN(flavour = 'redis')
      source: INFO server
      text: "{nodes:plural(node runs|nodes run)} Redis"
  check:
    - text: Check whether the error came from a reshard, a rebalance or another tool that moves slots.
      zh: 检查该错误是否来自 reshard、rebalance 或其他迁移槽的工具。
  fix:
    - text: "Wait until the replicas of {node} have caught up. Then repair any unfinished slot migration, and continue
        resharding."
      zh: 等待 {node} 的从节点追上进度，然后关闭仍处于迁移状态的槽，再重新迁移。
      rcdoctor: fix {seed}

# GLIDE 2.6.0 retries after TRYAGAIN, and reports only that the request timed out.
tryagain-retries:
  for: cluster
  title:
    en: The client may keep retrying requests whose keys are split by a slot migration
    zh: 请求中的键因槽迁移而分散在两个节点，客户端可能不断重试
  measured: true
  confirmed_by:
    - sql: |
        SELECT o.node AS node, MIN(o.slot) AS slot, e.count AS count
        FROM open_slot AS o JOIN error_stat AS e ON e.node = o.node AND e.error = 'TRYAGAIN'
        GROUP BY o.node
      source: "{node} CLUSTER NODES, INFO"
      text: "slot {slot} is open, errorstat_TRYAGAIN:count={count}"
  ruled_out_by:
    - sql: |
        SELECT COUNT(*) AS nodes FROM node AS n
        LEFT JOIN error_stat AS e ON e.node = n.node AND e.error = 'TRYAGAIN'
        HAVING MIN(n.state = 'answered' AND n.version_num >= 60200 AND e.node IS NULL)
      source: INFO errorstats
      text: no TRYAGAIN errors on {nodes:plural(node)}
  check:
    - text: Check whether a reshard was running at that time.
      zh: 检查当时是否正在迁移槽。
  fix:
    - text: If no reshard is running, preview the steps to finish the migration.
      zh: 如果没有正在进行的迁移，请查看完成这次迁移的计划。
      rcdoctor: fix {seed}

deleted-with-slot:
  for: cluster
  title:
    en: A slot was reassigned before all its keys were migrated
    zh: 迁移槽时没有迁移其中的全部键
  confirmed_by: [slots/keys-deleted-with-slot]
  ruled_out_by: [*no_cluster]
  check:
    - text: Check whether slots were moved at that time. Valkey logs "Deleting keys in dirty slot" on the former owner.
      zh: 检查当时是否迁移过槽。Valkey 会在原来的所有者上记录 "Deleting keys in dirty slot"。
