title: A node's config file does not enable cluster mode
severity: error
fix_kind: repair
blocks: [restart]
applies: ">=3.0"
key: [node, file]
subjects: [node]
sql: |
  SELECT f.node AS node, f.file AS file, others.enabled AS enabled, 'same_cluster' AS assumption
  FROM config_file AS f
  JOIN (
    SELECT c.deployment AS deployment, SUM(c.cluster_enabled = 1) AS enabled, SUM(c.cluster_enabled = 0) AS disabled
    FROM config_file AS c GROUP BY c.deployment
  ) AS others ON others.enabled > others.disabled AND others.deployment IS f.deployment
  WHERE f.cluster_enabled = 0 AND f.readable = 1
    AND NOT EXISTS (SELECT 1 FROM config AS r WHERE r.origin = f.file AND r.name = 'replicaof' AND r.value <> '')
message: "{file} does not enable cluster mode, unlike {enabled:plural(other file)} in the same deployment"
impact: >-
  The server starts in standalone mode, so it can't join the cluster and rejects CLUSTER commands.
explain: |
  Cluster mode is set at startup, and CONFIG SET can't change it. Without cluster-enabled yes the server has no node ID,
  no nodes.conf and no bus port, and rejects CLUSTER MEET with "ERR This instance has cluster support disabled".
  redis-cli --cluster create stops at this node.
  Often the file was copied from a standalone server, the directive is in a file that is not included, or a later
  occurrence of the directive overrides it.
evidence: [{ source: "{file}", text: "cluster-enabled yes is missing" }]
falsepositives:
  - "A standalone server or cache is configured in the same directory. Specify the cluster's files with --conf."
  - "The file contains replicaof, which indicates replication without a cluster. Nothing is reported."
references: ["https://redis.io/docs/latest/operate/oss_and_stack/management/scaling/", "src/server.c"]
fix:
  - title: "enable cluster mode in the config file of the stopped node"
    risk: safe
    procedure: enable-cluster-mode
  - advice:
      - text: Check that the server has keys only in database 0, because cluster mode does not serve the others. Then
          add this line, and restart the server.
        config: cluster-enabled yes
tests:
  - name: one of three was forgotten
    given:
      config_file:
        - { node: "h:1", file: /c/1.conf, cluster_enabled: 1, readable: 1 }
        - { node: "h:2", file: /c/2.conf, cluster_enabled: 1, readable: 1 }
        - { node: "h:3", file: /c/3.conf, cluster_enabled: 0, readable: 1 }
    expect: [{ node: "h:3", enabled: 2 }]
  - name: all are in cluster mode
    given:
      config_file:
        - { node: "h:1", file: /c/1.conf, cluster_enabled: 1, readable: 1 }
        - { node: "h:2", file: /c/2.conf, cluster_enabled: 1, readable: 1 }
    expect: []
  - name: servers that have nothing to do with a cluster
    given:
      config_file:
        - { node: "h:1", file: /c/1.conf, cluster_enabled: 0, readable: 1 }
        - { node: "h:2", file: /c/2.conf, cluster_enabled: 0, readable: 1 }
    expect: []
  - name: a file that could not be read may have it
    given:
      config_file:
        - { file: /1, cluster_enabled: 1, readable: 1 }
        - { file: /2, cluster_enabled: 1, readable: 1 }
        - { file: /3, cluster_enabled: 0, readable: 0 }
        - { file: /4, readable: 1, complete: 0 }
    expect: []
  - name: a replica outside of the cluster
    given:
      config_file:
        - { node: "h:1", file: /c/1.conf, cluster_enabled: 1, readable: 1 }
        - { node: "h:2", file: /c/2.conf, cluster_enabled: 1, readable: 1 }
        - { node: "h:3", file: /c/3.conf, cluster_enabled: 0, readable: 1 }
      config: [{ node: "h:3", name: replicaof, value: "10.0.0.9 6379", origin: /c/3.conf }]
    expect: []
  - name: a server of another deployment
    given:
      config_file:
        - { node: "h:1", file: /1, cluster_enabled: 1, readable: 1, deployment: one }
        - { node: "h:3", file: /3, cluster_enabled: 0, readable: 1, deployment: two }
    expect: []
