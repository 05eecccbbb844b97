title: A full sync to a replica was interrupted
severity: error
applies: ">=3.0"
key: [replica, master]
subjects: { replica: from, master: to }
sql: |
  SELECT r.replica || COALESCE(':' || r.replica_port, '') AS replica, r.master AS master, COUNT(*) AS count, MIN(r.frame) AS frame, MAX(r.transfer_seen) AS seen,
    MAX(r.transfer_bytes) AS announced, MAX(r.closed_by_master) AS by_master, MIN(r.stream) AS stream,
    CASE WHEN COUNT(*) >= 3 AND MIN(r.closed_by_master) = 1 AND MAX(r.transfer_seen) = 0 AND MAX(f.seconds) < 1
        THEN ', before any data: the master can''t write the RDB file or can''t fork'
      WHEN MAX(r.closed_by_master) = 1 THEN ', closed by the master'
      WHEN COUNT(*) >= 2 AND MAX(r.transfer_seen) = 0 AND MIN(f.seconds) >= 2 AND MAX(f.seconds) < MIN(f.seconds) + 1
        THEN ', since the replica waits no longer than its repl-timeout for the first data'
      ELSE '' END AS why
  FROM resync AS r
  JOIN flow AS f ON f.stream = r.stream AND f.holes = 0 AND f.one_sided = 0
  WHERE r.answer IN ('full', 'sync') AND r.transfer_finished = 0
  GROUP BY r.replica, r.replica_port, r.master
message: "the full sync from {master:node} to {replica:node} ended early{why}: {count:plural(time)}, frame {frame}"
impact: "the replica starts over; it has no usable data until a sync completes"
explain: |
  The connection ended in the middle of the RDB file. The master closes it when the replica's output buffer overflows meanwhile
  (client-output-buffer-limit replica) or when its child process dies; the replica when nothing comes for repl-timeout; or one of
  the two was killed.
explains:
  - traffic/masterdown
  - traffic/full-resync-loop
evidence:
  - { source: "{master:node} to {replica:node}", text: "the link ended after {seen:bytes} of the file: tcp.stream eq {stream}" }
falsepositives:
  - "The end of the capture: the link is still open then."
  - "A gap in the capture: then the end of the file may be in it."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/replication/"
fix:
  - advice: |
      Check both logs at that time. If they name the buffer limit or a timeout, raise it:
        redis-cli -u redis://{master} CONFIG SET client-output-buffer-limit "replica 512mb 128mb 120"
        CONFIG SET repl-timeout 120    on both
tests:
  - name: killed in the middle
    given:
      resync: [{ replica: 10.0.0.4, replica_port: 7004, master: "10.0.0.1:7001", answer: full, transfer_finished: 0, transfer_seen: 5000, transfer_bytes: 90000, closed_by_master: 1, frame: 9, stream: 1 }]
      flow: [{ stream: 1, holes: 0, one_sided: 0 }]
    expect: [{ replica: "10.0.0.4:7004", master: "10.0.0.1:7001", count: 1, seen: 5000, announced: 90000 }]
  - name: its port is not known
    given:
      resync: [{ replica: 10.0.0.4, master: "10.0.0.1:7001", answer: sync, transfer_finished: 0, transfer_seen: 5000, frame: 9, stream: 1 }]
      flow: [{ stream: 1, holes: 0, one_sided: 0 }]
    expect: [{ replica: 10.0.0.4 }]
  - name: whole, still under way, a hole, one direction
    given:
      resync:
        - { replica: 10.0.0.4, replica_port: 7004, master: "10.0.0.1:7001", answer: full, transfer_finished: 1, transfer_seen: 5000, frame: 9, stream: 1 }
        - { replica: 10.0.0.4, replica_port: 7005, master: "10.0.0.1:7001", answer: full, transfer_seen: 5000, frame: 9, stream: 2 }
        - { replica: 10.0.0.4, replica_port: 7006, master: "10.0.0.1:7001", answer: full, transfer_finished: 0, transfer_seen: 5000, frame: 9, stream: 3 }
        - { replica: 10.0.0.4, replica_port: 7007, master: "10.0.0.1:7001", answer: full, transfer_finished: 0, transfer_seen: 5000, frame: 9, stream: 4 }
        - { replica: 10.0.0.4, replica_port: 7008, master: "10.0.0.1:7001", answer: partial, transfer_finished: 0, transfer_seen: 0, frame: 9, stream: 1 }
      flow:
        - { stream: 1, holes: 0, one_sided: 0 }
        - { stream: 2, holes: 0, one_sided: 0 }
        - { stream: 3, holes: 1, one_sided: 0 }
        - { stream: 4, holes: 0, one_sided: 1 }
    expect: []
