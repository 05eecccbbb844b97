title: A Sentinel's scripts fail and are retried
severity: warning
basis: observation
key: [node]
subjects: [node]
confirm: 2s
sql: |
  SELECT s.node AS node, s.queued_scripts AS queued FROM sentinel AS s WHERE s.queued_scripts > s.running_scripts
message: "The Sentinel {node:node} fails to run a script ({queued:plural(call)} queued for retry)"
impact: "Operators or clients that rely on the script learn of a failover late or not at all."
explain: |
  A Sentinel calls a notification or reconfiguration script for each event. A script that exits with status 1 is retried
  up to ten times, with increasing delays. A script that runs for longer than a minute is killed. Other exit statuses
  are not retried, and appear only in the log, as "-script-error".
  To check manually: read sentinel_scripts_queue_length in INFO sentinel, and run SENTINEL PENDING-SCRIPTS.
evidence:
  - { node: node, info: sentinel_scripts_queue_length }
  - { node: node, info: sentinel_running_scripts }
falsepositives:
  - "Many events occurred at once. Only 16 scripts run at a time, and the rest are queued."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/"
fix:
  - advice:
      - text: List the queued calls. To see why the script fails, run it manually as the Sentinel's user.
        run: SENTINEL PENDING-SCRIPTS
