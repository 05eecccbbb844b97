title: A host runs more servers than it has CPUs
severity: notice
harm: later
key: [machine]
subjects: [node]
sql: |
  SELECT h.machine AS machine, h.nodes AS nodes, h.cpus AS cpus, MIN(p.node) AS node
  FROM host AS h
  JOIN host_process AS p ON p.machine = h.machine
  JOIN placement AS l ON l.node = p.node
  WHERE h.nodes > h.cpus
  GROUP BY h.machine, h.nodes, h.cpus
  -- Skip hosts whose nodes all use loopback addresses, which indicates a test setup.
  HAVING MIN(l.loopback) = 0
message: Host "{machine}" runs {nodes} servers on only {cpus:plural(CPU)}
impact: >-
  The servers compete for CPU under load, especially during saves. A stalled node may be considered down.
explain: |
  A server uses one CPU for commands and another one while it saves. With more servers than CPUs, the servers compete
  for CPU time, latency grows, and pauses can reach the node timeout.
evidence:
  - { source: "{machine}", text: "{nodes} servers of this cluster, {cpus:plural(CPU)}" }
falsepositives:
  - "A test cluster on loopback addresses."
  - "Servers that are nearly idle."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/optimization/latency/"
fix:
  - advice:
      - text: Add CPUs or move servers to other hosts, so that each server has at least one CPU.
