title: A server appears to have been started without its config file
severity: warning
basis: observation
blocks: [promotion]
for: replication
key: [node]
subjects: { node: node, other: node }
optional: [config, command_stat]
sql: |
  SELECT n.node AS node, o.node AS other, o.config_file AS path, n.uptime_seconds AS uptime_seconds, n.keys AS keys,
    IIF(o.auth_required = 1, 'no_password', 'defaults') AS how
  FROM member AS m
  JOIN node AS n ON n.node = m.node AND n.state = 'answered' AND n.config_file = '' AND n.auth_required = 0
  -- Some deployments use only command-line options.
  -- A missing config file is therefore suspicious only if the server's master or replica has one.
  JOIN member AS r ON r.master = n.node OR r.node = m.master
  JOIN node AS o ON o.node = r.node AND o.config_file <> ''
  -- If a replica has no config file but replication works, the replica was probably set up that way on purpose.
  WHERE (NOT EXISTS (SELECT 1 FROM replica_link AS l WHERE l.node = n.node AND l.status = 'up')
      -- That does not hold if a Sentinel or an operator has attached it later, and its master has other settings.
      OR n.node IN (SELECT t.node FROM command_stat AS t WHERE t.command IN ('replicaof', 'slaveof') AND t.calls > 0)
        AND o.node IN (SELECT c.node FROM config AS c WHERE c.origin = 'live'
          AND c.name IN ('maxmemory', 'appendonly') AND c.value NOT IN ('0', 'no')))
    -- Without the password as evidence, the server must have restarted, and its options must set none of these.
    AND (o.auth_required = 1 OR n.uptime_seconds < o.uptime_seconds AND 3 = (
      SELECT COUNT(*) FROM config AS c WHERE c.node = n.node AND c.origin = 'live'
        AND c.name IN ('maxmemory', 'appendonly', 'save') AND c.value IN ('0', 'no', '3600 1 300 100 60 10000')))
  GROUP BY n.node
message: "{node:node} was started {uptime_seconds:duration} ago without a config file, unlike {other:node}. The server
  {how}"
impact: "The server's passwords, limits and data directory may differ from those of the other nodes. If the server
  started without its data, any replicas may sync an empty dataset."
words:
  how:
    no_password: has no password, although the other server has one
    defaults: uses the default memory limit and persistence settings
explain: |
  A server that is started manually as "redis-server --port 6379" reads no config file, not even the one in /etc. It
  listens on the right port, but all other settings have their default values.
  To check manually: config_file in INFO server is empty.
breaks: [saved_passwords, replication]
explains: [auth/password-differs-between-nodes, auth/default-user-open-and-exposed, auth/acl-users-drift,
  persistence/data-lost, replication/masterauth-wrong, config/critical-config-drift]
evidence:
  - { source: "{node:node} INFO server", text: "config_file:" }
  - { source: "{other:node} INFO server", text: "config_file:{path}" }
falsepositives:
  - "All settings are passed as command-line options, and the other nodes only happen to use a config file."
references: ["https://redis.io/docs/latest/operate/oss_and_stack/management/config/"]
fix:
  - advice:
      - text: Check whether the server has the dataset that you expect.
        run: INFO keyspace
      - text: If the dataset is wrong, stop the server without saving, so that the replicas do not copy the wrong data.
          All writes since the server started will be lost.
        run: SHUTDOWN NOSAVE
        optional: true
      - text: Then start the server through its service, or with its config file as the first argument. For reference,
          the config file of {other} is {path}.
