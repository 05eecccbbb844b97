title: A client disconnects before the reply arrives
severity: error
basis: observation
client_effect: requests_fail
symptom: true
key: [client, node]
subjects: { node: node, client: about }
parameters:
  times: { default: 3, unit: times, meaning: number of abandoned connections from which the finding is an error }
sql: |
  SELECT f.client_host AS client, f.server AS node, COUNT(*) AS times, SUM(f.unanswered) AS requests,
    MIN(f.unanswered_frame) AS frame, CAST(MIN(f.waited_s) * 1000 AS INTEGER) AS ms,
    GROUP_CONCAT(DISTINCT f.unanswered_command) AS commands,
    -- An application that shuts down closes all its connections at once.
    IIF(COUNT(*) >= :times AND MAX(f.unanswered_frame) > MIN(f.last_frame) AND MIN(f.unanswered_may_block) IS NOT 1,
      NULL, 'warning') AS severity
  FROM flow AS f
  -- A client that disconnects within 30 ms was not waiting for a reply.
  WHERE f.kind IN ('resp', 'tls') AND f.closed_by = 'client' AND f.unanswered > 0 AND f.waited_s >= 0.03
  GROUP BY f.client_host, f.server
message: >-
  {requests:plural(request)} from {client} to {node:node} got no reply. The client closed {times:plural(connection)}
  after waiting for at least {ms} ms
impact: "The requests fail, probably with a timeout. The node may still have executed them."
explain: |
  The reply takes longer than the client's timeout, because the command is slow, waits behind another command, is held
  by CLIENT PAUSE, or because packets are lost. A busy server cannot detect that the client has disconnected, so it may
  still run each request.
symptom_of: [speed, timely_replies, responses, network]
breaks: [sessions]
may_cause: [traffic/big-reply]
evidence:
  - { source: "{client} to {node:node}", text: "first request without a reply: frame {frame}" }
  - { source: "{client} to {node:node}", text: "commands without a reply: {commands}" }
falsepositives:
  - "An application that is stopped or cancels a request while it waits."
  - "Under TLS, a client that leaves a blocking command. The finding is therefore a warning."
references:
  - "https://redis.io/docs/latest/develop/reference/clients/"
fix:
  - advice:
      - text: Look for a slow command in the slow log.
        run: SLOWLOG GET 10
      - text: If the command is slow by design, give the application on {client} a longer timeout, and a delay before
          each retry.
