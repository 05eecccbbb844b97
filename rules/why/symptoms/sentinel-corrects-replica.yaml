title: A Sentinel reconfigures a replica
kind: server
texts:
  - "fix-slave-config"
  - "convert-to-slave"
candidates: [replica-names-other-master]
examples:
  - "+fix-slave-config slave 10.0.0.12:6379 10.0.0.12 6379 @ main 10.0.0.11 6379"
