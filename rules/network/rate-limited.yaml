title: A traffic shaper holds back the packets of a node
severity: warning
applies: ">=3.0"
key: [node]
subjects: [node]
sql: |
  SELECT k.node AS node, k.device AS device, k.shaper AS shaper, 'packets' AS layer
  FROM network_card AS k
  WHERE k.shaper IS NOT NULL
message: "a traffic shaper (tc) on {device} of the machine of {node:node} delays or drops its packets"
impact: "replies, replication and pings share the limited rate: clients wait and replicas fall behind"
explain: |
  A queueing discipline such as tbf, htb or netem limits what an interface sends. It may be left over from a test, or
  come from the bandwidth limit of a container. It is reported only if packets are waiting in it, or if it has dropped
  more than one in a hundred.
breaks: [speed, network]
explains: [memory/client-buffers-heavy, host/machine-differs, network/large-packets-lost]
evidence:
  - { source: "tc -s qdisc", text: "{shaper}" }
falsepositives:
  - "The limit is meant, and applies to other traffic of the machine."
references: ["https://man7.org/linux/man-pages/man8/tc.8.html"]
fix:
  - advice:
      - text: Check the limit of the traffic shaper. If the limit is intended, raise it.
        shell: tc -s qdisc show dev {device}
        where: host
        read_only: true
      - text: Otherwise remove the traffic shaper as root.
        shell: tc qdisc del dev {device} root
        where: host
tests:
  - name: packets wait in a token bucket
    given: { network_card: [{ node: "h:1", device: eth0, shaper: "tbf 8001: dev eth0 root rate 1Mbit" }] }
    expect: [{ node: "h:1" }]
  - name: a limit that is not reached
    given: { network_card: [{ node: "h:1", device: eth0, queue: tbf }] }
    expect: []
