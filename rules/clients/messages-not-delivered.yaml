title: Consumers wait for messages that can't reach them
severity: warning
basis: inference
rests_on: the command statistics and the last command of each subscriber
key: [node, kind]
subjects: [node]
sql: |
  SELECT MIN(c.node) AS node, c.host AS host, 'sharded' AS kind
  FROM client AS c
  WHERE c.command IN ('subscribe', 'ssubscribe')
  GROUP BY c.command
  -- A subscriber receives nothing if all publishers use the wrong command.
  HAVING (SELECT MAX(s.calls) >= 50 AND MAX(s.command LIKE '%publish') AND NOT MAX(s.command IN (
      REPLACE(c.command, 'subscribe', 'publish'), IIF(c.command = 'subscribe', 'ssubscribe', 'subscribe')))
    FROM command_stat AS s WHERE s.command IN ('publish', 'spublish', 'subscribe', 'ssubscribe'))
message: >-
  A subscriber on {host} receives no published messages from {node:node} because sharded and regular pub/sub are mixed.
  SPUBLISH requires SSUBSCRIBE, and PUBLISH requires SUBSCRIBE
impact: "Consumers receive no messages, and neither producers nor consumers get an error."
explain: |
  Sharded channels are separate from regular channels of the same name. The rule compares the last command of each
  subscriber with the command statistics. Keyspace notifications are sent only if notify-keyspace-events enables them.
evidence:
  - { source: "{node:node} CLIENT LIST", text: "a waiting client from {host}" }
falsepositives:
  - "Producer and consumer belong to different applications."
references:
  - "https://redis.io/docs/latest/develop/pubsub/"
fix:
  - advice:
      - text: "Make publishers and subscribers use matching commands: SPUBLISH with SSUBSCRIBE, or PUBLISH with
          SUBSCRIBE."
cases:
  notifications:
    basis: observation
    optional: [probe]
    sql: |
      SELECT n.node AS node, 'notifications' AS kind
      FROM node AS n JOIN probe AS p ON p.node = n.node AND p.kind = 'key-events'
    message: >-
      A client subscribes to keyspace notifications on {node:node} but receives nothing because notify-keyspace-events
      is empty
    evidence:
      - { source: "{node:node} PUBSUB CHANNELS", text: a __keyspace or __keyevent channel }
    fix:
      - advice:
          - text: >-
              Enable the events that the subscriber needs. Set EVENT_FLAGS to their flags, such as "Ex" for expired keys
              or "KEA" for nearly all events.
            on: node.shard
            set: notify-keyspace-events {EVENT_FLAGS}
  capture:
    title: Published messages reach no subscriber
    severity: notice
    basis: observation
    key: [node, client]
    subjects: { node: node, client: about }
    optional: [bus_node, redirect, flow]
    sql: |
      SELECT h.node AS node, h.client AS client, h.count AS count, SUM(c.replies) AS calls,
        h.first_frame AS first_frame, h.stream AS stream
      FROM traffic_pattern AS h
      JOIN traffic_command AS c ON c.client = h.client AND c.node = h.node AND c.command IN ('PUBLISH', 'SPUBLISH')
      WHERE h.access_pattern = 'unheard_publish' AND h.count >= 10
        -- In a cluster, the reply to PUBLISH counts only the subscribers of the same node.
        AND (c.command = 'SPUBLISH'
          OR h.node NOT IN (SELECT b.node FROM bus_node AS b UNION SELECT r.node FROM redirect AS r)
            -- A short snap length leaves the messages of the cluster bus undecoded.
            AND host_of(h.node) NOT IN (SELECT host_of(f.server) FROM flow AS f WHERE f.kind = 'bus'))
      GROUP BY h.node, h.client
      HAVING h.count * 4 >= SUM(c.replies)
    message: >-
      {count:number} of the {calls:plural(message)} that {client} published on {node:node} reached no subscriber
    impact: "These messages are dropped, unless a subscriber is connected to a replica or to another cluster node."
    evidence:
      - { source: "{client} to {node:node}", text: "the reply is 0: frame {first_frame}, tcp.stream eq {stream}" }
    fix:
      - advice:
          - text: Compare the channels that have subscribers with those that the application publishes to.
            run: PUBSUB CHANNELS
