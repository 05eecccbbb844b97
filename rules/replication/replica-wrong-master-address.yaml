title: A replica uses the wrong address for its master
severity: error
basis: observation
fix_kind: repair
for: cluster
key: [replica]
subjects: { replica: from, master: to }
confirm: 2s
optional: [address_claim, pod_service]
sql: |
  SELECT l.node AS replica, m.master AS master, v.master_host AS host, v.master_port AS port, m.master_id AS master_id,
    l.down_seconds AS down_seconds, n.host AS real_host, n.port AS real_port
  FROM replica_link AS l
  JOIN member AS m ON m.node = l.node
  JOIN node AS n ON n.node = m.master AND n.state = 'answered' AND n.id = m.master_id
  JOIN replication AS v ON v.node = l.node AND (v.master_host <> n.host OR v.master_port <> n.port)
  -- Skip masters whose Kubernetes Service is broken, because reconfiguring the replica would not restore the link.
  WHERE n.node NOT IN (SELECT s.node FROM pod_service AS s WHERE s.fault IS NOT NULL)
    -- An address that the master announces itself may be right, although rcdoctor connects through a tunnel.
    AND NOT EXISTS (SELECT 1 FROM address_claim AS c
      WHERE c.id = m.master_id AND c.own = 1 AND c.address = v.master_host || ':' || v.master_port)
    -- A master can listen on both a plain-text port and a TLS port, and its replicas may use either port.
    AND (v.master_host, v.master_port, n.port) IS NOT (n.host, n.plain_port, n.tls_port)
    AND (v.master_host, v.master_port, n.port) IS NOT (n.host, n.tls_port, n.plain_port)
    AND l.status = 'down' AND l.syncing = 0 AND l.attached IS NOT 1
    AND (l.down_seconds >= 10 OR l.down_seconds IS NULL)
message: "{replica:node} tries to replicate from {host}:{port}, but its master is at {master:address}"
impact: "Replication has stopped, although the master is healthy and the cluster bus works."
explain: |
  A replica connects to the address that its master announces through gossip. If that address has
  changed, and the replica has missed the change, the replica keeps using the old address. The cluster bus uses
  separate connections, so CLUSTER NODES does not show the problem. If another node listens at that address (a reused
  address, a wrong port forward), the replica copies that node's data.
  To check manually: compare master_host and master_port in INFO replication on the replica with the address at which
  the master responds.
symptom: true
symptom_of: [address]
breaks: [replication]
evidence:
  - { node: replica, info: master_host }
  - { node: replica, info: master_port }
  - { node: replica, info: master_link_status }
falsepositives:
  - "Behind NAT, the nodes use different addresses than rcdoctor does. Nothing is reported while the link is up."
  - "A full sync is running."
  - "A failover is in progress or completed seconds ago."
references:
  - "redis/redis#6811"
  - "bitnami/charts#20395"
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - title: "make {replica} look up its master again"
    risk: disruptive
    on: replica
    run: [CLUSTER, REPLICATE, "{master_id}"]
    check: { gone_within: 30s }
  - advice:
      - text: Check the address that the master announces, and correct it if the replica can't connect there.
        on: master
        run: CONFIG GET cluster-announce-*
      - text: Then make the replica look up the master's address again.
        on: replica
        run: CLUSTER REPLICATE {master_id}
cases:
  capture:
    basis: observation
    symptom: false
    parameters:
      seconds: { default: 5, unit: "s", meaning: "time that a replica has to change its master after a failover" }
    sql: |
      SELECT b.node AS replica, r.master AS master, m.node AS rightful, r.frame AS frame, r.stream AS stream
      FROM resync AS r
      JOIN bus_node AS b ON b.node = r.replica || ':' || r.replica_port AND b.role = 'replica'
      JOIN bus_node AS m ON m.id = b.master_id
      JOIN flow AS f ON f.stream = r.stream AND f.closed_by IS NULL AND f.seconds >= :seconds
      WHERE r.answer IN ('full', 'partial') AND r.master <> m.node
        AND NOT EXISTS (SELECT 1 FROM resync AS o WHERE o.replica = r.replica AND o.replica_port = r.replica_port
          AND o.frame > r.frame)
    message: >-
      {replica:node} replicates from {master:node}, but the cluster lists {rightful:node} as its master (frame {frame})
    impact: "If promoted, the replica might serve the data of another shard."
    evidence:
      - source: "{replica:node} to {master:node}"
        text: "PSYNC accepted: frame {frame}, tcp.stream eq {stream}"
    fix:
      - advice:
          - text: Compare the address that the replica connects to with the real address of {rightful}. Correct
              cluster-announce-ip and cluster-announce-port on that master.
            on: replica
            run: INFO replication
