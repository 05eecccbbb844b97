title: A replica rejects reads while its replication link is down
severity: warning
basis: observation
client_effect: requests_fail
key: [replica]
subjects: { replica: from, master: to }
topics: [MASTERDOWN, replica-serve-stale-data]
confirm: 2s
sql: |
  SELECT l.node AS replica, l.master AS master, l.down_seconds AS down_seconds
  FROM replica_link AS l
  JOIN config AS c ON c.node = l.node AND c.origin = 'live' AND c.name = 'replica-serve-stale-data' AND c.value = 'no'
  WHERE l.status = 'down'
message: "{replica:node} rejects reads with MASTERDOWN because the link to its master {master:node} is down"
impact: "Clients that read from this replica get errors."
explain: |
  With replica-serve-stale-data no, a replica whose link is down rejects almost all commands with MASTERDOWN instead of
  returning stale values. This may be intended, but it affects clients that read from replicas (READONLY).
symptom_of: [redundancy]
breaks: [commands, saved_settings, equal_settings]
evidence:
  - { node: replica, info: master_link_status }
  - { node: replica, config: replica-serve-stale-data }
falsepositives:
  - "No client reads from replicas."
  - "The capture shows the initial sync of a new replica."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/replication/"
fix:
  - advice:
      - text: Find out from the replica's log why the replication link is down.
        on: replica
        server: log
      - text: If your clients can tolerate stale data, let the replica serve reads until the link is repaired.
        on: replica
        run: CONFIG SET replica-serve-stale-data yes
cases:
  capture:
    severity: error
    basis: observation
    subjects: [replica]
    parameters:
      seconds: { default: 30, unit: "s", meaning: "time that a first sync may take" }
    sql: |
      SELECT e.node AS replica, SUM(e.count) AS count, COUNT(DISTINCT e.client) AS clients,
        MIN(e.first_frame) AS first_frame, MAX(e.last_frame) AS last_frame, MIN(e.is_over) AS is_over
      FROM traffic_error AS e
      -- Ignore brief MASTERDOWN errors during a successful full sync, because a new replica has no data to serve yet.
      LEFT JOIN resync AS r ON r.replica || ':' || r.replica_port = e.node AND r.answer = 'full'
        AND r.transfer_finished = 1
        AND r.frame <= e.last_frame AND e.seconds < :seconds
      WHERE e.code = 'MASTERDOWN' AND r.replica IS NULL
        -- Truncated packets can hide a full sync, during which brief MASTERDOWN errors are normal.
        AND (e.seconds >= :seconds
          OR host_of(e.node) NOT IN (SELECT f.client_host FROM flow AS f WHERE f.cut_packets > 0))
      GROUP BY e.node
    message: >-
      {replica:node} rejects reads because its replication link is down and replica-serve-stale-data is disabled
      ({count:plural(MASTERDOWN error)}, first in frame {first_frame})
    evidence:
      - { source: "{replica:node}", text: "-MASTERDOWN for {clients:plural(client)}: first in frame {first_frame}" }
