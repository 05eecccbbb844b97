title: Keys are missing
kind: complaint
texts: [NoSuchJobError, "message in message cache for queue"]
words:
  - data lost
  - data loss
  - lost data
  - keys disappear
  - keys disappeared
  - cache is empty
  - keys are gone
  - missing keys
  - keys missing
  - lost keys
  - 数据丢
  - 丢数据
  - 键丢失
  - 不见了
candidates:
  - evicted
  - flushed
  - restarted-empty
  - deleted-with-slot
  - expired
  - deleted
  - keys-elsewhere
  - recent-failover
  - other-servers
settings: [maxmemory-policy, appendonly, save]
examples:
  - data lost
  - 数据丢失
