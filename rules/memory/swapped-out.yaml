title: A server's memory is swapped out
severity: warning
basis: observation
key: [node]
subjects: [node]
sql: |
  SELECT p.node AS node, p.machine AS machine, p.swap_bytes AS swap_bytes, p.rss_bytes AS rss_bytes
  FROM host_process AS p
  -- Ignore small amounts of swap, because pages that were used only at startup can stay swapped out without harm.
  WHERE p.swap_bytes > 64 * 1024 * 1024 AND p.swap_bytes * 20 > p.rss_bytes
message: '{node:node} has {swap_bytes:bytes} of memory swapped out on host "{machine}"'
impact: "Each access to swapped memory stalls the server for milliseconds. A save reads all swapped pages, and may
  stall the node until it is flagged FAIL."
explain: |
  A server accesses its memory randomly, from a single thread. Each access to a swapped-out page blocks the entire
  server until the disk responds. During a save or a full sync all memory is read, and a node can stall for longer than
  the node timeout.
breaks: [speed, execution]
evidence:
  - { source: "{machine} /proc/PID/status", text: "VmSwap {swap_bytes:bytes}, VmRSS {rss_bytes:bytes}" }
falsepositives:
  - "A few pages that were used only at startup."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/optimization/latency/"
fix:
  - advice:
      - text: Free or add memory on the host. Then, as root, make the kernel avoid swapping.
        shell: sysctl -w vm.swappiness=1
        where: host
      - if: not in container
        shell: echo vm.swappiness=1 > /etc/sysctl.d/99-redis-swappiness.conf
        where: host
      - text: To move the dataset from swap back into RAM, restart the server.
        server: restart
        optional: true
