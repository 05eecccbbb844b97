title: A node refuses writes because it can't save
severity: critical
applies: ">=3.0"
key: [node]
subjects: [node]
sql: |
  SELECT e.node AS node, SUM(e.count) AS count, COUNT(DISTINCT e.client) AS clients, MIN(e.first_frame) AS first_frame
  FROM traffic_error AS e
  WHERE e.code = 'MISCONF'
  GROUP BY e.node
message: "{node:node} can't write its data to disk and refuses writes: {count:plural(MISCONF)}, first in frame {first_frame}"
impact: "all writes to its slots fail, and what is in memory is not on disk"
explain: |
  The last BGSAVE failed (disk full, folder missing or not writable, no memory for fork), or the AOF can't be written. With
  stop-writes-on-bgsave-error yes, the default, the server then refuses writes, so that somebody notices.
explains: []
evidence:
  - { source: "{node:node}", text: "-MISCONF for {clients:plural(client)}: first in frame {first_frame}" }
falsepositives:
  - "None: the server reports it itself."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/persistence/"
fix:
  - advice: |
      Find the reason (disk full, folder permissions, vm.overcommit_memory) and save again; a successful save clears the error:
        redis-cli -u redis://{node} INFO persistence
        redis-cli -u redis://{node} BGSAVE
tests:
  - name: a folder that can't be written
    given:
      traffic_error: [{ client: 10.0.0.9, node: "10.0.0.1:7001", command: SET, code: MISCONF, count: 3, first_frame: 5 }]
    expect: [{ node: "10.0.0.1:7001", count: 3, clients: 1 }]
  - name: another error
    given:
      traffic_error: [{ client: 10.0.0.9, node: "10.0.0.1:7001", command: SET, code: OOM, count: 3, first_frame: 5 }]
    expect: []
