address-wrong:
  title: Sentinel 监视的地址上从未有主节点应答
  message: "{node:node} 把 {master:node} 当作 {name} 监视，但自它启动以来，那里从未有过应答"
  impact: 向它查询主节点的客户端会得到一个没有主节点的地址；真正的主节点故障转移时，它也不参与
  explain: "Sentinel 一直使用 sentinel monitor 指定的地址，直到得知某次故障转移改变了它。从未连上主节点的 Sentinel，也不认识任何从节点和其他 Sentinel：可能是输错了地址，地址已过时，\
    或者被防火墙阻断。手动查看：SENTINEL MASTER NAME 显示 num-slaves 为 0，并带有 s_down。"
  fix:
    - |
      把主节点的地址告诉它：
      >
  cases:
    in_files:
      title: Sentinel 无法连接它监视的主节点
      message: "{place}：{node:node} 无法连接 {master:node}：{obstacle}"
      fix: ["在 {place} 中监视 {master}，并把两个服务连接到同一个网络。"]
commands-refused:
  title: 服务器拒绝 Sentinel 必须执行的操作
  message: "{server:node} 拒绝 Sentinel 必须执行的操作"
  cause: "它们的用户 {user} 缺少 {permissions}"
  impact: 它们无法把从节点变成主节点：每次故障转移都会中止
  explain: "要提升从节点，Sentinel 会发送 MULTI、SLAVEOF NO ONE、CONFIG REWRITE、CLIENT KILL 和 EXEC；其中一个被拒绝，就什么也不会发生。\
    Sentinel 通过服务器的 __sentinel__:hello 频道找到彼此；从 Redis 7.0 起，新用户默认不能使用任何频道。手动查看：服务器上的 ACL GETUSER、\
    ACL LOG 和 COMMAND INFO SLAVEOF；Sentinel 日志中的 “-failover-abort-slave-timeout”。"
  fix:
    - |
      在主节点和每个从节点上，给该用户 Sentinel 所需的权限，并保存：
      >
  cases:
    no_channels:
      impact: 它们互不相识，无法就故障转移达成一致
    renamed:
      message: "{server:node} 拒绝 Sentinel 必须执行的操作"
      cause: "它没有 {commands}（rename-command）"
      impact: 除非已把新名称告诉它们，否则每次故障转移都会中止
      fix:
        - |
          从 {server} 的配置文件中删除 rename-command 行并重启，从节点先行。如果 {server} 的主节点现在已宕机，只删除一个从节点的 replicaof 行，不要删除更多：它会作为主节点启动。
          如果这些命令有新名称，也可以把新名称告诉每个 Sentinel：
          >
config-not-saved:
  title: 服务器无法写入配置文件
  message: "{node:node} 无法写入它的配置文件，而它在其中记录谁是主节点"
  impact: 重启之后以文件为准：旧的主节点又成为主节点，或者新的主节点成为从节点
  explain: "Sentinel 在配置文件中记录谁是主节点、认识哪些 Sentinel，以及为哪个纪元投过票。故障转移时，它也让各服务器写下新的角色（CONFIG REWRITE）。为此它们需要写入所在目录的权限。\
    常见的障碍是 Kubernetes 的 ConfigMap，以及 /etc 下属于 root 的文件。手动查看：日志中的 “was not able to save the new configuration on disk” \
    或 “CONFIG REWRITE failed”。"
  fix:
    - |
      让运行它的用户可以写入该文件及其目录；如果做不到（例如 ConfigMap），就用可写目录中的副本启动：
      >
      然后让它写入：
      >
  cases:
    sentinel:
      impact: 重启之后，它会把客户端引向旧的主节点，也忘记了自己投过的票
    reported:
      message: "{node:node} 无法改写它的配置文件：{text}"
      fix:
        - |
          运行服务器的用户必须能写入该文件及其目录。在容器中请挂载目录而不是文件，或在启动时把文件复制到卷中。
    in_files:
      message: "{node:node} 将无法保存它的配置文件"
      cause: 单独挂载的文件不能被替换
      fix:
        - 请挂载目录（每个 Sentinel 一个），或者在启动时把文件复制到卷上。
down-after-too-short:
  title: Sentinel 把繁忙的主节点当作已宕机
  message: Sentinel 在 {down_after_ms:number} 毫秒后就认为 {name} 的主节点已宕机，而 {command} 会让 {server:node} 忙上 {pause_ms:number} 毫秒
  impact: 每个这样的命令都可能引起不必要的故障转移，并丢失写入
  explain: "服务器一次只执行一个命令，期间不应答 PING。如果超过 down-after-milliseconds，Sentinel 就会一致认为主节点已下线并提升从节点，尽管什么也没有坏。手动查看：\
    服务器上的 SLOWLOG GET；Sentinel 日志中的 “+sdown” 和 “+switch-master”。"
  fix:
    - |
      在所有 Sentinel 上给主节点更多时间：
      >
      然后把耗时的命令拆成较短的命令。查看是谁发送的：
      >
  cases:
    failed_over:
      impact: 十分钟内发生了 {times:number} 次故障转移，每次都会丢失写入
failover-failing:
  title: Sentinel 没有替换已宕机的主节点
  message: "{seconds:duration}以来，Sentinel 一致认为 {master:node} 已下线，却没有替换它：{why}；要等 {pause_seconds:duration}才会再次尝试"
  impact: "{name} 无法写入"
  words:
    why:
      no_replica: 没有可以提升的从节点
      not_promoted: 从节点没有按要求成为主节点
      not_elected: 没有 Sentinel 得到多数票
      unknown: 原因见它们的日志
    reason:
      no_majority: 大多数 Sentinel 也已消失，所以没有多数
      election: 选举没有获得多数票，或者没有可以提升的从节点（replica-priority 0、数据过旧）
      no_quorum: 认为它已下线的 Sentinel 太少，达不到 quorum
  explain: "选出的 Sentinel 会挑选一个从节点，并让它成为主节点。如果某一步失败，它就放弃，要等两倍的 failover-timeout 之后才再次尝试。选举需要全部 Sentinel 中过半数的投票，\
    已宕机的也计算在内，与 quorum 无关。手动查看：Sentinel 日志中的 “-failover-abort-…”。"
  fix:
    - |
      让它们立即重试：
      >
      缩短两次尝试之间的等待，在每个 Sentinel 上执行：
      >
      如果仍然失败，手动提升一个从节点；Sentinel 会察觉到：
      >
  cases:
    capture:
      message: 主节点 {master:node} 已消失，而 Sentinel 没有替换它：{reason}；有 {sentinels:number} 个 Sentinel 发言，其中有 {sentinel:node}
      fix:
        - |
          重新启动 {master} 以及所有已宕机的 Sentinel。如果做不到，就手动把一个从节点变为主节点，并告诉 Sentinel：
          >
          故障转移需要多数 Sentinel，以及 SENTINEL REPLICAS 中的一个从节点；通告主机名的从节点只有在 resolve-hostnames yes 时才会列出。
    reported:
      message: "{node:node} 尝试了 {count:number} 次，仍未替换主节点：{text}"
      impact: "主节点没有被替换"
      fix:
        - |
          no-good-slave：没有在线、已同步且 replica-priority 大于 0 的从节点；请检查它们的 masterauth 和通告地址。
          not-elected：能互相联系的 Sentinel 太少。slave-timeout：从节点拒绝了 REPLICAOF 或 CONFIG。
failovers-often:
  title: Sentinel 一再更换主节点
  message: "{name} 的主节点在十分钟内更换了 {times} 次"
  impact: 每次故障转移都会有几秒无法服务，并丢失尚未复制的写入
  explain: "如果故障转移接连发生，说明有什么让正常的服务器看起来已宕机：停顿（慢命令、fork、交换内存、虚拟机迁移）超过 down-after-milliseconds，或者网络丢包。也可能是脚本在发起它们。手动查看：\
    在 Sentinel 的日志中查找 +sdown 和 +switch-master。"
  fix:
    - |
      看看每次是怎样开始的，并检查那个服务器的停顿：
      >
      在每个 Sentinel 上给服务器更多时间（现在是 {down_after_ms} 毫秒）：
      >
login-refused:
  title: 服务器拒绝监视它的 Sentinel 登录
  message: "{sentinels:number} 个 Sentinel 无法登录 {server:node}（{role}），例如 {node:node}"
  cause: "密码错误，或者缺少权限"
  impact: 它们会把正常的服务器当作已宕机：发起不必要的故障转移，而真正需要时却无法进行
  words:
    role:
      master: 主节点
      replica: 从节点
  explain: "Sentinel 用 sentinel auth-pass 登录，Redis 6.2 起还可以设置 sentinel auth-user。没有设置或密码已过时，每个 PING 都会得到 NOAUTH，\
    超过 down-after-milliseconds 后，服务器就被认为已宕机。主节点和所有从节点的密码必须相同，因为角色会变。手动查看：SENTINEL MASTER NAME 中 last-ping-reply 很新，\
    而 last-ok-ping-reply 很旧；服务器的 ACL LOG 会指明用户。"
  fix:
    - 把主节点的密码告诉 Sentinel
    - |
      把 {master} 的密码告诉每个 Sentinel；它会写入自己的配置文件：
      >
      如果 {teach} 的 default 用户无权登录，用同样的方法设置 auth-user。
      Sentinel 对主节点及其从节点使用同一个密码，所以让 {replica} 的密码与主节点相同：
      >
  cases:
    in_files:
      message: "{place}：{server:node} 要求密码，而 {sentinels:number} 个 Sentinel 没有这个密码"
      fix:
        - |
          把 {server} 的 requirepass 写入每个 Sentinel 的文件：
          >
    no_user:
      message: "{sentinels:number} 个 Sentinel 无法登录 {server:node}（{role}），例如 {node:node}"
      cause: "它们的用户在那里不存在"
      fix:
        - |
          在主节点和所有从节点上重新创建该用户，使用 Sentinel 所用的密码，并保存：
          >
    sentinels_unknown:
      fix:
        - |
          把密码告诉每个 Sentinel，在它自己的机器上执行，如果端口开放也可以在这里执行；“SENTINEL MASTERS” 会显示名称：
          >
loopback-address:
  title: Sentinel 把客户端引向它们自己的机器
  message: "{node:node} 告诉客户端 {name} 的主节点是 {host}:{port}，而那是每个客户端自己的机器"
  impact: 其他机器上的客户端找不到主节点；其他 Sentinel 和从节点也无法跟随它
  explain: "Sentinel 告诉客户端的，就是设置它时所用的地址。在 sentinel monitor 中使用回环地址，只适合所有服务器、Sentinel 和客户端都在同一台机器上的情况。手动查看：\
    SENTINEL GET-MASTER-ADDR-BY-NAME NAME。"
  fix:
    - |
      改用所有机器都能访问的地址重新设置：
      >
  cases:
    in_container:
      title: Sentinel 在自己的容器中寻找主节点
      message: "{place}：{node:node} 在 {master} 寻找 {name} 的主节点，而这是它自己的容器"
      impact: 它永远连不上主节点，还会把客户端指向客户端自己的机器
      fix:
        - |
          在 {place} 写上主节点的服务名，并添加这一行：
          >
masters-differ:
  title: 多个 Sentinel 用同一个名称监视不同的服务器
  message: 各个 Sentinel 对 {name} 的主节点看法不一：{views}
  impact: 客户端有的被引到这个，有的被引到那个；写到错误一方的数据会丢失
  explain: "Sentinel 会从其他 Sentinel 得知故障转移，并在几秒之内采用配置纪元较高的结果。一直使用另一个地址的 Sentinel，要么设置时就是如此（sentinel monitor \
    指定了不属于这一组的服务器），要么收不到其他 Sentinel 的消息。手动查看：在每个 Sentinel 上执行 SENTINEL GET-MASTER-ADDR-BY-NAME NAME。"
  fix:
    - |
      如果这是两套同名的部署，就保留两个主节点：给其中一套改名，并重置所有 Sentinel。
      否则找出真正的主节点：从节点都连在它上面（INFO replication）。在地址不同的每个 Sentinel 上执行：
      >
no-replica-to-promote:
  title: 没有可以提升的从节点
  message: Sentinel 认为 {name} 没有能够接替 {master:node} 的从节点：{why}
  impact: 如果主节点宕机，在它自己恢复之前会一直不可用
  words:
    why:
      unannounced: 已连接的从节点没有宣告自己（replica-announced no）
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
  explain: "Sentinel 提升的从节点必须有应答，不久前还与主节点保持连接，并且 replica-priority 不为 0：0 表示“从不提升”。它用于远处的副本，却很容易随配置文件复制到所有从节点。手动查看：\
    SENTINEL REPLICAS NAME 中的 slave-priority、flags 和 master-link-status。"
  fix:
    - |
      允许其中一个从节点接管：
      >
      如果主节点有 AOF，先重新启动它：它的数据比 {stale} 的新。然后在每个从节点上改正这一项，它就会同步：
      >
      查明从节点为什么失去了主节点：
      >
      如果主节点再也回不来，就手动提升一个从节点，使用它的旧数据：
      >
      没有从节点的主节点，可以在空的服务器上执行 REPLICAOF 来增加一个。
  cases:
    reported:
      message: "{node:node} 不知道主节点 {peer:node} 的任何从节点"
      impact: "主节点故障时没有节点可以接替"
      fix:
        - |
          Sentinel 通过主节点的 INFO 得知从节点。请检查它能否登录主节点，以及从节点是否已连接：
          >
notices-late:
  title: Sentinel 很晚才发现主节点宕机
  message: "{name} 的 Sentinel 要在 {seconds:duration}没有应答之后，才认为 {master:node} 已宕机"
  impact: 在此期间无法写入
  explain: down-after-milliseconds 是服务器多久没有应答就算下线；默认 30 秒，很多人用 5 秒。手动查看：SENTINEL MASTER NAME。
  fix:
    - |
      在每个 Sentinel 上设置；如果主节点现在已宕机，它们会立即开始：
      >
  cases:
    master_down:
      impact: 它现在已宕机，而它们仍在等待
on-masters-machine:
  title: 主节点的机器失效时，多数 Sentinel 也会一起失效
  message: "{name} 的 {sentinels:number} 个 Sentinel 中，有 {here} 个与主节点一样运行在 {machine} 上"
  impact: 如果失去这台机器，剩下的 Sentinel 不够多数，就无法提升从节点
  explain: "Sentinel 必须在它所监视的服务器失效后仍能工作。无论主节点在哪里，都要有超过半数的 Sentinel 运行在其他机器上。手动查看：比较 SENTINEL SENTINELS NAME 和 SENTINEL \
    GET-MASTER-ADDR-BY-NAME NAME 中的地址。"
  fix:
    - |
      把 Sentinel 逐个移到其他机器：在那里启动一个新的，停止一个旧的，然后让其他 Sentinel 忘掉旧的：
      >
peer-refused:
  title: 一个 Sentinel 拒绝其他 Sentinel 登录
  message: "其他 {observers:number} 个 Sentinel 无法与 {node:node} 通信"
  cause: "它{why}"
  impact: 它们认为它已宕机，不计入它的投票：可能无法就故障转移达成一致
  words:
    why:
      blocked: 在运行，但端口被防火墙阻断，或者它通告了错误的地址
      password: 要求另一个密码
  explain: "设置了 requirepass 的 Sentinel 也会要求其他 Sentinel 提供密码。它们使用 sentinel sentinel-pass（以及 sentinel-user）；没有设置时，\
    则使用自己的 requirepass。所以最简单的办法是让所有 Sentinel 使用同一个密码。手动查看：另一个 Sentinel 的 SENTINEL SENTINELS NAME 把正在运行的 Sentinel 显示为 \
    s_down。"
  fix:
    - |
      在所有 Sentinel 的机器之间放行端口 {blocked}，并检查这个 Sentinel 通告的地址。
      给所有 Sentinel 设置相同的 requirepass，或者把密码告诉其他 Sentinel，例如 {refused}（Redis 6.2 起）：
      >
  cases:
    in_files:
      message: "{node:node} 要求的密码是 Sentinel {other:node} 所没有的"
      fix: ["在所有 Sentinel 的配置文件中写入相同的 requirepass。"]
    timeline:
      title: Sentinel 得不到其他 Sentinel 的应答
      message: "{node:node} 得知了 {peers:number} 个其他 Sentinel（如 {peer}），但似乎从未得到任何一个的应答"
      fix:
        - |
          如果它们仍在运行，那就是端口被拦截、通告的地址有误，或者要求另一个密码。请在它的机器上试一试：
          >
quorum-too-high:
  title: quorum 大于 Sentinel 的数量
  message: "{name} 的 quorum 为 {quorum}，而 Sentinel 只有 {sentinels:number} 个"
  impact: 如果 {master:node} 宕机，永远不会有从节点被提升
  explain: "quorum 是开始故障转移之前，必须认定主节点已下线的 Sentinel 数量。它由 SENTINEL MONITOR 设置；移除了 Sentinel，或者从未全部加入，它都不会随之改变。手动查看：\
    在任意 Sentinel 上执行 SENTINEL CKQUORUM NAME。"
  fix:
    - |
      启动缺少的 Sentinel，或者在每个 Sentinel 上把 quorum 降到刚好超过半数：
      >
  cases:
    in_files:
      message: "{place}：{name} 的 quorum 是 {quorum}，但只有 {sentinels:number} 个 Sentinel"
      fix:
        - |
          增加 Sentinel，或者在每个 Sentinel 的文件中调低 {place} 这一行的最后一个数字。
quorum-unreachable:
  title: Sentinel 无法就故障转移达成一致
  message: "{name} 无法进行故障转移：它的 {sentinels:number} 个 Sentinel 中只有 {usable} 个可用，需要 {needed} 个；{why}"
  impact: 如果主节点宕机，在有人手动提升从节点之前会一直不可用
  words:
    why:
      quorum: 多数已经足够，但 quorum 更高
      two: 两个 Sentinel 缺一不可
      down: 已不在的 Sentinel 仍然计算在内
      unaware: 互相认识的 Sentinel 太少
    missing:
      none: 它所知道的 Sentinel 中没有
  explain: "故障转移需要两个条件：认定主节点已下线的 Sentinel 达到 quorum，并且超过半数的已知 Sentinel 投票选出由谁执行。永远不会回来的 Sentinel 仍然计算在内，\
    直到其他 Sentinel 忘掉它们。手动查看：在每个 Sentinel 上执行 SENTINEL CKQUORUM NAME。"
  fix:
    - |
      只要求多数即可；等待中的故障转移会立即开始：
      >
      启动缺少的 Sentinel，或者打通到它们的网络：其余的事 Sentinel 会自己完成。
      如果它们永远不会回来，手动提升一个从节点，并让其他从节点跟随它：
      >
      然后把新的主节点告诉每个剩下的 Sentinel，它们也会因此忘掉失去的 Sentinel（如果设置过 auth-pass，请重新设置）：
      >
      如果它们永远不会回来，趁主节点还在，让其他 Sentinel 忘掉它们，逐个执行，间隔 30 秒：
      >
  cases:
    no_majority:
      message: "{node:node} 得到 {votes:number} 票且无人反对，却仍未过半"
      cause: 它至少记着 {known} 个 Sentinel，其余的已不存在或不应答
      impact: 主节点已下线，且不会被替换
      fix:
        - |
          已不存在的 Sentinel（例如早先 Pod 里的）仍被计数。查看是哪些：
          >
          启动它们，或用 SENTINEL FAILOVER 强制这次故障转移。有主节点在线后，每隔 30 秒在一个 Sentinel 上执行 SENTINEL RESET，让它忘掉这些 Sentinel。
    master_down:
      impact: 主节点已宕机，没有从节点接替
    reported:
      message: "{node:node} 能联系到的 Sentinel 不足以进行故障转移：{text}"
      impact: "主节点故障时不会被替换"
      fix:
        - |
          故障转移需要达到法定人数，以及曾见过的全部 Sentinel 中的多数。查看缺少哪些：
          >
reaches-nobody:
  title: 一个 Sentinel 连不上它所知道的任何服务器
  message: "{node:node} 连不上 {name} 的 {others} 个服务器和 Sentinel 中的任何一个"
  cause: "{how}"
  impact: 它无法自己找到主节点，向它查询的客户端得到的是没有应答的地址
  words:
    how:
      cut_off: 它们对 rcdoctor 有应答，所以是它自己的网络不通
      gone: 它们全部宕机，或者换了地址
  explain: "Sentinel 只能通过它监视的服务器得知彼此和新的地址。如果所有服务器同时更换地址（例如容器重新启动），每个 Sentinel 就只剩下旧地址。手动查看：SENTINEL MASTER、\
    REPLICAS 和 SENTINELS NAME 全部显示 s_down。"
  fix:
    - |
      如果服务器有了新地址，把主节点的新地址告诉每个 Sentinel（如果设置过 auth-pass，请重新设置）：
      >
      新的主节点可能是 {free}。如果每次启动都会更换地址，让 Sentinel 和服务器使用主机名（Redis 6.2 及以后）：resolve-hostnames yes，announce-hostnames yes，
      replica-announce-ip NAME。
replica-address-wrong:
  title: 从节点宣告的地址上没有应答
  message: "{master:node} 的一个从节点自称 {address}，{how}"
  impact: 它永远不会被提升，从从节点读取的客户端也找不到它
  words:
    how:
      of_master: 而这是它的主节点的地址
      unresolvable: 而这个主机名无法解析
      unreachable: 而没有 Sentinel 连上过这个地址
  explain: "Sentinel 从主节点的 INFO replication 中得知从节点的地址：那是从节点宣告的地址，或者是它的连接的来源地址。在 NAT 之后或容器中，两者都可能无法访问。手动查看：\
    主节点 INFO replication 中的 slave0 一行。"
  fix:
    - |
      在该从节点的真实地址上，把 replica-announce-ip 和 replica-announce-port 改成其他机器能够访问的值：
      >
      如果主节点已宕机，先重新启动它：Sentinel 会从它那里得知新地址。或者在从节点上手动提升：REPLICAOF NO ONE。
      然后让每个 Sentinel 忘掉错误的地址：
      >
  cases:
    in_files:
      message: "{place}：从节点通告的地址是 {address}，但它监听的是 {replica}"
      fix:
        - 发布的端口只在容器网络之外有效。请去掉 replica-announce-ip 和 replica-announce-port，或者通告宿主机的地址和发布的端口。
scripts-failing:
  title: Sentinel 的脚本执行失败，正在重试
  message: "{script} 在 {node:node} 上执行失败：{queued:number} 次调用在等待重试"
  impact: 依赖这些脚本的人，以及等待新主节点的客户端，很晚才会得到通知，甚至永远得不到
  words:
    script:
      unknown: 脚本
  explain: "每当发生事件，Sentinel 都会调用通知脚本或重新配置脚本。以状态 1 退出的脚本最多重试十次，间隔越来越长；运行超过一分钟的会被终止。手动查看：INFO sentinel 中的 \
    sentinel_scripts_queue_length，以及 SENTINEL PENDING-SCRIPTS。"
  fix:
    - |
      看看是哪个调用在等待，并以运行 Sentinel 的用户手动执行它：
      >
sentinel-address-wrong:
  title: Sentinel 宣告的地址上没有应答
  message: 其他 Sentinel 记录的 {node:node} 的地址是 {address}，而它们连不上那里
  impact: 它的投票不算数：其他 Sentinel 进行故障转移时少了一个同伴
  explain: "每个 Sentinel 每两秒在主节点上发布一条消息，其中有自己的地址，其他 Sentinel 由此得知它：这个地址来自 sentinel announce-ip 和 sentinel announce-port，\
    没有设置时则是机器的地址。在容器中，那是内部地址。手动查看：另一个 Sentinel 的 SENTINEL SENTINELS NAME 显示它的 ip 和 port，并带有 s_down。"
  fix:
    - |
      在 {node} 的配置文件中设置这两项，并重启它：
      >
  cases:
    in_files:
      message: "{node:node} 通告的地址是 {address}，其他 Sentinel 无法通过该地址连接它"
    same_address:
      title: 两个 Sentinel 通告了同一个地址
      message: "{node:node} 和 {other:node} 都通告 {address}"
sentinel-down:
  title: Sentinel 宕机
  message: "{node:node} 宕机，它是 {name} 的 {sentinels:number} 个 Sentinel 之一"
  impact: 其他 Sentinel 仍把它计算在内，所以更容易失去故障转移所需的多数
  explain: "Sentinel 从不自行忘掉对方。宕机的 Sentinel 相当于在每次故障转移中投反对票：三个 Sentinel 可以缺一个，四个也只能缺一个。手动查看：另一个 Sentinel 的 SENTINEL \
    SENTINELS NAME 显示 s_down。"
  fix:
    - 用最新的数据启动或替换已下线的节点
    - |
      在它的机器上，用它自己的配置文件启动它：
      >
      如果它永远不会回来，让其他 Sentinel 忘掉它，逐个执行，间隔 30 秒：
      >
  cases:
    reported:
      message: "Sentinel {node:node} 不应答另一个 Sentinel"
      impact: "故障转移少了一票"
      fix:
        - |
          它可能已宕机、通告了别人无法到达的地址，或拒绝连接：
          请检查其配置中的 bind、protected-mode、announce-ip 和 requirepass。
sentinel-id-shared:
  title: 多个 Sentinel 的 ID 相同
  message: "{sentinels:number} 个 Sentinel 的 ID 相同，被当作同一个：{places}"
  impact: 它们忽略彼此的投票，所以没有 Sentinel 能执行故障转移
  explain: "Sentinel 第一次启动时生成自己的 ID，并写入配置文件。复制这个文件或整台机器，ID 也会一起复制。ID 相同的 Sentinel 把对方当作自己，其他 Sentinel 则以为同一个 Sentinel \
    在来回移动。手动查看：在每个 Sentinel 上执行 SENTINEL MYID；服务器的 CLIENT LIST 中，每个 Sentinel 有一个名为 sentinel-ID-cmd 的连接。"
  fix: ["只保留一个不变，其余的逐个停止，从配置文件中删除 \"sentinel myid\" 一行，再启动：它会生成新的 ID。"]
  cases:
    timeline:
      message: "{sentinels:number} 个同时运行的 Sentinel 在日志中给出相同的 ID，只被算作一个"
sentinels-unaware:
  title: 监视同一个主节点的 Sentinel 互不相识
  message: "{node:node} 监视 {master:node}，却不认识同样监视它的 {other:node}"
  cause: "{why}"
  impact: 它们各自计票：可能永远无法就故障转移达成一致，也可能重复执行
  words:
    why:
      names: 它们给它用了不同的名称：{name} 和 {other_name}
      no_hello: hello 消息没有送达
  explain: "每个 Sentinel 每两秒在主节点及其从节点的 __sentinel__:hello 频道上发布一条消息，其中有自己的地址和主节点的名称。如果某个 Sentinel 给主节点用了另一个名称，无权使用该频道，\
    或者无法登录，其他 Sentinel 就不会认识它。手动查看：两者的 SENTINEL SENTINELS NAME，以及主节点的 ACL LOG。"
  fix:
    - |
      在所有 Sentinel 上使用同一个名称（sentinel monitor NAME …），并允许它们的用户发布和订阅：
      >
server-out-of-reach:
  title: Sentinel 连不上正在运行的服务器
  message: "{server:node} 正在运行，但 {sentinels:number} 个 Sentinel 连不上它"
  cause: "{how}{split}"
  impact: 它们把它当作已宕机：发起不必要的故障转移，而真正需要时却无法进行
  words:
    how:
      tls: 它只使用 TLS，而它们不用
      tls_port: 它们在这个只接受 TLS 的端口上得不到应答
      silent: "它们得不到应答"
      protected: 它处于保护模式
      errors: 它对它们应答错误
    split:
      replaced: ；它已被替换，现在有两个主节点在接受写入
  explain: "Sentinel 只根据自己的连接判断。它们的机器与服务器之间的防火墙、没有包括它们的 bind 地址、保护模式，或者只有一方使用 TLS，都会让正常的服务器看起来已宕机，而其他客户端不受影响。手动查看：\
    SENTINEL MASTER NAME 显示 s_down，并且在 Sentinel 的机器上 redis-cli PING 失败。"
  fix:
    - |
      先让客户端离开 {deposed} 并保存它的数据，因为 Sentinel 一旦连上它，它就会丢弃自己的写入：
      >
      让 Sentinel 对 {encrypted} 也使用 TLS：在每个 Sentinel 的配置文件中设置 tls-replication yes、tls-port、tls-cert-file、
      tls-key-file 和 tls-ca-cert-file，然后重启它。在此之前，让 {encrypted} 重新开放普通端口。
      如果 Sentinel 运行在容器里或其他机器上，{loopback} 是它们自己的地址：请给它们一个真实的地址。
      在 {blocked} 的机器上测试端口，并在防火墙中放行：
      >
      查看服务器监听哪些地址，以及是否要求 TLS：
      >
settings-differ:
  title: 各个 Sentinel 对同一个主节点的设置不同
  message: "{name} 的 {setting} 在 {node:node} 上为 {value}，在 {other:node} 上为 {usual}"
  impact: 故障转移比预期的晚，或者根本不会开始，取决于哪个 Sentinel 先发现
  explain: "SENTINEL SET 只改变一个 Sentinel，不会通知其他 Sentinel。如果判定下线的时间不同，一个 Sentinel 认为主节点已下线，另一个要过很久才会同意。手动查看：\
    在每个 Sentinel 上执行 SENTINEL MASTER NAME。"
  fix: ["把 {node} 改成与其他 Sentinel 相同的值"]
tilt:
  title: Sentinel 只监视，不采取行动
  message: "{node:node} 处于 TILT 模式：它被阻塞了两秒，或者时钟发生了跳变"
  impact: 它不会发起故障转移，对其他 Sentinel 的询问一律回答“否”；只有三个 Sentinel 时，下一次故障可能得不到处理
  explain: "如果 Sentinel 的定时器两次触发之间相隔超过两秒，或者时间倒退，它就会怀疑时钟或机器有问题，并在 30 秒内不采取任何行动。偶尔一次属于意外；一再发生，则说明时钟跳变，机器被暂停或过载，或者虚拟机被迁移。\
    手动查看：INFO sentinel 中的 sentinel_tilt；日志中的 “+tilt”。"
  fix:
    - |
      看看发生的次数，以及它是否在等待域名解析，再检查机器的时钟和负载：
      >
  cases:
    name:
      title: Sentinel 被无法解析的主机名阻塞
      message: "{node:node} 处于 TILT 模式"
      cause: 它失去联系的一台服务器的主机名无法解析，而每次解析它都要等待
      fix: &resolve
        - |
          让这个主机名重新可以解析，例如写入每个 Sentinel 的 /etc/hosts；30 秒后 TILT 模式结束。
          Docker 和 Kubernetes 会删除已停止容器的主机名。请让 Sentinel 监视固定的 IP 地址，或不会消失的主机名。
    lookup:
      title: Sentinel 被无法解析的主机名阻塞
      message: "{node:node} 没有响应"
      cause: 它失去联系的一台服务器的主机名无法解析，而每次解析它都要等待
      fix: *resolve
    reported:
      message: "{node:node} 在日志末尾处于 TILT 模式"
      impact: "期间它不参与故障转移"
      fix:
        - |
          它的时钟发生了跳变，或被阻塞了两秒：原因可能是 CPU 不足、磁盘缓慢或域名解析缓慢。
    timeline:
      message: "{node:node} 在 {first_at:time} 至 {last_at:time} 之间 {count:number} 次进入 TILT 模式"
      fix:
        - 它一再停顿两秒以上，或者时钟发生跳变。请检查它的 CPU 限制、磁盘、域名解析耗时和机器的时钟。
too-few-sentinels:
  title: Sentinel 太少，一个也不能缺
  message: 监视 {name} 的 Sentinel 有 {sentinels:number} 个；至少要有三个，才经得起一次故障
  impact: 如果失去一个 Sentinel（常常是与主节点的机器一起），就没有 Sentinel 能执行故障转移
  explain: 执行故障转移的 Sentinel 需要超过半数的 Sentinel 投票。只有两个时，两个都不能缺。手动查看：SENTINEL CKQUORUM NAME。
  fix:
    - |
      在另一台机器上启动第三个；放在客户端旁边就很合适：
      >
  cases:
    unknown_master:
      message: "{place} 只启动 {sentinels:number} 个 Sentinel；要有三个才能承受一次故障"
      fix: ["在不同的主机上运行三个 Sentinel，quorum 设为 2。"]
    reported:
      message: "{node:node} 不认识其他任何 Sentinel：{text}"
      impact: "法定人数大于 1 时不会发生故障转移；否则在该 Sentinel 宕机期间不会发生"
      fix:
        - |
          如果还有其他 Sentinel，它们通过主节点及其从节点互相发现：每个都需要主节点的密码（sentinel auth-pass）、
          相同的主节点名称和各自的 id（请从复制来的文件中删除 sentinel myid）。
    in_files:
      message: "{place}：{name} 只有 {sentinels:number} 个 Sentinel 监视；要有三个才能承受一次故障"
two-groups:
  title: Sentinel 把一个服务器算在两个主节点名下
  message: "{server:node} 是 {name} 的主节点，而 Sentinel 仍把它算在 {old_name} 中：它们把它变成 {old_master:node} 的从节点"
  impact: 每次发生时，{name} 的数据都会被丢弃，并换成 {old_master} 的副本
  explain: "Sentinel 从不自行忘掉从节点。如果把一个从节点取出来，用作别的主节点，Sentinel 一看到它自称主节点，就会让它重新跟随原来的主节点。交给另一个主节点的从节点则会被两组 Sentinel \
    来回争夺（“+fix-slave-config”）。手动查看：旧 Sentinel 上的 SENTINEL REPLICAS NAME 仍然列出它；日志中有 “+convert-to-slave”。"
  fix:
    - |
      如果这个服务器是从 {old_name} 中取出、用来保存自己的数据的，停止 {name} 的客户端，并在任何同步或保存之前复制剩下的数据：{server} 及其从节点的 RDB 和 AOF 文件。
      然后断开该服务器，并在八秒之内让 {old_name} 的所有 Sentinel 忘掉它：
      >
      之后才恢复 {name} 的数据。
      如果它从来没有自己的数据，{name} 就是误加的，因为 Sentinel 会自己找到从节点：
      >
  cases:
    reported:
      title: Sentinel 反复重新配置一个从节点
      message: "{node:node} 已 {count:number} 次让 {server:node} 跟随它的主节点，但都没有保持住"
      cause: 双方用不同的名字指代主节点，或者其他 Sentinel 或 Operator 又改了回去，或者它拒绝 REPLICAOF
      impact: 每次它的客户端都会被断开，它也可能无法参与故障转移
      fix:
        - |
          比较 master_host 与所引日志行的末尾，并查看还有谁向它发送 REPLICAOF：
          >
    replica:
      title: 两组 Sentinel 都认为一个从节点属于自己
      message: "{replica:node} 同时算作 {first_name} 和 {second_name} 的从节点，Sentinel 让它在两者之间来回切换"
      impact: 每次切换都会用一次全量复制替换它的数据；如果它被提升，一组会得到另一组的数据
      fix:
        - |
          先决定它属于谁。如果属于 {second_name}，让它跟随 {second_master}，然后让 {first_name} 的 Sentinel 逐个忘记它：
          >
          如果属于 {first_name}，对另一组做同样的事：
          >
watches-replica:
  title: Sentinel 监视的是从节点
  message: "{node:node} 把 {server:node} 当作主节点 {name} 监视，而它是 {master:node} 的从节点：{how}"
  impact: 向它查询主节点的客户端会得到一个拒绝写入的从节点
  words:
    how:
      wrong_address: 它的地址已过时或有误
      demoted: 是某个客户端而不是 Sentinel 让它变成从节点的
  explain: "SENTINEL MONITOR 需要主节点的地址，从节点由它自己查找。如果 Sentinel 以最初的配置文件启动（例如没有卷的容器），它知道的是历次故障转移之前的主节点。\
    也可能是有人绕过 Sentinel 把主节点变成了从节点：某个脚本，或一再设置 replicaof 的配置管理工具。手动查看：SENTINEL MASTER NAME 中的 role-reported。"
  fix:
    - |
      查明是什么向 {told} 发送 REPLICAOF（脚本或配置管理工具），并停止它。然后让该服务器重新成为主节点；以后由 Sentinel 更换主节点（SENTINEL FAILOVER {name}）：
      >
      让所有 Sentinel 监视真正的主节点；如果设置过 auth-pass，请重新设置：
      >
