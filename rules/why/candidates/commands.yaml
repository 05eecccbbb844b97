# This file lists the causes that involve the commands that the application sends.

keys-in-several-slots:
  title:
    en: A command, transaction or script uses keys in different slots
    zh: 一条命令、一个事务或脚本用到了多个槽的键
  confirmed_by:
    - clients/crossslot-errors
    - sql: SELECT node, count FROM error_stat WHERE error = 'CROSSSLOT' ORDER BY count DESC
      source: "{node} INFO errorstats"
      text: "errorstat_CROSSSLOT:count={count}"
  check:
    - text: Set KEY_NAME to each key in turn, and compare the slots.
      zh: 查出每个键（KEY_NAME）所在的槽并比较。
      run: CLUSTER KEYSLOT {KEY_NAME}
  fix:
    - text: Give related keys the same hash tag, as in {{user:7}}:cart and {{user:7}}:name, or send one command for each
        key. For a job queue or session library, put the tag in its key prefix.
      zh: "给相关的键加上同一个哈希标签，如 {{user:7}}:cart 和 {{user:7}}:name，或每个键单独发送命令。\
        任务队列或会话库可把标签放在键前缀中。"
    - text: Pass all keys of a script in KEYS.
      zh: 脚本的所有键都必须通过 KEYS 传入。

not-in-cluster-mode:
  title:
    en: The application uses a standalone-only command, such as SELECT 1
    zh: 应用使用了仅限单机模式的命令，例如 SELECT 1
  check:
    - text: Check whether the application selects a database other than 0.
      zh: 查看应用是否配置了 0 以外的数据库编号。
  fix:
    - text: Use only database 0, and use key prefixes to keep data apart. Roles in a cluster are set with CLUSTER
        REPLICATE, not with REPLICAOF.
      zh: 使用 0 号数据库，并用键前缀区分数据。集群中的角色用 CLUSTER REPLICATE 设置，而不是 REPLICAOF。

command-renamed:
  title:
    en: The command was renamed or disabled
    zh: 该命令被重命名或禁用了
  confirmed_by:
    - sql: |
        SELECT node, command FROM missing_command WHERE :command = command OR :command LIKE command || '|%'
      source: "{node} COMMAND INFO"
      text: the command {command} does not exist
  suggested_by: [auth/renamed-commands]
  check:
    - text: Look for rename-command in the config file. Managed services disable some commands, such as CONFIG.
      zh: 在配置文件中查找 rename-command。托管服务会禁用 CONFIG 等命令。
  fix:
    - text: Remove the rename-command line for this command from the config file and restart the server, or disable the
        application feature that sends the command.
      zh: 从配置文件中删除对应的 rename-command 并重启，或在应用中关闭发送该命令的功能。

server-too-old:
  title:
    en: The command requires a newer server version or a module that is not loaded
    zh: 服务器版本太旧，或缺少相应模块
  confirmed_by: [clients/modules-drift]
  suggested_by:
    - operations/mixed-versions
    - sql: |
        SELECT node, version FROM node WHERE version IS NOT NULL ORDER BY version_num LIMIT 1
      source: "{node} INFO server"
      text: "version {version}"
  check:
    - text: Check the server's version and modules. HELLO, RESP3 and user names need 6.0, CLUSTER SHARDS needs 7.0, and
        CLIENT SETINFO needs 7.2.
      zh: 查看服务器的版本和模块。HELLO、RESP3 和用户名需要 6.0，CLUSTER SHARDS 需要 7.0，CLIENT SETINFO 需要 7.2。
      run: INFO
  remaining_check:
    - text: Look up which version or module the command needs. HELLO, RESP3 and user names need 6.0, CLUSTER SHARDS
        needs 7.0, and CLIENT SETINFO needs 7.2.
      zh: 查阅该命令需要的版本或模块。HELLO、RESP3 和用户名需要 6.0，CLUSTER SHARDS 需要 7.0，CLIENT SETINFO 需要 7.2。

is-a-sentinel:
  title:
    en: The address belongs to a Sentinel instead of a data node
    zh: 该地址是 Sentinel，它不存储数据
  confirmed_by:
    - sql: |
        SELECT node FROM node WHERE seed = 1 AND role = 'sentinel'
      source: "{node} INFO server"
      text: the server runs in Sentinel mode
  ruled_out_by:
    - sql: |
        SELECT MIN(node) AS node FROM node WHERE seed = 1 HAVING MIN(COALESCE(role <> 'sentinel', 0))
      source: "{node} INFO server"
      text: the server is not a Sentinel
  check:
    - text: Check whether the node reports redis_mode:sentinel.
      zh: 查看节点是否返回 redis_mode:sentinel。
      run: INFO server
  fix:
    - text: Use the Sentinel client of the library, with the name of the master.
      zh: 使用客户端库的 Sentinel 客户端，并给出主节点的名字。

library-too-old:
  title:
    en: The client library is too old to parse this server's replies
    zh: 客户端库太旧，无法解析该服务器的应答
  check:
    - text: Try a newer version of the library. The reply of CLUSTER NODES gained a bus port in 4.0, and the reply of
        CLUSTER SLOTS gained a fourth element in 7.0.
      zh: "请尝试较新版本的客户端库。CLUSTER NODES 的应答从 4.0 起带有总线端口，\
        CLUSTER SLOTS 的应答从 7.0 起多了第四个元素。"
  fix:
    - text: Update the client library.
      zh: 升级客户端库。

library-bug:
  title:
    en: The client library has a bug
    zh: 客户端库存在缺陷
  check:
    - text: If the error occurs only under load or when the topology changes, search the library's changelog for the
        error, and try the latest version.
      zh: 如果错误只在高负载或成员变化时出现，请在客户端库的更新日志中搜索该错误，并尝试最新版本。

script-not-loaded:
  title:
    en: The script or function is not loaded on the node
    zh: 节点上没有该脚本或函数
  confirmed_by:
    - clients/script-not-loaded
    - clients/functions-drift
    - sql: SELECT node, count FROM error_stat WHERE error = 'NOSCRIPT' ORDER BY count DESC
      source: "{node} INFO errorstats"
      text: "errorstat_NOSCRIPT:count={count}"
  check:
    - text: Set SCRIPT_SHA to the script's SHA1 digest, and check whether the node has the script. Each node has its own
        script cache, which is lost in a restart or failover.
      zh: 查看节点上是否有摘要为 SCRIPT_SHA 的脚本。每个节点都有自己的脚本缓存，重启或故障转移后会丢失。
      run: SCRIPT EXISTS {SCRIPT_SHA}
  fix:
    - text: >-
        Send EVAL when EVALSHA returns NOSCRIPT, and load functions on every master. Scripts are cached on each node,
        and lost in a restart or failover.
      zh: EVALSHA 返回 NOSCRIPT 时改发 EVAL；函数要加载到每个主节点。脚本缓存在各个节点上，重启或故障转移后会丢失。

wrong-type:
  title:
    en: The key has a different type than the command expects
    zh: 键的类型与命令不符
  confirmed_by:
    - sql: SELECT node, count FROM error_stat WHERE error = 'WRONGTYPE' ORDER BY count DESC
      source: "{node} INFO errorstats"
      text: "errorstat_WRONGTYPE:count={count}"
  check:
    - text: Set KEY_NAME to the key, and check its type.
      zh: 查看该键（KEY_NAME）的类型。
      run: TYPE {KEY_NAME}
  fix:
    - text: Find out what else uses this key name, and use a separate key prefix for each purpose.
      zh: 查明还有谁在使用这个键名，并为每种用途使用各自的前缀。

command-refused:
  title:
    en: The application sends a command that the server can't execute
    zh: 应用发送了服务器无法执行的命令
  confirmed_by: [clients/commands-refused]
  suggested_by:
    - sql: |
        SELECT node, command, rejected, failed FROM command_stat WHERE rejected + failed > 0
        ORDER BY command IS :command DESC, rejected + failed DESC
      source: "{node} INFO commandstats"
      text: "{command}: rejected_calls={rejected}, failed_calls={failed}"
  check:
    - text: See which command has rejected_calls or failed_calls. If EXEC failed, look for an earlier error in the
        transaction.
      zh: 查看哪条命令有 rejected_calls 或 failed_calls。在事务中，第一个错误出现在 EXEC 之前。
      run: INFO commandstats
  remaining_check:
    - text: Look for the server's reply in the log of the application. If EXEC failed, look for an earlier error in the
        transaction.
      zh: 在应用日志中查找服务器的应答。在事务中，第一个错误出现在 EXEC 之前。

group-missing:
  title:
    en: The stream or its consumer group does not exist
    zh: 流或其消费者组不存在
  check:
    - text: Set KEY_NAME to the stream, and list its groups. A group is deleted with its stream, so the application
        should create it at each start with XGROUP CREATE and MKSTREAM.
      zh: "列出该流（KEY_NAME）的消费者组。消费者组会随流一起被删除，\
        因此应用应在每次启动时用 XGROUP CREATE 加 MKSTREAM 创建它。"
      run: XINFO GROUPS {KEY_NAME}

events-are-local:
  for: cluster
  title:
    en: Keyspace events are local to each node, but the client subscribes on only some masters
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
      text: keyspace events are enabled, but there are subscribers on only {heard} of {masters} masters (none on {node})
  suggested_by:
    - sql: |
        SELECT SUM(m.listens) AS heard, COUNT(*) AS masters, MIN(IIF(m.listens, NULL, m.node)) AS node
        FROM (SELECT s.master AS node, (SELECT MAX(i.value <> '0') FROM info AS i WHERE i.node = s.master AND i.field
          IN ('pubsub_channels', 'pubsub_patterns')) AS listens FROM shard AS s) AS m
        WHERE EXISTS (SELECT 1 FROM config AS c WHERE c.name = 'notify-keyspace-events' AND c.value <> '')
        HAVING SUM(m.listens) BETWEEN 1 AND COUNT(*) - 1
      source: INFO stats
      text: keyspace events are enabled, but there are subscribers on only {heard} of {masters} masters (none on {node})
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
      text: notify-keyspace-events is empty on {nodes:plural(node)}
  check:
    - text: Check that each master has a subscriber.
      zh: 确认每个主节点都有订阅者。
      run: CLIENT LIST TYPE pubsub
  remaining_check:
    - text: Check whether the application subscribes on every master, even after a failover.
      zh: 查看应用是否在每个主节点上都订阅了，故障转移之后也是如此。
  fix:
    - text: Subscribe on every master, and again after each failover or reshard. Unlike PUBLISH, keyspace events do not
        travel over the cluster bus.
      zh: 在每个主节点上订阅，故障转移或迁移之后要重新订阅。与 PUBLISH 不同，键空间事件不经集群总线传播。

events-off:
  title:
    en: Keyspace events are disabled
    zh: 键空间事件没有开启
  confirmed_by:
    - sql: |
        SELECT node, value, GROUP_CONCAT(node, ' ') OVER () AS disabled_nodes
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
    - text: On every node, check that the setting contains K or E, and an event class such as x.
      zh: 在每个节点上确认该配置包含 K 或 E，以及 x 等事件类别。
      run: CONFIG GET notify-keyspace-events
  remaining_check:
    - text: This matters only if the application subscribes to channels that begin with __keyspace or __keyevent.
      zh: 只有应用订阅了以 __keyspace 或 __keyevent 开头的频道时，这一点才有影响。
  fix:
    - text: Enable keyspace events on every node. The value Ex publishes the events for expired keys.
      zh: 在每个节点上开启键空间事件。Ex 表示发布键过期事件。
    - if: disabled_nodes
      on: disabled_nodes
      set: notify-keyspace-events Ex

consumer-elsewhere:
  title:
    en: Consumers use a different database, key or channel than producers, or do not finish their jobs
    zh: 消费者在别处等待，或没有完成处理
  confirmed_by: [clients/messages-not-delivered, clients/consumer-group-stuck]
  check:
    - text: Compare the database, key prefix and channel of producers and consumers.
      zh: 比较生产者和消费者的数据库、键前缀和频道。

subscriber-away:
  title:
    en: The subscriber was not connected when the message was published
    zh: 消息发布时订阅者不在线
  check:
    - text: Pub/Sub stores nothing. Look for reconnects in the log of the subscriber, and use a stream if no message may
        be lost.
      zh: Pub/Sub 不保存消息。请在订阅者日志中查找重连记录；如果消息不能丢失，请改用流。
  options: [keepalive]

typed-at-prompt:
  title:
    en: A shell command was typed at the redis-cli prompt
    zh: 在 redis-cli 的提示符下输入了 shell 命令
  check:
    - text: Check whether you typed the command into redis-cli, whose prompt ends with a port number and ">".
      zh: 查看提示符是否像 redis-cli 那样以端口号和 ">" 结尾。
  fix:
    - text: Press Ctrl-D to leave redis-cli, and enter the command in the shell.
      zh: 按 Ctrl-D 退出 redis-cli，再在 shell 中输入该命令。
