title: An address that an application uses may not work for it
severity: notice
basis: observation
suspect: true
key: [what]
subjects: []
optional: [client_route, member, error_stat]
sql: |
  WITH doubt AS (
    SELECT r.endpoint || ':' || r.port AS address, CASE
      WHEN r.result IN ('empty_host', 'unknown_host') THEN 'no_host' WHEN r.endpoint LIKE '%:%' THEN 'ipv6'
      WHEN is_loopback(r.endpoint) AND EXISTS (SELECT 1 FROM client_route AS s
        WHERE s.source = 'seed' AND NOT is_loopback(s.endpoint) AND NOT is_unix_socket(s.endpoint)) THEN 'loopback'
      WHEN is_host_name(r.endpoint) THEN 'host_name' END AS what
    FROM complaint, client_route AS r WHERE r.source = 'CLUSTER SLOTS'
    UNION ALL
    SELECT c.address, CASE
      WHEN c.address IN (SELECT n.host || ':' || n.bus_port FROM node AS n) THEN 'bus_port'
      WHEN c.node IN (SELECT m.node FROM member AS m WHERE m.slot_count = 0 AND (m.role = 'master' OR m.answered = 0))
        THEN 'no_slots'
      WHEN c.node IN (SELECT n.node FROM node AS n WHERE n.state = 'answered' AND n.seed = 0) THEN 'reachable'
      -- A host name may be an alias of a known node.
      WHEN c.node IS NULL AND (c.host = 'localhost' OR NOT is_host_name(c.host))
        AND EXISTS (SELECT 1 FROM node AS n WHERE n.state = 'answered') THEN 'stranger' END
    FROM complaint AS c WHERE c.address IS NOT NULL
    UNION ALL
    SELECT c.error, 'not_counted' FROM complaint AS c, node AS n
    WHERE c.error IS NOT NULL AND c.error NOT IN (SELECT e.error FROM error_stat AS e)
    GROUP BY c.error HAVING MIN(n.state = 'answered' AND n.version_num >= 60200)
  )
  SELECT d.what AS what, COALESCE(MIN(d.address), '') AS address
  FROM doubt AS d WHERE d.what IS NOT NULL GROUP BY d.what
message: "{what}"
impact: The application may fail to connect, or may talk to other servers than the examined ones.
words:
  what:
    no_host: "The slot map has no host for a node ({address})"
    ipv6: "The slot map has IPv6 addresses, such as {address}"
    loopback: "The slot map has the loopback address {address}, which remote clients can't use"
    host_name: "The slot map has host names, such as {address}"
    bus_port: "{address} is the cluster bus port of a node"
    no_slots: "The node in the error message ({address}) owns no slots"
    reachable: "rcdoctor can reach {address}, which is named in the error and is not the seed node"
    stranger: "The address in the error message ({address}) matches no node that rcdoctor found"
    not_counted: "No node has counted a {address} error"
explain: |
  A cluster client uses the addresses in the slot map exactly as they are listed. They may work for rcdoctor and still
  fail for an application in another network, or for a library that can't parse them. None of this proves a cause.
falsepositives: ["An address that works for the application."]
references: ["https://redis.io/docs/latest/commands/cluster-slots/"]
fix:
  - advice:
      - text: Print the host and port that the running application uses, and run rcdoctor on the application's host.
