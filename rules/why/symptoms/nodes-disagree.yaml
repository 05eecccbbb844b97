title: The nodes don't agree about the configuration
kind: server
texts: [nodes don't agree about configuration, "Slot {slot} has ... owners", ERR Unknown node, I don't know about node]
symptom_of: [agreement]
candidates: [views-disagree, bus-broken, announced-address, slot-open]
examples:
  - "[ERR] Nodes don't agree about configuration!"
