bad-acl-file:
  title: aclfile 中有服务器不接受的行
  message: "{file}:{line}：{text}"
  impact: 服务器会因这个文件而拒绝启动，ACL LOAD 会拒绝整个文件。
  explain: "aclfile 中每行定义一个用户，格式为 “user NAME RULES”，Redis 8.8 起还允许注释。服务器启动时遇到其他内\
    容，会报 “Aborting startup because of ACL errors” 并退出；在运行中的服务器上执行 ACL LOAD，则什么也不会改变。这里不\
    引用该行的内容，因为其中可能有密码。"
  fix:
    - 在服务器下次启动之前，更正 {file} 的第 {line} 行。
  cases:
    unknown_version:
      title: aclfile 中有大多数服务器版本不接受的行
      message: "{file}:{line} 可能无效：{text}"
      impact: 服务器的版本未知。如果服务器拒绝这一行，它就无法启动。
bus-port-collision:
  title: 集群总线端口已被占用或不可用
  message: "{file} 的总线端口 {bus_port} 是 {other_file} 的{use}端口"
  impact: 打不开总线端口的服务器会退出；Redis 3.0 甚至可能启动，并监听在其他节点找不到的端口上。
  words:
    use:
      client: 客户端
      tls: " TLS "
      bus: 总线
  explain: "集群中的每个节点监听两个端口：客户端端口，以及节点之间通信用的集群总线端口。配置文件中通常不写总线端口：它\
    等于客户端端口 + 10000（tls-cluster 为 yes 时，等于 TLS 端口 + 10000），或者由 Redis 7.0 引入的 cluster-port 指定。\
    所以 9001 还会占用 19001，另一个使用 19001 端口的节点就会与它冲突。端口号最大为 65535，因此没有 cluster-port 时，客\
    户端端口最大为 55535。服务器会报 “Failed listening on port 19001 (cluster), aborting” 或 “Redis port number too \
    high”；如果它以守护进程方式运行，又没有 logfile，就没有人看得到这些信息。"
  evidence:
    "implies bus port {bus_port}": "对应的总线端口为 {bus_port}"
    "{other} needs that port": "{other} 需要该端口"
  fix:
    - 修改 {place} 处的端口。各客户端端口之差应小于 10000，且不大于 55535，例如 7000 到 7005。
    - 从 7.0 起，也可以把总线端口设为未使用的端口 FREE_PORT。已加入集群的节点随后需要用新的总线端口重新引入。
  cases:
    too_high:
      message: "{file} 的总线端口 {bus_port} 超过了 65535（最大的端口号）"
cluster-mode-off:
  title: 集群的配置文件中有一个没有打开集群模式
  message: "{file} 没有写 cluster-enabled yes，与旁边的 {enabled:number} 个文件不同"
  impact: 服务器会作为单机启动：它不打开总线端口，无法加入集群，对 CLUSTER 命令应答错误。
  explain: "服务器是否处于集群模式，在启动时就已确定，CONFIG SET 无法更改。没有 cluster-enabled yes，它就没有节点 ID、\
    nodes.conf 和总线端口，对 CLUSTER MEET 应答 “ERR This instance has cluster support disabled”。redis-cli --cluster \
    create 会停在这个节点上。这条指令常常是这样丢失的：文件是从单机服务器复制来的，指令写在没有被 include 的文件里，或\
    者出现了两次，而以最后一次为准。"
  evidence:
    "cluster-enabled yes is missing": "缺少 cluster-enabled yes"
  fix:
    - 在已停止节点的配置文件中开启集群模式
    - 确认该服务器只在数据库 0 中有键，因为集群模式不提供其他数据库。然后添加这一行。
    - 然后重启服务器。
critical-config-drift:
  title: 某个节点的配置与其他节点不同
  message: "{node:node} 的 {name} 为 {quote}{value}{quote}，而其他 {nodes_usual:number} 个节点为 {quote}{usual}{quote}"
  impact: 这个节点在负载高或出故障时可能表现不同；故障转移之后，它所在的分片也会如此。
  explain: "集群不会同步设置：每个节点的设置都来自它自己的配置文件，以及只对它执行过的 CONFIG SET。紧急情况下只在一个节\
    点上改过的值，或者修改之前就复制走的文件，会一直与其他节点不同，直到有人发现。这很重要，因为角色会变。内存更小、淘\
    汰策略不同、没有持久化或者缓冲区更小的从节点，恰恰会在最糟糕的时刻带着这些设置接管。端口、地址、目录、文件名和密码\
    等本来就属于单个节点的设置，不在这里比较。"
  fix:
    - 把 {node} 改成与其他节点相同的值
    - 先检查该节点的内存用量。调低上限或更换策略可能立即导致键被淘汰或写入被拒绝。
    - 把该节点设为其他节点使用的值。如果它自己的值才是想要的，则改为修改其他节点。
daemonize-under-supervisor:
  title: daemonize 设置与 systemd 服务类型不匹配
  message: "{source}（Type={type}）启动 {node:node}，而 daemonize 为 {daemonize}"
  impact: 如果用这个单元启动服务器，systemd 会认为服务已退出或启动失败，并停止服务器。
  explain: "daemonize 为 yes 时，服务器转入后台，最初启动的进程随即结束。Type=simple、exec 或 notify 的服务会认为服务器\
    已经停止；Type=forking 的服务则正在等待这一刻，等不到就会超时放弃。"
  fix:
    - 把 daemonize 设为 Type={type} 的单元所需的值。如果 {source} 传入了 --daemonize，也要修改该选项并重新加载 systemd。
    - Type=notify 还要求服务器编译时启用了 systemd 支持。否则请改用 Type=simple。
  cases:
    container:
      title: 容器的主进程转入后台
      message: "{place}：daemonize 为 yes，{node:node} 所在容器的主进程会立即退出"
      impact: 容器以退出码 0 停止，服务器也随之停止。
      fix:
        - 在 {place} 处把 daemonize 设为 no。
masterauth-missing-in-file:
  title: 配置文件中只有两个密码之一
  message: "{file} 设置了 {present}，但没有设置 {absent}"
  impact: 一旦这个节点与它的主节点或从节点的密码不一致，复制就会悄悄停止，副本越来越旧。
  explain: "requirepass 是节点要求每个连接者提供的密码。masterauth 是它作为从节点连接主节点时发送的密码。在集群中，每个\
    节点都可能是其中任何一种角色：故障转移会把从节点变成主节点，旧主节点回来时则成为它的从节点。所以每个文件都需要这两\
    项，并使用同一个密码。只有 requirepass 时，使用同一密码的主节点都会拒绝这个节点：它的日志反复出现 “NOAUTH \
    Authentication required”。只有 masterauth 时，它对所有人敞开；等它自己成为主节点，其他节点发来它不认识的密码，收到\
    错误后就会放弃。启动时不会有任何警告：集群总线不使用密码，所以 CLUSTER NODES 和 cluster_state 看起来一切正常。"
  evidence:
    "no {absent}": "没有 {absent}"
  fix:
    - 把缺少的密码写入已停止节点的配置文件
    - 在配置文件中加入 {absent}。SHARED_PASSWORD 是 {present} 已使用的密码。
    - 同时在运行中的服务器上设置该密码。
    - 在 requirepass 生效之前，把密码配置给所有客户端，并在所有节点上把它设为 masterauth。
file-not-read:
  title: 挂载的配置文件没有被读取
  message: "{place}：{path} 已挂载到 {workload}，但服务器启动时没有使用它"
  impact: 该文件中的设置都不生效，包括密码、限制和持久化。
  explain: |
    服务器的配置文件没有默认路径。它只读取作为第一个参数的文件，而官方镜像不传入任何文件。
    手动查看：INFO server 中的 config_file。
  evidence:
    "neither the command nor an include refers to {path}": "启动命令和 include 都没有引用 {path}"
  fix:
    - 先检查 {path}。如果它修改了 dir 或 dbfilename，或启用了 appendonly，服务器将不会加载现有的 RDB
      文件。如果像默认配置文件那样设置了“bind 127.0.0.1”，其他容器将无法连接。
    - 在 command 或 args 中，把 {path} 作为服务器的第一个参数。
no-config-file:
  title: 节点无法保存对它所做的设置
  message: "{node:node} 无法把设置写入文件：它启动时没有指定配置文件"
  impact: 运行期间所做的一切设置和修复（包括密码）在下次重启后都会丢失。
  explain: "CONFIG REWRITE 把运行中的设置写入启动服务器时所用的配置文件。如果没有这样的文件，会应答 “The server is \
    running without a config file”；如果服务器的用户对文件或目录没有写权限，则会返回系统错误。最常见的情况是容器只用命\
    令行选项启动服务器。"
  fix:
    - 把服务器的选项写入配置文件，并在下次重启时把该文件作为第一个参数。服务器的用户必须能写入该文件及其目录。
    - 把所有设置放在容器的参数中，或者挂载配置文件并把它作为第一个参数。
  cases:
    rewrite_failed:
      message: "{node:node} 无法把设置写入文件：CONFIG REWRITE 失败"
      fix:
        - 运行该进程的用户需要对配置文件及其目录有写权限。如果该目录是 /etc 等系统目录，请改用一个专用的子目录。如果该文件是有意设为只读的，请修改它的部署来源。
        - 然后持久化运行中的设置。
        - 在挂载文件的来源处（例如 ConfigMap）修改，或者用该文件的可写副本启动服务器。
node-timeout-too-high:
  title: cluster-node-timeout 超过一分钟
  message: "{nodes:number} 个节点等待 {timeout_ms:number} 毫秒后才怀疑没有回应的节点"
  impact: 主节点宕机后，它的槽至少有这么长时间不可用。
  explain: "节点沉默超过 cluster-node-timeout 后才会被怀疑，多数主节点都同意后才会被标记为 FAIL；在那之后，从节点才能参\
    加选举。超时长达数分钟，就意味着主节点宕机后，它的槽会有数分钟一直出错。这么长的值，多半是有人在迁移大键或启动缓慢\
    时临时调高，之后忘了改回来。"
  fix:
    - 除非确实需要这么长的超时，否则在每个节点上恢复默认的 15 秒。
node-timeout-too-low:
  title: 节点超时相对于节点的停顿时间过短
  message: "{node:node} 停顿了 {pause_ms:number} 毫秒（{what}），而 cluster-node-timeout 为 {timeout_ms:number} 毫秒"
  impact: 下一次这样的停顿就可能使这个节点被标记为 FAIL 并被取代，尽管它是健康的。
  explain: "服务器用一个线程工作：执行慢命令、为持久化而 fork 或等待磁盘时，它既不应答客户端，也不应答集群总线。如果沉\
    默时间达到 cluster-node-timeout，其他节点就会把它标记为 FAIL，由从节点接管。片刻之后旧主节点恢复，它在此期间接受的\
    写入就会丢失。超时至少应当是这份数据正常情况下最长停顿的两倍。或者就要消除停顿：一次性删除的大键、KEYS 或耗时的脚\
    本、在透明大页下对大进程执行的 fork。"
  evidence:
    "{what}: {pause_ms:number} ms": "{what}：{pause_ms:number} 毫秒"
  fix:
    - 在每个节点上让超时长于这样的停顿
    - 查明节点停顿的原因。
    - 如果这样的停顿属于正常情况，在每个节点上把超时调到最长停顿的两倍以上。故障转移也会相应推迟。
  cases:
    measured:
      message: "{node:node} 有 {pause_ms:number} 毫秒没有应答 PING，而 cluster-node-timeout 是 {timeout_ms} 毫秒"
passwords-differ-in-files:
  title: 各节点配置文件中的密码不一致
  message: "{node:node} 的 {name} 与其他 {targets:number} 个节点配置的密码不一致（见 {place}）"
  impact: 这样启动后它们无法互相跟随：副本保持为空或陈旧，故障转移也不起作用。
  explain: "masterauth 是节点发送给主节点的密码，requirepass 是主节点要求的密码。集群中任何节点都可能成为另一个节点的从\
    节点，所以所有文件都需要相同的这两行。集群总线不使用密码：CLUSTER NODES 和 cluster_state 看起来正常，只有日志反复出\
    现 “Unable to AUTH to MASTER”。这里只比较密码，从不保存。"
  evidence:
    "{name} <set>, different from the other nodes": "{name} <已设置>，与其他节点不同"
  fix:
    - 在这两行中都使用其他节点的密码 SHARED_PASSWORD。
    - Sentinel 也需要同一个密码，否则它们会认为服务器已下线。
port-used-twice:
  title: 两个节点将监听同一个端口
  message: "{file} 和 {other_file} 都使用端口 {port}{how}"
  impact: 后启动的服务器会退出，集群的节点比计划少。
  words:
    how:
      overridden: ，因为它们包含的一个文件覆盖了各自的端口
      included: ，由它们包含的一个文件设置
      several: ，还有其他文件
      two: ""
    kind: { port: 主机端口, address: 地址 }
  explain: "主机上的一个端口只能属于一个进程。第二个想使用它的服务器会报 “Could not create server TCP listening \
    socket: Address already in use” 并退出。如果 daemonize 为 yes 又没有 logfile，就没有人看得到这条信息：shell 显示成\
    功，CLUSTER NODES 却少了一个节点。通常是复制了目录，却忘了修改端口。没有 port 指令的文件使用 6379。"
  evidence:
    "sets a different port, which a later line overrides": "设置了另一个端口，但被后面的行覆盖"
  fix:
    - 从被包含文件的 {shared} 处删除端口，并在每台服务器自己的文件中设置不同的端口。
    - 修改 {place} 或 {other_place} 处的端口。在集群模式下，新端口 + 10000 也必须空闲。
    - 查看哪些端口已被占用。
  cases:
    compose:
      title: 两个容器使用同一个主机端口或地址
      message: "{place}：{service} 和 {other} 都使用{kind} {claimed}"
      impact: 后启动的容器会失败，节点比计划少。
      fix:
        - 在 {place} 处修改 {service} 的{kind} {claimed}。如果服务器宣告了这个值，也要一并修改。
possible-typo:
  title: 配置文件或 ACL 文件中有一行可能会被服务器拒绝
  message: "{file}:{line} 可能无效：{fault}"
  impact: 如果服务器拒绝这一行，它就无法启动。它的版本未知，或者比这个 rcdoctor 更新。
  words:
    fault:
      named: "指令 {text} 未知，可能应为 {nearest}"
      unnamed: 这一行不是以已知的指令开头（它可能含有密码，因此不引用）
      value: "{text}"
  explain: "新版本会增加指令、取值和 ACL 规则。因此，只有在已知读取该文件的服务器会拒绝某一行时，rcdoctor 才把不认识的\
    行报告为错误。版本来自运行中的服务器、镜像的标签或 --server。版本未知时，说明文字和明显的拼写错误仍然是错误。手动\
    查看：在空目录中、用另一个端口，以该文件的副本启动同一版本的服务器。"
  fix:
    - 改正指令的名称
    - 对照所用服务器版本的文档，检查 {file} 的第 {line} 行。
refused-by-server:
  title: 配置文件中有一行会使服务器无法启动
  message: "{file}:{line}：{text}"
  impact: 服务器会因这个文件而拒绝启动，节点在下次重启后会缺席。
  words:
    fault:
      named: "没有服务器认识指令 {text}{hint}"
      plain_text: "这一行是说明文字，不是指令；注释要以 # 开头"
      prose: "这一行是说明文字，不是指令；注释要以 # 开头"
      no_space: "指令和值之间要用空格分隔，不能用 : 或 ="
      invisible_character: 指令中有不可见字符（字节顺序标记或不换行空格）
      not_shown: 这一行不是以已知的指令开头（它可能含有密码，因此不引用）
    hint:
      none: ""
      nearest: "，可能应为 {nearest}"
  explain: "服务器逐行读取配置文件，遇到第一行不能接受的内容就退出：不认识的指令，类型不对或超出范围的值，不认识的单\
    位，没有闭合的引号，不存在的 include 文件。读完之后，如果有互相矛盾的行（集群模式下的 replicaof），或者缺少目录或文\
    件，它也会退出。已在运行的节点不受影响，错误要到下次重启才会暴露。已知的是 Redis 3.0 到 8.12 和 Valkey 7.2 到 9.2 的\
    指令，以及 Redis 6.2 到 8.12 或 Valkey 8.1 到 9.2 接受的值。新的服务器接受旧的写法（slave-priority），反过来则不行。\
    与已知名称都不相近的名称可能来自更新的服务器，不会报告，模块的指令也一样。只有当名称几乎不可能是误写成单独一行的密\
    码时，才会显示它。"
  evidence:
    "supported since Redis {redis_since}": "从 Redis {redis_since} 起支持"
    "supported since Valkey {valkey_since}": "从 Valkey {valkey_since} 起支持"
  fix:
    - 在服务器下次启动之前，更正 {file} 的第 {line} 行。
  cases:
    unknown_directive:
      title: 配置文件中有一行不是已知的指令
      message: "{file}:{line}：{fault}"
      fix:
        - 改正该行；如果服务器没有运行，就启动它
        - 在服务器下次启动之前，更正或删除 {file} 的第 {line} 行。
    newer_directive:
      title: 配置文件中有这里的服务器不认识的指令
      message: "{file}:{line}：{server} 不认识指令 {name}"
      fix:
        - 使用支持 {name} 的服务器版本，或者改用该设置的旧名称。只有不需要该设置时才删除这一行。
relative-dir:
  title: 节点的数据目录取决于从哪里启动
  message: "{place}：dir {value} 是相对于启动服务器时所在目录的路径"
  impact: 从别处启动时，它找不到自己的数据和 nodes.conf：启动后没有数据，节点 ID 也是新的，集群不认识它。
  explain: "相对路径的 dir 以启动服务器的 shell 或服务的当前目录为准。主机重启之后，当前目录常常与安装那天不同。于是 \
    nodes.conf “不见了”，节点生成新的 ID，旧的 ID 则作为幽灵节点留在集群中。使用绝对路径就不会有这种意外。"
  fix:
    - 把 DATA_DIRECTORY 设为保存该节点 nodes.conf 和数据文件的目录的绝对路径。对于运行中的节点，CONFIG GET dir 会显示该路径。
running-differs-from-file:
  title: 节点运行时的设置与配置文件不同
  message: "{node:node} 运行时有 {settings:number} 项设置不在 {file} 中：{names}"
  impact: 下次重启时节点会改用配置文件中的值，除非命令行选项覆盖了它们。
  explain: "CONFIG SET 只改变运行中的服务器。重启、崩溃或被进程管理程序重新拉起之后，又会回到配置文件中的设置。反过来，\
    在文件中修改过的行，要到下次启动才生效。比较之前，已统一了单位、旧名称（slave-*）和单词顺序；文件中没有的行按默认值\
    处理。不要等到意外重启时，才去弄清两者中哪一个才是本意。"
  fix:
    - 把运行中的值写入文件
    - 如果运行中的值是正确的，把它们写入配置文件。否则跳过这条命令，在服务器上恢复文件中的值。
    - 如果这些设置不是命令行选项，请手动更正配置文件。如果多个服务器共用该文件，不要使用 CONFIG REWRITE。
shutdown-failover:
  title: 关闭时的故障转移不能按配置工作
  message: '{node:node} 的 {name} 为 "{value}"，但是{reason}'
  impact: 主节点被停止或杀死后，其槽可能在 cluster-node-timeout 到期之前不可用。
  words:
    reason:
      safe: 设置 "safe" 后，拥有槽的主节点既不故障转移，也不退出
      now: 设置 "now" 后，正在接收写入的主节点会直接退出，不进行故障转移
      timeout: 在 shutdown-timeout 为 0 时，正在接收写入的主节点会直接退出，不进行故障转移
  explain: "设置 failover 选项后，主节点收到信号时会先提升从节点再退出。Valkey 9.0.3 和 9.1.0 有三个限制。\
    除非同时设置 force，否则 safe 会在尝试故障转移之前拒绝关闭，进程管理器随后会因超时而杀死服务器。\
    只有确认了所有写入的从节点才会被提升，而 now 或 shutdown-timeout 0 使主节点不等待确认。\
    主节点可能选择设置了 cluster-replica-no-failover yes 的从节点。"
  fix:
    - 去掉妨碍故障转移的选项。
    - 给从节点留出追上主节点的时间。
  cases:
    no_failover_replica:
      message: "{node:node} 关闭时可能提升设置了 cluster-replica-no-failover yes 的 {replica:node}"
      impact: 本应不参与故障转移的从节点可能成为主节点。
      fix:
        - 每次关闭之前先转移主节点角色，或从 {name} 中去掉 "failover"。以下命令显示转移计划。
wrong-unit:
  title: 某项设置的单位可能有误
  message: "{node:node} {more}的 {name} 为 {value} {unit}"
  rests_on: "该值在另一种单位下才是常见的"
  words:
    more: { none: "", some: "和其他 {others:number} 个节点" }
    unit:
      milliseconds: 毫秒，但本意可能是秒
      bytes: 字节（不足 1 MB），可能漏写或写错了单位
      seconds: 秒，但本意可能是毫秒
  explain: "每个设置都有自己的单位，没有单位的数字按原样理解：cluster-node-timeout 是毫秒（15000），repl-timeout 是秒（\
    60），maxmemory 是字节，除非以 kb、mb 或 gb 结尾。手动查看：CONFIG GET 显示原始数字。"
  fix:
    - 把 {name} 设为 {wanted}，或其他单位正确的值。对于已停止的节点，改为修改配置文件。
    - 设置 MEMORY_LIMIT，即带单位的预期上限，例如 4gb。对于已停止的节点，改为修改配置文件。
  cases:
    milliseconds:
      rests_on: "该值在另一种单位下才是常见的"
      impact: 即使短暂的停顿也可能使健康的节点被标记为 FAIL，造成不必要的故障转移。
    bytes:
      rests_on: "该值在另一种单位下才是常见的"
      impact: 在主节点上，写入会被拒绝，或者键会立即被淘汰。
    seconds:
      impact: 停住的复制连接要几小时后才会被发现。
started-without-file:
  title: 服务器启动时似乎没有使用它的配置文件
  message: "{node:node} 在 {uptime_seconds:duration}前启动时没有配置文件，与 {other:node} 不同：{how}"
  impact: 该服务器的密码、上限和数据目录可能与其他节点不同。如果它启动时没有加载数据，其从节点可能会同步到空数据集。
  words:
    how:
      no_password: 它没有密码，而另一个服务器有
      defaults: 它使用默认的内存上限和持久化设置
  explain: "手动以 “redis-server --port 6379” 启动的服务器不读取任何文件，连 /etc 中的也不读。它监听正确的端口，其余都\
    是默认值。手动查看：INFO server 中的 config_file 为空。"
  fix:
    - 检查服务器中是否是预期的数据。
    - 如果数据不对，在从节点同步之前停止服务器，且不要保存。这会丢弃它启动以来的所有写入。
    - 然后通过服务启动它，或者把它的配置文件作为第一个参数来启动。作为参考，{other} 使用的是 {path}。
starts-another-server:
  title: 已停止节点的配置文件指定了另一个端口
  message: "{node:node} 没有在 {machine} 上运行，而 {file} 启动的服务器使用端口 {port}{mode}"
  impact: 除非服务器通过命令行获得端口，否则重启不会使它回到这个地址。
  words:
    how:
      file: 它的配置文件被替换或修改过
      drop_in: 一个 drop-in 让它的服务用另一个配置文件启动
    mode:
      standalone: ，而且不是集群模式
      cluster: ""
  explain: "升级软件包时，如果对配置文件的提问选择了“安装维护者的版本”，节点原来的文件就没有了；部署工具重新写入模板时\
    也一样。服务在运行，在那台主机上看不出任何问题。"
  evidence:
    "CLUSTER NODES of the other nodes": "其他节点的 CLUSTER NODES"
    "port {node_port}": "端口 {node_port}"
  fix:
    - 如果配置文件被替换过，请恢复它。包管理器会把它以 .dpkg-old 或 .rpmsave 为后缀保存在新文件旁边。
    - 以 root 身份让 drop-in 文件 {drop_in} 指向该节点自己的配置文件，或者删除该 drop-in。然后重新加载 systemd。
    - 用正确的配置文件和平常的命令行选项重启服务器。
  cases:
    changed:
      message: "{node:node} 没有在 {machine} 上运行，而且{how}。{file} 现在启动的服务器使用端口 {port}{mode}"
suspect-setting:
  title: 一项不寻常的设置产生了可能并非本意的效果
  message: "{node:node} 的 {name} 为“{value}”：{effect}"
  impact: 在修改这项设置之前，该效果会一直存在。
  words:
    effect:
      sync_delayed: 有从节点正在等待，而无盘全量同步要等这么多秒才开始
      min_replicas_off: 这个值使 min-replicas-to-write 失效
      keys_stay: 键既不会过期也不会被淘汰，因此达到 maxmemory 后写入失败
      large_log: 每个连接都会写入日志，而日志已占用一半以上的磁盘空间
      open_default_user: 使用 ACL 文件时 requirepass 会被忽略，而 default 用户没有密码
      too_many_threads: 服务器很忙，且 I/O 线程数多于 CPU 数
  explain: 远离默认值的设置往往是有意且无害的。本规则只报告少数效果容易被忽视的设置，而且只在节点出现该效果时报告。
  fix:
    - 如果导入已经结束，关闭 import-mode。之后服务器会通过淘汰和过期删除键。
    - 如果 {name} 的当前值并非有意设置，请修改它。
    - 截断或轮转日志以释放磁盘空间。
    - 在配置文件中调低 io-threads。修改在下次重启时生效。
    - 在 {value} 中为 default 用户设置密码。服务器加载该文件后，客户端和从节点就需要这个密码。
variable-ignored:
  title: 镜像不会读取为它设置的变量
  message: "{place}：{workload} 设置了 {variable}，但官方镜像不会读取它"
  impact: 服务器启动时不会使用该变量指定的密码或主节点。
  explain: |
    Bitnami 的镜像会把 REDIS_PASSWORD 之类的变量转换为配置。Redis 和 Valkey 的官方镜像不会：
    它们只从参数和配置文件读取配置。
  evidence:
    "{variable} is set": "{variable} 已设置"
    "neither env nor envFrom has {variable}": "env 和 envFrom 中都没有 {variable}"
  fix:
    - 在 {workload} 的命令中以选项传入该设置，例如 --requirepass 或 --replicaof，或者挂载配置文件。
  cases:
    unexpanded:
      title: 配置文件引用了环境变量
      message: "{place}：{directive} 引用了变量，但服务器不会展开配置文件中的变量"
      impact: 服务器会把变量名当作值，或者拒绝启动。
      fix:
        - 删除 {place} 这一行，改在容器的命令中传入 --{directive}。Kubernetes 会展开 $(NAME)。Compose 从主机或 .env
          文件读取变量，而不是从服务的 environment 读取。
    undefined:
      title: 参数引用了 Pod 没有定义的变量
      message: "{place}：这个容器没有定义 $({variable})，除非 Pod 启动之前有别的东西添加它"
      impact: Kubernetes 会把这个引用原样传给服务器，而不是传入它的值。
      fix:
        - 把 {variable} 加入容器的 env，或者更正 {place} 处的名称。
master-not-in-deployment:
  title: 从节点或 Sentinel 指定的主节点不在该部署中
  message: "{node:node} {purpose} {address}，但这些文件没有把该地址分配给任何服务器"
  impact: 除非该地址上确有主节点，否则从节点得不到数据，Sentinel 也无法执行故障转移。
  words:
    purpose:
      replicaof: 复制自
      monitor: 监控
  explain: |
    该部署有主节点，但这个地址既不指向它，也不指向其他服务。常见原因是服务改名、端口变更，或者使用了 Docker 曾经分配给
    主节点的 IP 地址。在容器内，127.0.0.1 是容器自身。手动查看：从相应的主机或容器对该地址执行 redis-cli ROLE。
  fix:
    - 修正 {place} 处的地址。
    - 这些文件中的主节点位于 {host}:{port}。
member-not-started:
  title: 启动脚本遗漏了一个集群成员
  message: "{start_file} 启动了 {nodes:number} 个节点，却没有启动拥有 {slots:number} 个槽的 {member:node}"
  impact: 除非通过其他方式启动该节点，否则它的槽无法提供服务，默认情况下整个集群都不可用。
  explain: |
    nodes.conf 列出了同一主机上的一个成员，但所检查的文件都不启动它。该节点很可能是在脚本写好之后才加入集群的。
    所有节点重启之后，尚未连接过主节点的从节点不会被自动提升。
  fix:
    - 把 {member} 加入 {start_file}，并使用它现有的 nodes.conf 和数据文件启动。
  cases:
    no_slots:
      message: "{start_file} 启动了 {nodes:number} 个节点，却没有启动集群成员 {member:node}"
      impact: 除非通过其他方式启动该节点，否则它无法参与故障转移。
restart-would-fail:
  title: 服务器重启之后将无法工作
  message: "{server:node} 重启之后，{why}"
  impact: 目前还没有故障。该问题会在下次重启时出现，包括崩溃之后的重启。
  words:
    why:
      no_path: '服务器将无法启动，因为 {value} 不存在（{setting}）'
      not_readable: '服务器将无法启动，因为它的用户无权读取 {value}（{setting}）'
      not_writable: '服务器将无法启动，因为它的用户无权写入 {value}（{setting}）'
      not_executable: '服务器将无法启动，因为它的用户无权执行 {value}（{setting}）'
      not_searchable: '服务器将无法启动，因为它的用户无权进入目录 {value}（{setting}）'
      not_local: '服务器将无法启动，因为 bind 中的 {value} 不是其主机的地址'
      not_installed: '服务器将无法启动，因为未安装区域设置 {value}（{setting}）'
      rejected_rule: '服务器将无法启动，因为它不认识 {value} 处的 ACL 规则、命令或类别'
      protected_bus: '该节点将无法启动，因为它的文件中既没有 "tls-cluster yes"，也没有 "{setting} no"'
      databases: '服务器将无法启动，因为它的键分布在 {value} 个以上的数据库中'
      address_changes: '{setting} 将是 "{value}"，服务器在当前地址上将无法访问'
      role_changes: '{setting} 将是 "{value}"，服务器会失去它在节点中的位置'
      master: '该从节点会变成独立的主节点，因为它的配置文件中没有 replicaof'
      replica: '该服务器会按配置文件（replicaof）变成 {value} 的从节点'
      bus: '{node:node} 所在主机无法与 {value} 的集群总线建立新连接'
      missing: '{node:node} 上没有 ACL 用户 "{value}"，或该用户已被禁用'
      password: '{node:node} 不会接受用户 "{value}" 的密码'
      no_password: '{node:node} 将没有密码，因此 AUTH 会失败，而任何人都能连接'
      permissions: 'ACL 用户 "{value}" 在 {node:node} 上的权限会变少'
      protected_mode: 'protected-mode 会使 {node:node} 拒绝所有其他主机'
      too_many_clients: '{node:node} 的 maxclients 将是 {value}，少于客户端的数量'
      too_few_replicas: '作为主节点，{node:node} 的从节点数达不到 min-replicas-to-write，会拒绝所有写入'
      out_of_memory: '{node:node} 的 maxmemory 将是 {value} 字节，数据已超过该值，写入会因 OOM 失败'
      save_failed: '{node:node} 无法保存数据，会以 MISCONF 拒绝写入'
      link_refused: '{peer:node} 会拒绝 {node:node} 的凭据（masterauth、masteruser 或 auth-pass）'
      tls: '{node:node} 将无法从 {peer:node} 同步，因为它的 tls-replication 与对方的端口不匹配'
      version: '{node:node} 将无法加载来自 {peer:node} 的全量同步，因为对方的 RDB 版本更新'
      command: '{node:node} 将无法从 {peer:node} 同步，因为对方重命名了 PSYNC 或 REPLCONF'
      client: '{node:node} 所在主机无法与 {value} 建立新连接，可能是防火墙所致'
  explain: "运行中的服务器保留着已打开的文件和连接，以及 CONFIG SET 给它的设置。重启会失去这一切。rcdoctor 从服务器的文件\
    和命令行中得出设置、用户和角色，并以服务器的用户身份检验每个路径。然后检查客户端能否连接、认证和写入，从节点和 \
    Sentinel 能否重新连接。"
  fix:
    - 暂时不要重启该服务器。查看路径的哪一部分缺失或不对服务器的用户开放，并更正该部分或配置文件。
    - 在服务器所在主机上安装该区域设置，或在配置文件中改用下列之一。
    - 删除 {value} 处的规则，或加载提供该规则的模块。以下是现有的类别。
    - 如果只有受信任的主机能访问集群总线端口，可在配置文件中允许不使用 TLS 的总线。
    - 把配置文件中的 bind 行与主机的地址对比，并更正该行。
    - 如果当前的角色是正确的，把它写入配置文件。
    - 如果运行中的值是正确的，把该值写入配置文件。
    - 从那台主机测试该端口，并修正中间的防火墙或路由。已建立的连接会继续工作，因此不能说明问题。
    - 比较各服务器的用户。客户端和从节点使用的用户必须处处相同，内存中和文件中都是如此。
    - 把 {node} 升级到 {peer} 的版本。
    - 让所有服务器使用相同的 tls-replication、port、tls-port 和 rename-command 设置。
