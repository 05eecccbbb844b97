title: Some Sentinels cannot communicate with each other
severity: error
applies: ">=3.0"
key: [node]
subjects: { node: node, master: shard }
confirm: 2s
sql: |
  SELECT p.peer AS node, m.name AS name, m.master AS master, COUNT(DISTINCT p.node) AS observers,
    MIN(IIF(p.down, p.node, NULL)) AS observer, a.user AS user,
    MAX(p.down AND a.result IN ('no_password', 'wrong_password', 'unknown_user', 'user_off')) AS lasting,
    CASE WHEN a.target IS NULL THEN 'blocked' WHEN a.result IN ('unknown_user', 'user_off') THEN 'user'
      ELSE 'password' END AS why,
    IIF(a.target IS NULL, n.port, NULL) AS blocked, IIF(TOTAL(p.down) = 0, 'predicted', NULL) AS "case",
    REPLACE(GROUP_CONCAT(DISTINCT p.node), ',', ' ') AS observer_nodes
  FROM sentinel_peer AS p
  JOIN sentinel_master AS m ON m.node = p.node AND m.name = p.name
  JOIN node AS n ON n.node = p.peer
  LEFT JOIN authentication AS a ON a.origin = p.node AND a.target = p.peer AND a.variant = 'running'
    AND n.state IN ('answered', 'no_password', 'wrong_password')
  WHERE a.result IN ('no_password', 'wrong_password', 'unknown_user', 'user_off')
    OR a.result = 'unknown' AND a.failing = 1
    -- An unreachable Sentinel is still running if its hello messages keep arriving through the monitored servers.
    OR p.down = 1 AND n.state IN ('timed_out', 'unreachable') AND p.hello_age_ms < 5000
      AND NOT EXISTS (SELECT 1 FROM sentinel AS s WHERE s.id = p.peer_id)
  GROUP BY p.peer
message: "The Sentinel {node:node} is unreachable from {observers:plural(other Sentinel)}"
cause: "{why}"
impact: "A Sentinel that is considered down cannot vote, so a failover may not get enough votes."
words:
  why:
    blocked: a firewall blocks its port, or it announces the wrong address
    password: the Sentinels use different passwords
    user: the user "{user}" is missing or disabled on that Sentinel
explain: |
  A Sentinel with its own requirepass requires that password from the other Sentinels, too. Sentinels authenticate to
  each other with sentinel sentinel-pass (and sentinel-user), or else their own requirepass. The simplest setup is one
  password on all Sentinels.
  Their user needs +ping and +sentinel|is-master-down-by-addr, also in Valkey. Without the second permission, SENTINEL
  CKQUORUM reports OK, but a failed master stays s_down and never becomes o_down (Redis 6.2 to 8.8, Valkey 9.1).
  To check manually: SENTINEL SENTINELS NAME on another Sentinel shows s_down for a running Sentinel. ACL LOG on a
  Sentinel shows the denied commands.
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
          Use the same requirepass on all Sentinels. On 6.2 and later, also set sentinel-pass, replacing
          SENTINEL_PASSWORD with that password.
        if: why = password
        on: observer_nodes
        run: SENTINEL CONFIG SET sentinel-pass {SENTINEL_PASSWORD}
      - text: Make the other Sentinels authenticate as a user that is enabled on every Sentinel. Replace SENTINEL_USER
          and SENTINEL_PASSWORD with that user's name and password.
        if: why = user
        on: observer_nodes
        run: SENTINEL CONFIG SET sentinel-user {SENTINEL_USER}
      - on: observer_nodes
        run: SENTINEL CONFIG SET sentinel-pass {SENTINEL_PASSWORD}
cases:
  predicted:
    message: "The Sentinel {node:node} would reject new connections from {observers:plural(other Sentinel)}"
    cause: "{why}"
    impact: "After the next reconnect, that Sentinel cannot vote, so a failover may not get enough votes."
    evidence: [{ source: "{node:node} ACL LIST", text: "the credentials of {observer_nodes} are not accepted" }]
  no_permission:
    title: Sentinels reject commands that other Sentinels need
    key: [name, user, permissions]
    sql: |
      SELECT a.name AS name, a.user AS user, a.missing AS permissions, MIN(m.master) AS master, MIN(a.target) AS node,
        COUNT(DISTINCT a.target) AS sentinels, REPLACE(GROUP_CONCAT(DISTINCT a.target), ',', ' ') AS nodes
      FROM authentication AS a
      JOIN sentinel_master AS m ON m.node = a.target AND m.name = a.name
      WHERE a.variant = 'running' AND a.missing <> '+ping'
      GROUP BY a.name, a.user, a.missing
    message: "{sentinels:plural(Sentinel rejects|Sentinels reject)} commands from the other Sentinels"
    cause: "the ACL user \"{user}\" lacks \"{permissions}\""
    impact: "The Sentinels may be unable to agree that the master \"{name}\" is down, which prevents a failover."
    evidence: [{ source: "{node:node} ACL LIST", text: "user {user} lacks {permissions}" }]
    fix:
      - advice:
          - text: Grant the missing permissions on the Sentinels. If the master is down, the Sentinels can then fail
              over.
            on: nodes
            run: ACL SETUSER {user} {permissions:words}
          - on: nodes
            run: ACL SAVE
  ping_denied:
    title: Sentinels reject PING from other Sentinels
    severity: warning
    key: [name, user]
    breaks: []
    sql: |
      SELECT a.name AS name, a.user AS user, MIN(m.master) AS master, MIN(a.target) AS node,
        COUNT(DISTINCT a.target) AS sentinels, REPLACE(GROUP_CONCAT(DISTINCT a.target), ',', ' ') AS nodes
      FROM authentication AS a
      JOIN sentinel_master AS m ON m.node = a.target AND m.name = a.name
      WHERE a.variant = 'running' AND a.missing = '+ping'
      GROUP BY a.name, a.user
    message: "{sentinels:plural(Sentinel rejects|Sentinels reject)} PING from the other Sentinels"
    cause: "the ACL user \"{user}\" lacks \"+ping\""
    impact: "These Sentinels can still vote, but are shown as s_down, and SENTINEL CKQUORUM does not count them."
    evidence: [{ source: "{node:node} ACL LIST", text: "user {user} lacks +ping" }]
    fix:
      - advice:
          - text: Grant the missing permission on the Sentinels.
            on: nodes
            run: ACL SETUSER {user} +ping
          - on: nodes
            run: ACL SAVE
  votes_denied:
    title: Sentinels reject commands that other Sentinels need
    subjects: []
    optional: [authentication]
    sql: |
      -- Sentinels ask each other for votes with SENTINEL IS-MASTER-DOWN-BY-ADDR.
      -- An ACL LOG entry for this command therefore shows that one Sentinel rejected another.
      SELECT l.node AS node, l.user AS user, l.object AS command, MAX(l.count) AS count
      FROM acl_log AS l
      WHERE l.object = 'sentinel|is-master-down-by-addr' AND l.age_seconds < 60
        AND l.node NOT IN (SELECT a.target FROM authentication AS a)
      GROUP BY l.node
    message: "The Sentinel {node:node} rejects commands from the other Sentinels"
    cause: "the ACL user \"{user}\" lacks \"+{command}\""
    impact: "The Sentinels may be unable to agree that a master is down, which prevents a failover."
    evidence: [{ source: "{node:node} ACL LOG", text: "{command} was denied {count:plural(time)}" }]
    fix:
      - advice:
          - text: Grant the missing permission, and repeat these commands on the other Sentinels.
            run: ACL SETUSER {user} +{command}
          - run: ACL SAVE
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
      SELECT a.target AS node, MIN(a.origin) AS other, a.user AS user, t.file AS file, f.file AS other_file
      FROM authentication AS a
      JOIN sentinel_monitor AS m ON m.node = a.target
      JOIN config_file AS t ON t.node = a.target
      JOIN config_file AS f ON f.node = a.origin
      WHERE a.purpose = 'sentinel_peer' AND a.variant = 'saved' AND a.result IN ('no_password', 'wrong_password')
      GROUP BY a.target
    message: "{node:node} requires a password that the Sentinel {other:node} does not have"
    evidence:
      - { source: "{file}", text: "the user {user} has a password" }
      - { source: "{other_file}", text: "sentinel-pass, or else requirepass, is missing or different" }
    fix:
      - advice:
          - text: Use the same requirepass in the config files of all Sentinels. If sentinel-pass is set, that password
              must be valid on all other Sentinels.
tests:
  - name: the user may vote, but not PING
    given:
      sentinel_master:
        - { node: "s:1", name: main, master: "b:1" }
        - { node: "s:2", name: main, master: "h:1" }
        - { node: "s:2", name: cache, master: "a:1" }
      authentication:
        - { origin: "s:1", target: "s:2", purpose: sentinel_peer, variant: running,
            name: main, user: peer, result: no_permission, missing: +ping }
        - { origin: "s:2", target: "s:1", purpose: sentinel_peer, variant: saved,
            name: main, user: peer, result: no_permission, missing: +ping }
    expect: [{ case: ping_denied, nodes: "s:2", master: "h:1" }]
  - name: the others reach it
    given:
      node: [{ node: "s:3", state: answered, auth_required: 1 }]
      sentinel_master: [{ node: "s:1", name: main, master: "h:1" }]
      sentinel_peer: [{ node: "s:1", name: main, peer: "s:3", down: 0 }]
      authentication:
        - { origin: "s:1", target: "s:3", purpose: sentinel_peer, variant: running, result: unknown, failing: 0 }
        - { origin: "s:1", target: "s:3", purpose: sentinel_peer, variant: saved, result: wrong_password }
        - { origin: "s:2", target: "s:3", purpose: sentinel_peer, variant: running, result: wrong_password }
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
      authentication:
        - { origin: "s:1", target: "s:3", purpose: sentinel_peer, variant: running, result: wrong_password }
        - { origin: "s:1", target: "s:4", purpose: sentinel_peer, variant: running, result: unknown, failing: 1 }
        - { origin: "s:1", target: "s:5", purpose: sentinel_peer, variant: running, result: no_permission, failing: 1 }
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
  - name: the connection has survived the disabling of its user, and another Sentinel is stopped
    given:
      node: [{ node: "s:2", state: answered }, { node: "s:3", state: refused }]
      sentinel_master: [{ node: "s:1", name: main, master: "h:1" }]
      sentinel_peer:
        - { node: "s:1", name: main, peer: "s:2", down: 0 }
        - { node: "s:1", name: main, peer: "s:3", down: 1, hello_age_ms: 900 }
      authentication:
        - { origin: "s:1", target: "s:2", purpose: sentinel_peer, variant: running, user: peer, result: user_off }
        - { origin: "s:1", target: "s:3", purpose: sentinel_peer, variant: running, user: peer, result: user_off }
    expect: [{ case: predicted, node: "s:2", why: user }]
  - name: the user may not ask for votes
    given:
      sentinel_master:
        - { node: "s:1", name: main, master: "h:1" }
        - { node: "s:2", name: main, master: "h:1" }
        - { node: "s:2", name: cache, master: "a:1" }
        - { node: "t:1", name: main, master: "b:1" }
      authentication:
        - { origin: "s:1", target: "s:2", purpose: sentinel_peer, variant: running,
            name: main, user: peer, result: no_permission, missing: +sentinel|is-master-down-by-addr }
        - { origin: "s:2", target: "s:1", purpose: sentinel_peer, variant: saved,
            name: main, user: peer, result: no_permission, missing: +sentinel|is-master-down-by-addr }
        - { origin: "s:2", target: "s:1", purpose: sentinel_peer, variant: running, name: main, result: accepted }
    expect: [{ case: no_permission, nodes: "s:2", master: "h:1", user: peer }]
  - name: in files, one Sentinel lacks the password
    given:
      sentinel_monitor: [{ node: "s:1" }, { node: "s:2" }]
      config_file: [{ node: "s:0", file: /0 }, { node: "s:1", file: /1 }, { node: "s:2", file: /2 }]
      authentication:
        - { origin: "s:2", target: "s:1", purpose: sentinel_peer, variant: saved, result: no_password }
        - { origin: "s:1", target: "s:2", purpose: sentinel_peer, variant: saved, result: accepted }
        - { origin: "s:1", target: "s:2", purpose: sentinel_peer, variant: running, result: no_password }
        - { origin: "s:1", target: "s:2", purpose: client, variant: saved, result: no_password }
        - { origin: "s:1", target: "s:0", purpose: sentinel_peer, variant: saved, result: no_password }
    expect: [{ case: in_files, node: "s:1", other: "s:2", file: /1, other_file: /2 }]
  - name: only ACL LOG shows the denial
    given:
      acl_log:
        - { node: "s:1", user: peer, object: sentinel|is-master-down-by-addr, count: 9, age_seconds: 1 }
        - { node: "s:2", user: peer, object: sentinel|is-master-down-by-addr, count: 9, age_seconds: 1 }
        - { node: "s:3", user: peer, object: sentinel|is-master-down-by-addr, count: 9, age_seconds: 900 }
        - { node: "s:3", user: peer, object: publish, count: 9, age_seconds: 1 }
      authentication: [{ origin: "s:1", target: "s:2", purpose: sentinel_peer, variant: running, result: accepted }]
    expect: [{ case: votes_denied, node: "s:1" }]
