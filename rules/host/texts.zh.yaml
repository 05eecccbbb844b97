data-folder-unwritable:
  title: 服务器没有访问自己文件的权限
  message: "{node:node} 以用户 {user} 运行，不能{permission} {path}"
  impact: 打不开日志、数据或 nodes.conf 的服务器会立即退出；正在运行的则无法保存{#cluster}，并在集群下次变化时退出{/cluster}。
  words:
    permission: { read: 读取, write: 写入 }
  explain: "角色、地址或纪元变化时，集群节点都会写入 nodes.conf，写不了就退出。转储和 AOF 也在同一个目录。通常是因为服务器曾经以 root 启动，或目录是从备份恢复的，现在属于别的用户。"
  evidence:
    "{user} may not {permission} this path": "{user} 无权{permission}此路径"
    "owned by {owner}": "属主为 {owner}"
  fix:
    - 以 root 身份把服务器文件的属主改为服务器的用户，除非其他程序也在使用这些文件。
    - 用户 {user} 需要对 {path} 有读写权限，或者使用一个专用目录。
    - "{node.volume_advice}"
    - 启动服务器。
    - 然后保存数据集。
disk-nearly-full:
  title: 磁盘剩余空间可能不足以进行下一次保存
  message: "{node:node} 在 {path} 上剩余 {free_bytes:bytes}，而内存用量为 {used_bytes:bytes}{used_by}"
  impact: 如果放不下新文件，下一次保存或 AOF 重写就会失败。默认情况下，配置了保存点的服务器随后会拒绝所有写入。
  words:
    used_by:
      deleted_file: "，空间被 {largest_file} 占用，它已被删除，但仍被 {holder} 打开着"
      large_file: "，空间被 {largest_file} 占用"
      unknown: ""
  explain: "保存时先在旧文件旁边写入新文件，完成后再替换旧文件；AOF 重写也一样。\
    新文件可能与内存中的数据集一样大，不过压缩后通常小得多。不能写入的节点不会被故障转移，\
    因为它仍应答其他节点。"
  evidence:
    "{free_bytes:bytes} of {total_bytes:bytes} free": "共 {total_bytes:bytes}，剩余 {free_bytes:bytes}"
  fix:
    - 让 {holder} 关闭已删除的文件，以释放它占用的空间。
    - 删除旧的备份、日志和临时文件，或扩容文件系统。切勿删除当前的 RDB 或 AOF。
    - "{node.volume_advice}"
overcommit-off:
  title: vm.overcommit_memory 不是 1，后台保存可能失败
  message: "{machine} 上最大的服务器占用 {largest_bytes:bytes}，可用内存 {available_bytes:bytes}，overcommit_memory 为 {overcommit}"
  impact: BGSAVE、BGREWRITEAOF 和全量同步会失败，报 Can't save in background。
  explain: "服务器保存时会 fork。子进程共享父进程的内存，所以 fork 只需要很少内存，但内核按需要全部内存来计算。\
    vm.overcommit_memory 为 0 或 2 时，如果没有这么多内存，内核就拒绝 fork，尽管这些内存永远不会用到。为 1 时不计算。"
  evidence:
    "{available_bytes:bytes} available": "可用 {available_bytes:bytes}"
  fix:
    - 以 root 身份在主机上启用内存过量分配（overcommit）。
  cases:
    reported:
      message: "{node:node} 启动时警告 vm.overcommit_memory 不是 1"
      fix:
        - 以 root 身份在主机上启用内存过量分配（overcommit）。
recent-restarts:
  title: 某个节点最近重启过，其他节点没有
  message: "{node:node} 在 {uptime_seconds:duration}前启动，其他多数节点在 {typical_seconds:duration}前启动"
  impact: 如果不是有人特意重启，那就是它崩溃或被杀死了，而且还会再次发生。
  explain: "崩溃之后，进程管理程序在几秒内重启服务器，人们只看到很短的运行时间，也许还有一次故障转移。\
    日志的结尾没有 “User requested shutdown”：要么是服务器的崩溃报告，要么在中间停止（被内核杀死）。手动查看：\
    INFO server 中的 uptime_in_seconds，节点的日志，journalctl -k 中的 “Out of memory”。"
  fix:
    - 在服务器日志中查找关闭请求或崩溃报告。
    - 查看上一次运行的日志，了解服务器退出的原因。
    - 以 root 身份检查内核是否因内存不足杀死了服务器。
  words:
    start:
      lately: ""
      without_failover: ，而它的从节点没有尝试故障转移（cluster-node-timeout {node_timeout_ms}）
      from_aof: ，它是使用 AOF 的从节点
      empty: ，没有 AOF，也没有加载任何键
  cases:
    recent:
      message: "{node:node} 在 {uptime_seconds:duration}前启动{start}"
thp-enabled:
  title: 服务器的内存位于透明大页中
  message: "{machine} 上 {node:node} 有 {huge_bytes:bytes} 位于透明大页（THP）中"
  impact: 每次 fork 之后，一次写入会复制 2 MB 而不是 4 kB：保存要占用多得多的内存，并带来延迟尖峰。
  explain: "服务器保存时会 fork，父子进程共享全部内存，直到其中一个写入某一页。使用透明大页时，一页是 2 MB，\
    所以 fork 之后的第一次写入要复制 512 倍的内容。每次保存期间延迟都会突增，内存占用可能翻倍。从 6.2 起，\
    服务器会为自己关闭大页（disable-thp yes），这里会识别：只计算确实在大页中的内存。"
  evidence:
    "AnonHugePages {huge_bytes:bytes} of {rss_bytes:bytes} resident":
      "常驻内存 {rss_bytes:bytes}，其中 AnonHugePages {huge_bytes:bytes}"
  fix:
    - 以 root 身份限制透明大页。要永久生效，请在内核命令行中加入 transparent_hugepage=madvise。
    - 运行中的服务器会保留已有的大页，直到下次启动。
  cases:
    reported:
      message: "{node:node} 启动时警告透明大页已开启"
      impact: "保存和全量同步需要更多内存，期间请求变慢。"
      fix:
        - 以 root 身份限制透明大页。要永久生效，请在内核命令行中加入 transparent_hugepage=madvise。
        - 运行中的服务器会保留已有的大页，直到下次启动。
killed-for-memory:
  title: 内核因内存不足杀死了服务器
  message: "{machine} 的内核杀死了 {node:node}"
  cause: "{why}"
  impact: 在重新启动之前该节点不可用；如果没有其他改变，它可能再次被杀死。
  words:
    bound: { limit: "它的容器达到了 {limit_bytes:bytes} 的限制", none: "" }
    why:
      cgroup: 它的 unit 或容器（cgroup）达到了内存上限
      machine: 主机内存不足
    place:
      cgroup: 在它的控制组中
      machine: 在它的主机上
  explain: "主机、容器或服务的内存用尽时，内核会杀死一个进程，通常是最大的，也就是服务器，而且多半在保存期间，因为 \
    fork 需要额外内存。进程管理程序会立即重启它，所以人们只看到短暂的中断，以及很短的运行时间。maxmemory 必须低于限制，\
    为缓冲区、碎片和保存时的复制留出空间。"
  evidence:
    "{machine} memory.events or /proc/vmstat": "{machine} memory.events 或 /proc/vmstat"
    "cgroup memory limit": "cgroup 内存限制"
    "status of {pod}": "{pod} 的状态"
    "OOMKilled, {restarts:plural(restart)}": "OOMKilled，重启 {restarts:number} 次"
    "last exited {age_seconds:duration} ago": "上次退出在 {age_seconds:duration}前"
  fix:
    - 按原来的方式启动它
    - 调高服务器所在单元或容器的内存限制。
    - 释放或增加主机的内存。
    - 启动服务器。maxmemory 应大于数据集，且不超过可用内存的 60%。
  cases:
    restarted:
      title: 内核因内存不足杀死过进程
      message: "{node:node} 已运行 {started_seconds:duration}；内核{place}杀死过 {kills:number} 个进程，时间不明"
      rests_on: "进程被终止的计数和服务器的运行时间"
      impact: 如果被杀死的是该服务器，尚未保存的写入已丢失；如果是子进程，则有一次保存失败。
      fix:
        - 以 root 身份查看内核杀死了哪个进程。
        - 把 maxmemory 设为当前内存限制的 60%，为缓冲区和保存留出空间。
        - 给服务器增加内存，使数据集和 maxmemory 都不超过总量的 60%。
    container:
      title: 容器内存耗尽，服务器被杀死
      message: "{pod} 中的服务器因内存不足被杀死"
      cause: "{bound}"
      impact: 没有保存的数据会丢失；如果不做改变，它可能再次被杀死。
      fix:
        - 如果数据集需要的内存超过容器限制的 60%，请提高该限制。maxmemory 也不应超过这一比例。
        - 把 maxmemory 设为当前内存限制的 60%，为缓冲区和保存留出空间。
server-not-started:
  title: 服务器停止后没有人再启动它
  message: "{node:node} 没有在 {machine} 上运行"
  cause: "{what}"
  impact: 客户端无法使用该服务器及其数据。
  words:
    what:
      booted: "主机在 {seconds:duration}前重启，此后它没有再启动"
      shut_down: "它在 {seconds:duration}前被关闭"
      not_loaded: "它在 {seconds:duration}前最后一次启动时无法加载数据文件"
      killed: "进程很可能被杀死了（最后一条日志在 {seconds:duration} 前）"
  explain: "正常退出的服务器会在日志中写下 “Redis is now ready to exit, bye bye”；如果是主机重启过，主机的运行时间会比\
    日志沉默的时间短。多半是服务没有设为开机自启（systemctl enable），或者有人为维护主机而停止了它，之后忘了启动。"
  evidence:
    "up for {uptime_seconds:duration}": "已运行 {uptime_seconds:duration}"
    "last written {silent_seconds:duration} ago": "最后一次写入在 {silent_seconds:duration}前"
  fix:
    - 按原来的方式启动它
    - 启动服务器。
    - 以 root 身份启用该单元，使服务器开机自启。
server-ends-at-start:
  title: 服务器一启动就退出
  message: "{node:node} 没有在运行，它最后一次启动失败，日志为：{text}"
  impact: 除非原因已经排除，否则下次启动仍会失败。
  words:
    machine: { not_known: 它的主机 }
  explain: "服务器得不到所需的端口、文件或内存时，会在日志中写明原因，然后退出。由 systemd 启动时，它在打开日志之前输出的内容保存在该单元的 journal 中。"
  evidence:
    "{node:node} log": "{node:node} 日志"
  fix:
    - 查看日志的末尾，并排除其中报告的错误。
    - 然后启动服务器。
  cases:
    port_used:
      message: "{node:node} 没有在运行"
      cause: "另一个程序占用了它的端口：{program}，进程 {pid}，端口 {port}"
      fix:
        - 停止占用该端口的进程，或让它改用其他端口。
        - 然后启动服务器。
    port_used_by_connection:
      message: "{node:node} 没有在运行"
      cause: "另一个程序的对外连接占用了它的端口：{program}，进程 {pid}，端口 {port}"
      fix:
        - 以 root 身份保留服务器的端口，使出站连接不再使用它们。同时把该设置写入 /etc/sysctl.d。
        - 在容器或 Pod 的 sysctls 中，把 {ports} 加入 net.ipv4.ip_local_reserved_ports。
        - 重启持有该连接的进程，然后启动服务器。
    address_missing:
      message: "{node:node} 没有在运行"
      cause: "启动时，bind 中的某个地址还不在这台主机上；最后的输出是：{text}"
      fix:
        - "确认主机现在已有 bind 指定的地址。要在开机时等待该地址，\
          请把 network-online.target 加入服务器 systemd 单元的 After= 和 Wants=。"
        - 容器的地址会变化，因此请绑定所有网络接口。
        - 然后启动服务器。
    unixsocket:
      message: "{node:node} 没有在运行"
      cause: "它无法创建 unixsocket；最后的输出是：{text}"
      fix:
        - "创建套接字所在的目录，属主为服务器的用户。/run 下的目录还需要在 systemd 单元中设置 RuntimeDirectory=，\
          开机时才会重建。"
        - 在套接字所在的目录挂载一个可写的卷。
        - 然后启动服务器。
    file_permissions:
      message: "{node:node} 没有在运行"
      cause: "它的数据文件的属主或权限不对；最后的输出是：{text}"
    while_running:
      fix:
        - 在没有障碍后重新启动它
        - 查看日志的末尾，并排除其中报告的错误。
        - 然后启动服务器。
      message: "{node:node} 启动成功，但随后退出。最后一条日志：{text}"
    reported:
      message: "{node:node} 自行退出；最后的消息：{text}"
      fix:
        - 排除消息中的错误。如果涉及数据文件，请先备份；读取该文件可能需要写入它的服务器版本或更高版本。
        - 然后启动服务器。
    host_name:
      message: "{node:node} 自行退出；最后的消息：{text}"
      cause: 没有启用 resolve-hostnames，或者该主机名无法解析
      fix:
        - 在 Sentinel 的配置文件中允许使用主机名，或者改用 IP 地址。
        - 如果文件中已有这一行，请确保 Sentinel 启动之前该名字可以解析。容器或 Pod 的名字通常只在它运行时才能解析。
    no_threads:
      message: "{node:node} 因无法创建线程而自行退出"
      fix:
        - 如果服务器运行在容器中，请升级容器运行时或改用 Alpine 镜像。旧的 seccomp 配置会阻止较新的镜像创建线程。
        - 否则请调高服务器的进程数限制（pids_limit、TasksMax 或 LimitNPROC）。
pod-restarted:
  title: 服务器的容器被重启过
  message: "{pod} 中的服务器被重启了 {restarts:number} 次"
  cause: "上次终止的原因是 {reason}"
  impact: 它的客户端被断开，重启后只有写入磁盘的数据。
  explain: "容器结束后，Kubernetes 和 Docker 会重新启动它，并且只记得最后一次的原因。Error：服务器自己结束或被杀死，那次运行的日志里有更多信息。"
  evidence:
    "status of {pod}": "{pod} 的状态"
    "{pod}: {restarts:plural(restart)}, last {reason}": "{pod}：重启 {restarts:number} 次，最近一次为 {reason}"
    "exit code {exit_code}": "退出码 {exit_code}"
    "last exited {age_seconds:duration} ago": "上次退出在 {age_seconds:duration}前"
  fix:
    - 查看上一次运行的日志，了解服务器退出的原因。
server-crashed:
  title: 服务器崩溃后又被启动
  message: "{node:node} {state}，共 {times:number} 次，最近一次在 {age_seconds:duration} 前：{text}"
  impact: 每次客户端的连接都会断开，没有保存或复制的数据会丢失；崩溃可能再次发生。
  words:
    state: { answered: 崩溃了, refused: 崩溃后未再运行 }
  explain: 进程管理器会在几秒内重新启动服务器，留下的只有日志中的崩溃报告：不成立的检查（“==> 文件:行 … is not true”）或信号，以及当时执行的命令。
  fix:
    - 阅读崩溃报告，并在 Redis 或 Valkey 的 issue 中搜索其中的错误信息。
    - 升级到最新的补丁版本；如果再次崩溃，请向上游报告。
  cases:
    slot_stats:
      fix:
        - 在升级 Valkey 8.0 之前先关闭槽统计。它有一个已知缺陷，会使被提升的从节点崩溃。
    acl_load:
      fix:
        - 升级到 Valkey 8.0.3 或更高版本。在此之前不要在从节点上使用 ACL LOAD，它会使从节点崩溃。
    replica_disk:
      fix:
        - 修复磁盘或数据目录，因为无法写盘的从节点会主动退出。具体错误见日志中崩溃报告之前的几行。
    out_of_memory:
      fix:
        - 检查服务器的 systemd 单元中的 LimitAS 和 LimitDATA，它们应明显高于 maxmemory。
        - 让容器的内存限制明显高于 maxmemory。
        - 确认 vm.overcommit_memory 为 1。
    module_write:
      fix:
        - 升级该模块，或向其作者报告：模块在故障转移暂停客户端期间仍然写入。
    reported:
      title: 服务器崩溃
      message: "{node:node} 崩溃了 {count:number} 次：{text}"
      impact: "客户端连接中断，尚未保存或复制的写入丢失。"
      fix:
        - 如果是内存耗尽，请增加内存，并让 maxmemory 明显低于主机或容器的内存。
        - 否则请升级到最新的补丁版本。保留完整的崩溃报告，再次崩溃时提交给上游。
process-stopped:
  title: 服务器的进程被停住，没有人让它继续
  message: "{node:node} 停住了"
  cause: "它在 {machine} 上的进程 {pid} {how}，之后没有人让它继续"
  impact: 发往该服务器的请求会挂起。{#cluster}其他节点把它标记为失败，如果它是主节点并有合适的从节点，就会被取代。{/cluster}
  words:
    how:
      signal: 被信号或调试器停住
      cgroup: 随容器或服务一起被停住
      fsfreeze: 被冻结的文件系统（fsfreeze）停住
      log_pipe: 被无人读取的日志管道停住
      syslog: 被不再读取的 syslog 服务停住
      fanotify: 被没有响应的病毒扫描程序（fanotify）停住
      remote_mount: 被没有响应的网络或 FUSE 文件系统停住
  explain: "收到 SIGSTOP 的进程保留连接和端口，但什么也不做。为磁盘或主机做快照的脚本会有意这样做，如果在发送 SIGCONT \
    之前失败，进程就会一直停着。没有退出的调试器或 gcore，以及 docker pause，效果相同。"
  evidence:
    "its cgroup is frozen": "所在的 cgroup 已被冻结"
  fix:
    - 如果快照已不在进行，请以 root 身份解冻文件系统。
    - 重启从管道读取服务器日志的进程。
    - 以 root 身份重启 syslog 守护进程。
    - 以 root 身份找出杀毒软件的进程 ID。重启杀毒软件，并把数据目录排除在扫描范围之外。
    - 找出卡住的网络或 FUSE 挂载，并恢复它的连接。
  cases:
    signal:
      fix:
        - 断开调试器（如果有），然后恢复进程。在此期间已被取代的主节点会成为从节点。
    cgroup:
      fix:
        - 恢复容器运行。在此期间已被取代的主节点会成为从节点。
        - "以 root 身份解冻服务器的 systemd 单元；如果它在容器中，则取消容器的暂停。\
          在此期间已被取代的主节点会成为从节点。"
limit-reached:
  title: 系统的某项限制使服务器无法工作
  message: "{node:node} 只能使用 {amount:number} {resource}"
  impact: "受影响的操作会一再失败或等待。"
  words:
    resource:
      tasks: 个控制组任务（TasksMax、pids.max）：它无法 fork，所以无法保存
      processes: 个该用户的进程（ulimit -u）：它无法 fork，所以无法保存
      file_size: 字节的单个文件（ulimit -f）：保存到这个大小就会失败
      cpu: "% 的单个 CPU 时间（CPUQuota、cpu.max）：它一再停住，直到得到下一份时间"
      conntrack: 条由防火墙跟踪的连接（nf_conntrack_max）：已用去 99% 以上，新连接可能失败
      ports: 个对外连接的端口（ip_local_port_range）：它无法连接其他节点
  explain: "服务器想要的超过允许的数量时，系统会返回错误；服务器只是把它写进日志，并不明白其中的含义：\
    “fork: Resource temporarily unavailable” 是进程数的限制，“File too large” 是文件大小的限制。这些限制来自服务文件、\
    /etc/security/limits.conf、容器和内核；进程实际的限制见 /proc/PID/limits。"
  evidence:
    "cpu.stat of its cgroup": "所在 cgroup 的 cpu.stat"
    "throttled in {percent}% of CPU periods, excluding probes and scans": "{percent}% 的 CPU 周期被限流，不含探针和扫描"
    "currently using {used}% of the CPU limit": "当前用量为 CPU 限额的 {used}%"
    "{tracked} now": "当前 {tracked}"
  fix:
    - 在服务器的 systemd 单元中设置 TasksMax=infinity，并重新加载 systemd。
    - 调高容器的 pids_limit。
    - 调高 kubelet 的 podPidsLimit。
    - 然后保存数据集。保存成功后错误即会消除。
  cases:
    processes:
      fix:
        - 以 root 身份调高运行中进程的限制。要永久生效，请在服务器的 systemd 单元中设置 LimitNPROC=65535。
        - 在容器的设置或容器运行时中调高 ulimit“nproc”。重建主节点之前先做故障转移，因为它最新的数据尚未写盘。
        - 然后保存数据集。保存成功后错误即会消除。
    file_size:
      fix:
        - 把运行中进程的限制提高到其硬限制，以 root 身份还可以进一步提高。要永久生效，请在服务器的 systemd 单元中设置 LimitFSIZE=infinity。
        - 在容器的设置或容器运行时中调高 ulimit“fsize”。重建主节点之前先做故障转移，因为它最新的数据尚未写盘。
        - 然后保存数据集。保存成功后错误即会消除。
        - 如果 AOF 重写失败过，请重新执行。
    cpu:
      fix: &raise
        - 把服务器的 systemd 单元中的 CPUQuota 调高到至少 100%，并重新加载 systemd。
        - 把容器的 CPU 限制调高到至少一个 CPU（Docker 的 cpus，Kubernetes 的 limits.cpu）。
    cpu_now:
      fix: *raise
    cpu_earlier:
      message: "{node:node} 只能使用一个 CPU 的 {amount:number}%，在之前的负载下曾被限流"
      impact: 目前没有客户端在等待；同样的负载再出现时，它们又会等待。
      fix: *raise
    conntrack:
      fix:
        - 以 root 身份调高连接跟踪数的上限。
    ports:
      fix:
        - 以 root 身份扩大端口范围。
        - 在容器或 Pod 的 sysctls 中扩大 net.ipv4.ip_local_port_range。
        - 以 root 身份找出耗尽端口的客户端，并让它复用连接。
    ports_leaked:
      message: "{machine} 只允许 {node:node} 使用 {amount:number} 个对外连接的端口（ip_local_port_range）：\
        那里有客户端泄漏连接，耗尽了这些端口（ss -tnp 可以找出它）"
      fix:
        - 以 root 身份找出占用这些连接的客户端。重启该客户端，并让它关闭或复用连接。
disk-fails:
  title: 存放服务器数据的磁盘不在，或不能写入
  impact: 服务器可能无法保存到该磁盘{#cluster}，更新 nodes.conf 失败时还会退出{/cluster}。如果它是在空目录上启动的，则没有加载原有数据。
  explain: "文件系统出错时，内核会把它改为只读，以免继续损坏。/etc/fstab 中缺少的磁盘，或开机时挂载失败的磁盘，会留下一个空目录，服务器在上面像新的一样启动。"
  evidence:
    "/etc/fstab expects a disk on {mount_point}": "/etc/fstab 要求在 {mount_point} 挂载磁盘"
  fix:
    - 先把数据备份到另一块磁盘，再以 root 身份检查内核日志和磁盘的健康状况。
    - 更换磁盘之前，先生成切换到从节点的计划。
  cases:
    errors:
      message: "存放 {node:node} 数据的磁盘（{machine} 上的 {path}）有错误"
    unmounted:
      message: "存放 {node:node} 数据的磁盘（{machine} 上的 {path}）没有挂载"
      fix:
        - 以 root 身份挂载磁盘，然后查看启动服务器的计划。
        - 先停止服务器，再挂载 {mount_point}。运行中的服务器可能覆盖已挂载磁盘上的数据文件。
    read_only:
      message: "存放 {node:node} 数据的磁盘（{machine} 上的 {path}）是以只读方式挂载的"
      fix:
        - 以 root 身份把文件系统重新挂载为可读写。如果内核日志报告它有错误，请先修复文件系统。
        - "{node.volume_advice}"
    sandboxed:
      message: "{node:node} 的日志显示 {path} 是只读的，但该磁盘在 {machine} 上以读写方式挂载"
      fix:
        - "除非磁盘在该错误之后已重新挂载，否则请在服务器的 systemd 单元的 [Service] 部分加入 ReadWritePaths={path}，\
          并重新加载 systemd。这项修改在下次重启时生效。"
        - 在 {path} 挂载一个可写的卷。
        - 最新的数据只在内存中，因此请先检查现在能否停止服务器。
kernel-complains:
  title: 某台主机的内核报告了问题
  message: "{machine} 的内核报告：{kind}，最近一次在 {age_seconds:duration} 前"
  impact: 关于这台主机的其他问题都可能由此而来。
  words:
    kind:
      conntrack-full: 防火墙跟踪的连接过多，因而丢弃数据包
      neighbours-full: 邻居表已满，发往其他主机的数据包丢失
      hung-task: 有进程等待磁盘长达数分钟
      denied: AppArmor 或 SELinux 禁止了服务器的某个操作
      lockup: CPU 曾经停住
      file-max: 打开的文件过多
  explain: "内核的日志里有服务器无从知道的事：被丢弃的数据包、没有应答的磁盘、被安全模块禁止的文件。手动查看：dmesg -T 或 journalctl -k。"
  fix:
    - 调高主机的内核参数 net.netfilter.nf_conntrack_max。
    - 调高主机的内核参数 net.ipv4.neigh.default.gc_thresh3。
    - 调高主机的内核参数 fs.file-max。
    - 检查磁盘和存储网络。
    - 在 AppArmor 配置或 SELinux 策略中允许该访问，或把文件移到允许访问的目录。
    - 检查虚拟机管理程序为什么没有给该主机分配 CPU 时间。
    - 以 root 身份在内核日志中查看详情。
machine-differs:
  title: 出问题的节点所在的主机与其他主机不同
  message: "{node:node} {how}。与多数其他节点不同，它{what}"
  rests_on: "主机之间的差异"
  impact: 这个差异可能引起该症状，但也可能无关。
  words:
    how:
      slow: 很慢
      cut_off: 有连接失败
      filtered: 有连接被防火墙丢弃
      unresolved: 有连接因名字解析而失败
    what:
      nat: 所在的主机多了一条 NAT 规则
      resolver: 使用不同的 DNS 服务器
      io-limit: 的磁盘 I/O 受到限制
      memory-high: 在内存超过 memory.high 后会被限速
  explain: "集群中的主机通常配置相同。使用 --ssh 时，rcdoctor 会比较它们的地址、NAT 规则、DNS 服务器和 cgroup 限制。\
    只有当节点出现该差异可能引起的症状时才会报告。"
  evidence:
    "host of {node:node}, {kind}": "{node:node} 所在的主机，{kind}"
  fix:
    - 比较各台主机。如果这个差异不是有意的，请把该主机配置得与其他主机一致。
  cases:
    no_address:
      title: 节点的 IP 地址没有配置在它的主机上
      message: "{node:node} 无法访问，它的主机上没有配置这个 IP 地址"
      impact: 客户端、从节点和其他节点无法通过该地址连接它。
      fix:
        - 检查主机的地址。恢复原来的地址，或让节点通告新地址。
    not_started:
      title: 服务器的程序无法启动
      message: "{node:node} 没有在运行，它的主机报告了启动错误：{text}"
      impact: 客户端无法使用该服务器。
      fix:
        - 修复服务器的安装或它的启动命令，然后启动服务器。
main-thread-waits:
  title: 主线程大部分时间都在等待
  message: "{node:node} 的主线程大部分时间都在等待，很可能是在等待{what}"
  rests_on: "事件循环中没有使用 CPU 的时间"
  impact: "事件循环每轮约需 {cycle_ms:number} 毫秒，发往该节点的所有请求都会延迟。"
  words:
    what:
      fsync: 磁盘同步（appendfsync always）
      unknown: 处理器、磁盘、交换区或 DNS
  explain: "服务器统计事件循环的工作时间，内核统计该线程的 CPU 时间。两者之差就是服务器有事可做却做不了的时间。慢日志只包含命令执行期间的等待。"
  fix:
    - 把 AOF 移到更快的磁盘上。如果能接受崩溃时丢失一秒的写入，也可以改用 appendfsync everysec。
    - 检查主机是否 CPU 不足、在等待磁盘或在使用交换空间。
    - 检查容器的 CPU 限制、卷的速度，以及同一主机上的其他负载。
restart-loop:
  title: 有程序在不断重启服务器
  message: "{node:node} {how}后又被重启，十分钟内启动了 {times} 次{stage}"
  impact: "每次重启都会断开客户端。如果不是手动重启，原因可能是健康检查或进程管理器。"
  words:
    how: { shut_down: 被要求关闭, killed: 被杀死 }
    stage: { while_loading: ；它来不及加载数据, when_ready: "" }
  explain: "服务器能正常启动，也没有崩溃，所以是别的程序结束了它。不带密码的存活探针会这样，Type 与 daemonize、supervised 不匹配的 systemd unit 也会这样。"
  evidence:
    "{times} starts": "启动 {times} 次"
  fix:
    - 查明是什么停止了服务器。如果是 systemd，TimeoutStartSec 必须留出足够的时间加载数据集。
    - 查明是什么停止了容器。它的启动探针或启动宽限期必须留出足够的时间加载数据集。
    - 确认健康检查会进行认证，并且接受 LOADING 应答。
  cases:
    reported:
      title: 服务器反复启动，却始终未能就绪
      message: "{node:node} 总是在就绪之前被结束，且没有记录原因"
      cause: "可能是内存耗尽，也可能是加载数据期间健康检查或启动超时到期"
      rests_on: "日志中始终没有完成的启动"
      impact: 它不为任何客户端提供服务。
system-refuses:
  title: 系统拒绝了文件操作或 fork
  message: "{node:node} 无法写入它的文件，可能是因为{why}"
  rests_on: "权限和可用空间都没有问题，写入却仍然失败"
  impact: "如果节点重启，尚未写入磁盘的变更会丢失。"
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
  explain: "服务器会把系统返回的错误写入日志。这些错误大多只有一两种原因。只有当另一项发现表明节点仍在失败时，本规则才指出原因。"
  fix:
    - 在服务器 systemd 单元的 SystemCallFilter= 中允许系统调用 clone。
    - 在容器的 seccomp 配置中允许系统调用 clone。
    - 检查数据文件。它们必须属于服务器的用户，并且不能带有不可变属性（i）。
    - 挂载数据目录，而不是单个文件。
    - 让数据目录及其子目录位于同一个文件系统。
    - 重命名占用 RDB 文件路径的目录，然后保存数据集。挂载不存在的文件时，Docker 会创建这样的目录。
    - 找出占用数据文件路径的目录。挂载不存在的文件时，Docker 会创建这样的目录。
    - 重新挂载该卷，然后重启服务器。主节点需要先故障转移，因为它的最新数据不在磁盘上。
    - 数据目录必须位于本地文件系统上。如果服务器在没有其数据文件的新目录中启动，就会丢失数据。
    - 给主机或容器增加内存。保存期间被修改的页面需要额外的内存。
    - 以 root 身份检查并调高服务器用户的磁盘配额。
    - 扩容数据卷。
container-down:
  title: 服务器的容器没有运行
  message: "{pod} 已停止：它以退出码 {exit_code} 结束"
  impact: 它的客户端得不到应答，它的那份数据无法使用。
  explain: "Kubernetes 和 Docker 知道容器为什么没有运行：无法调度、缺少镜像或 Secret、卷无法挂载，或者服务器每次启动后很快就退出。最后一种情况的原因写在那次运行的日志里，rcdoctor 也会读取它。"
  evidence:
    "status of {pod}": "{pod} 的状态"
    "{state}, {restarts:plural(restart)}": "{state}，重启 {restarts:number} 次"
    "last exited {age_seconds:duration} ago with code {exit_code}": "上次退出在 {age_seconds:duration}前，退出码 {exit_code}"
  fix:
    - 查看容器最后的输出。
    - 启动容器。
  cases:
    deleted:
      title: 服务器的 Pod 正在被删除
      message: "Pod {pod} 正在被删除，其中的服务器没有应答"
      fix:
        - 等待替代 {pod} 的 Pod。一直处于 Terminating 的 Pod 可能位于已丢失的主机上。只有确定该主机已关机时才可强制删除，否则两个服务器可能会使用同一个卷。
    being_deleted:
      title: 服务器的 Pod 正在被删除
      message: "Pod {pod} 正在被删除，但其中的服务器仍在运行"
      impact: 该服务器即将停止，因此不能作为故障转移的候选。
      fix:
        - 等待替代 {pod} 的 Pod，然后重新扫描。
    keeps_ending:
      title: 服务器的容器每次启动后都会退出
      message: "{pod} 不断退出：已重启 {restarts:number} 次，最后的退出码是 {exit_code}"
      fix:
        - 查看上一次运行的日志，并排除其中报告的错误。
    not_started:
      title: 服务器的容器无法启动
      message: "{pod} 无法启动（{waiting}）"
      cause: "{detail}"
      fix:
        - 补上缺少的镜像、Secret、卷或资源。详情见容器的状态。
    starting:
      message: "{pod} 还没有启动"
      fix:
        - 如果容器迟迟不启动，请从它的状态中查找原因。
    paused:
      title: 服务器的容器被暂停
      message: "{pod} 被暂停了"
      fix:
        - 恢复容器运行。
probe-fails:
  title: 探针失败导致服务器被杀死
  message: "{pod} 因为 {probe} 探针失败而被杀死了 {kills:number} 次"
  cause: "{why}"
  impact: 每次重启都会断开服务器的所有客户端。
  words:
    why:
      loading: 探针没有等服务器加载完数据
      password: 探针没有服务器的密码
      other: ""
  explain: "存活探针或启动探针失败时，Kubernetes 会重启容器；就绪探针失败时，会把 Pod 从 Service 中移除。加载大量数据的服务器会长时间应答 LOADING；只接受 PONG 的探针会杀死它。"
  evidence:
    "the {probe} probe of {pod}, {age_seconds:duration} ago": "{pod} 的 {probe} 探针，{age_seconds:duration}前"
  fix:
    - 让存活探针接受 LOADING，或添加一个启动探针，留出足够的时间加载数据集。
    - 通过环境变量 REDISCLI_AUTH 把服务器的密码提供给探针。
    - 检查探针的命令、超时时间和最近的输出。
  cases:
    not_ready:
      title: 服务器有应答，但它的探针失败
      message: "{pod} 被视为未就绪，因为它的 {probe} 探针失败"
      impact: 等待该容器就绪的组件都会受阻，例如滚动更新或 Kubernetes Service。
scaled-down:
  title: StatefulSet 被缩容到小于集群的规模
  message: "没有 Pod 拥有 {node:node} 的地址"
  cause: "StatefulSet {workload} 只需要 {wanted:number} 个 Pod，而集群有 {members} 个成员"
  impact: 只存在于被删除 Pod 上的数据无法访问；它们的卷还在。
  explain: "Kubernetes 会删除编号最大的 Pod，不管它们的角色是什么，也不会通知集群。它们的卷声明会保留，所以再次扩容后，同样的节点会带着数据回来。"
  evidence:
    "the StatefulSet {workload}": "StatefulSet {workload}"
    "replicas: {wanted}; {spare:plural(claim)} left by removed pods":
      "replicas: {wanted}；已移除的 Pod 留下 {spare:number} 个卷声明"
  fix:
    - 除非有意移除该节点，否则请把 StatefulSet 重新扩容。缩容之前，应先迁走编号最大的几个 Pod 上的槽，并把这些节点移出集群。
