title: An interrupted failover has left temporary settings on a server
severity: error
basis: observation
fix_kind: repair
for: replication
key: [node]
subjects: { node: shard }
topics: [NOREPLICAS, min-replicas-to-write]
confirm: 2s
sql: |
  -- During a failover, rcdoctor sets cluster-migration-barrier to 177MMBBBBZ. MM and BBBB are the original values of
  -- min-replicas-to-write and of the barrier. Z is 1 if min-replicas-max-lag was 0.
  SELECT c.node AS node, CAST(substr(c.value, 4, 2) AS INTEGER) AS replicas,
    CAST(substr(c.value, 6, 4) AS INTEGER) AS barrier, substr(c.value, 10) = '1' AS was_disabled
  FROM config AS c
  WHERE c.origin = 'live' AND c.name = 'cluster-migration-barrier' AND c.value GLOB '177???????'
message: "{node:node} still has the temporary min-replicas settings of an interrupted rcdoctor failover"
impact: "Whenever this server is the master, it rejects all writes as soon as one of its replicas is missing."
explain: |
  Before a planned failover under Sentinel, rcdoctor raises min-replicas-to-write on the old master, so that the server
  accepts no write after a replica has been promoted. It stores the original value in cluster-migration-barrier, which
  has no effect outside a cluster, and restores both at the end of the failover. If rcdoctor is killed in between, the
  values remain, and Sentinel may save them in the config file.
  To check manually: CONFIG GET cluster-migration-barrier returns ten digits that begin with 177.
explains: [replication/min-replicas-blocks-writes, replication/two-masters, clients/clients-paused,
  config/running-differs-from-file, config/critical-config-drift]
evidence:
  - { node: node, config: min-replicas-to-write }
  - { node: node, config: cluster-migration-barrier }
falsepositives:
  - "An rcdoctor failover that is in progress."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/"
fix:
  - title: finish the interrupted failover, and restore the original settings
    risk: disruptive
    procedure: remove-fence
  - advice:
      - text: Wait until the group has only one master. Then restore the original values.
        set: min-replicas-to-write {replicas}
      - set: cluster-migration-barrier {barrier}
      - if: was_disabled
        set: min-replicas-max-lag 0
