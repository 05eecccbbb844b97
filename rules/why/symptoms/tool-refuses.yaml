title:
  en: The cluster tool rejects its arguments
  zh: 集群工具拒绝了参数
kind: server
texts:
  - invalid configuration for cluster creation
  - requires at least 3 master nodes
  - invalid node address specified
candidates: [tool-arguments]
examples:
  - "*** ERROR: Invalid configuration for cluster creation."
