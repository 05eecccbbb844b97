title: A replica's data is too old for an automatic failover
severity: error
key: [replica]
subjects: { replica: from, master: to }
sql: |
  SELECT t.replica AS replica, t.master AS master, t.data_age_seconds AS age_seconds,
    t.allowed_age_seconds AS allowed_seconds
  FROM takeover AS t
  WHERE t.obstacle = 'too-old'
message: "{replica:node} has received nothing from its master {master:node} for {age_seconds:duration}, so it is no
  longer eligible for automatic failover"
impact: "The replica's data is stale. If {master:node} fails now, this replica will not be promoted."
explain: |
  A replica that has been disconnected from its master for a long time would serve stale data if promoted. It therefore
  starts an election only if the link has been down for no longer than cluster-node-timeout x
  (cluster-replica-validity-factor + 1) + repl-ping-replica-period. A factor of 0 disables the limit. The underlying
  problem is the replication link. If rcdoctor finds the root cause, this finding is listed as its consequence.
  To check manually: INFO replication on the replica shows master_link_down_since_seconds.
symptom_of: [redundancy]
explains: [topology/no-replica-can-take-over]
evidence:
  - { node: replica, info: master_link_down_since_seconds }
  - { source: "maximum data age for a failover", text: "{allowed_seconds:duration}" }
falsepositives:
  - "The replication link is up, so the data is current regardless of the master's state."
  - "The validity factor is 0."
references:
  - "redis/redis#2875"
  - "redis/redis#13048"
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - advice:
      - text: Find out from the replica's log why the replication link is down, and repair the link.
        on: replica
        server: log
      - text: If the master and its data are permanently lost, review the plan for promoting the replica with the most
          recent data. All writes since its link went down will be lost.
        rcdoctor: fix {all.seed} --gone {master}
