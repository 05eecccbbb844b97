title: A master came back empty, and its replicas copied that
severity: error
applies: ">=3.0"
for: replication
key: [master]
subjects: { master: shard }
sql: |
  SELECT m.node AS master, n.uptime_seconds AS uptime_seconds, n.keys AS keys, COUNT(*) AS replicas, MIN(r.node) AS replica,
    MAX(q.uptime_seconds) AS replica_seconds
  FROM member AS m
  JOIN node AS n ON n.node = m.node AND n.uptime_seconds < 86400
  JOIN persistence AS p ON p.node = m.node AND p.aof_enabled = 0 AND COALESCE(p.loaded_keys, 0) = 0
  JOIN config AS c ON c.node = m.node AND c.origin = 'live' AND c.name = 'save' AND c.value = ''
  JOIN replica_link AS r ON r.master = m.node AND r.status = 'up'
  LEFT JOIN log_event AS e ON e.node = m.node AND e.kind = 'started' AND e.count > 1
  -- A new group is started within seconds; only the log tells a restart from that.
  JOIN node AS q ON q.node = r.node AND q.uptime_seconds > n.uptime_seconds + CASE WHEN e.node IS NULL THEN 10 ELSE 0 END
  LEFT JOIN log_event AS s ON s.node = m.node AND s.kind = 'full-sync' AND s.since_start = 1
  -- One that was a replica in between has its data back.
  WHERE m.role = 'master' AND s.node IS NULL
  GROUP BY m.node
message: "{master:node} was restarted {uptime_seconds:duration} ago without any persistence, and {replicas:plural(replica)} copied its empty data"
impact: "everything written before is gone, from the replicas too ({keys:plural(key)} now)"
explain: |
  Replicas follow their master in everything, even into an empty data set. A master without RDB and AOF that is restarted at once, by
  systemd or a container platform, is empty and still the master: no Sentinel has noticed anything, and the replicas sync with it.
  By hand: uptime_in_seconds of the master is lower than that of its replicas, save is "" and appendonly no.
explains:
  - replication/master-restart-wipes-replicas
  - persistence/no-persistence-in-shard
evidence:
  - { node: master, info: uptime_in_seconds }
  - { node: master, config: save }
  - { node: master, config: appendonly }
  - { node: replica, info: uptime_in_seconds }
falsepositives:
  - "A cache that may start empty."
  - "A new master for replicas that were started before it."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/replication/"
fix:
  - advice: |
      Look for a copy: an old RDB or AOF, a backup, a replica that was disconnected. Copy it before anything syncs or saves.
      Then let the master save, so that a restart keeps the data:
        redis-cli -u redis://{master} CONFIG SET appendonly yes
        redis-cli -u redis://{master} CONFIG REWRITE
      Or delay its automatic restart until a replica has taken over: RestartSec= in the systemd unit, well above down-after-milliseconds of the Sentinels.
tests:
  - name: restarted at once by systemd
    given:
      node: [{ node: "h:1", keys: 3, uptime_seconds: 12 }, { node: "h:2", uptime_seconds: 900 }]
      member: [{ id: aa, node: "h:1", role: master }, { id: bb, node: "h:2", role: replica, master: "h:1" }]
      persistence: [{ node: "h:1", aof_enabled: 0 }]
      config: [{ node: "h:1", name: save, value: "", origin: live }]
      replica_link: [{ node: "h:2", master: "h:1", status: up }]
    expect: [{ master: "h:1", keys: 3, replicas: 1, replica: "h:2", uptime_seconds: 12 }]
  - name: all were started together
    given:
      node: [{ node: "h:1", keys: 3, uptime_seconds: 12 }, { node: "h:2", uptime_seconds: 13 }]
      member: [{ id: aa, node: "h:1", role: master }, { id: bb, node: "h:2", role: replica, master: "h:1" }]
      persistence: [{ node: "h:1", aof_enabled: 0 }]
      config: [{ node: "h:1", name: save, value: "", origin: live }]
      replica_link: [{ node: "h:2", master: "h:1", status: up }]
    expect: []
  - name: it saves
    given:
      node: [{ node: "h:1", keys: 3, uptime_seconds: 12 }, { node: "h:2", uptime_seconds: 900 }]
      member: [{ id: aa, node: "h:1", role: master }, { id: bb, node: "h:2", role: replica, master: "h:1" }]
      persistence: [{ node: "h:1", aof_enabled: 0 }]
      config: [{ node: "h:1", name: save, value: "3600 1", origin: live }]
      replica_link: [{ node: "h:2", master: "h:1", status: up }]
    expect: []
  - name: it has an AOF
    given:
      node: [{ node: "h:1", keys: 3, uptime_seconds: 12 }, { node: "h:2", uptime_seconds: 900 }]
      member: [{ id: aa, node: "h:1", role: master }, { id: bb, node: "h:2", role: replica, master: "h:1" }]
      persistence: [{ node: "h:1", aof_enabled: 1 }]
      config: [{ node: "h:1", name: save, value: "", origin: live }]
      replica_link: [{ node: "h:2", master: "h:1", status: up }]
    expect: []
