title: A node reports an abnormal status that no other finding explains
severity: notice
basis: observation
proved_by_files: true
key: [node, name]
subjects: [node]
confirm: 2s
tables:
  asked:
    columns: [topic]
    rows: [[sync], [transfer], [election], [vote], [cluster], [identity], [tilt], [file-limit], [node-failing],
      [marked-down], [backlog-too-short], [replica-timeout], [handshake-timeout], [manual-failover-timeout]]
sql: |
  SELECT o.node AS node, o.name AS name, o.source AS source, o.text AS text,
    IIF(o.name = 'master_link_status', 'warning', NULL) AS severity
  FROM anomaly AS o
  GROUP BY o.node, o.name
message: "{node:node} reports an abnormal status, \"{text}\""
impact: "The impact is unknown. No rule covers this status, so it needs manual review."
words:
  times:
    undated: "{count:plural(time)}"
    once: "at {last_at:time}"
    often: "{count:plural(time)} between {first_at:time} and {last_at:time}"
explain: |
  Rules cover known faults. Anything unusual that none of them covers is listed here: a status that isn't ok, errors
  that clients are still receiving during the scan or at the end of a capture, or a warning in a log that is not known
  to be harmless.
  "Received unknown extension type" is harmless: a node skips data that a newer node adds to its cluster bus messages.
  Valkey 9.0.3 logs type 8 beside 9.1.0 nodes that have an availability zone, and Redis 7.2.11 logs type 4 beside 8.8.0.
fallback: true
symptom: true
evidence: [{ source: "{source}", text: "{text}" }]
falsepositives:
  - "Another finding already covers the symptom, so it is not repeated here."
  - "Errors of a failover or a reshard that ended right after the capture."
references:
  - "https://redis.io/docs/latest/commands/info/"
  - "https://redis.io/docs/latest/develop/reference/protocol-spec/#simple-errors"
fix:
  - advice:
      - text: Read the node's log, and find out what changed recently.
        server: log
cases:
  capture:
    title: Clients get errors that no other finding explains
    basis: observation
    sql: |
      SELECT e.node AS node, e.code AS name, e.command AS command, SUM(e.count) AS count,
        MIN(e.first_frame) AS first_frame
      FROM traffic_error AS e
      JOIN traffic_command AS c ON c.client = e.client AND c.node = e.node AND c.command = e.command
      -- Report a command only if most calls failed, including the last call, so that temporary errors are ignored.
      WHERE e.count >= 10 AND e.count * 2 > c.calls AND e.last_frame >= c.last_frame
        -- Skip errors that client libraries expect and handle, such as NOSCRIPT or a rejected HELLO.
        AND e.code NOT IN ('(null)', 'BUSYGROUP', 'NOSCRIPT')
        AND e.command NOT IN ('HELLO', 'CLIENT', 'CLIENT SETINFO', 'COMMAND DOCS') AND e.optional IS NOT 1
      GROUP BY e.node, e.code
    message: "{node:node} rejected {command} with {name} {count:plural(time)}, starting in frame {first_frame}. The
      command was still failing when the capture ended"
    impact: "These requests fail."
    evidence: [{ source: "{node:node}", text: "-{name}: first in frame {first_frame}" }]
    fix:
      - advice:
          - text: Scan the node, since the capture does not show the cause.
            rcdoctor: scan {node}
  logged:
    title: A server has logged warnings that no other finding explains
    symptom: false
    severity: warning
    basis: observation
    key: [node, form]
    optional: [node]
    sql: |
      SELECT w.node AS node, w.form AS form, w.topic AS topic, w.file AS source, w.text AS text, w.count AS count,
        w.first_at AS first_at, w.last_at AS last_at, w.age_seconds AS age,
        CASE WHEN w.first_at IS NULL THEN 'undated' WHEN w.count = 1 THEN 'once' ELSE 'often' END AS times,
        CASE WHEN w.form = 'Received unknown extension type #' THEN 'newer_peer' WHEN w.is_over THEN 'past'
          ELSE 'logged' END AS "case", IIF(r.kind IS NULL, 'notice', NULL) AS severity,
        IIF(w.topic IS NULL OR r.kind IS NOT NULL, NULL, n.node) AS examined
      FROM log_warning AS w
      LEFT JOIN node AS n ON n.node = w.node
      LEFT JOIN run AS r ON r.kind = 'pasted'
      -- If the user pasted the log, report every warning. Otherwise, report only warnings that may still apply.
      WHERE r.kind IS NOT NULL OR NOT w.is_over AND w.kind NOT GLOB '*-warning' AND "case" <> 'newer_peer' AND (
        n.state IS NOT 'answered' OR n.origin = 'predicted'
        OR w.age_seconds < MIN(600, COALESCE(n.uptime_seconds + 2, 600))
          AND COALESCE(w.topic, '') NOT IN (SELECT topic FROM asked)
      )
      ORDER BY w.last_at DESC
    message: "{node:node} logged this warning {times}: \"{text}\""
    impact: "The impact is unknown. These log lines are not enough to determine the cause."
    evidence: [{ source: "{node:node}", text: "{text}" }]
    fix:
      - advice:
          - text: Find out what changed just before the warning was first logged. The warning may come from a module or
              a script rather than from the server itself.
  past:
    title: A server had a problem earlier
    severity: notice
    key: [node, form]
    message: "{node:node} had an earlier problem, logged {times}: \"{text}\""
    impact: "The problem appears to be over by the end of the log."
    evidence: [{ source: "{node:node}", text: "{text}" }]
    fix:
      - advice:
          - text: To examine the earlier problem, run rcdoctor on a copy of the log that ends at the last occurrence of
              this message.
  newer_peer:
    title: A node ignores data that newer nodes send on the cluster bus
    severity: notice
    symptom: false
    key: [node, form]
    message: "{node:node} ignores extra data that newer nodes send, logged {times}: \"{text}\""
    impact: "The cluster is not affected, but the log grows with each message from a newer node."
    evidence: [{ source: "{node:node}", text: "{text}" }]
    fix: [{ advice: [{ text: Upgrade this node to the version of the other nodes. }] }]
  made_replica:
    title: A client made a server a replica
    basis: observation
    symptom: false
    key: [node]
    sql: |
      SELECT e.node AS node, e.file AS source, e.text AS text, e.kind AS topic
      FROM log_event AS e JOIN run AS r ON r.kind = 'pasted'
      WHERE e.kind = 'told-to-follow' AND e.since_start IS NOT 0 AND NOT EXISTS (
        SELECT 1 FROM log_event AS l WHERE l.node = e.node AND l.last_at >= e.last_at AND l.kind IN (
          'told-to-lead', 'promoted-by-sentinel', 'demoted-by-sentinel', 'synced', 'sync-failed')
      )
    message: "A client made {node:node} a replica: \"{text}\""
    impact: "By default, a replica rejects writes with READONLY. A full sync replaces its data with the master's."
    evidence: [{ source: "{source}", text: "{text}" }]
    fix:
      - advice:
          - text: The log line names the client after "addr=". If you don't recognize the client or the master, close
              the port to untrusted hosts, set a password, and treat the server as compromised.
