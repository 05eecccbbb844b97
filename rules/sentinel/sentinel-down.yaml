title: A Sentinel is down
severity: error
fix_kind: repair
applies: ">=3.0"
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
  JOIN node AS n ON n.node = p.peer AND n.state IN ('refused', 'timed_out', 'unreachable')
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
  - { source: "connect to {node:node}", text: "{state}" }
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
tests:
  - name: the others hear from it
    given:
      node: [{ node: "s:3", state: refused }]
      sentinel_master: [{ node: "s:1", name: main, master: "h:1", sentinels: 3 }]
      sentinel_peer: [{ node: "s:1", name: main, peer: "s:3", peer_id: cc, down: 0 }]
    expect: []
  - name: it answers, and the others lack the password
    given:
      node: [{ node: "s:3", state: answered }, { node: "h:2", state: refused }]
      sentinel_master: [{ node: "s:1", name: main, master: "h:1", sentinels: 3 }]
      sentinel_peer: [{ node: "s:1", name: main, peer: "s:3", peer_id: cc, down: 1 }]
    expect: []
  - name: it lives at another address
    given:
      node: [{ node: "g:26381", state: refused }]
      sentinel: [{ node: "s:3", id: cc }]
      sentinel_master: [{ node: "s:1", name: main, master: "h:1", sentinels: 3 }]
      sentinel_peer: [{ node: "s:1", name: main, peer: "g:26381", peer_id: cc, down: 1 }]
    expect: []
  - name: another Sentinel answers, and a server is down as well
    given:
      node: [{ node: "s:3", state: refused }, { node: "h:7", state: unreachable }]
      sentinel: [{ node: "s:1", id: aa }]
      sentinel_master:
        - { node: "s:1", name: main, master: "h:1", sentinels: 3 }
        - { node: "s:1", name: cache, master: "a:1", sentinels: 5 }
        - { node: "s:2", name: main, master: "b:1", sentinels: 5 }
      sentinel_peer: [{ node: "s:1", name: main, peer: "s:3", peer_id: cc, down: 1 }]
    expect: [{ node: "s:3", name: main, master: "h:1", state: refused, sentinels: 3, observer_nodes: "s:1" }]
  - name: stated in pasted text or a log (sentinel-down)
    given:
      reported_fault:
        - { node: "h:1", kind: sentinel-down, text: x }
        - { node: "h:9", kind: other, text: x }
    expect: [{ case: reported, node: "h:1" }]
