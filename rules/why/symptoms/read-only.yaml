title: A replica rejects writes (READONLY)
kind: server
error: READONLY
texts:
  - against a read only replica
  - against a read only slave
  - on readonly replica
  - force unblock from blocking operation
  - ReadOnlyError
words: [readonly, read only, 只读]
symptom_of: [routing]
candidates: [writes-to-replica, stale-map, recent-failover, other-servers]
examples:
  - READONLY You can't write against a read only replica.
