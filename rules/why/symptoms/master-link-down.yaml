title: A replica is disconnected from its master
kind: server
texts:
  - MASTERDOWN
  - NOMASTERLINK
  - link with MASTER is down
  - "master_link_status:down"
  - unable to AUTH to MASTER
  - error condition on socket for SYNC
  - MASTER aborted replication
  - timeout connecting to the MASTER
words: [masterdown, masterauth, primaryauth, not syncing, 无法同步, 同步失败]
symptom_of: [replication]
candidates: [replica-login, sync-fails, link-down, master-down]
settings: [repl-timeout, replica-serve-stale-data, client-output-buffer-limit]
examples:
  - MASTERDOWN Link with MASTER is down and replica-serve-stale-data is set to 'no'.
