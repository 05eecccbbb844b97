# These queries find recent events. The column `ago` is the age of an event in seconds, or NULL if the age is unknown.

restarted:
  sql: |
    SELECT node, uptime_seconds AS ago
    FROM node
    WHERE uptime_seconds < 3600 AND uptime_seconds + 2 < (SELECT MAX(o.uptime_seconds) FROM node AS o)
  text:
    en: "{node} started (other nodes have been running longer)"
    zh: "{node} 启动，晚于其他节点"

silent:
  sql: |
    SELECT s.node AS node, MIN(s.pong_age_ms) / 1000 AS ago
    FROM bus_silence AS s
    JOIN node AS n ON n.node = s.node AND n.state <> 'answered'
    GROUP BY s.node
  text:
    en: "{node} last responded on the cluster bus"
    zh: "{node} 最后一次在集群总线上应答"

link-lost:
  sql: |
    SELECT node, master, down_seconds AS ago
    FROM replica_link
    WHERE status = 'down' AND down_seconds BETWEEN 0 AND 3600
  text:
    en: "{node} lost its replication link to {master}"
    zh: "{node} 与 {master} 的复制连接断开"

promoted:
  sql: |
    SELECT i.node AS node, i.my_epoch AS epoch, NULL AS ago
    FROM cluster_info AS i
    JOIN node AS n ON n.node = i.node AND n.role = 'master'
    WHERE i.votes_asked > 0 AND i.my_epoch = i.current_epoch AND NOT EXISTS (SELECT 1 FROM log_event AS l WHERE l.node
      = i.node AND l.kind = 'election-won')
  text:
    en: "{node} probably won the latest failover election (epoch {epoch}); see its log for the time"
    zh: "{node} 很可能赢得了最近一次选举（纪元 {epoch}）；时间见它的日志"

promoted-in-log:
  sql: |
    SELECT w.node AS node, w.age_seconds AS ago
    FROM log_event AS w
    WHERE w.kind IN ('election-won', 'takeover') AND w.age_seconds < 86400 AND NOT EXISTS (SELECT 1 FROM
      log_event AS l WHERE l.node = w.node AND l.kind = 'master-link-lost' AND l.age_seconds - w.age_seconds BETWEEN 0
      AND 600)
  text:
    en: "{node} was promoted to master"
    zh: "{node} 接管成为主节点"

promoted-after-loss:
  sql: |
    SELECT w.node AS node, w.age_seconds AS ago, l.age_seconds - w.age_seconds AS seconds
    FROM log_event AS w
    JOIN log_event AS l ON l.node = w.node AND l.kind = 'master-link-lost' AND l.age_seconds - w.age_seconds BETWEEN 0
      AND 600
    WHERE w.kind IN ('election-won', 'takeover') AND w.age_seconds < 86400
  text:
    en: "{node} was promoted to master {seconds:duration} after its replication link went down"
    zh: "{node} 在失去主节点 {seconds:duration}后接管成为主节点"

not-promoted:
  sql: |
    SELECT t.replica AS node, t.master AS master, 0 AS ago
    FROM takeover AS t
    JOIN shard AS s ON s.master = t.master AND s.master_alive = 0
    WHERE t.eligible = 0
  text:
    en: "{node} has not been promoted to replace its failed master {master}"
    zh: "{node} 没有接管 {master}"

logged:
  sql: |
    SELECT MIN(node) AS node, MIN(text) AS text, MIN(age_seconds) AS ago
    FROM log_event
    WHERE age_seconds < 3600 AND kind IN ('crash', 'out-of-memory', 'shutdown-requested', 'node-failing',
      'node-recovered', 'too-stale', 'votes-missing', 'vote-denied', 'sentinel-failover', 'told-to-follow')
    GROUP BY kind
  text:
    en: "{node} logged: {text}"
    zh: "{node} 的日志：{text}"
