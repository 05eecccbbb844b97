title: A Sentinel fails to promote or reconfigure a replica
kind: server
texts: [failover-abort-slave-timeout, failover-end-for-timeout, slave-reconf-sent-timeout]
symptom_of: [redundancy, sentinel_discovery]
candidates: [sentinel-refused, replica-login, replica-down]
examples:
  - "-failover-abort-slave-timeout master main 10.0.0.11 6379"
