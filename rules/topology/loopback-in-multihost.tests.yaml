tests:
  - name: one node was added by 127.0.0.1
    given:
      placement: [{ node: "127.0.0.1:7000", loopback: 1 }, { node: "10.0.0.2:7000", loopback: 0 }]
    expect: [{ node: "127.0.0.1:7000", other: "10.0.0.2:7000" }]
  - name: a lab, all on loopback
    given:
      placement: [{ node: "127.0.0.1:7000", loopback: 1 }, { node: "127.0.0.1:7001", loopback: 1 }]
    expect: []
  - name: rcdoctor came by loopback, the others know a real address
    given:
      placement: [{ node: "127.0.0.1:7000", loopback: 0 }, { node: "10.0.0.2:7000", loopback: 0 }]
    expect: []
  - name: the example is a real address, although the loopback address sorts first
    given:
      placement: [{ node: "127.0.0.1:1", loopback: 1 }, { node: "192.168.0.2:1", loopback: 0 }]
    expect: [{ other: "192.168.0.2:1" }]
