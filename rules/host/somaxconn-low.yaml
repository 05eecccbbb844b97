title: The kernel caps the servers' listen backlog
severity: notice
key: [machine]
subjects: [node]
sql: |
  SELECT h.machine AS machine, h.somaxconn AS somaxconn, MAX(CAST(c.value AS INTEGER)) AS backlog, MIN(p.node) AS node
  FROM host AS h
  JOIN host_process AS p ON p.machine = h.machine
  JOIN config AS c ON c.node = p.node AND c.name = 'tcp-backlog' AND c.origin = 'live'
  WHERE CAST(c.value AS INTEGER) > h.somaxconn
  GROUP BY h.machine, h.somaxconn
message: Servers on host "{machine}" set tcp-backlog to {backlog}, but net.core.somaxconn limits it to {somaxconn}
impact: "When many clients connect at once, as after a failover, some get timeouts although the server has capacity."
explain: |
  A new connection waits in a queue until the server accepts it. tcp-backlog sets the length of that queue, but the
  kernel never allows more than net.core.somaxconn. After a failover or a restart all clients of an application connect
  in the same second, and excess connections are dropped and retried a second later.
evidence:
  - { source: "{machine} /proc/sys/net/core/somaxconn", text: "{somaxconn}" }
  - { node: node, config: tcp-backlog }
falsepositives:
  - "There are few clients, and they use persistent connections."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/clients/"
fix:
  - advice:
      - text: As root, raise the kernel's limit.
        if: not in container
        shell: sysctl -w net.core.somaxconn={backlog}
        where: host
      - shell: echo net.core.somaxconn={backlog} > /etc/sysctl.d/99-redis-somaxconn.conf
        where: host
      - text: Set net.core.somaxconn to {backlog} in the sysctls of the container or pod.
        if: in container
      - text: To apply the change, restart the servers one at a time, replicas first.
cases:
  reported:
    key: [node]
    sql: |
      SELECT r.node AS node, r.source AS source, r.text AS text
      FROM reported_fault AS r WHERE r.kind = 'backlog-warning'
    message: "{node:node} logged a startup warning that net.core.somaxconn is below tcp-backlog"
    evidence: [{ source: "{source}", text: "{text}" }]
    fix:
      - advice:
          - text: As root, raise the kernel's limit.
            if: not in container
            shell: sysctl -w net.core.somaxconn=4096
            where: host
          - shell: echo net.core.somaxconn=4096 > /etc/sysctl.d/99-redis-somaxconn.conf
            where: host
          - text: Set net.core.somaxconn to 4096 in the sysctls of the container or pod.
            if: in container
          - text: To apply the change, restart the servers one at a time, replicas first.
