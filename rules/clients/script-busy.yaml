title: A script runs for too long, and the node answers BUSY
severity: critical
applies: ">=3.0"
key: [node]
subjects: [node]
sql: |
  SELECT n.node AS node, n.detail AS detail, m.slots AS slots, COALESCE(m.slot_count, 0) AS slot_count,
    CASE
      WHEN n.detail LIKE '%FUNCTION KILL%' THEN 'FUNCTION KILL'
      WHEN n.detail LIKE '%module%' THEN 'CLIENT KILL'
      ELSE 'SCRIPT KILL' END AS way_out,
    CASE WHEN s.live_replicas > 0
      THEN 'CLUSTER FAILOVER FORCE on a replica and then SHUTDOWN NOSAVE here'
      ELSE 'SHUTDOWN NOSAVE, which loses what was written since the last save' END AS last_resort
  FROM node AS n
  LEFT JOIN member AS m ON m.node = n.node
  LEFT JOIN shard AS s ON s.master = n.node
  WHERE n.state = 'busy'
message: "{node:node} is busy with a script and answers BUSY to everything else"
impact: "nobody is served, and no replica takes over, as the process is alive. {way_out} kills the script unless it has written (UNKILLABLE); then wait for it to finish, or use {last_resort}"
explain: |
  Scripts and functions run in the one thread that serves everybody. After busy-reply-threshold (lua-time-limit before 7.0; 5 seconds)
  the server yields from the script now and then: it answers bus pings, and tells clients "BUSY Redis is busy
  running a script". Only SCRIPT KILL, FUNCTION KILL and SHUTDOWN NOSAVE still work. A script that has written already can't be
  killed (UNKILLABLE), since half of its writes would stay.
  By hand: any command is answered with BUSY; peers show no fail flag.
explains:
  - topology/node-slow
  - traffic/busy-script
  - clients/script-unkillable
  - topology/orphaned-master
  - topology/no-replica-can-take-over
  - replication/replication-link-down
  - replication/replica-refuses-stale-reads
  - clients/event-loop-blocked
evidence:
  - { source: "{node:node}", text: "{detail}" }
falsepositives:
  - "A node that does not reply at all is frozen, or in the first seconds of a script."
references:
  - "https://redis.io/docs/latest/develop/programmability/"
  - "https://redis.io/docs/latest/commands/script-kill/"
fix:
  - title: "kill the script"
    risk: disruptive
    procedure: stop-script
  - advice: |
      Stop the script; clients waiting for it get an error, and the node resumes:
        redis-cli -u redis://{node} {way_out}
      If it answers UNKILLABLE, the script has written: wait for it to finish, or stop the process. In a cluster let a
      replica take over first, in redis-cli at the replica: CLUSTER FAILOVER FORCE.
      Stop the process and start it again. With an AOF only the script's own writes are lost, without one everything since the last save:
        redis-cli -u redis://{node} SHUTDOWN NOSAVE
        systemctl start redis-server          or          redis-server /path/to/redis.conf
      Then find out who runs it, and limit its loops.
tests:
  - name: an endless EVAL
    given:
      node: [{ node: "h:9001", state: busy, detail: "BUSY Redis is busy running a script. You can only call SCRIPT KILL or SHUTDOWN NOSAVE." }]
      member: [{ node: "h:9001", role: master, slots: "0-5460", slot_count: 5461 }]
    expect: [{ node: "h:9001", slot_count: 5461, way_out: SCRIPT KILL }]
  - name: a function, of a node that no other one names
    given:
      node: [{ node: "h:9001", state: busy, detail: "BUSY Redis is busy running a script. You can only call FUNCTION KILL or SHUTDOWN NOSAVE." }]
    expect: [{ node: "h:9001", way_out: FUNCTION KILL }]
  - name: frozen, dead, loading and answering nodes
    given:
      node:
        - { node: "h:9001", state: unresponsive }
        - { node: "h:9002", state: refused }
        - { node: "h:9003", state: loading }
        - { node: "h:9004", state: answered }
    expect: []
