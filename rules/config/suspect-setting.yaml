title: An unusual setting has an effect that may not be intended
severity: warning
basis: observation
proved_by_files: true
key: [node, name]
subjects: [node]
confirm: 2s
optional: [acl_user, attached_replica, counter, disk, host_process, persistence, rate, secret, server_log]
sql: |
  -- Each row of "effect" is evidence that the setting takes effect on the node. The value alone is not enough.
  WITH effect(node, name, effect, wanted, "case") AS MATERIALIZED (
    SELECT a.node, 'repl-diskless-sync-delay', 'sync_delayed', 5, 'sync_wait'
    FROM attached_replica AS a JOIN persistence AS p ON p.node = a.node
    WHERE a.state = 'wait_bgsave' AND p.saving = 0 AND p.aof_rewriting = 0
    UNION SELECT c.node, 'min-replicas-max-lag', 'min_replicas_off', 10, NULL FROM config AS c
    WHERE c.name = 'min-replicas-to-write' AND c.origin = 'live' AND c.value <> '0'
    UNION SELECT r.node, 'import-mode', 'keys_stay', 'no', 'memory'
    FROM counter AS r JOIN config AS c ON c.name = 'maxmemory-policy' AND c.node = r.node AND c.origin = 'live'
    WHERE r.name = 'errorstat_OOM' AND r.trend = 'growing' AND c.value <> 'noeviction'
    UNION SELECT d.node, 'loglevel', 'large_log', 'notice', 'disk'
    FROM disk AS d JOIN server_log AS l ON l.node = d.node AND l.file = d.largest_file
    WHERE d.largest_bytes * 2 > d.total_bytes
    UNION SELECT n.node, 'aclfile', 'open_default_user', NULL, 'login'
    FROM node AS n JOIN secret AS s ON s.node = n.node AND s.name = 'requirepass' AND s.is_set = 1
    WHERE n.auth_required = 0 OR n.node IN (
      SELECT u.node FROM acl_user AS u WHERE u.origin = 'live' AND u.user = 'default' AND u.is_on AND u.nopass)
    UNION SELECT p.node, 'io-threads', 'too_many_threads', MAX(1, p.processors - 1), NULL
    FROM host_process AS p JOIN rate AS r ON r.node = p.node AND r.name = 'used_cpu_user' AND r.per_second > 0.3
    JOIN config AS c ON c.name = 'io-threads' AND c.node = p.node AND c.origin = 'live'
    WHERE CAST(c.value AS INTEGER) > p.processors
  )
  SELECT e.node AS node, e.name AS name, c.value AS value, e.effect AS effect, e.wanted AS wanted, e."case" AS "case"
  FROM effect AS e CROSS JOIN config AS c
  WHERE c.name = e.name AND c.node = e.node AND c.origin = 'live' AND CASE e.name
    WHEN 'repl-diskless-sync-delay' THEN CAST(c.value AS INTEGER) > 120
    WHEN 'min-replicas-max-lag' THEN c.value = '0'
    WHEN 'import-mode' THEN c.value = 'yes'
    WHEN 'loglevel' THEN c.value IN ('debug', 'verbose')
    ELSE c.value <> '' END
message: '{name} is "{value}" on {node:node}: {effect}'
impact: "The effect lasts until the setting is changed."
words:
  effect:
    sync_delayed: "a replica is waiting, and a diskless full sync starts only after that many seconds"
    min_replicas_off: "this value disables min-replicas-to-write"
    keys_stay: "keys are neither expired nor evicted, so writes fail at maxmemory"
    large_log: "every connection is logged, and the log takes more than half of the disk"
    open_default_user: "requirepass is ignored with an ACL file, and the default user has no password"
    too_many_threads: "the server is busy, and has more I/O threads than CPUs"
explain: |
  A value far from the default is often intended and harmless. This rule reports a few settings whose effect is easy to
  overlook, and only while the node shows that effect.
topics: ["{name}"]
breaks: [equal_settings]
evidence: [{ node: node, config: "{name}" }]
falsepositives: ["The value is temporary, such as import-mode during a migration."]
references: ["https://redis.io/docs/latest/operate/oss_and_stack/management/config/"]
fix:
  - advice:
      - text: If the import has finished, turn import-mode off. The server then deletes keys by eviction and expiry.
        if: name = import-mode
        set: import-mode no
        optional: true
      - text: Unless the current value of {name} is intended, change it.
        if: not name = import-mode io-threads aclfile
        set: "{name} {wanted}"
      - text: Truncate or rotate the log to free the disk space.
        if: name = loglevel
      - text: Lower io-threads in the config file. The change takes effect at the next restart.
        if: name = io-threads
        config: io-threads {wanted}
      - text: Give the default user a password in {value}. Clients and replicas need the password as soon as the server
          loads that file.
        if: name = aclfile
cases:
  sync_wait:
    explains: [replication/replica-sync-frozen]
  memory:
    topics: [OOM, "{name}"]
    explains: [clients/commands-refused, memory/maxmemory-near]
  disk:
    topics: []
    breaks: []
    explains: [persistence/disk-full, host/disk-nearly-full]
  login:
    topics: []
    breaks: []
    explains: [replication/masterauth-wrong, auth/password-not-on-every-node]
