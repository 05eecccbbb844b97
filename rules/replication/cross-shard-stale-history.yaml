title: A reassigned replica still holds another shard's data
severity: warning
applies: ">=4.0"
key: [replica]
subjects: { replica: from, master: to }
confirm: 2s
sql: |
  SELECT t.replica AS replica, t.master AS master, r.replid AS replid, w.replid AS master_replid, n.keys AS keys
  FROM takeover AS t
  JOIN replication AS r ON r.node = t.replica AND r.link_status = 'down'
  JOIN replication AS w ON w.node = t.master AND w.role = 'master'
  JOIN node AS n ON n.node = t.replica AND n.keys > 0
  LEFT JOIN node AS m ON m.node = t.master
  LEFT JOIN replica_link AS l ON l.node = t.replica
  LEFT JOIN config AS c ON c.node = t.master AND c.origin = 'live' AND c.name = 'repl-backlog-ttl'
  -- If the replica's replication ID matches neither master_replid nor master_replid2 of the master, the replica's data
  -- came from a different master.
  WHERE t.eligible = 1 AND r.replid <> w.replid AND r.replid <> w.replid2 AND COALESCE(r.syncing, 0) = 0
    -- Skip masters that restarted after the link went down, because a restart also changes the replication ID.
    AND COALESCE(m.uptime_seconds > l.down_seconds + 5, 1)
    -- A master also changes its replication ID after repl-backlog-ttl seconds without replicas.
    AND (l.down_seconds >= NULLIF(CAST(COALESCE(c.value, 3600) AS INTEGER), 0)) IS NOT 1
message: >-
  {replica:node} is a replica of {master:node}, but still holds {keys:plural(key)} from another master (the replication
  IDs differ)
impact: "If {master:node} fails before the first sync, the replica may be promoted and serve another shard's keys."
explain: |
  Every master's data has a replication ID, which its replicas share. This replica has a different ID, and its link has
  not come up since it was assigned to this master. Except in recent versions, such a replica can still win an election.
  To check manually: compare master_replid in INFO replication on both servers.
evidence:
  - { node: replica, info: master_replid }
  - { node: master, info: master_replid }
  - { node: replica, info: master_link_status }
falsepositives:
  - "The master got a new replication ID in a failover. The old ID is then in master_replid2."
  - "A sync is running."
references:
  - "redis/redis#15680"
fix:
  - advice:
      - text: Exclude the replica from elections while you repair the replication link. After the first sync, set
          cluster-replica-no-failover back to "no".
        if: in cluster
        on: replica
        run: CONFIG SET cluster-replica-no-failover yes
      - text: Find out from the replica's log why the replication link is down.
        on: replica
        server: log
