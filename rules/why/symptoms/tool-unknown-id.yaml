title: The cluster tool can't find a node ID
kind: server
texts: [no such master ID, no such node ID]
candidates: [tool-skips-dead-node, tool-arguments]
examples:
  - "[ERR] No such node ID 1a7c408327f55fe5c7835b9bd35c466d2a4c4fd9"
