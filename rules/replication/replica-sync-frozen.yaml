title: A full sync has stalled
severity: error
basis: observation
key: [replica]
subjects: { replica: from, master: to }
confirm: 2s
sql: |
  SELECT r.node AS replica, l.master AS master, r.sync_silent_seconds AS silent_seconds, r.sync_left_bytes AS left_bytes
  FROM replication AS r
  JOIN replica_link AS l ON l.node = r.node
  LEFT JOIN server_status AS s ON s.node = r.node
  -- A replica that is loading has received all the data.
  WHERE r.syncing = 1 AND s.loading IS NOT 1
    -- The threshold of 30 seconds is half of the default repl-timeout.
    AND r.sync_silent_seconds >= 30
message: "The full sync from {master:node} to {replica:node} has made no progress for {silent_seconds:duration}"
impact: "The replica has no current data until the sync completes. The sync starts over after repl-timeout."
explain: |
  The replica is in the middle of a full sync and has stopped receiving data. Either the master is frozen or writing to
  a slow disk, or the network delivers small packets but drops large ones (an MTU problem).
  To check manually: master_sync_last_io_seconds_ago in INFO replication grows.
symptom: true
symptom_of: [full_sync]
breaks: [replication]
evidence:
  - { node: replica, info: master_sync_in_progress }
  - { node: replica, info: master_sync_last_io_seconds_ago }
  - { node: replica, info: master_sync_left_bytes }
falsepositives:
  - "A large dataset is being transferred, and data arrives every second."
  - "The transfer has not started because the master is still writing the RDB file."
references:
  - "redis/redis#13517"
fix:
  - advice:
      - text: Check whether the master is still writing the RDB file.
        on: master
        run: INFO persistence
      - on: master
        server: log
      - text: Test whether full-size packets reach the master. If they don't, correct the MTU.
        on: replica
        shell: ping -c 3 -M do -s 1472 {master.host}
        read_only: true
cases:
  first_sync:
    title: A replica has not finished its first sync
    severity: notice
    basis: observation
    confirm: 2s
    symptom_of: [replication]
    breaks: []
    sql: |
      SELECT l.node AS replica, l.master AS master
      FROM replica_link AS l
      JOIN node AS m ON m.node = l.master AND m.keys > 0
      JOIN node AS n ON n.node = l.node
      -- After every restart, a replica waits a few seconds for repl-diskless-sync-delay.
      WHERE l.never_connected = 1 AND l.attached_state <> 'online' AND n.uptime_seconds >= 30
    message: "{replica:node} is still waiting for its first full sync from {master:node}"
    impact: "The replica cannot be promoted until the full sync completes."
    evidence:
      - { node: replica, info: master_link_status }
      - { node: master, config: repl-diskless-sync-delay }
    fix:
      - advice:
          - text: Wait, and scan again. The master starts the sync after repl-diskless-sync-delay, once no save or AOF
              rewrite is running.
          - text: If the wait lasts, read sync_full twice. A rising value means that the sync keeps starting over.
            on: master
            run: INFO stats
