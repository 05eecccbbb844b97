title: A client keeps being redirected and never fetches the slot map
severity: error
applies: ">=3.0"
key: [client]
subjects: { node: about, client: about }
parameters:
  minimum: { default: 20, unit: "redirections", meaning: "fewer of them are the start of a client or the end of a failover" }
sql: |
  SELECT r.client AS client, MIN(r.node) AS node, SUM(r.count) AS count, COUNT(DISTINCT r.node) AS nodes,
    MIN(r.first_frame) AS first_frame, MIN(r.stream) AS stream
  FROM redirect AS r
  WHERE r.kind = 'moved'
    AND NOT EXISTS (SELECT 1 FROM traffic_peer AS p WHERE p.client = r.client AND p.map_reads > 0)
    -- That nobody asked can be told only if nothing of what this host sent is missing.
    AND NOT EXISTS (SELECT 1 FROM flow AS f WHERE f.client_host = r.client AND (f.holes > 0 OR f.one_sided = 1))
  GROUP BY r.client
  HAVING SUM(r.count) >= :minimum
message: "{client} got MOVED {count:plural(time)} and never asked for the slot map, first in frame {first_frame}"
impact: "each such request takes two round trips, or fails if the client does not handle MOVED"
explain: |
  A cluster client learns with CLUSTER SLOTS, SHARDS or NODES which node has which slot, and does so again when MOVED tells it
  that its map is stale. This one never did while the capture ran, on any of its connections: a client without cluster support,
  one behind a proxy that hides the cluster, or one whose user may not use CLUSTER.
explains:
  - traffic/wrong-node
evidence:
  - { source: "{client} to {node:node}", text: "MOVED {count:plural(time)}: first in frame {first_frame}, tcp.stream eq {stream}" }
falsepositives:
  - "A handful of MOVED after a failover or a reshard."
  - "A client that asks another node for the map: all nodes of the capture are checked."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - advice: |
      Use the cluster class of the client library (RedisCluster, JedisCluster, NewClusterClient, …), redis-cli -c, and give its
      user permission to ask: ACL SETUSER NAME +cluster|slots +cluster|shards +cluster|nodes
tests:
  - name: sixty MOVED and no question
    given:
      redirect:
        - { client: 10.0.0.9, node: "10.0.0.1:7001", kind: moved, slot: 5, target: "10.0.0.2:7001", count: 12, first_frame: 5, stream: 0 }
        - { client: 10.0.0.9, node: "10.0.0.1:7001", kind: moved, slot: 6, target: "10.0.0.2:7001", count: 8, first_frame: 9, stream: 0 }
      traffic_peer: [{ client: 10.0.0.9, node: "10.0.0.1:7001", map_reads: 0 }, { client: 10.0.0.8, node: "10.0.0.1:7001", map_reads: 3 }]
      flow: [{ client_host: 10.0.0.9, holes: 0, one_sided: 0 }, { client_host: 10.0.0.8, holes: 3, one_sided: 1 }]
    expect: [{ client: 10.0.0.9, count: 20, nodes: 1, first_frame: 5 }]
  - name: one that asked another node, few, ASK, and what can't be told
    given:
      redirect:
        - { client: 10.0.0.9, node: "10.0.0.1:7001", kind: moved, slot: 5, target: "10.0.0.2:7001", count: 50, first_frame: 5, stream: 0 }
        - { client: 10.0.0.8, node: "10.0.0.1:7001", kind: moved, slot: 5, target: "10.0.0.2:7001", count: 19, first_frame: 5, stream: 0 }
        - { client: 10.0.0.7, node: "10.0.0.1:7001", kind: ask, slot: 5, target: "10.0.0.2:7001", count: 50, first_frame: 5, stream: 0 }
        - { client: 10.0.0.6, node: "10.0.0.1:7001", kind: moved, slot: 5, target: "10.0.0.2:7001", count: 50, first_frame: 5, stream: 0 }
        - { client: 10.0.0.5, node: "10.0.0.1:7001", kind: moved, slot: 5, target: "10.0.0.2:7001", count: 50, first_frame: 5, stream: 0 }
      traffic_peer: [{ client: 10.0.0.9, node: "10.0.0.3:7001", map_reads: 1 }]
      flow: [{ client_host: 10.0.0.6, holes: 1, one_sided: 0 }, { client_host: 10.0.0.5, holes: 0, one_sided: 1 }]
    expect: []
