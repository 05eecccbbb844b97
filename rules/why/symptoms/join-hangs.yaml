title:
  en: The nodes do not join the cluster
  zh: 节点之间无法握手
kind: server
texts: [waiting for the cluster to join]
words: [cluster meet, handshake, 握手]
symptom_of: [bus]
candidates: [bus-broken, announced-address, tool-arguments]
examples:
  - Waiting for the cluster to join.......
