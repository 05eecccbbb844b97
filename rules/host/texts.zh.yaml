data-folder-unwritable:
  title: 服务器没有访问自己文件的权限
  message: "{node:node} 以用户 {user} 运行，不能{permission} {path}"
  impact: 打不开日志、数据或 nodes.conf 的服务器会立即退出；正在运行的则无法保存，并在集群下次变化时退出
  words:
    permission: { read: 读取, write: 写入 }
  explain: "角色、地址或纪元变化时，集群节点都会写入 nodes.conf，写不了就退出。转储和 AOF 也在同一个目录。通常是因为服务器曾经以 root 启动，或目录是从备份恢复的，现在属于别的用户。"
  fix:
    - |
      {>volume}把它们还给服务器的用户；如果服务器没有运行，再启动它：
      >
disk-nearly-full:
  title: 磁盘剩余空间不足以进行下一次保存
  message: "{node:node} 在 {path} 上剩余 {free_bytes:bytes}，数据有 {used_bytes:bytes}{used_by}"
  impact: 下一次保存或 AOF 重写可能失败；在 stop-writes-on-bgsave-error 下，节点随后会拒绝所有写入
  words:
    used_by:
      deleted_file: "，空间被 {largest_file} 占用，它已被删除，但仍被 {holder} 打开着"
      large_file: "，空间被 {largest_file} 占用"
      unknown: ""
  explain: "保存时先在旧文件旁边写入新文件，完成后再替换旧文件；AOF 重写也一样。所以磁盘需要约两倍数据的空间。\
    磁盘写满后，保存失败，服务器随后拒绝写入（MISCONF），使用 AOF 时甚至完全停止。不能写入的节点不会被故障转移，\
    因为它仍应答其他节点。"
  fix:
    - |
      {>volume}在 {path} 上腾出空间或移走数据：通常是没人需要的旧 RDB、旧 AOF 文件和日志。
      >
      已删除的文件，要等 {holder} 关闭它或退出后才会释放空间。
overcommit-off:
  title: fork 可能因并不真正需要的内存而被拒绝
  message: "{machine} 上最大的服务器占用 {largest_bytes:bytes}，可用内存 {available_bytes:bytes}，overcommit_memory 为 {overcommit}"
  impact: BGSAVE、BGREWRITEAOF 和全量同步会失败，报 Can't save in background
  explain: "服务器保存时会 fork。子进程共享父进程的内存，所以 fork 只需要很少内存，但内核按需要全部内存来计算。\
    vm.overcommit_memory 为 0 或 2 时，如果没有这么多内存，内核就拒绝 fork，尽管这些内存永远不会用到。为 1 时不计算。"
  fix:
    - |
      {#machine}在 {machine} 上{/machine}{#container}在运行其容器的机器上{/container}以 root 身份执行：
      >
  cases:
    reported:
      message: "{node:node} 启动时警告 vm.overcommit_memory 不是 1"
      fix:
        - |
          在它的机器上（而不是容器内）执行，并写入 /etc/sysctl.d：
          >
recent-restarts:
  title: 某个节点最近重启过，其他节点没有
  message: "{node:node} 在 {uptime_seconds:duration}前启动，其他多数节点在 {typical_seconds:duration}前启动"
  impact: 如果不是有人特意重启，那就是它崩溃或被杀死了，而且还会再次发生
  explain: "崩溃之后，进程管理程序在几秒内重启服务器，人们只看到很短的运行时间，也许还有一次故障转移。\
    日志的结尾没有 “User requested shutdown”：要么是服务器的崩溃报告，要么在中间停止（被内核杀死）。手动查看：\
    INFO server 中的 uptime_in_seconds，节点的日志，journalctl -k 中的 “Out of memory”。"
  fix:
    - |
      在它的主机上查明原因：
      >
slow-clocksource:
  title: 机器的时钟读取很慢
  message: "{machine} 使用时钟源 {clocksource}，每次读取时钟都要一次系统调用"
  impact: 每条命令都要读几次时钟：吞吐量会下降十分之一或更多
  explain: "服务器为每个命令读取时钟。时钟源为 tsc、kvm-clock 和 arch_sys_counter 时只需几条指令；为 xen、hpet 和 acpi_pm 时需要调用内核或访问慢速设备。"
  fix:
    - |
      如果 tsc 在可用的时钟源之中（{clocksources}），以 root 身份执行：
      >
      并在内核命令行加上 clocksource=tsc，使其持久生效。
somaxconn-low:
  title: 内核截短了服务器的新连接队列
  message: "{machine} 上的服务器要求长度为 {backlog} 的新连接队列，实际只有 {somaxconn}"
  impact: 大量客户端同时连接时（例如故障转移之后），即使服务器还有余力，也会有人超时
  explain: "新连接在队列中等待，直到服务器接受它。tcp-backlog 决定队列长度，但内核不允许超过 net.core.somaxconn。故障转移或重启之后，应用的所有客户端在同一秒连接，装不下的会被丢弃，一秒后重试。"
  fix:
    - |
      {#machine}在 {machine} 上以 root 身份执行{/machine}{#container}为容器调高它{/container}，然后逐个重启服务器，先重启从节点：
      >
  cases:
    reported:
      message: "{node:node} 启动时警告 net.core.somaxconn 低于 tcp-backlog"
      fix:
        - |
          在它的机器上执行，或写入容器的 sysctls：
          >
thp-enabled:
  title: 服务器的内存位于透明大页中
  message: "{machine} 上 {node:node} 有 {huge_bytes:bytes} 位于透明大页（THP）中"
  impact: 每次 fork 之后，一次写入会复制 2 MB 而不是 4 kB：保存要占用多得多的内存，并带来延迟尖峰
  explain: "服务器保存时会 fork，父子进程共享全部内存，直到其中一个写入某一页。使用透明大页时，一页是 2 MB，\
    所以 fork 之后的第一次写入要复制 512 倍的内容。每次保存期间延迟都会突增，内存占用可能翻倍。从 6.2 起，\
    服务器会为自己关闭大页（disable-thp yes），这里会识别：只计算确实在大页中的内存。"
  fix:
    - |
      {#machine}在 {machine} 上{/machine}{#container}在运行其容器的机器上{/container}以 root 身份执行，现在以及每次开机时；然后重启服务器，先重启从节点：
      >
  cases:
    reported:
      message: "{node:node} 启动时警告透明大页已开启"
      impact: "保存和全量同步需要更多内存，期间请求变慢"
      fix:
        - |
          在它的机器上执行，每次开机时也要执行：
          >
too-many-nodes-per-host:
  title: 一台机器上的服务器比处理器还多
  message: "{machine} 上运行着 {nodes} 个服务器，只有 {cpus:number} 个处理器"
  impact: 负载高时服务器互相争抢时间，保存时最甚；一个服务器的停顿在其他节点看来就像故障
  explain: "服务器用一个处理器执行命令，保存时再用一个。如果服务器比处理器多，它们会互相等待，延迟增加，停顿可能达到节点超时。"
  fix:
    - 把部分服务器移到其他机器，或者每个处理器最多放一个，并把它们的保存时间错开。
killed-for-memory:
  title: 内核因内存不足杀死了服务器
  message: "{machine} 的内核杀死了 {node:node}"
  cause: "{why}"
  impact: 在重新启动之前该节点不可用；如果没有其他改变，它还会再次被杀死
  words:
    bound: { limit: "它的容器达到了 {limit_bytes:bytes} 的限制", none: "" }
    why:
      cgroup: 它的 unit 或容器（cgroup）达到了内存上限
      machine: 机器内存不足
    place:
      cgroup: 在它的控制组中
      machine: 在这台机器上，而且该节点比其他节点启动得晚
  explain: "机器、容器或服务的内存用尽时，内核会杀死一个进程，通常是最大的，也就是服务器，而且多半在保存期间，\
    因为 fork 需要额外内存。进程管理程序会立即重启它，所以人们只看到短暂的中断，以及很短的运行时间。\
    maxmemory 必须低于限制，为缓冲区、碎片和保存时的复制留出空间。"
  fix:
    - 按原来的方式启动它
    - |
      在 {machine} 上重新启动它，然后把 maxmemory 降到可用内存的 60% 左右，或者增加内存：
      >
  cases:
    restarted:
      title: 内核因内存不足杀死过进程
      message: "{node:node} 已运行 {started_seconds:duration}；内核杀死过 {kills:number} 个进程（{place}）"
      impact: 被杀死的服务器会丢失尚未写盘的内容；没有持久化时，它启动后是空的，它的从节点也随之变空
      fix:
        - |
          看看被杀死的是什么，然后把 maxmemory 降到内存的约 60%，或者增加内存：
          >
    container:
      title: 容器内存耗尽，服务器被杀死
      message: "{pod} 中的服务器因内存不足被杀死"
      cause: "{bound}"
      impact: 没有保存的数据会丢失；如果不做改变，它还会被杀死
      fix:
        - 提高容器的内存限制，或者把 maxmemory 设为限制的 60% 左右：保存时的复制也算在内。如果服务器在加载时就被杀死，必须先提高限制。
server-not-started:
  title: 服务器停止后没有人再启动它
  message: "{node:node} 没有在 {machine} 上运行"
  cause: "{what}"
  impact: 它的客户端得不到应答，数据少了一份副本
  words:
    what:
      booted: "机器在 {seconds:duration}前重启，此后它没有再启动"
      shut_down: "它在 {seconds:duration}前被关闭"
      killed: "它在写下最后一行日志（{seconds:duration}前）之后的某个时刻被杀死"
  explain: "正常退出的服务器会在日志中写下 “Redis is now ready to exit, bye bye”；如果是机器重启过，\
    机器的运行时间会比日志沉默的时间短。多半是服务没有设为开机自启（systemctl enable），或者有人为维护机器而停止了它，\
    之后忘了启动。"
  fix:
    - 按原来的方式启动它
    - |
      在 {machine} 上重新启动它：
      >
server-ends-at-start:
  title: 服务器一启动就退出
  message: "{node:node} 没有在 {machine} 上运行：它一启动就退出；最后的输出是：{text}"
  impact: 在问题解决之前，无论启动多少次，该节点都不可用
  words:
    machine: { not_known: 它的机器 }
  explain: "服务器得不到所需的端口、文件或内存时，会在日志中写明原因，然后退出。由 systemd 启动时，它在打开日志之前输出的内容保存在该单元的 journal 中。"
  fix:
    - |
      查看它的日志末尾，解决其中指出的问题，然后在 {machine} 上启动服务器：
      >
  cases:
    port_used:
      message: "{node:node} 没有在 {machine} 上运行"
      cause: "另一个程序占用了它的端口：{program}，进程 {pid}，端口 {port}"
      fix:
        - |
          结束那个程序，或让它改用其他端口，然后在 {machine} 上启动服务器：
          >
    port_used_by_connection:
      message: "{node:node} 没有在 {machine} 上运行"
      cause: "另一个程序的对外连接占用了它的端口：{program}，进程 {pid}，端口 {port}"
      fix:
        - |
          在 {machine} 上把服务器的端口从对外连接的端口范围中排除{#machine}（也写入 /etc/sysctl.d）{/machine}：
          >
          重启那个程序，然后启动服务器：
          >
    address_missing:
      message: "{node:node} 没有在 {machine} 上运行"
      cause: "启动时，bind 中的某个地址还不在这台机器上；最后的输出是：{text}"
      fix:
        - |
          {#machine}要让服务器下次开机时等待这个地址，在单元文件中加入 After= 和 Wants=network-online.target。{/machine}{#container}容器的地址会变化：请改为绑定
          0.0.0.0。{/container}
          确认 {machine} 现在有这个地址，然后启动服务器：
          >
    unixsocket:
      message: "{node:node} 没有在 {machine} 上运行"
      cause: "它无法创建 unixsocket；最后的输出是：{text}"
      fix:
        - |
          {#machine}/run 中的目录每次开机后都会消失；在单元文件中设置 RuntimeDirectory=
          会重新创建它。{/machine}{#container}在容器中，该目录必须是可写的卷。{/container}
          在 {machine} 上为服务器的用户创建 unixsocket 所在的目录，然后启动服务器：
          >
    file_permissions:
      message: "{node:node} 没有在 {machine} 上运行"
      cause: "它的数据文件的属主或权限不对；最后的输出是：{text}"
    while_running:
      fix:
        - 在没有障碍后重新启动它
        - |
          查看它的日志末尾，解决其中指出的问题，然后在 {machine} 上启动服务器：
          >
      message: "{node:node} 没有在 {machine} 上运行：它在运行中退出了；最后的输出是：{text}"
    reported:
      message: "{node:node} 自行退出；最后的消息：{text}"
      fix:
        - |
          按消息所指的问题修正，然后重新启动。如果涉及数据文件，请保留副本：只有写出它的版本或更新的版本才能读取它。
    no_threads:
      message: "{node:node} 因无法创建线程而自行退出"
      fix:
        - 旧版容器运行时的 seccomp 配置禁止了新镜像创建线程所用的系统调用：请升级运行时，或改用 Alpine 镜像。否则请提高进程数限制（pids_limit、ulimit -u）。
pod-restarted:
  title: 服务器的容器被重启过
  message: "{pod} 中的服务器被重启了 {restarts:number} 次"
  cause: "{reason}"
  impact: 它的客户端被断开，重启后只有写入磁盘的数据
  explain: "容器结束后，Kubernetes 和 Docker 会重新启动它，并且只记得最后一次的原因。Error：服务器自己结束或被杀死，那次运行的日志里有更多信息。"
  fix:
    - |
      查看它最后说了什么：
      >
server-crashed:
  title: 服务器崩溃后又被启动
  message: "{node:node} {state}，共 {times:number} 次，最近一次在 {age_seconds:duration} 前：{text}"
  impact: 每次客户端的连接都会断开，没有保存或复制的数据会丢失；还会再次发生
  words:
    state: { answered: 崩溃了, refused: 崩溃后未再运行 }
  explain: 进程管理器会在几秒内重新启动服务器，留下的只有日志中的崩溃报告：不成立的检查（“==> 文件:行 … is not true”）或信号，以及当时执行的命令。
  fix:
    - |
      在项目的 issue 中查找这条信息，升级到这个版本的最新发行版；如果是新问题，请报告：
      >
  cases:
    slot_stats:
      fix:
        - 这是被提升的从节点在槽统计中的已知缺陷。把 cluster-slot-stats-enabled 设为 no，或升级 Valkey 8.0。
    acl_load:
      fix:
        - 在 8.0.3 之前的 Valkey 8.0 中，ACL LOAD 会使从节点崩溃：请升级。
    replica_disk:
      fix:
        - |
          无法保存的从节点会主动退出。请修复它的磁盘或数据目录；报告之前的日志行给出了错误：
          >
    out_of_memory:
      fix:
        - |
          系统拒绝为它分配内存。
          检查{#machine}其 unit 中的 LimitAS 和 LimitDATA（ulimit -v、-d）{/machine}{#container}其容器的限制{/container}以及
          vm.overcommit_memory，并把 maxmemory 设在该限制以下。
    module_write:
      fix:
        - 有模块在故障转移暂停客户端时写入：请联系模块的作者。
    reported:
      title: 服务器崩溃
      message: "{node:node} 崩溃了 {count:number} 次：{text}"
      impact: "客户端连接中断，尚未保存或复制的写入丢失"
      fix:
        - |
          保留日志中完整的错误报告。如果是内存耗尽，请把 maxmemory 设得低于机器或容器的内存。
          否则请升级到最新的补丁版本；如果再次崩溃，请向上游报告。
process-stopped:
  title: 服务器的进程被停住，没有人让它继续
  message: "{node:node} 停住了"
  cause: "它在 {machine} 上的进程 {pid} {how}，之后没有人让它继续"
  impact: 客户端会一直等待；其他节点把它标记为失败，如果它是主节点并有合适的从节点，就会被取代
  words:
    how:
      signal: 被信号或调试器停住
      cgroup: 随容器或服务一起被停住
      fsfreeze: 被冻结的文件系统（fsfreeze）停住
      log_pipe: 被无人读取的日志管道停住
      syslog: 被不再读取的 syslog 服务停住
      fanotify: 被没有响应的病毒扫描程序（fanotify）停住
      remote_mount: 被没有响应的网络或 FUSE 文件系统停住
  explain: "收到 SIGSTOP 的进程保留连接和端口，但什么也不做。为磁盘或机器做快照的脚本会有意这样做，\
    如果在发送 SIGCONT 之前失败，进程就会一直停着。没有退出的调试器或 gcore，以及 docker pause，效果相同。"
  fix:
    - |
      在 {machine} 上排除原因；其间被取代的主节点会变成从节点：
      >
  cases:
    signal:
      fix:
        - |
          如果有调试器占着它，先结束调试器（/proc/{pid}/status 中的 TracerPid）。
          在 {machine} 上让它继续；其间被取代的主节点会变成从节点：
          >
    cgroup:
      fix:
        - |
          在 {machine} 上恢复它的容器{#machine}或 unit{/machine}；其间被取代的主节点会变成从节点：
          >
limit-reached:
  title: 系统的某项限制使服务器无法工作
  message: "{machine} 只允许 {node:node} 使用 {amount:number} {resource}"
  impact: "受影响的操作会一再失败或等待"
  words:
    resource:
      tasks: 个控制组任务（TasksMax、pids.max）：它无法 fork，所以无法保存
      processes: 个该用户的进程（ulimit -u）：它无法 fork，所以无法保存
      file_size: 字节的单个文件（ulimit -f）：保存到这个大小就会失败
      address_space: 字节的地址空间（ulimit -v）：它得不到保存所需的内存
      cpu: "% 的单个处理器时间（CPUQuota、cpu.max）：它一再停住，直到得到下一份时间"
      conntrack: 条由防火墙跟踪的连接（nf_conntrack_max）：更多连接的数据包会被丢弃
      ports: 个对外连接的端口（ip_local_port_range）：它无法连接其他节点
  explain: "服务器想要的超过允许的数量时，系统会返回错误；服务器只是把它写进日志，并不明白其中的含义：\
    “fork: Resource temporarily unavailable” 是进程数的限制，“File too large” 是文件大小的限制。这些限制来自服务文件、\
    /etc/security/limits.conf、容器和内核；进程实际的限制见 /proc/PID/limits。"
  fix:
    - |
      提高它：{#machine}服务文件中的 TasksMax=infinity，或{/machine}{#container}kubelet 的 podPidsLimit，或{/container}容器的
      --pids-limit。
  cases:
    processes:
      fix:
        - |
          {#machine}提高它：服务文件中的 LimitNPROC=65535，或 /etc/security/limits.conf 中的 nproc。
          在下次重启之前，在 {machine} 上以 root 执行：
          >
          {/machine}{#container}提高容器的 nproc 限制：Docker 在 ulimits 中设置，Kubernetes 在节点的容器运行时中设置。{/container}
    file_size:
      fix:
        - |
          {#machine}提高它：服务文件中的 LimitFSIZE=infinity，或 /etc/security/limits.conf 中的 fsize。
          在下次重启之前，在 {machine} 上以 root 执行：
          >
          {/machine}{#container}提高容器的 fsize 限制：Docker 在 ulimits 中设置，Kubernetes 在节点的容器运行时中设置。{/container}
    address_space:
      fix:
        - |
          {#machine}提高它：服务文件中的 LimitAS=infinity，或 /etc/security/limits.conf 中的 as。
          在下次重启之前，在 {machine} 上以 root 执行：
          >
          {/machine}{#container}提高容器的 address space 限制：Docker 在 ulimits 中设置，Kubernetes 在节点的容器运行时中设置。{/container}
    cpu:
      fix: &raise
        - 提高它：{#machine}服务文件中的 CPUQuota=、{/machine}容器的 --cpus，或 pod 的 limits.cpu。
    cpu_now:
      fix: *raise
    cpu_earlier:
      message: "{machine} 只允许 {node:node} 使用 {amount:number}% 的单个处理器时间，它曾在负载下被限流"
      impact: 目前没有客户端在等待；同样的负载再出现时，它们又会等待
      fix: *raise
    conntrack:
      fix:
        - |
          {#machine}在 {machine} 上以 root 提高它，并写进 /etc/sysctl.d{/machine}{#container}在运行其容器的机器上提高它{/container}：
          >
    ports:
      fix:
        - |
          {#machine}在 {machine} 上以 root 扩大范围，并写进 /etc/sysctl.d{/machine}{#container}扩大范围{/container}：
          >
    ports_leaked:
      message: "{machine} 只允许 {node:node} 使用 {amount:number} 个对外连接的端口（ip_local_port_range）：\
        那里有客户端泄漏连接，耗尽了这些端口（ss -tnp 可以找出它）"
disk-fails:
  title: 存放服务器数据的磁盘不在，或不能写入
  impact: 什么都保存不了；写不了 nodes.conf 的节点会在集群下次变化时退出，在空目录上启动的节点则丢失了数据和 ID
  explain: "文件系统出错时，内核会把它改为只读，以免继续损坏。/etc/fstab 中缺少的磁盘，或开机时挂载失败的磁盘，会留下一个空目录，服务器在上面像新的一样启动。"
  fix:
    - |
      先看看磁盘是否完好，并备份其中的数据。在 {machine} 上以 root 执行：
      >
  cases:
    errors:
      message: "存放 {node:node} 数据的磁盘（{machine} 上的 {path}）有错误"
    unmounted:
      message: "存放 {node:node} 数据的磁盘（{machine} 上的 {path}）没有挂载"
      fix:
        - |
          如果服务器是在空目录上启动的，先停止它，否则它会覆盖真正的文件。在 {machine} 上以 root 执行：
          >
    read_only:
      message: "存放 {node:node} 数据的磁盘（{machine} 上的 {path}）是以只读方式挂载的"
      fix:
        - |
          {#machine}在 {machine} 上以 root 执行：
          >
          {/machine}{>volume}
    sandboxed:
      message: "存放 {node:node} 数据的磁盘（{machine} 上的 {path}）只对它的服务是只读的"
      fix:
        - |
          {#machine}在它的单元文件 [Service] 下加入 ReadWritePaths= 和这个目录，然后重启它：
          >
          {/machine}{#container}在这个目录挂载一个可写的卷。{/container}
kernel-complains:
  title: 某台机器的内核报告了问题
  message: "{machine} 的内核报告：{kind}，最近一次在 {age_seconds:duration} 前"
  impact: 关于这台机器的其他问题都可能由此而来
  words:
    kind:
      conntrack-full: 防火墙跟踪的连接过多，因而丢弃数据包
      neighbours-full: 邻居表已满，发往其他机器的数据包丢失
      hung-task: 有进程等待磁盘长达数分钟
      denied: AppArmor 或 SELinux 禁止了服务器的某个操作
      lockup: 处理器曾经停住
      file-max: 打开的文件过多
    remedy:
      conntrack-full: 提高 net.netfilter.nf_conntrack_max
      neighbours-full: 提高 net.ipv4.neigh.default.gc_thresh3
      hung-task: 查看磁盘或存储网络
      denied: 在配置中允许它，或把文件放到配置允许的位置
      lockup: 查看虚拟机管理程序为什么不给这台机器处理器时间
      file-max: 提高 fs.file-max
  explain: "内核的日志里有服务器无从知道的事：被丢弃的数据包、没有应答的磁盘、被安全模块禁止的文件。手动查看：dmesg -T 或 journalctl -k。"
  fix:
    - |
      {remedy}。在 {machine} 上查看完整经过：
      >
machine-differs:
  title: 出问题的节点所在的机器与其他机器不同
  message: "{node:node} {how}，很可能是因为{what}，而其他机器并非如此：{text}"
  impact: "客户端、从节点或其他节点在等待该节点，或者连不上它"
  words:
    how:
      slow: 很慢
      dead: 宕机了
      cut_off: 有连接失败
      filtered: 有连接被防火墙丢弃
      unresolved: 有连接因名字解析而失败
    what:
      address: 机器上没有它的地址
      start-error: 它的程序无法启动
      nat: " NAT 规则改写了它的流量"
      netmask: 它的子网掩码不同
      route: 路由规则改变了数据包的去向
      resolver: 它使用了不同的 DNS 服务器
      io-limit: 它的磁盘 I/O 被限速
      memory-high: 内存超限后它被 cgroup 限速
      cpu-hog: 另一个程序占用了 CPU
      disk-wait: 服务器在等待磁盘
      sysctl: 某个内核参数不同
      unit-limit: 它运行时带有资源限制
  explain: "集群中的机器通常配置相同。使用 --ssh 时，rcdoctor 会比较它们的 NAT 规则、路由规则、子网掩码、内核参数、I/O 限制和繁忙的程序。只有当节点出现该差异可能引起的问题时才会报告。"
  fix:
    - |
      确认这是否是有意为之。如果不是，把 {node} 的机器改成与其他机器一致。查看全部比较内容：
      >
main-thread-waits:
  title: 主线程大部分时间都在等待
  message: "{node:node} 的主线程大部分时间都在等待{what}"
  impact: "它的所有客户端也在等待，尽管没有慢命令"
  words:
    what:
      fsync: 缓慢的磁盘（appendfsync always）
      unknown: 被其他程序占用的 CPU、磁盘或交换区
  explain: "服务器统计事件循环的工作时间，内核统计该线程的 CPU 时间。两者之差就是服务器有事可做却做不了的时间。慢日志看不到这部分时间。"
  fix:
    - |
      {#machine}查看它的机器缺什么（iostat -x 1、top、vmstat 1），或与其他机器比较：
      >
      {/machine}{#container}检查容器的 CPU 限制、卷的速度，以及它的机器上还运行着什么。{/container}
restart-loop:
  title: 有程序在不断重启服务器
  message: "{node:node} {how}后又被重启，十分钟内启动了 {times} 次：通常是健康检查或进程管理器所为{stage}"
  impact: "每次它的客户端都会断开，它的分片不断重新同步"
  words:
    how: { shut_down: 被要求关闭, killed: 被杀死 }
    stage: { while_loading: ；它来不及加载数据, when_ready: "" }
  explain: "服务器能正常启动，也没有崩溃，所以是别的程序结束了它。不带密码的存活探针会这样，Type 与 daemonize、supervised 不匹配的 systemd unit 也会这样。"
  fix:
    - |
      看看是谁结束了它。手动运行健康检查：它需要密码，并且必须接受 LOADING。{#machine}TimeoutStartSec
      {/machine}{#container}启动探针或启动宽限期{/container}必须长于加载时间。
      >
  cases:
    reported:
      title: 服务器反复启动，却始终未能就绪
      message: "{node:node} 总是在就绪之前被结束，且没有记录原因"
      cause: 它因内存不足被杀死，或者健康检查、启动超时比它的加载时间短
      impact: 它不为任何客户端提供服务
system-refuses:
  title: 系统拒绝了文件操作或 fork
  message: "{node:node} 无法写入它的文件，可能是因为{why}"
  impact: "之后的每次尝试都会同样失败"
  words:
    why:
      seccomp: 系统调用过滤器（seccomp）禁止了 fork
      immutable: 文件或目录不可变，或在带粘滞位的目录中属于其他用户
      mount_point: 这个文件本身是挂载点，因此无法被替换
      cross_device: 文件和它的临时副本在不同的文件系统上
      directory: 有一个目录占用了这个文件名
      volume_lost: 它的卷与存储断开了连接
      unsupported: 它的文件系统不支持锁、fsync 或 rename
      child_killed: 它的子进程被杀死，通常是内核因内存不足所为
      quota: 它的磁盘配额已用完
    remedy:
      seccomp: "在{#machine}其 unit 的 SystemCallFilter= 或{/machine}容器的 seccomp 配置中允许 clone。"
      immutable: >-
        {#machine}用 lsattr -a 和 ls -la 检查；chattr -i 可去掉该标志。{/machine}{#container}检查卷上文件的属主和不可变标志。{/container}
      mount_point: 挂载目录，而不是单个文件。
      cross_device: 让 dir 及其子目录位于同一个文件系统。
      directory: 删除那个目录。挂载源不存在时 Docker 会创建它。
      volume_lost: 先做故障转移，再重新挂载卷并重启服务器。
      unsupported: 把 dir 移到本地文件系统。
      child_killed: "查看{#machine} dmesg 和{/machine}容器的内存限制：保存期间被修改的页面需要额外的内存。"
      quota: "{#machine}用 repquota -a 检查并调高配额。{/machine}{#container}扩容它的卷。{/container}"
  explain: "服务器会把系统返回的错误写入日志。这些错误大多只有一两种原因。只有当另一项发现表明节点仍在失败时，本规则才指出原因。"
  fix:
    - |
      {remedy}
container-down:
  title: 服务器的容器没有运行
  message: "{pod} 已停止：它以退出码 {exit_code} 结束，而且不会被再次启动"
  impact: 它的客户端得不到应答，它的那份数据无法使用
  explain: "Kubernetes 和 Docker 知道容器为什么没有运行：无法调度、缺少镜像或 Secret、卷无法挂载，或者服务器每次启动后很快就退出。最后一种情况的原因写在那次运行的日志里，rcdoctor 也会读取它。"
  fix:
    - |
      先查看它最后的输出，再启动它：
      >
  cases:
    keeps_ending:
      title: 服务器的容器每次启动后都会退出
      message: "{pod} 不断退出：已重启 {restarts:number} 次，最后的退出码是 {exit_code}"
      fix:
        - |
          查看它最后的输出：
          >
    not_started:
      title: 服务器的容器无法启动
      message: "{pod} 无法启动（{waiting}）"
      cause: "{detail}"
      fix:
        - |
          补上消息中提到的东西；它的事件里有更多信息：
          >
    starting:
      message: "{pod} 还没有启动"
      fix:
        - |
          如果一直如此，它的事件会说明原因：
          >
    paused:
      title: 服务器的容器被暂停
      message: "{pod} 被暂停了"
      fix:
        - |
          恢复它：
          >
probe-fails:
  title: 探针失败导致服务器被杀死
  message: "{pod} 因为 {probe} 探针失败而被杀死了 {kills:number} 次"
  cause: "{why}"
  impact: 它被反复重启，每次都会断开所有连接
  words:
    why:
      loading: 探针没有等服务器加载完数据
      password: 探针没有服务器的密码
      other: ""
  explain: "存活探针或启动探针失败时，Kubernetes 会重启容器；就绪探针失败时，会把 Pod 从 Service 中移除。加载大量数据的服务器会长时间应答 LOADING；只接受 PONG 的探针会杀死它。"
  fix:
    - |
      让存活探针接受 LOADING，或者添加一个足以等到加载完成的启动探针。通过 REDISCLI_AUTH 把密码交给探针。探针列在这里：
      >
  cases:
    not_ready:
      title: 服务器有应答，但它的探针失败
      message: "{pod} 被视为未就绪，因为它的 {probe} 探针失败"
      impact: Service 不会把客户端发给它，等待它的组件会一直等下去
scaled-down:
  title: StatefulSet 被缩容到小于集群的规模
  message: "没有 Pod 拥有 {node:node} 的地址"
  cause: "StatefulSet {workload} 只需要 {wanted:number} 个 Pod，而集群有 {members} 个成员"
  impact: 只存在于被删除 Pod 上的数据无法访问；它们的卷还在
  explain: "Kubernetes 会删除编号最大的 Pod，不管它们的角色是什么，也不会通知集群。它们的卷声明会保留，所以再次扩容后，同样的节点会带着数据回来。"
  fix:
    - |
      把它们恢复。如果要缩小集群，请先迁走它们的槽，再让其他节点忘记它们。
      >
