title: A command that cluster tools need is renamed or disabled
severity: warning
basis: observation
harm: later
key: [node, what]
subjects: [node]
sql: |
  SELECT c.node AS node, c.collector AS what, c.detail AS detail,
    IIF(c.collector LIKE 'CLUSTER%', NULL, 'notice') AS severity
  FROM collection AS c
  LEFT JOIN node AS n ON n.node = c.node
  -- Skip cloud services, because their customers cannot enable the commands that the provider has disabled.
  WHERE c.status = 'renamed' AND n.service IS NULL
    -- Renamed commands break cluster tools. Outside a cluster, renaming commands is a valid security measure.
    AND n.cluster_enabled IS NOT 0
message: "The command {what} is renamed or disabled on {node:node}"
impact: >-
  rcdoctor skips the checks and repairs that need this command. Without CLUSTER, cluster clients and redis-cli --cluster
  fail too.
explain: |
  rename-command in the config file gives a command another name or disables it. It was used to restrict dangerous
  commands before ACLs were introduced in 6.0. A renamed CLUSTER breaks every tool that manages the cluster.
  For example, redis-cli --cluster check reports the node as "not available" and its slots as "not covered".
  ACLs provide the same protection without renaming. Apply -@dangerous to the application's user, and give tools a
  separate user with the permissions that they need.
evidence: [{ source: "{node:node} {what}", text: "{detail}" }]
falsepositives:
  - "The server version predates the command."
  - "The user lacks permission to run the command. In that case, the error is NOPERM."
references: ["redis/redis#14514", "https://redis.io/docs/latest/operate/oss_and_stack/management/security/acl/"]
fix:
  - advice:
      - text: Restrict the applications' users with the ACL rule -@dangerous instead (6.0+), and remove the
          rename-command line from the config file.
      - text: Then restart one node at a time, replicas first.
        server: restart
        optional: true
