client-buffers-heavy:
  title: 客户端缓冲区占用了大量内存
  message: "{node:node} 总共使用 {used_bytes:bytes}，其中客户端缓冲区占 {buffer_bytes:bytes}"
  cause: "{how}"
  impact: 缓冲区计入 maxmemory：键会被淘汰或写入被拒绝
  words:
    how:
      many: 许多客户端合计
      multi: 其中一个在 MULTI 之后不断排入命令，却不发送 EXEC
      input: 其中一个发送的内容多于服务器已执行的
      monitor: 其中一个在执行 MONITOR 却不读取
      pubsub: 其中一个订阅者不读取
      normal: 其中一个不读取它的应答
  explain: "客户端没有取走的应答留在服务器的内存中。普通客户端默认没有限制（client-output-buffer-limit normal 0 0 \
    0），所以慢速线路上的一次 KEYS 或大列表的 LRANGE、一个 MONITOR，或一个停住的订阅者都可能占满节点。\
    成千上万个查询缓冲区很大的连接也会这样。手动查看：CLIENT LIST 的 omem、tot-mem 和 qbuf 字段；\
    INFO memory 中的 mem_clients_normal。"
  fix:
    - |
      看看是谁，断开它，并设置上限，以后会自动断开这样的客户端（7.0 起 maxmemory-clients 限制所有客户端的总和）：
      >
cow-oom-risk:
  title: 下一次保存所需的内存可能不够
  message: "{node:node} 上一次保存时复制了 {copied_bytes:bytes}，而 {machine} 上只有 {free_bytes:bytes} 空闲"
  impact: 下一次保存时，内核可能会杀死服务器或它的子进程
  explain: "保存由子进程完成，它与父进程共享内存。父进程在此期间写入的每一页都会被复制（写时复制）：\
    写入很多时可能复制全部数据，使用透明大页时更快。服务器报告上一次复制了多少。如果它超过现在的可用内存，\
    下一次保存就会碰到上限。手动查看：INFO persistence 中的 rdb_last_cow_size 和 aof_last_cow_size，\
    与 MemAvailable 或容器的限制比较。"
  fix:
    - |
      把 maxmemory 降到内存的 60%，只在从节点上或空闲时段保存，或者给机器或容器更多内存：
      >
evictions-running:
  title: 节点正在丢弃键以腾出内存
  message: "{node:node} 每秒淘汰 {rate:number} 个键（{policy}，启动以来共 {evicted:number} 个）{why}"
  impact: 在 volatile 策略下，数据会提前消失；如果缓存的多数读取都不命中，说明它相对需求太小
  words:
    why: { lower_limit: ，因为它的 maxmemory 比其他节点小, unknown: "" }
  explain: "达到 maxmemory 时，服务器在执行命令之前淘汰键。缓存本来就是这样工作的。使用 volatile 策略时，\
    只淘汰设置了过期时间的键，而许多人用它们保存会话和锁：它们会提前消失，没有人得到通知。手动查看：\
    两次执行 INFO stats，看 evicted_keys，以及 keyspace_hits 与 keyspace_misses。"
  fix:
    - |
      给这个分片更多内存（现在 maxmemory 为 {limit_bytes:bytes}），或更少的槽：
      >
      查看是什么占用了内存：
      >
fragmentation-high:
  title: 节点占用的内存远多于数据所需
  message: "{node:node} 为 {used_bytes:bytes} 的数据占用了 {rss_bytes:bytes}"
  impact: "{wasted_bytes:bytes} 浪费在数据之间的空隙上；在达到 maxmemory 之前机器就会被占满"
  explain: "内存按页分配。大小不同的键不断出现和消失，会留下什么都装不下的空洞，几乎空的页也无法归还。\
    jemalloc 可以在服务器运行时整理数据（activedefrag，4.0 起）。手动查看：\
    INFO memory 中的 mem_fragmentation_ratio 和 allocator_frag_ratio；MEMORY DOCTOR。"
  fix:
    - |
      归还空闲内存，并打开碎片整理（仅限 jemalloc；会占用一些处理器时间）：
      >
      撤销：CONFIG SET activedefrag no。不使用 jemalloc 时（这里是 {allocator}）只能重启：先重启从节点，再做故障转移。
maxmemory-near:
  title: 节点的内存快满了
  message: "{node:node} 已使用 maxmemory 的 {percent}%（{limit_bytes:bytes} 中的 {used_bytes:bytes}，策略 {policy}）"
  impact: 到 100% 时，它会以 OOM 拒绝写入，或者丢失设有过期时间的键
  explain: "maxmemory 限制数据以及所有管理信息和客户端缓冲区。达到限制时由策略决定：noeviction 拒绝写入，\
    volatile 策略淘汰本来就会过期的键，allkeys 策略淘汰任意键。集群中常常有一个分片比其他分片先满，\
    移走它的一些槽能立即缓解。手动查看：每个主节点 INFO memory 中的 used_memory 和 maxmemory。"
  fix:
    - |
      如果机器还有内存，就调高主节点及其从节点的上限，或者把槽迁到有余量的主节点：
      >
      查看是什么占用了内存：
      >
maxmemory-over-ram:
  title: 一台机器上的服务器可用的内存之和超过机器内存
  message: "{machine} 上的 {nodes:number} 个服务器合计可使用 {sum_bytes:bytes}，而机器只有 {memory_bytes:bytes}"
  impact: 当它们填满时，不是服务器淘汰键或拒绝写入，而是内核杀死其中一个，或者使用交换区
  explain: 每个服务器只遵守自己的 maxmemory，不知道其他服务器，也不知道自己的控制组。它还需要更多内存：碎片、复制缓冲区、保存时的复制。除非机器和容器的内存明显更多，否则会先碰到它们的上限。
  fix:
    - |
      降低 maxmemory：做持久化的，总和约为内存的 60%；不做的，75%：
      >
  cases:
    container:
      title: 容器的内存上限低于 maxmemory
      message: "{node:node} 按 maxmemory 可使用 {maxmemory_bytes:bytes}，而它的控制组上限是 {limit_bytes:bytes}"
      impact: 在它淘汰任何一个键或拒绝写入之前，内核就会杀死服务器
      fix:
        - |
          把 maxmemory 设为上限的约 60%（不做持久化时 75%），或者提高上限：
          >
maxmemory-unset:
  title: 节点没有内存上限，而机器的内存正在被占满
  message: "{node:node} 没有设置 maxmemory；这里的 {nodes:number} 个节点使用了 {memory_bytes:bytes} 中的 {together_bytes:bytes}"
  impact: 内存用尽时由内核决定：使用交换区，或者杀死最大的进程，而那就是服务器
  explain: "没有 maxmemory 时，服务器会一直占用内存，直到系统没有剩余。有了限制，它会淘汰键或拒绝写入，\
    客户端能够处理；服务器被杀死，客户端就无能为力了。限制必须为保存时的复制、碎片和缓冲区留出空间：内存的 70% 到 75%，\
    由同一台机器上的节点分摊。"
  fix:
    - |
      在这台机器的每个节点上设置，这里每个约 {share_bytes:bytes}：
      >
      撤销：CONFIG SET maxmemory 0
oom-noeviction:
  title: 节点内存已满，拒绝写入
  message: "{node:node} 已使用 {limit_bytes:bytes} 中的 {used_bytes:bytes}，{evicts}（{policy}）：{how}"
  impact: 所有需要内存的命令都会失败；启动以来已拒绝 {refused:number} 次写入{#cluster}。cluster_state 仍为 ok，没有从节点会接管{/cluster}
  words:
    evicts:
      none: 又不允许淘汰任何键
      all: 已淘汰全部键：maxmemory 连缓冲区都容不下
      volatile: 又只允许淘汰设置了过期时间的键，而它没有这样的键
    how:
      no_unit: 没有 mb 之类的单位时，maxmemory 以字节计
      long_ttl: 它以 OOM 拒绝写入，而键的 TTL 长达几十年：有客户端把时间戳当成了时长
      idle_master: 它以 OOM 拒绝写入，而一个没有槽的主节点还有空间
      full: 它以 OOM 拒绝写入
  explain: "超过 maxmemory 时，服务器先淘汰键。如果策略是 noeviction，或是 volatile 策略而没有设置了过期时间的键，\
    就没有可淘汰的，它会对每个可能需要内存的命令应答 “OOM command not allowed when used memory > 'maxmemory'”。\
    读取和 DEL 仍然有效。从节点的缓冲区不计入，客户端的计入。手动查看：INFO memory 中的 used_memory 和 maxmemory，\
    INFO errorstats 中的 errorstat_OOM（6.2 起）。"
  fix:
    - |
      把应有的一份槽分给没有槽的主节点：
      >
      如果机器还有内存（总共 {host_bytes:bytes}），就调高主节点及其从节点的上限：
      >
      否则把槽迁到其他主节点（如果有），删除没人需要的数据；策略是 volatile 时让客户端写入时设置过期时间；或者（仅用于缓存时）允许淘汰任何键：
      >
      查看是什么占用了内存：
      >
  cases:
    capture:
      message: "{node:node} 达到 maxmemory，拒绝写入：{count:number} 次 OOM，首次在第 {first_frame} 帧"
      impact: 需要内存的命令在这个节点上失败，它的所有槽都是如此
      fix:
        - |
          给它更多内存，允许它淘汰键，或者把槽迁到其他节点：
          >
one-key-takes-most:
  title: 一个键占了节点的大部分内存
  message: "{node:node} 使用了 {used_bytes:bytes}，其中一个 {kind} 占 {bytes:bytes}（{percent} %）{why}"
  impact: 一个键只在一个节点上，无法分散：增加分片也没有用，凡是处理整个键的命令都会让节点停顿
  words:
    why:
      not_trimmed: ，尽管它的条目已被读取并确认：它没有被裁剪
      no_consumer: ，而且没有客户端从中取出数据：它的消费者似乎不在了
      no_xack: ，而它的消费者从不发送 XACK：裁剪不会释放待处理的条目
      unknown: ""
  explain: "多半是一个不断写入却从不裁剪的列表、流或集合：没有消费者的队列、日志，或放在一个哈希里的全部会话。\
    无论集群有多少分片，它都会占满自己的主节点，而且移动时要停顿很久。rcdoctor 在主节点快满时，或少量键中有很多数据时，\
    查找这样的键。"
  fix:
    - |
      重新启动读取这个 {unread} 的程序，它会自行变短。
      找出它的名字：
      >
      如果它是队列，就增加工作进程：裁剪会删除任务。如果它是日志，就裁剪它（LTRIM、XTRIM、ZREMRANGEBYRANK），并让写入方以后也这样做。
      如果全部都需要，就把它拆成多个键。
overhead-eats-budget:
  title: 管理开销占用了内存上限的很大一部分
  message: "{node:node} 把 maxmemory 的 {percent}%（{overhead_bytes:bytes}）用于{what}"
  impact: 实际能放的数据比上限看起来的少；淘汰和 OOM 错误会提前到来
  words:
    what:
      backlog: 复制积压缓冲区（repl-backlog-size）
      clients: 客户端连接
      bus_links: 集群总线连接
      overhead: 管理开销
      tracking: 为客户端缓存跟踪的键（tracking-table-max-keys）
      channels: 客户端一直订阅着的 pub/sub 频道
  explain: "used_memory 是数据加上开销：保存键的表（每个键约 60 到 100 字节）、客户端和从节点的缓冲区、\
    复制积压缓冲区、集群总线的连接。大量很小的键，或小节点上设得很大的积压缓冲区，会使开销与数据一样大。手动查看：\
    INFO memory 中的 used_memory_overhead 与 used_memory_dataset，各部分见 MEMORY STATS。"
  fix:
    - |
      看看开销是什么，然后减少那一部分（用哈希代替大量小键；repl-backlog-size；客户端的上限）：
      >
queue-evicted:
  title: 作业队列会丢失作业，因为服务器可以丢弃任何键
  message: "{node:node} 上有作业队列（{command}），却会丢弃任何键来腾出内存（{policy}）：等待中的作业会丢失"
  impact: "启动以来已丢弃 {evicted:number} 个键；没有人得到通知，这些工作也永远不会完成"
  explain: "allkeys 策略适合缓存，因为它的数据可以重新得到。列表、散列和流中的作业却不行。使用 noeviction 时，\
    已满的服务器会以 OOM 拒绝新的作业，发送作业的程序会注意到。手动查看：INFO stats 中的 evicted_keys，\
    INFO commandstats 中的阻塞命令。"
  fix:
    - |
      保留作业，并给服务器更多内存（现在 maxmemory 为 {limit_bytes:bytes}），或让缓存使用自己的服务器：
      >
script-cache-growth:
  title: 节点缓存了非常多的脚本
  message: "{node:node} 缓存了 {scripts:number} 个脚本（{bytes:bytes}）"
  impact: 在 7.4 和 Valkey 8 之前，缓存不会自行清空：每个新的脚本文本都会增加内存
  explain: "EVAL 为 EVALSHA 保存每个不同的脚本文本。把值直接写进文本，而不是用 KEYS 和 ARGV 传递的客户端，\
    每次调用都会产生一个新脚本。从 7.4 起，服务器最多保留 500 个由 EVAL 得到的文本；SCRIPT LOAD 在任何版本都没有限制。\
    手动查看：INFO memory 中的 number_of_cached_scripts 和 used_memory_scripts。"
  fix:
    - 清空脚本缓存
    - |
      修正客户端：脚本文本保持不变，变化的值用 ARGV 传递。清空缓存（使用 EVALSHA 的客户端需要重新加载脚本）：
        redis-cli -u redis://{node} SCRIPT FLUSH ASYNC     （6.2 起；更早用 SCRIPT FLUSH）
swapped-out:
  title: 服务器的内存被换出到交换区
  message: "{machine} 上 {node:node} 有 {swap_bytes:bytes} 在交换区中"
  impact: 每次访问这样的内存都会使服务器停顿数毫秒；保存时要读取全部内容，其他节点可能会把它标记为 FAIL
  explain: "服务器在一个线程中随机访问内存。如果一部分内存在磁盘上，每次这样的访问都会使一切停顿，直到磁盘应答。保存或全量同步会读取全部内存，节点可能停顿超过节点超时。"
  fix:
    - |
      给机器增加内存，或者让服务器少存一些（maxmemory），然后重启它，先重启从节点。为了不让内核再次换出，以 root 身份执行：
      >
volatile-policy-without-ttl:
  title: 淘汰策略几乎找不到可以淘汰的键
  message: "{node:node} 只允许淘汰设有过期时间的键（{policy}），而它的 {keys:number} 个键中只有 {expires} 个设了"
  impact: 达到 maxmemory 时（已使用 {percent}%），它先淘汰这些键，然后以 OOM 拒绝写入：效果等同于 noeviction
  explain: "volatile 策略只淘汰设置了过期时间的键。如果客户端写入时不设置（SET 忘记了 EX，或覆盖键时去掉了过期时间），就没有可淘汰的键。手动查看：INFO keyspace 中的 expires 与 keys。"
  fix:
    - |
      让客户端设置过期时间，或者（用于缓存时）允许淘汰任何键，在所有主节点和从节点上执行：
      >
      撤销：CONFIG SET maxmemory-policy {policy}
      查看哪些前缀没有 TTL：
      >
keys-pile-up:
  title: 一类键占满了主节点
  message: "前缀相同的一类键占了 {node:node} 上 {percent} % 的数据，它们是队列库保存的、没有 TTL 的任务或结果"
  impact: "它们永不过期，挤占了其他数据的空间"
  explain: "在内存将满的主节点上，扫描会按名字的前缀对抽样的键分组。名字不会被保存。"
  fix:
    - |
      确认 worker 在运行，并限制已完成的任务：removeOnComplete、result_expires 或 result_ttl。查看它们：
      >
  cases:
    benchmark:
      message: "前缀相同的一类键占了 {node:node} 上 {percent} % 的数据，它们可能是基准测试留下的"
      fix:
        - |
          如果没人需要，就用 SCAN 和 UNLINK 删除它们。查看这个前缀：
          >
    ttl_missing:
      message: "前缀相同的一类键占了 {node:node} 上 {percent} % 的数据，它们大多缺少其中一部分键所具有的 TTL"
      fix:
        - |
          找出不设置或会去掉 TTL 的写入：不带选项的 SET 就会这样。查看这个前缀：
          >
limit-below-maxmemory:
  title: 容器的内存限制不高于 maxmemory
  message: "{place}：{workload} 的内存限制是 {limit_bytes:bytes}，而 maxmemory 是 {maxmemory:bytes}"
  impact: 服务器还没来得及淘汰键或拒绝写入，就会被内核杀死
  explain: |
    maxmemory 只限制数据。进程需要更多内存：碎片、复制缓冲区，以及子进程保存期间被修改的页。
    达到限制的容器会被杀死，退出码为 137。
  fix:
    - |
      把 {place} 的限制提高到 maxmemory 的 1.5 倍；如果服务器在大量写入时保存，则提高到两倍。
