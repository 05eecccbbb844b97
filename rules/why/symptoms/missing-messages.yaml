title: Messages do not arrive
kind: complaint
words:
  - missing messages
  - messages ... missing
  - messages ... lost
  - lost messages
  - no messages
  - subscriber
  - 消息丢
  - 丢消息
  - 收不到消息
measure: queues
candidates:
  - consumer-elsewhere
  - events-are-local
  - subscriber-behind
  - queue-unread
  - group-unread
  - group-unacknowledged
  - consumer-dead
  - queue-grows
  - output-limit
  - bus-broken
  - subscriber-away
  - events-off
settings: [client-output-buffer-limit, notify-keyspace-events]
examples:
  - missing messages
  - 消息丢失
