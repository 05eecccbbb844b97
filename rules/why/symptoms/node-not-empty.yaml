title: A node can't join the cluster because it is not empty
kind: server
texts:
  - "Node {address} is not empty"
  - "Slot {slot} is already busy"
  - the node must be empty
  - config epoch is already non-zero
candidates: [node-not-empty]
examples:
  - "[ERR] Node 10.0.0.11:7000 is not empty. Either the node already knows other nodes"
