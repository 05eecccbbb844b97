title: A server uses transparent huge pages
severity: warning
basis: observation
harm: later
key: [node]
subjects: [node]
sql: |
  SELECT p.node AS node, p.machine AS machine, p.huge_bytes AS huge_bytes, p.rss_bytes AS rss_bytes
  FROM host_process AS p
  -- Ignore up to 256 MB of huge pages. A small process forks quickly anyway, and jemalloc always gets a few huge pages
  -- when transparent huge pages are enabled.
  WHERE p.huge_bytes > 256 * 1024 * 1024
    AND p.huge_pages_off IS NOT 1
message: '{node:node} on host "{machine}" has {huge_bytes:bytes} of memory in transparent huge pages'
impact: >-
  After a fork, copy-on-write copies 2 MB per page instead of 4 kB. Saves use much more memory and cause latency spikes.
explain: |
  When a server saves, it forks, and parent and child share all memory until one of them writes to a page. With
  transparent huge pages a page is 2 MB, so the first write after the fork copies 512 times as much. Latency increases
  during each save, and memory use can double. Since 6.2, the server disables huge pages for its own process
  (disable-thp yes), so this rule counts only memory that is actually in huge pages.
evidence:
  - { source: "{machine} /proc/PID/smaps_rollup",
      text: "AnonHugePages {huge_bytes:bytes} of {rss_bytes:bytes} resident" }
falsepositives:
  - "The kernel setting is \"always\", but the server has disabled huge pages for its own process."
references:
  - "redis/redis#2844"
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/admin/"
fix:
  - advice: &steps
      - text: As root, restrict transparent huge pages. To persist the change, add transparent_hugepage=madvise to the
          kernel command line.
        shell: echo madvise > /sys/kernel/mm/transparent_hugepage/enabled
        where: host
      - text: Each running server keeps its huge pages until its next start.
cases:
  reported:
    severity: notice
    basis: observation
    sql: |
      SELECT r.node AS node, r.source AS source, r.text AS text
      FROM reported_fault AS r WHERE r.kind = 'huge-pages-warning'
    message: "{node:node} logged a startup warning that transparent huge pages are enabled"
    impact: "Saves and full syncs use more memory and slow down requests."
    evidence: [{ source: "{source}", text: "{text}" }]
    fix:
      - advice: *steps
