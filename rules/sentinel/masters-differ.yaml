title: Sentinels disagree about which server is the master
severity: critical
basis: observation
data_loss: true
predicts_startup: true
key: [name]
subjects: { one: node, other: node }
confirm: 2s
sql: |
  SELECT a.name AS name, MIN(a.master) AS one, MAX(a.master) AS other, COUNT(*) AS sentinels,
    (SELECT GROUP_CONCAT(w.node || ' → ' || w.master, ', ') FROM sentinel_master AS w WHERE w.name = a.name) AS views,
    (SELECT MIN(w.node) FROM sentinel_master AS w WHERE w.name = a.name) AS node,
    COALESCE(MAX(a.quorum), 2) AS quorum
  FROM sentinel_master AS a
  LEFT JOIN node AS n ON n.node = a.master
  -- The leader of a failover lists the old master until all replicas have synced, but gives clients the new address.
  WHERE a.failover_state IS NOT 'reconf_slaves'
  GROUP BY a.name
  -- Unless the server has responded under both, a host name and an IP address may be the same master.
  HAVING COUNT(DISTINCT IIF(is_host_name(a.master), NULL, a.master)) > 1
    OR COUNT(DISTINCT IIF(is_host_name(a.master), a.master, NULL)) > 1
    OR COUNT(DISTINCT IIF(is_connect_failure(n.state), NULL, a.master)) > 1
message: "The Sentinels disagree about whether the master \"{name}\" is at {one:address} or at {other:address}"
impact: "Clients may be sent to either server, and writes to the wrong one will be lost."
explain: |
  A Sentinel learns of a failover from the others and adopts the higher config epoch within seconds. If a Sentinel keeps
  a different address, either its sentinel monitor line points to a server outside this group, or it receives no
  messages from the other Sentinels.
  To check manually: run SENTINEL GET-MASTER-ADDR-BY-NAME NAME on each Sentinel.
breaks: [sentinel_discovery]
evidence:
  - { source: "SENTINEL MASTERS", text: "{views}" }
falsepositives:
  - "A failover is in progress. rcdoctor checks twice to rule this out."
  - "Two groups of servers that were scanned together and share a name."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/"
fix:
  - advice:
      - text: >-
          Find out which master has the replicas: that is the real master. If the masters belong to separate
          deployments, monitor them under different names instead, and reset all Sentinels.
        if: not in files
        on: one
        run: ROLE
      - on: other
        run: ROLE
      - text: >-
          Correct each Sentinel that reports the wrong master. Replace WRONG_SENTINEL with the Sentinel's address, and
          MASTER_HOST and MASTER_PORT with the real master's address. If several are wrong, run the first command on all
          of them first.
        if: not in files
        on: WRONG_SENTINEL
        run: SENTINEL REMOVE {name}
      - on: WRONG_SENTINEL
        run: SENTINEL MONITOR {name} {MASTER_HOST} {MASTER_PORT} {quorum}
      - text: >-
          Give all Sentinels the same master address (MASTER_HOST and MASTER_PORT), and make the other servers its
          replicas. The Sentinels discover the replicas through the master.
        if: in files
        config: sentinel monitor {name} {MASTER_HOST} {MASTER_PORT} {quorum}
cases:
  reported:
    # The severity is lower for pasted replies, because a failover may have happened between two replies.
    severity: error
    basis: observation
    optional: [sentinel_monitor]
    sql: |
      WITH stated AS (
        SELECT r.node AS node, r.peer AS name, r.text AS master, NULL AS severity, 'SENTINEL' AS source
        FROM reported_fault AS r WHERE r.kind = 'masters-differ'
        UNION ALL
        -- The "sentinel monitor" lines of pasted config files can also disagree about the master.
        -- This is only a warning, because the files may be outdated.
        SELECT m.node, m.name, m.master, 'warning', 'sentinel monitor'
        FROM sentinel_monitor AS m, run WHERE run.kind = 'pasted' AND m.master LIKE '%:%'
      )
      SELECT s.name AS name, MIN(s.master) AS one, MAX(s.master) AS other, MIN(s.node) AS node, s.source AS source,
        s.severity AS severity, GROUP_CONCAT(s.node || ' → ' || s.master, ', ') AS views
      FROM stated AS s
      GROUP BY s.name, s.source
      HAVING COUNT(DISTINCT s.master) > 1
    evidence: [{ source: "{source}", text: "{views}" }]
    fix:
      - advice:
          - text: Scan the running Sentinels to find out which server is the real master.
            rcdoctor: scan {node}
