title: One key uses a large share of a node's memory
severity: warning
applies: ">=4.0"
key: [node]
subjects: [node]
topics: [OOM, EXECABORT, ERR]
tables:
  # Consumers use these commands to read or remove the entries of a list or a stream.
  reader:
    columns: [kind, commands]
    rows:
      - [list, " lpop rpop blpop brpop lmove blmove lmpop blmpop rpoplpush brpoplpush lrange lrem ltrim lindex "]
      - [stream, " xread xreadgroup xack xrange xtrim xdel "]
optional: [consumer_group]
sql: |
  WITH consumed AS (
    SELECT o.node AS node FROM consumer_group AS o
    GROUP BY o.node HAVING MAX(o.lag + o.pending) * 10 < MAX(o.length) AND MAX(o.consumers) < 1000
  )
  SELECT k.node AS node, k.kind AS kind, MIN(k.bytes, m.used_bytes) AS bytes, k.searched AS searched,
    m.used_bytes AS used_bytes, MIN(k.bytes * 100 / m.used_bytes, 100) AS percent, t.kind AS unread,
    CASE WHEN g.node IS NOT NULL THEN 'not_trimmed' WHEN t.kind IS NOT NULL THEN 'no_consumer'
      WHEN k.kind = 'stream' AND (SELECT MIN(s.command) FROM command_stat AS s
        WHERE s.node = k.node AND s.command IN ('xack', 'xackdel', 'xreadgroup')) = 'xreadgroup' THEN 'no_xack'
      ELSE 'unknown' END AS why
  FROM largest_key AS k
  JOIN memory AS m ON m.node = k.node
  LEFT JOIN consumed AS g ON g.node = k.node AND k.kind = 'stream'
  -- Assume that a queue has no consumer if CLIENT LIST shows commands that add entries but no commands that read
  -- entries.
  LEFT JOIN reader AS t ON t.kind = k.kind AND g.node IS NULL
    AND k.node IN (SELECT f.node FROM client AS f WHERE f.command IN ('lpush', 'rpush', 'lpushx', 'rpushx', 'xadd'))
    AND NOT EXISTS (SELECT 1 FROM client AS c WHERE c.node = k.node AND INSTR(t.commands, ' ' || c.command || ' '))
  WHERE k.bytes * 3 > m.used_bytes
message: >-
  A single {kind} key takes {percent}% of the memory used by {node:node} ({bytes:bytes} of {used_bytes:bytes}){why}
impact: >-
  A key cannot be split across nodes, so adding shards does not help. Any command that processes the entire key blocks
  the node.
words:
  why:
    not_trimmed: ". Its entries are read and acknowledged, but the stream is not trimmed"
    no_consumer: ". No client removes entries from it, so its consumer seems to have stopped"
    no_xack: ". Its consumers never send XACK, and trimming does not free pending entries"
    unknown: ""
explain: |
  Such a key is usually a list, stream or set that is written to and never trimmed: a queue whose consumer has stopped,
  a log, or all sessions in one hash. The key fills one master regardless of the number of shards, and cannot be
  migrated without a long stall. rcdoctor looks for such a key when a master is nearly full or has a lot of data in few
  keys.
breaks: [memory]
explains: [memory/volatile-policy-without-ttl, clients/big-key, slots/data-unbalanced]
evidence:
  - { source: "{node:node} MEMORY USAGE", text: "a {kind} of {bytes:bytes}, the largest of {searched:plural(key)}" }
  - { source: "{node:node} INFO memory", text: "used_memory:{used_bytes}" }
falsepositives:
  - "A server dedicated to this one key."
references:
  - "https://redis.io/docs/latest/commands/memory-usage/"
fix:
  - advice:
      - text: Find the name of the key.
        rcdoctor: keys {node}
      - text: Restart the consumer of this {unread}. Don't trim unread entries, because that deletes jobs.
      - text: Make the consumers acknowledge processed entries with XACK.
        if: why = no_xack
      - text: Make the application remove processed entries with XTRIM.
        if: [kind = stream, not why = unknown]
      - text: If the key is a queue, add workers to drain it (trimming would delete jobs). Otherwise, make the
          application remove old entries or split the key into several.
        if: why = unknown
