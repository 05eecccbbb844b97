title: A replica has stopped sending ACKs
severity: error
applies: ">=3.0"
key: [replica, master]
subjects: { replica: from, master: to }
parameters:
  seconds: { default: 5, unit: "s", meaning: "time of silence from which a replica counts as silent" }
sql: |
  SELECT r.replica || COALESCE(':' || r.replica_port, '') AS replica, r.master AS master, f.stream AS stream, f.last_frame AS frame, r.acks AS acks,
    CAST(CASE WHEN r.answer = 'unknown' THEN f.seconds ELSE r.ack_seconds END AS INTEGER) AS seconds
  FROM resync AS r
  JOIN flow AS f ON f.stream = r.stream AND f.one_sided = 0 AND f.holes = 0
  WHERE r.answer IN ('full', 'partial', 'sync', 'unknown') AND COALESCE(r.transfer_finished, 1) = 1
    -- One ACK a second; less than a third of them is a replica that was stalled for most of the time.
    -- Where the start was seen, what came before the first one does not count: the copy, and the time to load it.
    AND (
      CASE WHEN r.answer = 'unknown' THEN f.seconds ELSE r.ack_seconds END >= MAX(:seconds * 2, r.acks * 3 + 0.001)
      -- It did at first, and then no more.
      OR r.silent_seconds >= :seconds AND f.closed_by IS NULL
    )
message: "{replica:node} rarely or no longer acknowledges what {master:node} sends: {acks:plural(time)} in {seconds:duration}, stream {stream}"
impact: "the master drops it after repl-timeout; it is behind, and may not take over"
explain: |
  A replica reports its offset once a second. One that is frozen, that has no CPU time, or that is slow to load a file reports
  rarely or never, while its kernel still accepts the stream.
explains: [traffic/replica-lag, traffic/noreplicas, traffic/wait-times-out]
evidence:
  - { source: "{replica:node} to {master:node}", text: "REPLCONF ACK {acks:plural(time)} in {seconds:duration}: tcp.stream eq {stream}, last packet {frame}" }
falsepositives:
  - "A replica that loads its first sync sends empty lines instead."
  - "A capture with one direction of the link."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/replication/"
fix:
  - advice: |
      Check the replica's machine: is the process stopped, swapped, busy? redis-cli -u redis://{replica} INFO
tests:
  - name: it stopped six seconds before the end
    given:
      resync: [{ replica: 10.0.0.2, replica_port: 7002, master: "10.0.0.1:7001", answer: full, acks: 9, ack_seconds: 15.0, silent_seconds: 6.0, stream: 1 }]
      flow: [{ stream: 1, one_sided: 0, holes: 0, seconds: 15.0, last_frame: 90 }]
    expect: [{ replica: "10.0.0.2:7002", acks: 9 }]
  - name: two in fourteen seconds
    given:
      resync: [{ replica: 10.0.0.4, replica_port: 7004, master: "10.0.0.1:7001", answer: unknown, acks: 2, stream: 1 }]
      flow: [{ stream: 1, one_sided: 0, holes: 0, seconds: 14.0, last_frame: 90 }]
    expect: [{ replica: "10.0.0.4:7004", master: "10.0.0.1:7001", acks: 2, seconds: 14 }]
  - name: its port is not known
    given:
      resync: [{ replica: 10.0.0.4, master: "10.0.0.1:7001", answer: full, transfer_finished: 1, acks: 2, ack_seconds: 14.0, stream: 1 }]
      flow: [{ stream: 1, one_sided: 0, holes: 0, seconds: 14.0, last_frame: 90 }]
    expect: [{ replica: 10.0.0.4 }]
  - name: well, short, one direction, a hole, still copying, refused
    given:
      resync:
        - { replica: 10.0.0.4, replica_port: 1, master: "10.0.0.1:7001", answer: full, acks: 5, ack_seconds: 15.0, stream: 1 }
        - { replica: 10.0.0.4, replica_port: 2, master: "10.0.0.1:7001", answer: full, acks: 2, ack_seconds: 9.5, stream: 2 }
        - { replica: 10.0.0.4, replica_port: 3, master: "10.0.0.1:7001", answer: full, acks: 2, ack_seconds: 14.0, stream: 3 }
        - { replica: 10.0.0.4, replica_port: 4, master: "10.0.0.1:7001", answer: full, acks: 2, ack_seconds: 14.0, stream: 4 }
        - { replica: 10.0.0.4, replica_port: 5, master: "10.0.0.1:7001", answer: full, transfer_finished: 0, acks: 2, ack_seconds: 14.0, stream: 5 }
        - { replica: 10.0.0.4, replica_port: 6, master: "10.0.0.1:7001", answer: refused, acks: 0, stream: 5 }
      flow:
        - { stream: 1, one_sided: 0, holes: 0, seconds: 15.0, last_frame: 90 }
        - { stream: 2, one_sided: 0, holes: 0, seconds: 9.5, last_frame: 90 }
        - { stream: 3, one_sided: 1, holes: 0, seconds: 14.0, last_frame: 90 }
        - { stream: 4, one_sided: 0, holes: 1, seconds: 14.0, last_frame: 90 }
        - { stream: 5, one_sided: 0, holes: 0, seconds: 14.0, last_frame: 90 }
    expect: []
  - name: it loaded its copy for long, and says since then what it should
    given:
      resync: [{ replica: 10.0.0.4, replica_port: 7004, master: "10.0.0.1:7001", answer: full, transfer_finished: 1, acks: 3, ack_seconds: 2.0, stream: 1 }]
      flow: [{ stream: 1, one_sided: 0, holes: 0, seconds: 60.0, last_frame: 90 }]
    expect: []
  - name: the link was up before the capture
    given:
      resync: [{ replica: 10.0.0.4, replica_port: 7004, master: "10.0.0.1:7001", answer: unknown, acks: 2, ack_seconds: 1.0, stream: 1 }]
      flow: [{ stream: 1, one_sided: 0, holes: 0, seconds: 14.0, last_frame: 90 }]
    expect: [{ seconds: 14 }]
  - name: slots that move
    given:
      resync: [{ replica: 10.0.0.4, replica_port: 7004, master: "10.0.0.1:7001", answer: slots, acks: 2, ack_seconds: 14.0, stream: 1 }]
      flow: [{ stream: 1, one_sided: 0, holes: 0, seconds: 14.0, last_frame: 90 }]
    expect: []
