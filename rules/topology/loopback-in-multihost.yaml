title: A node announces a loopback address that other hosts cannot reach
severity: warning
basis: observation
for: cluster
obstacles: [no_route]
key: [node]
subjects: [node]
optional: [probe]
sql: |
  SELECT p.node AS node, (SELECT MIN(o.node) FROM placement AS o WHERE o.loopback = 0) AS other
  FROM placement AS p
  WHERE p.loopback = 1 AND EXISTS (SELECT 1 FROM placement AS o WHERE o.loopback = 0)
    -- See the case from_outside.
    AND p.node NOT IN (SELECT r.node FROM probe AS r
      WHERE r.kind = 'announced-address' AND is_loopback(r.target) AND NOT is_loopback(r.node) AND r.ok = 0)
message: "{node:node} announces a loopback address, while other nodes such as {other:node} announce routable addresses"
impact: "If clients or nodes run on other hosts, they connect to their own host instead of this node."
explain: |
  127.0.0.1 always refers to the host of the connecting process. A node learns its own address from the first MEET
  message that it receives. If a node was specified as 127.0.0.1 when the cluster was created, it announces that
  address, and clients receive it in MOVED redirections.
  To check manually: CLUSTER NODES shows 127.0.0.1 for this node next to routable addresses.
breaks: [address]
evidence:
  - { source: "CLUSTER NODES", text: "lists both {node} and {other}" }
falsepositives:
  - "Every node has a loopback address, as in a test cluster on one host."
  - "Only rcdoctor uses a loopback address for the node. The other nodes use a routable address."
references:
  - "redis/redis#9463"
  - "redis/redis#11183"
  - "redis/redis#6811"
fix:
  - advice:
      - text: Set NODE_IP to the address at which other hosts reach the node, and announce that address. Before Redis
          4.0, run CLUSTER MEET with that address instead.
        set: cluster-announce-ip {NODE_IP}
cases:
  from_outside:
    title: The cluster sends clients on other hosts to a loopback address
    severity: error
    basis: observation
    client_effect: wrong_address
    fix_kind: repair
    optional: [config, outlook, certificate]
    sql: |
      WITH failure AS (
        SELECT MIN(o.mitigated) AS mitigated FROM outlook AS o
        WHERE o.question = 'clients' AND o.obstacle = 'no_route' AND is_loopback(o.value)
      )
      SELECT n.node AS node, e.endpoint AS address, e.port AS port, MIN(e.observer) AS observer, n.host AS node_ip,
        c.value AS announced, IIF(f.mitigated IS NULL, 'warning', NULL) AS severity,
        -- The address that worked for this scan suits the other nodes too, if the node's own host has that address.
        IIF(n.forwarded = 0 AND NOT is_host_name(n.host) AND c.value IS NOT NULL, n.node, NULL) AS repaired,
        -- A certificate may lack the new address, and clients that work may depend on the old one.
        CASE WHEN f.mitigated THEN 'local_clients'
          WHEN n.node IN (SELECT t.node FROM certificate AS t) THEN 'certificate' END AS "case"
      FROM probe AS p
      JOIN advertised_endpoint AS e ON e.node = p.node AND e.endpoint = host_of(p.target)
      JOIN node AS n ON n.node = p.node AND NOT is_loopback(n.host)
      JOIN failure AS f
      LEFT JOIN config AS c ON c.name = 'cluster-announce-ip' AND c.node = n.node AND c.origin = 'live'
      WHERE p.kind = 'announced-address' AND is_loopback(p.target) AND p.ok = 0
        -- A single replica may know its peers by other addresses than they announce.
        AND (e.observers > 1 OR e.observer = n.node OR e.observer IN (SELECT s.master FROM shard AS s))
      GROUP BY n.node
    message: "{node:node} is announced at the loopback address {address}, so clients can't reach it from this host"
    impact: "After the first redirect, a client on another host connects to its own host, and fails. Only clients on the
      host of the nodes work."
    evidence: [{ source: "{observer:node} CLUSTER SLOTS", text: "{address} {port}" }]
    fix:
      - title: "make {node} announce {node_ip}"
        risk: disruptive
        on: repaired
        run: [CONFIG, SET, cluster-announce-ip, "{node_ip}"]
        undo: [CONFIG, SET, cluster-announce-ip, "{announced}"]
        check: { gone_within: 20s }
      - { title: "persist the change on {node}", risk: safe, on: repaired, run: [CONFIG, REWRITE] }
      - advice:
          - text: Set OUTSIDE_IP to an address at which both the clients and the other nodes reach the node, and
              announce that address. The bind setting must allow it.
            set: cluster-announce-ip {OUTSIDE_IP}
  local_clients:
    severity: warning
    client_effect: none
    fix_kind: choice
  certificate:
    fix_kind: choice
