title: The target of a slot migration rejects the keys
severity: error
for: cluster
key: [source, target, reason]
subjects: [source, target]
sql: |
  SELECT o.node AS target, o.peer AS source, 'format' AS reason, MIN(o.slot) AS slot, c.failed AS failed,
    t.version AS version, s.version AS source_version
  FROM open_slot AS o
  JOIN command_stat AS c ON c.node = o.node AND c.command = 'restore-asking' AND c.failed > 0
  JOIN node AS t ON t.node = o.node
  JOIN node AS s ON s.node = o.peer AND s.rdb_version > t.rdb_version
  GROUP BY o.node
message: "{target:node} (version {version}) cannot import keys from {source:node} (version {source_version})"
cause: "the RDB format of the source is too new for the target"
impact: "Every attempt to migrate slot {slot} fails, so the migration stays unfinished."
words:
  reason:
    busy_key: "the target already has the key"
    memory: "the target has reached maxmemory"
    login: "the target requires a password"
    io: "the target is unreachable, or a key is too large for the timeout"
    other: "the target rejects the keys"
explain: |
  A reshard moves keys with MIGRATE: the source connects to the target as a client, and sends each key with
  RESTORE-ASKING. Tools stop at the first error and leave the slot open on both nodes. The target's reply shows why.
  "DUMP payload version or checksum are wrong": the RDB format of the source is too new. Slots can move to newer
  servers, but not back. NOAUTH, WRONGPASS, NOPERM: MIGRATE needs credentials (AUTH, or AUTH2 since 6.0) of a user that
  may run RESTORE. redis-trib.rb sends no credentials, and redis-cli before 6.0 sends no username. BUSYKEY: both sides
  hold a key of that name, usually because an earlier migration was interrupted between the copy and the deletion.
  To check manually: failed_calls of migrate in INFO commandstats of the source, and INFO errorstats of the target.
breaks: [migration]
explains: [slots/slot-open-migrating-only, auth/logins-refused, slots/slot-move-unfinished, clients/commands-refused,
  memory/oom-noeviction]
replaces: [slots/migrate-auth, slots/migrate-busykey, traffic/migration-fails]
evidence:
  - { source: "{target:node} INFO commandstats", text: "restore-asking: failed_calls={failed}" }
falsepositives:
  - "Different versions with the same RDB format."
  - "No slot is open, so the errors are from an earlier migration."
  - "The migration was finished after the capture."
references:
  - "https://redis.io/docs/latest/commands/restore/"
  - "redis/redis#7166"
  - "redis/redis#7175"
  - "redis/redis#2866"
  - "redis/redis#6999"
  - "redis/redis#1765"
  - "valkey-io/valkey#867"
  - "https://redis.io/docs/latest/commands/migrate/"
fix:
  - advice:
      - text: Upgrade {target} to {source_version}. Then review the plan that finishes the migration.
        rcdoctor: fix {source}
cases:
  login:
    title: A slot migration is stuck because MIGRATE cannot authenticate
    severity: warning
    sql: |
      SELECT o.node AS source, o.peer AS target, 'login' AS reason, COUNT(*) AS slots, MIN(o.slot) AS slot,
        c.failed AS failed, GROUP_CONCAT(DISTINCT e.error) AS errors, p.host AS target_host, p.port AS target_port
      FROM open_slot AS o
      JOIN command_stat AS c ON c.node = o.node AND c.command = 'migrate' AND c.failed > 0
      JOIN node AS p ON p.node = o.peer AND p.auth_required = 1
      JOIN error_stat AS e ON e.node = o.peer AND e.error IN ('NOAUTH', 'WRONGPASS', 'NOPERM') AND e.count > 0
      WHERE o.direction = 'migrating' AND o.keys_here IS NOT 0
      GROUP BY o.node, o.peer
    message: "The migration of slot {slot} is stuck. MIGRATE from {source:node} to {target:node} failed
      {failed:plural(time)}. The target reports authentication or permission errors ({errors})"
    impact: "Resharding cannot continue, and {slots:plural(slot remains|slots remain)} partially migrated."
    evidence:
      - { source: "{source:node} INFO commandstats", text: "migrate failed_calls={failed}" }
      - { node: target, info: errorstat_NOAUTH }
      - { node: target, info: errorstat_WRONGPASS }
      - { node: target, info: errorstat_NOPERM }
    fix:
      - advice:
          - text: Review the plan that finishes the migration. Apply it as a user with permission to run RESTORE on the
              target.
            rcdoctor: fix {source}
  busy_key:
    title: A slot migration is stuck because keys already exist on the target
    severity: warning
    subjects: [target]
    sql: |
      SELECT e.node AS target, MIN(o.peer) AS source, 'busy_key' AS reason, e.count AS count, MIN(o.slot) AS slot
      FROM error_stat AS e
      JOIN open_slot AS o ON o.node = e.node AND o.direction = 'importing'
      WHERE e.error = 'BUSYKEY' AND e.count > 0
      GROUP BY e.node
    message: "The migration of slot {slot} is stuck: the target {target:node} rejected {count:plural(key)} that it
      already has (BUSYKEY)"
    impact: "Resharding cannot continue while these keys exist on both nodes."
    evidence:
      - { source: "{target:node} INFO errorstats", text: "errorstat_BUSYKEY {count}" }
    fix:
      - advice:
          - text: Finish the migration with --keep-both. If a key differs between the nodes, this option keeps both
              values. Do not overwrite the keys on the target, because they may be newer.
            rcdoctor: fix {target} --apply --keep-both
  capture:
    title: A slot migration is stuck because MIGRATE fails
    sql: |
      SELECT e.node AS source, t.node AS target, e.count AS count, e.first_frame AS first_frame,
        COALESCE(t.code, e.code) AS code,
        CASE COALESCE(t.code, e.code) WHEN 'BUSYKEY' THEN 'busy_key' WHEN 'OOM' THEN 'memory' WHEN 'NOAUTH' THEN 'login'
          WHEN 'IOERR' THEN 'io' ELSE 'other' END AS reason
      FROM traffic_error AS e
      JOIN traffic_command AS c ON c.client = e.client AND c.node = e.node AND c.command = 'MIGRATE'
      LEFT JOIN traffic_error AS t ON t.command = 'RESTORE-ASKING'
        AND t.last_frame BETWEEN c.first_frame AND e.last_frame
      -- Report the error only if the last MIGRATE failed, because a successful retry means that the
      -- migration continued.
      WHERE e.command = 'MIGRATE' AND e.last_frame >= c.last_frame
      GROUP BY e.node
    message: "MIGRATE on {source:node} failed with {code} because {reason} ({count:plural(attempt)}, first in frame
      {first_frame})"
    impact: "The slot remains partially migrated. Clients get ASK redirects, and multi-key commands may fail with
      TRYAGAIN."
    evidence:
      - { source: "{source:node}", text: "MIGRATE returned an error: first in frame {first_frame}" }
      - { source: "{target:node}", text: "RESTORE-ASKING returned -{code}" }
    fix:
      - advice:
          - text: Raise maxmemory on the target, or free memory there.
            if: reason = memory
          - text: Check that the source can reach the client port of the target, and that no key is too large for the
              timeout.
            if: reason = io
          - text: Read the error in frame {first_frame} with Wireshark, and fix its cause.
            if: reason = other
          - text: Review the plan that finishes the migration. It compares any keys that exist on both nodes.
            rcdoctor: fix {source}
