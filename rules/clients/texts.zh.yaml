big-key:
  title: 存在非常大的键
  message: "{node:node} 上有非常大的键：{what}，共 {keys:number} 个，最大的达到或超过 {size:number} {unit}"
  impact: 读取、删除、过期或迁移这样的键都可能使节点停顿，或使槽迁移超时。
  words:
    unit: { items: 个元素, bytes: 字节 }
    direction: { reply: 应答, request: 请求 }
  explain: "一个键无论多大都只在一个节点的一个槽里，大多数命令要处理整个键。DEL 逐个释放元素；MIGRATE 一次发送整个键，期间两个节点都停顿；从节点的缓冲区必须装得下它。\
    Redis 8.0 起按大小统计键（INFO keysizes），Valkey 8.1 起记录大的请求和应答（COMMANDLOG）。在所有版本上，如果主节点的键少而大，扫描会测量它们。\
    rcdoctor keys 查看所有的键，并显示它们的名字。\
    Valkey 9.1.0 会把订阅者收到的消息计入其下一条命令的应答大小，因此很大的 PING 或 UNSUBSCRIBE 应答并不表示有大键。"
  evidence:
    "{what}: {keys}, the largest at least {size} {unit}": "{what}：{keys} 个，最大的至少有 {size} {unit}"
    "{command}: {times}, up to {size} bytes": "{command}：{times} 次，最大 {size} 字节"
    "{bytes:bytes}, the largest of {searched:plural(key)}": "{bytes:bytes}，是 {searched:number} 个键中最大的"
  fix:
    - 找出这些大键的名称。
    - 把每个大键拆成多个键。在此之前，请分批读取，并且只用 UNLINK 删除。
  cases:
    logged:
      message: "{node:node} 上可能有非常大的键：{command} 的{direction}最大达 {size:bytes}，共 {times:number} 次"
      rests_on: "请求或应答的大小"
    measured: { message: "{node:node} 上有一个非常大的键：一个 {kind} 占 {bytes:bytes}" }
client-not-cluster-aware:
  title: 客户端一再访问错误的节点
  message: "{node:node} 每秒用 MOVED 重定向 {per_second:number} 个请求{period}，很可能是因为客户端{how}"
  rests_on: "MOVED 错误和槽映射请求的速率"
  impact: 每个这样的请求都需要多一次往返；如果客户端根本不懂 MOVED，请求就会失败。
  words:
    period: { average: （启动以来的平均值） }
    how: { replica: "没有发送 READONLY 就使用这个从节点，或把它当成了主节点", master: 不理会槽映射 }
    why: { discards_map: "。客户端获取了槽映射，但很可能没有使用，或者算错了槽" }
  explain: "集群客户端保存槽映射，直接询问正确的节点；MOVED 告诉它映射已过期，它会重新获取。所以 reshard 或故障转移之后会有少量 MOVED，然后就安静了。持续不断的 MOVED 说明客户端不支持集群、\
    跟随重定向却不记住，或无法获取映射（代理，或没有 CLUSTER SLOTS 权限的用户）。集群前面有负载均衡器，或者客户端计算槽的方法不同，结果也一样。手动查看：隔几秒两次执行 INFO errorstats；\
    CLIENT LIST 显示是谁。"
  evidence:
    "{client} to {node:node}": "{client} 到 {node:node}"
    "MOVED {count:plural(time)}: first in frame {first_frame}, tcp.stream eq {stream}":
      "MOVED {count:number} 次：首次在第 {first_frame} 帧，tcp.stream eq {stream}"
    "{count} of {commands:plural(request)} returned MOVED: first in frame {first_frame}, tcp.stream eq {stream}":
      "{commands:number} 个请求中有 {count} 个返回 MOVED：首次在第 {first_frame} 帧，tcp.stream eq {stream}"
  fix:
    - 根据地址、名称和最近执行的命令找出该客户端。
    - 在客户端库中启用从节点读取，或让客户端只访问主节点。
    - "确认应用使用了客户端库的集群类，例如 RedisCluster。其 ACL 用户需要 +cluster|slots、\
      +cluster|shards 和 +cluster|nodes 权限。"
  cases:
    never_asks:
      message: "客户端 {client} 收到了 {count:number} 次 MOVED，抓包中没有该客户端获取槽映射的请求"
      rests_on: "抓包中没有槽映射请求"
      fix:
        - "使用客户端库的集群类，例如 RedisCluster 或 JedisCluster。其 ACL 用户需要 +cluster|slots、\
          +cluster|shards 和 +cluster|nodes 权限。"
    capture:
      message: "{client} 发给 {node:node} 的请求有 {percent}% 属于其他节点：{count:number} 次 MOVED{why}"
      fix:
        - 确认客户端库会缓存槽映射并正确处理哈希标签，且客户端与节点之间没有负载均衡器。
clients-evicted:
  title: 节点因客户端占用内存过多而断开它们
  message: "{node:node} 已断开 {evicted:number} 个客户端：它们合计超过了 maxmemory-clients 的限制"
  impact: 这些客户端在工作途中失去连接，重连后又被断开。
  explain: "maxmemory-clients 限制所有连接的总内存：未读取的应答、未完成的请求、跟踪表。超过后，服务器关闭占用最多的连接。这能防止少数客户端影响数据，但设得太低会影响所有人。手动查看：\
    INFO stats 中的 evicted_clients 在增加；CLIENT LIST 显示每个连接的 tot-mem。"
  fix:
    - 找出 tot-mem 最高的客户端，减少它们单次发送或读取的数据量。
    - 如果客户端确实需要这些内存，请提高上限。
clients-paused:
  title: 某个节点的客户端被暂停
  message: "{node:node} 的客户端已被暂停：{effect}"
  impact: "请求会一直挂起，直到暂停结束或客户端放弃{#cluster}；集群总线仍在工作，所以没有节点来接管{/cluster}。"
  words:
    effect: { writes: 写入被挂起, all: 一切都被挂起 }
  explain: "CLIENT PAUSE 让服务器搁置请求：全部请求，或（6.2 起）仅写请求。故障转移和迁移工具会使用它，如果工具在解除之前退出，较长的暂停就会留下来。Valkey 8.1 在 INFO clients 中说明；\
    其他版本表现为客户端阻塞在从不阻塞的命令上，或节点只应答其他节点。手动查看：INFO clients 中的 paused_reason；CLIENT LIST 中带标志 b 的连接。"
  evidence:
    "{waiting:plural(client)} blocked in a non-blocking command": "{waiting:number} 个客户端阻塞在非阻塞命令上"
  fix:
    - 结束暂停
    - 结束暂停。
    - 停止暂停该节点的工具，并等待暂停到期。暂停所有命令时，用于结束暂停的命令也可能被阻塞。
clusterdown-errors:
  title: 客户端收到集群已下线的应答
  message: "{nodes:number} 个节点用 CLUSTERDOWN 应答客户端，例如 {node:node}（启动以来 {count:number} 次）"
  impact: 请求失败；在 cluster-require-full-coverage yes（默认值）下，只要有一个槽不可用，所有的槽都会停止服务。
  explain: "节点认为集群已下线时应答 CLUSTERDOWN：某个槽没有主节点，槽的主节点被标记为 fail 而没有被接替（且要求完整覆盖），或者它看到的主节点不到一半。刚启动的节点也会这样应答两秒。计数器证明客户端遇到过它。\
    主节点宕机后，这种状态持续到从节点接管；没有从节点时则一直持续。手动查看：INFO errorstats 中的 errorstat_CLUSTERDOWN，CLUSTER INFO 中的 cluster_state。"
  evidence:
    "cluster_state:fail on {failed} of these nodes": "这些节点中有 {failed} 个为 cluster_state:fail"
    "-CLUSTERDOWN: first in frame {first_frame}, {first_at}": "-CLUSTERDOWN：首次在第 {first_frame} 帧，{first_at}"
  fix:
    - 查看哪些主节点已宕机。主节点及其槽恢复后，这些错误就会消失。
  cases:
    capture:
      message: "{node:node} 说集群已下线：拒绝了 {clients:number} 个客户端共 {count:number} 次"
      fix:
        - 扫描运行中的集群，查明缺少哪个主节点或槽。
    reported:
      message: "{node:node} 认为集群已下线：{text}"
      impact: "它对请求应答 CLUSTERDOWN。"
      fix:
        - 扫描运行中的集群，查明缺少哪个主节点或槽。
commands-refused:
  title: 客户端不断收到错误应答
  message: "{node:node} 用 {error} 应答 {asked}：{meaning}"
  impact: 这些客户端想做的事没有发生，而许多程序只是把它记入日志。
  words:
    asked: { clients: 客户端 }
    meaning:
      wrongtype: 键的类型与命令不符
      execabort: 事务中有命令被拒绝，整个事务被放弃
      crossslot: 同一条命令的键位于不同的槽
      nogroup: 流或它的消费者组不存在（或已不存在）
      noproto: 客户端要求的协议版本服务器不支持
      unblocked: 被阻塞的客户端被强制释放
      denied: 保护模式拒绝来自其他主机的客户端
      misconf: 它无法保存数据，因此拒绝写入
      noreplicas: 同步的从节点太少，不能写入
      masterdown: 失去主节点的从节点拒绝读取
      oom: 已达到内存上限
      noperm: 用户缺少权限
      err: 这里没有这个命令，或参数有误
      no_database: 客户端要用的数据库不存在；除非另有设置，集群只有 0 号数据库
      script_rejected: 脚本调用的命令被拒绝，通常是因为使用了未声明的、属于其他槽的键
      no_cluster: 集群客户端连到了一台不在集群模式下的服务器
      read_only_function: 函数缺少 no-writes 标志、执行失败，或没有在那里加载
      function_fails: 函数执行失败，或没有在那里加载
      no_password: 客户端发送了密码，而这里没有设置密码
      no_save: 它无法启动后台保存
      replica: 它是从节点
      no_aof: 这个命令需要 appendonly yes
      script_fails: 脚本执行失败
      script_on_replica: 脚本执行失败，可能是因为它向这个从节点写入
      rejected: 它在执行前就被拒绝：该连接上不允许此命令，或者参数个数不对，例如选项比服务器新
      no_number: 值不是纯数字，常见原因是另一个客户端把它序列化了
      arguments: 很可能是参数有误，或者键不存在、值不合适
      lacks_commands: 它缺少其他节点有的命令：版本较旧，或缺少模块
    lead_up:
      subscribed: "；那个连接仍处于订阅状态"
      arity: "；可能是服务器版本太旧，不支持某个选项，或者参数列表为空"
      syntax: "；可能是服务器版本太旧，不支持某个选项"
    why:
      sentinel: "，因为它是 Sentinel，没有数据"
      disabled: "。该命令很可能被 rename-command 或服务商禁用了"
  explain: "每个错误的第一个词就是原因。服务器对它们计数（INFO errorstats），也对失败最多的命令计数（INFO commandstats）；扫描期间仍在增加，说明问题正在发生。抓包还能看出是哪个客户端。\
    WRONGTYPE：应用的两个部分或两个版本用同一个键名存放不同的内容。不认识的命令比服务器更新，属于没有加载的模块，或者被改了名。其他错误多半来自应用的新版本，或者应用是为另一种服务器编写的。键、\
    值以及不是已知命令的词都不会显示。"
  evidence:
    "errorstat_{error}:count={count}, {now:number} of them within {window_ms:number} ms":
      "errorstat_{error}:count={count}，其中 {now:number} 次发生在 {window_ms:number} 毫秒内"
    "command that fails most often: {command}": "失败最多的命令：{command}"
    "{client} to {node:node}": "{client} 到 {node:node}"
    ? "{command} returned -{reason}: first in frame {first_frame}, tcp.stream eq {stream}; \
      {count} of {calls:plural(call)}"
    : "{command} 返回 -{reason}：首次在第 {first_frame} 帧，tcp.stream eq {stream}；{calls:number} 次调用中有 {count} 次"
    "{command} returned -WRONGTYPE: first in frame {first_frame}, tcp.stream eq {stream}":
      "{command} 返回 -WRONGTYPE：首次在第 {first_frame} 帧，tcp.stream eq {stream}"
    "{commands}: unknown, first in frame {first_frame}": "{commands}：未知命令，首次在第 {first_frame} 帧"
  fix:
    - 抓包查看是哪个客户端发送了失败的命令。请在 {node} 所在主机上以 root 身份运行。
    - 根据地址、名称和最近执行的命令找出该客户端。
  cases:
    capture:
      message: "{client} 的 {command} 在 {node:node} 上以 “{reason}” 失败：{count:number} 次{lead_up}"
      fix:
        - 用 Wireshark 查看第 {first_frame} 帧中的完整错误，并检查 {client} 上的应用、数据或脚本当时有何变更。
    wrong_type:
      title: 客户端把键当作别的类型使用
      message: "{client} 的 {command} 在 {node:node} 上遇到其他类型的键：{count:number} 次 WRONGTYPE"
      fix:
        - 用 Wireshark 在第 {first_frame} 帧之前的请求中找到键名。让应用为每种数据类型使用不同的键。
    unknown_command:
      title: 客户端发送节点不认识的命令
      message: "{node:node} 不认识 {client} 请求的命令（{commands}）{why}：拒绝 {count:number} 次"
      fix:
        - 使用客户端库的 Sentinel 类，它只向 Sentinel 查询主节点的地址。
        - 让应用不再使用被禁用的命令，或从配置文件中删除相应的 rename-command 行。
        - "用 Wireshark 查看第 {first_frame} 帧中的错误。如果命令名无误，请对比该节点与其他节点的版本、\
          模块和 rename-command 配置。"
connection-churn:
  title: 客户端频繁新建连接
  message: "{node:node} 每秒接受 {per_second:number} 个新连接{period}"
  words:
    period: { average: （启动以来的平均值） }
  impact: 建立连接比执行命令更贵，用 TLS 时要贵上百倍；端口和文件描述符会耗尽。
  explain: "客户端应当保持连接。如果每个请求都新建连接（脚本、没有 pconnect 的 PHP、云函数、太小或关闭太快的连接池、过于频繁的健康检查），节点就忙于接受、认证和关闭连接。\
    每个关闭的连接还会占用客户端的一个端口一分钟：每秒超过几百个时，客户端会耗尽端口。手动查看：两次执行 INFO stats，\
    比较 total_connections_received。"
  evidence:
    "{client} to {node:node}": "{client} 到 {node:node}"
    "{connections:plural(connection)}, {commands:plural(command)}": "{connections:number} 个连接，{commands:number} 条命令"
    "{timeouts} of {connections:plural(connection)} closed by the client before the reply":
      "{connections:number} 个连接中有 {timeouts} 个在收到回复前被客户端关闭"
  fix:
    - 找出连接的 age 最小的主机，在这些主机上使用连接池或持久连接。
  cases:
    capture:
      message: "{client} 每秒向 {node:node} 新建 {per_second:number} 个连接；\
        {short_lived:number} 个连接执行不超过两条命令就结束"
      fix:
        - 在 {client} 上的应用中使用连接池或持久连接（PHP 中为 pconnect）。
    timeouts:
      title: 客户端反复超时并重连
      message: "{client} 在等待应答时关闭了 {timeouts:number} 个到 {node:node} 的连接，很可能是因为超时"
      rests_on: "客户端在等待期间关闭的连接"
      impact: 这些请求会失败或被重发，每个新连接都会增加负载。
      fix:
        - 查明应答延迟的原因。
        - 让客户端等待一段时间再重连。
counted-since-start:
  title: 节点的某个计数器与应用的错误相符
  message: "{node:node} 报告 {quote}"
  impact: 该事件在节点启动之后发生过，可能正是应用遇到的情况。
  explain: 总数不能说明现状，所以扫描只在计数器增长时报告它。rcdoctor why 也使用总数：如果它统计的正是应用报告的错误，就能证实原因，否则只是线索。
  fix:
    - 要确认该问题是否与错误同时发生，请记录它的起止时间。
cpu-saturated:
  title: 节点的主线程已没有空闲时间
  message: "{node:node} 的主线程有 {percent}% 的时间在忙（每秒 {commands_per_second:number} 条命令）"
  cause: "{how}"
  impact: "接近 100% 时，该节点所有客户端的延迟都会升高。{polling}"
  words:
    polling: { threaded: 启用 I/O 线程时，Valkey 轮询这些线程也会占用 CPU 时间，因此实际负载可能更低。 }
    how: { command: "大部分用于 {command}", client: "大部分用于 {command}，来自 {client_host}" }
  explain: "所有命令都在一个线程、一个处理器上执行。它满负荷时，客户端再多也只会等得更久。少量昂贵的命令和大量便宜的命令都会造成这种情况，commands_per_second 能说明是哪一种。I/O 线程只分担读写，\
    不分担命令的执行。手动查看：两次执行 INFO cpu，比较 used_cpu_user_main_thread 和 used_cpu_sys_main_thread（6.2 起）；在主机上执行 top -H。"
  evidence:
    "{command}: {share}% of total command time, {mean_us:number} µs per call":
      "{command}：占命令总耗时的 {share}%，每次调用 {mean_us:number} 微秒"
  fix:
    - 测量哪些命令和客户端占用了 CPU 时间。
crossslot-errors:
  title: 客户端在一条命令中使用了不同槽的键
  message: "{node:node} 在 {uptime_seconds:duration}内拒绝了 {count:number} 条命令，因为它们的键位于不同的槽"
  impact: 这些请求每次都会失败：这是应用的问题，不是集群的问题。
  explain: "涉及多个键的命令（MGET、SUNION、RENAME、事务、脚本）在一个节点上执行，所以这些键必须在同一个槽中。如果键中有花括号，只有第一对括号之间的部分（哈希标签）参与哈希，标签相同的键就在一起。\
    为单个服务器编写的应用迁到集群后会遇到它。手动查看：INFO errorstats 中的 errorstat_CROSSSLOT，每个键的 CLUSTER KEYSLOT。"
  evidence:
    "{client} to {node:node}": "{client} 到 {node:node}"
    "{commands} returned -CROSSSLOT: first in frame {first_frame}, tcp.stream eq {stream}":
      "{commands} 返回 -CROSSSLOT：首次在第 {first_frame} 帧，tcp.stream eq {stream}"
  fix:
    - 查看哪些命令有 rejected_calls（6.2 及以上）。
    - 为一起使用的键加上相同的哈希标签，或为每个键单独发送命令。
  cases:
    capture:
      message: "{client} 在 {node:node} 上用一条命令访问多个槽的键（{commands}）：{count:number} 次 CROSSSLOT"
demanding-client:
  title: 测量显示节点的流量很大或连接很多
  message: "{node:node} 对 {resource} 的需求很高"
  impact: 该节点的其他客户端会变慢；节点达到 maxclients 时，它们会被拒绝。
  words:
    who:
      counted: ，来自 {client_host}（{client_details}计数所得）
      sampled: ，很可能来自 {client_host}（{client_details}抽样所得）
    time_left:
      soon: ；照此速度，将在 {seconds_left:duration}后达到上限
  explain: "rcdoctor why 和 rcdoctor watch 比较几秒内的 INFO 和 CLIENT LIST。平均达到 10 kB 且每秒达到 20 MB 的应答算作大应答。\
    只有占总量至少一半的客户端才会被指出。"
  evidence:
    "{resource}: {amount:number} in {seconds} s": "{resource}：{seconds} 秒内 {amount:number}"
  fix:
    - 找出这些大值，将其拆分、压缩，或缓存在客户端内。
    - 只创建一次该客户端并重复使用，或者为它配置连接池。
    - 除非该客户端刚刚启动，否则它很可能在泄漏连接。用完后关闭连接，并限制连接池的大小。
    - 该客户端可能泄漏连接，或者连接池太大：用完后关闭连接，并限制连接池的大小。
    - 检查负载是否来自少数几个键。
    - 再测量一次，以查看键和客户端的名称。
    - 服务器没有显示是哪个客户端造成的。请在服务器所在的主机上以 root 身份抓包查明。
  cases:
    large_replies:
      message: "{node:node} 每秒发出 {rate:bytes} 的大应答：{what}{which_keys}{who}，占输出的 {percent}%"
    much_output:
      message: "{node:node} 每秒发出 {rate:bytes}：{what}{which_keys}{who}"
    flood:
      message: "{node:node} 每秒接受 {rate:number} 个新连接{who}"
    leak:
      message: "{node:node} 在 {seconds} 秒内增加了 {amount:number} 个连接{who}，总共允许 {maximum:number} 个{time_left}"
    held:
      message: "{node:node} 有 {amount:number} 个连接属于同一个客户端{who}，总共允许 {maximum:number} 个{time_left}"
    uneven:
      message: "{node:node} 每秒执行 {total_rate:number} 个命令，其他主节点平均 {others:number} 个；其中 {percent}% 是 {command}{who}"
event-loop-blocked:
  title: 命令长时间阻塞了节点
  message: "{what} 命令在 {age_seconds:duration}前使 {node:node} 停顿了 {longest_ms:number} 毫秒"
  impact: "期间没有客户端得到应答。{#cluster}节点若在 {node_timeout_ms:number} 毫秒（cluster-node-timeout）内不响应集群总线，\
    就可能被故障转移。{/cluster}"
  words:
    outcome: { promoted: 从节点已经接管, replaced: Sentinel 已把另一个节点设为主节点, failed: 它被宣布为 FAIL, suspected: 其他节点怀疑了它 }
  explain: "一个线程服务所有客户端和集群总线。命令执行期间，节点连 ping 也无法应答，但已超过 busy-reply-threshold 的脚本除外。\
    如果停顿超过 cluster-node-timeout 或 Sentinel 的 down-after-milliseconds，从节点可能被提升，原主节点最后的写入会丢失。\
    可能的命令：KEYS、不带 ASYNC 的 FLUSHALL、删除巨大键的 DEL、SORT、SUNION、长列表的 LRANGE 0 -1、长脚本。手动查看：SLOWLOG GET。"
  evidence:
    "{what} took {longest_ms} ms, {age_seconds:duration} ago; {times:plural(such stall)} in the last hour":
      "{what} 耗时 {longest_ms} 毫秒，{age_seconds:duration}前；最近一小时内有 {times:number} 次这样的停顿"
    "{client} to {node:node}": "{client} 到 {node:node}"
    "{command}: {ms} ms, frame {request_frame}, tcp.stream eq {stream}; {count:plural(time)} among the slowest":
      "{command}：{ms} 毫秒，第 {request_frame} 帧，tcp.stream eq {stream}；在最慢的请求中出现 {count:number} 次"
    "the other nodes": "其他节点"
    "{reporters:plural(node)} flagged {node} as failing during the stall: first in frame {frame}":
      "停顿期间有 {reporters:number} 个节点把 {node} 标记为故障：首次在第 {frame} 帧"
  fix:
    - 在慢日志中查看命令的参数和客户端。
    - 在应用中用 SCAN 代替 KEYS。
    - 删除大键时用 UNLINK 代替 DEL。
    - 如果确实需要清空数据，请让客户端加上 ASYNC 选项。
    - 用 HSCAN 分批读取大哈希，用 SSCAN 分批读取大集合。
    - 减小每次调用请求的范围或数量。
    - 减少输入键的数量或大小，或降低计算频率并复用结果。
    - 把脚本的工作拆成多次短小的调用。
    - 用 BGSAVE 代替 SAVE。
  cases:
    capture:
      message: "{client} 的 {command} 于 {at:time} 在 {node:node} 上耗时 {ms} ms。随后，{outcome}"
      impact: "在此期间节点不应答任何人，客户端和集群总线都一样：请求被延迟或没有应答。"
      fix:
        - 在慢日志中查看命令的参数和客户端。
        - 在应用中用 SCAN 代替 KEYS。
        - 删除大键时用 UNLINK 代替 DEL。
        - 如果确实需要清空数据，请让客户端加上 ASYNC 选项。
        - 用 HSCAN 分批读取大哈希，用 SSCAN 分批读取大集合。
        - 减小每次调用请求的范围或数量。
        - 减少输入键的数量或大小，或降低计算频率并复用结果。
        - 把脚本的工作拆成多次短小的调用。
        - 用 BGSAVE 代替 SAVE。
expire-or-evict-spikes:
  title: 过期或淘汰使节点停顿
  message: "{node:node} 在删除{how}时发生过停顿"
  impact: 期间命令只能等待，延迟一阵一阵地升高。
  words:
    what: { expire_share: 过期处理所占的时间 }
    how: { eviction: 被淘汰的键, expiry: 过期的键 }
  explain: "服务器每秒查找十次过期的键，只要抽样中过期的键超过十分之一或四分之一，就继续查找。大量键同时设置相同的过期时间（批量导入、每日任务），就会同时到期，服务器会把四分之一的时间花在它们身上。\
    达到 maxmemory 时，淘汰在执行命令的过程中进行，淘汰一个大键会使所有命令停顿。手动查看：LATENCY LATEST（需设置 latency-monitor-threshold），\
    以及 INFO stats 中的 expire_cycle_cpu_milliseconds 和 expired_stale_perc。"
  evidence:
    "{what} {longest_ms} ms": "{what} {longest_ms} 毫秒"
  fix:
    - 如果有大键过期，请改为在后台释放。然后重置这些延迟事件，以便下次扫描能看出停顿是否仍在发生。
    - 如果大量键同时过期，请给 TTL 加上随机抖动。
    - 如果有大键被淘汰，请改为在后台释放。然后重置这些延迟事件，以便下次扫描能看出停顿是否仍在发生。
    - 查明是什么占满了内存。
fd-limit-too-low:
  title: 打开文件数的上限低于客户端可能的需要
  message: "{node:node} 最多可打开 {file_limit:number} 个文件，已打开 {open_files:number} 个，而允许 {max_clients:number} 个客户端"
  impact: 即使没有达到 maxclients，新的客户端、从节点和集群总线连接也会被拒绝。
  explain: 每个连接都是一个打开的文件：客户端、从节点，以及集群中每个其他节点的两个连接。服务器启动时会尝试提高限制；如果不允许，它会降低 maxclients，并只在日志中说明。
  evidence:
    "/proc/PID/limits of {node:node}": "{node:node} 的 /proc/PID/limits"
  fix:
    - 把运行中进程的打开文件数限制提高到其硬限制，以 root 身份还可以进一步提高。
    - 服务器启动时调低了 maxclients，因此也要把它调高。
    - "要在重启后保留该上限，请在 systemd 单元中设置 LimitNOFILE={wanted_files}；没有单元时，\
      在 /etc/security/limits.conf 中设置 nofile。"
    - 在容器的 ulimits 中调大 nofile，然后重建容器。
    - 在 Kubernetes 节点的容器运行时中调大 nofile 上限。
  cases:
    reported:
      message: "{node:node} 可打开的文件数少于 maxclients 所需"
      fix:
        - "通过 systemd 单元的 LimitNOFILE 或 Compose 文件的 ulimits，把打开文件数上限提高到至少 maxclients 加 32。\
          新上限在下次启动时生效。"
        - 在容器的 ulimits 中调大 nofile，然后重建容器。
        - 在 Kubernetes 节点的容器运行时中调大 nofile 上限。
functions-drift:
  title: 函数库在各主节点上不一致
  message: "函数库“{library}”{how}"
  impact: 如果客户端调用这些函数，FCALL 对部分主节点上的键会失败或行为不同。
  words:
    how:
      missing: "已在 {holder:node} 上加载，但在 {node:node} 上缺失（影响 {lacking:number} 个主节点）"
      differs: "在 {node:node} 上的代码与 {holder:node} 不同（影响 {different:number} 个主节点）"
      both: "在 {lacking:number} 个主节点上缺失，在 {different:number} 个主节点上代码不同"
  explain: "函数（7.0 起）像数据一样保存在节点上：FUNCTION LOAD 只到达一个主节点和它的从节点，其他主节点不会知道。每个主节点都需要相同的库。\
    新的主节点只能从 rcdoctor rebalance 或 redis-cli --cluster add-node 得到它们。\
    手动查看：在每个主节点上执行 FUNCTION LIST WITHCODE。redis-cli --cluster check 不检查这一点。"
  evidence:
    "{library}: the same on {holders} of {masters} masters, missing on {lacking}, different on {different}":
      "{library}：{masters} 个主节点中有 {holders} 个相同，{lacking} 个缺少，{different} 个不同"
  fix:
    - 在缺少的节点上加载函数库
    - 查看该函数库的代码。
    - 以该代码作为 LIBRARY_CODE，加载到缺少此函数库的主节点上。
    - 确定哪个版本是正确的，以其代码作为 LIBRARY_CODE 加载到所有主节点上。这会覆盖其他版本。
hot-key-or-slot:
  title: 一个键或槽承担了很大比例的负载
  message: "槽 {slot} 占用了 {node:node} 命令时间的 {percent}%（其中有 {keys:number} 个键）"
  impact: 节点的速度取决于这一个槽；增加节点或重新均衡都没有用，因为一个槽不能再拆分。
  explain: "哈希标签相同的键，或所有人都访问的一个键，由一个节点的一个线程服务，其他节点却空闲。CLUSTER SLOT-STATS（Valkey 8.0，Redis 8.2）统计每个槽的处理器时间。\
    rcdoctor keys --hot 可以找到这个键；不要在繁忙的节点上使用 MONITOR。\
    不以 #!lua 开头的脚本不计入任何槽；rcdoctor keys 会显示这部分时间。"
  evidence:
    "slot {slot}: {percent}% of the command time during the scan, {keys} keys":
      "槽 {slot}：占扫描期间命令耗时的 {percent}%，{keys} 个键"
    "slot {slot}: {requests:plural(request)}": "槽 {slot}：{requests:number} 个请求"
    "the client that exchanged the most bytes with this node": "与该节点交换字节数最多的客户端"
  fix:
    - 查找热键。
    - 查看该槽中有哪些键。
    - 对于热键，可以在客户端缓存、从从节点读取或将其拆分。如果许多键共用一个哈希标签，请细化标签。
  words:
    what: { key: 一个键, tag: "一个哈希标签（槽 {slot}）" }
    measure:
      requests: "抓到的带键请求（{requests:number} 个请求）"
      bytes: "所有带键请求的字节（每秒 {per_second:bytes}，共 {requests:number} 个请求）"
  cases:
    capture:
      message: "{node:node} 上的{what}占{measure}的 {percent}%"
      impact: 这个键可能限制所在节点的吞吐量。增加节点没有用，因为一个键不能分到多个节点上。
      fix:
        - 加上 --include-user-data 查看键名，再用 --key NAME 列出它的请求。
        - 对于热键，可以在客户端缓存、从从节点读取或将其拆分。如果许多键共用一个哈希标签，请细化标签。
idle-connection-leak:
  title: 大多数连接已空闲一小时
  message: "{node:node} 的 {clients:number} 个连接中有 {idle:number} 个已一小时没有任何请求，其中多数来自 {client_host}"
  rests_on: "连接的空闲时间，而较大的连接池也是如此"
  impact: 每个连接都占用内存和一个文件描述符，并计入 maxclients。
  explain: "没有人关闭的连接会越积越多：应用为每个请求打开连接池，防火墙悄悄丢弃空闲连接，实例被杀死。只有设置了 timeout，服务器才会关闭它们。tcp-keepalive（300 秒）能发现已消失的对端，\
    发现不了被遗忘的连接。手动查看：CLIENT LIST 的 idle 字段。"
  evidence:
    "{idle} of {clients} idle for an hour or more, the longest for {longest_seconds:duration}":
      "{clients} 个连接中有 {idle} 个已空闲至少一小时，最长 {longest_seconds:duration}"
  fix:
    - 检查 {client_host} 上的应用是否泄漏连接或连接池过大。
    - 如果所有客户端都会自动重连，可让服务器关闭空闲达一小时的连接。
main-thread-occupied:
  title: 测量显示了是什么占用了节点的主线程
  message: "{node:node} 在 {part} 上花了 {amount:number} 毫秒"
  impact: 命令在单个线程中执行，期间该节点的所有客户端都在等待。
  words:
    who:
      counted: ，来自 {client_host}（{client_details}计数所得）
      sampled: ，很可能来自 {client_host}（{client_details}抽样所得）
  explain: rcdoctor why 和 rcdoctor watch 在几秒内每 10 毫秒发送一次 PING，并按 INFO 中的计数器划分主线程的时间。只有占停顿时间至少一半的工作才会被指为停顿的原因。
  evidence:
    "{command}: {count:plural(call)}, {amount} ms": "{command}：{count:number} 次调用，{amount} 毫秒"
    "PING to {node:node}": "向 {node:node} 发送 PING"
    "{stalls:plural(stall)}, the longest {worst_ms} ms": "{stalls:number} 次停顿，最长 {worst_ms} 毫秒"
  fix:
    - 修改发送 {command} 的客户端，减少每次调用的工作量。加大其他客户端的超时只会掩盖问题。
    - 让该客户端少发送 {command}，或者减少涉及的数据。
    - 用 SCAN 代替 KEYS。
    - 用 UNLINK 代替 DEL。
    - 用 HSCAN、SSCAN 或更小的范围分批读取大集合。
    - 把脚本拆成多次较短的调用。
    - 检查负载是否来自少数几个键。
    - 使用管道、从从节点读取，或者把键分散到更多主节点。
    - 给同时设置的 TTL 加上随机偏移。
    - 如果值很大，请改由后台线程释放。
    - 为该节点增加内存，或查明是什么占用了内存。
    - 减少保存次数，或者改在从节点上保存：检查 save、auto-aof-rewrite-min-size，以及是谁在发送 BGSAVE。
    - 把 AOF 放到更快的专用磁盘上。如果 appendfsync 为 always，且可以接受丢失一秒的写入，请改为 everysec。
    - 这段时间不属于任何命令。请检查节点所在主机的 CPU 限额、换页情况和争用资源的进程。
    - 再测量一次，以查看键和客户端的名称。
    - 服务器没有显示是哪个客户端造成的。请在服务器所在的主机上以 root 身份抓包查明。
  cases:
    stalling_command:
      message: "{node:node} 在 {seconds} 秒内停顿 {stalls:number} 次，每次 {stall_ms} 毫秒：{command}{which_keys}{who}，\
        占繁忙时间的 {percent}%"
    costly_command:
      message: "{node:node} 把 {percent}% 的繁忙时间花在 {command}{which_keys} 上{who}：每秒共 {rate:number} 次，\
        平均 {microseconds:number} 微秒"
    saturated:
      message: "{node:node} 每秒处理 {total_rate:number} 个命令，繁忙程度 {busy}%；其中最耗时的是 {command}{who}"
    unusual_command:
      message: "{node:node} 在 {seconds} 秒内执行了 {count:number} 次 {command}{which_keys}{who}：占繁忙时间的 {percent}%"
    expiry:
      message: "{node:node} 最长停顿 {worst_ms} 毫秒：{seconds} 秒内 {count:number} 个键过期，占繁忙时间的 {percent}%"
    eviction:
      message: "{node:node} 最长停顿 {worst_ms} 毫秒：{seconds} 秒内 {count:number} 个键被淘汰，占繁忙时间的 {percent}%"
    fork:
      message: "{node:node} 最长停顿 {worst_ms} 毫秒：{seconds} 秒内为了保存 fork 了 {count:number} 次，占繁忙时间的 {percent}%"
    slow_fork:
      message: "{node:node} 为了保存 fork 了 {count:number} 次，耗时 {amount} 毫秒"
    fsync:
      message: "{node:node} 最长停顿 {worst_ms} 毫秒：{seconds} 秒内等待 AOF {amount:number} 毫秒，占繁忙时间的 {percent}%"
    waiting:
      message: "{node:node} 最长停顿 {worst_ms} 毫秒：{seconds} 秒内等待占繁忙时间的 {percent}%，可能是在等 CPU、换页或网络"
    cpu_limit:
      message: "{node:node} 最长停顿 {worst_ms} 毫秒，很可能是因为它的 CPU 限额，即单个 CPU 的 {percent}%"
      fix:
        - 提高或取消该节点的 CPU 限额。
maxclients-below-cluster-need:
  title: maxclients 除集群自身的连接外几乎没有余量
  message: "{node:node} 允许 {max_clients:number} 个连接；集群总线需要其中 {bus_connections} 个，每个从节点还需要一个"
  impact: 一旦它或其他节点重启，它的客户端、从节点和所有运维人员都可能无法连接。
  explain: "从 6.0 起，maxclients 也包括集群总线的连接：每个其他节点两个。已有的连接会保留，所以太小的值以后才会显现：重新建立连接时，总线优先。\
    留给客户端的是 maxclients 减去 2 ×（节点数 - 1）再减去从节点数。到那时 CONFIG SET 也没有用，因为没有人能连上。手动查看：CONFIG GET maxclients，\
    INFO clients 中的 cluster_connections。"
  fix:
    - 提高上限。
    - 如果节点拒绝连接，请在其配置文件中把 maxclients 设为 10000。该设置在下次启动时生效。
maxclients-reached:
  title: 节点不再接受新连接
  message: "{node:node} 已达到 maxclients{difference}，并且 {how}{holder}"
  impact: 已连上的能得到服务，其余的都被拒之门外：客户端、从节点、运维人员和工具。
  words:
    how: { scan: "拒绝新连接，包括本次扫描", now: "正在拒绝客户端（本次扫描期间 {refused} 个）" }
    difference: { file_limit: "（因打开文件数限制 ulimit -n 过低，启动时被调低）", lower: "（这里的值远小于其他节点）" }
    holder:
      host: "；{total} 个连接中有 {held} 个属于 {client_host}"
      program: "；{total} 个连接中有 {held} 个属于 {client_host} 上的 {program}"
  explain: "maxclients 限制客户端连接，从 6.0 起也包括集群总线的连接。超过后，新连接会得到 “ERR max number of clients + cluster connections reached” 并\
    被关闭。节点本身是健康的，仍在集群中，所以故障转移没有帮助；其他工具会说它不可达，或说它的槽没有覆盖。手动查看：通过已打开的连接执行 INFO，看 connected_clients、\
    cluster_connections 和 rejected_connections。"
  evidence:
    "connect to {node:address}": "连接 {node:address}"
    "{connections:plural(connection)} from {hosts:plural(host)} rejected, first in frame {first_frame}":
      "来自 {hosts:number} 台主机的 {connections:number} 个连接被拒绝，首次在第 {first_frame} 帧"
  fix:
    - 检查 {client_host} 上的应用是否泄漏连接或连接池过大。重启应用可以释放其连接。
    - 统计每台客户端主机的连接数。如果某个应用占用了大部分连接，请重启并修复它。
    - 如果确实需要这些连接，请提高上限。这需要一个空闲连接，且打开文件数上限必须允许新的值。
    - 如果确实需要这些连接，请提高上限。这需要一个空闲连接，且打开文件数上限必须允许新的值。
    - 以 root 身份提高进程的打开文件数上限，然后调大 maxclients。同时在 systemd 单元中设置 LimitNOFILE，供下次启动使用。
    - 调大容器的 nofile 上限，然后重建容器。
  cases:
    nearly:
      title: 节点的连接数接近 maxclients
      message: "{node:node} 已使用 maxclients 允许的 {limit_clients:number} 个连接中的 {used:number} 个"
      impact: 达到上限后，节点会拒绝新的客户端、从节点和管理工具。
      fix:
        - 查明哪些客户端占用了连接。
        - 如果确实需要这些连接，请调大 maxclients。打开文件数上限必须允许新的值。
    capture:
      message: "{node:node} 拒绝了 {connections:number} 个连接：已达到 maxclients"
      fix:
        - 查明哪些客户端占用了连接。
        - 如果确实需要这些连接，请把上限提高到 NEW_MAXCLIENTS。打开文件数上限必须允许该值。
modules-drift:
  title: 模块没有在所有节点上加载，或版本不同
  message: "模块“{module}”{how}"
  impact: 没有该模块的节点会拒绝它的命令，也无法加载含有其数据类型的 RDB 或全量同步。不同版本支持的命令和格式可能不同。
  words:
    how:
      missing: "已在 {nodes} 个节点中的 {holders} 个上加载，但在 {node:node} 上缺失"
      differs: "在 {nodes} 个节点中的 {holders} 个上是版本 {version}，但在 {node:node} 上是其他版本"
      both: "在 {lacking:number} 个节点上缺失，在 {different:number} 个节点上版本不同"
  explain: "模块增加命令和数据类型。从节点如果没有主节点的模块，就读不懂收到的数据；主节点如果没有，就会拒绝它的槽上的命令。故障转移或 reshard 之后，键会落到无法理解它们的地方。手动查看：\
    在每个节点上执行 MODULE LIST。"
  evidence:
    "{module} {version} on {holders} of {nodes} nodes, missing on {lacking}, another version on {different}":
      "{nodes} 个节点中有 {holders} 个加载了 {module} {version}，{lacking} 个缺少，{different} 个是其他版本"
  fix:
    - 在每个不一致的节点上安装与 {holder} 相同的 {module} 模块，并写入配置文件，替换已有的加载该模块的行。MODULE_PATH 是模块文件的路径。
    - 然后逐个重启节点，先重启从节点。
monitor-attached:
  title: 有人用 MONITOR 监视节点的每条命令
  message: "{node:node} 上有 {monitors:number} 个客户端在运行 MONITOR，来自 {client_host}，已持续 {age_seconds:duration}"
  impact: 每条命令都会发给它们：吞吐量下降一半甚至更多，没有被读走的内容会填满内存。
  explain: MONITOR 显示所有客户端的全部命令，包括键、值和参数。它只适合看几秒钟。如果被遗忘在终端或导出程序中，它的开销会超过实际工作，还会泄露用户数据。手动查看：CLIENT LIST 中的标志 O。
  evidence:
    "id={client_id} addr={client_host} flags=O, {waiting_bytes:bytes} pending":
      "id={client_id} addr={client_host} flags=O，{waiting_bytes:bytes} 待发送"
  fix:
    - 断开该客户端；如果它重新连接，请停止相应程序。用慢日志或抓包代替 MONITOR。
queue-stuck:
  title: 测量显示队列没有被及时消费
  message: "{node:node} 上的一个 {kind}{which_keys} 有 {length:number} 项"
  impact: 任务或消息一直在等待，队列占用的内存越来越多。
  words:
    pops:
      uncounted: INFO commandstats 被重置或无法读取
      unattributed: 这些调用可能取走了条目：{unaccounted}
  explain: rcdoctor why 在几秒的测量前后读取最长的列表和流。服务器不按列表统计弹出操作，所以其他列表上的活动可能使某个列表是否被消费无法确定。
  evidence:
    "{node:node}, database {database}": "{node:node}，数据库 {database}"
    "a {kind} of {length:number} entries": "一个有 {length:number} 个条目的 {kind}"
  fix:
    - 为该队列启动一个 worker，或确认 worker 与生产者使用相同的队列名和数据库。如果一个任务耗时超过 {seconds} 秒，请用 --for 延长测量。
    - 增加 worker，或者查看它们是否变慢了。
    - 启动该组的消费者；如果不再需要该组，请删除它。如果读取间隔超过 {seconds} 秒，请用 --for 延长测量。
    - 在消费者的日志中查找错误。它们必须在处理每一项之后发送 XACK；如果允许丢失，可以用 NOACK 读取。
    - 除非任务确实需要这么久，否则请重启该消费者，并让消费者定期运行 XAUTOCLAIM。
    - 再测量一次，以查看键和客户端的名称。
  cases:
    unread:
      message: "{node:node} 的数据库 {database} 中有一个列表{which_keys} 无人消费：{length:number} 项，\
        {seconds} 秒内增加 {growth:number} 项"
    unknown:
      message: "{node:node} 上的一个列表{which_keys} 有 {length:number} 项，{seconds} 秒内增加 {growth:number} 项。无法确定它是否被消费，\
        因为{pops}"
    grows:
      message: "{node:node} 的数据库 {database} 中有一个列表{which_keys} 虽然有人消费，却仍在增长：{length:number} 项，\
        {seconds} 秒内增加 {growth:number} 项"
    group_unread:
      message: "{node:node} 的数据库 {database} 中，流{which_keys} 的一个消费者组{which_group} 没有读取：\
        {seconds} 秒内新增 {growth:number} 项，没有一项被投递"
    unacknowledged:
      message: "{node:node} 的数据库 {database} 中，流{which_keys} 的一个消费者组{which_group} 只读取不确认：{pending:number} 项待确认，\
        最早的至少已有 {unacknowledged_seconds:duration}"
    consumer_idle:
      message: "{node:node} 的数据库 {database} 中，流{which_keys} 的消费者组{which_group} 有一个消费者没有在读取：它持有 {held:number} 项，\
        最长已有 {held_seconds:duration}"
readonly-writes:
  title: 客户端向从节点写入
  impact: 在客户端得知谁是主节点之前，这些写入都会失败。
  words:
    role: { master: 主节点, replica: 从节点 }
    how: { stale: 它们把它当作主节点, reverted: "有人手动把它变成主节点，而 Sentinel 撤销了这一改变" }
    why: { demoted: "。此前的写入是成功的，节点可能已被降级" }
  explain: "故障转移之后，旧的主节点回来时是从节点。如果客户端的设置中写死了它的地址，而不是向 Sentinel 查询，也不使用跟随主节点的域名，就会继续向它写入，并得到 READONLY。在集群中，\
    从节点改以 MOVED 应答；只有部分脚本中的写入例外。7.0 之前，脚本中的错误计为 ERR。手动查看：INFO errorstats 中的 errorstat_READONLY 不断增加；\
    ROLE 说明谁是主节点。"
  evidence:
    "{promoted:node} log": "{promoted:node} 日志"
    "{text}, {age_seconds:duration} ago": "{text}，{age_seconds:duration}前"
    "clients from {client_host}": "来自 {client_host} 的客户端"
    "{client} to {node:node}": "{client} 到 {node:node}"
    "{commands} returned -READONLY: first in frame {first_frame}": "{commands} 返回 -READONLY：首次在第 {first_frame} 帧"
  cases:
    cluster:
      message: "{node:node} 在 {uptime_seconds:duration}内以 READONLY 拒绝了 {count:number} 次写入（它现在是 {role}）"
      fix:
        - 根据地址、名称和最近执行的命令找出该客户端。
        - 让客户端把写请求发给主节点，并在收到 READONLY 错误后刷新槽映射。
    replication:
      message: "客户端向 {node:node} 写入，而它是 {master:node} 的从节点，已拒绝 {count:number} 次写入"
      cause: "{how}"
      fix:
        - 让客户端改连主节点 {working}。
        - 让客户端在每次连接时以及收到 READONLY 错误后，向 Sentinel 查询 {name} 的主节点。
        - "如果 {promoted} 应当成为主节点，请把它的 replica-priority 设为大于 0 的最小值，再通过 Sentinel 切换。\
          先查看计划。"
        - 根据地址、名称和最近执行的命令找出该客户端。
    capture:
      message: "{client} 向从节点 {node:node} 写入（{commands}）：以 READONLY 拒绝 {count:number} 次{why}"
      fix:
        - 查看当前的主节点。如果该节点本应是主节点，请检查其配置文件中是否残留 replicaof 行。
        - 让客户端通过库中的 Sentinel 类或集群类发现主节点，不要使用固定地址。
rights-missing:
  title: 客户端的用户缺少它反复请求的权限
  message: "{node:node} 拒绝了用户 {user} {refusals:number} 次，最近一次在 {age_seconds:duration} 前"
  cause: "它无权使用所用的{what}"
  impact: "这些请求失败（NOPERM）{#cluster}；不能执行 CLUSTER SLOTS 的集群客户端甚至无法启动{/cluster}。"
  words:
    what: { channels: 频道, keys: 键, commands: 命令 }
  explain: "用户存在并已认证，但它的规则不允许这个命令、键或频道。从 7.0 起，新用户没有任何频道的权限，除非 acl-pubsub-default 另有规定：“+@all” 只涉及命令。\
    集群客户端需要的权限比应用的命令更多：它们会查询槽（CLUSTER SLOTS 或 SHARDS），向从节点发送 READONLY，在 reshard 期间发送 ASKING。手动查看：ACL LOG 列出每次拒绝的命令、\
    用户和客户端。"
  evidence:
    "reason={reason}, {command}, user {user} from {client_host}, {refusals:number} times":
      "reason={reason}，{command}，来自 {client_host} 的用户 {user}，{refusals:number} 次"
    "{client} to {node:node}": "{client} 到 {node:node}"
    "{commands} returned -NOPERM: frame {first_frame}": "{commands} 返回 -NOPERM：第 {first_frame} 帧"
  fix:
    - 查看哪些命令、键或频道被拒绝。
    - 如果应用需要该命令，请在所有节点上授权。
    - 只授权集群客户端需要的子命令。
    - 查明客户端为什么发送 {command}。授权这类命令会给服务器带来风险，请从应用中去掉，或使用单独的管理用户。
    - 在所有节点上授权，KEY_PATTERN 应匹配应用需要的键。
    - 在所有节点上授权，CHANNEL_PATTERN 应匹配应用需要的频道。
  cases:
    capture:
      message: "{client} 无权在 {node:node} 上使用 {commands}：以 NOPERM 拒绝 {count:number} 次"
      fix:
        - 查看哪些命令、键或频道被拒绝。
        - 下一条命令中的 ACL_USER 是该日志中显示的用户名。
        - 如果应用需要这些命令，请以管理员身份授权，并在每个节点上重复此操作。
        - 以管理员身份在每个节点上授予缺少的权限。ACL_RULE 对键是 ~pattern，对频道是 &pattern，对命令是 +name。
        - 查明客户端为什么发送 {dangerous}。授权这类命令会给服务器带来风险，请从应用中去掉，或使用单独的管理用户。
script-busy:
  title: 脚本运行过久，节点应答 BUSY
  message: "{node:node} 正忙于一个脚本，对其他一切应答 BUSY"
  impact: "没有人得到服务{#cluster}，也不会开始故障转移{/cluster}。{kill_command} 可以结束脚本，\
    除非它已经写入过数据（UNKILLABLE）；那时只能等它自己结束，或者{last_resort}。"
  words:
    last_resort:
      failover: 在从节点上执行 CLUSTER FAILOVER FORCE，再在这里执行 SHUTDOWN NOSAVE
      promote: 在提升从节点之后执行 SHUTDOWN NOSAVE
      shutdown: 执行 SHUTDOWN NOSAVE，上次保存之后写入的数据会丢失，从节点上也是如此
  explain: "脚本和函数在服务所有人的那个线程中运行。超过 busy-reply-threshold（7.0 之前是 lua-time-limit；5 秒）后，服务器会不时暂停脚本来应答总线的 ping，\
    并对客户端应答 “BUSY Redis is busy running a script”。这时只有 SCRIPT KILL、FUNCTION KILL 和 SHUTDOWN NOSAVE 有效。\
    已经写入过的脚本不能被杀死（UNKILLABLE），否则会留下一半的写入。errorstat_UNKILLABLE（6.2 起）统计这样的尝试。脚本必须限制工作量，分成多次调用。"
  evidence:
    "-BUSY: first in frame {first_frame}": "-BUSY：首次在第 {first_frame} 帧"
    "{culprit} to {node:node}": "{culprit} 到 {node:node}"
    "EVAL or FCALL with a late or missing reply": "EVAL 或 FCALL 的回复迟到或缺失"
  fix:
    - 停止脚本
    - 终止该脚本。调用它的客户端会收到错误。
    - 终止该函数。调用它的客户端会收到错误。
    - 模块命令无法终止，请等待其结束。
    - 仅当节点仍然繁忙且无法等待时，才提升从节点。尚未复制的写入会丢失。
    - 只有在从节点成为主节点之后，才不保存直接停止繁忙的节点，然后重新启动服务器。
    - 节点繁忙时无法列出它的从节点。如果它有从节点，请把从节点也加入扫描，以便由它接管。请把 REPLICA_ADDRESS 替换为它的主机和端口。
    - 仅当该节点没有从节点且无法等待时，才停止并重新启动它。没有 AOF 时，上次保存之后的所有写入都会丢失，从节点上也是如此。有 AOF 时，只会丢失脚本的写入。
  cases:
    reported:
      title: 脚本运行时间过长
      message: "一个脚本阻塞了 {node:node}，之后的日志没有显示它已结束"
      impact: 只要它还在运行，其他客户端都会得到 BUSY。
      fix:
        - 检查脚本是否仍在运行，并查看终止它的计划。
        - 在慢日志中找到已结束的脚本，减少它每次调用的工作量。
    capture:
      message: "{node:node} 正忙于执行脚本：拒绝了 {clients:number} 个客户端共 {count:number} 次"
      impact: 在脚本结束之前，该节点不处理其他请求。
      fix:
        - 检查脚本是否仍在运行，并查看终止它的计划。
        - 在慢日志中找到已结束的脚本，减少它每次调用的工作量。
    unkillable:
      title: 脚本因已写入数据而无法停止
      message: "{node:node} 在 {uptime_seconds:duration}内 {count} 次拒绝终止脚本，因为脚本已经写入过数据"
      impact: 只要这样的脚本还在运行，它的槽就不可用；只有等它结束、强制故障转移或杀掉进程才有用。
      fix:
        - 在慢日志中找到已结束的脚本，减少它每次调用的工作量。
script-not-loaded:
  title: 客户端调用节点上没有的脚本
  message: "{node:node} 对 EVALSHA 应答 NOSCRIPT：启动以来 {count:number} 次{why}"
  impact: 除非客户端随后加载脚本并重试，否则这些调用都会失败。
  words:
    why: { many: "。客户端加载的脚本数与此相当或更多，因此可能每次出错后都已恢复" }
  explain: "EVALSHA 用哈希调用脚本，服务器的缓存中必须有它。缓存属于节点：重启后为空，成为主节点的从节点只有发给过它的脚本。客户端应当在收到 NOSCRIPT 时使用 EVAL 或 SCRIPT LOAD；\
    只在启动时加载一次脚本的客户端，会从下一次故障转移开始出错。手动查看：INFO errorstats 中的 errorstat_NOSCRIPT 不断增加。"
  evidence:
    "{client} to {node:node}": "{client} 到 {node:node}"
    "EVALSHA returned -NOSCRIPT, no EVAL and no SCRIPT LOAD: first in frame {first_frame}":
      "EVALSHA 返回 -NOSCRIPT，没有 EVAL，也没有 SCRIPT LOAD：首次在第 {first_frame} 帧"
  fix:
    - 如果应用动态生成脚本，请改为复用同一个脚本，并通过参数传值。
    - 加载应用的每个脚本，SCRIPT_SOURCE 必须与脚本源码完全一致。
    - 让客户端在收到 NOSCRIPT 后改用 EVAL，或改用函数（7.0 及以上），函数在重启和故障转移后仍然保留。
  cases:
    capture: { message: "{client} 调用 {node:node} 没有的脚本：{count:number} 次 NOSCRIPT" }
setup-mismatch:
  title: 服务器的设置可能与应用的预期不同
  message: "{node:node} {what}"
  impact: 这本身无害，但预期另一种设置的应用会失败。
  words:
    what:
      sentinel: 以 Sentinel 模式运行
      standalone: 的角色是 {name}，没有启用集群模式
      replica: 是从节点
      tls_port: 在该端口上只接受 TLS 连接
      plain_port: 不使用 TLS 就会应答
      no_password: 不需要密码
      no_sentinel: 没有启用集群模式，也没有找到 Sentinel
      not_empty: 不是新节点（槽：{name}，键：{value}）
      two_clusters: 和 {name} 都持有槽，却互不认识
      no_command: 没有命令 {name}
      certificate: 的证书对 {value} 有效，但对 {name} 无效
      setting: 的 {name} 为 "{value}"
      no_subscriber: 没有订阅者，而键空间事件已启用，{value} 个主节点中有 {name} 个有订阅者
  explain: 集群模式、TLS、密码和超时都是选择，所以扫描不报告它们。如果应用的错误表明它的预期不同，例如集群客户端遇到单机服务器，它们就成为原因。
  fix:
    - 修改应用的设置，使其与服务器一致。
shard-unavailable:
  title: 主节点无法为客户端提供服务
  message: "{state}"
  impact: 写入失败或被阻塞。如果没有正在运行且有响应的主节点，读取也会失败。
  words:
    state:
      unassigned: "槽 {slots} 没有主节点"
      down: "主节点 {master:node} 已宕机或不可达"
      unresponsive: "主节点 {master:node} 接受连接，但不应答"
      loading: "主节点 {master:node} 正在加载数据集，因此拒绝请求"
      busy: "主节点 {master:node} 以 BUSY 拒绝请求"
      not_master: "{master:node} 被当作主节点，但它是副本"
      paused: "主节点 {master:node} 已暂停写入"
      save_failed: "主节点 {master:node} 以 MISCONF 拒绝写入"
      too_few_replicas: "主节点 {master:node} 以 NOREPLICAS 拒绝写入"
      out_of_memory: "主节点 {master:node} 以 OOM 拒绝写入"
  explain: "rcdoctor 根据节点状态判断哪些槽和复制组可读、可写。如果其他规则都没有发现错误，此规则会报告服务中断，\
    因此扫描不会在服务中断期间以状态 0 退出。各分片的状态见 client_impact 表。"
  evidence:
    "table client_impact": "表 client_impact"
    "reason: {reason}": "原因：{reason}"
  fix:
    - 等待主节点加载完数据集，然后重新扫描。
    - 请从报告为此问题列出的事实或服务器日志中查找原因。
slot-map-storm:
  title: 客户端不停地查询槽映射
  message: "{node:node} 被查询槽映射 {calls:number} 次，每秒 {per_second:number} 次{period}"
  words:
    period: { average: （启动以来的平均值） }
  impact: 应答很大，而且每次都要重新生成，处理请求的 CPU 所剩无几。
  explain: "客户端只在启动时，以及重新分片或故障转移之后需要槽映射。成千上万个客户端一出错就刷新，或者每个请求都新建集群客户端，会让节点忙于应付。负担随节点数乘以客户端数增长。手动查看：\
    两次执行 INFO commandstats，看 cmdstat_cluster|slots、|shards 和 |nodes。"
  evidence:
    "cluster slots, shards and nodes: {calls:number} calls": "cluster slots、shards 和 nodes：{calls:number} 次调用"
    "clients from {host}": "来自 {host} 的客户端"
    "library {library}": "客户端库 {library}"
    "{client} to {node:node} and others": "{client} 到 {node:node} 及其他节点"
    "{count:number} requests for the slot map": "{count:number} 次请求槽映射"
  fix:
    - 找出 cmd 字段以 cluster 开头的客户端。
    - 在应用的整个生命周期内复用同一个集群客户端，槽映射最多每隔几秒刷新一次。
  cases:
    capture:
      message: "{client} 每秒查询槽映射 {per_second} 次：它的请求中有 {percent}% 是 CLUSTER SLOTS、SHARDS 或 NODES"
      fix:
        - 在应用的整个生命周期内复用同一个集群客户端，槽映射最多每隔几秒刷新一次。
slow-readers-cut-off:
  title: 客户端因读取太慢而被断开
  message: "{node:node} 在十分钟内断开了 {times:number} 次客户端"
  cause: "它们未读的应答或消息超过了 client-output-buffer-limit"
  impact: 这些客户端会丢失应答。
  words:
    who: { replica: 从节点, client: 客户端 }
  explain: "客户端尚未取走的内容留在服务器的内存中。如果超过 client-output-buffer-limit，服务器就关闭连接：对订阅者，超过 32 MB 立即关闭，超过 8 MB 则在 60 秒后关闭；对从节点，\
    分别是 256 MB 和 64 MB。手动查看：日志中的 “overcoming of output buffer limits”；\
    INFO stats 中的 client_output_buffer_limit_disconnections（7.0 起）。"
  evidence:
    "{node:node} log": "{node:node} 日志"
    "{server:node} to {client}": "{server:node} 到 {client}"
    "closed by the server after a zero window: frame {frame}, tcp.stream eq {stream}":
      "出现零窗口后被服务器关闭：第 {frame} 帧，tcp.stream eq {stream}"
  fix:
    - 在日志中找到该客户端，让它加快读取或减少单次获取的数据量。
    - 如果该客户端确实需要一次获取这么多数据，请调大其所属类别（normal 或 pubsub）的上限。
  cases:
    subscribers:
      message: "{node:node} 在十分钟内断开了 {times:number} 次订阅者"
      cause: "它们读取太慢（client-output-buffer-limit）"
      impact: 订阅者会丢失尚未读取的消息。
      fix:
        - 避免订阅者在两条消息之间执行耗时操作，或用流代替发布订阅。
        - 为应对短时突发流量，提高订阅者的缓冲区上限。
    capture:
      message: "{who} {client} 读取落后之后，被 {server:node} 断开了 {count:number} 次"
      impact: 订阅者会丢失消息；从节点要重新开始全量同步，而且可能永远如此。
      fix:
        - 让 {client} 上的应用加快读取或减少单次获取的数据量。
        - 检查从节点的磁盘和 CPU 负载。提高主节点为从节点设置的缓冲区上限，除非当前值已经更高。
    reported:
      message: "{node:node} 有 {count:number} 次因输出缓冲区超限而断开客户端"
      fix:
        - 让日志行 addr 字段中的客户端加快读取或减少单次获取的数据量，或者调大其所属类别的 client-output-buffer-limit。
slow-commands:
  title: 命令耗时过长
  message: "{node:node} 执行{who} {command} 最长耗时 {longest_ms:number} 毫秒（最近一小时的慢日志中有 {times:number} 次）{why}"
  impact: 期间其他人都在等：节点在一个线程中服务所有客户端。如果该命令的工作量很小，服务器很可能是在等待 CPU。
  words:
    who: { one: "来自 {client_host} 的" }
    why: { patterns: "；每条消息都要与成千上万个 PSUBSCRIBE 模式匹配" }
  explain: "命令的开销可以相差百万倍。KEYS、SMEMBERS、HGETALL、LRANGE 0 -1、SORT、SUNIONSTORE 和脚本的开销随数据增长；最初无害的命令会逐年变慢。\
    慢日志记录执行时间超过 slowlog-log-slower-than 的命令，不包括等待的时间。在抓包中，耗时是从请求的最后一个字节到应答的第一个字节。手动查看：SLOWLOG GET 128。"
  evidence:
    "{command}: {times} calls, longest {longest_ms} ms, most recent {age_seconds:duration} ago":
      "{command}：{times} 次调用，最长 {longest_ms} 毫秒，最近一次在 {age_seconds:duration}前"
    "{client} to {node:node}": "{client} 到 {node:node}"
    "{command}: {ms} ms, frames {request_frame} and {reply_frame}, tcp.stream eq {stream}":
      "{command}：{ms} 毫秒，第 {request_frame} 帧和第 {reply_frame} 帧，tcp.stream eq {stream}"
  fix:
    - 在慢日志中查看命令的参数和客户端。
    - 在应用中用 SCAN 代替 KEYS。
    - 删除大键时用 UNLINK 代替 DEL。
    - 如果确实需要清空数据，请让客户端加上 ASYNC 选项。
    - 用 HSCAN 分批读取大哈希，用 SSCAN 分批读取大集合。
    - 减小每次调用请求的范围或数量。
    - 减少输入键的数量或大小，或降低计算频率并复用结果。
    - 把脚本的工作拆成多次短小的调用。
    - 用 BGSAVE 代替 SAVE。
    - 减少 PSUBSCRIBE 模式和订阅者的数量，或发布更小的消息。
  cases:
    save:
      fix:
        - 在慢日志中找到该客户端，让它用 BGSAVE 代替 SAVE。
    capture: { message: "{client} 的 {command} 让 {node:node} 花了 {ms} 毫秒：{count:number} 次" }
    delays_client:
      message: "{command} 在 {node:node} 上最长耗时 {amount:number} 毫秒，最近一次变慢是在 {age_seconds:duration}前"
user-cannot-start:
  title: 用户无权执行客户端库启动所需的命令
  message: "用户 {user} 在 {nodes:number} 个节点上无权执行 {commands}，{needs}"
  impact: 客户端在发出第一条命令之前就会失败，错误信息往往不提权限。
  explain: "集群客户端在发送任何命令之前先读取槽映射表，有些库还会发送 COMMAND 或 PING。它们都不属于 read 和 write 类别。\
    加上 --as-user NAME 和 --library NAME 后，rcdoctor 会用 ACL DRYRUN 询问每个节点；被拒绝也无妨的命令（如 CLIENT SETINFO）不在其列。"
  words:
    needs: { named: "而 {library} 没有它就无法启动", unnamed: 而多数集群客户端没有它就无法启动 }
  evidence:
    "refused: {commands}": "被拒绝：{commands}"
  fix:
    - 在所有节点上授权这些命令。
wait-for-missing-replicas:
  title: 客户端等待的从节点比现有的多
  message: "{node:node} 的 {clients:number} 个客户端卡在 WAIT 中，最长 {seconds:duration}；它有 {replicas:number} 个从节点"
  impact: 每个客户端都占住自己的连接，超时为 0 时永远如此。
  explain: "WAIT 会阻塞客户端，直到指定数量的从节点收到它的写入，或者超时。如果要求的从节点多于已连接的，就只有超时能结束它，而 0 表示没有超时。这常常在从节点故障时出现，\
    或者在为两个从节点编写的代码遇到只有一个从节点的集群时出现。超时后 WAIT 返回从节点的数量而不是错误，所以应用常常察觉不到。\
    只要还有从节点连接着，短于三秒的超时就只能通过抓包发现。手动查看：CLIENT LIST 显示 cmd=wait 和标志 b。"
  evidence:
    "{clients} with cmd=wait, blocked": "{clients} 个客户端处于 cmd=wait，已阻塞"
    "{client} to {node:node}": "{client} 到 {node:node}"
    "WAIT: median {ms} ms, first in frame {first_frame}": "WAIT：中位数 {ms} 毫秒，首次在第 {first_frame} 帧"
  fix:
    - 恢复缺失的从节点。让应用调用 WAIT 时设置超时，要求的从节点数不超过实际数量，并检查返回值。WAITAOF 只统计设置了 appendonly yes 的从节点。
    - 解除等待最久的客户端的阻塞。它的 WAIT 会像超时一样返回。
  cases:
    capture:
      message: "{client} 的 WAIT 在 {node:node} 上通常耗时 {ms} ms（{count:number} 次调用），很可能是因为要求的从节点\
        数多于已同步的从节点数"
      rests_on: "WAIT 所用的时间"
      impact: "每个后跟 WAIT 的写入都会被延迟，收到写入的从节点也可能少于应用的预期。"
      fix:
        - 对比应用传给 WAIT 的数量与在线的从节点数，然后调小该数量或增加从节点。
request-too-large:
  title: 客户端因请求过大而被断开
  message: "{node:node} 已 {times:number} 次断开客户端，因为请求超过了 client-query-buffer-limit"
  impact: 这些写入会失败，客户端只看到连接被关闭。
  explain: 服务器会缓存请求，直到收齐为止。如果大的值、事务或阻塞命令之后的流水线超过 client-query-buffer-limit（默认 1 GB），服务器会直接关闭连接，不返回错误。
  fix:
    - 把上限提高到默认值。
    - 在日志中找到该客户端，让它发送更小的请求。
hot-node:
  title: 一个节点收到的请求比例过高
  message: "{node:node} 只有 {slot_percent}% 的槽，却承担发往主节点的 {percent}% 的请求"
  impact: 该节点可能限制集群的吞吐量。如果负载来自热键或哈希标签，增加节点也没有用。
  explain: 键均匀分布在各个槽中，请求也是如此，除非大多数请求访问同一个键或同一个哈希标签。所有客户端都向一个种子节点发送不带键的命令时，看起来也一样。槽比其他节点多的节点也是如此。
  evidence:
    "{rate:number} commands per second": "每秒 {rate:number} 条命令"
    "{requests:plural(request)}, {percent}% of the total": "{requests:number} 个请求，占总数的 {percent}%"
  fix:
    - 查找热键。
    - 查看哪些命令最多。PUBLISH 等不带键的命令可以由客户端分散到所有节点。
    - 对于热键，可以在客户端缓存、从从节点读取或将其拆分。如果许多键共用一个哈希标签，请细化标签。
  cases:
    capture:
      message: "在抓到的流量中，{node:node} 得到 {percent}% 的带键请求，而节点共有 {nodes:number} 个"
      fix:
        - 先查找热键，因为它们的负载会随槽一起迁移。
        - 检查该节点的槽是否多于其他主节点；如果是，请重新均衡集群。
consumer-group-stuck:
  title: 消费者组没有完成它的工作
  message: "{node:node} 上的一个消费者组（流在槽 {slot}）有问题：{why}"
  impact: 任务得不到处理或内存增长，而客户端收不到任何错误。
  words:
    why:
      poison: 有一个条目已被投递或认领至少 20 次，仍未得到确认
      unread: 没有消费者在读取
      trimmed: "流被裁剪的速度快于这个组的读取速度，它已丢失 {missed:number} 个条目"
      full: 这个有长度上限的流里全是未读条目，每个新条目都会挤掉一个
      ahead: 它的位置在未来，此前的条目都会被跳过
      abandoned: 某个消费者很久以前取走了条目却没有确认，也没有谁认领它们
      leak: 它不断积累从未删除的消费者
  explain: "服务器只记录一个组读取和确认了什么。重试、死信以及消费者退出后的清理都由应用负责。扫描最多查看主节点前 20,000 个键中的十个流。每个条目在消费者执行 XACK 之前都留在待确认列表中：\
    忘记这一步的程序仍能工作，但会泄漏内存。这个组再次读取之后，多数版本就不再记得未读即被裁剪的条目。"
  evidence:
    "{consumers:plural(consumer)}, {pending:number} pending": "{consumers:number} 个消费者，{pending:number} 条待确认"
    "lag {lag:number}": "落后 {lag:number} 条"
    "idle for up to {pending_seconds:duration}, delivered up to {deliveries:plural(time)}":
      "最长空闲 {pending_seconds:duration}，最多投递 {deliveries:number} 次"
    "xreadgroup: {reads:plural(call)}, xack: none": "xreadgroup：{reads:number} 次调用，xack：没有调用"
  fix:
    - 找到该流，然后以其名称作为 STREAM_KEY 查看它的消费者组。
    - 让消费者把多次投递的条目移入死信流，并确认这些条目。
    - 启动该组的消费者；如果该组已不再使用，则将其删除。
    - 在生产者中调大 MAXLEN，或增加消费者。
    - 检查时钟。如果该组的位置超过了流的 last-generated-id，请将其退回到最后处理的条目 LAST_ID；GROUP_NAME 是组名。
    - 让消费者对处理完的每个条目发送 XACK，并定期调用 XAUTOCLAIM。
    - 让应用使用固定的消费者名称，并删除没有待确认条目的旧消费者。
  cases:
    never_acknowledged:
      message: "{node:node} 的客户端用 XREADGROUP 读取了 {reads:number} 次流，却从未用 XACK 确认"
      rests_on: "命令统计"
      impact: 除非消费者使用 NOACK 读取，否则每个已投递的条目都会留在待确认列表中，内存不断增长。
      fix:
        - 让消费者处理完条目后发送 XACK；如果允许丢失条目，也可以用 NOACK 读取。
        - 找到该流，然后以其名称作为 STREAM_KEY 查看它的消费者组。
messages-not-delivered:
  title: 生产者和消费者用的不是同一个地方
  message: "{host} 在 {node:node} 上白白等待：混用了分片和普通的 pub/sub，SPUBLISH 只到达 SSUBSCRIBE，PUBLISH 只到达 SUBSCRIBE"
  rests_on: "命令统计和每个订阅者的最后一条命令"
  impact: 什么也收不到，双方都没有错误。
  explain: 分片频道与同名的普通频道互不相通。
  evidence:
    "a waiting client from {host}": "来自 {host} 的一个等待中的客户端"
    "a __keyspace or __keyevent channel": "__keyspace 或 __keyevent 频道"
    "{client} to {node:node}": "{client} 到 {node:node}"
    "the reply is 0: frame {first_frame}, tcp.stream eq {stream}": "回复为 0：第 {first_frame} 帧，tcp.stream eq {stream}"
  fix:
    - 让发布者和订阅者使用配套的命令：SPUBLISH 配 SSUBSCRIBE，或 PUBLISH 配 SUBSCRIBE。
  cases:
    notifications:
      message: "一个订阅者在 {node:node} 上白白等待：它在等待键空间通知，而 notify-keyspace-events 为空"
      fix:
        - 启用订阅者需要的事件。EVENT_FLAGS 可以是 Ex（键过期）或 KEA（几乎所有事件）等。
    capture:
      title: 发布的消息没有到达任何订阅者
      message: "{client} 在 {node:node} 上发布了 {calls:number} 条消息，其中 {count:number} 条没有到达任何订阅者"
      impact: 除非有订阅者连接在从节点或其他集群节点上，否则这些消息会被丢弃。
      fix:
        - 把有订阅者的频道与应用程序发布消息的频道进行比较。
