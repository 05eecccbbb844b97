title: A load balancer sends a PROXY header that the server does not expect
severity: error
basis: observation
client_effect: requests_fail
key: [node]
subjects: [node]
sql: |
  WITH announced AS MATERIALIZED (
    SELECT f.server AS node, MIN(f.proxy_host) AS balancer, COUNT(*) AS connections, MIN(f.first_frame) AS first_frame,
      MIN(f.stream) AS stream, MAX(f.server_bytes) AS answer,
      MAX(f.proxy_version = 2 AND f.commands > 0 AND f.one_sided = 0 AND f.seconds >= 0.2) AS waited
    FROM flow AS f WHERE f.proxy_version IS NOT NULL GROUP BY f.server
  ),
  refused AS MATERIALIZED (
    SELECT e.node AS node, SUM(e.count) AS connections, MIN(e.first_frame) AS first_frame, MIN(e.stream) AS stream
    FROM traffic_error AS e WHERE e.command = 'PROXY' AND e.reason = 'unknown command' GROUP BY e.node
  )
  SELECT r.node AS node, a.balancer AS balancer, r.connections AS connections, r.first_frame AS first_frame,
    r.stream AS stream, 'refused' AS effect
  FROM refused AS r LEFT JOIN announced AS a ON a.node = r.node
  -- A load balancer forwards the server's errors, so it looks like a second failing server.
  -- Prefer the address that received the PROXY header, because that is the real server.
  WHERE a.node IS NOT NULL OR NOT EXISTS (SELECT 1 FROM announced)
  UNION ALL
  SELECT a.node, a.balancer, a.connections, a.first_frame, a.stream, 'silent'
  FROM announced AS a WHERE a.waited AND a.answer = 0
message: >-
  {node:node} receives a PROXY protocol header from a load balancer and {effect} ({connections:plural(connection)})
impact: "Clients behind the load balancer get mismatched replies or no replies."
words:
  effect:
    refused: treats the header as a command
    silent: never replies
explain: |
  With the PROXY protocol a load balancer sends the client's address before it forwards the first request. Redis and
  Valkey do not support this protocol. They reply to the text header of version 1 with "unknown command", which the
  client treats as the reply to its first request. Each later reply then belongs to the previous request. They do not
  reply at all after the binary header of version 2.
breaks: [sessions]
explains: [traffic/client-gives-up, traffic/closed-without-reply, traffic/server-stall]
evidence:
  - { source: "{node:node}", text: "first in frame {first_frame}, tcp.stream eq {stream}" }
  - { source: "{balancer}", text: "sends the header" }
falsepositives:
  - "A proxy in front of the server that does read the header and responds normally."
references:
  - "https://www.haproxy.org/download/2.8/doc/proxy-protocol.txt"
fix:
  - advice:
      - text: Turn off the PROXY protocol in the load balancer. The setting is send-proxy or send-proxy-v2 in HAProxy,
          proxy_protocol in nginx, and proxy_protocol_v2.enabled in an AWS target group.
