title: preload-file would replace the data at the next start
severity: warning
basis: observation
data_loss: true
harm: later
blocks: [start, promotion]
obstacles: [data_not_loaded]
key: [node]
subjects: [node]
sql: |
  SELECT s.node AS node, s.file AS file, s.value AS value FROM lossy_start AS s WHERE s.cause = 'preload'
message: "{node:node} would replace its data with {value} at its next start"
cause: "preload-file is in its config file or on its command line"
impact: "All writes since that file was made are lost, on the replicas too."
explain: |
  preload-file (Redis 8.10) is meant for one start, to restore a backup. At each start with that setting, the server
  loads the named file instead of its own data files, and replaces its AOF. CONFIG REWRITE, which Sentinel runs in each
  failover, copies the setting from the command line into the config file.
evidence: [{ source: "{node:node}", text: "preload-file {value}" }]
falsepositives:
  - "The server is about to be restored from that file."
  - "The option was given for one start only, and the next start will not have it."
references: ["src/server.c"]
fix:
  - advice:
      - text: Unless you are restoring that file now, remove preload-file from the config file before the next start.
        if: file
        shell: sed -i --follow-symlinks '/^\s*preload-file\s/d' {file}
      - text: Make sure that the next start does not have --preload-file, and that the config file does not have that
          setting. Until then, do not run CONFIG REWRITE.
        if: not file
