title: A node stalls for a long time when it forks
severity: warning
basis: observation
key: [node]
subjects: [node]
sql: |
  SELECT a.node AS node, a.fork_us / 1000 AS fork_ms, m.rss_bytes AS rss_bytes, n.node_timeout_ms AS node_timeout_ms,
    -- Suggest the same cluster-node-timeout for all nodes, based on the slowest fork in the cluster.
    IIF(a.fork_us / 1000 * 4 > n.node_timeout_ms, MAX(15000, (MAX(a.fork_us) OVER () / 1000000 + 1) * 5000), NULL)
      AS wanted_ms
  FROM activity AS a
  JOIN memory AS m ON m.node = a.node
  JOIN node AS n ON n.node = a.node
  WHERE a.fork_us / 1000 * 4 > n.node_timeout_ms
    -- Report forks that take more than 20 ms per GB of memory, because only slow hosts need that long.
    OR (m.rss_bytes >= 1073741824 AND a.fork_us > 200000 AND a.fork_us > 20000.0 * m.rss_bytes / 1073741824)
message: "The last fork of {node:node} took {fork_ms:number} ms for {rss_bytes:bytes} of memory"
impact: >-
  All clients are blocked during a fork.{#cluster} If the fork time approaches cluster-node-timeout
  ({node_timeout_ms:number} ms), every save can get the node marked PFAIL.{/cluster}
explain: |
  The server forks for background saves, AOF rewrites and full syncs. The system must copy the page tables, about 2 MB
  for each GB, and the process is blocked meanwhile. Physical hosts need about 10 ms per GB; old Xen instances need many
  times as long. Transparent huge pages make the fork faster, but increase latency afterwards.
  To check manually: latest_fork_usec in INFO stats.
breaks: [speed]
evidence:
  - { node: node, info: latest_fork_usec }
  - { node: node, info: used_memory_rss }
  - { node: node, config: cluster-node-timeout }
falsepositives:
  - "The host was temporarily overloaded. Check again after the next save."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/optimization/latency/"
fix:
  - advice:
      - text: Raise the node timeout so that a fork does not trigger a failover. Real failures then take longer to
          detect.
        on: all.servers
        set: cluster-node-timeout {wanted_ms}
      - text: To shorten forks, spread the data over more shards, or use hosts with hardware virtualization.
