acl-not-persisted:
  title: ACL 用户与文件不一致
  message: "{node:node} 上有 {users:number} 个用户与 {file} 不一致：{what}"
  impact: 下次重启后，这些用户会消失、复活，或者权限和密码变样，而其他节点一切照旧
  explain: "ACL SETUSER 和 ACL DELUSER 只改变运行中的节点。节点启动时从 aclfile 加载用户；没有 aclfile 时，则读取配置文件中的 user 行。ACL SAVE 写入前者，CONFIG REWRITE 写入后者；两者都不会自动执行，也不会通知其他节点。最糟糕的是复制用户只存在于内存中：重启之后，从节点会被拒绝。"
  fix:
    - 把用户写入文件
    - |
      如果正在运行的用户是对的：
      >
      如果文件是对的：
      >
acl-users-drift:
  title: 某个用户在一个节点上的权限与其他节点不同
  message: "用户 {user} 在 {node:node} 上{how}：被询问的 {asked} 个节点中有 {nodes} 个彼此一致"
  impact: 一旦键的位置或一次故障转移把该用户的客户端带到这个节点，它们就可能收到 NOPERM 或 WRONGPASS
  explain: "集群不会同步 ACL 用户。ACL SETUSER 只改变收到命令的那个节点：其他主节点不受影响，连它自己的从节点也不受影响。于是，到处登录的应用在大多数槽上正常，在少数槽上失败；或者一直正常，直到发生故障转移。比较的是服务器所保存的规则，密码也包括在内（用编号代替，不保留密码本身）。手动查看：在每个节点上执行 ACL LIST，排序后用 diff 比较。"
  fix:
    - |
      从一个正确的节点取出那一行（里面是哈希，没有明文密码），在 {other} 上重放：
        redis-cli -u redis://{holder} ACL LIST
        redis-cli -u redis://{other} ACL SETUSER {user} reset RULES-OF-THAT-LINE
      然后写盘，使重启后仍然有效；节点有 aclfile 时用第一条，没有时用第二条：
        redis-cli -u redis://{other} ACL SAVE
        redis-cli -u redis://{other} CONFIG REWRITE
      如果根本不该有这个用户：在 {holder} 上执行 ACL DELUSER {user}
auth-failure-burst:
  title: 某个客户端不断登录失败
  message: "{client_host} 以 {user} 登录 {node:node} 失败，最近一次在 {age_seconds:duration}前：{why}"
  impact: "已失败 {failures:number} 次：在此期间该客户端无法工作；也可能是有人在试密码"
  explain: "ACL LOG 保存最近的拒绝记录，包括用户、地址和次数。同一台主机一小时内失败二十次，不会是输错密码：多半是修改密码后，应用有一个实例没有重启，用户只存在于部分节点，或者用 ACL SETUSER 创建后从未保存。如果没有人认识这台主机，就是有人在试密码。"
  fix:
    - |
      重新创建该用户，赋予原来的权限并保存：有 aclfile 时用 ACL SAVE，否则用 CONFIG REWRITE：
      >
      如果还需要该用户，就启用它：
      >
      看清是谁，再把正确的密码给那个客户端：
      >
      如果没有人认识 {client_host}，就在防火墙上拦掉它。
dangerous-commands-open:
  title: 客户端可以执行超出数据范围的命令
  message: "{node:node}：{kind}使客户端可以执行危险命令：{what}"
  impact: 被盗用或写错的客户端可以让服务器崩溃、加载代码或删光数据
  explain: "@dangerous 类别包含应用用不到的命令：CONFIG、DEBUG、FLUSHALL、KEYS、MODULE、SHUTDOWN 等。enable-debug-command 和 enable-module-command 会把其中最危险的两个开放给所有客户端（7.0 起默认关闭），拥有 +@all 的用户则可以执行其余的全部命令。应用的用户只应拥有应用所调用的命令，并加上 -@dangerous。"
  fix:
    - |
      如果是用户的权限，在每个节点上执行，然后 ACL SAVE 或 CONFIG REWRITE：
      >
      如果是配置项：从配置文件中删掉它并重启节点；运行中无法更改。
default-user-open-and-exposed:
  title: 网络上的任何人都可以执行命令
  message: "{node:node} 不需要密码就接受来自网络的命令"
  impact: 能连到这个地址的人可以读取和删除一切、修改配置，并以服务器用户的身份写文件
  explain: "default 用户没有密码，而节点在其他机器能够访问的地址上应答。攻击者会扫描整个网段寻找这样的服务器：用 CONFIG SET dir 加 SAVE，或者加载一个模块，就能在机器上得到 shell。protected-mode 只保护既没有 bind 也没有密码的服务器；集群必须监听自己的网络，所以需要密码。顺序很重要：先给所有节点设置 masterauth，再设置 requirepass，然后执行 CONFIG REWRITE。顺序反过来，从节点就会失去主节点。"
  fix:
    - |
      在每个节点上按下面的顺序进行，所有节点用同一个密码：
        1. 所有节点：CONFIG SET masterauth PASSWORD
        2. 所有节点：CONFIG SET requirepass PASSWORD
        3. 所有节点：CONFIG REWRITE
      从第 2 步起客户端需要密码。之后执行 "rcdoctor scan"，可以看到每个从节点能否登录到每个可能成为其主节点的节点。
known-cve-version:
  title: 服务器版本存在已知漏洞，用户可借此执行任意代码
  message: "{nodes:number} 个节点运行 {flavour} {version}，例如 {node:node}：{what}（{cve}）"
  impact: "凡是能连接服务器的人，都有可能以服务器用户的身份运行程序"
  explain: "该发现列出的是最新的漏洞。Redis 的 CVE-2026-81934 是 TLS 连接处理中的释放后使用问题；Valkey 的 CVE-2026-63639 位于流的加载过程，GHSA-fq2f-crmw-q97r 位于 Lua 调试器。更旧的版本漏洞更多，例如 CVE-2026-56684、-23479、-25243、-23631、-21863 和 CVE-2025-49844。Redis 7.0 和 8.0 已不再发布新版本。发行版修复漏洞时不会更改版本号。rcdoctor 会读取本机（使用 --ssh 时还包括其他机器）软件包的变更日志（dpkg、rpm），如果运行中的服务器已包含修复，则不会报告。"
  fix:
    - |
      升级到 {flavour} {fixed} 或更高版本，步骤见 rcdoctor upgrade。服务器程序是 {executable}。如果它来自发行版，请更新软件包并重启服务器。检查软件包是否已修复：
      >
password-differs-between-nodes:
  title: 某个节点的密码与其他节点不同
  message: "{node:node} {difference}"
  impact: 客户端一旦被重定向到这个节点或离开这个节点就会失败；它与其他节点之间的复制在下次重连时会断开
  explain: "每个节点各自保存密码：CONFIG SET requirepass 只改变一个节点，而不是整个集群。集群的客户端在节点之间被重定向，到处使用同一个密码登录，所以只要有一个节点不同，访问它那部分槽就会失败。从节点用同一个 masterauth 登录主节点，它必须对每个节点都有效。集群总线不使用密码，所以该节点仍然在线，CLUSTER NODES 看起来也正常。其他工具会说它已下线，或者说它的槽无人负责。这不对；如果据此“修复”，把它的槽交给其他主节点，就会丢失它的数据。手动查看：用平常的密码执行 redis-cli，其他节点应答 PONG，这里应答 WRONGPASS、“invalid password” 或 NOAUTH。"
  fix:
    - 让所有节点使用相同的密码：先在各处设置 masterauth，再设置 requirepass，然后写入配置文件，最后逐对验证
    - |
      如果这个节点拒绝 rcdoctor 所用的密码，请把它接受的密码告诉 rcdoctor：用 --node-password {node}=FILE 指明，FILE 里是密码，然后再次执行 fix。期间不要运行 redis-cli --cluster fix：它会把这个节点当作丢失，并可能把它的槽分给别人。
      如果没有人知道它的密码，就停掉节点，在配置文件中设置 requirepass 和 masterauth，再启动它。
password-not-on-every-node:
  title: 其他节点都有密码，而某个节点没有
  message: "{node:node} 不需要密码就放行所有人，与其他节点不同"
  impact: 发送密码的客户端在那里会被拒绝，不发送的反而可以进入；设置了 masterauth 的节点都无法从它复制
  explain: "CONFIG SET requirepass 只改变一个节点，而不是整个集群。如果只在主节点上设置，从节点就仍然敞开：能连上的人都可以读取数据、执行命令。它还会妨碍下一次故障转移。没有密码的节点对 AUTH 应答错误（“AUTH called without any password configured”），而从节点的 AUTH 一旦出错就会放弃连接。所以，这个节点成为主节点之后，设置了 masterauth 的节点都无法跟随它，到处用密码登录的客户端访问它的槽也会失败。手动查看：不带密码执行 redis-cli，这里应答 PONG，其他节点应答 NOAUTH。"
  fix:
    - 让所有节点使用相同的密码：先在各处设置 masterauth，再设置 requirepass，然后写入配置文件
password-not-persisted:
  title: 密码与配置文件中的不一致
  message: "{node:node} 的 {name} 会在下次重启时改变：{what}"
  impact: 重启后客户端或从节点会被拒之门外，或者所有人都被放行；复制会悄悄停止
  explain: "CONFIG SET 设置的 requirepass 和 masterauth 只在进程结束之前有效。重启的节点使用配置文件中的密码，其他节点保持不变，于是整个集群的密码不再一致。手动查看：把运行中节点的 CONFIG GET 与文件中的那一行对比。rcdoctor 只比较两者，不保存密码。"
  fix:
    - 把密码写入文件
    - |
      如果正在使用的密码是对的（masterauth 和 requirepass 都是），在集群的每个节点上执行：
      >
protected-mode-denied:
  title: 某个节点因保护模式而拒绝所有外部连接
  message: "{node:node} 处于保护模式，拒绝来自其他机器的连接"
  impact: 其他机器上的客户端都无法使用它，那里的从节点也无法从它同步，而集群总线仍照常工作
  explain: "protected-mode 默认开启：只要服务器既没有 bind 指令，default 用户也没有密码，它就只接受来自本机的连接，对其他连接一律应答 -DENIED。集群总线不受保护，所以 CLUSTER MEET 能够成功，两边的 CLUSTER NODES 都显示 “connected”，因此很难发现。正确的做法是设置密码（以及 bind 地址），而不是关闭保护。"
  fix:
    - |
      在 {node} 所在的机器上（服务器在本机会应答）设置密码并写盘：
      >
      集群的其他所有节点也设置同样的两个密码。
protected-mode-off-no-auth:
  title: 保护模式已关闭，而且没有密码
  message: "{node:node} 的 protected-mode 为 no，没有密码，监听 {bind}"
  impact: 最后一道防护也关闭了：能连到监听地址的人可以执行任何命令
  explain: "protected-mode 使没有密码的服务器拒绝来自其他机器的连接。常常有人为了让从节点或容器连上来而关闭它，结果是用一个敞开的服务器换掉了一条明确的报错。default 用户有了密码之后，protected-mode 就不起作用，开着也没有任何坏处。"
  fix:
    - |
      在所有节点上设置密码（先各处 masterauth，再 requirepass，然后 CONFIG REWRITE），之后：
      >
renamed-commands:
  title: 诊断工具或集群自带工具需要的命令被改名或禁用
  message: "{node:node} 不认识 {what}，而它的版本本应支持"
  impact: redis-cli --cluster、运维人员和本诊断工具都无法查看或修复这个节点；有的工具会把它报为缺失
  explain: "配置文件中的 rename-command 可以给命令改名，或者禁用它。在用户有了各自的权限（ACL，6.0 起）之前，人们用它来保护危险命令。CLUSTER 或 CONFIG 一旦改名，所有维护集群的工具都无法工作：redis-cli --cluster check 会说这样的节点 “not available”，它的槽 “not covered”。有了 ACL，不改名也能得到同样的保护：给应用的用户加上 -@dangerous，另外保留一个拥有必要权限的用户给工具使用。"
  fix:
    - |
      从 {node} 的配置文件中删掉 rename-command 一行并重启，先重启从节点；服务器运行时无法更改。改为给应用的用户去掉 @dangerous：
      >
tls-certificate-expiring:
  title: TLS 证书即将到期
  message: "{node:node} 的证书 {how}：有效期至 {valid_until}"
  impact: 从那一刻起，校验证书的客户端无法连接；启用了 tls-cluster 或 tls-replication 时，其他节点也无法连接
  explain: "证书有有效期，而集群不会对到期发出任何警告。已经建立的连接不会断开，所以到期当天几乎看不出异常：问题会随着重连、重启和故障转移，在一个个节点上出现。6.2 起更换证书不需要重启：把文件放好，重新设置一次该指令，新的连接就会使用新证书。"
  fix:
    - |
      把新的证书和私钥放到原来的位置或其旁边，并让服务器读取：
      >
      （6.2 起；一次设置多项需 7.0 起。）查看它出示的证书：openssl s_client -connect {node}
tls-mismatch:
  title: 节点之间有的使用 TLS，有的不使用
  message: "{node:node} 的 {name} 为 {value}，{nodes:number} 个节点为 {usual}"
  impact: 这个节点在该通道上无法与其他节点通信：现有连接一旦断开，就再也连不上
  explain: "tls-cluster 决定集群总线是否使用 TLS，tls-replication 决定从节点是否用 TLS 连接主节点。两者都没有协商过程：在同一通道上，使用 TLS 的节点与不使用的节点无法通信。修改之前建立的连接会继续存在，所以要到下一次重启或网络抖动时才会断开。CLUSTER SLOTS 还会根据这一设置告诉客户端相应的端口：设置错误的节点会宣告端口 0 或非 TLS 端口，使用 TLS 的客户端就连不上。"
  fix:
    - |
      让所有节点保持一致。如果本意是使用 TLS，并且 {node} 已配置证书、私钥和 CA：
      >
      这两个设置都要求该节点配置了 tls-port（或者，至少要为对外的连接配置证书）。
tls-refused:
  title: 与某个节点的 TLS 失败，与其他节点则正常
  message: "无法与 {node:node} 建立连接：{how}"
  impact: 校验证书的客户端连不上；启用 tls-cluster 或 tls-replication 时，其他节点也连不上
  explain: "同样的证书和选项在其他节点上有效，所以问题出在这个节点：证书已过期，换了由另一个机构签发的证书，或者旧的 tls-ca-cert-file 中没有新的签发机构。已经建立的连接会继续存在，所以这个节点会一条连接一条连接地脱离集群。手动查看：openssl s_client -connect HOST:PORT -CAfile CA 会显示证书以及问题所在。"
  fix:
    - |
      在那台机器上放好正确的文件（更换证书期间，把两个签发机构放在同一个文件里），并让服务器重新读取：
      >
      （如果它不让任何人进入，就在它自己的机器上执行，或重启它。）
tool-user-lacks-rights:
  title: 本次扫描所用的用户权限不足
  message: "{what} 在 {nodes:number} 个节点上被拒绝：需要它的规则无法检查"
  impact: 这些命令本可显示的内容仍然未知；相关规则列为未评估
  explain: "rcdoctor 登录所用的用户缺少某项权限。这不是集群的故障，但这时即使报告中没有问题，也不能说明一切正常。rcdoctor 需要的都是只读权限；报告末尾会给出一行 ACL 命令，一次授予全部权限。"
  fix:
    - 在每个节点上把报告末尾给出的那行 ACL 授予该用户，然后 ACL SAVE 或 CONFIG REWRITE。
save-path-hijacked:
  title: RDB 被保存到系统会执行的位置
  message: "{node:node} 把 RDB 保存为 {path}：有人试图控制它所在的机器"
  impact: "下一次成功保存就会装上对方的定时任务、SSH 密钥、模块或脚本"
  explain: "能执行 CONFIG SET 的人可以把 dir 和 dbfilename 指向服务器可写的任何文件，并通过键决定其内容。蠕虫会这样攻击暴露在互联网上的服务器。"
  fix:
    - |
      不要让该目录变为可写。对外关闭端口，恢复 dir 和 dbfilename，并更换所有密码。如果 {path} 存在，就把这台机器视为已被入侵。
clients-fail-tls:
  title: 其他客户端的 TLS 握手不断失败
  message: "{node:node} 的客户端 TLS 握手失败：{why}"
  impact: "这些客户端无法连接；十分钟内失败了 {times:number} 次"
  explain: "本次扫描连接成功，但其他客户端可能检查得更严，或使用别的证书。服务器会记录每次握手失败的原因；这里显示最后一次。"
  fix:
    - |
      把节点的证书和协议与客户端的 TLS 设置做比较：
      >
logins-refused:
  title: 服务器不断拒绝某个客户端或未列出的从节点登录
  message: "{who}无法登录 {node:node}：{why}"
  impact: "它的请求全部失败；被拒之门外的从节点复制不到任何数据"
  explain: "扫描期间服务器的错误计数在增长。这些计数不依赖日志和 ACL LOG，也包括完全不发送密码的客户端。只有从节点会发送 REPLCONF，因此它被拒绝就说明存在 INFO replication 未列出的从节点。"
  fix:
    - |
      把缺失的从节点作为第二个目标，rcdoctor 就能比较密码：
      >
      找出客户端的地址，并给它正确的密码：
      >
