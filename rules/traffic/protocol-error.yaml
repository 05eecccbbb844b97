title: A client sends invalid RESP
severity: error
basis: observation
client_effect: requests_fail
key: [client, node]
subjects: { node: about, client: about }
tables:
  protocol_error:
    columns: [reason, meaning]
    rows:
      - ["Protocol error: invalid bulk length", too_large]
      - ["Protocol error: unauthenticated bulk length", before_login]
      - ["Protocol error: unauthenticated multibulk length", before_login]
      - ["Protocol error: too big inline request", malformed]
      - ["Protocol error: unbalanced quotes in request", malformed]
      - ["Protocol error: too big mbulk count string", malformed]
      - ["Protocol error: invalid multibulk length", malformed]
      - ["Protocol error: too big bulk count string", malformed]
      - ["Protocol error: expected '$'", malformed]
      - ["Protocol error", malformed]
sql: |
  SELECT e.client AS client, e.node AS node, e.count AS count, e.first_frame AS first_frame, e.reason AS reason,
    e.stream AS stream, p.meaning AS meaning
  FROM (
    -- Count only protocol errors that the server returned, because rcdoctor may misparse an incomplete capture.
    SELECT t.client AS client, t.node AS node, SUM(t.count) AS count, MIN(t.first_frame) AS first_frame,
      MIN(t.reason) AS reason, MIN(t.stream) AS stream
    FROM traffic_error AS t
    WHERE t.reason IN (SELECT k.reason FROM protocol_error AS k)
    GROUP BY t.client, t.node
  ) AS e
  JOIN protocol_error AS p ON p.reason = e.reason
message: "{node:node} disconnected {client} {count:plural(time)} with \"{reason}\" because {meaning}"
impact: "All requests in flight on the closed connection fail."
words:
  meaning:
    too_large: "the length of a value is malformed or exceeds proto-max-bulk-len"
    before_login: "the client sent a large request before authenticating"
    malformed: "the client sent invalid RESP"
explain: |
  The server could not parse a request and closed the connection. Typical causes are a client library with two threads
  on one connection, a broken proxy, a scanner, or a large request before AUTH (since 6.0.16 limited to 10 elements and
  16 kB).
breaks: [sessions]
evidence:
  - { source: "{node:node} to {client}", text: "\"{reason}\": first in frame {first_frame}, tcp.stream eq {stream}" }
falsepositives:
  - "A security scan."
references:
  - "https://redis.io/docs/latest/develop/reference/protocol-spec/"
fix:
  - advice:
      - text: Check the limit, which is 512 MB by default. If the application sends larger values, split them.
        if: meaning = too_large
        run: CONFIG GET proto-max-bulk-len
      - text: Make the client authenticate before it sends other requests.
        if: meaning = before_login
      - text: Inspect TCP stream {stream} in Wireshark. If the request is malformed, upgrade the client library, and
          give each thread its own connection.
        if: not meaning = before_login
