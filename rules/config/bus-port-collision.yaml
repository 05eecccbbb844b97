title: A cluster bus port is in use or invalid
severity: error
basis: observation
key: [file, bus_port, other_file]
subjects: [node, other]
sql: |
  SELECT bus.node AS node, bus.file AS file, bus.port AS bus_port, bus.source AS place,
    NULL AS other, NULL AS other_file, NULL AS other_place, NULL AS use, 'too_high' AS "case", NULL AS assumption
  FROM config_port AS bus
  WHERE bus.use = 'bus' AND bus.port > 65535
  UNION ALL
  SELECT bus.node, bus.file, bus.port, bus.source, taken.node, taken.file, taken.source, taken.use, NULL, 'same_host'
  FROM config_port AS bus
  JOIN config_port AS taken ON taken.port = bus.port AND taken.host = bus.host AND taken.deployment IS bus.deployment
  WHERE bus.use = 'bus'
    AND (taken.use <> 'bus' OR taken.file > bus.file)
    AND (taken.use <> 'bus' OR NOT EXISTS (
      SELECT 1 FROM config_port AS x
      JOIN config_port AS y ON y.port = x.port AND y.host = x.host AND y.file = taken.file AND y.use <> 'bus'
      WHERE x.file = bus.file AND x.use <> 'bus'
    ))
message: "Cluster bus port {bus_port} of {file} conflicts with the {use} port of {other_file}"
impact: "A server exits if it can't open its bus port. Redis 3.0 may instead start on a port where other nodes can't
  find it."
words:
  use:
    client: client
    tls: TLS
    bus: bus
explain: |
  Each node of a cluster listens on two ports: the client port and the cluster bus port. The bus port does not appear in
  a typical config file: it is the client port + 10000 (with tls-cluster yes, the TLS port + 10000), or the value of
  cluster-port, added in Redis 7.0. For example, a node on port 9001 also uses 19001, and a second node on port 19001
  collides with it. The highest port is 65535, so without cluster-port the highest client port is 55535. The server logs
  "Failed listening on port 19001 (cluster), aborting" or "Redis port number too high", but a daemon without a logfile
  discards the message.
explains: [host/server-ends-at-start]
evidence:
  - { source: "{place}", text: "implies bus port {bus_port}" }
  - { source: "{other_place}", text: "{other} needs that port" }
falsepositives:
  - >-
    The files belong to different hosts. Set cluster-announce-ip or an address in bind so that rcdoctor can distinguish
    them.
  - "Two files with the same client port have the same bus port too: config/port-used-twice reports this once."
references: ["https://redis.io/docs/latest/operate/oss_and_stack/management/scaling/", "src/cluster.c"]
fix:
  - advice:
      - text: Change the port at {place}. The default bus port is the client port + 10000, so choose adjacent client
          ports no higher than 55535, such as 7000 to 7005.
      - text: Alternatively, move just the bus port to an unused port (FREE_PORT), which requires 7.0 or later. If the
          node is already in a cluster, run CLUSTER MEET with the new bus port afterwards.
        config: cluster-port {FREE_PORT}
cases:
  too_high:
    message: "Cluster bus port {bus_port} of {file} is above 65535, the highest valid port"
