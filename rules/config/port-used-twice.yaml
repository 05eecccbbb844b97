title: Two nodes use the same port
severity: error
basis: observation
key: [file, other_file, port]
subjects: [node]
sql: |
  SELECT a.node AS node, a.port AS port, a.host AS host, a.file AS file, b.file AS other_file,
    a.source AS place, IIF(b.source = a.source, NULL, b.source) AS other_place,
    -- Detect a port that is set in a shared include file, which can override the port in each server's own file.
    IIF(b.source = a.source, a.source, NULL) AS shared, a.overrides AS own_place,
    COUNT(DISTINCT b.file) + 1 AS files,
    CASE WHEN b.source = a.source AND a.overrides IS NOT NULL THEN 'overridden'
      WHEN b.source = a.source THEN 'included' WHEN COUNT(DISTINCT b.file) > 1 THEN 'several' ELSE 'two' END AS how,
    MIN(a.file || ' ' || b.file) AS first, 'same_host' AS assumption
  FROM config_port AS a
  JOIN config_port AS b ON b.port = a.port AND b.host = a.host AND b.file > a.file AND b.use <> 'bus'
    AND b.deployment IS a.deployment
  LEFT JOIN node AS m ON m.node = a.node
  LEFT JOIN node AS n ON n.node = b.node
  LEFT JOIN config AS d ON d.node = a.node AND d.name = 'bind' AND d.origin = a.file
  LEFT JOIN config AS e ON e.node = b.node AND e.name = 'bind' AND e.origin = b.file
  WHERE a.use <> 'bus'
    -- Skip two servers that are both running, because the servers evidently listen on different addresses.
    AND NOT COALESCE(m.state = 'answered' AND n.state = 'answered' AND m.node <> n.node
      AND m.origin IS NOT 'predicted', 0)
    -- Two servers can use the same port if each server binds to a different single address.
    AND NOT COALESCE(d.value <> e.value AND d.value || e.value NOT GLOB '*[* ]*'
      AND NOT is_unspecified(d.value) AND NOT is_unspecified(e.value), 0)
  GROUP BY a.deployment, a.port, a.host
message: "{file} and {other_file} both use port {port}{how}"
impact: "The server that starts second exits, and the cluster has fewer nodes than planned."
words:
  how:
    overridden: ", because an included file overrides their port settings"
    included: ", which is set in an included file"
    several: ". Other config files use that port too"
    two: ""
  kind: { port: host port, address: the address }
explain: |
  Only one process can listen on a port. The second server logs "Could not create server TCP listening socket: Address
  already in use" and exits. With daemonize yes and no logfile the message is discarded: the shell shows success, and
  the node is missing from CLUSTER NODES. Copying a directory and forgetting to change the port is the usual cause. A
  file without a port directive uses port 6379.
explains: [config/bus-port-collision, topology/nodes-conf-shared]
evidence:
  - { source: "{place}", text: "port {port}" }
  - { source: "{own_place}", text: "sets a different port, which a later line overrides" }
  - { source: "{other_place}", text: "port {port}" }
falsepositives:
  - >-
    The files belong to different hosts. Set cluster-announce-ip or an address in bind so that rcdoctor can distinguish
    them.
references: ["https://redis.io/docs/latest/operate/oss_and_stack/management/scaling/", "src/server.c"]
fix:
  - advice:
      - text: Remove the port from the included file at {shared}, and set a different port in each server's own file.
      - text: Change the port at {place} or at {other_place}. In cluster mode, the bus port (the new port + 10000) must
          be free as well.
      - text: To find a free port, list the ports in use.
        if: not in container
        shell: ss -ltn
        read_only: true
cases:
  compose:
    title: Two containers use the same host port or address
    basis: observation
    key: [deployment, claimed]
    sql: |
      SELECT c.deployment AS deployment, c.conflict AS claimed, c.conflict_kind AS kind, MAX(c.node) AS node,
        c.workload AS service, c.conflict_with AS other, c.conflict_at AS place
      FROM container AS c
      -- A port or address conflict may be harmless for standalone servers, because they need not run at the same time.
      WHERE c.conflict IS NOT NULL AND c.replicated = 1
      GROUP BY c.deployment, c.conflict
    message: '{place}: the services "{service}" and "{other}" both use {kind} {claimed}'
    impact: "The container that starts second fails, and there are fewer nodes than planned."
    evidence: [{ source: "{place}", text: "{claimed}" }]
    fix:
      - advice:
          - text: Change {kind} {claimed} of the service "{service}" at {place}. If the server announces that value,
              change the announced value too.
