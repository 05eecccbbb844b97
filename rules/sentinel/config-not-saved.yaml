title: A server cannot write its config file
severity: error
basis: observation
for: replication
key: [node]
subjects: { node: node, master: about }
sql: |
  SELECT l.node AS node, l.text AS text, f.file AS file, MIN(m.master) AS master,
    IIF(s.node IS NOT NULL, 'sentinel', NULL) AS "case",
    -- A Sentinel before 7.0 does not log a successful write, so the failure may be over.
    IIF(s.node IS NOT NULL AND n.version_num < 70000 AND l.age_seconds > 60, 'warning', NULL) AS severity,
    s.node AS sentinel, CASE WHEN s.node IS NULL THEN l.node END AS server
  FROM log_event AS l
  LEFT JOIN node AS n ON n.node = l.node
  LEFT JOIN sentinel AS s ON s.node = l.node
  LEFT JOIN runs_from AS f ON f.node = l.node
  LEFT JOIN sentinel_master AS m ON m.node = l.node
  -- Check only Sentinels and the servers that Sentinels monitor, because both persist a failover by
  -- rewriting the config file.
  WHERE l.kind = 'config-rewrite-failed' AND l.since_start IS NOT 0
    AND NOT EXISTS (SELECT 1 FROM log_event AS g
      WHERE g.node = l.node AND g.kind = 'config-rewritten' AND g.last_at > l.last_at)
    AND (s.node IS NOT NULL OR EXISTS (SELECT 1 FROM sentinel_master AS w WHERE w.master = l.node)
      OR EXISTS (SELECT 1 FROM sentinel_replica AS r WHERE r.replica = l.node))
  GROUP BY l.node
message: "{node:node} cannot write its config file, so the result of a failover is not persisted"
impact: >-
  After a restart, the server returns to its old role. A former master starts as a master, and a promoted replica starts
  as a replica.
explain: |
  A Sentinel records in its configuration file the current master, the known replicas and Sentinels, and the epoch of
  its last vote.
  During a failover it makes the servers save their new roles, too (CONFIG REWRITE). Saving the configuration requires
  write access to the directory. A Kubernetes ConfigMap and a root-owned file under /etc are the usual causes of
  failure.
  To check manually: look for "was not able to save the new configuration on disk" or "CONFIG REWRITE failed" in the
  log.
evidence:
  - { source: "{node:node} log", text: "{text}" }
falsepositives:
  - "The problem has been fixed, but the file has not needed a rewrite since."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/"
fix:
  - advice:
      - text: The user that runs the process needs write access to the config file and its directory. If that is a
          system directory such as /etc, use a subdirectory of its own instead.
        if: not in container
      - text: >-
          Copy the config file to a writable volume at startup, and start from that file. A ConfigMap or a single-file
          mount can't be rewritten.
        if: in container
      - text: Then save the Sentinel's configuration.
        if: sentinel
        run: SENTINEL FLUSHCONFIG
      - text: Then save the server's configuration.
        if: server
        run: CONFIG REWRITE
cases:
  sentinel:
    impact: "After a restart, the Sentinel sends clients to an old master and has no record of its votes."
  reported:
    severity: warning
    basis: observation
    subjects: [node]
    sql: |
      SELECT r.node AS node, r.source AS source, r.text AS text
      FROM reported_fault AS r WHERE r.kind = 'config-rewrite-failed'
    message: "{node:node} cannot rewrite its config file. The error is \"{text}\""
    evidence: [{ source: "{source}", text: "{text}" }]
    fix:
      - advice:
          - text: The user that runs the process needs write access to the config file and its directory. If that is a
              system directory such as /etc, use a subdirectory of its own instead. In a container, mount the directory
              instead of the file.
  in_files:
    severity: warning
    basis: observation
    subjects: [node]
    sql: |
      SELECT m.node AS node, m.source AS place FROM sentinel_monitor AS m WHERE m.file_mounted_alone = 1
    message: "{node:node} will not be able to save its config file"
    cause: "the file itself is mounted into the container, so the server cannot replace it"
    evidence: [{ source: "{place}", text: "the volume mounts this file instead of its directory" }]
    fix:
      - advice:
          - text: Mount a separate directory for each Sentinel, or copy the config file to a volume at startup.
