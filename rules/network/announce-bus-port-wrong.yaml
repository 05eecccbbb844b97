title: A node announces a bus port that it does not listen on
severity: error
basis: observation
fix_kind: choice
blocks: [promotion]
applies: ">=4.0"
for: cluster
key: [node]
subjects: [node]
topics: [cluster-announce-bus-port, tls-cluster]
confirm: 2s
sql: |
  SELECT n.node AS node, n.host AS host, CAST(a.value AS INTEGER) AS announced, p.result AS probe,
    m.disconnected_votes AS disconnected, m.observers AS observers,
    p.result = 'refused' AND m.disconnected_votes = m.observers AND n.uptime_seconds >= 60 AS lasting,
    -- Older rcdoctor versions did not record listening_bus_port, so fall back to the node's port settings.
    COALESCE(n.listening_bus_port, NULLIF(CAST(c.value AS INTEGER), 0), n.port + 10000) AS listening
  FROM node AS n
  JOIN config AS a ON a.node = n.node AND a.origin = 'live' AND a.name = 'cluster-announce-bus-port' AND a.value <> '0'
  LEFT JOIN config AS c ON c.node = n.node AND c.origin = 'live' AND c.name = 'cluster-port'
  LEFT JOIN member AS m ON m.node = n.node
  LEFT JOIN probe AS p ON p.kind = 'bus-port' AND p.node = n.node
  LEFT JOIN (
    SELECT b.target AS node, COUNT(*) AS peers FROM broken_connection AS b
    WHERE b.purpose = 'bus' AND b.origin <> 'rcdoctor' GROUP BY b.target
  ) AS l ON l.node = n.node AND l.peers * 2 > m.observers
  WHERE n.state = 'answered' AND announced <> listening
    -- Behind NAT, the announced port differs on purpose. It is wrong only if most peers fail to connect to it.
    AND CASE WHEN p.result <> 'open' THEN m.disconnected_votes * 2 > m.observers OR m.observers = 0
      -- If tls-cluster was changed at runtime, the node keeps its previous bus port.
      -- Both "port" + 10000 and "tls-port" + 10000 can therefore be correct.
      WHEN announced - 10000 IN (n.plain_port, n.tls_port) THEN 0
      -- An open port may belong to another process.
      WHEN p.result = 'open' THEN l.node IS NOT NULL END
message: "{node:node} announces bus port {announced}, but listens on {listening}"
impact: "New nodes can't join through this node. The node stays in the cluster only because its outgoing connections
  still work."
explain: |
  cluster-announce-bus-port sets the port that other nodes use to connect to this node's cluster bus. It is meant for
  containers and NAT, where the external port differs. Here nothing listens on the announced port. Because the node can
  still send pings, the other nodes do not mark it FAIL, and cluster_state stays ok.
  To check manually: in CLUSTER NODES of the other nodes the number after the @ is the wrong port, and the link state is
  disconnected.
breaks: [bus, saved_settings]
explains: [network/bus-port-blocked]
evidence:
  - { node: node, config: cluster-announce-bus-port }
  - { source: "probe of port {announced} on {host} from here", text: "{probe}" }
  - { source: "CLUSTER NODES of the other nodes", text: "{disconnected} of {observers} nodes show the link as
      disconnected" }
falsepositives:
  - "NAT or containers: the announced port is forwarded, and the other nodes are connected."
  - "The port is correct and a firewall blocks it. See bus-port-blocked."
references: ["docker-library/redis#190", "https://redis.io/docs/latest/operate/oss_and_stack/management/scaling/"]
fix:
  - title: "make {node} announce its actual bus port"
    risk: safe
    on: node
    run: [CONFIG, SET, cluster-announce-bus-port, "0"]
    undo: [CONFIG, SET, cluster-announce-bus-port, "{announced}"]
    check: { gone_within: 15s }
  - { title: "persist the change on {node}", risk: safe, on: node, run: [CONFIG, REWRITE] }
  - advice:
      - text: Make the node announce the bus port on which it listens. Behind NAT or a port mapping, replace the 0 in
          the command with the external port that is forwarded to {listening}.
        set: cluster-announce-bus-port 0
cases:
  # Redis 6.2.6 to 8.8.0 and Valkey 9.1.0 open the bus port at startup, but derive the announced port from the current
  # value of tls-cluster. When tls-cluster is enabled at run time, the original bus port switches to TLS.
  tls_switched:
    severity: critical
    basis: observation
    fix_kind: repair
    explains:
      [network/bus-port-blocked, network/bus-way-out-blocked, network/stale-ip-after-restart, auth/clients-fail-tls]
    sql: |
      SELECT n.node AS node, n.bus_port AS announced, n.listening_bus_port AS listening, p.result AS probe
      FROM node AS n
      JOIN config AS a ON a.node = n.node AND a.origin = 'live'
        AND a.name = 'cluster-announce-bus-port' AND a.value = '0'
      JOIN probe AS p ON p.kind = 'bus-port' AND p.node = n.node AND p.result <> 'open'
      WHERE n.bus_port <> n.listening_bus_port
    message: "{node:node} announces bus port {announced}, but listens on {listening}"
    cause: "tls-cluster was changed without a restart"
    impact: "The other nodes can't connect to this node, and will consider it down."
    evidence:
      - { node: node, config: tls-cluster }
      - { source: "probe of port {announced} from here", text: "{probe}" }
    fix:
      - { title: "make {node} announce its actual bus port", risk: safe, procedure: announce-bus-port }
      - advice:
          - text: Make the node announce its current bus port. Don't persist this value, because the port changes at the
              next restart.
            run: CONFIG SET cluster-announce-bus-port {listening}
  until_restart:
    blocks: []
    title: A node's bus port will change at its next restart
    severity: warning
    basis: observation
    harm: later
    key: [node, next_port]
    breaks: [saved_settings]
    explains: []
    sql: |
      SELECT n.node AS node, n.bus_port AS announced, n.listening_bus_port AS next_port,
        IIF(n.bus_port - 10000 = n.plain_port, 'yes', 'no') AS tls
      FROM node AS n
      JOIN config AS a ON a.node = n.node AND a.origin = 'live'
        AND a.name = 'cluster-announce-bus-port' AND a.value <> '0'
      JOIN probe AS p ON p.kind = 'bus-port' AND p.node = n.node AND p.result = 'open'
      WHERE (n.bus_port - 10000, n.listening_bus_port - 10000)
        IN (VALUES (n.plain_port, n.tls_port), (n.tls_port, n.plain_port))
    message: '{node:node} announces bus port {announced}, but will listen on port {next_port} after a restart, because
      tls-cluster is set to "{tls}"'
    impact: "After CONFIG REWRITE and a restart, the other nodes will be unable to connect to this node."
    evidence: [{ node: node, config: cluster-announce-bus-port }, { node: node, config: tls-cluster }]
    fix:
      - advice:
          - text: In the config file, remove cluster-announce-bus-port and add the following line by hand. Don't use
              CONFIG REWRITE, which would persist the old port.
            config: tls-cluster {tls}
          - text: As root, open the new bus port to the other nodes.
            firewall: "{next_port}"
          - text: Then restart one node at a time, replicas first.
            server: restart
            optional: true
