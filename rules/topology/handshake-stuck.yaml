title: A handshake with a node never completes
severity: warning
applies: ">=3.0"
key: [address]
subjects: [address]
confirm: 2s
sql: |
  SELECT b.subject AS address, SUM(b.observers) AS observers, p.result AS probe
  FROM belief AS b
  LEFT JOIN probe AS p ON p.kind = 'bus-port' AND p.node = b.subject
  WHERE b.health = 'handshake'
  GROUP BY b.subject
message: "{observers:plural(node)} can't complete a handshake with {address:node}"
impact: "the node does not join; the attempts fill the node list with entries whose ids keep changing"
explain: |
  CLUSTER MEET, or gossip about a node that is unknown, starts a handshake: a connection to the bus port of the other, under a
  temporary id, until the other sends its real one. It takes a fraction of a second. If nobody answers, it is dropped after
  cluster-node-timeout and, if something keeps asking for it, starts again.
  Either the bus port can't be reached (by default the client port plus 10000), or somebody still introduces a node that was
  removed: an operator's loop, or a forgotten node that still runs.
  By hand: CLUSTER NODES shows the flag handshake for this address, each time with another id.
explains: []
evidence:
  - { source: "CLUSTER NODES of {observers:plural(node)}", text: "{address} handshake" }
falsepositives:
  - "A node that was met a moment ago, or a large cluster in which a new node is still meeting the others."
references:
  - "redis/redis#2965"
  - "redis/redis#5881"
  - "redis/redis#13268"
  - "valkey-io/valkey#1247"
fix:
  - advice: |
      If {address} should join: is it running in cluster mode, and is its bus port open for the other nodes?
        redis-cli -u redis://{address} CLUSTER INFO
        nc -vz HOST BUSPORT        from the hosts of the others
      If it should not: find out who meets it (command statistics of CLUSTER MEET, scripts, operators), and stop or reset the node:
        redis-cli -u redis://{address} CLUSTER RESET HARD
tests:
  - name: somebody met a closed port
    given:
      belief:
        - { subject_id: x1, subject: "h:9999", health: handshake, observers: 1 }
        - { subject_id: x2, subject: "h:9999", health: handshake, observers: 2 }
        - { subject_id: aa, subject: "h:9001", health: ok, observers: 5 }
    expect: [{ address: "h:9999", observers: 3 }]
  - name: all are well acquainted
    given:
      belief: [{ subject_id: aa, subject: "h:9001", health: ok, observers: 5 }]
    expect: []
