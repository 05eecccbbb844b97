title: A replica keeps repeating full syncs
severity: error
applies: ">=3.0"
key: [replica, master]
subjects: { replica: from, master: to }
sql: |
  SELECT r.replica || COALESCE(':' || r.replica_port, '') AS replica, r.master AS master, COUNT(*) AS count, MIN(r.frame) AS first_frame, MAX(r.frame) AS last_frame,
    SUM(r.closed_by_master = 1) AS by_master, MAX(r.rdb_format) AS format,
    CASE WHEN MAX(r.closed_by_master) = 0 AND SUM(r.acks) = 0 AND MAX(r.transfer_finished) = 1
      THEN ', and drops each one: it can''t load the file, because its version is older than the master or its disk is full' ELSE '' END AS why,
    CASE WHEN MAX(r.closed_by_master) IS NOT 0 OR SUM(r.acks) > 0 THEN r.master END AS tunable
  FROM resync AS r
  WHERE r.answer IN ('full', 'sync')
  GROUP BY r.replica, r.replica_port, r.master
  HAVING COUNT(*) >= 2
message: "{replica:node} started a full sync from {master:node} {count:plural(time)}{why}; frames {first_frame} to {last_frame}"
impact: "each sync costs the master a fork, disk and network; the replica has no usable data meanwhile"
explain: |
  After its first sync a replica should only ask for what it missed. A second full sync means that the link broke and the missing part
  was no longer in the backlog, that the sync itself was interrupted (client-output-buffer-limit replica, repl-timeout), or that the
  master was restarted without its state.
explains:
  - traffic/masterdown
  - traffic/replica-lag
evidence:
  - { source: "{master:node} to {replica:node}", text: "+FULLRESYNC: frames {first_frame} to {last_frame}, {by_master} of the links closed by the master" }
  - { source: "{master:node}", text: "RDB format {format}" }
falsepositives:
  - "The first sync of a new replica, once."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/replication/"
fix:
  - advice: |
      The replica's log says why each sync ends. A replica must not be older than its master. Give the master more room for what replicas miss, and for the sync itself:
        redis-cli -u redis://{tunable} CONFIG SET repl-backlog-size 256mb
        redis-cli -u redis://{tunable} CONFIG SET client-output-buffer-limit "replica 512mb 128mb 120"
tests:
  - name: three times
    given:
      resync:
        - { replica: 10.0.0.4, replica_port: 7004, master: "10.0.0.1:7001", answer: full, frame: 9, closed_by_master: 1 }
        - { replica: 10.0.0.4, replica_port: 7004, master: "10.0.0.1:7001", answer: sync, frame: 90 }
    expect: [{ replica: "10.0.0.4:7004", master: "10.0.0.1:7001", count: 2, first_frame: 9, last_frame: 90, by_master: 1 }]
  - name: its port is not known
    given:
      resync: [{ replica: 10.0.0.4, master: "10.0.0.1:7001", answer: full, frame: 9 }, { replica: 10.0.0.4, master: "10.0.0.1:7001", answer: full, frame: 19 }]
    expect: [{ replica: 10.0.0.4 }]
  - name: once each, partial ones, other masters
    given:
      resync:
        - { replica: 10.0.0.4, replica_port: 7004, master: "10.0.0.1:7001", answer: full, frame: 9 }
        - { replica: 10.0.0.4, replica_port: 7005, master: "10.0.0.1:7001", answer: full, frame: 9 }
        - { replica: 10.0.0.4, replica_port: 7004, master: "10.0.0.2:7001", answer: full, frame: 9 }
        - { replica: 10.0.0.4, replica_port: 7004, master: "10.0.0.1:7001", answer: partial, frame: 9 }
    expect: []
