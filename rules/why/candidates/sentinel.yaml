sentinel-majority:
  for: replication
  title:
    en: Too few of the known Sentinels can vote
    zh: 已知的 Sentinel 中能投票的太少
  confirmed_by:
    - sentinel/quorum-unreachable
    - sentinel/quorum-too-high
    - sentinel/peer-refused
    - sentinel/sentinels-unaware
    - sentinel/sentinel-id-shared
  ruled_out_by:
    - &in_cluster
      sql: SELECT COUNT(cluster_enabled) AS nodes FROM node HAVING MIN(cluster_enabled) = 1
      source: INFO cluster
      text: "cluster_enabled:1 on {nodes:plural(node)}"
  check:
    en: |
      A leader needs the quorum, and more than half of all Sentinels ever seen, those of earlier pods included. Ask a
      Sentinel:
        redis-cli -h HOST -p 26379 SENTINEL CKQUORUM NAME
    zh: |
      领导者需要达到 quorum，并得到所有曾经出现过的哨兵（包括以前的 pod）中过半数的支持。请询问一个哨兵：
        redis-cli -h HOST -p 26379 SENTINEL CKQUORUM NAME

sentinel-no-replica:
  for: replication
  title:
    en: The Sentinels have no replica that they may promote
    zh: Sentinel 没有可以提升的从节点
  confirmed_by:
    - sentinel/no-replica-to-promote
    - sentinel/replica-address-wrong
  ruled_out_by:
    - *in_cluster
  check:
    en: |
      A Sentinel must list one that is not s_down, has synced, and has a slave-priority above 0:
        redis-cli -h HOST -p 26379 SENTINEL REPLICAS NAME
    zh: |
      哨兵必须列出一个不是 s_down、已完成同步且 slave-priority 大于 0 的从节点：
        redis-cli -h HOST -p 26379 SENTINEL REPLICAS NAME

sentinel-refused:
  for: replication
  title:
    en: A server refuses the login or the commands of the Sentinels
    zh: 服务器拒绝 Sentinel 的登录或命令
  confirmed_by:
    - sentinel/login-refused
    - sentinel/commands-refused
  ruled_out_by:
    - *in_cluster
  check:
    en: >-
      Compare sentinel auth-pass with the password of each server. SLAVEOF, CONFIG and CLIENT must be neither
      renamed nor denied.
    zh: 比较 sentinel auth-pass 与各服务器的密码。SLAVEOF、CONFIG 和 CLIENT 不能被改名或禁止。

sentinel-stalls:
  for: replication
  title:
    en: A Sentinel stalls, and takes no action (TILT)
    zh: Sentinel 出现停顿，不采取任何行动（TILT）
  confirmed_by:
    - sentinel/tilt
  ruled_out_by:
    - *in_cluster
  check:
    en: >-
      Look for a host name that is slow to resolve or gone, then for a CPU limit, then for a jump of the clock.
    zh: 先找解析缓慢或已不存在的主机名，再看 CPU 限额，最后看时钟是否跳变。

sentinel-impatient:
  for: replication
  title:
    en: down-after-milliseconds is shorter than the pauses of the master
    zh: down-after-milliseconds 比主节点的停顿还短
  confirmed_by:
    - sentinel/down-after-too-short
  ruled_out_by:
    - *in_cluster
  check:
    en: |
      Compare down-after-milliseconds with the longest entry of the slow log:
        redis-cli -h HOST -p 26379 SENTINEL MASTERS
    zh: |
      把 down-after-milliseconds 与慢日志中最长的记录比较：
        redis-cli -h HOST -p 26379 SENTINEL MASTERS
