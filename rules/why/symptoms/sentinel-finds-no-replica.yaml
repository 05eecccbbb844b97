title: A Sentinel finds no replica to promote
kind: server
texts: [failover-abort-no-good-slave, NOGOODSLAVE]
symptom_of: [redundancy, sentinel_discovery]
candidates: [replica-down, sentinel-no-replica, replica-login, sentinel-refused]
examples:
  - "-failover-abort-no-good-slave master main 10.0.0.11 6379"
