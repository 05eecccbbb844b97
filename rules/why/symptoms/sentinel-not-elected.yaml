title: A Sentinel was not elected to lead a failover
kind: server
texts: [failover-abort-not-elected, NOQUORUM]
symptom_of: [sentinel_quorum]
candidates: [sentinel-majority, sentinel-stalls]
examples:
  - "-failover-abort-not-elected master main 10.0.0.11 6379"
