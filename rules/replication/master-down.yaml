title: The master is down
severity: critical
basis: observation
fix_kind: repair
client_effect: writes_fail
for: replication
obstacles: [master_down]
key: [node]
subjects: { node: shard }
optional: [replica_link, replication]
sql: |
  SELECT m.node AS node, n.state AS state, n.detail AS detail, n.port AS port,
    CASE
      WHEN EXISTS (
        SELECT 1 FROM log_event AS e
        WHERE e.kind = 'told-to-follow' AND e.age_seconds < 3600 AND e.text LIKE '% ' || m.node || ' %'
          AND NOT EXISTS (SELECT 1 FROM log_event AS s
            WHERE s.node = e.node AND s.kind IN ('full-sync', 'master-link-lost') AND s.age_seconds <= e.age_seconds)
      ) THEN 'never_answered'
      WHEN n.state = 'unresolvable' THEN 'unresolvable' WHEN n.state = 'refused' THEN 'down' ELSE 'silent' END AS how,
    CASE WHEN n.state = 'unresolvable' THEN MIN(CASE WHEN r.answered THEN r.node END) END AS misled,
    CASE WHEN n.state <> 'unresolvable' THEN n.port END AS gone_port, m.fail_votes AS fail_votes,
    m.observers AS observers, COUNT(r.id) AS replicas, COALESCE(SUM(r.answered), 0) AS living,
    (SELECT o.node FROM member AS o LEFT JOIN replication AS p ON p.node = o.node
      WHERE o.master = m.node AND o.answered = 1
      ORDER BY p.applied_offset DESC, o.node LIMIT 1) AS replica,
    t.node AS source_master, t.host AS source_host, t.port AS source_port, GROUP_CONCAT(r.node, ' ') AS orphans,
    IIF(t.node IS NOT NULL, 'chained', (SELECT a.reason FROM absent_member AS a
      WHERE a.node = m.node AND a.reason = 'never_reached' AND n.state <> 'unresolvable')) AS "case"
  FROM member AS m
  JOIN node AS n ON n.node = m.node
  LEFT JOIN member AS r ON r.role = 'replica' AND r.master = m.node
  -- A running master with the replication ID of these replicas is the source of their data.
  LEFT JOIN node AS t ON t.node = (
    SELECT w.node FROM replica_link AS l
    JOIN replication AS p ON p.node = l.node
    JOIN replication AS w ON w.replid = p.replid AND w.role = 'master'
    WHERE l.master = m.node)
  -- Skip masters that still have connected replicas, because the master is running and only rcdoctor can't connect.
  WHERE m.role = 'master' AND m.elsewhere IS NOT 1
    AND (
      n.state = 'refused'
      OR (is_unreachable(n.state) AND m.fail_votes * 2 > m.observers)
    )
    -- The replicas may know a running master under a host name that only their own DNS resolves.
    AND NOT (n.state = 'unresolvable' AND t.node IS NOT NULL)
  GROUP BY m.node
message: "The master {node:node} {how}"
impact: "Clients cannot write until the master is back or a replica is promoted."
words:
  how:
    never_answered: "has never responded. A client set this address with REPLICAOF, either by mistake or in an attack"
    unresolvable: has a host name that rcdoctor cannot resolve
    down: is down
    silent: "does not respond: its host may be down or unreachable, or its address may have changed"
explain: |
  Outside a cluster, replicas do not promote themselves. Sentinels promote one of them after down-after-milliseconds, if
  enough Sentinels agree and a replica is eligible. Without Sentinels, failover is a manual task. "Connection refused"
  proves that no process listens on the port. A timeout is treated as a failure only if most replicas and Sentinels
  cannot reach the master either.
  To check manually: look for master_link_status:down in INFO replication on the replicas.
symptom_of: [sentinel_failover, startup, process]
breaks: [responses]
explains: [topology/machine-unreachable]
evidence:
  - { source: "connect to {node:address}", text: "{state}" }
  - { source: "replicas and Sentinels", text: "{fail_votes} of {observers} cannot reach the master" }
falsepositives:
  - "The master was renamed or moved, and its replicas still have the old address. Correct it with REPLICAOF."
  - "Only rcdoctor cannot reach the master."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/replication/"
fix:
  - title: "restart or replace the nodes that are down, using the most recent data"
    risk: disruptive
    procedure: recover-nodes
  - advice:
      - text: >-
          Check whether the replica's log shows that the name does not resolve there either. If the name resolves there,
          the master is down.
        if: misled
        on: misled
        server: log
      - text: >-
          Add the master's host name to DNS. If the name is wrong, point the replica at the correct host (MASTER_HOST in
          the command).
        if: misled
        on: misled
        run: REPLICAOF {MASTER_HOST} {port}
      - on: misled
        run: CONFIG REWRITE
      - text: Find out who pointed the replicas at this address, and point them back at their real master.
        if: how = never_answered
      - text: >-
          Find out why the master stopped responding. If the server is still running, check its address and its bind
          setting.
        if: [not misled, not how = never_answered]
        server: log
      - text: Start the master.
        if: [how = down, not replicas]
        server: start
      - text: >-
          Start the master only if it has an AOF. Without an AOF, it comes back with old data or no data, and overwrites
          the datasets of its replicas.
        if: [how = down silent, replicas]
      - text: >-
          If the master has no AOF or is permanently lost, preview how rcdoctor would replace it. List all its replicas
          in the command. Writes that were not yet replicated will be lost.
        if: [replica, not how = never_answered]
        rcdoctor: fix {all.servers:words} --gone {node}
cases:
  chained:
    title: A server in a replication chain is down
    severity: error
    client_effect: none
    fix_kind: choice
    message: "{replica:node} replicates from {node:node}, which {how}. The master {source_master:node} is running"
    impact: "The replicas behind that server receive no writes, so their data becomes stale."
    fix:
      - advice:
          - text: Find out why the server does not respond, and start it if it is down.
            server: status
          - text: If the server is permanently lost, point its replicas at the master.
            on: orphans
            run: REPLICAOF {source_host} {source_port}
            optional: true
          - on: orphans
            run: CONFIG REWRITE
  never_reached:
    title: A replica has never reached its configured master
    severity: error
    client_effect: none
    message: "{replica:node} has never synced, and no server responds at its replicaof address, {node}"
    impact: "The replica is empty and read-only, and cannot replace a master."
    fix:
      - advice:
          - text: If {node} is the correct address, start the master there.
          - text: >-
              Otherwise, point the replica at the real master. Replace MASTER_HOST and MASTER_PORT with its address. The
              sync replaces the replica's dataset.
            on: replica
            run: REPLICAOF {MASTER_HOST} {MASTER_PORT}
          - on: replica
            run: CONFIG REWRITE
  reported:
    client_effect: none
    title: A Sentinel considers the master down
    severity: error
    basis: observation
    sql: |
      SELECT r.node AS node, r.source AS source, r.text AS text
      FROM reported_fault AS r WHERE r.kind = 'master-down'
    message: "A Sentinel gets no valid reply from the master {node:node}"
    impact: "Clients that query this Sentinel may not find a working master."
    evidence: [{ source: "{source}", text: "{text}" }]
    fix:
      - advice:
          - text: Test the master from the Sentinel's host. If the master is running, check the Sentinel's auth-pass,
              the firewall, and the master's bind and protected-mode.
            run: PING
          - text: If the master is down, check that enough Sentinels know each other for a failover.
