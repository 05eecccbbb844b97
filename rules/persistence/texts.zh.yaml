aof-corrupt:
  title: AOF 文件已损坏
  message: "{node:node} 的 AOF 文件 {path} 已损坏：{problem}"
  impact: "{effect}；损坏处之后写入的内容在这个节点上已丢失。"
  words:
    problem: { not_loaded: 服务器无法加载它 }
    effect: { no_start: 服务器带着它无法启动, no_restart: 带着它将无法再次启动 }
  explain: "AOF 是命令的列表。崩溃之后，最后一条命令可能不完整：在 aof-load-truncated yes（默认值）下，\
    服务器丢弃它并启动。其他损坏（断电后的零字节、写满的文件系统、编辑器）会导致 “Bad file format reading the append \
    only file”，服务器退出。从 7.0 起 AOF 是一个目录，清单中列出的文件必须存在。这里只检查每个文件的开头和结尾；\
    中间的损坏只有 redis-check-aof 能发现。如果 AOF 在服务器启动后被重写过，不完整的写入（例如磁盘写满）也会损坏它：\
    服务器重试后 aof_last_write_status 恢复为 ok，但文件中间留有零字节。BGREWRITEAOF 会替换该文件。\
    Redis 7.2.11、Redis 8.8.0 和 Valkey 9.1.0 有此行为，Redis 6.2.6 没有。rcdoctor 从服务器日志中发现失败的写入。"
  fix:
    - 不要重启服务器。用内存中的数据集重写 AOF。
    - 把 AOF 移开并启动从节点，它随后会从主节点同步。
    - 如果另一个节点拥有数据，请把 AOF 移到一旁，使本服务器可以从该节点同步。保留数据目录中的其他文件。
    - 否则请检查 AOF；“diff”是在损坏处截断会丢弃的字节数。如果超过一条命令，或者缺少文件，请从备份恢复。
    - 先备份文件，再删除末尾不完整的命令。
  cases:
    short_write:
      title: 写入失败后 AOF 文件可能已损坏
      message: "{node:node} 在写入 AOF 失败之后还没有重写该文件"
      impact: 服务器可能无法用该文件重启。内存中的数据集不受影响。
      fix:
        - 确认磁盘有可用空间，然后用内存中的数据集重写 AOF。重写成功之前不要停止服务器。
    reported:
      message: "{node:node} 无法加载 AOF 文件：{text}"
      impact: "服务器无法启动。"
      fix:
        - 如果某个从节点有数据，请提升该从节点。
        - 否则请在修复之前备份 AOF，因为修复会丢弃损坏处之后的全部内容。检查数据目录 DATA_DIR，了解会丢失多少数据。
aof-fsync-stall:
  title: 磁盘跟不上 AOF
  message: 在 {uptime_seconds:duration}内，{node:node} 的 AOF fsync 有 {delayed:number} 次超过两秒
  impact: 服务器写入繁忙的磁盘时，客户端可能停顿；断电会丢失更多写入。
  explain: "在 appendfsync everysec 下，另一个线程每秒调用一次 fsync。如果上一次 fsync 两秒后仍未完成，主线程会在下\
    一次写入时等待它：一切都停下来，包括集群总线的 ping。每次都会使 aof_delayed_fsync 增加。常见原因：慢速或共享的磁\
    盘、AOF 重写或 RDB 保存占满磁盘队列、用完突发额度的云盘。手动查看：INFO persistence 中的 aof_delayed_fsync，日志\
    中的 “Asynchronous AOF fsync is taking too long”，主机上的 iostat -x 1。"
  fix:
    - 检查磁盘的繁忙程度，并把 AOF 移到更快的或专用的磁盘上。
    - 如果只在保存和重写期间停顿，可以考虑启用 no-appendfsync-on-rewrite。这样主机故障时最多会丢失 30 秒的写入。
  cases:
    reported:
      message: "{node:node} 有 {count:number} 次等待磁盘：AOF 的 fsync 超过两秒"
      fix:
        - 检查磁盘的繁忙程度，并把 AOF 移到更快的或专用的磁盘上。
        - 如果只在保存和重写期间停顿，可以考虑启用 no-appendfsync-on-rewrite。这样主机故障时最多会丢失 30 秒的写入。
aof-rewrite-failing:
  title: 节点无法重写 AOF
  message: "{node:node} 上一次重写 AOF 失败"
  impact: 在重写成功之前，AOF 会不断增长，重启所需的时间也越来越长。
  explain: "AOF 保存上次重写以来的每次写入。重写会 fork 服务器，把当前数据写入新文件。如果空间不足（两个文件同时存在）、\
    fork 的内存不足，或没有目录的写权限，重写就会失败。文件按 auto-aof-rewrite-percentage 增长后，服务器会再次尝试，\
    失败后间隔越来越长。手动查看：INFO persistence 中的 aof_last_bgrewrite_status 为 err；比较 aof_current_size 与 \
    aof_base_size。"
  evidence:
    "{free_bytes:bytes} free": "剩余 {free_bytes:bytes}"
  fix:
    - 从日志中找出原因并排除。重写需要磁盘空间、可写的数据目录和用于 fork 的内存。
    - "{node.volume_advice}"
    - 然后重写 AOF。
  cases:
    reported:
      message: "{node:node} 无法重写 AOF：{text}"
      fix:
        - 准备好存放第二份 AOF 的磁盘空间和用于 fork 的内存，然后重写 AOF。信号 9 通常表示内存耗尽。
    first:
      impact: AOF 是在运行时启用的，重写成功之前并不存在。重启会丢失数据。
aof-write-failing:
  title: 节点无法写入 AOF
  message: "{node:node} 无法追加写入 AOF：{effect}"
  impact: 主节点会拒绝写入，但在集群中不会被故障转移。从 7.0 起，从节点在收到下一次写入时会退出。
  words:
    effect:
      refuses: 以 MISCONF 拒绝所有写入
      not_persisted: 保存不了主节点发来的数据
  explain: "每次写入在确认之前都会追加到 AOF。如果系统拒绝（空间不足、配额、文件大小限制、只读或损坏的文件系统），服\
    务器会不断尝试，并对写请求应答 “MISCONF Errors writing to the AOF file”。在 appendfsync always 下，它会直接退出，\
    以免违背承诺。一旦追加成功，它会自行恢复。手动查看：INFO persistence 中的 aof_last_write_status 为 err；日志中有 \
    “Error writing to the AOF file: No space left on device”。"
  evidence:
    "{free_bytes:bytes} free": "剩余 {free_bytes:bytes}"
  fix:
    - 释放磁盘空间（不要删除 AOF），或调高配额、文件大小限制。之后服务器无需重启即可恢复。
    - "{node.volume_advice}"
    - 如果修复耗时较长，请生成切换到从节点的计划。
  cases:
    reported:
      message: "{node:node} 无法写入 AOF：{text}"
      fix:
        - 检查数据目录的属主、剩余空间和磁盘。错误排除后，运行中的服务器无需重启即可恢复。
backup-incomplete:
  title: 备份不完整或已损坏
  message: "{path}：{problem}"
  impact: 从这个目录恢复，得不到服务器当时的数据集。
  explain: "rcdoctor backup 写入的 manifest.json 记录了每个文件的大小和 SHA-256，以及可能缺少键的原因。\
    redis-cli --cluster backup 写入的 nodes.json 记录了各主节点及其槽。rcdoctor 完整读取每个文件，\
    并把目录与清单比较。差异通常来自中断的复制，或两份备份被复制到了同一个目录。"
  fix:
    - 如果这是副本，请把备份重新复制到一个空目录。否则请保留它，并趁服务器还有数据时重新备份。
data-file-gone:
  title: 运行中节点的 AOF 文件已被删除
  message: "{node:node} 正在写入一个已不存在的 AOF 文件：{path} 在它运行时被删除"
  impact: 下次重启之前一切正常；之后节点会丢失它的 {keys:number} 个键，它的从节点也会随之清空。
  explain: "只要有进程打开着，被删除的文件就仍然存在，所以服务器会继续写入，报告 aof_last_write_status:ok，毫无察觉。\
    但文件名已经消失，进程一结束，数据也就没有了。清理脚本，或者在数据目录上挂载了别的文件系统，都会造成这种情况。手\
    动查看：ls -l /proc/PID/fd 会在该文件后面显示 “(deleted)”。"
  evidence:
    "files of {node:node}": "{node:node} 的文件"
    "{path} is missing": "缺少 {path}"
  fix:
    - 不要重启服务器，因为它的数据只在内存中。写入一份新的 AOF。
    - 如果因数据目录被删除而导致重写失败，请重新创建该目录。除非另一个节点拥有数据并已成为主节点，否则重启会丢失数据。
    - 查明是什么删除了文件，例如清理任务。
  cases:
    replica:
      impact: 重启后，从节点在完成同步之前是空的。如果它被提升，磁盘上没有它的数据。
data-lost:
  title: 一个主节点丢失了数据
  message: "{node:node} 丢失了数据，只剩 {keys:number} 个键"
  cause: "{how}"
  rests_on: "键的数量，以及一次清空或重启"
  impact: 一部分键已经丢失，它的从节点也复制了这个状态；客户端只看到未命中，看不到错误。
  words:
    how:
      flushed: 有人用 FLUSHALL 或 FLUSHDB 清空了它
      old_rdb: 它从旧的 RDB 重启，又没有 AOF
      no_persistence: 它被重启过，而磁盘上什么也不保存，从节点又复制了空的主节点
      no_files: 它在没有数据文件的情况下被重启
    event:
      empty: "{node:node} 在 {seconds:duration}前重启，没有加载任何键"
      old_rdb: "{node:node} 在 {seconds:duration}前重启，加载的 RDB 文件取代了其从节点的数据"
      stranger: "{node:node} 在 {seconds:duration}前用无关的 {master:node} 的键替换了自己的键"
  explain: "主节点会因为 FLUSHALL，或因为在没有持久化的情况下重启而丢失数据。如果 systemd 或容器平台在故障转移之前就\
    重启了它，它是空的，却仍是主节点，从节点也会复制这个状态。在集群中，键按哈希分散到各个槽，所以键远少于应有份额的\
    主节点很明显。手动查看：每个主节点上的 DBSIZE；INFO commandstats 中的 flushall；主节点及其从节点的 \
    uptime_in_seconds。"
  evidence:
    "{keys:plural(key)}; about {expected:number} expected, based on the other masters":
      "{keys:number} 个键；根据其他主节点推算，应有约 {expected:number} 个"
    "started {uptime_seconds:duration} ago, FLUSHALL and FLUSHDB: {flushes:plural(call)}":
      "{uptime_seconds:duration}前启动，FLUSHALL 和 FLUSHDB：{flushes:number} 次调用"
    "{keys:plural(key)}, rdb_changes_since_last_save:{changes}":
      "{keys:number} 个键，rdb_changes_since_last_save:{changes}"
    "{node:node} to {replica:node}": "{node:node} 到 {replica:node}"
    "+FULLRESYNC with an empty file: frame {frame}": "+FULLRESYNC 传输的是空文件：第 {frame} 帧"
    "full sync with a different replication ID, keys loaded: 0": "全量同步，复制 ID 不同，keys loaded: 0"
  fix:
    - 在完成备份之前暂停 AOF 重写。被清空的数据只会在 AOF 中保留到下一次重写。
    - 在保存操作覆盖文件之前，把数据目录复制到新目录 BACKUP_DIR。
    - 在备份中，把最后一个 AOF 文件截断到 FLUSHALL 或 FLUSHDB 之前。用一个单独的服务器加载该备份，再从那里恢复键。
    - "停止写入，并在保存或同步覆盖文件之前，备份该分片每个节点的 RDB 和 AOF 文件。选择仍含有数据的最新文件或早先的\
      备份，恢复到当前的主节点。"
    - 停止写入，并从备份或当时断开的从节点恢复数据。在这样的从节点同步之前先复制它的文件。
    - 禁止应用程序的 ACL 用户使用 FLUSHALL 和 FLUSHDB。
    - 恢复之后，在主节点及其从节点上启用 AOF，并把它们的数据目录放在持久存储上。
  cases:
    restarted_empty:
      title: 主节点重启后为空，从节点也复制了空数据
      message: "{node:node} 在 {uptime_seconds:duration} 前重启，没有加载到原有数据，{replicas:number} 个从节点复制了它\
        的空数据"
      impact: 此前写入的一切都已丢失，从节点上也一样（现在有 {keys:number} 个键）。
      fix:
        - "停止写入，并在保存或同步覆盖文件之前，备份该分片每个节点的 RDB 和 AOF 文件。选择仍含有数据的最新文件或早\
          先的备份，恢复到当前的主节点。"
        - 恢复之后，在主节点及其从节点上启用 AOF，并把它们的数据目录放在持久存储上。
        - 如果主节点必须在没有持久化的情况下运行，请把其 systemd 单元的 RestartSec 设得明显长于故障转移所需的时间。
    copied_new_node:
      title: 从节点用空副本替换了自己的数据
      message: "{slots:number} 个槽的数据已丢失：{replica:node} 与一个空的主节点全量同步，丢弃了自己的副本"
      impact: 此前写入的数据只存在于备份或原主节点的文件中；故障转移无法恢复它。
      fix:
        - 找到原主节点的数据目录或卷，或者一份备份。先复制这些文件，再用它们恢复数据。
        - 把 nodes.conf 和数据文件放在持久存储上。
    timeline:
      title: 从节点的数据被空数据取代
      message: "{node:node} 在 {at:time} 有了新的复制 ID 且没有任何键，{replica:node} 复制了它"
      impact: 原来的数据只存在于备份，以及尚未被覆盖的 RDB 或 AOF 文件中。
      fix:
        - "停止写入，并在保存或同步覆盖文件之前，备份该分片每个节点的 RDB 和 AOF 文件。选择仍含有数据的最新文件或早\
          先的备份，恢复到当前的主节点。"
        - 恢复之后，在主节点及其从节点上启用 AOF，并把它们的数据目录放在持久存储上。
    flushed_standalone:
      rests_on: "清空次数和内存用量的峰值"
    replaced:
      title: 数据集被替换，可能有键丢失
      message: "{event}"
      rests_on: 服务器的历史，其中看不出原来的数据集有多少个键
      impact: 只存在于原数据集中的键都已丢失，从节点上也一样。主节点现在有 {keys:number} 个键。
      fix:
        - 检查应用程序是否缺少键。如果缺少，请在保存操作覆盖文件之前备份该分片每个节点的 RDB 和 AOF 文件，再从仍含有这些键的最新文件中恢复。
        - 如果 {node:node} 是被误设为从节点的，请先让它脱离 {master:node} 再恢复它的键，并且不要把从节点角色写入它的配置文件。
disk-full:
  title: 磁盘已满，服务器无法保存
  message: "{folder} 所在的磁盘{what}{used_by}，{node:node} 无法保存"
  impact: 主节点在保存成功之前拒绝写入，上次保存之后写入的内容只在内存中。
  words:
    what:
      full: 已满
      no_inodes: 没有剩余的 inode：上面的文件太多
      quota: 的配额已用完
      thin_pool: 还有空间，但它下层的存储（精简池）已满
    used_by:
      deleted_file: ，被 {largest_file} 占用，它已被删除，但仍被 {holder} 打开着
      temp_files: ，被中断的保存留下的 temp-* 旧文件占用
      large_file: ，被 {largest_file} 占用
      unknown: ""
  explain: "保存时新文件写在旧文件旁边，所以必须放得下两份。失败后新文件会被删除：df 又显示有空间，但少于所需。手动\
    查看：服务器日志中的“No space left on device”。"
  evidence:
    "{free_bytes:bytes} free now": "当前剩余 {free_bytes:bytes}"
    "{free_inodes:plural(inode)} free now": "当前剩余 {free_inodes:number} 个 inode"
  fix:
    - 让 {holder} 关闭已删除的文件，以释放它占用的空间。
    - 删除旧的备份、日志和临时文件，或扩容文件系统。切勿删除当前的 RDB 或 AOF。
    - 找出文件最多的目录，删除不需要的文件。切勿删除当前的 RDB 或 AOF。
    - 调高磁盘配额，或删除旧的备份和日志。切勿删除当前的 RDB 或 AOF。
    - 扩容该文件系统所在的精简池。
    - "{node.volume_advice}"
    - 然后保存数据集。保存成功后错误即会消除。
    - 然后启动服务器。
  cases:
    reported:
      message: "{node:node} 的磁盘已满：{text}"
      fix:
        - 删除旧的备份、日志和临时文件，或扩容文件系统。切勿删除当前的 RDB 或 AOF。
        - 然后保存数据集。保存成功之前不要重启服务器。
    cache:
      impact: 持久化已关闭，所以客户端不受影响。需要 RDB 文件的全量同步会失败。
fork-slow:
  title: 节点 fork 时停顿过久
  message: "{node:node} 上一次 fork 用了 {fork_ms:number} 毫秒，内存为 {rss_bytes:bytes}"
  impact: "fork 期间没有人得到服务{#cluster}；接近 cluster-node-timeout（{node_timeout_ms:number} 毫秒）时，每次保存都\
    会使其他节点怀疑它{/cluster}。"
  explain: "为了保存、重写 AOF 和向从节点发送全量副本，服务器会 fork。系统必须复制页表，每 GB 内存约 2 MB，\
    期间进程停顿。物理机每 GB 约需 10 毫秒，旧的 Xen 实例要多很多倍。透明大页使 fork 更快，使之后的一切更慢。手动查看：\
    INFO stats 中的 latest_fork_usec。"
  fix:
    - 调高节点超时，避免 fork 触发故障转移。发现真正的故障也会因此变慢。
    - 要缩短 fork 的时间，请把数据分散到更多分片，或使用支持硬件虚拟化的主机。
loading-long:
  title: 节点仍在加载数据
  message: "{node:node} 正在从磁盘加载数据，完成之前一直应答 LOADING"
  impact: "{effect}。"
  words:
    effect:
      sentinel: 在此期间没有人得到服务，而 Sentinel 不会替换它：应答 LOADING 的服务器算作存活
      replica: 在此期间这个从节点不提供读取；全量同步之后这是正常的
      master: 在此期间没有人得到服务，除非已有从节点接管
  explain: "服务器启动后读取 RDB 或 AOF，得到全量副本的从节点也要读取它；每 GB 需要几秒。期间它只应答少数命令，\
    集群总线也很少应答。如果加载时间超过 cluster-node-timeout，其他节点会把它标记为 FAIL，由从节点接替，这是正常的。\
    手动查看：INFO persistence 中的 loading_loaded_perc 和 loading_eta_seconds。"
  evidence:
    "-LOADING for {clients:plural(client)}: first in frame {first_frame}":
      "{clients:number} 个客户端收到 -LOADING：首次在第 {first_frame} 帧"
  fix:
    - 等待数据集加载完成；loading_eta_seconds 是剩余时间。重启会使加载从头开始。
    - 如果不能等待，请提升一个从节点。该从节点尚未收到的写入会丢失。
  cases:
    capture:
      message: "{node:node} 加载数据至少已有 {seconds:duration}：拒绝 {count:number} 次，首次在第 {first_frame} 帧"
      title: "节点在加载数据期间拒绝了请求"
      impact: 在它读完文件之前，发给这个节点的请求都会失败。
no-persistence-in-shard:
  title: 一个分片中没有任何节点把数据写到磁盘
  message: "{master:node} 所在分片没有节点写 RDB 或 AOF（{keys:number} 个键）"
  impact: 除非先发生故障转移，否则主节点重启会丢失上次手动保存之后的所有写入。
  explain: "从节点能防止单个节点失效造成的损失，但防不住主节点在故障转移之前重启：那时它们会复制空的数据集。\
    如果数据无法从别处恢复，主节点及其从节点都应做持久化。缓存不需要持久化，因此如果服务器可以淘汰任何键、\
    大多数键有过期时间，或者还没有键，这就只是一条提示。"
  evidence:
    "{keys} keys, {expires} of them with a TTL": "{keys} 个键，其中 {expires} 个带 TTL"
  fix:
    - 打开持久化：沿用其他分片的设置，没有则用 AOF
    - 在主节点及其从节点上启用 AOF。每个节点都需要两倍于数据集的磁盘空间。
  cases:
    alone:
      title: 服务器没有开启持久化
      message: "{master:node} 不写 RDB 或 AOF（{keys:number} 个键）"
      impact: 下次重启会丢失上次手动保存之后的所有写入。
persistence-files-shared:
  title: 两个节点写同一个数据文件
  message: "{node:node} 和 {other:node} 把数据写进同一个文件 {real_path}"
  impact: 它们互相覆盖对方保存的内容；重启后节点会带着别人的键启动，或者根本起不来。
  explain: "dir、dbfilename、appendfilename 和 appenddirname 决定节点把数据放在哪里。设置相同的两个节点会互相覆盖：\
    RDB 和 AOF 没有 nodes.conf 那样的锁。每个正在同步的从节点也把转储写在那里，所以即使计划不保存任何数据也会发生。\
    在集群中，别人的键所在的槽不属于这个节点，它会报错启动失败，或占用其他节点的槽。"
  fix:
    - 每台服务器都需要自己的数据文件，可通过不同的 dir、dbfilename 或卷来实现。共用的文件只包含最后一次保存的内容，因此现在重启的服务器可能加载另一台服务器的键，或者以空数据启动。
    - 在做任何更改之前，先从内存备份每台运行中服务器的数据集。
    - 只有在更改之后从主节点同步，或者用自己的备份启动，服务器才能保住数据。备份不包含之后的写入，因此主节点需要先故障转移，或者让客户端停止写入。
    - 如果节点在没有其 nodes.conf 的新数据目录中启动，就会失去身份和槽。
  cases:
    unsaved:
      title: 两个节点的转储文件路径相同
      message: "{node:node} 和 {other:node} 没有保存点，但在同步或被要求保存时都会写 {real_path}"
    unloaded:
      title: 两个节点的转储文件路径相同
      impact: 两个节点重启时都会加载各自的 AOF，但 RDB 文件不能作为任何一个节点的可靠备份。
    several:
      message: 包括 {node:node} 和 {other:node} 在内的 {nodes} 个节点把数据写进同一个文件 {real_path}
    by_settings:
      title: 同一主机上的两个节点使用相同的 RDB 文件路径
      message: "{node:node} 和 {other:node} 运行在同一台主机上，并且都保存到 {path}"
      impact: 除非每个节点都有自己的文件系统，否则节点重启后可能加载另一个节点的键。
      fix:
        - 让 rcdoctor 检查这两个节点是否共用该文件。
rdb-corrupt:
  title: RDB 文件无法加载
  message: "{node:node} 的 RDB 文件 {path} 无法加载：{problem}"
  impact: "{effect}；如果文件已损坏，除非从节点或备份中有，否则数据已丢失。"
  words:
    problem: { empty: 它是空文件, not_loaded: 服务器无法加载它 }
    effect: { no_start: 服务器带着它无法启动, no_restart: 带着它将无法再次启动 }
  explain: "RDB 先写入旁边的新文件，完整后再改名，所以服务器不会留下半个文件。中断的复制、丢失数据块的磁盘，\
    或其他程序的转储会。服务器报告 “Short read or OOM loading DB” 或 “Wrong signature trying to load DB from file” 并退\
    出。这里只检查开头和结尾；redis-check-rdb 读取全部内容。"
  fix:
    - 不要重启服务器。保留损坏的文件，并用内存中的数据集保存一份新的 RDB。
    - 把文件移开并启动从节点，它随后会从主节点同步。
    - 检查文件有多少内容可以读取。如果它是压缩或加密的备份，请先解压或解密。
    - 如果另一个节点拥有数据，请把该文件移到一旁，使本服务器可以从该节点同步。否则，服务器需要一份备份，因为以空数据启动的主节点也会清空它的从节点。
  cases:
    reported:
      message: "{node:node} 无法加载 RDB 文件：{text}"
      impact: "服务器无法启动。"
      fix:
        - 如果某个从节点有数据，请在此服务器空着启动之前提升该从节点。否则请从备份恢复。
        - 保留损坏的文件 RDB_FILE，并检查有多少内容可以读取。
rdb-save-failing:
  title: 节点无法写入 RDB
  message: "{node:node} 无法保存 RDB（{why}）：{effect}"
  impact: "{restart}{#cluster}保存失败不会触发故障转移。{/cluster}"
  words:
    restart:
      aof: RDB 文件没有更新，但 AOF 已启用，且最近一次写入成功。
      unsaved: 重启可能丢失上次成功保存以来的 {changes:number} 次变更。
    why:
      disk_full: 磁盘已满
      killed: 保存进程被杀死，通常是因为内存不足
      no_fork: 系统拒绝 fork
      unwritable: 目录不可写
      folder_deleted: 目录已被删除
      unknown: 原因见日志
    effect:
      refuses: 在保存成功之前，它以 MISCONF 拒绝所有写入
      memory_only: 它的变更没有写入 RDB 文件
      exits: 除非关闭 stop-writes-on-bgsave-error，否则从节点在收到下一次写入时会退出
      may_refuse: 如果该节点设置了保存点，它可能会拒绝写入
  explain: "后台保存由 fork 出的子进程把全部数据写入 dir 中的临时文件，然后改名。磁盘已满、目录不可写，或者内存不够 \
    fork 时，保存就会失败。在 stop-writes-on-bgsave-error yes（默认值）下，服务器随后对写入应答 “MISCONF Redis is \
    configured to save RDB snapshots, but it's currently unable to persist to disk”，以便有人注意到。集群总线不知道\
    这件事，所以没有从节点接管。关闭 stop-writes-on-bgsave-error 只会让提示消失，数据并不安全，最多是权宜之计。手动\
    查看：INFO persistence 中的 rdb_last_bgsave_status 为 err，日志说明原因（“Failed opening the temp RDB file”、“\
    Can't save in background: fork: Cannot allocate memory”）。"
  evidence:
    "{node:node} log": "{node:node} 日志"
    "{free_bytes:bytes} free": "剩余 {free_bytes:bytes}"
    "-MISCONF for {clients:plural(client)}: first in frame {first_frame}":
      "{clients:number} 个客户端收到 -MISCONF：首次在第 {first_frame} 帧"
  fix:
    - 从日志中找出原因并排除。不要重启服务器，因为它最新的数据可能只在内存中。
    - 服务器需要一个其用户可写的专用数据目录，且所在文件系统以读写方式挂载。绝不能让该用户成为 / 等系统目录的属主。
    - 给主机或容器增加内存。保存期间被修改的页面需要额外的内存。
    - "以 root 身份在主机上启用内存过量分配（overcommit）。如果日志显示“Resource temporarily unavailable”，则应调高\
      服务器的进程数限制。"
    - "{node.volume_advice}"
    - 然后保存数据集。保存成功后错误即会消除。
    - 如果修复耗时较长，请生成切换到从节点的计划。
  cases:
    disk_full:
      fix:
        - 删除旧的备份、日志和临时文件，或扩容文件系统。切勿删除当前的 RDB 或 AOF。
        - "{node.volume_advice}"
        - 然后保存数据集。保存成功后错误即会消除。
        - 如果修复耗时较长，请生成切换到从节点的计划。
    set_dir:
      fix:
        - 把 DATA_DIR 设为配置文件中 dir 的值。
        - 把 SERVER_USER 设为运行服务器的用户。
        - 以 root 身份重建数据目录。
        - 让服务器使用新目录，并保存数据集。
    restart_master:
      fix:
        - 把 DATA_DIR 设为配置文件中 dir 的值。
        - 把 SERVER_USER 设为运行服务器的用户。
        - 以 root 身份重建数据目录。
        - 运行中的服务器无法写入新目录，因此要把数据集下载到那里。如果配置文件使用其他文件名，请相应改名。
        - 服务器从下次启动起使用新目录，届时只有下载之前的写入。它必须在不保存的情况下停止。使用 AOF 的服务器只有以 appendonly no 启动才会加载下载的文件，之后请在运行时启用 AOF。
    restart_replica:
      fix:
        - 把 DATA_DIR 设为配置文件中 dir 的值。
        - 把 SERVER_USER 设为运行服务器的用户。
        - 以 root 身份重建数据目录。
        - 然后以不保存的方式停止从节点并重新启动。它会从主节点同步数据。
    capture:
      title: 节点因无法保存而拒绝写入
      message: "{node:node} 无法把数据写到磁盘，拒绝写入：{count:number} 次 MISCONF，首次在第 {first_frame} 帧"
      impact: 对它的写入会失败，最近的变更可能没有保存到磁盘。
      fix:
        - 从日志中找出原因并排除。不要重启服务器，因为它最新的数据可能只在内存中。
        - 然后保存数据集。保存成功后错误即会消除。
    reported:
      message: "{node:node} 无法保存：{text}"
      impact: 默认情况下，保存成功之前它拒绝写入（MISCONF），从节点也无法全量同步。
      fix:
        - 不要重启服务器，因为它的最新数据可能只在内存中。如果错误是 "Permission denied"，服务器需要一个其用户可写的专用数据目录。绝不能让该用户成为 / 等系统目录的属主。
        - 如果错误是“Cannot allocate memory”或信号 9，请增加内存，并以 root 身份启用内存过量分配（overcommit）。
        - 然后保存数据集。保存成功后错误即会消除。
    in_root:
      message: "{node:node} 无法保存，因为它的数据目录是 /：{text}"
      impact: 默认情况下，保存成功之前它拒绝写入（MISCONF），从节点也无法全量同步。
      fix:
        - 先不要重启服务器，因为它的最新数据可能只在内存中；绝不能让服务器的用户成为 / 的属主。扫描运行中的服务器，以获得保留数据的步骤。
        - 在配置文件中把 dir 设为服务器的用户可写的专用目录。
save-hangs:
  title: 后台保存一直没有结束
  message: "{node:node} 的{work}已进行 {seconds:duration}，对 {bytes:bytes} 来说太久了：它的子进程卡住了或极慢"
  impact: 其他保存、重写和全量同步都无法开始，内存随每次写入增长。
  words:
    work: { rdb: " RDB 保存", aof: " AOF 重写" }
  explain: "服务器同一时间只有一个子进程。它可能被暂停，在等待磁盘或网络文件系统，\
    或者正把 RDB 发给一个几乎不读取的从节点。手动查看：INFO persistence 中的 rdb_current_bgsave_time_sec 和 \
    current_save_keys_processed。"
  fix:
    - 查看子进程的状态。T 表示已暂停，D 表示在等待磁盘。
    - 如果子进程已暂停，请恢复它。不要杀死它，因为保存失败后服务器可能拒绝写入。
dump-not-loaded:
  title: 服务器启动时没有读取旁边的数据
  message: "{node:node} 没有加载 {path}（{bytes:bytes}）"
  cause: "{why}"
  impact: 该文件中的数据没有提供服务，而且可能被覆盖。
  words:
    why:
      relative_dir: dir 是相对路径，而它是在另一个目录中启动的
      dbfilename: dbfilename 指定的是另一个文件
      aof_missing: appendonly yes 时它只读取 AOF，而 AOF 或它的清单文件不存在
      aof_empty: appendonly yes 时它只读取 AOF，而 AOF 是空的
      aof_off: appendonly no 时它只读取 RDB，而 RDB 更旧或不存在
  explain: "服务器启动时只读取一个文件：appendonly yes 时是 AOF，否则是 dir 目录中 dbfilename 指定的 RDB。如果后者不\
    存在，它就以空数据启动，不作任何提示。appendonly yes 时，服务器从不读取 RDB：把 dump.rdb 复制到目录中来恢复备份，\
    得到的是空的服务器，第一次保存之后 dump.rdb 也会变空。如果用 CONFIG SET 打开 AOF 而没有写入配置文件，下次启动得\
    到的是旧的 RDB。手动查看：比较 DBSIZE 与文件的大小；启动日志中没有 “DB loaded from disk”。"
  evidence:
    "{bytes:bytes}, older than the process": "{bytes:bytes}，早于进程启动"
    "{keys:plural(key)}": "{keys:number} 个键"
  fix:
    - 在文件被覆盖之前先备份。
    - "加载该文件会丢弃启动以来的全部写入，请先导出需要的部分。重启期间要避免故障转移，否则从节点的数据集会取代恢复\
      的数据。"
    - 如果 AOF 目录中有比 RDB 更新的文件，请备份它们并恢复其清单文件，而不要加载 RDB。
    - 只有在 appendonly no 且以该备份作为 RDB 文件启动时，服务器才会加载备份。这样启动会丢弃当前数据集，而带保存的关闭会覆盖 RDB 文件。之后请在运行时启用 AOF，这会替换旧的 AOF。
    - 在配置文件中把 dir 设为绝对路径。下次启动时，服务器会加载旧文件，而不是当前数据集。
    - 确认该文件包含本服务器的数据，且没有其他服务器使用它，然后再修正配置文件中的 dbfilename。下次启动时，服务器会加载该文件，而不是当前数据集。
    - 在配置文件中启用 AOF。下次启动时，服务器会加载 AOF，而不是当前数据集。不要在运行时启用，那样会覆盖现有的 AOF。
  cases:
    reported:
      message: "{node:node} 原有数据，却以新的空 AOF 重启：此时不会加载 RDB 文件"
      fix:
        - 立即把 RDB 文件复制到其他目录，因为下一次保存会覆盖它。
        - 以 appendonly no 从该备份启动服务器，再在运行时启用 AOF。
saves-too-often:
  title: 服务器每隔几秒就把全部数据写到磁盘
  message: "{node:node} 在 {uptime_seconds:duration}内把全部 {dataset_bytes:bytes} 数据写盘 {saves} 次：\
    保存点规定 {seconds:duration}内有 {changes:number} 次变更就保存"
  impact: 它不停地 fork 和写盘：每次 fork 期间客户端都要等待，被修改的页要复制，磁盘一直繁忙。
  explain: "保存点 “save 秒数 变更数” 表示：在这段时间内有这么多写入时开始后台保存。每次保存都写入全部数据，\
    而不只是变化的部分。如果最多只能丢失一秒的数据，应使用只写入变更的 AOF。手动查看：CONFIG GET save；\
    INFO persistence 中的 rdb_saves（7.0 起）。"
  fix:
    - 启用只写入变更的 AOF，并恢复默认的保存点。AOF 需要两倍于数据集的磁盘空间。
aof-never-rewritten:
  title: AOF 远大于数据
  message: "{node:node} 的 AOF 有 {aof_bytes:bytes}，而数据只有 {dataset_bytes:bytes}：\
    它从不重写（auto-aof-rewrite-percentage {percentage}）"
  impact: 它会占满磁盘；重启之后服务器要读取整个文件，需要几分钟而不是几秒。
  explain: "每次写入都会在 AOF 中增加一行。重写会按数据现在的样子生成新文件；\
    当文件比上次重写后增长了 auto-aof-rewrite-percentage 时，服务器就开始重写。设为 0 则从不重写。手动查看：\
    INFO persistence 中的 aof_current_size 与 used_memory_dataset。"
  fix:
    - 立即重写 AOF，并启用自动重写。重写需要用于 fork 的内存和存放新文件的磁盘空间。
no-volume:
  title: 容器的状态没有保存在卷上
  message: "{place}：{path} 不在持久卷上，涉及 {nodes:number} 个服务器，例如 {node:node}"
  impact: 重新创建的容器{what}。
  words:
    what:
      identity: 会成为没有槽的新节点，而其他节点仍在寻找旧节点
      data: 启动后是空的，尽管服务器保存了数据
  explain: |
    容器内、匿名卷或 emptyDir 中的文件，在 docker compose down 或 Pod 迁移之后就不存在了。nodes.conf 保存着节点的 ID 和槽，
    所以集群节点即使只用作缓存，也需要一个卷。
  evidence:
    "no named volume, bind mount or claim holds {path}": "{path} 不在任何命名卷、绑定挂载或卷声明中"
  fix:
    - 先把文件从运行中的容器里复制出来，因为新卷是空的。
    - 为每个服务器的 {path} 提供独立的卷：使用命名卷，或 StatefulSet 的 volumeClaimTemplates。
  cases:
    beside:
      title: 卷挂载在服务器不写入的位置
      message: "{place}：{node:node} 的 {path} 不在持久卷上；卷挂载在 {volume}"
      fix:
        - 先把运行中服务器的文件复制到 {volume}，因为重建容器会删除这些文件。
        - 然后把 dir 设为 {volume}，或调整挂载位置，使该卷包含 {path}。
preload-file:
  title: preload-file 会在下次启动时替换数据
  message: "{node:node} 下次启动时会用 {value} 替换它的数据"
  cause: 它的配置文件或命令行中有 preload-file
  impact: 该文件生成之后的所有写入都会丢失，从节点上也是如此。
  explain: "preload-file（Redis 8.10）只用于一次启动，以恢复备份。每次带着该设置启动时，服务器都会加载指定的文件而不是自己的\
    数据文件，并替换它的 AOF。CONFIG REWRITE 会把该设置从命令行复制到配置文件中，而 Sentinel 在每次故障转移时都会执行它。"
  fix:
    - 除非你正要恢复该文件，否则请在下次启动之前从配置文件中删除 preload-file。
    - 确保下次启动时没有 --preload-file，配置文件中也没有该设置。在此之前不要执行 CONFIG REWRITE。
start-skips-transactions:
  title: 服务器下次启动时会跳过 AOF 中的事务
  message: "{node:node} 下次启动时会跳过 AOF 中的事务"
  cause: 该版本以 default 用户的权限加载 AOF，而该用户无权写入所有键
  impact: 服务器启动时不报错，但会缺少 MULTI、脚本和部分单条命令的写入。它的从节点随后会同步这份不完整的数据集。
  explain: "有些版本会按 default 用户的权限检查 AOF 中事务的每条命令，并跳过该用户无权执行的命令。像 \"user default off\" \
    这样的行会使该用户没有任何权限。该缺陷存在于 Redis 7.0 至 8.4.3，以及 7.2.15、8.0.11、8.1.10、9.0.6 和 9.1.2 之前的 \
    Valkey。已禁用的 default 用户可以拥有全部权限，因为没有人能以该用户登录。"
  fix:
    - 暂时不要重启该服务器。给 default 用户全部权限，并保持其禁用。在该用户被禁用之前登录的连接也会获得这些权限。
    - 在服务器启动之前，给 default 用户全部权限，并保持其禁用。
    - 在下次启动之前升级该服务器。或者，给 default 用户的客户端单独的用户，然后把 default 用户改为 "off ~* +@all"。
restart-loses-keys:
  title: 主节点下次重启时会丢失键
  message: "{node:node} 重启会丢失键：{why}"
  impact: 从节点会复制主节点的数据集，因此除非先发生故障转移，它们也会丢失同样的键。
  words:
    why:
      no_persistence: 该服务器没有 AOF，停止时也不保存数据
      aof_on: appendonly 只在配置文件中开启，服务器会加载一个它并未写入的 AOF
      aof_off: 配置文件中 appendonly 是关闭的，服务器会加载一个它并不保存的 RDB 文件
      other_file: '配置文件中 {setting} 为 "{value}"，服务器将找不到现有的数据'
      missing: AOF 不存在：它已被删除，或者第一次重写尚未完成
      shared_file: "{peer:node} 写入同一个数据文件 {value}"
      evicts_keys: 配置文件中 maxmemory 是 {value} 字节，数据已超过该值，键会被淘汰
  explain: "服务器启动时只加载一个文件：配置文件中有 appendonly yes 时加载 AOF，否则加载 RDB 文件。如果该文件不存在，\
    服务器会以空数据启动，且不报错。要安全地开启 AOF，先用 CONFIG SET，等重写完成，再修改配置文件。rcdoctor 假设服务器\
    正常关闭；崩溃还会丢失上次保存或 fsync 之后的写入。"
  fix:
    - 暂时不要重启该服务器。在运行时开启 AOF，并等待它写完。
    - 暂时不要重启该服务器。如果运行中的值是正确的，把该值写入配置文件。
    - 暂时不要重启该服务器。除非已有重写在进行，否则写一个新的 AOF。
    - 暂时不要重启该服务器。每个服务器都需要自己的数据文件。
