title: The server can't save to disk, and may reject writes (MISCONF)
kind: server
error: MISCONF
texts:
  - MISCONF
  - configured to save RDB snapshots
  - errors writing to the AOF file
  - can't save in background
  - background saving error
  - failed opening the RDB file
words: [misconf, bgsave]
symptom_of: [disk]
candidates: [save-fails, machine-memory, other-servers]
settings: [dir, stop-writes-on-bgsave-error]
examples:
  - MISCONF Redis is configured to save RDB snapshots, but it is currently not able to persist on disk.
