title: A Sentinel announces an unreachable address
severity: error
applies: ">=3.0"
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
      - text: >-
          Configure an address at which the other Sentinels can reach this Sentinel. Behind NAT, use the external host
          and port instead of the values shown. Then restart the Sentinel.
        config: sentinel announce-ip {node.host}
      - config: sentinel announce-port {node.port}
cases:
  in_files:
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
tests:
  - name: another address that works, too
    given:
      sentinel: [{ node: "s:3", id: cc }]
      sentinel_master: [{ node: "s:1", name: main, master: "h:1" }]
      sentinel_peer: [{ node: "s:1", name: main, peer: "g:26381", peer_id: cc, down: 0 }]
    expect: []
  - name: the right address, and down
    given:
      sentinel: [{ node: "s:3", id: cc }]
      sentinel_master: [{ node: "s:1", name: main, master: "h:1" }]
      sentinel_peer: [{ node: "s:1", name: main, peer: "s:3", peer_id: cc, down: 1 }]
    expect: []
  - name: only the one that announces it is named, with the group that they share
    given:
      sentinel: [{ node: "s:3", id: cc }, { node: "s:4", id: dd }]
      sentinel_master:
        - { node: "s:1", name: main, master: "h:1" }
        - { node: "s:1", name: cache, master: "a:1" }
        - { node: "s:2", name: main, master: "b:1" }
      sentinel_peer: [{ node: "s:1", name: main, peer: "g:26381", peer_id: cc, down: 1 }]
    expect: [{ node: "s:3", address: "g:26381", name: main, master: "h:1" }]
  - name: in files, the name of another container, its own name, and a single Sentinel
    given:
      sentinel_monitor:
        - { node: "s:1", address: "main:1", is_address_closed: 1, sentinels: 3 }
        - { node: "s:2", address: "s:2", is_address_closed: 0, sentinels: 3 }
        - { node: "s:3", address: "main:3", is_address_closed: 1, sentinels: 1 }
    expect: [{ case: in_files, node: "s:1" }]
  - name: a copied announce-ip, and the same in another deployment
    given:
      sentinel_monitor:
        - { node: "a:1", address: "a:1", deployment: one }
        - { node: "b:1", address: "a:1", deployment: one }
        - { node: "c:1", address: "a:1", deployment: two }
        - { node: "d:1", address: "d:1", deployment: one }
    expect: [{ case: same_address, node: "b:1", other: "a:1" }]
