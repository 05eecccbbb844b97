title: Sentinel lists one server as two replicas
severity: warning
basis: observation
harm: later
applies: ">=6.2"
key: [name, server]
subjects: [server]
sql: |
  WITH twice AS (
    SELECT r.node AS node, r.name AS name, r.replica AS server, MIN(r.host) AS host, MAX(r.host) AS other_host
    FROM sentinel_replica AS r WHERE r.down = 0
    GROUP BY r.node, r.name, r.replica HAVING COUNT(DISTINCT r.host) > 1
  )
  SELECT t.name AS name, t.server AS server, MIN(t.node) AS sentinel, t.host AS host, t.other_host AS other_host,
    GROUP_CONCAT(t.node, ' ') AS sentinels,
    -- A Sentinel discovers replicas through the master, so a reset during an outage would prevent the failover.
    NOT EXISTS (SELECT 1 FROM sentinel_master AS m WHERE m.name = t.name AND m.down = 1) AS can_reset
  FROM twice AS t GROUP BY t.name, t.server
message: "Sentinel lists the replica {server:node} twice, as {host} and as {other_host}"
impact: A failover to this server can make the server a replica of itself, which leaves clients without a master.
explain: |
  With resolve-hostnames and announce-hostnames, Sentinel treats a host name and its IP address as different replicas.
  After a failover, Sentinel keeps the old master under the monitored host. Sentinel then discovers the same server
  under its replica-announce-ip, or under its IP address if that setting is empty. The next failover promotes one entry
  and makes the other entry its replica, so the server replicates from itself. Redis 6.2.6, 7.2.11 and 8.8.0 and Valkey
  9.1.0 behave this way. Failovers work if the master announces exactly the host that Sentinel monitors.
  To check manually: two entries of SENTINEL REPLICAS have the same runid.
evidence:
  - { source: "{sentinel:node} SENTINEL REPLICAS {name}", text: "ip {host}, ip {other_host}" }
falsepositives:
  - "A start script sets replica-announce-ip before the old master returns as a replica."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/"
fix:
  - advice:
      - text: Make the Sentinels discover the replicas again, which removes the extra entry. Reset one Sentinel at a
          time, 30 seconds apart.
        if: can_reset
        on: sentinels
        run: SENTINEL RESET {name}
      - text: Restore the master first, and then scan again.
        if: not can_reset
cases:
  after_failover:
    title: Sentinel will list the master twice after a failover
    basis: observation
    sql: |
      SELECT m.name AS name, m.master AS server, MIN(m.node) AS sentinel, m.host AS host
      FROM sentinel_master AS m
      CROSS JOIN config AS c ON c.node = m.master AND c.name = 'replica-announce-ip' AND c.origin = 'live'
      -- A Sentinel reports host names only with announce-hostnames, and otherwise compares the resolved addresses.
      WHERE m.replicas > 0 AND c.value <> m.host AND (is_host_name(m.host) OR is_host_name(c.value)
        AND EXISTS (SELECT 1 FROM sentinel_replica AS r WHERE r.node = m.node AND is_host_name(r.host)))
        -- A start script often sets replica-announce-ip, so config files alone prove nothing.
        AND NOT EXISTS (SELECT 1 FROM run AS u WHERE u.kind = 'files')
      GROUP BY m.name, m.master
    message: "Sentinel monitors {server:node} as {host}, but the server's replica-announce-ip is not set to that host"
    impact: The first failover works. A later failover back to this server can leave clients without a master.
    evidence:
      - { source: "{sentinel:node} SENTINEL MASTER {name}", text: "ip {host}" }
      - { node: server, config: replica-announce-ip }
    fix:
      - advice:
          - text: Make the master announce the host that Sentinel monitors. That host must always refer to this server.
            on: server
            set: replica-announce-ip {host}
