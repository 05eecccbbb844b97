title: A container announces a port that does not lead to its server
severity: warning
basis: observation
key: [node, address]
subjects: [node]
sql: |
  SELECT a.node AS node, a.source AS place, a.address AS address, a.target AS target, port_of(a.target) AS port,
    CASE WHEN a.purpose = 'announced_bus' THEN 'cluster-announce-bus-port'
      WHEN f.cluster_enabled = 1 THEN 'cluster-announce-port'
      WHEN f.cluster_enabled = 0 THEN 'replica-announce-port' ELSE 'sentinel announce-port' END AS setting
  FROM configured_address AS a
  JOIN config_file AS f ON f.file = a.file
  WHERE a.purpose IN ('announced', 'announced_bus') AND a.is_dangling = 1
message: "{node:node} announces {address}, but is reachable at {target}"
impact: "Clients and servers that use the announced address reach the wrong server or fail to connect."
explain: |
  The address of the Docker host must be announced together with the published port, and the container's own name or
  address together with the port on which the server listens. Without an announce setting for the port, a server
  announces the port on which it listens.
evidence: [{ source: "{place}", text: "announces {address}" }]
falsepositives: ["A proxy or a router forwards the announced port."]
references: ["https://redis.io/docs/latest/operate/oss_and_stack/management/scaling/"]
fix:
  - advice:
      - text: Make {node} announce port {port}.
        config: "{setting} {port}"
