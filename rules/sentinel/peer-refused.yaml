title: Some Sentinels cannot communicate with each other
severity: error
basis: observation
obstacles: [link_refused, no_connection]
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
    OR p.down = 1 AND is_unreachable(n.state) AND p.hello_age_ms < 5000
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
      - text: Use the same requirepass in the config files of all Sentinels. It takes effect at their next start, during
          which the others must still reach the quorum. If the other Sentinels have a sentinel-pass (6.2 and later), set
          it to that password, SENTINEL_PASSWORD.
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
    basis: observation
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
    basis: observation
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
    basis: observation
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
    basis: inferred_cause
    rests_on: the times at which the Sentinel marked its peers as down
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
    basis: observation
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
