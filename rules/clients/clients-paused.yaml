title: Clients of a node are paused
severity: error
basis: observation
fix_kind: choice
client_effect: requests_hang
blocks: [promotion]
key: [node]
subjects: [node]
confirm: 2s
tables:
  never_blocks:
    columns: [command]
    rows: [[set], [setex], [setnx], [psetex], [del], [unlink], [incr], [incrby], [decr], [expire], [hset], [hmset],
      [hdel], [hincrby], [lpush], [rpush], [lpop], [rpop], [sadd], [srem], [zadd], [zrem], [mset], [append], [publish],
      [eval], [evalsha], [fcall], [exec], [xadd]]
sql: |
  WITH reported AS (
    SELECT l.node AS node, l.paused_actions AS actions, l.paused_ms / 1000 AS seconds, 0 AS waiting
    FROM client_load AS l
    -- Report only CLIENT PAUSE. A failover also pauses the old master briefly, but with a different paused_reason.
    WHERE l.paused_reason = 'client_pause'
  ),
  -- If a client is blocked in a command that normally never blocks, the client is waiting for a pause to end.
  blocked AS (
    SELECT c.node AS node, 'write' AS actions, NULL AS seconds, COUNT(*) AS waiting
    FROM client AS c
    WHERE c.flags GLOB '*b*' AND c.kind = 'normal' AND c.command IN (SELECT b.command FROM never_blocks AS b)
    GROUP BY c.node
  ),
  -- CLIENT PAUSE WRITE also blocks the read command PFCOUNT, so rcdoctor sends PFCOUNT to detect a write pause.
  probed AS (
    SELECT p.node AS node, p.result AS actions, NULL AS seconds, 0 AS waiting FROM probe AS p WHERE p.kind = 'pause'
  ),
  -- CLIENT PAUSE ALL blocks clients but not the cluster bus.
  -- A node that ignores rcdoctor but still responds to the other nodes is therefore probably paused.
  silent AS (
    SELECT n.node AS node, 'all' AS actions, NULL AS seconds, 0 AS waiting
    FROM node AS n
    JOIN member AS m ON m.node = n.node
    JOIN run AS r ON r.kind = 'live'
    WHERE n.state = 'unresponsive' AND m.fail_votes + m.pfail_votes + m.disconnected_votes = 0 AND m.observers > 0
      AND NOT EXISTS (SELECT 1 FROM bus_silence AS b WHERE b.node = n.node)
      -- Other nodes can take half the node timeout to notice a hung node. Until then, a hang looks like a pause.
      AND r.timeout_ms > (SELECT MAX(o.node_timeout_ms) FROM node AS o WHERE o.state = 'answered') / 2 + 1500
  )
  SELECT t.node AS node, t.actions AS actions, t.seconds AS seconds, SUM(t.waiting) AS waiting,
    IIF(t.actions = 'write', 'writes', 'all') AS effect
  FROM (
    SELECT * FROM reported UNION ALL SELECT * FROM blocked
    UNION ALL SELECT * FROM probed UNION ALL SELECT * FROM silent
  ) AS t
  -- Skip nodes that pause clients during a shutdown, which the rule replication/shutdown-waits reports.
  WHERE t.node NOT IN (SELECT i.node FROM info AS i WHERE i.field = 'shutdown_in_milliseconds')
  GROUP BY t.node
message: "Clients of {node:node} are paused, so {effect}"
impact: >-
  Requests hang until the pause ends or the client times out.{#cluster} No failover starts, because the cluster bus
  still works.{/cluster}
words:
  effect: { writes: writes are blocked, all: all commands are blocked }
explain: |
  CLIENT PAUSE suspends either all requests or only writes (6.2+). Tools for failovers and migrations use it and may
  exit without lifting the pause, which then remains until its timeout. Valkey 8.1 reports a pause in INFO clients. On
  other versions, clients are blocked in non-blocking commands, or the node responds only on the cluster bus. To check
  manually, look for paused_reason in INFO clients, or for CLIENT LIST entries with flag b and cmd=set.
breaks: [migration]
explains: [topology/node-unresponsive, replication/replica-lagging]
evidence:
  - { node: node, info: paused_reason }
  - { node: node, info: paused_actions }
  - { node: node, info: paused_timeout_milliseconds }
  - source: "{node:node} CLIENT LIST"
    text: "{waiting:plural(client)} blocked in a non-blocking command"
falsepositives:
  - "A manual failover pauses the master for a few milliseconds."
  - "Blocking commands such as BLPOP, XREAD and WAIT."
  - "A frozen node, which does not respond on the cluster bus either."
references:
  - "https://redis.io/docs/latest/commands/client-pause/"
fix:
  - { title: unpause the clients, risk: safe, procedure: end-pause }
  - advice:
      - text: End the pause.
        if: effect = writes
        run: CLIENT UNPAUSE
      - text: Stop the tool that pauses the node, and wait for the pause to expire. While all commands are paused, even
          CLIENT UNPAUSE can be blocked.
        if: effect = all
