address-wrong:
  title: Sentinel 监视的地址上从未有主节点应答
  message: "{node:node} 把 {master:node} 当作 {name} 监视，但那里似乎从未有过应答"
  rests_on: "距最后一次应答的时间等于开始监视以来的时间"
  impact: 向它查询主节点的客户端会得到一个没有主节点的地址；真正的主节点故障转移时，它也不参与。
  explain: "Sentinel 一直使用 sentinel monitor 指定的地址，直到得知某次故障转移改变了它。从未连上主节点的 Sentinel，\
    也不认识任何从节点和其他 Sentinel：可能是输错了地址，地址已过时，或者被防火墙阻断。手动查看：SENTINEL MASTER \
    NAME 显示 num-slaves 为 0，并带有 s_down。"
  evidence:
    "connect to {master:address}": "连接 {master:address}"
  fix:
    - 如果 {master} 是正确的地址，请确认主节点在运行，且端口未被防火墙拦截。
    - 否则，改为监控主节点的实际地址（MASTER_HOST 和 MASTER_PORT）。
  cases:
    in_files:
      title: Sentinel 无法连接它监视的主节点
      message: "{place}：{node:node} 无法连接 {master:node}：{obstacle}"
      fix:
        - 在 {place} 中监控 {master}，并把两个服务连接到同一个网络。
commands-refused:
  title: 服务器拒绝 Sentinel 必须执行的操作
  message: "{server:node} 拒绝 Sentinel 必须执行的操作"
  cause: "它们的用户 {user} 缺少 {permissions}"
  impact: 它们无法把从节点变成主节点：每次故障转移都会中止。
  explain: "要提升从节点，Sentinel 会发送 MULTI、SLAVEOF NO ONE、CONFIG REWRITE、CLIENT KILL 和 EXEC；其中一个被拒绝，就什么也不会发生。\
    Sentinel 通过服务器的 __sentinel__:hello 频道找到彼此；从 Redis 7.0 起，新用户默认不能使用任何频道。手动查看：服务器上的 ACL GETUSER、\
    ACL LOG 和 COMMAND INFO SLAVEOF；Sentinel 日志中的 “-failover-abort-slave-timeout”。"
  evidence:
    "user {user} lacks {permissions}": "用户 {user} 缺少 {permissions}"
    "unknown": "未知命令"
  fix:
    - 为 Sentinel 使用的用户授予缺少的权限。
  cases:
    no_channels:
      impact: 它们互不相识，无法就故障转移达成一致。
    renamed:
      message: "{server:node} 拒绝 Sentinel 必须执行的操作"
      cause: "它没有 {commands}（rename-command）"
      impact: 除非已把新名称告诉它们，否则每次故障转移都会中止。
      fix:
        - 先保存数据集，因为重启会丢失仅存在于内存中的数据。
        - 从配置文件中删除 {commands} 的 rename-command 行，然后逐个重启服务器，先重启从节点。
        - 如果主节点已宕机，还要删除其中一个（且仅一个）从节点的 replicaof 配置，使它以主节点身份启动。
        - 如果要保留改名，则把命令的新名称 NEW_NAME 告知各 Sentinel。每个改名的命令都要这样设置。Sentinel 会在两倍 failover-timeout 之后重试失败的故障转移。
config-not-saved:
  title: 服务器无法写入配置文件
  message: "{node:node} 无法写入它的配置文件，而它在其中记录谁是主节点"
  impact: 重启之后以文件为准：旧的主节点又成为主节点，或者新的主节点成为从节点。
  explain: "Sentinel 在配置文件中记录谁是主节点、认识哪些 Sentinel，以及为哪个纪元投过票。故障转移时，它也让各服务器写下新的角色（CONFIG REWRITE）。为此它们需要写入所在目录的权限。\
    常见的障碍是 Kubernetes 的 ConfigMap，以及 /etc 下属于 root 的文件。手动查看：日志中的 “was not able to save the new configuration on disk” \
    或 “CONFIG REWRITE failed”。"
  evidence:
    "{node:node} log": "{node:node} 日志"
    "the volume mounts this file instead of its directory": "卷挂载的是这个文件，而不是它所在的目录"
  fix:
    - 运行该进程的用户需要对配置文件及其目录有写权限。如果该目录是 /etc 等系统目录，请改用一个专用的子目录。
    - 启动时把配置文件复制到可写的卷，并用该文件启动。ConfigMap 或单独挂载的文件无法被重写。
    - 然后保存 Sentinel 的配置。
    - 然后保存服务器的配置。
  cases:
    sentinel:
      impact: 重启之后，它会把客户端引向旧的主节点，也忘记了自己投过的票。
    reported:
      message: "{node:node} 无法改写它的配置文件：{text}"
      fix:
        - 运行该进程的用户需要对配置文件及其目录有写权限。如果该目录是 /etc 等系统目录，请改用一个专用的子目录。在容器中，请挂载目录而不是单个文件。
    in_files:
      message: "{node:node} 将无法保存它的配置文件"
      cause: 单独挂载的文件不能被替换
      fix:
        - 为每个 Sentinel 挂载单独的目录，或在启动时把配置文件复制到卷中。
down-after-too-short:
  title: Sentinel 把繁忙的主节点当作已宕机
  message: "Sentinel 在 {down_after_ms:number} 毫秒后就认为 {name} 的主节点已宕机，而 {command} 会让 {server:node} \
    忙上 {pause_ms:number} 毫秒"
  impact: 每个这样的命令都可能引起不必要的故障转移，并丢失写入。
  explain: "服务器一次只执行一个命令，期间不应答 PING。如果超过 down-after-milliseconds，Sentinel 就会一致认为主节点\
    已下线并提升从节点，尽管什么也没有坏。手动查看：服务器上的 SLOWLOG GET；Sentinel 日志中的 “+sdown” 和 “+\
    switch-master”。"
  evidence:
    "{command} took {pause_ms:number} ms": "{command} 耗时 {pause_ms:number} 毫秒"
    "{witness:node} log": "{witness:node} 日志"
  fix:
    - 给主节点更长的应答时间。
    - 找出发送慢命令的客户端，把操作拆分为较短的命令。
  cases:
    failed_over:
      impact: 该命令执行期间，Sentinel 进行了故障转移。这样的故障转移会丢失写入。
failover-failing:
  title: Sentinel 没有替换已宕机的主节点
  message: "{seconds:duration}以来，Sentinel 一致认为 {master:node} 已下线，却没有替换它：{why}；要等 {pause_seconds:duration}才会再次尝试"
  impact: "{name} 无法写入。"
  words:
    why:
      no_replica: 没有可以提升的从节点
      not_promoted: 从节点没有按要求成为主节点
      not_elected: 没有 Sentinel 得到多数票
      unknown: 原因见它们的日志
    reason:
      no_majority: "仍在运行的 Sentinel 似乎不足以形成多数"
      election: 选举没有获得多数票，或者没有可以提升的从节点（replica-priority 0、数据过旧）
      no_quorum: "认为主节点已下线的 Sentinel 似乎没有达到 quorum"
  explain: "选出的 Sentinel 会挑选一个从节点，并让它成为主节点。如果某一步失败，它就放弃，要等两倍的 failover-timeout 之后才再次尝试。选举需要全部 Sentinel 中过半数的投票，\
    已宕机的也计算在内，与 quorum 无关。手动查看：Sentinel 日志中的 “-failover-abort-…”。"
  evidence:
    "{node:node} log": "{node:node} 日志"
    "still reports {master} as the master in frame {last_frame}: epoch {epoch}, config epoch {config_epoch}":
      "在第 {last_frame} 帧仍报告 {master} 为主节点：纪元 {epoch}，配置纪元 {config_epoch}"
    "{attempts:plural(attempt)} to connect failed: first in frame {frame}":
      "{attempts:number} 次连接尝试失败：首次在第 {frame} 帧"
  fix:
    - 查看为什么没有符合条件的从节点。从节点必须可达、最近保持同步，且优先级大于 0。
    - 确认从节点上没有 ACL 规则或 rename-command 配置禁用了 SLAVEOF、CONFIG 或 CLIENT。
    - 强制执行故障转移，这不需要选举。尚未复制的写入将会丢失。
    - 缩短故障转移的重试间隔。
    - 如果 Sentinel 仍然无法替换主节点，请查看提升从节点的计划。
  cases:
    capture:
      message: "到主节点 {master:node} 的连接失败，而 Sentinel 没有替换它：{reason}"
      fix:
        - 启动已宕机的 Sentinel，并确认能够达到 quorum。
        - 确认 Sentinel 知道可以提升的从节点。通告主机名的从节点只有在 resolve-hostnames yes 时才会列出。
        - 如果主节点仍未恢复，请查看恢复或替换它的计划。
    reported:
      message: "{node:node} 尝试了 {count:number} 次，仍未替换主节点：{why}"
      impact: "主节点没有被替换。"
      fix:
        - 确认有从节点在运行、保持同步，且 replica-priority 大于 0。masterauth 或通告地址有误也会导致无法提升。
        - 确认多数 Sentinel 在运行且能互相连通。
        - 确认从节点上没有 ACL 规则或 rename-command 配置禁用了 SLAVEOF、CONFIG 或 CLIENT。
        - 扫描运行中的 Sentinel 和服务器，查找根因。
failovers-often:
  title: Sentinel 一再更换主节点
  message: "{name} 的主节点在十分钟内更换了 {times} 次"
  impact: 每次故障转移都会有几秒无法服务，并丢失尚未复制的写入。
  explain: "如果故障转移接连发生，说明有什么让正常的服务器看起来已宕机：停顿（慢命令、fork、交换内存、虚拟机迁移）超过 down-after-milliseconds，或者网络丢包。\
    对正常主节点手动发起的故障转移不计入。手动查看：\
    在 Sentinel 的日志中查找 +sdown 和 +switch-master。"
  evidence:
    "{node:node} log": "{node:node} 日志"
    "first seen as the master in frame {frame}": "首次作为主节点出现在第 {frame} 帧"
  fix:
    - 查看每次故障转移的触发原因。
    - 查明服务器是否出现停顿。
    - 给主节点更长的应答时间。
  words:
    proof: { announced: 已被, inferred: 很可能已被 }
  cases:
    capture:
      title: Sentinel 把一个从节点提升为主节点
      message: "{master:node} {proof} Sentinel 提升为主节点，取代 {old:node}（{at:time} 首次见到）"
      impact: 旧主节点尚未复制的写入会丢失。
      fix:
        - 检查旧主节点是否已作为从节点重新加入。
fence-left-behind:
  title: 中断的故障转移在服务器上留下了临时设置
  message: "{node:node} 仍保留着一次中断的 rcdoctor 故障转移所用的临时 min-replicas 设置"
  impact: 这台服务器作为主节点时，只要缺少一个从节点，就会拒绝所有写入。
  explain: "在 Sentinel 下进行计划内故障转移之前，rcdoctor 会调高旧主节点的 min-replicas-to-write，使它在某个从节点被提升后不再接受写入。\
    原来的值记录在集群之外不起作用的 cluster-migration-barrier 中，故障转移结束时恢复。如果 rcdoctor 中途被终止，这些值就会保留，Sentinel 还可能把它们写入配置文件。\
    手动查看：CONFIG GET cluster-migration-barrier 返回以 177 开头的十位数字。"
  fix:
    - 完成中断的故障转移，并恢复原来的设置
    - 等到该组只有一个主节点后，恢复原来的值。
listed-twice:
  title: Sentinel 把一台服务器列为两个从节点
  message: "Sentinel 两次列出从节点 {server:node}，分别为 {host} 和 {other_host}"
  impact: 故障转移到该服务器时，它可能成为自己的从节点，客户端将没有主节点可用。
  explain: "启用 resolve-hostnames 和 announce-hostnames 后，Sentinel 把主机名和它的 IP 地址当作不同的从节点。\
    故障转移之后，Sentinel 以所监控的主机保留旧主节点，随后又以其 replica-announce-ip（未设置时为 IP 地址）\
    发现同一台服务器。下一次故障转移会提升其中一个条目，并让另一个条目成为它的从节点，于是服务器从自己复制。\
    Redis 6.2.6、7.2.11、8.8.0 和 Valkey 9.1.0 都有此行为。如果主节点通告的正是 Sentinel 监控的主机，\
    故障转移就能正常进行。手动查看：SENTINEL REPLICAS 中有两个条目的 runid 相同。"
  fix:
    - 让 Sentinel 重新发现从节点，以删除多余的条目。每次只重置一个 Sentinel，间隔 30 秒。
    - 先恢复主节点，然后重新扫描。
  cases:
    after_failover:
      title: 故障转移之后 Sentinel 会两次列出该主节点
      message: "Sentinel 以 {host} 监控 {server:node}，但该服务器的 replica-announce-ip 没有设为这个主机"
      impact: 第一次故障转移正常。之后再转移回该服务器时，客户端可能没有主节点可用。
      fix:
        - 让主节点通告 Sentinel 所监控的主机。该主机必须始终指向这台服务器。
login-refused:
  title: 服务器拒绝监视它的 Sentinel 认证
  message: "{sentinels:number} 个 Sentinel 无法向 {server:node} 认证（{role}）"
  cause: "密码错误，或者缺少权限"
  impact: 它们会把正常的服务器当作已宕机：发起不必要的故障转移，而真正需要时却无法进行。
  words:
    role:
      master: 主节点
      replica: 从节点
  explain: "Sentinel 用 sentinel auth-pass 认证，Redis 6.2 起还可以设置 sentinel auth-user。没有设置或密码已过时，每\
    个 PING 都会得到 NOAUTH，超过 down-after-milliseconds 后，服务器就被认为已宕机。主节点和所有从节点的密码必须相同，\
    因为角色会变。手动查看：SENTINEL MASTER NAME 中 last-ping-reply 很新，而 last-ok-ping-reply 很旧；服务器的 ACL \
    LOG 会指明用户。"
  evidence:
    "{observer:node} SENTINEL MASTERS and REPLICAS": "{observer:node} SENTINEL MASTERS 和 REPLICAS"
    "{server} replies to each PING with an error": "{server} 对每个 PING 都回复错误"
    "not a password of the user {user} on {server}": "不是 {server} 上用户 {user} 的密码"
    "user {user} does not exist": "用户 {user} 不存在"
    "PING, INFO, PUBLISH and SUBSCRIBE are rejected": "PING、INFO、PUBLISH 和 SUBSCRIBE 被拒绝"
    "sentinel auth-pass {name} is missing or is not accepted": "sentinel auth-pass {name} 缺失或未被接受"
  fix:
    - 把主节点的密码告诉 Sentinel
    - "把 Sentinel 所用用户在 {teach:node} 上的密码 MASTER_PASSWORD 告知各 Sentinel。\
      如果 default 用户已禁用，请用同样的方法设置 auth-user。"
    - "Sentinel 对主从节点使用同一个密码，因此请为从节点设置主节点的密码 MASTER_PASSWORD。从节点的客户端也需要改用该密\
      码。"
    - 在从节点上为 Sentinel 使用的用户添加它们的密码 AUTH_PASS。
    - 之后让 Sentinel 重新连接，因为它们不会对已打开的连接再次认证。
  cases:
    logged_user:
      cause: "服务器拒绝了来自这些主机的用户 {logged_user} 的密码"
      fix:
        - 查看 Sentinel 配置文件中的 auth-user 是哪个用户。把 auth-pass 设置为该用户的密码 AUTH_PASS。
        - 之后让 Sentinel 重新连接，因为它们不会对已打开的连接再次认证。
    separate:
      cause: 该服务器作为独立的主节点运行，并使用其他凭据
      impact: 一旦 Sentinel 能够通过认证，就会把该服务器变成 {master:node} 的从节点。
      fix:
        - 如果该服务器已不属于这个组，请在 {master} 正常运行时让 Sentinel 忘记它。
        - 否则，请备份该服务器的数据，并把它设为 {master} 的从节点。然后重新扫描。
    predicted:
      message: "{sentinels:number} 个 Sentinel 到 {server:node}（{role}）的新连接无法通过认证"
      cause: "auth-pass 未设置，或与服务器的密码不符"
      impact: 下次重连或故障转移之后，Sentinel 会把正常的服务器当作已宕机。
    user_off:
      message: "{sentinels:number} 个 Sentinel 无法向 {server:node} 认证（{role}）"
      cause: "用户 {user} 在该服务器上已被禁用"
      fix:
        - 为 Sentinel 配置一个已启用的用户 AUTH_USER 及其密码 AUTH_PASS。
        - 如果该用户是被误禁用的，则改为重新启用该用户。
        - 之后让 Sentinel 重新连接，因为它们不会对已打开的连接再次认证。
    in_files:
      message: "{place}：{server:node} 要求密码，而 {sentinels:number} 个 Sentinel 没有这个密码"
      fix:
        - 把主节点的密码 MASTER_PASSWORD 写入每个 Sentinel 的配置文件。
    no_user:
      message: "{sentinels:number} 个 Sentinel 无法向 {server:node} 认证（{role}）"
      cause: "它们的用户在那里不存在"
      fix:
        - 在主节点及其从节点上创建该用户。AUTH_PASS 是 Sentinel 的 auth-pass 配置中的密码。
        - 之后让 Sentinel 重新连接，因为它们不会对已打开的连接再次认证。
    sentinels_unknown:
      fix:
        - 在 Sentinel 上查询主节点的名称。以下命令假定 Sentinel 使用默认端口。
        - 把主节点的密码 MASTER_PASSWORD 告知每个 Sentinel。MASTER_NAME 是刚才查到的名称。
loopback-address:
  title: Sentinel 把客户端引向它们自己的主机
  message: "{node:node} 告诉客户端 {name} 的主节点是 {host}:{port}，而那是每个客户端自己的主机"
  impact: 其他主机上的客户端找不到主节点；其他 Sentinel 和从节点也无法跟随它。
  explain: "Sentinel 告诉客户端的，就是设置它时所用的地址。在 sentinel monitor 中使用回环地址，只适合所有服务器、\
    Sentinel 和客户端都在同一台主机上的情况。手动查看：SENTINEL GET-MASTER-ADDR-BY-NAME NAME。"
  evidence:
    "elsewhere": "其他位置"
  fix:
    - "改用所有客户端和 Sentinel 都能访问的地址 MASTER_HOST 监控主节点。请先在所有这些 Sentinel 上移除该主节点，否则\
      剩下的 Sentinel 会再次传播旧地址。"
    - 在每个从节点的 replicaof 中使用同一个地址。
  cases:
    in_container:
      title: Sentinel 在自己的容器中寻找主节点
      message: "{place}：{node:node} 在 {master} 寻找 {name} 的主节点，而这是它自己的容器"
      impact: 它永远连不上主节点，还会把客户端指向客户端自己的主机。
      fix:
        - 把 {place} 处的回环地址改为主节点的服务名，并启用主机名解析。
masters-differ:
  title: 多个 Sentinel 用同一个名称监视不同的服务器
  message: Sentinel 对主节点 {name} 的地址意见不一：有的报告 {one:address}，有的报告 {other:address}
  impact: 客户端有的被引到这个，有的被引到那个；写到错误一方的数据会丢失。
  explain: "Sentinel 会从其他 Sentinel 得知故障转移，并在几秒之内采用配置纪元较高的结果。一直使用另一个地址的 \
    Sentinel，要么设置时就是如此（sentinel monitor 指定了不属于这一组的服务器），要么收不到其他 Sentinel 的消息。手\
    动查看：在每个 Sentinel 上执行 SENTINEL GET-MASTER-ADDR-BY-NAME NAME。"
  fix:
    - "确定真正的主节点，即带有从节点的那个。如果这是两套独立的部署，则应保留两个主节点，给其中一个改名，并重置所有 \
      Sentinel。"
    - "让每个记错主节点的 Sentinel（WRONG_SENTINEL）改为监控 MASTER_HOST 和 MASTER_PORT。如果有多个 Sentinel 记错，\
      请先在所有这些 Sentinel 上执行第一条命令。"
    - 让所有 Sentinel 监控同一个主节点（MASTER_HOST 和 MASTER_PORT），并把其他服务器设为它的从节点。
  cases:
    reported:
      fix:
        - 扫描正在运行的 Sentinel，确定哪台服务器才是真正的主节点。
no-replica-to-promote:
  title: 没有可以提升的从节点
  message: Sentinel 认为 {name} 没有能够接替 {master:node} 的从节点：{why}
  impact: 如果主节点宕机，在它自己恢复之前会一直不可用。
  words:
    why:
      none: 它没有从节点
      priority: 所有从节点的 replica-priority 都为 0
      running_priority: 正在运行的从节点 replica-priority 都是 0
      stale: 所有从节点早就失去了它，副本太旧
      mixed: 每个从节点要么已宕机，要么没有数据，要么 replica-priority 为 0
      wrong_password: 它们的副本太旧：主节点拒绝了 masterauth 中的密码
      master_was_open: 它们的副本太旧：主节点没有密码，而它们发送了密码
      no_password: 它们的副本太旧：主节点要求密码，而它们没有设置 masterauth
      no_permission: 它们的副本太旧：它们的用户没有复制的权限
      protected: 它们的副本太旧：主节点的保护模式把它们挡在外面
      newer_version: 它们的副本太旧：它们读不了更新版本的数据
  explain: "Sentinel 提升的从节点必须有应答，不久前还与主节点保持连接，并且 replica-priority 不为 0：0 表示“从不提升\
    ”。它用于远处的副本，却很容易随配置文件复制到所有从节点。设置了 replica-announced no 的从节点不会出现在 SENTINEL \
    REPLICAS 中，但仍然会被提升（Redis 6.2.6、7.2.11 和 8.6.2）。手动查看：SENTINEL REPLICAS NAME 中的 \
    slave-priority、flags 和 master-link-status。"
  evidence:
    "{shut_out:node} log": "{shut_out:node} 日志"
    "slave_priority:0, first in frame {first_frame}": "slave_priority:0，首次在第 {first_frame} 帧"
  fix:
    - 在另一台主机上用一个空的服务器添加从节点。
    - 允许 Sentinel 提升这个从节点。
    - 为从节点设置主节点的密码 MASTER_PASSWORD。
    - 主节点没有密码，请清空从节点的 masterauth。
    - 查看从节点的日志，查明复制连接断开的原因。
    - 如果主节点有 AOF，请启动它，因为它的数据比从节点新。否则请查看提升从节点的计划，但从节点的数据已过期。
    - 查看每个从节点的状态，并启动已宕机的从节点。
  cases:
    reported:
      message: "{node:node} 不知道主节点 {peer:node} 的任何从节点"
      impact: 主节点故障时没有节点可以接替。
      fix:
        - 确认有从节点连接到主节点，且 Sentinel 能通过主节点的认证。Sentinel 只通过主节点发现从节点。
    capture:
      message: "抓包中主节点 {name} 的所有从节点（{replicas:node}）的 replica-priority 都是 0，所以 Sentinel 不会提升其中任何一个"
      fix:
        - 把 replica-priority 调到 0 以上，使 Sentinel 能够提升从节点。
    all_down:
      message: "{node:node} 把主节点“{name}”的所有从节点都标记为 s_down（{replicas:node}）"
      fix:
        - 故障转移需要一个能应答 Sentinel 的从节点。请扫描这些服务器，查明为什么没有从节点应答。
notices-late:
  title: Sentinel 很晚才发现主节点宕机
  message: "{name} 的 Sentinel 要在 {seconds:duration}没有应答之后，才认为 {master:node} 已宕机"
  impact: 在此期间无法写入。
  explain: "down-after-milliseconds 是服务器多久没有应答就算下线；默认 30 秒，很多人用 5 秒。不要在故障期间调低该值：\
    断开时间超过该值十倍的从节点不会被提升，所以调低它可能让所有从节点都失去资格（Redis 7.2.11 和 8.6.2）。手动查看：\
    SENTINEL MASTER NAME。"
  evidence:
    "connect to {master:address}": "连接 {master:address}"
  fix:
    - 在主节点正常运行时，缩短每个 Sentinel 的超时时间。
  cases:
    master_down:
      impact: 它现在已宕机，而它们仍在等待。
      fix:
        - "立即开始故障转移。在该组重新有主节点之前，不要调低 down-after-milliseconds，否则 Sentinel 可能认为所有从\
          节点的数据都太旧。"
on-masters-machine:
  title: 过多的 Sentinel 运行在主节点的主机上
  message: "主机 {machine} 上同时运行着主节点 {name} 和它的 {here} 个 Sentinel"
  impact: 如果失去这台主机，剩下的 Sentinel 不够多数，就无法提升从节点。
  explain: "Sentinel 必须在它所监视的服务器失效后仍能工作。无论主节点在哪里，都要有超过半数的 Sentinel 运行在其他主机\
    上。手动查看：比较 SENTINEL SENTINELS NAME 和 SENTINEL GET-MASTER-ADDR-BY-NAME NAME 中的地址。"
  evidence:
    "{here} of {sentinels} on {machine}": "{sentinels} 个中有 {here} 个在 {machine} 上"
  fix:
    - 逐个把 Sentinel 迁移到其他主机。新的 Sentinel 必须在旧的移除之前运行，否则其余 Sentinel 可能达不到 quorum。
    - 然后在主节点正常运行时，让其余 Sentinel 忘记旧的 Sentinel。
peer-refused:
  title: 其他 Sentinel 无法与某个 Sentinel 通信
  message: 其他 {observers:number} 个 Sentinel 无法与 {node:node} 通信
  cause: 它{why}
  impact: 它们认为它已宕机，不计入它的投票：可能无法就故障转移达成一致。
  words:
    why:
      blocked: 在运行，但端口被防火墙阻断，或者它通告了错误的地址
      password: 要求另一个密码
      user: 没有用户 {user}，或已禁用该用户
  explain: "设置了 requirepass 的 Sentinel 也会要求其他 Sentinel 提供密码。它们使用 sentinel sentinel-pass（以及 \
    sentinel-user）；没有设置时，则使用自己的 requirepass。所以最简单的办法是让所有 Sentinel 使用同一个密码。手动查\
    看：另一个 Sentinel 的 SENTINEL SENTINELS NAME 把正在运行的 Sentinel 显示为 s_down。"
  evidence:
    "the credentials of {observer_nodes} are not accepted": "{observer_nodes} 的凭据未被接受"
    "user {user} lacks {permissions}": "用户 {user} 缺少 {permissions}"
    "user {user} lacks +ping": "用户 {user} 缺少 +ping"
    "{command} was denied {count:plural(time)}": "{command} 被拒绝 {count:number} 次"
    "each +sentinel is followed by +sdown after the same delay": "每次 +sentinel 之后，都隔同样的时间出现 +sdown"
    "the user {user} has a password": "用户 {user} 设有密码"
    "sentinel-pass, or else requirepass, is missing or different": "sentinel-pass（未设置时为 requirepass）缺失或不一致"
  fix:
    - 确认该 Sentinel 通告的地址正确，然后以 root 身份向其他 Sentinel 开放它的端口。
    - "在所有 Sentinel 的配置文件中使用相同的 requirepass。它在各 Sentinel 下次启动时生效，期间其余 Sentinel 必须仍能达到 quorum。\
      如果其他 Sentinel 设置了 sentinel-pass（6.2 及以上），请把它设为该密码，即 SENTINEL_PASSWORD。"
    - 为其他 Sentinel 配置一个在所有 Sentinel 上都已启用的用户 SENTINEL_USER 及其密码 SENTINEL_PASSWORD。
  cases:
    predicted:
      message: Sentinel {node:node} 会拒绝其他 {observers:number} 个 Sentinel 的新连接
      cause: 它{why}
      impact: 下次重连之后，该 Sentinel 将无法投票，故障转移可能得不到足够的票数。
    no_permission:
      title: Sentinel 拒绝其他 Sentinel 所需的命令
      message: "{sentinels:number} 个 Sentinel 拒绝其他 Sentinel 的命令"
      cause: ACL 用户 {user} 缺少 {permissions}
      impact: Sentinel 可能无法就主节点 {name} 已宕机达成一致，因而无法进行故障转移。
      fix:
        - 在各 Sentinel 上授予缺少的权限。如果主节点已宕机，Sentinel 随后即可进行故障转移。
    ping_denied:
      title: Sentinel 拒绝其他 Sentinel 的 PING
      message: "{sentinels:number} 个 Sentinel 拒绝其他 Sentinel 的 PING"
      cause: ACL 用户 {user} 缺少 +ping
      impact: 这些 Sentinel 仍能投票，但会被显示为 s_down，SENTINEL CKQUORUM 也不计入它们。
      fix:
        - 在各 Sentinel 上授予缺少的权限。
    votes_denied:
      title: Sentinel 拒绝其他 Sentinel 所需的命令
      message: Sentinel {node:node} 拒绝其他 Sentinel 的命令
      cause: ACL 用户 {user} 缺少 +{command}
      impact: Sentinel 可能无法就主节点已宕机达成一致，因而无法进行故障转移。
      fix:
        - 授予缺少的权限，并在其他 Sentinel 上重复这些命令。
    in_files:
      message: "{node:node} 要求的密码是 Sentinel {other:node} 所没有的"
      fix:
        - 在所有 Sentinel 的配置文件中使用相同的 requirepass。如果设置了 sentinel-pass，其他 Sentinel 都必须接受该密码。
    timeline:
      title: Sentinel 得不到其他 Sentinel 的应答
      message: Sentinel {node:node} 发现了 Sentinel {peer}，但似乎从未收到它的应答
      rests_on: "该 Sentinel 把其他 Sentinel 标记为下线的时间"
      fix:
        - 从该 Sentinel 所在主机测试另一个 Sentinel。如果失败，请检查防火墙、通告的地址和密码。
quorum-unreachable:
  title: "能够为故障转移投票的 Sentinel 太少"
  message: 主节点 {name} 的故障转移需要 {needed:number} 票，但只有 {usable:number} 个 Sentinel 可以投票；{why}
  impact: 如果主节点宕机，在有人手动提升从节点之前会一直不可用。
  words:
    why:
      quorum: 多数已经足够，但 quorum 更高
      two: 两个 Sentinel 缺一不可
      down: 其他 Sentinel 已宕机或无法连接
      unaware: 正在运行或互相发现的 Sentinel 太少
      left: 其他 Sentinel 在运行，但已不再监视该主节点
    missing:
      none: 它所知道的 Sentinel 中没有
  explain: "故障转移需要两个条件：认定主节点已下线的 Sentinel 达到 quorum，并且超过半数的已知 Sentinel 投票选出由谁\
    执行。永远不会回来的 Sentinel 仍然计算在内，直到其他 Sentinel 忘掉它们。手动查看：在每个 Sentinel 上执行 \
    SENTINEL CKQUORUM NAME。"
  fix:
    - 把 quorum 降为过半数。如果主节点已宕机，这会触发故障转移。
    - 在这些 Sentinel 上重新添加该主节点，选项与其他 Sentinel 保持一致。
    - 启动缺少的 Sentinel。如果它们已在运行，请恢复与它们之间的网络连接。
    - 至少运行三个 Sentinel，并确认它们使用相同的主节点名称，且能通过主节点的认证。
    - 如果主节点已永久丢失，请查看无需多数同意即可替换它的计划。尚未复制的写入将会丢失。
    - 仅当缺少的 Sentinel 已永久丢失时，才逐个重置剩余的 Sentinel，每次间隔 30 秒。此时主节点必须正常运行。
  cases:
    no_majority:
      message: "{node:node} 得到 {votes:number} 票且无人反对，却仍未过半"
      cause: 它至少记着 {known} 个 Sentinel，其余的已不存在或不应答
      impact: 主节点已下线，且不会被替换。
      fix:
        - 列出各 Sentinel，并启动标记为 s_down 的那些。MASTER_NAME 是它们监控主节点所用的名称。
        - "如果这些 Sentinel 已永久丢失且主节点仍未恢复，请强制故障转移。有主节点正常运行后，每隔 30 秒重置一个 \
          Sentinel，使它们忘记已丢失的 Sentinel。"
    master_down:
      impact: 主节点已宕机，没有从节点接替。
    reported:
      message: "{node:node} 能联系到的 Sentinel 不足以进行故障转移（NOQUORUM）"
      impact: 主节点故障时不会被替换。
      fix:
        - 列出各 Sentinel，并启动标记为 s_down 的那些。MASTER_NAME 是它们监控主节点所用的名称。
    in_files:
      title: quorum 大于 Sentinel 的数量
      message: "{place}：{name} 的 quorum 是 {quorum}，但只有 {sentinels:number} 个 Sentinel"
      impact: 如果 {master:node} 宕机，永远不会有从节点被提升。
      fix:
        - 增加 Sentinel，或在每个 Sentinel 的配置文件中调低 quorum。quorum 是 {place} 这一行的最后一个数字。
    quorum_too_high:
      title: "quorum 大于 Sentinel 的数量"
reaches-nobody:
  title: 一个 Sentinel 连不上它所知道的任何服务器
  message: "{node:node} 连不上 {name} 的 {others} 个服务器和 Sentinel 中的任何一个"
  cause: "{how}"
  impact: 它无法自己找到主节点，向它查询的客户端得到的是没有应答的地址。
  words:
    how:
      cut_off: 它们对 rcdoctor 有应答，所以是它自己的网络不通
      gone: 它们全部宕机，或者换了地址
  explain: "Sentinel 只能通过它监视的服务器得知彼此和新的地址。如果所有服务器同时更换地址（例如容器重新启动），每个 \
    Sentinel 就只剩下旧地址。手动查看：SENTINEL MASTER、REPLICAS 和 SENTINELS NAME 全部显示 s_down。"
  evidence:
    "{node:node} SENTINEL REPLICAS and SENTINELS {name}": "{node:node} SENTINEL REPLICAS 和 SENTINELS {name}"
    "all s_down": "全部 s_down"
    "role:master, not monitored by any Sentinel": "role:master，没有任何 Sentinel 监控它"
  fix:
    - 测试从 Sentinel 到主节点的连接，并检查 Sentinel 所在主机的路由和防火墙。
    - 主节点 {free} 没有被任何 Sentinel 监控，它可能就是新地址。
    - "如果服务器的地址已改变，改为监控主节点的新地址（MASTER_HOST 和 MASTER_PORT）。请先在所有这些 Sentinel 上移除\
      该主节点，否则剩下的 Sentinel 会再次传播旧地址。"
    - "如果每次启动地址都会变化，请使用主机名（6.2 及以上）。在 Sentinel 上启用 resolve-hostnames 和 \
      announce-hostnames，并把每台服务器的 replica-announce-ip 设为它的主机名。"
replica-address-wrong:
  title: 从节点宣告的地址上没有应答
  message: "{master:node} 的一个从节点自称 {address}，{how}"
  impact: 它永远不会被提升，从从节点读取的客户端也找不到它。
  words:
    how:
      of_master: 而这是它的主节点的地址
      unresolvable: 而这个主机名无法解析
      unreachable: 而没有 Sentinel 连上过这个地址
  explain: "Sentinel 从主节点的 INFO replication 中得知从节点的地址：那是从节点宣告的地址，或者是它的连接的来源地址。\
    在 NAT 之后或容器中，两者都可能无法访问。手动查看：主节点 INFO replication 中的 slave0 一行。"
  evidence:
    "{address}, s_down, has never responded": "{address}，s_down，从未应答"
    "connect to {address}": "连接 {address}"
    "{count} lines with {address}": "{count} 行含有 {address}"
    "replica-announce-ip and replica-announce-port: {address}": "replica-announce-ip 和 replica-announce-port：{address}"
  fix:
    - 通过实际地址 REAL_ADDRESS 连接从节点，让它通告 Sentinel 能够访问的主机和端口（REPLICA_HOST 和 REPLICA_PORT）。
    - 让从节点重新连接，使主节点获知新地址，再让 Sentinel 忘记错误的地址。
    - Sentinel 只能从主节点获知新地址，而主节点已宕机。如果主节点有 AOF，请启动它，否则请提升从节点。
  cases:
    in_files:
      message: "{place}：从节点通告的地址是 {address}，但它监听的是 {replica}"
      fix:
        - "删除 replica-announce-ip 和 replica-announce-port，或者同时通告宿主机地址和发布的端口。发布的端口不能与容\
          器自身的地址搭配使用。"
    shared:
      title: 在 Sentinel 看来，多个从节点的地址相同
      message: "{master:node} 把 {count} 个从节点列在同一个地址 {address} 下，因此 Sentinel 只能看到其中一个"
      impact: Sentinel 既不能提升其他从节点，也不能让它们指向新的主节点。
      fix:
        - 列出各从节点从哪些主机发起连接。
        - "让每个从节点（REAL_ADDRESS）通告一个 Sentinel 能够访问的独立地址（REPLICA_HOST 和 REPLICA_PORT）。修改会\
          在从节点重新连接时生效。"
    shared_in_text:
      title: 多个从节点的地址相同
      message: "{master:node} 把 {count} 个从节点列在同一个地址 {address} 下"
      impact: 如果有 Sentinel 监控这个主节点，它们只能看到其中一个从节点，无法提升其他从节点。
      fix:
        - 如果使用 Sentinel，请让每个从节点（REAL_ADDRESS）通告一个 Sentinel 能够访问的独立地址（REPLICA_HOST 和 REPLICA_PORT）。
scripts-failing:
  title: Sentinel 的脚本执行失败，正在重试
  message: "{node:node} 执行脚本失败：{queued:number} 次调用在等待重试"
  impact: 依赖这些脚本的人，以及等待新主节点的客户端，很晚才会得到通知，甚至永远得不到。
  explain: "每当发生事件，Sentinel 都会调用通知脚本或重新配置脚本。以状态 1 退出的脚本最多重试十次，间隔越来越长；运\
    行超过一分钟的会被终止。其他退出状态不会重试，只以“-script-error”出现在日志中。手动查看：INFO sentinel 中的 \
    sentinel_scripts_queue_length，以及 SENTINEL PENDING-SCRIPTS。"
  fix:
    - 列出排队中的调用。要查明脚本失败的原因，请以 Sentinel 的运行用户手动执行它。
sentinel-address-wrong:
  title: Sentinel 宣告的地址上没有应答
  message: 其他 Sentinel 记录的 {node:node} 的地址是 {address}，而它们连不上那里
  impact: 它的投票不算数：其他 Sentinel 进行故障转移时少了一个同伴。
  explain: "每个 Sentinel 每两秒在主节点上发布一条消息，其中有自己的地址，其他 Sentinel 由此得知它：这个地址来自 \
    sentinel announce-ip 和 sentinel announce-port，没有设置时则是主机的地址。在容器中，那是内部地址。手动查看：另一\
    个 Sentinel 的 SENTINEL SENTINELS NAME 显示它的 ip 和 port，并带有 s_down。"
  evidence:
    "sentinel announce-ip and announce-port: {address}": "sentinel announce-ip 和 announce-port：{address}"
  fix:
    - 配置一个其他 Sentinel 能够访问到本 Sentinel 的地址。如果位于 NAT 之后，请使用外部的主机和端口，而不是这里显示的值。
    - 然后重启该 Sentinel。
  cases:
    in_files:
      message: "{node:node} 通告的地址是 {address}，其他 Sentinel 无法通过该地址连接它"
    same_address:
      title: 两个 Sentinel 通告了同一个地址
      message: "{node:node} 和 {other:node} 都通告 {address}"
sentinel-down:
  title: Sentinel 宕机
  message: "监视主节点 {name} 的 Sentinel {node:node} 已宕机"
  impact: 其他 Sentinel 仍把它计算在内，所以更容易失去故障转移所需的多数。
  explain: "Sentinel 从不自行忘掉对方。宕机的 Sentinel 相当于在每次故障转移中投反对票：三个 Sentinel 可以缺一个，四个也只能缺一个。手动查看：另一个 Sentinel 的 SENTINEL \
    SENTINELS NAME 显示 s_down。"
  evidence:
    "connect to {node:address}": "连接 {node:address}"
    "s_down, reported by {observers:plural(Sentinel)}": "s_down，由 {observers:number} 个 Sentinel 报告"
  fix:
    - 用最新的数据启动或替换已下线的节点
    - 启动该 Sentinel。
    - 如果该 Sentinel 已永久丢失，请补充一个新的，并让其他 Sentinel 忘记它。
  cases:
    reported:
      message: "Sentinel {node:node} 不应答另一个 Sentinel"
      impact: "故障转移少了一票。"
      fix:
        - "检查该 Sentinel 是否在运行。如果在运行，请检查其配置文件中的 bind、protected-mode、announce-ip 和 \
          requirepass。"
sentinel-id-shared:
  title: 多个 Sentinel 的 ID 相同
  message: "{sentinels:number} 个 Sentinel 的 ID 相同，被当作同一个：{places}"
  impact: "这些 Sentinel 会忽略彼此的投票。只有其他 ID 的 Sentinel 投出足够的票，故障转移才能进行。"
  explain: "Sentinel 第一次启动时生成自己的 ID，并写入配置文件。复制这个文件或整台主机，ID 也会一起复制。ID 相同的 \
    Sentinel 把对方当作自己，其他 Sentinel 则以为同一个 Sentinel 在来回移动。手动查看：在每个 Sentinel 上执行 \
    SENTINEL MYID；服务器的 CLIENT LIST 中，每个 Sentinel 有一个名为 sentinel-ID-cmd 的连接。"
  evidence:
    "SENTINEL MYID on each Sentinel": "各 Sentinel 上的 SENTINEL MYID"
    "Sentinel hello messages": "Sentinel 的 hello 消息"
    "{places} announce the ID {id}: first in frame {frame}": "{places} 都宣告 ID {id}：首次在第 {frame} 帧"
    "used by {node} and {other}": "被 {node} 和 {other} 使用"
  fix:
    - "这些 Sentinel 中只能有一个保留该 ID。Sentinel 在没有 \"sentinel myid\" 行的情况下启动时会生成新的 ID，但在运行期间会把该行写回。\
      某个 Sentinel 停止期间，其余 Sentinel 可能达不到 quorum。"
  cases:
    timeline:
      message: "{sentinels:number} 个同时运行的 Sentinel 在日志中给出相同的 ID，只被算作一个"
    shared_file:
      title: 多个 Sentinel 使用同一个配置文件
      message: "{sentinels:number} 个 Sentinel 把状态保存在同一个配置文件 {real_path} 中"
      impact: 重启之后它们的 ID 相同，只被算作一个，因此无法执行故障转移。
      fix:
        - 给每个 Sentinel 一份单独的配置文件，其中不要有“sentinel myid”一行。
sentinels-unaware:
  title: 监视同一个主节点的 Sentinel 互不相识
  message: "Sentinel {node:node} 没有发现 Sentinel {other:node}，尽管两者监视同一个主节点"
  cause: "{why}"
  impact: 它们各自计票：可能永远无法就故障转移达成一致，也可能重复执行。
  words:
    why:
      names: 它们给它用了不同的名称：{name} 和 {other_name}
      no_hello: hello 消息没有送达
  explain: "每个 Sentinel 每两秒在主节点及其从节点的 __sentinel__:hello 频道上发布一条消息，其中有自己的地址和主节点的\
    名称。如果某个 Sentinel 给主节点用了另一个名称，无权使用该频道，或者无法认证，其他 Sentinel 就不会认识它。手动查\
    看：两者的 SENTINEL SENTINELS NAME，以及主节点的 ACL LOG。"
  evidence:
    "without {other}": "没有 {other}"
  fix:
    - 让所有 Sentinel 用同一个名称监控主节点。请保留客户端正在使用的名称。
    - 检查主节点是否拒绝了 Sentinel 的密码，或拒绝它们访问 hello 频道。
    - 如果访问被拒绝，请允许 Sentinel 使用的用户 SENTINEL_USER 发布和订阅。
server-out-of-reach:
  title: Sentinel 连不上正在运行的服务器
  message: "{server:node} 正在运行，但 {sentinels:number} 个 Sentinel 连不上它"
  cause: "{how}{split}"
  impact: 它们把它当作已宕机：发起不必要的故障转移，而真正需要时却无法进行。
  words:
    how:
      tls: 它只使用 TLS，而它们不用
      tls_port: 它们在这个只接受 TLS 的端口上得不到应答
      silent: 它们得不到应答
      protected: 它处于保护模式
      errors: 它对它们应答错误
    split:
      replaced: ；它以主节点身份运行，而 Sentinel 把它列为从节点
  explain: "Sentinel 只根据自己的连接判断。它们的主机与服务器之间的防火墙、没有包括它们的 bind 地址、保护模式，或者\
    只有一方使用 TLS，都会让正常的服务器看起来已宕机，而其他客户端不受影响。手动查看：SENTINEL MASTER NAME 显示 \
    s_down，并且在 Sentinel 的主机上 redis-cli PING 失败。"
  evidence:
    "{server} s_down for {since_seconds:duration}": "{server} 处于 s_down 已有 {since_seconds:duration}"
    "connect to {plain:address}": "连接 {plain:address}"
    "responds to rcdoctor": "对 rcdoctor 有应答"
    "connect to {server}": "连接 {server}"
    "{node} SENTINEL MASTERS, REPLICAS and SENTINELS": "{node} SENTINEL MASTERS、REPLICAS 和 SENTINELS"
  fix:
    - 先把客户端从该服务器上迁走，并备份它的数据。Sentinel 一旦连上它，它最近的写入就会被丢弃。
    - 在每个 Sentinel 的配置文件中启用 tls-replication，并设置 tls-port、tls-cert-file、tls-key-file 和 tls-ca-cert-file。
    - 然后逐个重启 Sentinel。
    - 位于容器中或其他主机上的 Sentinel 无法通过 {loopback} 访问该服务器。请为它们配置服务器的网络地址。
    - 从 Sentinel 测试服务器的端口。如果不通，请检查防火墙和服务器的 bind 配置。
    - 为服务器设置密码，并把密码配置给它的 Sentinel、从节点和客户端。保护模式只在未设置密码时拒绝其他主机。
    - 在 Sentinel 所在主机上执行以下命令，查看服务器返回的错误。
settings-differ:
  title: 各个 Sentinel 对同一个主节点的设置不同
  message: "{name} 的 {setting} 在 {node:node} 上为 {value}，在 {other:node} 上为 {usual}"
  impact: 故障转移比预期的晚，或者根本不会开始，取决于哪个 Sentinel 先发现。
  explain: "SENTINEL SET 只改变一个 Sentinel，不会通知其他 Sentinel。如果判定下线的时间不同，一个 Sentinel 认为主节\
    点已下线，另一个要过很久才会同意。手动查看：在每个 Sentinel 上执行 SENTINEL MASTER NAME。"
  fix:
    - 为 {setting} 选定一个值（NEW_VALUE），并在所有 Sentinel 上设置。
tilt:
  title: Sentinel 进入了 TILT 模式，暂停故障转移
  message: "{node:node} 处于 TILT 模式：它被阻塞了两秒，或者时钟发生了跳变"
  impact: 它不会发起故障转移，对其他 Sentinel 的询问一律回答“否”；只有三个 Sentinel 时，下一次故障可能得不到处理。
  explain: "如果 Sentinel 的定时器两次触发之间相隔超过两秒，或者时间倒退，它就会怀疑时钟或主机有问题，并在 30 秒内不采\
    取任何行动。偶尔一次属于意外；一再发生，则说明时钟跳变，主机被暂停或过载，或者虚拟机被迁移。手动查看：INFO \
    sentinel 中的 sentinel_tilt；日志中的 “+tilt”。"
  evidence:
    "connect to {named}": "连接 {named}"
  fix:
    - 查看 Sentinel 进入 TILT 模式的频率，以及是否有主机名解析失败。偶发的一次会在 30 秒后结束，无需处理。
    - 如果反复进入 TILT 模式，请检查主机的 CPU 负载和时钟。
  cases:
    name:
      title: Sentinel 被无法解析的主机名阻塞
      message: "{node:node} 处于 TILT 模式"
      cause: 它失去联系的一台服务器的主机名无法解析，而每次解析它都要等待
      fix: &resolve
        - 让该主机名重新可以解析，例如写入每个 Sentinel 的 /etc/hosts。TILT 模式会在 30 秒后结束。
        - 为服务器使用固定的 IP 地址或始终可解析的名称。Docker 和 Kubernetes 会删除已停止容器的名称。
    lookup:
      title: Sentinel 被无法解析的主机名阻塞
      message: "{node:node} 没有响应"
      cause: 它失去联系的一台服务器的主机名无法解析，而每次解析它都要等待
      fix: *resolve
    reported:
      message: "{node:node} 在日志末尾处于 TILT 模式"
      impact: "期间它不参与故障转移。"
      fix:
        - 检查 Sentinel 所在主机是否存在 CPU 限流、磁盘缓慢、DNS 解析缓慢或时钟跳变。
    timeline:
      message: "{node:node} 在 {first_at:time} 至 {last_at:time} 之间 {count:number} 次进入 TILT 模式"
      fix:
        - 检查 Sentinel 所在主机是否存在 CPU 限流、磁盘缓慢、DNS 解析缓慢或时钟跳变。
too-few-sentinels:
  title: Sentinel 太少，一个也不能缺
  message: 监视 {name} 的 Sentinel 有 {sentinels:number} 个；至少要有三个，才经得起一次故障
  impact: 如果失去一个 Sentinel（常常是与主节点的主机一起），就没有 Sentinel 能执行故障转移。
  explain: 执行故障转移的 Sentinel 需要超过半数的 Sentinel 投票。只有两个时，两个都不能缺。手动查看：SENTINEL CKQUORUM NAME。
  evidence:
    "starts a Sentinel": "启动一个 Sentinel"
  fix:
    - "在不同的主机上运行三个 Sentinel，都以名称 {name} 监控 {master:address}，quorum 设为 2。应用所在的主机也很适合运\
      行 Sentinel。"
  cases:
    unknown_master:
      message: "{place} 只启动 {sentinels:number} 个 Sentinel；要有三个才能承受一次故障"
      fix:
        - 在不同的主机上运行三个 Sentinel，quorum 设为 2。
    reported:
      message: "Sentinel {node:node} 没有发现任何其他 Sentinel"
      impact: "法定人数大于 1 时不会发生故障转移；否则在该 Sentinel 宕机期间不会发生。"
      fix:
        - "至少运行三个 Sentinel。要互相发现，它们需要使用相同的主节点名称、在 auth-pass 中配置主节点的密码，且 myid \
          各不相同。"
    in_files:
      message: "{place}：{name} 只有 {sentinels:number} 个 Sentinel 监视；要有三个才能承受一次故障"
two-groups:
  title: Sentinel 把一个服务器算在两个主节点名下
  message: "{server:node} 是 {name} 的主节点，而 Sentinel 仍把它算在 {old_name} 中：它们把它变成 {old_master:node} \
    的从节点"
  impact: 每次发生时，{name} 的数据都会被丢弃，并换成 {old_master} 的副本。
  explain: "Sentinel 从不自行忘掉从节点。如果把一个从节点取出来，用作别的主节点，Sentinel 一看到它自称主节点，就会让\
    它重新跟随原来的主节点。交给另一个主节点的从节点则会被两组 Sentinel 来回争夺（“+fix-slave-config”）。手动查看：\
    旧 Sentinel 上的 SENTINEL REPLICAS NAME 仍然列出它；日志中有 “+convert-to-slave”。"
  fix:
    - "如果 {name} 有自己的数据，请停止它的客户端，并立即备份 {server} 及其从节点的 RDB 和 AOF 文件，以免被同步或保\
      存覆盖。"
    - 停止监控 {name}，以免它的 Sentinel 撤销恢复操作。
    - 然后停止已备份的服务器，先停止从节点。
    - 在 {old_master} 运行期间，重置组 "{old_name}" 的 Sentinel，使它们不再列出这些服务器。
    - "之后才能在 {server} 上恢复备份、删除它的 replicaof 配置，并重新启动这些服务器。让其他服务器指向 {server}，并\
      用 SENTINEL MONITOR 把 {name} 重新添加到它的 Sentinel。"
  cases:
    not_yet:
      message: "{server:node} 是 {name} 的主节点，而 {old_name} 的 Sentinel 仍把它列为 {old_master:node} 的从节点"
      impact: 一旦这些 Sentinel 能够连接并通过认证，就会替换 {name} 的数据。
      fix:
        - 在 {old_master} 正常运行时，重置 {old_name} 的 Sentinel，使它们不再列出该服务器。
    reported:
      title: Sentinel 反复重新配置一个从节点
      message: "{node:node} 已 {count:number} 次让 {server:node} 跟随它的主节点，但都没有保持住"
      cause: 双方用不同的名字指代主节点，或者其他 Sentinel 或 Operator 又改了回去，或者它拒绝 REPLICAOF
      rests_on: "反复重新配置该从节点的尝试"
      impact: 每次它的客户端都会被断开，它也可能无法参与故障转移。
      fix:
        - 比较从节点的 master_host 与所引日志行末尾的地址。
        - 排查是否有其他 Sentinel 或脚本在重新配置该从节点。
    replica:
      title: 两组 Sentinel 都认为一个从节点属于自己
      message: "{replica:node} 同时算作 {first_name} 和 {second_name} 的从节点，Sentinel 让它在两者之间来回切换"
      impact: 每次切换都会用一次全量复制替换它的数据；如果它被提升，一组会得到另一组的数据。
      fix:
        - "确定该从节点属于 {first_name} 还是 {second_name}。停止从节点，并把其配置文件中的 replicaof 设为该组的主节\
          点。"
        - 在两个主节点都正常运行时，让另一组（WRONG_NAME）的 Sentinel 忘记该从节点。然后重新启动从节点。
watches-replica:
  title: Sentinel 监视的是从节点
  message: Sentinel {node:node} 把从节点 {server:node} 当作主节点监视
  impact: 客户端会被引向 {master:node} 的从节点，因此写入失败。
  explain: "SENTINEL MONITOR 需要主节点的地址，从节点由它自己查找。如果 Sentinel 以最初的配置文件启动（例如没有卷的\
    容器），它知道的是历次故障转移之前的主节点。也可能是有人绕过 Sentinel 把主节点变成了从节点：某个脚本，或一再设置 \
    replicaof 的配置管理工具。如果只纠正一个 Sentinel，它会从经历过故障转移的 Sentinel 那里重新采用旧地址，因为后者\
    的配置纪元更高（Redis 7.2.11，Valkey 9.1.0）。手动查看：SENTINEL MASTER NAME 中的 role-reported。"
  evidence:
    "{told:node} log": "{told:node} 日志"
    "{text}, {age_seconds:duration} ago": "{text}，{age_seconds:duration}前"
  fix:
    - 如果是脚本或配置管理工具把该服务器变成了从节点，请停止它。角色只应由 Sentinel 来改变。
    - "让 Sentinel 监控真正的主节点 {real_master}。请先在所有这些 Sentinel 上移除该主节点，否则剩下的 Sentinel 会再\
      次传播旧地址。"
    - 该服务器没有从任何正在运行的主节点复制。请确认 {name} 的客户端都没有写入其他服务器，然后提升该服务器。
