title: A master deleted keys when their slot was assigned to another node
severity: error
basis: observation
blocks: [save]
data_loss: true
client_effect: keys_missing
applies: ">=7.2"
for: cluster
key: [node]
subjects: [node]
topics: [slot-keys-deleted]
sql: |
  SELECT COALESCE(e.node, e.file) AS node, e.count AS slot_count, e.file AS file, e.text AS text
  FROM log_event AS e
  WHERE e.kind = 'slot-keys-deleted' AND (COALESCE(e.age_seconds, 0) < 86400 OR (SELECT kind FROM run) = 'pasted')
message: "{node:node} lost ownership of {slot_count:plural(slot)} to another node and deleted the keys that had not been
  migrated"
impact: "The deleted keys are lost, on the master and on its replicas."
explain: |
  A master that loses a slot deletes its remaining keys of that slot, in all databases. redis-cli --cluster reshard and
  fix (7.2.11, 8.8.0) move only database 0 and report success, so on Valkey 9.1.0 with cluster-databases the other
  databases lose their keys. valkey-cli 9.1.0 migrates all databases. CLUSTER SETSLOT NODE on the target before the last
  MIGRATE has the same effect. The finding is shown for one day. Only Valkey logs the deletion; Redis 7.2.11 and
  8.8.0 delete the keys silently.
evidence: [{ source: "{file}", text: "{text}" }]
falsepositives:
  - "Two masters claimed the slot, and the keys on this master were not needed."
references: ["https://valkey.io/commands/cluster-setslot/"]
fix:
  - advice:
      - text: Stop any reshard that is still running.
      - text: Back up the RDB and AOF files of {node} and its replicas before they are rewritten. Restore the keys from
          those files or an older backup.
      - text: If the cluster uses several databases, move slots only with the command-line client of Valkey 9.1 or
          later.
