title: Sentinels share an id
severity: error
applies: ">=3.0"
key: [id]
subjects: { node: node, master: shard }
sql: |
  WITH shared AS (
    SELECT s.id AS id, COUNT(*) AS sentinels, MIN(s.node) AS node, GROUP_CONCAT(s.node, ', ') AS places
    FROM sentinel AS s
    WHERE s.id IS NOT NULL
    GROUP BY s.id
    HAVING COUNT(*) > 1
  )
  SELECT s.id AS id, s.sentinels AS sentinels, s.node AS node, s.places AS places, MIN(m.master) AS master, MIN(m.name) AS name
  FROM shared AS s
  LEFT JOIN sentinel_master AS m ON m.node = s.node
  GROUP BY s.id
message: "{sentinels:plural(Sentinel has|Sentinels have)} the same id and count as one: {places}"
impact: "they ignore each other's votes, so none performs a failover"
explain: |
  A Sentinel generates its id at its first start and writes it into its configuration file. Copying the file or the machine copies the
  id. Sentinels with the same id mistake each other for themselves, and others believe that one Sentinel keeps moving.
  By hand: SENTINEL MYID on each; CLIENT LIST of a server shows connections named sentinel-ID-cmd, one for each Sentinel.
explains:
  - sentinel/sentinels-unaware
  - sentinel/sentinel-address-wrong
  - sentinel/quorum-unreachable
  - sentinel/quorum-too-high
  - sentinel/too-few-sentinels
  - sentinel/failover-failing
  - replication/master-down
evidence:
  - { source: "SENTINEL MYID of each", text: "{id}" }
falsepositives:
  - "One Sentinel that answers at two addresses."
references:
  - "redis/redis#4819"
fix:
  - advice: |
      On all but one: stop it, delete the line "sentinel myid" from its configuration file, and start it again; it generates a new id.
tests:
  - name: a configuration file that was copied twice
    given:
      sentinel: [{ node: "h:26379", id: cc, masters: 1 }, { node: "h:26380", id: cc, masters: 1 }, { node: "h:26381", id: cc, masters: 1 }]
      sentinel_master: [{ node: "h:26379", name: main, master: "h:1" }]
    expect: [{ node: "h:26379", sentinels: 3, places: "h:26379, h:26380, h:26381", id: cc, master: "h:1", name: main }]
  - name: each has its own
    given: { sentinel: [{ node: "h:26379", id: cc, masters: 1 }, { node: "h:26380", id: dd, masters: 1 }] }
    expect: []
  - name: two that did not tell theirs
    given: { sentinel: [{ node: "h:26379", masters: 1 }, { node: "h:26380", masters: 1 }] }
    expect: []
  - name: it is told with its own group
    given:
      sentinel: [{ node: "h:26379", id: cc, masters: 1 }, { node: "h:26380", id: cc, masters: 1 }]
      sentinel_master: [{ node: "h:26379", name: main, master: "h:1" }, { node: "g:1", name: cache, master: "a:1" }]
    expect: [{ node: "h:26379", sentinels: 2, master: "h:1", name: main }]
