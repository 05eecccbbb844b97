title: Two groups of Sentinels claim one replica
severity: error
applies: ">=3.0"
key: [replica]
subjects: { replica: node, first_master: shard, second_master: shard }
confirm: 2s
sql: |
  WITH claim AS (
    SELECT r.replica AS replica, r.name AS name, m.master AS master, MIN(r.node) AS node, REPLACE(GROUP_CONCAT(DISTINCT r.node), ',', ' ') AS nodes
    FROM sentinel_replica AS r
    JOIN sentinel_master AS m ON m.node = r.node AND m.name = r.name AND m.master <> r.replica
    GROUP BY r.replica, r.name, m.master
  )
  SELECT a.replica AS replica, a.name AS first_name, a.master AS first_master, a.node AS first_node, a.nodes AS first_nodes,
    b.name AS second_name, b.master AS second_master, b.node AS second_node, b.nodes AS second_nodes
  FROM claim AS a
  JOIN claim AS b ON b.replica = a.replica AND b.name > a.name AND b.master <> a.master
message: "{replica:node} counts as a replica of {first_name} and of {second_name}, and the Sentinels move it from one to the other"
impact: "each move replaces its data with a full sync; if it is promoted, one group gets the data of the other"
explain: |
  Sentinels learn of replicas from their masters and never forget one by themselves. One that was given to another master is told to
  follow the former one again, and the new master's Sentinels reclaim it.
  By hand: SENTINEL REPLICAS lists it under both names; their log says "+fix-slave-config".
explains:
  - sentinel/watches-replica
  - replication/link-flapping
  - replication/replica-lagging
evidence:
  - { source: "{first_node:node} SENTINEL REPLICAS {first_name}", text: "{replica}" }
  - { source: "{second_node:node} SENTINEL REPLICAS {second_name}", text: "{replica}" }
falsepositives:
  - "One master that is watched under two names."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/"
fix:
  - advice: |
      Decide where it belongs. If that is {second_name}, make it follow {second_master}, then make the Sentinels of {first_name} forget it, one at a time:
        redis-cli -u redis://{replica} REPLICAOF HOST PORT
        for s in {first_nodes}; do redis-cli -u redis://$s SENTINEL RESET {first_name}; sleep 30; done
      If it belongs to {first_name}, do the same with the other group:
        for s in {second_nodes}; do redis-cli -u redis://$s SENTINEL RESET {second_name}; sleep 30; done
tests:
  - name: given to another master, and not forgotten
    given:
      sentinel_master:
        - { node: "h:26379", name: cache, master: "h:1" }
        - { node: "h:26379", name: sessions, master: "h:5" }
      sentinel_replica:
        - { node: "h:26379", name: cache, replica: "h:4" }
        - { node: "h:26379", name: cache, replica: "h:3" }
        - { node: "h:26379", name: sessions, replica: "h:4" }
        - { node: "h:26379", name: sessions, replica: "h:6" }
    expect: [{ replica: "h:4", first_name: cache, second_name: sessions }]
  - name: one master with two names
    given:
      sentinel_master: [{ node: "h:26379", name: a, master: "h:1" }, { node: "h:26379", name: b, master: "h:1" }]
      sentinel_replica: [{ node: "h:26379", name: a, replica: "h:4" }, { node: "h:26379", name: b, replica: "h:4" }]
    expect: []
