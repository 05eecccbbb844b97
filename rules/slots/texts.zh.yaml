data-unbalanced:
  title: 一个主节点的键占比远高于其槽占比
  message: "{node:node} 以 {slot_percent}% 的槽持有全部键的 {percent}%"
  impact: 如果键的大小相近，这个主节点需要的内存比其他主节点多。
  explain: "哈希标签（花括号中的部分）相同的键落在同一个槽中。标签就是为此而设的，但如果大多数键都有同一个标签，大部\
    分数据就在一个主节点上。槽可以移动，但一个槽不能拆分。手动查看：每个主节点的 DBSIZE；对它的槽执行 CLUSTER \
    COUNTKEYSINSLOT 可以找到最重的。"
  evidence:
    "{keys} of {total} keys": "{total} 个键中的 {keys} 个"
    "{slot_keys:number}, the largest slot": "{slot_keys:number}，最大的槽"
    "{requests:plural(request)} for keys with a tag in slot {slot}, {percent}% of all":
      "{requests:number} 个请求访问槽 {slot} 中带哈希标签的键，占总数的 {percent}%"
  fix:
    - 找出键最多的哈希标签，换成更细的标签，例如每个用户一个。
  cases:
    hash_tag:
      message: "{node:node} 持有全部键的 {percent}%"
      cause: "{slot_keys:number} 个键的哈希标签映射到槽 {slot}"
      impact: 槽不能拆分，所以增加分片或 reshard 都不能分散这些键。
    capture:
      title: 一个哈希标签占了很大比例的请求
      message: "{node:node} 上槽 {slot} 中带哈希标签的键占抓到的键请求的 {percent}%（{requests:number} 个请求）"
      impact: 槽不能拆分，所以增加分片或 reshard 都不能分散它的负载。
keys-in-unowned-slot:
  title: 主节点持有不属于自己的槽的键
  message: "{node:node} 持有属于他人的槽中的 {keys:number} 个键：{slots:slots}"
  impact: 客户端访问不到这些键，它们白占内存；如果槽有一天回来，它们会以旧值重新出现。
  explain: "中断的 reshard，或还有键时就用 SETSLOT NODE 交出的槽，会留下键。没有人会被重定向到它们。槽的主节点可能\
    有同名而更新的键。redis-cli --cluster check 认为没有问题，只有 --cluster-search-multiple-owners 会查找它们。手动查\
    看：对节点不拥有的槽执行 CLUSTER COUNTKEYSINSLOT。"
  evidence:
    "{keys} keys in {slots}": "{slots} 中有 {keys} 个键"
    "owner of these slots": "这些槽的所有者"
  fix:
    - 把这些键迁移给槽的属主
    - 从这个槽开始，列出每个槽中的键。迁移或删除之前，先检查槽的所有者是否有更新的同名键。
    - 以键名作为 KEY_NAME，逐个迁移所有者缺少的键，然后重新关闭该槽。如果所有者要求密码，请加上 AUTH 选项。
migrate-big-key-stall:
  title: 迁移一个键使节点长时间停顿
  message: "{node:node} 执行一次 {command} 用了 {longest_ms:number} 毫秒，而它的 cluster-node-timeout 为 \
    {timeout_ms:number} 毫秒"
  impact: 那么久不应答任何人的节点会被标记为 FAIL，于是在迁移途中发生故障转移。
  explain: "键是整体移动的：源节点打包，目标节点解包，期间两者都不做别的事。一个键有数百万个成员时需要几秒钟。\
    MIGRATE 有自己的超时（redis-cli 为 60 秒，使用 --cluster-timeout 时更短），超时后键可能在两边都存在。手动查看：\
    参与 reshard 的两个节点上的 SLOWLOG GET，以及大键的 MEMORY USAGE。"
  evidence:
    "{command}, {count} times, the longest {longest_ms} ms, the last {age_seconds:duration} ago":
      "{command}，{count} 次，最长 {longest_ms} 毫秒，最近一次在 {age_seconds:duration}前"
  fix:
    - 查找大键，拆分之后再继续 reshard。如果没有大键，请检查目标节点为什么响应缓慢。
    - "如果无法拆分，请在所有节点上调大节点超时，并为 reshard 工具设置不短于它的超时。完成后把节点超时恢复为 \
      {timeout_ms} ms。"
migration-failed:
  title: 服务器之间的槽迁移失败
  message: "槽 {slots:slots} 无法从 {source:node} 迁移到 {target:node}"
  cause: "{cause}"
  impact: 这些槽和其中的所有键留在原处；重新分片无法继续。
  words:
    cause:
      unreachable: 那里没有程序接受连接
      silent: 它没有及时应答
      login: 它拒绝另一个节点认证
      version: 源节点不支持 CLUSTER MIGRATION
      right: 另一个节点的用户在那里缺少权限
      permissions: ACL 用户 {user} 在目标节点上缺少 {permissions}
      secret: 两者的内部密钥不同
      command: 其中一个不认识 CLUSTER SYNCSLOTS
      memory: 它的内存不足
      stream: 它无法读取收到的数据
      ownership: 槽或角色在此期间发生了变化
      disconnected: 连接断开了
      other: "服务器没有给出已知的原因"
  explain: "Valkey 9（CLUSTER MIGRATESLOTS）和 Redis 8.4（CLUSTER MIGRATION）自行迁移槽，过程类似从节点同步。出错时\
    两端都放弃这次尝试，不会丢失数据；Redis 随后会重试。两端都记得原因，主动放弃的一端更准确。手动查看：在两个节点上执\
    行 CLUSTER GETSLOTMIGRATIONS（Valkey）或 CLUSTER MIGRATION STATUS ALL（Redis）。"
  evidence:
    "{reporter}, {age_seconds:duration} ago": "{reporter}，{age_seconds:duration}前"
  fix:
    - 把源节点的 masterauth 设为目标节点的密码 TARGET_PASSWORD。所有节点的 masterauth 和 masteruser 应当一致。
    - 把源节点升级到 Redis 8.4 或更高版本，或取消导入并改用逐键迁移的 reshard。问题与密码无关。
    - 在每个节点上授予缺少的权限。迁移需要对所有键的写权限。
    - 查看哪些命令、键或数据库被拒绝。如果 masteruser 指定的用户仍缺少这些权限，请在每个节点上授予。
    - 修复两个节点之间的集群总线连接，内部密钥通过它共享。
    - 升级较旧的节点，或从其配置文件中删除针对 CLUSTER 的 rename-command 行。
    - 调大内存不足的节点的 maxmemory，或减少迁移的槽数。
    - 迁移期间减少对这些槽的写入，或把源节点的 io-threads 设为 1。否则 Valkey 9.1.1 及更早版本会损坏数据流。
    - 查看这些槽当前的所有者，并以它作为源节点。
    - 确认两个节点都在运行，并且能访问对方的客户端端口。
    - 然后重新发起迁移。
    - 目标节点会一直重试到导入成功。请先取消导入，排除原因后再重新发起。
  cases:
    retrying:
      impact: 目标节点会不断重试，因此这些槽随时可能迁移；在此之前键留在源节点。
slot-already-busy:
  title: 不属于任何集群的节点已经声称拥有槽
  message: "{node:node} 不认识任何其他节点，却声称拥有 {slots_owned:number} 个槽"
  impact: 用它创建集群或把它加入集群会失败：slot is already busy，或者提示节点不为空。
  explain: "可能有人手动执行过 CLUSTER ADDSLOTS，之前创建集群的尝试中断了，或者节点启动时带着旧的 nodes.conf 或转\
    储：节点发现数据中有键，就会声称拥有它们的槽。redis-cli --cluster create 会拒绝这样的节点。手动查看：CLUSTER INFO \
    显示 cluster_known_nodes:1，而 cluster_slots_assigned 大于 0。"
  evidence:
    "cluster_known_nodes:1, {slots_owned} slots, {keys} keys": "cluster_known_nodes:1，{slots_owned} 个槽，{keys} 个键"
  fix:
    - 清除它以前遗留的槽
    - 如果该节点是丢失了 nodes.conf 的原主节点，请先提升其从节点，再改动该节点。
    - 有键的节点无法重置，请检查这些键并备份需要的部分。清空节点会永久删除它们，仍在复制该节点的从节点上也一样。
    - 节点为空后，重置它以清除其槽。
  cases:
    reported:
      title: 非空节点无法加入集群
      message: "{node:node} 已有键，或已认识其他节点"
      fix:
        - 重置节点之前，先检查其数据或 nodes.conf 是否属于一个正常工作的集群。
slot-half-open:
  title: 槽迁移只在两个节点中的一个上处于打开状态
  message: 槽 {slot} 在 {node:node} 上停留在 {direction} 状态：{unmatched}它
  impact: "{effect}"
  words:
    unmatched:
      importing: 源节点 {peer:node} 并没有迁出
      migrating: 目标节点 {peer:node} 并没有导入
    effect:
      redirect_loop: 源节点上没有的键会被重定向（ASK）到 {peer:node}，并在那里失败。reshard 无法进行。
      keys_hidden: 客户端访问不到该槽在 {node:node} 上的键，reshard 也无法进行。
      none: 客户端不受影响，但 reshard 无法进行。
  explain: "迁移一个槽时，目标节点设为 importing，源节点设为 migrating。然后逐个迁移键，源节点对自己没有的键用 ASK \
    重定向客户端。现在只设置了其中一个状态。如果只有源节点在迁出，目标节点会把客户端重定向回来。如果只有目标节点在导\
    入，没有客户端会被送到那里，目标节点上的键就访问不到。这个状态不会自动清除，中断的 reshard 会留下它。例如，\
    redis-trib.rb 配合较新的 Ruby gem 会在第一个有键的槽上中止。手动查看：CLUSTER NODES 中节点自己那一行的末尾有 [\
    42->-ID] 或 [42-<-ID]。打开的槽只出现在这一行，所以要查询每个节点。在两个节点上执行 CLUSTER COUNTKEYSINSLOT 可以\
    看到键在哪里。"
  evidence:
    "{direction} {slot}, other side {peer_id}": "{direction} {slot}，对端 {peer_id}"
    "no migration state for slot {slot}": "槽 {slot} 没有迁移状态"
    "{keys_here} on {node}, {keys_there} on {peer}": "{node} 上 {keys_here} 个，{peer} 上 {keys_there} 个"
  fix:
    - 在只有属主持有该槽的键时清除迁移状态
    - 只有属主持有这个槽的键，可以直接清除迁移状态。
    - 在目标节点上把该槽设为 importing，使客户端能找到已经迁移的键。
    - "不要清除迁移状态，否则客户端会访问不到一些键。请查看并确认迁移这些键的修复。如果某个键在两个节点上都存在，该\
      修复会保留两个值。"
    - 如果 rcdoctor 无法迁移这些键，请以该槽的每个键作为 KEY_NAME 逐个迁移。如果所有者要求密码，请加上 AUTH 选项。
    - 对 {slots:slots} 中的每个槽重复此操作。
  cases:
    many:
      message: "{slot_count:number} 个槽（{slots:slots}）在 {node:node} 上停留在 {direction} 状态：{unmatched}它们"
slot-move-unfinished:
  title: 槽的迁移在最后一步之前停止
  message: "槽 {slot} 不属于任何节点"
  cause: "从 {peer:node} 到 {node:node} 的迁移在告诉目标节点它是所有者之前停止了"
  impact: "客户端在两者之间来回转圈：{peer:node} 重定向到 {node:node}，后者仍把对方当作所有者。"
  explain: "迁移一个槽的最后一步是 CLUSTER SETSLOT，带 NODE 和新所有者的 ID，先发给目标节点，再发给源节点。目标节点\
    以新的 epoch 接管该槽，其他节点由此得知。这里只有源节点收到了命令：它已放弃该槽，而没有节点声明拥有它。手动查看：目\
    标节点仍把该槽显示为 importing，源节点完全不再显示它。"
  evidence:
    "{slot} belongs to {node}": "{slot} 属于 {node}"
    "{keys_here} on {node}, {keys_there} on {peer}": "{node} 上 {keys_here} 个，{peer} 上 {keys_there} 个"
  fix:
    - "让 {node} 拥有槽 {slot}"
slot-migration-interrupted:
  title: 一个槽的迁移停住了
  message: 槽 {slot} 从 {node:node} 到 {peer:node} 的迁移停住了
  impact: "客户端访问已迁移的键要多一次往返（ASK），多键命令可能以 TRYAGAIN 失败。在源节点上用 BLPOP 等待的客户端不\
    会被重定向，因此收不到推入目标节点的元素。"
  explain: "移动的两半都处于打开状态：源节点为 migrating，目标节点为 importing。在 reshard 期间这是正常的，键会从一\
    边流向另一边。这里两秒内两个节点上都没有成功的 MIGRATE 或 RESTORE：执行移动的程序已经不在，或正忙于一个非常大的\
    键。手动查看：在源节点上执行两次 INFO commandstats，比较 cmdstat_migrate 的调用次数。工具遇到目标节点的第一个错\
    误就会停止。MIGRATE 需要有权执行 RESTORE 的用户的凭据，而 redis-trib.rb 不发送凭据。BUSYKEY 表示两个节点都有这个\
    键。较旧的目标节点读不了较新源节点的 RDB 格式。"
  evidence:
    "{keys_here} on {node}, {keys_there} on {peer}": "{node} 上 {keys_here} 个，{peer} 上 {keys_there} 个"
    "MIGRATE returned an error: first in frame {first_frame}": "MIGRATE 返回错误：首次在第 {first_frame} 帧"
    "RESTORE-ASKING returned -{code}": "RESTORE-ASKING 返回 -{code}"
  fix:
    - 完成迁移：先迁剩下的键，再迁槽本身
    - 确认没有仍在运行的 reshard。不要手动关闭该槽，否则已迁移的键将无法访问。
    - 从源节点的配置文件中删除针对 MIGRATE 的 rename-command 行。重启源节点后生效。
    - 如果某个键在两个节点上都存在，请查看并确认同时保留两个值的修复。
    - "否则，以有权执行 MIGRATE 的用户逐个迁移剩余的键 KEY_NAME，然后重新修复。如果目标节点要求密码，请加上 AUTH2 选\
      项。"
  cases:
    many:
      message: "{slot_count:number} 个槽（{slots:slots}）从 {node:node} 到 {peer:node} 的迁移停住了"
      cause: "{reason}"
    migrate_disabled:
      message: 槽 {slot} 从 {node:node} 到 {peer:node} 的迁移停住了
      cause: 源节点禁用了 MIGRATE（rename-command）
    reported:
      title: 槽迁移尚未完成
      message: "{node:node} 上有 {slot_count:number} 个槽处于打开状态：{slots:slots}"
      fix:
        - 两个节点都可能持有该槽的键，不要手动关闭它。如果没有正在运行的 reshard，请查看完成迁移的计划。
    older_target:
      message: 槽 {slot} 从 {node:node} 到 {peer:node} 的迁移停住了
      cause: 目标节点的版本是 {target_version}，无法读取版本 {source_version} 的 RDB 格式
      fix:
        - 把 {peer} 升级到 {source_version}，然后查看完成迁移的计划。
    capture:
      title: MIGRATE 失败，槽迁移卡住
      message: "{source:node} 无法迁移键：{reason}（{code}）；尝试了 {count:number} 次，首次在第 {first_frame} 帧"
      impact: 该槽停留在迁移一半的状态：客户端收到 ASK，多键命令以 TRYAGAIN 失败。
      fix:
        - 调大目标节点的 maxmemory，或释放其内存。
        - 确认源节点能访问目标节点的客户端端口，且没有大到会导致超时的键。
        - 用 Wireshark 查看第 {first_frame} 帧中的错误，并排除其原因。
        - 查看完成迁移的计划。它会比较两个节点上都存在的键。
    affects_client:
      message: "{node:node} 上的槽 {slot} 处于 {direction} 状态"
      fix:
        - 槽迁移期间，客户端必须跟随 ASK，并在 TRYAGAIN 后重试。如果没有正在进行的迁移，请查看关闭该槽的计划。
  cause: "{reason}"
  words:
    reason:
      busy_key: 目标节点已有同名的键（BUSYKEY）
      memory: 目标节点曾因 maxmemory 拒绝接收键
      login: 目标节点拒绝了 MIGRATE 的凭据或权限
      io: 目标节点不可达，或某个键太大而超时
      other: 目标节点拒绝接收这些键
      unknown: ""
slot-multiple-owners:
  title: 两个主节点声称拥有相同的槽
  message: "{node:node} 和 {other:node} 都声称拥有 {slot_count:number} 个槽：{slots:slots}"
  impact: 两者都可能接受这些槽的写入；冲突解决之后，其中一方接受的写入会丢失。
  explain: "两个节点都在 CLUSTER NODES 自己的行中声称拥有这些槽。它们一旦能互相通信，配置纪元较低的一方就会让出。如\
    果一直这样，说明它们听不到对方（分区，或两个集群被连在一起），或者纪元相同。解决之前，先看键在哪里：除非只有另一\
    方有键，否则纪元较高的一方是对的。手动查看：两个节点上 CLUSTER NODES 中标有 myself 的行。"
  evidence:
    "{node:node}, own line": "{node:node}，自身所在行"
    "{slots}, config epoch {epoch}, {keys} keys": "{slots}，配置纪元 {epoch}，{keys} 个键"
    "{other:node}, own line": "{other:node}，自身所在行"
    "{slots}, config epoch {other_epoch}, {other_keys} keys": "{slots}，配置纪元 {other_epoch}，{other_keys} 个键"
    "{node:node} and {other:node}": "{node:node} 与 {other:node}"
    "both claimed {slots} for {seconds:duration} at least: frame {frame}":
      "双方都声称拥有 {slots}，持续至少 {seconds:duration}：第 {frame} 帧"
  fix:
    - 裁定槽归谁：配置纪元高的一方，除非只有另一方持有键
    - 停止写入这些槽，并从这个槽开始对比两个节点上的键。失去槽的节点会删除自己在该槽中的键，请先备份。
    - "{node} 在这些槽中没有键，请把每个槽都分配给 {other}。"
    - "提升要保留其键的节点 NEW_OWNER 的配置纪元，另一个节点随后会放弃这些槽。如果发生过故障转移，应选择新的主节点，\
      因为旧的主节点缺少之后的写入。"
  cases:
    capture:
      message: "{node:node}（纪元 {epoch}）和 {other:node}（纪元 {other_epoch}）都声称拥有 {slot_count:number} 个槽：\
        {slots:slots}，第 {frame} 帧"
      fix:
        - 停止写入这些槽。查看修复计划，它会先检查键在哪里，再选择所有者。
slot-open-to-gone-node:
  title: 一个槽半开，另一侧的节点已不存在
  message: "{node:node} 上的槽 {slot} 处于 {direction}，而另一侧 {peer_id} 已不存在"
  impact: 已迁走的键访问不到，迁移会停在这个槽上。
  explain: "移动槽的过程中，另一个节点死亡或被移除了。redis-cli --cluster fix 拒绝处理它。怎么办取决于键在哪里：已\
    经移走的键在死亡的节点上。手动查看：节点自己在 CLUSTER NODES 中的行末，方括号中显示这个槽。"
  evidence:
    "{direction} {slot}, other side {peer_id} ({peer})": "{direction} {slot}，对端 {peer_id}（{peer}）"
    "{keys_here} on {node}": "{node} 上 {keys_here} 个"
  fix:
    - 如果没有键被迁走，就关闭这个槽
    - 如果 {peer} 的数据还在，请启动它，然后重新扫描以完成迁移。
    - 如果该节点已永久丢失，请查看不再依赖它的恢复计划。仅存于该节点的键会丢失。
    - 另一个节点已离开集群，请先从其数据文件中找回该槽的键。然后关闭该槽，此后客户端只能看到所有者上的键。
    - 对 {slots:slots} 中的每个槽重复此操作。
  cases:
    many:
      message: "{node:node} 上有 {slot_count:number} 个槽处于 {direction}，而另一侧 {peer_id} 已不存在：{slots:slots}"
slot-owner-dropped:
  title: 属主不再声称拥有其他节点都认为属于它的槽
  message: "{node:node} 没有声称拥有 {slot_count:number} 个槽（{slots:slots}），而其他 {observers:number} 个节点都\
    认为属于它"
  impact: 访问这些槽的键会得到 CLUSTERDOWN 或来回重定向；没有其他节点拥有它们。
  explain: "有人只在槽的主节点上执行了 CLUSTER DELSLOTS，或者修复中断了。主节点在自己的视图中放弃了这些槽；其他节点\
    没有听到，因为节点只宣布它拥有什么，不宣布它放弃了什么。在有人处理之前，会一直这样。redis-cli --cluster check 只说\
    节点意见不一致，它的 fix 想把槽交给随机的节点。手动查看：在该节点的 myself 行中没有这些槽，在其他所有节点上它的行中\
    却有。"
  evidence:
    "CLUSTER NODES of {observers:plural(other node)}": "其他 {observers:number} 个节点的 CLUSTER NODES"
    "{slots} belong to {node}": "{slots} 属于 {node}"
    "{node:node} CLUSTER NODES, own line": "{node:node} CLUSTER NODES，自身所在行"
    "without {slots}; it holds {keys} keys in these slots": "没有 {slots}；它在这些槽中存有 {keys} 个键"
  fix:
    - 让属主重新声称拥有它的槽
    - 让该节点重新认领这个槽。
    - 从这个区间开始，让该节点重新认领每个槽区间。7.0 之前需逐个添加槽。
    - 该分片下次故障转移后请重新扫描，因为被提升的从节点可能缺少这些槽。
slot-state-on-replica:
  title: 从节点显示有槽处于迁移状态，而它的主节点没有
  message: "{node:node} 显示槽 {slot} 处于 {direction}，它的主节点 {master:node} 没有"
  impact: 如果这个从节点接管，该槽就是半开的。
  explain: "从 Valkey 8 起，槽的状态会被复制，所以 reshard 能经受故障转移。错过了结束消息的从节点会让槽保持打开。以\
    主节点为准。手动查看：比较 CLUSTER NODES 中各自行的末尾。"
  evidence:
    "{direction} {slot}, other side {peer_id}": "{direction} {slot}，对端 {peer_id}"
    "no migration state for slot {slot}": "槽 {slot} 没有迁移状态"
  fix:
    - 在主节点上再次关闭该槽，这一变更会复制到从节点。
    - 如果该槽仍处于打开状态，请重启从节点。
slot-uncovered:
  title: 有槽不属于任何节点
  message: "{slot_count:number} 个槽没有属主：{slots:slots}"
  impact: 这些槽的键既不能读也不能写；除非 cluster-require-full-coverage 为 no，否则整个集群都应答 CLUSTERDOWN。
  explain: "集群把所有键分成 16384 个槽，每个槽必须属于一个主节点。这些槽不在任何节点的列表中，所以没有节点可以服务\
    它们。默认情况下，缺少一个槽就会使整个集群停止，因为 cluster-require-full-coverage 为 yes。中断的 reshard 或 \
    CLUSTER DELSLOTS，或者忘记（FORGET）了拥有槽的主节点，都会使槽失去主节点。键不一定丢失：主节点会保留它不再声称拥有\
    的槽中的键，所以槽必须回到有键的节点，交给别的节点会使键看不见。在抓包中，所有存活主节点的总线消息里都没有这些槽（\
    主节点失效而无人接管时也是如此），或者客户端收到 “CLUSTERDOWN Hash slot not served”。手动查看：每个节点的 CLUSTER \
    INFO 中 cluster_slots_assigned 小于 16384；在每个主节点上执行 CLUSTER COUNTKEYSINSLOT 可以知道键在哪里。"
  evidence:
    "CLUSTER NODES of all nodes": "所有节点的 CLUSTER NODES"
    "slots {slots:slots}: not assigned to any node": "槽 {slots:slots}：未分配给任何节点"
    "most likely owner ({owner_reason})": "最可能的所有者（{owner_reason}）"
    "the messages of {masters:plural(master)}": "{masters:number} 个主节点的消息"
    "no node claims {slots}: frame {frame}": "没有节点声称拥有 {slots}：第 {frame} 帧"
    "-CLUSTERDOWN Hash slot not served: first in frame {first_frame}":
      "-CLUSTERDOWN Hash slot not served：首次在第 {first_frame} 帧"
    "{node:node} to {client}": "{node:node} 到 {client}"
    "CLUSTER SLOTS or SHARDS: frame {frame}": "CLUSTER SLOTS 或 SHARDS：第 {frame} 帧"
  fix:
    - 把槽还给证据所指的节点
    - 如果某个已停止的主节点的 nodes.conf 中列有这些槽，请跳过其余步骤。如果本报告对该主节点有建议，请按建议操作，否则启动它。
    - 找出持有这些槽的键的主节点。把槽分配给其他主节点会使其中的键无法访问。
    - 把该槽分配给这个主节点 NEW_OWNER。如果所有主节点都没有键，请选择槽最少的那个。
    - 把每个区间分配给这个主节点 NEW_OWNER；如果都没有键，则分配给槽最少的主节点。7.0 之前需逐个添加槽。
  cases:
    no_slots:
      message: 节点已相互认识，但都没有槽
      impact: 所有带键的命令都会得到 CLUSTERDOWN。
      fix:
        - 把槽分给各节点
        - "把每个主节点 OLD_OWNER 原有的槽（FIRST_SLOT 到 LAST_SLOT）还给它，其他分配方式会使它的键无法访问。\
          7.0 之前需逐个添加槽。"
    capture:
      message: "{slot_count:number} 个槽不属于任何存活的主节点：{slots:slots}（流量中有 {masters:number} 个主节\
        点，第 {frame} 帧）"
      fix:
        - 如果这些槽的主节点已宕机，请启动它。
        - 查看把缺失的槽分配给持有其键的主节点的计划。
    not_served:
      message: "{node:node} 不知道客户端所请求的槽归谁所有：拒绝了 {clients:number} 个客户端共 {count:number} \
        次，首次在第 {first_frame} 帧"
      fix:
        - 查看把缺失的槽分配给持有其键的主节点的计划。
    reported:
      title: 并非所有槽都有服务
      message: "并非所有槽都有 {node:node} 认识且可达的主节点"
      fix:
        - 检查这些槽是尚未分配，还是其主节点已宕机或拒绝了密码。查明之前不要把它们分配给其他主节点。
    unlisted:
      message: "{slot_count:number} 个槽没有属主（除非应答被截断）：{slots:slots}"
      fix:
        - 在完整的节点列表中检查这些槽是否有所有者。
    slot_map:
      message: "{node:node} 给 {client} 的槽映射中有 {slot_count:number} 个槽没有属主：第 {frame} 帧"
      fix:
        - 查看把缺失的槽分配给持有其键的主节点的计划。
slot-view-disagreement:
  title: 某个节点认为的槽属主与属主自己所说的不同
  message: "{observer:node} 不认为 {slots:slots} 属于 {owner:node}，而后者声称拥有它们"
  impact: "向 {observer:node} 请求的客户端会被引到错误的节点或被拒绝，还可能来回打转。"
  explain: "槽的属主在每次 ping 中都会宣布，其他节点都会接受，除非知道配置纪元更高的声明。这里有一个节点在超过一轮 \
    gossip 之后，仍坚持另一个主节点，或认为没有主节点。多半是它为另一个主节点记录的纪元较高或相等，所以不承认真正的主节\
    点。提高主节点的纪元可以解决。redis-cli --cluster check 只说 “Nodes don't agree about configuration”。手动查看：比\
    较两个节点的 CLUSTER SLOTS。"
  evidence:
    "{slots} of {seen_owner}, epoch {seen_epoch}": "{slots} 属于 {seen_owner}，纪元 {seen_epoch}"
    "{owner:node} CLUSTER NODES, own line": "{owner:node} CLUSTER NODES，自身所在行"
    "{slots}, epoch {owner_epoch}": "{slots}，纪元 {owner_epoch}"
  fix:
    - 给属主一个新的配置纪元，并通知不承认它的节点
    - 为所有者生成新的配置纪元，使所有节点接受它的声明。
    - 如果 {observer} 是主节点且几秒后仍不一致，请从这个槽开始，在它上面逐个指定槽的归属。
  cases:
    reported:
      message: "有节点与 {node:node} 对槽的归属看法不一"
      impact: "客户端可能被引向错误的节点。"
      fix:
        - 槽变更后，各节点会在几秒内恢复一致。检查是否仍有节点不一致。
slots-unbalanced:
  title: 槽分配不均
  message: "{most:node} 拥有 {most_slots:number} 个槽，均分应为 {share:number} 个"
  impact: 除非哈希标签把键集中到了别处，这个主节点得到的键和负载会比其他主节点多。
  explain: "键均匀地落入各个槽，所以除了哈希标签的影响，主节点的槽的比例就是它的数据和工作的比例。手动查看：\
    redis-cli --cluster info。"
  fix:
    - 让每个主节点分得相同数量的槽
    - 请先查看计划，并在流量较低的时段重新均衡槽。
  cases:
    small_share:
      message: "{least:node} 拥有 {least_slots:number} 个槽，均分应为 {share:number} 个"
      impact: 其他主节点得到的键和负载比这个主节点多。
migration-rolled-back:
  title: 已迁移的键可能只存在于原主节点的 RDB 文件中
  message: 从 {node:node} 迁出的键现在可能只存在于它的 RDB 文件中
  cause: "{how}"
  impact: 客户端读不到这些键，而下一次保存会覆盖该文件。
  words:
    how:
      target_restarted: "{target:node} 在迁移期间从 RDB 文件重启"
      deleted: 该节点加载了已不属于它的槽中的键，并删除了这些键
  explain: "服务器会立即把槽的归属写入 nodes.conf，但键要到下一次保存才写入 RDB 文件。如果迁移目标在保存之前崩溃，它\
    会保留槽，却丢失迁入的键。源节点已从内存中删除这些键，但在它下一次保存之前，这些键仍在它的 RDB 文件中。手动查看：\
    比较迁移的时间与目标节点所加载的 RDB 文件的时间。rcdoctor 只有在仍有槽处于打开状态，或者源节点也重启过时才能发现\
    这一点。reshard 完成后，服务器不会记录哪些键迁移过，所以请在 reshard 结束时在目标节点上执行 BGSAVE。"
  fix:
    - 备份 RDB 文件
    - 立即把 {node} 的 RDB 文件复制到其他目录，以免被下一次保存覆盖。
    - "用一台未启用集群模式的服务器加载复制的文件，再用 DUMP 和 RESTORE 恢复已迁移槽中缺失的键（客户端有意删除的除外）。"
wrong-data-file:
  title: 主节点启动时用了另一个节点的数据
  message: "{node:node} 的数据中有属于其他主节点的 {slots:number} 个槽中的键"
  cause: "{how}"
  impact: 客户端找不到这些键，因为请求会发往拥有这些槽的主节点。
  words:
    how:
      swapped: 两者各有对方的数据文件：它们被对调了
      foreign: 它启动时用的是另一个服务器的数据文件
      deleted: 它在启动时删除了它们
  explain: "节点的槽记在 nodes.conf 中，键在旁边的 RDB 或 AOF 中。如果恢复或复制时把一个主节点的文件放进了另一个的目\
    录，它启动后持有的键就没有客户端会去那里找。5.0 到 7.0 的服务器随后会把数千个槽标记为 importing。手动查看：在它\
    上面对另一方的槽执行 CLUSTER COUNTKEYSINSLOT。"
  evidence:
    "{node:node} CLUSTER COUNTKEYSINSLOT or log": "{node:node} CLUSTER COUNTKEYSINSLOT 或日志"
    "keys in {slots:plural(slot)} of other masters": "在其他主节点的 {slots:number} 个槽中有键"
  fix:
    - 停止所有写入。把受影响的主节点及其从节点的数据文件复制到另一个目录。以下命令显示这些文件的位置。
    - 在受影响的分片中禁用故障转移。否则，主节点停止期间，持有错误数据集的从节点会被提升，并覆盖恢复的数据。
    - 备份之后，停止每台数据集有误的服务器，不要保存。它启动以来接受的写入会丢失。
    - "把每个主节点自己的 RDB 文件或 AOF 目录复制到其数据目录，保持 nodes.conf 不变，然后启动服务器。从节点同步完成\
      后，把 cluster-slave-no-failover 改回 no。"
  cases:
    without_log:
      title: 主节点丢弃了启动时加载的几乎所有键
      message: "{node:node} 启动时加载了 {loaded_keys:number} 个键，现在却只有 {keys:number} 个，而没有客户端执行过 \
        DEL 或 FLUSHALL"
      rests_on: "加载的键数和剩余的键数"
      impact: 该服务器可能是用另一个主节点的数据文件启动的，并删除了不属于自己的槽中的键。
      fix:
        - 请立即把数据文件复制到另一个目录，以免被下一次保存覆盖。然后在日志中查找这次删除。
keys-deleted-with-slot:
  title: 槽迁移到其他节点时，主节点删除了其中的键
  message: "{node:node} 删除了它在被其他节点接管的 {slot_count:number} 个槽中剩余的键"
  impact: 这些键已丢失，从节点上也一样。
  explain: "主节点失去一个槽时，会删除所有数据库中该槽剩余的键。redis-cli --cluster reshard 和 fix（7.2.11、8.8.0）\
    只迁移 0 号数据库并报告成功，所以在启用了 cluster-databases 的 Valkey 9.1.0 上，其他数据库的键会丢失。valkey-cli \
    9.1.0 会迁移全部数据库。在最后一次 MIGRATE 之前对目标节点执行 CLUSTER SETSLOT NODE 也有同样的后果。该问题会显示\
    一天。只有 Valkey 会记录这种删除；Redis 7.2.11 和 8.8.0 删除这些键时不写日志。"
  fix:
    - 停止仍在运行的 reshard。
    - 在 {node} 及其从节点的 RDB 和 AOF 文件被重写之前备份它们，再从这些文件或更早的备份中恢复键。
    - 如果集群使用多个数据库，只能用 Valkey 9.1 或更高版本的命令行客户端迁移槽。
