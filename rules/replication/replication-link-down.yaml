title: A replica is disconnected from its master
severity: error
basis: observation
proved_by_files: true
obstacles: [no_candidate, cannot_sync]
key: [replica]
subjects: { replica: from, master: to }
confirm: 2s
optional: [probe, replica_link, server_log, server_status]
tables:
  known:
    columns: [pattern, candidates]
    rows:
      - ["packets refused %", refused]
      - ["packets %", no_answer]
      - ["tls %", tls]
      - ["data silent %", silent]
      - ["% I/O error %", cut]
      - ["%-LOADING%", loading]
      - ["%read response%", closed]
      - ["% did not re%", closed]
      - ["%reset by peer%", closed]
      - ["%Reading from master%", closed]
sql: |
  SELECT c.origin AS replica, c.target AS master, c.purpose AS purpose, c.layer AS layer, c.result AS result,
    c.since_seconds AS since_seconds, c.source AS source,
    CASE WHEN c.result <> 'down' THEN c.text END AS text,
    CASE WHEN is_connect_failure(c.result) OR c.result IN ('silent', 'unresponsive') THEN c.result
      WHEN c.layer = 'tls' THEN 'tls' WHEN c.result = 'refused_step' THEN c.result ELSE 'down' END AS how,
    COALESCE((SELECT k.candidates FROM known AS k WHERE c.layer || ' ' || c.result || ' ' || c.text LIKE k.pattern),
      'unknown') AS candidates,
    COALESCE((SELECT p.obstacle FROM probe AS p
      WHERE p.kind = 'replication-start' AND p.origin = c.origin AND p.node = c.target AND p.detail = c.text),
      c.text) AS obstacle,
    -- A scan omits a master whose address an attacker may have set.
    m.node IS NULL AND is_public_address(c.target) AS stranger,
    c.text AS logged, c.count AS attempts,
    -- A timeout or a refusal says how the connection fails, but not why. Files state the reason.
    c.layer <> 'tls' AND c.result <> 'refused_step'
      AND c.origin NOT IN (SELECT n.node FROM node AS n WHERE n.origin = 'predicted') AS symptom,
    -- A link that has been down for a minute is unlikely to recover by itself.
    -- The exception is a new or restarted master, to which the replica may still be connecting.
    c.since_seconds >= 60 AND r.never_connected = 0 AND m.uptime_seconds > c.since_seconds AS lasting,
    COALESCE((SELECT 'predicted' FROM node AS n WHERE n.node = c.origin AND n.origin = 'predicted'),
      (SELECT 'logged' FROM server_log AS l WHERE l.file = c.source)) AS "case"
  FROM broken_connection AS c
  LEFT JOIN replica_link AS r ON r.node = c.origin
  LEFT JOIN node AS m ON m.node = c.target
  WHERE c.purpose = 'replication' AND c.layer NOT IN ('login', 'permissions')
    -- A replica connects to its master only after it has loaded its own data.
    AND c.origin NOT IN (SELECT s.node FROM server_status AS s WHERE s.loading)
    -- In a chain, a server accepts no replicas during its own full sync.
    AND c.target NOT IN (SELECT u.node FROM replica_link AS u
      WHERE u.status = 'down' AND (u.syncing OR u.attached_state <> 'online'))
    AND (c.since_seconds >= 10 OR c.since_seconds IS NULL
      -- A link with a specific error is unlikely to recover by itself, so report it after only 4 seconds.
      OR c.result NOT IN ('down', 'unresponsive') AND c.since_seconds >= 4
      -- Report TLS errors and rejected handshake commands immediately, because retrying does not resolve these errors.
      OR c.result = 'refused_step' OR c.layer = 'tls')
message: "{replica:node} is not connected to its master {master:node}"
cause: "{how}"
impact: >-
  The replica's data becomes stale.{#cluster} After a long outage, the replica is no longer eligible for automatic
  failover (cluster-replica-validity-factor).{/cluster}
words:
  obstacle:
    tls_only: the master accepts only TLS, but tls-replication is disabled on the replica
    no_tls_port: the replica uses TLS, but the master has no tls-port
    no_network: the two services have no network in common
    published_port: replicaof uses a published port, which works only outside the container network
    loopback: the master listens only on a loopback address
    wrong_port: replicaof uses a port that the master does not listen on
  how:
    timed_out: the connection times out
    unreachable: there is no route to the master, or a firewall rejects the connection
    unresolvable: the master's host name does not resolve
    silent: no traffic passes between them, possibly because a firewall or the network drops packets
    refused: the connection is refused
    unresponsive: the master accepts the connection but does not reply
    tls: their TLS settings differ
    refused_step: the replication commands are renamed or disabled on the master (rename-command)
    down: ""
  candidates:
    refused: "the master is not running, or listens on another address or port"
    no_answer: "the master's host is down or has a new address, or a firewall drops the packets"
    silent: "the master is frozen or too slow for repl-timeout, or the network drops the packets"
    closed: >-
      the connection is accepted and then closed. The address may be a TLS port or a proxy without a backend, or the
      master may be restarting
    cut: "the master restarts or aborts the transfer (output buffer limit, repl-timeout or a failed save)"
    loading: "the master is still loading its data"
    tls: their TLS settings differ
    unknown: ""
explain: |
  A replica holds one long-lived connection to its master and receives every write through it. Here the connection is
  down and the replica is not in the middle of a full sync. The replica retries automatically, about once a second or
  faster, so a link that stays down has a persistent cause.
  Common causes are a master that is down or frozen, a firewall, a wrong announced address, a full sync that keeps
  failing, or an authentication failure. If rcdoctor identifies the cause, this finding is listed as its consequence.
  To check manually: INFO replication on the replica shows master_link_status:down, INFO replication on the master does
  not list the replica, and the replica's log shows the reason for each attempt. CLUSTER NODES does not show the
  problem, because it describes the cluster bus, not replication.
symptom: true
symptom_of: [replication]
breaks: [redundancy]
evidence:
  - { source: "{source}", text: "{text}" }
  - { node: replica, info: master_link_status }
  - { node: replica, info: master_link_down_since_seconds }
  - { node: replica, info: master_host }
  - { node: replica, info: master_port }
  - { node: master, info: connected_slaves }
falsepositives:
  - "A full sync is running and making progress."
  - "The master lists a new replica as wait_bgsave for a few seconds before the initial sync."
  - "The link broke only seconds ago and is reconnecting."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/replication/"
  - "src/replication.c"
fix:
  - advice:
      - text: Find out from the replica's log why the replication link is down.
        on: replica
        server: log
      - text: Test the master's port from the replica. If the test fails, check that the master is running, and check
          its bind setting and the firewall.
        if: [not how = unresponsive tls refused_step, not stranger]
        on: replica
        shell: nc -zv -w 3 {master.host} {master.port}
        read_only: true
      - text: Check whether the master's process is suspended or overloaded.
        if: how = unresponsive
        on: master
        server: status
      - text: Make tls-replication on the replica match the master's port, and check that each server trusts the other's
          certificate.
        if: how = tls
      - text: Remove the master's rename-command lines for PSYNC, SYNC and REPLCONF, and then restart it.
        if: how = refused_step
        on: master
        server: restart
        optional: true
cases:
  predicted:
    title: A replica will not reach its master
    message: "As configured, {replica:node} cannot replicate from its master {master:node}: {obstacle}"
    impact: "Once started, the replica will stay empty or stale, and cannot be promoted."
    evidence: [{ source: "{source}", text: "{text}" }]
    fix:
      - advice:
          - text: Make the replica's replicaof match the master's bind address and port, and use the same TLS settings
              on both servers.
  logged:
    message: "{replica:node} failed to sync with its master {master:node} after {attempts:plural(attempt)}"
    cause: "{candidates}"
    impact: "The replica's data becomes stale."
    evidence: [{ source: "{source}", text: "{logged}" }]
    fix:
      - advice:
          - text: Test the master from the replica's host. No reply means that the master is down, or that the address,
              the network or the TLS settings are wrong.
            on: master
            run: ROLE
          - text: If the master replies, find out from its log why the sync ends, and check the replica's disk space.
            on: master
            server: log
