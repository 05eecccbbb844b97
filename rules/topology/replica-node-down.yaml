title: A replica is down
severity: error
applies: ">=3.0"
for: cluster
key: [node]
subjects: { node: node, master: about }
confirm: 2s
sql: |
  SELECT m.node AS node, m.id AS id, m.master AS master, n.state AS state, n.detail AS detail,
    CASE n.state WHEN 'not_redis' THEN '; another program answers at its port' ELSE '' END AS thief, m.fail_votes AS fail_votes, m.observers AS observers,
    (SELECT MIN(a.node) FROM node AS a WHERE a.state = 'answered') AS living
  FROM member AS m
  JOIN node AS n ON n.node = m.node
  WHERE m.role = 'replica'
    -- A node that lives elsewhere announces a wrong address, and a machine that says nothing may be cut off: other findings.
    AND n.state IN ('refused', 'not_redis') AND m.elsewhere IS NOT 1
message: "{node:node} is down, a replica{thief}"
impact: "its shard has one fewer copy; if that was the last replica, the next failure of the master takes its slots down"
explain: |
  The cluster carries on as if nothing had happened when a replica dies: slots belong to masters, so cluster_state stays ok.
  redis-cli --cluster check exits with code 0 as well. That makes a dead replica easy to miss, until the day when its
  master fails and nobody is there to take over.
  "Connection refused" is proof that no process listens at the port. Silence is not: then the machine may be cut off.
  By hand: CLUSTER NODES on any live node shows "slave,fail" and "disconnected" for it.
explains:
  - topology/orphaned-master
  - topology/no-replica-can-take-over
  - replication/min-replicas-blocks-writes
evidence:
  - { source: "connect to {node:node}", text: "{state}" }
  - { source: "connect to {node:node}", text: "{detail}" }
  - { source: "CLUSTER NODES of the others", text: "{fail_votes} of {observers} mark it fail" }
falsepositives:
  - "Unreachable for rcdoctor only, while the other nodes see it as healthy."
  - "The process runs and answers that it is loading, busy or requires a password."
  - "It was replaced and should have been removed: then forget it."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
  - "src/cluster.c (cluster_legacy.c from 7.2 on)"
fix:
  - advice: |
      Start it on its host, with the folder that holds its nodes.conf:
        redis-server /path/to/redis.conf          or          systemctl start redis-server
      If it does not stay up, the end of its log says why. Once it is up, it rejoins and syncs automatically.
      If the host is gone for good, add a new replica and make all nodes forget the old id:
        redis-cli --cluster add-node NEWHOST:PORT {living} --cluster-slave
        redis-cli --cluster call {living} CLUSTER FORGET {id}
tests:
  - name: the process was killed
    given:
      member:
        - { id: dd, node: "h:9004", role: replica, master: "h:9001", fail_votes: 0, observers: 5 }
        - { id: aa, node: "h:9001", role: master, fail_votes: 0, observers: 4 }
      node:
        - { node: "h:9000", state: refused }
        - { node: "h:9001", state: answered }
        - { node: "h:9002", state: answered }
        - { node: "h:9004", state: refused }
    expect: [{ node: "h:9004", id: dd, master: "h:9001", state: refused, living: "h:9001" }]
  - name: the machine says nothing, which is machine-unreachable
    given:
      member:
        - { node: "h:9004", role: replica, fail_votes: 3, observers: 5 }
        - { node: "h:9005", role: replica, fail_votes: 5, observers: 5 }
      node: [{ node: "h:9004", state: timed_out }, { node: "h:9005", state: unreachable }]
    expect: []
  - name: nothing listens at the address that it announces, but the others hear from it
    given:
      member: [{ node: "h:9004", role: replica, slot_count: 1, fail_votes: 0, observers: 5, elsewhere: 1 }]
      node: [{ node: "h:9004", state: refused }]
    expect: []
  - name: out of reach for rcdoctor alone
    given:
      member: [{ node: "h:9004", role: replica, fail_votes: 2, observers: 4 }]
      node: [{ node: "h:9004", state: timed_out }]
    expect: []
  - name: it answers, although the others still mark it fail
    given:
      member: [{ node: "h:9004", role: replica, fail_votes: 5, observers: 5 }]
      node: [{ node: "h:9004", state: loading }]
    expect: []
  - name: a master is another finding
    given:
      member: [{ node: "h:9001", role: master, fail_votes: 5, observers: 5 }]
      node: [{ node: "h:9001", state: refused }]
    expect: []
