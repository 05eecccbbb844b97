title: Two servers are configured to announce the same address
severity: warning
basis: observation
key: [node, other]
subjects: [node, other]
sql: |
  WITH announcement AS (
    SELECT a.node AS node, a.address AS address, a.source AS source, f.deployment AS deployment,
      RTRIM(f.start_file, REPLACE(f.start_file, '/', '')) AS start_directory
    FROM configured_address AS a
    JOIN config_file AS f ON f.file = a.file AND f.cluster_enabled IS NOT NULL
    WHERE a.purpose IN ('announced', 'announced_bus') AND NOT is_loopback(a.address)
  )
  SELECT b.node AS node, MIN(a.node) AS other, a.address AS address, b.source AS place, a.source AS other_place
  FROM announcement AS a
  JOIN announcement AS b ON b.address = a.address AND b.node > a.node
  -- Assume that servers belong to the same deployment if their startup files are in the same directory.
  WHERE b.deployment = a.deployment OR b.start_directory = a.start_directory AND b.source <> a.source
  GROUP BY b.node
message: "Two servers announce the same address, {address} (see {place} and {other_place})"
impact: "Clients and other servers reach only one of the two servers."
explain: |
  cluster-announce-ip, replica-announce-ip and the corresponding port settings must identify one server. A config file
  that was copied for another host or container often still has the address of the original.
evidence:
  - { source: "{place}", text: "announces {address}" }
  - { source: "{other_place}", text: "announces {address}" }
falsepositives: ["The files are alternatives, and never run at the same time."]
references: ["https://redis.io/docs/latest/operate/oss_and_stack/management/scaling/"]
fix:
  - advice:
      - text: Make each server announce its own address and ports.
cases:
  listed:
    title: Several replicas announce the same address
    basis: observation
    key: [node, address]
    subjects: [node]
    confirm: 2s
    optional: [sentinel_master]
    sql: |
      SELECT a.node AS node, a.host || ':' || a.port AS address, COUNT(*) AS count
      FROM attached_replica AS a
      JOIN node AS n ON n.node = a.node AND n.cluster_enabled = 0
      -- The master may still list the old connection of a replica that has reconnected.
      WHERE a.state = 'online' AND COALESCE(a.lag_seconds, 0) <= 3 AND a.port <> 0
        -- See sentinel/replica-address-wrong.
        AND a.node NOT IN (SELECT m.master FROM sentinel_master AS m)
      GROUP BY a.node, a.host, a.port
      HAVING COUNT(*) > 1
    message: "{node:node} lists {count} replicas under the same address, {address}"
    impact: "Tools that discover replicas through the master, such as Sentinel and rcdoctor, find only one of them."
    evidence: [{ source: "{node:node} INFO replication", text: "{count} replicas at {address}" }]
