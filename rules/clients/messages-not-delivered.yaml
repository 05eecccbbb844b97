title: Consumers wait for messages that can't reach them
severity: warning
key: [node, kind]
subjects: [node]
sql: |
  WITH waiting AS (
    SELECT c.node AS node, c.database AS database, MIN(c.host) AS host FROM client AS c
    WHERE c.command GLOB 'b[lr]*' GROUP BY c.node, c.database
  )
  SELECT w.node AS node, w.host AS host, 'database' AS kind
  FROM waiting AS w
  WHERE NOT EXISTS (SELECT 1 FROM keyspace AS k WHERE k.node = w.node AND k.database = w.database)
    -- A queue in normal use has about one pop per push. With over 1,000 pushes per pop, the workers get almost no jobs.
    AND (SELECT TOTAL(CASE WHEN s.command GLOB '[lr]push' THEN s.calls
        WHEN s.command GLOB '*pop*' OR s.command GLOB '*lmove' OR s.command = 'ltrim' THEN -1000 * s.calls END)
      FROM command_stat AS s WHERE s.node = w.node) > 100
    AND EXISTS (SELECT 1 FROM client AS p WHERE p.node = w.node AND p.command GLOB '[lr]push' AND p.kind = 'normal'
      AND p.database NOT IN (SELECT o.database FROM waiting AS o WHERE o.node = w.node))
message: >-
  Workers on {host} are blocked on an empty database of {node:node}, while jobs are pushed to a different database
impact: "Consumers receive no messages, and neither producers nor consumers get an error."
explain: |
  Lists belong to one database, and sharded channels are separate from regular channels of the same name. The rule
  compares the last command of each waiting client with the command statistics.
explains: [memory/one-key-takes-most]
evidence:
  - { source: "{node:node} CLIENT LIST", text: "a waiting client from {host}" }
falsepositives:
  - "Producer and consumer belong to different applications."
references:
  - "https://redis.io/docs/latest/develop/pubsub/"
fix:
  - advice:
      - text: Compare the db field of the producers and the workers, and configure the same database for both.
        if: kind = database
        run: CLIENT LIST
      - text: "Make publishers and subscribers use matching commands: SPUBLISH with SSUBSCRIBE, or PUBLISH with
          SUBSCRIBE."
        if: kind = sharded
cases:
  sharded:
    sql: |
      SELECT MIN(c.node) AS node, c.host AS host, 'sharded' AS kind
      FROM client AS c
      WHERE c.command IN ('subscribe', 'ssubscribe')
      GROUP BY c.command
      -- SPUBLISH reaches only SSUBSCRIBE clients, and PUBLISH does not reach them.
      -- A subscriber therefore receives nothing if all publishers use the wrong command.
      HAVING (SELECT MAX(s.calls) >= 50 AND MAX(s.command LIKE '%publish') AND NOT MAX(s.command IN (
          REPLACE(c.command, 'subscribe', 'publish'), IIF(c.command = 'subscribe', 'ssubscribe', 'subscribe')))
        FROM command_stat AS s WHERE s.command IN ('publish', 'spublish', 'subscribe', 'ssubscribe'))
    message: >-
      A subscriber on {host} receives nothing from {node:node} because sharded and regular pub/sub are mixed. SPUBLISH
      requires SSUBSCRIBE, and PUBLISH requires SUBSCRIBE
  notifications:
    optional: [probe]
    sql: |
      SELECT n.node AS node, 'notifications' AS kind
      FROM node AS n JOIN probe AS p ON p.node = n.node AND p.kind = 'key-events'
    message: >-
      A client subscribes to keyspace notifications on {node:node} but receives nothing because notify-keyspace-events
      is empty
    evidence:
      - { source: "{node:node} PUBSUB CHANNELS", text: a __keyspace or __keyevent channel }
    fix:
      - advice:
          - text: >-
              Enable the events that the subscriber needs. Set EVENT_FLAGS to their flags, such as "Ex" for expired keys
              or "KEA" for nearly all events.
            on: node.shard
            set: notify-keyspace-events {EVENT_FLAGS}
