title: Sentinels of the same master have not discovered each other
severity: error
basis: observation
predicts_startup: true
key: [node, name]
subjects: { node: node, master: shard }
confirm: 2s
sql: |
  SELECT a.node AS node, a.name AS name, a.master AS master, COUNT(*) AS unknown, MIN(b.node) AS other,
    MIN(b.name) AS other_name, IIF(MIN(b.name) <> a.name, 'names', 'no_hello') AS why
  FROM sentinel_master AS a
  JOIN sentinel_master AS b ON b.master = a.master AND b.node <> a.node
  JOIN sentinel AS s ON s.node = b.node
  WHERE NOT EXISTS (
    SELECT 1 FROM sentinel_peer AS p WHERE p.node = a.node AND p.name = a.name AND (p.peer = b.node OR p.peer_id = s.id)
  )
    AND a.node NOT IN (SELECT t.node FROM collection AS t
      WHERE t.status = 'timed_out' OR t.status = 'denied' AND t.collector = 'SENTINEL MASTERS')
  GROUP BY a.node, a.name, a.master
message: "The Sentinel {node:node} has not discovered the Sentinel {other:node}, although both monitor the same master"
cause: "{why}"
impact: "The Sentinels count votes separately. They may never agree on a failover, or may perform it twice."
words:
  why:
    names: "they use different master names, \"{name}\" and \"{other_name}\""
    no_hello: their pub/sub discovery messages are not delivered
explain: |
  Every two seconds each Sentinel publishes a hello message on the channel __sentinel__:hello of the master and its
  replicas, with its address and the name of the master. A Sentinel is not discovered if it uses a different master
  name, has no access to the channel, or cannot authenticate.
  To check manually: run SENTINEL SENTINELS NAME on both Sentinels, and ACL LOG on the master.
symptom_of: [sentinel_discovery]
breaks: [sentinel_quorum]
explains: [sentinel/quorum-unreachable]
evidence:
  - { source: "{node:node} SENTINEL SENTINELS {name}", text: "without {other}" }
falsepositives:
  - "The Sentinel was started within the last few seconds."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/"
fix:
  - advice:
      - text: Monitor the master under the same name on all Sentinels. Keep the name that your clients use.
        if: why = names
      - text: Check whether the master refuses the Sentinels' password or their access to the hello channel.
        if: why = no_hello
        on: master
        run: ACL LOG
      - text: >-
          If access is denied, allow the Sentinels' user to publish and subscribe. Replace SENTINEL_USER with the name
          of that user.
        if: why = no_hello
        on: master.shard
        run: ACL SETUSER {SENTINEL_USER} allchannels +publish +subscribe
      - on: master.shard
        run: ACL SAVE
