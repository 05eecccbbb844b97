title: The bus between two nodes works in one direction only
severity: error
applies: ">=3.0"
key: [node, host]
subjects: { node: node, host: about }
sql: |
  SELECT c.node AS node, c.client AS host, c.server AS server, c.count AS count, c.first_frame AS first_frame, c.outcome AS outcome, COUNT(*) AS types
  FROM connect_failure AS c
  JOIN bus_message AS m ON m.sender = c.node AND m.source = c.server_host AND m.destination = c.client AND m.type = 'PING' AND m.last_frame > c.first_frame
  WHERE c.bus = 1 AND (c.count >= 5 OR c.outcome = 'unanswered' AND c.syns >= 3)
    -- Where nobody gets through, its port is closed altogether: bus-port-refused and bus-port-blocked speak of that.
    AND EXISTS (
      SELECT 1 FROM flow AS o WHERE o.server = c.server AND o.kind = 'bus' AND o.last_frame > c.first_frame
        AND NOT EXISTS (SELECT 1 FROM connect_failure AS d WHERE d.server = o.server AND d.client = o.client_host)
    )
    -- A node that was away for a while spoke before and speaks after; then it can be reached, too.
    AND NOT EXISTS (
      SELECT 1 FROM flow AS f
      WHERE f.server = c.server AND f.client_host = c.client AND f.handshake = 'answered' AND f.first_frame > c.first_frame
    )
  GROUP BY c.node, c.client, c.server, c.outcome
message: "{host} can't reach the bus port of {node:node}, which reaches it: {count:plural(attempt)} {outcome}, first in frame {first_frame}"
impact: "{host} considers the node failed while the node sees nothing wrong; if a majority agrees, it is marked fail"
explain: |
  Each node opens its own connection to every other, so a firewall rule or an announced address can break one direction and
  not the other. The one that can't reach the other marks it PFAIL; the other pings it normally.
explains:
  - traffic/pfail
  - traffic/node-failed
  - traffic/bus-port-blocked
evidence:
  - { source: "{host} to {server:node}", text: "SYN {outcome}: first in frame {first_frame}, while PING of {node} arrives" }
falsepositives:
  - "A bus port that nobody reaches."
  - "A node that was away for a while: its peers get through when it is back."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/scaling/"
fix:
  - advice: |
      Open the bus port for {host}, too; from there: nc -vz HOST PORT
tests:
  - name: one direction is dropped
    given:
      connect_failure: [{ client: 10.0.0.1, server: "10.0.0.2:17001", server_host: 10.0.0.2, node: "10.0.0.2:7001", outcome: unanswered, bus: 1, count: 9, syns: 9, first_frame: 5 }]
      bus_message: [{ sender: "10.0.0.2:7001", source: 10.0.0.2, destination: 10.0.0.1, type: PING, last_frame: 90 }, { sender: "10.0.0.2:7001", source: 10.0.0.2, destination: 10.0.0.3, type: PING, last_frame: 90 }]
      flow: [{ kind: bus, client_host: 10.0.0.3, server: "10.0.0.2:17001", handshake: answered, first_frame: 1, last_frame: 90 }]
    expect: [{ node: "10.0.0.2:7001", host: 10.0.0.1, count: 9, outcome: unanswered, types: 1 }]
  - name: silence from there, before, other hosts, few, a client port
    given:
      connect_failure:
        - { client: 10.0.0.1, server: "10.0.0.2:17001", server_host: 10.0.0.2, node: "10.0.0.2:7001", outcome: unanswered, bus: 1, count: 9, syns: 9, first_frame: 5 }
        - { client: 10.0.0.4, server: "10.0.0.5:17001", server_host: 10.0.0.5, node: "10.0.0.5:7001", outcome: unanswered, bus: 1, count: 2, syns: 2, first_frame: 5 }
        - { client: 10.0.0.4, server: "10.0.0.5:7001", server_host: 10.0.0.5, node: "10.0.0.5:7001", outcome: unanswered, bus: 0, count: 9, syns: 9, first_frame: 5 }
      bus_message:
        - { sender: "10.0.0.2:7001", source: 10.0.0.2, destination: 10.0.0.1, type: PING, last_frame: 4 }
        - { sender: "10.0.0.2:7001", source: 10.0.0.2, destination: 10.0.0.1, type: PONG, last_frame: 90 }
        - { sender: "10.0.0.3:7001", source: 10.0.0.3, destination: 10.0.0.1, type: PING, last_frame: 90 }
        - { sender: "10.0.0.5:7001", source: 10.0.0.5, destination: 10.0.0.4, type: PING, last_frame: 90 }
      flow:
        - { kind: bus, client_host: 10.0.0.3, server: "10.0.0.2:17001", handshake: answered, first_frame: 1, last_frame: 90 }
        - { kind: bus, client_host: 10.0.0.3, server: "10.0.0.5:17001", handshake: answered, first_frame: 1, last_frame: 90 }
        - { kind: bus, client_host: 10.0.0.3, server: "10.0.0.5:7001", handshake: answered, first_frame: 1, last_frame: 90 }
    expect: []
  - name: a dead node, and its neighbours on the same host that go on
    given:
      connect_failure: [{ client: 10.0.0.1, server: "10.0.0.2:17001", server_host: 10.0.0.2, node: "10.0.0.2:7001", outcome: refused, bus: 1, count: 142, syns: 142, first_frame: 309 }]
      bus_message:
        - { sender: "10.0.0.2:7001", source: 10.0.0.2, destination: 10.0.0.1, type: PING, last_frame: 300 }
        - { sender: "10.0.0.2:7002", source: 10.0.0.2, destination: 10.0.0.1, type: PING, last_frame: 982 }
      flow: [{ kind: bus, client_host: 10.0.0.3, server: "10.0.0.2:17001", handshake: answered, first_frame: 1, last_frame: 310 }]
    expect: []
  - name: a node that announces an address at which it is not
    given:
      connect_failure: [{ client: 10.0.0.2, server: "10.0.0.98:17001", server_host: 10.0.0.98, node: "10.0.0.98:7001", outcome: refused, bus: 1, count: 42, syns: 42, first_frame: 23 }]
      bus_message: [{ sender: "10.0.0.98:7001", source: 10.0.0.3, destination: 10.0.0.2, type: PING, last_frame: 281 }]
      flow: [{ kind: bus, client_host: 10.0.0.4, server: "10.0.0.98:17001", handshake: answered, first_frame: 1, last_frame: 281 }]
    expect: []
  - name: it was away for a while
    given:
      connect_failure: [{ client: 10.0.0.1, server: "10.0.0.2:17001", server_host: 10.0.0.2, node: "10.0.0.2:7001", outcome: refused, bus: 1, count: 40, syns: 40, first_frame: 5 }]
      bus_message: [{ sender: "10.0.0.2:7001", source: 10.0.0.2, destination: 10.0.0.1, type: PING, last_frame: 90 }]
      flow:
        - { kind: bus, client_host: 10.0.0.3, server: "10.0.0.2:17001", handshake: answered, first_frame: 1, last_frame: 90 }
        - { kind: bus, client_host: 10.0.0.1, server: "10.0.0.2:17001", handshake: answered, first_frame: 80, last_frame: 90 }
    expect: []
  - name: one connection, asked for three times, after one that was answered
    given:
      connect_failure: [{ client: 10.0.0.1, server: "10.0.0.2:17001", server_host: 10.0.0.2, node: "10.0.0.2:7001", outcome: unanswered, bus: 1, count: 1, syns: 3, first_frame: 5 }]
      bus_message: [{ sender: "10.0.0.2:7001", source: 10.0.0.2, destination: 10.0.0.1, type: PING, last_frame: 90 }]
      flow:
        - { kind: bus, client_host: 10.0.0.3, server: "10.0.0.2:17001", handshake: answered, first_frame: 1, last_frame: 90 }
        - { kind: bus, client_host: 10.0.0.1, server: "10.0.0.2:17001", handshake: answered, first_frame: 4, last_frame: 4 }
    expect: [{ node: "10.0.0.2:7001", host: 10.0.0.1 }]
  - name: refused five times
    given:
      connect_failure: [{ client: 10.0.0.1, server: "10.0.0.2:17001", server_host: 10.0.0.2, node: "10.0.0.2:7001", outcome: refused, bus: 1, count: 5, syns: 5, first_frame: 5 }]
      bus_message: [{ sender: "10.0.0.2:7001", source: 10.0.0.2, destination: 10.0.0.1, type: PING, last_frame: 90 }]
      flow:
        - { kind: bus, client_host: 10.0.0.3, server: "10.0.0.2:17001", handshake: answered, first_frame: 1, last_frame: 90 }
    expect: [{ node: "10.0.0.2:7001", host: 10.0.0.1 }]
  - name: refused three times
    given:
      connect_failure: [{ client: 10.0.0.1, server: "10.0.0.2:17001", server_host: 10.0.0.2, node: "10.0.0.2:7001", outcome: refused, bus: 1, count: 3, syns: 3, first_frame: 5 }]
      bus_message: [{ sender: "10.0.0.2:7001", source: 10.0.0.2, destination: 10.0.0.1, type: PING, last_frame: 90 }]
      flow:
        - { kind: bus, client_host: 10.0.0.3, server: "10.0.0.2:17001", handshake: answered, first_frame: 1, last_frame: 90 }
    expect: []
  - name: another host gets through later
    given:
      connect_failure: [{ client: 10.0.0.1, server: "10.0.0.2:17001", server_host: 10.0.0.2, node: "10.0.0.2:7001", outcome: refused, bus: 1, count: 40, syns: 40, first_frame: 5 }]
      bus_message: [{ sender: "10.0.0.2:7001", source: 10.0.0.2, destination: 10.0.0.1, type: PING, last_frame: 90 }]
      flow:
        - { kind: bus, client_host: 10.0.0.3, server: "10.0.0.2:17001", handshake: answered, first_frame: 80, last_frame: 90 }
    expect: [{ node: "10.0.0.2:7001", host: 10.0.0.1 }]
  - name: nobody gets through
    given:
      connect_failure: [{ client: 10.0.0.1, server: "10.0.0.2:17001", server_host: 10.0.0.2, node: "10.0.0.2:7001", outcome: refused, bus: 1, count: 40, syns: 40, first_frame: 5 }]
      bus_message: [{ sender: "10.0.0.2:7001", source: 10.0.0.2, destination: 10.0.0.1, type: PING, last_frame: 90 }]
      flow:
        - { kind: bus, client_host: 10.0.0.1, server: "10.0.0.2:17001", handshake: answered, first_frame: 4, last_frame: 90 }
    expect: []
  - name: another port is open
    given:
      connect_failure: [{ client: 10.0.0.1, server: "10.0.0.2:17001", server_host: 10.0.0.2, node: "10.0.0.2:7001", outcome: refused, bus: 1, count: 40, syns: 40, first_frame: 5 }]
      bus_message: [{ sender: "10.0.0.2:7001", source: 10.0.0.2, destination: 10.0.0.1, type: PING, last_frame: 90 }]
      flow:
        - { kind: bus, client_host: 10.0.0.3, server: "10.0.0.2:7001", handshake: answered, first_frame: 1, last_frame: 90 }
    expect: []
  - name: only before
    given:
      connect_failure: [{ client: 10.0.0.1, server: "10.0.0.2:17001", server_host: 10.0.0.2, node: "10.0.0.2:7001", outcome: refused, bus: 1, count: 40, syns: 40, first_frame: 5 }]
      bus_message: [{ sender: "10.0.0.2:7001", source: 10.0.0.2, destination: 10.0.0.1, type: PING, last_frame: 90 }]
      flow:
        - { kind: bus, client_host: 10.0.0.3, server: "10.0.0.2:17001", handshake: answered, first_frame: 1, last_frame: 5 }
    expect: []
  - name: what gets through is not a member
    given:
      connect_failure: [{ client: 10.0.0.1, server: "10.0.0.2:17001", server_host: 10.0.0.2, node: "10.0.0.2:7001", outcome: refused, bus: 1, count: 40, syns: 40, first_frame: 5 }]
      bus_message: [{ sender: "10.0.0.2:7001", source: 10.0.0.2, destination: 10.0.0.1, type: PING, last_frame: 90 }]
      flow:
        - { kind: tls, client_host: 10.0.0.3, server: "10.0.0.2:17001", handshake: answered, first_frame: 1, last_frame: 90 }
    expect: []
  - name: a later attempt without an answer
    given:
      connect_failure: [{ client: 10.0.0.1, server: "10.0.0.2:17001", server_host: 10.0.0.2, node: "10.0.0.2:7001", outcome: refused, bus: 1, count: 40, syns: 40, first_frame: 5 }]
      bus_message: [{ sender: "10.0.0.2:7001", source: 10.0.0.2, destination: 10.0.0.1, type: PING, last_frame: 90 }]
      flow:
        - { kind: bus, client_host: 10.0.0.3, server: "10.0.0.2:17001", handshake: answered, first_frame: 1, last_frame: 90 }
        - { kind: bus, client_host: 10.0.0.1, server: "10.0.0.2:17001", handshake: missed, first_frame: 80, last_frame: 90 }
    expect: [{ node: "10.0.0.2:7001", host: 10.0.0.1 }]
  - name: another port of it answers
    given:
      connect_failure: [{ client: 10.0.0.1, server: "10.0.0.2:17001", server_host: 10.0.0.2, node: "10.0.0.2:7001", outcome: refused, bus: 1, count: 40, syns: 40, first_frame: 5 }]
      bus_message: [{ sender: "10.0.0.2:7001", source: 10.0.0.2, destination: 10.0.0.1, type: PING, last_frame: 90 }]
      flow:
        - { kind: bus, client_host: 10.0.0.3, server: "10.0.0.2:17001", handshake: answered, first_frame: 1, last_frame: 90 }
        - { kind: bus, client_host: 10.0.0.1, server: "10.0.0.2:17002", handshake: answered, first_frame: 80, last_frame: 90 }
    expect: [{ node: "10.0.0.2:7001", host: 10.0.0.1 }]
  - name: the other one fails as well
    given:
      connect_failure:
        - { client: 10.0.0.1, server: "10.0.0.2:17001", server_host: 10.0.0.2, node: "10.0.0.2:7001", outcome: refused, bus: 1, count: 40, syns: 40, first_frame: 5 }
        - { client: 10.0.0.3, server: "10.0.0.2:17001", server_host: 10.0.0.2, node: "10.0.0.2:7001", outcome: refused, bus: 1, count: 4, syns: 4, first_frame: 50 }
      bus_message: [{ sender: "10.0.0.2:7001", source: 10.0.0.2, destination: 10.0.0.1, type: PING, last_frame: 90 }]
      flow: [{ kind: bus, client_host: 10.0.0.3, server: "10.0.0.2:17001", handshake: answered, first_frame: 1, last_frame: 90 }]
    expect: []
  - name: the other one fails elsewhere, another fails there
    given:
      connect_failure:
        - { client: 10.0.0.1, server: "10.0.0.2:17001", server_host: 10.0.0.2, node: "10.0.0.2:7001", outcome: refused, bus: 1, count: 40, syns: 40, first_frame: 5 }
        - { client: 10.0.0.3, server: "10.0.0.9:17001", server_host: 10.0.0.9, node: "10.0.0.9:7001", outcome: refused, bus: 1, count: 4, syns: 4, first_frame: 50 }
        - { client: 10.0.0.4, server: "10.0.0.2:17001", server_host: 10.0.0.2, node: "10.0.0.2:7001", outcome: refused, bus: 1, count: 4, syns: 4, first_frame: 50 }
      bus_message: [{ sender: "10.0.0.2:7001", source: 10.0.0.2, destination: 10.0.0.1, type: PING, last_frame: 90 }]
      flow: [{ kind: bus, client_host: 10.0.0.3, server: "10.0.0.2:17001", handshake: answered, first_frame: 1, last_frame: 90 }]
    expect: [{ node: "10.0.0.2:7001", host: 10.0.0.1 }]
