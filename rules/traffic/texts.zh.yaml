acl-denied:
  title: 客户端没有它所做操作的权限
  message: "{client} 无权在 {node:node} 上使用 {commands}：以 NOPERM 拒绝 {count:number} 次，首次在第 {first_frame} 帧"
  impact: 这些命令失败；应用的其余部分可能照常运行，把问题掩盖起来
  explain: "该客户端的用户没有执行这条命令、或访问某个键或频道的权限。在集群中，客户端还需要获取槽映射的命令（cluster|slots、cluster|shards），访问从节点需要 readonly，reshard 期间需要 asking；6.2 起，频道也要单独授权。"
  fix:
    - |
      看看什么被拒绝了，并在每个节点上给该用户所需的权限：
      >
admin-command:
  title: 管理命令引起了故障
  message: "{client} 在 {at:time} 向 {node:node} 发送了 {typed}，此后{outcome}：{count:number} 次，首次在第 {first_frame} 帧"
  impact: "只要 {client} 还能发送该命令，就可能再次发生"
  explain: "在这条命令之前没有这个问题，而它正是这条命令的作用。这类命令来自那台主机上的人、脚本或工具：用错了终端，写错了地址，数值忘了单位，或者任务本来是给另一台服务器的。"
  fix:
    - |
      在 {client} 上询问这条命令的目的，如果影响仍在，就撤销这一条命令。被删除的键只存在于备份中：在下一次保存之前把 RDB 和 AOF 文件复制出来。
      >
  words:
    "keys that had moved there are unreachable": "已迁到那里的键无法访问"
    it refuses writes: 它拒绝写入
    it refuses reads: 它拒绝读取
    reads find nothing: 读取找不到任何数据
    its memory counts as full: 它的内存被视为已满
    it has too few replicas to write: 它的从节点太少，不能写入
    it can't save: 它无法保存数据
    it rejects clients: 它拒绝新的客户端
    nobody can connect: 谁也连不上
    clients can't log in: 客户端无法登录
    the cluster refuses requests: 集群拒绝请求
    clients lack permissions: 客户端缺少权限
    scripts are missing: 脚本不存在
    its clients wait: 它的客户端在等待
    its client connections drop: 它的客户端连接中断
    clients are redirected in a loop: 客户端被来回重定向
announced-address-wrong:
  title: 节点宣告的地址无法到达
  message: "{node:node} 宣告 {announced}，{client} 在那里连接不上；节点本身在 {real}：{count:number} 次尝试，首次在第 {first_frame} 帧"
  impact: 得知这个地址的节点和客户端都连不上该节点
  explain: "cluster-announce-ip、cluster-announce-port 和 cluster-announce-bus-port 取代其他节点看到的地址。在 NAT 之后或容器中，它必须是外部地址；从另一台机器、旧网络或旧的端口映射复制来的值，会把所有人引到错误的地方。它自己的消息仍从真实地址发出，正因如此才能发现这个问题。"
  fix:
    - |
      在该节点上执行（可在 {real} 到达它）；立即生效，只需修改有误的项：
      >
ask-ignored:
  title: 客户端跟随 ASK，却不发送 ASKING
  message: "{client} 按 {node:node} 的 ASK 为槽 {slot} 转到 {target:node}，但没有发送 ASKING：被送回 {count:number} 次，首次在第 {first_frame} 帧"
  impact: 在槽迁移结束之前，这个客户端取不到已经迁走的键
  explain: "ASK 的意思是：只这一次，去那边请求，并且先发送 ASKING。没有 ASKING，新节点就会应答 MOVED，因为它还不是槽的属主，于是客户端来回打转。这种情况见于自行编写的客户端和脚本。"
  fix:
    - |
      在 {client} 上使用支持 ASK 的客户端库。在此之前，趁这个客户端空闲时迁移槽。
ask-stuck:
  title: 槽的迁移中途停止
  message: "槽 {slot} 从 {node:node} 到 {target:node} 的迁移中途停止：ASK 已持续 {seconds:duration}，没有键在传输，首次在第 {first_frame} 帧"
  impact: 客户端为已迁走的键要多两次往返，多键命令可能以 TRYAGAIN 失败
  explain: "槽迁移期间，原来的属主对仍在自己这里的键正常应答，对已经不在的键应答 ASK。键本身通过 RESTORE-ASKING 从一个节点发往另一个节点。这里客户端长时间收到 ASK，却没有任何键在传输：迁移槽的工具提前退出了。"
  fix:
    - |
      把迁移做完，或者撤回；在能到达各节点的地方，rcdoctor fix 会这样做：
      >
auth-without-password:
  title: 客户端登录没有设置密码的节点
  message: "{client} 登录 {node:node}，而它没有密码：{count:number} 次，首次在第 {first_frame} 帧"
  impact: 客户端以为节点受到保护，面对的却是一个敞开的节点；许多客户端遇到这个错误就会放弃
  explain: "节点应答 “ERR AUTH <password> called without any password configured”。要么是这个节点丢失了密码，例如执行 CONFIG SET 之后没有执行 CONFIG REWRITE，后来又重启过；要么是客户端设置了并不需要的密码。如果集群的其他节点要求密码，问题就在这个节点。"
  fix:
    - |
      看看其他节点有没有密码，并在这里设置相同的密码，配置文件中也要设置：
      >
backlog-too-small:
  title: 从节点回来得太晚，复制积压缓冲区已经不够
  message: "{replica:node} 请求 {master:node} 继续复制，得到的却是全部数据：缺了 {missed:bytes}，超过了复制积压缓冲区所保留的，第 {frame} 帧"
  impact: 连接短暂中断一次，就要付出复制全部数据的代价
  explain: "从节点用相同的复制 ID 请求继续同一段复制历史，但主节点的复制积压缓冲区里已经没有它要的偏移量：中断期间写入的数据超过了 repl-backlog-size（默认 1 MB）。如果复制 ID 不同，原因就会是换了主节点或者重启过。"
  fix:
    - |
      让复制积压缓冲区容得下最长一次中断（例如一分钟）期间写入的内容：
      >
big-reply:
  title: 应答非常大
  message: "{client} 的 {command} 一次从 {node:node} 取得 {bytes:bytes}，第 {frame} 帧"
  impact: 节点必须把应答放在内存中，读得慢的客户端会让它放很久；生成应答期间其他客户端都在等待
  explain: "这么大的应答来自巨大的值，或者来自一次请求全部内容的命令（LRANGE 0 -1、SMEMBERS、HGETALL、KEYS）。它会计入 client-output-buffer-limit，占满客户端与节点之间的线路，而且命令本身也很慢。"
  fix:
    - |
      分批读取（SCAN、HSCAN、SSCAN、区间命令），或者把值拆到多个键中：
      >
big-request:
  title: 请求非常大
  message: "{client} 在一条 {command} 中向 {node:node} 发送 {bytes:bytes}，这类调用从第 {frame} 帧开始"
  impact: 这个值会整块发给每个从节点并经过复制积压缓冲区，可能使慢的从节点断开连接
  explain: "大的值付出的代价不止是自身的字节数：主节点要把它复制到每个从节点的缓冲区；如果它超过 repl-backlog-size 或从节点的输出缓冲区上限，从节点就要从头同步。迁移它所在的槽时，两个节点都会停顿。"
  fix:
    - |
      把值拆到带有同一个哈希标签的多个键中，或者压缩，或者存放到别处。
blocked-by-command:
  title: 一条命令长时间阻塞节点，使其他节点开始怀疑它
  message: "{client} 的 {command} 从 {at:time} 起阻塞 {node:node} 达 {ms} 毫秒，因此{outcome}"
  impact: "在此期间节点不应答任何人，客户端和集群总线都一样：{lost:number} 个请求完全没有应答"
  explain: "节点一次只做一件事。耗时的命令（脚本、KEYS、SORT、大集合的并集、对巨大的键执行 DEL）运行期间，它也不应答其他节点的 ping，一旦达到 cluster-node-timeout，就会被认为已经宕机。接管的从节点又从同一个客户端收到同一条命令，落得同样的结果。"
  fix:
    - |
      如果它又在运行，就结束它，并查出是谁发送的；SLOWLOG 有它的参数：
      >
      对大的集合分批处理（SCAN、范围、UNLINK），或者在从节点上处理。
  words:
    "a replica has taken over": 从节点已经接管
    Sentinel has made another node the master: Sentinel 已把另一个节点设为主节点
    "it was declared failed": 它被宣布为 FAIL
    "other nodes suspected it": 其他节点怀疑了它
bus-mixed-versions:
  title: 新旧软件的节点共用集群总线
  message: "{with_extensions:number} 个节点在总线上发送扩展，{without_extensions} 个不发送，其中有 {node:node}"
  impact: 7.0 之前的版本会把带扩展的 ping 当作损坏的消息丢弃：这样的节点认为其他节点已失效
  explain: "总线消息的扩展（主机名、分片 ID 等）是 7.0 引入的。7.2 起，每个 ping 都会带有一些扩展；7.2.0 到 7.2.6 以及 7.4.0 到 7.4.1 会发给所有节点，而 7.0 之前的节点读不了这样的消息。更新的版本和 Valkey 会先询问对方。从 6.2 升级期间，集群能否保持完整就取决于此。"
  fix:
    - |
      尽快升级较旧的节点，先升从节点；如果还有 7.0 之前的节点，就不要使用 7.2.0 至 7.2.6 以及 7.4.0 至 7.4.1。
bus-port-blocked:
  title: 节点的总线端口无法到达
  message: "{node:node} 的总线端口 {server:node} 没有应答：来自 {hosts:number} 台主机的 {count:number} 个 SYN，{itself}，首次在第 {first_frame} 帧"
  impact: 其他节点无法 ping 它；超过 cluster-node-timeout 后就认为它已失效
  explain: "每个节点都主动连接其他所有节点的总线端口（客户端端口 + 10000），每 100 毫秒重试一次。这里既没有应答也没有拒绝：防火墙放行了客户端端口，却丢弃发往总线端口的数据包，或者机器已经不在。如果该节点自己还在向其他节点发送消息，就只有一个方向被阻断。"
  fix:
    - |
      在所有节点之间双向开放总线端口（客户端端口加 10000，或 cluster-port）；从 {client} 上测试：nc -vz HOST PORT
  words:
    "though the node itself is sending": 而它自己仍在发送消息
    "and the node itself is silent": 它自己也没有发出消息
bus-port-refused:
  title: 节点的总线端口上没有程序监听
  message: "{node:node} 拒绝到其总线端口 {server:node} 的连接：{count:number} 个 SYN，每秒 {per_second} 个，首次在第 {first_frame} 帧"
  impact: 此时该节点不在集群中；它的槽会故障转移，或者下线
  explain: "在线的节点每 100 毫秒尝试连接一次，即每个节点每秒发送十个 SYN，而机器以 RST 应答：进程已经不在，或者它宣告的总线端口并没有监听（cluster-announce-bus-port）。"
  fix:
    - |
      在它的机器上看看节点是否在运行、监听什么端口：ss -ltnp；并与 cluster-announce-bus-port 比较。
bus-pubsub-flood:
  title: 发布的消息占满了集群总线
  message: "总线上 {percent}% 的字节是 {sender} 转发的发布消息：{count:number} 条，{bytes:bytes}"
  impact: ping 排在它们后面；消息大或链路慢时，节点会互相怀疑
  explain: "在一个节点上执行 PUBLISH，消息会发给集群的所有其他节点，无论那里是否有订阅者，每次还要加上 2.2 kB 的消息头（Valkey 8 起的节点之间为 16 字节）。在 50 个节点的集群中，每秒 1000 条消息会变成 49000 条。分片发布订阅（SPUBLISH，7.0 起）只在一个分片内传播。"
  fix:
    - |
      使用 SSUBSCRIBE 和 SPUBLISH，减少并缩小消息，或者为发布订阅单独建一个集群。
bus-slow:
  title: 节点应答其他节点的 ping 太晚
  message: "{node:node} 让其他节点等了 {ms} 毫秒才发出 pong：第 {frame} 帧"
  impact: 一旦达到 cluster-node-timeout，其他节点就认为它已失效
  explain: "总线和客户端由同一个线程处理：任何使它停顿的原因（慢命令、fork、使用交换区、机器暂停），在这里都表现为迟到的 pong，即使抓到的流量中没有客户端。pong 所需的时间超过节点超时的一半，对方就会新建连接。"
  fix:
    - |
      看看是什么让它停顿：redis-cli -u redis://{node} SLOWLOG GET 10、LATENCY LATEST，以及它所在机器的负载。
bus-stranger:
  title: 不是节点的程序在与总线端口通信
  message: "{client} 向总线端口 {port} 发送别的协议：{count:number} 个连接，首次在第 {first_frame} 帧"
  impact: 节点每次都在日志中记下 "Bad message length or signature" 并断开；可能是有人在扫描开放的端口
  explain: "总线端口只理解节点之间的消息。监控代理和端口扫描器会逐个尝试端口，有的客户端被误设为端口 + 10000，结果都是连接被关闭。总线没有密码：应当只允许节点访问它。"
  fix:
    - |
      看看 {client} 上运行的是什么；让监控使用客户端端口，总线端口只对集群节点开放。
bus-tls-mismatch:
  title: 节点用 TLS 连接不使用 TLS 的总线端口
  message: "{client} 上的节点用 TLS 连接总线端口 {port}，而该端口使用明文：{count:number} 个连接，首次在第 {first_frame} 帧"
  impact: 两者永远收不到对方的消息，并互相认为对方已失效
  explain: "tls-cluster 决定节点在总线上是否使用 TLS，对它发起的连接和它的总线端口同时生效。所有节点的设置必须相同；逐个节点修改期间，集群会分成互不相通的两半。"
  fix:
    - |
      在所有节点上把 tls-cluster 设为相同的值。
bus-update:
  title: 某个节点不知道槽已有新的属主，被其他节点纠正
  message: "{node:node} 纠正了一个不知道 {subject:node} 是其槽属主的节点（纪元 {epoch}）：第 {frame} 帧"
  impact: 如果到此为止，就没有影响；如果一个节点需要一再纠正，说明它收不到其他节点的消息
  explain: "如果某个节点在消息中声称拥有的槽，实际属于配置纪元更高的节点，就会收到 UPDATE。多半是故障转移之后回来的旧主节点，它随后会成为新主节点的从节点。"
  fix:
    - |
      故障转移之后这是正常的；否则就是两个节点都声称拥有这些槽。确认所有节点现在已经一致：rcdoctor scan {subject}
bus-versions-apart:
  title: 总线上的节点版本不同，无法互相通信
  message: "{old:number} 个节点使用总线协议版本 0（{node:node}），{new} 个使用版本 1"
  impact: 两组节点互相丢弃对方的消息：它们永远组不成一个集群
  explain: "Redis 3.0 和 3.2 在消息头中写版本 0，4.0 及以后写版本 1，接收方会直接丢弃版本不同的消息，不作任何提示。所以无法从 3.2 滚动升级到 4.0：MEET 得不到应答，原来的成员也互相认为对方已失效。"
  fix:
    - |
      用新版本新建一个集群并迁移数据（作为旧集群的从节点复制，或者 redis-cli --cluster import）。
busy-script:
  title: 脚本或函数占住了节点
  message: "{node:node} 正忙于执行脚本：拒绝了 {clients:number} 个客户端共 {count:number} 次，首次在第 {first_frame} 帧"
  impact: 这个节点不应答任何其他请求；如果超过 cluster-node-timeout，其他节点可能认为它已失效
  explain: "脚本和函数独占执行。超过 busy-reply-threshold（5 秒）之后，服务器对其他请求应答 BUSY。如果能从流量中看出那时谁的 EVAL 或 FCALL 还没有应答，会在下面指明。"
  fix:
    - |
      如果它还没有写入，就终止它；否则只有 SHUTDOWN NOSAVE 能结束它，先做故障转移：
      >
cache-refilled:
  title: 缓存中没有所请求的数据
  message: "{client} 从 {node:node} 读取的内容有 {percent} % 不存在，随后又被重新写入：{reads:number} 次读取中的 {misses} 次"
  impact: 缓存本该省去的工作照样要做，负载落到它后面的数据库上
  explain: "键在再次被读取之前就已消失：maxmemory 对正在使用的数据来说太小，键被淘汰；键过期太快；或者键名中有每次都不同的内容。刚清空或刚启动的缓存在一段时间内也是这样。"
  fix:
    - |
      看看键是被淘汰还是过期（evicted_keys、expired_keys、keyspace_misses），并给它所需的内存或时间：
      >
came-back-as-another:
  title: 节点以另一个 ID 回来了
  message: "{node:node} 从 {at:time} 起以新的节点 ID 运行：它丢失了 nodes.conf，或者它的地址被另一个服务器占用；集群仍在等待旧的 ID"
  impact: 其他节点不认识这个新节点，所以它的分片少一个副本
  explain: "节点的 ID 保存在 nodes.conf 中。启动时没有这个文件（被删除、换了目录、卷没有挂载），它就编一个新 ID，谁也不认识。其他节点丢掉旧 ID 的地址并继续等待。手动查看：在它上面执行 CLUSTER MYID，在另一个节点上执行 CLUSTER NODES（noaddr）。"
  fix:
    - |
      如果新服务器属于另一个集群，就不要动它，并从客户端中删除它的地址。
      如果 nodes.conf 还在某处，就停止该节点，把文件放回它的目录，再启动。
      否则先确认旧 ID 不再拥有任何槽：绝不要忘记仍拥有槽的 ID。然后让其他所有节点忘记它，再把该节点加为从节点（rcdoctor fix 会做这两步）：
      >
busy-polling:
  title: 客户端不停顿地反复询问有没有任务
  message: "{client} 每秒向 {node:node} 发送 {per_second:number} 次 {command}，其中 {percent} % 什么也没取到：它在不停顿地轮询"
  impact: 节点忙于没有内容的应答，留给其他客户端的时间更少
  explain: "循环查找任务的工作进程，或等待锁的程序，在无事可做时也让节点忙碌。阻塞到有数据为止的命令在此期间没有开销。"
  fix:
    - |
      让 {client} 上的程序用 BLPOP、BLMOVE、BZPOPMIN 或 XREADGROUP BLOCK 等待，或在两次尝试获取锁之间停顿一下。
client-gives-up:
  title: 客户端在命令得到应答之前就断开，然后重新请求
  message: "{client} 等待 {command} 的时间不够长：它在 {node:node} 应答之前就断开，然后重新请求，共 {times:number} 次"
  impact: 客户端始终得不到应答，而节点每次仍要做完这些工作，其他客户端只能等待
  explain: "命令所需的时间超过了客户端的超时时间。服务器在执行时看不到已经没有人在等待，所以会做完每一个请求。如果客户端立即重试，服务器就忙于没有人读取的应答。"
  fix:
    - |
      为 {client} 上的客户端设置更长的 {command} 超时时间，并在重试之前停顿一下。然后让命令更轻：一次少取一些，或者从从节点读取。它需要多长时间：
      >
client-at-bus-port:
  title: 客户端把节点的总线端口当作客户端端口
  message: "{client} 把命令发送到 {port}，即 {node:node} 的集群总线端口：{count:number} 个连接，首次在第 {first_frame} 帧"
  impact: 它的命令永远得不到应答；节点会关闭连接
  explain: "总线端口（客户端端口 + 10000）供节点之间使用。应用如果得到的是这个端口（常取自 CLUSTER NODES 中 @ 后面的数字），就得不到应答，只会再次连接。"
  fix:
    - |
      把客户端端口告诉 {client} 上的应用：{node}。
cluster-state-down:
  title: 有节点认为集群已下线
  message: "{nodes:number} 个节点认为集群已下线，最先是 {node:node}，在第 {frame} 帧"
  impact: 它们以 CLUSTERDOWN 拒绝请求；如果要求所有的槽都可用，则所有的槽都如此
  explain: "总线上的每条消息都带有发送方所认为的集群状态。当节点联系不上多数主节点，或者某个槽没有在线的主节点而 cluster-require-full-coverage 为 yes 时，状态就是下线。"
  fix:
    - |
      看看缺了什么，并让它恢复：
      >
clusterdown:
  title: 节点因集群已下线而拒绝请求
  message: "{node:node} 说集群已下线：拒绝了 {clients:number} 个客户端共 {count:number} 次，首次在第 {first_frame} 帧"
  impact: 这个节点上的请求失败，它的所有槽都是如此
  explain: "节点联系不上多数主节点，或者某个槽没有主节点而 cluster-require-full-coverage 为 yes（默认值）时，就认为集群已下线。主节点宕机后，这种状态会持续几秒，直到从节点接管；没有从节点时则会一直持续。"
  fix:
    - |
      看看缺了哪个节点或槽；cluster-require-full-coverage no 可使其他的槽继续服务：
      >
clusters-joined:
  title: 两个集群被合并了
  message: "一个集群的 {node:node} 在第 {frame} 帧与另一个集群的 {other:node} 握手：它们现在是一个集群"
  impact: 双方都有的槽从现在起只属于一方；另一方的键无法访问，其主节点可能变成从节点
  explain: "在 MEET 之前，两边都有各自的成员，并在彼此通信。集群成员会把自己知道的一切告诉对方，所以只要有一条连接，两个集群就会变成一个；每个槽以较高的配置纪元为准。地址被重复使用时会发生这种情况：某个集群以为已经消失的节点，又在该地址上出现；也可能是运维人员输错了端口。"
  fix:
    - |
      停止写入，并查看哪些节点提供哪些槽。失去槽的主节点此时已经跟随另一方，保存的是对方的数据，而不是自己的：
      >
      只有在没有节点改变角色或失去槽时，才可以让每一方在一分钟之内忘记另一方的所有节点（CLUSTER FORGET）。否则只执行 FORGET 会使两边都损坏。先把失去槽的一方移出，在它的每个节点上执行；这会清空它们：
      >
      在一分钟之内，在提供槽的一方的每个节点上，对失去槽的一方的每个 ID 执行：
      >
      然后重新创建失去的集群，并从备份载入它的数据：
      >
commands-fail:
  title: 客户端发送的某种命令大多失败
  message: "{client} 的 {command} 在 {node:node} 上以 “{reason}” 失败：{calls:number} 次中的 {count} 次，首次在第 {first_frame} 帧{lead_up}"
  impact: 应用想用它做的事没有做成；应用的其余部分可能照常运行，把问题掩盖起来
  explain: "服务器收到了命令，却无法执行：参数个数不对，值的类型不对，或者集群或当前配置不允许。多半是应用的新版本，或者应用是为另一种服务器编写的。错误中引用的键和值不会显示。"
  fix:
    - |
      在 Wireshark 中查看完整的文字（第 {first_frame} 帧），并查明当时 {client} 上的应用有什么变化。
  words:
    "; that connection is still subscribed": "；那个连接仍处于订阅状态"
    "; the server may be too old for an option, or an argument list is empty": "；可能是服务器版本太旧，不支持某个选项，或者参数列表为空"
    "; the server may be too old for an option": "；可能是服务器版本太旧，不支持某个选项"
connect-refused:
  title: 客户端连接的端口上没有程序监听
  message: "{server:node} 拒绝连接：{clients:number} 台主机共尝试 {count:number} 次，首次在第 {first_frame} 帧；{what}"
  words:
    "it serves other connections meanwhile, so a firewall rejects these, or it has stopped listening on this address": "它同时在为其他连接提供服务，可见是防火墙拒绝了这些连接，或者它不再监听该地址"
    "it is not a node of the cluster, so the clients' node list is out of date": 它不是集群的节点，所以客户端的节点列表已过时
    "its machine has a cluster node on another port, so the clients have the wrong port": 它的机器在另一个端口上有集群的节点，所以客户端的端口不对
    nothing listens there: 那里没有程序监听
  impact: 那里无法处理任何请求；它的机器还在，因为每个 SYN 都得到 RST
  explain: "机器在线，但这个端口上没有程序监听：节点没有运行，监听的是别的地址（bind）或端口，或者防火墙以 RST 拒绝。如果该节点仍在集群总线上通信，就只是客户端端口不对。"
  fix:
    - |
      如果该节点已被移除或迁走，就从客户端（{client}）的配置中去掉它的地址。否则在那台机器上看看监听了什么：ss -ltn；启动节点，或者改正它的 port 和 bind。
connect-unanswered:
  title: 到某个端口的连接完全没有应答
  message: "{server:node} 不应答 {client}：{count:number} 次尝试，首次在第 {first_frame} 帧；{others}"
  impact: 客户端每次都要等到超时；原因可能是丢弃数据包的防火墙、已不在的机器，或者通不到任何地方的地址
  explain: "SYN 数据包发出后，既没有应答也没有拒绝。如果机器在线而端口上没有程序，它会拒绝连接，所以是有什么吞掉了数据包：防火墙规则（DROP）、安全组、路由、已关机的机器，或者已满的 accept 队列。"
  fix:
    - |
      在 {client} 上：先 ping 该主机，再执行 nc -vz HOST PORT，并检查两者之间的防火墙规则（iptables -L -n、安全组）。
  words:
    "others reach it, so something between the two drops the packets": 其他主机能到达它，所以是两者之间的某处丢弃了数据包
    no client was seen to reach it: 没有看到谁能到达它
    "it is not a node of the cluster, so the clients' node list is out of date": 它不是集群的节点，所以客户端的节点列表已过时
connection-churn:
  title: 客户端几乎每条命令都新建连接
  message: "{client} 每秒向 {node:node} 新建 {per_second:number} 个连接；{connections} 个连接中有 {short_lived} 个执行不超过两条命令就结束"
  impact: 建立连接比执行命令本身更贵，每个关闭的连接还会占用客户端的一个端口一分钟
  explain: "建立一个连接需要一次往返，并占用节点几十微秒，使用 TLS 时则是几毫秒。客户端应当保持连接（使用连接池），PHP 和每次请求都重新启动的函数也不例外。每秒超过几百个连接时，客户端会耗尽端口。"
  fix:
    - |
      在 {client} 上的客户端中使用连接池或长连接（PHP 中为 pconnect）。
connections-held:
  title: 一个客户端占着已满节点的大多数连接
  message: "{client} 占着 {node:node} 的 {total} 个可见连接中的 {count} 个，而该节点已达到 maxclients，拒绝其他客户端"
  impact: "{refusals:number} 个连接被拒绝：新的客户端、从节点和运维人员都连不上"
  explain: "节点开始拒绝连接时，它打开的连接大多来自这台主机。那里的程序打开连接后从不关闭，或者每个线程、每个工作进程都有一个连接池。提高上限只能撑到新的余量也被用完。"
  fix:
    - |
      重启 {client} 上的程序，并修正它的连接池。按名称和时长查看它的连接；timeout 会关闭空闲的连接：
      >
crossslot:
  title: 客户端在一条命令中使用了不同槽的键
  message: "{client} 在 {node:node} 上用一条命令访问多个槽的键（{commands}）：{count:number} 次 CROSSSLOT，首次在第 {first_frame} 帧"
  impact: 这些命令在集群中每次都会失败
  explain: "一条命令、一个事务或一个脚本只能访问同一个槽中的键，因为不同的槽位于不同的节点。需要放在一起的键，应在花括号中使用相同的部分：{user7}:cart 和 {user7}:name 在同一个槽中。为单个服务器编写的代码在这里会失败。"
  fix:
    - |
      给这些键加上相同的哈希标签，或者每个键单独发一条命令。查看键所在的槽：redis-cli -u redis://{node} CLUSTER KEYSLOT KEY
dangerous-command:
  title: 客户端使用了可能使节点停顿或丢失数据的命令
  message: "{client} 向 {node:node} 发送 {command}：{calls:number} 次，首次在第 {first_frame} 帧"
  impact: "这类命令可能阻塞、拖慢或停止节点，改变它的角色，或删除它的数据"
  explain: "这些命令供管理员使用：KEYS、FLUSHALL、FLUSHDB、MONITOR、SAVE、SHUTDOWN、DEBUG、CONFIG SET、CLIENT PAUSE、SWAPDB、REPLICAOF、FAILOVER、CLUSTER RESET 等。出现在应用的流量中，要么是错误，要么是有人在操作的痕迹；时间和地址有助于判断是哪一种。"
  fix:
    - |
      问一问谁在 {client} 上操作。用 SCAN 代替 KEYS；用 ACL 禁止应用执行这类命令：
      >
dead-peer:
  title: 连接的一端悄然消失
  message: "{client} 与 {server:node} 之间 {connections:number} 个连接的数据包有去无回：重发长达 {seconds} 秒，连确认都没有，流 {stream}{why}"
  impact: 另一端保留着一条通不到任何地方的连接；客户端会在上面一直等到超时，节点则把它计入 maxclients
  explain: "每个带数据的数据包都会得到确认，keep-alive 探测也一样。确认由内核发出，所以即使程序僵住也会有应答；完全没有回应说明机器已经不在、网络中断，或者防火墙或 NAT 已经忘记了这条连接。"
  fix:
    - |
      看看另一台机器是否还在运行；如果防火墙或 NAT 会忘记空闲连接，就更频繁地探测：
      >
  words:
    "; newer connections work, so a firewall or NAT has forgotten these": "；较新的连接正常，可见是防火墙或 NAT 遗忘了这些连接"
election-failed:
  title: 从节点请求投票，却没有成为主节点
  message: "{node:node} 请求投票 {elections:number} 次都没有成功，最后一次为纪元 {epoch}：看到 {votes:number} 票，第一次请求在第 {first_frame} 帧"
  impact: 它的槽继续处于下线状态
  explain: "从节点需要超过半数的带槽主节点投票，已经不在的主节点也计算在内。在线的主节点太少，主节点在这个纪元已经投给别的节点，从节点的数据太旧（cluster-replica-validity-factor），或者请求没有通过总线送达，都会使选举失败；它会等待一段时间，再用新的纪元重试。"
  fix:
    - |
      让足够多的主节点恢复；如果做不到，可以不经投票接管这些槽，但写入可能丢失：
      >
empty-copy:
  title: 从节点的数据被空数据取代
  message: "{master:node} 没有任何键，而 {replica:node} 在 {at:time} 复制了这个空数据集：两边的数据都没有了"
  impact: 读取找不到任何数据；原来的数据只存在于备份，以及尚未被覆盖的 RDB 或 AOF 文件中
  explain: "从节点原来跟随的主节点有数据。它现在请求的节点有另一段历史和空的数据集：主节点在没有 RDB 或 AOF 文件的情况下重启（没有启用持久化，文件在另一个目录，卷没有挂载），或者从节点被要求跟随错误的服务器。"
  fix:
    - |
      停止写入，立即把两台机器的 RDB 和 AOF 文件复制出来。然后在主节点上恢复最新的、仍有数据的文件：
      >
      没有持久化的主节点不能自动重启。
epoch-collision:
  title: 两个主节点有相同的配置纪元
  message: "{node:node} 和 {other:node} 都是主节点，配置纪元都是 {epoch}：第 {frame} 帧"
  impact: 如果两者声称拥有同一个槽，谁也无法判断它属于谁；只有两者能收到对方的消息时，才会自行修复
  explain: "配置纪元说明谁对槽的声明更新，所以两个主节点不能有相同的配置纪元。纪元相同的两个主节点收到对方的 ping 后，ID 较小的会立即取得新的纪元。如果一直相同，说明它们收不到对方的消息，或者两个纪元都是手动设置的（CLUSTER SET-CONFIG-EPOCH，或在两处执行 FAILOVER TAKEOVER）。"
  fix:
    - |
      给其中一个新的配置纪元；如果涉及有争议的槽，先决定这些槽归谁：
      >
epoch-lag:
  title: 节点没有得知最新的纪元
  message: "{node:node} 仍说纪元为 {epoch}，而 {other:node} 在 {seconds:duration}前就说过 {newest}：第 {frame} 帧"
  impact: 它在选举中的投票无效，也看不到其他节点商定的结果
  explain: "当前纪元（currentEpoch）是集群的逻辑时钟。每条消息都带有它，收到更高纪元的节点会采用，所以一两秒之内就会传遍集群。一直落后的节点收不到任何消息：它的总线有一个方向不通，或者它属于另一个集群。"
  fix:
    - |
      看看它能否收到其他节点发送的消息（CLUSTER LINKS，7.0 起），以及它是否属于同一个集群：
      >
failed-transactions:
  title: 客户端的许多事务没有结果
  message: "{client} 在 {node:node} 上的事务有 {percent}% 没有结果：{calls} 个中的 {count} 个，首次在第 {first_frame} 帧"
  impact: 这些工作要重做，或者丢失；其中 {conflicts} 个是因为被 WATCH 的键已经改变
  explain: "如果 WATCH 的键在此期间有变化，EXEC 返回空值；如果有命令在排队时就被拒绝，则返回 -EXECABORT。前者很多，说明有多个客户端在争用同一个键；后者是客户端的错误，或者节点正在拒绝写入。"
  fix:
    - |
      对于许多客户端都会修改的键，用脚本或单条命令代替 WATCH。遇到 EXECABORT 时，查看 EXEC 之前的错误。
failover:
  title: 一个从节点已接管
  message: "{node:node} 在第 {frame} 帧成为主节点（{reason}），配置纪元 {epoch}"
  impact: 访问其槽的客户端会被重定向一次；如果旧主节点已失效，尚未到达新主节点的写入就丢失了
  explain: "从节点向主节点请求投票，得到多数票后，就用新的配置纪元接管原主节点的槽。时间线会显示谁投了票，新的主节点何时首次宣布，旧的主节点何时让出。"
  fix:
    - |
      如果不是计划中的，就查明旧主节点为何失效。要让它恢复原来的角色：在它上面执行 CLUSTER FAILOVER。
  words:
    "requested by CLUSTER FAILOVER": 由 CLUSTER FAILOVER 发起
    "automatically, after its master had failed": 主节点失效后自动进行
    "without votes, by CLUSTER FAILOVER TAKEOVER": 未经投票，由 CLUSTER FAILOVER TAKEOVER 发起
flapping:
  title: 某个节点一再被怀疑，又一再恢复
  message: "{subject:node} 在 {seconds:duration}内掉线又回来 {times:number} 次：第 {first_frame} 帧至第 {last_frame} 帧"
  impact: 每次都可能开始一次故障转移；客户端一再失去连接和槽映射
  explain: "一个节点时而被怀疑，时而恢复正常，可能是因为它不时停顿（长时间的暂停、处理器时间不足、使用交换区），它与其他节点之间的网络时断时续地丢包，或者节点超时相对于它的工作来说太短。"
  fix:
    - |
      查找是什么让它停顿（LATENCY LATEST、dmesg、机器的 steal 时间）；调大 cluster-node-timeout 可以容忍短暂的停顿：
      >
forged-resets:
  title: 路径上有设备在重置连接
  message: "防火墙或入侵防御系统重置了 {client} 与 {node:node} 之间的连接：{count:number} 次，首次在第 {first_frame} 帧"
  impact: 进行中的请求失败；如果是请求内容触发的，每次重试都会失败
  explain: "内核重置一个连接之后，不会再在上面发送任何东西。这里表面上发出 RST 的一方却继续使用该连接，所以 RST 来自别处。"
  fix:
    - |
      检查这两台机器之间的 REJECT 规则和内容检测，并放行服务器的端口。重置之前的最后一段数据往往就是触发原因（tcp.stream eq {stream}）。
forgotten-node-returns:
  title: 已被要求忘记的节点仍然存在
  message: "{subject:node} 在第 {frame} 帧要求其他节点忘记 {node:node}；{seconds:duration}后它仍在发送消息"
  impact: 只要某个节点上 CLUSTER FORGET 的一分钟一过，它就会自行回到集群中
  explain: "CLUSTER FORGET 会把节点排除在外 60 秒。7.2 起，它会传达给其他节点；之前的版本必须在这一分钟内发给每个节点。仍在运行的节点会向其他节点发送 ping，只要有一个还没有忘掉它，这次移除就会失效。"
  fix:
    - |
      停止该节点，或者重置它（在它上面执行 CLUSTER RESET），然后在一分钟之内让其他每个节点忘记它。
full-resync-loop:
  title: 从节点一再全量同步主节点的数据
  message: "{replica:node} 从 {master:node} 开始了 {count:number} 次全量同步{why}；第 {first_frame} 至 {last_frame} 帧"
  impact: 每一次都要主节点 fork，占用磁盘和网络；期间从节点没有可用的数据
  explain: "第一次全量同步之后，从节点应当只请求自己错过的部分。第二次全量同步说明：复制连接断开过，而错过的部分已经不在复制积压缓冲区中；或者全量同步本身被中断（client-output-buffer-limit replica、repl-timeout）；或者主节点重启后丢失了复制状态。"
  fix:
    - |
      让主节点为从节点错过的内容和全量同步本身留出更多余地：
      >
  words:
    ", and drops each one: it can't load the file, because its version is older than the master or its disk is full": "，每次都被它丢弃：它无法加载该文件，因为版本比主节点旧或磁盘已满"
half-open-link:
  title: 两个节点之间的总线只有一个方向是通的
  message: "{host} 连不上 {node:node} 的总线端口，反方向却是通的：{count:number} 次尝试（{outcome}），首次在第 {first_frame} 帧"
  impact: "{host} 认为该节点已失效，而该节点看不出任何异常；如果多数派都这样认为，它就会被判为 FAIL"
  explain: "每个节点都与其他所有节点建立自己的连接，所以防火墙规则或宣告的地址可能只影响一个方向。连不上对方的节点会把对方标记为 PFAIL，而对方仍能正常地向它发送 ping。"
  fix:
    - |
      也要对 {host} 开放总线端口；在那里测试：nc -vz HOST PORT
handshake-stuck:
  title: 节点停留在握手阶段
  message: "{reporter:node} 说 {subject:node} 处于握手状态已有 {seconds:duration}：首次在第 {first_frame} 帧"
  impact: 该节点只有一半在集群中：有的节点认识它，有的不认识，故障转移时可能会漏掉它
  explain: "执行 MEET 之后，在收到带有真实 ID 的 PONG 之前，节点处于握手状态，这只需要一次往返。如果一直停留在握手状态，说明应答没有送达：防火墙阻断了一个方向，宣告的地址错误，或者两个节点的版本无法通信。"
  fix:
    - |
      看看双方能否到达对方的总线端口；然后让所有节点忘记它，再重新 MEET：
      >
hash-tag:
  title: 一个哈希标签占了被访问键的大部分
  message: "所有带键请求中有 {percent}% 针对 {node:node} 的槽 {slot} 中带哈希标签的键：{requests:number} 个请求"
  impact: 无论集群怎样扩容，带这个标签的键都留在同一个节点上；该节点的内存和处理器就是上限
  explain: "键中有花括号时，只有其中的部分决定它属于哪个槽。标签用于需要在一条命令或一个事务中一起使用的少量键，例如同一个用户的键。如果整个应用共用一个标签（{app}:…、{prod}:…），集群就等于只有一个节点。这里不保存键名，依据是对这个槽的请求几乎都带有标签。"
  fix:
    - |
      找出是哪个标签（rcdoctor pcap --include-user-data 会显示键名），并把它细分，例如加上用户编号：
      >
host-unreachable:
  title: 一台机器不再应答
  message: "{node:node} 所在的机器从 {at:time} 起不应答任何人：{hosts:number} 台主机向它的 {ports} 个端口发送了 {count:number} 个 SYN，首次在第 {first_frame} 帧"
  impact: 这台机器上的一切都无法到达，它自己也许还在运行而毫不知情
  explain: "客户端端口和总线端口都不应答，也不拒绝。在线的机器会在没有人监听的端口上拒绝连接。所以它已关机、停住，或者与网络断开（线缆、交换机、路由，或丢弃一切的防火墙）。"
  fix:
    - |
      检查机器 {host}：它是否在线，从 {client} 能否 ping 通？然后检查途中的路由、交换机和防火墙。
hot-node:
  title: 一个节点得到大部分请求
  message: "{node:node} 得到 {percent}% 的带键请求，而节点共有 {nodes:number} 个"
  impact: 它很忙，其他节点却空闲；整个集群只能和这个节点一样快
  explain: "请求按槽分布。如果一个节点得到的请求超过它应占份额的两倍，说明它的槽比其他节点多，或者热门的键正好在它的槽中。"
  fix:
    - |
      均匀分布槽，但要先查找热点键，因为它们会随槽一起迁移：
      >
hot-slot:
  title: 一个槽得到大部分请求
  message: "所有带键请求中有 {percent}% 针对 {node:node} 的槽 {slot}：{requests:number} 个请求"
  impact: 槽不能再拆分：这一个节点在工作，其他节点在等待，增加节点也没有用
  explain: "对同一个键的所有请求，或对哈希标签相同的所有键的请求，都落在同一个槽，也就落在同一个节点。原因是某个热点键（计数器、锁、人人都要读取的配置），或者过于通用的标签（{app}:…）。槽是根据流量中请求的键计算出来的。"
  fix:
    - |
      找出这些键；然后把它们分散到多个哈希标签，在客户端保留副本（客户端缓存），或者从从节点读取：
      >
http-client:
  title: 有程序用 HTTP 访问节点
  message: "{client} 用 HTTP 访问 {node:node}：{count:number} 个请求，首次在第 {first_frame} 帧"
  impact: 本身无害，服务器会立即断开；但可能是有人在扫描开放的服务器，或者浏览器被利用
  explain: "服务器如果把 POST 或 Host: 读作命令，就会认为这是通过网页发起的攻击（跨协议脚本攻击），并直接关闭连接。这种情况见于端口扫描器、用 HTTP 检查所有端口的监控，以及负载均衡器。"
  fix:
    - |
      看看 {client} 上运行的是什么。如果是健康检查，就让它用 TCP 连接或发送 PING；如果没有人认识它，就对它关闭端口。
idle-closed:
  title: 节点关闭空闲的连接
  message: "{server:node} 在连接空闲 {seconds:duration}后将其关闭：{count:number} 个连接，首次在第 {frame} 帧"
  impact: 空闲之后再使用连接的客户端会先遇到错误；使用连接池时会一再发生
  explain: "有几条连接在空闲了同样长的时间之后被服务器关闭：可能是 timeout 设置，也可能是防火墙或负载均衡器以服务器的名义结束了空闲连接。使用连接之前会先检查的客户端不受影响。"
  fix:
    - |
      设置 timeout 0（默认值）和 tcp-keepalive 300，或者让连接池比服务器更早丢弃连接：
      >
large-packets-lost:
  title: 小数据包能通过，满尺寸的会丢失
  message: "{host} 能连接到 {servers:number} 个服务器，之后每个满尺寸的数据包都丢失，例如发往 {server:node} 的：途中的 MTU 太小"
  impact: 短命令可用，而集群总线的 ping（2 kB 以上）、复制和大的值不行：节点互相以为对方已失败
  explain: "连接能建立，所以路由和防火墙没有问题。之后一个满尺寸的报文段反复重发，却没有确认：途中的隧道、VPN 或交换机只接受较小的数据包，而它的通知（ICMP “fragmentation needed”）回不来。手动查看：ping -s 1000 可用，而 ping -M do -s 1472 失败。"
  fix:
    - |
      从 {host} 找出能通过的最大数据包，并在所有机器上这样设置，或放行 ICMP 类型 3 代码 4：
      >
loading:
  title: 节点以 LOADING 应答
  message: "{node:node} 加载数据至少已有 {seconds:duration}：拒绝 {count:number} 次，首次在第 {first_frame} 帧"
  impact: 在它读完文件之前，发给这个节点的请求都会失败
  explain: "启动之后，节点要读取 RDB 或 AOF 文件，从节点则读取主节点发来的文件；在此期间，它对几乎所有请求都应答 LOADING。数 GB 的数据需要几十秒。一再重启的节点永远加载不完。"
  fix:
    - |
      查看加载进度：redis-cli -u redis://{node} INFO persistence（loading_eta_seconds）。期间让客户端使用其他节点：重启之前先做故障转移，可使槽继续服务。
lonely-suspicion:
  title: 一个节点怀疑别的节点，而没有其他节点怀疑它们
  message: "只有 {reporter:node} 怀疑 {subject:node}（PFAIL），其他节点都没有：首次在第 {first_frame} 帧"
  impact: 它自己到那个节点的链路断了；投票时可能缺它一票，客户端从它那里得到的应答也与别处不同
  explain: "PFAIL 是每个节点自己的判断。如果众多节点中只有一个这样认为，问题就在这两个节点之间：防火墙规则阻断了一个方向，只有这个节点记着错误的地址，或者它自己不时停顿。"
  fix:
    - |
      在 {reporter} 的机器上用 nc -vz 测试 {subject} 的总线端口；并把它的看法与其他节点的比较：
      >
majority-lost:
  title: 大多数主节点已消失，无法作出任何决定
  message: "{masters} 个主节点中有 {lost} 个已消失（{nodes}）：没有多数，就没有节点会被判定失效，也没有从节点接管"
  impact: 在足够多的主节点恢复之前，整个集群拒绝请求
  explain: "必须有过半数拥有槽的主节点一致认为某个节点已失效，并为接管的从节点投票。如果一半或更多的主节点同时消失（一台机器上有多个主节点、一个机架、网络中断），就什么也不会自动发生了。"
  fix:
    - |
      让失去的主节点恢复，问题就解决了。如果它们的机器已无法恢复，它们的从节点可以不经投票接管，但可能丢失写入：
      >
      然后不要把两个主节点放在同一台机器上。
  words:
    not heard at all: 完全没有听到
masterauth-missing:
  title: 从节点不带密码连接主节点
  message: "{replica:node} 不带密码向 {master:node} 请求数据：{attempts:number} 次尝试，首次在第 {first_frame} 帧"
  impact: 从节点什么也复制不到，无法接管；7.0 及以后版本会不停顿地重试，每秒数千个连接
  explain: "从节点通过客户端连接从主节点获取数据：PING、REPLCONF、PSYNC。主节点设置了 requirepass，就会以 NOAUTH 拒绝这些命令；masterauth 是从节点应当发送的密码，而这里没有发送。从节点会关闭连接并重新连接；7.0.15 重试时没有任何停顿（测得每秒 3500 个连接、60000 个数据包），更旧的版本每秒一次。这样的连接风暴会占用主节点的处理器时间和端口，并淹没流量中的其他内容。"
  fix:
    - |
      因为角色会变，所以给每个节点设置 masterauth，并写入配置文件；如果能扫描运行中的集群，rcdoctor fix 会这样做：
      >
masterauth-wrong:
  title: 从节点发送的密码被主节点拒绝
  message: "{replica:node} 用错误的密码登录 {master:node}：{attempts:number} 次尝试，首次在第 {first_frame} 帧"
  impact: 从节点什么也复制不到，无法接管；它每秒重试一次，并重置每个连接
  explain: "从节点的 masterauth 与主节点的 requirepass 不同。从节点把 AUTH 和 REPLCONF 一起发出，读到 -WRONGPASS（5.0 及以前为 -ERR invalid password）后就关闭连接，而这时还有应答没有收完，所以每次尝试都以 RST 结束。这些 RST 并不是连接被拒绝：之前的握手是成功的。"
  fix:
    - |
      把主节点的密码给从节点，因为角色会变，所以每个节点都要设置；如果能扫描运行中的集群，rcdoctor fix 会这样做：
      >
masterdown:
  title: 失去主节点的从节点拒绝读取
  message: "从节点 {node:node} 失去了主节点，拒绝读取（replica-serve-stale-data no）：{count:number} 次 MASTERDOWN，首次在第 {first_frame} 帧"
  impact: 在它重新跟随主节点之前，从这个从节点读取都会失败
  explain: "replica-serve-stale-data 为 no 时，只要从节点与主节点的连接断开，或者第一次全量同步还没有完成，它就不应答任何请求。拒绝是按设置行事，真正的故障是复制连接。"
  fix:
    - |
      查明连接为何断开（INFO replication 中的 master_link_status、从节点的日志）：
      >
map-asked-always:
  title: 客户端不停地查询槽映射
  message: "{client} 每秒查询槽映射 {per_second} 次：它的请求中有 {percent} % 是 CLUSTER SLOTS、SHARDS 或 NODES"
  impact: 应答很大，而且每次都要重新生成，节点处理真正请求的时间更少
  explain: "客户端只在启动时，以及 reshard 或故障转移之后需要槽映射。如果每条命令之前都获取它，或者每个请求都新建集群客户端，节点为槽映射花的时间就比为真正的工作还多。"
  fix:
    - |
      在 {client} 上，让应用始终使用同一个集群客户端，只在应答为 MOVED 时获取槽映射。
meet-unanswered:
  title: CLUSTER MEET 的地址上没有节点
  message: "{client} 要求 {node:node} 执行 CLUSTER MEET，而 {server:node} 的总线端口没有应答：{count:number} 次尝试（{outcome}），首次在第 {first_frame} 帧"
  impact: 新节点没有加入；CLUSTER MEET 照样应答 OK
  explain: "CLUSTER MEET 在还没有做任何事之前就应答 OK。随后节点每 100 毫秒尝试连接该地址的总线端口（客户端端口 + 10000），过了节点超时仍不成功，就悄悄放弃。可能是地址错误，总线端口不通，或者新节点没有以集群模式运行。"
  fix:
    - |
      看看新节点是否以 cluster-enabled yes 运行，并监听总线端口，然后再执行一次：
      >
memory-filled:
  title: 一个客户端写满了节点的内存
  message: "{client} 向 {node:node} 写入了 {bytes:bytes}，直到它的内存已满，占全部写入的 {percent} %：以 OOM 拒绝 {refusals:number} 次，首次在第 {frame} 帧"
  impact: 不论是谁写满的，现在谁也不能再向这个节点写入
  explain: "抓包期间该节点达到了 maxmemory，而写入的字节几乎都来自一台主机：批处理任务、导入，或者变大了的值（最大的请求有 {largest:bytes}）。"
  fix:
    - |
      停止 {client} 上的程序，删除它写入的数据（用 redis-cli --bigkeys 查找），或者给节点更多空间：
      >
misconf:
  title: 节点因无法保存而拒绝写入
  message: "{node:node} 无法把数据写到磁盘，拒绝写入：{count:number} 次 MISCONF，首次在第 {first_frame} 帧"
  impact: 对它的槽的写入全部失败，内存中的数据也没有保存到磁盘
  explain: "上一次 BGSAVE 失败了（磁盘已满、目录不存在或不可写、内存不够 fork），或者 AOF 无法写入。stop-writes-on-bgsave-error 为 yes（默认值）时，服务器就会拒绝写入，以便有人注意到。"
  fix:
    - |
      找出原因（磁盘已满、目录权限、vm.overcommit_memory），再保存一次；保存成功后即恢复写入：
      >
moved-empty-host:
  title: 节点重定向时不带主机，客户端没有跟随
  message: "{node:node} 把 {client} 重定向到端口 {port}，没有给出主机：{count:number} 次，首次在第 {first_frame} 帧"
  impact: 不认识这种形式的客户端无法使用其他节点的槽
  explain: "7.0 起，如果节点不知道另一个节点的首选端点（cluster-preferred-endpoint-type 为 unknown-endpoint，或为 hostname 而对方没有宣告名称），就把主机留空或写成 “?”：客户端应当使用当前连接的主机。所有节点共用一个地址时，这样做是对的；较旧的客户端则会尝试连接空的主机名。这个客户端没有连接过其他任何地方。"
  fix:
    - |
      在每个节点上宣告主机名，或者改回使用地址：
      >
moved-loop:
  title: 两个节点为同一个槽把客户端互相推给对方
  message: "{node:node} 和 {other:node} 就槽 {slot} 把 {client} 互相重定向：{why}；共 {count:number} 次，首次在第 {first_frame} 帧"
  impact: 没有客户端能使用这个槽中的键；客户端来回跳转，直到放弃
  explain: "两个节点都认为对方是槽的属主。只对其中一个执行了 CLUSTER SETSLOT NODE，或者手动修改过槽，就会出现这种情况。它不会自行恢复：节点在总线上只宣布自己拥有的槽，而这里谁也没有声称拥有这个槽。"
  fix:
    - |
      两个节点上可能都有该槽的键，只执行 SETSLOT NODE 会使一部分键无法访问。先统计键数，再让 rcdoctor 迁移：
      >
  words:
    "the first is migrating it, but the second is not importing it": "前者正在迁出该槽，后者却没有导入"
    "each considers the other its owner": "双方都认为对方是该槽的所有者"
moved-no-refresh:
  title: 客户端一再被重定向，却从不查询槽映射
  message: "{client} 收到 {count:number} 次 MOVED，却从未查询槽映射，首次在第 {first_frame} 帧"
  impact: 每个这样的请求都需要两次往返；如果客户端不懂 MOVED，请求就会失败
  explain: "集群客户端用 CLUSTER SLOTS、SHARDS 或 NODES 得知哪个节点拥有哪些槽；收到 MOVED 说明映射已过期，它会重新获取。在抓取流量期间，这个客户端在任何连接上都没有这样做过：它不支持集群，前面有隐藏了集群的代理，或者它的用户没有执行 CLUSTER 的权限。"
  fix:
    - |
      使用客户端库的集群类（RedisCluster、JedisCluster、NewClusterClient 等）或 redis-cli -c，并给它的用户查询的权限：ACL SETUSER NAME +cluster|slots +cluster|shards +cluster|nodes
moved-to-unreachable:
  title: 客户端被引到它无法到达的地址
  message: "{node:node} 把 {client} 引到 {target:node}，在那里连接失败（{outcome}）：MOVED 在第 {moved_frame} 帧，SYN 在第 {first_frame} 帧"
  impact: 这些客户端无法使用那个节点的槽
  explain: "MOVED 和 ASK 给出的是节点宣告的地址。在 NAT 之后、容器中或有多个网络时，客户端可能到达不了这个地址；也可能是该节点已宕机，还没有节点接管。宣告的内容由 cluster-announce-ip、cluster-announce-port 和 cluster-announce-hostname 决定。"
  fix:
    - |
      把这个地址与节点的实际位置比较，改正它宣告的内容；立即生效：
        redis-cli -u redis://{node} CLUSTER NODES
        CONFIG SET cluster-announce-ip ADDRESS    在宣告 {target} 的节点上执行
network-slow:
  title: 到某个节点的往返时间很长
  message: "还没有发出任何请求，从 {client} 到 {server:node} 往返一次就要 {ms} 毫秒：{connections:number} 个连接"
  impact: 不管节点多快，每个请求至少都要这么久
  explain: "节点的内核会立即应答 SYN，所以到 SYN-ACK 为止的时间就是网络延迟。在同一个数据中心内，它小于一毫秒。在节点本机抓取的流量看不出这个延迟，必须在客户端一侧抓取。"
  fix:
    - |
      让客户端与节点靠近（地域、可用区），使用管道（pipeline）发送请求，或者查明链路为何这么慢（traceroute、VPN、负载）。
no-candidate:
  title: 主节点失效，却没有从节点请求接管
  message: "{subject:node} 在第 {frame} 帧被判定故障，没有从节点请求接管它的 {slot_count:number} 个槽：{why}"
  impact: 在主节点恢复之前，这些槽一直下线；如果要求所有的槽都可用，则整个集群下线
  explain: "主节点失效后，它的从节点会在一秒之内请求投票。这里没有任何从节点这样做：主节点没有从节点，从节点已宕机或数据太旧（cluster-replica-validity-factor），从未完成第一次全量同步，或者设置了 cluster-replica-no-failover。"
  fix:
    - |
      仅当 {subject} 的数据文件是最新的才重启它：从节点会复制它加载的任何内容。否则先让某个从节点接管（写入可能丢失）：
      >
  words:
    "it has no live replica": "它没有存活的从节点"
    "its replicas have cluster-replica-no-failover yes": "它的从节点设置了 cluster-replica-no-failover yes"
    "its replicas have never synced": "它的从节点从未完成同步"
    "its replicas probably consider their data too old (cluster-replica-validity-factor)": "它的从节点很可能认为自己的数据过旧（cluster-replica-validity-factor）"
noauth:
  title: 客户端没有发送密码
  message: "{client} 不带密码向 {node:node} 发送命令{difference}：{connections:number} 个连接，首次在第 {first_frame} 帧"
  impact: 这些连接上的每条命令都以 NOAUTH 失败
  explain: "节点要求密码（设置了 requirepass，或者 ACL 中没有免密的 default 用户），而这些连接上从未发送过密码，第一次被拒绝之后也没有。多半是应用没有得到密码，或者某个实例还在使用旧配置。只有 PING 的不计算在内，因为健康检查把拒绝也当作存活的标志。"
  words:
    " after reconnecting, though it logged in before": "（重连之后；它之前登录过）"
    ", but this node requires one, unlike others in the cluster": "，而它要求密码，与集群的其他节点不同"
  fix:
    - |
      如果只有这个节点设置了密码，就在所有节点上设置（先设 masterauth，再设 requirepass）。然后把密码给 {client} 上的应用；在 URL 中写作 redis://:PASSWORD@HOST:PORT，redis-cli 用 REDISCLI_AUTH。
node-failed:
  title: 集群宣布某个节点失效
  message: "{subject:node} 在第 {frame} 帧被 {reporter:node} 宣布为 FAIL；{afterwards}"
  impact: 如果它是主节点，在从节点接管之前它的槽下线；如果它是从节点，它的主节点就少了这个副本
  explain: "多数主节点在节点超时内没有收到它的 pong，其中一个便向所有节点宣布了 FAIL。之前的时间线说明原因：SYN 被拒绝（进程已经不在），SYN 没有应答（机器或网络的问题），或者什么也没有（进程僵住了，内核仍在接受连接）。"
  fix:
    - |
      查看它在 {at} 前后的日志和机器状况（内存耗尽、长时间停顿、重启），如果进程已经不在就重新启动：
      >
  words:
    "it came back": 之后它回来了
    "it did not come back in this capture": 在这次抓包中它没有回来
noreplicas:
  title: 从节点太少，主节点拒绝写入
  message: "{node:node} 的正常从节点太少，拒绝写入{why}：{count:number} 次 NOREPLICAS，首次在第 {first_frame} 帧"
  impact: 对它的槽的写入全部失败
  explain: "min-replicas-to-write 要求有足够多的从节点，其延迟低于 min-replicas-max-lag（10 秒）。数量不足时，主节点就拒绝写入，以便在它宕机时减少丢失的数据。"
  fix:
    - |
      在 {replica} 上查看它的服务器为什么不在了，并重新启动。如果在此期间没有从节点也要写入：
      >
  words:
    ", since a replica has left it and not come back": "，因为一个从节点已离开且没有回来"
noscript:
  title: 客户端调用节点没有的脚本，又从不加载
  message: "{client} 调用 {node:node} 没有的脚本：{count:number} 次 NOSCRIPT，首次在第 {first_frame} 帧"
  impact: 这些调用每次都会失败
  explain: "EVALSHA 用哈希值指定脚本；脚本必须事先向这个节点发送过一次，重启、SCRIPT FLUSH 或从节点变成主节点之后，就不再存在。遇到这种情况，客户端应当改用 EVAL，或者重新加载脚本。这个客户端两者都没有做。"
  fix:
    - |
      让客户端在收到 NOSCRIPT 后发送 EVAL，大多数客户端库都这样做；或者在每个主节点上加载脚本；或者使用函数（7.0 起）。
old-master-address:
  title: 客户端连接的主节点已被 Sentinel 替换
  message: "{client} 仍在使用 {server:node}，而它{state}；Sentinel 已把 {master:node} 设为主节点：{count:number} 次失败，首次在第 {first_frame} 帧"
  impact: 这个客户端的写入失败，而其他客户端在使用新的主节点
  explain: "这个地址固定写在客户端的配置中，或者它只在启动时询问过一次 Sentinel。客户端每次连接时都必须向 Sentinel 询问主节点。"
  fix:
    - |
      让 {client} 上的客户端询问 Sentinel（使用其库中的 Sentinel 类），而不是固定的地址；在此之前把 {master} 告诉它。
  words:
    is down: 已下线
    is a replica now: 现在是从节点
out-of-memory:
  title: 节点因内存已满而拒绝写入
  message: "{node:node} 达到 maxmemory，拒绝写入：{count:number} 次 OOM，首次在第 {first_frame} 帧"
  impact: 需要内存的命令在这个节点上失败，它的所有槽都是如此
  explain: "used_memory 超过了 maxmemory，又没有可以淘汰的键：策略是 noeviction，或者 volatile 策略找不到设有过期时间的键。其他节点可能还有空间，但集群不会平衡内存。"
  fix:
    - |
      给它更多内存，允许它淘汰键，或者把槽迁到其他节点：
      >
output-buffer-limit:
  title: 节点关闭了不读取数据的客户端的连接
  message: "{server:node} 关闭了 {client}（{who}）的连接，因为它不读取：{count:number} 次，第 {frame} 帧"
  impact: 订阅者会丢失消息；从节点要重新开始全量同步，而且可能永远如此
  explain: "客户端还没有读取的应答留在它的输出缓冲区中。超过 client-output-buffer-limit（normal：无限制；replica：256 MB，或持续一分钟超过 64 MB；pubsub：32 MB，或持续一分钟超过 8 MB）时，服务器会立即关闭连接。在此之前，客户端的接收窗口已经变为零。"
  fix:
    - |
      让客户端读得更快；在合理的情况下放宽上限：
      >
  words:
    "replica": 从节点
    "client": 客户端
partial-resync-loop:
  title: 从节点一再失去复制连接
  message: "{replica:node} 接续 {master:node} 的复制流 {count:number} 次，又一再断开：{why}"
  words:
    the master disconnects: 主节点断开连接
    "it disconnects while the master is silent, so its repl-timeout is too short for the master's repl-ping-replica-period": 主节点没有数据可发时从节点就断开，因为它的 repl-timeout 短于主节点的 repl-ping-replica-period
    the connection breaks: 连接中断
  impact: 从节点每次都落后；如果是主节点因输出缓冲区上限而断开，它就永远追不上
  explain: "+CONTINUE 让从节点从中断的地方继续。如果之后复制连接又一再断开，说明有什么在切断它：主节点对从节点的输出缓冲区上限（单个值就可能超过它，见 redis 11667）、repl-timeout，或者网络。主节点没有数据可发时，每隔 repl-ping-replica-period 秒（10）向从节点发送一次 ping。如果从节点的 repl-timeout（60）更短，它就会把这段停顿当作连接已断。"
  fix:
    - |
      如果是从节点断开，就让它等待的时间长于主节点两次 ping 的间隔：
      >
      如果是主节点断开，就为从节点留出更多余地，并查找很大的值：
      >
password-in-clear:
  title: 密码以明文经过网络
  message: "{client} 以明文向 {node:node} 发送密码：{count:number} 次，首次在第 {first_frame} 帧"
  impact: 能在这里抓包的人现在都知道了密码；这份抓包中也有它
  explain: "AUTH、带 AUTH 的 HELLO、设置密码的 CONFIG SET、ACL SETUSER，以及带 AUTH 的 MIGRATE，都会原样发送密码。没有 TLS 时，途中的任何人都能读到。rcdoctor 从不保存或显示它，但抓包文件中有：请把文件当作机密处理。"
  fix:
    - |
      使用 TLS（tls-port、tls-replication yes、tls-cluster yes），或者隔离这个网络。删除抓包，或者在把抓包交给别人之后更换密码。
pfail:
  title: 有节点怀疑另一个节点
  message: "{reporters:number} 个节点怀疑 {subject:node}（PFAIL）：最先是 {reporter:node}，在第 {first_frame} 帧"
  impact: 如果多数主节点同时怀疑它，它就被宣布为 FAIL，由它的从节点接管
  explain: "节点在节点超时内没有收到另一个节点的 pong，就把它标记为 PFAIL，并通过 gossip 告诉其他节点。这只是各个节点自己的怀疑；有足够多的主节点都怀疑时，其中一个会宣布 FAIL。短暂的、随后撤销的怀疑，说明该节点停顿过片刻，或者网络丢包。"
  fix:
    - |
      看看被怀疑的节点当时在做什么：它的日志、redis-cli -u redis://{subject} LATENCY LATEST、它所在机器的负载。
plain-to-tls:
  title: 客户端不用 TLS 访问要求 TLS 的端口
  message: "{client} 以明文访问 {node:node}，而它要求 TLS：{connections:number} 个连接，首次在第 {first_frame} 帧"
  impact: 没有一条命令能送达
  explain: "客户端最先发送的是明文命令，而服务器等待的是 TLS ClientHello，于是以 TLS alert 说明并关闭连接。但客户端发送的内容（可能包括密码）仍然以明文经过了网络。"
  fix:
    - |
      在客户端启用 TLS（用 rediss:// 代替 redis://，redis-cli --tls --cacert FILE），或者让它连接不用 TLS 的端口。
protected-mode:
  title: 保护模式拒绝客户端
  message: "{node:node} 拒绝 {client}：保护模式，{connections:number} 个连接，首次在第 {first_frame} 帧"
  impact: 那台机器之外谁也无法使用这个节点，其他节点的从节点也不行
  explain: "既没有密码也没有 bind 指令的服务器，对来自其他机器的所有连接，不等请求就应答 -DENIED 并关闭。3.2 起就是这样。总线端口没有保护模式，所以集群看起来是正常的。"
  fix:
    - |
      在集群的每个节点上设置密码（requirepass 和 masterauth），或者把它绑定到只有可信机器能到达的网络地址。只有在这之后才能：CONFIG SET protected-mode no
protocol-error:
  title: 客户端发送的内容不是 RESP
  message: "{node:node} 无法理解 {client} 并断开（{reason}），因为{meaning}：{count:number} 次，首次在第 {first_frame} 帧"
  impact: 连接断开，其上所有正在进行的请求也随之丢失
  explain: "服务器收到的内容不是请求，于是关闭了连接。原因可能是客户端库的两个线程共用一条连接，代理有缺陷，端口扫描器，或者在 AUTH 之前发送了很大的请求（6.0.16 起限制为 10 个元素和 16 kB）。"
  fix:
    - |
      值很大时：分成几部分存储，或者调高上限（默认 512 MB）：
      >
      否则在 Wireshark 中查看这条连接（tcp.stream eq {stream}）。升级客户端库；让每个线程使用自己的连接。
  words:
    a value is larger than its proto-max-bulk-len: 有一个值超过了它的 proto-max-bulk-len
    a large request comes before the login: 登录之前就有很大的请求
    what it sends is not a request: 它发送的不是请求
readonly-writes:
  title: 客户端向从节点写入
  message: "{client} 向从节点 {node:node} 写入（{commands}）：以 READONLY 拒绝 {count:number} 次，首次在第 {first_frame} 帧{why}"
  impact: 这些写入失败
  explain: "该节点是从节点，并且这条连接发送过 READONLY，或者服务器不是集群节点（否则集群的从节点会应答 MOVED）。多半是这个节点在故障转移之前是主节点，而客户端仍在使用它的地址或 DNS 名称。"
  fix:
    - |
      如果 {node} 本应是主节点，看看它的配置文件中是否有旧的 replicaof 行。否则，以下命令输出的第二行是客户端应当写入的主节点：
      >
      不要让客户端长期使用这个固定地址。有 Sentinel 监视这些服务器时，让客户端向 Sentinel 询问主节点（使用其库中的 Sentinel 类）；在集群中，使用集群客户端。
  words:
    "; they worked before, so it was demoted, and the client keeps its old connection or slot map": "；此前这些写入是成功的，所以它被降级了，而客户端还在使用旧的连接或槽映射"
replica-buffer-full:
  title: 全量同步期间写入太多，从节点始终得不到完整的数据
  message: "{master:node} 每次都在向 {replica:node} 的全量同步完成之前中断它（{count:number} 次）：期间写入了 {written:bytes}，超过 client-output-buffer-limit 对从节点的限制"
  impact: 全量同步一再重新开始，永远不会结束：该分片没有从节点，主节点白白工作
  explain: "全量同步期间的写入在主节点为从节点准备的输出缓冲区中等待。超过 client-output-buffer-limit replica（默认 256 MB，或持续一分钟 64 MB）时，主节点关闭连接；从节点再次请求，下一次同步以同样的方式结束。"
  fix:
    - |
      在主节点上给从节点更大的空间，应是一次全量同步期间写入量的数倍；这样下一次就会成功：
      >
replica-lag:
  title: 从节点落后于主节点
  message: "{replica:node} 最后一次报告时落后 {master:node} {bytes:bytes}"
  impact: 如果主节点现在失效，这么多数据就会丢失；从该从节点读到的是旧数据
  explain: "这里的延迟是精确值：复制流开始时的偏移量，加上主节点此后发送的字节数，减去从节点最后一次 REPLCONF ACK 中的偏移量。从节点大约每秒确认一次，所以落后一秒的写入量是正常的。"
  fix:
    - |
      看看是什么拖慢了它：它的处理器、磁盘（AOF）、网络：redis-cli -u redis://{replica} INFO replication
replica-no-permission:
  title: 从节点的用户没有复制的权限
  message: "{replica:node} 能登录 {master:node}，却无权复制：{attempts:number} 次尝试，首次在第 {first_frame} 帧"
  impact: 从节点什么也复制不到，无法接管；它会一直重试下去
  explain: "从节点用 masteruser 和 masterauth 登录，但它的 ACL 用户缺少从节点所需的某个命令的权限：PING、REPLCONF 或 PSYNC。主节点以 -NOPERM 应答。PING 或 REPLCONF 得到 NOPERM 时，从节点会继续；PSYNC 得到 NOPERM 就无法继续。"
  fix:
    - |
      在每个主节点上给该用户复制所需的权限；NAME 是从节点的 masteruser：
      >
replica-of-wrong-master:
  title: 从节点跟随的主节点与集群所说的不同
  message: "{replica:node} 从 {master:node} 复制，而它的集群说它的主节点是 {rightful:node}：第 {frame} 帧"
  impact: 故障转移之后它会提供另一个分片的数据
  explain: "从节点在总线上说明自己是谁的从节点，而数据通过单独的连接传输。两者必须是同一个节点。集群模式下不接受 REPLICAOF，所以不一致的原因在于地址：主节点宣告的地址通向了另一个节点（地址被重复使用，或者端口转发到了错误的地方）。"
  fix:
    - |
      把 {rightful} 的实际位置与它宣告的比较，并改正它的 cluster-announce-ip 和 cluster-announce-port：
      >
replica-refused:
  title: 主节点无法为从节点提供数据
  message: "{master:node} 拒绝向 {replica:node} 提供数据（{refusal}）：{count:number} 次，首次在第 {frame} 帧"
  impact: 从节点等待并重试；期间它的副本越来越旧
  explain: "NOMASTERLINK：被请求的节点自己也是从节点，并且与主节点的连接已断开，所以没有数据可以转发。LOADING：它正在读取自己的文件。只要原因消失，两者都会自行恢复；如果级联的从节点都在等待一个已宕机的主节点，则不会恢复。"
  fix:
    - |
      查看拒绝的节点：redis-cli -u redis://{master} INFO replication，并先检查它自己的主节点。
replica-silent:
  title: 从节点不再确认
  message: "{replica:node} 在 {seconds:duration}内向 {master:node} 确认 {acks:number} 次，流 {stream}"
  impact: 超过 repl-timeout 后主节点会断开它；它已落后，可能没有资格接管
  explain: "从节点每秒报告一次自己的进度。如果它僵住了，得不到处理器时间，或者正在长时间加载文件，报告就会变少或完全停止，而它的内核仍在接收复制流。"
  fix:
    - |
      查看从节点的机器：进程是否停住、被换出、太忙？redis-cli -u redis://{replica} INFO
replica-without-readonly:
  title: 客户端没有发送 READONLY 就从从节点读取
  message: "{client} 没有发送 READONLY 就从从节点 {node:node} 读取：{count:number} 次 MOVED，首次在第 {first_frame} 帧"
  impact: 从节点不应答，而是把客户端引到主节点：既要两次往返，也没有减轻主节点的负载
  explain: "在连接发送 READONLY 之前，从节点对一切请求都应答 MOVED；之后，它才处理对主节点的槽的读取。想让客户端从从节点读取，就要明确设置（ReadOnly、read_from_replicas、ReadFrom.REPLICA）。"
  fix:
    - |
      在 {client} 上的客户端中启用从从节点读取，或者让它只使用主节点。
retransmissions:
  title: 与某个节点往来的报文段有丢失
  message: "{server:node} 的数据包有 {percent}% 被重传：{packets:number} 个数据包中重传 {count:number} 次"
  impact: 每次重传要多花 200 毫秒或更久；在总线上看起来就像节点失效又恢复
  explain: "在同一条连接上，隔了一段时间又出现了相同的字节（镜像端口重复的数据包不计算在内）。第一次发送的数据在抓包位置之后丢失了，或者确认来得太晚。对局域网来说，百分之一已经很高了。"
  fix:
    - |
      检查沿途的错误和丢包：两台机器上的 ip -s link、交换机的计数器、云主机的限额。
same-node-id:
  title: 两个服务器使用同一个节点 ID
  message: "{node:node} 和 {other:node} 使用同一个节点 ID {id}：其中一个是另一个的副本"
  impact: 其他节点把它们当作一个地址不断变化的节点；客户端时而被送到这个、时而被送到那个，两边都会有写入
  explain: "节点的 ID 保存在 nodes.conf 中。复制数据目录或整台机器（克隆、快照、在原机旁恢复的备份）的人，也复制了这个 ID。于是两者在集群总线上以同一个成员的身份发言。"
  fix:
    - |
      停止后启动的那个副本（INFO server 中的 uptime_in_seconds）。如果需要它，就在再次启动之前删除它的 nodes.conf 和数据，并把它作为新节点加入：
      >
same-sentinel-id:
  title: 多个 Sentinel 使用同一个 ID
  message: "{count:number} 个 Sentinel 使用同一个 ID（{sentinels}）：它们把彼此当作同一个，所以永远无法就 {master:node} 的故障转移达成一致"
  impact: 主节点发生故障时，没有从节点接替
  explain: "Sentinel 在首次启动时把自己的 ID（sentinel myid）写入配置文件。复制这个文件，或者复制运行过 Sentinel 的镜像或机器，也就复制了这个 ID。Sentinel 会丢弃具有相同 ID 的另一个地址，并忽略带有自己 ID 的消息。所以每个 Sentinel 都看不到其他 Sentinel，既达不到 quorum，也达不到多数。"
  fix:
    - |
      除其中一个之外，在其余每个 Sentinel 上：停止它，从配置文件中删除 “sentinel myid” 一行，再启动；它会编一个新的 ID。
      然后在每个 Sentinel 上查看它们是否认识彼此：
      >
sentinel-no-failover:
  title: Sentinel 无法替换已消失的主节点
  message: "主节点 {master:node} 已消失，而 Sentinel 没有替换它：{reason}；有 {sentinels:number} 个 Sentinel 发言，其中有 {sentinel:node}"
  impact: "客户端仍被送往 {master}；在它或其他 Sentinel 恢复之前，什么也写不进去"
  explain: "要进行故障转移，Sentinel 需要全部 Sentinel 中过半数的投票，已宕机的也计算在内，与 quorum 无关。只有两个 Sentinel 而其中一个与主节点同机时，失去那台机器就失去了两者。每次尝试都会提高它的纪元（{epoch}），而主节点的纪元停在原处（{config_epoch}）。"
  fix:
    - |
      重新启动 {master} 以及所有已宕机的 Sentinel。如果做不到，就手动把一个从节点变为主节点，并告诉 Sentinel：
      >
      故障转移需要多数 Sentinel，以及 SENTINEL REPLICAS 中的一个从节点；通告主机名的从节点只有在 resolve-hostnames yes 时才会列出。
  words:
    "the election got no majority, or no replica may be promoted (replica-priority 0, stale data)": "选举没有获得多数票，或者没有可以提升的从节点（replica-priority 0、数据过旧）"
    "most Sentinels are gone, too, so there is no majority": 大多数 Sentinel 也已消失，所以没有多数
    "too few agree that it is down, so the quorum is not reached": 认为它已下线的 Sentinel 太少，达不到 quorum
server-gone:
  title: 节点的进程曾经消失
  message: "{node:node} 消失了 {times:number} 次，从 {at:time} 起，最长 {seconds} 秒：{afterwards}{suspect}"
  impact: "{connections:number} 个连接中断，{requests:number} 个请求没有应答，{attempts:number} 次连接尝试被拒绝"
  explain: "节点的所有连接同时结束，机器对新的连接以 RST 应答：进程已经不在，机器还在线。原因可能是崩溃，被杀死（内存耗尽时由内核，或者由进程管理程序），或者有意停止。随之而来的怀疑、故障转移、被拒绝的客户端和加载会显示在下面。"
  fix:
    - |
      看看它为什么结束：它的日志的最后几行、其服务单元的 journalctl -u，以及 dmesg 中的 "Out of memory: Killed process"。
  words:
    "it came back without its cluster bus, so probably without cluster-enabled yes": "它恢复后没有集群总线，很可能没有设置 cluster-enabled yes"
    "it came back": 之后它回来了
    "it did not come back in this capture": 在这次抓包中它没有回来
server-not-reading:
  title: 节点不读取客户端发送的内容
  message: "{server:node} 不再从 {connections:number} 个连接接收：{count:number} 次零窗口，流 {stream}"
  impact: 客户端连请求都发不出去，全部都在等待
  explain: "节点的接收窗口为零，说明它的接收缓冲区已满，因为服务器没有读取：它正忙于耗时的操作，已经暂停，或者机器没有给它处理器时间。如果客户端发送的速度超过了一个线程的处理能力，也会出现这种情况。"
  fix:
    - |
      看看节点在做什么：redis-cli -u redis://{server} SLOWLOG GET 10，以及在它的机器上执行 top。
server-stall:
  title: 节点停顿：客户端一起等待，又一起得到应答
  message: "{node:node} 从 {at:time} 起停顿了 {ms} 毫秒：{connections:number} 个连接在等待，{outcome}"
  impact: 请求被挂起；如果超过 cluster-node-timeout，其他节点就认为它已失效
  explain: "多条连接在等待不同的请求，又几乎同时得到应答：不是它们的命令慢，而是节点停顿了。原因：某个客户端的慢命令（如果流量中有，会显示为原因）、CLIENT PAUSE、在透明大页下执行 fork、使用交换区、appendfsync always 时磁盘已满，或者虚拟机被暂停。"
  fix:
    - |
      看看节点当时在做什么：
      >
  words:
    "all were answered together": 又一起得到应答
    "not all were answered": 并非都得到了应答
slot-claimed-twice:
  title: 两个主节点声称拥有相同的槽
  message: "{node:node}（纪元 {epoch}）和 {other:node}（纪元 {other_epoch}）都声称拥有 {slot_count:number} 个槽：{slots:slots}，第 {frame} 帧"
  impact: 两者都接受对这些槽的写入；一旦相遇，其中一方的写入就会丢失
  explain: "每条消息都带有发送方的槽。在迁移或故障转移结束的瞬间，两个节点可能同时声称拥有一个槽；随后以较高的配置纪元为准，另一方会收到 UPDATE。如果一直这样，说明两者收不到对方的消息（网络分区，或两个集群被合并），或者纪元相同。"
  fix:
    - |
      停止对这些槽的写入。看看键在谁那里，让另一方放弃这些槽；rcdoctor fix 会依据证据这样做：
      >
slot-not-served:
  title: 槽没有属主
  message: "{node:node} 不知道客户端所请求的槽归谁所有：拒绝了 {clients:number} 个客户端共 {count:number} 次，首次在第 {first_frame} 帧"
  impact: 这些槽中的键无法使用
  explain: "集群的其余部分工作正常（cluster-require-full-coverage 为 no，或者只有这个节点缺少该槽），但这个键的槽不属于任何节点：它被 DELSLOTS 删除了，从未分配过，或者它的属主已被忘掉。"
  fix:
    - |
      看看缺了哪些槽，并把它们还给持有其键的节点；rcdoctor fix 会依据证据这样做：
      >
slots-uncovered:
  title: 有槽不属于任何主节点
  message: "{slot_count:number} 个槽不属于任何存活的主节点：{slots:slots}（流量中有 {masters:number} 个主节点，第 {frame} 帧）"
  impact: 其中的键无法使用；如果要求所有的槽都可用，则整个集群拒绝请求
  explain: "把所有主节点在消息中声称的槽合在一起，仍有缺失：它们被删除了，从未分配过，或者它们的主节点已失效而没有节点接管。"
  fix:
    - |
      让主节点恢复，或者把这些槽分配给某个节点（rcdoctor fix 会依据证据这样做）：
      >
slots-of-lost-id:
  title: 节点丢失了它的 ID 和它的槽
  message: "{node:node} 丢失了 nodes.conf，在 {at:time} 以新的节点 ID 空着回来：它的槽 {slots} 属于旧的 ID，没有节点提供它们"
  impact: 对这些槽的请求失败；在 cluster-require-full-coverage（默认开启）下，其他请求也全部失败
  explain: "节点的 ID 保存在 nodes.conf 中。启动时没有这个文件（被删除、换了目录、卷没有挂载），它就编一个新 ID，谁也不认识。其他节点等待旧的 ID，而这个主节点没有可以接替的从节点。"
  fix:
    - |
      如果旧的目录或卷还在，就停止该节点，把 nodes.conf 和数据文件放回去，再启动。这样一切都会恢复。
      否则按以下顺序把槽交给新节点。它的数据必须来自备份。在新节点拥有这些槽之前，不要忘记旧的 ID：
      >
      在 Redis 7.0 之前，使用 ADDSLOTS 并逐个列出槽。然后给每个主节点配一个从节点。
slow-command:
  title: 命令耗时过长
  message: "{client} 的 {command} 让 {node:node} 花了 {ms} 毫秒：{count:number} 次，应答在第 {reply_frame} 帧"
  impact: 节点一次只做一件事：期间它的其他所有客户端都在等待
  explain: "这里指的是从请求的最后一个字节到应答的第一个字节之间的时间，不包括阻塞命令。访问大量键或元素的命令（KEYS、SMEMBERS、取全部内容的 LRANGE、SORT、耗时的脚本、对巨大的键执行 DEL）会使整个节点停顿。"
  fix:
    - |
      看看是哪条命令：redis-cli -u redis://{node} SLOWLOG GET 10。用 SCAN 代替 KEYS，用 UNLINK 代替 DEL，用区间命令代替读取整个集合。
slow-reader:
  title: 客户端不读取它的应答
  message: "{client} 不读取 {server:node} 发送的内容：{count:number} 次零窗口，流 {stream}"
  impact: 节点把应答留在内存中，达到 client-output-buffer-limit 时关闭连接
  explain: "接收窗口为零表示：无法再接收。这一侧的程序没有读取自己的套接字：它正忙于处理已收到的内容，已经暂停，或者跟不上订阅或 MONITOR 的速度。对从节点来说，这说明它的磁盘或处理器跟不上。"
  fix:
    - |
      看看积压了多少：redis-cli -u redis://{server} CLIENT LIST（omem）。让客户端在单独的线程中读取，或者一次少取一些。
split-brain:
  title: 两个主节点互相认为对方已失效
  message: "{node:node} 和 {other:node} 都还在运行，却互相认为对方已失效：首次在第 {first_frame} 帧"
  impact: 网络已分裂；多数派一侧会开始故障转移，另一侧的写入会丢失
  explain: "两个节点都在总线上与其他节点通信，又都说对方没有应答。可能是网络只让某些节点之间相通，也可能是网络一分为二，而抓到的流量包含了两侧。网络断开并经过 cluster-node-timeout 之后，少数派一侧会停止接受写入。"
  fix:
    - |
      查找 {node} 与 {other} 的机器之间断在哪里：用 nc -vz 测试总线端口，两个方向都要测；检查防火墙、路由、交换机。
sync-waits:
  title: 从节点等了很久，数据副本才开始传输
  message: "{replica:node} 等了 {seconds:duration}，{master:node} 才开始发送数据，第 {frame} 帧"
  impact: 在此期间从节点没有数据；如果超过 repl-timeout 没有任何动静，它会放弃并重新请求
  explain: "收到 PSYNC 后，主节点执行 fork，等子进程写出文件时再发送；在此之前只发送空行。等待时间长，有以下原因之一：repl-diskless-sync-delay（默认 5 秒，等待其他从节点加入），要先等另一个子进程结束，发送之前要把文件写入慢速磁盘，或者主节点很大，fork 耗时较长。"
  fix:
    - |
      看看主节点在此期间做什么，以及它的 fork 需要多长时间：
      >
tls-to-plain:
  title: 客户端用 TLS 访问不使用 TLS 的端口
  message: "{client} 用 TLS 连接 {node:node}，没有得到应答：{connections:number} 个连接，首次在第 {first_frame} 帧"
  impact: 客户端一直等到自己超时；服务器则在等待一个永远不会到来的行尾
  explain: "连接最先发送的字节是 TLS ClientHello。不使用 TLS 的服务器把它当作手工输入的命令，并等待它结束，所以既不应答也不关闭连接。使用 TLS 的端口会立即以 ServerHello 应答。"
  fix:
    - |
      让客户端连接 TLS 端口（tls-port），或者在客户端关闭 TLS（用 redis:// 代替 rediss://）。
too-many-clients:
  title: 客户端太多，节点拒绝新的连接
  message: "{node:node} 拒绝了 {connections:number} 个连接：已达到 maxclients，首次在第 {first_frame} 帧"
  impact: 新的客户端、从节点和运维人员都连不上；已经连接的客户端察觉不到
  explain: "服务器接受连接，应答 “ERR max number of clients reached”，然后关闭。maxclients 统计客户端和从节点；6.2.2 起，集群总线的连接也一起计算。多半是客户端泄漏连接，或者每个线程都有一个连接池。"
  fix:
    - |
      看看是谁占着连接，如果合理就放宽上限；打开文件数的限制也必须允许：
      >
transfer-cut:
  title: 向从节点的全量同步被中断
  message: "从 {master:node} 到 {replica:node} 的全量同步没有完成就结束了{why}：{count:number} 次，第 {frame} 帧"
  impact: 从节点要重新开始；在一次全量同步完成之前，它没有可用的数据
  explain: "连接在 RDB 文件传输途中断开。从节点的输出缓冲区在此期间溢出（client-output-buffer-limit replica），或者子进程异常结束时，主节点会关闭连接；超过 repl-timeout 没有收到数据时，从节点会关闭连接；也可能是其中一方被杀死。"
  fix:
    - |
      查看双方当时的日志；给更多余地和更多时间：
        redis-cli -u redis://{master} CONFIG SET client-output-buffer-limit "replica 512mb 128mb 120"
        CONFIG SET repl-timeout 120    在两者上执行
  words:
    ", before any data: the master can't write the RDB file or can't fork": "，且尚未发送任何数据：主节点无法写入 RDB 文件或无法 fork"
    ", closed by the master": "，由主节点断开"
    ", since the replica waits no longer than its repl-timeout for the first data": "，因为从节点等待第一批数据的时间不超过它的 repl-timeout"
tryagain:
  title: 槽迁移期间多键命令失败
  message: "{node:node} 的一个槽处于半迁移状态已有 {seconds:duration}，因此使用多个键的 {commands} 以 TRYAGAIN 失败：{count:number} 次，首次在第 {first_frame} 帧"
  impact: 在槽迁移完成之前，这些命令会一直失败
  explain: "一条命令所用的键，一部分在正在迁移的槽的旧属主那里，一部分在新属主那里。在正常进行的 reshard 中，每个槽只会持续片刻；时间更长，说明迁移已经停住，或者正在迁移一个巨大的键。"
  fix:
    - |
      看看迁移是否仍在进行（redis-cli --cluster check {node}），并把它做完：
      >
two-masters:
  title: 主节点和它原来的从节点都接受写入
  message: "{node:node} 在 {at:time} 成为主节点，而它原来的主节点 {other:node} 仍接受写入：两者的数据越来越不一致（{reason}）"
  impact: 两边都有对方没有的写入；其中一个重新成为另一个的从节点时，它自己的写入就会丢失
  explain: "从节点被提升时，旧的主节点还在运行，它的客户端也能到达它。没有什么会通知这些客户端：它们的连接仍然可用。"
  fix:
    - |
      决定哪一个是主节点。把它的地址告诉所有客户端，保存只在另一个上有的数据，并把那一个变为从节点：
      >
  words:
    REPLICAOF NO ONE was sent to it: 有人向它发送了 REPLICAOF NO ONE
    Sentinel made it the master: Sentinel 把它设为主节点
unknown-command:
  title: 客户端发送节点不认识的命令
  message: "{node:node} 不认识 {client} 请求的命令（{commands}）{why}：拒绝 {count:number} 次，首次在第 {first_frame} 帧"
  impact: 这些命令在这里每次都会失败
  explain: "这条命令比服务器更新，属于没有加载的模块，在配置文件中被改了名，或者发来的根本不是客户端的 RESP。不是已知命令的词不会显示，因为它们可能包含任何内容。"
  fix:
    - |
      查看第 {first_frame} 帧中的请求。如果它是真实的命令，就把 {node} 的版本（INFO server）和模块与其他节点比较。对 Sentinel 只能询问主节点在哪里，请使用客户端库的 Sentinel 类。
  words:
    ", since rename-command or the provider has disabled it": "，因为 rename-command 或服务商禁用了它"
    ", since a load balancer sends it the PROXY protocol header (send-proxy)": "，因为负载均衡器向它发送了 PROXY 协议头（send-proxy）"
    ", since it is a Sentinel and has no data": "，因为它是 Sentinel，没有数据"
wrong-node:
  title: 客户端一再向某个节点请求别的节点的槽
  message: "{client} 发给 {node:node} 的请求有 {percent}% 属于其他节点：{count:number} 次 MOVED，首次在第 {first_frame} 帧{why}"
  impact: 每个这样的请求都需要两次往返，或者失败
  explain: "启动、故障转移或 reshard 之后的第一个 MOVED 是正常的：客户端会重新获取槽映射，然后请求正确的节点。这里的重定向却一直不停：客户端跟随重定向而不记住结果，盲目地把请求分给各个节点（集群前面有负载均衡器），或者计算槽的方法不同。"
  fix:
    - |
      检查客户端库是否保留槽映射，是否只对键名中花括号内的部分求哈希，以及它与节点之间是否有负载均衡器。
  words:
    "; it fetches the slot map each time, so it computes slots wrongly (hash tags) or discards the map": "；它每次都重新获取槽映射，所以是槽计算有误（哈希标签）或丢弃了映射"
wrong-password:
  title: 客户端一再使用错误的密码
  message: "{client} 用错误的密码{difference}登录 {node:node}：{connections:number} 个连接，首次在第 {first_frame} 帧"
  impact: 它的命令以 NOAUTH 失败；如果没有人认识这个客户端，可能是有人在猜密码
  explain: "在多条连接上，AUTH 或带 AUTH 的 HELLO 得到的应答是 -WRONGPASS（5.0 及以前为 -ERR invalid password）。多半是修改了密码而没有通知这个客户端；在短时间内尝试许多密码的客户端则可能是攻击者，那时节点的 ACL LOG 中也会有它。"
  fix:
    - |
      每个节点都有自己的用户和密码。如果其他节点接受它，就比较两边的 ACL LIST，并在这里把该用户设置得与那里相同。否则把正确的密码给 {client} 上的客户端。如果没有人认识它，就对它关闭端口，并查看：
      >
  words:
    ", or just without the user name that other clients send": "，或者只是没有像其他客户端那样发送用户名"
    " or user, though other nodes of the cluster accept both": "或用户（集群的其他节点接受两者）"
wrongtype:
  title: 客户端把键当作别的类型使用
  message: "{client} 的 {command} 在 {node:node} 上遇到其他类型的键：{count:number} 次 WRONGTYPE，首次在第 {first_frame} 帧"
  impact: 这些命令每次都会失败
  explain: "键可以是字符串、列表、哈希、集合、有序集合或流，而每条命令只适用于其中一种。应用的两个部分用同一个名称存放不同的内容，或者同时运行着两个版本，就会出现这种情况。"
  fix:
    - |
      找出这个键（rcdoctor 不保留键名；Wireshark 在第 {first_frame} 帧显示它），给其中一种用途换一个名字。
tls-refused:
  title: TLS 握手失败
  message: "{client} 到 {node:node} 的 TLS 失败，{who}（{alert}）：{connections:number} 个连接，首次在第 {first_frame} 帧"
  impact: "任何命令都无法送达；如果发生在节点之间，复制和集群总线也会中断"
  explain: "不接受证书、版本或加密套件的一方会用告警结束握手。在 TLS 1.2 及以前，告警会说明原因。TLS 1.3 通常会加密告警，此时只能知道发送方，原因在它的日志里。"
  fix:
    - |
      比较双方的 tls-protocols 和加密套件，并对照另一方的 CA 文件检查证书的有效期和签发者。tls-auth-clients yes（默认值）时客户端也需要证书。在 {client} 上执行：
      >
  words:
    "the client rejects the server": "客户端拒绝了服务器"
    "the server rejects the client": "服务器拒绝了客户端"
closed-without-reply:
  title: 连接被关闭而没有得到应答
  message: "{node:node} 没有应答就关闭了 {client} 的 {connections:number} 个连接：{why}"
  impact: "这些请求会失败，客户端只看到连接被关闭"
  explain: "客户端超过某项缓冲区限制时，服务器不会返回错误，只会记录原因并关闭连接。重试同一请求的客户端会再次被断开。"
  fix:
    - |
      服务器日志会指出是哪项限制。请提高该限制，或减少一次发送和读取的数据量：
      >
  words:
    "it closes idle connections (timeout), and the client uses them afterwards": "它会关闭空闲连接（timeout），而客户端之后还在使用这些连接"
    "the requests are larger than client-query-buffer-limit": "请求大于 client-query-buffer-limit"
    "they are reset, by a firewall or proxy on the path or by a client memory limit": "连接被路径上的防火墙、代理或客户端内存限制重置"
    "the replies probably exceed client-output-buffer-limit or maxmemory-clients": "应答很可能超过了 client-output-buffer-limit 或 maxmemory-clients"
    "they were idle and are reset at their next request: a firewall, NAT or load balancer has forgotten them": "它们空闲之后在下一个请求时被重置：防火墙、NAT 或负载均衡器已经忘记了它们"
unexplained:
  title: 其他发现无法解释的错误
  message: "直到抓包结束，{node:node} 都以 {name} 应答 {command}：{count:number} 次，首次在第 {first_frame} 帧"
  impact: "这些请求会失败"
  explain: "有些错误在故障转移或重新分片期间短暂出现是正常的，因此对应的规则会等待几秒才报告。抓包结束时仍在失败、且没有其他发现涵盖的请求会列在这里。"
  fix:
    - |
      延长抓包时间，或直接检查该节点：
      >
migration-fails:
  title: MIGRATE 失败，槽迁移卡住
  message: "{node:node} 无法迁移键：{why}（{code}）；尝试了 {count:number} 次，首次在第 {first_frame} 帧"
  impact: "该槽停留在迁移一半的状态：客户端收到 ASK，多键命令以 TRYAGAIN 失败"
  explain: "重新分片用 MIGRATE 迁移键，它向目标节点发送 RESTORE-ASKING。工具遇到第一个错误就会停止，使该槽在两个节点上都保持打开。目标节点的应答说明了原因。"
  fix:
    - |
      先排除障碍，再完成迁移。下面的命令会比较两个节点都有的键，并显示计划：
      >
  words:
    "the target already has the key": "目标节点已有该键"
    "the target has reached maxmemory": "目标节点已达到 maxmemory"
    "the target requires a password": "目标节点要求密码"
    "the target is unreachable, or a key is too large for the timeout": "目标节点不可达，或某个键太大而超时"
    "the target refuses the keys": "目标节点拒绝接收这些键"
wait-times-out:
  title: WAIT 一直等到超时
  message: "{client} 的 WAIT 在 {node:node} 上耗时 {ms} 毫秒：它要求的从节点多于已同步的从节点，共 {count:number} 次"
  impact: "每次这样的写入都要等这么久，而且没有应用以为的那么安全"
  explain: "一旦足够多的从节点确认了写入，WAIT 就会返回，通常只需一次往返。如果从节点不够，它会在超时后返回实际的数量。这不算错误，所以应用常常察觉不到。"
  fix:
    - |
      把 WAIT 中的数量与在线的从节点比较，然后调低该数量或增加从节点：
      >
client-misuse:
  title: 客户端误用连接
  message: "{client} {what}：{count:number} 次，首次在第 {first_frame} 帧"
  impact: "{effect}"
  explain: "服务器照常执行请求，所以它的计数器和慢日志都看不出问题。错误只体现在一个连接上请求的顺序和时间中。"
  fix:
    - |
      修改 {client} 上的应用。{remedy}
  words:
    "shares one connection between blocking and other commands": "让阻塞命令和其他命令共用一个连接"
    "the other commands wait until the blocking one returns": "其他命令要等到阻塞命令返回"
    "Give blocking commands a connection of their own.": "让阻塞命令使用单独的连接。"
    "keeps hanging up on blocking commands: its socket timeout is shorter than theirs": "不断在阻塞命令返回前断开：它的套接字超时比命令的超时短"
    "it reconnects all the time, and an element that is popped meanwhile is lost": "它不断重连，其间弹出的元素会丢失"
    "Make the socket timeout longer than that of the command.": "让套接字超时长于命令的超时。"
    "has left a connection inside MULTI": "让一个连接停留在 MULTI 中"
    "its commands get QUEUED and do not run": "它的命令得到 QUEUED，却不会执行"
    "Send EXEC or DISCARD on every path before the connection returns to its pool.": "在连接归还连接池之前，确保每条路径都发送 EXEC 或 DISCARD。"
    "writes requests in pieces without TCP_NODELAY": "没有设置 TCP_NODELAY，又分段写入请求"
    "each request waits 40 ms for a delayed ACK": "每个请求都要为延迟 ACK 等待 40 ms"
    "Set TCP_NODELAY, or write each request at once.": "设置 TCP_NODELAY，或一次写完每个请求。"
    "sets expiry times in the past: its clock, time zone or unit is wrong": "设置的过期时间已经过去：它的时钟、时区或单位有误"
    "these keys are deleted at once": "这些键会立即被删除"
    "Check its clock, or use EXPIRE with a duration.": "检查它的时钟，或改用带时长的 EXPIRE。"
    "sets expiry times in a unit that is 1000 times too small": "设置过期时间所用的单位小了 1000 倍"
    "these keys never expire": "这些键永远不会过期"
    "EXPIREAT takes seconds, PEXPIREAT milliseconds.": "EXPIREAT 的单位是秒，PEXPIREAT 是毫秒。"
    "closes connections without reading the replies to its pipelines": "没有读取流水线的回复就关闭连接"
    "the server drops the requests that it has not read yet": "服务器会丢弃尚未读取的请求"
    "Read all replies before closing.": "关闭之前读完所有回复。"
    "reads keys on a connection that was left with CLIENT REPLY OFF": "在仍处于 CLIENT REPLY OFF 的连接上读取键"
    "these requests never get a reply": "这些请求永远得不到回复"
    "Send CLIENT REPLY ON before the connection returns to its pool.": "连接放回连接池之前发送 CLIENT REPLY ON。"
    "sends requests whose lengths do not match their data": "发送的请求中长度与数据不符"
    "values are stored truncated, or the connection is closed": "值被截断后存入，或者连接被关闭"
    "Count bytes, not characters, and give each thread its own connection.": "按字节而不是字符计算长度，并让每个线程使用自己的连接。"
    "passes $ to every XREAD instead of the last id that it has read": "每次 XREAD 都传入 $，而不是上次读到的 id"
    "entries that arrive between two calls are skipped": "两次调用之间到达的条目会被跳过"
    "Use $ for the first call only.": "只在第一次调用时使用 $。"
failover-harmful:
  title: 手动故障转移丢失写入或互相抵消
  message: "{client} 向 {node:node} 发送了 {typed}，{how}"
  impact: "每次故障转移都会暂停并重定向该分片的客户端；FORCE 和 TAKEOVER 会丢弃尚未复制的写入"
  explain: "普通的 CLUSTER FAILOVER 会等到从节点拥有全部写入。FORCE 和 TAKEOVER 不会等，所以只适用于已宕机的主节点。反复的故障转移说明有两个控制器想要不同的主节点。"
  fix:
    - |
      只让一个程序管理角色；主节点还活着且从节点已同步时，让 {client} 使用普通的 CLUSTER FAILOVER。
  words:
    "while it lagged behind: its master paused all writes for 5 s, and the failover timed out": "而它当时落后：主节点暂停了所有写入 5 秒，故障转移超时"
    "again and again, and each time another failover undoes it": "而且一再发送，每次角色又被夺回"
    "while it lagged behind its master: acknowledged writes are lost": "而它当时落后于主节点：已确认的写入丢失了"
accept-queue-full:
  title: 新连接卡住，而已建立的连接正常
  message: "到 {node:node} 的 {connections} 个新连接中有 {late} 个等待了一秒以上，而已建立的连接正常：它的连接队列溢出"
  impact: "大量客户端同时连接时会超时"
  explain: "内核把新连接放在队列中，直到服务器接受它们。队列长度取 tcp-backlog 和 net.core.somaxconn 中较小者。队列满时 SYN 被丢弃，客户端一秒后重发。"
  fix:
    - |
      调大 tcp-backlog 和 net.core.somaxconn，然后重启服务器。如果机器没有记录溢出，就检查防火墙的速率限制：
      >
keys-missing:
  title: 键在一个节点上，却从没有它们的另一个节点读取
  message: "{client} 在 {node:node} 上找不到另一个节点曾有的键（{count:number} 次）：{why}"
  impact: "应用看到已确认的写入消失，却收不到错误"
  explain: "一个键曾在某节点上被写入或读到，抓包中没有删除或过期，之后在这个节点上却读不到。节点的角色和此前的事件说明了原因。"
  fix:
    - |
      {remedy}
  words:
    "their slot was given to it by CLUSTER SETSLOT NODE, without MIGRATE": "它们的槽通过 CLUSTER SETSLOT NODE 交给了它，却没有执行 MIGRATE"
    "The old owner deletes such keys: restore them from a backup. Move slots with redis-cli --cluster reshard.": "原来的所有者会删除这些键：请从备份恢复。用 redis-cli --cluster reshard 迁移槽。"
    "it became master without these writes": "它成为主节点时没有这些写入"
    "Write them again. Use WAIT for writes that must survive a failover.": "重新写入。必须经得起故障转移的写入应使用 WAIT。"
    "it is a replica, and has not received these writes yet": "它是从节点，还没有收到这些写入"
    "Read from the master after a write, or use WAIT.": "写入之后从主节点读取，或使用 WAIT。"
    "both are independent masters, and requests for one key go now to one, now to the other": "两者是互不相关的主节点，同一个键的请求时而发往这个，时而发往那个"
    "Send each key to one server: do not balance over independent masters, and shard in the same way in all clients.": "每个键只发往一台服务器：不要在互不相关的主节点之间做负载均衡，所有客户端要用同样的方式分片。"
noisy-client:
  title: 一个客户端压垮节点，其他客户端只能等待
  message: "{client} 向 {node:node} 大量发送 {command}（占其请求的 {percent} %），{victim} 最多要等 {ms} ms"
  impact: "节点轮流处理各连接的流水线，小请求要排在大批量之后"
  explain: "一台主机发出了某节点几乎所有的请求，速度超过节点的处理能力。基准测试、导入和重试循环都会这样。"
  fix:
    - |
      找到 {client} 上的这个任务。停止它，或减少连接数、缩短流水线并限速。
client-never-starts:
  title: 客户端卡在最初的几个请求上
  message: "{client} 不断连接，却从不发送数据请求：{why}"
  impact: "这个应用完全无法工作"
  explain: "客户端库先发送 HELLO，或向 Sentinel 询问主节点。如果客户端能继续，此时的拒绝并无害处。而这个客户端总是从头再来。"
  fix:
    - |
      检查 {client} 上的连接设置：主节点名称、协议版本和密码。
  words:
    "the Sentinels do not know the master name that it asks for": "Sentinel 不知道它询问的主节点名称"
    "it sends HELLO before its password, and gives up": "它在发送密码之前发送 HELLO，然后放弃"
    "its HELLO is refused, and it does not fall back to RESP2": "它的 HELLO 被拒绝，而它不会退回 RESP2"
    "it gives up when a CLIENT command is refused, which is newer than the server or disabled": "一条 CLIENT 命令被拒绝（比服务器新，或已被禁用），它就放弃了"
