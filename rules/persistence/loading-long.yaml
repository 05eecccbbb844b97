title: A node is still loading its data
severity: warning
basis: observation
key: [node]
subjects: [node]
confirm: 2s
sql: |
  SELECT n.node AS node, COALESCE(p.loading_percent, 0) AS percent, p.loading_eta_seconds AS eta_seconds,
    MIN(s.node) AS sentinel, MIN(s.name) AS name,
    CASE WHEN s.node IS NOT NULL THEN 'sentinel' WHEN n.role = 'replica' THEN 'replica' ELSE 'master' END AS effect
  FROM server_status AS t
  JOIN node AS n ON n.node = t.node
  LEFT JOIN persistence AS p ON p.node = n.node
  LEFT JOIN sentinel_master AS s ON s.master = n.node AND s.down = 0
  WHERE t.loading
  GROUP BY n.node
message: "{node:node} is loading its data from disk and replies with LOADING errors until it finishes"
impact: "{effect}."
words:
  effect:
    sentinel: "The node serves no requests while loading. The Sentinels do not fail it over, because they accept LOADING
      as a valid reply"
    replica: The replica serves no reads while loading. This is normal after a full sync
    master: Requests fail until loading finishes, unless a replica has been promoted
explain: |
  A server loads its RDB file or AOF at startup, and a replica loads an RDB file after a full sync. This takes a few
  seconds per GB. Meanwhile the server accepts only a few commands, and rarely responds on the cluster bus. If loading
  takes longer than cluster-node-timeout, the other nodes mark the node FAIL and its replica is promoted, as intended.
  To check manually: loading_loaded_perc and loading_eta_seconds in INFO persistence.
breaks: [replication]
explains: [topology/node-slow, clients/shard-unavailable]
evidence:
  - { node: node, info: loading_loaded_perc }
  - { node: node, info: loading_eta_seconds }
  - { node: node, info: loading_total_bytes }
falsepositives:
  - "Loading that completes within two seconds is not reported."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/persistence/"
fix:
  - advice:
      - text: Wait until the dataset is loaded (loading_eta_seconds shows the remaining time). Restarting the server
          only makes loading start over.
        run: INFO persistence
      - text: If you can't wait, promote a replica. Writes that the replica has not received are lost.
        if: sentinel
        on: sentinel
        run: SENTINEL FAILOVER {name}
        optional: true
cases:
  capture:
    title: A node rejected requests while it loaded its data
    basis: observation
    parameters:
      seconds: { default: 1, unit: "s", meaning: "time for which a node in a capture may reply with LOADING" }
    sql: |
      SELECT e.node AS node, SUM(e.count) AS count, COUNT(DISTINCT e.client) AS clients,
        CAST(MAX(e.seconds) AS INTEGER) AS seconds, MIN(e.first_frame) AS first_frame, NULL AS sentinel, NULL AS name,
        MAX(e.last_frame) AS last_frame, MIN(e.is_over) AS is_over
      FROM traffic_error AS e
      -- A loading master also replies LOADING to the PING, PSYNC and SYNC of its replicas.
      -- Another rule reports those errors, so count only the errors that clients receive.
      LEFT JOIN resync AS r ON r.replica = e.client AND r.master = e.node AND e.command = 'PING'
      WHERE e.code = 'LOADING' AND e.command NOT IN ('PSYNC', 'SYNC') AND r.replica IS NULL
      GROUP BY e.node
      HAVING MAX(e.seconds) >= :seconds
    message: >-
      {node:node} was loading its data for at least {seconds:duration} ({count:plural(LOADING error)}, first in
      frame {first_frame})
    impact: Requests to the node fail while it loads its data.
    evidence: [{ source: "{node:node}", text: "-LOADING for {clients:plural(client)}: first in frame {first_frame}" }]
