title: A backup is incomplete or damaged
severity: error
basis: observation
data_loss: true
key: [node, path]
subjects: [node]
proved_by_files: true
sql: |
  SELECT f.node AS node, f.path AS path, RTRIM(f.problem, '.') AS problem
  FROM data_file AS f
  WHERE f.kind = 'backup' AND f.state IN ('missing', 'corrupt', 'incomplete')
message: "{path}: {problem}"
impact: "A restore from this directory would not give the dataset that the servers had."
explain: |
  rcdoctor backup writes a manifest.json with the size and the SHA-256 of each file, and with the reasons why keys may
  be missing. redis-cli --cluster backup writes a nodes.json with the masters and their slots. rcdoctor reads each file
  to its end, and compares the directory with that listing. A difference usually comes from an interrupted copy, or from
  two backups that were copied into one directory.
evidence:
  - { source: "{path}", text: "{problem}" }
falsepositives:
  - "The backup is still running, or is still being copied."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/persistence/"
fix:
  - advice:
      - text: If this is a copy, copy the backup again, into an empty directory. Otherwise, keep it, and make a new
          backup while the servers have the data.
