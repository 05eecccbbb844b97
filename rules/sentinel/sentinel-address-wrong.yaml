title: A Sentinel announces an unreachable address
severity: error
basis: observation
key: [node]
subjects: { node: node, master: shard }
sql: |
  SELECT s.node AS node, p.peer AS address, MIN(m.name) AS name, MIN(m.master) AS master,
    COUNT(DISTINCT p.node) AS observers, MIN(p.node) AS observer
  FROM sentinel AS s
  JOIN sentinel_peer AS p ON p.peer_id = s.id AND p.peer <> s.node AND p.down = 1
  JOIN sentinel_master AS m ON m.node = p.node AND m.name = p.name
  GROUP BY s.node, p.peer
message: "The Sentinel {node:node} announces {address}, which the other Sentinels cannot reach"
impact: "The Sentinel cannot vote in a failover."
explain: |
  Sentinels discover each other through hello messages, which each Sentinel publishes on the master every two seconds. A
  message contains the address set by sentinel announce-ip and announce-port, or else the local address. Inside a
  container, the local address is an internal address.
  To check manually: SENTINEL SENTINELS NAME on another Sentinel shows ip and port, with s_down.
breaks: [sentinel_discovery]
explains: [network/announced-port-unused]
evidence:
  - { source: "{observer:node} SENTINEL SENTINELS {name}", text: "{address}, s_down" }
falsepositives:
  - "The Sentinel has just moved, and the next hello message corrects the address."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/"
fix:
  - advice:
      - text: Configure an address at which the other Sentinels can reach this Sentinel. Behind NAT, use the external
          host and port instead of the values shown.
        config: sentinel announce-ip {node.host}
      - config: sentinel announce-port {node.port}
      - text: Then restart the Sentinel.
        server: restart
        optional: true
cases:
  in_files:
    basis: observation
    subjects: [node]
    sql: |
      SELECT m.node AS node, m.address AS address, RTRIM(MIN(m.source), ':0123456789') AS place
      FROM sentinel_monitor AS m
      WHERE m.is_address_closed = 1 AND m.sentinels > 1
      GROUP BY m.node
    message: "The Sentinel {node:node} announces {address}, which the other Sentinels cannot reach"
    evidence: [{ source: "{place}", text: "sentinel announce-ip and announce-port: {address}" }]
  same_address:
    title: Two Sentinels announce the same address
    basis: observation
    subjects: [node, other]
    sql: |
      SELECT m.node AS node, MIN(o.node) AS other, m.address AS address,
        RTRIM(m.source, ':0123456789') AS place, RTRIM(o.source, ':0123456789') AS other_place
      FROM sentinel_monitor AS m
      JOIN sentinel_monitor AS o ON o.address = m.address AND o.deployment = m.deployment AND o.node < m.node
      GROUP BY m.node
    message: "The Sentinels {node:node} and {other:node} both announce {address}"
    evidence:
      - { source: "{place}", text: "sentinel announce-ip and announce-port: {address}" }
      - { source: "{other_place}", text: "sentinel announce-ip and announce-port: {address}" }
