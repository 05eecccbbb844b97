title: A client keeps asking a node for other nodes' slots
severity: warning
applies: ">=3.0"
key: [client, node]
subjects: { node: about, client: about }
parameters:
  minimum: { default: 20, unit: "redirections", meaning: "fewer of them are the start of a client or the end of a failover" }
sql: |
  SELECT r.client AS client, r.node AS node, r.moved AS count, p.commands AS commands,
    r.moved * 100 / MAX(p.commands, 1) AS percent, r.first_frame AS first_frame, r.stream AS stream
  FROM (
    SELECT client, node, SUM(count) AS moved, MIN(first_frame) AS first_frame, MIN(stream) AS stream
    FROM redirect WHERE kind = 'moved' GROUP BY client, node
  ) AS r
  JOIN traffic_peer AS p ON p.client = r.client AND p.node = r.node
  WHERE r.moved >= :minimum AND r.moved * 10 > p.commands
message: "{percent} % of what {client} asks {node:node} is for other nodes: {count:plural(MOVED)}, first in frame {first_frame}"
impact: "each such request takes two round trips"
explain: |
  The first MOVED after a start, a failover or a reshard is normal: the client fetches the map again and asks the right node. Here
  redirections continue: the client follows them without remembering, spreads its requests over nodes blindly (a load balancer
  in front of the cluster), or computes slots differently.
explains: []
evidence:
  - { source: "{client} to {node:node}", text: "{count} of {commands:plural(request)} answered MOVED: first in frame {first_frame}, tcp.stream eq {stream}" }
falsepositives:
  - "Some redirections after a failover among many requests."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - advice: |
      Have the client connect directly to the nodes, not to a load balancer, and check whether its library keeps the map that it
      fetches (some versions fetch it at every MOVED and throw it away).
tests:
  - name: most requests are redirected
    given:
      redirect:
        - { client: 10.0.0.9, node: "10.0.0.1:7001", kind: moved, slot: 5, target: "10.0.0.2:7001", count: 10, first_frame: 5, stream: 0 }
        - { client: 10.0.0.9, node: "10.0.0.1:7001", kind: moved, slot: 6, target: "10.0.0.2:7001", count: 10, first_frame: 6, stream: 0 }
      traffic_peer: [{ client: 10.0.0.9, node: "10.0.0.1:7001", commands: 199, map_reads: 3 }]
    expect: [{ client: 10.0.0.9, node: "10.0.0.1:7001", count: 20, percent: 10 }]
  - name: few, a small share, ASK, another node of the same client
    given:
      redirect:
        - { client: 10.0.0.9, node: "10.0.0.1:7001", kind: moved, slot: 5, target: "10.0.0.2:7001", count: 19, first_frame: 5, stream: 0 }
        - { client: 10.0.0.8, node: "10.0.0.1:7001", kind: moved, slot: 5, target: "10.0.0.2:7001", count: 20, first_frame: 5, stream: 0 }
        - { client: 10.0.0.7, node: "10.0.0.1:7001", kind: ask, slot: 5, target: "10.0.0.2:7001", count: 90, first_frame: 5, stream: 0 }
        - { client: 10.0.0.6, node: "10.0.0.1:7001", kind: moved, slot: 5, target: "10.0.0.2:7001", count: 90, first_frame: 5, stream: 0 }
      traffic_peer:
        - { client: 10.0.0.9, node: "10.0.0.1:7001", commands: 19 }
        - { client: 10.0.0.8, node: "10.0.0.1:7001", commands: 200 }
        - { client: 10.0.0.7, node: "10.0.0.1:7001", commands: 90 }
        - { client: 10.0.0.6, node: "10.0.0.1:7001", commands: 9000 }
        - { client: 10.0.0.6, node: "10.0.0.2:7001", commands: 90 }
        - { client: 10.0.0.5, node: "10.0.0.1:7001", commands: 90 }
    expect: []
