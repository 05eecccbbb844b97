title: At least half of the masters are down, so no replica can be elected
severity: critical
basis: observation
fix_kind: repair
client_effect: slots_down
for: cluster
obstacles: [no_votes, master_down]
key: []
subjects: []
confirm: 2s
sql: |
  WITH owner AS (
    SELECT m.node AS node, COALESCE(a.reason IN ('stopped', 'removed') OR a.reason = 'hung' AND a.suspected, 0) AS dead,
      COALESCE(a.may_serve AND a.suspected, 0) AS silent, a.lasting AS lasting
    FROM member AS m
    LEFT JOIN absent_member AS a ON a.id = m.id
    WHERE m.slot_count > 0
  )
  SELECT COUNT(*) AS owners, SUM(o.dead OR o.silent) AS lost, COUNT(*) / 2 + 1 AS needed,
    GROUP_CONCAT(CASE WHEN o.dead OR o.silent THEN o.node END, ' ') AS nodes,
    GROUP_CONCAT(CASE WHEN o.dead OR o.silent THEN o.node END, ',') AS lost_list,
    GROUP_CONCAT(CASE WHEN o.dead OR o.silent THEN o.node END, ', ') AS names,
    IIF(SUM(o.dead OR o.silent) <= 3, 'few', 'many') AS which, TOTAL(o.lasting) * 2 >= COUNT(*) AS lasting
  FROM owner AS o
  -- Skip clusters with fewer than three masters, which lose their majority whenever a master fails. The rule
  -- failover-stuck reports these clusters.
  HAVING COUNT(*) >= 3 AND lost * 2 >= COUNT(*)
    -- If at least half of the masters may still be running behind a network partition, the rule minority-side reports
    -- the outage instead.
    AND (SUM(o.silent) * 2 < COUNT(*) OR SUM(o.dead) * 2 >= COUNT(*))
message: "{lost} of {owners} masters are down{which}. A failover requires the votes of {needed} running masters"
impact: "The cluster cannot mark nodes as failed or promote replicas. The affected slots stay down until enough masters
  return."
words:
  which: { few: " ({names})", many: "" }
  nodes:
    unheard: "not seen in the capture"
explain: |
  A master is marked as failed, and its replica elected, only with the votes of more than half of the masters that own
  slots. Here too few masters are available. The remaining masters mark the unreachable ones as PFAIL (fail?) and wait,
  even if healthy replicas are available. Masters without slots have no vote and do not count. If most masters share a
  host or zone, one outage removes the majority, so spread the masters over at least three hosts or zones.
  To check manually: CLUSTER NODES on a surviving node shows several masters with fail? and none with fail, and CLUSTER
  INFO shows a large cluster_slots_pfail.
breaks: [responses, election]
explains: [topology/machine-unreachable, topology/shard-down]
evidence:
  - { source: "CLUSTER NODES of the responding nodes", text: "masters with slots that are down: {nodes}" }
falsepositives:
  - "The masters are unreachable but may still be running. See minority-side."
  - "Masters that reject the password or are busy are alive."
  - "The capture ends at the moment of the failure."
references:
  - "bitnami/charts#15698"
  - "redis/redis#6424"
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - title: "restart or replace the nodes that are down, using the most recent data"
    risk: destructive
    procedure: recover-nodes
  - advice:
      - text: Start each stopped master, but only if its data files are current, because replicas copy whatever their
          master loads. Failovers resume once a majority of the masters is running.
      - text: With SSH access to the hosts, rcdoctor can examine the data files and plan which servers to start.
        if: not in container
        rcdoctor: fix {all.seed} --ssh
      - text: If the masters may still be serving clients on the other side of a network partition, do not promote their
          replicas.
      - text: If the masters are permanently lost, review the plan for promoting their replicas. Writes that were not
          replicated will be lost.
        rcdoctor: fix {all.seed} --gone {lost_list}
cases:
  capture:
    title: At least half of the masters are silent at the capture point
    basis: observation
    parameters:
      seconds: { default: 3, unit: "s", meaning: "time without messages after which a master counts as down" }
    client_effect: none
    sql: |
      WITH ending AS (
        SELECT n.cluster AS cluster, MAX(n.last_s) AS s, COUNT(*) OVER () AS clusters
        FROM bus_node AS n GROUP BY n.cluster
      ),
      master AS (
        SELECT b.node AS node, e.s - b.last_s >= :seconds AS gone, b.last_frame AS frame, b.last_at AS at,
          e.cluster AS cluster, IIF(e.clusters = 1, c.unheard, 0) AS unheard
        FROM bus_node AS b JOIN ending AS e ON e.cluster IS b.cluster JOIN bus_coverage AS c
        WHERE b.slot_count > 0
          -- Skip a master that was replaced in a failover, because a former master no longer votes.
          AND NOT EXISTS (SELECT 1 FROM bus_node AS o
            WHERE o.slots = b.slots AND o.config_epoch > b.config_epoch AND o.cluster IS b.cluster)
          -- An isolated host also hears no masters, so nodes on two hosts must report the cluster as down.
          AND (SELECT COUNT(DISTINCT n.host) FROM bus_node AS n
            WHERE n.cluster_down = 1 AND e.s - n.last_s < :seconds AND n.cluster IS b.cluster) >= 2
      )
      SELECT SUM(m.gone) + m.unheard AS lost, COUNT(*) + m.unheard AS owners,
        COALESCE(GROUP_CONCAT(CASE WHEN m.gone THEN m.node END, ', '), 'unheard') AS nodes,
        MIN(CASE WHEN m.gone THEN m.frame END) AS frame, MIN(CASE WHEN m.gone THEN m.at END) AS at
      FROM master AS m
      GROUP BY m.cluster
      HAVING (SUM(m.gone) + m.unheard) * 2 >= COUNT(*) + m.unheard AND SUM(m.gone) + m.unheard >= 2
    message: "{lost} of {owners} masters are silent on the cluster bus ({nodes}). They have stopped, hang, or run
      behind a network partition"
    impact: "Nodes that can't reach a majority of the masters reject requests for keys and can't fail over."
    evidence:
      - { source: "the cluster bus, {at}", text: "no further messages: {nodes}, the first after frame {frame}" }
    fix:
      - advice:
          - text: Check whether the silent masters are running. Do not promote their replicas while these masters may
              still serve clients.
            rcdoctor: scan {all.seed}
          - text: Start each stopped master, but only if its data files are current, because replicas copy whatever
              their master loads.
    breaks: [responses, network, slot_owners]
    explains: [traffic/server-gone, traffic/server-stall]
