data-unreadable:
  title: 新版本读不了旧版本的数据
  message: "{target} 无法加载 {nodes:number} 个运行 {version} 的节点写出的数据：RDB 版本 {rdb}"
  impact: 升级后的服务器无法加载其 RDB 文件。在大多数这样的版本之间，从节点也无法同步，因此不能滚动升级。
  explain: "文件、全量同步和 MIGRATE 都使用 RDB 格式。服务器能读自己系列的所有旧版本，但读不了更新的版本。Redis 和 \
    Valkey 共用 11 及以前的版本（Redis 7.2、Valkey 8.1）；从 Redis 7.4 和 Valkey 9.0 起互不兼容。"
  evidence:
    "writes RDB version {rdb}": "写出 RDB 版本 {rdb}"
    "reads RDB versions up to {target_rdb}": "最高能读取 RDB 版本 {target_rdb}"
  fix:
    - 另行部署运行 {target} 的服务器。用逐键读出再写入的工具迁移数据，或者让应用在一段时间内同时写两边。
    - 也可以让新服务器加载在 aof-use-rdb-preamble no 下重写过的 AOF 的副本（需设置 appendonly yes）。前提是
      {target} 支持 AOF 中的所有命令。
  cases:
    hash_field_ttls:
      message: "{target} 无法加载 {node:node} 的数据，其中 {hashes:number} 个哈希有字段 TTL"
      impact: 只要还有哈希字段带有 TTL，就无法回滚。
      fix:
        - 让应用停止为哈希字段设置 TTL。然后用 HPERSIST 去掉现有的 TTL，或等待这些字段过期。
default-changed:
  title: 新版本的默认值不同，用户可能失去权限
  message: "{target} 默认不给用户任何频道：{users:number} 个用户（例如 {user}）可能无法使用 Pub/Sub"
  impact: 规则中没有写明频道的用户执行 SUBSCRIBE 和 PUBLISH 会得到 NOPERM。
  explain: "6.2 及以前，没有频道规则的用户可以使用所有频道（acl-pubsub-default allchannels）。7.0 起默认值是 \
    resetchannels：没有任何频道。"
  evidence:
    "user {user} can access all channels": "用户 {user} 可以访问所有频道"
  fix:
    - 在每个节点启动新版本时，把这一行加入其配置文件，以保留原来的默认值。也可以在每个用户的 ACL 规则中写明允许的频道。
known-bug:
  title: 新版本有这次升级会遇到的已知缺陷
  message: "{target}：{what}（{bug}）"
  impact: 升级会停在半路，或者无法回退。
  words:
    what:
      nodes_conf: 只要集群中还有旧版本的节点，节点下次重启时可能拒绝自己的 nodes.conf
      host_name: cluster-announce-ip 是主机名时拒绝启动
      acl_load: "从节点执行 ACL LOAD 时崩溃"
      alldbs: ACL SAVE 会在 aclfile 中写入 alldbs，旧服务器拒绝这样的文件，因此回滚时必须转换该文件
      hash_expiry: 一旦有会过期的哈希字段，从节点就永远无法完成同步
  explain: "有些发行版的缺陷只在升级时出现。这里按版本列出，以及出现缺陷所需的设置。"
  fix:
    - 请改为升级到 {instead} 或更高版本。
setting-unknown:
  title: 配置文件中有新版本不认识的设置
  message: "{file}:{line}：{target} 不认识设置 {name}"
  impact: 新服务器会因这个文件而拒绝启动。
  explain: "服务器遇到第一个不认识的设置就会退出。Redis 和 Valkey 在 7.2 之后各自发展，因此新版本的配置文件互不通用。同\
    一种服务器的新版本所去掉的设置，大多会被直接忽略。运行中的服务器不会说明某项设置是否来自配置文件；使用 --ssh 就可以\
    读取文件。"
  fix:
    - 查看这一行，并在启动新版本之前删除它。运行中的服务器不受影响。
  cases:
    unread_file:
      title: 未能读取的配置文件中可能有新版本不认识的设置
      message: "{target} 不认识 {nodes:number} 个节点现在的设置：{names}"
      impact: 如果它们写在配置文件里，新服务器会因此拒绝启动。
      fix:
        - 在每个节点的配置文件中查找这些设置，并删除相应的行。
    acl_rule:
      title: ACL 用户有目标版本不支持的规则
      message: '{target} 不支持 {node:node} 上用户 "{user}" 的这些规则：{names}'
      impact: "如果配置文件或 ACL 文件包含这些规则，{target} 将无法启动。"
      fix:
        - 在运行中的服务器及其文件中重新定义该用户，去掉这些规则。去掉数据库规则后，该用户可以访问所有数据库。
