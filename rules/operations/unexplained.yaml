title: Something unusual that no other finding explains
severity: notice
applies: ">=3.0"
key: [node, name]
subjects: [node]
confirm: 2s
sql: |
  SELECT o.node AS node, o.name AS name, o.source AS source, o.text AS text
  FROM oddity AS o
  LEFT JOIN replication AS p ON p.node = o.node
  LEFT JOIN node AS s ON s.node = p.master_host || ':' || p.master_port
  -- A replica that gets its copy, or whose master is gone or not where it says that it is, says nothing unusual.
  WHERE NOT (o.name = 'master_link_status' AND (COALESCE(p.syncing, 0) = 1 OR p.master_host IS NOT NULL AND COALESCE(s.state, '') <> 'answered' OR EXISTS (
    SELECT 1 FROM replica_link AS l JOIN node AS m ON m.node = l.master AND m.state <> 'answered' WHERE l.node = o.node
  )))
  GROUP BY o.node, o.name
message: "{node:node} reports something that healthy servers do not: {text}"
impact: "unknown: rcdoctor has no rule for it, so it needs manual review"
explain: |
  Rules cover known faults. Anything unusual that none of them covers is listed here: a status that isn't ok, errors
  that clients get right now, a fresh warning in a log.
explains: []
evidence:
  - { source: "{source}", text: "{text}" }
falsepositives:
  - "Another finding is about it: then it is not repeated here."
references:
  - "https://redis.io/docs/latest/commands/info/"
fix:
  - advice: |
      Read the node's log around this time, and ask what changed:
        redis-cli -u redis://{node} CONFIG GET logfile
tests:
  - name: a status that isn't ok
    given:
      oddity: [{ node: "h:1", name: some_new_status, source: "h:1 INFO x", text: "some_new_status:err" }]
    expect: [{ node: "h:1", name: some_new_status }]
  - name: nothing unusual
    given: {}
    expect: []
  - name: a replica whose master is gone
    given:
      oddity: [{ node: "h:2", name: master_link_status, source: h:2 INFO replication, text: "master_link_status:down" }]
      replica_link: [{ node: "h:2", master: "h:1", status: down }]
      node: [{ node: "h:1", state: refused }]
    expect: []
  - name: a replica that looks for its master where nobody is
    given:
      oddity: [{ node: "h:2", name: master_link_status, source: h:2 INFO replication, text: "master_link_status:down" }]
      replication: [{ node: "h:2", role: slave, master_host: h, master_port: 9 }]
      node: [{ node: "h:1", state: answered }]
    expect: []
  - name: a new replica gets its first copy
    given:
      oddity: [{ node: "h:2", name: master_link_status, source: h:2 INFO replication, text: "master_link_status:down" }]
      replica_link: [{ node: "h:2", master: "h:1", status: down }]
      replication: [{ node: "h:2", role: slave, syncing: 1 }]
      node: [{ node: "h:1", state: answered }]
    expect: []
  - name: a replica whose master answers
    given:
      oddity: [{ node: "h:2", name: master_link_status, source: h:2 INFO replication, text: "master_link_status:down" }]
      replica_link: [{ node: "h:2", master: "h:1", status: down }]
      node: [{ node: "h:1", state: answered }, { node: "h:3", state: refused }]
    expect: [{ node: "h:2" }]
