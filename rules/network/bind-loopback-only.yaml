title: A node listens only on a loopback address
severity: warning
basis: observation
blocks: [promotion]
proved_by_files: true
key: [node]
subjects: [node]
sql: |
  -- Binding to loopback is fine if all nodes use loopback, so look for a node with a network address.
  -- Ignore unreachable addresses, which may simply be wrong.
  WITH elsewhere AS (
    SELECT MIN(p.node) AS node, MAX(p.node) AS last FROM placement AS p
    LEFT JOIN node AS n ON n.node = p.node
    WHERE p.loopback = 0 AND is_unreachable(n.state) IS NOT 1 AND n.state IS NOT 'not_redis'
      AND NOT is_unix_socket(p.node)
  ),
  -- Without a cluster or Sentinel, no other host needs to connect to a replica.
  local_replica AS (
    SELECT m.node AS node FROM member AS m LEFT JOIN replica_link AS l ON l.node = m.node
    WHERE m.role = 'replica' AND (l.status = 'up' OR m.elsewhere = 1)
      AND NOT EXISTS (SELECT 1 FROM node AS n
        WHERE n.role = 'sentinel' OR n.cluster_enabled = 1 OR n.origin = 'predicted')
  )
  SELECT c.node AS node, c.value AS value, COALESCE(c.file || ':' || c.line, 'CONFIG GET') AS source,
    IIF(e.node = c.node, e.last, e.node) AS other, NULL AS machine, NULL AS host_ip,
    -- Config files alone do not show which host each server runs on.
    -- The report therefore states that rcdoctor assumes separate hosts.
    (SELECT 'separate_hosts' FROM config_file AS s JOIN node AS m ON m.node = e.node AND m.origin = 'predicted'
      WHERE s.node = c.node AND s.in_container = 0 AND s.cluster_enabled IS NOT 1) AS assumption,
    CASE WHEN c.node IN local_replica THEN 'local_replica'
      WHEN e.node = c.node AND e.last = c.node THEN 'alone' ELSE 'unreachable' END AS "case"
  FROM config AS c
  JOIN elsewhere AS e ON e.node IS NOT NULL
  WHERE c.name = 'bind' AND binds_only_loopback(c.value)
    AND NOT EXISTS (SELECT 1 FROM config_file AS f JOIN config_file AS g ON g.node = e.node
      WHERE f.node = c.node AND f.deployment <> g.deployment)
  GROUP BY c.node
  UNION ALL
  -- A node that refuses connections can't report its bind setting, but the host's listening sockets show whether the
  -- node's port is open only on loopback.
  SELECT n.node, l.address, 'sockets', (SELECT MIN(x.node) FROM node AS x WHERE x.node <> n.node), l.machine,
    n.host, NULL, IIF(n.node IN local_replica, 'local_replica', 'unreachable')
  FROM node AS n
  JOIN node AS o ON o.host = n.host
  JOIN host_process AS p ON p.node = o.node
  JOIN listener AS l ON l.machine = p.machine AND l.port = n.port AND COALESCE(l.node, n.node) = n.node
    AND is_localhost(l.address)
  WHERE n.state = 'refused' AND NOT is_localhost(n.host)
    AND NOT EXISTS (SELECT 1 FROM listener AS x WHERE x.machine = l.machine AND x.port = n.port AND x.address = n.host)
  GROUP BY n.node
message: "{node:node} listens only on {value}, so it is unreachable from nodes on other hosts, such as {other:node}"
impact: >-
  Other hosts can't connect to the node.{#cluster} Its outgoing cluster bus connections also fail, because they use the
  loopback address.{/cluster}
words:
  source:
    sockets: sockets of host "{machine}"
  effect:
    mislead: "Nodes on the same host record the loopback address, and redirect remote clients to it."
    fail: "The node can't connect to nodes on other hosts."
explain: |
  bind sets the addresses on which a server listens, and since 3.2 the default redis.conf sets it to 127.0.0.1. Before
  7.0, a node also makes its bus connections from the first of these addresses. Before 6.0, it then can't connect to
  other hosts, and the log repeats "creating socket: Invalid argument".
  To check manually: CONFIG GET bind, and the log of the node.
breaks: [connections]
explains: [sentinel/quorum-unreachable, replication/master-down, topology/cluster-not-formed, topology/isolated-node,
  network/address-lost, topology/shard-down]
evidence:
  - { source: "{source}", text: "bind {value}" }
falsepositives:
  - "All nodes run on one host, as in a test cluster."
references: ["redis/redis#2648", "redis/redis#4790"]
fix:
  - advice:
      - text: Make sure that a password or a firewall protects the server. Then add the host's network address at the
          start of the bind setting.
        config: bind {HOST_IP} 127.0.0.1
      - text: Then restart the server.
        server: restart
        optional: true
      - text: If bind already lists the host's address with the prefix "-", the file needs no change. The prefix let the
          server start before that address was available.
        if: source = sockets
cases:
  unreachable:
    severity: error
  local_replica:
    message: "The replica {node:node} listens only on {value}"
    impact: "The replica serves only clients on its own host, which may be intended. If it is promoted, other hosts
      can't connect to it."
    breaks: []
    explains: []
  alone:
    blocks: []
    severity: warning
    message: "{node:node} listens only on {value}, so it is unreachable from other hosts and containers"
    impact: "Clients can't connect, even through a published port."
  container:
    blocks: []
    severity: warning
    basis: observation
    sql: |
      -- Skip containers that share an IP address, because these containers can reach each other on loopback.
      WITH alone AS (
        SELECT f.node AS node, f.deployment AS deployment, f.complete AS complete
        FROM config_file AS f
        WHERE f.in_container = 1 AND f.cluster_enabled = 1
        GROUP BY f.deployment, f.host
        HAVING COUNT(*) = 1
      )
      SELECT a.node AS node, c.value AS value, c.file || ':' || c.line AS source, MIN(o.node) AS other
      FROM alone AS a
      JOIN alone AS o ON o.deployment = a.deployment AND o.node <> a.node
      JOIN config AS c ON c.node = a.node AND c.name = 'bind'
      WHERE a.complete = 1 AND binds_only_loopback(c.value)
      GROUP BY a.node
    message: >-
      {node:node} listens only on {value}, so {other:node} can't reach it unless a proxy in its container or pod
      forwards the client and bus ports
    impact: "The nodes can't form a cluster, and clients can't connect."
    evidence: [{ source: "{source}", text: "bind {value}" }]
    fix:
      - advice:
          - text: Set a password, and then replace the bind setting at {source}.
            config: bind 0.0.0.0
  loopback_first:
    title: The bind setting of a node begins with a loopback address
    severity: error
    basis: observation
    for: cluster
    client_effect: wrong_address
    sql: |
      -- Redis 6 uses the loopback address only for peers on the same host. Older versions can't reach other hosts.
      WITH listed AS (
        SELECT MIN(l.address) AS address FROM address_claim AS l
        JOIN address_claim AS o ON o.id = l.id AND NOT is_loopback(o.address)
        WHERE is_loopback(l.address)
      ),
      own AS (
        SELECT a.node AS node, MIN(host_of(a.address)) AS ip FROM address_claim AS a
        JOIN config AS b ON b.node = a.node AND b.name = 'bind' AND b.origin = 'live'
        WHERE NOT is_loopback(a.address) AND INSTR(b.value || ' ', ' ' || host_of(a.address) || ' ')
        GROUP BY a.node
      )
      SELECT n.node AS node, c.value AS value, l.address AS listed,
        IIF(n.version_num < 60000, 'fail', 'mislead') AS effect,
        o.ip AS host_ip, o.ip || ' ' || TRIM(REPLACE(c.value || ' ', ' ' || o.ip || ' ', ' ')) AS wanted_bind,
        n.version_num >= 60200 AND o.ip IS NOT NULL AS is_settable
      FROM config AS c
      JOIN node AS n ON n.node = c.node AND n.version_num < 70000
      JOIN listed AS l
      LEFT JOIN own AS o ON o.node = n.node
      WHERE c.name = 'bind' AND c.origin = 'live' AND binds_loopback_first(c.value) AND NOT binds_only_loopback(c.value)
        AND (l.address IS NOT NULL OR EXISTS (
          SELECT 1 FROM node AS p WHERE p.node <> n.node AND NOT is_loopback(p.host)
            AND IIF(n.version_num < 60000, p.host <> n.host, p.host = n.host AND n.known_nodes > 1 AND NOT EXISTS (
              SELECT 1 FROM config AS a WHERE a.node = n.node AND a.name = 'cluster-announce-ip' AND a.value <> ''))))
    message: "{node:node} opens its cluster bus connections from a loopback address"
    cause: "that address comes first in its bind setting"
    impact: "{effect}"
    explains: [topology/loopback-in-multihost, topology/cluster-not-formed, topology/isolated-node,
      slots/slot-already-busy, slots/slot-uncovered]
    evidence:
      - { node: node, config: bind }
      - { source: "CLUSTER NODES", text: "lists a node as {listed}" }
    fix:
      - advice:
          - text: Announce the host's network address, which corrects the address that the other nodes have recorded.
            set: cluster-announce-ip {HOST_IP}
          - text: Put that address first in the bind setting.
            if: is_settable
            set: bind {wanted_bind}
          - text: Put that address first in the bind setting of the config file, and restart the server.
            if: not is_settable
            server: restart
            optional: true
  sentinel:
    title: The bind setting of a Sentinel begins with a loopback address
    severity: error
    basis: observation
    for: replication
    blocks: []
    subjects: { node: node, master: shard }
    sql: |
      SELECT n.node AS node, MIN(m.master) AS master, c.value AS value, c.file || ':' || c.line AS source
      FROM config AS c
      JOIN node AS n ON n.node = c.node AND n.role = 'sentinel' AND n.version_num < 70000
      JOIN sentinel_master AS m ON m.node = n.node AND m.down AND NOT is_loopback(m.host) AND m.host <> n.host
      WHERE c.name = 'bind' AND binds_loopback_first(c.value) AND NOT binds_only_loopback(c.value)
      GROUP BY n.node
    message: "The Sentinel {node:node} opens its connections from a loopback address"
    cause: "that address comes first in its bind setting"
    impact: "The Sentinel can't reach servers on other hosts, and takes no part in failovers."
    evidence: [{ source: "{source}", text: "bind {value}" }]
    breaks: [sentinel_discovery]
    explains: [sentinel/server-out-of-reach, sentinel/address-wrong]
    fix:
      - advice:
          - text: Put the network address first in the bind line at {source}. The change applies from the next start.
