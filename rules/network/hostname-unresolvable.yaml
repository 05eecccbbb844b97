title: Clients are sent to a host name that does not resolve
severity: warning
basis: observation
blocks: [promotion]
applies: ">=7.0"
for: cluster
obstacles: [no_route]
key: [node]
subjects: [node]
sql: |
  -- If no announced name resolves, rcdoctor may just use another DNS than the clients.
  WITH dns AS (
    SELECT MAX(is_host_name(o.target) AND o.result <> 'unresolvable') AS knows_other_nodes FROM probe AS o
    WHERE o.kind = 'announced-address'
  )
  SELECT c.target AS node, c.purpose AS purpose, c.layer AS layer, c.source AS source, c.text AS text, p.target AS name,
    IIF(d.knows_other_nodes, 'error', NULL) AS severity,
    IIF(d.knows_other_nodes, 'wrong_address', NULL) AS client_effect,
    IIF(EXISTS (SELECT 1 FROM config AS s
      WHERE s.name = 'cluster-announce-ip' AND s.node = c.target AND p.target LIKE s.value || ':%'),
      'cluster-announce-ip', 'cluster-announce-hostname') AS setting
  FROM broken_connection AS c
  JOIN probe AS p ON p.kind = 'announced-address' AND p.node = c.target AND p.result = 'unresolvable'
  JOIN dns AS d
  WHERE c.purpose = 'redirect' AND c.layer = 'name'
  GROUP BY c.target
message: "{node:node} is announced to clients as {name}, which does not resolve where rcdoctor runs"
impact: >-
  Clients that use the same DNS as rcdoctor can't follow redirects to the node. If the name is in cluster-announce-ip,
  the other nodes need to resolve it too.
explain: |
  With cluster-preferred-endpoint-type hostname, redirections contain the cluster-announce-hostname of the target node.
  The servers do not check that this name exists. The name may also resolve on the client hosts but not on this host.
  To check manually: CLUSTER SLOTS shows the name; getent hosts NAME shows whether it resolves.
breaks: [address]
explains: [network/announce-ip-wrong]
evidence:
  - { source: "{source}", text: "{text}" }
  - { node: node, config: "{setting}" }
falsepositives:
  - "The name resolves on the client hosts. Run rcdoctor on one of them."
references: ["https://redis.io/docs/latest/commands/cluster-slots/"]
fix:
  - advice:
      - text: Add the name to the DNS that the clients use. If the name is wrong, set NEW_HOSTNAME to the correct host
          name of {node}, and announce that instead.
        set: "{setting} {NEW_HOSTNAME}"
      - text: If clients don't need host names for TLS or routing, you can instead change
          cluster-preferred-endpoint-type to "ip" on all nodes.
        if: setting = cluster-announce-hostname
cases:
  reported:
    title: A host name does not resolve
    severity: error
    basis: observation
    for: replication
    key: [node, peer]
    subjects: [node, peer]
    explains: [sentinel/tilt, sentinel/failover-failing, sentinel/two-groups, sentinel/sentinel-down,
      replication/master-down, topology/replica-node-down, host/server-ends-at-start]
    sql: |
      SELECT r.node AS node, r.peer AS peer, IIF(r.peer LIKE '%:%', host_of(r.peer), r.peer) AS name,
        r.source AS source, r.text AS text
      FROM reported_fault AS r WHERE r.kind = 'name-unresolved'
    message: "{node:node} can't resolve the host name \"{name}\""
    impact: "The node can't reach the server with that name. A Sentinel also stalls during each lookup, which may
      prevent a failover."
    evidence: [{ source: "{source}", text: "{text}" }]
    fix:
      - advice:
          - text: Test the DNS lookup from the server's host or container. In Docker and Kubernetes, use a stable
              address, because the name of a stopped container does not resolve.
            shell: getent hosts {name}
            read_only: true
          - text: For a Sentinel, also enable resolve-hostnames. Otherwise, the Sentinel accepts only IP addresses.
