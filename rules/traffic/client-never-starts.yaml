title: A client connects but never sends a data command
severity: error
basis: inferred_cause
rests_on: the commands that the client sent before it gave up
key: [client]
subjects: { node: about, client: about }
optional: [flow]
sql: |
  WITH sent AS (
    SELECT c.client AS client, c.node AS node, MIN(c.first_frame) AS first_frame,
      SUM(IIF(c.command = 'SENTINEL', c.replies > c.misses,
        c.command NOT IN ('AUTH', 'HELLO', 'PING', 'QUIT', 'REPLCONF') AND c.command NOT LIKE 'CLIENT%')) AS work,
      SUM((c.command = 'HELLO' OR c.command LIKE 'CLIENT%') * c.errors) AS refused,
      SUM(c.command = 'HELLO' AND c.errors > 0) AS hellos, SUM((c.command = 'SENTINEL') * c.misses) AS empty
    FROM traffic_command AS c GROUP BY c.client
  )
  SELECT s.client AS client, s.node AS node, s.first_frame AS first_frame, MAX(s.refused, s.empty) AS count,
    CASE WHEN s.empty > 0 THEN 'master_name'
      WHEN EXISTS (SELECT 1 FROM traffic_error AS e
        WHERE e.client = s.client AND e.command = 'HELLO' AND e.code = 'NOAUTH')
        THEN 'hello_first'
      WHEN s.hellos = 0 THEN 'client_command'
      ELSE 'no_fallback' END AS why
  FROM sent AS s
  WHERE s.work = 0
    -- Many libraries ignore an error at startup. The error matters only if the client disconnects right after it.
    AND (s.empty >= 5 OR s.refused > 0 AND s.client IN (
      SELECT f.client_host FROM flow AS f WHERE f.kind = 'resp' AND f.closed_by IS NOT NULL GROUP BY f.client_host
      HAVING SUM(f.last_refused IS NOT NULL AND f.closed_by = 'client' AND f.idle_seconds < 0.1) = COUNT(*)))
    -- Skip clients that failed to authenticate, because other rules report authentication failures.
    AND NOT EXISTS (SELECT 1 FROM traffic_login AS l WHERE l.client = s.client AND l.outcome <> 'late')
message: "{client} connects, but sends no data command in the capture"
cause: "{why}"
impact: "The application probably can't read or write any data."
words:
  why:
    master_name: the client requests a master name that the Sentinels do not monitor
    hello_first: the client sends HELLO before authenticating, and gives up on the NOAUTH error
    client_command: the client gives up when the server rejects an unsupported or disabled CLIENT subcommand
    no_fallback: the server rejects HELLO, and the client does not fall back to RESP2
explain: |
  Client libraries first send HELLO, or query a Sentinel for the master's address. An error at that point is harmless if
  the client continues, but this client disconnects.
breaks: [sessions]
evidence:
  - { source: "{client} to {node:node}", text: "{count:plural(attempt)}, first in frame {first_frame}" }
falsepositives:
  - "The client's other connections are not in the capture."
references:
  - "https://redis.io/docs/latest/develop/reference/sentinel-clients/"
fix:
  - advice:
      - text: Configure the client with a master name that the Sentinels monitor.
        if: why = master_name
        run: SENTINEL MASTERS
      - text: Upgrade the client library so that it authenticates within HELLO, or configure it to use RESP2.
        if: why = hello_first
      - text: Turn off the client option that sends the refused command, such as the connection name or library
          information.
        if: why = client_command
      - text: Configure the client library to use RESP2.
        if: why = no_fallback
