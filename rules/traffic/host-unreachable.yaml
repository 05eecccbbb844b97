title: A machine has stopped responding
severity: error
applies: ">=3.0"
key: [node]
subjects: { node: node, client: about }
sql: |
  SELECT t.* FROM (
    SELECT COALESCE(c.node, c.server) AS node, c.server_host AS host, COUNT(DISTINCT c.client) AS hosts, MIN(c.client) AS client, SUM(c.syns) AS count,
      COUNT(DISTINCT c.server) AS ports, MIN(c.first_at) AS at, MIN(c.first_frame) AS first_frame, MIN(c.stream) AS stream
    FROM connect_failure AS c
    WHERE c.outcome = 'unanswered' AND c.syns >= 2
      -- Answers pass elsewhere: whoever tries reaches others.
      AND EXISTS (SELECT 1 FROM flow AS f WHERE f.client_host = c.client AND f.server_bytes > 0 AND f.one_sided = 0 AND f.last_frame > c.first_frame)
    GROUP BY COALESCE(c.node, c.server)
    -- Neither the client port nor the bus port.
    HAVING COUNT(DISTINCT c.server) >= 2
  ) AS t
  WHERE NOT EXISTS (SELECT 1 FROM flow AS f WHERE f.server = t.node AND f.handshake = 'answered' AND f.first_frame > t.first_frame)
message: "the machine of {node:node} has not responded since {at:time}: {count:plural(SYN)} from {hosts:plural(host)} to {ports} of its ports, first in frame {first_frame}"
impact: "everything on this machine is unreachable; it may still be running, unaware that it is cut off"
explain: |
  Neither the client port nor the bus port answers, and neither refuses. A machine that is up refuses connections to closed ports. So it is switched off,
  frozen, or cut off from the network (a cable, a switch, a route, a firewall that drops everything).
explains:
  - traffic/connect-unanswered
  - traffic/bus-port-blocked
  - traffic/dead-peer
  - traffic/half-open-link
  - traffic/node-failed
  - traffic/pfail
  - traffic/lonely-suspicion
  - traffic/failover
  - traffic/no-candidate
  - traffic/slots-uncovered
  - traffic/cluster-state-down
  - traffic/clusterdown
  - traffic/bus-slow
  - traffic/bus-update
  - traffic/server-stall
  - traffic/replica-silent
  - traffic/masterdown
  - traffic/noreplicas
  - traffic/moved-to-unreachable
  - traffic/retransmissions
evidence:
  - { source: "{client} to {node:node}, {at}", text: "SYN without an answer: frame {first_frame}, tcp.stream eq {stream}" }
falsepositives:
  - "A firewall that drops one port only."
  - "A client that is cut off itself and reaches nobody."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - advice: |
      Check the machine {host}: is it up, and does ping reach it from {client}? Then routes, switches and firewalls on the path.
tests:
  - name: neither port answers
    given:
      connect_failure:
        - { client: 10.0.0.9, server: "10.0.0.1:7001", server_host: 10.0.0.1, outcome: unanswered, syns: 4, first_frame: 50, first_at: "2026-12-17T17:40:13.000000Z", stream: 3 }
        - { client: 10.0.0.2, server: "10.0.0.1:17001", server_host: 10.0.0.1, node: "10.0.0.1:7001", outcome: unanswered, syns: 5, first_frame: 40, first_at: "2026-12-17T17:40:12.000000Z", stream: 2 }
      flow:
        - { client_host: 10.0.0.9, server: "10.0.0.2:7001", server_bytes: 9, one_sided: 0, last_frame: 90 }
        - { client_host: 10.0.0.2, server: "10.0.0.3:17001", server_bytes: 9, one_sided: 0, last_frame: 90 }
    expect: [{ node: "10.0.0.1:7001", host: 10.0.0.1, hosts: 2, ports: 2, count: 9, first_frame: 40 }]
  - name: one port only, others get through, refused, who tries is cut off
    given:
      connect_failure:
        - { client: 10.0.0.9, server: "10.0.0.1:17001", server_host: 10.0.0.1, node: "10.0.0.1:7001", outcome: unanswered, syns: 4, first_frame: 50 }
        - { client: 10.0.0.9, server: "10.0.0.2:7001", server_host: 10.0.0.2, outcome: unanswered, syns: 4, first_frame: 50 }
        - { client: 10.0.0.9, server: "10.0.0.2:17001", server_host: 10.0.0.2, node: "10.0.0.2:7001", outcome: unanswered, syns: 4, first_frame: 50 }
        - { client: 10.0.0.9, server: "10.0.0.3:7001", server_host: 10.0.0.3, outcome: refused, syns: 4, first_frame: 50 }
        - { client: 10.0.0.9, server: "10.0.0.3:17001", server_host: 10.0.0.3, node: "10.0.0.3:7001", outcome: refused, syns: 4, first_frame: 50 }
        - { client: 10.0.0.4, server: "10.0.0.5:7001", server_host: 10.0.0.5, outcome: unanswered, syns: 4, first_frame: 50 }
        - { client: 10.0.0.4, server: "10.0.0.5:17001", server_host: 10.0.0.5, node: "10.0.0.5:7001", outcome: unanswered, syns: 4, first_frame: 50 }
      flow:
        - { client_host: 10.0.0.9, server: "10.0.0.8:7001", server_bytes: 9, one_sided: 0, last_frame: 90 }
        - { client_host: 10.0.0.8, server: "10.0.0.2:7001", server_bytes: 9, one_sided: 0, handshake: answered, first_frame: 60, last_frame: 90 }
        - { client_host: 10.0.0.4, server: "10.0.0.8:7001", server_bytes: 9, one_sided: 0, last_frame: 45 }
    expect: []
