title: The reachable nodes may be on the minority side of a network partition
severity: critical
basis: observation
client_effect: cluster_down
for: cluster
key: []
subjects: []
confirm: 2s
sql: |
  WITH owner AS (
    SELECT m.node AS node, COALESCE(a.reason IN ('stopped', 'removed'), 0) AS dead,
      COALESCE(a.may_serve AND a.suspected, 0) AS silent
    FROM member AS m
    LEFT JOIN absent_member AS a ON a.id = m.id
    WHERE m.slot_count > 0
    ORDER BY m.node
  )
  SELECT COUNT(*) AS owners, SUM(o.silent) AS silent, GROUP_CONCAT(CASE WHEN o.silent THEN o.node END, ' ') AS nodes,
    IIF((SELECT MAX(i.messages_received) FROM cluster_info AS i) = 0, 'new_addresses', 'partition') AS why,
    (SELECT 'pasted' FROM node AS p WHERE p.origin = 'pasted') AS "case"
  FROM owner AS o
  HAVING COUNT(*) >= 3 AND SUM(o.silent) * 2 >= COUNT(*) AND SUM(o.dead) * 2 < COUNT(*)
message: "{silent} of {owners} masters are unreachable from rcdoctor and from the remaining nodes. {why}"
impact: "The reachable nodes serve no requests until connectivity is restored. Running CLUSTER FAILOVER TAKEOVER on
  these nodes would create two masters for the same slots."
words:
  why:
    new_addresses: "No cluster bus message has arrived since the restart, so the node addresses have probably changed,
      or the network is
      partitioned"
    partition: "These masters may still be running on the other side of a network partition"
explain: |
  Nodes on the minority side of a partition mark all other nodes as PFAIL, stop serving after cluster-node-timeout, and
  can't elect a master. The majority side replaces the masters that it lost and continues. The minority side can't
  determine whether the other nodes are down or only unreachable. A host that refuses connections is up, but its server
  is not. A host that does not respond may be on the other side.
  To check manually: try the unreachable addresses from another host.
symptom: true
symptom_of: [connections]
breaks: [replication, election, service]
explains: [topology/node-unresponsive, topology/shard-down, network/partition]
evidence:
  - { source: rcdoctor, text: "no response from {nodes}" }
falsepositives:
  - "The hosts of these masters are actually down. Start them, or confirm their state from another host."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - advice:
      - text: Never promote replicas while these masters may still serve clients on the other side of a network
          partition.
      - text: If the nodes have new addresses, they cannot find each other. Replace NODE_ADDRESSES with the current
          addresses of all nodes, and review the repair plan.
        if: why = new_addresses
        rcdoctor: fix {NODE_ADDRESSES:words}
      - text: Scan the unreachable masters from a host on their network. If they are running, repair the network. The
          cluster then reconnects automatically.
        rcdoctor: scan {nodes:words}
cases:
  pasted:
    title: A node cannot reach a majority of the masters
    message: "The node that produced this output cannot reach {silent} of {owners} masters. They are down, are cut off
      by the network or a firewall, or have new addresses after a
      restart"
    impact: "The node replies with CLUSTERDOWN. Forcing a failover with CLUSTER FAILOVER TAKEOVER could create two
      masters for the same slots."
    evidence: [{ source: CLUSTER NODES, text: "fail or fail? for {nodes}" }]
    fix:
      - advice:
          - text: Check that the masters are running at these addresses and that their cluster bus ports are reachable.
            rcdoctor: scan {nodes:words}
          - text: If the nodes have new addresses, they cannot find each other. Replace NODE_ADDRESSES with the current
              addresses of all nodes, and review the repair plan.
            rcdoctor: fix {NODE_ADDRESSES:words}
