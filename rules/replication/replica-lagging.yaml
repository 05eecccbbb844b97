title: A replica falls behind its master
severity: warning
applies: ">=3.0"
key: [replica]
subjects: { replica: from, master: to }
confirm: 2s
sql: |
  SELECT a.replica AS replica, a.node AS master, a.lag_seconds AS lag_seconds, a.lag_bytes AS lag_bytes
  FROM attached_replica AS a
  WHERE a.state = 'online' AND a.member = 1
    -- It acknowledges once a second; 64 MB is what a slow link needs some seconds for.
    AND (a.lag_seconds >= 10 OR a.lag_bytes > 67108864)
message: "{replica:node} is {lag_bytes:bytes} behind {master:node}, last ACK {lag_seconds:duration} ago"
impact: "if it takes over now, the writes that it has not received are lost"
explain: |
  A replica tells its master once a second what its offset is. This one is silent or far behind, in both samples: it is
  paused (a slow command, a fork, swap), its machine is overloaded, or the network is too slow for the writes.
  By hand: slave0: … offset= and lag= in INFO replication of the master.
explains: []
evidence:
  - { source: "{master:node} INFO replication", text: "{replica}: {lag_bytes} bytes behind, {lag_seconds} s since its last ACK" }
falsepositives:
  - "A full sync is running."
  - "One acknowledgement that came late."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/replication/"
fix:
  - advice: |
      Check what the replica is doing: SLOWLOG GET, INFO commandstats, swap and load of its machine, then the network between the two.
tests:
  - name: silent for half a minute
    given:
      attached_replica: [{ node: "h:9001", replica: "h:9004", state: online, member: 1, lag_seconds: 30, lag_bytes: 500 }]
    expect: [{ replica: "h:9004", master: "h:9001", lag_seconds: 30 }]
  - name: far behind
    given:
      attached_replica: [{ node: "h:9001", replica: "h:9004", state: online, member: 1, lag_seconds: 1, lag_bytes: 90000000 }]
    expect: [{ replica: "h:9004" }]
  - name: a full sync
    given:
      attached_replica: [{ node: "h:9001", replica: "h:9004", state: send_bulk, member: 1, lag_seconds: 30, lag_bytes: 90000000 }]
    expect: []
  - name: as usual
    given:
      attached_replica: [{ node: "h:9001", replica: "h:9004", state: online, member: 1, lag_seconds: 1, lag_bytes: 500 }]
    expect: []
  - name: a stranger
    given:
      attached_replica: [{ node: "h:9001", replica: "x:9004", state: online, member: 0, lag_seconds: 30, lag_bytes: 500 }]
    expect: []
