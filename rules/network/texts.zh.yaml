address-balanced:
  title: 一个地址通向多台服务器，其中有主节点
  message: "到 {node:node} 的连接被负载均衡器、Kubernetes Service 或 DNS 分散到了一个主节点及其从节点上"
  impact: 连接落到从节点上时，写入就会以 READONLY 失败。
  explain: "每个服务器进程都有自己的 run_id，而到这个地址的新连接得到了不同的值。除非存在复制关系，服务器之间不共享\
    数据，而且只有主节点接受写入。手动查看：多次执行 redis-cli INFO server，比较 run_id。"
  evidence:
    "INFO server on new connections to {node:node}": "到 {node:node} 的多个新连接上的 INFO server"
    "run_id differs": "run_id 不同"
    "role:master on {addresses}": "{addresses} 上为 role:master"
  fix:
    - 让这个地址只指向一个主节点：按角色选择服务器，或者让客户端询问 Sentinel。
    - 把主节点改为从节点之前先做备份，因为它的数据会被覆盖。
  cases:
    masters:
      message: "到 {node:node} 的连接被负载均衡器、Kubernetes Service 或 DNS 分散到了互不相关的多个主节点上"
      impact: 一个连接写入的数据，下一个连接读不到。
    name:
      title: 一个主机名解析到多个互不相关的主节点
      message: "{name} 解析到 {masters:number} 个主节点，它们之间没有复制关系"
      impact: 如果客户端连接这个名字，一个连接写入的键在下一个连接上可能读不到。
      fix:
        - 为客户端提供只解析到一个主节点的名字。
        - 如果这些服务器应当有相同的数据，请在把主节点改为从节点之前先做备份，因为它的数据会被覆盖。
address-lost:
  title: 一个活着的节点宣告了错误的地址，谁也找不到它
  message: "{node}（{role}）似乎仍在运行，但其他节点无法通过它宣告的地址访问它。{how}"
  impact: 客户端和从节点被引向错误的地方，而 cluster_state 仍是 ok，也没有人进行故障转移。
  words:
    how:
      bound_elsewhere: 服务器绑定的是另一个地址
      refused: 连接被拒绝，可能是地址有误，或者 bind 设置中缺少该地址
      unreachable: 可能是地址或 bind 设置有误，也可能是防火墙阻断了客户端端口和总线端口
      loopback: 该节点宣告的是回环地址
      duplicate: 另一个节点的主机使用了相同的 IP 地址
      other_node: 该节点宣告的是 {address}，但在该地址应答的是另一个节点
      forwarded: 该端口被转发到了另一个节点
  explain: "节点在每条消息中都把自己的地址告诉其他节点，它们再转告客户端。错误的 cluster-announce-ip、复制来的配置文\
    件，或容器下面变了的地址，会把所有人引错。节点自己与其他节点的连接仍在，所以它被视为存活。手动查看：其他节点的 \
    CLUSTER NODES 显示它没有地址（noaddr）或已断开（disconnected）。"
  evidence:
    "CLUSTER NODES of {observers:plural(node)}": "{observers:number} 个节点的 CLUSTER NODES"
    "{id}, {role}, {slot_count:plural(slot)}: no working address": "{id}，{role}，{slot_count:number} 个槽：没有可用的地址"
    "{id}, {role}: no working address": "{id}，{role}：没有可用的地址"
    "responds as {other}": "以 {other} 的身份应答"
  fix:
    - 在 ID 为 {id} 的节点所在主机上，查看服务器监听哪些地址。如果宣告的地址正确却不在其中，把它加入配置文件的 bind。
    - 如果宣告的地址有误，让该节点宣告 REAL_IP，即其他节点能连到它的 IP 地址。REAL_NODE 是它实际应答的主机和端口。
    - 如果其他节点一分钟内仍找不到该节点，重新引入它。REAL_PORT 是它的客户端端口。
  cases:
    reported:
      title: 节点没有某个主节点的地址
      message: "{node:node} 没有 {peer} 的地址，而它是槽 {slots} 的主节点"
      impact: 向该节点请求这些槽的客户端会被重定向到空地址，且不会发生故障转移。
      fix:
        - 该主节点仍拥有槽时，不要把它移出集群。让 rcdoctor 查找它并规划修复。
    duplicate_address:
      fix:
        - 在 {twin} 上找到带有重复地址的网卡，并删除该地址。
        - 如果此后一分钟内其他节点仍找不到该节点，重新引入它。
      message: 其他节点没有 {node}（{role}）的地址。{how}
    forwarded:
      fix:
        - 以 root 身份找到转发客户端端口的 NAT 规则并删除。该规则也可能在途经的路由器上。
    noaddr:
      message: 其他节点没有 {node}（{role}）的地址。{how}
announce-bus-port-wrong:
  title: 节点没有监听自己宣告的总线端口
  message: "{node:node} 宣告的总线端口是 {announced}，实际监听的是 {listening}"
  impact: 它只靠自己发起的连接留在集群中；新节点无法通过它加入。
  explain: "cluster-announce-bus-port 告诉其他节点用哪个端口访问本节点的集群总线，用于容器和 NAT 等外部端口不同的环\
    境。这里宣告的端口并没有监听。由于它自己发出的 ping 仍能到达，其他节点不会把它标记为 FAIL，cluster_state 仍为 ok。\
    手动查看：在其他节点的 CLUSTER NODES 中，@ 后面的端口号不对，连接状态为 disconnected。"
  evidence:
    "probe of port {announced} on {host} from here": "从本机探测 {host} 的端口 {announced}"
    "CLUSTER NODES of the other nodes": "其他节点的 CLUSTER NODES"
    "{disconnected} of {observers} nodes show the link as disconnected": "{observers} 个节点中有 {disconnected} 个显示链路已断开"
    "probe of port {announced} from here": "从本机探测端口 {announced}"
  fix:
    - "让 {node} 宣告它实际监听的总线端口"
    - "写盘，使 {node} 重启后仍然有效"
    - 让节点宣告它实际监听的总线端口。如果经过 NAT 或端口映射，把 0 换成转发到 {listening} 的外部端口。
  cases:
    tls_switched:
      message: "{node:node} 宣告的总线端口是 {announced}，实际监听的是 {listening}"
      cause: 修改 tls-cluster 后没有重启
      impact: 其他节点无法连接该节点，会认为它已宕机。
      fix:
        - "让 {node} 宣告它实际监听的总线端口"
        - 让节点宣告它当前的总线端口。不要持久化这个值，因为下次重启后端口会改变。
    until_restart:
      title: 节点的总线端口会在下次重启时改变
      message: "{node:node} 宣告的总线端口是 {announced}，但在 tls-cluster {tls} 下，重启后会监听端口 {next_port}"
      impact: 目前没有故障；执行 CONFIG REWRITE 并重启后，其他节点将无法连接该节点。
      fix:
        - "手动编辑配置文件，使其包含下面这一行，且不含 cluster-announce-bus-port。不要让服务器重写该文件，否则旧端口会\
          被持久化。"
        - 以 root 身份向其他节点开放新的总线端口。
        - 然后逐个重启节点，先重启从节点。
announce-ip-wrong:
  title: 节点在自己宣告的地址上没有应答
  message: "{node:node} 宣告的地址是 {claimed}，但 rcdoctor 无法通过该地址连接到它"
  impact: 无法连通该地址的客户端和从节点连接不上该节点，即使 cluster_state 仍为 ok。
  explain: "cluster-announce-ip 和 cluster-announce-port 是节点告诉其他节点的自身地址，其他节点又会把它告诉客户端，\
    用于容器和 NAT 环境。从另一台主机复制来的值，或旧网络、旧端口映射留下的值，会指向没有应答或由另一个节点应答的地\
    址。已有的总线连接仍然有效，所以没有节点被标记为 FAIL；受影响的是客户端和从节点。在抓包中，节点自己的消息显示了\
    它的真实地址。手动查看：在宣告的地址上执行 CLUSTER MYID 会失败，或返回另一个 ID。"
  evidence:
    "CLUSTER MYID at {claimed}": "{claimed} 上的 CLUSTER MYID"
    "announces {announced} but sends from {host}: frame {frame}": "宣告的是 {announced}，却从 {host} 发送：第 {frame} 帧"
    "{client} to {announced}": "{client} 到 {announced}"
    "connection failed: first in frame {first_frame}": "连接失败：首次在第 {first_frame} 帧"
    "connect to {claimed}": "连接 {claimed}"
  fix:
    - 让 {node} 宣告它实际使用的地址
    - 写盘，使 {node} 重启后仍然有效
    - 让节点宣告它的实际地址。如果经过 NAT 或端口映射，把空值换成客户端能连到该节点的 IP 地址。
    - 再次扫描，确认从节点已重新连接。
  cases:
    container_loopback:
      title: 容器中的节点宣告了回环地址
      message: "{place}：{node:node} 宣告了回环地址，而在其他每个容器中，这个地址都指向那个容器自己"
      impact: 节点之间无法互相连接，redis-cli --cluster create 会一直等待。
      fix:
        - 如果所有客户端都在容器网络内，删除 cluster-announce-ip。
        - "否则，宣告一个客户端和容器都能访问的主机地址。发布客户端端口和总线端口，并把 cluster-announce-port 和 \
          cluster-announce-bus-port 设为发布后的端口。"
    port:
      title: 节点在自己宣告的客户端端口上没有应答
      fix:
        - 让 {node} 宣告它实际使用的端口
        - 写盘，使 {node} 重启后仍然有效
        - 让节点宣告它实际监听的端口。如果经过 NAT 或端口映射，把 0 换成客户端能连到该节点的端口。
        - 再次扫描，确认从节点已重新连接。
    capture:
      message: "某个节点宣告的是 {announced}，但实际地址是 {real:address}。{client} 无法连接宣告的地址（首次在第 \
        {first_frame} 帧）"
      impact: 得知这个地址的节点和客户端都连不上该节点。
      fix:
        - 让节点宣告它的实际地址。
        - 让节点宣告它实际监听的端口。
    for_clients:
      title: 节点向客户端宣告了它并不应答的地址
      message: 客户端被引向 {claimed} 去找 {node:node}，但从这里看它在那里没有应答
      cause: 它通过 {setting} 宣告了这个地址
      impact: 同样连不上那里的客户端在 MOVED 之后会失败；节点之间不受影响。
      fix:
        - 如果客户端也连不上该地址，把 {setting} 设为 NEW_VALUE，即客户端能访问的地址或端口。
    from_here:
      title: rcdoctor 无法通过节点宣告的地址连接到它
      impact: 与 rcdoctor 处于同一网络的客户端连不上该节点。其他客户端可能不受影响。
      fix:
        - "请从客户端所在的主机扫描。如果该地址在那里可用，就不需要修改。否则，把 {setting} 设为客户端和其他节点都能\
          访问的值。"
    hostname:
      title: 无法通过节点宣告的主机名连接到它
      impact: 如果该名称在客户端那里的解析结果相同，被重定向的客户端就到不了该节点。
      fix:
        - 查看该名称的解析结果，并更正 DNS 或 /etc/hosts 中的记录。
        - 如果名称本身有误，改为宣告 NEW_HOSTNAME，即能解析到该节点的名称。
bind-loopback-only:
  title: 节点只监听回环地址，其他主机连不到它
  message: "{node:node} 只监听 {value}，其他主机（例如 {other:node} 所在的主机）连不到它"
  impact: 其他主机连不到它，它自己的总线连接也从回环地址发出而失败。
  words:
    source:
      sockets: "{machine} 的套接字"
    effect:
      mislead: 同一主机上的节点会记下回环地址，并把远程客户端重定向到该地址。
      fail: 该节点无法连接其他主机上的节点。
  explain: "bind 决定服务器监听哪些地址，3.2 起自带的 redis.conf 写的是 127.0.0.1。7.0 之前，节点还从其中第一个地址\
    发起总线连接。6.0 之前，这些连接因此出不了本机，日志反复出现 “creating socket: Invalid argument”。手动查看：\
    CONFIG GET bind，以及节点的日志。"
  evidence:
    "lists a node as {listed}": "把一个节点列为 {listed}"
  fix:
    - 确认服务器有密码或防火墙保护，然后把主机的网络地址加到 bind 设置的最前面。
    - 然后重启服务器。
    - 如果 bind 已经用前缀 "-" 列出了主机的地址，则无需修改文件。该前缀使服务器在地址可用之前就启动了。
  cases:
    alone:
      message: "{node:node} 只监听 {value}，其他主机和容器连不到它"
      impact: 客户端无法连接，通过发布的端口也不行。
    container:
      message: "{node:node} 只监听 {value}，除非它的容器或 Pod 中有代理转发这两个端口，否则 {other:node} 连不上它"
      impact: 各节点无法组成集群，客户端也无法连接。
      fix:
        - 先设置密码，然后替换 {source} 这一行。
    loopback_first:
      title: 节点的 bind 设置以回环地址开头
      message: "{node:node} 从回环地址发起集群总线连接"
      cause: 该地址排在其 bind 设置的第一位
      impact: "{effect}"
      fix:
        - 宣告主机的网络地址，以更正其他节点记录的地址。
        - 把该地址放在 bind 设置的最前面。
        - 在配置文件中把该地址放在 bind 设置的最前面，然后重启服务器。
    local_replica:
      message: 从节点 {node:node} 只监听 {value}
      impact: 该从节点只为本机的客户端服务，这可能是有意的。如果它被提升，其他主机将无法连接它。
    sentinel:
      title: Sentinel 的 bind 设置以回环地址开头
      message: "Sentinel {node:node} 从回环地址发起连接"
      cause: 该地址在它的 bind 设置中排在第一位
      impact: 该 Sentinel 无法连接其他主机上的服务器，也无法参与故障转移。
      fix:
        - 在 {source} 的 bind 行中，把网络地址放在第一位。此更改在下次启动时生效。
bus-port-blocked:
  title: 节点能应答客户端，但集群总线端口被阻断
  message: "{node:node} 能应答客户端，却不能应答其他节点"
  cause: 总线端口 {bus_port} 被阻断
  impact: 如果两个方向都断了，健康的节点会被标记为 FAIL 并被取代；新节点无法通过它加入。
  words:
    itself:
      sending: 而它自己仍在发送消息
      silent: 也没有抓到它的消息，所以它的主机可能已停机
  explain: "每个节点有两个端口：一个用于客户端，另一个用于节点之间的通信，即集群总线。未另行设置时，总线端口是客户端\
    端口加 10000；配置文件中不会写出这一规则，配置防火墙时也常常忘记它。每个节点都与其他所有节点建立总线连接，并向它\
    们发送 ping。超过 cluster-node-timeout 仍没有应答，就认为“该节点已失效”。如果只有一个方向被阻断，该节点自己的 \
    ping 仍能到达，其他节点就认为它还活着。所以各处的 cluster_state 仍为 ok，直到别处也出现故障。宣告了错误的总线端\
    口（cluster-announce-bus-port）效果相同：其他节点会连到错误的地方。在抓包中，发往总线端口的 SYN 既没有应答也没有\
    被拒绝。手动查看：在其他节点的 CLUSTER NODES 中，它的 ping-sent 时间（第五个字段）很旧；从它们的主机执行 nc -vz \
    HOST BUSPORT 会失败。连接状态一列会来回变化，不能只看它。"
  evidence:
    "connections from the hosts of other nodes": "从其他节点所在主机发起的连接"
    "{tried} fail": "{tried} 个失败"
    "probe of port {bus_port} on {host} from here": "从本机探测 {host} 的端口 {bus_port}"
    "CLUSTER NODES of the other nodes": "其他节点的 CLUSTER NODES"
    "{waiting:plural(node)} waiting for a ping reply, the longest for {ping_age_seconds:duration}":
      "{waiting:number} 个节点在等待 ping 的回复，最长已等 {ping_age_seconds:duration}"
    "{votes} of {observers} nodes mark the node PFAIL or FAIL": "{observers} 个节点中有 {votes} 个把该节点标记为 PFAIL 或 FAIL"
    "{client} to {server:node}": "{client} 到 {server:node}"
    "unanswered SYN, {count:plural(time)}: first in frame {first_frame}":
      "SYN 没有得到应答，{count:number} 次：首次在第 {first_frame} 帧"
  fix:
    - 以 root 身份向其他节点开放总线端口。不要向别的主机开放，因为集群总线没有密码。
    - 从另一个节点测试该端口。
    - 如果没有防火墙拦截，检查节点宣告的端口。除 0 以外的值都必须通向总线实际监听的端口。
    - 如果端口是开放的，而集群总线使用 TLS，请检查各节点是否信任彼此的证书。
  cases:
    creation:
      impact: 各节点无法互相加入，因此无法创建集群。
    capture:
      title: 节点的总线端口无法到达
      message: "{node:node} 的集群总线端口没有响应来自 {hosts:number} 台主机的 {count:number} 次连接尝试（首次在第 \
        {first_frame} 帧）。{itself}"
      impact: 无法 ping 通该节点的节点可能在 cluster-node-timeout 之后将其标记为 PFAIL。
      fix:
        - 从 {client} 测试客户端端口。如果同样超时，说明主机已停机或被隔离，请跳过其余步骤。
        - 以 root 身份向所有其他节点开放总线端口。
        - 从 {client} 测试该端口。
    reported:
      title: 新节点无法通过集群总线互相认识
      message: 输出在 redis-cli 等待节点互相认识时结束：它们的总线端口可能不通
      rests_on: "输出中止的位置"
      impact: 集群没有创建成功。
      fix:
        - 开放或发布每个节点的总线端口（客户端端口 + 10000），且只允许其他节点访问。
        - 创建集群时使用节点之间能互相访问的地址。只有所有节点共用一个网络命名空间时，才能使用 127.0.0.1。
    from_here:
      title: rcdoctor 连不上新节点的集群总线端口
      message: rcdoctor 连不上 {node:node} 的集群总线端口 {bus_port}，该节点还没有加入集群
      impact: 如果该端口对其他节点也不开放，该节点就无法加入它们。
bus-pubsub-flood:
  title: PUBLISH 消息淹没了集群总线
  message: "{node:node} 每秒通过集群总线发送 {per_second:number} 条 PUBLISH 消息{period}"
  words:
    period:
      average: （启动以来的平均值）
  impact: 每个节点都要处理这些消息中的每一条，所以增加节点会加重负载。如果某条连接跟不上，ping 会排在这些消息后面。
  explain: "在集群中，普通的 PUBLISH 会发给所有节点，无论那里是否有订阅者，每次还要加上 2.2 kB 的消息头（Valkey 8 起\
    为 16 字节）。在 50 个节点的集群中，每秒 1000 条消息会变成 49000 条，而总线本来是用于 ping 和投票的。手动查看：\
    对比 CLUSTER INFO 中的 cluster_stats_messages_publish_sent 与 cluster_stats_messages_sent。"
  evidence:
    "{publish_sent} of {messages_sent} messages sent": "在发出的 {messages_sent} 条消息中占 {publish_sent} 条"
    "{count:plural(message)} with {bytes:bytes}: first in frame {first_frame}":
      "{count:number} 条消息，共 {bytes:bytes}：首次在第 {first_frame} 帧"
  fix:
    - "用 SPUBLISH 和 SSUBSCRIBE（7.0+）代替 PUBLISH 和 SUBSCRIBE，使消息只在一个分片内传播。否则，减少消息的数量和\
      大小，或者把 Pub/Sub 迁到单独的服务器。"
  cases:
    capture:
      message: 在抓到的流量中，总线上 {percent}% 的字节是 {node:node} 转发的发布消息：{count:number} 条，{bytes:bytes}
    overflow:
      title: 节点因缓冲区满而断开过集群总线连接
      message: "{node:node} 启动以来因超过 cluster-link-sendbuf-limit 而断开过 {dropped:number} 次集群总线连接"
      impact: 这些连接上排队的消息（通常是 PUBLISH 消息）没有送达。
bus-way-out-blocked:
  title: 节点连不到其他节点的总线端口，而它们能连到它
  message: "{node:node} 无法向其他 {peers:number} 个节点建立集群总线连接，但入站的总线连接正常"
  impact: 它只靠其他节点发起的连接；一旦其他节点自己的连接也断开，健康的节点就会被当成已失效。
  explain: "每个节点都主动与其他所有节点建立自己的总线连接。其他节点到这个节点的连接正常，因此大家都认为彼此活着；它\
    自己发起的连接却得不到应答。所以被阻断的是从这台主机出去的流量：出站过滤规则，或者没有放行总线端口的安全组。手动\
    查看：这个节点的 CLUSTER NODES 中，其他所有节点的 ping-sent 时间都很旧。"
  evidence:
    "connect from the host of {node} to {example}": "从 {node} 所在的主机连接 {example}"
    "{example}: ping unanswered for {since_seconds} s": "{example}：ping 已有 {since_seconds} 秒没有得到应答"
  fix:
    - 放行到其他节点总线端口的出站连接。以 root 身份查找拦截这些连接的防火墙规则，并检查云安全组。
    - 在 NetworkPolicy 中放行到其他 Pod 总线端口的出站流量。
    - 测试到其中一个节点的连接。如果本主机没有拦截，请检查其他主机的入站规则是否包含它的地址。
client-address-doubtful:
  title: 应用使用的某个地址可能对它不可用
  message: "{what}"
  impact: 应用可能连接失败，或者访问的不是所检查的这些服务器。
  words:
    what:
      no_host: 槽映射表中缺少某个节点的主机（{address}）
      ipv6: 槽映射表中有 IPv6 地址，例如 {address}
      loopback: 槽映射表中有回环地址 {address}，远程客户端无法使用
      host_name: 槽映射表中有主机名，例如 {address}
      bus_port: "{address} 是某个节点的集群总线端口"
      no_slots: 错误消息中的节点（{address}）没有槽
      reachable: rcdoctor 能访问错误中提到的 {address}，它不是种子节点
      stranger: 错误消息中的地址（{address}）不属于 rcdoctor 找到的任何节点
      not_counted: 没有节点统计到 {address} 错误
  explain: 集群客户端原样使用槽映射表中的地址。它们可能对 rcdoctor 可用，却对另一个网络中的应用或无法解析它们的客户端库不可用。这些都不能证实原因。
  fix:
    - 打印运行中的应用实际使用的主机和端口，并在应用所在的主机上运行 rcdoctor。
client-route-fails:
  title: rcdoctor 沿客户端访问节点的路径连接失败
  message: 本机上的客户端无法使用 {node:node}：{detail}
  impact: 以同样方式连接的应用也会失败。
  explain: rcdoctor 像客户端一样连接：先连种子节点，再连槽映射表中的每个地址。单独的失败可能只是因为给 rcdoctor 的地址或选项有误；如果应用报告同样的错误，它就能证实原因。
  fix:
    - 在应用所在的主机上测试连接。
clock-skew:
  title: 某个节点的时钟与其他节点不同
  message: "{node:node} 的时钟与多数节点相差 {difference_seconds:duration}（{direction}）"
  impact: "有过期时间的键在它的从节点上以及故障转移之后，会提前或推迟 {difference_seconds:duration} 过期；日志无法比\
    较。"
  words:
    direction:
      ahead: 偏快
      behind: 偏慢
  explain: "过期时间以时刻的形式保存：中午过期的键，以持有它的节点的时钟为准。故障转移或迁移到时钟偏快的节点之后，键\
    会提前消失。选举和 ping 使用同一时钟的时间差，不受影响；但时钟跳变会使 ping 看起来很旧。手动查看：在两个节点上执\
    行 redis-cli TIME；在主机上执行 timedatectl。"
  evidence:
    "{difference_ms} ms {direction} the median of {nodes} nodes": "与 {nodes} 个节点的中位数相比{direction} {difference_ms} 毫秒"
  fix:
    - 以 root 身份启用 NTP。如果时钟向前跳变，带 TTL 的键会相应提前过期。
    - 在运行该容器的主机上启用 NTP，因为容器使用主机的时钟。
  cases:
    pair:
      message: "{node:node} 和 {other:node} 的时钟相差 {difference_seconds:duration}。两者都可能是错的"
hostname-unresolvable:
  title: 客户端被引到无法解析的主机名
  message: "{node:node} 对客户端宣告的名称是 {name}，而在运行 rcdoctor 的主机上无法解析它"
  impact: "与 rcdoctor 使用同一 DNS 的客户端无法跟随到该节点的重定向。如果名称在 cluster-announce-ip 中，其他节点也\
    需要解析它。"
  explain: "cluster-preferred-endpoint-type 为 hostname 时，节点把客户端引向彼此的 cluster-announce-hostname，而没有\
    人检查这个名称是否存在。也可能在客户端那里能够解析，只是在本机上不能。手动查看：CLUSTER SLOTS 显示名称；getent \
    hosts NAME 说明它能否解析。"
  evidence:
    "connect to {node}": "连接 {node}"
    "connect to {name}": "连接 {name}"
  fix:
    - 把该名称加入客户端使用的 DNS。如果名称有误，改为宣告 NEW_HOSTNAME，即能解析到 {node} 的名称。
    - 如果客户端的 TLS 或路由不依赖主机名，也可以在所有节点上把 cluster-preferred-endpoint-type 改为 ip。
  cases:
    reported:
      title: 主机名无法解析
      message: "{node:node} 无法解析名字 {name}"
      impact: 它连不上那台服务器；Sentinel 还会在每次解析时停顿，并可能无法替换主节点。
      fix:
        - 在服务器运行的环境中解析该名称。Docker 和 Kubernetes 会删除已停止容器的名称，因此应使用固定的地址。
        - 对于 Sentinel，还要启用 resolve-hostnames，否则它只接受 IP 地址。
moved-empty-host:
  title: 节点在重定向中不告诉客户端地址
  message: "{node:node} 重定向时不带地址（cluster-preferred-endpoint-type unknown-endpoint）"
  impact: 不认识这种形式的客户端会尝试连接空主机名。
  explain: "使用 unknown-endpoint 时，重定向的内容是 “MOVED 3300 :6379”，CLUSTER SLOTS 中也没有地址：客户端应当沿用\
    连接本节点时所用的地址。这只适合每个端口前面都是同一个负载均衡器的情况。许多客户端库很晚才支持这种形式。在抓包中，\
    收到这种重定向的客户端之后没有连接其他任何地方。手动查看：请求一个属于其他节点的键，看它的应答。"
  evidence:
    "{node:node} to {client}": "{node:node} 到 {client}"
    "MOVED or a slot map with an empty host, port {port}: first in frame {first_frame}":
      "MOVED 或槽映射中的主机为空，端口 {port}：首次在第 {first_frame} 帧"
  fix:
    - "让 {node} 把地址告诉客户端"
    - "写盘，使 {node} 重启后仍然有效"
  cases:
    capture:
      message: "{node:node} 把 {client} 重定向到端口 {port}，没有给出主机：{count:number} 次，首次在第 {first_frame} 帧"
      impact: 不认识这种形式的客户端无法使用其他节点的槽。
      fix:
        - 让节点在重定向中给出 IP 地址。
        - 如果集群只有这一个节点，还要把 cluster-announce-ip 设为客户端使用的地址。
moved-port-zero:
  title: 节点缺少客户端在其他节点上使用的 TLS 端口或明文端口
  message: "{clients}被重定向到 {host}:0，因为主节点 {node:node} 没有通告 {setting}"
  impact: 这些客户端无法访问该主节点的键。
  words:
    clients: { tls: TLS 客户端, plain: 不使用 TLS 的客户端 }
  explain: "节点向 TLS 客户端提供其他节点的 TLS 端口，向明文客户端提供明文端口。如果某个节点没有相应的端口，\
    MOVED 和 CLUSTER SLOTS 中的端口就是 0（Redis 7.2.11、8.8.0，Valkey 9.1.0），而集群状态仍为 ok。\
    这通常是因为迁移到 TLS 时遗漏了节点。"
  evidence:
    "host {host}, port 0": "主机 {host}，端口 0"
    "port {port}, no tls-port": "port {port}，没有 tls-port"
  fix:
    - 参照其他节点，在 {node} 上设置 tls-cert-file、tls-key-file 和 tls-ca-cert-file。
    - 在运行时和配置文件中把 {node} 的 {setting} 设为空闲端口。在此之前，该节点只接受另一种连接。
  cases:
    no_tls_port:
      message: "{node:node} 没有通告 tls-port，而其他节点有"
      impact: TLS 客户端得到的该节点端口为 0。只要该节点是主节点，这些客户端就无法访问它的键。
moved-question-mark:
  title: 客户端被重定向到“?”
  message: "{node:node} 只告诉客户端主机名，而 {nameless:number} 个节点没有主机名，例如 {other:node}"
  impact: 客户端向它请求没有主机名的节点上的键时，会收到主机为问号的 MOVED 而失败。
  explain: "cluster-preferred-endpoint-type 为 hostname 时，节点在重定向和 CLUSTER SLOTS 中用 \
    cluster-announce-hostname 表示其他节点。没有宣告名称的节点显示为 “?”。从别处看不出这个问题：节点之间使用地址通信。\
    手动查看：这个节点的 CLUSTER SLOTS 中，其他节点显示为 “?”。"
  evidence:
    "{node:node} to {client}": "{node:node} 到 {client}"
    "MOVED or a slot map with the host \"?\": frame {first_frame}": "MOVED 或槽映射中的主机为 \"?\"：第 {first_frame} 帧"
  fix:
    - 让 {node} 把地址而不是主机名告诉客户端
    - 写盘，使 {node} 重启后仍然有效
    - "让节点向客户端提供 IP 地址。如果客户端的 TLS 或路由依赖主机名，则改为在每个节点上设置 \
      cluster-announce-hostname。"
  cases:
    nameless_node:
      message: "{node:node} 没有宣告主机名，而 {nodes:number} 个节点只告诉客户端主机名：客户端被引向“?”"
      impact: "{node:node} 是主节点时，被重定向到它的请求会失败。它是从节点时，客户端无法从它读取。"
      fix:
        - 宣告 NEW_HOSTNAME，即能解析到 {node} 的名称。例如，另一个节点使用的是 {example}。
    capture:
      message: "{node:node} 把 {client} 引向“?:{port}”，因为它只告诉客户端主机名，而那个节点没有主机名：\
        {count:number} 次，首次在第 {first_frame} 帧"
      fix:
        - "让节点向客户端提供 IP 地址。如果客户端的 TLS 或路由依赖主机名，则改为在每个节点上设置 \
          cluster-announce-hostname。"
own-address-unknown:
  title: 节点不知道自己的地址
  message: "{node:node} 不知道自己的地址，给客户端的槽映射表中主机为空"
  impact: 原样使用该主机的客户端库（如 phpredis）无法连接。
  explain: "节点从其他节点发来的第一条消息中得知自己的地址。持有全部槽却从未见过其他节点的节点没有地址，所以 CLUSTER \
    SLOTS 中的主机为空。有些客户端库会改用种子节点的主机，有些则会去解析这个空名字。redis-cli 可以正常使用，因此问题\
    不易发现。"
  evidence:
    "host \"\", port {port}": "主机 \"\"，端口 {port}"
  fix:
    - 让节点宣告客户端连接它时所用的 IP 地址。
packet-loss:
  title: 通往某个节点的途中丢失数据包
  message: 往返 {node:node} 的途中丢失数据包
  impact: 每个丢失的数据包至少耽误 200 毫秒；请求会超时，其他节点可能以为它已失败。
  explain: "主机会立即接受连接，即使它的服务器停住了。这里有些尝试得到应答，有些没有，所以出问题的是途中：坏的网线或\
    端口、占满的链路、云实例的限制、随机丢包的防火墙。在抓包中，同一条连接上隔了一段时间又出现相同的字节。对局域网来\
    说，百分之一已经很高了。手动查看：ping -i 0.2 -c 50，以及两台主机上 nstat 的重传计数。扫描的时间很短，所以常常发\
    现不了百分之几的丢包。"
  evidence:
    "connect to {node:address}": "连接 {node:address}"
    "connections with other nodes": "与其他节点的连接"
    "{resent} of {sent:plural(packet)} retransmitted": "{sent:number} 个数据包中有 {resent} 个被重传"
    "interface {device}": "网络接口 {device}"
    "{errors:plural(packet)} with errors": "{errors:number} 个数据包出错"
    "queueing discipline of {device}": "{device} 的排队规则"
    "{queue}, which can be configured to drop packets": "{queue}，可配置为丢弃数据包"
    "cluster bus": "集群总线"
    "{peers:plural(link)} to other nodes affected": "{peers:number} 条到其他节点的链路受影响"
    "{count:plural(retransmission)} with {clients:plural(host)}, first connection in frame {first_frame}":
      "与 {clients:number} 台主机之间有 {count:number} 次重传，首个连接在第 {first_frame} 帧"
    "{client} and {host}": "{client} 与 {host}"
    "{count:plural(retransmission)}, first connection in frame {first_frame}":
      "{count:number} 次重传，首个连接在第 {first_frame} 帧"
  fix:
    - "{shaped} 上的排队规则 {queue} 可能丢弃数据包。如果并非有意设置，以 root 身份删除它。"
    - 测量每一跳的丢包率。
    - 以 root 身份检查网卡错误，以及丢弃数据包的防火墙规则。
  cases:
    capture:
      message: "{node:node} 的网络链路很可能在丢包或已饱和：{packets:number} 个包中有 {count:number} 个（{percent}%）\
        被重传"
      fix:
        - 检查网卡上的错误和丢包，同时检查交换机端口或云主机的网络限额。
    path:
      title: 两台主机之间丢失数据包
      message: "{client} 与 {node:node} 之间的路径丢包：{packets:number} 个数据包中有 {count:number} 个是重传"
      fix:
        - 在 {client} 上检查网卡错误，并测量每一跳的丢包率。故障可能在任一主机上，也可能在两者之间。
    from_here:
      message: rcdoctor 与 {node:node} 之间有数据包丢失。故障可能在任何一端
partition:
  title: 集群分裂成互相看不见的几部分
  message: 集群分裂成 {parts} 部分；{cut_off:number} 个节点被隔开：{nodes}
  impact: 处于少数派一侧的主节点在 cluster-node-timeout 之后停止接受写入，在此之前接受的写入可能会丢失。
  explain: "这些节点都能应答 rcdoctor，但两侧互相怀疑：它们之间的总线连接在两个方向上都断了。拥有超过一半带槽主节点\
    的一侧继续工作，选出接替者，并在网络恢复时胜出。另一侧的主节点那时会让位，它们在此期间接受的写入就会丢失。如果哪\
    一侧都没有多数派，就无法进行任何选举，整个集群都会停止服务。在一台主机上抓包只能看出哪些节点对该主机没有消息。\
    手动查看：比较两侧的 CLUSTER NODES，看哪些节点被标记为 fail 或 fail?。"
  evidence:
    "CLUSTER NODES of all nodes": "所有节点的 CLUSTER NODES"
    "cut off from {main} and its partition: {nodes}": "与 {main} 及其所在分区隔绝：{nodes}"
    "masters with slots in the main partition": "主分区中持有槽的主节点"
    "{owners} (majority: {has_majority}; 1 = yes, 0 = no)": "{owners}（是否过半：{has_majority}；1 = 是，0 = 否）"
    "{node:node} and {other:node}": "{node:node} 与 {other:node}"
    "each node reports the other as PFAIL or FAIL in gossip, first in frame {first_frame}":
      "双方都在 gossip 中把对方报告为 PFAIL 或 FAIL，首次在第 {first_frame} 帧"
    "unanswered SYN or PFAIL for the nodes of other hosts: from frame {frame}":
      "对其他主机上的节点，SYN 没有得到应答或出现 PFAIL：从第 {frame} 帧起"
  fix:
    - 不要向少数派分区写入，因为分区恢复后这些写入可能丢失。
    - 恢复总线端口之间的双向连通：检查防火墙、路由和交换机。从被隔离的节点上测试。
    - "如果两个方向的测试都成功，很可能是 TLS 握手失败。请检查是否有证书过期，以及每个节点的 CA 文件是否信任其他节点\
      的证书。"
  cases:
    one_host:
      title: 一台主机失去了与其他主机的集群总线连接
      message: 主机 {host} 在集群总线上与另外 {hosts} 台主机上的 {nodes:number} 个节点失去联系。这些节点可能仍在运行
      rests_on: "一台主机所能看到的流量"
      impact: 超过 cluster-node-timeout 后，该主机上的节点会拒绝对键的请求。其他主机可能提升从节点，该主机上主节点最近的写入会因此丢失。
      fix:
        - 双向测试总线端口。如果不通，请检查 {host} 的防火墙、路由和网络链路。
        - 重启或提升任何节点之前，先从另一台主机扫描，查看集群其余部分的状态。
    capture:
      title: 两个主节点无法通过集群总线互相连通
      message: "{node:node} 和 {other:node} 都还在运行，却互相认为对方已失效：首次在第 {first_frame} 帧"
      impact: 如果某个主节点同时与多数派失去联系，它可能被取代，其最近的写入会丢失。
      fix:
        - 双向测试总线端口。对不通的方向，检查防火墙、路由和交换机。
peer-link-broken:
  title: 某个节点连不到另一个正常节点的总线端口
  message: "{observer:node} 连不到 {node:node} 的总线端口，而后者在多数节点看来正常"
  cause: "{how}"
  impact: 还没有槽下线；如果更多链路这样断开，健康的节点会被取代，投票也会丢失。
  words:
    how:
      no_connection: 它发出的数据包没有应答
      packets_lost: 能建立连接，但之后有数据包丢失，至少是较大的数据包
      no_pong: 它的 ping 没有应答
  explain: "每个节点都通过集群总线向其他所有节点发送 ping，并且各用自己的连接。这两个节点之间的连接不通，但它们都能\
    应答 rcdoctor，也能听到其余大多数节点。如果反方向正常，该节点甚至不会被怀疑，只有那个没有应答的 ping 的时间能说\
    明问题。如果第一个数据包就没有应答，说明这两台主机之间有防火墙或路由问题。如果能建立连接，ping 却仍然没有应答，\
    说明超过一定大小的数据包被丢弃（MTU）：一个 ping 超过 2000 字节。手动查看：第一个节点的 CLUSTER NODES 中，第五个\
    字段就是那个没有应答的 ping 的时间。"
  evidence:
    "{host} to {server:node}": "{host} 到 {server:node}"
    "SYN {outcome}: first in frame {first_frame}, while pings from {node} arrive":
      "SYN {outcome}：首次在第 {first_frame} 帧，而来自 {node} 的 ping 能到达"
    "connect from the host of {observer} to {node}": "从 {observer} 所在的主机连接 {node}"
    "ping unanswered for {since_seconds} s": "ping 已有 {since_seconds} 秒没有得到应答"
  fix:
    - 测试总线端口和路由。如果路由指向本地网桥或 VPN，把该网络改到集群未使用的地址段。
    - 如果端口被拦截，以 root 身份向其他节点开放它，主机之间的防火墙也要放行。
    - 用大数据包测试。如果丢失，调低 MTU，或者在路径上放行 ICMP“需要分片”消息。
    - 如果路径正常，以 root 身份关闭失效的总线连接。节点会自动重连。
  cases:
    same_shard:
      impact: 这两个节点之间的复制连接也断开了，原因可能相同。
    capture:
      title: 两个节点之间的总线只有一个方向是通的
      message: "{host} 连不上 {node:node} 的总线端口，反方向却是通的：{count:number} 次尝试（{outcome}），首次在第 \
        {first_frame} 帧"
      impact: "{host} 可能将该节点标记为 PFAIL。如果多数主节点同意，该节点会被标记为 FAIL。"
      fix:
        - 以 root 身份向所有其他节点开放总线端口。
        - 从 {host} 测试该端口。
stale-ip-after-restart:
  title: 其他节点仍用旧地址连接某个节点
  message: "{observers:number} 个节点仍在 {claimed} 寻找 {node:node}"
  impact: 它们连不到它，把客户端重定向到旧地址，它很快会被标记为 FAIL。
  explain: "节点换了地址回来时（容器、DHCP 租约、新主机），会通过自己发起的总线连接告诉其他节点。如果它只知道其他节点的\
    旧地址，而这些地址也变了，例如整个容器集群重启之后，就谁也找不到谁。手动查看：比较其他节点 CLUSTER NODES 中该节点的\
    地址与它实际应答的地址。"
  evidence:
    "CLUSTER NODES of {observers:plural(node)}": "{observers:number} 个节点的 CLUSTER NODES"
    "current address": "当前地址"
    "connect to {claimed}": "连接 {claimed}"
    "CLUSTER NODES of {observers:plural(other node)}": "其他 {observers:number} 个节点的 CLUSTER NODES"
  fix:
    - "用 {node} 的新地址重新执行 MEET"
    - 用新地址重新引入该节点。其他节点会通过 gossip 得知这个地址。
    - 如果其他节点的地址也变了，逐个引入它们。PEER_IP 和 PEER_PORT 是这些节点的新地址和客户端端口。
    - 为节点分配固定地址，使它们重启后仍能找到彼此。
  cases:
    noaddr:
      title: 部分节点没有某个运行中成员的地址
      message: "{observers:number} 个节点没有 {node:node} 的地址（noaddr）"
      impact: 对于它拥有的槽，这些节点把客户端重定向到 :0，也无法与它互相投票。
      fix:
        - 重新介绍 {node}
        - 重新引入该节点。这对已有其地址的节点没有影响。
unreachable-from-here:
  title: 节点在其他节点看来正常，但从这里无法到达
  message: "{node:node} 在其他 {observers:number} 个节点看来正常，但从这里无法到达"
  cause: "{how}"
  impact: rcdoctor 未能检查该节点。如果客户端与 rcdoctor 处于同一网络，它们也连不上该节点。
  words:
    how:
      client_port: 它的主机在线，但客户端端口不对本机开放
      internal: 很可能是节点宣告的是内部地址（容器、NAT），从外面只有转发的端口能用
      refused: 连接被拒绝，可能是节点绑定了其他地址，或者宣告了错误的地址
      no_answer: 没有数据包返回：途中有防火墙，或者缺少路由
    sender:
      slot_map: 槽映射给客户端的
      sentinel: Sentinel 给客户端的
    failure:
      refused: 连接被拒绝
      timed_out: 连接超时
      unreachable: 没有到该地址的路由
      unresolvable: 主机名无法解析
      other_node: 那里应答的是另一个服务器
      clone: 那里应答的是另一个服务器
      unknown_host: 该节点没有宣告主机名
  explain: "其他节点能收到它的消息，所以它没有下线，不通的是从这里到它的路径。rcdoctor 会尝试两个端口。总线端口有应\
    答而客户端端口没有，说明客户端端口前有过滤规则。两个都没有应答，说明数据包在途中被丢弃，或者那是内部地址，例如在\
    容器中或 NAT 之后。两个都拒绝连接，说明主机在线，但服务器监听的是另一个地址（bind），或者宣告了不属于自己的地址。\
    在抓包中，客户端被重定向（MOVED、ASK）到某个地址，却连接不上；这时该节点也可能已宕机，而故障转移尚未发生。手动查\
    看：分别从这里和另一个节点的主机连接这两个端口，然后比较。"
  evidence:
    "probe of its bus port from here": "从本机探测其总线端口"
    "CLUSTER NODES of {observers:plural(other node)}": "其他 {observers:number} 个节点的 CLUSTER NODES"
    "the node is marked neither PFAIL nor FAIL": "该节点未被标记为 PFAIL 或 FAIL"
    "connect to {address}": "连接 {address}"
    "{sender:node} to {client}": "{sender:node} 到 {client}"
    "MOVED, ASK or a slot map names {node}: frame {moved_frame}": "MOVED、ASK 或槽映射指向 {node}：第 {moved_frame} 帧"
    "{client} to {node:node}": "{client} 到 {node:node}"
    "SYN {outcome}: first in frame {first_frame}, {attempts:plural(attempt)}":
      "SYN {outcome}：首次在第 {first_frame} 帧，{attempts:number} 次尝试"
    "{node:node} to {client}": "{node:node} 到 {client}"
    "MOVED or a slot map names {target}: frame {first_frame}": "MOVED 或槽映射指向 {target}：第 {first_frame} 帧"
    "connect to {node}": "连接 {node}"
    "captured connection to {node}": "抓包中到 {node} 的连接"
  fix:
    - 分别从本机和另一个节点测试该端口。如果只有本机不通，修正两者之间的防火墙或路由。
    - 查看服务器监听哪些地址。bind 必须包含客户端能访问的地址，节点也必须宣告该地址。
    - 如果客户端在内部网络中，从那里扫描，或者用 --map 转换地址。
    - "对于该网络之外的客户端，把每个节点的 cluster-announce-ip 和 cluster-announce-port 设为其外部地址，或者在客户\
      端库中使用 NAT 映射。"
  cases:
    name:
      title: 节点的主机名在这里无法解析
      message: "{node:node} 在其他节点看来正常，但从这里无法到达"
      cause: 主机名 {host} 无法解析
      impact: 与 rcdoctor 处于同一位置的客户端得到这个主机名后连不上。
      fix:
        - 在客户端所在的环境中解析该名称。如果同样失败，把它加入 DNS，或者更正节点宣告的名称。
        - 如果该名称只用于另一个网络，从那里扫描，或者用 --map 转换它。
    capture:
      title: 客户端被引到它无法到达的地址
      message: "{sender:node} 把 {client} 引到 {node:node}，在那里连接失败（{outcome}）：地址在第 {moved_frame} 帧，\
        SYN 在第 {first_frame} 帧"
      impact: 这些客户端无法使用那个节点的槽。
      fix:
        - 从 {client} 扫描，判断该节点是已宕机、被防火墙拦截，还是宣告了错误的地址。
    loopback:
      title: 其他主机上的客户端被引到回环地址
      message: "{node:node} 把 {client} 引到 {target}，那是客户端自己的主机（第 {first_frame} 帧）"
      impact: 这些客户端无法使用那个节点的槽。
      fix:
        - 让节点宣告客户端连接它时所用的地址。在其他每个节点上，用各自的地址重复此操作。
    route:
      title: 本机的客户端得到的地址无法连接主节点
      message: "{sender}主节点地址是 {address}，从本机无法连接：{failure}"
      impact: 本机的客户端无法读写该主节点的键。其他网络中的客户端可能不受影响。
      fix:
        - 从应用所在的主机测试该地址。如果那里能连通，请从那台主机扫描。
        - 否则，打通到该地址的路由，或者让节点宣告客户端能访问的地址（cluster-announce-ip 或 cluster-announce-hostname）。
        - "否则，打通到该地址的路由，或者让 Sentinel 用客户端能访问的地址监控主节点。在 NAT 之后，还要在每个服务器上设置 \
          replica-announce-ip 和 replica-announce-port。"
firewall-drops:
  title: 某台主机的防火墙丢弃集群或客户端的数据包
  message: "{node:node} 所在主机上的一条防火墙规则丢弃了{what}"
  impact: 互相听不到的节点会把正常的节点当作失败，被隔开的从节点得不到数据，客户端得不到连接。
  words:
    what:
      bus: 集群总线（客户端端口 + 10000）的流量
      nodes: 它与其他节点之间的数据包
      limit_here: 超过上限的连接，包括本机的
      from_here: 来自这里的连接
    machine:
      unknown_machine: 它的主机
  explain: "每个节点都会主动连接其他所有节点的客户端端口和总线端口（客户端端口 + 10000），所以每台主机都必须放行进出\
    两个方向。已经建立的连接往往还能维持一段时间，因此这样的规则要过几小时才会显出影响。"
  evidence:
    "{machine} firewall": "{machine} 防火墙"
  fix:
    - 以 root 身份放行来自其他节点的连接。
    - 以 root 身份找到规则“{filter}”，把节点及其客户端的流量排除在外。只有节点需要访问总线端口。
  cases:
    limit:
      title: 防火墙的限制丢弃过到某个节点的连接
      message: "{node:node} 所在主机的防火墙中的一条限制，自加载以来已丢弃 {packets:number} 个数据包"
      impact: 如果该计数仍在增长，超过限制的客户端就无法连接。
sent-elsewhere:
  title: 某台主机把发给其他节点的数据包送错了地方
  message: "{machine} 把发给其他 {peers:number} 个节点的数据包送错了地方：{how}"
  impact: "{machine} 与这些节点互相听不到，两个方向都不行：应答走的也是这条错误的路。"
  words:
    how:
      blackhole: 一条路由让它丢弃这些数据包
      no_route: 它的路由表里没有通往它们的路
      interface: 一条路由把它们引向另一个网络接口
      router: 一条路由把它们引向路由器，而双方本在同一网络
      mac: 它记录的是另一台主机的硬件地址
  explain: "VPN 客户端、容器引擎或虚拟交换机会带来自己的网络。如果其中一个与集群的网络重叠，它的路由更精确，就会被采\
    用：发给部分节点的数据包消失在隧道或网桥里，而其他节点都能连到。邻居表中过时的条目，或两台主机用了同一个地址，效\
    果相同。手动查看：在那台主机上执行 ip route get ADDRESS、ip neigh。"
  evidence:
    "{machine} ip route get, for {example:node}": "{machine} ip route get，目标为 {example:node}"
    "{machine} interface with the node's address": "{machine} 上带有该节点地址的网络接口"
    "{machine} ip neigh, for {example:node}": "{machine} ip neigh，目标为 {example:node}"
    "{card}, but that host has {real_card}": "{card}，但那台主机的是 {real_card}"
  fix:
    - 除非是有意设置的，否则以 root 身份删除丢弃这些数据包的路由。
    - 检查该主机的路由和地址，恢复到 {host} 的路由。如果错误的路由是 VPN 或网桥添加的，把该网络改到别的地址段。
    - 以 root 身份删除错误的 ARP 表项。如果它再次出现，说明有两台主机使用地址 {neighbour}。
  cases:
    unusual:
      title: 某台主机可能把发给其他节点的数据包送错了地方
      message: 主机 {machine} 连不上其他 {peers:number} 个节点，可能把它们的数据包送错了地方：{how}
      rests_on: "通往不可达节点的异常路由"
large-packets-lost:
  title: 两台主机之间丢失大数据包
  message: "{node:node} 与 {other:node} 之间的大数据包丢失（MTU）：{why}"
  impact: 它们能连上，然后就停住：总线的 ping、从节点的全量复制和大的值永远到不了。
  words:
    why:
      interfaces: 它们的网络接口发送的数据包比其他主机的大
      path: "网络路径的 MTU 很可能太小"
  explain: "网络接口发送的数据包最大为它的 MTU。如果交换机、隧道或对方主机只接受更小的，大的就会被悄悄丢弃。小的仍能通\
    过，所以能建立连接，PING 也有应答。常见的原因是只在部分主机上设置了巨型帧（MTU 9000），或者 VPN、叠加网络需要为自己\
    的包头留出空间。在抓包中，握手成功，之后满尺寸的报文段反复重传却没有确认。手动查看：ping -s 100 成功，而 ping -M \
    do -s 1472 失败。"
  evidence:
    "small packets get a reply, but a 9,000-byte packet does not": "小数据包有回复，9,000 字节的数据包没有"
    "most hosts": "多数主机"
    "PING to {node}": "向 {node} 发送 PING"
    "{host} to {server:node}": "{host} 到 {server:node}"
    "{connections:plural(connection)}, up to {seconds} s unacknowledged, tcp.stream eq {stream}":
      "{connections:number} 个连接，最长 {seconds} 秒未被确认，tcp.stream eq {stream}"
    "connect from the host of {node} to {other}": "从 {node} 所在的主机连接 {other}"
    "connect from the host of {other} to {node}": "从 {other} 所在的主机连接 {node}"
  fix:
    - 以 root 身份把两台主机的 MTU 设为与其他主机相同，并写入它们的网络配置。
    - 调整 1472 这个大小，找出能通过的最大数据包。路径 MTU 等于该大小加 28。
    - 把两台主机的 MTU 降到路径 MTU，或者在两者之间放行 ICMP“需要分片”消息。
  cases:
    from_here:
      message: "{node:node} 与本机之间的大数据包丢失（MTU）：{why}"
    capture:
      message: "{host} 与 {server:node} 之间的大包被丢弃：路径 MTU 很可能太小"
      rests_on: "小的报文段能到达，而大的报文段得不到确认"
      fix:
        - 在 {host} 上调整 1472 这个大小，找出能通过的最大数据包。路径 MTU 等于该大小加 28。
        - 把两台主机的 MTU 降到路径 MTU，或者在两者之间放行 ICMP“需要分片”消息。
high-latency:
  title: 往返某个节点的数据包耗时很长
  message: "{node:node} 与其他节点之间的往返需要 {ms} 毫秒，其他节点之间不到 {usual_ms} 毫秒"
  impact: 它的客户端和从节点每次都要等这么久{#cluster}；超过 cluster-node-timeout 就会被当作失败{/cluster}。
  explain: "TCP 会测量每条连接上应答所需的时间。这里通往每个其他节点都很慢，所以问题在这台主机进入网络的路上：链路占满\
    或被限速、主机在另一个地区，或者有人为了测试设置了延迟而忘了取消。在抓包中，从 SYN 到 SYN-ACK 的时间就是网络延迟，\
    因为内核会立即应答。在同一个数据中心内，它小于一毫秒。只有在客户端一侧抓包才能看到。"
  evidence:
    "ss -ti on the hosts": "各主机上的 ss -ti"
    "{ms} ms": "{ms} 毫秒"
    "queueing discipline of {device}": "{device} 的排队规则"
    "{queue}, which can be configured to delay packets": "{queue}，可配置为延迟数据包"
    "{client} to {server:node}": "{client} 到 {server:node}"
    "SYN to SYN-ACK took at least {ms} ms: frame {frame}": "从 SYN 到 SYN-ACK 至少用了 {ms} 毫秒：第 {frame} 帧"
  fix:
    - "{shaped} 上的排队规则 {queue} 会延迟数据包。如果并非有意设置，以 root 身份删除它。"
    - 找出增加延迟的那一跳。
  cases:
    capture:
      message: "还没有发出任何请求，从 {client} 到 {server:node} 往返一次就要 {ms} 毫秒：{connections:number} 个连接"
      impact: 不管节点多快，每个请求至少都要这么久。
      fix:
        - 从 {client} 找出增加延迟的那一跳。
        - 如果是距离造成的，把客户端迁到服务器所在的可用区，或者用 pipeline 发送请求。
    replica:
      title: 主节点与其从节点之间的网络延迟很高
      message: "从节点 {node:node} 与其主节点 {master:node} 之间的往返需要 {ms} 毫秒"
      impact: 写入要晚这么久才到达从节点，因此从它读到的数据更旧，WAIT 也需要更长时间。
      fix:
        - 除非该从节点本就应当位于远处，否则请找出增加延迟的那一跳。
card-loses-link:
  title: 某台主机的网络链路断开过多次
  message: 主机 {machine} 启动以来，网络接口 {device} 的链路已断开 {times:number} 次
  impact: 每次断开时 {node:node} 都联系不上其他节点和客户端；时间够长就会被取代。
  explain: "网线松动、交换机端口有问题、驱动或虚拟交换机出错时，接口会断开几秒再恢复。TCP 连接在很短的中断中能保持，\
    较长的中断会让其他节点怀疑它。手动查看：ip -s link，/sys/class/net 中的 carrier_changes，以及内核日志中的 Link \
    is Down。"
  fix:
    - 查看链路状态的切换次数是否还在增长。如果是，更换 {machine} 的网线或交换机端口；如果是虚拟机，检查虚拟交换机。
    - 如果链路持续出故障，规划一次到从节点的故障转移，使该分片不再依赖这条链路。
  cases:
    undated:
      rests_on: "没有时间信息的计数"
rate-limited:
  title: 流量整形拖住了节点的数据包
  message: "{node:node} 所在主机的 {device} 上有流量整形（tc），延迟或丢弃了它的数据包"
  impact: 应答、复制和 ping 共用受限的带宽：客户端等待，从节点落后。
  explain: "tbf、htb、netem 等排队规则会限制网卡的发送。它可能是测试后遗留的，也可能来自容器的带宽限制。只有当有数\
    据包在其中排队，或丢包超过百分之一时才会报告。"
  fix:
    - 查看流量整形的限额。如果是有意设置的，调高它。
    - 否则，以 root 身份删除流量整形规则。
published-without-announce:
  title: 端口已发布，但节点没有通告地址
  message: "{place}：{nodes:number} 个节点发布了客户端端口，却没有可通告的地址"
  impact: 容器网络之外的客户端连上之后，会被重定向到容器的地址，然后超时。
  explain: |
    集群客户端先向一个节点询问所有节点的地址，再连接这些地址。容器中的节点只知道自己在容器网络中的地址和内部端口。
    发布端口不会改变节点报告的内容。手动查看：通过发布的端口执行 CLUSTER SLOTS。
  evidence:
    "port {inside} is published as {outside}": "端口 {inside} 发布为 {outside}"
    "the port of {node} is published": "{node} 的端口已发布"
  fix:
    - 如果客户端在容器网络之外，使用主机网络。
    - "或者同时发布总线端口，且只允许其他节点访问。在每个节点上，把 cluster-announce-ip、cluster-announce-port 和 \
      cluster-announce-bus-port 设为它发布后的地址和端口。"
  cases:
    sentinel:
      title: Sentinel 的端口已发布，给出的却是容器的地址
      message: "{place}：Sentinel 的端口已发布，而它告诉客户端的是容器 {master:node} 的地址"
      impact: 容器网络之外的客户端会得到无法访问的地址。
      fix:
        - "如果客户端在容器网络之外，使用主机网络。或者通过发布后的地址监控主节点，并在每台服务器上设置 \
          replica-announce-ip 和 replica-announce-port。"
bus-port-not-published:
  title: 节点通告了外部地址，但集群总线端口没有发布
  message: "{place}：{node:node} 发布了端口 {port}，却没有发布集群总线端口 {bus_port}"
  impact: 如果通告的是主机的地址，节点之间无法互相连接，集群无法组成。
  explain: |
    节点按通告的地址通过集群总线端口互相连接：客户端端口加 10000，或者 cluster-port。如果只发布了客户端端口，
    redis-cli --cluster create 会一直等待节点加入。
  evidence:
    "port {port} is published, {bus_port} is not": "端口 {port} 已发布，{bus_port} 未发布"
  fix:
    - 同时发布端口 {bus_port}，且只允许其他节点访问。如果发布后的端口号不同，把 cluster-announce-bus-port 设为该端口号。
published-port-unused:
  title: 容器发布的端口上没有服务器监听
  message: "{node:node} 的容器发布了端口 {published}，但服务器监听的是端口 {port}"
  impact: 容器网络之外的客户端无法连接。
  explain: |
    在“6380:6379”这样的端口映射中，第二个数字是容器内的端口。它必须与服务器的 port 设置一致，Kubernetes Service 的
    targetPort 也是如此。Sentinel 默认监听 26379。手动查看：对发布的端口执行 redis-cli PING。
  evidence:
    "the container port is {published}": "容器端口为 {published}"
  fix:
    - 把 {place} 处的容器端口改为 {port}。
announced-port-unused:
  title: 容器通告的端口到达不了它的服务器
  message: "{node:node} 通告了 {address}，但可访问的地址是 {target}"
  impact: 使用通告地址的客户端和服务器会连到别的服务器，或者连不上。
  explain: |
    Docker 主机的地址必须与发布的端口一起通告，容器自己的名称或地址则必须与服务器监听的端口一起通告。没有设置通告端口时，
    服务器通告它监听的端口。
  evidence:
    "announces {address}": "宣告 {address}"
  fix:
    - 让 {node} 通告端口 {port}。
announced-address-shared:
  title: 两个服务器被配置为通告同一个地址
  message: 两个服务器通告同一个地址 {address}（见 {place} 和 {other_place}）
  impact: 客户端和其他服务器只能连到其中一个。
  explain: |
    cluster-announce-ip、replica-announce-ip 及相应的端口设置必须唯一标识一个服务器。为另一台主机或另一个容器复制的配置
    文件常常仍保留着原来的地址。
  evidence:
    "announces {address}": "宣告 {address}"
    "{count} replicas at {address}": "{address} 上有 {count} 个从节点"
  fix:
    - 让每个服务器通告它自己的地址和端口。
  cases:
    listed:
      title: 多个从节点宣告同一个地址
      message: "{node:node} 在同一个地址 {address} 下列出了 {count} 个从节点"
      impact: 通过主节点发现从节点的工具（例如 Sentinel 和 rcdoctor）只能找到其中一个。
service-misses-pod:
  title: 节点宣告的 Service 并不指向它
  message: "{node:node} 宣告了 {address}，但该地址到达不了它"
  cause: "Service {service} {fault}"
  impact: 被引向该地址的客户端和其他节点连不上这个节点；已建立的连接不受影响。
  words:
    fault:
      no_pod: 没有选中任何 Pod
      other_pods: 选中了其他 Pod
      no_port: 没有把该端口转发给服务器
      not_ready: 不包含未就绪的 Pod
  explain: "为每个 Pod 建一个 Service，节点的地址在重启后就不会变。它必须只选中这个 Pod，转发客户端端口和总线端口，\
    并且在 Pod 就绪之前就生效：无人能连上的节点可能永远不会就绪。端口转发绕过了 Service，所以节点仍然会应答 rcdoctor。"
  fix:
    - 修改 Service 的选择器，使其只匹配这个 Pod。
    - 让 Service 把端口 {port} 转发到服务器。
    - 在 Service 中把 publishNotReadyAddresses 设为 true。
  cases:
    gone:
      cause: 它的命名空间中没有 Service 拥有该地址
      fix:
        - 重新创建 Service，并以宣告的地址作为 clusterIP。如果 Service 仍存在但地址变了，让节点宣告新地址。
