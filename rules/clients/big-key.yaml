title: A key is very large
severity: warning
basis: observation
key: [node, what]
subjects: [node]
sql: |
  SELECT k.node AS node, k.kind AS what, SUM(k.keys) AS keys, MAX(k.at_least) AS size, k.unit AS unit
  FROM key_size AS k
  JOIN node AS n ON n.node = k.node AND n.role = 'master'
  WHERE k.keys > 0 AND ((k.unit = 'bytes' AND k.at_least >= 8388608) OR (k.unit = 'items' AND k.at_least >= 262144))
  GROUP BY k.node, k.kind, k.unit
message: "{node:node} has {keys:plural(very large key)} ({what}). The largest has at least {size:number} {unit}"
impact: Reading, deleting, expiring or migrating a very large key can block the node or make a reshard time out.
words:
  unit: { items: elements, bytes: bytes }
  direction: { reply: reply, request: request }
explain: |
  A key is stored in one slot of one node, however large it grows, and most commands process the entire value. DEL frees
  the key element by element, MIGRATE sends it in one piece while both nodes are blocked, and a replica's output buffer
  must hold the entire key. Redis 8.0+ counts keys by size (INFO keysizes), and Valkey 8.1+ logs large requests and
  replies (COMMANDLOG). On all versions, a scan measures key sizes on masters that hold a small number of large keys.
  rcdoctor keys examines all keys and shows their names. Valkey 9.1.0 adds the pub/sub messages that a subscriber has
  received to the logged reply size of its next command, so a large PING or UNSUBSCRIBE reply is not a large key.
breaks: [speed, execution]
explains: [slots/migrate-big-key-stall]
evidence:
  - { source: "{node:node} INFO keysizes", text: "{what}: {keys}, the largest at least {size} {unit}" }
falsepositives:
  - "Large strings that are written once and rarely read do little harm."
references:
  - "redis/redis#6999"
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/optimization/latency/"
fix:
  - advice:
      - text: Find the names of the large keys.
        rcdoctor: keys {node}
      - text: Split each large key into several keys. Until then, read large keys in batches and delete them only with
          UNLINK.
cases:
  logged:
    basis: inference
    rests_on: the size of a request or reply
    key: [node, direction, command]
    sql: |
      SELECT s.node AS node, IIF(s.kind = 'large-reply', 'reply', 'request') AS direction, s.command AS command,
        COUNT(*) AS times, MAX(s.bytes) AS size
      FROM slow_entry AS s
      WHERE s.bytes >= 8388608 AND s.age_seconds <= 86400
        -- Consider only commands that transfer the value of one key.
        AND (s.command GLOB '*range*' OR s.command IN ('get', 'getex', 'getdel', 'set', 'setex', 'psetex', 'setnx',
          'hget', 'hset', 'hgetall', 'hkeys', 'hvals', 'smembers', 'dump', 'restore', 'json.get', 'json.set'))
      GROUP BY s.node, s.kind, s.command
    message: >-
      {node:node} may have a very large key. The command log shows a large {command} {direction} {times:plural(time)}
      (up to {size:bytes})
    evidence:
      - { source: "{node:node} COMMANDLOG GET", text: "{command}: {times}, up to {size} bytes" }
  measured:
    basis: observation
    sql: |
      -- Use the type names of INFO keysizes, such as "hashes", so that a key also listed there is reported only once.
      SELECT k.node AS node, k.kind || IIF(k.kind = 'hash', 'es', 's') AS what, k.kind AS kind, k.bytes AS bytes,
        k.searched AS searched
      FROM largest_key AS k
      WHERE k.bytes >= 8388608
    message: "{node:node} has a very large {kind} key that uses {bytes:bytes}"
    evidence:
      - { source: "{node:node} MEMORY USAGE", text: "{bytes:bytes}, the largest of {searched:plural(key)}" }
