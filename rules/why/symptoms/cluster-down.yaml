title: The cluster is down (CLUSTERDOWN)
kind: server
error: CLUSTERDOWN
texts: [CLUSTERDOWN, the cluster is down, "cluster_state:fail"]
words: [clusterdown, cluster down, 集群宕机, 集群不可用, 集群下线]
symptom_of: [service]
candidates:
  - slots-uncovered
  - master-down
  - bus-broken
  - node-frozen
  - node-timeout-short
  - recent-failover
  - recent-restart
  - views-disagree
  - other-servers
settings: [cluster-node-timeout, cluster-require-full-coverage]
ping: 4500ms
examples:
  - CLUSTERDOWN The cluster is down
