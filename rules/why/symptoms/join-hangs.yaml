title: The nodes do not join the cluster
kind: server
texts: [waiting for the cluster to join]
words: [cluster meet, handshake, 握手]
symptom_of: [bus]
candidates: [bus-broken, announced-address, tool-arguments]
examples:
  - Waiting for the cluster to join.......
