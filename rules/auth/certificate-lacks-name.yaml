title: A node's certificate does not cover the address that clients use
severity: warning
basis: observation
applies: ">=6.0"
for: cluster
key: [node]
subjects: [node]
sql: |
  SELECT r.node AS node, r.endpoint AS endpoint, r.addresses AS addresses, r.observer AS observer, r.source AS source
  FROM client_route AS r
  WHERE r.source = 'CLUSTER SLOTS' AND r.certificate_fits = 0
    -- If no seed node has a certificate for its own address, the clients probably do not verify host names.
    AND EXISTS (SELECT 1 FROM client_route AS s WHERE s.source = 'seed' AND s.certificate_fits = 1)
  GROUP BY r.node
message: "Clients are redirected to {node:node} at {endpoint}, but its certificate is valid only for {addresses}"
impact: "Clients that verify host names can connect to their seed node, but not to this node."
explain: |
  A cluster client uses its seed node only to read the slot map. It then connects to each host in that map, and most
  libraries check the certificate against that host. The map contains IP addresses unless the nodes announce host names,
  so a certificate with only the name of the seed node fails verification. redis-cli and the nodes themselves do not
  verify host names.
breaks: [sessions]
evidence:
  - { source: "{observer} {source}", text: "{endpoint}" }
  - { source: "certificate of {node}", text: "{addresses}" }
falsepositives:
  - "All clients check the certificate against one fixed name, or do not verify host names."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/security/encryption/"
fix:
  - advice:
      - text: Issue a certificate that has {endpoint} among its subject alternative names.
      - text: In 7.0 and later, you can instead set each node's cluster-announce-hostname to a name in the node's
          certificate. Then set cluster-preferred-endpoint-type to "hostname" on all nodes.
