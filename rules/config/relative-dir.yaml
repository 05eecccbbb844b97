title: A node's data directory depends on where it is started
severity: notice
basis: observation
data_loss: true
key: [node, file]
subjects: [node]
sql: |
  SELECT f.node AS node, f.file AS file, c.value AS value, COALESCE(c.file || ':' || c.line, f.file) AS place
  FROM config_file AS f
  JOIN config AS c ON c.origin = f.file AND c.node = f.node AND c.name = 'dir'
  WHERE f.cluster_enabled = 1 AND c.value NOT LIKE '/%' AND c.value NOT IN ('', '.', './')
message: '{place}: the data directory "{value}" is a relative path, so it depends on where the server is started'
impact: >-
  If the server is started from a different directory, it will not find its data or nodes.conf. It starts empty, outside
  the cluster, with a new node ID.
explain: |
  A relative dir is resolved against the working directory of the shell or service that starts the server. After a
  reboot this directory often differs from the one used at installation. In that case, nodes.conf is not found, a new
  node ID is generated, and the old ID remains in the cluster as a stale entry. An absolute path avoids this.
evidence: [{ source: "{place}", text: "dir {value}" }]
falsepositives:
  - "A service always starts the server in the same directory (WorkingDirectory)."
  - "dir is not set, or is ./ as in the default config file. In that case, nothing is reported."
references: ["redis/redis#6391"]
fix:
  - advice:
      - text: Replace DATA_DIRECTORY with the absolute path of the directory that holds the node's nodes.conf and data
          files. For a running node, CONFIG GET dir shows that path.
        config: dir {DATA_DIRECTORY}
