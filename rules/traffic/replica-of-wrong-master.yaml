title: A replica follows a different master than the cluster says
severity: error
applies: ">=3.0"
key: [replica, master]
subjects: { replica: from, master: to }
parameters:
  seconds: { default: 5, unit: "s", meaning: "time that a replica has to change its master after a failover" }
sql: |
  SELECT b.node AS replica, r.master AS master, m.node AS rightful, r.frame AS frame, r.stream AS stream
  FROM resync AS r
  JOIN bus_node AS b ON b.node = r.replica || ':' || r.replica_port AND b.role = 'replica'
  JOIN bus_node AS m ON m.id = b.master_id
  JOIN flow AS f ON f.stream = r.stream AND f.closed_by IS NULL AND f.seconds >= :seconds
  WHERE r.answer IN ('full', 'partial') AND r.master <> m.node
    AND NOT EXISTS (SELECT 1 FROM resync AS o WHERE o.replica = r.replica AND o.replica_port = r.replica_port AND o.frame > r.frame)
message: "{replica:node} replicates from {master:node}, but its cluster says that its master is {rightful:node}: frame {frame}"
impact: "after a failover it would serve the data of another shard"
explain: |
  On the bus a replica says whose replica it is; its data comes over a separate connection. The two must be the same node. In cluster
  mode REPLICAOF is refused, so the difference comes from addresses: the master's announced address leads to another node
  (a reused address, a port forward to the wrong place).
explains: []
evidence:
  - { source: "{replica:node} to {master:node}", text: "PSYNC answered here: frame {frame}, tcp.stream eq {stream}" }
falsepositives:
  - "The seconds around a failover."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - advice: |
      Compare where {rightful} really is with what it announces, and correct its cluster-announce-ip and -port:
        redis-cli -u redis://{replica} INFO replication
tests:
  - name: another master
    given:
      resync: [{ replica: 10.0.0.4, replica_port: 7004, master: "10.0.0.2:7001", answer: full, frame: 9, stream: 1 }]
      bus_node: [{ node: "10.0.0.4:7004", id: dd, role: replica, master_id: aa }, { node: "10.0.0.1:7001", id: aa, role: master }, { node: "10.0.0.2:7001", id: bb, role: master }]
      flow: [{ stream: 1, seconds: 9.0 }]
    expect: [{ replica: "10.0.0.4:7004", master: "10.0.0.2:7001", rightful: "10.0.0.1:7001" }]
  - name: the right one, one that ended, a short one, a later one
    given:
      resync:
        - { replica: 10.0.0.4, replica_port: 7004, master: "10.0.0.1:7001", answer: full, frame: 90, stream: 1 }
        - { replica: 10.0.0.4, replica_port: 7004, master: "10.0.0.2:7001", answer: full, frame: 9, stream: 4 }
        - { replica: 10.0.0.5, replica_port: 7005, master: "10.0.0.2:7001", answer: full, frame: 9, stream: 2 }
        - { replica: 10.0.0.6, replica_port: 7006, master: "10.0.0.2:7001", answer: full, frame: 9, stream: 3 }
        - { replica: 10.0.0.7, replica_port: 7007, master: "10.0.0.2:7001", answer: refused, frame: 9, stream: 1 }
        - { replica: 10.0.0.8, replica_port: 7008, master: "10.0.0.2:7001", answer: partial, frame: 9, stream: 1 }
      bus_node:
        - { node: "10.0.0.4:7004", id: dd, role: replica, master_id: aa }
        - { node: "10.0.0.5:7005", id: ee, role: replica, master_id: aa }
        - { node: "10.0.0.6:7006", id: ff, role: replica, master_id: aa }
        - { node: "10.0.0.7:7007", id: gg, role: replica, master_id: aa }
        - { node: "10.0.0.8:7008", id: hh, role: master, master_id: aa }
        - { node: "10.0.0.1:7001", id: aa, role: master }
      flow: [{ stream: 1, seconds: 9.0 }, { stream: 4, seconds: 9.0 }, { stream: 2, seconds: 9.0, closed_by: client }, { stream: 3, seconds: 1.0 }]
    expect: []
