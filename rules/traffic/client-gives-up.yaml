title: A client disconnects before the reply arrives
severity: error
key: [client, node, command]
subjects: { node: node, client: about }
parameters:
  times: { default: 3, unit: times, meaning: minimum number of abandoned requests }
sql: |
  SELECT c.client AS client, c.node AS node, c.command AS command, c.calls - c.replies AS times, c.calls AS calls,
    MIN(f.stream) AS stream, MIN(f.last_frame) AS frame
  FROM traffic_command AS c
  JOIN flow AS f ON f.client_host = c.client AND f.server = c.node AND f.kind = 'resp' AND f.closed_by = 'client'
    AND f.unanswered > 0
    -- Skip clients that disconnect within 30 ms, because these clients were not waiting for a reply.
    AND COALESCE(f.idle_seconds, f.seconds) >= 0.03
  WHERE c.command <> '(unknown)' AND (c.calls - c.replies) * 2 > c.calls
    -- Replies to other commands show that the server was still running and that its replies were being captured.
    AND EXISTS (SELECT 1 FROM traffic_command AS o
      WHERE o.node = c.node AND o.command <> c.command AND o.replies >= :times AND o.last_s > c.last_s - 5)
  GROUP BY c.client, c.node, c.command
  HAVING COUNT(*) >= :times AND c.calls - c.replies >= :times
message: "{client} disconnected {times:plural(time)} before {node:node} had replied to {command}, probably after a
  timeout"
impact: "The client gets no reply to these requests. The node may still run every attempt, which delays other clients."
explain: |
  The reply takes longer than the client's timeout, because the command is slow, waits behind another command, or is
  held by CLIENT PAUSE. A busy server cannot detect that the client has disconnected, so it may still run each request.
symptom_of: [speed]
breaks: [speed, sessions]
explains: [traffic/big-reply, network/packet-loss]
evidence:
  - source: "{client} to {node:node}"
    text: >-
      {command}: {times} of {calls:plural(call)} without a reply when the client disconnected, first in frame {frame},
      tcp.stream eq {stream}
falsepositives:
  - "Blocking commands such as BLPOP, which have their own timeout."
  - "A server that does not respond to any client."
references:
  - "https://redis.io/docs/latest/develop/reference/clients/"
fix:
  - advice:
      - text: Look for {command} or another slow command in the slow log.
        run: SLOWLOG GET 10
      - text: If {command} is slow by design, give the application on {client} a longer timeout, and a delay before each
          retry.
