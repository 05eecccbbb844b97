title: Keys can't be moved, because MIGRATE does not log in to the target
severity: warning
applies: ">=6.2"
key: [node, peer]
subjects: [node, peer]
sql: |
  SELECT o.node AS node, o.peer AS peer, COUNT(*) AS slots, MIN(o.slot) AS slot, c.failed AS failed,
    GROUP_CONCAT(DISTINCT e.error) AS errors, p.host AS peer_host, p.port AS peer_port
  FROM open_slot AS o
  JOIN command_stat AS c ON c.node = o.node AND c.command = 'migrate' AND c.failed > 0
  JOIN node AS p ON p.node = o.peer AND p.auth_required = 1
  JOIN error_stat AS e ON e.node = o.peer AND e.error IN ('NOAUTH', 'WRONGPASS', 'NOPERM') AND e.count > 0
  WHERE o.direction = 'migrating' AND o.keys_here IS NOT 0
  GROUP BY o.node, o.peer
message: "MIGRATE from {node:node} to {peer:node} failed {failed} times, and the target refuses logins ({errors}); slot {slot} is still open"
impact: "the reshard can't continue: {slots:plural(slot stays|slots stay)} half moved"
explain: |
  MIGRATE makes the source connect to the target as a client. Where the target requires a password, MIGRATE must be given one (AUTH, or AUTH2
  with a user since 6.0). redis-trib.rb sends none, redis-cli before 6.0 has no user support, and a user without permission to RESTORE
  is refused as well: "ERR Target instance replied with error: NOAUTH Authentication required".
  By hand: failed_calls of migrate in INFO commandstats of the source, errorstat_NOAUTH at the target.
explains: [slots/slot-migration-interrupted, slots/slot-open-migrating-only, auth/logins-refused]
evidence:
  - { source: "{node:node} INFO commandstats", text: "migrate failed_calls={failed}" }
  - { node: peer, info: errorstat_NOAUTH }
  - { node: peer, info: errorstat_WRONGPASS }
  - { node: peer, info: errorstat_NOPERM }
falsepositives:
  - "The target requires no password: then it failed for another reason."
  - "The slot is closed: the failures are old."
references:
  - "redis/redis#7166"
  - "redis/redis#7175"
  - "redis/redis#2866"
fix:
  - advice: |
      Move the rest with a login, then close the slot on both sides (redis-cli --cluster fix does both):
        redis-cli -u redis://{node} MIGRATE {peer_host} {peer_port} "" 0 5000 AUTH2 USER PASSWORD KEYS KEY1 KEY2 …
        redis-cli --user USER -a PASSWORD --cluster fix {node}
tests:
  - name: moved without a password
    given:
      open_slot: [{ node: "h:9001", slot: 42, direction: migrating, peer: "h:9002", partner_open: 1, keys_here: 5 }]
      command_stat: [{ node: "h:9001", command: migrate, calls: 3, failed: 3 }]
      node: [{ node: "h:9002", auth_required: 1, host: h, port: 9002 }]
      error_stat: [{ node: "h:9002", error: NOAUTH, count: 3 }]
    expect: [{ node: "h:9001", peer: "h:9002", errors: NOAUTH, failed: 3, slot: 42 }]
  - name: an open node, a slot that is closed, a failure of another kind
    given:
      open_slot:
        - { node: "h:9001", slot: 42, direction: migrating, peer: "h:9002", partner_open: 1, keys_here: 5 }
        - { node: "h:9003", slot: 43, direction: migrating, peer: "h:9004", partner_open: 1, keys_here: 5 }
      command_stat:
        - { node: "h:9001", command: migrate, calls: 3, failed: 3 }
        - { node: "h:9003", command: migrate, calls: 3, failed: 3 }
        - { node: "h:9005", command: migrate, calls: 3, failed: 3 }
      node:
        - { node: "h:9002", auth_required: 0 }
        - { node: "h:9004", auth_required: 1 }
      error_stat: [{ node: "h:9002", error: NOAUTH, count: 3 }, { node: "h:9004", error: BUSYKEY, count: 3 }]
    expect: []
