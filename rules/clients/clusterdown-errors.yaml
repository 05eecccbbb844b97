title: Clients receive CLUSTERDOWN errors
severity: critical
basis: observation
client_effect: cluster_down
applies: ">=6.2"
for: cluster
key: []
subjects: []
sql: |
  WITH refusing AS (
    SELECT e.node AS node, e.count AS count, i.state AS state
    FROM error_stat AS e
    LEFT JOIN cluster_info AS i ON i.node = e.node
    LEFT JOIN rate AS r ON r.node = e.node AND r.name = 'errorstat_CLUSTERDOWN'
    WHERE e.error = 'CLUSTERDOWN' AND (i.state = 'fail' OR r.difference > 0)
  )
  SELECT COUNT(*) AS nodes, SUM(r.count) AS count, MIN(r.node) AS node, SUM(r.state = 'fail') AS failed
  FROM refusing AS r
  HAVING COUNT(*) > 0
message: "Clients receive CLUSTERDOWN from {node:node} ({count:plural(error)} on {nodes:plural(node)} since startup)"
impact: >-
  Requests fail. With cluster-require-full-coverage yes (the default), one unserved slot makes all requests fail.
explain: |
  A node returns CLUSTERDOWN when it considers the cluster down: a slot has no owner, the owner of a slot is marked fail
  and not replaced (with full coverage required), or the node can reach fewer than half of the masters. A node also
  returns the error for two seconds after startup. The counter proves that clients received the error. After a master
  fails, the errors continue until a replica is promoted, or indefinitely if the master has no replica. To check
  manually, read errorstat_CLUSTERDOWN in INFO errorstats and cluster_state in CLUSTER INFO.
symptom: true
symptom_of: [service]
evidence:
  - { node: node, info: errorstat_CLUSTERDOWN }
  - { source: CLUSTER INFO, text: "cluster_state:fail on {failed} of these nodes" }
falsepositives:
  - "Past errors in a cluster that is up again, since the counter accumulates from startup."
  - "The first seconds after a node has started."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - advice:
      - text: Check which masters are down. The errors stop when the masters and their slots are available again.
        rcdoctor: status {node}
cases:
  capture:
    basis: observation
    key: [node]
    subjects: { node: about }
    parameters:
      seconds: { default: 5, unit: s, meaning: time that a node may need after its start }
    sql: |
      SELECT e.node AS node, SUM(e.count) AS count, COUNT(DISTINCT e.client) AS clients,
        MIN(e.first_frame) AS first_frame, MIN(e.first_at) AS first_at,
        MAX(e.last_frame) AS last_frame, MIN(e.is_over) AS is_over
      FROM traffic_error AS e
      WHERE e.code = 'CLUSTERDOWN' AND COALESCE(e.reason, '') <> 'Hash slot not served'
        -- A restarted node replies with CLUSTERDOWN until it has contacted its peers.
        -- Brief errors are therefore normal if they follow a period in which the node refused connections.
        AND NOT (
          e.seconds < :seconds
          AND EXISTS (SELECT 1 FROM connect_failure AS f
            WHERE f.server = e.node AND f.outcome = 'refused' AND f.first_frame < e.first_frame)
          AND EXISTS (
            SELECT 1 FROM traffic_command AS c
            WHERE c.client = e.client AND c.node = e.node AND c.command = e.command AND c.last_frame > e.last_frame
              AND c.replies > 0
          )
        )
      GROUP BY e.node
    message: "{node:node} rejected {count:plural(request)} from {clients:plural(client)} with CLUSTERDOWN"
    evidence:
      - { source: "{node:node}", text: "-CLUSTERDOWN: first in frame {first_frame}, {first_at}" }
    fix:
      - advice:
          - text: Scan the running cluster to find out which master or slot is missing.
            rcdoctor: scan {node}
  reported:
    severity: error
    basis: observation
    key: [node]
    subjects: [node, peer]
    sql: |
      SELECT r.node AS node, r.peer AS peer, r.source AS source, r.text AS text
      FROM reported_fault AS r WHERE r.kind = 'cluster-fail'
    message: "{node:node} reports that the cluster is down: {text}"
    impact: "The node rejects requests with CLUSTERDOWN."
    evidence: [{ source: "{source}", text: "{text}" }]
    fix:
      - advice:
          - text: Scan the running cluster to find out which master or slot is missing.
            rcdoctor: scan {node}
