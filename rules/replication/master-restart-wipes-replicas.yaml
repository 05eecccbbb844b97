title: A master has no persistence, but its replica does
severity: warning
basis: observation
data_loss: true
fix_kind: choice
harm: later
predicts_startup: true
obstacles: [no_persistence]
key: [master]
subjects: { master: shard, replica: about }
topics: [save, appendonly]
optional: [outlook]
sql: |
  SELECT s.master AS master, MIN(r.node) AS replica,
    IIF(s.master IN (SELECT o.node FROM outlook AS o WHERE o.obstacle = 'no_persistence' AND o.detail = 'cache'),
      'notice', NULL) AS severity
  FROM shard AS s
  JOIN server_status AS p ON p.node = s.master AND p.persists = 0
  JOIN member AS r ON r.master = s.master
  JOIN server_status AS q ON q.node = r.node AND q.persists = 1
  GROUP BY s.master
message: "Persistence is disabled on the master {master:node}, but enabled on its replica {replica:node}"
impact: >-
  If the master restarts before a failover happens, it comes back empty. Its replicas then sync and lose all data,
  including their RDB and AOF files.
explain: |
  Replicas always copy their master's dataset, even an empty one. If a supervisor restarts a master without RDB or AOF
  persistence within cluster-node-timeout, the node keeps the master role but has no data. The replicas sync with it and
  overwrite their files, so the persisted data is lost. Either enable persistence on the master too, or restart the
  master only after the failover completes.
breaks: [saved_settings, equal_settings]
evidence:
  - { node: master, config: save }
  - { node: master, config: appendonly }
  - { node: replica, config: appendonly }
falsepositives:
  - "A cache in which no node of the shard uses persistence."
  - "The master is never restarted automatically."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/replication/"
fix:
  - title: "enable the same persistence on the master as on its replica"
    risk: safe
    procedure: save-like-others
  - advice:
      - text: Enable the AOF on the master.
        on: master
        set: appendonly yes
      - text: Keep the data directory on a volume that outlives the container.
        if: in container
      - text: If the master must run without persistence, delay its restart so that a replica is promoted first. Set
          RestartSec in the systemd unit well above cluster-node-timeout.
        if: [in cluster, not in container]
