tests:
  - name: dead nodes had the addresses before, and two hosts both see themselves at loopback
    given:
      address_claim:
        - { id: aa, address: "h:1" }
        - { id: bb, address: "h:1" }
        - { id: cc, address: "h:2" }
        - { id: dd, address: "h:2" }
        - { id: bb, address: "127.0.0.1:1" }
        - { id: cc, address: "127.0.0.1:1" }
      node:
        - { node: "h:8", host: h, id: aa, state: refused }
        - { node: "h:1", host: h, id: bb, state: answered }
        - { node: "h:2", host: h, id: cc, state: answered }
        - { node: "h:9", host: h, id: dd, state: refused }
    expect: []
