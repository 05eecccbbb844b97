title: A client follows ASK without sending ASKING
severity: error
client_effect: requests_fail
applies: ">=3.0"
key: [client, slot]
subjects: { slots: slots, client: about }
sql: |
  SELECT a.client AS client, a.node AS node, a.target AS target, a.slot AS slot, CAST(a.slot AS TEXT) AS slots,
    m.count AS count, m.first_frame AS first_frame
  FROM redirect AS a
  JOIN redirect AS m ON m.client = a.client AND m.slot = a.slot AND m.kind = 'moved' AND m.node = a.target
    AND m.target = a.node
  WHERE a.kind = 'ask'
    AND NOT EXISTS (
      SELECT 1 FROM traffic_command AS c WHERE c.client = a.client AND c.node = a.target AND c.command = 'ASKING'
    )
message: >-
  {client} does not send ASKING when it follows ASK redirects for slot {slot}. As a result, {target:node} redirected the
  client back to {node:node} {count:plural(time)}
impact: "The client can't access the migrated keys until the slot migration finishes."
explain: |
  ASK is a one-time redirect, and the client must send ASKING before it repeats the request. Otherwise the target node,
  which does not own the slot yet, returns MOVED, and the client loops. This is typical of custom clients and scripts.
breaks: [routing]
evidence:
  - { source: "{target:node} to {client}", text: "MOVED back to {node}: frame {first_frame}" }
falsepositives:
  - "ASKING is also detected when it is in the same packet as the command."
references:
  - "https://redis.io/docs/latest/commands/asking/"
fix:
  - advice:
      - text: >-
          On {client}, use a client library that supports ASK redirects. Until then, migrate slots only while that
          client is idle.
tests:
  - name: a naive script
    given:
      redirect:
        - { client: h9, node: "h1:7001", kind: ask, slot: 5, target: "h2:7001", count: 3, first_frame: 5 }
        - { client: h9, node: "h2:7001", kind: moved, slot: 5, target: "h1:7001", count: 3, first_frame: 7 }
      traffic_command:
        - { client: h8, node: "h2:7001", command: ASKING }
        - { client: h9, node: "h1:7001", command: ASKING }
        - { client: h9, node: "h2:7001", command: GET }
    expect: [{ client: h9, node: "h1:7001", target: "h2:7001", slot: 5, count: 3, first_frame: 7 }]
  - name: one that says ASKING, one that is sent to the new owner, other slots and clients
    given:
      redirect:
        - { client: h9, node: "h1:7001", kind: ask, slot: 5, target: "h2:7001", count: 3, first_frame: 5 }
        - { client: h9, node: "h2:7001", kind: moved, slot: 5, target: "h1:7001", count: 3, first_frame: 7 }
        - { client: h8, node: "h1:7001", kind: ask, slot: 6, target: "h2:7001", count: 3, first_frame: 5 }
        - { client: h8, node: "h1:7001", kind: moved, slot: 6, target: "h2:7001", count: 3, first_frame: 7 }
        - { client: h8, node: "h2:7001", kind: moved, slot: 7, target: "h1:7001", count: 3, first_frame: 7 }
        - { client: h8, node: "h2:7001", kind: moved, slot: 6, target: "h3:7001", count: 3, first_frame: 7 }
        - { client: h8, node: "h2:7001", kind: ask, slot: 6, target: "h1:7001", count: 3, first_frame: 7 }
        - { client: h7, node: "h2:7001", kind: moved, slot: 6, target: "h1:7001", count: 3, first_frame: 7 }
      traffic_command:
        - { client: h9, node: "h2:7001", command: ASKING }
        - { client: h8, node: "h1:7001", command: ASKING }
    expect: []
