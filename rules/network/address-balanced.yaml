title: A load balancer sends some of a master's clients to other servers
severity: error
applies: ">=3.0"
for: replication
key: [node]
subjects: [node]
sql: |
  SELECT p.node AS node, IIF(n.role = 'master' AND p.detail = 'master', 'masters', NULL) AS "case",
    -- The address may be meant for reads.
    IIF(n.role = 'master' AND p.detail = 'master' OR EXISTS (SELECT 1 FROM error_stat AS e WHERE e.error = 'READONLY'),
      NULL, 'notice') AS severity
  FROM probe AS p
  JOIN node AS n ON n.node = p.node
  -- Replicas may share an address for reads, and a managed service has proxies of its own.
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
tests:
  - name: a Service in front of three masters
    given:
      probe: [{ kind: same-server, node: "h:1", ok: 0, detail: master }]
      node: [{ node: "h:1", role: master, state: answered, cluster_enabled: 0 }]
    expect: [{ case: masters }]
  - name: an address for reads
    given:
      probe: [{ kind: same-server, node: "h:1", ok: 0, detail: slave }]
      node: [{ node: "h:1", role: replica, state: answered, cluster_enabled: 0 }]
    expect: []
