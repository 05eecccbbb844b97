title: A traffic shaper throttles the network traffic of a node
severity: warning
basis: observation
key: [node]
subjects: [node]
sql: |
  SELECT k.node AS node, k.device AS device, k.shaper AS shaper, 'packets' AS layer
  FROM network_card AS k
  WHERE k.shaper IS NOT NULL
message: "A traffic shaper (tc) on interface {device} delays or drops packets from {node:node}"
impact: "Replies, replication and pings share the limited bandwidth, so requests are slow and replicas lag."
explain: |
  A queueing discipline such as tbf, htb or netem limits what an interface sends. It may be left over from a test, or
  come from the bandwidth limit of a container. The limit is reported only if packets are queued, or if more than 1% of
  packets were dropped.
breaks: [speed, network]
explains: [memory/client-buffers-heavy, host/machine-differs, network/large-packets-lost]
evidence:
  - { source: "tc -s qdisc", text: "{shaper}" }
falsepositives:
  - "The limit is intended, and applies to other traffic of the host."
references: ["https://man7.org/linux/man-pages/man8/tc.8.html"]
fix:
  - advice:
      - text: Inspect the traffic shaper. If you need to keep it, raise its rate limit.
        shell: tc -s qdisc show dev {device}
        where: host
        read_only: true
      - text: Otherwise remove the traffic shaper as root.
        shell: tc qdisc del dev {device} root
        where: host
