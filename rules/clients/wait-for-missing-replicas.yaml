title: Clients wait for more replicas than there are
severity: error
client_effect: requests_hang
applies: ">=3.0"
replaces: [traffic/wait-times-out]
key: [node]
subjects: [node]
confirm: 2s
sql: |
  SELECT c.node AS node, COUNT(*) AS clients, MAX(c.idle_seconds) AS seconds, r.replicas AS replicas,
    c.client_id AS client_id
  FROM client AS c
  LEFT JOIN replication AS r ON r.node = c.node
  WHERE c.command IN ('wait', 'waitaof') AND c.flags GLOB '*b*' AND c.idle_seconds >= 3
  GROUP BY c.node
message: >-
  {clients:plural(client hangs|clients hang)} in WAIT on {node:node}, the longest for {seconds:duration}; it has
  {replicas:plural(replica)}
impact: "each of them blocks its connection, and with a timeout of 0 forever"
explain: |
  WAIT blocks a client until that many replicas have its writes, or until its timeout. If it asks for more replicas than
  are connected, nothing can end it but the timeout, and 0 means none. That often begins when a replica fails, or where
  code written for two replicas runs on a cluster with one. At its timeout WAIT returns the number of replicas, not an
  error, so applications often miss it.
  By hand: CLIENT LIST shows cmd=wait and the flag b.
symptom_of: [redundancy]
evidence:
  - { source: "{node:node} CLIENT LIST", text: "{clients} with cmd=wait, blocked" }
  - { node: node, info: connected_slaves }
falsepositives:
  - "A replica that is behind: the clients resume as soon as it has caught up."
  - "The replicas are on another continent."
references:
  - "https://redis.io/docs/latest/commands/wait/"
fix:
  - advice:
      - text: Restore any missing replica. Make the application call WAIT with a timeout and no more replicas than
          exist, and check the result.
      - text: Release the client that has waited longest. Its WAIT returns as if it had timed out.
        run: CLIENT UNBLOCK {client_id}
cases:
  capture:
    key: [client, node]
    subjects: { node: node, client: about }
    sql: |
      SELECT c.client AS client, c.node AS node, c.timed AS count, CAST(c.p50_us / 1000 AS INTEGER) AS ms,
        c.first_frame AS first_frame
      FROM traffic_command AS c
      WHERE c.command = 'WAIT' AND c.timed >= 3 AND c.p50_us >= 300000
    message: >-
      WAIT from {client} takes {ms} ms on {node:node}: it asks for more replicas than there are in sync,
      {count:plural(time)}
    impact: "each such write takes that long, and is not as safe as the application assumes"
    evidence:
      - { source: "{client} to {node:node}", text: "WAIT: median {ms} ms, from frame {first_frame} on" }
    fix:
      - advice:
          - text: Compare the number that the application passes to WAIT with the replicas that are online. Lower the
              number, or add replicas.
            run: INFO replication
tests:
  - name: WAIT 2 0 with one replica
    given:
      client:
        - { node: "h:1", command: wait, flags: b, idle_seconds: 5, kind: normal }
        - { node: "h:1", command: wait, flags: b, idle_seconds: 9, client_id: 7, kind: normal }
      replication: [{ node: "h:1", replicas: 1 }]
    expect: [{ node: "h:1", clients: 2, seconds: 9, replicas: 1, client_id: 7 }]
  - name: a moment, and another blocking command
    given:
      client:
        - { node: "h:1", command: wait, flags: b, idle_seconds: 0, kind: normal }
        - { node: "h:1", command: blpop, flags: b, idle_seconds: 90, kind: normal }
    expect: []
  - name: WAIT 2 500 with one replica
    given: { traffic_command: [{ client: c, node: "h:1", command: WAIT, timed: 5, p50_us: 510000, first_frame: 1 }] }
    expect: [{ case: capture, ms: 510 }]
  - name: the replicas answer
    given: { traffic_command: [{ client: c, node: "h:1", command: WAIT, timed: 5, p50_us: 900 }] }
    expect: []
