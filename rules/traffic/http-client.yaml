title: A client sends HTTP requests to a node
severity: warning
basis: observation
key: [client, node]
subjects: { node: node, client: about }
optional: [traffic_command]
sql: |
  SELECT h.client AS client, h.node AS node, SUM(h.count) AS count, MIN(h.first_frame) AS first_frame,
    MIN(h.stream) AS stream
  FROM (
    SELECT c.client AS client, c.node AS node, c.calls AS count, c.first_frame AS first_frame, c.stream AS stream
    FROM traffic_command AS c WHERE c.command IN ('POST', 'HOST:')
    UNION ALL
    SELECT s.client, s.server, s.count, s.first_frame, s.stream
    FROM traffic_unparsed AS s WHERE s.kind = 'http' AND s.bus = 0
  ) AS h
  GROUP BY h.client, h.node
message: "{client} sent {count:plural(HTTP request)} to {node:node}"
impact: >-
  The requests are harmless because the server disconnects immediately, but they may indicate a port scan or an attack
  through a browser.
explain: |
  A server that reads POST or Host: as a command treats it as an attack through a web page (cross-protocol scripting)
  and silently disconnects. Such requests come from port scanners, load balancers, and monitoring tools that probe every
  port with HTTP.
evidence:
  - { source: "{client} to {node:node}",
      text: "POST or Host: as a command: frame {first_frame}, tcp.stream eq {stream}" }
falsepositives:
  - "A load balancer health check that is configured to use HTTP."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/security/"
fix:
  - advice:
      - text: If {client} runs a health check, make the check use plain TCP or send PING. If you do not know that host,
          block it in the firewall.
