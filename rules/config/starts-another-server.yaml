title: A stopped node's config file specifies a different port
severity: warning
basis: observation
blocks: [promotion, start]
key: [node]
subjects: [node]
optional: [log_event]
sql: |
  SELECT s.node AS node, s.machine AS machine, s.config_file AS file, s.config_port AS port, n.port AS node_port,
    IIF(f.cluster_enabled = 0, 'standalone', 'cluster') AS mode, IIF(s.drop_in IS NULL, 'file', 'drop_in') AS how,
    s.drop_in AS drop_in, IIF(s.drop_in IS NULL, s.config_file, NULL) AS changed,
    -- A server may get its port from the command line, so the file is the cause only with a sign of a recent change.
    IIF(s.drop_in IS NOT NULL OR f.age_seconds < 86400 AND EXISTS (
      SELECT 1 FROM log_event AS e WHERE e.node = s.node AND e.age_seconds > f.age_seconds + 10
    ), 'changed', NULL) AS "case"
  FROM stopped_server AS s
  JOIN node AS n ON n.node = s.node
  LEFT JOIN config_file AS f ON f.file = s.config_file AND f.node = s.node
  WHERE s.config_port <> n.port
message: '{node:node} is not running on host "{machine}", and {file} starts a server on port {port}{mode}'
impact: "Unless the server gets its port from the command line, a restart will not bring it back at this address."
words:
  how:
    file: its config file was replaced or changed
    drop_in: a systemd drop-in selects a different config file
  mode:
    standalone: ", without cluster mode"
    cluster: ""
explain: |
  If you upgrade a package and answer the prompt about modified config files with "install the maintainer's version",
  the node's file is overwritten; the same happens with a deployment that reapplies its template. The service runs, and
  nothing looks wrong on the host.
evidence:
  - { source: "{file}", text: "port {port}" }
  - { source: "CLUSTER NODES of the other nodes", text: "port {node_port}" }
falsepositives:
  - "The node was moved to another port intentionally. In that case, the other nodes find it there."
  - "The port is passed as a command-line option."
references: ["https://www.debian.org/doc/debian-policy/ap-pkg-conffiles.html"]
fix:
  - advice:
      - text: If the config file was replaced, restore it. Package managers keep the previous file as .dpkg-old or
          .rpmsave.
        shell: ls -l {changed}*
        read_only: true
      - text: As root, edit the systemd drop-in {drop_in} to use the node's own config file, or remove the drop-in. Then
          reload systemd.
        if: not in container
        shell: systemctl daemon-reload
      - text: Restart the server with the correct config file and its usual command-line options.
        server: restart
        optional: true
cases:
  changed:
    severity: error
    message: '{node:node} is not running on host "{machine}", and {how}. {file} now starts a server on port
      {port}{mode}'
    breaks: [startup, saved_passwords]
    explains: [config/cluster-mode-off, network/bind-loopback-only, topology/failover-stuck,
      config/critical-config-drift]
