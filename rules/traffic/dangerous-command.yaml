title: A client uses a command that can block a node or lose data
severity: warning
basis: observation
data_loss: true
key: [client, node, command]
subjects: { node: node, client: about }
sql: |
  SELECT c.client AS client, c.node AS node, c.command AS command, c.calls AS calls, c.first_frame AS first_frame,
    c.first_at AS first_at, c.stream AS stream,
    -- Calls that took less than 10 ms in total did not keep the node busy, so they do not explain a stall.
    IIF(c.replies = c.calls AND c.calls * c.max_us < 10000 AND c.command <> 'MONITOR', 'quick', NULL) AS "case"
  FROM traffic_command AS c
  WHERE c.dangerous = 1
    -- These commands are usually harmless. If they do cause harm, the rule admin-command reports it.
    AND c.command NOT IN ('CONFIG SET', 'FAILOVER', 'SCRIPT FLUSH', 'FUNCTION FLUSH')
    -- Sentinel sends REPLICAOF in every failover, so its commands are expected.
    AND NOT EXISTS (
      SELECT 1 FROM traffic_action AS a
      WHERE a.client = c.client AND a.node = c.node AND a.command = c.command AND a.by_sentinel = 1
    )
message: "{client} sent the dangerous command {command} {calls:plural(time)} to {node:node}"
impact: "Such commands can block, slow down or stop a node, change its role, or delete its data."
explain: |
  These commands are for administrators: KEYS, FLUSHALL, FLUSHDB, MONITOR, SAVE, SHUTDOWN, DEBUG, CLIENT PAUSE, SWAPDB,
  REPLICAOF, CLUSTER RESET and the like. In application traffic, they indicate either a mistake or manual
  administration. The time and the client address help to distinguish the two.
breaks: [speed, execution]
evidence:
  - { source: "{client} to {node:node}, {first_at}", text: "{command}: frame {first_frame}, tcp.stream eq {stream}" }
falsepositives:
  - "An administrator ran the command intentionally."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/security/acl/"
fix:
  - advice:
      - text: Use SCAN instead of KEYS in the application.
        if: command = KEYS
      - text: Use BGSAVE instead of SAVE.
        if: command = SAVE
      - text: Find out who sent {command} from {client}. If it was an application, remove the command from its code.
        if: not command = KEYS SAVE
cases:
  quick:
    breaks: []
