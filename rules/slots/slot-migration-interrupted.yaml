title: A slot migration has stalled
severity: warning
fix_kind: repair
client_effect: requests_fail
key: [node, slot, progress]
subjects: [node, peer]
confirm: 2s
sql: |
  SELECT o.node AS node, MIN(o.slot) AS slot, GROUP_CONCAT(o.slot) AS slots, COUNT(*) AS slot_count,
    o.peer AS peer, o.peer_id AS peer_id, SUM(o.keys_here) AS keys_here,
    SUM(o.keys_there) AS keys_there,
    -- Clients change the key counts too, so the commands that move keys are a better measure of progress.
    COALESCE(
      (SELECT SUM(IIF(t.command IN ('migrate', 'restore', 'restore-asking'), t.calls - COALESCE(t.failed, 0), 0))
        FROM command_stat AS t WHERE t.node IN (o.node, o.peer)),
      SUM(o.keys_here) || '/' || SUM(o.keys_there)
    ) AS progress,
    s.id AS node_id, p.host AS peer_host, p.port AS peer_port, IIF(o.fails_requests, 'error', NULL) AS severity,
    CASE WHEN c.node IS NOT NULL THEN 'migrate_disabled' WHEN COUNT(*) > 1 THEN 'many' END AS "case"
  FROM open_slot AS o
  JOIN node AS s ON s.node = o.node AND s.role = 'master'
  LEFT JOIN missing_command AS c ON c.node = o.node AND c.command = 'migrate'
  LEFT JOIN node AS p ON p.node = o.peer
  -- A migration counts as stalled only if its progress is the same in two scans. The repair needs the key counts.
  WHERE o.direction = 'migrating' AND o.partner_open = 1 AND o.keys_here IS NOT NULL AND o.keys_there IS NOT NULL
  GROUP BY o.node, o.peer_id
message: "The migration of slot {slot} from {node:node} to {peer:node} has stalled: no keys are moving"
impact: "Requests for migrated keys need an extra round trip (ASK redirect), and multi-key commands may fail with
  TRYAGAIN."
explain: |
  The slot is open on both nodes: the source is migrating, the target is importing. During a reshard that is normal, and
  keys move from the source to the target. Here no MIGRATE or RESTORE succeeded on either node in two seconds: the tool
  that migrated the keys has exited, or is busy with one very big key.
  To check manually: run INFO commandstats twice on the source, and compare the calls of cmdstat_migrate.
symptom_of: [migration]
explains: [clients/ask-tryagain-storm]
evidence:
  - { source: "{node:node} CLUSTER NODES", text: "[{slot}->-{peer_id}]" }
  - { source: "CLUSTER COUNTKEYSINSLOT {slots:slots}", text: "{keys_here} on {node}, {keys_there} on {peer}" }
falsepositives:
  - "A reshard is running: keys are migrated between the two scans."
  - "A very big key is in transit, which takes seconds."
references: ["redis/redis#1616", "redis/redis#3796", "redis/redis#5528"]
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
    message: "The migration of {slot_count:number} slots ({slots:slots}) from {node:node} to {peer:node} has stalled: no
      keys are moving"
  migrate_disabled:
    message: "The migration of slot {slot} from {node:node} to {peer:node} has stalled: MIGRATE is disabled on the
      source node (rename-command)"
  reported:
    title: A slot migration is not finished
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
