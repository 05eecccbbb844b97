title:
  en: A Sentinel was not elected to lead a failover
  zh: Sentinel 未能当选故障转移的领导者
kind: server
texts: [failover-abort-not-elected, NOQUORUM]
symptom_of: [sentinel_quorum]
candidates: [sentinel-majority, sentinel-stalls]
examples:
  - "-failover-abort-not-elected master main 10.0.0.11 6379"
