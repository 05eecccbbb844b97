cloned-node:
  title: 两个运行中的服务器有相同的节点 ID
  message: "{node:node} 和 {clone:node} 以同一个节点 ID 运行"
  cause: "其中一个是另一个的副本"
  impact: 集群把两者当成一个不断移动的节点：客户端时而被引到这个，时而被引到那个，数据逐渐不一致。
  explain: "节点的身份是 nodes.conf 中的 ID，而不是地址。复制主机、镜像或数据目录时，\
    ID 也会一起复制。于是两个服务器在总线上使用同一个身份，其他节点相信最后发言的那个。手动查看：\
    两边的 CLUSTER MYID 相同，而 INFO server 中的 run_id 不同。"
  evidence:
    "CLUSTER MYID of both": "双方的 CLUSTER MYID"
    "{text} ({times}x)": "{text}（{times} 次）"
    "the cluster bus, {at}": "集群总线，{at}"
    "messages of {id} from {node} and {clone} alternately: frame {frame}": "{id} 的消息交替来自 {node} 和 {clone}：第 {frame} 帧"
  fix:
    - 如果所有服务器都是空的，为每个服务器生成新的 ID
    - 确认确实有两个服务器使用此节点 ID：它们的 run_id 不同。两台主机使用同一 IP 地址时也会有类似现象。
    - 确定哪台服务器是克隆。它不能以相同的节点 ID 运行，但可能含有原节点没有的写入。只要它启动时没有原来的 nodes.conf、AOF 和 RDB 文件，就可以作为新节点加入。
  cases:
    logged:
      message: "{node:node} 和另一个服务器以同一个节点 ID 运行：其中一个是另一个的副本"
cluster-down:
  title: 集群拒绝客户端
  message: "{nodes:number} 个节点以 CLUSTERDOWN 拒绝请求"
  impact: 这些节点上的写入会失败。除非启用了 cluster-allow-reads-when-down，读取也会失败。
  explain: "cluster_state 为 fail 时，节点拒绝所有带键的命令。只有在没有其他错误能解释这一点时才会报告本条，以免不提\
    供服务的集群被称为健康。手动查看：在每个节点上执行 CLUSTER INFO。"
  fix:
    - 查看该节点认识哪些主节点，以及它们各有哪些槽。
cluster-not-formed:
  title: 节点以集群模式运行，但还没有组成集群
  message: 还没有集群：{nodes:number} 个节点处于集群模式，互不相识，也没有槽
  impact: 所有带键的命令都会得到 CLUSTERDOWN Hash slot not served。
  explain: "cluster-enabled yes 只是让服务器可以加入集群。每个节点启动时都是独立的：它给自己生成一个 ID，不认识其他节点，也没有槽。让节点相互认识（CLUSTER MEET），\
    把 16384 个槽分给各主节点（CLUSTER ADDSLOTS），再指定从节点（CLUSTER REPLICATE），集群才算建成。redis-cli --cluster create 会完成这三步，\
    Redis 5 之前用的是 redis-trib.rb create。两者都要求输入 “yes”，否则不创建集群就退出。至少需要三个主节点，因为取代其中一个需要多数派。手动查看：CLUSTER NODES 只有一行，\
    标有 myself；CLUSTER INFO 显示 cluster_known_nodes:1 和 cluster_slots_assigned:0。"
  evidence:
    "CLUSTER INFO of {addresses}": "{addresses} 的 CLUSTER INFO"
  fix:
    - 用这些节点组成集群，至少 3 个主节点，并且所有节点上都没有键
    - 集群至少需要三个节点。请把 OTHER_NODES 换成其余所有节点的地址，查看创建集群的计划。
    - 只有空节点才能组成集群。请找出有键的节点，先备份需要的数据，再清空它们。
    - 确认命令中列出了新集群的全部节点，然后创建集群。
  cases:
    alone:
      message: "还没有集群：只有一个节点处于集群模式，也没有槽；如果它属于一个正在运行的集群，请同时写出另一个成员"
clusters-merged:
  title: 两个集群合并成了一个
  message: 两个集群被合并：{one:node} 和 {two:node} 等节点曾各自是相同槽的主节点
  rests_on: "多个主节点曾拥有相同的槽，而它们之间没有发生故障转移"
  impact: 每个槽由配置纪元高的一侧获胜；落败的主节点变成从节点，丢弃自己的全部数据。
  explain: "只要从一个集群的节点对另一个集群的节点执行一次 CLUSTER MEET，或者某个地址被另一个集群的容器占用，就足以造成合并：gossip 会让所有节点互相认识。两侧声称拥有相同的槽，配置纪元较高的一方获胜；\
    失去最后一个槽的主节点会成为胜方的从节点，并丢弃自己的键。几秒之内一切看起来都恢复正常，而一半数据已经没有了。事后在 CLUSTER NODES 中看不出任何痕迹；\
    但主节点与它自己的从节点上 ADDSLOTS 的计数能够说明（7.0 起）。给不同的集群设置不同的网络或端口可以防止这种情况，使用不同签发机构的 TLS 则最为可靠。"
  evidence:
    "ADDSLOTS ran on both a master and its replica in {doubled} of {shards} shards":
      "{shards} 个分片中有 {doubled} 个的主节点及其从节点都执行过 ADDSLOTS"
    "{contested} slots claimed twice, {ousted} masters with keys but no slots":
      "{contested} 个槽被重复认领，{ousted} 个主节点有键却没有槽"
    "{node:node} and {other:node}, {at}": "{node:node} 与 {other:node}，{at}"
    "MEET and its reply: frame {frame}, tcp.stream eq {stream}": "MEET 及其回复：第 {frame} 帧，tcp.stream eq {stream}"
  fix:
    - 立即停止所有写入。首先备份每个节点的数据目录，因为 RDB 和 AOF 文件中可能还有丢失的键。
    - 列出所有成员，找出失去槽的那个集群的节点。
    - 在独立的网络或其他端口上为这些节点的数据创建新集群，并从备份恢复数据。
  cases:
    capture:
      message: 一个集群的 {node:node} 在第 {frame} 帧与另一个集群的 {other:node} 握手：它们现在是一个集群
    counters:
      title: 两个集群可能已合并
      message: "{one:node} 和 {two:node} 属于同一个分片，但都被分配过槽"
      rests_on: CLUSTER ADDSLOTS 的计数，而故障转移之后的修复也可能留下这样的计数
      impact: 如果两个集群确实已合并，其中一个集群的主节点已经丢弃了自己的数据。
      fix:
        - 确认所有成员都属于这个集群，并且没有键丢失。如果是这样，请在修复时加上 --override topology/clusters-merged。
config-epoch-collision:
  title: 两个主节点有相同的配置纪元
  message: "{node:node} 和 {other:node} 的配置纪元都是 {epoch}"
  impact: 如果两者声称拥有同一个槽，其他节点就无法判定它归谁。
  explain: "配置纪元是主节点对槽的声明的版本号：两个主节点声称拥有同一个槽时，纪元较高的获胜。所以它必须唯一。纪元相\
    同的节点相遇后，会在一秒之内自行解决，由 ID 较小的节点取得新的纪元。如果一直相同，说明两者收不到对方的消息。6.0 \
    起，从节点显示的是主节点的纪元，之前显示自己的；这里只比较主节点。相同的纪元来自 CLUSTER SET-CONFIG-EPOCH、在两\
    处执行的强行接管，或者被编辑过、从备份恢复的 nodes.conf。只要它们的槽不同，就不会丢失任何东西。"
  evidence:
    "CLUSTER NODES of {node}, own line": "{node} 的 CLUSTER NODES，自身所在行"
    "config epoch {epoch}": "配置纪元 {epoch}"
    "CLUSTER NODES of {other}, own line": "{other} 的 CLUSTER NODES，自身所在行"
    "{node:node} and {other:node}": "{node:node} 与 {other:node}"
    "both still report config epoch {epoch} when the capture ends: frame {frame}":
      "抓包结束时双方仍报告配置纪元 {epoch}：第 {frame} 帧"
  fix:
    - "修复这两个主节点之间的集群总线连接，之后它们会自行解决冲突。如果两者声称拥有相同的槽，请先分别备份，因为其中\
      一方会丢失它的键。"
  cases:
    capture:
      message: "{node:node} 和 {other:node} 都是主节点，配置纪元都是 {epoch}：第 {frame} 帧"
empty-master:
  title: 主节点没有任何槽
  message: "{node:node} 是没有槽的主节点"
  impact: 它不提供任何键，没有投票权，也不保障任何分片。
  explain: "刚加入集群的节点是没有槽的主节点，直到分给它槽，或让它成为从节点。旧主节点的槽被全部迁走之后，也会变成这样。手动查看：在 CLUSTER NODES 中，它的那一行标有 master，\
    并以 “connected” 结尾。"
  evidence:
    "{node} is a master, no slots": "{node} 是主节点，没有槽"
  fix:
    - 让它发挥作用：哪个分片缺从节点，就让它作为从节点，否则分给它一部分槽
    - 让该节点成为从节点最少的 {neediest} 的从节点。如果打算给它分配槽或将它移除，请跳过此步。
    - 该节点上还有客户端无法访问的键。请先备份，再给它分配槽、将它设为从节点或移除。
empty-node-after-loss:
  title: 一个成员消失了，另一个地址上启动了一个空节点
  message: "{gone:node} 停止响应之后，{node:node} 以空节点启动。它可能是替代的节点，也可能是同一台服务器丢了 \
    nodes.conf 并换了地址"
  impact: 集群还在等待 {old_id}，并且不认识新节点，因此不会自行恢复。
  explain: "其他节点靠 nodes.conf 中的 ID 识别节点，与地址无关。没有持久卷的容器或 Pod 重启后会有新的 ID 和新的地址，\
    而且没有数据。于是集群中多了一个宕机的成员，旁边则运行着一个谁也不认识的节点。只有把新节点也列为目标，rcdoctor \
    才能看到它。"
  evidence:
    "{gone}, {role}: no pong for {silent_seconds:duration}": "{gone}，{role}：已有 {silent_seconds:duration}没有 pong"
    "started {uptime_seconds:duration} ago, cluster_known_nodes:1": "{uptime_seconds:duration}前启动，cluster_known_nodes:1"
  fix:
    - 用最新的数据启动或替换已下线的节点
    - 查找旧的 nodes.conf 和数据文件，例如在未挂载的卷上。服务器用这些文件启动后，就会恢复原来的身份和键。请保留这些文件的副本，因为如果在空服务器运行期间把它们放入其目录，它们会被覆盖。
    - 如果原来的数据已永久丢失，请查看替换旧成员的计划。
    - 今后请把数据目录放在持久存储上。
endpoint-collision:
  title: 两个节点宣告同一个地址
  message: "{node:node} 和 {other:node} 都宣告 {address}"
  impact: 访问其中一个的客户端会连到另一个，集群的其他节点也总会失去两者之一。
  explain: "每个节点都告诉其他节点可以通过哪个地址访问自己。这里有两个在线的节点，ID 不同，宣告的地址却相同。其他节点连接该地址，只找到其中一个 ID，于是删除另一个的地址；等另一个再次发言，又重新记下。\
    多半是 cluster-announce-port 或 cluster-announce-ip 随配置文件一起被复制了。手动查看：在该地址执行 CLUSTER MYID，只会得到其中一个 ID。"
  evidence:
    "CLUSTER SLOTS, where clients are sent for {node}": "CLUSTER SLOTS，客户端访问 {node} 时被指向的地址"
    "CLUSTER SLOTS, where clients are sent for {other}": "CLUSTER SLOTS，客户端访问 {other} 时被指向的地址"
  fix:
    - 让实际在别处的那个节点宣告它真正使用的地址
    - 让该节点通告 rcdoctor 访问它时所用的地址。请先确认客户端和其他节点也能使用该地址。
    - 在 cluster-announce-ip 和 cluster-announce-port 中为两个服务器设置各自的地址。
fail-flag-stuck:
  title: 节点正常，但其他节点仍认为它已失效
  message: "{node:node} 有应答，也看得见所有节点，但仍有 {fail_votes:number} 个节点把它标记为 FAIL"
  impact: 这些节点不把它当作从节点，也不把读取重定向给它。
  explain: "节点重新应答 ping 之后，FAIL 标记本应立即取消。这里它有应答，总线端口开放，与其他所有节点的连接也正常，\
    标记却仍然存在。这种情况见于旧版本，以及在节点恢复之后才通过 gossip 传来标记的时候。手动查看：另一个节点的 \
    CLUSTER NODES 把它标记为 fail，而对它执行 PING 有应答。"
  evidence:
    "CLUSTER NODES of the other nodes": "其他节点的 CLUSTER NODES"
    "{fail_votes} of {observers} mark it as failed, for example {observer}":
      "{observers} 个中有 {fail_votes} 个把它标记为故障，例如 {observer}"
    "responds, and has a link to every node": "有应答，且与每个节点都有链路"
  fix:
    - 在仍这样标记它的每个节点上，忘掉它，再重新执行 MEET
    - 让 {observer} 忘记该节点，再重新与它握手。
    - 70 秒后再次扫描。如果 {observer} 仍显示 FAIL 标志，请重启它。
failover-churn:
  title: 故障转移一再发生
  message: "{master:node} 所在分片的节点在 {seconds:duration}内发起了 {times} 次选举"
  impact: 每次都有几秒不可用，并丢失尚未复制的写入。
  explain: "一次故障转移解决一次故障；如果接连发生，说明有什么使健康的节点看起来已经宕机。手动发起的故障转移不计入。\
    可能是 cluster-node-timeout 短于节点最长的停顿（慢命令、fork、使用交换区），网络丢包，或者虚拟机被迁移。手动查看：\
    CLUSTER INFO 中的 cluster_stats_messages_auth-req_sent 统计请求投票的次数，每次选举向其他每个节点各发一次；\
    cluster_current_epoch 随每次选举增加；日志中有 “Starting a failover election” 和 “Failover election won”。"
  evidence:
    "CLUSTER INFO of its nodes": "其各节点的 CLUSTER INFO"
    "auth-req_sent for {times} elections, cluster_current_epoch {epoch}":
      "auth-req_sent 对应 {times} 次选举，cluster_current_epoch {epoch}"
  fix:
    - 在日志中查看每次故障转移之前哪个节点被标记为失效。
    - 在所有节点上把节点超时提高到默认值，避免短暂停顿引发故障转移。
    - 查明主节点停顿的原因。
  cases:
    undated:
      title: 某个分片发生过多次故障转移选举
      message: "{master:node} 的分片自其服务器启动以来发生过 {times} 次计划外的故障转移选举，而且最近十分钟内其他节\
        点不得不重新连接该主节点"
      rests_on: "没有时间信息的投票请求计数"
failover-disabled:
  title: 一个分片的从节点都不允许接管
  message: "{replica:node} 不允许接管 {master:node}，它的其他从节点也都不允许"
  impact: 现在还没有失败；如果 {master:node} 失效，它的槽会一直下线，直到有人处理。
  explain: "cluster-replica-no-failover yes 禁止从节点参加选举。它适用于远处数据中心的副本或用于备份的副本，前提是至少还有一个可以参选的从节点。这里分片的所有从节点都设置了它，\
    往往是维护时设置的，之后忘了改回来。手动查看：CLUSTER NODES 显示标志 nofailover，CONFIG GET cluster-replica-no-failover 为 yes。"
  fix:
    - 允许 {replica} 参加选举
    - 允许该从节点进行故障转移。如果主节点已经宕机，从节点随后会发起选举。
failover-stuck:
  title: 主节点下线，而它活着的从节点都不能接管
  message: "{master:node} 已下线，它没有从节点能够接管"
  cause: "{why}"
  impact: "{slot_count:number} 个槽（{slots:slots}）会一直下线，直到有人处理。"
  explain: "从节点只有在允许故障转移、至少完成过一次同步、且复制连接没有断开太久时才会发起选举。之后它需要持有槽的主\
    节点中多数的选票。失效的主节点也计入总数，所以只有一两个主节点的集群永远不会故障转移。主节点只有在已把失效的主节\
    点标记为 FAIL、且从节点知道这些槽最新的配置纪元时才会投票。手动查看：从节点的日志说明它为什么不发起选举，主节点\
    日志中的 \"Failover auth denied\" 说明它们为什么不投票。"
  words:
    why:
      disabled: cluster-replica-no-failover 禁止接管
      login_refused: 它的数据太旧，因为主节点早已拒绝它认证
      too_old: 它的复制连接断开太久
      no_data: 没有从节点在启动后完成过同步
      no_majority: 剩下的主节点太少，无法投票
      marked_failed: 其他节点认为它已失效
      forgotten: 其他节点已将它遗忘（CLUSTER FORGET），因此不会投票
      no_replica: 没有看到该主节点有存活的从节点
      all_disabled: 它的从节点设置了 cluster-replica-no-failover yes
      never_synced: 它的从节点从未完成同步
      probably_too_old: 它的从节点很可能认为自己的数据过旧（cluster-replica-validity-factor）
      votes_denied: 其他主节点拒绝给该从节点投票
      unknown: ""
  evidence:
    "the responding nodes": "有应答的节点"
    "{master} owns {slots} and is down": "{master} 持有 {slots}，且已宕机"
    "simulated failover": "模拟的故障转移"
    "FAIL: frame {frame}; {replicas:plural(replica)} still active afterwards":
      "FAIL：第 {frame} 帧；此后仍有 {replicas:number} 个从节点在活动"
    "a live replica, with no captured vote request": "存活的从节点，未抓到它的投票请求"
    "FAILOVER_AUTH_REQUEST: frame {first_frame}; {masters:plural(master)} with slots seen":
      "FAILOVER_AUTH_REQUEST：第 {first_frame} 帧；见到 {masters:number} 个持有槽的主节点"
  fix:
    - 提升它数据最新的从节点
    - 允许数据最新的从节点发起选举。尚未复制的写入会丢失。
    - 只有主节点的数据文件是最新的，才可以启动它，因为从节点会复制它加载的任何数据。
    - 如果主节点的数据已丢失或过旧，请让它保持停止，并查看提升从节点的计划。尚未复制的写入会丢失。
  cases:
    capture:
      title: 主节点失效，却没有从节点请求接管
      message: 主节点 {master:node}（{slot_count:number} 个槽）在第 {frame} 帧被标记为失效，但抓包中没有故障转移选举
      cause: "{why}"
      fix:
        - 只有主节点的数据文件是最新的，才可以启动它，因为从节点会复制它加载的任何数据。
        - 如果主节点的数据已丢失或过旧，请让它保持停止，并查看提升从节点的计划。尚未复制的写入会丢失。
    reported:
      message: "{node:node} 无法接管它的主节点：{text}"
      impact: 该主节点的槽无人服务。
      fix:
        - 扫描集群，查看是什么阻止了选举。如果票数不足，请恢复多数主节点的集群总线端口的连通性。
        - 如果从节点断开太久，它的数据已经过旧。请使用主节点自己的数据文件启动主节点，不要强制故障转移。
    election_lost:
      title: 从节点请求投票，却没有成为主节点
      message: "从节点 {replica:node} 发起了 {elections:number} 次选举，但抓包中未见其被提升（最新纪元 {epoch}，首次\
        请求在第 {first_frame} 帧）。有 {votes:number} 张选票经过抓包点，可能还有其他选票"
      impact: 如果主节点已失效，在从节点被提升之前，它的槽无法提供服务。
      fix:
        - 确保多数主节点在运行，且能通过集群总线访问。查看目前是什么阻止了选举。
    vote_denied:
      title: 主节点在故障转移选举中拒绝给从节点投票
      message: "{node:node} 拒绝给从节点投票：{text}"
      impact: 只有多数其他主节点投票给它，从节点才能接管。
      fix:
        - 日志消息的末尾给出了原因。纪元过旧说明从节点错过了变更，请检查它到所有主节点的集群总线连接。
    few_masters:
      title: 主节点没有响应，而剩下的主节点不足以批准故障转移
      message: 主节点 {master:node} 没有响应，也无法故障转移
      cause: 集群只有 {owners:number} 个持有槽的主节点，剩下的不足以选出从节点
      impact: "在主节点恢复之前，对 {slot_count:number} 个槽（{slots:slots}）的请求会失败，除非它仍在网络分区的另一\
        侧服务客户端。"
      fix:
        - 只有主节点的数据文件是最新的，才可以启动它，因为从节点会复制它的数据集。
        - 如果主节点的数据已丢失或过旧，请确认它已停止，再查看提升从节点的计划。尚未复制的写入会丢失。
        - 恢复之后，把槽分散到至少三个主节点上，使下一次故障转移能够自动进行。
ghost-node:
  title: 集群仍列着一个节点 ID，而检查过的服务器都没有这个 ID
  message: "{observers:number} 个节点仍列着节点 ID {id}，而检查过的服务器都没有这个 ID"
  impact: 读取列表的工具和客户端会一再尝试已不存在的节点；它还会在没有从节点的地方被算作从节点。
  explain: "节点的身份是保存在 nodes.conf 中的 ID。节点被重置（CLUSTER RESET HARD），或启动时没有 nodes.conf，就会得到新的 ID。其他节点在下一次 ping 时发现应答的已不是它，\
    于是删除旧 ID 的地址，但保留该条目，并标记为 noaddr。它不会自行消失。redis-cli --cluster check 不会提到它。手动查看：CLUSTER NODES 中有带 noaddr 或 “:0@0” 的条目。\
    "
  evidence:
    "CLUSTER NODES of {observers:plural(node)}": "{observers:number} 个节点的 CLUSTER NODES"
    "current node ID at that address": "该地址上当前的节点 ID"
  fix:
    - 让所有节点在封禁期之内忘掉这个 ID
    - 在一分钟内让所有节点忘记旧的节点 ID。
  cases:
    reported:
      title: 节点有了新 ID，而其他节点仍保留旧的
      message: "{node:node} 有了新的节点 ID；其他节点会一直列着旧 ID，直到被告知忘掉它"
      fix:
        - 旧的节点 ID 仍拥有槽时不能被忘记，因此请先查看修复计划。CLUSTER_MEMBER 是仍在集群中的某个节点的地址。
handshake-stuck:
  title: 与某个节点的握手一直没有完成
  message: "{observers:number} 个节点一直在尝试与 {address} 握手，但没有成功"
  impact: 该节点没有加入；这些尝试会在节点列表中留下 ID 不断变化的条目。
  explain: "CLUSTER MEET 或 gossip 中出现的陌生节点都会触发握手：用一个临时 ID 连接对方的总线端口，直到对方告知真实的 ID。这只需要不到一秒。如果没有应答，\
    握手会在 cluster-node-timeout 之后放弃；如果仍有什么在不断要求，又会重新开始。要么是总线端口不通（默认为客户端端口加 10000），要么是仍有人在介绍已被移除的节点：例如 operator 的循环，\
    或者一个被遗忘却还在运行的节点。CLUSTER MEET 在这一切发生之前就应答 OK。手动查看：CLUSTER NODES 中，这个地址带有 handshake 标志，而且每次的 ID 都不同。"
  evidence:
    "CLUSTER NODES of {observers:plural(node)}": "{observers:number} 个节点的 CLUSTER NODES"
    "CLUSTER NODES of {address}": "{address} 的 CLUSTER NODES"
    "{client} to {node:node}": "{client} 到 {node:node}"
    "CLUSTER MEET: frame {meet_frame}": "CLUSTER MEET：第 {meet_frame} 帧"
    "{node:node} to {server:node}": "{node:node} 到 {server:node}"
    "SYN {outcome}: first in frame {first_frame}, {count:plural(attempt)}":
      "SYN {outcome}：首次在第 {first_frame} 帧，{count:number} 次尝试"
  fix:
    - 如果该节点应当加入，请确认它以集群模式运行。
    - 确认其他节点能访问它的集群总线端口。
    - 如果该节点不应加入，请找出不断发送 CLUSTER MEET 的脚本或控制器并将其关闭。握手会在 cluster-node-timeout 之后过期。
  cases:
    wrong_port:
      title: 集群握手使用了错误的总线端口
      message: "与 {address} 的握手连接的是总线端口 {tried}，但该节点通告的是 {announced}"
      fix:
        - 在发起握手的节点上重新执行 CLUSTER MEET，并把总线端口作为第三个参数。MEETING_NODE 是该节点的地址。
    meet:
      title: CLUSTER MEET 的地址上没有节点
      message: "CLUSTER MEET 之后，{node:node} 无法连接集群总线端口 {server:node}（尝试了 {count:number} 次，\
        {outcome}，首次在第 {first_frame} 帧）"
      impact: 新节点没有加入；CLUSTER MEET 照样应答 OK。
      fix:
        - 确认新节点以 cluster-enabled yes 运行，且其集群总线端口可以访问。
        - 重新引入该节点。NEW_HOST、NEW_PORT 和 NEW_BUS_PORT 是它实际监听的 IP 地址和端口。
isolated-node:
  title: 节点处于集群模式，却不属于任何集群
  message: "{node:node} 不认识任何其他节点，而其他节点组成了集群"
  cause: "{how}"
  impact: 它什么都不提供，也什么都不保障；被引到它那里的客户端会得到 CLUSTERDOWN。
  explain: "CLUSTER RESET 使节点忘记所有其他节点，从节点会变成空的主节点。其他节点仍记得它，但它不再回应它们。否则，\
    这个节点与一个正常集群的节点一起被指定为目标，但它从未与它们相遇。它要么是备用节点，要么本该加入，而介绍被遗漏了\
    或没有成功：CLUSTER MEET 会立即应答 OK，之后才尝试连接对方的总线端口。手动查看：CLUSTER INFO 在这里显示 \
    cluster_known_nodes:1，在其他节点上则更大。"
  words:
    how:
      never_met: 它还没有被加入，或者已被移除
      reset: 它们仍列有它，所以它被重置过（CLUSTER RESET）
  evidence:
    "cluster_known_nodes:1, no slots": "cluster_known_nodes:1，没有槽"
    "CLUSTER NODES of {living}": "{living} 的 CLUSTER NODES"
  fix:
    - 让它加入集群；如果各分片都有从节点，就让它作为从节点
    - 把该节点作为从节点加入，除非它是备用节点或将用作主节点。如果命令卡住，请检查两个方向的集群总线端口。
    - 重新引入该节点，然后用 CLUSTER REPLICATE 让它成为从节点。
    - 只有空节点才能加入。请备份需要的键，清空该节点后再次扫描。
loopback-in-multihost:
  title: 节点在集群中使用其他主机无法访问的回环地址
  message: "{node:node} 宣告的是回环地址，而其他节点宣告的是真实地址，例如 {other:node}"
  impact: 如果有客户端或节点在其他主机上，它们会连到自己的主机，而不是该节点。
  explain: "127.0.0.1 表示“本机”，对每台主机来说各不相同。节点从第一个与它相遇的节点那里得知自己的地址：如果创建集群\
    时用 127.0.0.1 指定了某个节点，它宣告的、以及客户端在 MOVED 中得到的就是这个地址。手动查看：在 CLUSTER NODES 中，\
    这个节点显示为 127.0.0.1，其他节点则是可以路由的地址。"
  evidence:
    "lists both {node} and {other}": "同时列出 {node} 和 {other}"
  fix:
    - 让该节点通告 NODE_IP，即其他主机访问它时所用的地址。Redis 4.0 之前的版本请改为用该地址重新引入节点。
  cases:
    from_outside:
      title: 集群把其他主机上的客户端引到回环地址
      message: "{node:node} 被宣告在回环地址 {address} 上，因此客户端从本机无法连接它"
      impact: 第一次重定向之后，其他主机上的客户端会连接它自己的主机并失败。只有节点所在主机上的客户端能工作。
      fix:
        - 让 {node} 宣告 {node_ip}
        - 在 {node} 上持久化此更改
        - 把 OUTSIDE_IP 设为客户端和其他节点都能访问该节点的地址，并宣告该地址。bind 设置必须允许该地址。
machine-unreachable:
  title: 从这里和从其他节点都无法到达某个节点的主机
  message: 从 rcdoctor 和另外 {votes:number} 个节点都无法到达 {node:node}（{role}）的主机{alive}
  impact: "{effect}"
  explain: "如果主机在线而服务器没有运行，连接会立即被拒绝。这台主机却毫无回应：它已关机，与网络断开，或者在丢弃数据\
    包的防火墙后面。它的服务器可能还在运行，甚至还在为仍能连上它的客户端服务。手动查看：ping 这台主机，并从另一个节\
    点的主机上测试端口。"
  words:
    effect:
      copy_lost: 在它恢复之前，它的分片少一个副本。
      slots_down: 在从节点接管之前，它的槽无人服务。
    alive:
      running: 。服务器进程仍在运行，问题很可能出在网络
      unknown: ""
    bus:
      not_tried: 未尝试
  evidence:
    "{result}; its bus port: {bus}": "{result}；其总线端口：{bus}"
    "CLUSTER NODES of the other nodes": "其他节点的 CLUSTER NODES"
    "{votes} of {observers} cannot reach it, {seeing} still can": "{observers} 个中有 {votes} 个连不上它，{seeing} 个仍能连上"
    "{client} to {node:node}, {at}": "{client} 到 {node:node}，{at}"
    "no response: frame {first_frame}, tcp.stream eq {stream}": "没有应答：第 {first_frame} 帧，tcp.stream eq {stream}"
    "{client} to {node:node}": "{client} 到 {node:node}"
    "packets are not acknowledged: first in frame {first_frame}": "数据包未被确认：首次在第 {first_frame} 帧"
    "connect to {node}": "连接 {node}"
    "captured connection to {node}": "抓包中到 {node} 的连接"
  fix:
    - 用最新的数据启动或替换已下线的节点
    - 确认主机在运行，再检查沿途的路由和防火墙。恢复连通后，节点会自动重新加入。
    - 如果该节点及其数据已永久丢失，请查看不依赖该节点的恢复计划。
  cases:
    capture:
      title: 一台主机不再应答其他节点
      message: "{node:node} 的主机自 {at:time}（第 {first_frame} 帧）起没有响应 {client}。来自 {hosts:number} 台主机的 \
        {count:number} 次连接尝试均无应答"
      impact: 主机已停机，或者网络丢弃了它的数据包。它的服务器可能仍在运行。
      fix:
        - 从 {client} 确认该主机在运行，再检查沿途的路由和防火墙。
    from_clients:
      title: 一台主机不再应答客户端
      message: "{node:node} 的主机从第 {first_frame} 帧起不再响应客户端 {client}，而其他主机仍有响应"
      impact: 发往该主机的请求会超时；主机已停机，或者网络或防火墙丢弃了它的数据包。
      fix:
        - 从 {client} 确认该主机在运行，再检查沿途的路由和防火墙。
    no_container:
      title: 没有正在运行的容器拥有某个成员的地址
      message: 没有正在运行的容器拥有 {node:node}（{role}）的地址；{votes:number} 个节点已与它失联
      fix:
        - 用最新的数据启动或替换已下线的节点
        - 找到该节点的容器，并使用原来的卷启动它。其他节点会自动获知它的新地址。
        - 检查服务器没有应答的那个容器。它可能就是换了地址的同一个节点。
        - 如果该节点及其数据已永久丢失，请查看不依赖该节点的恢复计划。
    out_of_reach:
      title: 某个节点不响应其他节点
      message: "{node:node}（{role}）不响应其他 {votes:number} 个节点。rcdoctor 无法访问该网络，所以停止的可能是服务\
        器，也可能是它的主机"
manual-failover-timeout:
  title: 手动故障转移超时
  message: "{node:node} 参与的一次手动故障转移于 {last_at} 被放弃"
  impact: 角色没有变，尽管有人或某个程序想改变它们；客户端被阻塞了五秒。
  explain: "CLUSTER FAILOVER 让主节点暂停写入，等从节点追上之后，再让它当选。如果五秒内没有完成（Valkey 9：cluster-manual-failover-timeout），一切都会撤销。\
    原因可能是从节点落后、主节点卡住，或者多数主节点没有投票。在每次重启之前都做故障转移的 operator 和 chart，负载高时就会遇到这种情况。"
  fix:
    - 确认从节点已追上主节点的复制偏移量。
    - 如果仍需要故障转移，请在从节点上重试。
    - 如果仍需要故障转移，请查看切换到从节点的计划。
master-and-replica-same-host:
  words:
    certain: { "0": 根据地址判断, "1": "在主机上确认" }
  title: 主节点和它的全部从节点在同一台主机上
  message: "主节点 {master:node} 和它的所有从节点都在同一台主机“{machine}”上"
  impact: 现在还没有失败；如果这台主机失效，这个分片的槽会下线，还可能丢失数据。
  explain: "只有位于另一台主机上的从节点，\
    才能在主节点的主机失效时起到保障作用。redis-cli --cluster create 会尽量这样安排；后来加入的节点，\
    或者发生过故障转移之后，就不一定了。手动查看：在 CLUSTER NODES 中比较主节点和从节点所在的主机。"
  evidence:
    "{master} and its replicas: {machine}": "{master} 及其从节点：{machine}"
  fix:
    - 与另一个分片交换从节点
    - 在另一台主机上启动一个空节点，并把它作为从节点加入。NEW_NODE 是它的地址。
    - 也可以与另一台主机上的分片交换从节点。每次只移动一个从节点，并等待它同步完成。
master-majority-lost:
  title: 至少一半的主节点已宕机，无法选举从节点
  message: "{owners} 个主节点中有 {lost} 个已宕机{which}。故障转移需要 {needed} 个运行中的主节点投票"
  impact: 故障转移无法进行，节点甚至不会被标记为 FAIL；在主节点回来之前，失去的主节点的槽一直下线。
  explain: "只有超过半数的带槽主节点投票，才能把主节点标记为 FAIL，\
    并选出它的从节点。现在剩下的不到这个数。无论有多少正常的从节点，\
    剩下的主节点都只能怀疑其他主节点（fail?）并等待。没有槽的主节点没有投票权，\
    不计算在内。集中在一台主机或一个可用区中的多数派会同时失去，\
    所以主节点要分布在三个或更多的主机或可用区中。手动查看：在剩下的节点上，CLUSTER NODES 显示若干主节点为 fail?，\
    没有一个是 fail；CLUSTER INFO 中的 cluster_slots_pfail 很大。"
  words:
    which: { few: "（{names}）", many: "" }
    nodes:
      unheard: 完全没有听到
  evidence:
    "CLUSTER NODES of the responding nodes": "有应答节点的 CLUSTER NODES"
    "masters with slots that are down: {nodes}": "持有槽且已宕机的主节点：{nodes}"
    "the cluster bus, {at}": "集群总线，{at}"
    "no further messages: {nodes}, the first after frame {frame}": "不再发出消息：{nodes}，最早的在第 {frame} 帧之后"
  fix:
    - 用最新的数据启动或替换已下线的节点
    - 只启动数据文件是最新的那些主节点，因为从节点会复制主节点加载的任何数据。多数主节点恢复运行后，故障转移会自动继续。
    - 如果能通过 SSH 访问这些主机，rcdoctor 可以检查数据文件并规划要启动哪些服务器。
    - 只要这些主节点还可能在网络分区的另一侧服务客户端，就绝不要提升从节点。
    - 如果这些主节点已永久丢失，请查看提升其从节点的计划。尚未复制的写入会丢失。
  cases:
    capture:
      title: 在抓包点，至少一半的主节点没有消息
      message: "{owners} 个主节点中有 {lost} 个在集群总线上没有消息（{nodes}）。它们已停止、卡住，或者在网络分区的另一侧运行"
      impact: "无法连通多数主节点的节点会拒绝对键的请求，也无法故障转移。"
      fix:
        - 检查这些主节点是否在运行。只要它们还可能在服务客户端，就不要提升其从节点。
        - 只启动数据文件是最新的那些主节点，因为从节点会复制主节点加载的任何数据。
master-majority-on-one-host:
  title: 至少一半的主节点在同一台主机上
  message: "{owners} 个主节点中有 {here} 个在 {machine} 上"
  impact: 现在还没有失败；如果这台主机失效，就没有多数派来选举接替者，整个集群都会停止。
  explain: "取代失效的主节点，需要超过半数的带槽主节点投票。如果集中在一台主机上的主节点太多，剩下的不够多数，\
    那么一旦失去这台主机，别处有再多从节点也无济于事。这种情况会自然出现：主机因维护而重启时，\
    它上面的主节点会转移到其他主机。"
  evidence:
    "{here} of {owners} owners of slots: {machine}": "{owners} 个槽所有者中的 {here} 个：{machine}"
  fix:
    - 把主节点交给其他主机上的从节点
    - 在其他主机上添加从节点，使集群至少分布在三台主机上。然后查看分散主节点的计划。
member-not-in-cluster-mode:
  title: 集群成员以非集群模式启动
  message: "{node:node} 是集群成员（{role}），却作为单机运行"
  impact: 集群失去了它，连到它的客户端会绕开集群读写。
  explain: "进程启动时没有 cluster-enabled yes：用了另一个配置文件，或者根本没有指定。它不参与集群总线，所以其他节点\
    把它标记为 FAIL。同时，它又像普通主节点那样应答客户端：提供自己拥有的所有键，也接受属于其他节点的槽的写入，而集\
    群对这些写入一无所知。redis-cli --cluster check 会打印一行错误，但退出码仍是 0。手动查看：在它上面执行 CLUSTER \
    INFO，会应答 “ERR This instance has cluster support disabled”。"
  evidence:
    "CLUSTER NODES of the other nodes": "其他节点的 CLUSTER NODES"
    "{role} with {slot_count:plural(slot)}; {fail_votes} of {observers} mark it as failed":
      "{role}，持有 {slot_count:number} 个槽；{observers} 个中有 {fail_votes} 个把它标记为故障"
  fix:
    - 确认这是同一台服务器，而不是占用了该地址的无关服务器。
    - 检查该服务器在单机模式下是否接受过写入。请备份这些键，因为重新加入集群时它们可能丢失。
    - 在配置文件中启用集群模式。
    - 备份之后，使用该配置文件和包含其 nodes.conf 的目录重启服务器。
  cases:
    reported:
      message: "{node:node} 原是集群成员，重启后没有启用集群模式"
      impact: 它的分片少了一个副本；如果它是主节点，它的槽已下线。
      fix:
        - 确保服务器使用其配置文件启动，且该文件启用了集群模式。
membership-asymmetric:
  title: 有些节点不认识集群的某个成员
  message: "{lacking:number} 个节点（例如 {observer:node}）的 CLUSTER NODES 中缺少 {node:node}{effect}"
  impact: 涉及它的故障转移、重定向和槽迁移在不认识它的节点上会失败。
  explain: "成员信息通过 gossip 传播：只要一个受信任的节点认识某个节点，几秒之后所有节点就都认识它。CLUSTER FORGET \
    只把节点从一个视图中删除，并在那里封禁它的 ID 一分钟，以便有时间通知其他所有节点。如果一分钟内没有通知完，它就会\
    回来；而在不再得知新成员的节点上，它会一直缺失。如果要让它离开，所有节点必须在同一时间段内忘掉它。如果要让它留下，\
    不认识它的节点必须与它重新 MEET。已被移除却仍在运行的节点会自己不断回来，所以要先停止或重置它。redis-cli \
    --cluster check 只看一个视图，退出码为 0。手动查看：比较所有节点的 cluster_known_nodes。"
  words:
    effect:
      slots_unserved: ；对它们来说，它的槽没有节点提供服务，例如误对它执行了 CLUSTER FORGET 之后
      none: ""
  evidence:
    "CLUSTER NODES of {observer}": "{observer} 的 CLUSTER NODES"
    "no line with the ID {id}": "没有 ID 为 {id} 的行"
    "CLUSTER NODES of {known_by:plural(other node)}": "其他 {known_by:number} 个节点的 CLUSTER NODES"
  fix:
    - 让不认识它的节点与它重新 MEET
    - 用最新的数据启动或替换已下线的节点
    - 除非你本来就要移除该节点，否则请重新添加它，并在 70 秒后再次扫描。
    - 如果你本来就要移除该节点，请改为停止它。
    - "如果该节点应留在集群中，请恢复它并再次扫描。主节点只有在数据文件是最新的时才可以启动，因为从节点会复制它加载\
      的任何数据。"
    - 如果主节点已永久丢失，请不经选举提升数据最新的从节点，因为已忘记该主节点的节点不会投票。尚未复制的写入会丢失。
    - 如果该节点及其数据已永久丢失，请查看不依赖该节点的恢复计划。
  cases:
    removed:
      title: 某个节点只从集群的部分节点中移除了
minority-side:
  title: 这里可能是网络分裂中较小的一侧
  message: "{owners} 个主节点中有 {silent} 个没有回应，对本机和有回应的节点都是如此：{why}"
  impact: 网络恢复之前，这一侧不提供服务；在这里强行接管会让同样的槽有两个主节点。
  explain: "网络分裂时，较小一侧的节点怀疑其他所有节点，在 cluster-node-timeout 之后停止服务，并且无法进行选举。较大\
    的一侧则取代失去的主节点，继续工作。从较小的一侧看，两种情况没有区别：其他节点可能已经宕机，也可能只是网络不通。\
    拒绝连接的主机是在线的，只是服务器没有运行；毫无回应的主机则可能在另一侧。手动查看：从另一台主机连接那些没有回应\
    的地址。"
  words:
    why:
      new_addresses: 重启以来没有收到任何节点的消息，所以很可能所有节点都换了地址；否则就是网络分裂
      partition: 它们可能仍在网络分区的另一侧运行
  evidence:
    "no response from {nodes}": "{nodes} 没有应答"
    "fail or fail? for {nodes}": "{nodes} 被标记为 fail 或 fail?"
  fix:
    - 只要这些主节点还可能在网络分区的另一侧服务客户端，就绝不要提升从节点。
    - 如果节点的地址已改变，它们就无法找到彼此。请把 NODE_ADDRESSES 换成所有节点的当前地址，查看修复计划。
    - 从这些不可达主节点所在网络中的主机扫描它们。如果它们在运行，请修复网络，这一侧的节点会自动重新加入。
  cases:
    pasted:
      title: 节点只能联系到少数主节点
      message: "{owners} 个主节点中有 {silent} 个不应答该节点：它们已宕机，或它被网络隔断，或节点重启后换了地址"
      impact: 该节点应答 CLUSTERDOWN；在这里强行接管可能让同样的槽有两个主节点。
      fix:
        - 确认主节点仍在这些地址上运行，且其集群总线端口可以访问。
        - 如果节点的地址已改变，它们就无法找到彼此。请把 NODE_ADDRESSES 换成所有节点的当前地址，查看修复计划。
no-replica-can-take-over:
  title: 一个分片现在没有从节点能够接管
  message: "{master:node} 的 {replicas:number} 个从节点都不能接管它"
  impact: 现在还没有失败；如果 {master:node} 失效，它的槽会一直下线。
  explain: "rcdoctor 会对每个主节点的失效进行推演：有没有一个从节点能够应答，其他节点也能看到它，允许参加选举，数据\
    足够新，并且能得到超过半数带槽主节点的选票？对这个分片来说，答案是没有。在此期间 cluster_state 始终是 ok。每个从\
    节点后面的词说明它的障碍：not-answering（没有应答）、failed-in-view（其他节点认为它已失效）、failover-disabled（\
    禁止故障转移）、no-data（启动以来从未同步过）、too-old（数据太旧）、no-majority（没有多数派）。\
    cluster-replica-validity-factor 为 0 时，Redis 7.2.11、8.8.0 和 Valkey 9.1.0 连从未同步过的从节点也会提升。"
  evidence:
    "simulated failover": "模拟的故障转移"
  fix:
    - 查明从节点受阻的原因，并在停止主节点之前修复。
  cases:
    unsynced_candidate:
      title: 故障转移会提升一个从未同步过的从节点
      message: "{master:node} 的从节点启动后都没有完成过同步，但 cluster-replica-validity-factor 0 仍允许它们被提升"
      impact: 如果 {master:node} 失效，空的或过时的从节点会接替它，并替换掉主节点的数据集。
node-comes-and-goes:
  title: 一个节点反复丢失又出现
  message: 其他节点不断丢失 {node:node}，又重新找到它
  cause: "{how}"
  impact: 每次它的客户端都要等几秒，而且每次丢失都可能导致故障转移。
  explain: "进程停顿超过 cluster-node-timeout 的一半，就会失去总线连接；超过整个超时，就会被标记为失败。如果反复发生，\
    就找出让它停下的原因：被暂停或迁移的虚拟机、被别人占满的处理器或磁盘、交换、耗时的命令、备份脚本中的 kill -STOP。\
    网络时断时续地丢包，或者节点超时相对于负载太短，也有同样的效果。手动查看：其他节点的 CLUSTER LINKS（create-time），\
    以及它们日志中的“Marking node … as failing”。"
  words:
    how:
      restarts: 服务器在最近一次中断期间重启过
      stalls: 它的进程没有重启，所以是进程或它的网络停顿了几秒
  evidence:
    "{observer:node} CLUSTER LINKS or log": "{observer:node} CLUSTER LINKS 或日志"
    "{node} was unreachable within the last {seconds:duration}, its uptime is {uptime_seconds:duration}":
      "{node} 在最近 {seconds:duration}内曾不可达，它已运行 {uptime_seconds:duration}"
    "recoveries from PFAIL or FAIL: {times} from frame {first_frame} to {last_frame}":
      "从 PFAIL 或 FAIL 恢复：第 {first_frame} 至 {last_frame} 帧之间 {times} 次"
  fix:
    - 在日志中查找崩溃、重启和磁盘停顿。
    - 查找服务器中的慢命令和其他停顿。
    - 在停顿期间观察主机。st 偏高说明问题在虚拟化层，wa 偏高说明在磁盘，si 或 so 偏高说明在使用 swap。
  cases:
    capture:
      message: "{node:node} 在 {seconds:duration}内掉线又回来 {times:number} 次：第 {first_frame} 帧至第 \
        {last_frame} 帧"
node-down:
  title: 主节点已下线
  message: 主节点 {node:node} 已下线：它的槽无人服务{hint}
  impact: 在从节点接管之前，它的槽无人服务。
  explain: "主节点在总线上停止应答后，其他节点先怀疑它（fail?），过了 cluster-node-timeout，多数主节点就把它标记为 \
    FAIL。随后它的从节点进行选举，胜出者在几秒之内接管它的槽。没有槽的失效主节点已经走完了这个过程：它是某个分片的前\
    任主节点，该分片已恢复工作，它回来后会成为从节点。仍然拥有槽的失效主节点，则在等待一次没有发生的选举。这时要看它\
    的从节点：没有一个在线，禁止了故障转移，复制连接断开，或者剩下的主节点不够多数。“Connection refused” 说明没有进\
    程监听该端口。手动查看：任意在线节点的 CLUSTER NODES 都会显示 “master,fail”，以及它仍然拥有的槽。"
  words:
    hint:
      other_program: ；另一个程序在它的端口上应答
      no_ssh: 。该主机也拒绝 SSH 连接
      removed: ；它的文件已不在它的主机上
      none: ""
    owns:
      slots: ，且仍持有槽 {slots:slots}
      nothing: ""
  evidence:
    "connect to {node:address}": "连接 {node:address}"
    "CLUSTER NODES of the other nodes": "其他节点的 CLUSTER NODES"
    "{fail_votes} of {observers} mark it as failed": "{observers} 个中有 {fail_votes} 个把它标记为故障"
  fix:
    - 用最新的数据启动或替换已下线的节点
    - "从节点接管之前不要启动主节点，因为从节点会复制它加载的任何数据，哪怕是空数据集。如果超过 cluster-node-timeout \
      仍未发生故障转移，请查明原因。"
    - 没有从节点可以接管，请使用包含其 nodes.conf 和数据文件的目录启动主节点。
    - 以 root 身份查出占用该端口的进程。先释放端口，再启动服务器。
    - 从日志中查明服务器停止的原因。
    - 如果该节点及其数据已永久丢失，请查看不依赖该节点的恢复计划。
  cases:
    replaced:
      title: 没有槽的主节点已下线
      message: 主节点 {node:node} 已下线，它不拥有槽{hint}
      impact: 如果已有从节点接替了它，在它恢复之前，该分片少一个从节点。
      fix:
        - 用最新的数据启动或替换已下线的节点
        - 使用包含其 nodes.conf 的目录启动服务器。它会作为从节点重新加入并自动同步。
        - 以 root 身份查出占用该端口的进程。先释放端口，再启动服务器。
        - 从日志中查明服务器停止的原因。
        - 如果该节点及其数据已永久丢失，请查看不依赖该节点的恢复计划。
    reported:
      title: 节点被标记为失效
      message: "{node:node} 被标记为失效{owns}"
      impact: 它持有的槽无人服务，所在分片少了一份副本。
      fix:
        - 扫描该节点，确认它是已停止、已卡住，还是无法通过此地址访问。
        - "如果该节点已停止且有从节点，请等故障转移完成后再启动它，因为从节点会复制它加载的任何数据。启动时使用原来\
          的 nodes.conf 和数据文件。"
    missed_by_check:
      title: 集群检查无法连接某个节点
      message: redis-cli --cluster 无法连接 {node:node}，而可以连接的节点没有持有全部的槽
      impact: 无法连接该节点的客户端不能使用它持有的槽。
      fix:
        - 扫描集群，确认该节点是已停止还是换了地址。不要把缺少的槽分配给其他主节点，否则其中的键将无法访问。
    suspected:
      title: 节点疑似下线
      message: 有一处无法连接 {node:node}；其他节点能否连接它尚不清楚
      impact: 如果多数主节点也联系不上它，它将被标记为失效。
      fix:
        - 扫描该节点，确认它是已停止、已卡住，还是无法通过此地址访问。
node-identity-lost:
  title: 节点以新的 ID 回来，失去了原来的位置
  message: "{node:node} {how}。集群仍列着旧的节点 ID {old_id}{owns}"
  impact: 它的分片少了一个副本；如果它是主节点，它的槽已下线。
  explain: "节点把自己的 ID、槽和成员列表保存在工作目录的 nodes.conf 中。如果启动时找不到这个文件（目录不同、卷没有\
    挂载、被重置），节点就会生成新的 ID，独自启动。如果它原来是从节点，把它作为新的从节点加入即可。如果它是主节点，\
    而且没有节点接管它的槽，就不要让它空着加入：停止它，恢复 nodes.conf 和数据文件，再在正确的目录中启动。从另一个节\
    点执行 redis-cli --cluster check 不会报告问题。手动查看：这里的 CLUSTER INFO 显示 cluster_known_nodes:1。"
  words:
    owns:
      slots: ，它拥有 {slot_count:number} 个槽
      none: ""
    how:
      alone: 以新的 ID 运行，不认识任何节点
      foreign: 带着另一个集群的 nodes.conf，不认识这里的任何节点
      displaced: 失去了位置：在它的地址上应答的是另一个 ID 的服务器
  evidence:
    "CLUSTER NODES of the other nodes": "其他节点的 CLUSTER NODES"
    "{old_id}, {role}, without an address; {slot_count:plural(slot)}": "{old_id}，{role}，没有地址；{slot_count:number} 个槽"
    "the bus": "集群总线"
    "{node}: {old_id}, {role}, then {new_id}, frame {frame}": "{node}：先是 {old_id}，{role}，之后是 {new_id}，第 {frame} 帧"
    "{node}: {old_id} with slots {slots}, then {new_id} without any, frame {frame}":
      "{node}：先是 {old_id}，持有槽 {slots}，之后是 {new_id}，没有槽，第 {frame} 帧"
  fix:
    - 在所有节点上忘掉旧 ID，让该节点加入集群，并成为原主节点的从节点
    - "该服务器可能属于另一个集群。修改其文件或重置它之前，请先确认。还要确认旧节点不是带着错误的 \
      cluster-announce-ip 仍在运行。"
    - 查找旧的 nodes.conf 和数据文件，例如在未挂载的卷上。服务器用这些文件启动后，就会恢复原来的身份和键。请保留这些文件的副本，因为如果在空服务器运行期间把它们放入其目录，它们会被覆盖。
    - 如果原来的数据已永久丢失，请查看恢复计划。旧的节点 ID 仍拥有槽时，不要让节点忘记它。
    - 在一分钟内让所有节点忘记旧的节点 ID。
    - 把该节点重新作为从节点加入。它必须为空且不认识其他节点；如需重置，请先备份需要的键。
    - 在配置文件中为 dir 使用绝对路径，使服务器重启后能找到 nodes.conf。
    - 把数据目录放在持久卷上。emptyDir 会随 Pod 一起删除。
  cases:
    reported:
      message: "{node:node} 启动时没有 nodes.conf，且尚未以新 ID 加入集群"
      fix:
        - 查找旧的 nodes.conf 和数据文件，例如在未挂载的卷上。服务器用这些文件启动后，就会恢复原来的身份和键。请保留这些文件的副本，因为如果在空服务器运行期间把它们放入其目录，它们会被覆盖。
        - 否则，请查看重新加入该节点的计划。CLUSTER_MEMBER 是仍在集群中的某个节点的地址。
    capture:
      message: "{node:node} 从 {at:time} 起以新的节点 ID 运行：它被重置或丢失了 nodes.conf，或者它的地址被另一个服务\
        器占用；集群仍在等待旧的 ID"
      impact: 其他节点不认识这个新节点，所以它的分片少一个副本。
      fix:
        - 如果新服务器属于另一个集群，请不要改动它，并从客户端中移除它的地址。
        - 查找旧的 nodes.conf 和数据文件，例如在未挂载的卷上。服务器用这些文件启动后，就会恢复原来的身份和键。请保留这些文件的副本，因为如果在空服务器运行期间把它们放入其目录，它们会被覆盖。
        - 否则，请查看重新加入该节点的计划。旧的节点 ID 仍拥有槽时，不要让节点忘记它。
    slots_lost:
      title: 节点丢失了它的 ID 和它的槽
      message: "{node:node} 在 {at:time} 以新的节点 ID 空着回来：它的槽 {slots} 属于旧的 ID，没有节点提供它们"
      impact: 对这些槽的请求失败；在 cluster-require-full-coverage（默认开启）下，其他请求也全部失败。
      fix:
        - 查找旧的 nodes.conf 和数据文件，例如在未挂载的卷上。服务器用这些文件启动后，就会恢复原来的身份和键。请保留这些文件的副本，因为如果在空服务器运行期间把它们放入其目录，它们会被覆盖。
        - 如果文件已永久丢失，请查看重新分配这些槽的计划，其中的键只能从备份恢复。在此之前不要让节点忘记旧的节点 ID。
node-slow:
  title: 某个节点的应答比其他节点慢得多
  message: "{node:node} 回答问题用了 {ms:number} 毫秒，其他节点只用 {usual_ms:number} 毫秒"
  impact: 它的所有客户端都这样等待{#cluster}；超过 cluster-node-timeout，其他节点会以为它已失败{/cluster}。
  explain: "它的主机立即接受连接，也没有丢包，所以是服务器自己轮不到工作：处理器被限制或被别人占满，内存在交换区，或\
    耗时的命令一个接一个。手动查看：redis-cli --latency，以及在它的主机上 --intrinsic-latency。"
  evidence:
    "{node:node} INFO and other commands": "{node:node} INFO 及其他命令"
    "responded after {ms} ms": "{ms} 毫秒后才应答"
  fix:
    - 排查慢命令、CPU 限制和 swap。
    - 查看哪些进程在占用主机的 CPU。
  cases:
    pauses:
      message: "{node:node} 在 {window_ms} 毫秒内停顿了 {stalls:number} 次，最长 {worst_ms} 毫秒"
      fix:
        - 查明节点停顿的原因。把客户端超时调到 {worst_ms} 毫秒以上只会掩盖问题。
node-unresponsive:
  title: 节点接受连接，却没有任何应答
  message: "{node:node} 接受连接，但不应答任何请求"
  cause: "{why}"
  impact: "客户端会在它上面一直挂到自己超时{#cluster}；cluster-node-timeout 之后其他节点会把它标记为 FAIL，主节点如\
    果有合适的从节点就会被取代{/cluster}。"
  explain: "操作系统会代替进程接受连接，所以即使进程完全停住，也能连上。服务器用一个线程执行所有命令：只要这个线程卡\
    住，客户端和集群总线就都得不到应答。常见原因：进程被暂停（SIGSTOP、调试器、冻结的容器或虚拟机），内存被换出，磁\
    盘没有响应，或者一条命令执行了数分钟，例如 KEYS 或对巨大的键执行 DEL。耗时的脚本有所不同：过一段时间后，服务器会\
    应答 BUSY。手动查看：redis-cli PING 能连上，但一直没有结果。在主机上用 ps 查看状态：T 表示已暂停，D 表示在等待磁\
    盘，R 表示正在运行。"
  words:
    why:
      frozen_or_paused: 它已僵住，或者 CLIENT PAUSE 正在生效，或者代理没有转发请求
      frozen: 它已僵住
  evidence:
    "connect to {node:address}": "连接 {node:address}"
    "accepted, then no response to any command": "连接被接受，之后对任何命令都没有应答"
    "CLUSTER NODES of the other nodes": "其他节点的 CLUSTER NODES"
    "{fail_votes} of {observers} mark it as failed": "{observers} 个中有 {fail_votes} 个把它标记为故障"
    "timed out, but its bus port is open": "超时，但其总线端口是开放的"
  fix:
    - 查看进程状态：T 表示已暂停，D 表示在等待磁盘或 swap。
    - 检查容器是否被暂停、达到了 CPU 或内存上限，或者在等待卷。
    - 如果服务器被暂停，请让它继续运行。已被取代的主节点会成为从节点，并丢弃尚未复制的写入。
    - 服务器恢复响应后，查找慢命令。
  cases:
    syncing:
      title: 从节点在全量同步期间没有响应
      message: "{node:node} 没有响应，但在全量同步的末尾，其主节点仍能收到它的消息"
      cause: 该从节点可能正在清空旧的数据集
      rests_on: "其主节点仍能收到的确认"
      impact: 在该从节点开始加载新数据集之前，对它的读请求会一直挂起。
      fix:
        - 请稍等，然后重新扫描。设置 replica-lazy-flush yes 后，从节点会在后台清空数据集。
    full_backlog:
      title: 节点没有响应，但它的主机在线
      message: "{node:node} 没有响应，但它的主机在集群总线端口上接受连接"
      cause: 进程很可能已僵住，等待的客户端占满了它的 accept 队列
      rests_on: "总线端口接受连接，而客户端端口不接受"
    unexplained:
      message: "{node:node} 接受连接，但不应答：{why}"
nodes-conf-corrupt:
  title: nodes.conf 已损坏
  message: "{node:node} 的 {file} 已损坏：{problem}"
  impact: 服务器会拒绝启动；清空或删除该文件后，集群将不再认识它；如果它是没有从节点的主节点，它的槽会一直没有属主。
  explain: "nodes.conf 由服务器自己写入，内容包括它的节点 ID、所有其他节点、槽的归属，最后一行 vars 则是纪元。节点重\
    启之后，只能靠它恢复对集群的了解。磁盘写满、主机崩溃或编辑器都可能使文件残缺，这时服务器会报 “Unrecoverable \
    error: corrupted cluster config file” 并退出。完全空白的文件则不同：服务器会把它当作新节点的文件，并生成新的 ID。\
    所以，不要为了让服务器启动而清空它：那样节点会作为没有槽的陌生节点回来。只有当文件中残留的节点 ID 能确定所属集群，\
    且该集群中只有一个成员可能是此节点时，rcdoctor 才会重建该文件。"
  evidence:
    "{problems:plural(problem)} in total": "共 {problems:number} 个问题"
  fix:
    - 根据其他节点的文件重建已停止节点的 nodes.conf
    - 备份损坏的文件。节点仍拥有槽时，不要删除或清空该文件。
    - 在另一个节点上运行 CLUSTER NODES，查看受损节点是否拥有槽。只有不拥有槽的节点才能在没有 nodes.conf 的情况下启动，然后作为新的从节点加入。
    - "拥有槽的节点如果不用有效的文件启动，就会失去这些槽。只要能读取另一个节点的 nodes.conf，rcdoctor fix 就能重建该文件。如果手动重建，\
      只有该节点自己的那一行可以带有 \"myself,master\" 标志，并且该行不能带有 \"fail\"。"
  cases:
    reported:
      message: "{node:node} 拒绝加载它的 nodes.conf：{text}"
      impact: 服务器无法启动。
      fix:
        - 不要删除该文件，其中保存着节点 ID 和槽。在服务器的数据目录中运行以下命令，找出损坏的行。
    running:
      impact: 服务器靠内存中的状态继续运行，但无法再用这个文件启动。
      fix:
        - 让 {node} 重写它的 nodes.conf
        - 让该节点重写此文件。成功之前不要重启节点。
nodes-conf-shared:
  title: 两个节点共用一个 nodes.conf
  message: "{origin} 和 {other_origin} 指向同一个 nodes.conf：{real_path}"
  impact: 两者只能运行一个；另一个启动时会退出，或者在文件锁不起作用的地方，两者互相覆盖对方的身份。
  explain: "每个节点都要有自己的 cluster-config-file，用来保存自己的 ID 和对集群的视图。它位于工作目录中（由 dir 指定，否则就是启动时所在的目录）。服务器会锁定这个文件，\
    所以第二个服务器会报 “the cluster configuration file nodes.conf is already used by a different Redis Cluster node” 并退出；\
    如果它是守护进程又没有 logfile，就没有人看得到。在某些网络文件系统上，文件锁不起作用。所有服务器都在同一个目录中启动，各处的 dir 相同，或者有符号连接，都会造成这种情况。这时它们的 AOF 和 RDB 文件也会冲突，\
    而这些文件没有锁。"
  fix:
    - 如果这些节点运行过，请查看 {real_path} 中 “myself” 行的节点 ID。只有该节点可以保留此文件。
    - "另一个节点需要在其配置文件（{origin} 或 {other_origin}）中使用单独的 dir 和相对路径的 cluster-config-file。\
      除非该目录中有它自己的 nodes.conf 和数据文件，否则它会作为新的空节点启动。"
  cases:
    volume:
      message: "{node:node} 和 {other:node} 共用一个 nodes.conf：{real_path}"
      fix:
        - 如果这些节点运行过，请查看 {real_path} 中 “myself” 行的节点 ID。只有该节点可以保留此文件。
        - 每个容器都需要为 {file} 使用自己的卷或挂载目录。如果卷中没有它的 nodes.conf 和数据文件，容器会作为新的空节点启动。
nodes-conf-stale:
  title: nodes.conf 与节点所知的不同
  message: "{file} 与 {node:node} 所知的不同：{what}"
  impact: 下次重启后，节点会以别的身份回来，或者带着过时的槽和成员列表。
  explain: "每当角色、槽或成员发生变化，节点都会写 nodes.conf，所以这个文件与它自己在 CLUSTER NODES 中的那一行，几毫秒之内就会一致。如果不一致，说明写入失败（磁盘、权限、目录被移动），\
    文件在服务器运行期间被删除或用备份恢复过，或者这里看的并不是服务器所用的文件。ping 的时间和失效标志不作比较：它们只是偶尔写入。"
  words:
    what:
      missing: 文件不见了
      empty: 文件是空的
      other_id: 它是另一个节点写的
      role: 它写的角色是 {written}
      master: 它写的是另一个主节点
      slots: 它的槽不同
      members: 它只记录了 {written_nodes:number} 个节点
  evidence:
    "slots {written_slots}": "槽 {written_slots}"
    "{role}, slots {running_slots}, {known_nodes:plural(node)}": "{role}，槽 {running_slots}，{known_nodes:number} 个节点"
  fix:
    - 让 {node} 重新写这个文件
    - 让该节点重写此文件。
    - 如果失败，请检查 {file} 所在目录的剩余空间和权限。文件写入成功之前不要重启节点。
nodes-conf-unwritable:
  title: 节点无法写入 nodes.conf
  message: "{node:node} 无法写入 {file}"
  cause: "{why}"
  impact: 下一次角色、槽、地址或纪元发生变化时，服务器会退出，而且偏偏是在故障转移的时候。
  explain: "集群节点用 nodes.conf 保存它对集群的了解，一旦写入失败就会退出：“Fatal: can't update cluster config file.”。7.0 起，它先在旁边写一个新文件，再改名替换，\
    所以需要目录的写权限；之前则需要文件本身的写权限。Valkey 9 可以设置为继续运行（cluster-config-save-behavior best-effort）。"
  words:
    why:
      no_permission: 服务器的用户不能写它
      no_space: 磁盘已满
      failed: 上次尝试写入时失败
  fix:
    - 检查路径上各级目录的权限以及磁盘剩余空间。
    - 如果有目录占用了该文件的名称，请重命名该目录。
    - 以 root 身份把该文件和数据目录的所有者改为运行服务器的用户。
    - "{node.volume_advice}"
    - 如果服务器仍在运行，让它写入该文件。
orphaned-master:
  title: 主节点没有活着的从节点
  message: "{master:node} 没有活着的从节点来保障它的 {slot_count:number} 个槽"
  impact: 如果它失效，这些槽会一直下线到它回来，而它的数据只有一份。
  explain: "失效的主节点只能由自己的从节点取代，其他分片的从节点不行。没有在线从节点的分片无人接替，其他分片有再多从节点也没有用。cluster-allow-replica-migration 为 yes（默认值）时，\
    集群会调来多余的从节点：如果另一个分片至少有两个正常的从节点，其中一个就会移过来。但这只适用于曾经有过从节点、后来失去的主节点，从未有过的不会得到。cluster_state 仍为 ok，\
    redis-cli --cluster check 的退出码为 0，所以没有别的警告。手动查看：在 CLUSTER NODES 中，没有任何带 slave 标志且不带 fail 的行写有这个主节点的 ID。"
  evidence:
    "{replicas:plural(replica)} of {master} known, none alive": "已知 {master} 有 {replicas:number} 个从节点，无一存活"
  fix:
    - 从有富余的分片移一个从节点过来
    - 恢复该主节点已宕机的从节点。它们会自动重新加入并同步。
    - 把 {donor} 的一个多余从节点移给该主节点。从节点会通过全量同步替换其数据集。
    - 要添加从节点，请在另一台主机上启动一个空节点。NEW_NODE 是它的地址。
replica-follows-dead-or-replica:
  title: 从节点连接到已故障的主节点或另一个从节点
  message: "{node:node} 跟随 {master:node}，而后者是 {master_role}，没有槽"
  impact: 它的副本是二手的或过时的，不能在它应当保障的分片中当选。
  explain: "从节点应当跟随拥有本分片槽的主节点。故障转移之后，分片的其他从节点会自动改为跟随新的主节点。当时不在线或\
    网络不通的从节点可能会被落下：它跟随的主节点已经不在，或者自己也成了从节点。手动查看：在 CLUSTER NODES 中，它那\
    一行的第四个字段是一个标记为 fail 或 slave 的节点的 ID。"
  evidence:
    "{node} replicates from {master}, {master_role}; responds: {master_answered}; its own master: {upstream}":
      "{node} 从 {master} 复制，后者为 {master_role}；是否应答：{master_answered}；它自己的主节点：{upstream}"
    "{node:node} CLUSTER NODES, own line": "{node:node} CLUSTER NODES，自身所在行"
    "slave of {master_id}": "{master_id} 的从节点"
    "CLUSTER NODES of all nodes": "所有节点的 CLUSTER NODES"
    "no line for that ID": "没有该 ID 的行"
  fix:
    - 让它跟随拥有这些槽的主节点
    - 让该从节点直接跟随 {upstream}。全量同步可能会替换它的数据集。
    - 让该从节点跟随没有可用从节点的 {lacking}。全量同步会替换它的数据集。
    - 选择一个拥有槽的主节点，让该从节点跟随它，这会替换从节点的数据集。NEW_MASTER_ID 是该主节点的节点 ID。
  cases:
    unknown_master:
      title: 从节点跟随一个没人认识的主节点
      message: "{node:node} 是 {master_id} 的从节点，而没有节点认识这个 ID"
      impact: 它什么也没有复制，也不能接管任何节点。
replica-node-down:
  title: 从节点已下线
  message: "从节点 {node:node} 已下线{hint}"
  impact: 它的分片少了一个副本；如果它是最后一个从节点，主节点下次失效时槽就会下线。
  explain: "从节点宕机后，集群照常工作，仿佛什么也没有发生：槽属于主节点，所以 cluster_state 仍为 ok，redis-cli --cluster check 的退出码也是 0。因此宕机的从节点很容易被忽略，\
    直到有一天主节点失效，却没有节点来接管。“Connection refused” 说明没有进程监听该端口；没有回应则不能说明，那时也可能只是网络不通。没有集群时，连接一断，主节点就会忘记这个从节点。\
    只有 Sentinel 还列着它（SENTINEL REPLICAS NAME 中的 s_down），而且从不自行忘记。手动查看：\
    任意在线节点的 CLUSTER NODES 都会把它显示为 “slave,fail” 和 “disconnected”。"
  words:
    hint:
      other_program: ；另一个程序在它的端口上应答
      removed: ；它的文件已不在它的主机上
      none: ""
  evidence:
    "connect to {node:address}": "连接 {node:address}"
    "CLUSTER NODES of the other nodes": "其他节点的 CLUSTER NODES"
    "{fail_votes} of {observers} mark it as failed": "{observers} 个中有 {fail_votes} 个把它标记为故障"
    "its replicas and Sentinels": "其从节点和 Sentinel"
    "{fail_votes} of {observers} can't reach it": "{observers} 个中有 {fail_votes} 个连不上它"
  fix:
    - 用最新的数据启动或替换已下线的节点
    - 使用包含其 nodes.conf 的目录启动服务器。它会作为从节点重新加入并自动同步。
    - 以 root 身份查出占用该端口的进程。先释放端口，再启动服务器。
    - 从日志中查明服务器停止的原因。
    - 如果该节点及其数据已永久丢失，请查看不依赖该节点的恢复计划。
  cases:
    replication:
      message: "{node:node} 宕机，它是 {master:node} 的从节点"
      impact: 少了一个副本；如果它是最后一个从节点，就没有节点可以接替主节点。
      fix:
        - 用最新的数据启动或替换已下线的节点
        - 确认从节点所在的主机在运行且可以访问。
        - 启动从节点，它随后会自动同步。
        - 从日志中查明服务器停止的原因。
        - "如果该从节点已永久丢失，请每隔 30 秒逐个重置 Sentinel，让它们忘记它。"
        - 该从节点的文件已不存在，请部署新的从节点来替换它。
        - 让各 Sentinel 忘记旧的从节点。
    reported:
      message: "从节点 {node:node} 被标记为失效"
      impact: "所在分片少了一份副本。"
      fix:
        - 扫描该节点，确认它是已停止、已卡住，还是无法通过此地址访问。
shard-down:
  title: 主节点宕机，且没有存活的从节点
  message: "{master:node} 所在分片已下线{together}：它的 {slot_count:number} 个槽不可用（{slots:slots}）"
  impact: 这些槽的键访问不到；除非 cluster-require-full-coverage 为 no，否则整个集群都应答 CLUSTERDOWN。
  explain: "分片的槽由它的主节点提供服务。主节点失效时，可以由它的一个从节点当选接替。这里主节点和它的所有从节点都不在了，没有节点能够接管，别处也没有这些数据。集群仍把这些槽记在失效的主节点名下，这是对的：\
    它的数据可能还在磁盘上。只要其中一个节点带着数据和 nodes.conf 重新启动，分片就会自行恢复。有些工具看到这些槽 “not covered”，会建议把它们交给其他主节点。那些主节点没有这些槽的数据，\
    客户端就再也找不到原来的键，而之后回来的主节点只能丢弃自己的数据。手动查看：任意在线节点的 CLUSTER NODES 都把主节点标记为 “fail”，\
    CLUSTER INFO 中的 cluster_slots_fail 大于 0。"
  words:
    together:
      one_machine: "，因为它的主节点和从节点都在同一台主机上"
      idle_master: ，它没有从节点，而另一个节点却作为空的主节点闲置
      none: ""
  evidence:
    "the responding nodes": "有应答的节点"
    "{master} owns {slots} and is down; replicas alive: 0 of {replicas}":
      "{master} 持有 {slots}，且已宕机；{replicas} 个从节点中存活 0 个"
  fix:
    - 用最新的数据启动或替换已下线的节点
    - 使用原来的 nodes.conf 和数据文件启动主节点；如果它只是被暂停，请让它继续运行。
    - 启动从节点之前，先确认主节点的键还在，因为从节点会用主节点的数据替换自己的数据。
    - "重新分配槽会丢失其中的键，因此请先寻找数据，包括换了节点 ID 的节点。只有确认数据已永久丢失，才查看重新分配槽的计\
      划。"
  cases:
    reported:
      title: 有槽属于不应答的主节点
      message: "{node:node} 联系不上部分槽的主节点：{text}"
      impact: "在从节点接管之前，这些槽中的键无人服务。"
      fix:
        - 在节点列表中查找带有 “fail” 或 “fail?” 标记的主节点。
too-few-masters:
  title: 拥有槽的主节点少于三个，无法故障转移
  message: 集群只有 {owners:number} 个带槽的主节点，而自动故障转移至少需要 3 个
  impact: 现在还没有失败；主节点失效时，它的槽会一直下线到它回来。
  explain: "从节点要由超过半数的带槽主节点选举产生，已失效的那个也计算在内。带槽的主节点只有一两个时，永远达不到这个数，所以从节点只是副本，起不到保障作用。手动查看：\
    CLUSTER INFO 中的 cluster_size 为 1 或 2。"
  evidence:
    "{owners:plural(owner)} of slots, {replicas:plural(live replica)}":
      "{owners:number} 个槽所有者，{replicas:number} 个存活的从节点"
  fix:
    - 添加空节点，直到集群至少有三个主节点。请把 NEW_NODE 换成新节点的地址。
one-zone-decides:
  title: 失去一个可用区就会使集群或某个分片停止服务
  message: 可用区“{zone}”中有 {masters:number} 个主节点里的 {here} 个{entire}
  impact: 目前没有故障；该可用区一旦宕机，其他可用区的从节点无法接管它的全部槽。
  words:
    entire:
      some: ，以及 {shards:number} 个分片的全部节点
      none: ""
  explain: "故障转移需要故障可用区之外的从节点，以及过半主节点的投票。维护之后主节点不会自动迁回，因此会逐渐集中到一\
    个可用区。可用区取自配置项 availability-zone。"
  evidence:
    "availability_zone:{zone} on {here} of {masters} masters": "{masters} 个主节点中有 {here} 个为 availability_zone:{zone}"
  fix:
    - 为每个分片在 {zone} 之外添加一个从节点。
    - "每个可用区的主节点必须少于一半。这需要三个可用区中都有从节点，四个主节点则需要四个可用区。请先补齐从节点，再查\
      看分散主节点的计划。"
failover-waits:
  title: 节点超时过长，宕机的主节点迟迟不被取代
  message: "{node:node} 已宕机，它的从节点要等 {seconds:duration}才会接管：cluster-node-timeout 为 {timeout_ms}"
  impact: 在此之前它的槽无法访问，而 cluster_state 仍为 ok。
  explain: "即使对方拒绝连接，节点也要等到 cluster-node-timeout 之后才会怀疑它。这个超时常常为了维护而调大，之后被遗\
    忘。"
  fix:
    - "除非主节点马上就会恢复，否则请立即在所有节点上调低超时，故障转移随后会自动开始。故障转移之前不要使用更小的值，\
      否则从节点的数据可能被视为过旧。"
redis-and-valkey-mixed:
  title: 同一个集群中既有 Redis 8 节点又有 Valkey 节点
  message: Valkey 节点误读了 {who} 的地址：Redis 8 和 Valkey 不能组成同一个集群
  impact: 集群状态为 ok，但被 Valkey 节点重定向到该节点的客户端无法连接。
  explain: "自 7.2 起，Redis 和 Valkey 各自扩展了集群总线，同一个扩展类型在两者中含义不同。Valkey 节点会把 Redis 8 节点的其他数据当作客户端应使用的地址，\
    并写入 MOVED 和 CLUSTER SLOTS。任何 DNS 记录或设置都无法纠正。rcdoctor 用 not-an-address.invalid 代替这些数据显示。手动查看：\
    在 Valkey 节点上执行 CLUSTER NODES，Redis 节点的主机是 40 位十六进制数。"
  words:
    who:
      unknown: 某个 Redis 节点
  evidence:
    "Valkey {valkey_version} has no valid host for {who}": "Valkey {valkey_version} 缺少有效的主机地址：{who}"
  fix:
    - 所有节点应统一使用 Redis 或 Valkey。如果其中一种节点拥有全部槽，另一种节点就可以离开集群，代价是失去它们上面的数据副本。
    - 如果两种节点都有槽，请用客户端把键复制到独立的集群，再把应用切换过去。RDB 格式不兼容时无法通过主从复制迁移。
pods-not-spread:
  title: 所有 Pod 可能被调度到同一台主机上
  message: "{place}：没有任何约束把 {pods:number} 个 Pod（例如 {workload} 的）分散到不同的主机上"
  impact: 一台主机故障或被排空时，主节点和它的从节点可能同时消失。
  explain: |
    调度器倾向于分散 Pod，但不保证。只有 podAntiAffinity 或 topologySpreadConstraints 能告诉它这些 Pod 互为备份。
    手动查看：kubectl get pods -o wide。
  evidence:
    "neither podAntiAffinity nor topologySpreadConstraints": "既没有 podAntiAffinity，也没有 topologySpreadConstraints"
  fix:
    - 在 {place} 的 Pod 模板中添加 topologySpreadConstraints，并把 topologyKey 设为 kubernetes.io/hostname。
