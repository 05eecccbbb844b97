tests:
  - name: 3.2 and 4.0
    given:
      bus_node:
        - { node: "10.0.0.1:7001", bus_version: 0, last_frame: 9 }
        - { node: "10.0.0.2:7001", bus_version: 1, last_frame: 8 }
    expect: [{ old: 1, new: 1, node: "10.0.0.1:7001" }]
  - name: all old
    given:
      bus_node:
        - { node: "10.0.0.1:7001", bus_version: 0, last_frame: 9 }
        - { node: "10.0.0.2:7001", bus_version: 0, last_frame: 8 }
    expect: []
  - name: all new
    given:
      bus_node:
        - { node: "10.0.0.1:7001", bus_version: 1, last_frame: 9 }
        - { node: "10.0.0.2:7001", bus_version: 1, last_frame: 8 }
    expect: []
  - name: two separate clusters
    given:
      bus_node: [{ node: "h:1", bus_version: 0, cluster: 1 }, { node: "h:2", bus_version: 1, cluster: 2 }]
    expect: []
