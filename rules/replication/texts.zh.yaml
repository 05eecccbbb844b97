copy-differs:
  title: 从节点的数据与主节点不同，而链路正常
  message: "从节点 {replica:node} 的复制连接正常，但它有 {keys:number} 个键，而主节点 {master:node} 有 \
    {master_keys:number} 个"
  cause: "{how}"
  impact: 故障转移之后以另一份数据为准：已删除的键会回来，或者有键缺失。
  words:
    how:
      writable: 它接受自己的写入（replica-read-only no）
      evicts: 它按自己的 maxmemory 丢弃键（replica-ignore-maxmemory no）
      other: 未知；主节点的某条命令可能在从节点上被改名或禁用
  explain: "从节点执行主节点发来的命令。它不认识的命令（只在从节点上设置了 rename-command）、不允许执行的命令，或它\
    自己的写入，会让两份数据逐渐不同，直到下一次全量复制才会纠正。手动查看：两边的 DBSIZE；从节点日志中的“This \
    replica is sending an error to its master”。"
  evidence:
    "{keys:plural(key)}": "{keys:number} 个键"
    "{master_keys:plural(key)}": "{master_keys:number} 个键"
  fix:
    - 让它只丢弃主节点丢弃的键，并重新复制全部数据
    - 让写入从节点的客户端改为写入主节点，并把从节点设为只读。
    - 禁止从节点自行淘汰键。
    - 查明哪些命令在从节点上执行失败。它的 rename-command 配置和模块必须与主节点一致。
    - 全量同步会删除只存在于从节点上的键，请先备份这些键。然后在不带 RDB 和 AOF 文件的情况下重启从节点，强制全量同步。
  cases:
    reported:
      message: "{replica:node} 拒绝了来自主节点的命令，因此双方的数据不一致"
      fix:
        - 让从节点的版本、模块、数据库数量和改名的命令与主节点一致。之后还需要一次全量同步，数据才会重新一致。
full-sync-loop:
  title: 从节点的全量同步一再重新开始
  message: "{replica:node} 无法完成同步：{master:node} 在 {uptime_seconds:duration} 内开始了 {full_syncs:number} 次\
    全量同步，{how}"
  impact: 每一轮都要主节点 fork 一次、网络传输全部数据，而该从节点没有可用的数据。
  words:
    how:
      repeats: 没有一次成功
      cut_off: 并中途断开它，因为 client-output-buffer-limit 容不下期间写入的内容
    last:
      synced: ；最后一次成功了
    why:
      synced: ""
      dropped: 从节点每次都未作确认就丢弃副本，无法加载该文件时就是这样
      timeout: 连接每次都因 repl-timeout 被断开
      buffer: 主节点每次都因输出缓冲区超限而断开它
    ending:
      no_rdb: ：主节点没有发送数据，很可能是无法 fork 或无法写入 RDB 文件
      master: ，由主节点断开
      timeout: ：很可能在数据到达之前，从节点的 repl-timeout 就已到期
  explain: "全量同步期间，主节点把新的写入都存放在该从节点的输出缓冲区里。一旦超过 client-output-buffer-limit 为从节\
    点规定的上限，主节点就断开它，同步只能从头再来。写入量足够大时，这会没完没了。复制积压缓冲区太小，同步完成之后也\
    会出现同样的情况。repl-timeout 超时、从节点无法加载文件，或者主节点重启，也会让全量同步重来。手动查看：主节点 \
    INFO stats 中的 sync_full 不断增加，日志里有 “overcoming of output buffer limits”。"
  evidence:
    "{master:node} to {replica:node}": "{master:node} 到 {replica:node}"
    "+FULLRESYNC: frames {first_frame} to {last_frame}": "+FULLRESYNC：第 {first_frame} 至 {last_frame} 帧"
    "{count} full syncs, less than two minutes apart": "{count} 次全量同步，间隔不到两分钟"
    "connection closed after {seen:bytes} of the RDB file: tcp.stream eq {stream}":
      "RDB 文件传输 {seen:bytes} 后连接被关闭：tcp.stream eq {stream}"
    "{master} log": "{master} 日志"
  fix:
    - 在所有节点上提高从节点输出缓冲区的上限
    - 如果主节点内存充足，让它能缓存全量同步期间的全部写入。否则请减少写入，直到同步完成。
    - 从两台服务器的日志中查明同步失败的原因。
  cases:
    undated:
      title: 从节点断开的时间长于当前这次全量同步
      message: "{replica:node} 与 {master:node} 已断开 {down_seconds:duration}，但当前的全量同步在 \
        {sync_seconds:duration} 前才开始。之前的尝试可能已经失败"
      impact: 全量同步完成之前，该从节点无法被提升。
      fix:
        - 一分钟后重新扫描。如果同步又重新开始，请查看两台服务器的日志。
    timeline:
      message: "{replica:node} 在 {first_at:time} 至 {last_at:time} 之间从 {master:node} 开始了 {count:number} 次全\
        量同步{last}"
      cause: "{why}"
      impact: 每一轮都让主节点 fork 一次，并通过网络传输全部数据。
      fix:
        - 如果主节点内存充足，让它为从节点缓存更多写入。如果当前配置已达到以下数值，请选用更大的值。
        - 在两台服务器上把超时时间调到一次全量同步的耗时以上。
        - 确认从节点磁盘空间充足，且版本不低于主节点。
        - 从两台服务器的日志中查明同步失败的原因。
    reported:
      title: 从节点因输出缓冲区过大而被断开
      message: "{node:node} 有 {count:number} 次因输出缓冲区超限而断开从节点"
      fix:
        - 查看从节点当前的缓冲区上限。如果主节点内存充足，把上限提高到一次全量同步期间的写入量以上。
    old_format:
      message: "{replica:node} 始终无法完成与 {master:node} 的同步"
      cause: 主节点有这个从节点所要求的格式无法容纳的数据（例如会过期的哈希字段）
      fix:
        - 如果从节点的版本低于主节点，请升级从节点。
        - 在 Valkey 9.1.0 上，双通道复制会使从节点请求旧格式，请将其关闭。
    master_disk:
      message: "{replica:node} 始终无法完成与 {master:node} 的同步"
      cause: 主节点的磁盘已满
      fix:
        - 让主节点不写文件直接发送快照，然后在它的磁盘上腾出空间。
        - "{master.volume_advice}"
    fork:
      message: "{replica:node} 始终无法完成与 {master:node} 的同步"
      cause: 主节点无法 fork
      fix:
        - 以 root 身份开启内存超额分配。如果 fork 仍然失败，请增加内存。
    timeout:
      message: "{replica:node} 始终无法完成与 {master:node} 的同步"
      cause: 耗时超过了 repl-timeout
      fix:
        - 在两台服务器上把超时时间调到一次全量同步的耗时以上。
        - 如果同步仍然超时，请排查磁盘或网络是否过慢。
    interrupted:
      title: 向从节点的全量同步被中断
      message: 从 {master:node} 到 {replica:node} 的全量同步没有完成就结束了{ending}：{count:number} 次，第 {frame} 帧
      fix:
        - 从两台服务器的日志中查明同步失败的原因。
        - 如果主节点内存充足，让它为从节点缓存更多写入。如果当前配置已达到以下数值，请选用更大的值。
        - 在两台服务器上把超时时间调到一次全量同步的耗时以上。
        - 检查主节点所在主机的剩余磁盘空间和内存。
link-flapping:
  title: 从节点的链路反复断开又重建
  message: "{node:node} 的从节点在 {seconds:duration} 内至少连接了 {times} 次"
  impact: 每次从节点都会落后片刻；如果积压缓冲区太短，还要重新发送全部数据。
  words:
    why:
      master: 主节点断开连接
      timeout: 很可能是主节点没有数据可发时从节点就断开，因为它的 repl-timeout 短于主节点的 repl-ping-replica-period
      network: 可能是网络问题
  explain: "复制链路通常能持续几个月。如果每分钟都要重建，说明有什么在切断它：防火墙或负载均衡器的超时、repl-timeout、\
    从节点的输出缓冲区限制、丢包，或执行 CLIENT KILL 的脚本。单个值就可能超过这个限制。空闲的主节点每隔 \
    repl-ping-replica-period 秒（10）发送一次 ping；repl-timeout 更短的从节点会把这段停顿当作连接已断。7.0 之前，输\
    出缓冲区上限低于 repl-backlog-size 也会让从节点每次追赶时被断开（Redis 6.2.6）。主节点运行时间很长时，仅凭计数器\
    无法确定重连的时间，此时扫描需要主节点的日志，或者使用 rcdoctor watch。手动查看：INFO stats 中的 sync_partial_ok \
    和 sync_full，以及两边的日志。"
  evidence:
    "{master:node} to {replica:node}": "{master:node} 到 {replica:node}"
    ? "+CONTINUE {count:plural(time)}, offset advanced by {moved:bytes}, {by_master} links closed by the master: \
      frames {first_frame} to {last_frame}"
    : "+CONTINUE {count:number} 次，偏移量前进 {moved:bytes}，{by_master} 条链路由主节点关闭：第 {first_frame} 至 {last_frame} \
      帧"
  fix:
    - 从主节点及其从节点的日志中查明连接断开的原因。
    - 如果日志中既没有超时也没有缓冲区超限，请排查是否有防火墙、代理或脚本关闭连接。
  cases:
    capture:
      message: "{replica:node} 接续 {master:node} 的复制流 {count:number} 次，又一再断开"
      cause: "{why}"
      fix:
        - 调高从节点的超时时间，使其大于主节点的 repl-ping-replica-period（默认 10 秒）。
        - 如果主节点内存充足，让它为从节点缓存更多写入。如果当前配置已达到以下数值，请选用更大的值。
        - 查找足以占满缓冲区的大值。
        - 排查两台主机之间是否丢包，以及是否有防火墙或代理关闭连接。
    logged:
      message: "{node:node} 在十分钟内与从节点 {replica} 断开了 {times:number} 次"
master-down:
  title: 主节点宕机
  message: 主节点 {node:node} {how}
  impact: 在主节点恢复或从节点被提升之前，客户端无法写入。
  words:
    how:
      never_answered: 自从有人用这个地址执行 REPLICAOF 以来从未应答：可能是操作失误，也可能是攻击
      unresolvable: 的主机名无法被 rcdoctor 解析
      down: 宕机
      silent: 没有响应：其主机可能已宕机或不可达，也可能是地址变了
  explain: "从节点不会自行接管。要由 Sentinel 在 down-after-milliseconds 之后提升其中一个，前提是有足够多的 Sentinel \
    同意，并且有可以提升的从节点。没有 Sentinel 时，只能人工处理。“Connection refused” 说明没有进程监听该端口；如果\
    只是没有回应，则要多数本该收到它消息的节点也收不到，才算宕机。手动查看：从节点 INFO replication 中的 \
    master_link_status:down。"
  evidence:
    "connect to {node:address}": "连接 {node:address}"
    "replicas and Sentinels": "从节点和 Sentinel"
    "{fail_votes} of {observers} cannot reach the master": "{observers} 个中有 {fail_votes} 个连不上主节点"
  fix:
    - 用最新的数据启动或替换已下线的节点
    - 查看从节点的日志，确认该名称在从节点上是否也无法解析。如果在那里可以解析，则主节点已宕机。
    - 把主节点的主机名加入 DNS。如果名称有误，让从节点指向正确的主机 MASTER_HOST。
    - 查明是谁让从节点指向了这个地址，并让它们重新指向真正的主节点。
    - 查明主节点为何不再应答。如果服务器仍在运行，请检查它的地址和 bind 配置。
    - 启动主节点。
    - 只有主节点有 AOF 时才可以启动它。否则它会带着旧数据或空数据恢复，并覆盖从节点的数据。
    - 如果主节点没有 AOF 或已永久丢失，请以它的所有从节点为目标，查看替换它的计划。尚未复制的写入将会丢失。
  cases:
    never_reached:
      title: 从节点从未连上为它配置的主节点
      message: "{replica:node} 从未同步过，它的 replicaof 中的地址 {node} 上没有服务器应答"
      impact: 该从节点是空的且只读，不能取代主节点。
      fix:
        - 如果 {node} 是正确的地址，请在那里启动主节点。
        - 否则，让从节点指向真正的主节点（MASTER_HOST 和 MASTER_PORT）。同步会替换从节点的数据。
    reported:
      title: Sentinel 认为主节点已下线
      message: Sentinel 收不到主节点 {node:node} 的有效应答
      impact: 询问该 Sentinel 的客户端可能得不到主节点。
      fix:
        - "从 Sentinel 所在主机测试主节点。如果主节点在运行，请检查 Sentinel 的 auth-pass、防火墙，以及主节点的 bind \
          和 protected-mode。"
        - 如果主节点已宕机，请确认有足够多的 Sentinel 互相发现，能够进行故障转移。
    chained:
      title: 复制链中的一台服务器宕机
      message: "{replica:node} 从 {node:node} 复制，而该服务器{how}。主节点 {source_master:node} 仍在运行"
      impact: 该服务器下游的从节点收不到写入，数据会越来越旧。
      fix:
        - 查明该服务器为何不应答；如果它已宕机，请启动它。
        - 如果该服务器已永久丢失，让它的从节点指向主节点。
master-maxmemory-smaller:
  title: 主节点已满，而它的从节点可以使用更多内存
  message: "{master:node} 已满：它的 maxmemory 为 {limit_bytes:bytes}，从节点 {replica:node} 为 \
    {replica_limit_bytes:limit}"
  impact: 它以 OOM 拒绝写入，而从节点放得下这些数据。
  explain: "从节点忽略 maxmemory（5.0 起），所以过小的上限要到故障转移之后、从节点成为主节点时才显现。这很少是有意的：\
    只在一个服务器上调高过，或者没有写入配置文件。手动查看：两边的 CONFIG GET maxmemory，以及 INFO memory 中的 \
    used_memory。"
  fix:
    - 调高 {master} 的 maxmemory
    - 写盘，使 {master} 重启后仍然有效
    - 如果主机内存充足，把主节点的上限提高到 {wanted_bytes:bytes}。
master-moved:
  title: 主节点换了地址回来
  message: "{node:node} 很可能就是换了地址的 {old:address}：它独自作为主节点运行，而其他服务器还在旧地址上找它"
  rests_on: "新服务器的端口和运行时间"
  impact: 它没有从节点；客户端写入它的数据在其他服务器上都没有。
  explain: 从节点和 Sentinel 只按地址认识一台服务器。重新创建的容器会得到新地址，却没有人通知它们。这台服务器比其他所有服务器启动得晚，端口与一台失踪的服务器相同，也没有服务器跟随或监视它。
  evidence:
    "role:master, no replicas, started {uptime_seconds:duration} ago": "role:master，没有从节点，{uptime_seconds:duration}前启动"
    "connect to {old:address}": "连接 {old:address}"
    "fails": "失败"
  fix:
    - 确认 {node} 就是原先位于 {old} 的服务器。同步会替换数据，因此让任何服务器跟随其他节点之前都要先备份。
    - 如果 {node} 持有最新数据，让每个从节点指向新地址。
    - 从节点 {fuller} 的键比 {node} 多。请提升数据最新的从节点，并让 {node} 跟随它。
    - 让该服务器成为当前主节点 {successor} 的从节点。
    - 如果每次启动地址都会变化，请改用主机名（6.2 及以上）。
master-restart-wipes-replicas:
  title: 主节点不持久化，而它的从节点持久化
  message: "{master:node} 不保存任何数据，它的从节点 {replica:node} 保存"
  impact: 如果主节点重启得比其他节点察觉得更快，它回来时是空的，从节点会把空数据连同文件一起复制过去。
  explain: "从节点完全照搬主节点的数据，主节点是空的，它们也会变空。既没有 RDB 也没有 AOF 的主节点，如果在 cluster-node-timeout 之内被进程管理程序重新拉起，它仍然是主节点，只是没有了数据。\
    从节点与它同步，并覆盖自己的文件：本该留存的那份副本就没有了。要么让主节点也持久化，要么等故障转移结束之后再重启它。"
  fix:
    - 像它的从节点一样持久化
    - 在主节点上启用 AOF。
    - 把数据目录放在不随容器删除的卷上。
    - 如果主节点不能开启持久化，请改为把其 systemd 单元的 RestartSec 设得明显大于 cluster-node-timeout。
masterauth-latent:
  title: 节点将无法认证到新的主节点
  message: "故障转移或重连之后，{node:node} 将无法从 {target:node} 同步：{mismatch}"
  impact: 现在还没有失败；无法同步的从节点收不到写入，也不能接替主节点。
  words:
    mismatch:
      no_password: 未设置 masterauth
      no_password_wanted: 设置了 masterauth，但该节点没有密码
      wrong_password: masterauth 与该节点的密码不匹配
    result:
      no_password: 需要密码
      no_password_wanted: 没有密码，因此 AUTH 会失败
      wrong_password: 没有这个密码
  explain: "masterauth 是节点连接主节点时发送的密码，只在建立连接的那一刻使用：已经建立的复制连接不受之后修改密码的影\
    响。所以 masterauth 错误或缺失时，问题会一直潜伏，直到连接断开、从节点重启，或者故障转移后换了主节点。集群中任何节\
    点都可能成为从节点，主节点也不例外：故障转移后恢复的旧主节点会跟随取代它的节点。因此，每个节点的 masterauth 都必须\
    能认证到其他所有节点。没有密码的节点会拒绝 AUTH，所以在其他节点没有设置 requirepass 时，设置 masterauth 反而有害。\
    手动查看：用每个节点的 masteruser 和 masterauth 在其他所有节点上执行 AUTH。"
  evidence:
    "user {user} {result}": "用户 {user} {result}"
  fix:
    - 让所有节点使用相同的密码：先设置 masterauth，再设置 requirepass，然后写入配置文件
    - 把 masterauth 设为其他节点要求的密码 MASTER_PASSWORD。
    - 确保所有节点的 requirepass 相同。如果所有节点都不要求密码，则应删除 masterauth。
masterauth-missing:
  title: 从节点未设置 masterauth，无法同步
  message: "{replica:node} 无法同步"
  cause: "{master:node} 要求密码，而从节点没有设置 masterauth"
  impact: 从节点收不到写入，而且可能无法晋升。
  explain: "从节点通过一条普通的客户端连接从主节点获取数据。requirepass 是节点要求别人提供的密码；masterauth 是节点自己连接主节点时发送的密码。只设置 requirepass，就会把从节点挡在门外。\
    已经建立的复制连接不会断开，所以一开始什么也不会发生：等到连接断开或从节点重启，问题才会暴露。在此期间 CLUSTER NODES 和 cluster_state 看起来一切正常，因为节点之间的集群总线不使用密码。\
    从节点会不断重连：7.0.15 没有任何停顿（每秒 3500 个连接），更旧的版本每秒一次。手动查看：从节点上 INFO replication 显示 master_link_status:down，\
    CONFIG GET masterauth 为空，日志反复出现 “NOAUTH Authentication required”。集群中角色会变，所以每个节点都要同时设置这两项，并使用同一个密码。"
  evidence:
    "{replica:node} to {master:node}": "{replica:node} 到 {master:node}"
    "{attempts:plural(attempt)} in {seconds:duration}, {per_second:number} per second":
      "{seconds:duration}内 {attempts:number} 次尝试，每秒 {per_second:number} 次"
    "{replica:node} to {master:node}, {first_at}": "{replica:node} 到 {master:node}，{first_at}"
    "PSYNC returned -NOAUTH: frame {first_frame}, tcp.stream eq {stream}":
      "PSYNC 返回 -NOAUTH：第 {first_frame} 帧，tcp.stream eq {stream}"
    "AUTH to {master} with the credentials of {replica}": "用 {replica} 的凭据向 {master} 发送 AUTH"
    "captured authentication at {master}": "抓包中 {master} 上的认证"
    "{replica} log": "{replica} 日志"
    "no password": "没有密码"
  fix:
    - 让所有节点使用相同的密码：先设置 masterauth，再设置 requirepass，然后写入配置文件
    - 把 masterauth 设为主节点的密码 MASTER_PASSWORD。故障转移会改变角色，因此分片中的每个节点都需要该配置。
  cases:
    capture:
      message: "{replica:node} 不带密码向 {master:node} 请求数据：{attempts:number} 次尝试，首次在第 {first_frame} 帧"
      fix:
        - 把 masterauth 设为主节点的密码 MASTER_PASSWORD。故障转移会改变角色，因此分片中的每个节点都需要该配置。
masterauth-wrong:
  title: 从节点的密码无法通过主节点的认证
  message: "{replica:node} 无法同步"
  cause: "{master:node} {why}"
  impact: 从节点收不到写入，而且可能无法晋升。
  words:
    why:
      no_masteruser: 拒绝它的认证，因为它缺少其他节点都有的 masteruser
      master_is_open: 没有 requirepass，会拒绝发送密码的从节点
      wrong_password: "拒绝它认证：masterauth 中的密码错误，或该用户已被禁用"
  explain: "从节点连接时，先用 masterauth 发送 AUTH；如果主节点返回错误，就放弃连接。密码与主节点的 requirepass 不同\
    时，主节点会拒绝。主节点自己没有密码时，也会拒绝任何密码：对没有密码的节点执行 AUTH 会报错，从节点也就不再继续。这\
    种情况多半是只改了部分节点的密码，或者某个文件里写错了。集群总线不使用密码，所以 CLUSTER NODES 和 cluster_state 仍\
    然看起来正常。在抓包中，每次尝试都以 RST 结束，因为从节点在应答还没有收完时就关闭了连接。手动查看：从节点上 INFO \
    replication 显示 master_link_status:down，日志反复出现 “Unable to AUTH to MASTER”（Valkey 8 起为 PRIMARY），并带\
    有 WRONGPASS、“invalid password” 或 “no password is set”。Redis 6.0 起，主节点的 ACL LOG 中保留着被拒绝的认证。"
  evidence:
    "{replica:node} to {master:node}, {first_at}": "{replica:node} 到 {master:node}，{first_at}"
    "AUTH returned an error: frame {first_frame}, tcp.stream eq {stream}":
      "AUTH 返回错误：第 {first_frame} 帧，tcp.stream eq {stream}"
    "{replica:node} to {master:node}": "{replica:node} 到 {master:node}"
    "{attempts:plural(attempt)} in {seconds:duration}": "{seconds:duration}内 {attempts:number} 次尝试"
    "AUTH to {master} with the credentials of {replica}": "用 {replica} 的凭据向 {master} 发送 AUTH"
    "captured authentication at {master}": "抓包中 {master} 上的认证"
    "{replica} log": "{replica} 日志"
    "wrong password": "密码错误"
    "no password wanted": "主节点不需要密码"
  fix:
    - 让所有节点使用相同的密码：先设置 masterauth，再设置 requirepass，然后写入配置文件
    - 把 masterauth 设为主节点要求的密码 MASTER_PASSWORD。在配置文件及其包含的文件中，以最后一行 masterauth 为准。
    - 为从节点设置与其他节点相同的 masteruser。
    - 清空从节点的 masterauth。如果主节点本应要求密码，则应恢复它的 requirepass。
  cases:
    capture:
      message: "{replica:node} 用错误的密码向 {master:node} 认证：{attempts:number} 次尝试，首次在第 {first_frame} 帧"
      fix:
        - 把 masterauth 设为主节点的密码 MASTER_PASSWORD。故障转移会改变角色，因此分片中的每个节点都需要该配置。
masters-follow-each-other:
  title: 两个服务器互相跟随，都不是主节点
  message: "{one:node} 是 {other:node} 的从节点，而后者又跟随它：没有主节点"
  impact: 没有节点接受写入，写入都得到 READONLY。
  explain: "REPLICAOF 不检查新的主节点是否正在跟随本服务器。手动故障转移时步骤颠倒，或者两个脚本各自把“对方”设为主节点，就会出现这种情况。手动查看：两边 INFO replication 中的 role 和 \
    master_host。"
  evidence:
    "replicaof names {other}": "replicaof 指向 {other}"
  fix:
    - 让该分片只有一个主节点
    - 比较两台服务器的数据，并备份将要放弃的那一份。
    - 提升数据正确的服务器 NEW_MASTER。它的数据会替换另一台服务器的数据。
  cases:
    after_restart:
      title: 重启之后，两个服务器将互相跟随
      message: "{one:node} 是 {other:node} 的主节点，但它的配置文件却让它成为后者的从节点"
      impact: 主节点重启之后将没有主节点，写入都会得到 READONLY。
      fix:
        - 保存 {one} 的角色
        - 从 {file} 中删除 replicaof 这一行。
    logged_itself:
      title: 服务器是它自己的从节点
      message: "{node:node} 是它自己的从节点：它跟随的 {peer:node} 就是它自己的地址"
      fix:
        - 把该服务器配置文件或启动脚本中的 replicaof 改为当前主节点的地址。在容器中，127.0.0.1 指的是容器自身。
    master_known:
      title: 服务器是它自己的从节点
      message: "{one:node} 是它自己的从节点；Sentinel 认定的主节点是 {master:node}"
      impact: 它得不到数据，也无法接管；被引向它的客户端无法写入。
      fix:
        - 让该分片只有一个主节点
        - 让该服务器指向当前的主节点。同步会替换该服务器的数据。
    itself:
      title: 服务器是它自己的从节点
      message: "{one:node} 是它自己的从节点，因此没有主节点"
      fix:
        - 让该分片只有一个主节点
        - "如果分片已有主节点，让该服务器指向它。只有分片没有主节点时，才提升该服务器。"
    reported:
      title: 从节点跟随了一个没有主节点的从节点
      message: "{node:node} 无法同步：它的主节点 {peer:node} 本身是从节点，而且没有连上主节点"
      impact: "它的数据逐渐过时，这条链上没有服务器接受写入。"
      fix:
        - 沿着 master_host 逐台查看，直到发现宕机的主节点或循环。提升某台服务器之前，先比较复制偏移量。
min-replicas-blocks-writes:
  title: 已同步的从节点太少，主节点拒绝写入
  message: "{node:node} 拒绝所有写入（NOREPLICAS）：已同步的从节点太少（min-replicas-to-write 为 {wanted}）"
  impact: 虽然服务器本身正常，但无法写入。
  words:
    why:
      replica_left: 。一个从节点断开了连接，抓包中未见其重连
  explain: "设置了 min-replicas-to-write 后，只有足够多的从节点在 min-replicas-max-lag 秒内确认过，主节点才接受写入。\
    它限制了故障转移可能丢失的数据量，代价是从节点不足时无法写入。手动查看：INFO replication 中的 \
    min_slaves_good_slaves。"
  evidence:
    "connect to {gone:address}": "连接 {gone:address}"
    "the replica is down": "该从节点已宕机"
    "{replica} to {node:node}": "{replica} 到 {node:node}"
    "replication ended at {left_at}": "复制于 {left_at} 中断"
    "-NOREPLICAS for {clients:plural(client)}: first in frame {first_frame}":
      "{clients:number} 个客户端收到 -NOREPLICAS：首次在第 {first_frame} 帧"
  fix:
    - 要求的从节点数与现有的一致
    - 启动已宕机的从节点。
    - 如需立即恢复写入，可先降低要求，待足够多的从节点同步后再改回 原值。在此期间发生故障转移可能丢失最近的写入。
    - 该分片没有更多的从节点。如果不打算添加，请持久化调低后的值。
  cases:
    in_files:
      title: 主节点的从节点少于接受写入所需的数量
      message: "{node:node} 将拒绝所有写入：配置的从节点太少（min-replicas-to-write 为 {wanted}）"
      fix:
        - 除非运行时还会接入其他从节点，否则请添加从节点或降低要求。
    capture:
      message: "{node:node} 的正常从节点太少，拒绝写入{why}：{count:number} 次 NOREPLICAS，首次在第 {first_frame} 帧"
      fix:
        - 查看哪些从节点已连接，并启动缺少的从节点。
        - 如需立即恢复写入，可在从节点恢复之前暂时取消该要求。在此期间发生故障转移可能丢失最近的写入。
no-room-for-copy:
  title: 从节点存不下主节点发来的副本
  message: "{replica:node} 从 {master:node} 得到完整副本，却无法写入磁盘"
  impact: 从节点没有数据，并立即重新开始；每次都让主节点发送全部数据。
  explain: "从节点先把收到的完整副本写入自己数据目录中的一个文件，再从文件加载。如果磁盘已满，或者目录不可写，从节点就会放弃，然后再次请求全量同步。手动查看：从节点的日志中提到 “DB dump file needed \
    for MASTER <-> REPLICA synchronization”。"
  evidence:
    "disk of {folder}": "{folder} 所在的磁盘"
    "{free_bytes:bytes} free": "剩余 {free_bytes:bytes}"
    "{replica} log": "{replica} 日志"
  fix:
    - 为从节点的数据目录腾出磁盘空间，并确认服务器对该目录有写权限。
    - "{replica.volume_advice}"
    - 作为临时办法，可让从节点不经文件直接加载快照（6.0 及以上）。这只在从节点没有数据时有效。
  cases:
    unreadable:
      title: 从节点无法打开收到的 RDB 文件
      message: "{replica:node} 从 {master:node} 得到全量同步，随后无法打开 RDB 文件"
      fix:
        - 确认从节点能读取它在数据目录中创建的文件（umask、SELinux、挂载选项），且没有其他进程删除这些文件。
        - 作为临时办法，可让从节点不经文件直接加载快照（6.0 及以上）。这只在从节点没有数据时有效。
repl-backlog-too-small:
  title: 复制积压缓冲区太小，经不起短暂的中断
  message: "{node:node} 为断开的从节点保留 {backlog_bytes:bytes} 的写入"
  impact: 短暂中断之后从节点就需要全量同步，要付出一次 fork 和传输全部数据的代价。
  explain: "复制积压缓冲区保存最新的写入。短暂断开的从节点可以从中补上错过的部分；如果错过的超过了它的容量，就要重新发送全部数据。它至少应当能容纳一分钟的写入。在抓包中，这表现为带着主节点自己的复制 ID 的 PSYNC \
    得到了 FULLRESYNC。手动查看：INFO stats 中的 sync_partial_err 统计了来得太迟的从节点。"
  evidence:
    "current write rate": "当前写入速率"
    "{rate:bytes} per second": "每秒 {rate:bytes}"
    "{replica:node} to {node:node}": "{replica:node} 到 {node:node}"
    "PSYNC with the master's replication ID returned FULLRESYNC: frame {frame}, tcp.stream eq {stream}":
      "带主节点复制 ID 的 PSYNC 返回 FULLRESYNC：第 {frame} 帧，tcp.stream eq {stream}"
  fix:
    - 在所有节点上加大复制积压缓冲区
  cases:
    capture:
      message: "{replica:node} 请求 {node:node} 继续复制，得到的却是全部数据：缺了 {missed:bytes}，超过了复制积压缓冲区所保留的，第 {frame} 帧"
      fix:
        - 如果主节点内存充足，加大复制积压缓冲区，使其足以应对这样的中断。
    reported:
      message: "{node:node} 有 {count:number} 次拒绝部分同步：从节点缺少的数据超出了积压缓冲区"
      fix:
        - 把复制积压缓冲区设为 BACKLOG_SIZE，即两分钟的写入量。然后查明从节点断开的原因。
repl-timeout-too-low:
  title: 复制连接在下一次 ping 之前就超时
  message: "{node:node} 在 {timeout_seconds:duration}后放弃复制连接，而主节点每 {ping_seconds:duration}才 ping 一次"
  impact: 没有写入时，复制会不停地断开又恢复。
  explain: "没有写入时，主节点每隔 repl-ping-replica-period 秒发送一次 ping。如果 repl-timeout 不比它长，空闲的复制\
    连接就会被当成已断开。repl-timeout 应当是它的好几倍。"
  fix:
    - 把 {node} 的 repl-timeout 提高到 {wanted_seconds} 秒
    - 写盘，使 {node} 重启后仍然有效
replica-lagging:
  title: 从节点落后于主节点
  message: "{replica:node} 落后 {master:node} {lag_bytes:bytes}，最近一次消息在 {lag_seconds:duration}前"
  impact: 如果它现在接管，还没有收到的写入就会丢失。
  explain: "从节点每秒向主节点报告一次自己的复制进度。这个从节点没有回应，或者落后很多：可能是它停顿了（慢命令、fork、\
    使用交换区），主机过载，或者网络太慢，跟不上写入。在抓包中，只有看到了连接的开始，才能知道它落后多少。手动查看：主\
    节点 INFO replication 中 slave0: … 一行的 offset= 和 lag=。"
  evidence:
    "{replica}: {lag_bytes} bytes behind, {lag_seconds} s since its last ACK":
      "{replica}：落后 {lag_bytes} 字节，距上次 ACK {lag_seconds} 秒"
    "{replica:node} to {master:node}": "{replica:node} 到 {master:node}"
    "REPLCONF ACK {acks:plural(time)} in {seconds:duration}: tcp.stream eq {stream}, last packet {frame}":
      "{seconds:duration}内 REPLCONF ACK {acks:number} 次：tcp.stream eq {stream}，最后一个数据包在第 {frame} 帧"
    ? "REPLCONF ACK {acks:plural(time)}: {bytes:bytes} behind at the last ACK, {most:bytes} at most, \
      tcp.stream eq {stream}"
    : "REPLCONF ACK {acks:number} 次：最后一次 ACK 时落后 {bytes:bytes}，最多落后 {most:bytes}，tcp.stream eq {stream}"
  fix:
    - 查明从节点变慢的原因。
    - 如果从节点并不繁忙，请检查它与主节点之间的网络是否丢包或带宽不足。
  cases:
    silent:
      title: 主节点收到的从节点确认太少
      message: "{replica:node} 很少或不再确认 {master:node} 发送的数据：{seconds:duration}内 {acks:number} 次，流 {stream}"
      impact: 超过 repl-timeout 后主节点会断开它；它已落后，可能没有资格接管。
    capture:
      message: "{replica:node} 最后一次报告时落后 {master:node} {bytes:bytes}"
replica-maxmemory-smaller:
  title: 从节点可用的内存比主节点少
  message: "{replica:node} 的 maxmemory 为 {limit_bytes:bytes}，它的主节点 {master:node} 为 {master_limit_bytes:limit}"
  impact: 它一旦接管，会立即淘汰键或拒绝写入；5.0 之前，或 replica-ignore-maxmemory 为 no 时，现在就已经在丢弃键。
  explain: "从节点忽略 maxmemory（5.0 起），以便与主节点保有相同的键。从它成为主节点的那一刻起，上限才生效。如果上限小于数据量，故障转移之后就会淘汰键，或者出现 OOM 错误。手动查看：\
    两边的 CONFIG GET maxmemory。"
  fix:
    - 让 {replica} 的上限与主节点相同
    - 写盘，使 {replica} 重启后仍然有效
    - 如果主机内存充足，把从节点的上限设为与主节点相同。
replica-older-rdb-version:
  title: 从节点读不了较新的主节点发来的数据
  message: "{replica:node}（{replica_version}）无法完整读取 {master:node}（{master_version}）发来的数据"
  cause: "{how}"
  impact: 从节点无法保持完整的副本，故障转移到它会丢失它缺少的数据。
  words:
    how:
      cannot_load: 它无法加载快照，并且一再请求全量同步
      marks: 它拒绝过一些命令，但这些可能只是槽迁移的标记
      rejected: 它拒绝了一些写入，却仍然确认了它们
      next_sync: 下一次全量同步将会失败
  explain: "全量同步传输的是 RDB，而 RDB 有版本号：Redis 4.0 为 8，5 和 6 为 9，7.0 为 10，7.2 和 Valkey 8 及以前为 \
    11，7.4 到 8.4 为 12，8.6 为 13，8.8 为 14，Valkey 9 为 80。服务器能读取更旧的版本，却读不了更新的：“Can't \
    handle RDB format version”。Valkey 读不了 12 到 79。Valkey 9.1 会为较旧的从节点写出版本 11，直到某个哈希字段带有 \
    TTL。链路正常并不能说明问题：故障转移之后不需要快照，而从节点遇到不认识的命令或选项时会跳过它，偏移量照样前进。\
    手动查看：从节点 INFO stats 中的 unexpected_error_replies。升级时先升级了主节点，或者故障转移到新节点时仍有旧的\
    从节点，就会出现这种情况。"
  evidence:
    "reads RDB versions up to {replica_rdb}": "最高能读取 RDB 版本 {replica_rdb}"
    "writes RDB version {master_rdb}": "写出 RDB 版本 {master_rdb}"
    "{hashes:plural(hash has|hashes have)} a field with a TTL": "{hashes:number} 个哈希含有带 TTL 的字段"
  fix:
    - 在从节点上安装 {master_version}。不要降级主节点，因为旧版本无法加载它的数据。
    - 在不带 RDB 和 AOF 文件的情况下启动升级后的从节点，通过全量同步补回被拒绝的写入。
  cases:
    reported:
      message: "{replica:node} 无法加载主节点 {master:node} 的 RDB 文件：RDB 格式太新"
      fix:
        - 让从节点运行与主节点相同的服务器和版本。Valkey 无法加载 Redis 7.4 及以上版本的 RDB 格式。
replica-refuses-stale-reads:
  title: 失去主节点的从节点拒绝读取
  message: 在到达不了 {master:node} 期间，{replica:node} 以 MASTERDOWN 应答读取
  impact: 从从节点读取的客户端会从这里得到错误。
  explain: replica-serve-stale-data 为 no 时，复制连接断开的从节点不返回旧值，而是对几乎所有命令应答 MASTERDOWN。这是一种取舍，受影响的是从从节点读取（READONLY）的客户端。
  evidence:
    "-MASTERDOWN for {clients:plural(client)}: first in frame {first_frame}":
      "{clients:number} 个客户端收到 -MASTERDOWN：首次在第 {first_frame} 帧"
  fix:
    - 查看从节点的日志，查明复制连接断开的原因。
    - 如果客户端可以接受过期数据，可在连接修复之前让从节点继续提供读服务。
  cases:
    capture:
      message: "从节点 {replica:node} 失去了主节点，拒绝读取（replica-serve-stale-data no）：{count:number} 次 MASTERDOWN，\
        首次在第 {first_frame} 帧"
replica-sync-frozen:
  title: 全量同步停住了
  message: "{replica:node} 从 {master:node} 的全量同步已停顿 {silent_seconds:duration}"
  impact: 同步结束之前从节点没有最新的数据；超过 repl-timeout 后会重新开始。
  explain: "从节点正在全量同步，却不再收到数据。可能是主节点正在写慢速磁盘，或者已经僵住，也可能是两者之间的网络放行\
    小包、丢弃大包（MTU）。手动查看：INFO replication 中的 master_sync_last_io_seconds_ago 不断增加。"
  fix:
    - 查看主节点是否仍在写快照。
    - 测试大包能否到达主节点。如果不能，请修正 MTU。
  cases:
    first_sync:
      title: 从节点尚未完成首次同步
      message: "{replica:node} 仍在等待 {master:node} 的数据"
      impact: 全量同步结束之前它无法接管。
      fix:
        - 请稍后重新扫描。主节点会在 repl-diskless-sync-delay 之后、且没有保存或 AOF 重写在进行时开始同步。
        - 如果一直在等待，请读取两次 sync_full。数值不断增加说明同步一再重新开始。
replica-writable:
  title: 从节点接受写入
  message: "{node:node} 是从节点，而 replica-read-only 为 no"
  impact: 写在那里的内容不在任何其他副本中，下次全量同步就会消失。
  explain: "可写的从节点会接受误连到它的客户端的写入，例如在故障转移之后。在集群模式下，从节点仍会把写入重定向到主节\
    点，所以这个问题很少被发现。绕过重定向写入的脚本和模块，会留下只有这个节点才有的数据。"
  fix:
    - 让 {node} 变为只读
    - 写盘，使 {node} 重启后仍然有效
replica-wrong-master-address:
  title: 从节点到错误的地址去找主节点
  message: "{replica:node} 连接的是 {host}:{port}，而它的主节点在 {master:address} 应答"
  impact: 复制已停止，尽管主节点正常，集群总线也正常。
  explain: "从节点通过集群的 gossip 得知主节点的地址，也就是主节点自己宣告的地址。如果这个地址后来变了，而从节点错过了这次变更，\
    从节点就会继续使用旧地址。集群总线使用自己的连接，所以在 CLUSTER NODES 中看不出来。如果在那个地址上应答的是另一个节点（地址被重复使用，或者端口转发有误），从节点就会复制那个节点的数据。手动查看：\
    把从节点 INFO replication 中的 master_host 和 master_port 与主节点实际应答的地址对比。"
  evidence:
    "{replica:node} to {master:node}": "{replica:node} 到 {master:node}"
    "PSYNC accepted: frame {frame}, tcp.stream eq {stream}": "PSYNC 被接受：第 {frame} 帧，tcp.stream eq {stream}"
  fix:
    - 让 {replica} 重新查找它的主节点
    - 检查主节点通告的地址；如果从节点无法连接该地址，请改正。
    - 然后让从节点重新获取主节点的地址。
  cases:
    capture:
      message: "{replica:node} 从 {master:node} 复制，而它的集群说它的主节点是 {rightful:node}：第 {frame} 帧"
      impact: "如果被提升，该从节点可能会提供另一个分片的数据。"
      fix:
        - 比较从节点连接的地址与 {rightful} 的实际地址，并改正该主节点的 cluster-announce-ip 和 cluster-announce-port。
replication-link-down:
  title: 从节点失去了主节点
  message: "{replica:node} 没有连上它的主节点 {master:node}"
  cause: "{how}"
  impact: "它的副本越来越旧{#cluster}；一旦超过 cluster-node-timeout × cluster-replica-validity-factor 所允许的时间，\
    就不能接管{/cluster}。"
  words:
    obstacle:
      tls_only: 主节点只接受 TLS，而从节点没有启用 tls-replication
      no_tls_port: 从节点使用 TLS，而主节点没有设置 tls-port
      no_network: 两个服务没有共同的网络
      published_port: replicaof 使用了发布的端口，该端口只在容器网络之外有效
      loopback: 主节点只监听回环地址
      wrong_port: 主节点没有监听 replicaof 中的端口
    candidates:
      refused: 主节点没有运行，或监听在别的地址或端口
      no_answer: 主节点的主机宕机或换了地址，或者防火墙丢弃了数据包
      silent: 主节点卡住或慢得超过 repl-timeout，或者网络不再传递数据包
      closed: 有东西接受连接后又将其关闭：后面没有主节点的代理或服务网格、TLS 端口，或正在重启的主节点
      cut: 主节点中止了传输（输出缓冲区上限、repl-timeout、保存失败），或者它在重启
      loading: 主节点仍在加载数据
      tls: 双方的 TLS 不一致
      unknown: ""
    how:
      timed_out: 它发出的数据包没有应答
      unreachable: 没有通往主节点的路由，或者防火墙拒绝了连接
      unresolvable: 主节点的主机名无法解析
      silent: 两者之间没有任何数据通过，像是防火墙或网络丢弃了数据包
      refused: 连接被拒绝
      unresponsive: 主节点接受连接却不应答
      tls: 双方的 TLS 不一致
      refused_step: 主节点不认识复制所用的命令（rename-command）
      down: ""
  evidence:
    "AUTH to {master} with the credentials of {replica}": "用 {replica} 的凭据向 {master} 发送 AUTH"
    "{replica} and {master}, by their files": "{replica} 与 {master}，根据它们的文件"
    "{replica} log": "{replica} 日志"
    "{master} log": "{master} 日志"
    "connect from the host of {replica} to {master}": "从 {replica} 所在的主机连接 {master}"
    "master_link_status:up, no ACK for {since_seconds} s": "master_link_status:up，已有 {since_seconds} 秒没有 ACK"
    "PSYNC was renamed or disabled": "PSYNC 已被改名或禁用"
    "REPLCONF was renamed or disabled": "REPLCONF 已被改名或禁用"
    "PSYNC and REPLCONF was renamed or disabled": "PSYNC 和 REPLCONF 已被改名或禁用"
    "REPLCONF and PSYNC was renamed or disabled": "REPLCONF 和 PSYNC 已被改名或禁用"
  cases:
    logged:
      message: "{replica:node} 尝试了 {attempts:number} 次，仍未与主节点 {master:node} 完成同步"
      cause: "{candidates}"
      impact: 它的副本越来越旧。
      fix:
        - 在从节点所在主机上测试主节点。没有应答说明主节点已宕机，或者地址、网络、TLS 配置有误。
        - 如果主节点有应答，请从它的日志中查明同步中断的原因，并检查从节点的磁盘空间。
    predicted:
      title: 从节点将无法连上主节点
      message: "按照这些文件，{replica:node} 无法从它的主节点 {master:node} 复制：{obstacle}"
      impact: 启动之后，从节点将一直为空或数据过期，也不能接管。
      fix:
        - 让从节点的 replicaof 与主节点的 bind 地址和端口一致，并让两台服务器使用相同的 TLS 配置。
  explain: "从节点与主节点之间有一条长连接，所有写入都通过它传来。现在这条连接已断开，而从节点并不在全量同步途中。它会自行重试，大约每秒一次或更频繁；如果一直连不上，说明原因不会自行消失。常见原因：主节点宕机或僵住、防火墙、\
    宣告的地址错误、全量同步一再中断，或者密码问题。如果 rcdoctor 找到了其中之一，本发现会列在它的下面。手动查看：从节点的 INFO replication 显示 master_link_status:down，\
    主节点的 INFO replication 中没有这个从节点，从节点的日志会写明每次尝试失败的原因。CLUSTER NODES 看不出这个问题：它反映的是集群总线，不是复制。"
  fix:
    - 查看从节点的日志，查明复制连接断开的原因。
    - 在从节点上测试主节点的端口。如果不通，请确认主节点在运行，并检查它的 bind 配置和防火墙。
    - 检查主节点进程是否被挂起或过载。
    - 让从节点的 tls-replication 与主节点的端口匹配，并确认双方信任彼此的证书。
    - 删除主节点针对 PSYNC、SYNC 和 REPLCONF 的 rename-command 行，然后重启它。
replication-user-latent:
  title: 节点将无法用它的复制用户认证到新的主节点
  message: "{node:node} 会以用户 {account} 向 {target:node} 认证，而在那里{result}"
  impact: 故障转移或重连之后，该节点可能无法复制。
  words:
    result:
      unknown_user: 没有这个用户
      user_off: 它已被禁用
      no_permission: 它无权复制
  explain: "只有在建立复制连接时才用到 masteruser，所以用户缺失的问题会一直潜伏到那时。分片中任何节点都可能成为其他\
    节点的主节点，因此每个节点上都必须有这个用户，处于启用状态，并拥有 psync、replconf 和 ping 的权限。没有 psync 权\
    限时，从节点会退回到不发送 ACK 的 SYNC；没有 replconf 权限时，连接每秒都会断开（Redis 7.2.11 和 8.8.0，Valkey \
    9.1.0）。手动查看：在分片的每个节点上执行 ACL GETUSER。"
  fix:
    - 让该用户在每个节点上都能复制
    - 在分片的每个节点上授予该用户复制权限。
    - 在分片的每个节点上创建该用户。MASTER_PASSWORD 是 masterauth 中的密码。
    - 如果 default 用户是有意受限的，请在分片的每个节点上把 masteruser 和 masterauth 设为专用的复制用户。
replication-user-noperm:
  title: 从节点认证所用的用户不存在、被停用或无权复制
  message: "{replica:node} 以用户 {account} 向 {master:node} 认证，而该用户在那里{result}"
  impact: 复制已停止；副本越来越旧，不能安全地接管。
  words:
    result:
      unknown_user: 不存在
      user_off: 被停用
      no_permission: 无权复制
  explain: "从节点以 masteruser 指定的 ACL 用户认证；没有设置时，使用 default。该用户在主节点上必须存在并已启用，还要\
    有 psync、replconf 和 ping 的权限。停用 default 用户的人，必须给从节点另外准备一个用户。用户不存在或被停用时，主节\
    点返回 WRONGPASS，看起来像是密码错误，命令没有权限时返回 NOPERM；主节点的 ACL LOG 才能区分。手动查看：主节点上的 \
    ACL LOG 和 ACL GETUSER。"
  evidence:
    "{replica:node} to {master:node}, {first_at}": "{replica:node} 到 {master:node}，{first_at}"
    "rejected with -NOPERM: frame {first_frame}, tcp.stream eq {stream}":
      "被 -NOPERM 拒绝：第 {first_frame} 帧，tcp.stream eq {stream}"
    "{replica} log": "{replica} 日志"
  fix:
    - 让该用户在每个节点上都能复制
    - 在分片的每个节点上授予该用户复制权限。
    - 把该从节点的 masteruser 设为与其他节点相同。
    - 在分片的每个节点上创建或启用该用户。MASTER_PASSWORD 是 masterauth 中的密码。
    - 在分片的每个节点上创建专用的复制用户，密码为 MASTER_PASSWORD。
    - 让从节点以该用户身份认证。
  cases:
    logged:
      message: "{replica:node} 向 {master:node} 认证所用的用户在那里无权复制"
      fix:
        - 为从节点的 masteruser（REPLICATION_USER）授予复制权限。每个可能成为主节点的节点都需要这些权限。
    capture:
      message: "{replica:node} 能向 {master:node} 认证，却无权复制：{attempts:number} 次尝试，首次在第 {first_frame} 帧"
      fix:
        - 为从节点的 masteruser（REPLICATION_USER）授予复制权限。每个可能成为主节点的节点都需要这些权限。
rogue-replica:
  title: 有集群之外的服务器在复制节点的数据
  message: "{replica} 在复制 {node:node} 的全部数据，而它不是集群成员"
  impact: 有人得到了这个分片数据的完整副本，无论是否有意；它还会被计入 min-replicas-to-write。
  explain: "任何知道密码的服务器都可以用 REPLICAOF 连上来，得到全部数据。集群不认识它：它不能接管，也没有人监控它。迁移和数据捕获工具会有意这样做。手动查看：把 INFO replication 中的 \
    slave0… 各行与 CLUSTER NODES 对比。"
  fix:
    - 查明 {replica} 由谁运行。它可能是备份或迁移工具。
    - 如果该从节点未经授权，请先修改所有节点的密码，再关闭它的连接。CLIENT_ID 是它在上述列表中的 id。
  cases:
    tap:
      message: "{host} 上的一个客户端在复制 {node:node} 的数据，但没有通告端口，redis-cli --replica 就是如此"
two-masters:
  title: 同一组中有两个服务器接受写入
  message: "{other:node} 原来是 {master:node} 的从节点，现在自己也是主节点，而 {master:node} 仍以主节点身份运行{how}"
  impact: 两边都有写入；当其中一个重新成为另一个的从节点时，它自己的写入会被丢弃。
  words:
    how:
      diverged: ，两者的数据已经分叉
    reason:
      by_hand: 有人向它发送了 REPLICAOF NO ONE
      sentinel: Sentinel 把它设为主节点
  explain: "两者中有一个原来是另一个的从节点，现在以主节点的身份延续着同一段复制历史。执行 REPLICAOF NO ONE，重启时\
    缺少 replicaof 一行，或者在联系不上旧主节点时做了故障转移，都会造成这种情况。Sentinel 一旦能连上旧主节点，就会把\
    它变成从节点。没有什么会通知旧主节点的客户端：它们的连接仍然可用。主节点在没有从节点 repl-backlog-ttl 秒之后会丢\
    弃两个复制 ID（Redis 7.2.11），此后只有更早的扫描才能把两台服务器联系起来。手动查看：其中一个的 INFO replication \
    中的 master_replid2，等于另一个的 master_replid。"
  evidence:
    "promoted by {reason}: frame {frame}": "由 {reason} 提升：第 {frame} 帧"
    "{client} to {other:node}": "{client} 到 {other:node}"
    "writes still succeed after the promotion": "提升之后写入仍然成功"
  fix:
    - 如果 {other} 是有意分离出去的，请保持两台服务器不变。否则请决定保留哪份数据，并把所有客户端切换到那台服务器。
    - 备份另一台服务器 DEMOTED_SERVER，因为下一步会删除它的数据。
    - 备份完成后，让该服务器成为所保留主节点（MASTER_HOST 和 MASTER_PORT）的从节点。
  cases:
    capture:
      message: "{node:node} 在 {at:time} 成为主节点，而它原来的主节点 {other:node} 继续接受写入。\
        抓包中未见其被降级（{reason}）"
      fix:
        - 如果原主节点此时已成为从节点，到此为止。否则请决定保留哪份数据，并把所有客户端切换到那台服务器。
        - 备份另一台服务器 DEMOTED_SERVER，因为下一步会删除它的数据。
        - 备份完成后，让该服务器成为所保留主节点（MASTER_HOST 和 MASTER_PORT）的从节点。
    reported:
      title: 一台服务器在同组服务器之外自成主节点
      message: "{other:node} 是没有从节点的主节点，而旁边的 {master:node} 有从节点"
      rests_on: "文本中的角色，而这些服务器也可能互不相关"
      impact: 如果它们本应是一组，连到它的客户端会看到不同的数据。
      fix:
        - 检查 {other} 上是否有需要保留的键，并先备份。之后才能让它成为 {master} 的从节点，这会替换它的数据。
        - 如果该服务器总是以主节点身份启动，请让它的启动脚本向 Sentinel 查询当前的主节点。
failover-hangs:
  title: FAILOVER 在等待从节点，写入被暂停
  message: "{node:node} 上的 FAILOVER 命令迟迟不能完成（{state}）"
  impact: 写入会一直挂起，直到它结束；CLIENT UNPAUSE 没有用。
  explain: "FAILOVER 会暂停所有写入，直到选定的从节点追上并接管。不带 TIMEOUT 时它会无限等待。目标节点可能落后、僵住，\
    或者主节点连不上它。"
  fix:
    - 中止故障转移。下次请使用 FAILOVER 的 TIMEOUT 选项。
    - 确认分片中只有一个主节点。
shutdown-waits:
  title: 服务器在关闭之前等待其从节点
  message: "{node:node} 正在关闭，最多再等待 {seconds:number} 秒让从节点追上"
  impact: 写入会一直挂起，直到服务器退出。届时仍未追上的从节点会缺少最新的写入。
  explain: 收到 SHUTDOWN 或 SIGTERM 后，如果有从节点落后，服务器会暂停写入，并最多等待 shutdown-timeout 秒。CLIENT UNPAUSE 不能结束这种暂停。
  fix:
    - 保持从节点运行，并查明哪个从节点落后。
    - 如果服务器应继续运行，请取消关闭。发起关闭的进程管理器仍可能强制终止该服务器。
only-copy:
  title: "从节点保存着主节点所没有的数据"
  message: "{replica:node}（{keys:number} 个键）{how}，{master:node}（{master_keys:number} 个键）没有这些数据"
  impact: 这些数据只因复制连接中断才得以保留：从节点一旦连上主节点，全量同步就会覆盖它们。
  words:
    how:
      flushed: 因连接中断，在下次同步之前仍持有被清空的数据
      unproved: 可能持有某些数据
      only_copy: 持有某些数据的唯一副本
      diverged: 与主节点各有对方没有的写入
  explain: "从节点重新连接后会成为主节点的完整副本，不管双方各有什么数据。主节点空着重启，或从较旧的快照重启，就不再延续从节点所跟随的复制历史。此时修复密码、地址或防火墙，会删掉最新的数据，甚至全部数据。手动查看：\
    比较双方 INFO replication 中的 master_replid、master_replid2、second_repl_offset 和 master_repl_offset。键的数量不能作为证据，\
    因为键会被删除或过期。"
  evidence:
    "replication ID {replid}, offset {offset}": "复制 ID {replid}，偏移量 {offset}"
    "replication ID {master_replid}, offset {master_offset}": "复制 ID {master_replid}，偏移量 {master_offset}"
    "loaded at startup: {loaded}": "启动时加载：{loaded}"
  fix:
    - 让更完整的副本成为主节点，或者先保存它
    - 先不要修复复制连接，因为同步会覆盖从节点的数据。请先保存数据。
    - 等到 rdb_bgsave_in_progress 为 0 且 rdb_last_bgsave_status 为 ok 后，把 RDB 文件复制到其他目录。
master-port-tls-mismatch:
  title: 从节点用错了主节点两个端口中的一个
  message: "{replica:node} 连接的是主节点的端口 {port}，但 tls-replication {tls} 需要端口 {right_port}"
  impact: 已有的连接仍然有效，但从节点无法重连。
  explain: "CONFIG SET tls-replication 会改变下一次连接主节点所用的协议，但不会改变端口（Redis 7.2.11 和 8.8.0，Valkey \
    9.1.0）。在集群中，Redis 会在 CLUSTER REPLICATE 之后重新选择端口，而 Valkey 在主节点不变时会忽略该命令。7.2 之前，\
    tls-replication 和 tls-cluster 的值必须相同。"
  fix:
    - 持久化该配置并重启从节点，使它使用端口 {right_port}。7.2 之前的版本还须先把 tls-cluster 设为 {tls}。
  cases:
    standalone:
      fix:
        - 启用 tls-replication，使从节点在该端口上使用 TLS。如果从节点没有设置 tls-cert-file、tls-key-file 和 tls-ca-cert-file，此操作会失败。
        - 仅当数据和密码可以不加密地通过网络传输时，才改用非加密端口。
        - 让从节点连接端口 {right_port}。如有 Sentinel，它们也必须监控该端口，并设置 tls-replication {tls}。
unrelated-masters:
  title: 同一个工作负载的多个 Pod 是互不相关的主节点
  message: "工作负载“{workload}”运行着 {masters:number} 个主节点，它们之间没有复制关系"
  impact: 如果客户端通过同一个 Service 访问这些 Pod，一个连接写入的键在下一个连接上可能读不到。
  explain: "StatefulSet 或 Deployment 的副本是 Pod 的副本，而不是主节点的从节点。没有 replicaof 或集群模式时，每台服务器都以主节点启动，\
    各有自己的数据，而 Service 会把连接分散到所有服务器上。手动查看：不止一个 Pod 的 INFO replication 显示 role:master。"
  evidence:
    "role:master on {pods}": "{pods} 上为 role:master"
    "{masters} pods without replicaof or cluster-enabled": "{masters} 个 Pod 没有 replicaof 或 cluster-enabled"
  fix:
    - 如果这些 Pod 应当有相同的数据，请先备份每个主节点。服务器成为从节点时会丢失自己的数据。
    - 然后只运行一个 Pod，或者让其余 Pod 以 replicaof 启动，并且只向主节点写入。
  cases:
    manifest:
      message: "工作负载“{workload}”会启动 {masters:number} 个主节点，它们之间没有复制关系"
failover-would-fail:
  title: 故障转移之后，客户端或从节点将得不到服务
  message: "{master:node} 发生故障转移之后，{why}"
  impact: 目前还没有故障。该主节点失效时，它的客户端或从节点可能无法自行恢复。
  words:
    why:
      no_route: '客户端会被引到 {value}，而从本机无法连接该地址'
      evicts_keys: '{node:node} 的 maxmemory 是 {value} 字节，数据已超过该值，键会被淘汰'
      shared: 'Sentinel 会漏掉某个从节点，因为多个服务器宣告了同一个地址 {value}'
      name: 'Sentinel 没有列出宣告主机名 {value} 的从节点，它们可能无法解析该名称'
      unlisted: 'Sentinel 没有列出从节点 {value}，因此既不能提升它，也不能重新配置它'
      missing: '{node:node} 上没有 ACL 用户 "{value}"，或该用户已被禁用'
      password: '{node:node} 不会接受用户 "{value}" 的密码'
      no_password: '{node:node} 将没有密码，因此 AUTH 会失败，而任何人都能连接'
      permissions: 'ACL 用户 "{value}" 在 {node:node} 上的权限会变少'
      protected_mode: 'protected-mode 会使 {node:node} 拒绝所有其他主机'
      too_many_clients: '{node:node} 的 maxclients 将是 {value}，少于客户端的数量'
      too_few_replicas: '作为主节点，{node:node} 的从节点数达不到 min-replicas-to-write，会拒绝所有写入'
      out_of_memory: '{node:node} 的 maxmemory 将是 {value} 字节，数据已超过该值，写入会因 OOM 失败'
      save_failed: '{node:node} 无法保存数据，会以 MISCONF 拒绝写入'
      link_refused: '{peer:node} 会拒绝 {node:node} 的凭据（masterauth、masteruser 或 auth-pass）'
      tls: '{node:node} 将无法从 {peer:node} 同步，因为它的 tls-replication 与对方的端口不匹配'
      version: '{node:node} 将无法加载来自 {peer:node} 的全量同步，因为对方的 RDB 版本更新'
      command: '{node:node} 将无法从 {peer:node} 同步，因为对方重命名了 PSYNC 或 REPLCONF'
      client: '{node:node} 所在主机无法与 {value} 建立新连接，可能是防火墙所致'
  explain: "被提升的从节点保留自己的设置、用户和地址，其他服务器会与它建立新的连接。rcdoctor 假设每个主节点失效，并提升\
    集群或 Sentinel 可能选中的每个从节点；两者都没有时，则提升每个直接从节点。然后检查客户端能否连接、认证和写入，其他\
    从节点和旧主节点能否同步。旧主节点不计入 min-replicas-to-write，因为写入必须在它恢复之前就能进行。"
  fix:
    - 为该分片增加一个从节点，或者在它的所有服务器上调低 min-replicas-to-write。调低之后，故障转移可能丢失更多最近的写入。
    - 比较所有服务器上的该设置，并让从节点使用其主节点的值。
    - 让从节点宣告客户端能访问的地址，或者打通到其地址的路由。
    - "让每个服务器宣告自己的 IP 地址和端口（replica-announce-ip 和 replica-announce-port）。使用主机名时，\
      每个 Sentinel 还需要 \"sentinel resolve-hostnames yes\"。"
    - 查看从节点为什么无法保存。
    - 从那台主机测试该端口，并修正中间的防火墙或路由。已建立的连接会继续工作，因此不能说明问题。
    - 比较各服务器的用户。客户端和从节点使用的用户必须处处相同，内存中和文件中都是如此。
    - 把 {node} 升级到 {peer} 的版本。
    - 让所有服务器使用相同的 tls-replication、port、tls-port 和 rename-command 设置。
  cases:
    no_replica:
      title: 主节点没有可以接替它的从节点
      message: "{master:node} 没有从节点，因此无法进行故障转移"
      impact: 如果该主节点失效，在它恢复之前，它的键都不可用。
      fix:
        - 用一个空的服务器，在另一台主机上增加从节点。
