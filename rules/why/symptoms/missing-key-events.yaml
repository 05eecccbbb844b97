title: Keyspace events do not arrive
kind: complaint
words:
  - keyspace notifications
  - keyspace notification
  - keyspace events
  - expired events
  - expiry events
  - __keyevent
  - __keyspace
  - notify-keyspace-events
  - 过期事件
  - 键空间
candidates: [events-off, events-are-local, output-limit, subscriber-away]
settings: [notify-keyspace-events]
examples:
  - keyspace notifications are missing
  - 收不到过期事件
