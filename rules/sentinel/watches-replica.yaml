title: A Sentinel monitors a replica as if it were the master
severity: error
client_effect: wrong_address
key: [node, name]
subjects: { server: node, node: node }
confirm: 2s
sql: |
  SELECT m.node AS node, m.name AS name, m.master AS server, r.master AS master, l.text AS text,
    l.age_seconds AS age_seconds,
    CASE WHEN l.node IS NULL THEN 'wrong_address' ELSE 'demoted' END AS how,
    l.node AS told, CASE WHEN l.node IS NULL THEN n.host END AS host, n.port AS port, MAX(m.quorum, 1) AS quorum,
    (
      SELECT REPLACE(GROUP_CONCAT(o.node), ',', ' ') FROM sentinel_master AS o WHERE o.name = m.name
        AND o.master = m.master
    ) AS nodes
  FROM sentinel_master AS m
  JOIN member AS r ON r.node = m.master AND r.role = 'replica' AND r.answered = 1
  LEFT JOIN node AS n ON n.node = r.master
  LEFT JOIN node AS s ON s.node = m.node
  -- A REPLICAOF in the server's log shows that the master was demoted.
  -- If that happened before the Sentinel started, the real fault is an outdated address in sentinel.conf.
  LEFT JOIN log_event AS l ON l.node = m.master AND l.kind = 'told-to-follow'
    AND l.age_seconds < MIN(900, COALESCE(s.uptime_seconds, 900))
  WHERE m.role_reported = 'slave'
message: The Sentinel {node:node} monitors the replica {server:node} as if it were the master. {how}
impact: "Clients are sent to a replica of {master:node}, so their writes fail."
words:
  how:
    wrong_address: The Sentinel has an outdated or wrong address
    demoted: A client demoted that server with REPLICAOF, bypassing the Sentinels
explain: |
  SENTINEL MONITOR needs the address of the master; the replicas are discovered automatically. A Sentinel that is
  started with its original configuration file, as in a container without a volume, monitors the original master even
  after a failover. The master may also have been demoted outside of Sentinel, by a script or by configuration
  management that keeps setting replicaof.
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
      - text: Stop the script or configuration management tool that made the server a replica. Only the Sentinels should
          change roles.
        if: how = demoted
      - text: >-
          Make sure that no client of "{name}" is writing to the current master. Then promote the demoted server.
        if: how = demoted
        on: server
        run: REPLICAOF NO ONE
      - on: server
        run: CONFIG REWRITE
      - text: Make the Sentinel monitor the real master.
        if: how = wrong_address
        run: SENTINEL REMOVE {name}
      - run: SENTINEL MONITOR {name} {master.host} {master.port} {quorum}
