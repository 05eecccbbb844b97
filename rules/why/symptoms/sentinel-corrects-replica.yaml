title:
  en: A Sentinel reconfigures a replica
  zh: Sentinel 重新配置了从节点
kind: server
texts:
  - "fix-slave-config"
  - "convert-to-slave"
candidates: [replica-names-other-master]
examples:
  - "+fix-slave-config slave 10.0.0.12:6379 10.0.0.12 6379 @ main 10.0.0.11 6379"
