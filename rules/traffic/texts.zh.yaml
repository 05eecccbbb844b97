admin-command:
  title: 客户端在一条管理命令之后遇到问题
  message: "{client} 在 {at:time} 向 {node:node} 发送了 {typed}，此后{outcome}：{count:number} 次"
  impact: 只要 {client} 还能发送该命令，就可能再次发生。
  explain: 在这条命令之前没有这个问题，而它正是这条命令的作用。这类命令来自那台主机上的人、脚本或工具：用错了终端，写错了地址，数值忘了单位，或者任务本来是给另一台服务器的。
  words:
    outcome:
      writes_refused: 它拒绝写入
      reads_refused: 它拒绝读取
      memory_full: 它的内存被视为已满
      few_replicas: 它的从节点太少，不能写入
      save_fails: 它无法保存数据
      clients_rejected: 它拒绝新的客户端
      unreachable: 谁也连不上
      login_fails: 客户端无法认证
      no_permission: 客户端缺少权限
      cluster_down: 集群拒绝请求
      scripts_missing: 脚本不存在
      clients_wait: 它的客户端在等待
      redirect_loop: 客户端被来回重定向
      misses: 读取找不到任何数据
      disconnects: 它的客户端连接中断
      stranded: "已迁到该节点的键很可能无法访问"
  evidence:
    "{client} to {node:node}, {at}": "{client} 到 {node:node}，{at}"
    "{typed}: frame {frame}, tcp.stream eq {stream}": "{typed}：第 {frame} 帧，tcp.stream eq {stream}"
  fix:
    - 查明 {client} 为何发送该命令。检查其影响是否仍然存在；如果是，请撤销该命令。
  cases:
    keys_deleted:
      fix:
        - 立即备份 RDB 和 AOF 文件，赶在下次保存或重写之前。被删除的键只能从这些文件或更早的备份中恢复。
        - 检查节点的角色和剩余的键，并查明 {client} 为何发送该命令。
    clients_killed:
      fix:
        - 找到 {client} 上断开连接的任务，停止它或缩小其过滤范围。
    keys_stranded:
      fix:
        - 这些键仍在该节点上。查看把它们迁回槽所有者的计划。
    promoted:
      title: 主节点宕机期间，从节点被手动提升
      message: "{node:node} 在 {at:time} 被 {client} 提升，当时它的主节点 {old:node} 已宕机"
      impact: 旧主节点尚未复制的写入会丢失。
      fix:
        - 再次启动 {old} 之前，先把它配置为 {node} 的从节点。
ask-ignored:
  title: 客户端跟随 ASK，却不发送 ASKING
  message: "{client} 按 {node:node} 的 ASK 为槽 {slot} 转到 {target:node}，但没有发送 ASKING：被送回 {count:number} 次"
  impact: 在槽迁移结束之前，这个客户端取不到已经迁走的键。
  explain: ASK 的意思是：只这一次，去那边请求，并且先发送 ASKING。没有 ASKING，新节点就会应答 MOVED，因为它还不是槽的属主，于是客户端来回打转。这种情况见于自行编写的客户端和脚本。
  evidence:
    "{target:node} to {client}": "{target:node} 到 {client}"
    "MOVED back to {node}: frame {first_frame}": "MOVED 指回 {node}：第 {first_frame} 帧"
  fix:
    - 在 {client} 上使用支持 ASK 重定向的客户端库。在此之前，只在该客户端空闲时迁移槽。
ask-stuck:
  words:
    commands: { unnamed: 命令 }
  title: "槽迁移很慢或已停止"
  message: "客户端在 {seconds:duration} 内持续收到槽 {slot} 的 ASK，该槽从 {node:node} 到 {target:node} 的迁移尚未完成"
  impact: 客户端为已迁走的键要多两次往返，多键命令可能以 TRYAGAIN 失败。
  explain: "槽迁移期间，原来的属主对仍在自己这里的键正常应答，对已经不在的键应答 ASK。键本身通过 RESTORE-ASKING 从一个节点发往另一个节点。\
    在客户端主机上抓包看不到这些传输，所以无法区分迁移很慢还是迁移工具已退出。"
  evidence:
    "ASK for slot {slot} to {target}: {count:plural(time)} in {seconds:duration}, first in frame {first_frame}":
      "槽 {slot} 的 ASK 指向 {target}：{seconds:duration}内 {count:number} 次，首次在第 {first_frame} 帧"
    "{commands} returned -TRYAGAIN, {clients:plural(client)}: first in frame {first_frame}":
      "{commands} 返回 -TRYAGAIN，{clients:number} 个客户端：首次在第 {first_frame} 帧"
  fix:
    - 如果迁移工具仍在运行，请等它完成。否则，请查看完成迁移的计划。
  cases:
    tryagain:
      title: 多键请求在槽迁移期间失败
      message: "{node:node} 的一个槽处于半迁移状态已有 {seconds:duration}，\
        因此使用多个键的 {commands} 以 TRYAGAIN 失败：{count:number} 次"
      impact: 在槽迁移完成之前，这些命令会一直失败。
auth-without-password:
  title: 客户端向没有设置密码的节点发送 AUTH
  message: "{client} 发送 AUTH 到 {node:node}，而它没有密码：{count:number} 次"
  impact: 客户端以为节点受到保护，面对的却是一个敞开的节点；许多客户端遇到这个错误就会放弃。
  explain: "节点应答 “ERR AUTH <password> called without any password configured”。要么是这个节点丢失了密码，例如执行 \
    CONFIG SET 之后没有执行 CONFIG REWRITE，后来又重启过；要么是客户端设置了并不需要的密码。如果集群的其他节点要求密\
    码，问题就在这个节点。"
  evidence:
    "{client} to {node:node}": "{client} 到 {node:node}"
    "AUTH answered -ERR: frame {first_frame}": "AUTH 返回 -ERR：第 {first_frame} 帧"
  fix:
    - 检查其他节点是否要求密码。如果要求，请为该节点设置相同的密码；否则从客户端配置中去掉密码。
big-reply:
  title: 应答非常大
  message: "{client} 的 {command} 一次从 {node:node} 取得 {bytes:bytes}"
  impact: 节点必须把应答放在内存中，读得慢的客户端会让它放很久；生成应答期间其他客户端都在等待。
  explain: "这么大的应答来自巨大的值，或者来自一次请求全部内容的命令（LRANGE 0 -1、SMEMBERS、HGETALL、KEYS）。它会计入 client-output-buffer-limit，\
    占满客户端与节点之间的线路，而且命令本身也很慢。"
  evidence:
    "{client} to {node:node}": "{client} 到 {node:node}"
    "{command}: {bytes:bytes} in the reply that begins in frame {frame}": "{command}：始于第 {frame} 帧的回复有 {bytes:bytes}"
  fix:
    - 在应用中用 SCAN 代替 KEYS。
    - 找出大键，分批读取或把它们拆成多个键。
big-request:
  title: 请求非常大
  message: "{client} 在一条 {command} 中向 {node:node} 发送 {bytes:bytes}"
  impact: 该连接上后续的请求要等待传输完成。大的写入还会发给每个从节点。
  explain: 大的值付出的代价不止是自身的字节数：主节点要把它复制到每个从节点的缓冲区；如果它超过 repl-backlog-size 或从节点的输出缓冲区上限，从节点就要从头同步。迁移它所在的槽时，两个节点都会停顿。
  evidence:
    "{client} to {node:node}": "{client} 到 {node:node}"
    "{command}: the largest of {calls:plural(request)} has {bytes:bytes}, first {command} in frame {frame}":
      "{command}：{calls:number} 个请求中最大的有 {bytes:bytes}，首个 {command} 在第 {frame} 帧"
  fix:
    - 让应用减小单个请求：拆分或压缩大的值，或把它们存到别处。
bus-port-refused:
  title: "节点的集群总线端口拒绝连接"
  message: "{node:node} 拒绝到其总线端口 {server:node} 的连接：{count:number} 个 SYN"
  impact: "如果该节点持续不可达，它拥有的槽会发生故障转移或变得不可用。"
  explain: "在线的节点每 100 毫秒尝试连接一次，即每个节点每秒发送十个 SYN，而主机以 RST 应答：进程已经不在，或者它\
    宣告的总线端口并没有监听（cluster-announce-bus-port）。"
  evidence:
    "{client} to {server:node}": "{client} 到 {server:node}"
    "SYN answered by RST, {count:plural(time)}: first in frame {first_frame}":
      "SYN 收到 RST，{count:number} 次：首次在第 {first_frame} 帧"
  fix:
    - 确认服务器正在运行并监听端口 {server.port}。如果其总线使用其他端口，请更正 cluster-announce-bus-port。如果端口正确，请查找拒绝该端口的防火墙规则。
bus-slow:
  title: 节点应答其他节点的 ping 太晚
  message: "{node:node} 的 pong 在集群总线 ping 之后 {ms} 毫秒才经过抓包点"
  impact: 一旦达到 cluster-node-timeout，其他节点就认为它已失效。
  explain: "总线和客户端由同一个线程处理：任何使它停顿的原因（慢命令、fork、使用交换区、主机暂停），在这里都表现为\
    迟到的 pong，即使抓到的流量中没有客户端。pong 所需的时间超过节点超时的一半，对方就会新建连接。"
  evidence:
    "pong after {ms} ms: frame {frame}, tcp.stream eq {stream}, {pongs:plural(pong)} seen in all":
      "{ms} 毫秒后才收到 pong：第 {frame} 帧，tcp.stream eq {stream}，共见到 {pongs:number} 个 pong"
  fix:
    - 查找当时的慢命令或延迟事件。如果都没有，请检查主机的 CPU 负载、swap 以及到该主机的网络。
foreign-bus-node:
  title: 不是节点的程序在与总线端口通信
  message: "{client} 向总线端口 {port} 发送别的协议：{count:number} 个连接"
  impact: 节点每次都在日志中记下 "Bad message length or signature" 并断开；可能是有人在扫描开放的端口。
  explain: 总线端口只理解节点之间的消息。监控代理和端口扫描器会逐个尝试端口，有的客户端被误设为端口 + 10000，结果都是连接被关闭。总线没有密码：应当只允许节点访问它。
  evidence:
    "{client} to {port}": "{client} 到 {port}"
    "data that is not a bus message ({kind}): frame {first_frame}, tcp.stream eq {stream}":
      "不是总线消息的数据（{kind}）：第 {first_frame} 帧，tcp.stream eq {stream}"
  fix:
    - 找到 {client} 上的程序，让它改连客户端端口。只允许集群节点访问总线端口。
bus-versions-apart:
  title: 总线上的节点版本不同，无法互相通信
  message: "{old:number} 个节点使用总线协议版本 0（{node:node}），{new:number} 个使用版本 1"
  impact: 两组节点互相丢弃对方的消息：它们永远组不成一个集群。
  explain: "Redis 3.0 和 3.2 在消息头中写版本 0，4.0 及以后写版本 1，接收方会直接丢弃版本不同的消息，不作任何提示。所以\
    无法从 3.2 滚动升级到 4.0：MEET 得不到应答，原来的成员也互相认为对方已失效。"
  evidence:
    "the bus": "集群总线"
    "headers of version 0 from {old:plural(node)}, {node}, frame {frame}":
      "{old:number} 个节点发出版本为 0 的消息头，{node}，第 {frame} 帧"
  fix:
    - 用新版本另建一个集群，并把数据迁移过去。3.x 无法滚动升级。
client-gives-up:
  title: 客户端在命令得到应答之前就断开
  message: "{client} 发往 {node:node} 的 {requests:number} 个请求没有得到应答。客户端等待至少 {ms} 毫秒后关闭了 \
    {times:number} 个连接"
  impact: "这些请求会失败，很可能报告超时。节点仍可能已经执行了它们。"
  explain: "应答所需的时间超过了客户端的超时，因为命令很慢、排在其他命令之后、被 CLIENT PAUSE 挂起，或者数据包丢失。\
    繁忙的服务器无法发现客户端已断开，所以仍可能执行每个请求。"
  evidence:
    "{client} to {node:node}": "{client} 到 {node:node}"
    "first request without a reply: frame {frame}": "首个没有回复的请求：第 {frame} 帧"
    "commands without a reply: {commands}": "没有回复的命令：{commands}"
  fix:
    - 在慢日志中查找慢命令。
    - 如果该命令本来就慢，请延长 {client} 上应用的超时，并在每次重试前等待一段时间。
client-at-bus-port:
  title: 客户端把节点的总线端口当作客户端端口
  message: "{client} 把命令发送到 {port}，即 {node:node} 的集群总线端口：{count:number} 个连接"
  impact: 它的命令永远得不到应答；节点会关闭连接。
  explain: 总线端口（客户端端口 + 10000）供节点之间使用。应用如果得到的是这个端口（常取自 CLUSTER NODES 中 @ 后面的数字），就得不到应答，只会再次连接。
  evidence:
    "{client} to {port}": "{client} 到 {port}"
    "commands on a bus port: frame {first_frame}, tcp.stream eq {stream}":
      "总线端口上出现命令：第 {first_frame} 帧，tcp.stream eq {stream}"
  fix:
    - 在 {client} 上的应用中配置 {node} 的客户端端口，而不是总线端口。
cluster-state-down:
  title: 有节点认为集群已下线
  message: "{nodes:number} 个节点认为集群已下线，最先是 {node:node}"
  impact: "处于此状态的节点会以 CLUSTERDOWN 拒绝对键的请求。从总线消息无法得知客户端是否发送过请求。"
  explain: 总线上的每条消息都带有发送方所认为的集群状态。当节点联系不上多数主节点，或者某个槽没有在线的主节点而 cluster-require-full-coverage 为 yes 时，状态就是下线。
  evidence:
    "bus messages report that the cluster is down: first in frame {frame}": "总线消息报告集群已下线：首次在第 {frame} 帧"
  fix:
    - 扫描运行中的集群，查明缺少哪个主节点或槽。
connect-refused:
  title: 客户端连接的端口上没有程序监听
  message: "{server:node} 拒绝连接：{clients:number} 台主机共尝试 {count:number} 次；{what}"
  impact: "受影响的客户端无法向该地址发送请求。"
  explain: 主机在线，但这个端口上没有程序监听：节点没有运行，监听的是别的地址（bind）或端口，或者防火墙以 RST 拒绝。如果该节点仍在集群总线上通信，就只是客户端端口不对。
  words:
    what:
      rejected: "其他连接仍然正常，可能是防火墙拒绝了连接，或服务器不再监听该地址"
      no_listener: "该端口没有进程监听，或者防火墙拒绝了连接"
  evidence:
    "{client} to {server:node}": "{client} 到 {server:node}"
    "SYN answered by RST: first in frame {first_frame}, tcp.stream eq {stream}":
      "SYN 收到 RST：首次在第 {first_frame} 帧，tcp.stream eq {stream}"
  fix:
    - 查看主机上的监听端口。如果服务器在监听该地址，请查找拒绝 {client} 的防火墙规则。
    - 否则，请检查服务器的日志及其 port 和 bind 设置。如果该地址有误或已不再使用，请在 {client} 上更正。
connect-unanswered:
  title: 连接请求没有得到应答
  message: "从 {client} 到 {server:node} 的 {count:number} 次连接尝试没有得到应答。{others}"
  impact: 每次尝试都会挂起，直到客户端重发 SYN 或超时。
  explain: "SYN 既没有得到 SYN-ACK，也没有得到 RST。抓包无法显示它在哪里被丢弃。可能的原因有防火墙、缺少路由、主机宕机，\
    或 accept 队列已满。该队列保存尚未被服务器接受的新连接，所以服务器阻塞时它会被填满。\
    其长度取 tcp-backlog 和 net.core.somaxconn 中较小者。"
  words:
    others:
      served: 该服务器此后应答过其他主机
      answered: 该服务器在抓包中的其他时间有过应答
      unreached: 抓包中没有客户端连上该地址
  evidence:
    "{client} to {server:node}": "{client} 到 {server:node}"
    "SYN without a response: first in frame {first_frame}, tcp.stream eq {stream}":
      "SYN 没有得到应答：首次在第 {first_frame} 帧，tcp.stream eq {stream}"
  fix:
    - 在 {client} 上测试连接。如果超时，请确认该地址仍在使用、其主机在运行，且没有防火墙或安全组屏蔽该端口。
  cases:
    stalled:
      title: 节点停顿，没有接受新连接
      message: "到 {server:node} 的 {count:number} 次连接尝试应答很晚或没有应答。请求也被延迟，\
        所以服务器很可能被阻塞，导致 accept 队列溢出"
      rests_on: "同一时间被延迟的请求"
      fix:
        - 查找阻塞服务器的命令。如果没有，请检查主机的 CPU 负载和 swap。
    late:
      title: 新连接建立很慢或无法建立
      message: "到 {server:node} 的 {count:number} 次连接尝试至少一秒没有应答，而繁忙的连接没有丢包"
      fix:
        - 查看 accept 队列的溢出次数。如果在增长，请调大 tcp-backlog 和 net.core.somaxconn，下次重启后生效；否则检查防火墙是否限速。
dangerous-command:
  title: 客户端使用了可能使节点停顿或丢失数据的命令
  message: "{client} 向 {node:node} 发送 {command}：{calls:number} 次"
  impact: 这类命令可能阻塞、拖慢或停止节点，改变它的角色，或删除它的数据。
  explain: "这些命令供管理员使用：KEYS、FLUSHALL、FLUSHDB、MONITOR、SAVE、SHUTDOWN、DEBUG、CONFIG SET、CLIENT PAUSE、SWAPDB、REPLICAOF、\
    FAILOVER、CLUSTER RESET 等。出现在应用的流量中，要么是错误，要么是有人在操作的痕迹；时间和地址有助于判断是哪一种。"
  evidence:
    "{client} to {node:node}, {first_at}": "{client} 到 {node:node}，{first_at}"
    "{command}: frame {first_frame}, tcp.stream eq {stream}": "{command}：第 {first_frame} 帧，tcp.stream eq {stream}"
  fix:
    - 在应用中用 SCAN 代替 KEYS。
    - 用 BGSAVE 代替 SAVE。
    - 查明是谁从 {client} 发送了 {command}。如果是应用，请从其代码中删除该命令。
dead-peer:
  title: 连接的一端悄然消失
  message: "{client} 与 {server:node} 之间 {connections:number} 个连接的数据包被反复发送，却没有得到确认{why}"
  impact: 这种连接上的请求会挂起，直到数据包送达或客户端超时。
  explain: 每个带数据的数据包都会得到确认，keep-alive 探测也一样。确认由内核发出，所以即使程序僵住也会有应答；完全没有回应说明主机已经不在、网络中断，或者防火墙或 NAT 已经忘记了这条连接。
  words:
    why:
      forgotten: "。较新的连接正常，较旧的连接可能被防火墙或 NAT 丢弃了"
      unknown: ""
  evidence:
    "{client} and {server:node}": "{client} 与 {server:node}"
    "no ACK: tcp.stream eq {stream}, frame {frame}": "没有 ACK：tcp.stream eq {stream}，第 {frame} 帧"
    "retransmissions for up to {seconds} s": "重传最长持续 {seconds} 秒"
  fix:
    - 确认两台主机都在运行，且它们之间没有防火墙或 NAT 丢包。
    - 更频繁地发送保活探测，使防火墙或 NAT 保留空闲连接。此设置对新连接生效。
failed-transactions:
  title: 客户端的许多事务没有结果
  message: "{client} 在 {node:node} 上的事务有 {percent}% 没有结果：{calls} 个中的 {count} 个"
  impact: 这些工作要重做，或者丢失。
  explain: 如果 WATCH 的键在此期间有变化，EXEC 返回空值；如果有命令在排队时就被拒绝，则返回 -EXECABORT。前者很多，说明有多个客户端在争用同一个键；后者是客户端的错误，或者节点正在拒绝写入。
  evidence:
    "{client} to {node:node}": "{client} 到 {node:node}"
    "EXEC aborted: {count} of {calls} (WATCH conflicts: {conflicts}), first in frame {first_frame}":
      "EXEC 中止：{calls} 次中有 {count} 次（WATCH 冲突：{conflicts}），首次在第 {first_frame} 帧"
  fix:
    - 对于多个客户端同时修改的键，用脚本或单条命令代替 WATCH。
    - 用 Wireshark 查看第 {first_frame} 帧之前的错误，并修正事务中被拒绝的命令。
failover:
  title: 一个从节点已接管
  message: "{node:node} 成为主节点（{reason}），配置纪元 {epoch}"
  impact: 访问其槽的客户端会被重定向一次；如果旧主节点已失效，尚未到达新主节点的写入就丢失了。
  explain: 从节点向主节点请求投票，得到多数票后，就用新的配置纪元接管原主节点的槽。时间线会显示谁投了票，新的主节点何时首次宣布，旧的主节点何时让出。
    投票请求中的 FORCEACK 标志通常表示 CLUSTER FAILOVER。在 Valkey 9.1.0 中，失效主节点排名最高的从节点也会设置该标志；只有抓包中包含该命令时，这样的选举才算手动。
  words:
    reason:
      manual: 由 CLUSTER FAILOVER 发起
      automatic: 主节点失效后当选
      takeover: 未经投票，由 CLUSTER FAILOVER TAKEOVER 发起
      unknown: 抓包中未见选举
  evidence:
    "first message as a master: frame {frame}": "作为主节点发出的首条消息：第 {frame} 帧"
    "{votes:plural(vote)} for epoch {epoch} passed the capture point": "纪元 {epoch} 的 {votes:number} 张选票经过了抓包点"
  fix:
    - 查看原主节点的日志，了解其故障原因。
    - 如果这不是计划内的故障转移，请查看新主节点的日志，了解它是如何发起的。
    - 确认原主节点已作为从节点重新加入。
forged-resets:
  title: "网络路径上的设备似乎在重置连接"
  message: "{client} 与 {node:node} 之间的连接被重置了 {count:number} 次，但表面上发出重置的一方仍在使用连接。重置很\
    可能来自防火墙或入侵防御系统"
  rests_on: "重置之后仍然出现的数据包"
  impact: 进行中的请求失败；如果是请求内容触发的，每次重试都会失败。
  explain: 内核重置一个连接之后，不会再在上面发送任何东西。这里表面上发出 RST 的一方却继续使用该连接，所以 RST 来自别处。
  evidence:
    "{client} and {node:node}": "{client} 与 {node:node}"
    "the apparent sender of the RST kept sending: frame {first_frame}, tcp.stream eq {stream}":
      "表面上发出 RST 的一方仍在继续发送：第 {first_frame} 帧，tcp.stream eq {stream}"
  fix:
    - "把服务器端口排除在这些主机之间的拒绝规则和内容检测之外。在 Wireshark 中，\
      TCP 流 {stream} 最后的数据往往能说明重置的诱因。"
forgotten-node-returns:
  title: 已被要求忘记的节点仍然存在
  message: "{forgetter:node} 在第 {frame} 帧要求其他节点忘记 {node:node}；{seconds:duration}后它仍在发送消息"
  impact: CLUSTER FORGET 的一分钟禁令在任一节点上到期后，被移除的节点可能重新加入集群。
  explain: "CLUSTER FORGET 使节点删除另一个节点，并在一分钟内不再接受有关它的消息（Valkey：cluster-blacklist-ttl）。\
    如果被移除的节点仍在运行，它就还认识其他节点，并向它们发送 ping；一分钟之后，下一次 gossip 就会把它带回来。在 \
    Valkey 8.1 中，它还可以自行重新加入。移除节点的正确做法：先停止它或执行 CLUSTER RESET，再让其他所有节点忘掉它。"
  evidence:
    "CLUSTER FORGET propagated: frame {frame}": "CLUSTER FORGET 已传播：第 {frame} 帧"
    "its last message: frame {last_frame}": "它的最后一条消息：第 {last_frame} 帧"
  fix:
    - 如果是有意重新添加该节点，则无需处理。否则，请在集群不再依赖它之后停止它。
    - 节点停止后，查看将它从集群中移除的计划。
http-client:
  title: 有程序用 HTTP 访问节点
  message: "{client} 用 HTTP 访问 {node:node}：{count:number} 个请求"
  impact: 本身无害，服务器会立即断开；但可能是有人在扫描开放的服务器，或者浏览器被利用。
  explain: "服务器如果把 POST 或 Host: 读作命令，就会认为这是通过网页发起的攻击（跨协议脚本攻击），并直接关闭连接。这种情况见于端口扫描器、用 HTTP 检查所有端口的监控，以及负载均衡器。"
  evidence:
    "{client} to {node:node}": "{client} 到 {node:node}"
    "POST or Host: as a command: frame {first_frame}, tcp.stream eq {stream}":
      "POST 或 Host: 被当作命令：第 {first_frame} 帧，tcp.stream eq {stream}"
  fix:
    - 如果 {client} 在做健康检查，请改用纯 TCP 检查或发送 PING。如果该主机来历不明，请在防火墙中屏蔽它。
idle-closed:
  title: 节点关闭空闲的连接
  message: "{server:node} 在连接空闲 {seconds:duration}后将其关闭：{count:number} 个连接"
  impact: "客户端复用已关闭的连接时会出错。使用连接池时可能反复发生。"
  explain: 有几条连接在空闲了同样长的时间之后被服务器关闭：可能是 timeout 设置，也可能是防火墙或负载均衡器以服务器的名义结束了空闲连接。使用连接之前会先检查的客户端不受影响。
  evidence:
    "FIN after {seconds:duration} without a request, {clients:plural(host)}: frame {frame}":
      "{seconds:duration}没有请求后出现 FIN，{clients:number} 台主机：第 {frame} 帧"
  fix:
    - 让客户端连接池在连接空闲达到 {seconds:duration} 之前将其关闭。
    - 也可以查看并关闭服务器的 timeout。如果它已经是 0，则连接是被代理关闭的。
moved-loop:
  title: 两个节点为同一个槽把客户端互相推给对方
  message: "{node:node} 和 {other:node} 就槽 {slot} 把 {client} 互相重定向：{why}；共 {count:number} 次"
  impact: 没有客户端能使用这个槽中的键；客户端来回跳转，直到放弃。
  words:
    why:
      ask: 前者正在迁出该槽，后者却没有导入
      moved: 双方都认为对方是该槽的所有者
  explain: "两个节点都认为对方是槽的属主。只对其中一个执行了 CLUSTER SETSLOT NODE，或者手动修改过槽，就会出现这种情\
    况。它不会自行恢复：节点在总线上只宣布自己拥有的槽，而这里谁也没有声称拥有这个槽。"
  evidence:
    "redirected from {node} to {other} and back for slot {slot}: first in frame {first_frame}":
      "槽 {slot} 从 {node} 重定向到 {other}，又被重定向回来：首次在第 {first_frame} 帧"
  fix:
    - 两个节点都可能持有该槽的键，不要手动变更槽的归属。查看把槽及其键交给同一节点的计划。
node-failed:
  title: 集群宣布某个节点失效
  message: "{subject:node} 被 {reporter:node} 宣布为 FAIL；{afterwards}"
  impact: 如果它是主节点，在从节点接管之前它的槽下线；如果它是从节点，它的主节点就少了这个副本。
  explain: "多数主节点在节点超时内没有收到它的 pong，其中一个便向所有节点宣布了 FAIL。之前的时间线说明原因：SYN 被拒绝（进程已经不在），SYN 没有应答（主机或网络的问题），或者什么也没有（进程僵住了，\
    内核仍在接受连接）。"
  words:
    afterwards:
      back: 之后它回来了
      gone: "抓包中未见失效的节点恢复"
  evidence:
    "FAIL {subject}: frame {frame}, tcp.stream eq {stream}": "FAIL {subject}：第 {frame} 帧，tcp.stream eq {stream}"
    "last bus message: frame {last_frame}": "最后一条总线消息：第 {last_frame} 帧"
  fix:
    - 在故障节点的日志中查找 {at:time} 之前的崩溃、重启或长时间停顿。如果该节点一直在运行，请检查其主机与其他节点之间的网络。
    - 检查该节点是否仍处于宕机状态。
old-master-address:
  title: 客户端持续使用的服务器不是 Sentinel 报告的主节点
  message: "{client} 仍在使用 {server:node}，而它{state}；Sentinel 报告的主节点是 {master:node}：{count:number} 次失败"
  impact: "该客户端在连接到新的主节点之前无法写入。"
  words:
    state:
      down: "不接受连接"
      replica: 现在是从节点
  explain: 这个地址固定写在客户端的配置中，或者它只在启动时询问过一次 Sentinel。客户端每次连接时都必须向 Sentinel 询问主节点。
  evidence:
    "{client} to {server:node}": "{client} 到 {server:node}"
    "first failure in frame {first_frame}, tcp.stream eq {stream}": "首次失败在第 {first_frame} 帧，tcp.stream eq {stream}"
    "reports {master} as the master": "报告 {master} 为主节点"
  fix:
    - 先让 {client} 上的应用改连 {master}，然后用客户端库的 Sentinel 类取代固定地址。
pfail:
  title: 有节点怀疑另一个节点
  message: "{reporter:node} 将 {subject:node} 标记为 PFAIL（抓包中有 {reporters:number} 个节点这样报告）"
  impact: 如果多数主节点同时怀疑它，它就被宣布为 FAIL，由它的从节点接管。
  explain: "节点在节点超时内没有收到另一个节点的 pong，就把它标记为 PFAIL，并通过 gossip 告诉其他节点。这只是各个节点自己的怀疑；有足够多的主节点都怀疑时，其中一个会宣布 FAIL。短暂的、随后撤销的怀疑，\
    说明该节点停顿过片刻，或者网络丢包。"
  evidence:
    "gossip about {subject}: fail?, first in frame {first_frame}": "关于 {subject} 的 gossip：fail?，首次在第 {first_frame} 帧"
  fix:
    - 测试到总线端口的连接。如果不通，请检查两台主机之间的防火墙和路由。
    - 如果连接正常，请在被标记的节点上查找慢命令或延迟事件。
protocol-error:
  title: 客户端发送的内容不是 RESP
  message: "{node:node} 无法理解 {client} 并断开（{reason}），因为{meaning}：{count:number} 次"
  impact: 连接断开，其上所有正在进行的请求也随之丢失。
  explain: 服务器收到的内容不是请求，于是关闭了连接。原因可能是客户端库的两个线程共用一条连接，代理有缺陷，端口扫描器，或者在 AUTH 之前发送了很大的请求（6.0.16 起限制为 10 个元素和 16 kB）。
  words:
    meaning:
      too_large: 某个值的长度格式有误或超过了 proto-max-bulk-len
      before_login: 认证之前就有很大的请求
      malformed: 它发送的不是请求
  evidence:
    "{node:node} to {client}": "{node:node} 到 {client}"
    "\"{reason}\": first in frame {first_frame}, tcp.stream eq {stream}":
      "\"{reason}\"：首次在第 {first_frame} 帧，tcp.stream eq {stream}"
  fix:
    - 查看该上限（默认 512 MB）。如果应用发送更大的值，请拆分它们。
    - 让客户端先完成认证，再发送其他请求。
    - 在 Wireshark 中检查 TCP 流 {stream}。如果请求格式有误，请升级客户端库，并让每个线程使用自己的连接。

proxy-header-unexpected:
  title: 负载均衡器发送了服务器不支持的 PROXY 协议头
  message: "{node:node} 收到负载均衡器的 PROXY 协议头，{effect}：{connections:number} 个连接"
  impact: 负载均衡器后面的客户端得到错误的应答，或者得不到应答。
  words:
    effect: { refused: 把它当成了命令, silent: 之后不再应答 }
  explain: "使用 PROXY 协议时，负载均衡器在转发第一个请求之前先说明客户端是谁。Redis 和 Valkey 不支持该协议。\
    对于第 1 版的文本，它们应答 “unknown command”，客户端把它当成第一个请求的应答，此后每个应答都错后一位。\
    收到第 2 版的二进制协议头之后，它们不再应答。"
  evidence:
    "first in frame {first_frame}, tcp.stream eq {stream}": "首次在第 {first_frame} 帧，tcp.stream eq {stream}"
    "sends the header": "发送了该协议头"
  fix:
    - "在负载均衡器中关闭 PROXY 协议。对应的设置在 HAProxy 中是 send-proxy 或 send-proxy-v2，\
      在 nginx 中是 proxy_protocol，在 AWS 目标组中是 proxy_protocol_v2.enabled。"
replica-buffer-full:
  title: 主节点在接收写入期间反复中止全量同步
  message: "{master:node} 中止了 {replica:node} 的全量同步 {count:number} 次。每次同步期间的写入（至少 \
    {written:bytes}）{amount}"
  rests_on: "每次同步期间的写入量"
  words:
    amount:
      large: 很可能超过了从节点的 client-output-buffer-limit
      small: 未超过默认的 client-output-buffer-limit，因此要么上限被调低，要么同步因其他原因失败
  impact: 全量同步一再重新开始，永远不会结束：该分片没有从节点，主节点白白工作。
  explain: "全量同步期间的写入在主节点为从节点准备的输出缓冲区中等待。超过 client-output-buffer-limit replica（默认 256 MB，或持续一分钟 64 MB）时，主节点关闭连接；\
    从节点再次请求，下一次同步以同样的方式结束。"
  evidence:
    "{master:node} to {replica:node}": "{master:node} 到 {replica:node}"
    ? "+FULLRESYNC, then closed by the master: {count:plural(time)}, frames {first_frame} to {last_frame}; \
      {written:bytes} to {most:bytes} written each time"
    : "+FULLRESYNC 之后被主节点关闭：{count:number} 次，第 {first_frame} 至 {last_frame} 帧；每次写入 {written:bytes} 至 \
      {most:bytes}"
  fix:
    - 查看主节点的日志，了解同步被中止的原因。
    - 仅当日志中出现 "overcoming of output buffer limits" 时，才提高从节点的缓冲区上限。主机需要有相应的空闲内存。
replica-refused:
  title: 主节点无法为从节点提供数据
  message: "{master:node} 拒绝向 {replica:node} 提供数据（{refusal}）：{count:number} 次"
  impact: 从节点等待并重试；期间它的副本越来越旧。
  explain: "NOMASTERLINK：被请求的节点自己也是从节点，并且与主节点的连接已断开，所以没有数据可以转发。LOADING：它正在读取自己的文件。只要原因消失，两者都会自行恢复；\
    如果级联的从节点都在等待一个已宕机的主节点，则不会恢复。"
  evidence:
    "{master:node} to {replica:node}": "{master:node} 到 {replica:node}"
    "PSYNC returned -{refusal}: frame {frame}, tcp.stream eq {stream}":
      "PSYNC 返回 -{refusal}：第 {frame} 帧，tcp.stream eq {stream}"
  fix:
    - 等待主节点加载完数据集，并查看进度。
    - 检查拒绝同步的节点。如果它本身也是从节点，请先修复它与其主节点的连接。
replica-without-readonly:
  title: 客户端没有发送 READONLY 就从从节点读取
  message: "{client} 没有发送 READONLY 就从从节点 {node:node} 读取：{count:number} 次 MOVED"
  impact: 从节点不应答，而是把客户端引到主节点：既要两次往返，也没有减轻主节点的负载。
  explain: "在连接发送 READONLY 之前，从节点对一切请求都应答 MOVED；之后，它才处理对主节点的槽的读取。想让客户端从从节点读取，就要明确设置（ReadOnly、read_from_replicas、\
    ReadFrom.REPLICA）。"
  evidence:
    "{client} to {node:node}": "{client} 到 {node:node}"
    "MOVED by a replica, no READONLY before: first in frame {first_frame}":
      "从节点返回 MOVED，此前没有 READONLY：首次在第 {first_frame} 帧"
  fix:
    - 在 {client} 上的客户端库中启用从节点读取，或让客户端只访问主节点。
server-gone:
  title: 节点的进程曾经消失
  message: "{node:node} 从 {at:time} 起宕机 {outages}：{afterwards}{cause}"
  impact: "停止运行的节点无法为客户端或从节点提供服务。"
  words:
    outages: { open: "（{attempts:number} 次连接被拒绝）", once: "最长 {seconds} 秒", repeated: "{times:number} 次，最长 {seconds} 秒" }
    afterwards:
      back: 之后它回来了
      still_down: "抓包中未见其重启"
      no_bus: 它恢复后没有集群总线，很可能没有设置 cluster-enabled yes
    cause: { command: "；它在收到 {client} 的 {command} 之后立即退出", unknown: "" }
  explain: "节点的所有连接同时结束，主机对新的连接以 RST 应答：进程已经不在，主机还在线。原因可能是崩溃，\
    被杀死（内存耗尽时由内核，或者由进程管理程序），或者有意停止。随之而来的怀疑、故障转移、\
    被拒绝的客户端和加载会显示在下面。"
  evidence:
    "SYN answered by RST: first in frame {frame}, tcp.stream eq {stream}, {attempts:plural(time)}":
      "SYN 收到 RST：首次在第 {frame} 帧，tcp.stream eq {stream}，{attempts:number} 次"
  fix:
    - 查看日志，了解服务器退出的原因。
    - 以 root 身份检查服务器是否因内存不足被内核杀死。
    - 查看容器上次的退出码。
  cases:
    already_down:
      message: "{node:node} 在 {at:time} 已经停止运行，抓包中未见其重启"
      impact: "{attempts:number} 次连接尝试被拒绝。"
server-not-reading:
  title: 节点不读取客户端发送的内容
  message: "{server:node} 不再从 {connections:number} 个连接接收：{count:number} 次零窗口"
  impact: 客户端连请求都发不出去，全部都在等待。
  explain: "节点的接收窗口为零，说明它的接收缓冲区已满，因为服务器没有读取：它正忙于耗时的操作，已经暂停，或者主机没有给它处理器时间。如果客户端发送的速度超过了一个线程的处理能力，也会出现这种情况。"
  evidence:
    "window 0 from the server: tcp.stream eq {stream}": "服务器通告窗口为 0：tcp.stream eq {stream}"
  fix:
    - 查找当时的慢命令或延迟事件。如果都没有，请检查主机的 CPU 负载和 swap。
server-stall:
  title: "节点停顿，拖慢了客户端"
  message: "{node:node} 从 {at:time} 起停顿了 {outcome}{ms} 毫秒，{connections:number} 个连接在等待{repeats}"
  impact: "请求被挂起{#cluster}；如果超过 cluster-node-timeout，其他节点就认为它已失效{/cluster}。"
  words:
    outcome: { answered: "", unanswered: "至少 " }
    repeats: { once: "", several: "。从 {first_at:time} 到 {last_at:time}，该节点共停顿 {times:number} 次" }
  explain: "请求在等待，而节点没有向抓包中的任何客户端发送数据。可能的原因：\
    某个客户端的慢命令（如果流量中有，会显示为原因）、CLIENT PAUSE、在透明大页下执行 fork、使用交换区、\
    appendfsync always 时磁盘已满，或者虚拟机被暂停。"
  evidence:
    "no reply from frame {request_frame} ({command}) to frame {reply_frame}":
      "从第 {request_frame} 帧（{command}）到第 {reply_frame} 帧没有回复"
  fix:
    - 查找当时的慢命令或延迟事件。如果都没有，请检查主机的 CPU 负载和 swap。
    - 查看 latest_fork_usec，判断 fork 是否过慢。
  cases:
    one_client:
      title: 节点停顿：一个开销很小的请求等待了很久
      message: "{node:node} 从 {at:time} 起停顿了 {ms} 毫秒：{command} 在等待，而它本身不可能耗时这么久{repeats}"
    tls:
      title: 节点似乎停顿，拖慢了 TLS 客户端
      message: "{node:node} 似乎从 {at:time} 起停顿了 {outcome}{ms} 毫秒，{connections:number} 个 TLS 连接在等待{repeats}"
      rests_on: "加密数据包的时间"
      impact: 停顿期间请求被挂起。这是估计值，因为使用 TLS 时阻塞命令看起来与慢命令相同。
slow-reader:
  title: 客户端的读取速度低于节点的发送速度
  message: "{client} 来不及读取 {server:node} 发送的数据：{count:number} 次零窗口"
  impact: 节点把应答留在内存中，达到 client-output-buffer-limit 时关闭连接。
  explain: 接收窗口为零表示：无法再接收。这一侧的程序没有读取自己的套接字：它正忙于处理已收到的内容，已经暂停，或者跟不上订阅或 MONITOR 的速度。对从节点来说，这说明它的磁盘或处理器跟不上。
  evidence:
    "{client} from {server:node}": "{client} 接收 {server:node} 的数据"
    "window 0 from the client: tcp.stream eq {stream}, {bytes:bytes} received in all":
      "客户端通告窗口为 0：tcp.stream eq {stream}，共收到 {bytes:bytes}"
  fix:
    - 通过 omem 字段查看该客户端积压了多少输出。
    - 让客户端在单独的线程中读取，或减少单次获取的数据量。
sync-waits:
  title: 从节点等了很久，数据副本才开始传输
  message: "{replica:node} 等了 {seconds:duration}，{master:node} 才开始发送数据"
  impact: 等待期间从节点收不到数据。如果主节点要先保存很大的数据集，这样的等待是正常的。
  explain: "收到 PSYNC 后，主节点执行 fork，等子进程写出文件时再发送；在此之前只发送空行。等待时间长，有以下原因之一：repl-diskless-sync-delay（默认 5 秒，等待其他从节点加入），\
    要先等另一个子进程结束，发送之前要把文件写入慢速磁盘，或者主节点很大，fork 耗时较长。"
  evidence:
    "{master:node} to {replica:node}": "{master:node} 到 {replica:node}"
    "no data for {seconds:duration} after PSYNC: frame {frame}, tcp.stream eq {stream}":
      "PSYNC 之后 {seconds:duration}没有数据：第 {frame} 帧，tcp.stream eq {stream}"
  fix:
    - 检查主节点是否配置了同步延迟，或正忙于保存或 AOF 重写。
closed-without-reply:
  title: 请求尚未得到应答，连接就已结束
  message: &closed "{client} 发往 {node:node} 的 {requests:number} 个请求没有得到应答。{how}{activity}"
  impact: 这些请求会失败，客户端无法知道服务器是否执行了它们。
  explain: "服务器退出、客户端超过某项缓冲区限制或客户端被终止时，服务器都不会返回错误。已经忘记某个连接的防火墙或 NAT \
    会以服务器的名义用 RST 响应下一个请求。只有 RST 的 TTL 不同时，客户端主机上的抓包才能区分这些情况。"
  words:
    how:
      reset: "服务器或路径上的设备重置了 {connections:number} 个连接"
      closed: "服务器或代理关闭了 {connections:number} 个连接"
    activity: { idle: "，此前连接至少空闲了 {idle_seconds:duration}", busy: "" }
    why:
      command: "{admin} 刚刚发送了 {admin_command}"
      idle_reset: "防火墙、NAT 或负载均衡器很可能会丢弃空闲连接，因为 RST 的 TTL（{reset_ttl}）与服务器的数据包不同"
      path_reset: "RST 很可能来自防火墙或代理，它的 TTL（{reset_ttl}）与服务器的数据包不同"
      big_request: "请求很可能超过了 client-query-buffer-limit"
      idle_closed: "客户端重用了已被关闭的连接，很可能是因为 timeout 设置"
  evidence:
    "{client} to {node:node}": "{client} 到 {node:node}"
    "first request without a reply: frame {frame}": "首个没有回复的请求：第 {frame} 帧"
  fix:
    - 查看 client-query-buffer-limit。让应用发送更小的请求，或提高上限。
    - 查看服务器的 timeout，让客户端连接池在此之前关闭空闲连接。
    - 把 tcp-keepalive 设得远低于防火墙或 NAT 的空闲超时（至多 {idle_seconds:duration}）。此设置只对新连接生效。
    - 查看 {client} 与服务器之间的防火墙和代理的日志。
    - 如果该命令不在计划内，请查明是 {admin} 上的哪个程序发送的。
    - 在日志中查找超过缓冲区限制或重启的记录。如果没有，请检查路径上的防火墙、代理及其空闲超时。
  cases:
    explained: { message: *closed, cause: "{why}" }
client-misuse:
  title: 客户端误用连接
  rests_on: "请求的顺序和时间"
  explain: 服务器照常执行请求，所以它的计数器和慢日志都看不出问题。错误只体现在一个连接上请求的顺序和时间中。
  evidence:
    "{client} to {node:node}": "{client} 到 {node:node}"
    "frame {first_frame}, tcp.stream eq {stream}": "第 {first_frame} 帧，tcp.stream eq {stream}"
  cases:
    behind_blocking:
      message: "{client} 让阻塞命令和其他命令共用一个连接：{count:number} 次"
      impact: 其他命令要等到阻塞命令返回。
      fix:
        - 让应用为阻塞命令使用单独的连接。
    abandons_blocking:
      message: "{client} 有 {count:number} 次在阻塞命令期间断开连接，很可能是因为套接字超时短于命令的超时"
      impact: 它不断重连，其间弹出的元素会丢失。
      fix:
        - 把应用的套接字超时设得比阻塞命令的超时更长。
    abandons_pipeline:
      message: "{client} 没有读取流水线的回复就关闭连接：{count:number} 次"
      impact: 服务器会丢弃尚未读取的请求。
      fix:
        - 让应用读完所有应答后再关闭连接。
    reads_while_muted:
      message: "{client} 在仍处于 CLIENT REPLY OFF 的连接上读取键：{count:number} 次"
      impact: 这些请求永远得不到回复。
      fix:
        - 让应用在把连接归还连接池之前重新开启应答。
    malformed_request:
      message: "{client} 发送的请求中长度与数据不符：{count:number} 次"
      impact: 值被截断后存入，或者连接被关闭。
      fix:
        - 让应用按字节而不是字符计算长度，并让每个线程使用自己的连接。
    reads_from_now:
      message: "{client} 每次 XREAD 都传入 $，而不是上次读到的 id：{count:number} 次"
      impact: 两次调用之间到达的条目会被跳过。
      fix:
        - 让应用只在第一次 XREAD 时传入 $，之后传入最后收到的 ID。
    open_transaction:
      message: "{client} 让一个连接停留在 MULTI 中：{count:number} 次"
      impact: 它的命令得到 QUEUED，却不会执行。
      fix:
        - 让应用在所有代码路径上都先发送 EXEC 或 DISCARD，再把连接归还连接池。
    split_request:
      message: "{client} 把请求拆成多次 TCP 写入，很可能没有设置 TCP_NODELAY（{count:number} 次）"
      impact: 每个请求都要为延迟 ACK 等待 40 ms。
      fix:
        - 让应用设置 TCP_NODELAY，或一次写出整个请求。
    expiry_in_past:
      message: "{client} 设置的过期时间在过去（{count:number} 次）。客户端的时钟、时区或时间单位可能有误"
      impact: 这些键会立即被删除。
      fix:
        - 检查 {client} 的时钟、时区和时间单位，或让应用改用 EXPIRE 指定时长。
    expiry_in_ms:
      message: "{client} 设置过期时间所用的单位小了 1000 倍：{count:number} 次"
      impact: 这些键永远不会过期。
      fix:
        - 更正应用中的时间单位：EXPIREAT 以秒为单位，PEXPIREAT 以毫秒为单位。
failover-harmful:
  title: 手动故障转移没有顺利完成
  message: "{client} 向 {node:node} 发送了 {typed}，{how}"
  impact: 每次故障转移都会暂停并重定向该分片的客户端；FORCE 和 TAKEOVER 会丢弃尚未复制的写入。
  explain: 普通的 CLUSTER FAILOVER 会等到从节点拥有全部写入。FORCE 和 TAKEOVER 不会等，所以只适用于已宕机的主节点。
  words:
    how:
      timed_out: "该节点仍是从节点。随后发往主节点的请求等待了 4 秒以上，可能是从节点落后，故障转移超时"
      writes_lost: "当时该从节点落后于主节点。从节点尚未收到的写入已丢失"
  evidence:
    "{client} to {node:node}": "{client} 到 {node:node}"
    "{typed}: frame {frame}": "{typed}：第 {frame} 帧"
    "PSYNC of the former master": "原主节点的 PSYNC"
    "at least {lost_bytes:bytes} ahead": "至少领先 {lost_bytes:bytes}"
  fix:
    - 让 {client} 上的工具等从节点完成同步后再发起故障转移。
    - 由应用重新执行丢失的写入。主节点仍在运行时，不要用 FORCE 或 TAKEOVER 进行故障转移。
keys-missing:
  title: 键在一个节点上，却从没有它们的另一个节点读取
  message: "{client} 在 {node:node} 上找不到另一个节点曾有的键（{count:number} 次）：{why}"
  rests_on: "另一个节点曾返回过的键却未命中"
  impact: "应用看到已确认的写入消失，却收不到错误。"
  words:
    why:
      slot: "槽被 CLUSTER SETSLOT NODE 重新分配，抓包中未见其键被迁移"
      failover: "一个从节点被提升，当时很可能尚未收到这些写入"
      replica: "客户端读取的从节点很可能尚未收到这些写入"
      independent: "同一个键的请求似乎被分散到了互不相关的主节点"
    proof: { shown: 确认了, likely: 很可能确认了 }
    sync:
      synced: 这些写入已在全量同步中被丢弃
      unseen: 旧主节点成为从节点时，这类写入会丢失
  explain: "一个键曾在某节点上被写入或读到，抓包中没有删除或过期，之后在这个节点上却读不到。节点的角色和此前的事件说明了原因。\
    故障转移后，仍在运行的旧主节点在被降级之前会继续接受写入，Sentinel 大约需要十秒才将其降级。随后的全量同步会替换它的数据集。"
  evidence:
    "{client} to {node:node}": "{client} 到 {node:node}"
    "empty reply: first in frame {first_frame}, tcp.stream eq {stream}":
      "空回复：首次在第 {first_frame} 帧，tcp.stream eq {stream}"
    "{old:node} to {node:node}": "{old:node} 到 {node:node}"
    "PSYNC was answered with a full sync: frame {frame}": "PSYNC 得到的应答是全量同步：第 {frame} 帧"
    "replication offset about {ahead:bytes} ahead of the new master": "复制偏移量比新主节点领先约 {ahead:bytes}"
  fix:
    - 让应用在写入后从主节点读取，或在读取从节点之前调用 WAIT。
  cases:
    slot:
      fix:
        - 原所有者会删除这些键，请从备份恢复。今后应先迁移槽中所有的键，再变更槽的归属。
    failover:
      fix:
        - 重新写入丢失的键。对故障转移后必须保留的写入使用 WAIT。
    independent:
      fix:
        - 不要在相互独立的主节点之间做负载均衡，并让所有客户端使用相同的分片方式。
    discarded:
      title: 旧主节点确认了新主节点从未收到的写入
      message: "旧主节点 {old:node} 在 {at:time} 之前的 {seconds:duration}内{proof}新主节点 {node:node} 没有收到的写入。{sync}"
      impact: 客户端的这些写入没有收到错误。
      fix:
        - 检查旧主节点的角色。如果它仍是主节点，请把它的客户端切换到 {node}，并在它同步之前备份。
        - 重做应用在这段时间内发往 {old} 的写入。
        - "计划内的故障转移应先停止写入，因为 SENTINEL FAILOVER 和 REPLICAOF NO ONE 之后旧主节点仍可写。\
          min-replicas-to-write 可以限制网络分区时的损失，但在已连接的从节点太少时会拒绝写入。"
noisy-client:
  title: "一个客户端向节点发送大量请求，其他客户端在等待"
  message: "{client} 向 {node:node} 发送大量 {command}（占该节点被抓到的请求的 {percent}%）。客户端 {victim} 等待应答\
    最长达 {ms} ms"
  impact: "节点轮流处理各连接的流水线，小请求要排在大批量之后。"
  explain: "一台主机发出了某节点几乎所有的请求，速度超过节点的处理能力。基准测试、导入和重试循环都会这样。"
  evidence:
    "{client} to {node:node}": "{client} 到 {node:node}"
    "{calls:plural(request)}, first in frame {first_frame}": "{calls:number} 个请求，首次在第 {first_frame} 帧"
  fix:
    - 停止 {client} 上的任务，或减少其连接数、缩短管道并加以限速。
client-never-starts:
  title: 客户端卡在最初的几个请求上
  message: "{client} 建立了连接，但在抓包中没有发送任何数据命令"
  cause: "{why}"
  rests_on: "客户端放弃之前发送的命令"
  impact: "应用很可能无法读写任何数据。"
  words:
    why:
      master_name: Sentinel 不知道它询问的主节点名称
      hello_first: 它在发送密码之前发送 HELLO，然后放弃
      client_command: 一条 CLIENT 命令被拒绝（比服务器新，或已被禁用），它就放弃了
      no_fallback: 它的 HELLO 被拒绝，而它不会退回 RESP2
  explain: 客户端库先发送 HELLO，或向 Sentinel 询问主节点。如果客户端能继续，此时的拒绝并无害处。而这个客户端断开了连接。
  evidence:
    "{client} to {node:node}": "{client} 到 {node:node}"
    "{count:plural(attempt)}, first in frame {first_frame}": "{count:number} 次尝试，首次在第 {first_frame} 帧"
  fix:
    - 在客户端中配置 Sentinel 所监控的主节点名称。
    - 升级客户端库，使其在 HELLO 中完成认证，或将其配置为使用 RESP2。
    - 关闭会发送被拒命令的客户端选项，例如连接名称或库信息。
    - 把客户端库配置为使用 RESP2。
one-request-per-round-trip:
  title: 客户端逐个发送大量请求
  message: "{client} 在 {ms:number} 毫秒内向 {node:node} 发送了 {requests:number} 个 {command} 请求，每个都等到应答后才发送下一个"
  rests_on: 请求的节奏与网络往返时间一致
  impact: 无论节点多快，每个请求都要花费一次网络往返。
  explain: "逐个发送请求的循环几乎把所有时间都花在等待网络上。每条命令都很快，所以服务器的统计和慢日志里看不出问题。\
    pipeline 或 MGET 这类多键命令，整批只需要一次往返。"
  evidence:
    "{client} to {node:node}": "{client} 到 {node:node}"
    "from frame {first_frame}, tcp.stream eq {stream}": "从第 {first_frame} 帧起，tcp.stream eq {stream}"
  fix:
    - 让应用程序用 pipeline 发送这些请求，或者使用 MGET 这类多键命令。
