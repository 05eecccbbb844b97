title: A node announces a loopback address that other hosts cannot reach
severity: warning
for: cluster
key: [node]
subjects: [node]
sql: |
  SELECT p.node AS node, (SELECT MIN(o.node) FROM placement AS o WHERE o.loopback = 0) AS other
  FROM placement AS p
  WHERE p.loopback = 1 AND EXISTS (SELECT 1 FROM placement AS o WHERE o.loopback = 0)
message: "{node:node} announces a loopback address, while other nodes such as {other:node} announce routable addresses"
impact: "If clients or nodes run on other hosts, they connect to their own host instead of this node."
explain: |
  127.0.0.1 always refers to the host of the connecting process. A node learns its own address from the first MEET
  message that it receives. If a node was specified as 127.0.0.1 when the cluster was created, it announces that
  address, and clients receive it in MOVED redirections.
  To check manually: CLUSTER NODES shows 127.0.0.1 for this node next to routable addresses.
breaks: [address]
evidence:
  - { source: "CLUSTER NODES", text: "lists both {node} and {other}" }
falsepositives:
  - "Every node has a loopback address, as in a test cluster on one host."
  - "Only rcdoctor uses a loopback address for the node. The other nodes use a routable address."
references:
  - "redis/redis#9463"
  - "redis/redis#11183"
  - "redis/redis#6811"
fix:
  - advice:
      - text: Set NODE_IP to the address at which other hosts reach the node, and announce that address. Before Redis
          4.0, run CLUSTER MEET with that address instead.
        set: cluster-announce-ip {NODE_IP}
