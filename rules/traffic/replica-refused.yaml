title: A master rejects the sync requests of a replica
severity: warning
applies: ">=3.0"
key: [replica, master]
subjects: { replica: from, master: to }
sql: |
  SELECT r.replica || COALESCE(':' || r.replica_port, '') AS replica, r.master AS master, r.refusal AS refusal,
    COUNT(*) AS count, MIN(r.frame) AS frame, MIN(r.stream) AS stream
  FROM resync AS r
  WHERE r.answer = 'refused' AND r.refusal NOT IN ('NOAUTH', 'NOPERM')
    -- Ignore a LOADING error if a later sync request was accepted, because the master was only starting up.
    AND NOT (
      r.refusal = 'LOADING'
      AND EXISTS (
        SELECT 1 FROM resync AS o
        WHERE o.replica = r.replica AND o.replica_port = r.replica_port AND o.master = r.master
          AND o.answer IN ('full', 'partial')
          AND o.frame > r.frame
      )
    )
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
tests:
  - name: a chain without its head
    given:
      resync:
        - { replica: d, replica_port: 7004, master: "a:7001", answer: refused, refusal: NOMASTERLINK, frame: 9,
            stream: 1 }
        - { replica: d, replica_port: 7004, master: "a:7001", answer: refused, refusal: NOMASTERLINK, frame: 5,
            stream: 0 }
    expect: [{ replica: "d:7004", master: "a:7001", refusal: NOMASTERLINK, count: 2, frame: 5 }]
  - name: a password is missing, or it was served
    given:
      resync:
        - { replica: d, replica_port: 7004, master: "a:7001", answer: refused, refusal: NOAUTH, frame: 9, stream: 1 }
        - { replica: d, replica_port: 7004, master: "a:7001", answer: refused, refusal: NOPERM, frame: 9, stream: 1 }
        - { replica: d, replica_port: 7004, master: "a:7001", answer: full, refusal: LOADING, frame: 9, stream: 1 }
    expect: []
  - name: a master loads its data, then serves a full and a partial sync
    given:
      resync:
        - { replica: r, replica_port: 4, master: "m:1", answer: refused, refusal: LOADING, frame: 9 }
        - { replica: r, replica_port: 4, master: "m:1", answer: full, frame: 10 }
        - { replica: r, replica_port: 5, master: "m:1", answer: refused, refusal: LOADING, frame: 9 }
        - { replica: r, replica_port: 5, master: "m:1", answer: partial, frame: 10 }
    expect: []
  - name: it was served only earlier or by another master, others were served, and a chain was broken for a while
    given:
      resync:
        - { replica: r, replica_port: 4, master: "m:1", answer: full, frame: 8 }
        - { replica: r, replica_port: 4, master: "m:1", answer: refused, refusal: LOADING, frame: 9 }
        - { replica: r, replica_port: 4, master: "m:1", answer: unknown, frame: 10 }
        - { replica: r, replica_port: 4, master: "m:2", answer: full, frame: 11 }
        - { replica: r, replica_port: 5, master: "m:1", answer: full, frame: 12 }
        - { replica: s, replica_port: 4, master: "m:1", answer: refused, refusal: NOMASTERLINK, frame: 9 }
        - { replica: s, replica_port: 4, master: "m:1", answer: full, frame: 13 }
    expect: [{ replica: "r:4", refusal: LOADING }, { replica: "s:4", refusal: NOMASTERLINK }]
