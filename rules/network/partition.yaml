title: The cluster has split into partitions that can't reach each other
severity: critical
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
  In a capture two masters each report the other as failed, while both keep sending.
  To check manually: run CLUSTER NODES on both sides, and compare which nodes are flagged "fail" or "fail?".
symptom_of: [connections]
breaks: [bus, election]
explains: [network/bus-port-blocked, topology/node-down, topology/machine-unreachable, traffic/keys-missing]
replaces: [traffic/split-brain]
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
    impact: "A master in the minority partition may be replaced by its replica. Writes to the old master are then lost."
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
