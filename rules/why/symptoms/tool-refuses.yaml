title: The cluster tool rejects its arguments
kind: server
texts:
  - invalid configuration for cluster creation
  - requires at least 3 master nodes
  - invalid node address specified
candidates: [tool-arguments]
examples:
  - "*** ERROR: Invalid configuration for cluster creation."
