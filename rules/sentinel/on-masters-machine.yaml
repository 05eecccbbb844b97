title: Too many Sentinels run on the master's host
severity: warning
harm: later
applies: ">=3.0"
key: [name]
subjects: { master: shard }
sql: |
  WITH seen AS (
    SELECT n.node AS node, COALESCE(h.machine, n.host) AS machine, h.node IS NOT NULL AS is_found,
      MAX(h.node IS NOT NULL) OVER () AS any_found
    FROM node AS n
    LEFT JOIN host_process AS h ON h.node = n.node
    WHERE n.state IS NOT 'refused'
  ),
  -- A server's process shows which host it runs on. If rcdoctor found only some processes, skip the other servers.
  place AS (SELECT s.node AS node, s.machine AS machine FROM seen AS s WHERE s.is_found = s.any_found)
  SELECT m.name AS name, m.master AS master, MAX(m.sentinels) AS sentinels, SUM(p.machine = q.machine) AS here,
    q.machine AS machine, MIN(m.node) AS node,
    MAX(m.down) AS master_down
  FROM sentinel_master AS m
  JOIN place AS p ON p.node = m.node
  JOIN place AS q ON q.node = m.master
  -- Skip deployments on a single host, because a test setup has no other host for the Sentinels.
  WHERE (SELECT COUNT(DISTINCT o.machine) FROM place AS o) > 1
  GROUP BY m.name, m.master
  -- A deployment with fewer than three Sentinels is reported by another rule.
  HAVING MAX(m.sentinels) > 2 AND (MAX(m.sentinels) - SUM(p.machine = q.machine)) * 2 <= MAX(m.sentinels)
message: "Host \"{machine}\" runs both the master \"{name}\" and {here} of its Sentinels"
impact: "If that host fails, the remaining Sentinels have no majority and cannot promote a replica."
explain: |
  Sentinels have to survive a failure of the master's host. More than half of them must run on hosts other than the
  master's, whichever server is the master.
  To check manually: compare the addresses returned by SENTINEL SENTINELS NAME and SENTINEL GET-MASTER-ADDR-BY-NAME
  NAME.
evidence:
  - { source: "{node:node} SENTINEL SENTINELS {name}", text: "{here} of {sentinels} on {machine}" }
falsepositives:
  - "Containers that use the address of one host, but run on different hosts."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/"
fix:
  - advice:
      - text: Move Sentinels to other hosts, one at a time. Start each new Sentinel before you stop the old one.
      - text: Then, while the master is up, make the remaining Sentinels forget the old ones.
        if: not master_down
        on: all.sentinels
        run: SENTINEL RESET {name}
tests:
  - name: all three on the master's host, a replica elsewhere
    given:
      node:
        - { node: "a:1", host: a }
        - { node: "b:1", host: b }
        - { node: "a:26379", host: a }
        - { node: "a:26380", host: a }
        - { node: "a:26381", host: a }
      sentinel_master:
        - { node: "a:26379", name: main, master: "a:1", sentinels: 3, down: 0 }
        - { node: "a:26380", name: main, master: "a:1", sentinels: 3 }
        - { node: "a:26381", name: main, master: "a:1", sentinels: 3 }
    expect: [{ name: main, master: "a:1", sentinels: 3, here: 3, machine: a, node: "a:26379", master_down: 0 }]
  - name: one on each host
    given:
      node:
        - { node: "a:1", host: a }
        - { node: "a:26379", host: a }
        - { node: "b:26379", host: b }
        - { node: "c:26379", host: c }
      sentinel_master:
        - { node: "a:26379", name: main, master: "a:1", sentinels: 3 }
        - { node: "b:26379", name: main, master: "a:1", sentinels: 3 }
        - { node: "c:26379", name: main, master: "a:1", sentinels: 3 }
    expect: []
  - name: three on one host for practice
    given:
      node:
        - { node: "a:1", host: a }
        - { node: "a:26379", host: a }
        - { node: "a:26380", host: a }
        - { node: "a:26381", host: a }
      sentinel_master:
        - { node: "a:26379", name: main, master: "a:1", sentinels: 3 }
        - { node: "a:26380", name: main, master: "a:1", sentinels: 3 }
        - { node: "a:26381", name: main, master: "a:1", sentinels: 3 }
    expect: []
  - name: two Sentinels are too few wherever they run
    given:
      node: [{ node: "a:1", host: a }, { node: "b:1", host: b }, { node: "a:26379", host: a }]
      sentinel_master: [{ node: "a:26379", name: main, master: "a:1", sentinels: 2 }]
    expect: []
  - name: hosts that were examined go by their names
    given:
      node:
        - { node: "a:1", host: a }
        - { node: "b:1", host: b }
        - { node: "x:26379", host: x }
        - { node: "y:26379", host: "y" }
        - { node: "z:26379", host: z }
      host_process:
        - { node: "a:1", machine: db1 }
        - { node: "x:26379", machine: db1 }
        - { node: "y:26379", machine: db1 }
        - { node: "z:26379", machine: db3 }
      sentinel_master:
        - { node: "x:26379", name: main, master: "a:1", sentinels: 3 }
        - { node: "y:26379", name: main, master: "a:1", sentinels: 3 }
        - { node: "z:26379", name: main, master: "a:1", sentinels: 3 }
    expect: [{ name: main, here: 2, machine: db1 }]
  - name: a replica that is down goes by its address only
    given:
      node:
        - { node: "a:1", host: a, state: answered }
        - { node: "a:2", host: a, state: refused }
        - { node: "a:26379", host: a, state: answered }
        - { node: "a:26380", host: a, state: answered }
        - { node: "a:26381", host: a, state: answered }
      host_process:
        - { node: "a:1", machine: db1 }
        - { node: "a:26379", machine: db1 }
        - { node: "a:26380", machine: db1 }
        - { node: "a:26381", machine: db1 }
      sentinel_master: [{ node: "a:26379", name: main, master: "a:1", sentinels: 3 }]
    expect: []
