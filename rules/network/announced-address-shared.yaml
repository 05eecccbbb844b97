title: Two servers are configured to announce the same address
severity: warning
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
