# Slots, members, failovers and redirects.

slots-uncovered:
  for: cluster
  title:
    en: Slots have no owner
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
  suggested_by: [topology/isolated-node]
  ruled_out_by:
    - sql: |
        SELECT COUNT(DISTINCT n.node) AS nodes
        FROM node AS n
        LEFT JOIN cluster_info AS i ON i.node = n.node
        HAVING MIN(n.state = 'answered' AND COALESCE(i.slots_assigned = 16384, 0))
      source: CLUSTER INFO
      text: "cluster_slots_assigned:16384 on {nodes:plural(node)}"
    - &no_cluster
      sql: SELECT COUNT(cluster_enabled) AS nodes FROM node HAVING MAX(cluster_enabled) = 0
      source: INFO cluster
      text: "cluster_enabled:0 on {nodes:plural(node)}"
  check:
    en: |
      A complete cluster says cluster_slots_assigned:16384 on every node:
        redis-cli -u redis://{node} CLUSTER INFO
    zh: |
      完整的集群在每个节点上都显示 cluster_slots_assigned:16384：
        redis-cli -u redis://{node} CLUSTER INFO
  fix:
    en: |
      This node does not know an owner for every slot. Name all nodes, to see whether they have met and who should own
      the rest:
        rcdoctor scan {node} OTHER-NODES
    zh: |
      该节点不知道所有槽的归属。请列出全部节点，查看它们是否已互相认识、其余的槽应归谁：
        rcdoctor scan {node} OTHER-NODES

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
    - network/bus-tls-refused
    - auth/tls-mismatch
    - network/address-lost
    - network/stale-ip-after-restart
    - topology/loopback-in-multihost
    - topology/handshake-stuck
    - topology/fail-flag-stuck
  suggested_by: [network/link-flapping, network/firewall-drops]
  ruled_out_by:
    - *no_cluster
  unlikely_if:
    - sql: |
        SELECT COUNT(DISTINCT n.node) AS nodes
        FROM node AS n
        LEFT JOIN cluster_info AS i ON i.node = n.node
        HAVING MIN(n.state = 'answered' AND COALESCE(n.known_nodes > 1 AND i.state = 'ok' AND i.slots_pfail = 0
          AND NOT EXISTS (SELECT 1 FROM blind_spot), 0))
      source: CLUSTER INFO, CLUSTER NODES
      text: "cluster_state:ok and connected links on {nodes:plural(node)}"
  check:
    en: |
      Each node must reach the bus port of all others, which is the client port plus 10000 by default. Look for
      disconnected:
        redis-cli -u redis://{node} CLUSTER NODES
    zh: |
      每个节点都必须能访问其他节点的总线端口（默认为客户端端口加 10000）。查找 disconnected：
        redis-cli -u redis://{node} CLUSTER NODES

views-disagree:
  for: cluster
  title:
    en: The nodes disagree on who owns slots
    zh: 节点对槽的归属看法不一致
  confirmed_by:
    - slots/slot-view-disagreement
    - slots/slot-multiple-owners
    - slots/slot-owner-dropped
    - slots/slot-move-unfinished
    - topology/membership-asymmetric
    - topology/duplicate-primary-in-shard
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
      source: CLUSTER NODES
      text: "the same members and owners on {nodes:plural(node)}"
  check:
    en: |
      Compare the slots that each node lists:
        redis-cli -u redis://{node} CLUSTER NODES
    zh: |
      比较每个节点列出的槽：
        redis-cli -u redis://{node} CLUSTER NODES

slot-open:
  for: cluster
  title:
    en: A slot is being moved, or its move has stopped halfway
    zh: 槽正在迁移，或迁移中途停止
  confirmed_by:
    - slots/slot-migration-interrupted
    - slots/slot-open-importing-only
    - slots/slot-open-migrating-only
    - slots/slot-open-to-gone-node
    - slots/slot-move-unfinished
    - slots/target-refuses-keys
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
      source: CLUSTER NODES
      text: "no open slot on {nodes:plural(node)}"
  check:
    en: |
      Look for slots in square brackets, on each master:
        redis-cli -u redis://{node} CLUSTER NODES
    zh: |
      在每个主节点上查找方括号中的槽：
        redis-cli -u redis://{node} CLUSTER NODES
  fix:
    en: |
      While a slot moves, clients must follow ASK and retry after TRYAGAIN. If no reshard is running, close the slot:
        rcdoctor fix {seed}
    zh: |
      槽迁移期间，客户端必须跟随 ASK，并在 TRYAGAIN 后重试。如果没有正在进行的迁移，请关闭该槽：
        rcdoctor fix {seed}
  options: [redirects]

redirect-not-followed:
  for: cluster
  title:
    en: "The client does not follow redirects: it is not in cluster mode, or may not retry"
    zh: 客户端不跟随重定向：它没有使用集群模式，或不允许重试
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
    en: >-
      See whether the application uses the cluster client of its library, and how many redirects that may follow.
      redis-cli needs -c.
    zh: 确认应用使用的是客户端库的集群客户端，以及允许跟随的重定向次数。redis-cli 需要加 -c。
  fix:
    en: Use the cluster client of the library, and let it follow several redirects. redis-cli needs -c.
    zh: 使用客户端库的集群客户端，并允许它跟随多次重定向。redis-cli 需要加 -c。
  options: [cluster, redirects]

readonly-per-connection:
  for: cluster
  title:
    en: READONLY holds for one connection, and the read came on another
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
      text: "this replica got READONLY {calls:plural(time)}, and still redirected {rejected:plural(read)}"
  ruled_out_by:
    - *no_cluster
    - sql: |
        SELECT COUNT(DISTINCT n.node) AS nodes
        FROM node AS n
        LEFT JOIN command_stat AS s ON s.node = n.node AND s.command = 'readonly'
        HAVING MIN(n.state = 'answered' AND COALESCE(s.node IS NULL, 0))
      source: INFO commandstats
      text: "no READONLY since the start on {nodes:plural(node)}"
  check:
    en: |
      Connections that may read from a replica have the flag r:
        redis-cli -u redis://{node} CLIENT LIST
    zh: |
      可以从从节点读取的连接带有 r 标志：
        redis-cli -u redis://{node} CLIENT LIST
  remaining_check:
    en: See whether the application sends READONLY on every connection to a replica.
    zh: 查看应用是否在每个到从节点的连接上都发送了 READONLY。
  fix:
    en: >-
      Send READONLY on every new connection to a replica, or let the library do it. Each run of redis-cli and each
      connection of a pool starts without it.
    zh: 在连向从节点的每个新连接上发送 READONLY，或交给客户端库处理。每次运行 redis-cli、连接池中的每个连接，起初都没有它。
  options: [replica_reads]

replica-redirects:
  for: cluster
  title:
    en: The client asks a replica, which sends it to the master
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
      text: "no MOVED from a replica on {nodes:plural(node)}"
  check:
    en: |
      A replica redirects all writes, and all reads unless the connection has sent READONLY:
        redis-cli -u redis://{node} ROLE
    zh: |
      从节点会重定向所有写请求；连接没有发送 READONLY 时，读请求也会被重定向：
        redis-cli -u redis://{node} ROLE
  remaining_check:
    en: See whether the application writes to a replica, or reads from one without READONLY.
    zh: 查看应用是否向从节点写入，或者未发送 READONLY 就从它读取。
  options: [replica_reads, refresh]

retry-at-random-node:
  for: cluster
  title:
    en: After a timeout the client retries at a random node, which redirects it
    zh: 超时后客户端向随机节点重试，因而被重定向
  suggested_by:
    - sql: |
        SELECT node, pauses, worst_ms, window_ms FROM ping_series WHERE pauses > 0 ORDER BY worst_ms DESC
      source: "PING to {node}"
      text: "{pauses:plural(pause)} in {window_ms} ms, the longest {worst_ms} ms"
  check:
    en: "Raise the timeout of the client above the pauses, and allow it more redirects: each retry uses up one."
    zh: 把客户端超时调到大于停顿时间，并允许更多次重定向：每次重试都会消耗一次。
  options: [timeout, redirects]

stale-map:
  for: cluster
  title:
    en: The client keeps an old slot map or an old master
    zh: 客户端仍在使用旧的槽映射表或旧的主节点
  suggested_by:
    - traffic/old-master-address
    - topology/ghost-node
    - sql: |
        SELECT m.node AS node
        FROM member AS m
        WHERE m.node = :node AND m.slot_count = 0 AND (m.role = 'master' OR m.answered = 0)
      source: CLUSTER NODES
      text: "{node}, which the message names, owns no slots"
    - sql: |
        SELECT COUNT(*) AS nodes
        FROM member
        -- Any other name may stand for a member.
        WHERE :address IS NOT NULL AND :node IS NULL
          AND (:host = 'localhost' OR :host GLOB '*:*' OR :host NOT GLOB '*[^0-9.]*')
        HAVING COUNT(*) > 1
      source: CLUSTER NODES
      text: "{address}, which the message names, is not a member"
  check:
    en: >-
      If a restart of the application helps, turn on the refresh of the topology in its library, and give it no fixed
      address of a master.
    zh: 如果重启应用就能恢复，请在客户端库中开启拓扑刷新，并且不要写死主节点的地址。
  options: [refresh]

recent-failover:
  title:
    en: A failover took place, and clients failed until it was over
    zh: 发生过故障转移，期间客户端请求失败
  confirmed_by: [topology/failover-churn, sentinel/failovers-often]
  suggested_by:
    - traffic/failover
    - sql: |
        SELECT i.node AS node, i.votes_asked AS votes
        FROM cluster_info AS i
        JOIN node AS n ON n.node = i.node AND n.role = 'master'
        WHERE i.votes_asked > 0
      source: "{node} CLUSTER INFO"
      text: "a master now, it has sent {votes:plural(request)} for votes"
  ruled_out_by:
    - sql: |
        SELECT COUNT(DISTINCT n.node) AS nodes
        FROM node AS n
        LEFT JOIN cluster_info AS i ON i.node = n.node
        HAVING MIN(n.state = 'answered' AND COALESCE(n.uptime_seconds > 3600 AND i.node IS NOT NULL AND EXISTS (SELECT
          1 FROM info AS f WHERE f.node = n.node AND f.field = 'second_repl_offset' AND f.value = '-1')
          AND COALESCE(i.votes_asked, 0) + COALESCE(i.votes_given, 0) = 0, 0))
      source: CLUSTER INFO
      text: "no election since the start, over an hour ago, on {nodes:plural(node)}"
  check:
    en: |
      Compare the time of the error with "Failover election won" in the logs. Clients must retry for longer than
      cluster-node-timeout:
        rcdoctor scan {seed} --ssh -v
    zh: |
      把出错时间与日志中的 "Failover election won" 比较。客户端的重试时间必须长于 cluster-node-timeout：
        rcdoctor scan {seed} --ssh -v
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
      text: "uptime_in_seconds:{uptime_seconds}, less than that of others"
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
    en: |
      Compare the time of the error with its uptime, and read why it ended:
        rcdoctor scan {seed} --ssh -v
    zh: |
      把出错时间与它的运行时长比较，并查看退出原因：
        rcdoctor scan {seed} --ssh -v

back-before-timeout:
  for: cluster
  title:
    en: The master was back before the node timeout, so there was no failover
    zh: 主节点在节点超时之前就恢复了，所以没有故障转移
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
        the master was started {uptime:duration} ago; its older replica has never asked for votes; cluster-node-timeout
        {node_timeout_ms}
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
        the master was started {uptime:duration} ago; its older replica has never asked for votes; cluster-node-timeout
        {node_timeout_ms}
  ruled_out_by:
    - *no_cluster
  check:
    en: Replicas wait for cluster-node-timeout, and about a second more. Compare that with how long the master was gone.
    zh: 从节点要等待 cluster-node-timeout 再加约一秒。请与主节点离线的时长比较。
  fix:
    en: >-
      This is by design: a master must be silent for {node_timeout_ms} ms before it is replaced. For a planned restart,
      run CLUSTER FAILOVER on its replica first. A master without persistence comes back empty and empties its replicas,
      so do not restart it automatically.
    zh: "这是设计如此：主节点沉默 {node_timeout_ms} 毫秒之后才会被替换。计划内重启前，请先在其从节点上执行 CLUSTER FAILOVER。没有持久化的主节点重启后是空的，还会清空从节点，因此不要自动重启它。"

node-timeout-short:
  for: cluster
  title:
    en: The node timeout is shorter than the pauses of the nodes
    zh: 节点超时比节点的停顿时间还短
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
    - config/node-timeout-drift
    - sql: |
        SELECT node, value
        FROM config
        WHERE name = 'cluster-node-timeout' AND shadowed IS NULL AND CAST(value AS INTEGER) < 2000 LIMIT 1
      source: "{node} CONFIG GET"
      text: "cluster-node-timeout {value}"
  check:
    en: |
      It should be several times the longest pause; the default is 15000:
        redis-cli -u redis://{node} CONFIG GET cluster-node-timeout
    zh: |
      它应是最长停顿的数倍；默认值为 15000：
        redis-cli -u redis://{node} CONFIG GET cluster-node-timeout
  remaining_check:
    en: |
      It should be several times the longest pause. Measure the pauses for longer:
        rcdoctor why slow {seed} --for 60s
    zh: |
      它应当是最长停顿的数倍。用更长的时间测量停顿：
        rcdoctor why slow {seed} --for 60s
  fix:
    en: |
      Raise it on every node, in the config files too, and then find out what pauses the nodes:
        redis-cli -u redis://{node} CONFIG SET cluster-node-timeout 15000
    zh: |
      在每个节点上调大它（配置文件也要改），然后查明节点停顿的原因：
        redis-cli -u redis://{node} CONFIG SET cluster-node-timeout 15000

no-replica-eligible:
  for: cluster
  title:
    en: No replica can take over
    zh: 没有从节点能够接管
  confirmed_by:
    - topology/failover-stuck
    - topology/failover-disabled
    - topology/replica-too-stale-to-fail-over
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
      text: "each of {shards:plural(shard)} has a replica that could take over"
  check:
    en: |
      See what stands in the way of each replica:
        rcdoctor query "SELECT replica, obstacle FROM takeover"
    zh: |
      查看每个从节点的障碍：
        rcdoctor query "SELECT replica, obstacle FROM takeover"

no-majority:
  for: cluster
  title:
    en: Too few masters are left to vote
    zh: 剩余的主节点不足以投票
  confirmed_by:
    - topology/master-majority-lost
    - topology/failover-blocked-few-voters
    - topology/too-few-masters
    - topology/votes-denied
  suggested_by: [topology/master-majority-on-one-host]
  ruled_out_by:
    - *no_cluster
    - sql: |
        SELECT MIN(votes) AS votes, MAX(votes_needed) AS needed FROM takeover HAVING MIN(votes >= votes_needed)
      source: CLUSTER NODES
      text: "{votes} masters could vote, and {needed} are needed"
  check:
    en: >-
      More than half of all masters with slots must be up to elect a replica, so a cluster needs three, on three
      machines.
    zh: 选举从节点需要超过半数持有槽的主节点在线，因此集群至少需要三个主节点，分布在三台机器上。

nothing-promotes:
  title:
    en: These servers have neither cluster mode nor Sentinels, so nothing promotes a replica
    zh: 这些服务器既不是集群也没有 Sentinel，不会自动提升从节点
  suggested_by:
    - sql: |
        SELECT COUNT(DISTINCT n.node) AS nodes
        FROM node AS n
        HAVING MIN(n.state = 'answered' AND COALESCE(n.cluster_enabled = 0 AND n.role <> 'sentinel', 0))
      source: INFO
      text: "cluster_enabled:0 and no Sentinel on {nodes:plural(node)}"
  ruled_out_by:
    - sql: SELECT COUNT(cluster_enabled) AS nodes FROM node HAVING MIN(cluster_enabled) = 1
      source: INFO cluster
      text: "cluster_enabled:1 on {nodes:plural(node)}"
  check:
    en: Replication alone never fails over. If there are Sentinels, name one of them as the target.
    zh: 仅靠复制不会发生故障转移。如果有 Sentinel，请把其中一个作为目标。

node-timeout-long:
  for: cluster
  title:
    en: The node timeout has not passed yet
    zh: 节点超时尚未到期
  confirmed_by: [topology/failover-waits]
  suggested_by: [config/node-timeout-too-high, sentinel/notices-late]
  ruled_out_by:
    - *no_cluster
  check:
    en: |
      A master is replaced only after this time:
        redis-cli -u redis://{node} CONFIG GET cluster-node-timeout
    zh: |
      主节点要过这么久才会被替换：
        redis-cli -u redis://{node} CONFIG GET cluster-node-timeout
  remaining_check:
    en: Compare cluster-node-timeout with how long the master was gone.
    zh: 把 cluster-node-timeout 与主节点离线的时长比较。

node-not-empty:
  title:
    en: A node still has the state or the keys of an earlier cluster
    zh: 节点还保留着以前集群的状态或键
  confirmed_by:
    - slots/slot-already-busy
    - sql: |
        SELECT node, known_nodes, slots_owned, keys
        FROM node
        WHERE (node = :node OR :node IS NULL AND seed = 1) AND cluster_enabled = 1 AND (known_nodes > 1 OR slots_owned
          > 0 OR keys > 0)
      source: "{node} CLUSTER INFO"
      text: "it knows {known_nodes:plural(node)}, owns {slots_owned:plural(slot)} and has {keys:plural(key)}"
  check:
    en: |
      A new node knows only itself, owns no slots and has no keys. If the nodes were a cluster before, they need no
      second create:
        redis-cli -u redis://{node} CLUSTER INFO
    zh: |
      新节点只认识自己，没有槽也没有键。如果这些节点已经组成过集群，就无需再次创建：
        redis-cli -u redis://{node} CLUSTER INFO
  remaining_check:
    en: Name the node from the message as the target. Nodes that were a cluster before need no second create.
    zh: 请把消息中的节点作为目标。原本就是集群的节点不需要再次创建。
  fix:
    en: >-
      If the cluster exists already, do not create it again; rcdoctor fix completes one that is half formed. Otherwise
      start the node with an empty data folder of its own, and keep the old one until its keys are no longer needed.
    zh: 如果集群已经存在，就不要再次创建；只建了一半的集群可用 rcdoctor fix 补全。否则请用独立的空数据目录启动该节点，旧目录保留到其中的键不再需要为止。

tool-arguments:
  title:
    en: The cluster tool was given arguments that it can't use
    zh: 传给集群工具的参数无法使用
  confirmed_by: [slots/create-with-hostnames]
  check:
    en: >-
      A cluster needs three masters, and as many nodes again for each replica. Older servers take IP addresses only.
      Nodes are named by their full id.
    zh: 集群需要三个主节点，每多一份副本就需要同样多的节点。旧版服务器只接受 IP 地址。节点要用完整的 ID 指定。

trib-outdated:
  title:
    en: redis-trib.rb or its Ruby gem does not fit the servers
    zh: redis-trib.rb 或其 Ruby gem 与服务器不匹配
  suggested_by: [operations/toolchain]
  check:
    en: From Redis 5 on, redis-cli --cluster replaces it, and works with older servers, too.
    zh: 从 Redis 5 起由 redis-cli --cluster 取代，它也适用于旧版服务器。
  fix:
    en: Use redis-cli --cluster, with the same subcommand; --replicas is --cluster-replicas there.
    zh: 改用 redis-cli --cluster，子命令相同；--replicas 对应 --cluster-replicas。

cli-too-old:
  title:
    en: This redis-cli is too old
    zh: 这个 redis-cli 太旧
  suggested_by: [operations/toolchain]
  check:
    en: Run redis-cli --version. --cluster came with Redis 5; use one that is at least as new as the servers.
    zh: 运行 redis-cli --version。--cluster 从 Redis 5 起才有；请使用不比服务器旧的版本。

# redis-cli 8.8.0 looks up an ID only among the nodes that it can connect to.
tool-skips-dead-node:
  title:
    en: The node is down, and redis-cli finds only running nodes
    zh: 该节点已宕机，而 redis-cli 只能找到正在运行的节点
  confirmed_by:
    - sql: SELECT node, id FROM member WHERE answered = 0 AND fail_votes + pfail_votes + disconnected_votes > 0
      source: CLUSTER NODES
      text: "{node} has the ID {id}, and does not answer"
  ruled_out_by:
    - sql: SELECT COUNT(*) AS nodes FROM member HAVING MIN(answered)
      source: connect
      text: "{nodes:plural(node answers|nodes answer)}, and no other is listed"
  check:
    en: |
      Check whether that ID has the flag fail or noaddr:
        redis-cli -u redis://{seed} CLUSTER NODES
    zh: |
      检查该 ID 是否带有 fail 或 noaddr 标志：
        redis-cli -u redis://{seed} CLUSTER NODES
  fix:
    en: |
      If {id} is the node to remove, and it will not return, this command plans its removal:
        rcdoctor fix {seed} --gone {id}
    zh: |
      如果要移除的节点是 {id}，并且它不会再恢复，下面的命令会给出移除计划：
        rcdoctor fix {seed} --gone {id}

# redis-cli 8.8.0 compares the values with DEBUG, which is disabled by default since 7.0. With --cluster-replace, its fix
# overwrote the owner's value with the copy of the importing node.
key-on-both-nodes:
  title:
    en: Both nodes have the key, usually after a MIGRATE that timed out
    zh: 两个节点都有该键，通常是 MIGRATE 超时造成的
  check: &duplicate_key
    en: |
      Do not use --cluster-replace: it can overwrite the value that clients read with an outdated copy. rcdoctor
      compares the two values, and keeps both if they differ:
        rcdoctor fix {seed} --apply --keep-both
    zh: |
      不要使用 --cluster-replace：它可能用过期的副本覆盖客户端正在读取的值。rcdoctor 会比较两个值，不同时两个都保留：
        rcdoctor fix {seed} --apply --keep-both
  fix: *duplicate_key

# Valkey 9.1.0 waits two seconds for the replicas to acknowledge CLUSTER SETSLOT, whatever min-replicas-to-write is.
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
    en: Check whether the error came from a reshard, a rebalance or another tool that moves slots.
    zh: 检查该错误是否来自 reshard、rebalance 或其他迁移槽的工具。
  fix:
    en: |
      Wait until the replicas of {node} have caught up. Then close any slot that was left open, and repeat the move:
        rcdoctor fix {seed}
    zh: |
      等待 {node} 的从节点追上进度，然后关闭仍处于迁移状态的槽，再重新迁移：
        rcdoctor fix {seed}

# GLIDE 2.6.0 retries after TRYAGAIN, and reports only that the request timed out.
tryagain-retries:
  for: cluster
  title:
    en: The client keeps retrying a request whose keys are split by a slot migration
    zh: 请求中的键因槽迁移而分散在两个节点，客户端不断重试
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
      text: "no TRYAGAIN since the start on {nodes:plural(node)}"
  check:
    en: Check whether a reshard was running at that time.
    zh: 检查当时是否正在迁移槽。
  fix:
    en: |
      If no reshard is running, finish the migration:
        rcdoctor fix {seed}
    zh: |
      如果没有正在进行的迁移，请完成这次迁移：
        rcdoctor fix {seed}

deleted-with-slot:
  for: cluster
  title:
    en: A slot was moved without all its keys
    zh: 迁移槽时没有迁移其中的全部键
  confirmed_by: [slots/keys-deleted-with-slot]
  ruled_out_by: [*no_cluster]
  check:
    en: Check whether slots were moved at that time. Valkey logs "Deleting keys in dirty slot" on the former owner.
    zh: 检查当时是否迁移过槽。Valkey 会在原来的所有者上记录 "Deleting keys in dirty slot"。
