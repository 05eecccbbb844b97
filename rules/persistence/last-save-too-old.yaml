title: An RDB save is overdue
severity: warning
data_loss: true
key: [node]
subjects: [node]
sql: |
  WITH longest AS MATERIALIZED (
    -- Select the save point with the longest interval. SQLite takes "changes" from the row that MAX() selects.
    SELECT e.node AS node, MAX(e.seconds) AS seconds, e.changes AS changes FROM save_point AS e GROUP BY e.node
  )
  SELECT p.node AS node, c.unix_seconds - p.saved_at AS age_seconds, e.seconds AS seconds,
    p.changes_since_save AS changes
  FROM persistence AS p
  JOIN longest AS e ON e.node = p.node
  JOIN clock AS c ON c.node = p.node
  WHERE p.changes_since_save >= e.changes AND COALESCE(p.saving, 0) = 0 AND p.save_status IS NOT 'err'
    AND c.unix_seconds - p.saved_at > 3 * e.seconds + 3600
message: "{node:node} last saved its RDB file {age_seconds:duration} ago, although a save is due after
  {seconds:duration}. The node has {changes:plural(unsaved change)}"
impact: "Without an AOF, the unsaved changes may be lost in a restart."
explain: |
  Each save point (save SECONDS CHANGES) starts a background save once both thresholds are reached. If a save is long
  overdue and has not started, it may be blocked by an AOF rewrite that never ends, a module's fork, or a clock that
  jumped.
  To check manually: rdb_last_save_time and rdb_changes_since_last_save in INFO persistence, CONFIG GET save.
symptom_of: [disk]
evidence:
  - { node: node, info: rdb_last_save_time }
  - { node: node, info: rdb_changes_since_last_save }
  - { node: node, config: save }
falsepositives:
  - "The save setting is empty, or there were too few changes to trigger a save."
  - "A save that takes hours is running."
  - "The save failed. See persistence/rdb-save-failing."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/persistence/"
fix:
  - advice:
      - text: Save the dataset now, and check the result in the log.
        run: BGSAVE
      - server: log
