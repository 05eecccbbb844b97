title: A node's data folder depends on where it is started
severity: notice
applies: ">=3.0"
key: [node, file]
subjects: [node]
sql: |
  SELECT f.node AS node, f.file AS file, c.value AS value, COALESCE(c.file || ':' || c.line, f.file) AS place,
    f.data_folder AS data_folder
  FROM config_file AS f
  JOIN config AS c ON c.origin = f.file AND c.node = f.node AND c.name = 'dir'
  WHERE f.cluster_enabled = 1 AND c.value NOT LIKE '/%' AND c.value NOT IN ('', '.', './')
message: "{place}: dir {value} is relative to the folder in which the server is started"
impact: >-
  started elsewhere it finds neither its data nor its nodes.conf: it comes up empty, with a new id, unknown to its
  cluster
explain: |
  dir is taken from the current folder of the shell or service that starts the server. After a reboot that often differs
  from the one used at installation. Then nodes.conf is "missing", a new node id is generated, and the old one stays
  behind in the cluster as a ghost. An absolute path has no such surprise.
evidence: [{ source: "{place}", text: "dir {value}" }]
falsepositives:
  - "A service always starts it in the same folder (WorkingDirectory)."
  - "dir ./ or no dir at all, as in the shipped file: this rule is silent then."
references: ["redis/redis#6391"]
fix:
  - advice:
      - text: Use an absolute path. Check that it is the directory that holds the node's nodes.conf and data files.
        config: dir {DATA_FOLDER}
tests:
  - name: a relative folder
    given:
      config_file: [{ node: "h:1", file: /c/redis.conf, cluster_enabled: 1, data_folder: /c/data }]
      config: [{ node: "h:1", name: dir, value: data, origin: /c/redis.conf, file: /c/redis.conf, line: 3 }]
    expect: [{ place: "/c/redis.conf:3", data_folder: /c/data }]
  - name: an absolute one, the shipped one, and none
    given:
      config_file:
        - { node: "h:1", file: /c/1, cluster_enabled: 1, data_folder: /d }
        - { node: "h:2", file: /c/2, cluster_enabled: 1, data_folder: /c }
        - { node: "h:3", file: /c/3, cluster_enabled: 1, data_folder: /c }
      config: [{ node: "h:1", name: dir, value: /d, origin: /c/1 }, { node: "h:2", name: dir, value: ./, origin: /c/2 }]
    expect: []
