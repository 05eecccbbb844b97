aof-corrupt:
  title: AOF 文件已损坏
  message: "{node:node} 的 AOF 文件 {path} 已损坏：{problem}"
  impact: "{effect}；损坏处之后写入的内容在这个节点上已丢失"
  words:
    problem: { not_loaded: 服务器无法加载它 }
    effect: { no_start: 服务器带着它无法启动, no_restart: 带着它将无法再次启动 }
  explain: "AOF 是命令的列表。崩溃之后，最后一条命令可能不完整：在 aof-load-truncated yes（默认值）下，\
    服务器丢弃它并启动。其他损坏（断电后的零字节、写满的文件系统、编辑器）会导致 “Bad file format reading the append \
    only file”，服务器退出。从 7.0 起 AOF 是一个目录，清单中列出的文件必须存在。这里只检查每个文件的开头和结尾；\
    中间的损坏只有 redis-check-aof 能发现。"
  fix:
    - |
      {#cluster}在集群中，已接管的从节点有完整数据：那就清空本节点的数据目录（保留 nodes.conf），让它作为从节点同步。{/cluster}如果这是最后一份数据，先把文件复制到别处，然后：
      >
      它会把损坏处之后的内容全部截掉。
  cases:
    reported:
      message: "{node:node} 无法加载 AOF 文件：{text}"
      impact: "服务器无法启动"
      fix:
        - |
          如果有从节点持有数据，请提升它。否则先复制 AOF：redis-check-aof --fix 会从第一处损坏处截断。
          查看损坏的位置和将丢失的数据量：
          >
aof-fsync-stall:
  title: 写入在等待磁盘
  message: "{node:node} 在 {uptime_seconds:duration}内因磁盘跟不上 AOF 而停顿了 {delayed} 次"
  impact: 每次停顿最长两秒内没有人得到应答；时间长的会使其他节点怀疑它
  explain: "在 appendfsync everysec 下，另一个线程每秒调用一次 fsync。如果上一次 fsync 两秒后仍未完成，\
    主线程会在下一次写入时等待它：一切都停下来，包括集群总线的 ping。每次都会使 aof_delayed_fsync 增加。常见原因：\
    慢速或共享的磁盘、AOF 重写或 RDB 保存占满磁盘队列、用完突发额度的云盘。手动查看：\
    INFO persistence 中的 aof_delayed_fsync，日志中的 “Asynchronous AOF fsync is taking too long”，\
    主机上的 iostat -x 1。"
  fix:
    - |
      给 AOF 换更快的磁盘或独立的磁盘。如果停顿伴随保存和重写出现，下面的设置会在它们进行时跳过 fsync（此时主机故障可能丢失最多 30 秒的写入）：
      >
  cases:
    reported:
      message: "{node:node} 有 {count:number} 次等待磁盘：AOF 的 fsync 超过两秒"
      fix:
        - |
          把 AOF 放到更快的磁盘上，或避开其他写入者。查看磁盘的繁忙程度：
          >
aof-rewrite-failing:
  title: 节点无法重写 AOF
  message: "{node:node} 上一次重写 AOF 失败"
  impact: 文件随每次写入增长，直到磁盘被占满，重启所需的时间也越来越长
  explain: "AOF 保存上次重写以来的每次写入。重写会 fork 服务器，把当前数据写入新文件。\
    如果空间不足（两个文件同时存在）、fork 的内存不足，或没有目录的写权限，重写就会失败。\
    文件按 auto-aof-rewrite-percentage 增长后，服务器会再次尝试，失败后间隔越来越长。手动查看：\
    INFO persistence 中的 aof_last_bgrewrite_status 为 err；比较 aof_current_size 与 aof_base_size。"
  fix:
    - |
      {>volume}在日志中找到原因（没有空间、fork 内存不足、没有权限），排除后执行：
      >
  cases:
    reported:
      message: "{node:node} 无法重写 AOF：{text}"
      fix:
        - |
          重写需要能容纳另一份数据的磁盘空间，以及 fork 所需的内存；信号 9 表示内核因内存不足杀死了它。
aof-write-failing:
  title: 节点无法写入 AOF
  message: "{node:node} 无法追加写入 AOF：{effect}"
  impact: 它拒绝写入，但进程还活着，所以没有从节点接管
  words:
    effect: { refuses: 以 MISCONF 拒绝所有写入, not_persisted: 保存不了主节点发来的数据 }
  explain: "每次写入在确认之前都会追加到 AOF。如果系统拒绝（空间不足、配额、文件大小限制、只读或损坏的文件系统），\
    服务器会不断尝试，并对写请求应答 “MISCONF Errors writing to the AOF file”。在 appendfsync always 下，它会直接退出，\
    以免违背承诺。一旦追加成功，它会自行恢复。手动查看：INFO persistence 中的 aof_last_write_status 为 err；\
    日志中有 “Error writing to the AOF file: No space left on device”。"
  fix:
    - |
      {>volume}在 AOF 所在之处腾出空间，或提高配额或文件大小上限；下一次追加写入成功即恢复：
      >
      {#cluster}如果需要很久，而这是一个主节点，且有从节点在另一块磁盘上，就让从节点接管，用 redis-cli 在从节点上执行：CLUSTER FAILOVER{/cluster}
  cases:
    reported:
      message: "{node:node} 无法写入 AOF：{text}"
      fix:
        - |
          按消息所指的问题修正：数据目录的属主、剩余空间或磁盘。运行中的服务器随后会自行恢复。
appendfsync-always:
  title: 每次写入都要等磁盘
  message: "{node:node} 的 appendfsync 为 always：每次写入都要先 fsync 再应答"
  impact: 写入和磁盘一样慢，一次慢的 fsync 会使整个节点停顿，磁盘满了进程就会退出
  explain: "appendfsync 决定追加的写入何时必须到达磁盘：always 在应答之前，everysec 由一个线程每秒一次，\
    no 由系统决定。always 在主机故障时不丢失数据，但服务所有人的线程在每一轮事件循环中都要等待 fsync，\
    而且追加失败时服务器会退出。在集群中，从节点上有另一份副本；通常 everysec 加上对少数重要写入使用 WAIT 更划算。"
  fix:
    - 改为每秒 fsync 一次
    - 写盘，使重启后仍然有效
data-file-gone:
  title: 运行中节点的 AOF 文件已被删除
  message: "{node:node} 正在写入一个已不存在的 AOF 文件：{path} 在它运行时被删除"
  impact: 下次重启之前一切正常；之后节点会丢失它的 {keys:number} 个键，它的从节点也会随之清空
  explain: "只要有进程打开着，被删除的文件就仍然存在，所以服务器会继续写入，报告 aof_last_write_status:ok，毫无察觉。\
    但文件名已经消失，进程一结束，数据也就没有了。清理脚本，或者在数据目录上挂载了别的文件系统，都会造成这种情况。\
    手动查看：ls -l /proc/PID/fd 会在该文件后面显示 “(deleted)”。"
  fix:
    - |
      不要就这样重启该节点。如果它有从节点，先让从节点接管，在从节点的 redis-cli 中执行：
      >
      如果整个目录被删除，服务器无法再写入，即使重新创建同名目录也不行：创建目录，并在从节点成为主节点之后重启它。如果只是文件被删除，让节点重新写出全部数据：
      >
      然后查明是谁在那里删除文件。
data-lost:
  title: 一个主节点丢失了数据
  message: "{node:node} 丢失了数据，只剩 {keys:number} 个键"
  cause: "{how}"
  impact: 一部分键已经丢失，它的从节点也复制了这个状态；客户端只看到未命中，看不到错误
  words:
    how:
      flushed: 有人用 FLUSHALL 或 FLUSHDB 清空了它
      old_rdb: 它从旧的 RDB 重启，又没有 AOF
      no_persistence: 它被重启过，而磁盘上什么也不保存，从节点又复制了空的主节点
      no_files: 它在没有数据文件的情况下被重启
  explain: "主节点会因为 FLUSHALL，或因为在没有持久化的情况下重启而丢失数据。\
    如果 systemd 或容器平台在故障转移之前就重启了它，它是空的，却仍是主节点，从节点也会复制这个状态。在集群中，\
    键按哈希分散到各个槽，所以键远少于应有份额的主节点很明显。手动查看：每个主节点上的 DBSIZE；\
    INFO commandstats 中的 flushall；主节点及其从节点的 uptime_in_seconds。"
  fix:
    - |
      如果数据可以恢复，就先停止对它的写入。查找这个分片的 RDB 或 AOF，最好在当时断开的从节点上，或在备份中；在再次保存之前把它复制出来：
      >
      在重写之前，AOF 中仍有 FLUSHALL 之前的所有命令。立即禁止重写，停止服务器，删除其 AOF 最后一个文件末尾的 FLUSHALL，再启动：
      >
      不要让客户端使用 FLUSHALL 和 FLUSHDB：ACL SETUSER USER -flushall -flushdb。让主节点保存数据，这样重启后数据仍在。
  cases:
    restarted_empty:
      title: 主节点重启后为空，从节点也复制了空数据
      message: "{node:node} 在 {uptime_seconds:duration} 前重启，没有任何持久化，{replicas:number} 个从节点复制了它的空数据"
      impact: 此前写入的一切都已丢失，从节点上也一样（现在有 {keys:number} 个键）
      fix:
        - |
          寻找副本：旧的 RDB 或 AOF、备份、曾经断开的从节点。在任何同步或保存之前先复制它。
          然后让主节点保存数据，使重启后数据仍在：
          >
          {#machine}或者推迟它的自动重启，直到从节点接管：systemd 单元中的 RestartSec= 要远大于 Sentinel 的
          down-after-milliseconds。{/machine}{#container}它的数据目录必须位于比容器持久的卷上。{/container}
    copied_new_node:
      title: 从节点用空副本替换了自己的数据
      message: "{slots:number} 个槽的数据已丢失：{replica:node} 与一个空的主节点全量同步，丢弃了自己的副本"
      impact: 此前写入的数据只存在于备份或原主节点的文件中；故障转移无法恢复它
      fix:
        - 查找原主节点用过的目录或卷，或者备份，并首先把它复制出来。把 nodes.conf 和数据文件放在不随服务器消失的卷上。
    timeline:
      title: 从节点的数据被空数据取代
      message: "{node:node} 在 {at:time} 有了新的复制历史且没有任何键，{replica:node} 复制了它"
      impact: 原来的数据只存在于备份，以及尚未被覆盖的 RDB 或 AOF 文件中
      fix:
        - |
          停止写入，立即把两台机器的 RDB 和 AOF 文件复制出来。然后在主节点上恢复最新的、仍有数据的文件：
          >
          没有持久化的主节点不能自动重启。
disk-full:
  title: 磁盘已满，服务器无法保存
  message: "{folder} 所在的磁盘{what}{used_by}，{node:node} 无法保存"
  impact: 主节点在保存成功之前拒绝写入，上次保存之后写入的内容只在内存中
  words:
    what:
      full: 已满
      no_inodes: 没有剩余的 inode：上面的文件太多
      quota: 的配额已用完
      thin_pool: 还有空间，但它下层的存储（精简池）已满
    used_by:
      deleted_file: "，被 {largest_file} 占用，它已被删除，但仍被 {holder} 打开着"
      temp_files: ，被中断的保存留下的 temp-* 旧文件占用
      large_file: "，被 {largest_file} 占用"
      unknown: ""
  explain: "保存时新文件写在旧文件旁边，所以必须放得下两份。失败后新文件会被删除：df 又显示有空间，但少于所需。手动查看：服务器日志中的“No space left on device”。"
  fix:
    - |
      {>volume}看看是什么占满了它，腾出空间或扩大文件系统。切勿删除当前的 RDB 或 AOF。然后保存一次，之后会重新接受写入：
      >
      已删除的文件，要等 {holder} 关闭它或退出后才会释放空间。
  cases:
    reported:
      message: "{node:node} 的磁盘已满：{text}"
      fix:
        - |
          在数据目录所在的文件系统中腾出空间，但不要删除 RDB 或 AOF。保存成功之前不要重启。
fork-slow:
  title: 节点 fork 时停顿过久
  message: "{node:node} 上一次 fork 用了 {fork_ms:number} 毫秒，内存为 {rss_bytes:bytes}"
  impact: fork 期间没有人得到服务{#cluster}；接近 cluster-node-timeout（{node_timeout_ms:number} 毫秒）时，每次保存都会使其他节点怀疑它{/cluster}
  explain: "为了保存、重写 AOF 和向从节点发送全量副本，服务器会 fork。系统必须复制页表，每 GB 内存约 2 MB，\
    期间进程停顿。物理机每 GB 约需 10 毫秒，旧的 Xen 实例要多很多倍。透明大页使 fork 更快，使之后的一切更慢。手动查看：\
    INFO stats 中的 latest_fork_usec。"
  fix:
    - |
      让节点更小（更多分片），使用带硬件虚拟化的机器，只在从节点上保存，并给 cluster-node-timeout 留出余地：
      >
last-save-too-old:
  title: 最近一次 RDB 比保存点允许的更旧
  message: "{node:node} 在 {age_seconds:duration}前保存了 RDB，而 {seconds:duration}后就该保存一次（此后有 {changes:number} 次变更）"
  impact: 没有 AOF 时，重启会退回到那么久以前
  explain: "每个保存点（save 指令：秒数和修改次数）在两个条件都满足时启动后台保存。如果早已到期却没有保存在运行，\
    就有什么东西阻碍了它：永不结束的 AOF 重写、模块的 fork，或跳变的时钟。手动查看：\
    INFO persistence 中的 rdb_last_save_time 和 rdb_changes_since_last_save，CONFIG GET save。"
  fix:
    - |
      现在保存；如果失败，查看日志：
      >
loading-long:
  title: 节点仍在加载数据
  message: "{node:node} 正在从磁盘加载数据，完成之前一直应答 LOADING"
  impact: "{effect}"
  words:
    effect:
      sentinel: 在此期间没有人得到服务，而 Sentinel 不会替换它：应答 LOADING 的服务器算作存活
      replica: 在此期间这个从节点不提供读取；全量同步之后这是正常的
      master: 在此期间没有人得到服务，除非已有从节点接管
  explain: "服务器启动后读取 RDB 或 AOF，得到全量副本的从节点也要读取它；每 GB 需要几秒。期间它只应答少数命令，\
    集群总线也很少应答。如果加载时间超过 cluster-node-timeout，其他节点会把它标记为 FAIL，由从节点接替，这是正常的。\
    手动查看：INFO persistence 中的 loading_loaded_perc 和 loading_eta_seconds。"
  fix:
    - |
      等待，并观察进度：
      >
      如果太久，就让从节点接管：
      >
      以 RDB 开头的 AOF 加载更快：CONFIG SET aof-use-rdb-preamble yes（4.0 起），然后 BGREWRITEAOF。
  cases:
    capture:
      message: "{node:node} 加载数据至少已有 {seconds:duration}：拒绝 {count:number} 次，首次在第 {first_frame} 帧"
      impact: 在它读完文件之前，发给这个节点的请求都会失败
no-persistence-in-shard:
  title: 一个分片中没有任何节点把数据写到磁盘
  message: "{master:node} 所在分片没有节点写 RDB 或 AOF（{keys:number} 个键只在内存中）"
  impact: 如果分片的所有节点同时停止（断电、在所有主机上执行了错误的命令），数据就没了
  explain: "从节点只能防止单个节点失效造成的损失，防不住全部节点同时失效：机架断电，或者滚动重启太快。\
    如果数据无法从别处恢复，每个分片至少应有一个节点做持久化。对于缓存，不做持久化是正确的。\
    这里要么同一集群的其他分片做了持久化，要么这些键看起来不像缓存：没有淘汰，键很多，大多没有过期时间。"
  fix:
    - 打开持久化：沿用其他分片的设置，没有则用 AOF
    - |
      在主节点及其从节点上打开 AOF；此后会在后台写入：
      >
      改回：CONFIG SET appendonly no。先确认磁盘有两倍于数据的空间。
persistence-files-shared:
  title: 两个节点写同一个数据文件
  message: "{node:node} 和 {other:node} 把数据写进同一个文件 {real_path}"
  impact: 它们互相覆盖对方保存的内容；重启后节点会带着别人的键启动，或者根本起不来
  explain: "dir、dbfilename、appendfilename 和 appenddirname 决定节点把数据放在哪里。设置相同的两个节点会互相覆盖：\
    RDB 和 AOF 没有 nodes.conf 那样的锁。每个正在同步的从节点也把转储写在那里，所以即使计划不保存任何数据也会发生。\
    在集群中，别人的键所在的槽不属于这个节点，它会报错启动失败，或占用其他节点的槽。"
  fix:
    - |
      给每个节点一个自己的目录（dir），或给每个容器一个自己的卷。逐个进行：停掉它，把属于它的文件复制过去，启动它。从节点只需要它的 nodes.conf：它会从主节点取回全部数据。
  cases:
    unsaved:
      title: 两个节点的转储文件路径相同
      message: "{node:node} 和 {other:node} 没有保存点，但在同步或被要求保存时都会写 {real_path}"
rdb-corrupt:
  title: RDB 文件已损坏
  message: "{node:node} 的 RDB 文件 {path} 无法加载：{problem}"
  impact: "{effect}；如果文件已损坏，除非从节点或备份中有，否则数据已丢失"
  words:
    problem: { empty: 它是空文件, not_loaded: 服务器无法加载它 }
    effect: { no_start: 服务器带着它无法启动, no_restart: 带着它将无法再次启动 }
  explain: "RDB 先写入旁边的新文件，完整后再改名，所以服务器不会留下半个文件。中断的复制、丢失数据块的磁盘，\
    或其他程序的转储会。服务器报告 “Short read or OOM loading DB” 或 “Wrong signature trying to load DB from file” 并退\
    出。这里只检查开头和结尾；redis-check-rdb 读取全部内容。"
  fix:
    - |
      如果它是压缩或加密的备份，先把它解开。
      {#cluster}在集群中，如果已有从节点接管：把文件移走，让节点作为从节点同步。{/cluster}
      >
      如果这是最后一份数据，先看看还有多少可以读出：
      >
  cases:
    reported:
      message: "{node:node} 无法加载 RDB 文件：{text}"
      impact: "服务器无法启动"
      fix:
        - |
          保留该文件。如果有从节点持有数据，请在这台服务器空着启动之前提升它；否则从备份恢复。
          查看损坏的位置：
          >
rdb-save-failing:
  title: 节点无法写入 RDB
  message: "{node:node} 无法保存 RDB（{why}）：{effect}"
  impact: 重启会丢失上次成功保存以来的 {changes:number} 次变更；不会发生故障转移，因为进程还活着
  words:
    why:
      disk_full: 磁盘已满
      killed: 保存进程被杀死，通常是因为内存不足
      no_fork: 系统拒绝 fork
      unwritable: 目录不可写
      folder_deleted: 目录已被删除
      unknown: 原因见日志
    effect:
      refuses: 在保存成功之前，它以 MISCONF 拒绝所有写入
      memory_only: 它的变更只在内存中
  explain: "后台保存由 fork 出的子进程把全部数据写入 dir 中的临时文件，然后改名。磁盘已满、目录不可写，\
    或者内存不够 fork 时，保存就会失败。在 stop-writes-on-bgsave-error yes（默认值）下，\
    服务器随后对写入应答 “MISCONF Redis is configured to save RDB snapshots, but it's currently unable to persist to \
    disk”，以便有人注意到。集群总线不知道这件事，所以没有从节点接管。关闭 stop-writes-on-bgsave-error 只会让提示消失，\
    数据并不安全，最多是权宜之计。手动查看：INFO persistence 中的 rdb_last_bgsave_status 为 err，\
    日志说明原因（“Failed opening the temp RDB file”、“Can't save in background: fork: Cannot allocate memory”）。"
  fix:
    - |
      {>volume}在节点的日志中找到原因，再检查它的目录：
      >
      {#machine}让 {folder} 属于运行服务器的用户；{/machine}遇到 “fork: Cannot allocate memory” 时，设置 vm.overcommit_memory=1。
      然后保存一次；第一次成功后会重新接受写入：
      >
      {#cluster}如果排除原因需要很久，而这是一个主节点，就在它的从节点上执行 CLUSTER FAILOVER。{/cluster}
  cases:
    disk_full:
      fix:
        - |
          {>volume}在 {folder} 中腾出空间，旧的转储、日志和导出文件最常见。然后保存一次：
          >
          {#cluster}如果需要很久，而这是一个主节点，就在它的从节点上执行 CLUSTER FAILOVER。{/cluster}
    set_dir:
      fix:
        - |
          重新创建 {folder}，并让它属于运行服务器的用户。进程不会自己找到它：
          >
    restart_master:
      fix:
        - |
          重新创建 {folder}，并让它属于运行服务器的用户。只有新的进程才能使用它，所以先取出数据，再重启；
          如果 appendonly 为 yes，先用 --appendonly no 启动一次，之后再打开：
          >
          {#cluster}如果需要很久，就在它的从节点上执行 CLUSTER FAILOVER。{/cluster}
    restart_replica:
      fix:
        - 重新创建 {folder}，并让它属于运行服务器的用户。然后重启 {node}：它会从主节点取得数据。
    capture:
      title: 节点因无法保存而拒绝写入
      message: "{node:node} 无法把数据写到磁盘，拒绝写入：{count:number} 次 MISCONF，首次在第 {first_frame} 帧"
      impact: 对它的槽的写入全部失败，内存中的数据也没有保存到磁盘
      fix:
        - |
          找出原因（磁盘已满、目录权限、vm.overcommit_memory），再保存一次；保存成功后即恢复写入：
          >
    reported:
      message: "{node:node} 无法保存：{text}"
      impact: "默认情况下，保存成功之前它拒绝写入（MISCONF），从节点也无法全量同步"
      fix:
        - |
          不要重启：最新的数据只在内存中。如果消息是 Permission denied，请把数据目录交给运行服务器的用户。
          如果 fork 无法分配内存，或保存被信号 9 终止，请增加内存，并在它的机器上执行：
          >
save-hangs:
  title: 后台保存一直没有结束
  message: "{node:node} 的{work}已进行 {seconds:duration}，对 {bytes:bytes} 来说太久了：它的子进程卡住了或极慢"
  impact: 其他保存、重写和全量同步都无法开始，内存随每次写入增长
  words:
    work: { rdb: " RDB 保存", aof: " AOF 重写" }
  explain: "服务器同一时间只有一个子进程。它可能被暂停，在等待磁盘或网络文件系统，\
    或者正把 RDB 发给一个几乎不读取的从节点。手动查看：INFO persistence 中的 rdb_current_bgsave_time_sec 和 \
    current_save_keys_processed。"
  fix:
    - |
      在它的机器上查看子进程在等什么：T 表示被暂停，D 表示在等待磁盘。
      >
      用 {#machine}kill -CONT{/machine}{#container}SIGCONT{/container} 恢复被暂停的子进程。不要用 kill -9：服务器会把它算作保存失败，并可能拒绝写入。
saves-coincide:
  title: 一台机器上的节点同时保存
  message: "{machine} 上的 {nodes:number} 个节点同时保存（数据 {used_bytes:bytes}，内存 {host_bytes:bytes}）"
  impact: 所有的 fork 同时复制被修改的页：内存和磁盘一起达到峰值，内核正是在这时杀死服务器
  explain: "保存期间，每个被写入的页都会被复制：最坏情况下数据存在两份。保存点从启动时开始计时，所以同时启动、设置相同的节点会一直同时保存。在同一台机器上，它们的内存峰值会叠加。"
  fix:
    - |
      给同一台机器上的节点设置不同的保存点，或者设 save "" 并用 cron 逐个执行 BGSAVE，例如：
      >
dump-not-loaded:
  title: 服务器启动时没有读取旁边的数据
  message: "{node:node} 没有加载 {path}（{bytes:bytes}）"
  cause: "{why}"
  impact: 该文件中的数据没有提供服务，而且可能被覆盖
  words:
    why:
      relative_dir: dir 是相对路径，而它是在另一个目录中启动的
      dbfilename: dbfilename 指定的是另一个文件
      aof_missing: appendonly yes 时它只读取 AOF，而 AOF 或它的清单文件不存在
      aof_empty: appendonly yes 时它只读取 AOF，而 AOF 是空的
      aof_off: appendonly no 时它只读取 RDB，而 RDB 更旧或不存在
  explain: "服务器启动时只读取一个文件：appendonly yes 时是 AOF，否则是 dir 目录中 dbfilename 指定的 RDB。\
    如果后者不存在，它就以空数据启动，不作任何提示。appendonly yes 时，服务器从不读取 RDB：\
    把 dump.rdb 复制到目录中来恢复备份，得到的是空的服务器，第一次保存之后 dump.rdb 也会变空。\
    如果用 CONFIG SET 打开 AOF 而没有写入配置文件，下次启动得到的是旧的 RDB。手动查看：比较 DBSIZE 与文件的大小；\
    启动日志中没有 “DB loaded from disk”。"
  fix:
    - |
      先复制该文件：
      >
      启动后写入的内容（现在有 {keys:number} 个键）不在其中。然后不保存地停止服务器：
      >
      如果 appendonlydir 中有比 {dump} 更新的文件，应先备份它们并恢复其清单文件。
      要使用 {dump}，移走 AOF，放回副本，以 --appendonly no 启动，然后用 CONFIG SET appendonly yes 重新打开 AOF。
      要使用 {stray}，在配置文件中把 dir 写成该目录的完整路径，再启动服务器。
      要使用 {other}，改正配置文件中的 dbfilename，再启动服务器。
      要使用 {log}，在配置文件中写入 appendonly yes，再启动服务器。
  cases:
    reported:
      message: "{node:node} 原有数据，却以新的空 AOF 重启：此时不会加载 RDB 文件"
      fix:
        - |
          立即把它的 RDB 文件复制到别的目录，下一次保存会覆盖它。只有设置 appendonly no，服务器才会加载该副本；之后在运行中再打开 AOF。
saves-too-often:
  title: 服务器每隔几秒就把全部数据写到磁盘
  message: "{node:node} 在 {uptime_seconds:duration}内把全部 {dataset_bytes:bytes} 数据写盘 {saves} 次：\
    保存点规定 {seconds:duration}内有 {changes:number} 次变更就保存"
  impact: 它不停地 fork 和写盘：每次 fork 期间客户端都要等待，被修改的页要复制，磁盘一直繁忙
  explain: "保存点 “save 秒数 变更数” 表示：在这段时间内有这么多写入时开始后台保存。每次保存都写入全部数据，\
    而不只是变化的部分。如果最多只能丢失一秒的数据，应使用只写入变更的 AOF。手动查看：CONFIG GET save；\
    INFO persistence 中的 rdb_saves（7.0 起）。"
  fix:
    - |
      降低保存频率，由 AOF 保证每一秒：
      >
      撤销：CONFIG SET save "{value}"
aof-never-rewritten:
  title: AOF 远大于数据
  message: "{node:node} 的 AOF 有 {aof_bytes:bytes}，而数据只有 {dataset_bytes:bytes}：\
    它从不重写（auto-aof-rewrite-percentage {percentage}）"
  impact: 它会占满磁盘；重启之后服务器要读取整个文件，需要几分钟而不是几秒
  explain: "每次写入都会在 AOF 中增加一行。重写会按数据现在的样子生成新文件；\
    当文件比上次重写后增长了 auto-aof-rewrite-percentage 时，服务器就开始重写。设为 0 则从不重写。手动查看：\
    INFO persistence 中的 aof_current_size 与 used_memory_dataset。"
  fix:
    - |
      现在就重写（需要一次 fork 和新文件的空间），以后由服务器自行重写：
      >
      撤销：CONFIG SET auto-aof-rewrite-percentage {percentage}
no-volume:
  title: 容器的状态没有保存在卷上
  message: "{place}：{path} 不在持久卷上，涉及 {nodes:number} 个服务器，例如 {node:node}"
  impact: 重新创建的容器{what}
  words:
    what:
      identity: 会成为没有槽的新节点，而其他节点仍在寻找旧节点
      data: 启动后是空的，尽管服务器保存了数据
  explain: |
    容器内、匿名卷或 emptyDir 中的文件，在 docker compose down 或 Pod 迁移之后就不存在了。nodes.conf 保存着节点的 ID 和槽，
    所以集群节点即使只用作缓存，也需要一个卷。
  fix:
    - |
      为每个服务器的 {path} 提供单独的卷：命名卷，或者 StatefulSet 中的 volumeClaimTemplates。
      先把运行中的服务器的文件复制出来：新的卷是空的。
  cases:
    beside:
      title: 卷挂载在服务器不写入的位置
      message: "{place}：{node:node} 的 {path} 不在持久卷上；卷挂载在 {volume}"
      fix:
        - |
          调整挂载位置，使卷包含 {path}，或者把 dir 设为 {volume}。
          先把运行中的服务器的文件复制到 {volume}：容器重新创建后它们就不存在了。
