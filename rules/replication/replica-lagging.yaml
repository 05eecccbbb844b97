title: A replica is lagging behind its master
severity: warning
basis: observation
data_loss: true
key: [replica]
subjects: { replica: from, master: to }
confirm: 2s
parameters:
  bytes: { default: 67108864, unit: "B", meaning: "replication lag, in bytes, at which a replica is reported" }
sql: |
  SELECT a.replica AS replica, a.node AS master, a.lag_seconds AS lag_seconds, a.lag_bytes AS lag_bytes
  FROM attached_replica AS a
  LEFT JOIN info AS i ON i.node = a.node AND i.field = 'instantaneous_input_kbps'
  WHERE a.state = 'online' AND a.member IS NOT 0
    -- A healthy replica sends an ACK every second, but can still fall behind under a heavy write load.
    -- A replica that is loading the data of a full sync is listed with the offset 0.
    AND (a.lag_seconds >= 10 OR a.offset IS NOT 0 AND (a.lag_bytes > :bytes
      -- On a slow link, far fewer bytes may be ten seconds of writes. The master's input includes all writes.
      OR a.lag_bytes > MAX(:bytes / 16, i.value * 1024 * 10)))
message: "{replica:node} is {lag_bytes:bytes} behind its master {master:node} (last ACK {lag_seconds:duration} ago)"
impact: "If the replica is promoted now, the writes that it has not received will be lost."
explain: |
  A replica reports its replication offset to its master once a second. This replica has stopped reporting or is far
  behind. Either the replica is stalled (a slow command, a fork, swap), its host is overloaded, or the network is too
  slow for the writes.
  A capture shows the lag only if it includes the start of the replication connection.
  To check manually: read offset and lag in the slave0… lines of INFO replication on the master.
symptom_of: [redundancy]
evidence:
  - source: "{master:node} INFO replication"
    text: "{replica}: {lag_bytes} bytes behind, {lag_seconds} s since its last ACK"
falsepositives:
  - "A full sync is running."
  - "A single delayed acknowledgement."
  - "A capture that contains only one direction of the link."
  - "The lag amounts to one second of writes under heavy load."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/replication/"
fix:
  - advice:
      - text: Find out what slows the replica down.
        rcdoctor: why slow {replica}
      - text: If the replica is not busy, check the network to the master for packet loss and insufficient bandwidth.
cases:
  silent:
    title: A master gets too few ACKs from a replica
    severity: error
    basis: observation
    parameters:
      seconds: { default: 5, unit: "s", meaning: "time without an ACK after which a replica is reported" }
    sql: |
      SELECT r.replica || COALESCE(':' || r.replica_port, '') AS replica, r.master AS master, f.stream AS stream,
        f.last_frame AS frame, r.acks AS acks,
        CAST(CASE WHEN r.answer = 'unknown' THEN f.seconds ELSE r.ack_seconds END AS INTEGER) AS seconds
      FROM resync AS r
      JOIN flow AS f ON f.stream = r.stream AND f.one_sided = 0 AND f.holes = 0
      WHERE r.answer IN ('full', 'partial', 'sync', 'unknown') AND COALESCE(r.transfer_finished, 1) = 1
        -- A healthy replica sends an ACK every second once it has loaded the RDB file.
        -- A replica that sends less than a third of these ACKs is lagging.
        AND (
          CASE WHEN r.answer = 'unknown' THEN f.seconds ELSE r.ack_seconds END >= MAX(:seconds * 2, r.acks * 3 + 0.001)
          -- A replica that stops sending ACKs on an open connection has stalled.
          OR r.silent_seconds >= :seconds AND f.closed_by IS NULL
        )
    message: >-
      The capture shows {acks:plural(replication ACK)} from {replica:node} to its master {master:node} in
      {seconds:duration}, instead of one per second (TCP stream {stream})
    impact: "The master disconnects the replica after repl-timeout. The replica is lagging and may not be promoted."
    evidence:
      - source: "{replica:node} to {master:node}"
        text: "REPLCONF ACK {acks:plural(time)} in {seconds:duration}: tcp.stream eq {stream}, last packet {frame}"
    symptom_of: [replication]
    breaks: [redundancy]
  capture:
    basis: observation
    parameters:
      bytes: { default: 1048576, unit: "B", meaning: "replication lag, in bytes, at which a replica is reported" }
    sql: |
      SELECT r.replica || COALESCE(':' || r.replica_port, '') AS replica, r.master AS master,
        MAX(r.lag_last_bytes) AS bytes, MAX(r.lag_max_bytes) AS most, MAX(r.acks) AS acks, MIN(r.stream) AS stream
      FROM resync AS r
      WHERE r.lag_last_bytes >= :bytes AND r.acks >= 2
      GROUP BY r.replica, r.replica_port, r.master
    message: "{replica:node} was {bytes:bytes} behind its master {master:node} at the last ACK"
    evidence:
      - source: "{replica:node} to {master:node}"
        text: >-
          REPLCONF ACK {acks:plural(time)}: {bytes:bytes} behind at the last ACK, {most:bytes} at most, tcp.stream eq
          {stream}
    explains: [clients/wait-for-missing-replicas, traffic/keys-missing]
