title: A server did not start because its bus port is out of range
severity: error
blocks: [start]
key: [node]
subjects: [node]
sql: |
  SELECT e.node AS node, e.file AS log, e.text AS text, e.last_at AS last_at, p.port AS bus_port
  FROM log_event AS e
  LEFT JOIN config_port AS p ON p.node = e.node AND p.use = 'bus'
  LEFT JOIN node AS n ON n.node = e.node
  WHERE e.kind = 'port-too-high' AND COALESCE(e.since_start, 1) = 1
    AND (COALESCE(n.state, '') <> 'answered' OR n.uptime_seconds = 0)
    -- The log is out of date if cluster-port has been set since. A low port in the file may have been overridden.
    AND (p.port <= 65535 AND port_of(e.node) > 55535) IS NOT 1
message: "{node:node} did not start"
cause: "its cluster bus port (client port + 10000) is above 65535"
impact: "The node is missing from the cluster. The error is easy to miss, because a daemonized server reports it only in
  the log."
explain: |
  The cluster bus listens on the client port + 10000, and the highest port is 65535. So without cluster-port (7.0+) a
  client port above 55535 fails with "port number too high. Cluster communication port is 10,000 port numbers higher".
  config/bus-port-collision detects this problem in config files, before the first start.
breaks: [startup]
evidence:
  - { source: "{log}", text: "{text}" }
  - { source: "bus port", text: "{bus_port}" }
falsepositives:
  - "The port has since been changed, but the server has not been started again."
references: ["src/cluster.c"]
fix:
  - advice:
      - text: Set NEW_PORT to a free client port no higher than 55535. In 7.0 and later, you can keep the client port
          and set cluster-port instead.
        config: port {NEW_PORT}
      - text: Then start the server.
        server: start
