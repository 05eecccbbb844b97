tests:
  - name: the votes go to the replica of another shard
    given:
      bus_node: [{ node: "h:1", slot_count: 9, last_s: 9.0 }]
      traffic_event:
        - { node: "h:4", kind: election, epoch: 7, frame: 10, seconds: 1.0 }
        - { node: "h:5", kind: election, epoch: 8, frame: 20, seconds: 2.0 }
        - { node: "h:1", kind: vote, epoch: 8, frame: 21 }
        - { node: "h:5", kind: promoted, epoch: 8, frame: 22 }
        - { node: "h:4", kind: pfail, epoch: 8, frame: 23 }
    expect: [{ case: capture, replica: "h:4", votes: 0 }]
