title: A host's firewall drops cluster or client traffic
severity: error
basis: observation
blocks: [promotion]
obstacles: [no_connection]
key: [node, filter]
subjects: [node, sender]
sql: |
  SELECT c.filter_node AS node, COALESCE(h.machine, s.machine, 'unknown_machine') AS machine, c.filter AS filter,
    COUNT(DISTINCT IIF(c.origin = c.filter_node, c.target, NULLIF(c.origin, 'rcdoctor'))) AS others,
    CASE WHEN MIN(c.purpose = 'bus') THEN 'bus'
      WHEN MIN(c.origin) <> 'rcdoctor' AND MAX(c.origin) <> 'rcdoctor' THEN 'nodes'
      WHEN c.filter LIKE '%limit%' OR c.filter LIKE '%ct count%' THEN 'limit_here'
      ELSE 'from_here' END AS what,
    MIN(c.source) AS source, MIN(c.text) AS text,
    CASE WHEN COUNT(DISTINCT c.origin) = 1 THEN NULLIF(c.origin, 'rcdoctor') END AS sender,
    SUM(c.target = c.filter_node) > 0 AS inbound
  FROM broken_connection AS c
  LEFT JOIN host_process AS h ON h.node = c.filter_node
  LEFT JOIN stopped_server AS s ON s.node = c.filter_node
  WHERE c.filter IS NOT NULL
    -- Skip bus ports that are blocked only for rcdoctor, because a bus port needs to be open only to cluster nodes.
    AND NOT (c.origin = 'rcdoctor' AND c.purpose = 'bus'
      AND EXISTS (SELECT 1 FROM node AS t WHERE t.node = c.target AND t.known_nodes > 1)
      AND NOT EXISTS (SELECT 1 FROM broken_connection AS o WHERE o.target = c.target AND o.origin <> 'rcdoctor'))
  GROUP BY c.filter_node, c.filter
message: A firewall rule on the host of {node:node} drops {what}
impact: "Blocked nodes consider healthy peers down, blocked replicas receive no data, and blocked clients can't
  connect."
words:
  what:
    bus: "cluster bus traffic (client port + 10000)"
    nodes: "traffic between nodes"
    limit_here: "connections above a limit, including those from rcdoctor"
    from_here: "connections from rcdoctor"
  machine:
    unknown_machine: "its host"
explain: |
  Each node opens connections to the client ports and to the bus ports (client port + 10000) of all others, so every
  host must allow both ports in both directions. Existing connections usually survive for a while, so the effect appears
  hours after the rule was added.
breaks: [network]
explains: [topology/master-majority-lost, slots/slot-uncovered]
evidence:
  - { source: "{machine} firewall", text: "{filter}" }
  - { source: "{source}", text: "{text}" }
falsepositives:
  - "Something else on the network path drops the packets. Test without the firewall rule."
references: ["https://redis.io/docs/latest/operate/oss_and_stack/management/scaling/"]
fix:
  - advice:
      - text: As root, allow connections from the other nodes.
        if: [inbound, what = bus nodes]
      - if: in cluster
        firewall: "{node.bus_port}"
      - if: what = nodes
        firewall: "{node.port}"
      - text: As root, find the rule "{filter}", and add an exception for the nodes and their clients. Only nodes need
          the bus port.
        shell: nft -a list ruleset
        where: host
        read_only: true
      - shell: iptables -S
        where: host
        read_only: true
cases:
  limit:
    title: A firewall limit has dropped connections to a node
    severity: warning
    basis: observation
    subjects: [node]
    sql: |
      -- A connection limit or rate limit can block some clients while rcdoctor still connects.
      SELECT n.node AS node, f.machine AS machine, f.text AS filter, f.packets AS packets, 1 AS inbound, NULL AS what
      FROM firewall_rule AS f
      JOIN host_process AS p ON p.machine = f.machine
      JOIN node AS n ON n.node = p.node AND n.port BETWEEN f.first_port AND f.last_port
      WHERE f.direction IS NOT 'out' AND f.packets > 0
        AND (f.text LIKE '%connlimit%' OR f.text LIKE '%hashlimit%' OR f.text LIKE '%ct count%'
          OR f.text LIKE '%limit rate%')
        AND NOT EXISTS (SELECT 1 FROM broken_connection AS c WHERE c.filter = f.text)
    message: "A limit in the firewall of the host of {node:node} has dropped {packets:plural(packet)} since the rule was
      loaded"
    impact: "If the counter still grows, clients above the limit can't connect."
    evidence: [{ source: "{machine} firewall", text: "{filter}" }]
    breaks: []
    explains: []
