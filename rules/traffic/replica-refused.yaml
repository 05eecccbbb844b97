title: A master rejects the sync requests of a replica
severity: warning
basis: observation
key: [replica, master]
subjects: { replica: from, master: to }
sql: |
  SELECT r.replica || COALESCE(':' || r.replica_port, '') AS replica, r.master AS master, r.refusal AS refusal,
    COUNT(*) AS count, MIN(r.frame) AS frame, MIN(r.stream) AS stream
  FROM resync AS r
  WHERE r.answer = 'refused' AND r.refusal NOT IN ('NOAUTH', 'NOPERM')
    -- Requests are briefly rejected during a restart or a failover, and are then accepted.
    AND NOT EXISTS (SELECT 1 FROM resync AS o WHERE o.replica = r.replica AND o.replica_port IS r.replica_port
      AND o.answer IN ('full', 'partial') AND o.frame > r.frame)
  GROUP BY r.replica, r.replica_port, r.master, r.refusal
message: "{master:node} rejected {count:plural(sync request)} from {replica:node} with {refusal}"
impact: "The replica keeps retrying, and its data becomes stale."
explain: |
  NOMASTERLINK means that the upstream node is itself a replica whose master link is down. LOADING means that it is
  still loading its dataset. Both errors stop when the upstream node recovers, but a chain of replicas behind a failed
  master does not recover by itself.
symptom_of: [replication]
breaks: [redundancy]
evidence:
  - source: "{master:node} to {replica:node}"
    text: "PSYNC returned -{refusal}: frame {frame}, tcp.stream eq {stream}"
falsepositives:
  - "A master that briefly returns LOADING after startup."
  - "A missing password (see masterauth-missing)."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/replication/"
fix:
  - advice:
      - text: Wait until the master has loaded its dataset, and check the progress.
        if: refusal = LOADING
        on: master
        run: INFO persistence
      - text: Check the node that refuses the sync. If that node is also a replica, repair its replication link first.
        if: not refusal = LOADING
        on: master
        run: INFO replication
