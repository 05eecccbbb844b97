title: One key uses a large share of a node's memory
severity: notice
basis: observation
applies: ">=4.0"
key: [node]
subjects: [node]
topics: [OOM, EXECABORT, script_rejected, "{kind}"]
sql: |
  SELECT k.node AS node, k.kind AS kind, MIN(k.bytes, m.used_bytes) AS bytes, k.searched AS searched,
    m.used_bytes AS used_bytes, MIN(k.bytes * 100 / m.used_bytes, 100) AS percent,
    IIF(m.policy = 'noeviction', 'warning', NULL) AS severity, k.bytes * 100 / m.used_bytes AS share_percent
  FROM largest_key AS k
  JOIN memory AS m ON m.node = k.node
  WHERE k.bytes * 3 > m.used_bytes
message: A single {kind} key takes {percent}% of the memory used by {node:node} ({bytes:bytes} of {used_bytes:bytes})
impact: >-
  A key cannot be split across nodes, so adding shards does not help. Any command that processes the entire key blocks
  the node.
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
      - text: If the key is a queue, check that its consumers run and keep up. Don't trim unread entries, because that
          deletes jobs.
        if: kind = list stream zset
      - text: Make the consumers acknowledge entries with XACK, and remove processed entries with XTRIM.
        if: kind = stream
      - text: If the key is not meant to be this large, make the application remove old entries or split the key.
