acl-not-persisted:
  title: ACL 用户与文件不一致
  message: "{node:node} 上有 {users:number} 个用户与 {file} 不一致：{quoted_names}"
  impact: 下次重启后，这些用户会消失、复活，或者权限和密码变样，而其他节点一切照旧。
  explain: "ACL SETUSER 和 ACL DELUSER 只改变运行中的节点。节点启动时从 aclfile 加载用户；没有 aclfile 时，则读取配置文\
    件中的 user 行。ACL SAVE 写入前者，CONFIG REWRITE 写入后者；两者都不会自动执行，也不会通知其他节点。最糟糕的是复制\
    用户只存在于内存中：重启之后，从节点会被拒绝。"
  evidence:
    "not in the file: {unsaved}": "文件中没有：{unsaved}"
    "different from the file: {changed}": "与文件不同：{changed}"
    "only in the file: {unloaded}": "只在文件中：{unloaded}"
    "loaded at the next restart": "下次重启时加载"
  fix:
    - 把用户写入文件
    - 保存只存在于内存中的用户，除非它们是被有意从文件中删除的。
    - 比较运行中的用户和 {file}。如果运行中的用户是正确的，把对应的行复制到文件中。
    - 如果文件是正确的，加载它。只存在于内存中的用户会因此丢失。
    - 如果文件是正确的，它会在下次重启时生效。只存在于内存中的用户会因此丢失。
acl-users-drift:
  title: 某个用户在一个节点上的权限与其他节点不同
  message: "ACL 用户 {user} {how}"
  impact: 一旦键的位置或一次故障转移把该用户的客户端带到这个节点，它们就可能收到 NOPERM 或 WRONGPASS。
  words:
    how:
      missing: 在 {node:node} 上不存在，而另外 {nodes:number} 个节点有该用户
      extra: 存在于 {node:node}，而另外 {nodes:number} 个节点没有该用户
      rotating: "在 {node:node} 上的密码数量与另外 {nodes:number} 个节点不同，可能是密码轮换尚未完成"
      different: 在 {node:node} 上的规则与另外 {nodes:number} 个节点不同
  explain: "集群不会同步 ACL 用户。ACL SETUSER 只改变收到命令的那个节点：其他主节点不受影响，连它自己的从节点也不受影\
    响。于是，到处认证的应用在大多数槽上正常，在少数槽上失败；或者一直正常，直到发生故障转移。比较的是服务器所保存的规\
    则，密码也包括在内（用编号代替，不保留密码本身）。手动查看：在每个节点上执行 ACL LIST，排序后用 diff 比较。"
  evidence:
    "user {user} {how}": "用户 {user} {how}"
    "user {user}: identical on {nodes:plural(node)}": "用户 {user}：在 {nodes:number} 个节点上相同"
  fix:
    - 如果 {holder} 上的用户 {user} 是正确的，从那里复制它。这会替换目标节点上该用户的权限和密码。
    - 如果需要用户 {user}，在其他所有节点上用相同的规则创建它。
    - 如果用户 {user} 不应存在，在所有节点上删除它。
  cases:
    password:
      title: 某个用户在不同节点上的密码不同
      message: "用户 {user} 在 {node:node} 上的密码与另外 {nodes:number} 个节点不同"
      fix:
        - 把 {user} 应当使用的密码写入文件 PASSWORD_FILE，并添加到每个节点。旧密码仍然有效。
        - 所有客户端都改用该密码后，加上 --retire 再执行一次该命令，以删除旧密码。
certificate-lacks-name:
  title: 证书中没有客户端被指向的主机
  message: "客户端通过 {endpoint} 访问 {node:node}，而它的证书只适用于 {addresses}"
  impact: 校验主机的客户端能连上种子节点，随后却连不上该节点。
  explain: "集群客户端只用种子节点读取槽映射表，然后连接表中的每个主机，多数客户端库会按该主机校验证书。\
    除非节点通告主机名，否则表中都是 IP 地址，只含种子主机名的证书就通不过校验。redis-cli 和节点自身不校验主机。"
  evidence:
    "certificate of {node}": "{node} 的证书"
  fix:
    - 签发一张主题备用名称中包含 {endpoint} 的证书。
    - "从 7.0 起，也可以为每个节点设置其证书所涵盖的 cluster-announce-hostname，然后在所有节点上把 \
      cluster-preferred-endpoint-type 改为 hostname。"
dangerous-commands-open:
  title: 远程客户端可以使用 DEBUG 或 MODULE 命令
  message: "{node:node} 的 {what} 为 yes"
  impact: 任何有权执行该命令的客户端都能让服务器崩溃，或向其中加载代码。
  explain: "从 7.0 起，DEBUG 和 MODULE 默认被禁用，因为攻击者可以借助它们控制主机。取值 local 只对来自服务器本机的连\
    接启用它们。"
  fix:
    - 在配置文件中关闭该设置，因为它无法在运行时修改。
    - 然后逐个重启节点，先重启从节点。
default-user-open-and-exposed:
  title: 网络上的任何人都可以执行命令
  message: "{node:node} 不需要密码就接受来自网络的命令"
  impact: 能连到这个地址的人可以读取和删除一切、修改配置，并以服务器用户的身份写文件。
  explain: "default 用户没有密码，而节点监听着其他主机能够访问的地址。攻击者会扫描整个网段寻找这样的服务器：用 \
    CONFIG SET dir 加 SAVE，或者加载一个模块，就能在主机上得到 shell。protected-mode 只保护既没有 bind 也没有密码的\
    服务器。常常有人为了让从节点或容器连上来而关闭它；有了密码之后它不起作用，可以保持开启。顺序很重要：先给所有节点\
    设置 masterauth，再设置 requirepass，否则从节点就会失去主节点。"
  evidence:
    "the default user needs no password": "default 用户不需要密码"
    "no requirepass": "没有 requirepass"
  fix:
    - 把密码写入文件 PASSWORD_FILE，然后在所有服务器、从节点和 Sentinel 上设置它。
    - 在所有服务器的这两项设置中使用同一个密码 NEW_PASSWORD，并把它配置给客户端。
    - Sentinel 也需要同一个密码，否则它们会认为服务器已下线。
    - 如果有 Sentinel 监控这些服务器，请用 "sentinel auth-pass" 把该密码提供给它们，否则它们会认为服务器已下线。
  cases:
    sentinel_file:
      title: Sentinel 无需密码即可接受来自网络的命令
      message: Sentinel {node:node} 没有密码，且保护模式已关闭
      impact: 任何能连接其端口的人都可以强制故障转移，或把客户端引向别的服务器。
      fix:
        - 先为客户端配置 Sentinel 密码 SENTINEL_PASSWORD，然后在每个 Sentinel 的配置文件中加入相同的一行。
    protected_mode_off:
      title: 保护模式已关闭，而且没有密码
      message: "{node:node} 的 protected-mode 为 no，没有密码，监听 {bind}"
      fix:
        - 把密码写入文件 PASSWORD_FILE，然后在所有服务器、从节点和 Sentinel 上设置它。
        - 在所有服务器的这两项设置中使用同一个密码 NEW_PASSWORD，并把它配置给客户端。
        - Sentinel 也需要同一个密码，否则它们会认为服务器已下线。
        - 如果有 Sentinel 监控这些服务器，请用 "sentinel auth-pass" 把该密码提供给它们，否则它们会认为服务器已下线。
        - 设置好密码之后再重新开启 protected-mode。没有密码时，保护模式会拒绝所有远程客户端和从节点。
    reported:
      title: 服务器跟随了互联网上的主节点
      message: "{node:node} 试图从互联网上的地址 {peer} 复制数据"
      impact: 它拒绝写入，那个主节点可以替换它的全部数据。
      fix:
        - 如果该地址不属于你，说明攻击者修改了服务器的配置。对不受信任的主机关闭端口，并设置密码。
        - 在这种情况下，应把主机或容器视为已被入侵，并从备份恢复数据。
    follows_stranger:
      title: 没有密码的服务器试图从互联网上的地址复制数据
      message: "{node:node} 没有密码，且被配置为从互联网上的地址 {peer} 复制数据"
      impact: 它拒绝写入，那个主节点可以替换它的全部数据。
      fix:
        - 如果该地址不属于你，说明攻击者修改了服务器的配置。不要连接该地址。对不受信任的主机关闭服务器的端口。
        - 如果该地址是攻击者设置的，请停止复制。如果该服务器原本是从节点，则改为让它指向自己的主节点。
        - 设置密码，把主机或容器视为已被入侵，并对照备份检查数据。
known-cve-version:
  title: 服务器版本存在已知漏洞，用户可借此执行任意代码
  message: "{flavour} {version}：{cve}，{fixed} 已修复"
  impact: 该版本缺少安全修复。取决于所用的功能，客户端可能借此执行代码。
  explain: "该发现列出的是截至 2026 年 12 月的最新漏洞，之后的不会报告。Redis 的 CVE-2026-81934 是 TLS 连接处理中的释放后使用问题；Valkey 的 \
    CVE-2026-63639 位于流的加载过程，GHSA-fq2f-crmw-q97r 位于 Lua 调试器。更旧的版本漏洞更多，例如 CVE-2026-56684、\
    -23479、-25243、-23631、-21863 和 CVE-2025-49844。Redis 7.0 和 8.0 已不再发布新版本。发行版修复漏洞时不会更改版\
    本号。rcdoctor 会读取本机（使用 --ssh 时还包括其他主机）软件包的变更日志（dpkg、rpm），如果运行中的服务器已包含\
    修复，则不会报告。"
  fix:
    - 规划升级到 {flavour} {fixed} 或更高版本。rcdoctor 只知道 2026 年 12 月及之前公布的漏洞，因此请优先选择该系列的最新版本。
    - 如果服务器来自发行版的软件包，检查该软件包是否已包含向后移植的修复。
password-differs-between-nodes:
  title: 某个节点的密码与其他节点不同
  message: "{node:node} 接受的密码与其他节点不同"
  impact: 客户端一旦被重定向到这个节点或离开这个节点就会失败；它与其他节点之间的复制在下次重连时会断开。
  explain: "每个节点各自保存密码：CONFIG SET requirepass 只改变一个节点，而不是整个集群。集群的客户端在节点之间被重\
    定向，到处使用同一个密码认证，所以只要有一个节点不同，访问它那部分槽就会失败。从节点用同一个 masterauth 向主节点\
    认证，它必须对每个节点都有效。集群总线不使用密码，所以该节点仍然在线，CLUSTER NODES 看起来也正常。其他工具会说它\
    已下线，或者说它的槽无人负责。这不对；如果据此“修复”，把它的槽交给其他主节点，就会丢失它的数据。手动查看：用平常\
    的密码执行 redis-cli，其他节点应答 PONG，这里应答 WRONGPASS、“invalid password” 或 NOAUTH。"
  fix:
    - 让所有节点使用相同的密码：先在各处设置 masterauth，再设置 requirepass，然后写入配置文件，最后逐对验证
    - 在此期间不要用其他工具修复槽。它可能认为该节点已丢失并重新分配其槽，导致其中的键丢失。
    - 把该节点接受的密码写入文件 PASSWORD_FILE，并用它规划修复。
    - 如果没人知道该节点的密码，请把正确的密码写入配置文件（requirepass、masterauth 以及所有 "user default" 行）。密码在下次启动时生效，而没有持久化的节点重启后会丢失数据。
    - 删除或更正“user default”行，它会在启动时覆盖 requirepass。
    - 把密码写入文件 PASSWORD_FILE，然后在所有服务器、从节点和 Sentinel 上设置它。
    - 在所有服务器的这两项设置中使用同一个密码 NEW_PASSWORD，并把它配置给客户端。
    - Sentinel 也需要同一个密码，否则它们会认为服务器已下线。
    - 如果有 Sentinel 监控这些服务器，请用 "sentinel auth-pass" 把该密码提供给它们，否则它们会认为服务器已下线。
  cases:
    only_here:
      message: "{node:node} 要求密码，而其他节点不要求"
    user_line:
      message: "{node:node} 的密码与其他节点不同"
      cause: user default 这一行覆盖了它的 requirepass
    unmanaged:
      impact: 只有当同一批客户端同时使用这两台服务器时（例如手动故障转移之后），这才有影响。
password-not-on-every-node:
  title: 其他节点都有密码，而某个节点没有
  message: "{node:node} 不需要密码就放行所有人，与其他节点不同"
  impact: 发送密码的客户端在那里会被拒绝，不发送的反而可以进入；设置了 masterauth 的节点都无法从它复制。
  explain: "CONFIG SET requirepass 只改变一个节点，而不是整个集群。如果只在主节点上设置，从节点就仍然敞开：能连上的人\
    都可以读取数据、执行命令。它还会妨碍下一次故障转移。没有密码的节点对 AUTH 应答错误（“AUTH called without any \
    password configured”），而从节点的 AUTH 一旦出错就会放弃连接。所以，这个节点成为主节点之后，设置了 masterauth 的节\
    点都无法跟随它，到处用密码认证的客户端访问它的槽也会失败。手动查看：不带密码执行 redis-cli，这里应答 PONG，其他节\
    点应答 NOAUTH。"
  evidence:
    "the default user needs no password": "default 用户不需要密码"
  fix:
    - 让所有节点使用相同的密码：先在各处设置 masterauth，再设置 requirepass，然后写入配置文件
password-not-persisted:
  title: 密码与配置文件中的不一致
  message: "{node:node} 设置了 {name}，但配置文件中没有；除非它是通过命令行传入的，否则下次重启就会丢失"
  impact: 重启后客户端或从节点会被拒之门外，或者所有人都被放行；复制会悄悄停止。
  explain: "CONFIG SET 设置的 requirepass 和 masterauth 只在进程结束之前有效。重启的节点使用配置文件中的密码，其他节\
    点保持不变，于是整个集群的密码不再一致。手动查看：把运行中节点的 CONFIG GET 与文件中的那一行对比。rcdoctor 只比\
    较两者，不保存密码。"
  evidence:
    "set": "已设置"
    "{name} not set": "{name} 未设置"
    "not set": "未设置"
    "{name} set": "{name} 已设置"
    "a different password": "另一个密码"
    "requirepass set": "requirepass 已设置"
  fix:
    - 把密码写入文件
    - 如果运行中的密码是正确的，把它们写入配置文件。这会替换文件中的密码。
    - 如果不再需要该密码，删除 {place} 这一行。否则在所有运行中的节点上设置它，先设置 masterauth，再设置 requirepass。
  cases:
    only_in_file:
      message: "{node:node} 的 {name} 会在下次重启时改变：运行中的服务器没有密码，而文件中有"
    different:
      message: "{node:node} 的 {name} 会在下次重启时改变：运行中的服务器与文件中的密码不同"
    command_line:
      title: 服务器的密码在命令行上
      message: "{node:node} 的 {name} 来自命令行，而不是配置文件"
      impact: 用同样的命令行重启会保留该密码。主机上的其他用户可能读到它。
      fix:
        - 在下次重启之前，把密码从命令行移到配置文件中。
    overridden:
      title: 配置文件中的密码不起作用
      message: 'requirepass 在 {node:node} 上不起作用，因为 "user default … nopass" 这一行覆盖了它'
      impact: 用该文件启动的服务器不需要密码就接受命令。
      fix:
        - 这样的行是 CONFIG REWRITE 添加的。要启用密码，删除 {user_place} 这一行。在下次重启之前，把密码交给所有客户端，并设为从节点的 masterauth。
protected-mode-denied:
  title: 某个节点因保护模式而拒绝所有外部连接
  message: "{node:node} 处于保护模式，拒绝来自其他主机的连接"
  impact: 其他主机上的客户端都无法使用它，那里的从节点也无法从它同步{#cluster}，而集群总线仍照常工作{/cluster}。
  explain: "protected-mode 默认开启：只要服务器既没有 bind 指令，default 用户也没有密码，它就只接受来自本机的连接，\
    对其他连接一律应答 -DENIED。集群总线不受保护，所以 CLUSTER MEET 能够成功，两边的 CLUSTER NODES 都显示 “connected\
    ”，因此很难发现。正确的做法是设置密码（以及 bind 地址），而不是关闭保护。"
  evidence:
    "{refused} gets DENIED: running in protected mode": "{refused} 收到 DENIED: running in protected mode"
    "protected mode is on, and requirepass is not set": "保护模式已开启，且未设置 requirepass"
    "{refused} connects to {address}": "{refused} 连接 {address}"
    "{client} to {node:node}": "{client} 到 {node:node}"
    "-DENIED before any request: frame {first_frame}, tcp.stream eq {stream}":
      "尚未发出请求就收到 -DENIED：第 {first_frame} 帧，tcp.stream eq {stream}"
  fix:
    - 通过回环接口设置密码 NEW_PASSWORD，服务器在那里仍接受命令。如果其他节点已有密码，请使用同一个。
    - 所有服务器都能连接后，把该密码写入文件 PASSWORD_FILE，并设置到其他服务器和各个 Sentinel。客户端也需要它。
    - 在所有服务器的这两项设置中使用同一个密码 NEW_PASSWORD，并把它配置给客户端。
    - Sentinel 也需要同一个密码，否则它们会认为服务器已下线。
  cases:
    sentinel:
      title: 某个哨兵因保护模式而拒绝外部连接
      message: 哨兵 {node:node} 处于保护模式，拒绝来自其他主机的连接
      impact: 客户端无法向它询问主节点，其他哨兵也无法在故障转移时得到它的投票。
      fix:
        - 把这一行加入每个 Sentinel 的配置文件。如果不受信任的主机能访问该端口，请改为给所有 Sentinel 设置相同的 requirepass。
        - 然后逐个重启 Sentinel。
    in_files:
      title: 保护模式将拒绝远程连接
      message: "{node:node} 没有密码，保护模式将拒绝回环接口之外的所有连接"
      impact: 其他主机或其他容器中的客户端、从节点和 Sentinel 都无法连接。
    protected_since_7:
      title: 服务器监听网络地址，却没有密码
      message: "{node:node} 监听网络地址，且没有密码"
      impact: 从 Redis 7.0 起以及在 Valkey 中，保护模式只接受回环连接；在更旧的版本中，网络上的任何人都能执行命令。
    capture:
      message: "{node:node} 处于保护模式，拒绝了 {connections:number} 个连接，首次是第 {first_frame} 帧中来自 \
        {client} 的连接"
    rejections:
      title: 处于保护模式的节点在拒绝连接
      message: "{node:node} 在拒绝连接，原因是保护模式，或者突发连接超过了 maxclients"
      rests_on: "被拒绝连接的计数，其中没有拒绝的原因"
      impact: 保护模式会拒绝其他主机上的所有客户端和从节点。
      fix:
        - 在客户端所在主机上执行以下命令。如果原因是保护模式，应答为 DENIED。
        - 如果是这样，请把密码写入文件 PASSWORD_FILE，并在服务器及其客户端上设置它。
renamed-commands:
  title: 诊断工具或集群自带工具需要的命令被改名或禁用
  message: "{node:node} 不认识 {what}，而它的版本本应支持"
  impact: rcdoctor 会跳过需要该命令的检查和修复。如果缺少的是 CLUSTER，集群客户端和 redis-cli --cluster 也会失败。
  explain: "配置文件中的 rename-command 可以给命令改名，或者禁用它。在用户有了各自的权限（ACL，6.0 起）之前，人们用\
    它来保护危险命令。CLUSTER 或 CONFIG 一旦改名，所有维护集群的工具都无法工作：redis-cli --cluster check 会说这样的\
    节点 “not available”，它的槽 “not covered”。有了 ACL，不改名也能得到同样的保护：给应用的用户加上 -@dangerous，另\
    外保留一个拥有必要权限的用户给工具使用。"
  fix:
    - 改用 ACL 规则 -@dangerous（6.0+）限制应用的用户，并从配置文件中删除 rename-command 行。
    - 然后逐个重启节点，先重启从节点。
tls-certificate-expiring:
  title: TLS 证书已过期或即将到期
  message: "{node:node} 的证书 {how}：有效期至 {valid_until}"
  impact: 从那一刻起，校验证书的客户端无法连接；启用了 tls-cluster 或 tls-replication 时，其他节点也无法连接。
  words:
    how:
      expired: 已过期
      expiring: 即将到期
  explain: "证书有有效期，而集群不会对到期发出任何警告。已经建立的连接不会断开，所以到期当天几乎看不出异常：问题会随着\
    重连、重启和故障转移，在一个个节点上出现。6.2 起更换证书不需要重启：把文件放好，重新设置一次该指令，新的连接就会使\
    用新证书。"
  evidence:
    "TLS handshake with {node:node}": "与 {node:node} 的 TLS 握手"
    "valid until {valid_until}, {days_left:plural(day)} left": "有效期至 {valid_until}，还剩 {days_left:number} 天"
  fix:
    - 用续期后的证书和私钥替换原文件。然后重新设置证书路径，无需重启即可重新加载两者（6.2+）。
  cases:
    loaded:
      message: "{node:node} 从 {setting} 加载的一张证书{how}"
      impact: 该证书过期后，依赖它的新 TLS 连接会失败。
      fix:
        - 更新 {cert_file} 中的证书；如果不再使用，请将其删除。然后重新设置路径以重新加载文件。
tls-mismatch:
  title: 节点之间有的使用 TLS，有的不使用
  message: "{node:node} 的 {name} 为 {value}，而其他多数节点为 {usual}"
  impact: 这个节点在该通道上无法与其他节点通信：现有连接一旦断开，就再也连不上。
  explain: "tls-cluster 决定集群总线是否使用 TLS，tls-replication 决定从节点是否用 TLS 连接主节点。两者都没有协商过\
    程：在同一通道上，使用 TLS 的节点与不使用的节点无法通信。修改之前建立的连接会继续存在，所以要到下一次重启或网络\
    抖动时才会断开。CLUSTER SLOTS 还会根据这一设置告诉客户端相应的端口：设置错误的节点会宣告端口 0 或非 TLS 端口，使\
    用 TLS 的客户端就连不上。"
  evidence:
    "{client} to {port}": "{client} 到 {port}"
    "TLS on a plain-text cluster bus port: frame {first_frame}, tcp.stream eq {stream}":
      "明文的集群总线端口上出现 TLS：第 {first_frame} 帧，tcp.stream eq {stream}"
  fix:
    - 确认该节点已配置 TLS 端口、证书、私钥和 CA。
    - 把该节点设为多数节点使用的值。如果正在迁移到 {name} {value}，则改为修改其余节点。
    - 然后重启该节点，因为它仍在监听旧的集群总线端口（Redis 7.2.11）。
  cases:
    capture:
      message: "{client} 上的节点用 TLS 连接总线端口 {port}，而该端口使用明文：{count:number} 个连接，首次在第 \
        {first_frame} 帧"
      impact: 这两个节点无法通信，可能互相标记为失效。
      fix:
        - 在所有节点上把 tls-cluster 设为相同的值。
    replication:
      title: 节点的 tls-replication 与其主节点的端口不匹配
      message: "{node:node} 的 tls-replication 为 {value}，而它当前或将来的主节点要求 {usual}"
      impact: 除非有代理添加或去除 TLS，否则该节点无法连接那个主节点。
      fix:
        - 确认该节点已配置证书、私钥和 CA。
        - 修改该设置。节点下次连接主节点时会使用新的值。
tls-refused:
  title: 与某个节点的 TLS 失败，与其他节点则正常
  message: 无法与 {node:node} 建立连接
  cause: "{how}"
  impact: 校验证书的客户端连不上；启用 tls-cluster 或 tls-replication 时，其他节点也连不上。
  words:
    option:
      with: 使用 --tls
      without: 不使用 --tls
    how:
      tls_expired: 它的证书已过期
      tls_untrusted: 它的证书来自此处不信任的 CA，或缺少中间证书
      tls_wrong_name: 它的证书属于另一台主机
      tls_distrusts: 它不信任其他节点接受的证书
      tls_only: 与其他节点不同，它只使用 TLS
      tls_off: 它使用明文，而其他节点使用 TLS
  explain: "同样的证书和选项在其他节点上有效，所以问题出在这个节点：证书已过期，换了由另一个机构签发的证书，或者旧的 \
    tls-ca-cert-file 中没有新的签发机构。已经建立的连接会继续存在，所以这个节点会一条连接一条连接地脱离集群。手动查\
    看：openssl s_client -connect HOST:PORT -CAfile CA 会显示证书以及问题所在。"
  evidence:
    "connect to {node}": "连接 {node}"
  fix:
    - 让该节点使用与其他节点相同类型的端口：比较它们配置文件中的 port 和 tls-port。
    - 检查握手过程，替换有误的证书、私钥或 CA 文件。轮换 CA 期间，CA 文件需要同时包含新旧两个 CA。
    - "用当前路径执行 CONFIG SET tls-cert-file，服务器会重新加载所有 TLS 文件。即使服务器证书无效，redis-cli \
      --insecure 也能连接，所以很少需要重启。"
  cases:
    other_port:
      title: 服务器被列出的端口类型与扫描所用的不同
      message: "{node:node} 未被检查，因为扫描该端口时必须{option}"
      impact: 本次扫描不完整；该服务器可能是正常的。
      fix:
        - 改为扫描 {host} 的端口 {port}（{option}）。服务器之间使用的是这类端口。
    unexplained:
      cause: TLS 握手失败，但没有证书错误
      impact: 到该节点的新连接会失败。
      fix:
        - "检查服务器是否已达到 maxclients。连接已满的服务器会关闭新的 TLS 连接，且不返回错误消息（Redis 7.2.11）。请在\
          其主机上统计连接数，并关闭不需要的连接。"
        - 否则，请在服务器日志中查找原因，并与其他节点比较 tls-protocols 和 tls-ciphers。
    bus:
      title: 到某个节点集群总线端口的 TLS 连接失败
      message: "{node:node} 无法通过集群总线与其他 {peers:number} 个节点通信，很可能是因为 TLS 握手失败"
      rests_on: "能够建立却得不到应答的集群总线连接"
      impact: 该节点和其他节点互相认为对方已失效：主节点会被取代，从节点起不到保障作用。
      fix:
        - "用其他节点的 CA 文件 PEER_CA 验证该节点的证书。证书必须允许 clientAuth，该节点自己的 CA 文件也必须能验证\
          其他节点的证书。"
        - 在原路径替换有误的文件。然后重新设置证书路径，服务器会重新加载所有 TLS 文件。
guessed-address:
  title: 位于推测地址的服务器未被检查
  message: "{address} 可能是{sought}，但 rcdoctor 不会向推测的地址发送密码"
  rests_on: "其他服务器的地址和端口"
  impact: 如果该服务器属于本部署，则报告不完整，修复也不会包含该服务器。
  words:
    sought:
      lost_member: 集群已丢失其地址的节点
      moved_member: 不在其通告地址上的节点
      sentinel: 本部署的 Sentinel
      other_port: 某个节点的第二个客户端端口
    reply: { locked: 要求密码, open: 无需密码即可应答 }
  explain: "节点缺失时，rcdoctor 会尝试可能的地址，例如相邻端口和 Sentinel 的默认端口。任何进程都可能在那里监听，\
    因此密码只发送给由你、成员、成员的文件或上次扫描给出的地址。指定过一次之后，下次扫描也会使用该地址。"
  fix:
    - 如果 {address} 属于本部署，请把该地址加入目标。
tool-user-lacks-rights:
  title: 本次扫描所用的用户权限不足
  message: "{what} 在 {nodes:number} 个节点上被拒绝：需要它的规则无法检查"
  impact: 这些命令本可显示的内容仍然未知；相关规则列为未评估。
  explain: "rcdoctor 认证所用的用户缺少某项权限。这不是集群的故障，但这时即使报告中没有问题，也不能说明一切正常。\
    rcdoctor 需要的都是只读权限；报告末尾会给出一行 ACL 命令，一次授予全部权限。"
  fix:
    - 以管理员身份在每个节点上应用报告末尾的 ACL 行，并持久化用户。
save-path-hijacked:
  title: RDB 文件路径指向系统位置，这表明受到了攻击
  message: "{node:node} 把 RDB 保存为 {path}：有人试图控制它所在的主机"
  impact: "下一次成功保存就会装上对方的定时任务、SSH 密钥、模块或脚本。"
  explain: "能执行 CONFIG SET 的人可以把 dir 和 dbfilename 指向服务器可写的任何文件，并通过键决定其内容。蠕虫会这样攻击\
    暴露在互联网上的服务器。"
  fix:
    - 不要让该目录变为可写。对不受信任的主机关闭端口，恢复 dir 和 dbfilename，并更换所有密码。
    - 检查该文件最后一次写入的时间。如果是服务器写入的，应把主机视为已被入侵。
  cases:
    reported:
      message: "{node:node} 试图把 RDB 保存到会被系统执行的位置：有人想控制它的主机"
      fix:
        - 不要让该目录变为可写。对不受信任的主机关闭端口，恢复 dir 和 dbfilename，并更换所有密码。
clients-fail-tls:
  title: 客户端的 TLS 握手不断失败
  message: "{node:node} 的客户端 TLS 握手失败：{why}"
  impact: "这些客户端无法连接；十分钟内失败了 {times:number} 次。"
  words:
    why:
      wrong_name: "它们拒绝它的证书，通常是因为证书中没有它们使用的地址"
      untrusted: "它们不信任它的证书：它们缺少 CA，或它没有发送中间证书"
      expired: "按它们的时钟，它的证书或 CA 已过期"
      client_untrusted: "它拒绝它们的证书：证书已过期或来自别的 CA"
      no_certificate: "它们没有 tls-auth-clients 所要求的客户端证书"
      no_cipher: "它们不支持它的任何密码套件"
      no_protocol: "它们不支持它的任何 tls-protocols"
      plain_text: "它们没有使用 TLS"
    who:
      client: "客户端拒绝了服务器"
      server: "服务器拒绝了客户端"
  explain: "扫描能够连接，其他客户端却可能检查得更严，或使用别的证书。不接受证书、版本或加密套件的一方会用告警结束握\
    手。TLS 1.3 通常会加密告警，此时抓包只能显示发送方。服务器会记录每次失败的原因；这里显示最后一次。TLS 端口会关闭以\
    明文开始的连接，而已发送的内容（可能包括密码）已经以明文经过了网络。明文端口则把 ClientHello 当作内联命令，并等待它\
    结束。"
  evidence:
    "{client} and {node:node}": "{client} 与 {node:node}"
    "fatal TLS alert: connections from frame {first_frame} on": "致命的 TLS 告警：从第 {first_frame} 帧起的连接"
    "{client} to {node:node}": "{client} 到 {node:node}"
    "a plain-text command got a TLS alert or no reply: frame {first_frame}, tcp.stream eq {stream}":
      "明文命令收到 TLS 告警或没有回复：第 {first_frame} 帧，tcp.stream eq {stream}"
    "ClientHello without a response: frame {first_frame}, tcp.stream eq {stream}":
      "ClientHello 没有得到应答：第 {first_frame} 帧，tcp.stream eq {stream}"
    "port {port}": "端口 {port}"
  fix:
    - 在客户端启用 TLS，例如把 URL 中的 redis:// 改为 rediss://。
    - 为客户端配置有效的证书，且须由服务器信任的 CA（tls-ca-cert-file）签发。
    - 把服务器的证书链、协议和加密套件与客户端的 TLS 设置进行比较。
  cases:
    alert:
      title: TLS 握手失败
      message: "{client} 到 {node:node} 的 TLS 失败，{who}（{alert}）：{connections:number} 个连接，首次在第 \
        {first_frame} 帧"
      impact: "任何命令都无法送达；如果发生在节点之间，复制{#cluster}和集群总线{/cluster}也会中断。"
      fix:
        - "在 {client} 上重现握手，CA_FILE、CERT_FILE 和 KEY_FILE 使用客户端自己的文件。检查双方证书的有效期和签发者，\
          以及协议和加密套件。"
        - 如果客户端没有证书，为它配置一张：tls-auth-clients 默认要求客户端证书。
    plain_to_tls:
      title: 客户端不用 TLS 访问要求 TLS 的端口
      message: "{client} 以明文访问 {node:node}，而它要求 TLS：{connections:number} 个连接，首次在第 {first_frame} 帧"
      impact: 没有一条命令能送达。
      fix:
        - 在客户端启用 TLS，例如把 URL 中的 redis:// 改为 rediss://。
    tls_to_plain:
      title: "节点不响应客户端的 TLS 握手"
      message: "{client} 用 TLS 连接 {node:node}，没有得到应答：{connections:number} 个连接，首次在第 {first_frame} 帧"
      impact: "客户端会一直等到超时。该端口很可能只接受明文，把握手当成了不完整的命令。"
      fix:
        - 让客户端连接 TLS 端口（tls-port）。如果服务器没有 TLS 端口，在客户端关闭 TLS，例如把 rediss:// 改为 redis://。
    reported:
      message: "{node:node} 上有 {count:number} 次 TLS 握手失败：{text}"
      impact: "这些客户端无法连接。"
      fix:
        - "根据错误修正客户端：“wrong version number”需启用 TLS，“peer did not return a certificate”需配置客户端证书，“\
          unknown ca”和“bad certificate”需添加服务器的 CA。只探测端口的健康检查造成的失败可以忽略。"
    plain_redirects:
      title: TLS 客户端被重定向到明文端口
      message: "{node:node} 把 TLS 客户端重定向到明文端口，7.2 之前的服务器在 tls-cluster no 时都是如此"
      impact: 集群客户端只能在不使用 TLS 时工作。
      fix:
        - 在应用改用 TLS 之前，集群需要升级到 7.2 或更高版本，或者在所有节点上启用 tls-cluster。启用 tls-cluster 需要停止并重启整个集群。
logins-refused:
  title: 某个客户端或未列出的从节点不断认证失败
  message: 一个客户端无法向 {node:node} 认证
  cause: "{why}"
  impact: 该客户端无法执行需要认证的命令；如果没有人认识这个客户端，可能是有人在猜密码。
  words:
    why:
      wrong_masterauth: 它的 masterauth 很可能不对
      no_masterauth: 它没有设置 masterauth
      wrong_login: 它的密码或用户名不对
      no_password: 它没有发送密码
      lost_user: 没有这个用户；没有保存的用户在重启后会丢失
      no_user: 没有这个用户
      disabled_user: 该用户已停用
      password_as_user: 它把密码当作用户名发送；在 URL 中，密码前面要有冒号
      wrong_password: 密码错误
      differs: 该用户在另一个节点上的密码不同
    difference:
      none: ""
      reconnected: （重连之后；它之前认证过）
      required_only_here: ，而它要求密码，与集群的其他节点不同
      accepted_elsewhere: （集群的其他节点接受两者）
      no_user_name: （其他客户端还发送了用户名，它可能也需要）
  explain: "多半是应用的某个实例没有跟上密码的修改，或者它的用户只存在于部分节点，或者用 ACL SETUSER 创建后从未保存。\
    如果没有人认识这台主机，就是有人在试密码。错误计数也包括完全不发送密码的客户端。只有从节点会发送 REPLCONF，因此\
    它被拒绝就说明存在 INFO replication 未列出的从节点。ACL LOG（6.0 起）和抓包能指出是哪个客户端。手动查看：比较两\
    次 INFO errorstats 和 INFO commandstats 的结果，并查看 ACL LOG。"
  evidence:
    "reason=auth, user {user}, {failures:number} times from {client}":
      "reason=auth，用户 {user}，来自 {client}，{failures:number} 次"
    "without {user}": "没有 {user}"
    "started {uptime_seconds:duration} ago": "{uptime_seconds:duration}前启动"
    "{client} to {node:node}, {first_at}": "{client} 到 {node:node}，{first_at}"
    "AUTH rejected on the connection that starts in frame {first_frame}, tcp.stream eq {stream}":
      "始于第 {first_frame} 帧的连接上 AUTH 被拒绝，tcp.stream eq {stream}"
    "{client} to {node:node}": "{client} 到 {node:node}"
    "{connections:plural(connection)} in {seconds:duration}": "{seconds:duration}内 {connections:number} 个连接"
    "a command returned -NOAUTH: frame {first_frame}, tcp.stream eq {stream}":
      "有命令返回 -NOAUTH：第 {first_frame} 帧，tcp.stream eq {stream}"
    "reason=auth, from {client}, {last_seconds:duration} ago": "reason=auth，来自 {client}，{last_seconds:duration}前"
  fix:
    - 在 ACL 日志中找到该客户端，并更正它的用户名或密码。
    - 找出客户端的地址，并为它配置密码。在服务器所在主机上以 root 身份抓包即可看到该地址。
  cases:
    acl_log:
      title: 某个客户端不断认证失败
      message: "{client} 以 {user} 向 {node:node} 认证失败，最近一次在 {age_seconds:duration}前：{why}"
      impact: 已失败 {failures:number} 次：在此期间该客户端无法工作；也可能是有人在试密码。
      fix:
        - 如果不认识 {client}，在防火墙中屏蔽它，不要做其他改动。
        - 用密码 USER_PASSWORD 和键模式 KEY_PATTERN 重新创建该用户。请按该用户原有的权限调整命令和频道权限。
        - 如果该用户不是被有意禁用的，启用它。
        - 通过 ACL 日志确定是哪个应用，并更正它的凭据。
    wrong_password:
      title: 服务器拒绝了客户端的凭据
      message: "{node:node} 拒绝了 {client} 的用户名或密码{difference}：{connections:number} 个连接，首次在第 \
        {first_frame} 帧"
      fix:
        - 比较各节点的用户和密码，使该节点与其他节点一致。
        - 更正 {client} 上应用的用户名和密码。如果该主机上没有你的应用、服务器或 Sentinel，在防火墙中屏蔽它。
    no_password:
      title: 客户端没有发送密码
      message: "{client} 不带密码向 {node:node} 发送命令{difference}：{connections:number} 个连接，首次在第 \
        {first_frame} 帧"
      impact: 这些连接上的每条命令都以 NOAUTH 失败。
      fix:
        - 把密码写入 {client} 上应用的连接配置，使每个新连接都进行认证。
        - 规划修复，让所有节点使用相同的密码。
    replica:
      message: 一个从节点无法向 {node:node} 认证
      cause: "{why}"
      impact: 无法认证的从节点复制不到任何数据。
      fix:
        - 加上缺失从节点的主机和端口 REPLICA_ADDRESS 再次扫描，以便比较密码。
    unmeasured:
      title: 服务器拒绝了许多没有密码的请求
      message: "{node:node} 自启动以来以 NOAUTH 拒绝了 {total:number} 个请求"
      impact: 可能仍有客户端无法执行命令。
    application:
      message: "{node:node} 拒绝用户“{user}”：{why}"
secret-changed:
  title: 各 Pod 使用着同一个 Secret 的不同值
  message: "{new:node} 已使用新密码，而 {old:node} 仍使用旧密码"
  cause: "Secret {secret} 在 {age_seconds:duration} 前被修改，此后只有部分 Pod 重启过"
  impact: 没有一个密码对所有节点都有效：客户端在部分节点上失败，新旧节点之间的复制会中断。
  explain: "服务器只在启动时读取一次密码。Secret 修改后，正在运行的 Pod 保留旧密码，之后启动的 Pod 得到新密码。\
    自动生成密码的 chart 可能在升级时改变它。逐个重启其余 Pod 并不安全：使用新密码的从节点无法复制使用旧密码的主节点。"
  evidence:
    "the Secret {secret}, key {entry}": "Secret {secret}，键 {entry}"
    "accepted by {current:plural(pod)}, rejected by {outdated:plural(pod)}":
      "{current:number} 个 Pod 接受，{outdated:number} 个 Pod 拒绝"
  fix:
    - 让所有节点使用相同的密码
    - 如果这次修改并非有意，恢复 Secret {secret} 中的旧值。此后启动的 Pod 也需要改回旧密码。
    - "否则，把新密码写入文件 PASSWORD_FILE，并添加到运行中的服务器。不要先重启 Pod，因为重启后的从节点无法从\
      使用旧密码的主节点同步。"
  cases:
    pending:
      title: Secret 中的新密码还没有被 Pod 使用
      message: "{old:node} 不接受 Secret {secret} 中的密码"
      cause: "Secret 在 {age_seconds:duration} 前被修改，此后没有 Pod 重启过"
      impact: 现在读取 Secret 的客户端会被拒绝，下一个重启的 Pod 将无法与其他节点复制。
      fix:
        - 如果这次修改并非有意，恢复 Secret {secret} 中的旧值。
        - "否则，把新密码写入文件 PASSWORD_FILE，并添加到运行中的服务器。不要先重启 Pod，因为重启后的从节点无法从\
          使用旧密码的主节点同步。"
certificate-lacks-client-auth:
  title: 节点的证书不能用于连接其他节点
  message: "{node:node} 的证书缺少 {setting} 所需的扩展密钥用途 clientAuth"
  impact: 已有的连接仍然有效，但该节点下次重连或重启后会被其他节点拒绝。
  explain: "节点连接其他节点时，会把自己的证书用作客户端证书，除非 tls-client-cert-file 指定了另一个证书。Redis 8.8.0 加\
    载只允许 serverAuth 的证书时不会报错，已有的连接也会保留，所以故障在证书更新很久之后才出现。"
  evidence:
    "certificate of {node:node}": "{node:node} 的证书"
    "extended key usage without clientAuth": "扩展密钥用途中没有 clientAuth"
  fix:
    - 暂时不要重启该节点。把证书和私钥文件替换为同时允许 serverAuth 和 clientAuth 的一对，然后重新加载。
    - 如果 CA 不签发这类证书，用 tls-client-cert-file 和 tls-client-key-file 配置单独的客户端证书。
