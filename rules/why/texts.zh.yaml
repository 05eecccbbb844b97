# `fix` lists the texts of a candidate in this order: check, remaining_check, fix.

symptoms/auth-without-password: { title: "服务器没有设置密码，却收到了密码" }
symptoms/bad-reply: { title: "客户端无法解析应答" }
symptoms/bad-request: { title: "服务器无法解析请求" }
symptoms/busy: { title: "服务器正忙于执行脚本（BUSY）" }
symptoms/cannot-connect: { title: "客户端无法连接节点" }
symptoms/cannot-persist: { title: "服务器无法保存，可能拒绝写入（MISCONF）" }
symptoms/cannot-start: { title: "集群客户端无法从任何种子节点读取槽映射表" }
symptoms/certificate-name: { title: "证书与主机不匹配" }
symptoms/certificate-rejected: { title: "客户端不接受该证书" }
symptoms/certificate-required: { title: "服务器拒绝了客户端的证书" }
symptoms/client-ca-unknown: { title: "服务器无法验证客户端的证书" }
symptoms/client-closed: { title: "客户端已关闭或离线" }
symptoms/cluster-disabled: { title: "服务器没有开启集群模式" }
symptoms/cluster-down: { title: "集群已下线（CLUSTERDOWN）" }
symptoms/connect-timeout: { title: "建立连接超时" }
symptoms/connection-lost: { title: "连接被关闭或重置" }
symptoms/cross-slot: { title: "请求中的键不在同一个槽（CROSSSLOT）" }
symptoms/data-lost: { title: "键丢失了" }
symptoms/full-sync: { title: "从节点需要全量同步，而不是部分重同步" }
symptoms/health-check-fails: { title: "代理的健康检查失败" }
symptoms/join-hangs: { title: "节点之间无法握手" }
symptoms/loading: { title: "服务器正在加载数据（LOADING）" }
symptoms/map-misread: { title: "客户端库无法解析槽映射表" }
symptoms/master-link-down: { title: "从节点与主节点没有连接" }
symptoms/max-clients: { title: "服务器不再接受新连接" }
symptoms/memory-full: { title: "内存已满" }
symptoms/missing-key-events: { title: "收不到键空间事件" }
symptoms/missing-messages: { title: "收不到消息" }
symptoms/moved-to-port-zero: { title: "客户端被重定向到端口 0" }
symptoms/moved: { title: "节点把客户端重定向到别的节点（MOVED、ASK）" }
symptoms/name-not-resolved: { title: "主机名无法解析" }
symptoms/needless-failovers: { title: "主节点没有宕机却发生故障转移" }
symptoms/no-auth: { title: "服务器要求密码（NOAUTH）" }
symptoms/no-connection-from-pool: { title: "客户端无法从连接池获得连接" }
symptoms/no-failover: { title: "从节点没有接管" }
symptoms/no-group: { title: "消费者组不存在（NOGROUP）" }
symptoms/no-local-ports: { title: "客户端无法再打开套接字" }
symptoms/no-master-from-sentinel: { title: "Sentinel 没有给出主节点" }
symptoms/no-permission: { title: "用户缺少权限（NOPERM）" }
symptoms/no-replicas: { title: "主节点的从节点太少，拒绝写入（NOREPLICAS）" }
symptoms/no-script: { title: "服务器上没有该脚本（NOSCRIPT）" }
symptoms/no-slot-map: { title: "客户端得不到可用的槽映射表" }
symptoms/node-not-empty: { title: "节点不是空的，无法加入集群" }
symptoms/node-not-in-map: { title: "客户端被指向了其槽映射表中没有的节点" }
symptoms/node-unreachable: { title: "客户端拿到了槽映射表，却无法使用其中的节点" }
symptoms/nodes-disagree: { title: "节点之间的配置不一致" }
symptoms/not-allowed-in-cluster: { title: "集群模式不允许该命令" }
symptoms/open-slots: { title: "槽迁移失败，或留下了未关闭的槽" }
symptoms/other-error: { title: "服务器返回了 rcdoctor 无法识别的错误" }
symptoms/out-of-memory: { title: "服务器因内存不足拒绝写入（OOM）" }
symptoms/protected-mode: { title: "服务器处于保护模式（DENIED）" }
symptoms/proxy-header: { title: "服务器把 PROXY 协议头当成了命令" }
symptoms/read-only: { title: "从节点拒绝写入（READONLY）" }
symptoms/refused: { title: "连接被拒绝" }
symptoms/replica-behind: { title: "从节点落后于主节点" }
symptoms/sentinel-corrects-replica: { title: "Sentinel 重新配置了从节点" }
symptoms/sentinel-finds-no-replica: { title: "Sentinel 找不到可以提升的从节点" }
symptoms/sentinel-marks-down: { title: "Sentinel 得不到服务器的有效应答" }
symptoms/sentinel-not-elected: { title: "Sentinel 未能当选故障转移的领导者" }
symptoms/sentinel-not-obeyed: { title: "从节点没有执行 Sentinel 的指令" }
symptoms/sentinel-tilt: { title: "Sentinel 处于 TILT 模式" }
symptoms/shell-command-at-prompt: { title: "服务器收到了一条 shell 命令" }
symptoms/slot-not-served: { title: "有槽没有主节点提供服务" }
symptoms/slots-missing: { title: "客户端找不到某些槽的主节点" }
symptoms/slow: { title: "命令很慢" }
symptoms/stuck-jobs: { title: "任务没有被处理" }
symptoms/timeout: { title: "命令超时" }
symptoms/tls-accept-fails: { title: "服务器日志显示有客户端没有使用 TLS" }
symptoms/tls-handshake: { title: "TLS 握手没有应答，或应答不是 TLS" }
symptoms/too-many-redirects: { title: "客户端在多次重定向或重试之后放弃" }
symptoms/tool-cannot-migrate: { title: "redis-cli 迁移键时收到 CROSSSLOT" }
symptoms/tool-finds-duplicate-key: { title: "目标节点已有同名的键，集群工具无法迁移" }
symptoms/tool-lacks-cluster: { title: "redis-cli 不认识 --cluster" }
symptoms/tool-refuses: { title: "集群工具拒绝了参数" }
symptoms/tool-unknown-id: { title: "集群工具找不到某个节点 ID" }
symptoms/trib-fails: { title: "redis-trib.rb 无法运行" }
symptoms/try-again: { title: "请求中的键因槽迁移而分散在两个节点（TRYAGAIN）" }
symptoms/unknown-command: { title: "服务器不认识该命令" }
symptoms/wrong-pass: { title: "服务器拒绝了用户名或密码（WRONGPASS）" }
symptoms/wrong-type: { title: "键的类型不符（WRONGTYPE）" }
candidates/slots-uncovered:
  title: 有槽没有归属
  fix:
    - 确认每个节点都显示 cluster_slots_assigned:16384。
candidates/bus-broken:
  title: 节点之间的集群总线不通
  fix:
    - 查找状态为 disconnected 的连接。每个节点都必须能访问其他节点的总线端口（默认为客户端端口加 10000）。
candidates/views-disagree:
  title: 节点对槽的归属看法不一致
  fix:
    - 比较每个节点列出的槽。
candidates/slot-open:
  title: 槽正在迁移，或迁移中途停止
  fix:
    - 在每个主节点上查找方括号中的槽。
candidates/redirect-not-followed:
  title: 客户端不跟随重定向：它可能没有使用集群模式，或不允许重试
  fix:
    - 确认应用使用的是客户端库的集群客户端，并且允许跟随多次重定向。使用 redis-cli 时要加 -c 选项。
    - 使用客户端库的集群客户端，并允许它跟随多次重定向。使用 redis-cli 时要加 -c 选项。
candidates/readonly-per-connection:
  title: READONLY 只对单个连接有效，而读请求来自另一个连接
  fix:
    - 在从节点上确认应用的连接带有允许读取的 r 标志。
    - 查看应用是否在每个到从节点的连接上都发送了 READONLY。
    - 在连向从节点的每个新连接上发送 READONLY，或交给客户端库发送。连接池中的每个连接、每次运行 redis-cli，都需要这样做。
candidates/replica-redirects:
  title: 客户端访问的是从节点，被重定向到主节点
  fix:
    - 查看该节点是否为从节点。从节点会重定向所有写请求；连接没有发送 READONLY 时，读请求也会被重定向。
    - 查看应用是否向从节点写入，或者未发送 READONLY 就从它读取。
candidates/retry-at-random-node:
  title: 超时后客户端向随机节点重试，因而被重定向
  fix:
    - 把客户端超时调到大于停顿时间，并允许更多次重定向：每次重试都会消耗一次。
candidates/stale-map:
  title: 客户端仍在使用旧的槽映射表或旧的主节点
  fix:
    - 如果重启应用就能恢复，请在客户端库中开启拓扑刷新，并且不要写死主节点的地址。
candidates/recent-failover:
  title: 发生过故障转移，期间请求可能失败
  fix:
    - 把出错时间与日志中的故障转移时间比较。客户端的重试时间必须长于故障转移所需的时间。
candidates/recent-restart:
  title: 有节点重启过
  fix:
    - 把出错时间与各节点的运行时长比较，并在日志中查找重启的原因。
candidates/back-before-timeout:
  title: 主节点重启了但没有发生故障转移，很可能在节点超时之前就已恢复
  fix:
    - 查看主节点宕机了多久。从节点要等待 cluster-node-timeout 再加约一秒才会接管。
    - 这是设计如此：主节点失联 {node_timeout_ms} 毫秒之后才会被替换。计划内重启前，请先把主节点角色移交给从节点。
    - 不要自动重启没有持久化的主节点。它启动后是空的，其从节点的数据也会随之丢失。
candidates/node-timeout-short:
  title: 节点超时太短，难以容忍停顿
  fix:
    - 确认节点超时是最长停顿的数倍。默认值为 15000 毫秒。
    - 节点超时应是最长停顿的数倍。请用一分钟测量停顿。
candidates/no-replica-eligible:
  title: 没有从节点能够接管
  fix:
    - 查看各从节点无法接管的原因。
candidates/no-majority:
  title: 剩余的主节点不足以投票
  fix:
    - 确认超过半数持有槽的主节点在线，否则无法选举。因此集群至少需要三个主节点，分布在三台主机上。
candidates/nothing-promotes:
  title: 这些服务器既不是集群也没有 Sentinel，不会自动提升从节点
  fix:
    - 仅靠复制不会发生故障转移。如果有 Sentinel，请把其中一个作为目标。
candidates/node-timeout-long:
  title: 节点超时尚未到期
  fix:
    - 查看节点超时。主节点失联这么久之后才会被替换。
    - 把 cluster-node-timeout 与主节点离线的时长比较。
candidates/node-not-empty:
  title: 节点已经有键或集群状态
  fix:
    - 确认该节点只认识自己，没有槽也没有键。如果这些节点已经组成集群，就不要再次创建。
    - 请把消息中的节点作为目标。原本就是集群的节点不需要再次创建。
    - 如果集群已经存在，就不要再次创建。如果只建了一部分，请查看补全它的计划。
    - 如果要把该节点用于新集群，请用独立的空数据目录启动它。旧目录保留到其中的键不再需要为止。
candidates/tool-arguments:
  title: 传给集群工具的参数无法使用
  fix:
    - 确认参数中的节点足够组成至少三个主节点及其从节点。节点 ID 必须完整；旧版服务器只接受 IP 地址。
candidates/trib-outdated:
  title: redis-trib.rb 或其 Ruby gem 与服务器不匹配
  fix:
    - 查看是否在使用 redis-trib.rb。从 Redis 5 起，它由 redis-cli 的 --cluster 选项取代，后者也适用于旧版服务器。
    - 改用 redis-cli 的 --cluster 选项，子命令相同。--replicas 要写成 --cluster-replicas。
candidates/cli-too-old:
  title: 这个 redis-cli 太旧
  fix:
    - 确认客户端的版本不低于服务器。--cluster 选项从 Redis 5 起才有。
candidates/tool-skips-dead-node:
  title: 有节点没有应答，而 redis-cli 只能找到有应答的节点
  fix:
    - 检查该 ID 是否带有 fail 或 noaddr 标志。
candidates/key-on-both-nodes:
  title: 两个节点都有该键，通常是 MIGRATE 超时造成的
  fix:
    - 不要使用 --cluster-replace，它可能用过时的值覆盖客户端正在读取的值。下面的修复会比较两个值，不同时两个都保留。
    - 不要使用 --cluster-replace，它可能用过时的值覆盖客户端正在读取的值。下面的修复会比较两个值，不同时两个都保留。
candidates/setslot-waits:
  title: CLUSTER SETSLOT 等待滞后的从节点时超时（Valkey）
  fix:
    - 检查该错误是否来自 reshard、rebalance 或其他迁移槽的工具。
    - 等待 {node} 的从节点追上进度，然后关闭仍处于迁移状态的槽，再重新迁移。
candidates/tryagain-retries:
  title: 请求中的键因槽迁移而分散在两个节点，客户端可能不断重试
  fix:
    - 检查当时是否正在迁移槽。
candidates/deleted-with-slot:
  title: 迁移槽时没有迁移其中的全部键
  fix:
    - 检查当时是否迁移过槽。Valkey 会在原来的所有者上记录 "Deleting keys in dirty slot"。
candidates/keys-in-several-slots:
  title: 一条命令、一个事务或脚本用到了多个槽的键
  fix:
    - 查出每个键（KEY_NAME）所在的槽并比较。
    - 给相关的键加上同一个哈希标签，如 {{user:7}}:cart 和 {{user:7}}:name，或每个键单独发送命令。任务队列或会话库可把标签放在键前缀中。
    - 脚本的所有键都必须通过 KEYS 传入。
candidates/not-in-cluster-mode:
  title: 应用使用了仅限单机模式的命令，例如 SELECT 1
  fix:
    - 查看应用是否配置了 0 以外的数据库编号。
    - 使用 0 号数据库，并用键前缀区分数据。集群中的角色用 CLUSTER REPLICATE 设置，而不是 REPLICAOF。
candidates/command-renamed:
  title: 该命令被重命名或禁用了
  fix:
    - 在配置文件中查找 rename-command。托管服务会禁用 CONFIG 等命令。
    - 从配置文件中删除对应的 rename-command（下次启动时生效），或在应用中关闭发送该命令的功能。
candidates/server-too-old:
  title: 服务器版本太旧，或缺少相应模块
  fix:
    - 查看服务器的版本和模块。HELLO、RESP3 和用户名需要 6.0，CLUSTER SHARDS 需要 7.0，CLIENT SETINFO 需要 7.2。
    - 查阅该命令需要的版本或模块。HELLO、RESP3 和用户名需要 6.0，CLUSTER SHARDS 需要 7.0，CLIENT SETINFO 需要 7.2。
candidates/is-a-sentinel:
  title: 该地址是 Sentinel，它不存储数据
  fix:
    - 查看节点是否返回 redis_mode:sentinel。
    - 使用客户端库的 Sentinel 客户端，并给出主节点的名字。
candidates/library-too-old:
  title: 客户端库太旧，无法解析该服务器的应答
  fix:
    - 请尝试较新版本的客户端库。CLUSTER NODES 的应答从 4.0 起带有总线端口，CLUSTER SLOTS 的应答从 7.0 起多了第四个元素。
    - 升级客户端库。
candidates/library-bug:
  title: 客户端库存在缺陷
  fix:
    - 如果错误只在高负载或成员变化时出现，请在客户端库的更新日志中搜索该错误，并尝试最新版本。
candidates/script-not-loaded:
  title: 节点上没有该脚本或函数
  fix:
    - 查看节点上是否有摘要为 SCRIPT_SHA 的脚本。每个节点都有自己的脚本缓存，重启或故障转移后会丢失。
    - EVALSHA 返回 NOSCRIPT 时改发 EVAL；函数要加载到每个主节点。脚本缓存在各个节点上，重启或故障转移后会丢失。
candidates/wrong-type:
  title: 键的类型与命令不符
  fix:
    - 查看该键（KEY_NAME）的类型。
    - 查明还有谁在使用这个键名，并为每种用途使用各自的前缀。
candidates/command-refused:
  title: 应用发送了服务器无法执行的命令
  fix:
    - 查看哪条命令有 rejected_calls 或 failed_calls。在事务中，第一个错误出现在 EXEC 之前。
    - 在应用日志中查找服务器的应答。在事务中，第一个错误出现在 EXEC 之前。
candidates/group-missing:
  title: 流或其消费者组不存在
  fix:
    - 列出该流（KEY_NAME）的消费者组。消费者组会随流一起被删除，因此应用应在每次启动时用 XGROUP CREATE 加 MKSTREAM 创建它。
candidates/events-are-local:
  title: 键空间事件只在各自节点上发布，而订阅者只监听了部分节点
  fix:
    - 确认每个主节点都有订阅者。
    - 查看应用是否在每个主节点上都订阅了，故障转移之后也是如此。
    - 在每个主节点上订阅，故障转移或迁移之后要重新订阅。与 PUBLISH 不同，键空间事件不经集群总线传播。
candidates/events-off:
  title: 键空间事件没有开启
  fix:
    - 在每个节点上确认该配置包含 K 或 E，以及 x 等事件类别。
    - 只有应用订阅了以 __keyspace 或 __keyevent 开头的频道时，这一点才有影响。
    - 在每个节点上开启键空间事件。Ex 表示发布键过期事件。
candidates/consumer-elsewhere:
  title: 消费者在别处等待，或没有完成处理
  fix:
    - 比较生产者和消费者的数据库、键前缀和频道。
candidates/subscriber-away:
  title: 消息发布时订阅者不在线
  fix:
    - Pub/Sub 不保存消息。请在订阅者日志中查找重连记录；如果消息不能丢失，请改用流。
candidates/typed-at-prompt:
  title: 在 redis-cli 的提示符下输入了 shell 命令
  fix:
    - 查看提示符是否像 redis-cli 那样以端口号和 ">" 结尾。
    - 按 Ctrl-D 退出 redis-cli，再在 shell 中输入该命令。
candidates/seed-down:
  title: 种子地址拒绝连接
  fix:
    - 查看服务器是否在运行，以及监听的地址和端口。
    - 启动服务器，或更正应用中的主机和端口。bind 127.0.0.1 的服务器会拒绝其他主机；容器中的 localhost 指的是容器自己。
    - 为应用配置多个种子节点。
candidates/seed-unreachable:
  title: 种子地址没有任何回包
  fix:
    - 在应用所在的主机上测试连接。
    - 确认主机在运行，并且路由、防火墙和安全组允许应用访问每个节点的端口。
candidates/seed-name:
  title: 种子节点的主机名无法解析
  fix:
    - 在应用所在的环境中解析该主机名。容器和 Pod 的名字只在各自的网络内有效。
    - 更正主机名。它不能带协议或端口，并且必须能在应用所在的环境中解析。
candidates/master-down:
  title: 有主节点或原主节点已宕机
  fix:
    - 查看主节点是否在运行。
candidates/replica-down:
  title: 有从节点已宕机
  fix:
    - 查看所有从节点是否都在运行。
candidates/announced-address:
  title: 节点通告的地址无法访问
  fix:
    - 逐个尝试连接槽映射表中的地址。集群客户端只用种子节点读取这张表。
    - 应用必须能访问槽映射表中的每个主机。请在应用所在的主机或容器中运行扫描。
    - 在每个节点上把 cluster-announce-ip 和 cluster-announce-port 设为客户端和其他节点都能访问的地址，或让客户端转换地址。
candidates/announced-name:
  title: 节点通告的主机名无法解析
  fix:
    - 在应用所在的环境中解析槽映射表中的每个主机名。
    - 应用必须能访问槽映射表中的每个主机。请在应用所在的主机或容器中运行扫描。
candidates/port-zero:
  title: 某个节点没有与客户端连接方式（TLS 或明文）对应的端口
  fix:
    - 比较所有节点的 tls-port 和 port。
candidates/no-address:
  title: 槽映射表中缺少某个节点的主机地址
  fix:
    - 查找为空或为问号的主机地址。
candidates/ipv6-address:
  title: 节点通告的是 IPv6 地址，而客户端库解析有误
  fix:
    - 有些客户端库在第一个冒号处拆分地址。请升级客户端库，或改为通告主机名（7.0+）。
candidates/application-network:
  title: 应用从它所在的位置访问不到节点
  fix:
    - 在应用所在的主机或容器中运行扫描。集群客户端需要访问节点通告的每个地址，而 NAT、端口转发和防火墙往往只放行种子地址。
candidates/other-servers:
  title: 应用使用的不是所检查的这些服务器
  fix:
    - 打印运行中的应用实际使用的主机和端口。配置没有生效时，多数客户端库会使用默认的 localhost:6379。
candidates/two-clusters:
  title: 种子节点分属不同的集群
  fix:
    - 确认所有种子节点列出的节点都相同。
    - 把该种子节点与应用的其他种子节点（OTHER_SEED）一起扫描。
    - 只为应用配置同一个集群的节点。
candidates/not-a-cluster:
  title: 服务器没有启用集群客户端所需的集群模式
  fix:
    - 确认节点返回 cluster_enabled:1。
    - 查看应用是否使用集群客户端，以及使用了哪些地址。
    - 改用客户端库的单机客户端连接主节点，或使用 Sentinel 客户端。主从复制不是集群。
    - 如果本意是运行集群，请用 cluster-enabled yes 启动每台服务器并创建集群。
candidates/proxy-protocol:
  title: 代理发送了服务器不支持的 PROXY 协议头
  fix:
    - 在 HAProxy 中查找 send-proxy 或 send-proxy-v2，或在负载均衡器中查找 proxy protocol。
    - 从代理配置中去掉 send-proxy，或在负载均衡器中关闭 proxy protocol。
candidates/proxy-rejects-command:
  title: twemproxy 等代理收到不支持的命令时会关闭连接
  fix:
    - "在 twemproxy 的日志中查找“parsed unsupported command”。许多客户端库在连接时会发送 HELLO 和 CLIENT SETINFO。\
      \ 在 redis-py 中，protocol=2、lib_name=None 和 lib_version=None 可以关闭这两个命令。"
candidates/wrong-port:
  title: 该端口上应答的是其他程序
  fix:
    - 确认应用使用的是客户端端口，而不是集群总线端口（大 10000）或 HTTP 代理的端口。
    - 为应用配置服务器的客户端端口。
candidates/max-clients:
  title: 节点的连接数已达到 maxclients
  fix:
    - 比较 connected_clients 和 maxclients，并查看 rejected_connections 是否在增长。
    - 找出占用连接的客户端，限制其连接池或修复连接泄漏。只有确实需要这么多连接时才调大 maxclients。
candidates/idle-timeout:
  title: 服务器会关闭空闲连接
  fix:
    - 如果错误出现在空闲之后，请让客户端以短于服务器 timeout 的间隔检测空闲连接。
    - 如果错误出现在空闲之后，请让客户端以短于服务器 timeout 的间隔检测空闲连接。
candidates/idle-dropped:
  title: 连接在途中被丢弃，可能是防火墙、NAT 或负载均衡器所为
  fix:
    - 如果错误出现在空闲之后，请把 tcp-keepalive 设得小于该设备的空闲超时。以 root 身份抓包可以看出是哪一方断开了连接。
candidates/output-limit:
  title: 服务器断开了读取过慢的客户端
  fix:
    - 查看限额，并在服务器日志中查找超过限额的客户端。
    - 查看应用在出错时是否重新连接过，以及是什么妨碍了它读取。
candidates/request-too-large:
  title: 请求超过了服务器允许的大小
  fix:
    - 把最大的值或管道与 proto-max-bulk-len 和 client-query-buffer-limit 比较。
candidates/shared-connection:
  title: 多个线程或进程共用了同一个连接
  fix:
    - 每个线程都要从连接池获取自己的连接；fork 之后，每个子进程都要新建客户端。
candidates/pool-exhausted:
  title: 客户端连接池中的连接已全部被占用
  fix:
    - 确认应用总会归还连接（出错时也一样），并且连接池不小于线程数。客户端列表中空闲时间很长说明有泄漏。
    - 查看应用是否归还了每个连接（出错之后也是如此），以及连接池是否不小于线程数。
candidates/client-closed:
  title: 应用使用了已关闭或尚未连接的客户端
  fix:
    - 在应用日志中查找更早的错误，并查找关闭了共享客户端或没有等待连接完成的代码。
candidates/client-ports:
  title: 应用打开了大量连接，可能耗尽端口或文件描述符
  fix:
    - 在应用所在的主机上统计处于 TIME-WAIT 状态的连接。
candidates/sentinel-trouble:
  title: Sentinel 存在故障，可能给不出可访问的主节点
  fix:
    - 确认 Sentinel（SENTINEL_ADDRESS）列出的主节点名称与应用配置的一致，且地址是应用能访问的。Sentinel 有自己的密码。
    - 查看应用访问哨兵时使用的主节点名称和密码，以及它能否访问主节点的地址。
candidates/sentinel-full:
  title: 有 Sentinel 拒绝过连接，很可能是达到了 maxclients
  fix:
    - 如果应用使用 Sentinel，请查看每个 Sentinel 的 connected_clients。客户端常常不关闭这些连接。
    - 让应用关闭与 Sentinel 的连接，或者在它们的配置文件中调高 maxclients。
candidates/stalling-command: { title: "一个命令让其他客户端都在等待" }
candidates/expiry-stalls: { title: "大量键同时过期" }
candidates/eviction-stalls: { title: "淘汰键占用了时间" }
candidates/fork-stalls: { title: "保存时的 fork 让节点停顿" }
candidates/fsync-stalls: { title: "写入 AOF 占用了时间" }
candidates/cpu-limit: { title: "有 CPU 限额的节点在负载下停顿" }
candidates/waiting-stalls: { title: "节点停顿，却没有在工作" }
candidates/large-replies: { title: "某个客户端在读取非常大的值" }
candidates/costly-command: { title: "一个高开销的命令占用了大量时间" }
candidates/connection-flood: { title: "客户端大量新建连接，可能每个请求一个" }
candidates/saturated: { title: "普通命令占满了节点的时间" }
candidates/buffers-take-memory: { title: "某个客户端的缓冲区占用了大量内存" }
candidates/keys-take-memory: { title: "一类键占用了内存" }
candidates/connections-leak: { title: "某个客户端在不断增加连接" }
candidates/connections-held: { title: "某个客户端占用了大部分连接" }
candidates/queue-unread: { title: "没有人从队列中取任务" }
candidates/queue-grows: { title: "worker 比生产者慢" }
candidates/group-unread: { title: "消费者组没有读取它的流" }
candidates/group-unacknowledged: { title: "消费者组读取了条目却不确认" }
candidates/consumer-dead: { title: "某个消费者处于空闲状态，它的待确认条目无人认领" }
candidates/subscriber-behind: { title: "订阅者的读取速度跟不上消息的发布" }
candidates/wrong-password:
  title: 有客户端发送了错误的密码
  fix:
    - "用应用的用户名（APP_USER）和密码尝试认证。URI 中的 @、: 和 # 等字符必须做百分号编码。"
    - 为 {client} 上的应用配置用户 {user} 的密码。如果应用要以其他用户认证，还必须发送该用户名。
    - "URI 中的 @、: 和 # 等字符要做百分号编码。"
candidates/user-missing:
  title: 用户在某个节点上不存在或已被禁用
  fix:
    - 确认每个节点上都有该用户。用户不会被复制。
    - 重新运行本命令，并用 --as-user 选项给出应用的用户名。
    - 更正应用中的用户名，或在每个节点上创建并启用 {user}。用户不会被复制；未保存到 ACL 文件或配置文件的用户在重启后会丢失。
candidates/password-as-user:
  title: 有客户端把密码当作用户名发送
  fix:
    - 查看应用的 URI：写成 redis://PASSWORD@HOST 时，很多客户端库会把密码当作用户名。
    - 在 URI 的密码前加上冒号：redis://:PASSWORD@HOST。能读取 ACL LOG 的人都能看到这个密码，建议更换。
candidates/no-password:
  title: 服务器要求密码，而应用没有发送
  fix:
    - 确认密码对客户端连接的所有节点都生效，而不只是写在种子节点的 URI 中。
    - 为应用配置密码。集群客户端要在对所有节点生效的选项中设置：种子节点 URI 中的密码可能只用于该节点。
candidates/password-differs:
  title: 各节点的密码不一致
  fix:
    - 用应用的密码逐个向各节点认证。
    - 在拒绝认证的节点上，为用户 {user} 添加应用所用的密码（APP_PASSWORD）。用户不会被复制，因此也要检查其他节点。
candidates/password-not-set:
  title: 应用发送了密码，而服务器没有设置密码
  fix:
    - 查看应用的配置中是否有密码（空密码也算）。
    - 从应用中去掉密码，或在服务器上设置密码。如果服务器本应有密码，它可能启动时没有加载配置文件，或者密码从未保存。
candidates/permission-missing:
  title: 应用的用户缺少权限
  fix:
    - 查看被拒绝的操作，或加上 --as-user 和 --library 选项重新运行本命令。
    - 重新运行本命令，并用 --as-user 和 --library 选项给出应用的用户和客户端库。
candidates/protected-mode:
  title: 服务器处于保护模式，只接受本机客户端
  fix:
    - 在应用所在的主机上查看服务器是否返回 DENIED。
    - 把密码写入文件 PASSWORD_FILE，在服务器所在主机上设置它，并配置给应用。不要在他人可访问的网络中关闭保护模式。
candidates/sentinel-majority:
  title: 已知的 Sentinel 中能投票的太少
  fix:
    - 询问一个 Sentinel（SENTINEL_ADDRESS）能否对主节点（MASTER_NAME）执行故障转移。领导者需要达到 quorum，并得到所有出现过的 Sentinel（包括以前的 Pod）中过半数的支持。
candidates/sentinel-no-replica:
  title: Sentinel 没有可以提升的从节点
  fix:
    - 向一个 Sentinel（SENTINEL_ADDRESS）查询主节点（MASTER_NAME）的从节点。故障转移需要一个不是 s_down、已完成同步且 slave-priority 大于 0 的从节点。
candidates/sentinel-refused:
  title: 服务器拒绝 Sentinel 的认证或命令
  fix:
    - 比较 sentinel auth-pass 与各服务器的密码。SLAVEOF、CONFIG 和 CLIENT 不能被改名或禁止。
candidates/sentinel-stalls:
  title: Sentinel 进入了 TILT 模式，期间不采取任何行动
  fix:
    - 先找解析缓慢或已不存在的主机名，再看 CPU 限额，最后看时钟是否跳变。
candidates/sentinel-impatient:
  title: down-after-milliseconds 太短，难以容忍主节点的停顿
  fix:
    - 把 Sentinel（SENTINEL_ADDRESS）上的 down-after-milliseconds 与主节点慢日志中最长的记录比较。
candidates/node-frozen:
  title: 节点接受连接但不应答
  fix:
    - 查看服务器进程是否被暂停、正在换页或等待磁盘。
candidates/node-pauses:
  title: 节点出现停顿，可能超过客户端的超时时间
  fix:
    - 测量一分钟，把最长耗时与客户端超时比较。
candidates/slow-command:
  title: 慢命令让其他客户端都在等待
  fix:
    - 把慢日志中的记录与出错时间比较。
    - 在出错期间测量，查看是哪个命令和客户端占用了时间。
candidates/script-busy:
  title: 有脚本仍在运行
  fix:
    - 查看节点是否返回 BUSY。
    - 在出错期间测量，查看是哪个命令和客户端占用了时间。
candidates/overloaded:
  title: 节点的负载超过了它的处理能力
  fix:
    - 比较各主节点的请求量和 CPU 时间。
    - 检查负载是否来自少数几个键。
    - 在出错期间测量，查看是哪个命令和客户端占用了时间。
candidates/network-slow:
  title: 网络缓慢或丢包
  fix:
    - 在应用所在的主机上测量延迟。
candidates/blocking-command:
  title: 阻塞命令的等待时间可能超过套接字超时
  fix:
    - 客户端超时必须长于 BLPOP、XREAD BLOCK 或 WAIT 的超时；订阅连接不应设置超时。
candidates/client-busy:
  title: 应用自身太忙而来不及读取应答，或等待时间太短
  fix:
    - 查看当时应用是否有 CPU 限流、垃圾回收停顿，以及线程或事件循环是否被阻塞。以 root 身份抓包可以看出应答何时到达。
candidates/loading:
  title: 节点正在加载数据（启动或全量同步之后）
  fix:
    - 查看节点是否正在加载，以及还需要多久。
    - 等待加载完成，期间让客户端重试。如果反复出现，请查明它为何重启或重新同步。
candidates/memory-full:
  title: 节点已达到 maxmemory 且无法淘汰键
  fix:
    - 在每个主节点上比较 used_memory 和 maxmemory。
    - 如果主机还有内存，请调大 maxmemory；否则增加主节点或删除键。只有所有键都允许丢失时，才可改用淘汰策略。
    - 查看是哪些键占用了内存。
candidates/memory-wasted:
  title: 少数键、缓冲区或脚本占用了大量内存
  fix:
    - 查看内存的去向。
    - 查看是哪些键占用了内存。
candidates/machine-memory:
  title: 主机内存已经不足，或可能耗尽
  fix:
    - 查看主机的空闲内存和内核日志。
    - 把容器的内存限额与服务器的内存用量比较。
candidates/save-fails:
  title: 节点无法写入数据文件
  fix:
    - 在服务器日志中查找原因，例如磁盘已满、目录不可写或 fork 失败。
candidates/writes-to-replica:
  title: 应用在向从节点写入
  fix:
    - 确认应用所用的地址指向主节点，故障转移之后也是如此。
    - 查看应用所用的地址是否指向主节点，故障转移之后也是如此。
    - 把写请求发给主节点：使用 Sentinel 或集群客户端，或始终指向主节点的地址。收到 READONLY 错误后要重连。
    - 如果 {node} 不是因运维操作或故障转移而成为从节点的，可能有入侵者能访问它的端口。此时请限制访问并设置密码。
candidates/min-replicas:
  title: 主节点同步中的从节点少于 min-replicas-to-write
  fix:
    - 把 min_slaves_good_slaves 与 min-replicas-to-write 比较。
candidates/replica-login:
  title: 从节点无法通过主节点的认证
  fix:
    - 每个节点的 masteruser 和 masterauth 都必须被其他节点接受。主节点的应答见从节点的日志。
candidates/sync-fails:
  title: 从节点的全量同步无法完成
  fix:
    - 中断的原因见主节点的日志：从节点输出缓冲区限额、repl-timeout，或保存失败。
candidates/replica-started-from-aof:
  title: 从节点从 AOF 重启，这总是需要全量同步
  fix:
    - 确认全量同步是否发生在从节点重启之后。服务器只能从 RDB 文件恢复复制 ID 和偏移量，因此请逐个重启使用 AOF 的从节点。
candidates/backlog-exceeded:
  title: 从节点错过的写入超过了复制积压缓冲区的容量
  fix:
    - 如果主节点的日志中有 "lack of backlog"，请调大主节点及其从节点的 repl-backlog-size。
candidates/replication-id-lost:
  title: 从节点是新加入的，或者主从节点之一重启时没有最新的 RDB 文件
  fix:
    - 在主节点的日志中查找 "Replication ID mismatch"，在从节点的日志中查找 "no cached"。这些情况下，一次全量同步是正常的。
candidates/link-down:
  title: 从节点与主节点断开了
  fix:
    - 在从节点上查看 master_host 和 master_link_status。
candidates/replica-lags:
  title: 从节点落后于主节点，或数据不一致
  fix:
    - 在主节点上比较偏移量。复制是异步的：要读到自己的写入，请从主节点读取或使用 WAIT。
    - 复制是异步的。要读到自己的写入，应用必须从主节点读取或使用 WAIT。
candidates/evicted:
  title: 键为腾出内存而被淘汰
  fix:
    - 在每个主节点上查看 evicted_keys。
    - 为主节点增加内存。不能丢失的数据应放在 maxmemory-policy 为 noeviction 的服务器上。
candidates/flushed:
  title: 有人执行了 FLUSHALL 或 FLUSHDB
  fix:
    - 查找 cmdstat_flushall 和 cmdstat_flushdb。
    - 计数器不记录时间和来源。请在应用、测试和部署脚本中查找清库操作，例如清空缓存。
    - 对应用的用户禁用 FLUSHALL 和 FLUSHDB 后，ACL LOG 会记下下一个尝试的客户端。
candidates/deleted:
  title: 有客户端删除了这些键
  fix:
    - 服务器不记录是谁删除了键。要看到下一次删除，请把 KEY_PATTERN 换成键名或模式，并在每个主节点所在主机上以 root 身份运行。
candidates/restarted-empty:
  title: 主节点丢失了数据，例如在重启时
  fix:
    - 先备份主节点的数据目录，再查看有哪些数据文件、服务器加载了哪些。
candidates/expired:
  title: 键已过期
  fix:
    - 查看应用为这类键（KEY_NAME）设置的 TTL 及其单位。
candidates/keys-elsewhere:
  title: 键在别的节点或别的数据库中
  fix:
    - 统计每个主节点上的键。KEYS、SCAN 和 DBSIZE 只涵盖收到命令的节点。
    - 比较写入方和读取方的数据库与键前缀。与 KEYS、SCAN 和 DBSIZE 不同，下面的命令涵盖所有分片的所有数据库。
candidates/replica-names-other-master:
  title: 从节点跟随着另一个主节点，或者它用主机名指代主节点而 Sentinel 用的是地址
  fix:
    - 比较从节点的 master_host 与该行日志末尾的地址。replicaof 和 sentinel monitor 中的写法应当一致。
candidates/client-certificate:
  title: 服务器要求客户端证书，而应用没有它信任的证书
  fix:
    - 为应用配置由 tls-ca-cert-file 中的 CA 签发的证书和私钥。
    - 为应用配置由 tls-ca-cert-file 中的 CA 签发的证书和私钥，或设置 tls-auth-clients no 并只依靠密码。
candidates/ca-not-loaded:
  title: 服务器没有加载新加入 tls-ca-cert-file 的 CA
  fix:
    - 在每个节点上重新设置 CA 文件的路径，以重新加载该文件。Valkey 9.1.0 的自动重载不会发现追加到文件中的 CA。
candidates/plain-to-tls:
  title: 端口使用 TLS，而应用没有
  fix:
    - 确认应用启用了 TLS，并且对所有节点生效，而不只是种子节点。
candidates/tls-to-plain:
  title: 应用使用 TLS，而端口没有
  fix:
    - 如果应用启用了 TLS 或使用 rediss:// URI，请关闭它或改用 tls-port：明文端口不会应答握手。
    - 在应用中关闭 TLS（用 redis:// 代替 rediss://），或改用服务器的 tls-port。
candidates/certificate-name:
  title: 证书中没有客户端所连接的主机
  fix:
    - 确认每张证书都包含该节点在槽映射表中通告的主机，以及种子节点的主机。
    - 签发包含客户端所连主机的证书，或改用证书中已有的名字连接。
    - 要通告这样的名字，请在每个节点上设置 cluster-announce-hostname，再把 cluster-preferred-endpoint-type 设为 hostname（7.0+）。
candidates/certificate-expired:
  title: 证书已过期
  fix:
    - 查看证书的有效期。
    - 更新证书，并加载新的证书文件（CERT_FILE），无需重启。过期证书仍在使用时，客户端需要加 --insecure 才能连接。
candidates/certificate-untrusted:
  title: 应用不信任服务器的 CA
  fix:
    - 为应用配置 CA 证书。服务器还必须发送中间证书。
candidates/server-without-tls:
  title: 从节点、Sentinel 或其他节点没有使用 TLS 连接（tls-replication、tls-cluster）
  fix:
    - 从节点和 Sentinel 需要 tls-replication yes，集群节点还需要 tls-cluster yes。
