title: A replica's user may not replicate
severity: critical
applies: ">=3.0"
key: [replica, master]
subjects: { replica: from, master: to }
sql: |
  SELECT COALESCE(l.replica, l.client) AS replica, l.node AS master, l.count AS attempts, l.first_frame AS first_frame,
    l.first_at AS first_at, l.stream AS stream
  FROM traffic_login AS l
  WHERE l.is_replica = 1 AND l.outcome = 'no_permission'
    -- A connection whose start the capture lacks is one more of a replica that is named.
    AND NOT (
      l.replica IS NULL
      AND EXISTS (
        SELECT 1 FROM traffic_login AS k
        WHERE k.client = l.client AND k.node = l.node AND k.is_replica = 1 AND k.outcome = l.outcome AND k.replica IS NOT NULL
      )
    )
message: "{replica:node} logs in to {master:node} but may not replicate: {attempts:plural(attempt)}, first in frame {first_frame}"
impact: "the replica can't sync or take over; it retries forever"
explain: |
  The replica logs in with masteruser and masterauth, and its ACL user lacks one of the commands that a replica needs: PING,
  REPLCONF and PSYNC. The master answers -NOPERM. A replica that gets NOPERM for PING or REPLCONF continues; one that gets it
  for PSYNC can't.
explains:
  - traffic/masterdown
  - traffic/connection-churn
  - traffic/acl-denied
  - traffic/replica-refused
evidence:
  - { source: "{replica:node} to {master:node}, {first_at}", text: "answered -NOPERM: frame {first_frame}, tcp.stream eq {stream}" }
falsepositives:
  - "A client without permissions sends no REPLCONF; acl-denied covers it."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/security/acl/"
fix:
  - advice: |
      Give the user what a replica needs, on every master; NAME is the replica's masteruser:
        redis-cli -u redis://{master} ACL SETUSER NAME +psync +replconf +ping
        redis-cli -u redis://{master} ACL SAVE
tests:
  - name: the user lacks psync
    given:
      traffic_login: [{ client: 10.0.0.4, replica: "10.0.0.4:7004", node: "10.0.0.1:7001", is_replica: 1, outcome: no_permission, count: 3, first_frame: 5, stream: 0 }]
    expect: [{ replica: "10.0.0.4:7004", master: "10.0.0.1:7001", attempts: 3 }]
  - name: its port is not known
    given:
      traffic_login: [{ client: 10.0.0.4, node: "10.0.0.1:7001", is_replica: 1, outcome: no_permission, count: 3, first_frame: 5, stream: 0 }]
    expect: [{ replica: 10.0.0.4 }]
  - name: a client without rights, and a replica with a wrong password
    given:
      traffic_login:
        - { client: 10.0.0.4, node: "10.0.0.1:7001", is_replica: 0, outcome: no_permission, count: 3, first_frame: 5, stream: 0 }
        - { client: 10.0.0.4, node: "10.0.0.1:7001", is_replica: 1, outcome: wrong_password, count: 3, first_frame: 5, stream: 0 }
    expect: []
  - name: one connection began before the capture
    given:
      traffic_login:
        - { client: 10.0.0.4, replica: "10.0.0.4:7004", node: "10.0.0.1:7001", is_replica: 1, outcome: no_permission, count: 70, first_frame: 12, stream: 3 }
        - { client: 10.0.0.4, node: "10.0.0.1:7001", is_replica: 1, outcome: no_permission, count: 1, first_frame: 12, stream: 3 }
    expect: [{ replica: "10.0.0.4:7004" }]
  - name: who it is can't be told from others
    given:
      traffic_login:
        - { client: 10.0.0.4, node: "10.0.0.1:7001", is_replica: 1, outcome: no_permission, count: 1, first_frame: 12, stream: 3 }
        - { client: 10.0.0.5, replica: "10.0.0.4:7004", node: "10.0.0.1:7001", is_replica: 1, outcome: refused, count: 7, first_frame: 12, stream: 3 }
        - { client: 10.0.0.4, replica: "10.0.0.4:7004", node: "10.0.0.2:7001", is_replica: 1, outcome: refused, count: 7, first_frame: 12, stream: 3 }
        - { client: 10.0.0.4, replica: "10.0.0.4:7004", node: "10.0.0.1:7001", is_replica: 0, outcome: no_permission, count: 7, first_frame: 12, stream: 3 }
        - { client: 10.0.0.4, replica: "10.0.0.4:7004", node: "10.0.0.1:7001", is_replica: 1, outcome: refused, count: 7, first_frame: 12, stream: 3 }
    expect: [{ replica: 10.0.0.4 }]
  - name: another host and another master have named ones
    given:
      traffic_login:
        - { client: 10.0.0.4, node: "10.0.0.1:7001", is_replica: 1, outcome: no_permission, count: 1, first_frame: 12, stream: 3 }
        - { client: 10.0.0.5, replica: "10.0.0.5:7004", node: "10.0.0.1:7001", is_replica: 1, outcome: no_permission, count: 7, first_frame: 12, stream: 3 }
        - { client: 10.0.0.4, replica: "10.0.0.4:7005", node: "10.0.0.2:7001", is_replica: 1, outcome: no_permission, count: 7, first_frame: 12, stream: 3 }
    expect: [{ replica: 10.0.0.4 }, { replica: "10.0.0.5:7004" }, { replica: "10.0.0.4:7005" }]
