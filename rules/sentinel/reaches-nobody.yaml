title: A Sentinel cannot reach any known server
severity: error
basis: observation
for: replication
key: [node, name]
subjects: { node: node, master: shard }
confirm: 2s
sql: |
  WITH known AS (
    SELECT r.node AS node, r.name AS name, r.replica AS other, r.down AS down, 1 AS is_replica
    FROM sentinel_replica AS r
    UNION ALL
    SELECT p.node, p.name, p.peer, p.down, 0 FROM sentinel_peer AS p
  ),
  -- The master may have moved. Any unmonitored master that has a replica could be that server at its new address.
  free AS (
    SELECT f.node AS node FROM member AS f
    WHERE f.role = 'master' AND f.answered = 1
      AND NOT EXISTS (SELECT 1 FROM sentinel_master AS w WHERE w.master = f.node)
      AND EXISTS (SELECT 1 FROM member AS c WHERE c.master = f.node AND c.answered = 1)
  )
  SELECT m.node AS node, m.name AS name, m.master AS master, COUNT(*) + 1 AS others, MAX(m.quorum, 1) AS quorum,
    (SELECT GROUP_CONCAT(o.node, ' ') FROM sentinel_master AS o WHERE o.name = m.name AND o.master = m.master
      AND o.down = 1) AS nodes,
    (SELECT MIN(f.node) FROM free AS f) AS free, MAX(m.down_ms) / 1000 AS since_seconds,
    CASE WHEN SUM(n.state = 'answered') > 0 THEN 'cut_off'
      ELSE 'gone' END AS how
  FROM sentinel_master AS m
  JOIN known AS k ON k.node = m.node AND k.name = m.name
  LEFT JOIN node AS n ON n.node = k.other
  WHERE m.down = 1
  GROUP BY m.node, m.name
  HAVING MIN(k.down) = 1 AND SUM(k.is_replica) BETWEEN 1 AND COUNT(*) - 1
message: >-
  The Sentinel {node:node} cannot reach any of the {others} servers and Sentinels that it knows for the master "{name}"
cause: "{how}"
impact: "The Sentinel cannot discover the current master, and may give clients an outdated address."
words:
  how:
    cut_off: this Sentinel is isolated from the network
    gone: they are all down, or their addresses have changed
explain: |
  Sentinels learn of each other, and of new addresses, only through the servers that they monitor. If all servers change
  their addresses at once, as containers do on restart, each Sentinel is left with the old ones.
  To check manually: SENTINEL MASTER, REPLICAS and SENTINELS NAME show s_down for every entry.
breaks: [sentinel_discovery]
explains: [sentinel/sentinel-down, sentinel/replica-address-wrong, sentinel/address-wrong,
  sentinel/sentinel-address-wrong, sentinel/server-out-of-reach]
evidence:
  - { source: "{node:node} SENTINEL MASTER {name}", text: "{master} s_down" }
  - { source: "{node:node} SENTINEL REPLICAS and SENTINELS {name}", text: "all s_down" }
  - { source: "{free:node} INFO replication", text: "role:master, not monitored by any Sentinel" }
falsepositives:
  - "An entire site is shut down."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/"
fix:
  - advice:
      - text: Test the connection from the Sentinel to the master, and check the routes and the firewall of the
          Sentinel's host.
        if: how = cut_off
        shell: nc -zv -w 3 {master.host} {master.port}
        read_only: true
      - text: An unmonitored master is running at {free}. Check whether the monitored master has moved there.
      - text: >-
          If the servers have moved, monitor the master at its new address. Replace MASTER_HOST and MASTER_PORT with
          that address. Remove the master on all these Sentinels first, because any
          remaining Sentinel would spread the old address again.
        if: how = gone
        on: nodes
        run: SENTINEL REMOVE {name}
      - on: nodes
        run: SENTINEL MONITOR {name} {MASTER_HOST} {MASTER_PORT} {quorum}
      - text: If addresses change at every start, use host names (6.2 and later). Enable resolve-hostnames and
          announce-hostnames on the Sentinels, and set each server's replica-announce-ip to its name.
        if: how = gone
