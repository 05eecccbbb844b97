title:
  en: A Sentinel fails to promote or reconfigure a replica
  zh: 从节点没有执行 Sentinel 的指令
kind: server
texts: [failover-abort-slave-timeout, failover-end-for-timeout, slave-reconf-sent-timeout]
symptom_of: [redundancy, sentinel_discovery]
candidates: [sentinel-refused, replica-login, replica-down]
examples:
  - "-failover-abort-slave-timeout master main 10.0.0.11 6379"
