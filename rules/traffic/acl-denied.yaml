title: A client lacks permissions for its commands
severity: error
applies: ">=3.0"
key: [client, node]
subjects: { node: node, client: about }
sql: |
  SELECT e.client AS client, e.node AS node, SUM(e.count) AS count, MIN(e.first_frame) AS first_frame,
    GROUP_CONCAT(DISTINCT e.command) AS commands,
    -- As ACL SETUSER takes it: +cluster|slots
    REPLACE(GROUP_CONCAT(DISTINCT '''+' || REPLACE(LOWER(e.command), ' ', '|') || ''''), ',', ' ') AS rights
  FROM traffic_error AS e
  WHERE e.code = 'NOPERM' AND e.command NOT IN ('PSYNC', 'SYNC', 'REPLCONF')
  GROUP BY e.client, e.node
message: "{client} may not use {commands} on {node:node}: {count:plural(refusal)} with NOPERM, first in frame {first_frame}"
impact: "these commands fail; the rest of the application may keep running and hide it"
explain: |
  The user of this client has no permission for the command, a key or a channel. In a cluster, clients also need the commands
  by which they learn the map (cluster|slots, cluster|shards), readonly for replicas, and asking during a reshard; on 6.2
  and later channels have to be granted, too.
explains:
  - traffic/moved-no-refresh
evidence:
  - { source: "{client} to {node:node}", text: "{commands} answered -NOPERM: frame {first_frame}" }
falsepositives:
  - "A replica whose user may not replicate: replica-no-permission covers it."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/security/acl/"
fix:
  - advice: |
      See what is refused, and give the user what it needs, on every node:
        redis-cli -u redis://{node} ACL LOG
        redis-cli -u redis://{node} ACL SETUSER NAME {rights}
tests:
  - name: SET is refused
    given:
      traffic_error:
        - { client: 10.0.0.9, node: "10.0.0.1:7001", command: SET, code: NOPERM, count: 3, first_frame: 9 }
        - { client: 10.0.0.9, node: "10.0.0.1:7001", command: SET, code: NOPERM, reason: x, count: 2, first_frame: 8 }
    expect: [{ client: 10.0.0.9, count: 5, commands: SET, first_frame: 8 }]
  - name: a replica's handshake, and another code
    given:
      traffic_error:
        - { client: 10.0.0.9, node: "10.0.0.1:7001", command: PSYNC, code: NOPERM, count: 3, first_frame: 9 }
        - { client: 10.0.0.9, node: "10.0.0.1:7001", command: GET, code: NOAUTH, count: 3, first_frame: 9 }
    expect: []
