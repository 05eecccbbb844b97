title: Nodes publish container ports but announce no external address
severity: warning
basis: observation
applies: ">=4.0"
key: [deployment]
subjects: [node]
sql: |
  SELECT c.deployment AS deployment, MIN(c.node) AS node, COUNT(*) AS nodes, c.published_at AS place,
    c.published_port AS outside, c.port AS inside
  FROM container AS c
  WHERE c.cluster_enabled = 1 AND c.published_at IS NOT NULL AND c.announces = 'nothing'
  GROUP BY c.deployment
message: "{place}: {nodes:plural(node publishes its client port|nodes publish their client ports)} without announcing an
  external address"
impact: "Clients outside the container network are redirected to an internal address and time out."
explain: |
  A cluster client asks one node for the addresses of all nodes, and then connects to them. A node in a container knows
  only its address in the container network, and its internal port. Publishing a port does not change what the node
  reports.
  To check manually: CLUSTER SLOTS through the published port.
evidence: [{ source: "{place}", text: "port {inside} is published as {outside}" }]
falsepositives:
  - "All clients run in the container network, or on a Linux host that has a route to it."
  - "The clients map addresses themselves, as with natMap of ioredis."
references: ["https://redis.io/docs/latest/operate/oss_and_stack/management/scaling/"]
fix:
  - advice:
      - text: If clients run outside the container network, use host networking.
      - text: Alternatively, publish the bus ports too, for the other nodes only. On each node, set cluster-announce-ip,
          cluster-announce-port and cluster-announce-bus-port to its published address and ports.
cases:
  sentinel:
    title: A Sentinel with a published port returns internal container addresses
    basis: observation
    sql: |
      SELECT m.deployment AS deployment, MIN(m.node) AS node, m.published_at AS place, m.master AS master
      FROM sentinel_monitor AS m WHERE m.published_at IS NOT NULL
      GROUP BY m.deployment
    message: "{place}: a Sentinel has a published port, but gives clients the internal container address of
      {master:node}"
    impact: "Clients outside the container network get an address that they can't reach."
    evidence: [{ source: "{place}", text: "the port of {node} is published" }]
    fix:
      - advice:
          - text: If clients run outside the container network, use host networking. Alternatively, monitor the master
              at its published address, and set replica-announce-ip and replica-announce-port on each server.
