title: The library can't parse the slot map
kind: server
texts: [elements in cluster info address, NumberFormatException ... ClusterNodeInformationParser]
candidates: [library-too-old]
proves: [library-too-old]
examples:
  - got 4 elements in cluster info address, expected 2 or 3
