title: A Sentinel monitors a replica as if it were the master
severity: error
basis: observation
client_effect: wrong_address
predicts_startup: true
key: [name, server]
subjects: { server: node, node: node }
confirm: 2s
optional: [replica_link]
sql: |
  SELECT MIN(m.node) AS node, m.name AS name, m.master AS server, r.master AS master, s.node AS real_master,
    l.node AS told, l.text AS text, l.age_seconds AS age_seconds, MAX(MAX(m.quorum), 1) AS quorum,
    REPLACE(GROUP_CONCAT(DISTINCT m.node), ',', ' ') AS nodes
  FROM sentinel_master AS m
  JOIN member AS r ON r.node = m.master AND r.role = 'replica' AND r.answered = 1
  -- In a chain, the server's master is itself a replica.
  LEFT JOIN member AS u ON u.node = r.master
  LEFT JOIN member AS s ON s.node = COALESCE(u.master, u.node) AND s.role = 'master'
    -- A master may reject rcdoctor, for example at maxclients, while its replicas stay connected.
    AND (s.answered = 1 OR s.node IN (SELECT k.master FROM replica_link AS k WHERE k.status = 'up'))
  LEFT JOIN log_event AS l ON l.node = m.master AND l.kind = 'told-to-follow' AND l.age_seconds < 900
  -- The leader of a failover lists the old master until all replicas have synced with the new one.
  WHERE m.role_reported = 'slave' AND m.failover_state IS NOT 'reconf_slaves'
  GROUP BY m.name, m.master
message: The Sentinel {node:node} monitors the replica {server:node} as if it were the master
impact: "Clients are sent to a replica of {master:node}, so their writes fail."
explain: |
  SENTINEL MONITOR needs the address of the master; the replicas are discovered automatically. A Sentinel that is
  started with its original configuration file, as in a container without a volume, monitors the original master even
  after a failover. The master may also have been demoted outside of Sentinel, by a script or by configuration
  management that keeps setting replicaof.
  A Sentinel that is corrected alone adopts the old address again from any Sentinel that has seen a failover, because
  that Sentinel has a higher config epoch (Redis 7.2.11, Valkey 9.1.0).
  To check manually: read role-reported in SENTINEL MASTER NAME.
breaks: [sentinel_discovery, routing]
explains: [replication/masters-follow-each-other, sentinel/masters-differ]
evidence:
  - { source: "{node:node} SENTINEL MASTER {name}", text: "role-reported slave" }
  - { source: "{told:node} log", text: "{text}, {age_seconds:duration} ago" }
falsepositives:
  - "A failover is in progress. rcdoctor checks twice to rule this out."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/"
fix:
  - advice:
      - text: If a script or configuration management tool made the server a replica, stop that tool. Only the Sentinels
          should change roles.
      - text: >-
          Make the Sentinels monitor the real master, {real_master}. Remove the master on all these Sentinels first,
          because any remaining Sentinel would spread the old address again.
        on: nodes
        run: SENTINEL REMOVE {name}
        if: real_master
      - on: nodes
        run: SENTINEL MONITOR {name} {real_master.host} {real_master.port} {quorum}
      - text: The server does not replicate from a running master. Make sure that no client of "{name}" writes to
          another server, and then promote this one.
        if: not real_master
        on: server
        run: REPLICAOF NO ONE
      - on: server
        run: CONFIG REWRITE
