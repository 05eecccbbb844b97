title: A replica accepts writes
severity: notice
basis: observation
data_loss: true
fix_kind: choice
applies: ">=5.0"
key: [node]
subjects: [node]
topics: [replica-read-only]
sql: |
  SELECT r.node AS node
  FROM replication AS r
  WHERE r.read_only = 0
message: "The replica {node:node} is writable (replica-read-only no)"
impact: "Writes to the replica are not replicated, and are lost at the next full sync."
explain: |
  A writable replica accepts the writes of clients that connect to it by mistake, for example after a failover.
  In cluster mode a replica redirects writes to its master anyway, so this is rarely noticed. Scripts and modules that
  bypass the redirect create values that only this node has.
breaks: [saved_settings]
evidence:
  - { node: node, info: slave_read_only }
falsepositives:
  - "The setting also exists on masters, but affects only replicas."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/replication/"
fix:
  - title: "make {node} read-only"
    risk: disruptive
    on: node
    run: [CONFIG, SET, replica-read-only, "yes"]
    undo: [CONFIG, SET, replica-read-only, "no"]
    check: { gone_within: 5s }
  - { title: "persist the change on {node}", risk: safe, on: node, run: [CONFIG, REWRITE] }
