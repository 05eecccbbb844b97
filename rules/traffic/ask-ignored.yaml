title: A client follows ASK without sending ASKING
severity: error
basis: observation
client_effect: requests_fail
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
  - "A capture that lacks the packets with ASKING."
references:
  - "https://redis.io/docs/latest/commands/asking/"
fix:
  - advice:
      - text: >-
          On {client}, use a client library that supports ASK redirects. Until then, migrate slots only while that
          client is idle.
