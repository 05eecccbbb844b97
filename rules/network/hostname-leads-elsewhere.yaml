title: A node is unreachable at the host name that it announces
severity: error
blocks: [promotion]
applies: ">=7.0"
for: cluster
key: [node]
subjects: [node]
sql: |
  SELECT p.node AS node, p.target AS target, h.value AS name, p.result AS result,
    IIF(p.result = 'other_node', 'other_node', 'no_answer') AS how,
    IIF(t.value = 'hostname', 'preferred', NULL) AS "case"
  FROM probe AS p
  JOIN config AS h ON h.node = p.node AND h.origin = 'live' AND h.name = 'cluster-announce-hostname'
  LEFT JOIN config AS t ON t.node = p.node AND t.origin = 'live' AND t.name = 'cluster-preferred-endpoint-type'
  WHERE p.kind = 'announced-address'
    -- A timeout may be a firewall in front of the right host, and a name that does not resolve leads nowhere.
    AND (p.result = 'other_node'
      OR is_connect_failure(p.result) AND p.result <> 'timed_out' AND p.result <> 'unresolvable')
    AND h.value <> '' AND p.target LIKE h.value || ':%'
  GROUP BY p.node
message: '{node:node} announces the host name "{name}", but {how}'
impact: "Clients that connect by host name, as is common with TLS, do not reach the node."
words:
  how:
    other_node: "a different node responds at that name"
    no_answer: "nothing responds at that name"
explain: |
  Since 7.0, nodes announce host names, and clients resolve them. The servers use IP addresses, so they do not detect a
  name that is wrong, has a stale DNS record, or resolves differently on other hosts.
  To check manually: getent hosts NAME, and CLUSTER MYID at the resulting address.
breaks: [address]
explains: [network/announce-ip-wrong]
evidence:
  - { source: "connect to {target}", text: "{result}" }
  - { source: "{node:node} CONFIG GET cluster-announce-hostname", text: "{name}" }
falsepositives:
  - "The names resolve differently on the client hosts."
references: ["https://redis.io/docs/latest/operate/oss_and_stack/management/scaling/"]
fix:
  - advice:
      - text: Check what the name resolves to, and correct the entry in DNS or /etc/hosts.
        shell: getent hosts {name}
        where: local
        read_only: true
      - text: If the name itself is wrong, set NEW_HOSTNAME to the node's correct host name, and announce that instead.
        set: cluster-announce-hostname {NEW_HOSTNAME}
cases:
  preferred:
    client_effect: wrong_address
    impact: "Redirected clients fail to connect or read from the wrong node."
