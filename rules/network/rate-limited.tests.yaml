tests:
  - name: packets wait in a token bucket
    given: { network_card: [{ node: "h:1", device: eth0, shaper: "tbf 8001: dev eth0 root rate 1Mbit" }] }
    expect: [{ node: "h:1" }]
  - name: a limit that is not reached
    given: { network_card: [{ node: "h:1", device: eth0, queue: tbf }] }
    expect: []
