title: A replica needs a full sync instead of a partial resync
kind: complaint
texts:
  - partial resynchronization not possible
  - partial resynchronization not accepted
  - unable to partial resync
  - full resync requested by
  - full resync from
words: [full sync, full syncs, full resync, full resyncs, full resynchronization, fullresync, sync_full, 全量同步, 全量复制]
candidates: [sync-fails, replica-started-from-aof, backlog-exceeded, replication-id-lost, replica-login, link-down]
settings: [appendonly, repl-backlog-size, repl-backlog-ttl, client-output-buffer-limit]
examples:
  - Partial resynchronization not possible (no cached master)
  - full sync after every restart
