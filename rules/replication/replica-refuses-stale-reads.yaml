title: A replica without its master refuses reads
severity: warning
applies: ">=3.0"
key: [replica]
subjects: { replica: from, master: to }
topics: [MASTERDOWN, replica-serve-stale-data]
confirm: 2s
sql: |
  SELECT l.node AS replica, l.master AS master, l.down_seconds AS down_seconds
  FROM replica_link AS l
  JOIN config AS c ON c.node = l.node AND c.origin = 'live' AND c.name = 'replica-serve-stale-data' AND c.value = 'no'
  WHERE l.status = 'down'
message: "{replica:node} answers reads with MASTERDOWN while {master:node} is unreachable"
impact: "clients that read from replicas get errors from this one"
explain: |
  With replica-serve-stale-data no, a replica whose link is down answers nearly everything with MASTERDOWN instead of
  old values. That is a choice; it hurts clients that read from replicas (READONLY).
explains:
  - clients/commands-refused
  - config/running-differs-from-file
  - config/critical-config-drift
evidence:
  - { node: replica, info: master_link_status }
  - { node: replica, config: replica-serve-stale-data }
falsepositives:
  - "Nobody reads from replicas."
  - "The link is up."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/replication/"
fix:
  - advice: |
      Repair the link. If stale values are better than none:
        redis-cli -u redis://{replica} CONFIG SET replica-serve-stale-data yes
tests:
  - name: the link is down
    given:
      replica_link: [{ node: "h:9004", master: "h:9001", status: down, down_seconds: 60 }]
      config: [{ node: "h:9004", name: replica-serve-stale-data, value: "no", origin: live }]
    expect: [{ replica: "h:9004", master: "h:9001" }]
  - name: the link is up
    given:
      replica_link: [{ node: "h:9004", master: "h:9001", status: up }]
      config: [{ node: "h:9004", name: replica-serve-stale-data, value: "no", origin: live }]
    expect: []
  - name: it serves what it has
    given:
      replica_link: [{ node: "h:9004", master: "h:9001", status: down }]
      config: [{ node: "h:9004", name: replica-serve-stale-data, value: "yes", origin: live }]
    expect: []
