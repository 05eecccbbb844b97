title: A load balancer sends some of a master's clients to other servers
severity: error
basis: observation
for: replication
key: [node]
subjects: [node]
sql: |
  SELECT p.node AS node, IIF(n.role = 'master' AND p.detail = 'master', 'masters', NULL) AS "case",
    -- Balancing connections across a master and its replicas is harmless if clients only read.
    -- The finding is therefore only a notice, unless READONLY errors show that clients also write.
    IIF(n.role = 'master' AND p.detail = 'master'
        OR EXISTS (SELECT 1 FROM counter AS e WHERE e.name = 'errorstat_READONLY'
          AND e.trend IN ('growing', 'unmeasured')),
      NULL, 'notice') AS severity
  FROM probe AS p
  JOIN node AS n ON n.node = p.node
  -- Several servers may share an address on purpose: replicas that serve reads, or the servers behind the proxy of a
  -- managed service.
  WHERE p.kind = 'same-server' AND p.ok = 0 AND 'master' IN (n.role, p.detail) AND n.service IS NULL
message: Connections to {node:node} are load-balanced across a master and its replicas
impact: "Writes fail with READONLY on connections that reach a replica."
explain: |
  Every server process has its own run_id, and new connections to this address returned different run_id values. Servers
  do not share data unless one replicates from the other, and only the master accepts writes.
  To check manually: run redis-cli INFO server several times, and compare run_id.
breaks: [routing]
evidence:
  - { source: "INFO server on new connections to {node:node}", text: "run_id differs" }
falsepositives:
  - "An address that clients use only for reads."
  - "A host name whose masters are separate on purpose, because clients shard the keys themselves."
references: ["https://redis.io/docs/latest/operate/oss_and_stack/management/replication/"]
fix:
  - advice:
      - text: "Point this address at one master only: select the server by its role, or let clients ask a Sentinel."
      - text: Back up each master before you make it a replica, because its dataset will be replaced.
        if: case = masters
cases:
  masters:
    message: Connections to {node:node} are load-balanced across independent masters
    impact: "Keys written on one connection may be missing on the next."
  name:
    title: A host name resolves to several independent masters
    severity: warning
    basis: observation
    key: [name]
    optional: [sentinel_master, sentinel_replica]
    sql: |
      SELECT p.target AS name, MIN(p.node) AS node, COUNT(*) AS masters, GROUP_CONCAT(p.node, ', ') AS addresses
      FROM probe AS p
      JOIN node AS n ON n.node = p.node
      WHERE p.kind = 'shared-name' AND n.role = 'master' AND n.cluster_enabled = 0 AND n.service IS NULL
        -- Skip servers that a Sentinel monitors, because clients ask the Sentinel for the address of the master.
        AND p.node NOT IN (SELECT master FROM sentinel_master UNION SELECT replica FROM sentinel_replica)
      GROUP BY p.target
      HAVING COUNT(*) > 1
    message: "{name} resolves to {masters:number} masters that do not replicate from each other"
    impact: "If clients connect to this name, keys written on one connection may be missing on the next."
    evidence: [{ source: "INFO replication", text: "role:master on {addresses}" }]
    fix:
      - advice:
          - text: Give the clients a name that resolves to one master only.
          - text: If the servers should have the same data, make all but one of them replicas. Back them up first,
              because replication replaces their datasets.
