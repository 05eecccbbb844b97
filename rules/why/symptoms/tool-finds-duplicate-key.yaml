title: The cluster tool can't migrate a key that already exists on the target
kind: server
texts:
  - value check failed
  - target key exists
  - in both source node and target node having different values
  - "target instance replied with error: BUSYKEY"
candidates: [key-on-both-nodes]
proves: [key-on-both-nodes]
examples:
  - "*** Value check failed!"
  - "ERR Target instance replied with error: BUSYKEY Target key name already exists."
