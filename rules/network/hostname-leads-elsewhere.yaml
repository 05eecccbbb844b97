title: A node's host name points to another machine or nowhere
severity: error
applies: ">=7.0"
for: cluster
key: [node]
subjects: [node]
sql: |
  SELECT p.node AS node, p.target AS target, h.value AS name, p.result AS result, t.value AS preferred,
    CASE p.result WHEN 'other_node' THEN 'another node answers there' ELSE 'nothing answers there' END AS how,
    CASE t.value WHEN 'hostname' THEN 'clients are sent there, and fail or read from the wrong node'
      ELSE 'clients that use host names, as with TLS, end up there' END AS effect
  FROM probe AS p
  JOIN config AS h ON h.node = p.node AND h.origin = 'live' AND h.name = 'cluster-announce-hostname' AND h.value <> ''
  LEFT JOIN config AS t ON t.node = p.node AND t.origin = 'live' AND t.name = 'cluster-preferred-endpoint-type'
  WHERE p.kind = 'announced-address' AND p.result IN ('other_node', 'refused', 'unreachable') AND p.target LIKE h.value || ':%'
  GROUP BY p.node
message: "{node:node} announces the host name {name}, and {how}"
impact: "{effect}"
explain: |
  From 7.0 on nodes announce host names, and clients look them up by themselves. The servers use the addresses and do not notice
  a name that is wrong, out of date in the DNS, or different from here.
  By hand: getent hosts NAME, and CLUSTER MYID at the resulting address.
explains:
  - network/stale-ip-after-restart
  - topology/endpoint-collision
  - network/announce-ip-wrong
evidence:
  - { source: "connect to {target}", text: "{result}" }
  - { source: "{node:node} CONFIG GET cluster-announce-hostname", text: "{name}" }
falsepositives:
  - "Names that resolve differently where the clients are."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/scaling/"
fix:
  - advice: |
      Correct the name in the DNS or in /etc/hosts, or announce the right one:
        getent hosts {name}
        redis-cli -u redis://{node} CONFIG SET cluster-announce-hostname NAME
        redis-cli -u redis://{node} CONFIG REWRITE
tests:
  - name: the name of another node
    given:
      probe: [{ kind: announced-address, node: "h:1", target: "b.example:1", result: other_node }]
      config: [{ node: "h:1", name: cluster-announce-hostname, value: b.example, origin: live }]
    expect: [{ node: "h:1", how: another node answers there }]
  - name: the right one
    given:
      probe: [{ kind: announced-address, node: "h:1", target: "a.example:1", result: same_node }]
      config: [{ node: "h:1", name: cluster-announce-hostname, value: a.example, origin: live }]
    expect: []
