title: A node's host has an unusual configuration or load
severity: error
blocks: [promotion]
key: [node]
subjects: [node]
confirm: 2s
tables:
  # This table maps each kind of host difference to the symptom that the difference can cause.
  # The most likely causes come first.
  effect:
    columns: [place, kind, trouble]
    rows:
      - [1, address, cut_off]
      - [2, start-error, dead]
      - [3, nat, cut_off]
      - [4, netmask, cut_off]
      - [5, route, cut_off]
      - [6, resolver, unresolved]
      - [7, io-limit, slow]
      - [8, memory-high, slow]
      - [9, cpu-hog, any]
      - [10, disk-wait, slow]
      - [11, sysctl, any]
      - [12, unit-limit, dead]
sql: |
  WITH seen AS (SELECT COUNT(DISTINCT t.node) AS nodes FROM host_setting AS t),
  counted AS (SELECT t.*, COUNT(*) OVER (PARTITION BY t.kind, t.text) AS nodes FROM host_setting AS t),
  rare AS MATERIALIZED (
    SELECT t.node AS node, t.kind AS kind, t.text AS text FROM counted AS t JOIN seen AS s ON t.nodes * 3 <= s.nodes
    UNION SELECT n.node, 'address', n.host
    FROM node AS n JOIN host_process AS p ON p.node = n.node JOIN host AS h ON h.machine = p.machine
    WHERE n.state <> 'answered' AND n.host NOT GLOB '*[^0-9.]*'
      AND ' ' || h.addresses || ' ' NOT LIKE '% ' || n.host || ' %'
      -- If no node's address is on any host's network interface, the nodes are probably behind NAT.
      AND EXISTS (SELECT 1 FROM node AS o JOIN host AS m ON INSTR(m.addresses, ' ' || o.host || ' '))
  ),
  -- Ignore an unusual host property if over a third of the nodes share it, because it is probably intentional.
  odd AS (SELECT r.kind AS kind FROM rare AS r JOIN seen AS s GROUP BY 1 HAVING COUNT(DISTINCT r.node) * 3 <= s.nodes),
  lost AS (
    SELECT c.origin AS origin, c.target AS target, n.state AS state,
      CASE WHEN c.layer = 'name' THEN 'unresolved' WHEN c.filter IS NOT NULL THEN 'filtered' ELSE 'cut_off' END AS how
    FROM broken_connection AS c JOIN host_process AS p ON p.node = c.target JOIN node AS n ON n.node = c.target
    WHERE c.layer IN ('name', 'packets', 'data')
  ),
  troubled AS MATERIALIZED (
    SELECT l.origin AS node, l.how AS how FROM lost AS l WHERE l.state = 'answered'
    UNION SELECT l.target, l.how FROM lost AS l WHERE l.state <> 'unresponsive'
    UNION SELECT s.node, 'dead' FROM stopped_server AS s
    UNION SELECT n.node, 'slow' FROM node AS n
    LEFT JOIN attached_replica AS a ON a.replica = n.node AND a.state = 'online'
    LEFT JOIN rate AS r ON r.node = n.node AND r.name = 'aof_delayed_fsync'
    WHERE n.state = 'unresponsive' OR a.lag_bytes > 1048576 OR r.difference > 0
      OR n.reply_ms > 100 AND n.reply_ms > 2 * (SELECT AVG(o.reply_ms) FROM node AS o)
    UNION SELECT r.node, 'slow' FROM rare AS r WHERE r.kind IN ('disk-wait', 'io-limit')
    GROUP BY r.node HAVING COUNT(DISTINCT r.kind) = 2
  )
  SELECT r.node AS node, r.kind AS what, r.kind AS kind, r.text AS text, t.how AS how, MIN(e.place) AS place
  FROM rare AS r JOIN odd AS k ON k.kind = r.kind JOIN effect AS e ON e.kind = r.kind
  -- An SNAT rule changes a node's source address, which can make the firewalls of other hosts drop the packets.
  JOIN troubled AS t ON t.node = r.node AND CASE t.how WHEN 'filtered' THEN r.text LIKE '%SNAT%'
    WHEN 'dead' THEN e.trouble = 'dead' ELSE e.trouble IN (t.how, 'any') END
  -- Skip nodes whose own firewall blocks connections, because the firewall is the more likely cause.
  WHERE r.node NOT IN (SELECT c.filter_node FROM broken_connection AS c WHERE c.filter_node IS NOT NULL)
  GROUP BY r.node
message: "{node:node} {how}, probably because {what}"
impact: "The node is slow or unreachable for clients, replicas or other nodes."
words:
  how:
    slow: is slow
    dead: went down
    cut_off: has connection failures
    filtered: has its connections dropped by a firewall
    unresolved: has DNS lookup failures
  what:
    address: its IP address is not configured on the host
    start-error: its binary can't be started
    nat: a NAT rule rewrites or diverts its traffic
    netmask: its host has a different netmask than the other hosts
    route: a routing rule diverts its packets
    resolver: it uses a different DNS server than the other nodes
    io-limit: its disk I/O is throttled
    memory-high: its cgroup throttles it above a memory limit
    cpu-hog: another process on its host uses too much CPU
    disk-wait: it is blocked on disk I/O
    sysctl: its host has different kernel settings than the other hosts
    unit-limit: its systemd unit sets a resource limit
explain: |
  The hosts of a cluster are normally set up alike. With --ssh, rcdoctor compares their NAT rules, routing rules,
  netmasks, kernel settings, I/O limits and busy processes. A difference is reported only for a node that shows symptoms
  that the difference can cause.
breaks: [speed, network]
explains: [network/sent-elsewhere, topology/replica-node-down, persistence/aof-fsync-stall, clients/event-loop-blocked,
  host/server-not-started, host/server-crashed, host/somaxconn-low, network/address-lost, topology/endpoint-collision]
evidence:
  - { source: "host of {node:node}, {kind}", text: "{text}" }
falsepositives:
  - "The difference is intended, and the problem has another cause."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/admin/"
fix:
  - advice:
      - text: Compare the hosts. Unless the difference is intended, configure this host like the others.
        rcdoctor: query "SELECT * FROM host_setting WHERE kind = '{kind}'"
