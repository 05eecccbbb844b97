title: Two nodes announce the same address
severity: critical
basis: observation
fix_kind: repair
applies: ">=4.0"
key: [address]
subjects: [node, other]
optional: [config]
sql: |
  SELECT a.address AS address, MIN(a.node) AS node, MAX(b.node) AS other, a.id AS id, b.id AS other_id,
    COALESCE(NULLIF(MAX(b.node), a.address), NULLIF(MIN(a.node), a.address)) AS wrong
  FROM address_claim AS a
  JOIN address_claim AS b ON b.address = a.address AND b.id > a.id
  JOIN node AS n ON n.id = a.id AND n.state = 'answered'
  JOIN node AS o ON o.id = b.id AND o.state = 'answered'
  -- Nodes on different hosts can list the same loopback address without a conflict.
  -- Report a shared loopback address only if rcdoctor itself connected over loopback.
  WHERE (NOT is_loopback(a.address) OR is_loopback(n.host))
    -- Skip nodes that set cluster-announce-client-*, because an address for clients does not affect the cluster bus.
    -- The rule network/announce-ip-wrong checks these settings.
    AND NOT EXISTS (SELECT 1 FROM config AS c WHERE c.node IN (n.node, o.node) AND c.origin = 'live'
      AND c.name IN ('cluster-announce-client-ipv4', 'cluster-announce-client-ipv6', 'cluster-announce-client-port',
        'cluster-announce-client-tls-port') AND c.value NOT IN ('', '0'))
    -- A node that has moved keeps its old address in its own entry, which stale-ip-after-restart reports.
    AND NOT EXISTS (SELECT 1 FROM address_claim AS old
      JOIN address_claim AS new ON new.id = old.id AND new.observers > old.observers AND new.answers_id = new.id
      WHERE old.address = a.address AND old.id IN (a.id, b.id) AND old.observers = 1)
  GROUP BY a.address, a.id, b.id
message: "{node:node} and {other:node} both announce the address {address}"
impact: "Clients are redirected to the wrong node, and the cluster repeatedly loses contact with one of the two nodes."
explain: |
  Every node announces its address to the other nodes. Here two live nodes with different node IDs announce the same
  address. The other nodes reach only one of the two at that address, and clear the address of the second node until
  they receive its next message. Usually cluster-announce-port or cluster-announce-ip was copied with a config file.
  To check manually: CLUSTER MYID at that address returns only one of the node IDs.
symptom_of: [address]
explains: [network/announce-ip-wrong, topology/ghost-node, topology/node-down]
evidence:
  - { source: "CLUSTER SLOTS, where clients are sent for {node}", text: "{address}" }
  - { source: "CLUSTER SLOTS, where clients are sent for {other}", text: "{address}" }
falsepositives:
  - "A node reuses the address of a failed node. See ghost-node."
  - "Nodes behind one address with different ports."
references:
  - "redis/redis#11918"
fix:
  - title: "make the misconfigured node announce its real address"
    risk: safe
    procedure: reset-announced-address
  - advice:
      - text: Make the node announce the address that rcdoctor connected to, provided that clients and the other nodes
          can reach that address.
        if: wrong
        on: wrong
        set: cluster-announce-ip {wrong.host}
      - on: wrong
        set: cluster-announce-port {wrong.port}
      - text: Give each of the two servers its own address in cluster-announce-ip and cluster-announce-port.
        if: not wrong
