title: A master can't serve its replica
severity: warning
applies: ">=3.0"
key: [replica, master]
subjects: { replica: from, master: to }
sql: |
  SELECT r.replica || COALESCE(':' || r.replica_port, '') AS replica, r.master AS master, r.refusal AS refusal, COUNT(*) AS count, MIN(r.frame) AS frame, MIN(r.stream) AS stream
  FROM resync AS r
  WHERE r.answer = 'refused' AND r.refusal NOT IN ('NOAUTH', 'NOPERM')
    -- A master that has just started loads its data and then serves.
    AND NOT (
      r.refusal = 'LOADING'
      AND EXISTS (
        SELECT 1 FROM resync AS o
        WHERE o.replica = r.replica AND o.replica_port = r.replica_port AND o.master = r.master AND o.answer IN ('full', 'partial')
          AND o.frame > r.frame
      )
    )
  GROUP BY r.replica, r.replica_port, r.master, r.refusal
message: "{master:node} refuses to sync {replica:node} ({refusal}): {count:plural(time)}, first in frame {frame}"
impact: "the replica waits and retries; its data goes stale meanwhile"
explain: |
  NOMASTERLINK: the node that is asked is itself a replica whose link is down, so it has nothing to pass on. LOADING: it is reading its own
  file. Both clear up when their cause does; a chain of replicas that waits for a dead master does not.
explains:
  - traffic/masterdown
evidence:
  - { source: "{master:node} to {replica:node}", text: "PSYNC answered -{refusal}: frame {frame}, tcp.stream eq {stream}" }
falsepositives:
  - "The start of a master: it says LOADING, and serves a moment later."
  - "A missing password: masterauth-missing covers it."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/replication/"
fix:
  - advice: |
      Look at the node that refuses: redis-cli -u redis://{master} INFO replication, and at its own master first.
tests:
  - name: a chain without its head
    given:
      resync: [{ replica: 10.0.0.4, replica_port: 7004, master: "10.0.0.1:7001", answer: refused, refusal: NOMASTERLINK, frame: 9, stream: 1 }, { replica: 10.0.0.4, replica_port: 7004, master: "10.0.0.1:7001", answer: refused, refusal: NOMASTERLINK, frame: 5, stream: 0 }]
    expect: [{ replica: "10.0.0.4:7004", master: "10.0.0.1:7001", refusal: NOMASTERLINK, count: 2, frame: 5 }]
  - name: its port is not known
    given:
      resync: [{ replica: 10.0.0.4, master: "10.0.0.1:7001", answer: refused, refusal: LOADING, frame: 9, stream: 1 }]
    expect: [{ replica: 10.0.0.4, refusal: LOADING }]
  - name: a password is missing, or it was served
    given:
      resync:
        - { replica: 10.0.0.4, replica_port: 7004, master: "10.0.0.1:7001", answer: refused, refusal: NOAUTH, frame: 9, stream: 1 }
        - { replica: 10.0.0.4, replica_port: 7004, master: "10.0.0.1:7001", answer: refused, refusal: NOPERM, frame: 9, stream: 1 }
        - { replica: 10.0.0.4, replica_port: 7004, master: "10.0.0.1:7001", answer: full, refusal: LOADING, frame: 9, stream: 1 }
    expect: []
  - name: it loads, then all is given
    given:
      resync:
        - { replica: 10.0.0.4, replica_port: 7004, master: "10.0.0.1:7001", answer: refused, refusal: LOADING, frame: 9, stream: 1 }
        - { replica: 10.0.0.4, replica_port: 7004, master: "10.0.0.1:7001", answer: full, frame: 10, stream: 2 }
    expect: []
  - name: it loads, then the rest is given
    given:
      resync:
        - { replica: 10.0.0.4, replica_port: 7004, master: "10.0.0.1:7001", answer: refused, refusal: LOADING, frame: 9, stream: 1 }
        - { replica: 10.0.0.4, replica_port: 7004, master: "10.0.0.1:7001", answer: partial, frame: 10, stream: 2 }
    expect: []
  - name: another reason
    given:
      resync:
        - { replica: 10.0.0.4, replica_port: 7004, master: "10.0.0.1:7001", answer: refused, refusal: NOMASTERLINK, frame: 9, stream: 1 }
        - { replica: 10.0.0.4, replica_port: 7004, master: "10.0.0.1:7001", answer: full, frame: 10, stream: 2 }
    expect: [{ replica: "10.0.0.4:7004" }]
  - name: another host was served
    given:
      resync:
        - { replica: 10.0.0.4, replica_port: 7004, master: "10.0.0.1:7001", answer: refused, refusal: LOADING, frame: 9, stream: 1 }
        - { replica: 10.0.0.5, replica_port: 7004, master: "10.0.0.1:7001", answer: full, frame: 10, stream: 2 }
    expect: [{ replica: "10.0.0.4:7004" }]
  - name: another replica was served
    given:
      resync:
        - { replica: 10.0.0.4, replica_port: 7004, master: "10.0.0.1:7001", answer: refused, refusal: LOADING, frame: 9, stream: 1 }
        - { replica: 10.0.0.4, replica_port: 7005, master: "10.0.0.1:7001", answer: full, frame: 10, stream: 2 }
    expect: [{ replica: "10.0.0.4:7004" }]
  - name: another master served
    given:
      resync:
        - { replica: 10.0.0.4, replica_port: 7004, master: "10.0.0.1:7001", answer: refused, refusal: LOADING, frame: 9, stream: 1 }
        - { replica: 10.0.0.4, replica_port: 7004, master: "10.0.0.2:7001", answer: full, frame: 10, stream: 2 }
    expect: [{ replica: "10.0.0.4:7004" }]
  - name: it was served before
    given:
      resync:
        - { replica: 10.0.0.4, replica_port: 7004, master: "10.0.0.1:7001", answer: refused, refusal: LOADING, frame: 9, stream: 1 }
        - { replica: 10.0.0.4, replica_port: 7004, master: "10.0.0.1:7001", answer: full, frame: 8, stream: 2 }
    expect: [{ replica: "10.0.0.4:7004" }]
  - name: what came is not known
    given:
      resync:
        - { replica: 10.0.0.4, replica_port: 7004, master: "10.0.0.1:7001", answer: refused, refusal: LOADING, frame: 9, stream: 1 }
        - { replica: 10.0.0.4, replica_port: 7004, master: "10.0.0.1:7001", answer: unknown, frame: 10, stream: 2 }
    expect: [{ replica: "10.0.0.4:7004" }]
