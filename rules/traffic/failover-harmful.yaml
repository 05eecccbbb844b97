title: A manual failover did not complete cleanly
severity: error
basis: observation
data_loss: true
key: [node]
subjects: { node: about, client: about }
sql: |
  SELECT a.node AS node, a.client AS client, MIN(a.frame) AS frame,
    'CLUSTER FAILOVER' || COALESCE(' ' || UPPER(a.name), '') AS typed,
    IIF(s.node IS NULL, 'writes_lost', 'timed_out') AS how, r.asked_offset - r.offset AS lost_bytes
  FROM traffic_action AS a
  -- If the old master rejoins with a higher replication offset than the new master, the failover lost writes.
  LEFT JOIN resync AS r ON a.name IN ('force', 'takeover') AND r.master = a.node AND r.frame > a.frame
    AND r.asked_offset > r.offset + 100
  LEFT JOIN slow_request AS s ON a.name IS NULL AND s.began_s - a.seconds BETWEEN 0 AND 1 AND s.ms > 4000
    AND EXISTS (SELECT 1 FROM bus_node AS b JOIN bus_node AS m ON m.id = b.master_id
      WHERE b.node = a.node AND m.node = s.node)
    AND NOT EXISTS (SELECT 1 FROM traffic_event AS e
      WHERE e.kind = 'promoted' AND e.node = a.node AND e.seconds - a.seconds BETWEEN 0 AND 5)
  WHERE a.command = 'CLUSTER FAILOVER' AND a.refusal IS NULL
  GROUP BY a.node
  HAVING r.master IS NOT NULL OR s.node IS NOT NULL
message: "{client} sent {typed} to {node:node} {how}"
impact: >-
  Each failover pauses and redirects the clients of the shard. FORCE and TAKEOVER lose writes that were not yet
  replicated.
words:
  how:
    timed_out: "without effect. A request to the master then waited for more than 4 s, which suggests that the replica
      was lagging and the failover timed out"
    writes_lost: "while that replica was lagging behind its master. The writes that the replica had not received were
      lost"
explain: |
  A plain CLUSTER FAILOVER waits until the replica has all writes. FORCE and TAKEOVER do not wait, so they are intended
  for a master that is down.
explains: [replication/link-flapping, topology/node-comes-and-goes, replication/two-masters, slots/slot-multiple-owners,
  traffic/keys-missing]
evidence:
  - { source: "{client} to {node:node}", text: "{typed}: frame {frame}" }
  - { source: "PSYNC of the former master", text: "at least {lost_bytes:bytes} ahead" }
falsepositives:
  - "A failover test."
references:
  - "https://redis.io/docs/latest/commands/cluster-failover/"
fix:
  - advice:
      - text: Make the tool on {client} wait until the replica is in sync before it requests a failover.
        if: how = timed_out
      - text: Repeat the lost writes from the application. Do not use FORCE or TAKEOVER for a failover while the master
          is running.
        if: how = writes_lost
