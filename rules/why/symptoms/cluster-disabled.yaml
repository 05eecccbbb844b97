title: The server is not in cluster mode
kind: server
texts: [cluster support disabled, is not configured as a cluster node, unknown command 'cluster']
tells: ["Node {address} is not"]
candidates: [not-a-cluster, is-a-sentinel, other-servers]
examples:
  - ERR This instance has cluster support disabled
