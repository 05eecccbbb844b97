title: A function library is missing or different on some masters
severity: warning
basis: observation
fix_kind: choice
applies: ">=7.0"
for: cluster
key: [library]
subjects: [holder, node]
topics: [fcall, fcall_ro]
confirm: 2s
sql: |
  WITH asked AS (
    SELECT s.master AS node FROM shard AS s
    JOIN collection AS c ON c.node = s.master AND c.collector = 'FUNCTION LIST' AND c.status = 'ok'
  ),
  code AS (
    SELECT f.name AS name, f.code_no AS code_no, MIN(f.node) AS holder, COUNT(*) AS holders
    FROM function_library AS f
    JOIN asked AS a ON a.node = f.node
    GROUP BY f.name, f.code_no
  ),
  -- Assume that the most common version of each function library is the correct one.
  usual AS (
    SELECT c.name AS name, c.code_no AS code_no, c.holder AS holder, c.holders AS holders
    FROM code AS c
    WHERE NOT EXISTS (
      SELECT 1 FROM code AS o
      WHERE o.name = c.name AND (o.holders > c.holders OR (o.holders = c.holders AND o.code_no < c.code_no))
    )
  )
  SELECT u.name AS library, u.holder AS holder, u.holders AS holders, (SELECT COUNT(*) FROM asked) AS masters,
    SUM(c.node IS NULL) AS lacking, SUM(c.node IS NOT NULL) AS different, MIN(a.node) AS node,
    GROUP_CONCAT(CASE WHEN c.node IS NULL THEN a.node END) AS lacking_nodes,
    CASE WHEN COUNT(c.node) = 0 THEN 'missing' WHEN COUNT(c.node) = COUNT(*) THEN 'differs' ELSE 'both' END AS how
  FROM usual AS u
  JOIN asked AS a
  LEFT JOIN function_library AS c ON c.name = u.name AND c.node = a.node
  WHERE c.node IS NULL OR c.code_no <> u.code_no
  GROUP BY u.name
message: The function library "{library}" {how}
impact: "If clients call these functions, FCALL fails or behaves differently for the keys of some masters."
words:
  how:
    missing: "is loaded on {holder:node} but missing on {node:node} ({lacking:plural(master)} affected)"
    differs: "has different code on {node:node} than on {holder:node} ({different:plural(master)} affected)"
    both: "is missing on {lacking:plural(master)} and has different code on {different:plural(master)}"
explain: |
  Functions (7.0+) are replicated like data. FUNCTION LOAD reaches one master and its replicas, but not the other
  masters. Each master needs the same libraries. New masters get them only from rcdoctor rebalance or redis-cli
  --cluster add-node. To check manually, run FUNCTION LIST WITHCODE on each master. redis-cli --cluster check does not
  check this.
breaks: [commands]
evidence:
  - source: FUNCTION LIST
    text: "{library}: the same on {holders} of {masters} masters, missing on {lacking}, different on {different}"
falsepositives:
  - "A rollout is in progress. rcdoctor checks twice to rule this out."
  - "Replicas get libraries from their master."
references:
  - "redis/redis#9899"
  - "redis/redis#11780"
  - "valkey-io/valkey#2005"
fix:
  - { title: load the function library on the masters that lack it, risk: safe, procedure: copy-library }
  - advice:
      - text: Show the code of the library.
        on: holder
        run: FUNCTION LIST LIBRARYNAME {library} WITHCODE
      - if: different
        run: FUNCTION LIST LIBRARYNAME {library} WITHCODE
      - text: Set LIBRARY_CODE to the library's code, and load it on the affected masters.
        if: not different
        on: lacking_nodes
        run: FUNCTION LOAD {LIBRARY_CODE}
      - text: "Decide which version is correct. Set LIBRARY_CODE to its code, and load it on all masters. The other
          versions will be overwritten."
        if: different
        on: all.masters
        run: FUNCTION LOAD REPLACE {LIBRARY_CODE}
