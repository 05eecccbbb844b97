# What the application asks of the server.

keys-in-several-slots:
  title:
    en: One command, transaction or script uses keys of several slots
    zh: 一条命令、一个事务或脚本用到了多个槽的键
  confirmed_by: [clients/crossslot-errors]
  check:
    en: |
      Compare the slots of the keys:
        redis-cli -u redis://{node} CLUSTER KEYSLOT KEY
    zh: |
      比较这些键的槽：
        redis-cli -u redis://{node} CLUSTER KEYSLOT KEY
  fix:
    en: >-
      Give keys that belong together one hash tag, as in {{user:7}}:cart and {{user:7}}:name, or send one command for
      each key. For a job queue or session library, put the tag into its key prefix. A script must get all its keys as
      KEYS.
    zh: "给相关的键加上同一个哈希标签，如 {{user:7}}:cart 和 {{user:7}}:name，或每个键单独发送命令。任务队列或会话库可把标签放在键前缀中。脚本的所有键都必须通过 KEYS 传入。"

not-in-cluster-mode:
  title:
    en: The command does not exist in cluster mode
    zh: 集群模式不支持该命令
  check:
    en: See whether the application has a database number other than 0.
    zh: 查看应用是否配置了 0 以外的数据库编号。
  fix:
    en: >-
      Use database 0, and key prefixes to keep data apart. Roles in a cluster are set with CLUSTER REPLICATE, not with
      REPLICAOF.
    zh: 使用 0 号数据库，并用键前缀区分数据。集群中的角色用 CLUSTER REPLICATE 设置，而不是 REPLICAOF。

command-renamed:
  title:
    en: The command was renamed or disabled
    zh: 该命令被重命名或禁用了
  confirmed_by:
    - sql: |
        SELECT node, command FROM missing_command WHERE :command = command OR :command LIKE command || '|%'
      source: "{node} COMMAND INFO"
      text: "no command {command}"
  suggested_by: [auth/renamed-commands]
  check:
    en: Look for rename-command in the config file. Managed services disable CONFIG and a few others.
    zh: 在配置文件中查找 rename-command。托管服务会禁用 CONFIG 等命令。
  fix:
    en: Remove its rename-command from the config file and restart, or turn off what sends it in the application.
    zh: 从配置文件中删除对应的 rename-command 并重启，或在应用中关闭发送该命令的功能。

server-too-old:
  title:
    en: The server is too old for the command, or lacks its module
    zh: 服务器版本太旧，或缺少相应模块
  confirmed_by: [clients/modules-drift]
  suggested_by:
    - operations/mixed-versions
    - sql: |
        SELECT node, version FROM node WHERE version IS NOT NULL ORDER BY version_num LIMIT 1
      source: "{node} INFO server"
      text: "version {version}"
  check:
    en: |
      HELLO, RESP3 and user names need 6.0, CLUSTER SHARDS 7.0, and CLIENT SETINFO 7.2. Compare the version and the
      modules:
        redis-cli -u redis://{node} INFO server modules
    zh: |
      HELLO、RESP3 和用户名需要 6.0，CLUSTER SHARDS 需要 7.0，CLIENT SETINFO 需要 7.2。请比较版本和模块：
        redis-cli -u redis://{node} INFO server modules
  remaining_check:
    en: |
      Look up which version or module the command needs. HELLO, RESP3 and user names need 6.0, CLUSTER SHARDS 7.0, and
      CLIENT SETINFO 7.2.
    zh: |
      查阅该命令需要的版本或模块。HELLO、RESP3 和用户名需要 6.0，CLUSTER SHARDS 需要 7.0，CLIENT SETINFO 需要 7.2。

is-a-sentinel:
  title:
    en: The address is that of a Sentinel, which stores no data
    zh: 该地址是 Sentinel，它不存储数据
  confirmed_by:
    - sql: |
        SELECT node FROM node WHERE seed = 1 AND role = 'sentinel'
      source: "{node} INFO server"
      text: it runs in sentinel mode
  ruled_out_by:
    - sql: |
        SELECT MIN(node) AS node FROM node WHERE seed = 1 HAVING MIN(COALESCE(role <> 'sentinel', 0))
      source: "{node} INFO server"
      text: it is not a Sentinel
  check:
    en: |
      A Sentinel says redis_mode:sentinel:
        redis-cli -u redis://{node} INFO server
    zh: |
      Sentinel 会返回 redis_mode:sentinel：
        redis-cli -u redis://{node} INFO server
  fix:
    en: Use the Sentinel client of the library, with the name of the master.
    zh: 使用客户端库的 Sentinel 客户端，并给出主节点的名字。

library-too-old:
  title:
    en: The library is too old for the replies of this server
    zh: 客户端库太旧，无法解析该服务器的应答
  suggested_by: [clients/library-fault]
  check:
    en: CLUSTER NODES has had a bus port since 4.0, and CLUSTER SLOTS a fourth element since 7.0. Update the library.
    zh: CLUSTER NODES 从 4.0 起带有总线端口，CLUSTER SLOTS 从 7.0 起多了第四个元素。请升级客户端库。
  fix:
    en: Update the client library.
    zh: 升级客户端库。

library-bug:
  title:
    en: The library has a bug
    zh: 客户端库存在缺陷
  suggested_by: [clients/library-fault]
  check:
    en: >-
      If the error comes only under load, or when the members change, search the changelog of the library for it, and
      try its latest version.
    zh: 如果错误只在高负载或成员变化时出现，请在客户端库的更新日志中搜索该错误，并尝试最新版本。

script-not-loaded:
  title:
    en: The node does not have the script or function
    zh: 节点上没有该脚本或函数
  confirmed_by: [clients/script-not-loaded, clients/functions-drift]
  check:
    en: |
      Scripts are loaded on one node at a time, and are lost in a restart or failover:
        redis-cli -u redis://{node} SCRIPT EXISTS SHA1
    zh: |
      脚本只加载到单个节点上，重启或故障转移后会丢失：
        redis-cli -u redis://{node} SCRIPT EXISTS SHA1
  fix:
    en: >-
      Send EVAL when EVALSHA answers NOSCRIPT, and load functions on every master. Scripts are cached on each node, and
      lost in a restart or failover.
    zh: EVALSHA 返回 NOSCRIPT 时改发 EVAL；函数要加载到每个主节点。脚本缓存在各个节点上，重启或故障转移后会丢失。

wrong-type:
  title:
    en: The key holds another type than the command expects
    zh: 键的类型与命令不符
  check:
    en: |
      Look at the key:
        redis-cli -u redis://{node} TYPE KEY
    zh: |
      查看该键：
        redis-cli -u redis://{node} TYPE KEY
  fix:
    en: Find out what else uses this key name, and give each use its own prefix.
    zh: 查明还有谁在使用这个键名，并为每种用途使用各自的前缀。

command-refused:
  title:
    en: The server refused the command itself
    zh: 服务器拒绝了命令本身
  confirmed_by: [clients/commands-refused]
  suggested_by:
    - sql: |
        SELECT node, command, rejected, failed FROM command_stat WHERE rejected + failed > 0
        ORDER BY command IS :command DESC, rejected + failed DESC
      source: "{node} INFO commandstats"
      text: "{command}: rejected_calls={rejected}, failed_calls={failed}"
  check:
    en: |
      See which command has rejected_calls or failed_calls. In a transaction, the first error comes before EXEC:
        redis-cli -u redis://{node} INFO commandstats
    zh: |
      查看哪条命令有 rejected_calls 或 failed_calls。在事务中，第一个错误出现在 EXEC 之前：
        redis-cli -u redis://{node} INFO commandstats
  remaining_check:
    en: Look for the server's reply in the log of the application. In a transaction, the first error comes before EXEC.
    zh: 在应用日志中查找服务器的应答。在事务中，第一个错误出现在 EXEC 之前。

group-missing:
  title:
    en: The stream or its consumer group does not exist
    zh: 流或其消费者组不存在
  check:
    en: |
      A group is deleted with its stream. Create it at each start with XGROUP CREATE and MKSTREAM:
        redis-cli -u redis://{node} XINFO GROUPS KEY
    zh: |
      消费者组会随流一起被删除。请在每次启动时用 XGROUP CREATE 加 MKSTREAM 创建：
        redis-cli -u redis://{node} XINFO GROUPS KEY

events-are-local:
  for: cluster
  title:
    en: Keyspace events are local to each node, and the subscriber listens at only some
    zh: 键空间事件只在各自节点上发布，而订阅者只监听了部分节点
  confirmed_by:
    - sql: |
        SELECT SUM(m.listens) AS heard, COUNT(*) AS masters, MIN(IIF(m.listens, NULL, m.node)) AS node
        FROM (SELECT s.master AS node, (SELECT MAX(i.value <> '0') FROM info AS i WHERE i.node = s.master AND i.field
          IN ('pubsub_channels', 'pubsub_patterns')) AS listens FROM shard AS s) AS m
        WHERE EXISTS (SELECT 1 FROM config AS c WHERE c.name = 'notify-keyspace-events' AND c.value <> '')
          AND :symptom = 'missing-key-events'
        HAVING SUM(m.listens) BETWEEN 1 AND COUNT(*) - 1
      source: INFO stats
      text: "keyspace events are on; {heard} of {masters} masters have subscribers, and {node} has none"
  suggested_by:
    - sql: |
        SELECT SUM(m.listens) AS heard, COUNT(*) AS masters, MIN(IIF(m.listens, NULL, m.node)) AS node
        FROM (SELECT s.master AS node, (SELECT MAX(i.value <> '0') FROM info AS i WHERE i.node = s.master AND i.field
          IN ('pubsub_channels', 'pubsub_patterns')) AS listens FROM shard AS s) AS m
        WHERE EXISTS (SELECT 1 FROM config AS c WHERE c.name = 'notify-keyspace-events' AND c.value <> '')
        HAVING SUM(m.listens) BETWEEN 1 AND COUNT(*) - 1
      source: INFO stats
      text: "keyspace events are on; {heard} of {masters} masters have subscribers, and {node} has none"
  ruled_out_by:
    - sql: SELECT COUNT(cluster_enabled) AS nodes FROM node HAVING MAX(cluster_enabled) = 0
      source: INFO cluster
      text: "cluster_enabled:0 on {nodes:plural(node)}"
    - sql: |
        SELECT COUNT(DISTINCT n.node) AS nodes
        FROM node AS n
        LEFT JOIN config AS c ON c.node = n.node AND c.name = 'notify-keyspace-events' AND c.origin = 'live'
        HAVING MIN(n.state = 'answered' AND COALESCE(c.value = '', 0))
      source: CONFIG GET
      text: "notify-keyspace-events  on {nodes:plural(node)}"
  check:
    en: |
      Each master must have a subscriber of its own:
        redis-cli -u redis://{node} CLIENT LIST TYPE pubsub
    zh: |
      每个主节点都必须有自己的订阅者：
        redis-cli -u redis://{node} CLIENT LIST TYPE pubsub
  remaining_check:
    en: See whether the application subscribes at every master, also after a failover.
    zh: 查看应用是否在每个主节点上都订阅了，故障转移之后也是如此。
  fix:
    en: >-
      Subscribe at every master, and again after each failover or reshard. Unlike PUBLISH, keyspace events do not travel
      over the cluster bus.
    zh: 在每个主节点上订阅，故障转移或迁移之后要重新订阅。与 PUBLISH 不同，键空间事件不经集群总线传播。

events-off:
  title:
    en: Keyspace events are turned off
    zh: 键空间事件没有开启
  confirmed_by:
    - sql: |
        SELECT node, value
        FROM config
        WHERE name = 'notify-keyspace-events' AND shadowed IS NULL AND (value NOT GLOB '*[KE]*' OR value NOT GLOB
          '*[^KE]*') AND :symptom = 'missing-key-events' LIMIT 1
      source: "{node} CONFIG GET"
      text: "notify-keyspace-events \"{value}\""
  ruled_out_by:
    - sql: |
        SELECT COUNT(DISTINCT n.node) AS nodes
        FROM node AS n
        LEFT JOIN config AS c ON c.node = n.node AND c.name = 'notify-keyspace-events' AND c.origin = 'live'
        HAVING MIN(n.state = 'answered' AND COALESCE(c.value GLOB '*[KE]*' AND c.value GLOB '*[^KE]*', 0))
      source: CONFIG GET
      text: "notify-keyspace-events is set on {nodes:plural(node)}"
  check:
    en: |
      It needs K or E, and a class such as x, on every node:
        redis-cli -u redis://{node} CONFIG GET notify-keyspace-events
    zh: |
      每个节点上都需要 K 或 E，再加上 x 等事件类别：
        redis-cli -u redis://{node} CONFIG GET notify-keyspace-events
  remaining_check:
    en: This matters only if the application subscribes to channels that begin with __keyspace or __keyevent.
    zh: 只有应用订阅了以 __keyspace 或 __keyevent 开头的频道时，这一点才有影响。
  fix:
    en: |
      Turn them on, on every node and in its config file; Ex is for expired keys:
        redis-cli -u redis://{node} CONFIG SET notify-keyspace-events Ex
    zh: |
      在每个节点及其配置文件中开启；Ex 表示键过期事件：
        redis-cli -u redis://{node} CONFIG SET notify-keyspace-events Ex

consumer-elsewhere:
  title:
    en: Consumers wait in another place, or do not finish their work
    zh: 消费者在别处等待，或没有完成处理
  confirmed_by: [clients/messages-not-delivered, clients/consumer-group-stuck]
  check:
    en: Compare the database, key prefix and channel of producers and consumers.
    zh: 比较生产者和消费者的数据库、键前缀和频道。

subscriber-away:
  title:
    en: The subscriber was not connected when the message was published
    zh: 消息发布时订阅者不在线
  check:
    en: >-
      Pub/Sub stores nothing. Look for reconnects in the log of the subscriber, and use a stream if no message may be
      lost.
    zh: Pub/Sub 不保存消息。请在订阅者日志中查找重连记录；如果消息不能丢失，请改用流。
  options: [keepalive]

typed-at-prompt:
  title:
    en: A shell command was typed at the prompt of redis-cli
    zh: 在 redis-cli 的提示符下输入了 shell 命令
  check:
    en: The prompt of redis-cli ends with a port and >.
    zh: redis-cli 的提示符以端口和 > 结尾。
  fix:
    en: Leave redis-cli with exit, and type the command again.
    zh: 用 exit 退出 redis-cli，再重新输入该命令。
