title: A replica's full sync is slow to start
severity: notice
basis: observation
key: [replica, master]
subjects: { replica: from, master: to }
parameters:
  seconds: { default: 10, unit: "s", meaning: "longest normal wait from PSYNC to the first byte of the RDB" }
sql: |
  SELECT r.replica || COALESCE(':' || r.replica_port, '') AS replica, r.master AS master,
    CAST(MAX(r.wait_seconds) AS INTEGER) AS seconds, COUNT(*) AS count, MIN(r.frame) AS frame, MIN(r.stream) AS stream
  FROM resync AS r
  WHERE r.answer IN ('full', 'sync') AND r.wait_seconds >= :seconds
  GROUP BY r.replica, r.replica_port, r.master
message: "Replica {replica:node} waited {seconds:duration} for {master:node} to start sending the RDB file"
impact: The replica receives no data while it waits. Such a wait is normal if the master saves a large dataset first.
explain: |
  A master replies to PSYNC, forks, and sends the RDB file that its child process writes. Until the transfer starts, the
  master sends empty lines. A long delay is caused by repl-diskless-sync-delay (5 s by default, so that other replicas
  can join), another child process that must finish first, a slow disk if the file is written before it is sent, or a
  slow fork on a large master.
symptom_of: [full_sync]
breaks: [redundancy]
evidence:
  - source: "{master:node} to {replica:node}"
    text: "no data for {seconds:duration} after PSYNC: frame {frame}, tcp.stream eq {stream}"
falsepositives:
  - "repl-diskless-sync-delay, 5 seconds by default."
  - "A partial resync does not need an RDB file."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/replication/"
fix:
  - advice:
      - text: Check whether the master is configured to delay syncs, or is busy with a save or an AOF rewrite.
        on: master
        run: CONFIG GET repl-diskless-sync*
      - on: master
        run: INFO persistence
