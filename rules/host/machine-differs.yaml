title: A node has problems, and its host differs from the other hosts
severity: warning
basis: inference
rests_on: a difference between the hosts
blocks: [promotion]
key: [node]
subjects: [node]
confirm: 2s
tables:
  # Each kind of difference, with the symptom that it can cause. The most likely causes come first.
  effect:
    columns: [place, kind, trouble, "case"]
    rows:
      - [1, address, cut_off, no_address]
      - [2, start-error, dead, not_started]
      - [3, nat, cut_off, null]
      - [4, resolver, unresolved, null]
      - [5, io-limit, slow, null]
      - [6, memory-high, slow, null]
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
    LEFT JOIN rate AS r ON r.node = n.node AND r.name = 'aof_delayed_fsync'
    WHERE n.state = 'unresponsive' OR r.difference > 0
      OR n.reply_ms > 100 AND n.reply_ms > 2 * (SELECT AVG(o.reply_ms) FROM node AS o)
  )
  SELECT r.node AS node, r.kind AS what, r.kind AS kind, r.text AS text, t.how AS how, e."case" AS "case",
    MIN(e.place) AS place
  FROM rare AS r JOIN odd AS k ON k.kind = r.kind JOIN effect AS e ON e.kind = r.kind
  -- An SNAT rule changes a node's source address, which can make the firewalls of other hosts drop the packets.
  JOIN troubled AS t ON t.node = r.node AND IIF(t.how = 'filtered', r.text LIKE '%SNAT%', t.how = e.trouble)
  -- Skip nodes whose own firewall blocks connections, because the firewall is the more likely cause.
  WHERE r.node NOT IN (SELECT c.filter_node FROM broken_connection AS c WHERE c.filter_node IS NOT NULL)
  GROUP BY r.node
message: "{node:node} {how}. Unlike most other nodes, it {what}"
impact: "The difference can cause this symptom, but may also be unrelated."
words:
  how:
    slow: is slow
    cut_off: has connection failures
    filtered: has its connections dropped by a firewall
    unresolved: has DNS lookup failures
  what:
    nat: runs on a host with an additional NAT rule
    resolver: uses a different DNS server
    io-limit: has a disk I/O limit
    memory-high: is throttled above a memory limit (memory.high)
explain: |
  The hosts of a cluster are normally set up alike. With --ssh, rcdoctor compares their addresses, NAT rules, DNS
  servers and cgroup limits. A difference is reported only for a node with a symptom that the difference can cause.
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
cases:
  no_address:
    title: A node's IP address is not configured on its host
    severity: error
    basis: observation
    message: "{node:node} is unreachable, and its IP address is not configured on its host"
    impact: Clients, replicas and other nodes can't connect to the node at this address.
    breaks: [network]
    explains: [network/sent-elsewhere, network/address-lost, topology/endpoint-collision, topology/replica-node-down]
    fix:
      - advice:
          - text: Check the addresses of the host. Restore the old address, or make the node announce the new one.
            shell: ip -br address
            where: host
            read_only: true
  not_started:
    title: A server's binary can't be started
    severity: error
    basis: observation
    message: '{node:node} is not running, and its host reports the start error "{text}"'
    impact: The server is unavailable to clients.
    breaks: [startup]
    fix:
      - advice:
          - text: Repair the server's installation or its start command, then start the server.
            server: start
