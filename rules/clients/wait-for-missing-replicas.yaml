title: Clients use WAIT with more replicas than are in sync
severity: error
basis: observation
client_effect: requests_hang
key: [node]
subjects: [node]
confirm: 2s
sql: |
  SELECT c.node AS node, COUNT(*) AS clients, MAX(c.idle_seconds) AS seconds, r.replicas AS replicas,
    c.client_id AS client_id
  FROM client AS c
  LEFT JOIN replication AS r ON r.node = c.node
  WHERE c.command IN ('wait', 'waitaof') AND c.flags GLOB '*b*'
    AND (c.idle_seconds >= 3 OR c.command = 'wait' AND r.replicas = 0)
  GROUP BY c.node
message: >-
  {clients:plural(client has|clients have)} been blocked in WAIT on {node:node} for up to {seconds:duration}. The node
  has {replicas:plural(replica)}
impact: "Each client stays blocked until its WAIT command times out. With a timeout of 0, the client can wait forever."
explain: |
  WAIT blocks a client until the given number of replicas have acknowledged its writes, or until its timeout. If WAIT
  specifies more replicas than are connected, it returns only at the timeout, and never if the timeout is 0. That often
  begins when a replica fails, or when code written for two replicas runs on a cluster with one. On timeout, WAIT
  returns the number of replicas, not an error, so applications often miss the problem. While a replica is connected,
  only a capture detects timeouts below three seconds. To check manually, look for cmd=wait and flag b in CLIENT LIST.
symptom_of: [redundancy]
evidence:
  - { source: "{node:node} CLIENT LIST", text: "{clients} with cmd=wait, blocked" }
  - { node: node, info: connected_slaves }
falsepositives:
  - "A replica that is lagging. The clients resume as soon as it has caught up."
  - "The replicas are on another continent."
references:
  - "https://redis.io/docs/latest/commands/wait/"
fix:
  - advice:
      - text: >-
          Restore any missing replica. Make the application call WAIT with a timeout and check the result. WAIT must not
          request more replicas than exist. WAITAOF counts only replicas that have appendonly yes.
      - text: Release the client that has waited longest. The client's WAIT command will return as if it had timed
          out.
        run: CLIENT UNBLOCK {client_id}
cases:
  capture:
    basis: inferred_cause
    rests_on: the time that WAIT takes
    key: [client, node]
    subjects: { node: node, client: about }
    client_effect: slow
    sql: |
      SELECT c.client AS client, c.node AS node, c.timed AS count, CAST(c.p50_us / 1000 AS INTEGER) AS ms,
        c.first_frame AS first_frame
      FROM traffic_command AS c
      WHERE c.command = 'WAIT' AND c.timed >= 3 AND c.p50_us >= 300000
    message: "WAIT from {client} typically takes {ms} ms on {node:node} ({count:plural(call)}), probably because the
      client requires more replicas than are in sync"
    impact: "Each write followed by WAIT is delayed, and may reach fewer replicas than the application expects."
    evidence:
      - { source: "{client} to {node:node}", text: "WAIT: median {ms} ms, first in frame {first_frame}" }
    fix:
      - advice:
          - text: >-
              Compare the number that the application passes to WAIT with the number of online replicas. Pass a lower
              number, or add replicas.
            run: INFO replication
