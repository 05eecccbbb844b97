client-buffers-heavy:
  title: 客户端缓冲区占用了大量内存
  message: "{node:node} 总共使用 {used_bytes:bytes}，其中客户端缓冲区占 {buffer_bytes:bytes}"
  cause: "{how}"
  impact: 缓冲区计入 maxmemory：键会被淘汰或写入被拒绝。
  words:
    how:
      many: 未发现某一个客户端占用其中大部分
      multi: 一个客户端在 MULTI 之后排入了大量命令
      input: 其中一个发送的内容多于服务器已执行的
      monitor: 一个客户端在执行 MONITOR，但来不及读取输出
      pubsub: 一个订阅者来不及读取消息
      normal: 一个客户端尚未读取它的应答
      master: 来自主节点的复制连接占用了其中大部分
  explain: "客户端没有取走的应答留在服务器的内存中。普通客户端默认没有限制（client-output-buffer-limit normal 0 0 \
    0），所以慢速线路上的一次 KEYS 或大列表的 LRANGE、一个 MONITOR，或一个停住的订阅者都可能占满节点。\
    手动查看：CLIENT LIST 的 omem、tot-mem 和 qbuf 字段；\
    INFO memory 中的 mem_clients_normal。"
  evidence:
    "id={client_id}, a client from {client_host}, has {biggest_bytes:bytes} pending":
      "id={client_id}，来自 {client_host} 的客户端，有 {biggest_bytes:bytes} 待处理"
    "id={client_id}, a client from {client_host}, has output": "id={client_id}，来自 {client_host} 的客户端，有待发送的输出"
  fix:
    - 缓冲区里是从节点尚未应用的主节点写入，因此断开客户端没有用。请检查从节点是否被暂停或过载。
    - 如果缓冲区不缩小，请断开该客户端。它会丢失未读取的应答和未执行的命令。
    - 找出缓冲区最大的客户端（omem、qbuf 和 tot-mem）。从 7.0 起，可以用 maxmemory-clients 限制它们的总量。
    - 让应用程序使用更小的事务和管道，并以 EXEC 或 DISCARD 结束每个 MULTI。
    - 要自动断开读取缓慢的客户端，请设置输出缓冲区限制，其值应大于应用程序所需的最大应答。先查看当前的限制。
  cases:
    uncounted:
      title: 不读取消息的订阅者可能占用了节点的大量内存
      message: "{node:node} 已接近 maxmemory，并为 {clients:number} 个订阅者保留着未读消息。Valkey 9 不报告较大未读消息的大小"
      rests_on: "内存用量以及存在较慢的订阅者"
      fix:
        - 找出 omem 一直不归零的订阅者，并检查它们为什么不读取。
        - 断开订阅者会释放它的消息，该订阅者也会因此丢失这些消息。
cow-oom-risk:
  title: 下一次保存所需的内存可能不够
  message: "{node:node} 上一次保存时复制了 {copied_bytes:bytes}，而 {machine} 上只有 {free_bytes:bytes} 空闲"
  rests_on: "上一次保存所需的内存"
  impact: 下一次保存时，内核可能会杀死服务器或它的子进程。
  explain: "保存由子进程完成，它与父进程共享内存。父进程在此期间写入的每一页都会被复制（写时复制）：\
    写入很多时可能复制全部数据，使用透明大页时更快。服务器报告上一次复制了多少。如果它超过现在的可用内存，\
    下一次保存就会碰到上限。手动查看：INFO persistence 中的 rdb_last_cow_size 和 aof_last_cow_size，\
    与 MemAvailable 或容器的限制比较。"
  evidence:
    "{free_bytes:bytes} available": "可用 {free_bytes:bytes}"
  fix:
    - 给主机或容器增加内存，使空闲内存超过 {copied_bytes:bytes}。在此之前，只在写入较少时保存。
    - 查看哪些键占用了内存。
evictions-running:
  title: 节点正在丢弃键以腾出内存
  message: "{node:node} 按 {policy} 策略每秒淘汰 {rate:number} 个键"
  impact: 淘汰对缓存来说是正常的。如果节点上还有会话或锁，它们可能提前消失。
  explain: "达到 maxmemory 时，服务器在执行命令之前淘汰键。缓存本来就是这样工作的。使用 volatile 策略时，\
    只淘汰设置了过期时间的键，而许多人用它们保存会话和锁：它们会提前消失，没有人得到通知。手动查看：\
    两次执行 INFO stats，看 evicted_keys，以及 keyspace_hits 与 keyspace_misses。"
  fix:
    - 如果被淘汰的键仍然需要，且主机还有空闲内存，请把主节点及其从节点的 maxmemory 调高到 NEW_VALUE，该值应大于已用内存。
    - 查看哪些键占用了内存。
fragmentation-high:
  title: 节点占用的内存远多于数据所需
  message: "{node:node} 为 {used_bytes:bytes} 的数据占用了 {rss_bytes:bytes}"
  impact: "{wasted_bytes:bytes} 浪费在数据之间的空隙上；在达到 maxmemory 之前主机就会被占满。"
  explain: "内存按页分配。大小不同的键不断出现和消失，会留下什么都装不下的空洞，几乎空的页也无法归还。\
    jemalloc 可以在服务器运行时整理数据（activedefrag，4.0 起）。手动查看：\
    INFO memory 中的 mem_fragmentation_ratio 和 allocator_frag_ratio；MEMORY DOCTOR。"
  fix:
    - 启用主动碎片整理，这会占用一些 CPU 时间。
    - 如果服务器编译时未包含主动碎片整理，则只有重启才能释放内存。
main-consumer:
  title: 测量显示了是什么占用了节点的内存
  message: "{node:node} 为 {part} 使用了 {amount:bytes}"
  impact: 节点达到 maxmemory 后会淘汰键或拒绝写入。
  words:
    who:
      counted: ，来自 {client_host}（{client_details}计数所得）
      sampled: ，很可能来自 {client_host}（{client_details}抽样所得）
    time_left:
      soon: ；照此速度，将在 {seconds_left:duration}后达到上限
  explain: rcdoctor why 和 rcdoctor watch 对键抽样，按名称的模式分组，并读取 CLIENT LIST 中的缓冲区。只有节点接近 maxmemory，或内存每分钟增长 5% 时，才会报告键。
  evidence:
    "{node:node} SCAN sample, CLIENT LIST": "{node:node} SCAN 抽样，CLIENT LIST"
  fix:
    - 让该客户端读得更快，或者少订阅一些。client-output-buffer-limit 和 maxmemory-clients 可以断开这类客户端。
    - 让该客户端读得更快，或者少订阅一些。达到 client-output-buffer-limit 时它会被断开，这些消息随之丢失；改用流可以保留消息。
    - 给这些键设置或缩短 TTL、裁剪它们，或者提高 maxmemory。扫描全部键可以得到准确的数字。
    - 查看是哪些键占用了内存。
    - 再测量一次，以查看键和客户端的名称。
    - 服务器没有显示是哪个客户端造成的。请在服务器所在的主机上以 root 身份抓包查明。
  cases:
    buffers:
      message: "{node:node} 为一个客户端的缓冲区占用了 {amount:bytes}{who}：占内存的 {percent}%{time_left}"
    subscriber:
      message: "{node:node} 积压了 {amount:bytes} 订阅者尚未读取的消息{who}，缓冲区还在增长"
    keys:
      message: "{node:node} 的内存有 {percent}% 被约 {count:number} 个同一模式的键{which_keys}占用{who}；\
        其中 {expiring_percent}% 有 TTL{time_left}"
    rest:
      message: 键的抽样无法解释 {node:node} 内存的 {percent}%，可能存在少数巨大的键
    growth:
      message: "{node:node} 的内存每分钟增长 {amount:bytes}{time_left}"
      fix:
        - 查看是哪些键占用了内存。
maxmemory-near:
  title: 节点的内存快满了
  message: "{node:node} 已使用 maxmemory 的 {percent}%（{limit_bytes:bytes} 中的 {used_bytes:bytes}，策略 {policy}）"
  impact: 节点没有可以淘汰的键，因此达到上限时会以 OOM 拒绝写入。
  explain: "maxmemory 限制数据以及所有管理信息和客户端缓冲区。达到限制时由策略决定：noeviction 拒绝写入，\
    volatile 策略淘汰本来就会过期的键，allkeys 策略淘汰任意键。集群中常常有一个分片比其他分片先满，\
    移走它的一些槽能立即缓解。手动查看：每个主节点 INFO memory 中的 used_memory 和 maxmemory。"
  fix:
    - 在主机或容器有足够可用内存的前提下，把主节点及其从节点的 maxmemory 调高到 {new_maxmemory:bytes}。
    - 主节点及其从节点可能没有多余的内存。必要时先增加内存，再把 maxmemory 调高到 NEW_MAXMEMORY，该值应大于已用内存。
    - 也可以把槽迁移到有空闲内存的主节点，或增加一个分片。
    - 查看哪些键占用了内存。
maxmemory-over-ram:
  title: 一台主机上的服务器可用的内存之和超过主机内存
  message: "{machine} 上的 {nodes:number} 个服务器合计可使用 {sum_bytes:bytes}，而主机只有 {memory_bytes:bytes}"
  impact: 当它们填满时，不是服务器淘汰键或拒绝写入，而是内核杀死其中一个，或者使用交换区。
  explain: "每个服务器只遵守自己的 maxmemory，不知道其他服务器，也不知道自己的控制组。它还需要更多内存：碎片、复制缓冲\
    区、保存时的复制。除非主机和容器的内存明显更多，否则会先碰到它们的上限。"
  evidence:
    "INFO memory of {nodes:plural(server)}": "{nodes:number} 个服务器的 INFO memory"
    "maxmemory {sum_bytes:bytes} in total": "maxmemory 合计 {sum_bytes:bytes}"
    "cgroup memory limit": "cgroup 内存限制"
    "memory limit {limit_bytes:bytes}": "内存限制 {limit_bytes:bytes}"
  fix:
    - 调低 maxmemory，使各服务器合计最多使用主机内存的 60%。它们现有的数据集不会超过新的限制。
    - "增加内存、把服务器迁到其他主机或调低 maxmemory，使各限制之和约为主机内存的 60%。\
      限制低于服务器的已用内存会导致淘汰或 OOM 错误。"
  cases:
    container:
      title: 容器的内存限制相对 maxmemory 过低
      message: "{node:node} 按 maxmemory 可使用 {maxmemory_bytes:bytes}，而它的控制组上限是 {limit_bytes:bytes}"
      impact: 如果数据增长，内核可能在服务器淘汰键或拒绝写入之前杀死它。
      fix:
        - 把 maxmemory 设为当前内存限制的 60%，为缓冲区和保存留出空间。
        - 把容器或单元的内存限制调高到 maxmemory 的至少 1.5 倍。改为调低 maxmemory 可能导致淘汰或 OOM 错误。
    in_files:
      title: 容器的内存限制不高于 maxmemory
      message: "{place}：{workload} 的内存限制是 {limit_bytes:bytes}，而 maxmemory 是 {maxmemory:bytes}"
      impact: 如果数据增长，内核可能在服务器淘汰键或拒绝写入之前杀死它。
      fix:
        - 把 {place} 处的内存限制调高到 {wanted_bytes:bytes}；如果服务器在大量写入时保存，则调到 maxmemory 的两倍。
maxmemory-unset:
  title: 节点没有内存上限，且已占用大量可用内存
  message: "{node:node} 没有设置 maxmemory；这里的 {nodes:number} 个节点使用了 {memory_bytes:bytes} 中的 {together_bytes:bytes}"
  impact: 内存用尽时由内核决定：使用交换区，或者杀死最大的进程，而那就是服务器。
  explain: "没有 maxmemory 时，服务器会一直占用内存，直到系统没有剩余。有了限制，它会淘汰键或拒绝写入，客户端能够处\
    理；服务器被杀死，客户端就无能为力了。限制必须为保存时的复制、碎片和缓冲区留出空间：内存的 70% 到 75%，由同一台主\
    机上的节点分摊。"
  fix:
    - 把 maxmemory 设为该服务器在 70% 内存中应占的份额。现有的数据集不会超过这个限制。
    - "选择一个高于已用内存 {used_bytes:bytes} 的限制 NEW_MAXMEMORY，否则服务器会淘汰键或拒绝写入。\
      如果各限制之和会超过主机或容器内存的 70%，请先增加内存。"
oom-noeviction:
  title: 节点内存已满，拒绝写入
  message: "{node:node} 已使用 {limit_bytes:bytes} 中的 {used_bytes:bytes}，{evicts}（{policy}）：{how}"
  impact: "需要内存的命令会失败。{#cluster}不会发生故障转移，cluster_state 仍为 ok。{/cluster}"
  words:
    evicts:
      none: 又不允许淘汰任何键
      all: 已淘汰全部键：maxmemory 连缓冲区都容不下
      volatile: 又只允许淘汰设置了过期时间的键，而它没有这样的键
    how:
      no_unit: maxmemory 不足 1 MB，可能漏写或写错了单位
      idle_master: 它以 OOM 拒绝写入，而一个没有槽的主节点还有空间
      lowered: 它以 OOM 拒绝写入；日志显示 CONFIG SET 把上限设得低于已用内存
      full: 它以 OOM 拒绝写入
  explain: "超过 maxmemory 时，服务器先淘汰键。如果策略是 noeviction，或是 volatile 策略而没有设置了过期时间的键，\
    就没有可淘汰的，它会对每个可能需要内存的命令应答 “OOM command not allowed when used memory > 'maxmemory'”。\
    读取和 DEL 仍然有效。从节点的缓冲区不计入，客户端的计入。手动查看：INFO memory 中的 used_memory 和 maxmemory，\
    INFO errorstats 中的 errorstat_OOM（6.2 起）。"
  evidence:
    "-OOM for {clients:plural(client)}: first in frame {first_frame}":
      "{clients:number} 个客户端收到 -OOM：首次在第 {first_frame} 帧"
  fix:
    - 在主机或容器有足够可用内存的前提下，把主节点及其从节点的 maxmemory 调高到 {new_maxmemory:bytes}。
    - 主节点及其从节点可能没有多余的内存。必要时先增加内存，再把 maxmemory 调高到 NEW_MAXMEMORY，该值应大于已用内存。
    - 如果空的主节点应当保存数据，请把一部分槽迁移给它。
    - 也可以把槽迁移到有空闲内存的主节点，或增加一个分片。
    - "查看哪些键占用了内存，并删除不需要的键。如果数据只是缓存，\
      也可以用 maxmemory-policy allkeys-lru 让服务器淘汰任意键。"
  cases:
    capture:
      message: "{node:node} 达到 maxmemory，拒绝写入：{count:number} 次 OOM，首次在第 {first_frame} 帧"
      impact: 需要内存的命令在这个节点上失败，它的所有槽都是如此。
      fix:
        - 如果主机还有空闲内存，请把 maxmemory 调高到 NEW_MAXMEMORY，该值应大于已用内存。
        - "查看哪些键占用了内存，并删除不需要的键。如果数据只是缓存，\
          也可以用 maxmemory-policy allkeys-lru 让服务器淘汰任意键。"
one-key-takes-most:
  title: 一个键占用了节点的很大一部分内存
  message: "{node:node} 使用了 {used_bytes:bytes}，其中一个 {kind} 占 {bytes:bytes}（{percent}%）"
  impact: 一个键只在一个节点上，无法分散：增加分片也没有用，凡是处理整个键的命令都会让节点停顿。
  explain: "多半是一个不断写入却从不裁剪的列表、流或集合：没有消费者的队列、日志，或放在一个哈希里的全部会话。\
    无论集群有多少分片，它都会占满自己的主节点，而且移动时要停顿很久。rcdoctor 在主节点快满时，或少量键中有很多数据时，\
    查找这样的键。"
  evidence:
    "a {kind} of {bytes:bytes}, the largest of {searched:plural(key)}":
      "一个 {bytes:bytes} 的 {kind}，是 {searched:number} 个键中最大的"
  fix:
    - 找出这个键的名字。
    - 如果这个键是队列，请检查消费者是否在运行并且跟得上。不要裁剪未读的条目，那样会删除作业。
    - 让消费者用 XACK 确认条目，并用 XTRIM 删除已处理的条目。
    - 如果这个键不应该这么大，请让应用程序删除旧条目，或把它拆成多个键。
overhead-eats-budget:
  title: 管理开销占用了内存上限的很大一部分
  message: "{node:node} 把 maxmemory 的 {percent}%（{overhead_bytes:bytes}）用于{what}"
  impact: 实际能放的数据比上限看起来的少；淘汰和 OOM 错误会提前到来。
  words:
    what:
      backlog: 复制积压缓冲区（repl-backlog-size）
      clients: 客户端连接
      bus_links: 集群总线连接
      overhead: 管理开销
      tracking: 为客户端缓存跟踪的键（tracking-table-max-keys）
      channels: 客户端一直订阅着的 pub/sub 频道
  explain: "used_memory 是数据加上开销：保存键的表（每个键约 60 到 100 字节）、客户端和从节点的缓冲区、\
    复制积压缓冲区、集群总线的连接。很大的积压缓冲区或大量连接，会使小节点上留给数据的内存很少。手动查看：\
    INFO memory 中的 used_memory_overhead 与 used_memory_dataset，各部分见 MEMORY STATS。"
  evidence:
    "backlog {backlog_bytes:bytes}, clients {clients_bytes:bytes}, bus links {links_bytes:bytes}":
      "复制积压缓冲区 {backlog_bytes:bytes}，客户端 {clients_bytes:bytes}，总线链路 {links_bytes:bytes}"
    "{keys:plural(key)}": "{keys:number} 个键"
  fix:
    - 调低 repl-backlog-size，或按积压缓冲区的大小调高 maxmemory。积压缓冲区越小，越容易发生全量同步。
    - 找出缓冲区最大的客户端（omem、qbuf 和 tot-mem）。从 7.0 起，可以用 maxmemory-clients 限制它们的总量。
    - 找出发送缓冲区较大的集群总线连接。可以用 cluster-link-sendbuf-limit 限制其大小。
    - 调低 tracking-table-max-keys，或让客户端使用广播模式的跟踪。
    - 找出订阅数（sub）最多的客户端，让它们退订不再使用的频道。
    - 查看哪一部分开销最大。
queue-evicted:
  title: 作业队列可能丢失作业，因为服务器可以淘汰任何键
  message: "{node:node} 正在按 {policy} 策略淘汰键，而它上面可能有作业队列（客户端调用过 {command}）"
  rests_on: "任务队列通常使用的命令"
  impact: 如果节点上有队列，等待中的作业可能被淘汰。这些作业永远不会执行，也不会报错。
  explain: "allkeys 策略适合缓存，因为它的数据可以重新得到。列表、散列和流中的作业却不行。使用 noeviction 时，\
    已满的服务器会以 OOM 拒绝新的作业，发送作业的程序会注意到。手动查看：INFO stats 中的 evicted_keys，\
    INFO commandstats 中的阻塞命令。"
  fix:
    - 如果节点同时用作缓存，请把队列移到使用 noeviction 策略的单独服务器。
    - 如果节点上没有缓存数据，可以改为关闭淘汰。此后节点写满时会拒绝写入，因此请先调高 maxmemory 或清空积压的作业。
script-cache-growth:
  title: 节点缓存了非常多的脚本
  message: "{node:node} 缓存了 {scripts:number} 个脚本（{bytes:bytes}）"
  impact: 每个新脚本都会增加内存占用，而服务器不会为了给键腾出空间而淘汰脚本。
  explain: "EVAL 为 EVALSHA 保存每个不同的脚本文本。把值直接写进文本，而不是用 KEYS 和 ARGV 传递的客户端，\
    每次调用都会产生一个新脚本。从 7.4 起，服务器最多保留 500 个由 EVAL 得到的文本；SCRIPT LOAD 在任何版本都没有限制。\
    手动查看：INFO memory 中的 number_of_cached_scripts 和 used_memory_scripts。"
  fix:
    - 清空脚本缓存
    - 清空脚本缓存，这可能短暂阻塞服务器。之后使用 EVALSHA 的客户端必须重新加载脚本。
    - 让应用程序通过 KEYS 和 ARGV 传值，而不是把值写进脚本文本。
swapped-out:
  title: 服务器的内存被换出到交换区
  message: "{machine} 上 {node:node} 有 {swap_bytes:bytes} 在交换区中"
  impact: 每次访问这样的内存都会使服务器停顿数毫秒；保存时要读取全部内容，其他节点可能会把它标记为 FAIL。
  explain: "服务器在一个线程中随机访问内存。如果一部分内存在磁盘上，每次这样的访问都会使一切停顿，直到磁盘应答。保存或全量同步会读取全部内存，节点可能停顿超过节点超时。"
  fix:
    - 释放或增加主机的内存，然后以 root 身份让内核尽量不使用交换空间。
    - 要把数据集从交换区移回内存，请重启服务器。
volatile-policy-without-ttl:
  title: 淘汰策略几乎找不到可以淘汰的键
  message: "{node:node} 只允许淘汰设有过期时间的键（{policy}），而它的 {keys:number} 个键中这样的键不足 5%"
  impact: 达到 maxmemory 时（已使用 {percent}%），如果没有键可以淘汰，它会以 OOM 拒绝写入。
  explain: "volatile 策略只淘汰设置了过期时间的键。如果客户端写入时不设置（SET 忘记了 EX，或覆盖键时去掉了过期时间），就没有可淘汰的键。手动查看：INFO keyspace 中的 expires 与 keys。"
  evidence:
    "{keys} keys, {expires} with a TTL": "{keys} 个键，{expires} 个带 TTL"
  fix:
    - 找出没有 TTL 的键前缀，并让应用程序为它们设置 TTL。
    - 如果数据只是缓存，也可以在所有服务器上把 maxmemory-policy 改为 allkeys-lru。此后任何键都可能被淘汰。
keys-pile-up:
  title: 一类键占满了主节点
  message: "前缀相同的一类键占了 {node:node} 上 {percent}% 的数据，它们像是队列库的任务或结果，且大多没有 TTL"
  rests_on: "抽样得到的键名和 TTL"
  impact: "它们永不过期，挤占了其他数据的空间。"
  explain: "在内存将满的主节点上，扫描会按名字的前缀对抽样的键分组。名字不会被保存。"
  evidence:
    "{keys:plural(key)} in the sample, {expiring:number} with a TTL": "样本中有 {keys:number} 个键，{expiring:number} 个带 TTL"
    "key names": "键名"
    "typical of {writer}": "符合 {writer} 的特征"
  fix:
    - "根据键前缀找到队列，并确认它的 worker 在运行。\
      限制已完成作业的保留时间（removeOnComplete、result_expires 或 result_ttl）。"
  cases:
    benchmark:
      message: "前缀相同的一类键占了 {node:node} 上 {percent}% 的数据，它们可能是基准测试留下的"
      fix:
        - 找出压测键的前缀；如果不再需要，就删除这些键。
    ttl_missing:
      message: "前缀相同的一类键占了 {node:node} 上 {percent}% 的数据，它们大多缺少其中一部分键所具有的 TTL"
      fix:
        - 找出该前缀，并让应用程序每次写入这些键时都设置 TTL。不带选项的 SET 会清除已有的 TTL。
