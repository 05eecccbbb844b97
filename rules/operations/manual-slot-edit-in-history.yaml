title: The cluster is inconsistent, and slots or members were once changed manually
severity: notice
applies: ">=7.0"
for: cluster
key: []
subjects: []
sql: |
  SELECT REPLACE(GROUP_CONCAT(DISTINCT c.command), ',', ', ') AS commands, COUNT(DISTINCT c.node) AS nodes,
    MIN(c.node) AS node, SUM(c.calls - COALESCE(c.rejected, 0) - COALESCE(c.failed, 0)) AS calls,
    UPPER(REPLACE(REPLACE(GROUP_CONCAT(DISTINCT c.command), ',', ', '), '|', ' ')) AS names
  FROM command_stat AS c
  WHERE c.calls > COALESCE(c.rejected, 0) + COALESCE(c.failed, 0)
    AND c.command IN (
      'cluster|delslots', 'cluster|delslotsrange', 'cluster|flushslots', 'cluster|forget', 'cluster|reset',
      'cluster|bumpepoch'
    )
    -- Report manual CLUSTER commands only while the cluster is inconsistent, because successful
    -- repairs use the same commands.
    AND CASE WHEN c.command IN ('cluster|forget', 'cluster|reset')
      THEN EXISTS (SELECT 1 FROM unknown_member AS u) OR EXISTS (SELECT 1 FROM ghost_member AS g)
      ELSE EXISTS (SELECT 1 FROM slot_gap AS s) OR EXISTS (SELECT 1 FROM slot_disowned AS d)
        OR EXISTS (SELECT 1 FROM slot_conflict AS f) OR EXISTS (SELECT 1 FROM slot_disagreement AS t)
    END
  HAVING COUNT(*) > 0
message: "{names} ran on {nodes:plural(node)} at some time since startup"
impact: "If the commands ran recently, they may have made the cluster inconsistent."
explain: |
  The server counts calls by subcommand (7.0+). DELSLOTS, FLUSHSLOTS, FORGET, RESET and BUMPEPOCH change the
  configuration of one node only, and gossip does not reliably propagate the change. Each command must be sent to all
  affected nodes at the same time. redis-cli --cluster and rcdoctor also use these commands, so this finding is only a
  hint.
  To check manually: INFO commandstats.
symptom_of: [agreement]
evidence: [{ source: "INFO commandstats", text: "{commands}, {calls:plural(call)} since startup" }]
falsepositives:
  - "The commands were part of a successful repair. The cluster is then consistent, and nothing is reported."
references: ["https://redis.io/docs/latest/commands/cluster-delslots/"]
fix:
  - advice:
      - text: Find out who ran the commands and whether that work is finished. Then review how rcdoctor would repair the
          cluster.
        rcdoctor: fix {node}
