title: A container publishes a port on which its server does not listen
severity: warning
basis: observation
key: [node]
subjects: [node]
sql: |
  SELECT a.node AS node, a.source AS place, port_of(a.address) AS published, port_of(a.target) AS port
  FROM configured_address AS a
  WHERE a.purpose = 'published'
message: "The container of {node:node} publishes its port {published}, but the server listens on port {port}"
impact: "Clients outside the container network cannot connect."
explain: |
  In a port mapping such as "6380:6379", the second number is the port inside the container. That number must match the
  server's port setting, as must the targetPort of a Kubernetes Service. A Sentinel listens on port 26379 by default.
  To check manually: run redis-cli PING on the published port.
evidence: [{ source: "{place}", text: "the container port is {published}" }]
falsepositives: ["Another process in the container listens on the published port."]
references: ["https://docs.docker.com/engine/network/"]
fix:
  - advice:
      - text: Change the container port at {place} to {port}.
