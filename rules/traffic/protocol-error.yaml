title: A client sends invalid RESP
severity: error
applies: ">=3.0"
key: [client, node]
subjects: { node: about, client: about }
sql: |
  SELECT e.client AS client, e.node AS node, SUM(e.count) AS count, MIN(e.first_frame) AS first_frame, MIN(e.reason) AS reason,
    MIN(e.stream) AS stream,
    CASE MIN(e.reason) WHEN 'Protocol error: invalid bulk length' THEN 'a value is larger than its proto-max-bulk-len'
      WHEN 'Protocol error: unauthenticated bulk length' THEN 'a large request comes before the login'
      WHEN 'Protocol error: unauthenticated multibulk length' THEN 'a large request comes before the login'
      ELSE 'what it sends is not a request' END AS meaning
  FROM traffic_error AS e
  -- Only the server's own word counts: our reading may be out of step, its is not.
  WHERE e.code = 'ERR'
    AND e.reason IN (
      'Protocol error: too big inline request', 'Protocol error: unbalanced quotes in request',
      'Protocol error: too big mbulk count string', 'Protocol error: invalid multibulk length',
      'Protocol error: too big bulk count string', 'Protocol error: expected ''$''', 'Protocol error: invalid bulk length',
      'Protocol error: unauthenticated multibulk length', 'Protocol error: unauthenticated bulk length', 'Protocol error'
    )
  GROUP BY e.client, e.node
message: "{node:node} can't understand {client} and disconnects ({reason}), since {meaning}: {count:plural(time)}, first in frame {first_frame}"
impact: "the connection is lost, and with it every request in flight"
explain: |
  The server found something that is not a request and disconnected. A client library with two threads on one connection, a broken proxy, a
  scanner, or a large request before AUTH (since 6.0.16 limited to 10 elements and 16 kB) does that.
explains:
  - traffic/connection-churn
evidence:
  - { source: "{node:node} to {client}", text: "\"{reason}\": first in frame {first_frame}, tcp.stream eq {stream}" }
falsepositives:
  - "A security scan."
references:
  - "https://redis.io/docs/latest/develop/reference/protocol-spec/"
fix:
  - advice: |
      Large values: store them in parts, or raise the limit (512 MB by default):
        redis-cli -u redis://{node} CONFIG GET proto-max-bulk-len
      Otherwise look at the connection in Wireshark (tcp.stream eq {stream}). Update the client library; give each thread its own connection.
tests:
  - name: a broken client
    given:
      traffic_error: [{ client: 10.0.0.9, node: "10.0.0.1:7001", command: (unknown), code: ERR, reason: "Protocol error: invalid bulk length", count: 2, first_frame: 5, stream: 0 }]
    expect: [{ client: 10.0.0.9, node: "10.0.0.1:7001", count: 2, reason: "Protocol error: invalid bulk length" }]
  - name: other errors
    given:
      traffic_error: [{ client: 10.0.0.9, node: "10.0.0.1:7001", command: GET, code: ERR, reason: syntax error, count: 2, first_frame: 5, stream: 0 }]
    expect: []
