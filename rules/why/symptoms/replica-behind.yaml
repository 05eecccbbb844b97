title: A replica is behind its master
kind: complaint
words: [replica ... behind, slave ... behind, replication lag, replica lag, stale reads, 主从延迟, 复制延迟, 从节点落后, 主从不一致]
symptom_of: [redundancy, speed]
candidates: [replica-login, sync-fails, link-down, replica-lags, slow-command, network-slow]
settings: [repl-backlog-size, repl-timeout, client-output-buffer-limit]
examples:
  - replica behind
  - 主从延迟
