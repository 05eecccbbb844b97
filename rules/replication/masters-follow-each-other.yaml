title: Two servers are replicas of each other, so there is no master
severity: critical
basis: observation
fix_kind: choice
client_effect: writes_fail
for: replication
predicts_startup: true
key: [one, other]
subjects: { one: node, other: node }
optional: [sentinel_master, replica_link, replication]
sql: |
  SELECT a.node AS one, b.node AS other, n.keys AS keys, o.keys AS other_keys,
    w.node AS master, w.host AS host, w.port AS port,
    IIF(a.node = b.node, IIF(w.node IS NULL, 'itself', 'master_known'), NULL) AS "case"
  FROM member AS a
  JOIN member AS b ON b.node = a.master AND b.master = a.node AND b.node >= a.node
  LEFT JOIN node AS n ON n.node = a.node
  LEFT JOIN node AS o ON o.node = b.node
  LEFT JOIN node AS w ON w.role = 'master'
    AND w.node = (SELECT IIF(COUNT(DISTINCT s.master) = 1, MIN(s.master), NULL) FROM sentinel_master AS s)
  -- No server can sync from itself, so a working link means that a tunnel hides the address of the real master.
  WHERE NOT (a.node = b.node AND a.node IN (SELECT l.node FROM replica_link AS l WHERE l.status = 'up'))
    -- A master that runs FAILOVER becomes a replica of the target before the target is promoted.
    AND NOT EXISTS (SELECT 1 FROM replication AS r
      WHERE r.node IN (a.node, b.node) AND r.failover_state = 'failover-in-progress')
message: "{one:node} and {other:node} are replicas of each other, so there is no master"
impact: "All writes fail with READONLY."
explain: |
  REPLICAOF does not check whether the new master is itself a replica of this server. A loop forms when a manual
  failover is done in the wrong order, or when two scripts each make the other server the master.
  To check manually: read role and master_host in INFO replication on both servers.
breaks: [replication, routing]
evidence:
  - { node: one, info: role }
  - { node: one, info: master_host }
  - { node: other, info: role }
  - { node: other, info: master_host }
falsepositives:
  - "A role change is in progress, so each server is briefly a replica of the other."
references:
  - "https://redis.io/docs/latest/commands/replicaof/"
fix:
  - { title: "restore a single master for the shard", risk: disruptive, procedure: choose-master }
  - advice:
      - text: Compare the datasets of the two servers, and back up the one that you will discard.
        on: one
        run: INFO keyspace
      - on: other
        run: INFO keyspace
      - text: >-
          Promote the server with the correct data, replacing NEW_MASTER with its address. The other server's dataset
          will be overwritten.
        on: NEW_MASTER
        run: REPLICAOF NO ONE
      - on: NEW_MASTER
        run: CONFIG REWRITE
cases:
  master_known:
    title: A server is a replica of itself
    message: "{one:node} is a replica of itself. The Sentinels report {master:node} as the master"
    impact: "The server receives no data and cannot be promoted. Clients that connect to it cannot write."
    evidence: &itself [{ node: one, info: role }, { node: one, info: master_host }]
    fix:
      - { title: "restore a single master for the shard", risk: disruptive, procedure: choose-master }
      - advice:
          - text: Point the server at the current master. The sync replaces the server's dataset.
            on: one
            run: REPLICAOF {host} {port}
          - on: one
            run: CONFIG REWRITE
  itself:
    title: A server is a replica of itself
    evidence: *itself
    message: "{one:node} is a replica of itself, so it has no master"
    fix:
      - { title: "restore a single master for the shard", risk: disruptive, procedure: choose-master }
      - advice:
          - text: If the shard has a master, point the server at that master. Promote the server only if the shard
              has no master.
            on: one
            run: REPLICAOF NO ONE
            optional: true
          - on: one
            run: CONFIG REWRITE
  after_restart:
    title: Two servers will be replicas of each other after a restart
    severity: error
    basis: observation
    fix_kind: repair
    client_effect: none
    breaks: []
    optional: [runs_from, alias]
    sql: |
      WITH saved AS MATERIALIZED (
        SELECT c.node AS node, c.name AS name, c.file AS file, COALESCE(a.node, replace(c.value, ' ', ':')) AS master
        FROM runs_from AS r
        JOIN config AS c ON c.node = r.node AND c.origin = r.origin AND c.name = 'replicaof'
        LEFT JOIN alias AS a ON a.address = replace(c.value, ' ', ':')
      )
      SELECT s.node AS one, o.node AS other, s.name AS name, s.file AS file
      FROM saved AS s
      JOIN saved AS o ON o.node = s.master AND o.master = s.node
      JOIN member AS m ON m.node = s.node AND m.role = 'master'
      JOIN member AS r ON r.node = o.node AND r.master = s.node
    message: "{one:node} is the master of {other:node}, but its config file makes it a replica of that server"
    impact: "After a restart of the master, there will be no master, and all writes will fail with READONLY."
    evidence: [{ node: one, info: role }, { source: "{file}", text: "replicaof names {other}" }]
    fix:
      - { title: "save the role of {one}", risk: safe, on: one, run: [CONFIG, REWRITE] }
      - advice:
          - text: Remove the replicaof line from {file}.
  reported:
    client_effect: none
    title: A replica's master is itself a disconnected replica
    severity: error
    basis: observation
    key: [node]
    subjects: { node: from, peer: to }
    sql: |
      SELECT r.node AS node, r.peer AS peer, r.source AS source, r.text AS text
      FROM reported_fault AS r WHERE r.kind = 'follows-replica'
    message: "{node:node} cannot sync: its master {peer:node} is itself a replica whose replication link is down"
    impact: "The replica's data becomes stale, and no server in the replication chain accepts writes."
    evidence: [{ source: "{source}", text: "{text}" }]
    fix:
      - advice:
          - text: Follow master_host from server to server until you find a master that is down, or a loop. Compare the
              replication offsets before you promote a server.
            on: peer
            run: INFO replication
  logged_itself:
    title: A server is a replica of itself
    severity: error
    basis: observation
    key: [node]
    subjects: { node: from, peer: to }
    sql: |
      SELECT r.node AS node, r.peer AS peer, r.source AS source, r.text AS text
      FROM reported_fault AS r WHERE r.kind = 'follows-itself'
    message: "{node:node} is a replica of itself: replicaof points to its own address, {peer:node}"
    evidence: [{ source: "{source}", text: "{text}" }]
    fix:
      - advice:
          - text: Change replicaof in the server's config file or start script to the address of the current master. In
              a container, 127.0.0.1 is the container itself.
