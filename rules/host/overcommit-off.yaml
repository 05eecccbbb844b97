title: Background saves may fail because vm.overcommit_memory is not 1
severity: warning
basis: observation
harm: later
key: [machine]
subjects: [node]
sql: |
  SELECT h.machine AS machine, h.overcommit_memory AS overcommit, MIN(p.node) AS node, COUNT(*) AS nodes,
    MAX(p.rss_bytes) AS largest_bytes, h.memory_available_bytes AS available_bytes
  FROM host AS h
  JOIN host_process AS p ON p.machine = h.machine
  WHERE h.overcommit_memory <> 1
  GROUP BY h.machine, h.overcommit_memory, h.memory_available_bytes
  -- In the default overcommit mode, a fork is at risk only if the process is larger than the available memory.
  HAVING MAX(p.rss_bytes) > h.memory_available_bytes
message: vm.overcommit_memory is {overcommit} on host "{machine}", so a fork may fail. The largest server uses
  {largest_bytes:bytes} of memory, and {available_bytes:bytes} is available
impact: "BGSAVE, BGREWRITEAOF and full syncs may fail with \"Can't save in background: fork: Cannot allocate memory\"."
explain: |
  To save, a server forks. The child shares its parent's memory, so a fork needs little additional memory, but the
  kernel accounts for it as if all memory were duplicated. With vm.overcommit_memory set to 0 or 2, the fork fails if
  that amount is not available, although it would never be used. With a value of 1, the kernel skips this check.
evidence:
  - { source: "{machine} /proc/sys/vm/overcommit_memory", text: "{overcommit}" }
  - { source: "{machine} /proc/meminfo", text: "{available_bytes:bytes} available" }
falsepositives:
  - "Small servers on a large host: the fork is never refused."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/admin/"
fix:
  - advice: &steps
      - text: As root, enable memory overcommit on the host.
        shell: sysctl -w vm.overcommit_memory=1
        where: host
      - if: not in container
        shell: echo vm.overcommit_memory=1 > /etc/sysctl.d/99-redis-overcommit.conf
        where: host
cases:
  reported:
    severity: notice
    basis: observation
    key: [node]
    sql: |
      SELECT r.node AS node, r.source AS source, r.text AS text
      FROM reported_fault AS r WHERE r.kind = 'overcommit-warning'
    message: "{node:node} logged a startup warning that vm.overcommit_memory is not 1"
    evidence: [{ source: "{source}", text: "{text}" }]
    fix:
      - advice: *steps
