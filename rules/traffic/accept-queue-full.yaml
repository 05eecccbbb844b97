title: New connections stall while established ones work
severity: error
client_effect: slow
key: [node]
subjects: [node]
parameters:
  minimum: { default: 20, unit: "connections", meaning: "minimum number of delayed connections" }
sql: |
  SELECT f.server AS node, COUNT(*) AS connections, SUM(f.handshake_ms > 900) AS late,
    MIN(CASE WHEN f.handshake_ms > 900 THEN f.first_frame END) AS first_frame
  FROM flow AS f
  GROUP BY f.server
  -- Packet loss also delays new connections, so skip servers whose busy connections had retransmissions.
  HAVING late >= :minimum AND SUM(CASE WHEN f.replies >= 20 THEN f.retransmissions END) = 0
message: >-
  {late} of {connections} new connections to {node:node} took a second or more to open, while existing connections
  worked
cause: "the TCP accept queue of the node probably overflows"
impact: "Clients may time out when many of them connect at the same time."
explain: |
  The kernel keeps new connections in a queue until the server accepts them. The queue length is the smaller of
  tcp-backlog and net.core.somaxconn. When the queue is full, SYNs are dropped, and clients retransmit them after a
  second.
breaks: [speed, sessions]
explains: [traffic/dead-peer, network/high-latency]
evidence:
  - { source: "{node:node}", text: "SYN retransmitted: frame {first_frame}" }
falsepositives:
  - "A firewall that limits the rate of new connections causes the same symptoms."
references:
  - "https://redis.io/docs/latest/develop/reference/clients/"
fix:
  - advice:
      - text: Check the kernel's counter of accept queue overflows. If it is zero, look for a rate limit in a firewall.
        shell: nstat -asz TcpExtListenOverflows
        read_only: true
      - text: Raise both tcp-backlog and net.core.somaxconn, for example to 4096. They take effect when the server
          restarts.
