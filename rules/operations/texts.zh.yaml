config-file-gone:
  title: 运行中节点的配置文件已被删除
  message: "{node:node} 是用 {path} 启动的，而这个文件已不存在"
  impact: 现在没有影响；但节点无法再用该文件启动。
  explain: "服务器只在启动时读取一次配置文件。之后文件被删除或移走，在下次重启之前不会有任何影响。手动查看：INFO \
    server 中的 config_file，再对该路径执行 ls。"
  fix:
    - 恢复配置文件。如果没有副本，让运行中的服务器写一个新文件。目录必须存在，且服务器的用户对它有写权限。
    - 重新添加原有的 include 和 rename-command 行，因为服务器不会恢复它们。
end-of-life-version:
  title: 已无人维护的服务器版本
  message: "{nodes:number} 个节点运行的 Redis {version} 已停止维护。{line} 系列的最后一个版本发布于 {since} 年"
  impact: 以后发现的缺陷和安全漏洞不会在这个系列中修复。
  explain: "项目只为最新的几个版本系列提供修复。发行版可能把修复移植到旧版本而不改变版本号：这时以软件包的版本为准。\
    Valkey 是独立的项目，有自己的版本号：它的 7.2 仍在维护。"
  fix:
    - "规划滚动升级到仍在维护的版本 NEW_VERSION，例如 redis-8.2 或 valkey-9.1。请先备份数据，因为旧版本读不了新版本的文\
      件。"
measurement-incomplete:
  title: 负载测量不完整
  message: "{reason}"
  impact: 可能遗漏了某个原因或客户端。
  words:
    reason:
      no_answer: "{nodes} 在测量的全部或部分时间内没有应答"
      skipped: 未测量：CPU 使用率最低的 {count:number} 个节点（{nodes}）。提高 --parallel 可以同时测量更多节点
      reset: "{nodes} 的负载未知：每次测量期间它的计数器都被重置。如果有任务在运行 CONFIG RESETSTAT，请暂停它，或者缩短 --for"
      too_many_clients: 没有列出 {nodes} 的客户端：连接数超过 10,000，CLIENT LIST 可能让它停顿
      refused: "{nodes} 拒绝了 {commands}，因此可能遗漏原因或客户端。请使用有该权限的 --user"
  explain: 测量需要到每个节点的两个连接、期间不被重置的计数器，以及运行 INFO、CLIENT LIST、SLOWLOG 和 SCAN 的权限。它只能显示测量期间发生的事。
  fix:
    - 如果问题时有时无，请把它记录下来。
  cases:
    unaccounted:
      message: "{node:node} 上有 {amount:number} 毫秒无法归属：它们属于 {command}，但服务器没有显示其中多少调用来自脚本"
    quiet:
      message: 测量只覆盖 {seconds} 秒。如果问题时有时无，请加大 --for，或者保持 watch 运行：它会记录是谁造成了停顿
mixed-versions:
  title: 各节点运行不同的版本，而且已持续一天
  message: "{old_nodes:number} 个节点运行 {old_version}（{old_node:node}），{new_nodes:number} 个运行 {new_version}（\
    {new_node:node}）"
  impact: 旧版从节点读不了新版主节点的数据，节点会漏掉别人告诉它的信息，有些功能只在部分节点上可用。
  explain: "两个版本的集群只应在滚动升级期间存在。旧版本读不了新的 RDB 格式：故障转移到新版本节点之后，旧版本的从节点无\
    法同步。7.0 与 7.2 之间会丢失分片 ID，新命令和函数在旧版本的节点上会失败。总线消息的扩展（主机名、分片 ID）是 7.0 \
    引入的。Redis 7.2.0 到 7.2.6 以及 7.4.0 到 7.4.1 会把它们发给所有节点，而 7.0 之前的节点读不了这样的消息。更新的版\
    本和 Valkey 会先询问对方。手动查看：每个节点 INFO server 中的 redis_version。"
  evidence:
    "{versions} versions, the last start was {last_start_seconds:duration} ago":
      "{versions} 个版本，最近一次启动在 {last_start_seconds:duration}前"
    "the bus": "集群总线"
    "{with_extensions} with extensions, {without_extensions} without: {node}, frame {frame}":
      "{with_extensions} 个带扩展，{without_extensions} 个不带：{node}，第 {frame} 帧"
  fix:
    - 列出并完成升级的剩余步骤。从节点接管之前，绝不要重启主节点。
  cases:
    capture:
      title: 新旧软件的节点共用集群总线
      message: "{with_extensions:number} 个节点在总线上发送扩展，{without_extensions:number} 个不发送，其中有 {node:node}"
      rests_on: "集群总线消息中的扩展"
      impact: 旧版本的从节点可能无法从新版本的主节点同步。
      fix:
        - 尽快升级旧节点，从节点优先。只要还有 7.0 之前的节点，就不要使用 Redis 7.2.0 至 7.2.6 和 7.4.0 至 7.4.1。
toolchain:
  title: 这里缺少这个集群需要的工具，或者工具不能用
  message: "在 {machine} 上：{problem}"
  impact: 从这台主机搭建或修复集群的下一步会停在那里。
  words:
    problem:
      no_client: 搜索路径中既没有 redis-cli，也没有 valkey-cli
      no_server: 搜索路径和该目录中既没有 redis-server，也没有 valkey-server
      old_client: 这里的 redis-cli 早于 5.0，没有 --cluster，而 5.0 及以后的服务器需要它
      old_manager: "{path} 不支持 5.0 及以后的服务器"
      no_ruby: redis-trib.rb 需要 Ruby，而这里没有安装
      old_ruby: "Ruby {version} 早于 redis gem 所需的 2.2.2"
      no_openssl: "编译 Ruby 时没有包含 OpenSSL，所以 gem 无法下载：\"Unable to require openssl\""
      no_zlib: 编译 Ruby 时没有包含 zlib，所以 gem 无法解压
      no_gem: "redis-trib.rb 需要 redis gem：\"cannot load such file -- redis\""
      new_gem: "redis gem {version} 缺少 redis-trib.rb 使用的调用：reshard 和 fix 会中途失败"
      no_cluster_option: 取代 redis-trib.rb 的 redis-cli --cluster 从 5.0 开始才有
      no_user_option: default 以外的用户需要 --user 选项，从 6.0 开始才有
  explain: "5.0 之前的服务器由 redis-trib.rb 管理，它是随源代码提供的 Ruby 脚本：需要 Ruby 2.2.2 或更高版本和 redis \
    gem，而 Ruby 需要 OpenSSL 和 zlib 才能获取 gem。redis gem 4.0 去掉了 redis-trib 使用的一个调用：create 仍然有效，\
    reshard 和 fix 却会在槽移动到一半时停止。从 5.0 起，redis-cli --cluster 不用 Ruby 就能完成同样的工作。较新的 \
    redis-cli 或 valkey-cli 能用于较旧的服务器；较旧的只能在它认识的命令范围内用于较新的服务器。rcdoctor 只查询搜索路径\
    中程序的版本，不会启动被检查的目录中的任何程序。"
  evidence:
    "version {version}": "版本 {version}"
  fix:
    - 在 {machine} 上以 root 身份安装或升级这些软件包：{packages}。
    - 重新编译 OpenSSL 扩展。如果失败，请重新编译 Ruby。
    - 重新编译 zlib 扩展。如果失败，请重新编译 Ruby。
    - 在 {machine} 上安装 redis-trib.rb 支持的 redis gem 版本。
    - 移除较新的 gem，除非其他应用需要它。
    - 请改用 Redis 5.0 起命令行客户端内置的集群管理功能，不要再用 redis-trib.rb。
  cases:
    too_old:
      title: 这里的命令行工具对这个集群来说太旧
      message: "{machine} 上的 {tool} 太旧：{problem}"
      impact: 教程和本程序给出的命令在那里会失败，或者挂起。
      fix:
        - 在 {machine} 上安装新版命令行客户端。在 Debian 和 Ubuntu 上，软件包是 redis-tools 或 valkey-tools。
unexplained:
  title: 有其他发现未能解释的异常
  message: "{node:node} 的情况与健康的服务器不同：{text}"
  impact: 未知：rcdoctor 没有对应的规则，应由人来查看。
  explain: "规则只认识已知的故障。没有规则提到、却仍然不正常的情况列在这里：不是 ok 的状态、客户端此刻或直到抓包结束都\
    得到的错误、日志中新的警告。"
  evidence:
    "-{name}: first in frame {first_frame}": "-{name}：首次在第 {first_frame} 帧"
    "a Sentinel that does not know the command SENTINEL (rename-command)": "不认识 SENTINEL 命令的 Sentinel（rename-command）"
  fix:
    - 查看该节点的日志，并了解最近有什么变更。
  cases:
    logged:
      title: 服务器记录了其他发现无法解释的警告
      message: "{node:node} 的日志记录（{times}）：{text}"
      impact: 未知：rcdoctor 无法从这些行判断原因。
      fix:
        - 查明第一次出现之前发生了什么变化。警告也可能来自模块或脚本。
    newer_peer:
      title: 节点忽略了较新节点在集群总线上发送的数据
      message: "{node:node} 忽略了较新节点发送的额外数据（{times}）：{text}"
      impact: 集群不受影响，但较新节点的每条消息都会使日志增长。
      fix:
        - 把该节点升级到其他节点的版本。
    made_replica:
      title: 客户端把服务器变成了从节点
      message: "一个客户端把 {node:node} 变成了从节点：{text}"
      impact: 从节点默认以 READONLY 拒绝写入。全量同步会用主节点的数据替换它的数据。
      fix:
        - 日志行中“addr=”之后是该客户端的地址。如果你不认识该客户端或主节点，请对不受信任的主机关闭端口，设置密码，
          并把服务器视为已被入侵。
    past:
      title: 服务器早先出现过问题
      message: "{node:node} 早先的日志记录（{times}）：{text}"
      impact: 日志末尾没有显示任何影响。
      fix:
        - 要检查那段时间，请复制一份日志，截取到最后一次出现为止，再扫描它。
    capture:
      title: 其他发现无法解释的错误
      message: "直到抓包结束，{node:node} 都以 {name} 应答 {command}：{count:number} 次，首次在第 {first_frame} 帧"
      impact: "这些请求会失败。"
      fix:
        - 抓包中看不出原因，请直接扫描该节点。
  words:
    times:
      undated: "{count:number} 次"
      once: "{last_at:time}"
      often: "{first_at:time} 至 {last_at:time} 共 {count:number} 次"
limit-ahead:
  title: 内存、连接或缓冲区即将达到上限
  message: "{node:node} 将在 {seconds_left:duration}后达到 maxmemory：它每分钟增长 {per_minute:bytes}"
  rests_on: "近期的增长速度"
  impact: 届时它会以 OOM 拒绝写入。
  explain: "监视会比较每个节点最近三分钟的内存和连接数。它会报告稳定的增长，以及照此速度距离上限的时间。逐渐放缓的增长，或者没有超过此前峰值的增长，不会被报告。"
  evidence:
    "{node:node} INFO, over {seconds:duration}": "{node:node} INFO，历时 {seconds:duration}"
    "{amount:number} of {maximum:number}": "{amount:number}，上限 {maximum:number}"
  fix:
    - 查看是哪些键或客户端占用了内存。
  cases:
    connections:
      message: "{node:node} 将在 {seconds_left:duration}后达到 maxclients：每分钟增加 {per_minute:number} 个连接，多数来自 {client_host}"
      impact: 届时它会拒绝新的客户端、从节点和运维人员。
      fix:
        - 查看是哪个客户端占用了连接。
    buffer:
      message: "{node:node} 将在 {seconds_left:duration}内断开 {client_host} 上的 {kind} 客户端：它未读取的数据每分钟增长 {per_minute:bytes}"
      impact: 订阅者会丢失这些消息，从节点可能需要全量同步。
      fix:
        - 让客户端读得更快，或者减少发给它的数据。
        - 如果只是短暂的高峰且主机有空闲内存，请查看当前的上限，并提高 {kind} 客户端的上限。
