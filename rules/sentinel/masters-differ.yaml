title: Sentinels watch different servers under one name
severity: critical
applies: ">=3.0"
key: [name]
subjects: { one: node, other: node }
confirm: 2s
sql: |
  SELECT a.name AS name, MIN(a.master) AS one, MAX(a.master) AS other, COUNT(*) AS sentinels,
    (SELECT GROUP_CONCAT(w.node || ' → ' || w.master, ', ') FROM sentinel_master AS w WHERE w.name = a.name) AS views,
    (SELECT MIN(w.node) FROM sentinel_master AS w WHERE w.name = a.name) AS node
  FROM sentinel_master AS a
  GROUP BY a.name
  HAVING COUNT(DISTINCT a.master) > 1
message: "the Sentinels disagree on who is the master of {name}: {views}"
impact: "clients are sent to either server, and writes to the wrong one are lost"
explain: |
  A Sentinel hears of a failover from the others and follows the higher config epoch within seconds. One that keeps
  another address was set up with it (sentinel monitor names a server that is not in this group), or it can't hear the
  others.
  By hand: SENTINEL GET-MASTER-ADDR-BY-NAME NAME on each.
breaks: [sentinel_discovery]
evidence:
  - { source: "SENTINEL MASTERS", text: "{views}" }
falsepositives:
  - "A failover in progress: it is checked twice."
  - "Two groups of servers that were scanned together and share a name."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/"
fix:
  - advice: |
      If these are two installations with the same name, keep both masters: rename one, and reset all Sentinels.
      Otherwise find the real master: it has the replicas (INFO replication). On each Sentinel that has another one:
        redis-cli -u redis://SENTINEL SENTINEL REMOVE {name}
        redis-cli -u redis://SENTINEL SENTINEL MONITOR {name} MASTER-IP PORT QUORUM
tests:
  - name: two names for two masters
    given:
      sentinel_master: [{ node: "h:26379", name: main, master: "h:1" }, { node: "h:26379", name: cache, master: "h:9" }]
    expect: []
  - name: another group of the same Sentinels is not mentioned
    given:
      sentinel_master:
        - { node: "a:26379", name: cache, master: "h:7" }
        - { node: "h:26379", name: main, master: "h:1" }
        - { node: "h:26380", name: main, master: "h:9" }
    expect: [{ name: main, views: "h:26379 → h:1, h:26380 → h:9", node: "h:26379" }]
