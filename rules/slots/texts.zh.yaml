create-with-hostnames:
  title: CLUSTER MEET 失败，可能是因为使用了主机名
  message: "{node:node} 上的 CLUSTER MEET 失败过，它仍然不认识任何节点"
  impact: 这个节点不在任何集群中；redis-cli --cluster create 会永远等它加入。
  explain: "CLUSTER MEET 需要 IP 地址和端口。主机名会以 “ERR Invalid node address specified” 被拒绝，超出范围的端口\
    也一样。可以向客户端公布名称（cluster-announce-hostname，7.0 起），但节点之间用地址联系。手动查看：INFO \
    commandstats 中 cluster|meet 的 failed_calls。"
  fix:
    - 用 IP 地址而不是主机名让节点互相认识。PEER_IP 和 PEER_PORT 是另一个节点的地址和客户端端口。
data-unbalanced:
  title: 一个主节点的键占比远高于其槽占比
  message: "{node:node} 以 {slot_percent}% 的槽持有全部键的 {percent}%"
  impact: 它会最先被填满；只要这些键在同一个槽中，怎么迁移都没有用。
  explain: "哈希标签（花括号中的部分）相同的键落在同一个槽中。标签就是为此而设的，但如果大多数键都有同一个标签，大\
    部分数据就在一个主节点上。槽可以移动，但一个槽不能拆分。手动查看：每个主节点的 DBSIZE；对它的槽执行 CLUSTER \
    COUNTKEYSINSLOT 可以找到最重的。"
  fix:
    - 找出键最多的哈希标签，换成更细的标签，例如每个用户一个。
keys-in-unowned-slot:
  title: 主节点持有不属于自己的槽的键
  message: "{node:node} 持有属于他人的槽中的 {keys:number} 个键：{slots:slots}"
  impact: 客户端访问不到这些键，它们白占内存；如果槽有一天回来，它们会以旧值重新出现。
  explain: "中断的 reshard，或还有键时就用 SETSLOT NODE 交出的槽，会留下键。没有人会被重定向到它们。槽的主节点可能\
    有同名而更新的键。redis-cli --cluster check 认为没有问题，只有 --cluster-search-multiple-owners 会查找它们。手动查\
    看：对节点不拥有的槽执行 CLUSTER COUNTKEYSINSLOT。"
  fix:
    - 把这些键迁移给槽的属主
    - 从这个槽开始，列出每个槽中的键。迁移或删除之前，先检查槽的所有者是否有更新的同名键。
    - 以键名作为 KEY_NAME，逐个迁移所有者缺少的键，然后重新关闭该槽。如果所有者要求密码，请加上 AUTH 选项。
migrate-before-target-ready:
  title: 正在把槽迁到一个尚未就绪的节点
  message: "{node:node} 正在导入 {slots:number} 个槽，但它自己的 cluster_state 是 fail"
  impact: 被（ASK）引到那里的客户端会收到 CLUSTERDOWN。
  explain: "刚加入或刚启动的节点，在听到多数主节点一段时间之前，状态一直是 fail。立即开始的 reshard 会过早地把客户\
    端引向它。手动查看：目标节点上的 CLUSTER INFO。"
  fix:
    - 等目标节点报告 cluster_state:ok 后再继续迁移。
migrate-big-key-stall:
  title: 迁移大键使节点长时间停顿
  message: "{node:node} 执行一次 {command} 用了 {longest_ms:number} 毫秒，而它的 cluster-node-timeout 为 \
    {timeout_ms:number} 毫秒"
  impact: 那么久不应答任何人的节点会被标记为 FAIL，于是在迁移途中发生故障转移。
  explain: "键是整体移动的：源节点打包，目标节点解包，期间两者都不做别的事。一个键有数百万个成员时需要几秒钟。\
    MIGRATE 有自己的超时（redis-cli 为 60 秒，使用 --cluster-timeout 时更短），超时后键可能在两边都存在。手动查看：参\
    与 reshard 的两个节点上的 SLOWLOG GET，以及大键的 MEMORY USAGE。"
  fix:
    - 找出大键，拆分之后再继续 reshard。
    - "如果无法拆分，请在所有节点上调大节点超时，并为 reshard 工具设置不短于它的超时。\
      完成后把节点超时恢复为 {timeout_ms} ms。"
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
one-slot-holds-most:
  title: 一个槽占了主节点的大部分键
  message: "槽 {slot} 中有 {node:node} 全部键的 {percent}%（{slot_keys:number} 个）：它们的名字有相同的哈希标签"
  impact: 槽不能拆分：增加分片或 reshard 都不能减轻这个节点的负载或内存。
  explain: "只有名字中第一对花括号之间的部分决定槽，所以标签相同的键永远在一起。哈希标签是给少数必须一起修改的键用\
    的，例如同一个用户的键。所有键都带的标签会把集群变成一台服务器。在抓包中，对这个槽的请求几乎都带有标签；键名不会保\
    存。手动查看：对几个键执行 CLUSTER KEYSLOT；CLUSTER COUNTKEYSINSLOT。"
  fix:
    - 找出键最多的哈希标签，换成更细的标签，例如每个用户一个。
    - 槽无法拆分，在此之前请确保该节点有足够的内存。
  cases:
    capture:
      title: 一个哈希标签占了很大比例的请求
      message: "{node:node} 上槽 {slot} 中带哈希标签的键占抓到的键请求的 {percent}%（{requests:number} 个请求）"
partial-coverage-served:
  title: 有槽下线，而各节点若无其事地继续服务
  message: "{nodes:number} 个节点在 16384 个槽中只有 {slots_ok} 个正常时仍报 cluster_state:ok"
  impact: "只看 cluster_state 的监控什么也看不到；客户端访问 {missing:number} 个槽的键会出错。"
  explain: "cluster-require-full-coverage no 表示其他槽下线时，节点继续服务自己的槽。这常常是对的：大部分数据仍然可\
    用。但这时无论缺什么，cluster_state 都是 ok，所以必须单独监控缺失的槽：CLUSTER INFO 中的 cluster_slots_ok。"
  fix:
    - 修复有关无主槽或分片宕机的问题。监控 cluster_slots_ok，而不是 cluster_state。
slot-already-busy:
  title: 不属于任何集群的节点已经声称拥有槽
  message: "{node:node} 不认识任何其他节点，却声称拥有 {slots_owned:number} 个槽"
  impact: 用它创建集群或把它加入集群会失败：slot is already busy，或者提示节点不为空。
  explain: "可能有人手动执行过 CLUSTER ADDSLOTS，之前创建集群的尝试中断了，或者节点启动时带着旧的 nodes.conf 或转\
    储：节点发现数据中有键，就会声称拥有它们的槽。redis-cli --cluster create 会拒绝这样的节点。手动查看：CLUSTER INFO \
    显示 cluster_known_nodes:1，而 cluster_slots_assigned 大于 0。"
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
slot-move-unfinished:
  title: 槽的迁移在最后一步之前停止
  message: "槽 {slot} 不属于任何节点"
  cause: "从 {peer:node} 到 {node:node} 的迁移在告诉目标节点它是所有者之前停止了"
  impact: "客户端在两者之间来回转圈：{peer:node} 重定向到 {node:node}，后者仍把对方当作所有者。"
  explain: "迁移一个槽的最后一步是 CLUSTER SETSLOT，带 NODE 和新所有者的 ID，先发给目标节点，再发给源节点。目标节点\
    以新的 epoch 接管该槽，其他节点由此得知。这里只有源节点收到了命令：它已放弃该槽，而没有节点声明拥有它。手动查看：目\
    标节点仍把该槽显示为 importing，源节点完全不再显示它。"
  fix:
    - "让 {node} 拥有槽 {slot}"
slot-migration-interrupted:
  title: 一个槽的迁移停住了
  message: "槽 {slot} 正从 {node:node} 迁往 {peer:node}，但没有键在移动"
  impact: 客户端访问它的键要多一次往返（ASK），涉及其中多个键的命令会以 TRYAGAIN 失败。
  explain: "移动的两半都处于打开状态：源节点为 migrating，目标节点为 importing。在 reshard 期间这是正常的，键会从一\
    边流向另一边。这里两秒内两个节点上都没有成功的 MIGRATE 或 RESTORE：执行移动的程序已经不在，或正忙于一个非常大\
    的键。手动查看：在源节点上执行两次 INFO commandstats，比较 cmdstat_migrate 的调用次数。"
  fix:
    - 完成迁移：先迁剩下的键，再迁槽本身
    - 确认没有仍在运行的 reshard。不要手动关闭该槽，否则已迁移的键将无法访问。
    - 从源节点的配置文件中删除针对 MIGRATE 的 rename-command 行。重启源节点后生效。
    - 如果某个键在两个节点上都存在，请查看并确认同时保留两个值的修复。
    - "否则，以有权执行 MIGRATE 的用户逐个迁移剩余的键 KEY_NAME，然后重新修复。\
      如果目标节点要求密码，请加上 AUTH2 选项。"
  cases:
    many:
      message: "{slot_count:number} 个槽正从 {node:node} 迁往 {peer:node}，但没有键在移动：{slots:slots}"
    migrate_disabled:
      message: "槽 {slot} 正从 {node:node} 迁往 {peer:node}，但没有键在移动：那里禁用了 MIGRATE（rename-command）"
    reported:
      title: 槽迁移尚未完成
      message: "{node:node} 上有 {slot_count:number} 个槽处于打开状态：{slots:slots}"
      fix:
        - 两个节点都可能持有该槽的键，不要手动关闭它。如果没有正在运行的 reshard，请查看完成迁移的计划。
slot-multiple-owners:
  title: 两个主节点声称拥有相同的槽
  message: "{node:node} 和 {other:node} 都声称拥有 {slot_count:number} 个槽：{slots:slots}"
  impact: 两者都接受这些槽的写入；争执解决之后，其中一方接受的写入会丢失。
  explain: "两个节点都在 CLUSTER NODES 自己的行中声称拥有这些槽。它们一旦能互相通信，配置纪元较低的一方就会让出。如\
    果一直这样，说明它们听不到对方（分区，或两个集群被连在一起），或者纪元相同。解决之前，先看键在哪里：除非只有另一方\
    有键，否则纪元较高的一方是对的。手动查看：两个节点上 CLUSTER NODES 中标有 myself 的行。"
  fix:
    - 裁定槽归谁：配置纪元高的一方，除非只有另一方持有键
    - 停止写入这些槽，并从这个槽开始对比两个节点上的键。失去槽的节点会删除自己在该槽中的键，请先备份。
    - "{node} 在这些槽中没有键，请把每个槽都分配给 {other}。"
    - 提升要保留其键的节点 NEW_OWNER 的配置纪元，另一个节点随后会放弃这些槽。
  cases:
    capture:
      message: "{node:node}（纪元 {epoch}）和 {other:node}（纪元 {other_epoch}）都声称拥有 {slot_count:number} \
        个槽：{slots:slots}，第 {frame} 帧"
      fix:
        - 停止写入这些槽。查看修复计划，它会先检查键在哪里，再选择所有者。
slot-open-importing-only:
  title: 一个槽半开：有节点在等待导入，却没有节点在迁出
  message: "{node:node} 上的槽 {slot} 半开：正从 {peer:node} 导入，而对方并没有迁出"
  impact: "该槽在 {node:node} 上的键，客户端访问不到；迁移会停在这个槽上。"
  explain: "移动槽时，目标设为 importing，源设为 migrating，然后逐个移动键。两半都打开时，源节点用 ASK 把客户端重定\
    向到目标，所以已移走的键仍能找到。这里只剩下 importing 的一半：槽的属主不知道槽在迁移，从不重定向，所以已在目标节点\
    上的键虽然存在，却访问不到。中断的 reshard 会留下这种状态；redis-trib.rb 配合较新的 Ruby gem 时，会在第一个有键的槽\
    上这样中断。手动查看：目标节点的 CLUSTER NODES 在自己那一行的末尾显示例如 [42-<-ID]；在那里执行 CLUSTER \
    COUNTKEYSINSLOT，可以知道它是否有键。如果没有，关闭这个槽不会有其他影响。"
  fix:
    - 在本节点没有该槽的键时关闭这个槽
    - 该节点没有这个槽的键，可以直接关闭该槽。
    - 列出导入节点上该槽的键。在它们迁移到 {owner} 之前不要关闭该槽，否则这些键将一直无法访问。
    - 如果某个键在两个节点上都存在，请查看并确认同时保留两个值的修复。
    - 以键名作为 KEY_NAME 逐个迁移其余的键，然后重新扫描。如果所有者要求密码，请加上 AUTH 选项。
    - 对 {slots:slots} 中的每个槽重复此操作。
  cases:
    many:
      message: "{node:node} 上有 {slot_count:number} 个槽半开，正从 {peer:node} 导入，而对方并没有迁出：{slots:slots}"
slot-open-migrating-only:
  title: 一个槽半开：有节点在迁出，却没有节点在导入
  message: "{node:node} 上的槽 {slot} 半开：正迁往 {peer:node}，而对方并没有导入"
  impact: "这里没有的键会应答 ASK，然后在 {peer:node} 处失败；迁移和 redis-cli --cluster fix 会停在这个槽上。"
  explain: "移动槽时，先把目标设为 importing，再把源设为 migrating，然后逐个移动键，最后把槽交给目标。槽打开期间，\
    客户端请求已移走的键时，源节点用 ASK 把它引向目标。这里只有源节点打开：目标并不等待这个槽，所以会把客户端送回去。通\
    常是移动槽的程序退出了，或者有人只在一边执行了 CLUSTER SETSLOT。它不会自行恢复。手动查看：源节点的 CLUSTER NODES 在\
    自己那一行的末尾显示例如 [42->-ID]。打开的槽只显示在这一行，所以必须查询每个节点。在两边执行 CLUSTER \
    COUNTKEYSINSLOT，可以知道键在哪里。"
  fix:
    - 在另一侧没有该槽的键时关闭这个槽
    - 目标节点没有这个槽的键，可以直接关闭该槽。
    - 关闭该槽会使已在目标节点上的键无法访问。请在目标节点上也打开该槽，然后查看并确认完成迁移的修复。
    - 对 {slots:slots} 中的每个槽重复此操作。
  cases:
    many:
      message: "{node:node} 上有 {slot_count:number} 个槽半开，正迁往 {peer:node}，而对方并没有导入：{slots:slots}"
slot-open-to-gone-node:
  title: 一个槽半开，另一侧的节点已不存在
  message: "{node:node} 上的槽 {slot} 处于 {direction}，而另一侧 {peer_id} 已不存在"
  impact: 已迁走的键访问不到，迁移会停在这个槽上。
  explain: "移动槽的过程中，另一个节点死亡或被移除了。redis-cli --cluster fix 拒绝处理它。怎么办取决于键在哪里：已\
    经移走的键在死亡的节点上。手动查看：节点自己在 CLUSTER NODES 中的行末，方括号中显示这个槽。"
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
  fix:
    - 把槽还给证据所指的节点
    - 如果某个已停止的主节点的 nodes.conf 中列有这些槽，请启动该主节点，并跳过其余步骤。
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
slots-fragmented:
  title: 主节点的槽分散成非常多的区间
  message: "{node:node} 的 {slot_count:number} 个槽分散在 {ranges} 个区间"
  impact: CLUSTER SLOTS、CLUSTER NODES 的应答和 nodes.conf 会变大，每个刷新槽映射的客户端的负担也随之增加。
  explain: 多次小规模的 reshard 会使槽分散。这对数据无害，但客户端库在连接时和收到 MOVED 后要读取整个映射。
  fix:
    - 下次 reshard 时选择相邻的槽。不必仅为消除碎片而 reshard。
slots-unbalanced:
  title: 槽分配不均
  message: "{most:node} 拥有 {most_slots:number} 个槽，均分应为 {share:number} 个"
  impact: 它比其他节点承担更多的键和负载，并且最先被填满。
  explain: "键均匀地落入各个槽，所以除了哈希标签的影响，主节点的槽的比例就是它的数据和工作的比例。手动查看：\
    redis-cli --cluster info。"
  fix:
    - 让每个主节点分得相同数量的槽
    - 如果用 redis-cli 重新均衡槽，请选择流量较低的时段。
migration-rolled-back:
  title: 已迁移的键可能只存在于原主节点的 RDB 文件中
  message: "从 {node:node} 迁出的键现在可能只存在于它的 RDB 文件中"
  cause: "{how}"
  impact: 客户端读不到这些键，而下一次保存会覆盖该文件。
  words:
    how:
      target_restarted: "{target:node} 在迁移期间从 RDB 文件重启"
      deleted: 该节点加载了已不属于它的槽中的键，并删除了这些键
  explain: "服务器会立即把槽的归属写入 nodes.conf，但键要到下一次保存才写入 RDB 文件。如果迁移目标在保存之前崩溃，\
    它会保留槽，却丢失迁入的键。源节点已从内存中删除这些键，但在它下一次保存之前，这些键仍在它的 RDB 文件中。\
    手动查看：比较迁移的时间与目标节点所加载的 RDB 文件的时间。"
  fix:
    - 备份 RDB 文件
    - 立即把 {node} 的 RDB 文件复制到其他目录，以免被下一次保存覆盖。
    - 用一台未启用集群模式的服务器加载复制的文件，再用 DUMP 和 RESTORE 恢复已迁移槽中缺失的键（客户端有意删除的除外）。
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
  explain: "节点的槽记在 nodes.conf 中，键在旁边的 RDB 或 AOF 中。如果恢复或复制时把一个主节点的文件放进了另一个的\
    目录，它启动后持有的键就没有客户端会去那里找。5.0 到 7.0 的服务器随后会把数千个槽标记为 importing。手动查看：在它上\
    面对另一方的槽执行 CLUSTER COUNTKEYSINSLOT。"
  fix:
    - 停止所有写入，并备份受影响的主节点及其从节点的数据文件。
    - 备份之后，停止每台数据集有误的服务器，不要保存。它启动以来接受的写入会丢失。
    - "把每台服务器自己的 RDB 文件或 AOF 目录放回其数据目录，保持 nodes.conf 不变，然后启动服务器。\
      其从节点随后会同步正确的数据集。"
target-refuses-keys:
  title: 槽迁移的目标节点拒绝接收键
  message: "{target:node}（{version}）无法读取 {source:node}（{source_version}）的键"
  cause: "RDB 格式对它来说太新"
  impact: "槽 {slot} 一直处于迁移状态，每次迁移都会失败。"
  words:
    reason:
      busy_key: 目标节点已有该键
      memory: 目标节点已达到 maxmemory
      login: 目标节点要求密码
      io: 目标节点不可达，或某个键太大而超时
      other: 目标节点拒绝接收这些键
  explain: "reshard 用 MIGRATE 迁移键：源节点以客户端的身份连接目标节点，\
    用 RESTORE-ASKING 发送每个键。工具遇到第一个错误就会停止，\
    使该槽在两个节点上都保持打开。目标节点的应答说明了原因。“DUMP payload version or checksum are wrong”：\
    源节点的 RDB 格式太新；槽可以迁到更新的服务器，但不能迁回。NOAUTH、WRONGPASS、NOPERM：\
    MIGRATE 需要有 RESTORE 权限的认证信息（AUTH，6.0 起还有带用户的 AUTH2）；redis-trib.rb 不发送密码，\
    6.0 之前的 redis-cli 不支持用户。BUSYKEY：两边都有同名的键，\
    多半是因为之前的迁移在复制之后、删除之前中断。手动查看：源节点 INFO commandstats 中 migrate 的 failed_calls，\
    以及目标节点的 INFO errorstats。"
  fix:
    - 把 {target} 升级到 {source_version}，然后查看完成迁移的计划。
  cases:
    login:
      title: 键无法迁移，因为迁移方没有在目标节点认证
      message: "从 {source:node} 到 {target:node} 的 MIGRATE 失败了 {failed:number} 次，目标节点拒绝认证（{errors}）；\
        槽 {slot} 停留在迁移状态"
      impact: "迁移无法继续：{slots:number} 个槽停在半途。"
      fix:
        - 使用有权在目标节点上执行 RESTORE 的用户完成迁移。先查看计划。
    busy_key:
      title: 键无法迁移，因为目标节点有同名的键
      message: "{target:node} 以 BUSYKEY 拒绝了 {count:number} 个键，槽 {slot} 仍处于迁移状态"
      impact: 迁移停在这些键上；它们存在两份。
      fix:
        - 目标节点上的值可能较新，不要覆盖这些键。查看并确认完成迁移的修复，值不同时它会同时保留两者。
    capture:
      title: MIGRATE 失败，槽迁移卡住
      message: "{source:node} 无法迁移键：{reason}（{code}）；尝试了 {count:number} 次，首次在第 {first_frame} 帧"
      impact: 该槽停留在迁移一半的状态：客户端收到 ASK，多键命令以 TRYAGAIN 失败。
      fix:
        - 调大目标节点的 maxmemory，或释放其内存。
        - 确认源节点能访问目标节点的客户端端口，且没有大到会导致超时的键。
        - 用 Wireshark 查看第 {first_frame} 帧中的错误，并排除其原因。
        - 查看完成迁移的计划。它会比较两个节点上都存在的键。
keys-deleted-with-slot:
  title: 槽迁移到其他节点时，主节点删除了其中的键
  message: "{node:node} 删除了它在被其他节点接管的 {slot_count:number} 个槽中剩余的键"
  impact: 这些键已丢失，从节点上也一样。
  explain: "主节点失去一个槽时，会删除所有数据库中该槽剩余的键。redis-cli --cluster reshard 和 fix（7.2.11、8.8.0）只迁移 \
    0 号数据库并报告成功，所以在启用了 cluster-databases 的 Valkey 9.1.0 上，其他数据库的键会丢失。valkey-cli 9.1.0 会迁\
    移全部数据库。在最后一次 MIGRATE 之前对目标节点执行 CLUSTER SETSLOT NODE 也有同样的后果。该问题会显示一天。"
  fix:
    - 停止仍在运行的 reshard。
    - 在 {node} 及其从节点的 RDB 和 AOF 文件被重写之前备份它们，再从这些文件或更早的备份中恢复键。
    - 如果集群使用多个数据库，只能用 Valkey 9.1 或更高版本的命令行客户端迁移槽。
