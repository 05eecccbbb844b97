title: Sentinels run with the same id
severity: critical
applies: ">=2.8"
key: [id]
subjects: [master, sentinel]
sql: |
  SELECT s.run_id AS id, s.master AS master, MIN(s.name) AS name, COUNT(DISTINCT s.sentinel) AS count,
    MIN(s.sentinel) AS sentinel, REPLACE(GROUP_CONCAT(DISTINCT s.sentinel), ',', ', ') AS sentinels, MIN(s.first_frame) AS frame
  FROM traffic_sentinel AS s
  -- One that has moved to another address does not go back.
  WHERE s.twin IS NOT NULL
  GROUP BY s.run_id
  HAVING COUNT(DISTINCT s.sentinel) >= 2
message: "{count:plural(Sentinel runs|Sentinels run)} with the same id ({sentinels}): they count as one, so they never agree on a failover of {master:node}"
impact: "if the master fails, no replica takes over"
explain: |
  A Sentinel writes its id (sentinel myid) into its config file at the first start. Copying that file, or an image or machine in which a Sentinel has
  run, copies the id. A Sentinel drops an address that another one with the same id had, and ignores messages with its own id. So each sees no others, and
  neither the quorum nor a majority is ever reached.
explains:
  - traffic/sentinel-no-failover
  - traffic/server-gone
  - traffic/host-unreachable
  - traffic/connect-refused
  - traffic/connect-unanswered
  - traffic/connection-churn
  - traffic/masterdown
evidence:
  - { source: "messages of the Sentinels", text: "{sentinels} say that they are {id}: first in frame {frame}" }
falsepositives:
  - "A Sentinel that was given another address: it speaks from the new one only."
  - "A Sentinel with several addresses: it uses one of them for each server."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/"
fix:
  - advice: |
      On all of these Sentinels but one: stop it, delete the line "sentinel myid" from its config file, and start it again; it generates a new
      id.
      Then see whether they know each other, on each:
        redis-cli -p 26379 SENTINEL CKQUORUM {name}
tests:
  - name: three from one image
    given:
      traffic_sentinel:
        - { sentinel: "10.0.0.5:26379", run_id: aa, twin: "10.0.0.7:26379", name: shop, master: "10.0.0.1:6379", first_frame: 4 }
        - { sentinel: "10.0.0.6:26379", run_id: aa, twin: "10.0.0.5:26379", name: shop, master: "10.0.0.1:6379", first_frame: 5 }
        - { sentinel: "10.0.0.7:26379", run_id: aa, twin: "10.0.0.6:26379", name: shop, master: "10.0.0.1:6379", first_frame: 6 }
    expect: [{ id: aa, count: 3, master: "10.0.0.1:6379", frame: 4 }]
  - name: one that has moved, and others
    given:
      traffic_sentinel:
        - { sentinel: "10.0.0.5:26379", run_id: aa, name: shop, master: "10.0.0.1:6379", first_frame: 4 }
        - { sentinel: "10.0.0.6:26379", run_id: aa, twin: "10.0.0.5:26379", name: shop, master: "10.0.0.1:6379", first_frame: 5 }
        - { sentinel: "10.0.0.7:26379", run_id: bb, name: shop, master: "10.0.0.1:6379", first_frame: 6 }
    expect: []
