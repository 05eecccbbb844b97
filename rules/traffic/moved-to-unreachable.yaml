title: Clients are sent to an address that they can't reach
severity: error
applies: ">=3.0"
key: [target]
subjects: { target: node, client: about }
parameters:
  minimum: { default: 3, unit: "attempts", meaning: "fewer are a restart, if an attempt succeeds after them" }
sql: |
  SELECT c.server AS target, MIN(r.node) AS node, MIN(c.client) AS client, COUNT(DISTINCT c.client) AS clients, c.outcome AS outcome,
    SUM(DISTINCT c.count) AS attempts, MIN(r.first_frame) AS moved_frame, MIN(c.first_frame) AS first_frame
  FROM connect_failure AS c
  JOIN redirect AS r ON r.client = c.client AND r.target = c.server
  WHERE c.last_frame > r.first_frame
    -- The address is right if other clients are served there meanwhile.
    AND NOT EXISTS (SELECT 1 FROM traffic_command AS o WHERE o.node = c.server AND o.client <> c.client AND o.writes = 1
      AND o.replies > o.errors AND o.first_frame < c.last_frame AND o.last_frame > c.last_frame AND c.server NOT GLOB '127.*')
    -- A restart: refused once or twice, and then it was there.
    AND NOT (
      c.count < :minimum
      AND EXISTS (
        SELECT 1 FROM flow AS f
        WHERE f.server = c.server AND f.client_host = c.client AND f.handshake = 'answered' AND f.first_frame > c.last_frame
      )
    )
  GROUP BY c.server, c.outcome
message: "{node:node} sends {client} to {target:node}, where connecting fails ({outcome}): MOVED in frame {moved_frame}, SYN in frame {first_frame}"
impact: "the slots of that node can't be used by these clients"
explain: |
  MOVED and ASK name the address that a node announces. Behind NAT, in containers and with several networks that may be one which
  clients can't reach; or the node is down and nobody has taken over yet. cluster-announce-ip, cluster-announce-port and
  cluster-announce-hostname say what is announced.
explains:
  - traffic/connect-refused
  - traffic/connect-unanswered
  - traffic/connection-churn
evidence:
  - { source: "{node:node} to {client}", text: "MOVED or ASK to {target}: frame {moved_frame}" }
  - { source: "{client} to {target:node}", text: "SYN {outcome}: first in frame {first_frame}, {attempts:plural(attempt)}" }
falsepositives:
  - "A target that is being restarted: the next attempt succeeds."
  - "A client that reaches the target."
  - "A capture at a point that the answers of the target don't pass."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/config/"
fix:
  - advice: |
      Compare the address with where the node really is, and correct what it announces; it takes effect at once:
        redis-cli -u redis://{node} CLUSTER NODES
        CONFIG SET cluster-announce-ip ADDRESS    on the node that announces {target}
tests:
  - name: an internal address
    given:
      redirect: [{ client: 10.0.0.9, node: "10.0.0.1:7001", kind: moved, slot: 5, target: "172.17.0.2:7001", count: 3, first_frame: 5 }]
      connect_failure: [{ client: 10.0.0.9, server: "172.17.0.2:7001", outcome: unanswered, count: 4, first_frame: 6, last_frame: 12 }]
    expect: [{ target: "172.17.0.2:7001", node: "10.0.0.1:7001", client: 10.0.0.9, clients: 1, outcome: unanswered, attempts: 4 }]
  - name: another client, another address, before the redirection
    given:
      redirect: [{ client: 10.0.0.9, node: "10.0.0.1:7001", kind: moved, slot: 5, target: "172.17.0.2:7001", count: 3, first_frame: 50 }]
      connect_failure:
        - { client: 10.0.0.8, server: "172.17.0.2:7001", outcome: unanswered, count: 4, first_frame: 60, last_frame: 70 }
        - { client: 10.0.0.9, server: "172.17.0.3:7001", outcome: unanswered, count: 4, first_frame: 60, last_frame: 70 }
        - { client: 10.0.0.9, server: "172.17.0.2:7001", outcome: refused, count: 4, first_frame: 6, last_frame: 7 }
    expect: []
  - name: a restart
    given:
      redirect: [{ client: 10.0.0.9, node: "10.0.0.1:7001", kind: moved, slot: 5, target: "10.0.0.2:7001", count: 3, first_frame: 5 }]
      connect_failure: [{ client: 10.0.0.9, server: "10.0.0.2:7001", outcome: refused, count: 2, first_frame: 6, last_frame: 12 }]
      flow: [{ client_host: 10.0.0.9, server: "10.0.0.2:7001", handshake: answered, first_frame: 13 }]
    expect: []
  - name: three attempts
    given:
      redirect: [{ client: 10.0.0.9, node: "10.0.0.1:7001", kind: moved, slot: 5, target: "10.0.0.2:7001", count: 3, first_frame: 5 }]
      connect_failure: [{ client: 10.0.0.9, server: "10.0.0.2:7001", outcome: refused, count: 3, first_frame: 6, last_frame: 12 }]
      flow: [{ client_host: 10.0.0.9, server: "10.0.0.2:7001", handshake: answered, first_frame: 13 }]
    expect: [{ target: "10.0.0.2:7001" }]
  - name: another client got through
    given:
      redirect: [{ client: 10.0.0.9, node: "10.0.0.1:7001", kind: moved, slot: 5, target: "10.0.0.2:7001", count: 3, first_frame: 5 }]
      connect_failure: [{ client: 10.0.0.9, server: "10.0.0.2:7001", outcome: refused, count: 1, first_frame: 6, last_frame: 12 }]
      flow: [{ client_host: 10.0.0.8, server: "10.0.0.2:7001", handshake: answered, first_frame: 13 }]
    expect: [{ target: "10.0.0.2:7001" }]
  - name: another target
    given:
      redirect: [{ client: 10.0.0.9, node: "10.0.0.1:7001", kind: moved, slot: 5, target: "10.0.0.2:7001", count: 3, first_frame: 5 }]
      connect_failure: [{ client: 10.0.0.9, server: "10.0.0.2:7001", outcome: refused, count: 1, first_frame: 6, last_frame: 12 }]
      flow: [{ client_host: 10.0.0.9, server: "10.0.0.3:7001", handshake: answered, first_frame: 13 }]
    expect: [{ target: "10.0.0.2:7001" }]
  - name: no answer
    given:
      redirect: [{ client: 10.0.0.9, node: "10.0.0.1:7001", kind: moved, slot: 5, target: "10.0.0.2:7001", count: 3, first_frame: 5 }]
      connect_failure: [{ client: 10.0.0.9, server: "10.0.0.2:7001", outcome: refused, count: 1, first_frame: 6, last_frame: 12 }]
      flow: [{ client_host: 10.0.0.9, server: "10.0.0.2:7001", handshake: missed, first_frame: 13 }]
    expect: [{ target: "10.0.0.2:7001" }]
  - name: it was there before
    given:
      redirect: [{ client: 10.0.0.9, node: "10.0.0.1:7001", kind: moved, slot: 5, target: "10.0.0.2:7001", count: 3, first_frame: 5 }]
      connect_failure: [{ client: 10.0.0.9, server: "10.0.0.2:7001", outcome: refused, count: 1, first_frame: 6, last_frame: 12 }]
      flow: [{ client_host: 10.0.0.9, server: "10.0.0.2:7001", handshake: answered, first_frame: 4 }]
    expect: [{ target: "10.0.0.2:7001" }]
