title: A replica or Sentinel is configured with a master that is not in the deployment
severity: warning
basis: observation
key: [node, address]
subjects: [node]
sql: |
  SELECT a.node AS node, a.purpose AS purpose, a.address AS address, a.source AS place,
    host_of(a.target) AS host, port_of(a.target) AS port
  FROM configured_address AS a
  WHERE a.purpose IN ('replicaof', 'monitor') AND a.is_dangling = 1
message: "{node:node} {purpose} {address}, but no server in these files has that address"
impact: "Unless a master runs at that address, replicas get no data and Sentinels cannot perform a failover."
words:
  purpose:
    replicaof: replicates from
    monitor: monitors
explain: |
  The deployment has a master, but this address leads neither to that master nor to another service. The usual causes
  are a renamed service, a changed port, and an IP address that Docker once assigned to the master. Inside a container,
  127.0.0.1 is the container itself.
  To check manually: run redis-cli ROLE on that address, from the host or container of the replica or Sentinel.
evidence: [{ source: "{place}", text: "{address}" }]
falsepositives:
  - "The master is started by files that were not examined."
  - "Docker happens to assign that IP address to the master, which depends on the start order."
references: ["https://redis.io/docs/latest/operate/oss_and_stack/management/replication/"]
fix:
  - advice:
      - text: Correct the master's address at {place}.
      - text: The examined files define a master at {host}:{port}.
