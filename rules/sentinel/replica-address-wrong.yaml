title: A replica announces an unreachable address
severity: error
basis: observation
obstacles: [no_candidate, hidden_replica]
key: [address]
subjects: { address: node, master: shard }
confirm: 2s
sql: |
  SELECT r.replica AS address, MIN(m.master) AS master, MIN(r.name) AS name, COUNT(DISTINCT r.node) AS sentinels,
    MIN(r.node) AS node, n.state AS state, MAX(CASE WHEN a.replica IS NOT NULL THEN m.master END) AS fed_by,
    CASE WHEN MAX(m.down) = 0 THEN MIN(r.node) END AS reset_on,
    CASE WHEN MAX(r.replica = m.master) THEN 'of_master' WHEN n.state = 'unresolvable' THEN n.state
      ELSE 'unreachable' END AS how,
    CASE WHEN MAX(r.replica = m.master) = 0 THEN MIN(r.node) END AS unheard_by,
    REPLACE(GROUP_CONCAT(DISTINCT r.node), ',', ' ') AS nodes
  FROM sentinel_replica AS r
  JOIN sentinel_master AS m ON m.node = r.node AND m.name = r.name
  JOIN node AS n ON n.node = r.replica
    AND (is_connect_failure(n.state) OR n.state = 'not_redis' OR r.replica = m.master)
  LEFT JOIN attached_replica AS a ON a.node = m.master AND a.replica = r.replica AND a.state = 'online'
    -- The master also lists a replica whose host has failed, until repl-timeout.
    AND COALESCE(a.lag_seconds, 0) <= 2
  WHERE r.down = 1 OR r.replica = m.master
  GROUP BY r.replica
  HAVING MAX(r.replica = m.master) OR MAX(a.replica) IS NOT NULL
    -- Without the master's list, the only sign is that the address has never replied. After a failover (config epoch
    -- above 0), that address may just be the failed master.
    OR MAX(m.down) = 1 AND MAX(COALESCE(r.heard, 1)) = 0 AND MAX(COALESCE(m.config_epoch, 0)) = 0
message: "A replica of {master:node} announces {address}, {how}"
impact: "The replica is never promoted, and clients that read from replicas cannot find it."
words:
  how:
    of_master: which is the master's own address
    unresolvable: but that host name does not resolve
    unreachable: but no Sentinel has ever reached that address
explain: |
  Sentinels learn the addresses of replicas from the master's INFO replication, which shows either the address that a
  replica announces or the source address of its connection. Behind NAT or in a container, both addresses may be
  unreachable.
  To check manually: read the slave0 line of INFO replication on the master.
breaks: [sentinel_failover]
explains: [network/unreachable-from-here, sentinel/no-replica-to-promote, topology/replica-node-down]
evidence:
  - { source: "{fed_by:node} INFO replication", text: "{address}, state=online" }
  - { source: "{unheard_by:node} SENTINEL REPLICAS {name}", text: "{address}, s_down, has never responded" }
  - { source: "connect to {address}", text: "{state}" }
falsepositives:
  - "Only the Sentinels can reach the network. Run the scan from a Sentinel host."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/"
fix:
  - advice:
      - text: >-
          Make the replica announce a reachable address. Replace REAL_ADDRESS with the address that you use to connect
          to the replica. Replace REPLICA_HOST and REPLICA_PORT with an address that the Sentinels can reach.
        on: REAL_ADDRESS
        set: replica-announce-ip {REPLICA_HOST}
      - on: REAL_ADDRESS
        set: replica-announce-port {REPLICA_PORT}
      - text: >-
          Reconnect the replica so that the master learns the new address. Then make the Sentinels forget the old
          address.
        if: reset_on
        on: REAL_ADDRESS
        run: CLIENT KILL TYPE master
      - on: nodes
        run: SENTINEL RESET {name}
      - text: >-
          While the master is down, the Sentinels cannot learn the replica's new address. If the master has an AOF,
          start the master. Otherwise, promote the replica.
        if: not reset_on
cases:
  shared:
    title: Several replicas have the same address for the Sentinels
    basis: observation
    confirm: 2s
    breaks: []
    sql: |
      SELECT a.node AS master, a.host || ':' || a.port AS address, COUNT(*) AS count
      FROM attached_replica AS a
      -- The master may still list the old connection of a replica that has reconnected.
      WHERE a.state = 'online' AND COALESCE(a.lag_seconds, 0) <= 3 AND a.port <> 0
        AND a.node IN (SELECT m.master FROM sentinel_master AS m)
      GROUP BY a.node, a.host, a.port
      HAVING COUNT(*) > 1
    message: "{master:node} lists {count} replicas under the same address, {address}, so the Sentinels see only one"
    impact: "The Sentinels can neither promote the other replicas nor point them at a new master."
    evidence: [{ source: "{master:node} INFO replication", text: "{count} lines with {address}" }]
    fix:
      - advice:
          - text: List the hosts that the replicas connect from.
            on: master
            run: CLIENT LIST TYPE slave
          - text: >-
              Make each replica (REAL_ADDRESS) announce an address of its own that the Sentinels can reach (REPLICA_HOST
              and REPLICA_PORT). The change takes effect when the replica reconnects.
            on: REAL_ADDRESS
            set: replica-announce-ip {REPLICA_HOST}
          - on: REAL_ADDRESS
            set: replica-announce-port {REPLICA_PORT}
  shared_in_text:
    title: Several replicas have the same address
    severity: warning
    basis: observation
    breaks: []
    optional: [sentinel_master]
    sql: |
      SELECT a.node AS master, a.host || ':' || a.port AS address, COUNT(*) AS count
      FROM attached_replica AS a
      -- Pasted text does not show whether Sentinels monitor the master.
      JOIN node AS n ON n.node = a.node AND n.origin = 'pasted' AND n.cluster_enabled IS NOT 1
      WHERE a.state = 'online' AND COALESCE(a.lag_seconds, 0) <= 3 AND a.port <> 0
        AND a.node NOT IN (SELECT m.master FROM sentinel_master AS m)
        -- The author of the text may have replaced different addresses with the same mask, such as 10.0.x.x.
        AND NOT is_host_name(a.host)
      GROUP BY a.node, a.host, a.port
      HAVING COUNT(*) > 1
    message: "{master:node} lists {count} replicas under the same address, {address}"
    impact: "If Sentinels monitor this master, they see only one of these replicas, and can't promote the others."
    evidence: [{ source: "{master:node} INFO replication", text: "{count} lines with {address}" }]
    fix:
      - advice:
          - text: If you use Sentinel, give each replica (REAL_ADDRESS) an address of its own that the Sentinels can
              reach (REPLICA_HOST and REPLICA_PORT).
            on: REAL_ADDRESS
            set: replica-announce-ip {REPLICA_HOST}
          - on: REAL_ADDRESS
            set: replica-announce-port {REPLICA_PORT}
  in_files:
    basis: observation
    subjects: { address: node, replica: node, master: shard }
    explains: [network/announced-port-unused, network/announced-address-shared]
    sql: |
      SELECT c.closed_address AS address, m.master AS master, c.source AS place, c.port AS port,
        c.node AS replica
      FROM container AS c JOIN sentinel_monitor AS m ON m.deployment = c.deployment
      WHERE c.closed_address IS NOT NULL
      GROUP BY c.node
    message: "A replica announces {address}, but listens at {replica} (see {place})"
    evidence: [{ source: "{place}", text: "replica-announce-ip and replica-announce-port: {address}" }]
    fix:
      - advice:
          - text: >-
              Remove replica-announce-ip and replica-announce-port, or set them to the host's address and the published
              port. A published port exists only on the host, not at the container's address.
