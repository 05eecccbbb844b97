title: A slot migration has stalled
severity: warning
basis: observation
fix_kind: repair
client_effect: requests_fail
key: [node, slot, progress]
subjects: [node, peer]
confirm: 2s
sql: |
  -- The counters are totals, so an error explains a stall only if RESTORE-ASKING has failed in a matching way, and
  -- no other error fits.
  WITH refusal AS (
    SELECT r.node AS node, MIN(k.reason) AS reason
    FROM command_stat AS r
    JOIN error_stat AS e ON e.node = r.node AND e.count > 0
    JOIN restore_error AS k ON k.error = e.error AND IIF(k.error = 'BUSYKEY', r.failed, r.rejected) > 0
    WHERE r.command = 'restore-asking'
    GROUP BY r.node HAVING COUNT(DISTINCT k.reason) = 1
  )
  SELECT o.node AS node, MIN(o.slot) AS slot, GROUP_CONCAT(o.slot) AS slots, COUNT(*) AS slot_count,
    o.peer AS peer, o.peer_id AS peer_id, SUM(o.keys_here) AS keys_here,
    SUM(o.keys_there) AS keys_there,
    -- Clients change the key counts too, so the commands that move keys are a better measure of progress.
    COALESCE(
      (SELECT SUM(IIF(t.command IN ('migrate', 'restore', 'restore-asking'), t.calls - COALESCE(t.failed, 0), 0))
        FROM command_stat AS t WHERE t.node IN (o.node, o.peer)),
      SUM(o.keys_here) || '/' || SUM(o.keys_there)
    ) AS progress,
    -- The connection of MIGRATE stays open for ten seconds. So if keys have arrived, and neither that connection nor a
    -- tool's is left, the migration has been idle for longer than a second scan could show.
    SUM(o.keys_there) > 0
      AND o.peer IN (SELECT t.node FROM command_stat AS t WHERE t.command = 'restore-asking' AND t.calls > 0)
      AND (SELECT COUNT(DISTINCT k.node) = 2 AND TOTAL(
          k.command IN ('migrate', 'restore', 'restore-asking', 'cluster|setslot')
          OR k.own IS NOT 1 AND k.command IN ('cluster', 'cluster|getkeysinslot', 'cluster|countkeysinslot')) = 0
        FROM client AS k WHERE k.node IN (o.node, o.peer)) AS lasting,
    COALESCE(f.reason, 'unknown') AS reason, s.version AS source_version, p.version AS target_version,
    IIF(o.fails_requests, 'error', NULL) AS severity,
    CASE WHEN c.node IS NOT NULL THEN 'migrate_disabled'
      WHEN s.rdb_version > p.rdb_version AND SUM(o.keys_here) > 0 THEN 'older_target'
      WHEN f.reason = 'login' THEN 'login' WHEN COUNT(*) > 1 THEN 'many' END AS "case"
  FROM open_slot AS o
  JOIN node AS s ON s.node = o.node AND s.role = 'master'
  LEFT JOIN missing_command AS c ON c.node = o.node AND c.command = 'migrate'
  LEFT JOIN node AS p ON p.node = o.peer
  LEFT JOIN refusal AS f ON f.node = o.peer
    AND EXISTS (SELECT 1 FROM command_stat AS m WHERE m.node = o.node AND m.command = 'migrate' AND m.failed > 0)
  -- A migration counts as stalled only if its progress is the same in two scans. The repair needs the key counts.
  WHERE o.direction = 'migrating' AND o.partner_open = 1 AND o.keys_here IS NOT NULL AND o.keys_there IS NOT NULL
  GROUP BY o.node, o.peer_id
tables:
  restore_error:
    columns: [error, reason]
    rows:
      - [BUSYKEY, busy_key]
      - [OOM, memory]
      - [NOAUTH, login]
      - [WRONGPASS, login]
      - [NOPERM, login]
message: "The migration of slot {slot} from {node:node} to {peer:node} has stalled"
cause: "{reason}"
impact: "Requests for migrated keys need an extra round trip (ASK redirect), and multi-key commands may fail with
  TRYAGAIN. A client that waits in BLPOP on the source is not redirected, and misses what is pushed on the target."
words:
  reason:
    unknown: ""
    busy_key: "the target already has a key of the same name (BUSYKEY)"
    memory: "the target has rejected keys because of maxmemory"
    login: "the target has rejected the credentials or permissions of MIGRATE"
    io: "the target is unreachable, or a key is too large for the timeout"
    other: "the target rejects the keys"
explain: |
  The slot is open on both nodes: the source is migrating, the target is importing. During a reshard that is normal, and
  keys move from the source to the target. Here no MIGRATE or RESTORE succeeded on either node in two seconds: the tool
  that migrated the keys has exited, or is busy with one very big key.
  Tools stop at the first error of the target. MIGRATE needs the credentials of a user that may run RESTORE, and
  redis-trib.rb sends none. BUSYKEY means that both nodes hold a key, usually because an earlier migration was
  interrupted between the copy and the deletion. An older target can't read the RDB format of a newer source.
  Redis 7.2.11 and 8.8.0 and Valkey 9.1.0 redirect a blocked client only when the slot changes its owner.
  To check manually: run INFO commandstats twice on the source, and compare the calls of cmdstat_migrate. INFO
  errorstats on the target shows its errors.
symptom_of: [migration]
evidence:
  - { source: "{node:node} CLUSTER NODES", text: "[{slot}->-{peer_id}]" }
  - { source: "CLUSTER COUNTKEYSINSLOT {slots:slots}", text: "{keys_here} on {node}, {keys_there} on {peer}" }
falsepositives:
  - "A reshard is running: keys are migrated between the two scans."
  - "A very big key is in transit, which takes seconds."
references: ["redis/redis#1616", "redis/redis#3796", "redis/redis#7166",
  "https://redis.io/docs/latest/commands/migrate/"]
fix:
  - title: "migrate the remaining keys, then assign the slot to the target node"
    risk: disruptive
    procedure: finish-move
  - advice:
      - text: Make sure that no reshard is still running. Do not clear the migration state manually, because that hides
          the keys that have already moved.
      - text: Remove the rename-command line for MIGRATE from the source's config file. The change takes effect when the
          source restarts.
        if: case = migrate_disabled
      - text: If a key exists on both nodes, review and confirm the repair that keeps both values.
        rcdoctor: fix {node} --apply --keep-both
      - text: If the source and the target have no keys in common, migrate each remaining key (KEY_NAME) manually, then
          repeat the repair. Your user needs permission to run MIGRATE. If the target requires a password, add the AUTH2
          option.
        if: not case = migrate_disabled
        run: CLUSTER GETKEYSINSLOT {slot} 100
      - run: MIGRATE {peer.host} {peer.port} {KEY_NAME} 0 5000
cases:
  many:
    message: "The migration of {slot_count:number} slots ({slots:slots}) from {node:node} to {peer:node} has stalled"
    cause: "{reason}"
  login:
    explains: [auth/logins-refused]
  older_target:
    message: "The migration of slot {slot} from {node:node} to {peer:node} has stalled"
    cause: "the target runs version {target_version}, which can't read the RDB format of version {source_version}"
    fix:
      - advice:
          - text: Upgrade {peer} to {source_version}. Then review the plan that finishes the migration.
            rcdoctor: fix {node}
  migrate_disabled:
    message: "The migration of slot {slot} from {node:node} to {peer:node} has stalled"
    cause: "MIGRATE is disabled on the source node (rename-command)"
  reported:
    title: A slot migration is not finished
    basis: observation
    key: [node, slots]
    subjects: { node: node, slots: slots }
    sql: |
      SELECT r.node AS node, r.slots AS slots, r.slot_count AS slot_count, r.source AS source, r.text AS text
      FROM reported_fault AS r WHERE r.kind = 'slots-open'
    message: "{slot_count:plural(slot is|slots are)} still in the migrating or importing state on {node:node}
      ({slots:slots})"
    evidence: [{ source: "{source}", text: "{text}" }]
    fix:
      - advice:
          - text: Do not clear the migration state manually, because both nodes may hold keys of the slot. Unless a
              reshard is still running, review the plan that finishes the migration.
            rcdoctor: fix {node}
  capture:
    title: A slot migration is stuck because MIGRATE fails
    severity: error
    basis: observation
    client_effect: none
    key: [source, target, reason]
    subjects: [source, target]
    symptom_of: []
    breaks: [migration]
    optional: [bus_node]
    explains: [auth/logins-refused, clients/commands-refused, memory/oom-noeviction]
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
        -- MIGRATE also moves keys between standalone servers, which have no slots.
        AND (t.node IS NOT NULL OR EXISTS (SELECT 1 FROM bus_node) OR EXISTS (SELECT 1 FROM redirect)
          OR EXISTS (SELECT 1 FROM traffic_command AS k WHERE k.command LIKE 'CLUSTER %' AND k.errors < k.calls))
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
  affects_client:
    basis: observation
    suspect: true
    symptom_of: []
    fix_kind: choice
    key: [node, direction, retried]
    subjects: [node]
    optional: [error_stat]
    sql: |
      SELECT o.node AS node, MIN(o.slot) AS slot, o.direction AS direction, e.count AS count,
        e.count IS NOT NULL AS retried
      FROM complaint AS c, open_slot AS o LEFT JOIN error_stat AS e ON e.node = o.node AND e.error = 'TRYAGAIN'
      WHERE o.slot = c.slot OR c.slot IS NULL AND (c.error = 'TRYAGAIN' OR e.count > 0)
      GROUP BY o.node, o.direction
    message: "Slot {slot} is {direction} on {node:node}"
    evidence: [{ source: "{node:node} INFO errorstats", text: "errorstat_TRYAGAIN:count={count}" }]
    fix:
      - advice:
          - text: While a slot is migrating, clients must follow ASK and retry after TRYAGAIN. If no reshard is running,
              preview the repair of the unfinished migration.
            rcdoctor: fix {node}
