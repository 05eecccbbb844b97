title: A command is not allowed in cluster mode
kind: server
texts: [not allowed in cluster mode]
candidates: [not-in-cluster-mode]
proves: [not-in-cluster-mode]
examples:
  - ERR SELECT is not allowed in cluster mode
