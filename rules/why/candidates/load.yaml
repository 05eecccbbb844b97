# This file lists the causes that `rcdoctor why` finds by measuring the load. Each query returns the most significant
# row first, because only the first row is reported.

stalling-command:
  title:
    en: A long-running command blocks all other clients
    zh: 一个命令让其他客户端都在等待
  confirmed_by:
    - sql: |
        SELECT s.*, p.stalls AS stalls, p.stall_ms AS stall_ms, (p.window_ms + 500) / 1000 AS seconds
        FROM load_share AS s
        JOIN ping_series AS p ON p.node = s.node
        WHERE s.part = 'command' AND (s.amount >= s.count * 5 OR s.longest_ms * 2 >= p.worst_ms)
          AND s.amount * 2 >= p.stalled_ms AND p.stalls > 0
          AND (p.stalls >= 2 OR p.worst_ms >= COALESCE(:timeout_ms, 50))
        ORDER BY s.amount DESC
      source: "{node} INFO commandstats"
      text: "{command}: {count:plural(call)}, {amount} ms"
  suggested_by:
    - sql: |
        SELECT p.node AS node, p.stalls AS stalls, p.worst_ms AS worst_ms FROM ping_series AS p
        WHERE p.stalls > 0 AND NOT EXISTS (
          SELECT 1 FROM load_share AS s
          WHERE s.node = p.node AND s.resource = 'time' AND s.command IS NULL AND s.amount * 2 >= p.stalled_ms
        )
        ORDER BY p.stalled_ms DESC
      source: "PING to {node}"
      text: "{stalls:plural(stall)}, the longest {worst_ms} ms"
  summary:
    en: >-
      {node} stalled for {stall_ms} ms, {stalls:plural(time)} in {seconds} s. It spent {percent}% of its busy time on
      {command}{which_keys}{who}.
    zh: "{node} 在 {seconds} 秒内停顿 {stalls} 次，每次 {stall_ms} 毫秒：{command}{which_keys}{who}，占繁忙时间的 {percent}%。"
  check: &again
    - text: Measure for longer while the problem occurs. Use an ACL user that can read keys and run CLIENT LIST and
        SLOWLOG.
      zh: 在问题发生时测量更长的时间；所用的用户需要能运行 CLIENT LIST、SLOWLOG 并读取键。
      rcdoctor: why {symptom} {seed} --for 60s
  fix:
    - text: Change the client that sends {command}, so that each call does less work. A longer timeout in other clients
        only hides the problem.
      zh: 修改发送 {command} 的客户端，减少每次调用的工作量。加大其他客户端的超时只会掩盖问题。
    - text: Use SCAN instead of KEYS.
      zh: 用 SCAN 代替 KEYS。
      if: command = KEYS
    - text: Use UNLINK instead of DEL.
      zh: 用 UNLINK 代替 DEL。
      if: command = DEL
    - text: Read large collections in batches, with HSCAN, SSCAN or smaller ranges.
      zh: 用 HSCAN、SSCAN 或更小的范围分批读取大集合。
      if: command = HGETALL HKEYS HVALS SMEMBERS LRANGE ZRANGE ZREVRANGE ZRANGEBYSCORE XRANGE XREVRANGE
    - text: Split the script into shorter calls.
      zh: 把脚本拆成多次较短的调用。
      if: command = EVAL EVALSHA EVAL_RO EVALSHA_RO FCALL FCALL_RO
    - &names
      text: Measure again to see the names of the keys and clients.
      zh: 再测量一次，以查看键和客户端的名称。
      if: [has_keys, not keys]
      rcdoctor: why {symptom} {seed} --include-user-data
    - &capture
      text: The server does not show which client is responsible. To find out, capture the traffic as root on the
        server's host.
      zh: 服务器没有显示是哪个客户端造成的。请在服务器所在的主机上以 root 身份抓包查明。
      if: [resource, not client_host]
      rcdoctor: scan {node} --capture 10s --include-user-data

expiry-stalls:
  title:
    en: Many keys expire at once
    zh: 大量键同时过期
  confirmed_by:
    - sql: |
        SELECT s.node AS node, s.part AS part, s.amount AS amount, s.percent AS percent, p.stalls AS stalls,
          p.worst_ms AS worst_ms, s.count AS count, (p.window_ms + 500) / 1000 AS seconds
        FROM load_share AS s
        JOIN ping_series AS p ON p.node = s.node
        WHERE s.part = 'expiry' AND s.amount * 2 >= p.stalled_ms
          AND ((p.stalls >= 2 OR p.worst_ms >= COALESCE(:timeout_ms, 50)) OR s.amount * 10 >= p.window_ms)
        ORDER BY s.amount DESC
      source: "{node} INFO, PING"
      text: "{part}: {amount} ms; {stalls:plural(stall)}"
  summary:
    en: >-
      {node} stalled for up to {worst_ms} ms. In {seconds} s, {count:number} keys expired, which took {percent}% of its
      busy time.
    zh: "{node} 最长停顿 {worst_ms} 毫秒：{seconds} 秒内{count:number} 个键过期，占繁忙时间的 {percent}%。"
  check: *again
  fix:
    - text: Add random jitter to TTLs that are set at the same time.
      zh: 给同时设置的 TTL 加上随机偏移。
    - text: If the values are large, free them in a background thread.
      zh: 如果值很大，请改由后台线程释放。
      on: node.shard
      set: lazyfree-lazy-expire yes

eviction-stalls:
  title:
    en: Key eviction stalls a node
    zh: 淘汰键占用了时间
  confirmed_by:
    - sql: |
        SELECT s.node AS node, s.part AS part, s.amount AS amount, s.percent AS percent, p.stalls AS stalls,
          p.worst_ms AS worst_ms, s.count AS count, (p.window_ms + 500) / 1000 AS seconds
        FROM load_share AS s
        JOIN ping_series AS p ON p.node = s.node
        WHERE s.part = 'eviction' AND s.amount * 2 >= p.stalled_ms
          AND ((p.stalls >= 2 OR p.worst_ms >= COALESCE(:timeout_ms, 50)) OR s.amount * 5 >= p.window_ms)
        ORDER BY s.amount DESC
      source: "{node} INFO, PING"
      text: "{part}: {amount} ms; {stalls:plural(stall)}"
  summary:
    en: >-
      {node} stalled for up to {worst_ms} ms. In {seconds} s, {count:number} keys were evicted, which took {percent}% of
      its busy time.
    zh: "{node} 最长停顿 {worst_ms} 毫秒：{seconds} 秒内{count:number} 个键被淘汰，占繁忙时间的 {percent}%。"
  check: *again
  fix:
    - text: Give the node more memory, or find out what uses its memory.
      zh: 为该节点增加内存，或查明是什么占用了内存。
      rcdoctor: why memory {node}

fork-stalls:
  title:
    en: Forking for background saves stalls a node
    zh: 保存时的 fork 让节点停顿
  confirmed_by:
    - sql: |
        SELECT s.node AS node, s.part AS part, s.amount AS amount, s.percent AS percent, p.stalls AS stalls,
          p.worst_ms AS worst_ms, s.count AS count, (p.window_ms + 500) / 1000 AS seconds
        FROM load_share AS s
        JOIN ping_series AS p ON p.node = s.node
        WHERE s.part = 'fork' AND s.amount * 2 >= p.stalled_ms
          AND (p.stalls >= 2 OR p.worst_ms >= COALESCE(:timeout_ms, 50))
        ORDER BY s.amount DESC
      source: "{node} INFO, PING"
      text: "{part}: {amount} ms; {stalls:plural(stall)}"
  summary:
    en: >-
      {node} stalled for up to {worst_ms} ms. In {seconds} s, it forked {count:plural(time)} for background saves, which
      took {percent}% of its busy time.
    zh: "{node} 最长停顿 {worst_ms} 毫秒：{seconds} 秒内为了保存 fork 了 {count} 次，占繁忙时间的 {percent}%。"
  check: *again
  fix:
    - text: Save less often, or save on a replica. Check the settings save and auto-aof-rewrite-min-size, and whether a
        client sends BGSAVE.
      zh: 减少保存次数，或者改在从节点上保存：检查 save、auto-aof-rewrite-min-size，以及是谁在发送 BGSAVE。

fsync-stalls:
  title:
    en: AOF writes stall a node
    zh: 写入 AOF 占用了时间
  confirmed_by:
    - sql: |
        SELECT s.node AS node, s.part AS part, s.amount AS amount, s.percent AS percent, p.stalls AS stalls,
          p.worst_ms AS worst_ms, s.count AS count, (p.window_ms + 500) / 1000 AS seconds
        FROM load_share AS s
        JOIN ping_series AS p ON p.node = s.node
        WHERE s.part = 'fsync' AND s.amount * 2 >= p.stalled_ms
          AND ((p.stalls >= 2 OR p.worst_ms >= COALESCE(:timeout_ms, 50)) OR s.amount * 4 >= p.window_ms)
        ORDER BY s.amount DESC
      source: "{node} INFO, PING"
      text: "{part}: {amount} ms; {stalls:plural(stall)}"
  summary:
    en: >-
      {node} stalled for up to {worst_ms} ms. In {seconds} s, it waited {amount:number} ms for the AOF to be written
      ({percent}% of its busy time).
    zh: "{node} 最长停顿 {worst_ms} 毫秒：{seconds} 秒内等待 AOF {amount:number} 毫秒，占繁忙时间的 {percent}%。"
  check: *again
  fix:
    - text: Move the AOF to a faster, dedicated disk. If appendfsync is always and you can afford to lose a second of
        writes, change it to everysec.
      zh: 把 AOF 放到更快的专用磁盘上。如果 appendfsync 为 always，且可以接受丢失一秒的写入，请改为 everysec。

cpu-limit:
  title:
    en: A node with a CPU limit stalls under load
    zh: 有 CPU 限额的节点在负载下停顿
  confirmed_by:
    - sql: |
        SELECT p.node AS node, COALESCE(h.processor_limit, c.processor_limit) AS percent, p.stalls AS stalls,
          p.worst_ms AS worst_ms
        FROM ping_series AS p
        LEFT JOIN host_process AS h ON h.node = p.node
        LEFT JOIN pod AS c ON c.node = p.node
        -- Other processes in the container, such as health checks, can also use up the CPU quota.
        -- Clients are the likely cause of the stalls only if the server itself used a large part of the quota.
        WHERE percent < 100 AND p.stalls >= 3 AND p.busy_ms * 2 >= p.stalls * percent
          AND p.busy_ms * 500 >= p.window_ms * percent AND p.commands > 100
        ORDER BY p.stalled_ms DESC
      source: "PING to {node}"
      text: "{stalls:plural(stall)}, the longest {worst_ms} ms"
  summary:
    en: "{node} stalled for up to {worst_ms} ms, probably because of its CPU limit ({percent}% of one CPU)."
    zh: "{node} 最长停顿 {worst_ms} 毫秒，很可能是因为它的 CPU 限额，即单个 CPU 的 {percent}%。"
  check: *again
  fix:
    - text: Raise or remove the node's CPU limit.
      zh: 提高或取消该节点的 CPU 限额。

waiting-stalls:
  title:
    en: A node stalls without doing any work
    zh: 节点停顿，却没有在工作
  confirmed_by:
    - sql: |
        SELECT s.node AS node, s.part AS part, s.amount AS amount, s.percent AS percent, p.stalls AS stalls,
          p.worst_ms AS worst_ms, s.count AS count, (p.window_ms + 500) / 1000 AS seconds
        FROM load_share AS s
        JOIN ping_series AS p ON p.node = s.node
        WHERE s.part = 'waiting' AND s.amount * 2 >= p.stalled_ms
          AND s.percent >= 30 AND p.stalls >= 3 AND p.stalled_ms * 10 >= p.window_ms
        ORDER BY s.amount DESC
      source: "{node} INFO, PING"
      text: "{part}: {amount} ms; {stalls:plural(stall)}"
  summary:
    en: >-
      {node} stalled for up to {worst_ms} ms. Over {seconds} s, it spent {percent}% of its busy time waiting, possibly
      for a CPU, for swap or for the network.
    zh: "{node} 最长停顿 {worst_ms} 毫秒：{seconds} 秒内等待占繁忙时间的 {percent}%，可能是在等 CPU、换页或网络。"
  check: *again
  fix:
    - text: No command explains the delay. Check the node's host for CPU limits, swapping and competing processes.
      zh: 这段时间不属于任何命令。请检查节点所在主机的 CPU 限额、换页情况和争用资源的进程。
    - if: not in container
      rcdoctor: scan {node} --ssh

large-replies:
  title:
    en: A client reads very large values
    zh: 某个客户端在读取非常大的值
  confirmed_by:
    - sql: |
        SELECT s.*, s.amount * 1000 / p.window_ms AS rate, COALESCE(s.command, 'reads') AS what
        FROM load_share AS s
        JOIN ping_series AS p ON p.node = s.node
        -- Large replies (10 kB on average) matter only if the server sends at least 20 MB per second.
        WHERE s.resource = 'output' AND s.amount / p.window_ms >= 20000 AND s.amount / MAX(p.commands, 1) >= 10000
        ORDER BY s.amount DESC
      source: "{node} INFO stats"
      text: "{amount:bytes} sent"
  summary:
    en: "{node} sends {rate:bytes} per second ({percent}% of its output) in large replies to {what}{which_keys}{who}."
    zh: "{node} 每秒发出 {rate:bytes} 的大应答：{what}{which_keys}{who}，占输出的 {percent}%。"
  check: *again
  fix:
    - text: Find the large values, and split them, compress them or cache them in the client.
      zh: 找出这些大值，将其拆分、压缩，或缓存在客户端内。
      rcdoctor: keys {node}
    - *names
    - *capture

costly-command:
  title:
    en: One expensive command uses a large share of a node's time
    zh: 一个高开销的命令占用了大量时间
  confirmed_by:
    - sql: |
        SELECT s.*, s.count * 1000.0 / p.window_ms AS rate, s.amount * 1000 / s.count AS microseconds
        FROM load_share AS s
        JOIN ping_series AS p ON p.node = s.node
        -- A command counts as expensive at 50 microseconds per call, because ordinary commands take only
        -- a few microseconds.
        WHERE s.part = 'command' AND s.amount * 5 >= p.window_ms AND s.amount * 1000 >= s.count * 50
        ORDER BY s.amount DESC
      source: "{node} INFO commandstats"
      text: "{command}: {count:plural(call)}, {amount} ms"
  summary:
    en: >-
      {node} spends {percent}% of its busy time on {command}{which_keys}{who}. In total, there are {rate:plural(call)}
      per second, averaging {microseconds:number} µs each.
    zh: "{node} 把 {percent}% 的繁忙时间花在 {command}{which_keys} 上{who}：每秒共 {rate:number} 次，平均 {microseconds:number} 微秒。"
  check: *again
  fix:
    - text: Make the client send {command} less often, or apply it to less data.
      zh: 让该客户端少发送 {command}，或者减少涉及的数据。
    - *names
    - *capture

connection-flood:
  title:
    en: Clients open many connections, possibly one for each request
    zh: 客户端大量新建连接，可能每个请求一个
  confirmed_by:
    - sql: |
        SELECT s.*, s.amount * 1000 / p.window_ms AS rate
        FROM load_share AS s
        JOIN ping_series AS p ON p.node = s.node
        WHERE s.resource = 'opened' AND rate >= 100
        ORDER BY s.amount DESC
      source: "{node} INFO stats"
      text: "{amount:number} new connections"
  summary:
    en: >-
      {node} accepts {rate:number} new connections per second{who}. Opening a connection costs more than running a
      command.
    zh: "{node} 每秒接受 {rate:number} 个新连接{who}；建立连接比执行命令更费时。"
  check: *again
  fix:
    - text: Create the client once and reuse it, or use a connection pool.
      zh: 只创建一次该客户端并重复使用，或者为它配置连接池。
    - *names
    - *capture

saturated:
  title:
    en: A node is saturated by a high rate of ordinary commands
    zh: 普通命令占满了节点的时间
  confirmed_by:
    - sql: |
        SELECT s.*, MIN(100, p.busy_ms * 100 / p.window_ms) AS busy, p.commands * 1000.0 / p.window_ms AS rate
        FROM load_share AS s
        JOIN ping_series AS p ON p.node = s.node
        WHERE s.part IN ('command', 'unaccounted') AND busy >= 80
        ORDER BY s.amount DESC
      source: "{node} INFO commandstats"
      text: "{command}: {count:plural(call)}, {amount} ms"
  summary:
    en: >-
      {node} is {busy}% busy with {rate:number} commands per second. The command that takes the most time is
      {command}{who}.
    zh: "{node} 每秒处理 {rate:number} 个命令，繁忙程度 {busy}%；其中最耗时的是 {command}{who}。"
  check: *again
  fix:
    - text: Check whether a few keys cause the load.
      zh: 检查负载是否来自少数几个键。
      rcdoctor: keys {node} --hot
    - text: Pipeline the commands, read from replicas, or spread the keys over more masters.
      zh: 使用管道、从从节点读取，或者把键分散到更多主节点。
    - *names
    - *capture

buffers-take-memory:
  title:
    en: The buffers of one client use a large share of the memory
    zh: 某个客户端的缓冲区占用了大量内存
  confirmed_by:
    - sql: |
        SELECT s.*, g.seconds_left AS seconds_left
        FROM load_share AS s
        JOIN memory AS m ON m.node = s.node
        LEFT JOIN growth AS g ON g.node = s.node AND g.resource = 'memory'
        WHERE s.part = 'buffers' AND s.percent >= 25 AND s.amount >= 4 << 20
        ORDER BY s.amount DESC
      source: "{node} CLIENT LIST"
      text: "{amount:bytes} in the buffers of one client"
  summary:
    en: "{node} uses {amount:bytes} ({percent}% of its memory) for the buffers of one client{who}{time_left}."
    zh: "{node} 为一个客户端的缓冲区占用了 {amount:bytes}{who}：占内存的 {percent}%{time_left}。"
  check: *again
  fix:
    - text: Make the client read faster, or subscribe to fewer channels. To disconnect slow clients, set
        client-output-buffer-limit or maxmemory-clients.
      zh: 让该客户端读得更快，或者少订阅一些。client-output-buffer-limit 和 maxmemory-clients 可以断开这类客户端。

keys-take-memory:
  title:
    en: Keys with the same name pattern use a large share of the memory
    zh: 一类键占用了内存
  confirmed_by:
    - sql: |
        SELECT s.*, g.seconds_left AS seconds_left
        FROM load_share AS s
        JOIN memory AS m ON m.node = s.node
        LEFT JOIN growth AS g ON g.node = s.node AND g.resource = 'memory'
        WHERE s.part = 'keys' AND s.percent >= 40
          AND (m.limit_bytes > 0 AND m.used_bytes * 5 > m.limit_bytes * 4 OR g.per_minute * 20 > m.used_bytes)
        ORDER BY m.used_bytes * 100 / MAX(m.limit_bytes, m.used_bytes) DESC, s.amount DESC
      source: "{node} SCAN sample"
      text: "about {count:plural(key)}, {amount:bytes}"
  suggested_by:
    - sql: |
        SELECT s.* FROM load_share AS s
        WHERE s.resource = 'memory' AND s.part = 'rest' AND s.percent >= 60 AND s.amount >= 16 << 20
      source: "{node} SCAN sample"
      text: >-
        the sample does not account for {percent}% of the memory, which suggests a few huge keys (find them with
        rcdoctor keys)
  summary:
    en: >-
      {node} uses {percent}% of its memory for about {count:plural(key)} with the same name pattern{which_keys}{who}. Of
      these keys, {expiring_percent}% have a TTL{time_left}.
    zh: "{node} 的内存有 {percent}% 被约 {count:number} 个同一模式的键{which_keys}占用{who}；其中 {expiring_percent}% 有 TTL{time_left}。"
  check: *again
  fix:
    - text: Give these keys a shorter TTL, trim them, or raise maxmemory. To get their exact memory usage, scan all
        keys.
      zh: 给这些键设置或缩短 TTL、裁剪它们，或者提高 maxmemory。扫描全部键可以得到准确的数字。
      rcdoctor: keys {node}
    - *names
    - *capture

connections-leak:
  title:
    en: One client keeps opening more connections
    zh: 某个客户端在不断增加连接
  confirmed_by:
    - sql: |
        SELECT s.*, l.limit_clients AS maximum, g.seconds_left AS seconds_left, (p.window_ms + 500) / 1000 AS seconds
        FROM load_share AS s
        JOIN ping_series AS p ON p.node = s.node
        JOIN client_load AS l ON l.node = s.node
        LEFT JOIN growth AS g ON g.node = s.node AND g.resource = 'connections'
        WHERE s.part = 'growth' AND s.amount >= 10 AND (l.connected * 2 > l.limit_clients OR g.seconds_left < 3600)
        ORDER BY s.amount DESC
      source: "{node} CLIENT LIST"
      text: "{count:number} connections, up by {amount:number} in {seconds} s"
  summary:
    en: "{node} gained {amount:number} connections in {seconds} s{who}. Its maxclients is {maximum:number}{time_left}."
    zh: "{node} 在 {seconds} 秒内增加了 {amount:number} 个连接{who}，总共允许 {maximum:number} 个{time_left}。"
  check: *again
  fix:
    - text: Unless the client has just started, it probably leaks connections. Make the client close connections after
        use, and limit its pool.
      zh: 除非该客户端刚刚启动，否则它很可能在泄漏连接。用完后关闭连接，并限制连接池的大小。

connections-held:
  title:
    en: One client holds most of the connections
    zh: 某个客户端占用了大部分连接
  confirmed_by:
    - sql: |
        SELECT s.*, l.limit_clients AS maximum, g.seconds_left AS seconds_left
        FROM load_share AS s
        JOIN client_load AS l ON l.node = s.node
        LEFT JOIN growth AS g ON g.node = s.node AND g.resource = 'connections'
        WHERE s.resource = 'connections' AND s.part = 'clients' AND s.percent >= 50
          AND NOT EXISTS (SELECT 1 FROM load_share AS o WHERE o.node = s.node AND o.part = 'growth' AND o.amount >= 10)
          AND (s.amount * 2 > l.limit_clients OR g.seconds_left < 3600)
        ORDER BY s.amount DESC
      source: "{node} CLIENT LIST"
      text: "{amount:number} connections, {percent}% of the total"
  summary:
    en: >-
      {node} has {amount:number} connections that belong to one client{who}. Its maxclients is
      {maximum:number}{time_left}.
    zh: "{node} 有 {amount:number} 个连接属于同一个客户端{who}，总共允许 {maximum:number} 个{time_left}。"
  check: *again
  fix:
    - text: >-
        The client may leak connections, or its pool may be too large. Close connections after use, and limit the pool.
      zh: 该客户端可能泄漏连接，或者连接池太大：用完后关闭连接，并限制连接池的大小。

queue-unread:
  title:
    en: No worker consumes the jobs in a queue
    zh: 没有人从队列中取任务
  confirmed_by:
    - sql: |
        SELECT q.*, 1 AS has_keys FROM queue AS q
        WHERE q.consumed = 0 AND q.kind = 'list' AND q.growth > 0
        ORDER BY q.growth DESC
      source: "{node}, database {database}"
      text: "a {kind} of {length:number} entries"
  suggested_by:
    - sql: |
        SELECT q.*, 1 AS has_keys, CASE
          WHEN q.consumed = 0 THEN 'no entries were consumed'
          WHEN q.unaccounted IS NULL THEN 'consumption is unknown, because INFO commandstats was reset or unreadable'
          ELSE 'these unattributed calls may have consumed entries: ' || q.unaccounted END AS pops
        FROM queue AS q
        WHERE q.consumed IS NOT 1 AND q.kind = 'list'
        ORDER BY q.growth DESC, q.length DESC
      source: "{node}, database {database}"
      text: "a list{which_keys} of {length:number} entries grew by {growth:number} in {seconds} s; {pops}"
  summary:
    en: >-
      A {kind}{which_keys} in database {database} on {node} is not being consumed. It grew by {growth:number} to
      {length:number} entries in {seconds} s.
    zh: "{node} 的数据库 {database} 中有一个 {kind}{which_keys} 无人消费：{length:number} 项，\
      {seconds} 秒内增加 {growth:number} 项，没有一项被取走。"
  check: *again
  fix:
    - text: Start a worker for the queue, or check that workers and producers use the same queue name and database. If a
        job takes longer than {seconds} s, measure for longer with --for.
      zh: "为该队列启动一个 worker，或确认 worker 与生产者使用相同的队列名和数据库。如果一个任务耗时超过 {seconds} 秒，\
        请用 --for 延长测量。"
    - *names

queue-grows:
  title:
    en: The workers are slower than the producers
    zh: worker 比生产者慢
  confirmed_by:
    - sql: |
        SELECT q.*, 1 AS has_keys FROM queue AS q
        WHERE q.consumed = 1 AND q.kind = 'list' AND q.growth >= 10 AND q.length >= 100
        ORDER BY q.growth DESC
      source: "{node}, database {database}"
      text: "a {kind} of {length:number} entries"
  suggested_by:
    - sql: |
        SELECT q.*, 1 AS has_keys FROM queue AS q WHERE q.consumed IS NOT 0 AND q.kind = 'list' AND q.growth > 0
        ORDER BY q.growth DESC
      source: "{node}, database {database}"
      text: "a list{which_keys} of {length:number} entries grew by {growth:number} in {seconds} s"
  summary:
    en: >-
      A {kind}{which_keys} in database {database} on {node} is filled faster than it is consumed. It grew by
      {growth:number} to {length:number} entries in {seconds} s.
    zh: "{node} 的数据库 {database} 中有一个 {kind}{which_keys} 虽然有人消费，却仍在增长：{length:number} 项，\
      {seconds} 秒内增加 {growth:number} 项。"
  check: *again
  fix:
    - text: Add workers, or check whether they have become slower.
      zh: 增加 worker，或者查看它们是否变慢了。
    - *names

group-unread:
  title:
    en: A consumer group does not read its stream
    zh: 消费者组没有读取它的流
  confirmed_by:
    - sql: |
        SELECT q.*, 1 AS has_keys FROM queue AS q
        WHERE q.consumed = 0 AND q.kind = 'stream' AND q.growth > 0
        ORDER BY q.growth DESC
      source: &groups "{node} XINFO GROUPS, database {database}"
      text: &unread >-
        a group{which_group} of a stream{which_keys} has unread entries, but its consumers read none in {seconds} s
  suggested_by:
    - clients/consumer-group-stuck
    - sql: |
        SELECT q.*, 1 AS has_keys FROM queue AS q WHERE q.consumed = 0 AND q.kind = 'stream' ORDER BY q.length DESC
      source: *groups
      text: *unread
  summary:
    en: >-
      A consumer group{which_group} is not reading its stream{which_keys} in database {database} on {node}. In {seconds}
      s, {growth:plural(new entry|new entries)} arrived and none were delivered.
    zh: "{node} 的数据库 {database} 中，流{which_keys} 的一个消费者组{which_group} 没有读取：\
      {seconds} 秒内新增 {growth:number} 项，没有一项被投递。"
  check: *again
  fix:
    - text: Start the group's consumers, or remove the group if it is no longer needed. If the consumers read less often
        than every {seconds} s, measure for longer with --for.
      zh: 启动该组的消费者；如果不再需要该组，请删除它。如果读取间隔超过 {seconds} 秒，请用 --for 延长测量。
    - *names

group-unacknowledged:
  title:
    en: A consumer group reads entries but does not acknowledge them
    zh: 消费者组读取了条目却不确认
  confirmed_by:
    - sql: |
        SELECT q.*, 1 AS has_keys FROM queue AS q
        -- Consumers that do send XACK may send it in batches, so allow them five minutes.
        WHERE q.unacknowledged_seconds >= IIF(q.never_acknowledged, 10, 300)
        ORDER BY q.pending DESC
      source: &pending "{node} XPENDING, database {database}"
      text: &unacknowledged >-
        a group{which_group} of a stream{which_keys} acknowledged nothing in {seconds} s; its oldest entry has been
        pending for at least {unacknowledged_seconds:duration} ({pending:number} pending in total)
  suggested_by:
    - sql: |
        SELECT q.*, 1 AS has_keys FROM queue AS q WHERE q.unacknowledged_seconds IS NOT NULL ORDER BY q.pending DESC
      source: *pending
      text: *unacknowledged
  summary:
    en: >-
      A consumer group{which_group} reads its stream{which_keys} in database {database} on {node}, but does not
      acknowledge the entries. {pending:number} entries are pending, the oldest for at least
      {unacknowledged_seconds:duration}.
    zh: "{node} 的数据库 {database} 中，流{which_keys} 的一个消费者组{which_group} 只读取不确认：\
      {pending:number} 项待确认，最早的至少已有 {unacknowledged_seconds:duration}。"
  check: *again
  fix:
    - text: Look for errors in the logs of the consumers. Each consumer must send XACK after each entry, or read with
        NOACK if losing entries is acceptable.
      zh: 在消费者的日志中查找错误。它们必须在处理每一项之后发送 XACK；如果允许丢失，可以用 NOACK 读取。
    - *names

consumer-dead:
  title:
    en: A consumer is idle, and no other consumer claims its pending entries
    zh: 某个消费者处于空闲状态，它的待确认条目无人认领
  confirmed_by:
    - sql: |
        SELECT q.*, 1 AS has_keys FROM queue AS q
        LEFT JOIN config AS c ON c.node = q.node AND c.name = 'timeout' AND c.origin = 'live'
        -- An idle consumer may be busy with a long job, so allow it five minutes.
        -- A disconnected consumer has probably exited, unless the server closes idle connections.
        WHERE q.held_seconds >= IIF(q.disconnected AND c.value = '0', 10, 300)
        ORDER BY q.held DESC
      source: *pending
      text: &held >-
        an idle consumer in a group{which_group} of a stream{which_keys} has held {held:plural(entry|entries)} for up to
        {held_seconds:duration}
  suggested_by:
    - sql: |
        SELECT q.*, 1 AS has_keys FROM queue AS q WHERE q.held > 0 ORDER BY q.held_seconds DESC
      source: *pending
      text: *held
  summary:
    en: >-
      A consumer in a group{which_group} is not reading its stream{which_keys} in database {database} on {node}.
      The consumer has left {held:plural(entry|entries)} pending for up to {held_seconds:duration}.
    zh: "{node} 的数据库 {database} 中，流{which_keys} 的消费者组{which_group} 有一个消费者没有在读取：\
      它持有 {held:number} 项，最长已有 {held_seconds:duration}。"
  check: *again
  fix:
    - text: Unless the consumer is busy with a long job, restart it, and make the consumers run XAUTOCLAIM regularly.
      zh: 除非任务确实需要这么久，否则请重启该消费者，并让消费者定期运行 XAUTOCLAIM。
    - *names

subscriber-behind:
  title:
    en: A subscriber reads more slowly than messages are published
    zh: 订阅者的读取速度跟不上消息的发布
  confirmed_by:
    - sql: |
        SELECT s.*, SUM(c.output_bytes) AS earlier
        FROM load_share AS s
        -- Use the CLIENT LIST output from before the measurement as the baseline for the growth of the buffers.
        JOIN client AS c ON c.node = s.node AND c.host = s.client_host
          AND c.subscriptions > 0 AND c.output_bytes > 0
        WHERE s.part = 'buffers'
        GROUP BY s.node
        HAVING s.amount >= earlier + (64 << 10)
        ORDER BY s.amount DESC
      source: "{node} CLIENT LIST"
      text: the client's buffers grew from {earlier:bytes} to {amount:bytes} during the measurement
  summary:
    en: "{node} holds {amount:bytes} of unread messages for one subscriber{who}. The buffer is still growing."
    zh: "{node} 积压了 {amount:bytes} 订阅者尚未读取的消息{who}，缓冲区还在增长。"
  check: *again
  fix:
    - text: Make the client read faster, or subscribe to fewer channels. A client that exceeds
        client-output-buffer-limit is disconnected and loses its unread messages. To keep unread messages, use a stream.
      zh: "让该客户端读得更快，或者少订阅一些。达到 client-output-buffer-limit 时它会被断开，这些消息随之丢失；\
        改用流可以保留消息。"
