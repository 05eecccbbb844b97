title: A Sentinel gives clients a loopback address for the master
severity: warning
basis: observation
client_effect: wrong_address
key: [name, master]
subjects: { node: node, master: shard }
sql: |
  SELECT MIN(m.node) AS node, m.name AS name, m.host AS host, m.port AS port, m.master AS master, MIN(o.node) AS other,
    COALESCE(m.quorum, 2) AS quorum, REPLACE(GROUP_CONCAT(DISTINCT m.node), ',', ' ') AS nodes,
    -- With only one such address, that address may be the Sentinel's own host.
    IIF(MAX(o.host <> host_of(m.node) AND NOT is_loopback(m.node)) OR COUNT(DISTINCT o.host) > 1, 'error', NULL)
      AS severity
  FROM sentinel_master AS m
  -- A loopback address fails only across hosts. A server with a non-loopback address suggests a second host.
  JOIN node AS o ON o.state IN ('answered', 'no_password', 'wrong_password', 'protected') AND NOT is_loopback(o.host)
    -- Servers in the Sentinel's own container can reach its loopback address.
    AND (o.origin IS NOT 'predicted' OR o.host <> host_of(m.node))
  WHERE is_loopback(m.host)
  GROUP BY m.name, m.master
message: >-
  The Sentinel {node:node} reports the loopback address {host}:{port} for the master "{name}", so clients connect to
  their own host
impact: "Clients, replicas and Sentinels on other hosts cannot reach the master at that address."
explain: |
  A Sentinel gives clients the exact address that it was configured with. sentinel monitor with a loopback address works
  only if all servers, Sentinels and clients share a host.
  To check manually: run SENTINEL GET-MASTER-ADDR-BY-NAME NAME.
breaks: [sentinel_discovery]
explains: [sentinel/masters-differ, config/master-not-in-deployment, network/unreachable-from-here]
evidence:
  - { source: "{node:node} SENTINEL MASTER {name}", text: "ip {host}" }
  - { source: "elsewhere", text: "{other}" }
falsepositives:
  - "Nothing is reported if all servers run on one host."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/"
fix:
  - advice:
      - text: >-
          Monitor the master at an address that all clients and Sentinels can reach. Replace MASTER_HOST with that
          address. Remove the master on all these Sentinels first, because any
          remaining Sentinel would spread the old address again.
        on: nodes
        run: SENTINEL REMOVE {name}
      - on: nodes
        run: SENTINEL MONITOR {name} {MASTER_HOST} {port} {quorum}
      - text: Use the same address in the replicaof setting of each replica.
cases:
  in_container:
    title: A Sentinel looks for its master in its own container
    severity: error
    basis: observation
    key: [node, name]
    sql: |
      SELECT m.node AS node, m.name AS name, m.master AS master, m.source AS place
      FROM sentinel_monitor AS m
      WHERE m.looks_at_itself = 1
    message: >-
      The Sentinel {node:node} looks for the master "{name}" at {master}, which is the Sentinel's own container (see
      {place})
    impact: "The Sentinel never reaches the master, and gives clients a loopback address."
    evidence: [{ source: "{place}", text: "sentinel monitor {name}" }]
    fix:
      - advice:
          - text: Replace the loopback address at {place} with the name of the master's service, and enable host names.
            config: sentinel resolve-hostnames yes
