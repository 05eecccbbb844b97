# These queries find unusual load in a measurement, even if the load does not explain the problem. The report shows the
# first row of each query, in the order of this file.

command:
  suggests: costly-command
  sql: |
    SELECT s.*, (p.window_ms + 500) / 1000 AS seconds
    FROM load_share AS s
    JOIN ping_series AS p ON p.node = s.node
    -- Report commands that take much longer than the usual few microseconds. Also report frequent SCAN and KEYS calls,
    -- because an iteration over all keys is expensive even if each call is fast.
    WHERE s.part = 'command' AND (s.amount * 100 >= p.window_ms AND s.amount * 1000 >= s.count * 50
      OR s.amount >= s.count * 10 OR s.command IN ('SCAN', 'KEYS') AND s.count * 20 >= p.window_ms)
    ORDER BY s.amount DESC
  text:
    en: >-
      {node} ran {command}{which_keys} {count:plural(time)} in {seconds} s{who}. These calls took {percent}% of its busy
      time.
    zh: "{node} 在 {seconds} 秒内执行了 {count:number} 次 {command}{which_keys}{who}：占繁忙时间的 {percent}%。"

fork:
  suggests: fork-stalls
  sql: SELECT * FROM load_share WHERE part = 'fork' AND amount >= count * 10 ORDER BY amount DESC
  text:
    en: "{node} forked {count:plural(time)} for background saves, which took {amount} ms."
    zh: "{node} 为了保存 fork 了 {count} 次，耗时 {amount} 毫秒。"

uneven:
  suggests: overloaded
  sql: |
    WITH master AS (
      SELECT p.node AS node, p.commands * 1000.0 / p.window_ms AS rate
      FROM ping_series AS p JOIN shard AS d ON d.master = p.node
    )
    SELECT m.rate AS rate, (SELECT AVG(o.rate) FROM master AS o WHERE o.node <> m.node) AS others, s.*
    FROM master AS m
    JOIN load_share AS s ON s.node = m.node AND s.resource = 'commands'
    WHERE m.rate >= 100 AND m.rate >= others * 3
    ORDER BY m.rate DESC
  text:
    en: >-
      {node} runs {rate:number} commands per second, while the other masters average {others:number}. Of its commands,
      {percent}% are {command}{who}.
    zh: "{node} 每秒执行 {rate:number} 个命令，其他主节点平均 {others:number} 个；其中 {percent}% 是 {command}{who}。"

connections:
  suggests: connections-leak
  sql: |
    SELECT s.*, g.seconds_left AS seconds_left, (p.window_ms + 500) / 1000 AS seconds
    FROM load_share AS s
    JOIN ping_series AS p ON p.node = s.node
    LEFT JOIN growth AS g ON g.node = s.node AND g.resource = 'connections'
    WHERE s.part = 'growth'
    ORDER BY s.amount DESC
  text:
    en: "{node} gained {amount:number} connections in {seconds} s{who}{time_left}."
    zh: "{node} 在 {seconds} 秒内增加了 {amount:number} 个连接{who}{time_left}。"

opened:
  suggests: connection-flood
  sql: |
    SELECT s.*, s.amount * 1000 / p.window_ms AS rate
    FROM load_share AS s
    JOIN ping_series AS p ON p.node = s.node
    LEFT JOIN load_share AS kept ON kept.node = s.node AND kept.part = 'growth'
    WHERE s.resource = 'opened' AND rate >= 20 AND s.amount > COALESCE(kept.amount, 0) * 2
    ORDER BY rate DESC
  text:
    en: "{node} accepts {rate:number} new connections per second{who}."
    zh: "{node} 每秒接受 {rate:number} 个新连接{who}。"

output:
  suggests: large-replies
  sql: |
    SELECT s.*, s.amount * 1000 / p.window_ms AS rate, COALESCE(s.command, 'reads') AS what
    FROM load_share AS s
    JOIN ping_series AS p ON p.node = s.node
    WHERE s.resource = 'output' AND rate >= 5 << 20
    ORDER BY rate DESC
  text:
    en: "{node} sends {rate:bytes} per second in replies to {what}{which_keys}{who}."
    zh: "{node} 每秒发出 {rate:bytes}：{what}{which_keys}{who}。"

buffers:
  sql: SELECT * FROM load_share WHERE part = 'buffers' AND amount >= 16 << 20 ORDER BY amount DESC
  text:
    en: "{node} holds {amount:bytes} in the buffers of one client{who}."
    zh: "{node} 为一个客户端的缓冲区占用了 {amount:bytes}{who}。"

memory:
  sql: |
    SELECT * FROM growth
    WHERE resource = 'memory' AND per_minute >= 16 << 20 AND (per_minute * 20 > amount OR seconds_left < 3600)
    ORDER BY per_minute DESC
  text:
    en: The memory usage of {node} grows by {per_minute:bytes} per minute{time_left}.
    zh: "{node} 的内存每分钟增长 {per_minute:bytes}{time_left}。"
