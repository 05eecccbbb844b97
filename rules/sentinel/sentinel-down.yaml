title: A Sentinel is down
severity: error
basis: observation
fix_kind: repair
key: [node]
subjects: { node: node, master: shard }
sql: |
  SELECT p.peer AS node, MIN(m.name) AS name, MIN(m.master) AS master, COUNT(DISTINCT p.node) AS observers,
    MIN(p.node) AS observer, n.state AS state, MAX(m.sentinels) AS sentinels,
    -- Suggest SENTINEL RESET only while the master is up, because Sentinels rediscover replicas through the master.
    CASE WHEN MAX(m.down) = 0 THEN MIN(p.node) END AS reset_on,
    REPLACE(GROUP_CONCAT(DISTINCT p.node), ',', ' ') AS observer_nodes
  FROM sentinel_peer AS p
  JOIN sentinel_master AS m ON m.node = p.node AND m.name = p.name
  JOIN node AS n ON n.node = p.peer AND is_connect_failure(n.state)
  WHERE p.down = 1
    -- Skip Sentinels that respond at another address, because the Sentinel is running and only
    -- announces a wrong address.
    AND NOT EXISTS (SELECT 1 FROM sentinel AS s WHERE s.id = p.peer_id)
  GROUP BY p.peer
message: "The Sentinel {node:node}, which monitors the master \"{name}\", is down"
impact: "The Sentinel cannot vote but still counts toward the total, so a majority for a failover is harder to reach."
explain: |
  Sentinels never remove each other automatically. A Sentinel that is down counts as a vote against every failover. A
  group of three or four Sentinels tolerates only one failure.
  To check manually: SENTINEL SENTINELS NAME on another Sentinel shows s_down.
symptom_of: [startup, process]
explains: [sentinel/too-few-sentinels]
evidence:
  - { source: "connect to {node:address}", text: "{state}" }
  - { source: "{observer:node} SENTINEL SENTINELS {name}", text: "s_down, reported by {observers:plural(Sentinel)}" }
falsepositives:
  - "The Sentinel responds to the other Sentinels, and only rcdoctor cannot reach it."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/"
fix:
  - title: "restart or replace the nodes that are down, using the most recent data"
    risk: disruptive
    procedure: recover-nodes
  - advice:
      - text: Start the Sentinel.
        server: start
      - text: If the Sentinel is permanently lost, replace it, and make the other Sentinels forget it.
        if: reset_on
        on: observer_nodes
        run: SENTINEL RESET {name}
cases:
  reported:
    basis: observation
    subjects: [node]
    sql: |
      SELECT r.node AS node, r.source AS source, r.text AS text
      FROM reported_fault AS r WHERE r.kind = 'sentinel-down'
    message: "The Sentinel {node:node} does not respond to another Sentinel"
    impact: "The Sentinel cannot vote in a failover."
    evidence: [{ source: "{source}", text: "{text}" }]
    fix:
      - advice:
          - text: Check whether the Sentinel is running. If it is, check bind, protected-mode, announce-ip and
              requirepass in its config file.
            server: status
