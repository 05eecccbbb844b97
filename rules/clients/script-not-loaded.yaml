title: Clients call scripts that are not loaded on a node
severity: error
basis: observation
client_effect: requests_fail
blocks: [promotion]
applies: ">=6.2"
key: [node]
subjects: [node]
confirm: 2s
sql: |
  SELECT e.node AS node, e.count AS count, CAST(r.difference AS INTEGER) AS now, r.window_ms AS window_ms,
    -- A client that handles NOSCRIPT adds one script to the cache for each error.
    IIF(TOTAL(i.value) * 2 >= e.count, 'warning', NULL) AS severity,
    IIF(TOTAL(i.value) * 2 >= e.count, 'many', '') AS why
  FROM rate AS r
  JOIN error_stat AS e ON e.node = r.node AND e.error = 'NOSCRIPT'
  LEFT JOIN info AS i ON i.node = r.node AND i.field IN ('number_of_cached_scripts', 'evicted_scripts')
  WHERE r.name = 'errorstat_NOSCRIPT' AND r.difference >= IIF(e.count < 20, 2, 1)
  GROUP BY e.node
message: "{node:node} keeps rejecting EVALSHA with NOSCRIPT ({count:plural(error)} since startup){why}"
impact: "Each of these calls fails, unless the client then loads the script and retries."
words:
  why: { many: ". Clients have loaded about as many scripts or more, so they may be recovering from each error" }
explain: |
  EVALSHA calls a script by its hash, which the server must have in its cache. Each node has its own cache. The cache is
  empty after a restart, and a replica that becomes master has only the scripts that it was sent. A client must handle
  NOSCRIPT with EVAL or SCRIPT LOAD. A client that loads its scripts only at startup fails after the next failover. To
  check manually, watch errorstat_NOSCRIPT in INFO errorstats.
evidence:
  - { node: node, info: errorstat_NOSCRIPT }
falsepositives:
  - "A client that reaches a new node and then loads the script. The counter increases once for each script."
references:
  - "https://redis.io/docs/latest/develop/programmability/eval-intro/"
fix:
  - advice:
      - text: If the application generates scripts, make it reuse one script and pass the values as arguments.
        if: why = many
      - text: For each of the application's scripts, set SCRIPT_SOURCE to its exact source and load it.
        run: SCRIPT LOAD {SCRIPT_SOURCE}
      - text: Make the client fall back to EVAL after NOSCRIPT, or use functions (7.0 and later), which survive restarts
          and failovers.
cases:
  capture:
    basis: observation
    key: [client, node]
    subjects: { node: about, client: about }
    parameters:
      minimum:
        default: 5
        unit: refusals
        meaning: minimum number of errors; a few are normal after a restart or failover
    sql: |
      SELECT e.client AS client, e.node AS node, SUM(e.count) AS count, MIN(e.first_frame) AS first_frame, '' AS why,
        MAX(e.last_frame) AS last_frame, MIN(e.is_over) AS is_over
      FROM traffic_error AS e
      WHERE e.code = 'NOSCRIPT'
        AND NOT EXISTS (
          SELECT 1 FROM traffic_command AS c
          WHERE c.client = e.client AND c.node = e.node AND c.command IN ('EVAL', 'EVAL_RO', 'SCRIPT LOAD')
        )
      GROUP BY e.client, e.node
      HAVING SUM(e.count) >= :minimum
    message: "{client} calls scripts that are not loaded on {node:node} ({count:plural(NOSCRIPT error)})"
    evidence:
      - source: "{client} to {node:node}"
        text: "EVALSHA returned -NOSCRIPT, no EVAL and no SCRIPT LOAD: first in frame {first_frame}"
