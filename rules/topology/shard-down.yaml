title: A master is down and has no live replica
severity: critical
basis: observation
fix_kind: repair
client_effect: slots_down
for: cluster
obstacles: [master_down]
key: [master]
subjects: { master: shard, slots: slots }
confirm: 2s
sql: |
  SELECT s.master AS master, s.master_id AS master_id, s.slots AS slots, s.slot_count AS slot_count,
    s.replicas AS replicas,
    (SELECT MIN(a.lasting IS 1) FROM member AS m LEFT JOIN absent_member AS a ON a.id = m.id
      WHERE m.id = s.master_id OR m.master_id = s.master_id) AS lasting,
    s.master || COALESCE((SELECT ',' || GROUP_CONCAT(r.node) FROM member AS r WHERE r.master_id = s.master_id), '')
      AS members,
    CASE WHEN (
      SELECT COUNT(*) > 1 AND COUNT(DISTINCT p.machine) = 1
        AND (SELECT COUNT(DISTINCT o.machine) FROM placement AS o) > 1
      FROM member AS m JOIN placement AS p ON p.node = m.node
      WHERE m.id = s.master_id OR m.master_id = s.master_id
    ) THEN 'one_machine'
    WHEN s.replicas = 0 AND EXISTS (SELECT 1 FROM member AS e
      WHERE e.role = 'master' AND e.slot_count = 0 AND e.answered = 1)
      THEN 'idle_master' ELSE 'none' END AS together
  FROM shard AS s
  WHERE s.slot_count > 0 AND s.master_alive = 0 AND s.live_replicas = 0
message: "The master {master:node} is down and has no live replica, so {slot_count:plural(slot is|slots are)} not served
  ({slots:slots}){together}"
impact: "The keys in these slots are unavailable. With cluster-require-full-coverage yes (the default), the entire
  cluster replies with CLUSTERDOWN."
words:
  together:
    one_machine: ". The master and its replicas were on the same host"
    idle_master: ". The shard had no replica assigned, although the cluster has an unused master without slots"
    none: ""
explain: |
  The slots of a shard are served by its master. When the master fails, one of its replicas may be elected in its place.
  Here the master and all its replicas are down, so no node can be promoted and no running node has the data. The
  cluster keeps the slots assigned to the failed master, because the data may still be on that master's disk. When one
  of these nodes starts again with its data and its nodes.conf, the shard recovers automatically. Tools that see the
  slots as "not covered" offer to assign them to other masters. Those masters have no data for these slots, so the keys
  are lost to clients, and a master that returns later has to discard its dataset.
  To check manually: CLUSTER NODES on any live node marks the master "fail", and CLUSTER INFO shows cluster_slots_fail
  above 0.
symptom_of: [startup, process]
breaks: [responses, slot_owners]
explains: [topology/node-down, topology/replica-node-down, topology/failover-stuck]
evidence:
  - { source: "the responding nodes",
      text: "{master} owns {slots} and is down; replicas alive: 0 of {replicas}" }
falsepositives:
  - "A replica is alive: it is about to be elected, which takes a little longer than cluster-node-timeout."
  - "The node is running, but reports that it is busy, is loading, has reached maxclients or requires a different
    password."
  - "A failed master without slots has been replaced already."
references:
  - "redis/redis#4375"
  - "redis/redis#3161"
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - title: "restart or replace the nodes that are down, using the most recent data"
    risk: disruptive
    procedure: recover-nodes
  - advice:
      - text: Start the master with its original nodes.conf and data files, or resume it if it is only suspended.
        on: master
        server: start
      - on: master
        server: log
      - text: Check that the master has its keys before you start the replicas, because the replicas will replace their
          data with a copy of the master's dataset.
        if: replicas
        on: master
        run: DBSIZE
      - text: >-
          Check whether a server has restarted with a new node ID and still has the missing data. Review the plan for
          reassigning the slots only if the data is permanently lost. The reassigned slots will be empty.
        rcdoctor: fix {all.seed} --gone {members}
cases:
  reported:
    title: Some slots belong to masters that do not respond
    severity: error
    basis: observation
    key: [node]
    subjects: [node]
    sql: |
      SELECT r.node AS node, r.slots AS slots, r.source AS source, r.text AS text
      FROM reported_fault AS r WHERE r.kind = 'slots-failed'
    message: "{node:node} cannot reach the masters of some slots, and reports \"{text}\""
    impact: "The keys in these slots are unavailable until a replica is promoted."
    evidence: [{ source: "{source}", text: "{text}" }]
    fix:
      - advice:
          - text: Look for masters that are flagged "fail" or "fail?" in the node list.
            run: CLUSTER NODES
