title: A Sentinel monitors an address where no master has ever responded
severity: error
basis: inferred_cause
rests_on: the time since the last reply, which equals the time since monitoring began
client_effect: wrong_address
key: [name, master]
subjects: { node: node, master: shard }
optional: [replica_link]
sql: |
  SELECT MIN(m.node) AS node, m.name AS name, m.master AS master, n.state AS state, n.detail AS detail,
    REPLACE(GROUP_CONCAT(DISTINCT m.node), ',', ' ') AS nodes,
    COALESCE(m.quorum, 2) AS quorum,
    -- If a replica has the same address for its master, the address may be right and the master down.
    m.master IN (SELECT l.master FROM replica_link AS l) AS symptom
  FROM sentinel_master AS m
  JOIN node AS n ON n.node = m.master
    AND (is_connect_failure(n.state) OR n.state IN ('unresponsive', 'not_redis'))
  JOIN node AS s ON s.node = m.node
  -- A Sentinel that never got a reply from the master counts last-ok-ping-reply from its own startup. After SENTINEL
  -- MONITOR, the only sign is that it has found neither a replica nor another Sentinel.
  WHERE m.down = 1 AND m.replicas = 0 AND (m.ok_reply_age_ms + 5000 > s.uptime_seconds * 1000
    OR m.sentinels = 1 AND m.quorum > 1 AND m.config_epoch = 0)
  GROUP BY m.name, m.master
message: >-
  The Sentinel {node:node} monitors the master "{name}" at {master:node}, but has apparently never had a response from
  that address
impact: The Sentinel sends clients to an address with no master, and does not take part in failovers of the real master.
explain: |
  A Sentinel keeps the address configured with sentinel monitor until it learns of a failover. A Sentinel that never
  reached a master cannot discover the replicas or the other Sentinels either. The usual causes are a typo, an old
  address, or a firewall.
  To check manually: SENTINEL MASTER NAME shows num-slaves 0 and s_down.
breaks: [sentinel_discovery]
explains: [sentinel/masters-differ]
evidence:
  - { source: "{node:node} SENTINEL MASTER {name}", text: "s_down, num-slaves 0" }
  - { source: "connect to {master:address}", text: "{state}" }
falsepositives:
  - "The Sentinel and the master were started together, and the master failed to start."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/"
fix:
  - advice:
      - text: If {master} is the correct address, check that the master is running and that no firewall blocks its port.
      - text: >-
          Otherwise, monitor the master at its real address. Replace MASTER_HOST and MASTER_PORT with that address.
        on: nodes
        run: SENTINEL REMOVE {name}
      - on: nodes
        run: SENTINEL MONITOR {name} {MASTER_HOST} {MASTER_PORT} {quorum}
cases:
  in_files:
    title: A Sentinel cannot connect to the master that it monitors
    basis: observation
    key: [node, name]
    sql: |
      SELECT m.node AS node, m.name AS name, m.master AS master, m.source AS place, m.obstacle AS obstacle
      FROM sentinel_monitor AS m
      WHERE m.obstacle IS NOT NULL
    message: "The Sentinel {node:node} ({place}) cannot connect to the master {master:node}: {obstacle}"
    evidence: [{ source: "{place}", text: "sentinel monitor {name}" }]
    fix:
      - advice:
          - text: >-
              Make the Sentinel monitor {master} by editing {place}. The master must listen on a network that the
              Sentinel can reach, with matching TLS settings.
