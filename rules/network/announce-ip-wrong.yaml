title: A node announces an address at which it is unreachable
severity: warning
basis: observation
fix_kind: choice
blocks: [promotion]
applies: ">=4.0"
predicts_startup: true
obstacles: [no_route]
key: [node, setting]
subjects: [node, claimed]
topics: [cluster-announce-ip, cluster-announce-hostname, cluster-announce-port, cluster-announce-client-ipv4,
  cluster-announce-client-ipv6]
sql: |
  WITH wrong AS (
    SELECT n.node AS node, c.address AS claimed, a.name AS setting, a.value AS announced, c.result AS result,
      c.answers_id AS answers_id,
      -- rcdoctor may be in another network than the clients, so its own failure does not always prove a fault.
      c.answers_id IS NOT NULL OR n.forwarded IS NOT NULL AND CASE a.name
        WHEN 'cluster-announce-ip' THEN m.fail_votes + m.pfail_votes + m.disconnected_votes > 0 OR n.known_nodes = 1
          OR n.node IN (SELECT s.node FROM bus_silence AS s)
        WHEN 'cluster-announce-port' THEN 1 END AS is_proved
    FROM address_claim AS c
    JOIN node AS n ON n.node = c.node AND n.state = 'answered'
    LEFT JOIN member AS m ON m.id = c.id
    JOIN config AS a ON a.node = n.node AND a.origin = 'live'
      AND a.name IN ('cluster-announce-ip', 'cluster-announce-hostname', 'cluster-announce-port')
    -- Find the settings that make the address differ from the one at which rcdoctor reached the node.
    WHERE IIF(a.name = 'cluster-announce-port',
        -- Through NAT or a tunnel, even a correct port can be unreachable.
        CAST(a.value AS INTEGER) = port_of(c.address) AND port_of(c.address) <> n.port AND n.forwarded IS NOT 1,
        a.value = host_of(c.address) AND a.value <> n.host)
      -- The rule hostname-unresolvable reports names that do not resolve.
      AND (c.answers_id <> c.id OR c.answers_id IS NULL AND is_connect_failure(c.result) AND c.result <> 'unresolvable')
  )
  SELECT w.*, IIF(w.is_proved, 'error', NULL) AS severity, IIF(w.is_proved, 'wrong_address', NULL) AS client_effect,
    CASE WHEN w.setting = 'cluster-announce-hostname' THEN 'hostname' WHEN w.is_proved IS NOT 1 THEN 'from_here'
      WHEN w.setting = 'cluster-announce-port' THEN 'port' END AS "case"
  FROM wrong AS w
message: "{node:node} announces the address {claimed}, but rcdoctor can't reach the node there"
impact: "Clients and replicas that can't reach that address can't connect to the node, even if cluster_state stays ok."
explain: |
  cluster-announce-ip and cluster-announce-port set the address that a node announces to other nodes and, through them,
  to clients. They are meant for containers and NAT. A value copied from another host, or left from an old network or
  port mapping, points to an address that is unreachable or belongs to another node.
  The node still pings its peers, so it is not marked FAIL. In a capture its own messages show its true address.
  Only clients use cluster-announce-hostname, so the servers do not notice a wrong name or a stale DNS record.
  To check manually: CLUSTER MYID at the announced address fails or returns a different node ID.
breaks: [address, saved_settings]
explains: [topology/machine-unreachable, traffic/bus-port-refused]
evidence:
  - { node: node, config: "{setting}" }
  - { source: "CLUSTER MYID at {claimed}", text: "{result}, {answers_id}" }
falsepositives:
  - "rcdoctor runs outside the network in which that address is valid: test from where the clients are."
  - "The announced address is another route to the same node."
  - "NAT is intended. In that case no connections fail."
references:
  - "redis/redis#6811"
  - "redis/redis#2527"
  - "redis/redis#7460"
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/config/"
fix:
  - title: "make {node} announce its actual address"
    risk: safe
    on: node
    run: [CONFIG, SET, cluster-announce-ip, ""]
    undo: [CONFIG, SET, cluster-announce-ip, "{announced}"]
    check: { gone_within: 20s }
  - { title: "persist the change on {node}", risk: safe, on: node, run: [CONFIG, REWRITE] }
  - advice:
      - text: Make the node announce its actual address. Behind NAT or a port mapping, replace the empty value in the
          command with the IP address at which clients reach the node.
        set: cluster-announce-ip ""
      - text: Scan again to check that the replicas have reconnected.
        rcdoctor: scan {node}
cases:
  from_here:
    title: rcdoctor can't reach a node at the address that it announces
    impact: "Clients in the same network as rcdoctor can't connect to the node. Other clients may not be affected."
    breaks: []
    explains: [network/unreachable-from-here]
    fix:
      - advice:
          - text: Scan from a host of the clients. If the address works there, no change is needed. Otherwise, set
              {setting} to a value that both the clients and the other nodes can reach.
  hostname:
    title: A node is unreachable at the host name that it announces
    impact: "If the name resolves in the same way for clients, redirected clients do not reach the node."
    fix:
      - advice:
          - text: Check what the name resolves to where the clients run, and correct the entry in DNS or /etc/hosts.
            shell: getent hosts {announced}
            where: local
            read_only: true
          - text: If the name itself is wrong, set NEW_HOSTNAME to the node's correct host name, and announce that
              instead.
            set: cluster-announce-hostname {NEW_HOSTNAME}
  port:
    title: A node announces a client port at which it is unreachable
    fix:
      - title: "make {node} announce its actual port"
        risk: safe
        on: node
        run: [CONFIG, SET, cluster-announce-port, "0"]
        undo: [CONFIG, SET, cluster-announce-port, "{announced}"]
        check: { gone_within: 20s }
      - { title: "persist the change on {node}", risk: safe, on: node, run: [CONFIG, REWRITE] }
      - advice:
          - text: Make the node announce the port on which it listens. Behind NAT or a port mapping, replace the 0 in
              the command with the port on which clients reach the node.
            set: cluster-announce-port 0
          - text: Scan again to check that the replicas have reconnected.
            rcdoctor: scan {node}
  container_loopback:
    severity: error
    basis: observation
    client_effect: wrong_address
    title: A node in a container announces a loopback address
    key: [node]
    subjects: [node]
    sql: |
      SELECT c.node AS node, c.source AS place FROM container AS c
      WHERE c.announces = 'loopback' AND c.cluster_enabled = 1
    message: "{place}: {node:node} announces a loopback address, which other containers can't reach"
    impact: "The nodes can't reach each other, and redis-cli --cluster create waits forever."
    evidence: [{ node: node, config: cluster-announce-ip }]
    fix:
      - advice:
          - text: If all clients run in the container network, remove cluster-announce-ip.
          - text: Otherwise announce the host's address, which must be reachable from both clients and containers.
              Publish the client and bus ports, and set cluster-announce-port and cluster-announce-bus-port to the
              published ports.
  capture:
    severity: error
    basis: observation
    client_effect: wrong_address
    key: [node]
    subjects: [node]
    sql: |
      WITH sender AS (
        -- Estimate the real client port from the bus port, which is 10000 higher unless cluster-port is set.
        SELECT b.node AS node, b.host AS host, b.announced_ip AS announced_ip, b.last_frame AS last_frame,
          b.bus_port - 10000 AS usual,
          port_of(b.node) AS port
        FROM bus_node AS b
      ),
      answering AS (SELECT DISTINCT f.server AS address FROM flow AS f WHERE f.kind <> 'bus' AND f.server_bytes > 0)
      SELECT m.node AS node, m.host AS host, c.server AS announced, MIN(c.client) AS client, SUM(c.count) AS count,
        MIN(c.first_frame) AS first_frame, m.last_frame AS frame,
        COALESCE(m.announced_ip <> m.host, 0) AS wrong_ip, IIF(MIN(c.bus), 'none', NULL) AS client_effect,
        IIF(m.host LIKE '%:%', '[' || m.host || ']', m.host) || ':' || IIF(m.announced_ip <> m.host, m.port, m.usual)
          AS real_node,
        -- The announced port may be wrong too. Show a port only if the capture contains a reply from that port.
        COALESCE((
          SELECT a.address FROM answering AS a
          WHERE a.address = m.host || ':' || IIF(m.announced_ip IS NULL OR m.announced_ip = m.host, m.usual, m.port)
        ), m.host) AS real
      FROM sender AS m
      -- Failed connections to other ports of the host may concern a different server, so match only the client port and
      -- the bus port of this node.
      JOIN connect_failure AS c ON (c.server = m.node OR c.node = m.node) AND c.syns >= 3
      WHERE m.announced_ip <> m.host AND c.server_host = m.announced_ip
          -- Behind NAT the two addresses differ by design. Any reply from the announced address shows that it is right.
          AND NOT EXISTS (SELECT 1 FROM flow AS f WHERE f.server IN (c.server, m.node) AND f.server_bytes > 0)
        OR c.server = m.node AND c.outcome = 'refused' AND m.last_frame > c.first_frame
          AND m.usual > 0 AND m.usual <> m.port
          -- Skip client ports that carry traffic after the first refusal, because the node was only down temporarily.
          AND NOT EXISTS (
            SELECT 1 FROM flow AS f WHERE f.server = m.node AND f.kind <> 'bus' AND f.last_frame > c.first_frame
          )
      GROUP BY m.node
    message: A node announces {announced}, but its actual address is {real:address}. Connections from {client} to the
      announced address fail (first in frame {first_frame})
    impact: "Nodes and clients that use the announced address can't reach the node."
    evidence:
      - { source: "{node:node}", text: "announces {announced} but sends from {host}: frame {frame}" }
      - { source: "{client} to {announced}", text: "connection failed: first in frame {first_frame}" }
    fix:
      - advice:
          - text: Make the node announce its actual address.
            if: wrong_ip
            on: real_node
            set: cluster-announce-ip {host}
          - text: Make the node announce the port on which it listens.
            if: not wrong_ip
            on: real_node
            set: cluster-announce-port 0
  for_clients:
    severity: error
    basis: observation
    client_effect: wrong_address
    title: A node announces a client address at which it is unreachable
    key: [node]
    sql: |
      -- Valkey gives the cluster-announce-client-* address only to clients. The cluster bus does not use that address.
      SELECT c.node AS node, c.address AS claimed, MIN(a.name) AS setting, c.result AS result,
        -- Report only a warning if the address is unreachable, because the address may be meant for
        -- clients in another network.
        IIF(is_unreachable(c.result), 'warning', NULL) AS severity,
        IIF(is_unreachable(c.result), 'none', NULL) AS client_effect
      FROM address_claim AS c
      JOIN config AS a ON a.node = c.node AND a.origin = 'live' AND a.name GLOB 'cluster-announce-client-*'
        AND a.value NOT IN ('', '0')
      WHERE c.address <> c.node
        AND (c.answers_id <> c.id OR c.answers_id IS NULL AND is_connect_failure(c.result)
          AND c.result <> 'unresolvable')
      GROUP BY c.node
    message: "Clients of {node:node} are redirected to {claimed}, where rcdoctor can't reach the node"
    cause: "the address is set by {setting}"
    impact: "Clients that can't reach that address fail after a MOVED redirect. Traffic between nodes is not affected."
    evidence:
      - { node: node, config: "{setting}" }
      - { source: "connect to {claimed}", text: "{result}" }
    fix:
      - advice:
          - text: If the announced address is also unreachable for clients, change {setting}. Set NEW_VALUE to an
              address or port that the clients can reach.
            set: "{setting} {NEW_VALUE}"
