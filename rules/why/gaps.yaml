# These messages explain which data is missing from a load measurement, and why.

no-answer:
  sql: SELECT GROUP_CONCAT(node, ', ') AS nodes FROM measurement_gap WHERE reason = 'no_answer' GROUP BY reason
  text:
    en: "{nodes} did not respond during all or part of the measurement."
    zh: "{nodes} 在测量的全部或部分时间内没有应答。"

skipped:
  sql: |
    SELECT COUNT(*) AS count, (
      SELECT GROUP_CONCAT(node, ', ') FROM (SELECT node FROM measurement_gap WHERE reason = 'skipped' LIMIT 10)
    ) || IIF(COUNT(*) > 10, ', ...', '') AS nodes
    FROM measurement_gap WHERE reason = 'skipped' GROUP BY reason
  text:
    en: "The measurement skipped {count:plural(node)} with the least CPU usage ({nodes}). A higher --parallel measures
      more nodes at once."
    zh: "未测量：CPU 使用率最低的 {count} 个节点（{nodes}）。提高 --parallel 可以同时测量更多节点。"

reset:
  sql: SELECT GROUP_CONCAT(node, ', ') AS nodes FROM measurement_gap WHERE reason = 'reset' GROUP BY reason
  text:
    en: >-
      The load of {nodes} is unknown, because the counters were reset during each attempt. Pause any job that runs
      CONFIG RESETSTAT, or use a shorter --for.
    zh: "{nodes} 的负载未知：每次测量期间它的计数器都被重置。如果有任务在运行 CONFIG RESETSTAT，请暂停它，或者缩短 --for。"

too-many-clients:
  sql: SELECT GROUP_CONCAT(node, ', ') AS nodes FROM measurement_gap WHERE reason = 'too_many_clients' GROUP BY reason
  text:
    en: The clients of {nodes} were not listed, because CLIENT LIST can stall a server with over 10,000 connections.
    zh: "没有列出 {nodes} 的客户端：连接数超过 10,000，CLIENT LIST 可能让它停顿。"

refused:
  sql: |
    SELECT commands, GROUP_CONCAT(node, ', ') AS nodes
    FROM (
      SELECT node, GROUP_CONCAT(command, ', ') AS commands FROM measurement_gap WHERE reason = 'refused' GROUP BY node
    )
    GROUP BY commands
  text:
    en: >-
      {nodes} rejected {commands}, so a cause or a client may have been missed. Use --user with a user that has this
      permission.
    zh: "{nodes} 拒绝了 {commands}，因此可能遗漏原因或客户端。请使用有该权限的 --user。"

unaccounted:
  sql: |
    SELECT s.* FROM load_share AS s
    JOIN ping_series AS p ON p.node = s.node
    WHERE s.part = 'unaccounted' AND s.amount * 50 >= p.window_ms
    ORDER BY s.amount DESC
  text:
    en: >-
      {amount:number} ms spent on {command} on {node} could not be attributed, because the server does not report how
      many of these calls came from scripts.
    zh: "{node} 上有 {amount:number} 毫秒无法归属：它们属于 {command}，但服务器没有显示其中多少调用来自脚本。"

other-times:
  sql: |
    SELECT (MIN(window_ms) + 500) / 1000 AS seconds FROM ping_series
    WHERE :symptom IN ('slow', 'timeout')
    HAVING MAX(stalls) = 0 AND MAX(busy_ms * 100 / window_ms) < 10
  text:
    en: >-
      The measurement covers only {seconds} s. If the problem is intermittent, use a longer --for, or leave rcdoctor
      watch running to record which client causes a stall.
    zh: "测量只覆盖 {seconds} 秒。如果问题时有时无，请加大 --for，或者保持 watch 运行：它会记录是谁造成了停顿。"
