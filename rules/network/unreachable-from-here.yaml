title: A node looks healthy to its peers, but rcdoctor can't reach it
severity: error
basis: observation
client_effect: connections_fail
obstacles: [no_route]
key: [node]
subjects: [node]
topics: [cluster-announce-ip, cluster-announce-hostname, cluster-announce-port]
confirm: 2s
sql: |
  SELECT c.target AS node, c.layer AS layer, c.result AS result, c.source AS source, m.observers AS observers,
    b.result AS bus, s.host AS host, s.port AS port, IIF(c.layer = 'name', 'name', NULL) AS "case",
    CASE
      WHEN b.result = 'open' THEN 'client_port'
      WHEN EXISTS (SELECT 1 FROM probe AS a JOIN node AS t ON t.node = a.node AND t.seed = 1
          WHERE a.kind = 'announced-address' AND a.ok = 0)
        AND (SELECT COUNT(*) FROM node AS t WHERE t.state = 'answered' AND t.seed IS NOT 1) = 0
        THEN 'internal'
      WHEN c.result = 'refused' THEN 'refused'
      ELSE 'no_answer'
    END AS how,
    -- Unless clients on this host need the node, only rcdoctor is known to be affected.
    IIF(o.node IS NULL, 'warning', NULL) AS severity, IIF(o.node IS NULL, 'none', NULL) AS client_effect
  FROM broken_connection AS c
  LEFT JOIN (SELECT DISTINCT w.node AS node FROM outlook AS w
    WHERE w.question = 'clients' AND w.obstacle = 'no_route' AND NOT w.mitigated) AS o ON o.node = c.target
  JOIN member AS m ON m.node = c.target AND m.elsewhere = 1 AND m.observers > 0
  JOIN node AS s ON s.node = c.target
  LEFT JOIN probe AS b ON b.kind = 'bus-port' AND b.node = c.target
  WHERE c.origin = 'rcdoctor' AND c.purpose = 'client'
message: "{node:node} looks healthy to {observers:plural(other node)}, but rcdoctor can't reach it from this host"
cause: "{how}"
impact: "rcdoctor could not examine the node. If clients run in the same network as rcdoctor, they can't connect to the
  node either."
words:
  how:
    client_port: "its bus port is reachable, but its client port is blocked"
    internal: "the nodes probably announce internal addresses (containers or NAT), and only the forwarded port is
      reachable from outside"
    refused: "the connection is refused, which suggests that the node is bound to a different address or announces the
      wrong one"
    no_answer: "there is no response, which suggests a firewall or a missing route"
  sender:
    slot_map: The slot map gives clients
    sentinel: The Sentinels give clients
  failure:
    refused: the connection is refused
    timed_out: the connection times out
    unreachable: there is no route to that address
    unresolvable: the host name does not resolve
    other_node: another server responds there
    clone: another server responds there
    unknown_host: the node announces no host name
explain: |
  The other nodes receive messages from this node, so it is not down. The network path from rcdoctor to the node is
  broken. rcdoctor tries two ports. If the bus port responds and the client port does not, a filter blocks the client
  port. If neither responds, packets are dropped in transit, or the address is internal, as in containers and behind
  NAT. If both ports refuse connections, the host is up and the server listens on another address (bind), or announces
  one that is not its own.
  In a capture a client is sent to an address (MOVED, ASK, a slot map) and fails to connect there. If the capture lacks
  the cluster bus, the node may also be down, with no failover yet.
  To check manually: connect to both ports from this host and from the host of another node, and compare.
symptom_of: [connections]
breaks: [replication, saved_settings, sessions]
explains: [traffic/connect-refused, traffic/connect-unanswered]
evidence:
  - { source: "{source}", text: "{result}" }
  - { source: "probe of its bus port from here", text: "{bus}" }
  - { source: "CLUSTER NODES of {observers:plural(other node)}", text: "the node is marked neither PFAIL nor FAIL" }
falsepositives:
  - "rcdoctor runs outside the clients' network. Map the addresses with --map INSIDE=OUTSIDE, or run rcdoctor on a
    client host."
  - "A node that crashed a moment ago. In that case, its links break at once, or its pings go unanswered."
  - "A target that is being restarted: the next attempt succeeds."
  - "The capture was taken at a point that the target's replies do not pass through."
references:
  - "redis/redis#7460"
  - "redis/redis#5048"
  - "redis/redis#8485"
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/config/"
fix:
  - advice:
      - text: Test the port from the host that runs rcdoctor, and then from another node. If only the first test fails,
          correct the firewall or the route in between.
        if: how = client_port no_answer
        shell: nc -vz -w 3 {host} {port}
        where: local
        read_only: true
      - if: node.peer
        on: node.peer
        shell: nc -vz -w 3 {host} {port}
        read_only: true
      - text: Check which addresses the server listens on. Its bind setting must include an address that clients can
          reach, and the node must announce that address.
        if: how = refused
        shell: ss -ltn sport = :{port}
        read_only: true
      - text: If the clients run in the internal network, scan from there, or translate the addresses with --map.
        if: how = internal
      - text: For clients outside that network, set cluster-announce-ip and cluster-announce-port on each node to its
          external address, or use a NAT map in the client library.
        if: [in cluster, how = internal]
cases:
  name:
    title: A node's host name does not resolve where rcdoctor runs
    message: "{node:node} looks healthy to the other nodes, but rcdoctor can't reach it from this host"
    cause: the host name {host} does not resolve
    impact: "Clients that use the same DNS as rcdoctor can't connect to the node by this name."
    evidence: [{ source: "{source}", text: "{result}" }]
    fix:
      - advice:
          - text: Look up the name where the clients run. If the lookup fails there too, add the name to DNS, or correct
              the name that the node announces.
            shell: getent hosts {host}
            where: local
            read_only: true
          - text: If the name is meant for another network only, scan from there, or translate it with --map.
  route:
    title: Clients on this host are sent to an address at which they can't reach a master
    basis: observation
    client_effect: wrong_address
    confirm: 2s
    optional: [sentinel_master]
    breaks: []
    sql: |
      SELECT o.node AS node, MIN(o.value) AS address, o.detail AS failure, o.obstacle AS outlook,
        o.question AS question, host_of(o.value) AS host, port_of(o.value) AS port,
        IIF(m.node IS NULL, 'slot_map', 'sentinel') AS sender,
        IIF(o.mitigated, 'warning', NULL) AS severity, IIF(o.mitigated, 'none', NULL) AS client_effect
      FROM outlook AS o
      JOIN node AS n ON n.node = o.node
      LEFT JOIN sentinel_master AS m ON m.master = o.node AND m.down = 0 AND m.ok_reply_age_ms < 3000
      -- Without a sign of life, the master may simply be down.
      WHERE o.question = 'clients' AND o.obstacle = 'no_route' AND (n.state = 'answered' OR m.node IS NOT NULL)
      GROUP BY o.node
    message: "{sender} the master {address}, which can't be reached from this host: {failure}"
    impact: "Clients on this host can't read or write the keys of that master. Clients in another network may work."
    evidence: [{ source: "connect to {address}", text: "{failure}" }]
    fix:
      - advice:
          - text: Test the address from a host of the application. If it works there, scan from that host.
            shell: nc -vz -w 3 {host} {port}
            where: local
            read_only: true
          - text: Otherwise, open the route to that address, or make the node announce an address that the clients can
              reach (cluster-announce-ip, or cluster-announce-hostname).
            if: sender = slot_map
          - text: Otherwise, open the route to that address, or let the Sentinels monitor the master at an address that
              the clients can reach. Behind NAT, also set replica-announce-ip and replica-announce-port on each server.
            if: sender = sentinel
  capture:
    title: Clients are sent to an address that they can't reach
    basis: observation
    subjects: { node: node, client: about }
    optional: [bus_node]
    parameters:
      minimum: { default: 3, unit: "attempts", meaning: "fewer failed attempts than this are treated as a restart if a
        later attempt succeeds" }
    sql: |
      WITH sent AS MATERIALIZED (
        SELECT r.client AS client, r.node AS node, r.target AS target, MIN(r.first_frame) AS first_frame
        FROM redirect AS r GROUP BY r.client, r.node, r.target
        UNION ALL
        SELECT m.client, m.node, m.target, m.first_frame FROM traffic_slot_map AS m
        WHERE m.target NOT IN (SELECT f.server FROM flow AS f WHERE f.server_bytes > 0)
      ),
      -- Treat a node as down if connections to the bus port fail and the node has stopped sending bus messages.
      down AS MATERIALIZED (
        SELECT u.node AS node FROM connect_failure AS u
        WHERE u.bus = 1
          AND NOT EXISTS (SELECT 1 FROM bus_node AS b WHERE b.node = u.node AND b.last_frame > u.first_frame)
      )
      SELECT c.server AS node, MIN(r.node) AS sender, MIN(c.client) AS client, COUNT(DISTINCT c.client) AS clients,
        c.outcome AS outcome, SUM(DISTINCT c.count) AS attempts, MIN(r.first_frame) AS moved_frame,
        MIN(c.first_frame) AS first_frame, MAX(c.last_frame) AS last_frame, MIN(c.is_over) AS is_over
      FROM connect_failure AS c
      JOIN sent AS r ON r.client = c.client AND r.target = c.server
      WHERE c.last_frame > r.first_frame AND c.server NOT IN (SELECT d.node FROM down AS d)
        -- If other clients write to the address while this client fails to connect, the address itself is correct.
        AND NOT EXISTS (
          SELECT 1 FROM traffic_command AS o
          WHERE o.node = c.server AND o.client <> c.client AND o.writes = 1 AND o.replies > o.errors
            AND o.first_frame < c.last_frame AND o.last_frame > c.last_frame AND NOT is_loopback(c.server)
        )
        -- Skip a few failed attempts that are followed by a successful connection, because the node probably restarted.
        AND NOT (c.count < :minimum AND EXISTS (
          SELECT 1 FROM flow AS f
          WHERE f.server = c.server AND f.client_host = c.client AND f.handshake = 'answered'
            AND f.first_frame > c.last_frame
        ))
      GROUP BY c.server, c.outcome
    message: >-
      {sender:node} redirected {client} to {node:node} (frame {moved_frame}), but the connection attempt failed
      in frame {first_frame} (SYN {outcome})
    impact: "The affected clients can't access the slots of that node."
    evidence:
      - { source: "{sender:node} to {client}", text: "MOVED, ASK or a slot map names {node}: frame {moved_frame}" }
      - { source: "{client} to {node:node}",
          text: "SYN {outcome}: first in frame {first_frame}, {attempts:plural(attempt)}" }
    fix:
      - advice:
          - text: Scan from {client} to see whether the node is down, is blocked by a firewall, or announces a wrong
              address.
            rcdoctor: scan {sender}
  loopback:
    title: Clients on other hosts are sent to a loopback address
    basis: observation
    explains: [clients/client-not-cluster-aware]
    subjects: { node: node, client: about }
    sql: |
      SELECT m.node AS node, m.client AS client, m.target AS target, MIN(m.first_frame) AS first_frame
      FROM (
        SELECT t.node, t.client, t.target, t.target_host, t.first_frame, 0 AS is_redirect FROM traffic_slot_map AS t
        UNION ALL
        -- The case "capture" reports the attempts that the capture shows.
        SELECT r.node, r.client, r.target, host_of(r.target), r.first_frame, 1 FROM redirect AS r
        WHERE (r.client, r.target) NOT IN (SELECT c.client, c.server FROM connect_failure AS c)
      ) AS m
      -- A client on another host can never reach the node at a loopback address.
      -- Report the address even if the capture shows no failed connection.
      WHERE is_loopback(m.target_host) AND NOT is_loopback(m.client)
        AND host_of(m.node) <> m.client
        -- Skip clients whose requests succeed, because some clients translate the addresses in the slot map.
        AND (m.client NOT IN (SELECT f.client_host FROM flow AS f WHERE f.served > 0) OR m.is_redirect AND m.client IN (
          SELECT f.client_host FROM flow AS f GROUP BY f.client_host HAVING COUNT(DISTINCT f.server) = 1))
      GROUP BY m.node
    message: >-
      {node:node} directs the remote client {client} to the loopback address {target} (frame {first_frame})
    impact: "The affected clients can't access the slots of that node."
    evidence:
      - { source: "{node:node} to {client}", text: "MOVED or a slot map names {target}: frame {first_frame}" }
    fix:
      - advice:
          - text: Make the node announce the IP address at which the client reached it. Then do the same on every other
              node, with that node's address.
            set: cluster-announce-ip {node.host}
