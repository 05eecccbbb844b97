title: A stopped node's config file now specifies a different port
severity: error
blocks: [promotion, start]
key: [node]
subjects: [node]
sql: |
  SELECT s.node AS node, s.machine AS machine, s.config_file AS file, s.config_port AS port, n.port AS node_port,
    IIF(f.cluster_enabled = 0, 'standalone', 'cluster') AS mode, IIF(s.drop_in IS NULL, 'file', 'drop_in') AS how,
    s.drop_in AS drop_in, IIF(s.drop_in IS NULL, s.config_file, NULL) AS changed
  FROM stopped_server AS s
  JOIN node AS n ON n.node = s.node
  LEFT JOIN config_file AS f ON f.file = s.config_file AND f.node = s.node
  WHERE s.config_port <> n.port
message: '{node:node} is not running on host "{machine}" because {how}. {file} now starts a server on port
  {port}{mode}'
impact: "Restarting the service will not bring the node back into the cluster."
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
breaks: [startup, saved_passwords, equal_settings]
explains: [config/cluster-mode-off, network/bind-loopback-only, topology/failover-stuck]
evidence:
  - { source: "{file}", text: "port {port}" }
  - { source: "CLUSTER NODES of the other nodes", text: "port {node_port}" }
falsepositives: ["The node was moved to another port intentionally. In that case, the other nodes find it there."]
references: ["https://www.debian.org/doc/debian-policy/ap-pkg-conffiles.html"]
fix:
  - advice:
      - text: Restore the previous config file. Package managers keep it next to the new one, as .dpkg-old or .rpmsave.
        shell: ls -l {changed}*
        read_only: true
      - text: As root, edit the systemd drop-in {drop_in} to use the node's own config file, or remove the drop-in. Then
          reload systemd.
        if: not in container
        shell: systemctl daemon-reload
      - text: Restart the server with the correct config file.
        server: restart
        optional: true
