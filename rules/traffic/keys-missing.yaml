title: A node is missing keys that existed on another node
severity: warning
basis: inference
rests_on: misses for keys that another node had returned
data_loss: true
key: [node]
subjects: { node: shard, client: about }
optional: [traffic_event, bus_node]
sql: |
  WITH missed AS (
    SELECT h.node AS node, h.client AS client, SUM(h.count) AS count, MIN(h.first_frame) AS first_frame,
      h.stream AS stream
    FROM traffic_pattern AS h WHERE h.access_pattern = 'misses_elsewhere' GROUP BY h.node HAVING SUM(h.count) >= 10
  ),
  explained AS (
    SELECT m.*, CASE
      WHEN EXISTS (SELECT 1 FROM traffic_action AS a
          WHERE a.node = m.node AND a.name = 'node' AND a.refusal IS NULL AND a.frame < m.first_frame)
        AND NOT EXISTS (SELECT 1 FROM traffic_command AS c WHERE c.command IN ('MIGRATE', 'RESTORE-ASKING')) THEN 'slot'
      WHEN EXISTS (SELECT 1 FROM traffic_event AS e
        WHERE e.node = m.node AND e.kind = 'promoted' AND e.frame < m.first_frame)
        -- A client's host sees only that the client asked Sentinel, and that its writes to another server had ended.
        OR EXISTS (SELECT 1 FROM traffic_command AS s JOIN traffic_command AS w ON w.client = s.client
          WHERE s.client = m.client AND s.command LIKE 'SENTINEL%' AND w.writes = 1 AND w.node <> m.node
            AND w.last_frame < MIN(m.first_frame, s.last_frame)) THEN 'failover'
      WHEN m.node IN (SELECT b.node FROM bus_node AS b WHERE b.role = 'replica') THEN 'replica'
      -- If a client misses existing keys on several masters, it probably spreads its requests over independent masters
      -- that do not share data.
      WHEN (SELECT COUNT(*) FROM missed AS o WHERE o.client = m.client
          AND o.node IN (SELECT c.node FROM traffic_command AS c WHERE c.writes = 1 AND c.errors < c.replies)) > 1
        AND m.node NOT IN (SELECT f.node FROM traffic_pattern AS f WHERE f.access_pattern = 'refills'
          AND f.count * 2 > m.count)
        THEN 'independent' END AS why
    FROM missed AS m
  )
  SELECT x.*, NULLIF(x.why, 'replica') AS "case" FROM explained AS x WHERE x.why IS NOT NULL
message: "{client} did not find keys on {node:node} that existed on another node ({count:plural(read)}): {why}"
impact: "Acknowledged writes appear to be lost, and the application gets no error."
words:
  why:
    slot: "the slot was reassigned with CLUSTER SETSLOT NODE, and the capture shows no migration of its keys"
    failover: "a replica was promoted, probably before it had received the writes"
    replica: "the client reads from a replica that has probably not received the writes yet"
    independent: "requests for the same key appear to be spread across independent masters"
  proof: { shown: acknowledged, likely: probably acknowledged }
  sync:
    synced: Those writes were discarded in a full sync
    unseen: Such writes are lost when the old master becomes a replica
explain: |
  A key was written or read on one node, the capture shows no deletion or expiration, and a later read on this node
  found nothing. The role of the node and the events before that read indicate the cause. After a failover,
  an old master that still runs accepts writes until it is demoted, which takes Sentinel about ten seconds. The full
  sync that follows replaces its dataset.
symptom_of: [redundancy]
explains: [traffic/failover]
evidence:
  - { source: "{client} to {node:node}", text: "empty reply: first in frame {first_frame}, tcp.stream eq {stream}" }
falsepositives:
  - "The keys were evicted, had a TTL from before the capture, or were deleted by a client outside the capture."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - advice:
      - text: Make the application read from the master after a write, or call WAIT before it reads from a replica.
cases:
  slot:
    fix:
      - advice:
          - text: >-
              Restore the keys from a backup, because a node deletes its keys in a slot when it loses that slot. In
              future, migrate all keys of a slot before you reassign the slot.
  failover:
    fix:
      - advice:
          - text: Write the lost keys again. Use WAIT for writes that must survive a failover.
  independent:
    fix:
      - advice:
          - text: Do not load-balance across independent masters, and make all clients shard keys in the same way.
  discarded:
    title: A former master acknowledged writes that the new master never received
    severity: error
    basis: observation
    key: [node, old]
    subjects: { node: node, old: node }
    optional: [resync, traffic_action, traffic_sentinel, traffic_command, capture_quality]
    sql: |
      WITH promoted AS (
        SELECT s.name AS name, s.master AS node, MIN(s.first_at) AS at FROM traffic_sentinel AS s
        WHERE s.config_epoch = (SELECT MAX(o.config_epoch) FROM traffic_sentinel AS o WHERE o.name = s.name)
          AND s.config_epoch > 0
        GROUP BY s.name, s.master
        UNION ALL
        SELECT NULL, a.node, a.at FROM traffic_action AS a WHERE a.name = 'no one' AND a.refusal IS NULL
      ),
      -- The lowest offset under the new replication ID is the closest to the point at which the datasets diverged.
      demoted AS (
        SELECT r.replica || ':' || r.replica_port AS old, r.master AS node, r.at AS at, r.frame AS frame,
          r.asked_offset - (SELECT MIN(o.offset) FROM resync AS o WHERE o.replid = r.replid) AS ahead
        FROM resync AS r WHERE r.answer IN ('full', 'second_channel') AND r.asked_replid <> r.replid
        UNION ALL
        SELECT a.node, a.target, a.at, NULL, NULL FROM traffic_action AS a
        WHERE a.command IN ('REPLICAOF', 'SLAVEOF') AND a.refusal IS NULL
        UNION ALL
        SELECT s.master, p.node, NULL, NULL, NULL
        FROM promoted AS p JOIN traffic_sentinel AS s ON s.name = p.name AND s.master <> p.node
      ),
      pair AS (
        SELECT d.old AS old, d.node AS node, MIN(d.frame) AS frame, MAX(d.ahead) AS ahead, MIN(d.at) AS demoted_at,
          COALESCE(MIN(JULIANDAY(d.at)) * 86400, 1e12) AS until
        FROM demoted AS d GROUP BY d.old, d.node
      ),
      -- Replication ended with the link, or a second after the last ACK if the link was cut.
      link AS (
        SELECT r.master AS old, r.replica AS host, r.replica_port AS port,
          JULIANDAY(IIF(f.closed_by IS NULL, (SELECT q.last_at FROM capture_quality AS q), f.last_at)) * 86400
            - MAX(0, r.silent_seconds - 1) AS since
        FROM resync AS r JOIN flow AS f ON f.stream = r.stream
      ),
      split AS (
        SELECT p.*, l.old IS NOT NULL AS was_linked, COALESCE(MAX(l.since), (
          SELECT MAX(JULIANDAY(n.at)) * 86400 FROM promoted AS n
          WHERE n.node = p.node AND JULIANDAY(n.at) * 86400 < p.until)) AS since
        FROM pair AS p
        LEFT JOIN link AS l ON l.old = p.old AND l.host = host_of(p.node) AND l.since < p.until - 1
          AND COALESCE(l.port = port_of(p.node), 1)
        GROUP BY p.old, p.node
      ),
      -- PINGs and hello messages raise the offset too. A Sentinel queues up to 100 hellos for a master that is down.
      noise AS (
        SELECT 20 + 100 * COUNT(DISTINCT s.sentinel) AS per_second,
          IIF(MAX(s.down_queries) = 0 AND MAX(s.sentinel IN (SELECT f.server FROM flow AS f)), 500, 15000)
            * COUNT(DISTINCT s.sentinel) + 200 AS burst
        FROM traffic_sentinel AS s
      ),
      judged AS (
        SELECT s.*, MAX(c.last_success_at) AS written_at,
          -- Other replicas can be ahead too, so the link must show that this server was the master.
          s.was_linked AND s.ahead > n.burst + n.per_second * (s.until - s.since) AS is_ahead
        FROM split AS s JOIN noise AS n
        -- Scripts often change nothing.
        LEFT JOIN traffic_command AS c ON c.node = s.old AND c.writes = 1 AND c.command NOT LIKE 'EVAL%'
          AND c.command <> 'FCALL' AND JULIANDAY(c.last_success_at) * 86400 BETWEEN s.since + 0.5 AND s.until + 1
        GROUP BY s.old, s.node
      )
      SELECT j.node AS node, j.old AS old, j.frame AS frame, IIF(j.is_ahead, j.ahead, NULL) AS ahead,
        COALESCE(j.written_at, j.demoted_at) AS at,
        CAST(JULIANDAY(COALESCE(j.written_at, j.demoted_at)) * 86400 - j.since + 1 AS INTEGER) AS seconds,
        IIF(j.frame IS NULL, 'unseen', 'synced') AS sync, IIF(j.written_at IS NULL, 'likely', 'shown') AS proof
      FROM judged AS j
      WHERE j.written_at IS NOT NULL OR j.is_ahead
    message: >-
      The old master {old:node} {proof} writes that the new master {node:node} did not receive, in the
      {seconds:duration} before {at:time}. {sync}
    impact: The clients got no error for these writes.
    evidence:
      - { source: "{old:node} to {node:node}", text: "PSYNC was answered with a full sync: frame {frame}" }
      - { source: "{old:node}", text: "replication offset about {ahead:bytes} ahead of the new master" }
    fix:
      - advice:
          - text: Check the role of the old master. If it is still a master, move its clients to {node}, and back it up
              before it syncs.
            if: sync = unseen
            on: old
            run: ROLE
          - text: Repeat the writes that the application sent to {old} during that time.
          - text: >-
              In a planned failover, stop the writes first, because SENTINEL FAILOVER and REPLICAOF NO ONE leave the old
              master writable. min-replicas-to-write limits the loss in a network partition, but rejects writes while
              too few replicas are connected.
