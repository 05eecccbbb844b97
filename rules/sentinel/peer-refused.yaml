title: Some Sentinels cannot communicate with each other
severity: error
applies: ">=3.0"
key: [node]
subjects: { node: node, master: shard }
confirm: 2s
sql: |
  SELECT p.peer AS node, MIN(m.name) AS name, MIN(m.master) AS master, COUNT(DISTINCT p.node) AS observers,
    MIN(p.node) AS observer,
    IIF(n.state IN ('timed_out', 'unreachable'), 'blocked', 'password') AS why,
    IIF(n.state IN ('timed_out', 'unreachable'), n.port, NULL) AS blocked,
    IIF(n.auth_required = 1, MIN(p.node), NULL) AS refused,
    REPLACE(GROUP_CONCAT(DISTINCT p.node), ',', ' ') AS observer_nodes
  FROM sentinel_peer AS p
  JOIN sentinel_master AS m ON m.node = p.node AND m.name = p.name
  JOIN node AS n ON n.node = p.peer
    AND (n.state IN ('answered', 'no_password', 'wrong_password') AND n.auth_required = 1
    -- Its hellos still arrive, through the servers that both watch.
    OR n.state IN ('timed_out', 'unreachable') AND p.hello_age_ms < 5000
    AND NOT EXISTS (SELECT 1 FROM sentinel AS s WHERE s.id = p.peer_id))
  WHERE p.down = 1
  GROUP BY p.peer
message: "The Sentinel {node:node} is unreachable from {observers:plural(other Sentinel)}"
cause: "{why}"
impact: "A Sentinel that is considered down cannot vote, so a failover may not get enough votes."
words:
  why:
    blocked: a firewall blocks its port, or it announces the wrong address
    password: the Sentinels use different passwords
explain: |
  A Sentinel with its own requirepass requires that password from the other Sentinels, too. Sentinels authenticate to
  each other with sentinel sentinel-pass (and sentinel-user), or else their own requirepass. The simplest setup is one
  password on all Sentinels.
  To check manually: SENTINEL SENTINELS NAME on another Sentinel shows s_down for a running Sentinel.
breaks: [sentinel_quorum]
explains: [sentinel/sentinel-down, sentinel/server-out-of-reach]
evidence:
  - { source: "{observer:node} SENTINEL SENTINELS {name}", text: "s_down" }
falsepositives:
  - "A Sentinel is briefly rejected while it restarts."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/"
fix:
  - advice:
      - text: Check that the Sentinel announces the correct address. Then, as root, open its port to the other
          Sentinels.
        if: why = blocked
        firewall: "{blocked}"
      - text: >-
          Use the same requirepass on all Sentinels. On 6.2 and later, also set that password for the connections
          between them (SENTINEL_PASSWORD in the command).
        if: why = password
        on: observer_nodes
        run: SENTINEL CONFIG SET sentinel-pass {SENTINEL_PASSWORD}
cases:
  timeline:
    optional: [sentinel]
    title: A Sentinel gets no response from the other Sentinels
    subjects: []
    explains: [sentinel/sentinel-down]
    sql: |
      SELECT s.node AS node, s.peer AS peer, s.count AS peers, s.file AS file
      FROM sequence AS s
      WHERE s.kind = 'peers-unanswered' AND NOT EXISTS (SELECT 1 FROM sentinel AS r WHERE r.node = s.node)
    message: The Sentinel {node:node} discovered the Sentinel {peer}, but apparently never received a reply from it
    evidence: [{ source: "{file}", text: "each +sentinel is followed by +sdown after the same delay" }]
    fix:
      - advice:
          - text: Test the other Sentinel from this Sentinel's host. If the test fails, check the firewall, the
              announced address and the password.
            on: peer
            run: PING
  in_files:
    subjects: [node, other]
    sql: |
      SELECT m.node AS node, MIN(o.node) AS other, p.file || ':' || p.line AS place, f.file AS other_file
      FROM sentinel_monitor AS m
      JOIN secret AS p ON p.node = m.node AND p.name = 'requirepass' AND p.is_set = 1 AND p.value_no IS NOT NULL
      JOIN sentinel_monitor AS o ON o.deployment = m.deployment AND o.name = m.name AND o.has_peer_password = 0
      JOIN config_file AS f ON f.node = o.node AND f.complete = 1
      LEFT JOIN secret AS q ON q.origin = f.file AND q.name = 'requirepass' AND q.is_set = 1
      WHERE q.node IS NULL OR q.value_no <> p.value_no
      GROUP BY m.node
    message: "{node:node} requires a password that the Sentinel {other:node} does not have"
    evidence:
      - { source: "{place}", text: "requirepass <set>" }
      - { source: "{other_file}", text: "requirepass is missing or different, and sentinel-pass is not set" }
    fix:
      - advice:
          - text: Use the same requirepass in the config files of all Sentinels.
tests:
  - name: the others reach it
    given:
      node: [{ node: "s:3", state: answered, auth_required: 1 }]
      sentinel_master: [{ node: "s:1", name: main, master: "h:1" }]
      sentinel_peer: [{ node: "s:1", name: main, peer: "s:3", down: 0 }]
    expect: []
  - name: only those that require it are named, ours or not, with the group that they share
    given:
      node:
        - { node: "s:3", state: answered, auth_required: 1 }
        - { node: "s:4", state: no_password, auth_required: 1 }
        - { node: "s:5", state: answered, auth_required: 0 }
      sentinel_master:
        - { node: "s:1", name: main, master: "h:1" }
        - { node: "s:1", name: cache, master: "a:1" }
        - { node: "s:2", name: main, master: "b:1" }
      sentinel_peer:
        - { node: "s:1", name: main, peer: "s:3", down: 1 }
        - { node: "s:1", name: main, peer: "s:4", down: 1 }
        - { node: "s:1", name: main, peer: "s:5", down: 1 }
    expect:
      - { node: "s:3", name: main, master: "h:1" }
      - { node: "s:4", name: main, master: "h:1",
          observer_nodes: "s:1" }
  - name: a firewall drops its port, and its hellos still arrive
    given:
      sentinel_peer: [{ node: "s:1", name: m, peer: "t:2", down: 1, hello_age_ms: 900 }]
      sentinel_master: [{ node: "s:1", name: m, master: "h:1" }]
      node: [{ node: "t:2", port: 2, state: timed_out }]
    expect: [{ node: "t:2", blocked: 2 }]
  - name: in a log, unless that Sentinel is asked itself
    given:
      sequence:
        - { kind: peers-unanswered, node: "s:1", peer: "s:2", count: 2 }
        - { kind: peers-unanswered, node: "s:3" }
        - { kind: tilt-loop, node: "s:4" }
      sentinel: [{ node: "s:3" }]
    expect: [{ case: timeline, node: "s:1" }]
  - name: in files, one Sentinel of three lacks the password
    given:
      sentinel_monitor:
        - { node: "s:1", deployment: d, name: a, has_peer_password: 0 }
        - { node: "s:2", deployment: d, name: a, has_peer_password: 0 }
        - { node: "s:3", deployment: d, name: a, has_peer_password: 0 }
      config_file:
        - { node: "s:1", file: /1, complete: 1 }
        - { node: "s:2", file: /2, complete: 1 }
        - { node: "s:3", file: /3, complete: 1 }
      secret:
        - { node: "s:1", origin: /1, name: requirepass, is_set: 1, value_no: 1 }
        - { node: "s:2", origin: /2, name: requirepass, is_set: 1, value_no: 1 }
        - { node: "s:3", origin: /3, name: requirepass, is_set: 0 }
        - { node: "s:1", origin: /1, name: sentinel, is_set: 1, value_no: 2 }
        - { node: "s:3", origin: /3, name: sentinel, is_set: 1, value_no: 2 }
    expect: [{ case: in_files, node: "s:1", other: "s:3" }, { case: in_files, node: "s:2", other: "s:3" }]
  - name: in files, peers of another deployment or master, with sentinel-pass, or with unknown settings
    given:
      sentinel_monitor:
        - { node: "s:1", deployment: d, name: a, has_peer_password: 0 }
        - { node: "s:2", deployment: e, name: a, has_peer_password: 0 }
        - { node: "s:3", deployment: d, name: b, has_peer_password: 0 }
        - { node: "s:4", deployment: d, name: a, has_peer_password: 1 }
        - { node: "s:5", deployment: d, name: a, has_peer_password: 0 }
        - { node: "s:6", deployment: e, name: a, has_peer_password: 0 }
      config_file:
        - { node: "s:2", file: /2, complete: 1 }
        - { node: "s:3", file: /3, complete: 1 }
        - { node: "s:4", file: /4, complete: 1 }
        - { node: "s:5", file: /5, complete: 0 }
      secret:
        - { node: "s:1", origin: /1, name: requirepass, is_set: 1, value_no: 1 }
        - { node: "s:3", origin: /3, name: requirepass, is_set: 0, value_no: 0 }
        - { node: "s:6", origin: /6, name: requirepass, is_set: 1 }
    expect: []
