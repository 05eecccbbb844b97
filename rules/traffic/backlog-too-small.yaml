title: A replica came back too late for the backlog
severity: warning
applies: ">=3.0"
key: [replica, master]
subjects: { replica: from, master: to }
sql: |
  SELECT r.replica || COALESCE(':' || r.replica_port, '') AS replica, r.master AS master, COUNT(*) AS count, MIN(r.frame) AS frame, MAX(r.offset - r.asked_offset) AS missed,
    MIN(r.stream) AS stream
  FROM resync AS r
  WHERE r.answer = 'full' AND r.asked_replid = r.replid AND r.asked_replid <> '?' AND r.asked_offset > 0
  GROUP BY r.replica, r.replica_port, r.master
message: "{replica:node} asked {master:node} to resume but got a full sync: {missed:bytes} were missed, more than the backlog held, frame {frame}"
impact: "a brief disconnection causes a full sync"
explain: |
  The replica asked for the same history by its id and for an offset that is no longer in the master's backlog: more was written
  during the outage than repl-backlog-size (1 MB by default) holds. With another id the reason would be a new master or a restart.
explains:
  - traffic/full-resync-loop
evidence:
  - { source: "{replica:node} to {master:node}", text: "PSYNC with the master's own id answered FULLRESYNC: frame {frame}, tcp.stream eq {stream}" }
falsepositives:
  - "PSYNC ? -1 of a new replica."
  - "A master that was restarted: its id has changed."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/replication/"
fix:
  - advice: |
      Size the backlog for the writes of the longest outage, for example a minute:
        redis-cli -u redis://{master} CONFIG SET repl-backlog-size 256mb
tests:
  - name: the same history
    given:
      resync: [{ replica: 10.0.0.4, replica_port: 7004, master: "10.0.0.1:7001", answer: full, asked_replid: abc, asked_offset: 100, replid: abc, offset: 90100, frame: 9, stream: 1 }]
    expect: [{ replica: "10.0.0.4:7004", master: "10.0.0.1:7001", count: 1, missed: 90000 }]
  - name: its port is not known
    given:
      resync: [{ replica: 10.0.0.4, master: "10.0.0.1:7001", answer: full, asked_replid: abc, asked_offset: 100, replid: abc, offset: 90100, frame: 9, stream: 1 }]
    expect: [{ replica: 10.0.0.4 }]
  - name: a new replica, a new master, one that goes on
    given:
      resync:
        - { replica: 10.0.0.4, replica_port: 7004, master: "10.0.0.1:7001", answer: full, asked_replid: "?", asked_offset: -1, replid: abc, offset: 90100, frame: 9, stream: 1 }
        - { replica: 10.0.0.4, replica_port: 7004, master: "10.0.0.1:7001", answer: full, asked_replid: abd, asked_offset: 100, replid: abc, offset: 90100, frame: 9, stream: 1 }
        - { replica: 10.0.0.4, replica_port: 7004, master: "10.0.0.1:7001", answer: partial, asked_replid: abc, asked_offset: 100, replid: abc, offset: 100, frame: 9, stream: 1 }
        - { replica: 10.0.0.4, replica_port: 7004, master: "10.0.0.1:7001", answer: full, asked_replid: abc, asked_offset: -1, replid: abc, offset: 100, frame: 9, stream: 1 }
        - { replica: 10.0.0.4, replica_port: 7004, master: "10.0.0.1:7001", answer: full, asked_replid: "?", asked_offset: 5, replid: "?", offset: 100, frame: 9, stream: 1 }
    expect: []
