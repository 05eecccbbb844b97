title: A node refuses writes because its memory is full
severity: critical
applies: ">=3.0"
key: [node]
subjects: [node]
sql: |
  SELECT e.node AS node, SUM(e.count) AS count, COUNT(DISTINCT e.client) AS clients, MIN(e.first_frame) AS first_frame
  FROM traffic_error AS e
  -- A script may say OOM on its own account; these are the words of the server.
  WHERE e.code = 'OOM' AND e.reason = 'command not allowed when used memory'
  GROUP BY e.node
message: "{node:node} has reached maxmemory and refuses writes: {count:plural(OOM)}, first in frame {first_frame}"
impact: "commands that need memory fail on this node, for all of its slots"
explain: |
  used_memory is above maxmemory and nothing may be evicted: the policy is noeviction, or a volatile policy finds no key with an
  expiry. Other nodes may have room; a cluster does not balance memory.
explains: []
evidence:
  - { source: "{node:node}", text: "-OOM for {clients:plural(client)}: first in frame {first_frame}" }
falsepositives:
  - "A script that returns an error of its own with this code."
references:
  - "https://redis.io/docs/latest/develop/reference/eviction/"
fix:
  - advice: |
      Give it more memory, move slots to other nodes, or, if it is only a cache, let it evict (this deletes keys):
        redis-cli -u redis://{node} CONFIG SET maxmemory BYTES
        redis-cli -u redis://{node} CONFIG SET maxmemory-policy allkeys-lru
tests:
  - name: writes at the limit
    given:
      traffic_error: [{ client: 10.0.0.9, node: "10.0.0.1:7001", command: SET, code: OOM, reason: command not allowed when used memory, count: 3, first_frame: 5 }]
    expect: [{ node: "10.0.0.1:7001", count: 3, clients: 1 }]
  - name: a script's own error, another code
    given:
      traffic_error:
        - { client: 10.0.0.9, node: "10.0.0.1:7001", command: EVAL, code: OOM, count: 3, first_frame: 5 }
        - { client: 10.0.0.9, node: "10.0.0.1:7001", command: SET, code: MISCONF, reason: command not allowed when used memory, count: 3, first_frame: 5 }
    expect: []
