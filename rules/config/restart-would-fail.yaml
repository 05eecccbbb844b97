title: A server would not work after a restart
severity: warning
basis: observation
harm: later
key: [node, why, value]
subjects: { server: node, node: node }
topics: ["{topic}"]
sql: |
  SELECT o.node AS node, MIN(o.subject) AS server, o.peer AS peer, o.question AS question, o.obstacle AS outlook,
    o.setting AS setting, o.value AS value, COALESCE(o.setting, o.obstacle) AS topic,
    host_of(o.value) AS host, port_of(o.value) AS port,
    CASE o.obstacle
      WHEN 'rejects_writes' THEN CASE o.setting WHEN 'maxmemory' THEN 'out_of_memory'
        WHEN 'min-replicas-to-write' THEN 'too_few_replicas' ELSE 'save_failed' END
      WHEN 'link_refused' THEN o.obstacle
      WHEN 'cannot_start' THEN IIF(o.detail = 'missing', 'no_path', o.detail)
      ELSE COALESCE(o.detail, o.obstacle) END AS why,
    -- ok-to-stop has its own words for changed settings and users.
    IIF(o.obstacle IN ('cannot_start', 'no_connection'), 'stays_down', NULL) AS "case"
  FROM outlook AS o
  WHERE o.question = 'restart'
    AND o.obstacle NOT IN ('no_persistence', 'data_not_loaded', 'shared_file', 'evicts_keys')
  GROUP BY o.node, why, o.value, IIF("case" IS NULL, NULL, o.subject)
message: "After a restart of {server:node}, {why}"
impact: "Nothing is failing yet. The fault takes effect at the next restart, including one after a crash."
words:
  why:
    no_path: 'the server would not start, because {value} does not exist ({setting})'
    not_readable: 'the server would not start, because its user may not read {value} ({setting})'
    not_writable: 'the server would not start, because its user may not write to {value} ({setting})'
    not_executable: 'the server would not start, because its user may not execute {value} ({setting})'
    not_searchable: 'the server would not start, because its user may not enter the directory {value} ({setting})'
    not_local: 'the server would not start, because bind names {value}, which is not an address of its host'
    not_installed: 'the server would not start, because the locale {value} is not installed ({setting})'
    rejected_rule: 'the server would not start, because it does not know an ACL rule, command or category at {value}'
    protected_bus: 'the node would not start, because its files have neither "tls-cluster yes" nor "{setting} no"'
    databases: 'the server would not start, because it has keys in more than {value} databases'
    address_changes: '{setting} would be "{value}", so that the server is unreachable at its present address'
    role_changes: '{setting} would be "{value}", so that the server loses its place among the nodes'
    master: 'the replica would become a separate master, because its config file has no replicaof'
    replica: 'the server would become a replica of {value}, because its config file says so (replicaof)'
    bus: 'the host of {node:node} can''t reach the cluster bus at {value} with a new connection'
    missing: 'the ACL user "{value}" is missing or disabled on {node:node}'
    password: '{node:node} would not accept the password of the user "{value}"'
    no_password: '{node:node} would have no password, so that AUTH fails and anyone can connect'
    permissions: 'the ACL user "{value}" would have fewer permissions on {node:node}'
    protected_mode: 'protected-mode would make {node:node} refuse all other hosts'
    too_many_clients: 'maxclients would be {value} on {node:node}, which is less than the number of clients'
    too_few_replicas: >-
      as a master, {node:node} would have too few replicas for min-replicas-to-write, and reject all writes
    out_of_memory: >-
      {node:node} would reject writes with OOM, because its data exceeds maxmemory ({value} bytes)
    save_failed: '{node:node} can''t save its data, and would reject writes with MISCONF'
    link_refused: '{peer:node} would reject the credentials of {node:node} (masterauth, masteruser or auth-pass)'
    tls: '{node:node} could not sync from {peer:node}, because its tls-replication does not fit the port of that server'
    version: '{node:node} could not load a full sync from {peer:node}, whose RDB version is newer'
    command: '{node:node} could not sync from {peer:node}, where PSYNC or REPLCONF is renamed'
    client: 'the host of {node:node} can''t reach {value} with a new connection, perhaps because of a firewall'
explain: |
  A running server keeps its open files and connections, and the settings that CONFIG SET gave it. A restart loses all
  of these. rcdoctor takes the settings, users and role from the server's files and command line, and tests each path
  as the server's user. It then checks that clients could connect, authenticate and write, and that the replicas and
  Sentinels could connect again.
falsepositives:
  - "The file was edited on purpose, and the clients will change at the same time."
  - "A start script creates the path or corrects its owner, or a POSIX ACL grants the permission."
references: ["https://redis.io/docs/latest/operate/oss_and_stack/management/config/"]
fix:
  - advice:
      - text: Do not restart the server yet. See which part of the path is missing or closed to the server's user, and
          correct that part or the config file.
        if: why = no_path not_readable not_writable not_executable not_searchable
        shell: namei -l {value}
        read_only: true
      - text: Install the locale on the server's host, or name one of these in the config file.
        if: why = not_installed
        shell: locale -a
        read_only: true
      - text: Remove the rule at {value}, or load the module that provides it. These categories exist now.
        if: why = rejected_rule
        run: ACL CAT
      - text: If only trusted hosts reach the cluster bus port, permit a bus without TLS in the config file.
        if: why = protected_bus
        config: cluster-bus-port-protected-mode no
      - text: Compare the bind line in the config file with the addresses of the host, and correct the line.
        if: why = not_local
        shell: ip -brief address
        read_only: true
      - text: If the present role is correct, write it to the config file.
        if: why = master replica
        run: CONFIG REWRITE
        optional: true
      - text: If the running value is correct, put that value into the config file.
        if: why = databases address_changes role_changes protected_mode too_many_clients too_few_replicas out_of_memory
        run: CONFIG GET {setting}
      - text: Test the port from that host, and correct the firewall or the route in between. Open connections keep
          working, so they prove nothing.
        if: why = client bus
        shell: nc -vz -w 3 {host} {port}
        read_only: true
      - text: Compare the users of the servers. The users of the clients and of the replicas must be the same
          everywhere, both in memory and in the files.
        if: why = missing password no_password permissions link_refused
        run: ACL LIST
      - text: Upgrade {node} to the version of {peer}.
        if: why = version
      - text: Give all servers the same tls-replication, port, tls-port and rename-command settings.
        if: why = tls command
cases:
  stays_down:
    key: [server, node, why, value]
    blocks: [restart]
