tests:
  - name: an outgoing filter
    given:
      broken_connection:
        - { origin: "h:2", target: "h:1", purpose: bus, layer: packets, result: timed_out, since_seconds: 35, source: x,
            text: t }
        - { origin: "h:2", target: "h:3", purpose: bus, layer: packets, result: timed_out, since_seconds: 30, source: x,
            text: t }
      member: [{ node: "h:2", observers: 2, fail_votes: 0, pfail_votes: 0 }]
      node:
        - { node: "h:1", state: answered }
        - { node: "h:2", host: h, state: answered }
        - { node: "h:3", state: answered }
    expect: [{ node: "h:2", peers: 2, since_seconds: 35, example: "h:1" }]
  - name: one of them only, which is peer-link-broken
    given:
      broken_connection: [{ origin: "h:2", target: "h:1", purpose: bus, layer: packets, result: timed_out }]
      member: [{ node: "h:2", observers: 2, fail_votes: 0, pfail_votes: 0 }]
      node: [{ node: "h:1", state: answered }, { node: "h:2", host: h, state: answered }]
    expect: []
  - name: the others have lost it as well
    given:
      broken_connection:
        - { origin: "h:2", target: "h:1", purpose: bus, layer: data, result: silent }
        - { origin: "h:2", target: "h:3", purpose: bus, layer: data, result: silent }
      member: [{ node: "h:2", observers: 2, fail_votes: 2, pfail_votes: 0 }]
      node:
        - { node: "h:1", state: answered }
        - { node: "h:2", host: h, state: answered }
        - { node: "h:3", state: answered }
    expect: []
