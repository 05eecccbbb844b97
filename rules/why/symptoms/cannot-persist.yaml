title:
  en: The server rejects writes because it can't save to disk (MISCONF)
  zh: 服务器因无法保存而拒绝写入（MISCONF）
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
candidates: [save-fails, machine-memory, other-servers]
settings: [dir, stop-writes-on-bgsave-error]
examples:
  - MISCONF Redis is configured to save RDB snapshots, but it is currently not able to persist on disk.
