title: The cluster has split into partitions that can't reach each other
severity: critical
basis: observation
data_loss: true
key: []
subjects: []
confirm: 2s
sql: |
  SELECT MAX(p.part) AS parts, SUM(p.part > 1) AS cut_off,
    GROUP_CONCAT(CASE WHEN p.part > 1 THEN p.node END, ' ') AS nodes,
    MAX(p.has_majority) AS has_majority, MIN(CASE WHEN p.part = 1 THEN p.node END) AS main,
    MAX(CASE WHEN p.part = 1 THEN p.owners END) AS owners,
    EXISTS (SELECT 1 FROM config AS c WHERE c.name = 'tls-cluster' AND c.origin = 'live' AND c.value = 'yes') AS tls
  FROM partition AS p
  LEFT JOIN probe AS b ON b.kind = 'bus-port' AND b.node = p.node AND is_connect_failure(b.result)
  -- A node with a blocked bus port also looks isolated. Report a partition only if blocked ports do not explain it.
  HAVING SUM(p.part > 1 AND b.node IS NULL) > 0
    -- Hosts of the main partition reach each other's bus ports, so those ports are closed only to rcdoctor.
    OR COUNT(DISTINCT host_of(IIF(p.part = 1, b.node, NULL))) > 1
message: The cluster has split into {parts} partitions. The main partition cannot reach {cut_off:plural(node)}
  ({nodes})
impact: >-
  Masters in a minority partition stop accepting writes after cluster-node-timeout. Writes accepted since the split may
  be lost.
explain: |
  All these nodes respond to rcdoctor, but each side marks the other PFAIL or FAIL: their bus connections are broken in
  both directions. The partition with more than half of the slot owners keeps working, promotes replicas and takes
  precedence when the partitions rejoin. The other masters then become replicas, and lose the writes that they accepted
  meanwhile.
  If no partition has a majority, no election can succeed and the whole cluster stops.
  A capture on one host shows only which nodes are silent towards that host.
  To check manually: run CLUSTER NODES on both sides, and compare which nodes are flagged "fail" or "fail?".
symptom_of: [connections]
breaks: [bus, election]
explains: [network/bus-port-blocked, topology/node-down, topology/machine-unreachable, traffic/keys-missing]
evidence:
  - { source: "CLUSTER NODES of all nodes", text: "cut off from {main} and its partition: {nodes}" }
  - { source: "masters with slots in the main partition", text: "{owners} (majority: {has_majority}; 1 = yes, 0 = no)" }
falsepositives:
  - "One node that is marked FAIL wrongly, but sees the other nodes itself."
  - "A link that works in one direction only. See bus-port-blocked or peer-link-broken."
  - "A node that was frozen briefly reports all other nodes as failing when it resumes."
references: ["https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"]
fix:
  - advice:
      - text: Send no writes to a minority partition, because those writes can be lost when the partitions rejoin.
      - text: "Restore the connections between the bus ports in both directions: check firewalls, routes and switches.
          Test from the nodes that are isolated."
        on: nodes
        shell: nc -vz -w 3 {main.host} {main.bus_port}
        read_only: true
      - text: If the test succeeds in both directions, the TLS handshake probably fails. Check that no certificate has
          expired, and that the CA file of each node trusts the certificates of the other nodes.
        if: tls
        on: nodes
        run: CONFIG GET tls-*-file
cases:
  capture:
    title: Two masters can't reach each other over the cluster bus
    severity: warning
    basis: observation
    key: [node, other]
    subjects: { node: node, other: node }
    sql: |
      SELECT a.reporter AS node, b.reporter AS other, MIN(a.first_frame) AS first_frame,
        a.count + b.count AS count, CAST(MIN(a.seconds, b.seconds) AS INTEGER) AS seconds
      FROM bus_gossip AS a
      JOIN bus_gossip AS b ON b.reporter = a.subject AND b.subject = a.reporter AND b.state IN ('fail', 'fail?')
      JOIN bus_node AS m ON m.node = a.reporter AND m.role = 'master' AND m.slot_count > 0
      JOIN bus_node AS n ON n.node = b.reporter AND n.role = 'master' AND n.slot_count > 0
      WHERE a.state IN ('fail', 'fail?') AND a.reporter < b.reporter
        -- Two masters that report each other as failed at the same time are both running, so the network is at fault.
        AND a.first_frame < b.last_frame AND b.first_frame < a.last_frame
        -- Skip masters that recover repeatedly, because repeated recoveries suggest a stalling node, not a partition.
        AND (SELECT COUNT(*) FROM traffic_event AS k
          WHERE k.kind = 'back' AND k.node IN (a.reporter, b.reporter)) < 2
      GROUP BY a.reporter, b.reporter
    message: "{node:node} and {other:node} are both running, but report each other as failed (first in frame
      {first_frame})"
    impact: A master that is also cut off from the majority may be replaced. Its latest writes are then lost.
    evidence:
      - { source: "{node:node} and {other:node}",
          text: "each node reports the other as PFAIL or FAIL in gossip, first in frame {first_frame}" }
    fix:
      - advice:
          - text: Test the bus ports in both directions. Where a test fails, check firewalls, routes and switches.
            shell: nc -vz -w 3 {other.host} {other.bus_port}
            read_only: true
          - on: other
            shell: nc -vz -w 3 {node.host} {node.bus_port}
            read_only: true
  one_host:
    title: A host lost its cluster bus connections to the other hosts
    basis: inferred_cause
    rests_on: the traffic that one host sees
    key: [host]
    sql: |
      WITH lost AS MATERIALIZED (
        SELECT c.client AS host, c.node AS other, c.first_frame AS frame
        FROM connect_failure AS c WHERE c.bus = 1 AND c.outcome = 'unanswered' AND c.syns >= 3
        UNION ALL
        -- The capture includes packets that the host's own firewall drops, so the connections may look healthy.
        SELECT b.host, g.subject, g.first_frame FROM bus_gossip AS g JOIN bus_node AS b ON b.node = g.reporter
        WHERE g.state = 'fail?' AND g.seconds >= 1
      )
      SELECT l.host AS host, MIN(b.node) AS node, MIN(l.other) AS other, COUNT(DISTINCT l.other) AS nodes,
        COUNT(DISTINCT host_of(l.other)) AS hosts, MIN(l.frame) AS frame
      FROM lost AS l JOIN bus_node AS b ON b.host = l.host
      WHERE host_of(l.other) <> host_of(b.node)
      GROUP BY l.host, b.cluster
      HAVING COUNT(DISTINCT host_of(l.other)) >= 2 AND NOT EXISTS (
        SELECT 1 FROM bus_node AS o WHERE o.cluster = b.cluster AND o.host <> l.host AND o.failed = 0
          AND o.node <> o.host AND (l.host, o.node) NOT IN (SELECT x.host, x.other FROM lost AS x))
    message: The host {host} lost contact with {nodes:plural(node)} on {hosts} other hosts over the cluster bus. These
      nodes may still be running
    impact: Nodes on this host reject requests for keys after cluster-node-timeout. The other hosts may promote
      replicas, which discards the latest writes to the masters on this host.
    evidence: [{ source: "{host}", text: "unanswered SYN or PFAIL for the nodes of other hosts: from frame {frame}" }]
    fix:
      - advice:
          - text: Test the bus ports in both directions. If a test fails, check the firewall, the routes and the network
              link of {host}.
            shell: nc -vz -w 3 {other.host} {other.bus_port}
            read_only: true
          - on: other
            shell: nc -vz -w 3 {node.host} {node.bus_port}
            read_only: true
          - text: Before you restart or promote any node, scan from another host to see the rest of the cluster.
            rcdoctor: scan {other}
    breaks: [network, election]
