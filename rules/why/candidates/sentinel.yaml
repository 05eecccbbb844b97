sentinel-majority:
  for: replication
  title:
    en: Too few Sentinels are available to vote for a failover
    zh: 已知的 Sentinel 中能投票的太少
  confirmed_by:
    - sentinel/quorum-unreachable
    - sentinel/peer-refused
    - sentinel/sentinels-unaware
    - sentinel/sentinel-id-shared
  ruled_out_by:
    - &in_cluster
      sql: SELECT COUNT(cluster_enabled) AS nodes FROM node HAVING MIN(cluster_enabled) = 1
      source: INFO cluster
      text: "cluster_enabled:1 on {nodes:plural(node)}"
  check:
    - text: Set SENTINEL_ADDRESS to a Sentinel's address and MASTER_NAME to the master's name, and check whether a
        failover is possible. A failover needs both the quorum and a majority of all known Sentinels. Sentinels in
        deleted pods still count as known.
      zh: "询问一个 Sentinel（SENTINEL_ADDRESS）能否对主节点（MASTER_NAME）执行故障转移。领导者需要达到 quorum，\
        并得到所有出现过的 Sentinel（包括以前的 Pod）中过半数的支持。"
      on: SENTINEL_ADDRESS
      run: SENTINEL CKQUORUM {MASTER_NAME}

sentinel-no-replica:
  for: replication
  title:
    en: The Sentinels have no replica that is eligible for promotion
    zh: Sentinel 没有可以提升的从节点
  confirmed_by:
    - sentinel/no-replica-to-promote
    - sentinel/replica-address-wrong
    - sql: |
        SELECT node, name, GROUP_CONCAT(replica, ', ') AS replicas
        FROM sentinel_replica GROUP BY node, name HAVING MIN(down) = 1
      source: "{node} SENTINEL REPLICAS {name}"
      text: "every replica is s_down ({replicas})"
  ruled_out_by:
    - *in_cluster
  check:
    - text: Set SENTINEL_ADDRESS to a Sentinel's address and MASTER_NAME to the master's name, and list the replicas. A
        failover needs a replica that has synced, has a slave-priority above 0, and is not s_down.
      zh: "向一个 Sentinel（SENTINEL_ADDRESS）查询主节点（MASTER_NAME）的从节点。故障转移需要一个不是 s_down、\
        已完成同步且 slave-priority 大于 0 的从节点。"
      on: SENTINEL_ADDRESS
      run: SENTINEL REPLICAS {MASTER_NAME}
  fix:
    - text: A failover needs a replica that replies to the Sentinels. Scan the servers to find out why no replica
        replies.
      zh: 故障转移需要一个能应答 Sentinel 的从节点。请扫描这些服务器，查明为什么没有从节点应答。
      rcdoctor: scan {seed}

sentinel-refused:
  for: replication
  title:
    en: A server rejects the Sentinels' credentials or commands
    zh: 服务器拒绝 Sentinel 的认证或命令
  confirmed_by:
    - sentinel/login-refused
    - sentinel/commands-refused
  ruled_out_by:
    - *in_cluster
  unlikely_if:
    - sql: |
        SELECT COUNT(DISTINCT target) AS servers
        FROM authentication
        WHERE purpose = 'sentinel_server' AND variant = 'running'
        HAVING MIN(result = 'accepted')
      source: ACL LIST
      text: "the Sentinels' credentials and permissions are valid on {servers:plural(server)}"
  check:
    - text: Compare sentinel auth-pass with the password of each server. SLAVEOF, CONFIG and CLIENT must be neither
        renamed nor denied.
      zh: 比较 sentinel auth-pass 与各服务器的密码。SLAVEOF、CONFIG 和 CLIENT 不能被改名或禁止。

sentinel-stalls:
  for: replication
  title:
    en: A Sentinel has entered TILT mode, in which it takes no action
    zh: Sentinel 进入了 TILT 模式，期间不采取任何行动
  confirmed_by:
    - sentinel/tilt
  ruled_out_by:
    - *in_cluster
  check:
    - text: First check whether Sentinel uses a host name that resolves slowly or no longer exists. Then check for a CPU
        limit or a clock jump.
      zh: 先找解析缓慢或已不存在的主机名，再看 CPU 限额，最后看时钟是否跳变。

sentinel-impatient:
  for: replication
  title:
    en: down-after-milliseconds is too short to tolerate stalls of the master
    zh: down-after-milliseconds 太短，难以容忍主节点的停顿
  confirmed_by:
    - sentinel/down-after-too-short
  ruled_out_by:
    - *in_cluster
  check:
    - text: Set SENTINEL_ADDRESS to a Sentinel's address. Compare down-after-milliseconds with the longest entry in the
        master's slow log.
      zh: 把 Sentinel（SENTINEL_ADDRESS）上的 down-after-milliseconds 与主节点慢日志中最长的记录比较。
      on: SENTINEL_ADDRESS
      run: SENTINEL MASTERS
