tests:
  - name: the example is a real address, although the loopback address sorts first
    given:
      placement: [{ node: "127.0.0.1:1", loopback: 1 }, { node: "192.168.0.2:1", loopback: 0 }]
    expect: [{ other: "192.168.0.2:1" }]
