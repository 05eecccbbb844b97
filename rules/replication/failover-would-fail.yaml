title: A failover would leave clients or replicas without service
severity: warning
basis: observation
harm: later
key: [node, why, value]
subjects: { successor: node, node: node, master: about }
topics: ["{topic}"]
sql: |
  SELECT o.node AS node, MIN(o.subject) AS master, o.peer AS peer, COALESCE(o.peer, o.node) AS successor,
    o.question AS question, o.obstacle AS outlook, o.value AS value, COALESCE(o.setting, o.obstacle) AS topic,
    host_of(o.value) AS host, port_of(o.value) AS port,
    CASE o.obstacle
      WHEN 'rejects_writes' THEN CASE o.setting WHEN 'maxmemory' THEN 'out_of_memory'
        WHEN 'min-replicas-to-write' THEN 'too_few_replicas' ELSE 'save_failed' END
      WHEN 'no_route' THEN o.obstacle WHEN 'link_refused' THEN o.obstacle
      ELSE COALESCE(o.detail, o.obstacle) END AS why,
    -- In a planned failover the old master stays up as a replica, and needs no full sync.
    CASE WHEN o.obstacle = 'no_replica' THEN 'no_replica'
      WHEN o.obstacle <> 'hidden_replica' AND o.detail IS NOT 'version' AND o.setting IS NOT 'min-replicas-to-write'
      THEN 'unfit' END AS "case"
  FROM outlook AS o
  -- Other rules report the faults that exist already.
  WHERE o.question = 'failover' AND o.obstacle NOT IN ('master_down', 'no_votes', 'no_candidate', 'sentinel_refused')
  GROUP BY o.node, why, o.value
message: "After a failover of {master:node}, {why}"
impact: "Nothing is failing yet. When that master fails, its clients or its replicas may not recover by themselves."
words:
  why:
    no_route: 'clients would be sent to {value}, which can''t be reached from this host'
    evicts_keys: 'maxmemory is {value} bytes on {node:node}, which its data exceeds, so that keys are evicted'
    shared: 'the Sentinels would miss a replica, because several servers announce the address {value}'
    name: >-
      the Sentinels don't list the replica that announces the hostname {value}, which they may be unable to resolve
    unlisted: 'the Sentinels don''t list the replica {value}, so they can neither promote nor reconfigure it'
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
  A promoted replica keeps its own settings, users and address, and the other servers open new connections to it.
  rcdoctor lets each master fail, and promotes each replica that the cluster or the Sentinels could choose. Without
  either, it promotes each direct replica. It then checks that clients could connect, authenticate and write, and that
  the other replicas and the old master could sync. The old master does not count for min-replicas-to-write, because
  writes have to work before it returns.
  To check manually: stop the master of a test deployment with kill -9, write a key, and start the old master again.
falsepositives:
  - "The affected ACL user is not used by any client."
  - "Writes are meant to stop while a shard has too few replicas."
  - "The servers are being upgraded, and the master is next."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/replication/"
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/"
fix:
  - advice:
      - text: Add a replica to the shard, or lower min-replicas-to-write on all of its servers. With a lower value, a
          failover may lose more recent writes.
        if: why = too_few_replicas
        rcdoctor: get {node} min-replicas-to-write
      - text: Compare the setting on all servers, and give the replica the value of its master.
        if: why = out_of_memory evicts_keys too_many_clients protected_mode
        rcdoctor: get {node} {topic}
      - text: Make the replica announce an address that the clients can reach, or open the route to its address.
        if: why = no_route
      - text: Make each server announce its own IP address and port (replica-announce-ip and replica-announce-port).
          Host names also need "sentinel resolve-hostnames yes" on each Sentinel.
        if: why = shared name unlisted
      - text: See why the replica can't save.
        if: why = save_failed
        server: log
      - text: Test the port from that host, and correct the firewall or the route in between. Open connections keep
          working, so they prove nothing.
        if: why = client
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
  unfit:
    blocks: [promotion]
  no_replica:
    title: A master has no replica that could replace it
    # No shard has one, so this is the design. Otherwise topology/orphaned-master warns.
    severity: notice
    message: "{master:node} has no replica, so no failover is possible"
    impact: "If the master fails, its keys are unavailable until it returns."
    fix:
      - advice:
          - text: Add a replica on another host, using an empty server.
