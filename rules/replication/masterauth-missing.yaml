title: A replica has no password for its master
severity: critical
applies: ">=3.0"
key: [replica]
subjects: { replica: from, master: to }
sql: |
  SELECT c.origin AS replica, c.target AS master, c.purpose AS purpose, c.rung AS rung, c.result AS result,
    c.since_seconds AS since_seconds, c.since_seconds AS down_seconds, c.source AS source, c.text AS text,
    f.file AS file, p.file AS master_file, MAX(own.is_set) AS has_password
  FROM broken_contact AS c
  LEFT JOIN config_file AS f ON f.node = c.origin
  LEFT JOIN secret AS p ON p.node = c.target AND p.name = 'requirepass' AND p.is_set = 1 AND p.file IS NOT NULL
  LEFT JOIN secret AS own ON own.origin = f.file AND own.name = 'requirepass'
  WHERE c.purpose = 'replication' AND c.result = 'no_password'
  GROUP BY c.origin
message: "{replica:node} cannot sync: {master:node} requires a password and the replica has no masterauth"
impact: "it has stopped replicating from {master:node}; if that master fails, this replica may not take over"
explain: |
  A replica fetches its data over an ordinary client connection to its master. requirepass is the password that a node
  demands from others; masterauth is the password that it sends when it connects to a master itself. Setting only
  requirepass locks the replicas out. Replication links that are already open stay open, so nothing happens at first: the
  fault shows when a link breaks or a replica restarts. CLUSTER NODES and cluster_state look healthy all the while,
  because the cluster bus between the nodes uses no password.
  By hand: INFO replication on the replica says master_link_status:down, CONFIG GET masterauth there is empty, and its
  log repeats "NOAUTH Authentication required". Roles change in a cluster, so every node needs both settings, with one
  password.
explains:
  - config/passwords-differ-in-files
  - traffic/masterauth-missing
  - clients/connection-churn
  - auth/password-not-persisted
  - config/masterauth-missing-in-file
  - replication/replication-link-down
  - replication/masterauth-latent
  - auth/password-not-on-every-node
  - topology/orphaned-master
  - topology/no-replica-can-take-over
  - topology/replica-too-stale-to-fail-over
  - topology/failover-stuck
  - replication/min-replicas-blocks-writes
  - replication/replica-refuses-stale-reads
  - replication/cross-shard-stale-history
evidence:
  - { source: "{source}", text: "{text}" }
  - { node: replica, info: master_link_status }
  - { node: replica, info: master_link_down_since_seconds }
  - { node: replica, config: masterauth }
  - { node: master, config: requirepass }
  - { node: master, info: errorstat_NOAUTH }
falsepositives:
  - "The link is still up: nothing has failed yet, and masterauth-latent reports it."
  - "The default user of the master is open (ACL nopass) although requirepass has a value."
  - "No node has a password and the link is down for another reason."
references:
  - "redis/redis#4667"
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/replication/"
  - "src/replication.c"
fix:
  - title: "give all nodes the same passwords: masterauth everywhere first, then requirepass, then the config files, then test every pair"
    risk: disruptive
    procedure: align-passwords
  - advice: |
      A node that was started without a config file forgets the password when it restarts: CONFIG REWRITE answers "ERR The
      server is running without a config file". "redis-cli -u redis://{replica} INFO server" shows the file as
      config_file. If that is empty, write these two lines into the file that the node will be started with, for
      example /etc/redis/redis.conf:
        masterauth PASSWORD
        requirepass PASSWORD
      and start the node with: redis-server /etc/redis/redis.conf
tests:
  - name: the master requires a password, and the replica has none
    given:
      broken_contact: [{ origin: "h:9004", target: "h:9001", purpose: replication, rung: login, result: no_password, since_seconds: 42 }]
    expect: [{ replica: "h:9004", master: "h:9001" }]
  - name: it has a wrong one, which is masterauth-wrong
    given:
      broken_contact: [{ origin: "h:9004", target: "h:9001", purpose: replication, rung: login, result: wrong_password, since_seconds: 42 }]
    expect: []
  - name: the link is down for another reason
    given:
      broken_contact: [{ origin: "h:9004", target: "h:9001", purpose: replication, rung: data, result: down, since_seconds: 42 }]
    expect: []
